//! Where something stands in a text.

use crate::text;
use std::ops::Range;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Span {
    pub start: u32,
    /// The byte after the last.
    pub end: u32,
}

impl Span {
    pub(crate) fn new(start: usize, end: usize) -> Span {
        Span { start: start as u32, end: end as u32 }
    }

    /// From the start of `self` to the end of `other`.
    pub(crate) fn to(self, other: Span) -> Span {
        Span { start: self.start, end: other.end.max(self.end) }
    }

    pub fn range(self) -> Range<usize> {
        self.start as usize..self.end as usize
    }

    /// Whether the byte offset lies within or at the end.
    pub(crate) fn touches(self, offset: usize) -> bool {
        self.start as usize <= offset && offset <= self.end as usize
    }
}

/// A value and where it stands. Two are equal if their values are: where something stands is not
/// part of what it says.
#[derive(Clone, Copy, Debug)]
pub struct Spanned<T> {
    pub value: T,
    pub span: Span,
}

impl<T> Spanned<T> {
    pub fn new(value: T, span: Span) -> Spanned<T> {
        Spanned { value, span }
    }

    /// Another value in the same place.
    pub(crate) fn map<U>(self, to: impl FnOnce(T) -> U) -> Spanned<U> {
        Spanned::new(to(self.value), self.span)
    }
}

impl<T: PartialEq> PartialEq for Spanned<T> {
    fn eq(&self, other: &Self) -> bool {
        self.value == other.value
    }
}

impl<T: Eq> Eq for Spanned<T> {}

/// Line and column for people, both from 1. A column is a Unicode scalar value.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Position {
    /// From 1.
    pub line: u32,
    /// From 1.
    pub column: u32,
}

impl Position {
    pub(crate) fn after(self, text: &str) -> Position {
        let lines = text::lines(text).filter(|line| !line.end.is_empty()).count() as u32;
        let last = text.rsplit(text::ends_line).next().unwrap_or_default();
        let before = if lines == 0 { self.column } else { 1 };
        Position { line: self.line + lines, column: before + last.chars().count() as u32 }
    }
}

/// The nearest character boundary at or before `offset`.
pub fn floor_char_boundary(text: &str, offset: usize) -> usize {
    let mut offset = offset.min(text.len());
    while !text.is_char_boundary(offset) {
        offset -= 1;
    }
    offset
}

/// A byte offset as an offset in UTF-16 code units, which is how editors in browsers count.
pub fn utf16_offset(text: &str, offset: usize) -> usize {
    text[..floor_char_boundary(text, offset)].encode_utf16().count()
}

/// The same for ranges of bytes that are in order and don't overlap. It reads the text only once.
pub fn utf16_ranges<T>(
    text: &str,
    ranges: Vec<(Range<usize>, T)>,
) -> impl Iterator<Item = (Range<usize>, T)> {
    let (mut bytes, mut units) = (0, 0);
    let mut place = move |byte: usize| {
        units += text[bytes..byte].encode_utf16().count();
        bytes = byte;
        units
    };
    ranges.into_iter().map(move |(range, of)| (place(range.start)..place(range.end), of))
}

/// An offset in UTF-16 code units as a byte offset.
pub fn byte_offset(text: &str, utf16: usize) -> usize {
    let mut units = 0;
    for (at, character) in text.char_indices() {
        if units >= utf16 {
            return at;
        }
        units += character.len_utf16();
    }
    text.len()
}
