//! `highwater fmt`: scripts in their canonical form.

use crate::arguments::Fmt;
use crate::failure::Failure;
use crate::paint::Paint;
use crate::source::Source;
use crate::terminal::{self, Output};
use crate::{Answer, excerpt, for_each, source};
use highwater_scenario::{Lang, has_errors, parse, print};
use std::io::Write;

/// Prints, checks or rewrites each file. With `--check`, no if one would change.
pub(crate) fn run(options: &Fmt, lang: Lang, out: &mut Output) -> Answer {
    for_each(&options.files, lang, |name| {
        let source = source::read_as_written(name, lang)?;
        let formatted = format(&source)?;
        let changed = formatted != source.text;
        if options.check {
            if changed {
                writeln!(out, "{} is not formatted", source.name)?;
            }
            return Ok(!changed);
        }
        if !options.write {
            out.write_script(&formatted)?;
            return Ok(true);
        }
        let Some(file) = &source.file else {
            let message =
                format!("`--write` can't change {}, which is not a file", terminal::name(name));
            return Err(Failure::new(message, "leave out --write to print the formatted script"));
        };
        if changed {
            file.replace(&formatted).map_err(|error| error.about(&file.path))?;
            writeln!(out, "{} formatted", source.name)?;
        }
        Ok(true)
    })
}

/// The canonical form. A text that is not even a script in form is left alone.
fn format(source: &Source) -> Result<String, Failure> {
    let (script, diagnostics) = parse(&source.text);
    if !has_errors(&diagnostics) {
        return Ok(print(&script));
    }
    Err(Failure::Script {
        rendered: excerpt::render_all(&diagnostics, source, Paint::of_stderr()),
        message: format!("{} has errors, so it was not formatted", source.name),
    })
}
