//! The lines that aren't Kafka's own: those that follow the last one of a process, from Java, a
//! shell or a container's runtime, and those of an image that launches the next.

use crate::fact::{Place, Stream};
use crate::history::notices::entry;
use crate::time::{Millis, SECOND};
use memchr::memmem::{self, Finder};
use std::sync::LazyLock;

/// So many lines are quoted.
const LINES_MAX: usize = 2;
/// The loggers of an image's check of ZooKeeper.
const CHECKS: [&str; 2] = ["org.apache.zookeeper.", "io.confluent.admin."];
static HINTS: LazyLock<[Finder; 5]> =
    LazyLock::new(|| ["Exception", "Error", "error ", "ailed", "nable to"].map(Finder::new));

/// Whether a text has an exception, or an error of the catalogue.
pub(crate) fn is_error(text: &str) -> bool {
    highwater_lookup::exception(text).is_some() || entry(text).is_some()
}

/// The same for the message of an entry. There are too many to search the catalogue for each.
pub(crate) fn has_error(message: &[u8]) -> bool {
    let is_in_name = |at: usize| at > 0 && message[at - 1].is_ascii_uppercase();
    let may_have = HINTS.iter().any(|hint| hint.find(message).is_some())
        || memchr::memchr_iter(b'_', message).any(is_in_name);
    may_have && is_error(&String::from_utf8_lossy(message))
}

/// Whether a line may say how a process ended.
pub(crate) fn is_ending(line: &str) -> bool {
    const WORDS: [&str; 7] = ["exit", "kill", "signal", " fault", "fatal", "terminat", "abort"];
    let lower = line.to_ascii_lowercase();
    WORDS.iter().any(|word| lower.contains(word)) || is_error(line)
}

/// Whether a line is a part of a stack trace or of a list of settings, or has no words.
pub(crate) fn continues(line: &str) -> bool {
    let starts = [" ", "\t", "at ", "... ", "(", "Caused by: ", "Suppressed: "];
    starts.iter().any(|start| line.starts_with(start))
        || line.split(' ').nth(1) == Some("=")
        || line.matches(char::is_alphabetic).nth(2).is_none()
}

impl Stream {
    /// Whether a line of another source names this one's container, or is from its host's journal.
    pub(super) fn is_named_by(&self, label: &[u8], line: &[u8]) -> bool {
        let name = self.label.split(|byte| *byte == b' ').next().unwrap_or_default();
        let words = if label.is_empty() { line } else { label };
        self.is_kafka
            && !name.is_empty()
            && (label.is_empty() || label.contains(&b' '))
            && words.split(|byte| *byte == b' ').take(5).any(|word| word.ends_with(name))
    }

    pub(super) fn follow(&mut self, line: &str, place: Place) {
        if self.is_kafka && !self.is_launching {
            self.after.push((!is_ending(line), place, line.chars().take(1_000).collect()));
            self.after.sort();
            self.after.truncate(LINES_MAX);
        }
    }

    /// Whether an entry is of an image's scripts or checks. A broker logs its own lines right
    /// before those of its client of ZooKeeper.
    pub(super) fn launches(&mut self, time: Millis, message: &[u8]) -> bool {
        let has = |part: &&str| memmem::find(message, part.as_bytes()).is_some();
        let is_new = self.is_kafka && time - self.last > 5 * SECOND && has(&"Client environment:");
        let goes_on = self.is_launching && CHECKS.iter().any(has);
        self.is_launching = is_new || goes_on || message.starts_with(b"==> ");
        self.is_launching
    }
}
