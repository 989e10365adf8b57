//! Manual pages, and files with which shells complete commands.

use crate::arguments::Arguments;
use crate::{Answer, files};
use clap::{CommandFactory, ValueEnum};
use clap_complete::Shell;
use std::fs;
use std::io::Write;
use std::path::Path;

/// Prints what a shell needs to complete `highwater`.
pub(crate) fn completions(shell: Shell, out: &mut impl Write) -> Answer {
    clap_complete::generate(shell, &mut Arguments::command(), "highwater", out);
    Ok(true)
}

/// Writes the manual pages and the completions of every shell into a folder, for releases.
pub(crate) fn write(folder: &Path) -> Answer {
    // The generators overwrite whatever they find, so they get a folder of their own.
    let drafts = tempfile::tempdir()?;
    clap_mangen::generate_to(Arguments::command(), &drafts)?;
    for shell in Shell::value_variants() {
        clap_complete::generate_to(*shell, &mut Arguments::command(), "highwater", drafts.path())?;
    }
    fs::create_dir_all(folder)?;
    for draft in fs::read_dir(&drafts)? {
        let draft = draft?;
        let (path, text) = (folder.join(draft.file_name()), fs::read_to_string(draft.path())?);
        files::output(&path, &text, |old| old.contains("highwater"))
            .map_err(|it| it.about(&path))?;
    }
    Ok(true)
}
