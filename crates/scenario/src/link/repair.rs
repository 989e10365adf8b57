//! Undoes what mail programs and chats do to a link: line breaks, escapes, and the punctuation of
//! the sentence around it. The checksum guards the result.

use crate::text::{is_invisible, lines};
use percent_encoding::percent_decode_str;

/// The link on one line, without the marks of a quotation. It ends at an empty line.
pub(super) fn joined(link: &str) -> String {
    let bare = |line: &str| -> String {
        let line = line.trim_start_matches(|c: char| c == '>' || c.is_whitespace()).trim_end();
        line.chars().filter(|c| !is_invisible(*c)).collect()
    };
    let lines = lines(link.trim()).map(|line| bare(line.text));
    lines.take_while(|line| !line.is_empty()).collect()
}

/// Decodes a link that was percent-encoded as a whole, as redirectors do. Its `#` is gone then.
pub(super) fn unescaped(link: &str) -> Option<String> {
    let is_escaped = !link.contains('#') && !link.starts_with("p:") && link.contains("%23");
    is_escaped.then(|| percent_decode_str(link).decode_utf8_lossy().into_owned())
}

/// What the payload of a compressed link may have been, the most likely first.
pub(super) fn payloads(payload: &str) -> [String; 3] {
    let is_base64 = |c: char| c.is_ascii_alphanumeric() || "-_".contains(c);
    let words = payload.split(|c: char| c.is_whitespace() || c == '\\' || is_invisible(c));
    let whole = words.collect::<String>().trim_end_matches(|c| !is_base64(c)).to_owned();
    // A sentence may follow, or the end of an emphasis.
    let first = payload.split(|c| !is_base64(c)).next().unwrap_or_default().to_owned();
    let plain = first.trim_end_matches(['_', '-']).to_owned();
    [whole, first, plain]
}

/// A plain link without the punctuation after its last line.
pub(super) fn without_punctuation(payload: &str) -> &str {
    let bare = payload.trim_end_matches(|c| ".,;:!?)]>\"'。，；：！？）」".contains(c));
    if bare.ends_with("%0A") { bare } else { payload }
}
