//! Reads a file again for the lines around one, since the first reading keeps none.

use super::Reader;

/// So many lines before and after it.
const AROUND: u32 = 30;
/// Of a longer line, only the start.
const BYTES_MAX: usize = 2_000;

/// Some lines of a file, with their numbers.
pub struct Quote {
    file: String,
    line: u32,
    pub lines: Vec<(u32, String)>,
    /// Whether there is nothing more to find.
    pub is_whole: bool,
}

impl Quote {
    pub(super) fn take(&mut self, file: &str, number: u32, line: &[u8]) {
        if file == self.file && number.abs_diff(self.line) <= AROUND {
            let start = String::from_utf8_lossy(&line[..line.len().min(BYTES_MAX)]);
            self.lines.push((number, start.replace(['\n', '\r'], " ")));
        }
        self.is_whole |= file == self.file && number.saturating_sub(self.line) >= AROUND;
    }
}

impl Reader {
    /// A reader that only looks for a line. `file` is named as in a report.
    pub fn quoting(file: &str, line: u32) -> Reader {
        let mut reader = Reader::default();
        reader.entries.quote =
            Some(Quote { file: file.to_owned(), line, lines: Vec::new(), is_whole: false });
        reader
    }

    /// Whether the rest of the file needn't be pushed.
    pub fn has_quote(&self) -> bool {
        self.entries.quote.as_ref().is_some_and(|quote| quote.is_whole)
    }

    pub fn into_quote(mut self) -> Option<Quote> {
        self.close();
        self.entries.quote
    }
}
