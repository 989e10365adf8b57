//! Secrets that are known by the name of their setting, in any notation.

use super::{Scope, first_word};
use std::ops::Range;

/// How the name of a secret ends, in letters alone.
const CERTAIN: &str = "password passwords passwd passphrase jaasconfig authuserinfo storepass \
    keypass apikey apisecret apitoken accesstoken authtoken clientsecret encodersecret oldsecret \
    accesskey secretkey privatekey masterkey accountkey storekey keypem";
/// These are also ordinary words. In a script, they count only in a name such as `DB_PASS`.
const AMBIGUOUS: &str = "pass pwd secret secrets token tokens credential credentials creds \
    userinfo connectionstring clientkey sslkey tlskey licensekey signingkey encryptionkey keydata \
    hmac";
/// Last words of settings that are about a password, and hold none.
const ABOUT: &str = "file path location name ref class length algorithm iterations ms enabled";
/// The first words of the names of Kafka's requests, which its logs write as `apiKey=FETCH`.
const REQUESTS: &str = "ADD ALLOCATE ALTER API ASSIGN BEGIN BROKER CONSUMER CONTROLLED CONTROLLER \
    CREATE DELETE DESCRIBE ELECT END ENVELOPE EXPIRE FETCH FIND GET HEARTBEAT INCREMENTAL INIT \
    INITIALIZE JOIN LEADER LEAVE LIST METADATA OFFSET PRODUCE PUSH READ REMOVE RENEW SASL SHARE \
    STOP STREAMS SYNC TXN UNREGISTER UPDATE VOTE WRITE";
const SIGNS: [&str; 9] = ["=>", ":=", "=", "＝", ":", ">", "(", ",", "value="];

pub(crate) fn is_secret_name(name: &str, scope: Scope) -> bool {
    let letters = name.replace(|c: char| !c.is_ascii_alphabetic(), "").to_ascii_lowercase();
    // Java's constants end with `_CONFIG`.
    let stem = letters.strip_suffix("config").unwrap_or(&letters);
    let ends = |list: &str| list.split(' ').any(|it| letters.ends_with(it) || stem.ends_with(it));
    let is_variable = name.contains('_') && !name.contains(|c: char| c.is_ascii_lowercase());
    ends(CERTAIN)
        || (scope == Scope::File || is_variable)
            && (ends(AMBIGUOUS) || letters.contains("password") && !ends(ABOUT))
}

/// In `expect records lost of reset-password = 0`, the sign sets nothing.
pub(crate) fn compares(text: &str) -> bool {
    let text = text.trim_start_matches(['#', ' ']);
    first_word(text) == "expect" || first_word(text) == "ask" && text.contains('"')
}

/// Each run of the characters of names.
fn names(text: &str) -> impl Iterator<Item = Range<usize>> {
    let is_part = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
    let mut end = 0;
    std::iter::from_fn(move || {
        let start = end + text[end..].find(is_part)?;
        end = text[start..].find(|c| !is_part(c)).map_or(text.len(), |length| start + length);
        Some(start..end)
    })
}

/// The values of secret settings.
pub(crate) fn find(text: &str, scope: Scope) -> Vec<Range<usize>> {
    let (mut found, compares) = (Vec::<Range<usize>>::new(), compares(text));
    let is_jaas = text.contains("LoginModule") || text.trim_end().ends_with(';');
    for range in names(text).filter(|_| !compares) {
        let name = &text[range.clone()];
        // Only the passwords within a JAAS line are secret.
        let is_module = is_jaas && name.to_ascii_lowercase().contains("jaas");
        let is_new = found.last().is_none_or(|last| last.end <= range.start);
        if is_new && is_secret_name(name, scope) && !is_module {
            found.extend(value(text, range, scope));
        }
    }
    found
}

/// The signs after a secret's name, if a line ends with both and has no value yet.
pub(crate) fn ends_with_name(line: &str, scope: Scope) -> Option<&str> {
    let line = line.strip_suffix("</name>").unwrap_or(line).trim_end_matches(['-', '+']);
    let name = names(line).last()?;
    let (before, rest) =
        (line[..name.start].trim_matches(['-', ' ', '"', '\'']), &line[name.end..]);
    let is_key = ["", "name:", "name\":", "<name>"].contains(&before) || rest.ends_with('\\');
    let is_open = rest.chars().all(|c| " \"',:=|>\\".contains(c)) && rest != ",";
    (is_key && is_open && is_secret_name(&line[name], scope)).then_some(rest)
}

/// The value that the text gives to a name, without its quotes. A sentence gives none.
fn value(text: &str, name: Range<usize>, scope: Scope) -> Option<Range<usize>> {
    let (before, rest, name) = (&text[..name.start], &text[name.end..], &text[name]);
    let after = rest.trim_start_matches(['"', '\'', '\\', ']']).trim_start();
    let sign = SIGNS.into_iter().find(|sign| after.starts_with(sign)).unwrap_or_default();
    let written = after[sign.len()..].trim_start().trim_start_matches('\\');
    let quote = written.chars().next().filter(|c| matches!(c, '"' | '\''));
    let in_xml = written.strip_prefix("&quot;");
    let inner = in_xml.unwrap_or(&written[usize::from(quote.is_some())..]);
    // A URL or a connection string can have further parameters.
    let ends = if before.ends_with(['?', '&', ';']) { "\"'`&;" } else { "\"'`" };
    let length = match quote {
        Some(quote) => closing(inner, quote, after[sign.len()..].trim_start().starts_with('\\')),
        None if sign == ">" => inner.find('<'),
        None if in_xml.is_some() => inner.find("&quot;"),
        None => inner.find(|c: char| !c.is_ascii_graphic() || ends.contains(c)),
    };
    let (value, tail) = inner.split_at(length.unwrap_or(inner.len()));
    // `SCRAM-SHA-512=[password=...]`
    let is_in_brackets = quote.is_none() && before.ends_with(['[', ',']);
    let value = value.strip_suffix(']').filter(|_| is_in_brackets).unwrap_or(value);
    let is_qualified = name.trim_end_matches('.').contains(['.', '_']);
    let is_in_braces = before.matches('{').count() > before.matches('}').count()
        && before.trim_end().ends_with(['{', ',', ';']);
    let is_key = before.trim_end_matches(['#', '-', ' ', '\t']).is_empty()
        || before.ends_with(['"', '\''])
        || quote.is_some() && is_in_braces
        || is_qualified;
    let is_last = tail.trim_start().is_empty() || tail.trim_start().starts_with('#');
    let is_word = value.chars().all(|c| c.is_alphabetic() || ".,?-".contains(c));
    let is_set = match sign {
        "=" | "＝" if rest.len() == sign.len() + written.len() => true,
        ">" => before.ends_with('<') && tail.starts_with("</"),
        "(" | "," => quote.is_some() && is_qualified && tail.get(1..)?.starts_with(')'),
        "" if !rest.starts_with(' ') || value.starts_with('-') => false,
        "" if scope == Scope::File => is_qualified || name.starts_with('-'),
        "" => name.starts_with('-') && !is_word,
        _ if scope == Scope::File => true,
        _ => is_key && (quote.is_some() || is_last && (!is_word || is_qualified && sign != ":")),
    };
    let start = text.len() - inner.len();
    (is_set && !value.is_empty() && !is_request(name, value)).then_some(start..start + value.len())
}

/// Whether it is Kafka's own API key: the name or the number of a request.
fn is_request(name: &str, value: &str) -> bool {
    let is_part = |c: char| c.is_ascii_uppercase() || c == '_';
    let value = value.split([',', ')', '}', ']']).next().unwrap_or_default();
    let first = value.split('_').next().unwrap_or_default();
    name.replace('_', "").to_ascii_lowercase().ends_with("apikey")
        && (value.len() <= 2 && value.parse::<u8>().is_ok()
            || value.chars().all(is_part) && REQUESTS.split(' ').any(|word| word == first))
}

/// Where a quoted value ends. With `is_escaped`, its own quotes have backslashes, as in nested
/// JSON.
fn closing(inner: &str, quote: char, is_escaped: bool) -> Option<usize> {
    let mut places = inner.match_indices(quote).map(|(at, _)| at);
    let at = places.find(|at| inner[..*at].ends_with('\\') == is_escaped)?;
    Some(at - usize::from(is_escaped))
}
