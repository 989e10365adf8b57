//! The file that `highwater open` was called with.

use crate::files::{self, ReadError, TextFile, WriteError};
use highwater_scenario::text::Text;
use std::ffi::OsStr;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

/// A script on disk, which other programs may change at any time. For the page, lines end with
/// `\n`, whatever the file has.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ScriptFile(PathBuf);

/// Where a text went.
#[derive(Debug)]
pub(crate) enum Saved {
    InPlace,
    /// Into a new file, for this reason.
    Beside(ScriptFile, WriteError),
}

impl ScriptFile {
    pub(crate) fn new(path: impl Into<PathBuf>) -> ScriptFile {
        ScriptFile(path.into())
    }

    pub(crate) fn path(&self) -> &Path {
        &self.0
    }

    pub(crate) fn name(&self) -> String {
        self.0.file_name().unwrap_or(self.0.as_os_str()).to_string_lossy().into_owned()
    }

    /// The text for the page; empty if there is no such file.
    pub(crate) fn read(&self) -> Result<String, ReadError> {
        Ok(self.on_disk()?.map(|file| file.text.normalized()).unwrap_or_default())
    }

    fn on_disk(&self) -> Result<Option<TextFile>, ReadError> {
        match TextFile::read(&self.0) {
            Err(ReadError::Io(error)) if error.kind() == ErrorKind::NotFound => Ok(None),
            file => file.map(Some),
        }
    }

    /// Saves `text`, which the reader has made from one of `bases`. A file that holds something
    /// else or is read-only stays as it is, and a new file beside it gets the text.
    pub(crate) fn save(&self, bases: &[&str], text: &str) -> Result<Saved, WriteError> {
        let found = self.on_disk();
        let written = match &found {
            Ok(Some(file)) => match &*file.text.normalized() {
                old if old == text => Ok(()),
                old if bases.contains(&old) => file.replace(text),
                _ => Err(WriteError::Changed),
            },
            Ok(None) if bases.contains(&"") => files::create(&self.0, text.as_bytes()),
            // An editor that is saving may have moved the file away.
            _ => Err(WriteError::Changed),
        };
        match written {
            Err(reason @ (WriteError::Changed | WriteError::ReadOnly)) => {
                let form = found.ok().flatten().map(|file| file.text).unwrap_or_default();
                Ok(Saved::Beside(self.save_beside(&form, text)?, reason))
            }
            other => other.map(|()| Saved::InPlace),
        }
    }

    /// Writes `orders-2.hw` beside `orders.hw`, or the next number that is free.
    fn save_beside(&self, form: &Text, text: &str) -> Result<ScriptFile, WriteError> {
        let stem = self.0.file_stem().unwrap_or_default().to_string_lossy();
        let extension = self.0.extension().and_then(OsStr::to_str).unwrap_or("hw");
        let bytes = form.encode(&form.with_line_ends(text));
        let paths =
            (2..).map(|number| self.0.with_file_name(format!("{stem}-{number}.{extension}")));
        for path in paths.filter(|path| path.symlink_metadata().is_err()) {
            match files::create(&path, &bytes) {
                Err(WriteError::Changed) => {}
                created => return created.map(|()| ScriptFile(path)),
            }
        }
        unreachable!("a folder has fewer files than there are numbers")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    /// A file with these bytes in a folder of its own.
    fn with(bytes: &[u8], test: impl FnOnce(ScriptFile)) {
        let folder = tempfile::tempdir().expect("there is room for temporary files");
        let file = ScriptFile::new(folder.path().join("orders.hw"));
        fs::write(&file.0, bytes).expect("it can be written");
        test(file);
    }

    /// The name and text of the copy that saving makes.
    fn copy(file: &ScriptFile, base: &str, text: &str) -> [String; 2] {
        match file.save(&[base], text) {
            Ok(Saved::Beside(copy, _)) => [copy.name(), copy.read().expect("it is there")],
            other => panic!("no copy: {other:?}"),
        }
    }

    /// What another program wrote stays, and so does every earlier copy. An empty file may be one
    /// that an editor is about to fill.
    #[test]
    fn a_changed_file_is_never_overwritten() {
        for theirs in ["theirs\n", ""] {
            with(theirs.as_bytes(), |file| {
                assert_eq!(copy(&file, "old\n", "mine\n"), ["orders-2.hw", "mine\n"]);
                assert_eq!(copy(&file, "old\n", "again\n"), ["orders-3.hw", "again\n"]);
                assert_eq!(file.read().expect("it is there"), theirs);
            });
        }
    }

    #[test]
    fn a_read_only_file_is_never_overwritten() {
        with(b"old\n", |file| {
            let mut permissions = fs::metadata(&file.0).expect("it is there").permissions();
            permissions.set_readonly(true);
            fs::set_permissions(&file.0, permissions).expect("it is ours");
            assert_eq!(copy(&file, "old\n", "mine\n"), ["orders-2.hw", "mine\n"]);
            assert_eq!(file.read().expect("it is there"), "old\n");
        });
    }

    #[test]
    fn the_file_keeps_its_byte_order_mark_and_line_ends() {
        with(b"\xef\xbb\xbfbrokers 1\r\nrun 1s\r\n", |file| {
            let base = file.read().expect("it is there");
            assert_eq!(base, "brokers 1\nrun 1s\n");
            file.save(&[&base], "brokers 2\nrun 1s\n").expect("it is written");
            assert_eq!(
                fs::read(&file.0).expect("it is there"),
                b"\xef\xbb\xbfbrokers 2\r\nrun 1s\r\n"
            );
        });
    }
}
