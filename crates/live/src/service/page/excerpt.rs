//! Chooses the program's lines that stand among a story's steps.

use crate::output::Line;
use highwater_protocol::{Micros, Time};
use std::collections::BTreeSet;

/// So many entries are all shown.
const FEW: usize = 8;
const MENTIONS_MAX: usize = 4;
/// What follows a line so soon may be about the same record.
const SAME_EVENT: Micros = Micros::from_millis(500);
const ERRORS_MAX: usize = 3;
/// Of a long stack, so many lines stay at each end, and so many of the program's own in between.
const FRAMES: usize = 4;
/// What the frames of well-known runtimes and libraries have.
const LIBRARIES: [&str; 14] = [
    "/lib/python",
    "site-packages",
    "node_modules",
    "node:",
    "at java.",
    "at jdk.",
    "at sun.",
    "at org.apache.",
    "at org.hibernate.",
    "at org.postgresql.",
    "at org.springframework.",
    "at com.fasterxml.",
    "at com.mysql.",
    "at com.zaxxer.",
];
const ENTRY_MAX: usize = 60;
const GAP: &str = "\t…";

/// A line, with the stack trace that follows it.
pub(crate) struct Entry {
    pub time: Time,
    pub lines: Vec<String>,
    pub is_error: bool,
    /// Whether entries before it are left out.
    pub follows_gap: bool,
}

/// The lines before this time. If the id comes up later, they go on until then. If there are none,
/// the later lines are all that can explain the harm.
pub(crate) fn until(lines: &[Line], end: Time, mentions: impl Fn(&str) -> bool) -> &[Line] {
    let mentioning = lines.iter().filter(|line| mentions(&line.text)).take(MENTIONS_MAX);
    let end = mentioning.map(|line| line.time + SAME_EVENT).fold(end, Ord::max);
    match lines.partition_point(|line| line.time < end) {
        0 => lines,
        count => &lines[..count],
    }
}

/// The entries that mention the id, each kind of error, and what is next to a step.
pub(crate) fn choose(
    lines: &[Line],
    mentions: impl Fn(&str) -> bool,
    steps: &[Time],
) -> Vec<Entry> {
    let groups = group(lines);
    let indices = || 0..groups.len();
    let mentioning = indices().filter(|it| groups[*it].iter().any(|line| mentions(&line.text)));
    let mut chosen = BTreeSet::from_iter(mentioning.take(MENTIONS_MAX));
    // What the program printed next is often about the same record.
    chosen.extend(chosen.clone().first().map(|index| index + 1));
    let mut shapes = BTreeSet::new();
    let errors =
        indices().filter(|it| groups[*it][0].is_error() && shapes.insert(groups[*it][0].shape()));
    chosen.extend(errors.take(ERRORS_MAX));
    let mut shapes =
        BTreeSet::from_iter(chosen.iter().filter_map(|it| Some(groups.get(*it)?[0].shape())));
    for step in steps {
        let next = groups.partition_point(|group| group[0].time <= *step);
        let beside = next.checked_sub(1).into_iter().chain([next]);
        chosen.extend(
            beside.filter(|it| groups.get(*it).is_some_and(|own| shapes.insert(own[0].shape()))),
        );
    }
    let shown = indices().filter(|it| groups.len() <= FEW || chosen.contains(it));
    let mut next = 0;
    let entry = |index: usize| Entry {
        time: groups[index][0].time,
        lines: shortened(groups[index]),
        is_error: groups[index].iter().any(Line::is_error),
        follows_gap: std::mem::replace(&mut next, index + 1) < index,
    };
    shown.map(entry).collect()
}

fn group(lines: &[Line]) -> Vec<&[Line]> {
    let (mut groups, mut start) = (Vec::new(), 0);
    for index in 1..=lines.len() {
        if !continues(&lines[start..index], &lines[index..]) {
            groups.push(&lines[start..index]);
            start = index;
        }
    }
    groups
}

/// Whether the first of the `rest` belongs to the trace that `entry` has begun.
fn continues(entry: &[Line], rest: &[Line]) -> bool {
    let ([first, ..], [.., last], [line, after @ ..]) = (entry, entry, rest) else { return false };
    let is_python = entry.iter().any(|it| it.text.starts_with("Traceback"));
    // Java's exception and Go's functions stand before an indented line.
    let has_frames = first.is_error()
        && line.time == last.time
        && after.first().is_some_and(Line::is_indented)
        && (!last.is_indented() || first.text.starts_with("panic"));
    line.is_indented()
        || ["Caused by", "goroutine "].iter().any(|start| line.text.starts_with(start))
        || is_python && last.is_indented()
        || has_frames
}

fn shortened(entry: &[Line]) -> Vec<String> {
    let mut lines = Vec::new();
    for run in entry.chunk_by(|one, other| one.is_indented() == other.is_indented()) {
        // Python underlines a part of each frame.
        let is_underline = |text: &&str| text.chars().all(|it| " ^~".contains(it));
        let texts =
            Vec::from_iter(run.iter().map(|line| &*line.text).filter(|it| !is_underline(it)));
        let middle = FRAMES..texts.len().saturating_sub(FRAMES);
        let own = Vec::from_iter(middle.clone().filter(|it| is_own_frame(texts[*it])).take(FRAMES));
        for (index, text) in texts.iter().enumerate() {
            let is_source = own.iter().any(|it| it + 1 == index && texts[*it].contains("File \""));
            if middle.len() < FRAMES
                || !middle.contains(&index)
                || own.contains(&index)
                || is_source
            {
                lines.push((*text).to_owned());
            } else if lines.last().is_none_or(|last| last != GAP) {
                lines.push(GAP.to_owned());
            }
        }
    }
    if lines.len() > ENTRY_MAX {
        lines.splice(ENTRY_MAX / 2..lines.len() - ENTRY_MAX / 2, [GAP.to_owned()]);
    }
    lines
}

fn is_own_frame(line: &str) -> bool {
    ["at ", "File \""].iter().any(|start| line.trim_start().starts_with(start))
        && !LIBRARIES.iter().any(|library| line.contains(library))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chosen(text: &str) -> Vec<String> {
        let lines = text.lines().map(|text| Line { time: Time(1), text: text.to_owned() });
        let entries = choose(&Vec::from_iter(lines), |line| line.contains("hw7x"), &[]);
        let gap = |entry: &Entry| if entry.follows_gap { "… " } else { "" };
        entries.iter().map(|it| format!("{}{}", gap(it), it.lines.join("|"))).collect()
    }

    #[test]
    fn the_id_and_each_kind_of_error_stay_of_a_long_log() {
        let noise = "got 1\n".repeat(9);
        let text = format!("{noise}got hw7x\nsaving\n{noise}error 1\nerror 2\nfatal\n{noise}");
        assert_eq!(chosen(&text), ["… got hw7x", "saving", "… error 1", "… fatal"]);
    }

    #[test]
    fn a_late_line_with_the_id_is_not_cut_off() {
        let log = [(1, "got"), (5, "gave up hw7x"), (5, "why"), (9, "bye")];
        let lines = log.map(|(at, text)| Line { time: Time(at * 1_000_000), text: text.into() });
        let kept = |end, id: &str| until(&lines, Time(end), |line| line.contains(id)).len();
        assert_eq!([kept(2_000_000, "hw7x"), kept(2_000_000, "hw8x"), kept(0, "hw8x")], [3, 1, 4]);
    }

    #[test]
    fn a_stack_trace_is_one_entry() {
        for trace in [
            "Traceback (most recent call last):\n  File \"a.py\", line 3\nKeyError: 1",
            "ERROR failed\na.B: no\n\tat a.C\nCaused by: d.E\n\tat a.F",
            "panic: no\ngoroutine 1 [running]:\nmain.save()\n\t/a.go:9\nmain.main()\n\t/a.go:3",
        ] {
            let expected = ["one".to_owned(), trace.replace('\n', "|"), "two".to_owned()];
            assert_eq!(chosen(&format!("one\n{trace}\ntwo")), expected);
        }
    }

    #[test]
    fn a_long_stack_keeps_the_frames_of_the_program() {
        let library = " at org.apache.A\n".repeat(30);
        let long =
            chosen(&format!("Error\n{library} at shop.Billing.save(Billing.java:7)\n{library}"));
        assert!(long[0].contains("…| at shop.Billing.save(Billing.java:7)|\t…"), "{long:?}");
        assert_eq!(long[0].matches('|').count(), 2 * FRAMES + 3);
    }
}
