//! A saved picture carries its script as the fragment of a link. An SVG has that in a `<metadata>`
//! element, and a PNG in a text chunk.

use highwater_words::{Lang, texts};

/// How the data of that chunk begin: its keyword, and a zero. A picture of logs has no more.
pub const PNG_KEYWORD: &[u8] = b"Highwater\0";
const PNG_SIGNATURE: &[u8] = b"\x89PNG\r\n\x1a\n";
const SVG_ID: &str = "id=\"highwater-script\"";

/// A picture that carries no script.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NoScript;

impl NoScript {
    /// What is wrong with the file, as a sentence without full stop.
    pub fn message(self, lang: Lang) -> String {
        texts(lang).unreadable.picture.to_owned()
    }

    /// What to do about it.
    pub fn help(self, lang: Lang) -> &'static str {
        texts(lang).unreadable.picture_help
    }
}

/// An SVG document with a fragment as its last element.
pub fn svg_with(svg: &str, fragment: &str) -> String {
    let (body, end) = svg.split_at(svg.rfind("</svg>").unwrap_or(svg.len()));
    format!("{body}<metadata {SVG_ID}>{}</metadata>\n{end}", fragment.replace('&', "&amp;"))
}

/// The fragment that a file carries; `None` if the file is no picture. `text` is the decoded file.
pub fn fragment_in(bytes: &[u8], text: &str) -> Option<Result<String, NoScript>> {
    let is_webp = bytes.starts_with(b"RIFF") && bytes.get(8..12) == Some(b"WEBP");
    let others: [&[u8]; 3] = [b"GIF87a", b"GIF89a", b"\xff\xd8\xff"];
    let found = match bytes.strip_prefix(PNG_SIGNATURE) {
        Some(chunks) => in_png(chunks),
        None if is_svg(text) => in_svg(text),
        None if is_webp || others.iter().any(|start| bytes.starts_with(start)) => None,
        None => return None,
    };
    Some(found.filter(|fragment| !fragment.is_empty()).ok_or(NoScript))
}

/// A chunk has its length, its type, its data and a checksum. The link has a checksum too.
fn in_png(mut chunks: &[u8]) -> Option<String> {
    loop {
        let (length, rest) = chunks.split_first_chunk::<4>()?;
        let (kind, rest) = rest.split_first_chunk::<4>()?;
        let (data, rest) = rest.split_at_checked(u32::from_be_bytes(*length) as usize)?;
        if let (b"tEXt", Some(fragment)) = (kind, data.strip_prefix(PNG_KEYWORD)) {
            return Some(String::from_utf8_lossy(fragment).into_owned());
        }
        chunks = rest.get(4..)?;
    }
}

fn is_svg(text: &str) -> bool {
    let start = text[..text.floor_char_boundary(1_024)].trim_start();
    let has_prologue = ["<?xml", "<!--", "<!DOCTYPE svg"].iter().any(|it| start.starts_with(it));
    start.starts_with("<svg") || has_prologue && start.contains("<svg")
}

fn in_svg(svg: &str) -> Option<String> {
    let (_, content) = svg.split_once(SVG_ID)?.1.split_once('>')?;
    Some(content.split_once('<')?.0.trim().replace("&amp;", "&"))
}
