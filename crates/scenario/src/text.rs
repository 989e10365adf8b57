//! Text as editors save it: encodings, byte order marks, line ends and invisible characters.
//!
//! [`Text::decode`] turns the bytes of every file into text. It brings the tables of all encodings
//! with it, so the page's first load leaves that step to the browser, and only calls [`check`].

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};
use highwater_words::{Lang, texts};

/// The largest file that is read, in bytes. Scripts are short; longer files are something else.
pub const FILE_MAX: usize = 16 << 20;

const BYTE_ORDER_MARK: char = '\u{feff}';

/// Longer ones come first. `\r\r\n` is what a second conversion to CRLF leaves, and the vertical
/// tab is the line break of word processors.
const LINE_ENDS: [&str; 8] =
    ["\r\r\n", "\r\n", "\n", "\r", "\u{b}", "\u{85}", "\u{2028}", "\u{2029}"];

/// The contents of a text file, and what it takes to write them back in the same form.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Text {
    raw: String,
    /// The encoding that its byte order mark names.
    mark: Option<&'static Encoding>,
    /// Whether U+FFFD stands for bytes that couldn't be decoded.
    is_lossy: bool,
}

/// Why a file can't be read as text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TextError {
    /// It has more than [`FILE_MAX`] bytes.
    TooLarge,
    /// It has another encoding, or is no text. `line` is the first one that can't be read, from 1.
    Encoding { line: usize },
    /// See [`has_zero_bytes`].
    ZeroBytes,
}

impl Text {
    /// Reads UTF-8, or the encoding that a byte order mark names. Other bytes become U+FFFD. That
    /// is enough for setups and logs, where only ASCII counts.
    pub fn decode(bytes: &[u8]) -> Text {
        let (raw, encoding, is_lossy) = UTF_8.decode(bytes);
        let mark = Encoding::for_bom(bytes).map(|_| encoding);
        Text { raw: raw.into_owned(), mark, is_lossy }
    }

    /// Reads a script or a document, where every character counts.
    pub fn decode_whole(bytes: &[u8]) -> Result<Text, TextError> {
        let text = Text::decode(bytes);
        check(&text.raw, bytes.len(), text.is_lossy).map(|()| text)
    }

    /// The text with the line ends of the file, without a byte order mark.
    pub fn raw(&self) -> &str {
        &self.raw
    }

    /// The text with `\n` for every line end.
    pub fn normalized(&self) -> String {
        normalize(&self.raw)
    }

    /// `raw` in this file's encoding, with its byte order mark.
    pub fn encode(&self, raw: &str) -> Vec<u8> {
        let bom = self.mark.map(|_| BYTE_ORDER_MARK);
        let text: String = bom.into_iter().chain(raw.chars()).collect();
        // `encoding_rs` writes no UTF-16.
        if self.mark == Some(UTF_16LE) {
            text.encode_utf16().flat_map(u16::to_le_bytes).collect()
        } else if self.mark == Some(UTF_16BE) {
            text.encode_utf16().flat_map(u16::to_be_bytes).collect()
        } else {
            text.into_bytes()
        }
    }

    /// A new version of this text with the file's line ends. In a file that mixes them, the lines
    /// before and after a change keep their own.
    pub fn with_line_ends(&self, new: &str) -> String {
        let (old, new): (Vec<Line>, Vec<Line>) = (lines(&self.raw).collect(), lines(new).collect());
        let is_same = |(old, new): &(&Line, &Line)| old.text == new.text;
        let tail = old.iter().rev().zip(new.iter().rev()).take_while(is_same).count();
        let usual = old.first().map(|line| line.end).filter(|end| !end.is_empty()).unwrap_or("\n");
        let mut out = String::new();
        for (index, line) in new.iter().enumerate() {
            let from_end = new.len() - index;
            let own = old.get(if from_end <= tail { old.len() - from_end } else { index });
            let end = own.map(|line| line.end).filter(|end| !end.is_empty()).unwrap_or(usual);
            out.extend([line.text, if line.end.is_empty() { "" } else { end }]);
        }
        out
    }
}

/// Refuses the text of a file of `size` bytes, unless all of them were decoded.
pub fn check(text: &str, size: usize, is_lossy: bool) -> Result<(), TextError> {
    if size > FILE_MAX {
        return Err(TextError::TooLarge);
    }
    if has_zero_bytes(text) {
        return Err(TextError::ZeroBytes);
    }
    match text.split_once(char::REPLACEMENT_CHARACTER).filter(|_| is_lossy) {
        Some((valid, _)) => {
            let ends = lines(valid).filter(|line| !line.end.is_empty());
            Err(TextError::Encoding { line: ends.count() + 1 })
        }
        None => Ok(()),
    }
}

/// Whether a file is no text, is UTF-32, or is UTF-16 without its byte order mark. Only its start
/// counts, since a power loss can leave zeros in a log, and a single stray zero doesn't.
pub fn has_zero_bytes(text: &str) -> bool {
    text.chars().take(100).filter(|character| *character == '\0').count() > 1
}

impl TextError {
    /// What is wrong with the file, as a sentence without full stop.
    pub fn message(self, lang: Lang) -> String {
        let t = texts(lang).unreadable;
        match self {
            TextError::TooLarge => t.too_large(&(FILE_MAX >> 20).to_string()),
            TextError::Encoding { line } => t.encoding(&line.to_string()),
            TextError::ZeroBytes => t.zero_bytes.into(),
        }
    }

    /// What to do about it.
    pub fn help(self, lang: Lang) -> &'static str {
        let t = texts(lang).unreadable;
        match self {
            TextError::TooLarge => t.too_large_help,
            TextError::Encoding { .. } | TextError::ZeroBytes => t.encoding_help,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Line<'a> {
    /// Its offset in the whole text, in bytes.
    pub start: usize,
    pub text: &'a str,
    /// Empty for a last line that has none.
    pub end: &'a str,
}

/// The lines of a text, whatever ends them.
pub fn lines(text: &str) -> impl Iterator<Item = Line<'_>> {
    let mut start = 0;
    std::iter::from_fn(move || {
        let rest = text.get(start..).filter(|rest| !rest.is_empty())?;
        let length = rest.find(ends_line).unwrap_or(rest.len());
        let end = LINE_ENDS.into_iter().find(|end| rest[length..].starts_with(end));
        let line = Line { start, text: &rest[..length], end: end.unwrap_or_default() };
        start += length + line.end.len();
        Some(line)
    })
}

/// Whether a line end begins with this character.
pub(crate) fn ends_line(character: char) -> bool {
    matches!(character, '\n' | '\r' | '\u{b}' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

/// The text with `\n` for every line end.
pub fn normalize(text: &str) -> String {
    lines(text).flat_map(|line| [line.text, if line.end.is_empty() { "" } else { "\n" }]).collect()
}

/// Whether editors show nothing for a character that is not white space either: control
/// characters, soft hyphens, zero-width characters, marks of direction and variation selectors.
pub fn is_invisible(character: char) -> bool {
    character.is_control() && !character.is_whitespace()
        || matches!(character,
            '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{180e}' | '\u{200b}'..='\u{200f}'
            | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{3164}'
            | '\u{fe00}'..='\u{fe0f}' | BYTE_ORDER_MARK)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_form_is_read_and_written_back() {
        let script = "# 订单 🙂 \u{fffd}\0\nbrokers 1..3\n\nrun 5s\n";
        for mark in [None, Some(UTF_8), Some(UTF_16LE), Some(UTF_16BE)] {
            for end in LINE_ENDS {
                let saved = Text { raw: script.replace('\n', end), mark, is_lossy: false };
                let bytes = saved.encode(saved.raw());
                let read = Text::decode_whole(&bytes).expect("it is text");
                assert_eq!(read, saved);
                assert_eq!(read.normalized(), script);
                assert_eq!(read.encode(&read.with_line_ends(script)), bytes);
            }
        }
    }

    #[test]
    fn other_encodings_are_refused_with_their_cause() {
        let gbk = b"brokers 1\r\n# \xb6\xa9\xb5\xa5\r\n";
        assert_eq!(Text::decode_whole(gbk), Err(TextError::Encoding { line: 2 }));
        let utf32: Vec<u8> = "\u{feff}run".chars().flat_map(|c| (c as u32).to_le_bytes()).collect();
        assert_eq!(Text::decode_whole(&utf32), Err(TextError::ZeroBytes));
        assert_eq!(Text::decode_whole(b"r\0u\0n\0"), Err(TextError::ZeroBytes));
    }

    #[test]
    fn unchanged_lines_keep_their_ends() {
        let mixed = Text::decode(b"a\r\nb\nc\r\nd\n");
        assert_eq!(mixed.with_line_ends("a\nB\nc\nd\n"), "a\r\nB\nc\r\nd\n");
        assert_eq!(mixed.with_line_ends("a\nb\nnew\nc\nd\n"), "a\r\nb\nnew\r\nc\r\nd\n");
        assert_eq!(mixed.with_line_ends("c\nd"), "c\r\nd");
    }
}
