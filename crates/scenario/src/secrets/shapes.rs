//! Secrets that are known by their form: credentials in addresses, keys, and tokens.

use super::Scope;
use std::ops::Range;

/// How the tokens of well-known services begin, and JSON Web Tokens.
const PREFIXES: &str = "AKIA ASIA AIza AVNS_ LTAI ghp_ gho_ ghs_ ghu_ ghr_ github_pat_ glpat- \
    xoxb- xoxp- xoxa- sk- sk_live_ rk_live_ npm_ hf_ hvs. dckr_pat_ ya29. cflt eyJ $2a$ $2b$ $2y$";

/// Whether a private key in PEM begins in this line, and goes on in the next.
pub(crate) fn begins_key(line: &str) -> bool {
    line.contains("-----BEGIN") && line.contains(KEY_HEADER_END) && !line.contains("-----END")
}

const KEY_HEADER_END: &str = "PRIVATE KEY-----";

pub(crate) fn find(text: &str, scope: Scope) -> Vec<Range<usize>> {
    let (mut found, mut at, mut before) = (Vec::from_iter(key(text)), 0, ["", ""]);
    let is_curl = text.contains("curl ");
    for piece in text.split_inclusive(is_between) {
        let word = piece.trim_end_matches(is_between);
        let own = match before {
            ["Authorization:", "Bearer" | "Basic"] if scope == Scope::File || !is_prose(word) => {
                Some(0..word.len())
            }
            [_, "-u" | "--user"] if is_curl => word.find(':').map(|colon| colon + 1..word.len()),
            _ if is_token(word) || scope == Scope::File && is_encoded(word) => Some(0..word.len()),
            _ => None,
        };
        found.extend(super::shifted(own, at));
        at += piece.len();
        before = if word.is_empty() { before } else { [before[1], word] };
    }
    found.extend(text.match_indices("://").filter_map(|(at, _)| login(text, at + "://".len())));
    found
}

/// A word that a sentence could have, such as `setup`, `ACLs` or `3-broker`.
fn is_prose(word: &str) -> bool {
    let is_mixed = |part: &str| {
        let has = |class: fn(&char) -> bool| part.chars().skip(1).any(|c| class(&c));
        has(char::is_ascii_lowercase)
            && (has(char::is_ascii_digit) || part.len() >= 8 && has(char::is_ascii_uppercase))
    };
    !word.split('-').any(is_mixed)
}

fn is_between(c: char) -> bool {
    !c.is_ascii_graphic() || "\"'`=,;<>()[]{}\\".contains(c)
}

/// The body of a private key that stands in the line of its header.
fn key(text: &str) -> Option<Range<usize>> {
    let header = text.find("-----BEGIN")?;
    let start = header + text[header..].find(KEY_HEADER_END)? + KEY_HEADER_END.len();
    let body = &text[start..];
    let length = body.find("-----END").or_else(|| body.find(|c| !is_base64(c)));
    Some(start..start + length.unwrap_or(body.len()))
}

/// The password in `user:password@host`, which begins at `start`.
fn login(text: &str, start: usize) -> Option<Range<usize>> {
    let ends = |c: char| !c.is_ascii_graphic() || "/?#,\"'`".contains(c);
    let (login, _) = text[start..].split(ends).next()?.rsplit_once('@')?;
    Some(start + login.find(':')? + 1..start + login.len())
}

pub(crate) fn is_base64(c: char) -> bool {
    c.is_ascii_alphanumeric() || "+/=".contains(c)
}

fn is_token(word: &str) -> bool {
    let is_body = |body: &str| {
        let is_part = |c: char| c.is_ascii_alphanumeric();
        let longest = body.split(|c| !is_part(c)).map(str::len).max().unwrap_or(0);
        longest >= 16
            && body.contains(|c: char| c.is_ascii_uppercase())
            && body.contains(|c: char| c.is_ascii_digit())
    };
    PREFIXES.split(' ').any(|prefix| word.strip_prefix(prefix).is_some_and(is_body))
}

/// A long run of Base64 that changes between capitals, small letters and digits as no name does.
fn is_encoded(word: &str) -> bool {
    let class = |b: u8| (b.is_ascii_uppercase(), b.is_ascii_digit());
    let changes = || word.as_bytes().windows(2).filter(|it| class(it[0]) != class(it[1])).count();
    word.len() >= 32
        && word.chars().all(is_base64)
        && word.contains(|c: char| c.is_ascii_uppercase())
        && changes() * 5 >= word.len() * 2
}
