//! How text for people is written: in which language, and whether in colours.

use crate::paint::Paint;
use highwater_report::ExpectReport;
use highwater_scenario::Lang;
use highwater_words::Texts;
use std::io::{self, Write};
use unicode_width::UnicodeWidthStr;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Style {
    pub lang: Lang,
    pub paint: Paint,
}

impl Style {
    pub(crate) fn texts(self) -> &'static Texts {
        highwater_words::texts(self.lang)
    }

    /// A heading after an empty line.
    pub(crate) fn heading(self, text: &str, out: &mut impl Write) -> io::Result<()> {
        writeln!(out, "\n{}", self.paint.bold(text))
    }

    /// `line 6: leader of orders/0 = 2, but it was 1`
    pub(crate) fn expectation(self, expect: &ExpectReport) -> String {
        let (x, line) = (self.texts().summary, expect.line.to_string());
        match expect.held {
            true => x.expected(&line, &expect.text),
            false => x.unmet(&line, &expect.text, &expect.found),
        }
    }
}

/// Fills up with spaces to a width in the terminal, where Chinese characters take two columns.
pub(crate) fn pad(text: &str, width: usize) -> String {
    format!("{text}{}", " ".repeat(width.saturating_sub(text.width())))
}
