//! Cuts a file's text into lines. A document of JSON or a row of CSV counts as one, however long.

use super::exports;

/// The rest of a longer line is skipped: the start of a line says what it is.
pub(crate) const LINE_MAX: usize = 64 * 1024;
/// The same for JSON, which can have a whole log in one line.
const DOCUMENT_MAX: usize = 256_000_000;

/// Takes a line's number and its bytes.
type Sink<'a> = &'a mut dyn FnMut(u32, &[u8]);

#[derive(Default)]
pub(crate) struct Lines {
    number: u32,
    unfinished: Vec<u8>,
    ended_with_cr: bool,
    /// Lines that belong together, with the number of the first.
    open: Option<(u32, Vec<u8>)>,
    /// Whether the file is a table, in which a quote can hold several lines.
    is_table: bool,
    /// Whether a document with records lacks its end.
    breaks_off: bool,
}

fn limit(start: &[u8]) -> usize {
    if exports::opens(&start[..start.len().min(8)]) { DOCUMENT_MAX } else { LINE_MAX }
}

impl Lines {
    pub(crate) fn push(&mut self, text: &[u8], sink: Sink) {
        let mut start = 0;
        for end in memchr::memchr2_iter(b'\n', b'\r', text) {
            let follows_cr = std::mem::replace(&mut self.ended_with_cr, text[end] == b'\r');
            if follows_cr && start == end && self.unfinished.is_empty() {
                // The rest of `\r\n`, or of the `\r\r\n` that a terminal makes of it.
            } else if self.unfinished.is_empty() && end - start <= LINE_MAX {
                self.line(&text[start..end], sink);
            } else {
                self.keep(&text[start..end]);
                let line = std::mem::take(&mut self.unfinished);
                self.line(&line, sink);
            }
            start = end + 1;
        }
        self.keep(&text[start..]);
    }

    /// The last line of a file that breaks off can end in the middle of a list. Returns whether the
    /// file is whole, its documents too.
    pub(crate) fn finish(mut self, is_whole: bool, sink: Sink) -> bool {
        let last = std::mem::take(&mut self.unfinished);
        if is_whole {
            self.line(&last, sink);
        }
        self.give_up(sink);
        is_whole && !self.breaks_off
    }

    fn keep(&mut self, mut part: &[u8]) {
        // A log that was truncated while it was open starts with zeros.
        while let ([0, rest @ ..], true) = (part, self.unfinished.is_empty()) {
            part = rest;
        }
        let start = if self.unfinished.len() < 2 { part } else { &self.unfinished };
        let room = limit(start).saturating_sub(self.unfinished.len());
        self.unfinished.extend_from_slice(&part[..part.len().min(room)]);
    }

    fn line(&mut self, line: &[u8], sink: Sink) {
        self.number = self.number.saturating_add(1);
        self.is_table |= exports::Header::of(self.number, line).is_some();
        let line = line.trim_ascii_end();
        let toggles = self.is_table && memchr::memchr_iter(b'"', line).count() % 2 == 1;
        let Some((first, text)) = &mut self.open else {
            match toggles || [&b"["[..], b"{", b"[{", b"[ {"].contains(&line) {
                true => self.open = Some((self.number, line.to_vec())),
                false => sink(self.number, line),
            }
            return;
        };
        text.push(b'\n');
        text.extend_from_slice(line);
        if toggles || [&b"]"[..], b"}", b"}]", b"} ]"].contains(&line) && !self.is_table {
            if self.is_table || exports::read(text).is_some() {
                sink(*first, text);
                self.open = None;
            }
            self.give_up(sink);
        } else if text.len() > DOCUMENT_MAX {
            self.give_up(sink);
        }
    }

    /// Lines that turn out not to belong together are read one by one, but for whole records.
    fn give_up(&mut self, sink: Sink) {
        let Some((mut number, text)) = self.open.take() else { return };
        let pieces = exports::pieces(&text);
        self.breaks_off |= pieces.len() > 1 && exports::breaks_off(&text);
        for piece in pieces {
            if exports::read(piece).is_some() {
                sink(number, piece);
            } else {
                let lines = piece.split(|byte| *byte == b'\n');
                (number..).zip(lines).for_each(|(at, line)| sink(at, line));
            }
            number = number.saturating_add(memchr::memchr_iter(b'\n', piece).count() as u32);
        }
    }
}
