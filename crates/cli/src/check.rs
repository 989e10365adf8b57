//! `highwater check`: what is wrong with scripts.

use crate::failure::Failure;
use crate::paint::Paint;
use crate::{Answer, excerpt, for_each, source, terminal};
use highwater_scenario::{Compiled, Lang, Severity, compile};
use std::io::Write;

/// Tells what is wrong with each file. No if one has an error.
pub(crate) fn run(files: &[String], lang: Lang, out: &mut impl Write) -> Answer {
    let paint = Paint::of_stdout();
    let (mut scripts, mut errors, mut warnings) = (0, 0, 0);
    let answer = for_each(files, lang, |file| {
        let source = source::read(file, lang)?;
        let Compiled { script, diagnostics, .. } = compile(&source.text);
        let of = |severity| diagnostics.iter().filter(move |d| d.severity() == severity).count();
        if source.is_generated() && of(Severity::Error) == 0 {
            // "0 errors" would read as a verdict on the setup or the logs.
            let said = highwater_words::signpost(lang).not_checked(&terminal::name(file));
            writeln!(out, "{said}")?;
            return Err(Failure::Reported);
        }
        if script.statements().next().is_none() && of(Severity::Error) == 0 {
            let x = highwater_words::texts(lang).docs;
            return Err(Failure::new(format!("{}: {}", source.name, x.nothing), x.nothing_help));
        }
        scripts += 1;
        errors += of(Severity::Error);
        warnings += of(Severity::Warning);
        if !diagnostics.is_empty() {
            writeln!(out, "{}", excerpt::render_all(&diagnostics, &source, paint))?;
        }
        Ok(errors == 0)
    });
    if scripts > 0 {
        let (errors, warnings) = (count(errors, "error"), count(warnings, "warning"));
        writeln!(out, "{} checked: {errors}, {warnings}", count(scripts, "script"))?;
    }
    answer
}

pub(crate) fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}
