//! Java's properties.

use super::Entry;
use crate::setup::Place;
use java_properties::{LineContent, PropertiesIter};
use std::io::Read;

/// The entries of a text that begins at `start`, and the lines that can't be read.
pub(crate) fn parse(mut text: &str, mut start: Place) -> (Vec<Entry>, Vec<Place>) {
    let (mut entries, mut unreadable) = (Vec::new(), Vec::new());
    // The parser can't go on after an error, so a new one starts on the next line.
    while let Err(skipped) = parse_until_error(text, start, &mut entries) {
        unreadable.push(below(start, skipped));
        text = &text[text.split_inclusive('\n').take(skipped).map(str::len).sum()..];
        start = below(start, skipped + 1);
    }
    (entries, unreadable)
}

fn below(start: Place, line: usize) -> Place {
    Place { line: start.line + line.saturating_sub(1) as u32, ..start }
}

/// `Err` has the number of the line, from 1.
fn parse_until_error(text: &str, start: Place, entries: &mut Vec<Entry>) -> Result<(), usize> {
    // An empty line ends a last line that has a backslash.
    let bytes = text.as_bytes().chain(&b"\n\n"[..]);
    for line in PropertiesIter::new_with_encoding(bytes, encoding_rs::UTF_8) {
        let line = line.map_err(|error| error.line_number().unwrap_or(1).max(1))?;
        if let LineContent::KVPair(key, value) = line.content() {
            entries.push(Entry::new(key, value, below(start, line.line_number())));
        }
    }
    Ok(())
}
