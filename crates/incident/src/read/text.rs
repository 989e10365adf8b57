//! A file's text, in UTF-8 or UTF-16.

use super::entries::Entries;
use super::lines::Lines;
use crate::fact::Flaw;
use encoding_rs::{Encoding, UTF_8};
use highwater_scenario::text;

/// A larger file holds no settings.
const TEXT_MAX: usize = 4_000_000;

pub(crate) struct Text {
    /// The length of the byte order mark, until that is passed.
    mark: usize,
    utf16: Option<encoding_rs::Decoder>,
    has_zero_bytes: bool,
    lines: Lines,
    /// All of it so far, until it turns out to be a log or too large.
    kept: Option<Vec<u8>>,
}

impl Text {
    pub(crate) fn new(head: &[u8]) -> Text {
        let (encoding, mark) = Encoding::for_bom(head).unwrap_or((UTF_8, 0));
        let utf16 = (encoding != UTF_8).then(|| encoding.new_decoder_without_bom_handling());
        let has_zero_bytes = text::has_zero_bytes(text::Text::decode(head).raw());
        Text { mark, utf16, has_zero_bytes, lines: Lines::default(), kept: Some(Vec::new()) }
    }

    pub(crate) fn push(&mut self, bytes: &[u8], entries: &mut Entries) {
        let (mut text, mut decoded) = (&bytes[std::mem::take(&mut self.mark)..], String::new());
        if let Some(decoder) = &mut self.utf16 {
            decoded.reserve(decoder.max_utf8_buffer_length(text.len()).unwrap_or_default());
            let _ = decoder.decode_to_string(text, &mut decoded, false);
            text = decoded.as_bytes();
        }
        self.lines.push(text, &mut |number, line| entries.line(number, line));
        self.kept.take_if(|kept| entries.file().entries > 0 || kept.len() + text.len() > TEXT_MAX);
        self.kept.iter_mut().for_each(|kept| kept.extend_from_slice(text));
    }

    /// Returns whether the file is whole.
    pub(crate) fn finish(self, is_whole: bool, entries: &mut Entries) -> bool {
        let is_whole = self.lines.finish(is_whole, &mut |number, line| entries.line(number, line));
        entries.close();
        let file = entries.file();
        if file.entries == 0 {
            file.text = self.kept.map(|it| text::Text::decode(&it).normalized());
            file.is_other = file.text.as_ref().is_none_or(|text| !text.trim().is_empty());
            if self.has_zero_bytes && (file.is_own_log() || file.name.ends_with(".properties")) {
                file.flaw.get_or_insert(Flaw::ZeroBytes);
            } else if is_whole && file.is_other && file.is_own_log() {
                file.flaw.get_or_insert(Flaw::Unreadable);
            }
        }
        is_whole
    }
}
