//! Links that hold a whole script: `#<tag>:<payload>`, and beside it what to look at.
//!
//! The tag names the codec. A new codec or a new dictionary is a new tag; every tag is decoded for
//! ever, and `tests/links.txt` holds links that prove it. Tag `d1`: the canonical script without
//! columns, as raw DEFLATE with the dictionary `dictionary-d1.txt`, three bytes of checksum, all in
//! base64url without padding. Tag `t1`: any text as it is, such as a lesson, packed like `d1`. Tag
//! `p`: the script as percent-encoded text, for writing by hand.
//!
//! Every function that makes a link, or a part of one, masks the passwords in its text.

mod deflate;
pub mod picture;
mod repair;
mod sweep;
mod view;

use crate::diagnostic::Lang;
use crate::secrets::mask;
use crate::{parse, print, print_compact};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use percent_encoding::{
    AsciiSet, CONTROLS, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode,
};

pub use sweep::Sweep;
pub use view::{Selection, Theme, View, Window};

/// Where links open scripts. Nobody hosts the playground yet, so it is where `cargo xtask serve`
/// serves it. With a public address here, `UPDATE_EXPECT=1 cargo test -p highwater-cli` makes
/// the documents lead there.
pub const PLAYGROUND: &str = "http://127.0.0.1:8080/";

/// The address of the playground, if everyone can open it.
pub fn public() -> Option<&'static str> {
    Some(PLAYGROUND).filter(|address| !address.contains("127.0.0.1"))
}

/// In a link's `charts`, these ask for the receiver's screen, and for the editor.
pub const SHARED: &str = "shared";
pub const EDITOR: &str = "editor";

/// A part of a link that opens it as a presentation.
pub const PRESENT: &str = "&present";

/// Whether a fragment has that part. It may be followed by a sentence, and escaped as HTML.
pub fn is_presented(fragment: &str) -> bool {
    let parts = fragment.trim_start_matches('#').split('&');
    let mut names = parts.map(|part| part.trim_start_matches("amp;"));
    names.any(|name| name.trim_end_matches(|c: char| !c.is_alphanumeric()) == &PRESENT[1..])
}

/// Longest script that a link may hold, in bytes.
pub(crate) const SCRIPT_MAX: usize = 1_000_000;
/// Longest link that is looked at, in bytes: what the longest script takes, percent-encoded.
const LINK_MAX: usize = 4_000_000;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Link {
    /// The script: canonical from `d1`, as it was written from `p`.
    pub text: String,
    pub view: View,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LinkError {
    /// There is nothing in it.
    Empty,
    /// It is longer than [`LINK_MAX`].
    TooLong { bytes: usize },
    /// It does not begin with a tag and a colon.
    NoTag,
    /// Its tag stands for no codec known here; a newer version may know it.
    UnknownTag { tag: String },
    /// Its end is missing.
    Truncated,
    /// It was changed on the way.
    Damaged,
    /// It holds something that is not text.
    NotText,
    /// The script is longer than [`SCRIPT_MAX`].
    ScriptTooLong,
}

fn check_length(text: &str) -> Result<(), LinkError> {
    if text.len() > SCRIPT_MAX { Err(LinkError::ScriptTooLong) } else { Ok(()) }
}

/// The fragment of a link, with its `#`, for a script and what to look at.
///
/// # Errors
/// [`LinkError::ScriptTooLong`].
pub fn encode(text: &str, view: &View) -> Result<String, LinkError> {
    check_length(text)?;
    let script = parse(&mask(text)).0;
    let link = format!("#d1:{}{view}", pack(&print_compact(&script)));
    match decode(&link)? == (Link { text: print(&script), view: view.clone() }) {
        true => Ok(link),
        // The short form holds statements; what is none may need the plain one.
        false => encode_plain(text, view),
    }
}

/// The same as [`encode`] in plain, percent-encoded text: longer, but readable.
///
/// # Errors
/// [`LinkError::ScriptTooLong`].
pub fn encode_plain(text: &str, view: &View) -> Result<String, LinkError> {
    check_length(text)?;
    let escaped = utf8_percent_encode(&mask(text), ESCAPED).to_string();
    // Punctuation after the last line would be taken for the end of a sentence.
    let (body, end) = escaped.split_at(repair::without_punctuation(&escaped).len());
    Ok(format!("#p:{body}{}{view}", utf8_percent_encode(end, NON_ALPHANUMERIC)))
}

/// The fragment of a link for a text that must stay as it is, such as a lesson.
///
/// # Errors
/// [`LinkError::ScriptTooLong`].
pub fn encode_exact(text: &str) -> Result<String, LinkError> {
    check_length(text)?;
    Ok(format!("#t1:{}", pack(&mask(text))))
}

/// Reads a link: a whole address, its fragment, or the fragment without `#`. It may have been
/// wrapped, escaped or followed by punctuation on its way through a mail or a chat.
///
/// # Errors
/// Any [`LinkError`].
pub fn decode(link: &str) -> Result<Link, LinkError> {
    if link.len() > LINK_MAX {
        return Err(LinkError::TooLong { bytes: link.len() });
    }
    // A plain link that was written by hand can have line breaks of its own.
    if let Some(("p", rest)) = fragment(link).split_once(':')
        && !rest.contains("%0A")
    {
        return decode_plain(rest);
    }
    let link = repair::joined(link);
    let link = repair::unescaped(&link).unwrap_or(link);
    let fragment = fragment(&link);
    if fragment.is_empty() {
        return Err(LinkError::Empty);
    }
    if let Some(rest) = fragment.strip_prefix("p:") {
        return decode_plain(rest);
    }
    // The other codecs need no escapes, so any that are there were added on the way.
    let fragment = percent_decode_str(fragment).decode_utf8_lossy();
    let (content, view) = fragment.split_once('&').unwrap_or((&fragment, ""));
    let (tag, payload) = content.split_once(':').ok_or(LinkError::NoTag)?;
    let text = match tag {
        "d1" => print(&parse(&unpack(payload)?).0),
        "t1" => unpack(payload)?,
        "p" => return decode_plain(&fragment[2..]),
        _ => return Err(LinkError::UnknownTag { tag: tag.to_owned() }),
    };
    Ok(Link { text, view: View::parse(view) })
}

/// The part of a link that holds the script of an earlier run, to compare with.
pub fn encode_before(text: &str) -> String {
    format!("&b={}", pack(&print_compact(&parse(&mask(text)).0)))
}

/// That script, if the link has such a part.
pub fn decode_before(link: &str) -> Option<Result<String, LinkError>> {
    Some(packed_part(link, "b=")?.map(|text| print(&parse(&text).0)))
}

/// The part of a lesson's link that holds the reader's script.
pub fn encode_answer(text: &str) -> String {
    format!("&script={}", pack(&mask(text)))
}

/// That script, if the link has such a part.
pub fn decode_answer(link: &str) -> Option<Result<String, LinkError>> {
    packed_part(link, "script=")
}

fn packed_part(link: &str, name: &str) -> Option<Result<String, LinkError>> {
    let link = repair::joined(link.get(..LINK_MAX).unwrap_or(link));
    let link = repair::unescaped(&link).unwrap_or(link);
    let mut parts = link.split('&').skip(1).map(|part| part.trim_start_matches("amp;"));
    let payload = parts.find_map(|part| part.strip_prefix(name))?;
    Some(unpack(payload))
}

/// Whether a text is meant as a link, intact or not, rather than as a script or a path.
pub fn is_link(text: &str) -> bool {
    let text = text.trim();
    let is_address = |text: &str| text.starts_with("http://") || text.starts_with("https://");
    let tag = text.split_once('#').and_then(|(_, fragment)| fragment.split_once(':'));
    let is_word = |tag: &str| !tag.is_empty() && tag.bytes().all(|b| b.is_ascii_alphanumeric());
    let is_tagged = tag.is_some_and(|(tag, _)| is_word(tag));
    // A script can begin with a comment such as `#todo:`. It has no checksum that fits.
    let first = text.split_whitespace().next().unwrap_or_default();
    let is_packed = ["#d1:", "#t1:", "%23d1", "%23t1"].iter().any(|tag| first.contains(tag));
    is_address(text.trim_start_matches(['<', '(', '"', '>', ' ']))
        || is_tagged && first == text
        || is_packed && decode(text).is_ok()
}

/// What follows the `#`; everything if there is none, unless it is an address.
fn fragment(link: &str) -> &str {
    match link.split_once('#') {
        Some((_, fragment)) => fragment.trim(),
        None if link.contains("://") => "",
        None => link.trim(),
    }
}

/// What is escaped in plain links: whatever may not stand in a fragment, and what parts it.
const ESCAPED: &AsciiSet = &{
    let signs = b"\"#%&<>[]\\^`{|}";
    let (mut set, mut at) = (CONTROLS.add(b' '), 0);
    while at < signs.len() {
        set = set.add(signs[at]);
        at += 1;
    }
    set
};

/// Reads what follows `p:`.
fn decode_plain(rest: &str) -> Result<Link, LinkError> {
    let (payload, view) = rest.split_once('&').unwrap_or((repair::without_punctuation(rest), ""));
    if payload.is_empty() {
        return Err(LinkError::Truncated);
    }
    let text = percent_decode_str(payload).decode_utf8().map_err(|_| LinkError::NotText)?;
    check_length(&text)?;
    let view = View::parse(&percent_decode_str(view).decode_utf8_lossy());
    Ok(Link { text: text.into_owned(), view })
}

/// Bytes of checksum at the end of a payload.
const CHECK_BYTES: usize = 3;

fn pack(text: &str) -> String {
    let mut bytes = deflate::compress(text.as_bytes());
    bytes.extend(checksum(text.as_bytes()));
    URL_SAFE_NO_PAD.encode(bytes)
}

/// The text of the first payload whose checksum fits. Otherwise what is wrong with the likeliest.
fn unpack(payload: &str) -> Result<String, LinkError> {
    let [likeliest, others @ ..] = repair::payloads(payload);
    unpack_exactly(&likeliest)
        .or_else(|error| others.iter().find_map(|other| unpack_exactly(other).ok()).ok_or(error))
}

fn unpack_exactly(payload: &str) -> Result<String, LinkError> {
    let bytes = URL_SAFE_NO_PAD.decode(payload).map_err(|error| match error {
        base64::DecodeError::InvalidByte(..) => LinkError::Damaged,
        _ => LinkError::Truncated,
    })?;
    let (text, rest) = deflate::decompress(&bytes, SCRIPT_MAX)?;
    if rest.len() < CHECK_BYTES {
        return Err(LinkError::Truncated);
    }
    if rest != checksum(&text) {
        return Err(LinkError::Damaged);
    }
    String::from_utf8(text).map_err(|_| LinkError::NotText)
}

/// 32 bits of FNV-1a folded into 24: DEFLATE itself would let a changed letter pass.
fn checksum(text: &[u8]) -> [u8; CHECK_BYTES] {
    let step = |hash: u32, byte: &u8| (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193);
    let hash = text.iter().fold(0x811c_9dc5, step);
    let [first, bytes @ ..] = hash.to_be_bytes();
    bytes.map(|byte| byte ^ first)
}

impl LinkError {
    /// The message, a sentence without full stop.
    pub fn message(&self, lang: Lang) -> String {
        let t = highwater_words::texts(lang).link;
        let text = match self {
            LinkError::Empty => t.empty,
            LinkError::TooLong { bytes } => {
                return t.too_long(&bytes.div_ceil(1_000_000).to_string());
            }
            LinkError::NoTag => t.no_tag,
            LinkError::UnknownTag { tag } => {
                return t.unknown_tag(&tag.chars().take(16).collect::<String>());
            }
            LinkError::Truncated => t.truncated,
            LinkError::Damaged => t.damaged,
            LinkError::NotText => t.not_text,
            LinkError::ScriptTooLong => t.script_too_long,
        };
        text.to_owned()
    }
}

impl std::fmt::Display for LinkError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.message(Lang::En))
    }
}

impl std::error::Error for LinkError {}
