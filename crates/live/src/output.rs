//! What a program under test has printed, on the run's clock.
//!
//! The program writes straight to its file. The driver notes the file's length before it takes any
//! request, so a line is never later than a request that the program sent after it.

use highwater_protocol::{Micros, Time};
use std::collections::HashMap;
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::ops::Range;
use std::path::Path;

/// How much is read at once. A program that fails in a loop can print gigabytes.
const READ_MAX: u64 = 4 << 20;
const DUMP_STARTS: [&str; 3] = ["Full thread dump", "SIGQUIT: quit", "Fatal Python error: Aborted"];
const DUMP_LINES_MAX: usize = 2_000;
const ERRORS: [&str; 5] = ["error", "exception", "panic", "traceback", "caused by"];
/// These count unless the line's level says otherwise.
const HINTS: [&str; 3] = ["fatal", "fail", "refused"];

#[derive(Default)]
pub(crate) struct Output {
    file: Option<File>,
    /// When the file was first seen to have each length.
    lengths: Vec<(Time, u64)>,
}

/// A line without colours, and when it reached the file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Line {
    pub time: Time,
    pub text: String,
}

impl Output {
    pub(crate) fn of(path: &Path) -> Output {
        Output { file: File::open(path).ok(), lengths: Vec::new() }
    }

    /// New lines count as just after `now`: they may follow a response that was sent at `now`.
    pub(crate) fn note(&mut self, now: Time) {
        let now = now + Micros(1);
        let length = self.file.as_ref().and_then(|file| file.metadata().ok()).map(|it| it.len());
        self.lengths.extend(
            length.filter(|it| *it > self.length_before(Time(u64::MAX))).map(|it| (now, it)),
        );
    }

    fn length_before(&self, time: Time) -> u64 {
        let count = self.lengths.partition_point(|(own, _)| *own < time);
        self.lengths[..count].last().map_or(0, |(_, length)| *length)
    }

    /// The first lines of this time.
    pub(crate) fn during(&self, times: Range<Time>) -> Vec<Line> {
        let start = self.length_before(times.start);
        let end = self.length_before(times.end).min(start + READ_MAX);
        self.read(start..end, false).unwrap_or_default()
    }

    /// The whole lines among the last bytes.
    pub(crate) fn tail(&self, bytes: u64) -> Vec<Line> {
        let end = self.length_before(Time(u64::MAX));
        let start = end.saturating_sub(bytes);
        self.read(start..end, start > 0).unwrap_or_default()
    }

    fn read(&self, range: Range<u64>, starts_within_line: bool) -> io::Result<Vec<Line>> {
        let (mut file, mut bytes) =
            (self.file.as_ref().ok_or(io::ErrorKind::NotFound)?, Vec::new());
        file.seek(SeekFrom::Start(range.start))?;
        file.take(range.end.saturating_sub(range.start)).read_to_end(&mut bytes)?;
        let mut end = range.start;
        let lines = bytes.split_inclusive(|byte| *byte == b'\n').filter_map(|line| {
            end += line.len() as u64;
            let (time, _) = self.lengths.get(self.lengths.partition_point(|(_, it)| *it < end))?;
            let text = anstream::adapter::strip_str(&String::from_utf8_lossy(line)).to_string();
            Some(Line { time: *time, text: text.trim_end().to_owned() })
        });
        let whole = lines.skip(usize::from(starts_within_line));
        Ok(whole.filter(|line| !line.text.is_empty()).collect())
    }

    /// What a JVM, Go or Python has printed of its threads from this time on.
    pub(crate) fn thread_dump(&self, from: Time) -> Vec<Line> {
        let is_start = |line: &Line| DUMP_STARTS.iter().any(|start| line.text.contains(start));
        let lines = self.during(from..Time(u64::MAX)).into_iter().skip_while(|it| !is_start(it));
        lines.skip(1).take(DUMP_LINES_MAX).collect()
    }

    /// The last error, or else the last line. A stack trace ends with its least telling line.
    pub(crate) fn last_words(&self) -> Option<String> {
        let lines = self.tail(32 << 10);
        let last = lines.iter().rev().take(60).find(|line| line.is_error()).or(lines.last());
        last.map(|line| line.text.trim().to_owned())
    }

    /// Of the lines that one failure prints, this gives the innermost cause.
    pub(crate) fn most_frequent_error(&self) -> Option<String> {
        let (lines, mut counts) = (self.tail(READ_MAX), HashMap::<String, usize>::new());
        let errors = Vec::from_iter(lines.iter().filter(|line| line.is_error()));
        errors.iter().for_each(|line| *counts.entry(line.shape()).or_default() += 1);
        let most = *counts.values().max()?;
        // The first and the last failure may be incomplete.
        let frequent = errors.into_iter().filter(|line| counts[&line.shape()] * 3 > most * 2);
        let best = frequent.max_by_key(|line| line.text.starts_with("Caused by"))?;
        Some(best.text.trim().to_owned())
    }
}

impl Line {
    /// Frames of a stack and lists of settings are indented.
    pub(crate) fn is_indented(&self) -> bool {
        self.text.starts_with(char::is_whitespace)
    }

    pub(crate) fn is_error(&self) -> bool {
        let text = self.text.to_ascii_lowercase();
        let mut words = text.split(|it: char| !it.is_ascii_alphabetic());
        let is_routine = words.any(|word| ["info", "debug"].contains(&word));
        // A name such as `error_count` says nothing.
        let has = |word: &&str| text.split(word).skip(1).any(|rest| !rest.starts_with('_'));
        !self.is_indented() && (ERRORS.iter().any(has) || !is_routine && HINTS.iter().any(has))
    }

    /// What stays the same when the line is printed again, at another time or for another record.
    pub(crate) fn shape(&self) -> String {
        self.text.chars().filter(|it| !it.is_ascii_digit()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Write;

    /// One piece a second.
    fn printed(pieces: &[&str]) -> Output {
        let mut file = tempfile::NamedTempFile::new().expect("there is room");
        let mut output = Output::of(file.path());
        for (second, piece) in (1..).zip(pieces) {
            file.write_all(piece.as_bytes()).expect("there is room");
            output.note(Time(second * 1_000_000));
        }
        output
    }

    #[test]
    fn a_line_has_the_time_of_its_end() {
        let output = printed(&["one\ntw", "", "o\n\x1b[31mthree\x1b[0m\r\n", "four"]);
        let words = |lines: Vec<Line>| {
            Vec::from_iter(lines.iter().map(|it| format!("{} {}", it.time.0 / 1_000_000, it.text)))
        };
        assert_eq!(words(output.tail(100)), ["1 one", "3 two", "3 three", "4 four"]);
        assert_eq!(words(output.tail(6)), ["4 four"]);
        assert_eq!(words(output.during(Time(4_000_000)..Time(9_000_000))), ["4 four"]);
    }

    #[test]
    fn a_line_is_later_than_the_responses_of_the_instant_when_it_is_seen() {
        assert!(printed(&["saving\n"]).tail(100)[0].time > Time(1_000_000));
    }

    #[test]
    fn the_most_frequent_error_is_the_innermost_cause() {
        let trace = |second: u32| {
            format!(
                "10:00:{second} ERROR Consumer exception\n\tat a.ErrorHandler.handle(A.java:1)\n\
                 Caused by: Error at offset 0\nCaused by: SerializationException: not 8\n"
            )
        };
        let all = [trace(1), trace(2), trace(3), trace(4), "ERROR shutdown failed\n".to_owned()];
        let error = printed(&all.each_ref().map(String::as_str)).most_frequent_error();
        assert_eq!(error.as_deref(), Some("Caused by: SerializationException: not 8"));
        let harmless = "\terrors.tolerance = none\nINFO joined payment.failed\nerror_count=0\n";
        assert_eq!(printed(&[harmless]).most_frequent_error(), None);
    }
}
