//! A comparison as a table of text.

use crate::{Comparison, Note, Row};
use highwater_protocol::Micros;
use highwater_scenario::Lang;
use highwater_sim::Schedule;
use highwater_words::texts;

/// The comparison as a table, with the remarks below. `schedule` is the one compared.
pub fn table(comparison: &Comparison, schedule: &Schedule, lang: Lang) -> String {
    let t = texts(lang).compare;
    let headings = [
        t.scheme,
        t.column_acked,
        t.column_refused,
        t.column_timed_out,
        t.column_pending,
        t.column_lost,
        t.column_stalled,
        t.column_p50,
        t.column_p99,
        t.column_messages,
        t.column_copies,
    ];
    let mut lines = vec![headings.map(str::to_owned).to_vec()];
    lines.extend(comparison.rows.iter().map(|row| cells(row, lang)));
    let widths: Vec<usize> = (0..lines[0].len())
        .map(|column| lines.iter().map(|line| width(&line[column])).max().unwrap_or(0))
        .collect();
    let mut text = title(comparison, schedule, lang) + "\n\n";
    for line in &lines {
        text.push_str(&laid_out(line, &widths));
        text.push('\n');
    }
    let mut remarks = Vec::new();
    if comparison.rows.iter().any(|row| row.scheme.name(lang).ends_with('*')) {
        remarks.push(t.written.to_owned());
    }
    remarks.extend(comparison.notes.iter().map(|note: &Note| note.text(schedule, lang)));
    if !remarks.is_empty() {
        text.push('\n');
    }
    remarks.iter().for_each(|remark| text.push_str(&format!("{remark}\n")));
    text
}

fn title(comparison: &Comparison, schedule: &Schedule, lang: Lang) -> String {
    let copies: Vec<String> = comparison.copies.iter().map(ToString::to_string).collect();
    let produced = comparison.rows.iter().map(|row| row.figures.produced).max().unwrap_or(0);
    let (copies, produced) = (copies.join(", "), produced.to_string());
    let (length, seed) = (schedule.end.to_string(), schedule.seed.to_string());
    texts(lang).compare.title(&comparison.partition, &copies, &produced, &length, &seed)
}

fn cells(row: &Row, lang: Lang) -> Vec<String> {
    let figures = &row.figures;
    let length = |length: Option<Micros>| length.map_or("-".to_owned(), |l| short(l).to_string());
    let messages = figures.messages_per_record();
    let messages = messages.map(|hundredths| (hundredths + 5) / 10);
    vec![
        row.scheme.name(lang),
        figures.acknowledged.to_string(),
        figures.refused.to_string(),
        figures.timed_out.to_string(),
        figures.pending.to_string(),
        figures.lost.to_string(),
        stalled(figures.unavailable()),
        length(figures.latency_p50),
        length(figures.latency_p99),
        messages.map_or("-".to_owned(), |tenths| format!("{}.{}", tenths / 10, tenths % 10)),
        row.scheme.copies_needed().formula().to_owned(),
    ]
}

fn stalled(length: Micros) -> String {
    match length.as_millis() {
        0 => "0s".to_owned(),
        millis => Micros::from_millis(millis).to_string(),
    }
}

/// To a tenth of a millisecond, or to the millisecond from a second on.
fn short(length: Micros) -> Micros {
    let step = if length >= Micros::from_secs(1) { 1_000 } else { 100 };
    Micros((length.0 + step / 2) / step * step)
}

fn laid_out(line: &[String], widths: &[usize]) -> String {
    let mut text = String::new();
    for (i, (cell, wanted)) in line.iter().zip(widths).enumerate() {
        let room = " ".repeat(wanted - width(cell));
        match i {
            0 => text.push_str(&format!("{cell}{room}")),
            _ => text.push_str(&format!("  {room}{cell}")),
        }
    }
    text
}

/// Columns that a text takes up in a terminal: ideographs and their punctuation take two.
fn width(text: &str) -> usize {
    text.chars().map(|c| if c >= '\u{2e80}' { 2 } else { 1 }).sum()
}
