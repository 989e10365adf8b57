//! Text as editors save it: encodings, byte order marks, line ends and invisible characters.
//!
//! The tool and the page read every file through [`Text::decode`].

use highwater_words::{Lang, texts};

/// The largest file that is read, in bytes. Scripts are short; longer files are something else.
pub const FILE_MAX: usize = 16 << 20;

const BYTE_ORDER_MARK: char = '\u{feff}';

/// Longer ones come first. `\r\r\n` is what a second conversion to CRLF leaves, and the vertical
/// tab is the line break of word processors.
const LINE_ENDS: [&str; 8] =
    ["\r\r\n", "\r\n", "\n", "\r", "\u{b}", "\u{85}", "\u{2028}", "\u{2029}"];

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
enum Encoding {
    #[default]
    Utf8,
    Utf16Le,
    Utf16Be,
}

/// The contents of a text file, and what it takes to write them back in the same form.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Text {
    raw: String,
    encoding: Encoding,
    has_bom: bool,
}

/// Why a file can't be read as text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum TextError {
    /// It has more than [`FILE_MAX`] bytes.
    TooLarge,
    /// It has another encoding, or is no text. `line` is the first one that can't be read, from 1.
    Encoding { line: usize },
}

impl Text {
    /// Reads UTF-8 or UTF-16, with or without a byte order mark.
    ///
    /// # Errors
    /// For anything else. Older encodings such as GBK and Big5 can't be told apart reliably.
    pub fn decode(bytes: &[u8]) -> Result<Text, TextError> {
        if bytes.len() > FILE_MAX {
            return Err(TextError::TooLarge);
        }
        let encoding = encoding_of(bytes);
        let decoded = match encoding {
            Encoding::Utf8 => utf8(bytes),
            Encoding::Utf16Le => utf16(bytes, u16::from_le_bytes),
            Encoding::Utf16Be => utf16(bytes, u16::from_be_bytes),
        };
        let mut raw = decoded.map_err(|valid| {
            let ends = lines(&valid).filter(|line| !line.end.is_empty());
            TextError::Encoding { line: ends.count() + 1 }
        })?;
        let has_bom = raw.starts_with(BYTE_ORDER_MARK);
        if has_bom {
            raw.remove(0);
        }
        Ok(Text { raw, encoding, has_bom })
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
        let bom = self.has_bom.then_some(BYTE_ORDER_MARK);
        let text: String = bom.into_iter().chain(raw.chars()).collect();
        match self.encoding {
            Encoding::Utf8 => text.into_bytes(),
            Encoding::Utf16Le => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            Encoding::Utf16Be => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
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

/// Without a byte order mark, UTF-16 is known by its zero bytes: every ASCII character has one.
fn encoding_of(bytes: &[u8]) -> Encoding {
    let count = |is_ascii: fn(&[u8]) -> bool| bytes.chunks(2).filter(|it| is_ascii(it)).count();
    let little = count(|pair| matches!(pair, [1..=127, 0]));
    let big = count(|pair| matches!(pair, [0, 1..=127]));
    // A single stray zero doesn't make a file UTF-16.
    let enough = (bytes.len() / 50).max(2);
    match bytes {
        [0xff, 0xfe, ..] => Encoding::Utf16Le,
        [0xfe, 0xff, ..] => Encoding::Utf16Be,
        _ if little >= enough && little > big => Encoding::Utf16Le,
        _ if big >= enough => Encoding::Utf16Be,
        _ => Encoding::Utf8,
    }
}

/// `Err` has the part that could be read.
fn utf8(bytes: &[u8]) -> Result<String, String> {
    let valid = bytes.utf8_chunks().next().map_or("", |chunk| chunk.valid());
    if valid.len() == bytes.len() { Ok(valid.to_owned()) } else { Err(valid.to_owned()) }
}

/// `Err` has the part that could be read. A zero character means UTF-32, or no text at all.
fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, String> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    let mut text = String::with_capacity(pairs.len());
    for character in char::decode_utf16(pairs.iter().copied().map(unit)) {
        match character {
            Ok('\0') | Err(_) => return Err(text),
            Ok(character) => text.push(character),
        }
    }
    if rest.is_empty() { Ok(text) } else { Err(text) }
}

impl TextError {
    /// What is wrong with the file, as a sentence without full stop.
    pub fn message(self, lang: Lang) -> String {
        let t = texts(lang).unreadable;
        match self {
            TextError::TooLarge => t.too_large(&(FILE_MAX >> 20).to_string()),
            TextError::Encoding { line } => t.encoding(&line.to_string()),
        }
    }

    /// What to do about it.
    pub fn help(self, lang: Lang) -> &'static str {
        let t = texts(lang).unreadable;
        match self {
            TextError::TooLarge => t.too_large_help,
            TextError::Encoding { .. } => t.encoding_help,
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
        let script = "# 订单 🙂\nbrokers 1..3\n\nrun 5s\n";
        for encoding in [Encoding::Utf8, Encoding::Utf16Le, Encoding::Utf16Be] {
            for (has_bom, end) in [true, false].into_iter().flat_map(|b| LINE_ENDS.map(|e| (b, e)))
            {
                let saved = Text { raw: script.replace('\n', end), encoding, has_bom };
                let bytes = saved.encode(saved.raw());
                let read = Text::decode(&bytes).expect("it is text");
                assert_eq!(read, saved);
                assert_eq!(read.normalized(), script);
                assert_eq!(read.encode(&read.with_line_ends(script)), bytes);
            }
        }
    }

    #[test]
    fn other_encodings_are_refused_with_their_line() {
        let gbk = b"brokers 1\r\n# \xb6\xa9\xb5\xa5\r\n";
        assert_eq!(Text::decode(gbk), Err(TextError::Encoding { line: 2 }));
        let utf32: Vec<u8> = "\u{feff}run".chars().flat_map(|c| (c as u32).to_le_bytes()).collect();
        assert_eq!(Text::decode(&utf32), Err(TextError::Encoding { line: 1 }));
    }

    #[test]
    fn unchanged_lines_keep_their_ends() {
        let mixed = Text::decode(b"a\r\nb\nc\r\nd\n").expect("it is text");
        assert_eq!(mixed.with_line_ends("a\nB\nc\nd\n"), "a\r\nB\nc\r\nd\n");
        assert_eq!(mixed.with_line_ends("a\nb\nnew\nc\nd\n"), "a\r\nb\nnew\r\nc\r\nd\n");
        assert_eq!(mixed.with_line_ends("c\nd"), "c\r\nd");
    }
}
