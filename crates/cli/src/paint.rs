//! Colours for terminals.
//!
//! Painted text has marks instead of escape sequences, and [`terminal`](crate::terminal) replaces
//! them. That is how it tells the tool's colours from sequences in a user's text.

use anstream::{AutoStream, ColorChoice};
use std::io;

/// Each mark with its escape sequence. Unicode reserves these characters for internal use.
const MARKS: [(char, &str); 7] = [RESET, BOLD, RED, GREEN, YELLOW, BLUE, DIM];
const RESET: (char, &str) = ('\u{fdd0}', "\x1b[0m");
const BOLD: (char, &str) = ('\u{fdd1}', "\x1b[1m");
const RED: (char, &str) = ('\u{fdd2}', "\x1b[1;31m");
const GREEN: (char, &str) = ('\u{fdd3}', "\x1b[32m");
const YELLOW: (char, &str) = ('\u{fdd4}', "\x1b[1;33m");
const BLUE: (char, &str) = ('\u{fdd5}', "\x1b[34m");
const DIM: (char, &str) = ('\u{fdd6}', "\x1b[2m");

/// Paints or leaves as it is. Colours stand beside words, never in their place.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Paint {
    on: bool,
}

impl Paint {
    /// Colours if standard output is a terminal and nobody minds (<https://no-color.org>).
    pub(crate) fn of_stdout() -> Paint {
        Paint { on: AutoStream::choice(&io::stdout()) != ColorChoice::Never }
    }

    pub(crate) fn of_stderr() -> Paint {
        Paint { on: AutoStream::choice(&io::stderr()) != ColorChoice::Never }
    }

    /// No colours: what is written is read by programs.
    pub(crate) fn none() -> Paint {
        Paint { on: false }
    }

    /// A heading.
    pub(crate) fn bold(self, text: &str) -> String {
        self.with(BOLD, text)
    }

    /// Bad news.
    pub(crate) fn red(self, text: &str) -> String {
        self.with(RED, text)
    }

    /// Good news.
    pub(crate) fn green(self, text: &str) -> String {
        self.with(GREEN, text)
    }

    /// A caution.
    pub(crate) fn yellow(self, text: &str) -> String {
        self.with(YELLOW, text)
    }

    /// Where something stands.
    pub(crate) fn blue(self, text: &str) -> String {
        self.with(BLUE, text)
    }

    /// What matters less.
    pub(crate) fn dim(self, text: &str) -> String {
        self.with(DIM, text)
    }

    /// The escape sequence for a mark, if colours are on.
    pub(crate) fn escape(self, mark: char) -> Option<&'static str> {
        MARKS.iter().find(|(own, _)| self.on && *own == mark).map(|(_, escape)| *escape)
    }

    fn with(self, (mark, _): (char, &str), text: &str) -> String {
        if self.on { format!("{mark}{text}{}", RESET.0) } else { text.to_owned() }
    }
}

pub(crate) fn is_mark(character: char) -> bool {
    (RESET.0..=DIM.0).contains(&character)
}
