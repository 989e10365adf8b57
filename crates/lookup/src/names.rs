//! Keeps names from being read as words: a topic that is called `orders` says nothing about order.

use crate::vocabulary::{Kind, is_phrase, is_within_phrase, terms};
use highwater_scenario::keys;

const JOINTS: [char; 4] = ['_', '.', ':', '-'];
const QUOTES: [char; 9] = ['"', '\'', '`', '“', '”', '‘', '’', '「', '」'];
/// With a hyphen after these, a word is still a word.
const PREFIXES: [&str; 6] = ["auto-", "multi-", "non-", "per-", "pre-", "re-"];
/// A name follows these.
const NAMING: [&str; 5] = ["named", "called", "名为", "名為", "名叫"];
const DETERMINERS: [&str; 8] = ["the", "my", "our", "your", "this", "that", "a", "an"];
/// The nouns of what has a name, and the telling terms that are words beside them. Any other
/// telling term there can be the name.
const NOUNS: [(&[&str], &str); 3] = [
    (
        &["topic", "主题", "主題"],
        "retention compact lose skip lag reassign factor minisr isr urp compress segment \
         dead-letter",
    ),
    (
        &["group", "消费组", "消費組", "消费者组", "消費者群組"],
        "rebalance coordinator lag reset lose skip assignor heartbeat retention",
    ),
    (&["host", "hostname", "主机", "主機"], "dns advertised power"),
];
/// Stands for what may be a name. No answer accounts for it.
const UNKNOWN: &str = "xname";

/// A word with its joints, and the text between it and the next.
#[derive(Clone, Copy, Default)]
struct Token<'a> {
    word: &'a str,
    gap: &'a str,
}

/// The text without what is surely a name, and with an unknown word for what may be one. Kafka's
/// own settings, topics and terms stay as they are.
pub(crate) fn without_names(text: &str) -> String {
    let tokens = tokens(text);
    let at =
        |index: Option<usize>| index.and_then(|it| tokens.get(it).copied()).unwrap_or_default();
    let each = tokens.iter().enumerate().map(|(index, token)| {
        let (before, next) = (at(index.checked_sub(1)), at(Some(index + 1)));
        [read(before, *token, next), token.gap].concat()
    });
    each.collect()
}

/// The first one's word is empty if the text begins with none.
fn tokens(text: &str) -> Vec<Token<'_>> {
    let is_plain = |c: char| c.is_ascii_alphanumeric();
    let (mut tokens, mut rest) = (Vec::new(), text);
    while !rest.is_empty() {
        let end = rest.find(|c| !is_plain(c) && !JOINTS.contains(&c)).unwrap_or(rest.len());
        let (word, after) = rest.split_at(rest[..end].trim_end_matches(JOINTS).len());
        let starts =
            |(at, c): &(usize, char)| is_plain(*c) || *at > 0 && after[*at..].starts_with("__");
        let end = after.char_indices().find(starts).map_or(after.len(), |(at, _)| at);
        tokens.push(Token { word, gap: &after[..end] });
        rest = &after[end..];
    }
    tokens
}

fn read<'a>(before: Token, token: Token<'a>, next: Token) -> &'a str {
    let word = token.word.to_ascii_lowercase();
    // `retries` is a setting, but can be a name too.
    let is_setting = word.contains('.') && keys::find(token.word).is_some();
    if !word.starts_with(char::is_alphabetic) || is_setting {
        return token.word;
    }
    let follows = NOUNS.iter().find(|(nouns, _)| ends_with(before, nouns));
    let precedes = NOUNS.iter().find(|(nouns, _)| continues_with(token, next, nouns));
    let noun = follows.or(precedes);
    let is_quoted = before.gap.ends_with(QUOTES) && token.gap.starts_with(QUOTES);
    let is_identifier = word.contains(JOINTS) && !is_compound(token.word);
    // `KIP-101` is a subject.
    let is_numbered =
        word == token.word && word.contains('-') && word.ends_with(|c: char| c.is_ascii_digit());
    let is_named = ends_with(before, &NAMING);
    if is_identifier && is_numbered || noun.is_some() && is_quoted {
        return "";
    }
    // As in `a retry topic`.
    let noun = noun.filter(|_| precedes.is_none() || !is_phrase(&format!("{word} {}", next.word)));
    let may_be_name = terms(&word).iter().any(|term| match (term.kind, noun) {
        (Kind::Telling, Some((_, words))) => !words.split(' ').any(|it| it == term.name()),
        // As in `the errors topic`.
        (Kind::Common | Kind::Thing, _) => {
            precedes.is_some()
                && word.ends_with('s')
                && ends_with(before, &DETERMINERS)
                && !matches!(term.name(), "offset" | "consumer")
        }
        _ => false,
    });
    // The most usual name of a topic is hardly ever the verb.
    if is_identifier || is_named || may_be_name || word == "orders" { UNKNOWN } else { token.word }
}

/// Whether a word with joints is one of Kafka's terms, or a few plain words.
fn is_compound(word: &str) -> bool {
    let lower = word.to_ascii_lowercase();
    if word.contains(['_', '.', ':']) {
        return word == lower && is_phrase(word);
    }
    let has_number = word.ends_with(|c: char| c.is_ascii_digit());
    !has_number && is_within_phrase(word)
        || PREFIXES.iter().any(|prefix| lower.starts_with(prefix))
        || keys::find(&lower.replace('-', ".")).is_some()
        || terms(word).iter().all(|term| term.kind == Kind::Thing)
}

fn is_space(c: char) -> bool {
    c == ' ' || c == '=' || QUOTES.contains(&c)
}

/// Whether one of `words` comes right before the next token.
fn ends_with(token: Token, words: &[&str]) -> bool {
    match token.gap.trim_end_matches(is_space) {
        "" => words.iter().any(|it| token.word.eq_ignore_ascii_case(it)),
        gap => words.iter().any(|it| gap.ends_with(it)),
    }
}

/// Whether one of `words` comes right after a token.
fn continues_with(token: Token, next: Token, words: &[&str]) -> bool {
    let gap = token.gap.trim_start_matches(is_space);
    match ["这个", "這個"].iter().fold(gap, |gap, it| gap.trim_start_matches(it)).trim_start() {
        "" => words.iter().any(|it| next.word.eq_ignore_ascii_case(it)),
        gap => words.iter().any(|it| gap.starts_with(it)),
    }
}
