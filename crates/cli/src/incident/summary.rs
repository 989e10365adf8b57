//! An incident as text for people.

use crate::paint::Paint;
use crate::terminal;
use highwater_incident::{Account, LineReport, NoticeReport};
use highwater_scenario::Lang;
use highwater_words::{count, texts};
use std::io::{self, Write};

/// Of the events that were read, and of those that were inferred.
const EVENTS_MAX: usize = 80;
/// Of the lives that the verdict lacks.
const LIVES_MAX: usize = 8;
/// Warnings fill each list of errors up to this length.
const NOTICES_MAX: usize = 8;

pub(crate) fn write(
    account: &Account,
    all: bool,
    lang: Lang,
    out: &mut impl Write,
) -> io::Result<()> {
    let (t, paint, report) = (texts(lang).incident, Paint::of_stdout(), &account.report);
    let place = |source: &LineReport| paint.dim(&format!("({}:{})", source.file, source.line));
    let colour = match &*report.tone {
        "bad" => Paint::red,
        "fair" => Paint::yellow,
        _ => Paint::bold,
    };
    for (index, (line, sources)) in report.verdict.iter().zip(&account.evidence).enumerate() {
        let line = if index == 0 { colour(paint, line) } else { format!("  {line}") };
        writeln!(out, "{line}{}", paint.dim(&cited(sources)))?;
    }
    let mut section = |heading: &str, lines: Vec<String>| {
        if !lines.is_empty() {
            writeln!(out, "\n{}", paint.bold(heading))?;
        }
        lines.iter().try_for_each(|line| writeln!(out, "  {line}"))
    };
    let (total, shown) = (account.other_lives().count(), if all { usize::MAX } else { LIVES_MAX });
    let lives = account.other_lives().take(shown);
    let lives = lives.map(|it| format!("{} {}", it.text, place(&it.source)));
    let more = (shown < total).then(|| t.more_events(&count(total - shown)));
    section(t.heading_lives, lives.chain(more).collect())?;
    let patterns = report.patterns.iter().flat_map(|it| {
        let example = t.example(&format!("highwater run preset:{}", it.example));
        [format!("{} {}", it.text, place(&it.source)), format!("  {example}")]
    });
    section(t.heading_patterns, patterns.collect())?;
    for (heading, is_known) in [(t.heading_errors, true), (t.heading_not_understood, false)] {
        let own = account.notices.iter().filter(|notice| notice.understood == is_known);
        let errors = own.clone().filter(|notice| notice.level == "error").count();
        let (total, shown) =
            (own.clone().count(), if all { usize::MAX } else { errors.max(NOTICES_MAX) });
        let lines = own.take(shown).flat_map(|notice: &NoticeReport| {
            let (times, it) = (account.how_often(notice, lang), notice.quote());
            let command =
                it.error.iter().map(|it| format!("highwater lookup {}", terminal::quoted(it)));
            let cause = it.cause().map(|(text, line)| format!("{text} {}", place(&line)));
            let more =
                cause.into_iter().chain(it.meaning.clone()).chain(command.map(|it| t.look_up(&it)));
            let first = format!("{times} {} {}", it.text, place(&it.source));
            Vec::from_iter([first].into_iter().chain(more.map(|line| format!("  {line}"))))
        });
        let more = (shown < total).then(|| t.more_events(&count(total - shown)));
        section(heading, lines.chain(more).collect())?;
    }
    // The date is left out if it is the same throughout.
    let skipped = if report.start[..10] == report.end[..10] { 11 } else { 0 };
    for (heading, inferred) in [(t.heading_read, false), (t.heading_inferred, true)] {
        let (shown, total) = report.highlights(inferred, if all { usize::MAX } else { EVENTS_MAX });
        let more = (shown.len() < total).then(|| t.more_events(&count(total - shown.len())));
        let lines = shown.iter().map(|it| {
            // An inferred failure isn't known to the millisecond.
            let end = if it.inferred && it.about.is_none() { 19 } else { 23 };
            let (time, width) = (&it.time[skipped..end], 23 - skipped);
            let time = if account.has_times { format!("{time:width$}  ") } else { String::new() };
            format!("{time}{} {}", it.text, place(&it.source))
        });
        section(heading, lines.chain(more).collect())?;
    }
    section(t.heading_unknown, report.unknown.clone())?;
    writeln!(out, "\n{}", report.scope)?;
    if report.changes.is_empty() || !account.has_times {
        Ok(())
    } else {
        writeln!(out, "{}", t.next)
    }
}

/// ` (server.log:2, 3; controller.log:9)`
fn cited(sources: &[LineReport]) -> String {
    let files = sources.chunk_by(|one, next| one.file == next.file).map(|same| {
        let lines: Vec<String> = same.iter().map(|source| source.line.to_string()).collect();
        format!("{}:{}", same[0].file, lines.join(", "))
    });
    if sources.is_empty() {
        String::new()
    } else {
        format!(" ({})", files.collect::<Vec<_>>().join("; "))
    }
}
