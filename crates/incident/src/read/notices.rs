//! Errors of any level, and the warnings that no row knows, with their innermost exceptions.

use super::layout::Level;
use crate::fact::{Kind, Place};
use crate::time::{Millis, SECOND};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

/// Beyond so many groups their times count no more, and beyond twice as many their shapes.
const GROUPS_MAX: usize = 10_000;
/// Of a message with its exceptions, in bytes.
const TEXT_MAX: usize = 2_000;
/// So many words of a message tell it from others.
const WORDS: usize = 8;
/// Each stretch of this length has its own groups, so that a part of the logs has its own quotes.
const STRETCH: Millis = 600 * SECOND;

/// The earliest of several entries that differ only in their values.
#[derive(Clone, Debug, Default)]
pub(crate) struct Notice {
    pub level: Level,
    /// Its message, and the lines of its exceptions without their frames.
    pub text: String,
    pub place: Place,
    pub exception: Option<(String, Place)>,
    /// If a row knows it.
    pub kind: Option<Kind>,
    pub program: Option<&'static str>,
    /// Its entry in the catalogue, once the groups are complete.
    pub error: Option<&'static highwater_lookup::Error>,
    /// 0 in a text that is no log.
    pub time: Millis,
    pub until: Millis,
    pub count: u64,
    /// The latest of them, unless that is this one.
    pub later: Option<Box<Notice>>,
    /// Whether they differ. Then the count is not that of any one quote.
    pub varies: bool,
}

/// By their shape and their stretch of time.
pub(crate) type Notices = BTreeMap<(String, Millis), Notice>;

/// A text's first words without digits or signs.
fn plain(text: &str) -> impl Iterator<Item = &str> {
    text.split_ascii_whitespace().filter(|word| word.chars().all(char::is_alphabetic)).take(WORDS)
}

impl Notice {
    pub(crate) fn new(level: Level, time: Millis, place: Place, message: &[u8]) -> Notice {
        let mut notice = Notice { level, place, time, until: time, count: 1, ..Notice::default() };
        notice.add_line(message, place);
        notice
    }

    pub(crate) fn add_line(&mut self, whole: &[u8], place: Place) {
        let line = whole.trim_ascii();
        if line.starts_with(b"at ") {
            return;
        }
        let line = String::from_utf8_lossy(&line[..line.len().min(TEXT_MAX / 2)]);
        // Java indents the causes of a suppressed exception.
        let is_aside = whole.starts_with(b"\t") && self.text.contains("\nSuppressed: ");
        let is_first = self.exception.as_ref().is_none_or(|(_, found)| *found == self.place);
        if (is_first || line.contains("Caused by: ") && !is_aside)
            && let Some(exception) =
                line.strip_prefix("Caused by: ").or_else(|| highwater_lookup::exception(&line))
        {
            self.exception = Some((exception.to_owned(), place));
        }
        if self.text.len() < TEXT_MAX {
            self.text.extend([&line, "\n"]);
        }
    }

    /// Whether it is more than a warning in words that Highwater doesn't know.
    pub(crate) fn is_error(&self) -> bool {
        self.level == Level::Error || self.exception.is_some() || self.error.is_some()
    }

    pub(crate) fn ends_a_process(&self) -> bool {
        matches!(self.kind, Some(Kind::StartFails | Kind::Halts | Kind::Ahead))
    }

    pub(crate) fn is_about_a_disk(&self) -> bool {
        self.kind == Some(Kind::DiskFailed) || self.text.contains("LogDirFailureChannel")
    }

    /// Its exception without the values.
    pub(crate) fn cause(&self) -> String {
        let Some((text, _)) = &self.exception else { return String::new() };
        text.split(':').take(1).chain(plain(text)).collect()
    }

    /// Only its text and its places count: the group has the times.
    pub(crate) fn latest(&self) -> &Notice {
        self.later.as_deref().unwrap_or(self)
    }

    fn words(&self) -> (&str, Option<&str>) {
        (self.text.trim_end(), self.exception.as_ref().map(|(text, _)| text.as_str()))
    }

    pub(crate) fn absorb(&mut self, mut other: Notice) {
        if other.time < self.time {
            std::mem::swap(self, &mut other);
        }
        self.count += other.count;
        self.varies |= other.varies || other.words() != self.words();
        if other.until >= self.until {
            self.until = other.until;
            self.later = other.later.take().or_else(|| Some(Box::new(other)));
        }
    }

    pub(crate) fn add_to(self, all: &mut Notices) {
        let message: String = plain(self.text.lines().next().unwrap_or_default()).collect();
        let level = format!("{:?}", self.level);
        // Each stop is quoted with its own cause.
        let stops = self.kind == Some(Kind::StartFails) || self.is_about_a_disk();
        let key =
            (message + &level + &self.cause(), self.time / if stops { SECOND } else { STRETCH });
        let room = if self.level == Level::Error { 3 * GROUPS_MAX } else { GROUPS_MAX };
        let key = match all.len() / room {
            0 => key,
            1 => (key.0, 0),
            _ => (level, 0),
        };
        match all.entry(key) {
            Entry::Occupied(same) => same.into_mut().absorb(self),
            Entry::Vacant(free) => {
                free.insert(self);
            }
        }
    }

    /// Whether it has a word that lines about a loss have.
    pub(crate) fn is_ominous(&self) -> bool {
        const WORDS: [&str; 6] = ["truncat", "corrupt", "data loss", "lost", "stray", "outofrange"];
        let text = self.text.to_lowercase();
        self.kind.is_none()
            && self.program.is_none()
            && WORDS.iter().any(|word| text.contains(word))
    }
}
