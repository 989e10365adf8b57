//! Finds the catalogue's spellings in a text, and ranks what it finds.

use crate::catalogue;
use crate::entry::{Client, Error, Weight};
use crate::words::{Pattern, Word, plain, words};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// From this many words on, a spelling is a message and not a name.
const MESSAGE_WORDS: usize = 3;
/// No entry has a longer name.
const NAME_BYTES_MAX: usize = 100;
/// `network` and `timeout` are terms. Only with `Exception` does so short a word name an error.
const TERM_LETTERS_MAX: usize = 10;
/// What librdkafka and its bindings put before the name of an error.
const CODE_PREFIXES: [&str; 2] = ["rd_kafka_resp_err_", "err_"];
/// Exporters join a metric's JMX name to one of these, its type and its unit.
const METRIC_PREFIXES: [&str; 2] = ["kafka_", "aws_kafka_"];
const METRIC_PIECES_MAX: usize = 10;
/// A name follows these words.
const NAMED: [&str; 6] = ["topic", "partition", "group", "groupid", "clientid", "host"];
const NAME_WORDS_MAX: usize = 10;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Found {
    pub error: &'static Error,
    pub client: Option<Client>,
    /// How many exceptions wrap it.
    depth: usize,
    is_message: bool,
}

impl Found {
    pub(crate) fn bare(error: &'static Error) -> Found {
        Found { error, client: None, depth: 0, is_message: false }
    }

    fn rank(&self) -> (Weight, usize, bool) {
        (self.error.weight, self.depth, self.is_message)
    }
}

struct Spelling {
    pattern: Pattern,
    /// `None` for a client's mark.
    error: Option<&'static Error>,
    client: Option<Client>,
}

/// Spellings by their first word, the longest first.
static INDEX: LazyLock<BTreeMap<String, Vec<Spelling>>> = LazyLock::new(|| {
    let catalogue = catalogue::get();
    let of = |error: &'static Error| error.spellings.iter().map(move |it| (Some(error), it));
    let marks = catalogue.marks.iter().map(|mark| (None, mark));
    let mut index = BTreeMap::<String, Vec<Spelling>>::new();
    for (error, &(client, text)) in catalogue.errors.iter().flat_map(of).chain(marks) {
        let pattern = Pattern::new(text);
        let same = index.entry(pattern.first_word().to_owned()).or_default();
        same.push(Spelling { pattern, error, client });
    }
    index.values_mut().for_each(|same| same.sort_by_key(|it| Reverse(it.pattern.size())));
    index
});

/// Each entry once, the most telling first; among equals, the first in the text.
pub(crate) fn scan(text: &str) -> Vec<Found> {
    let (mut all, mut depth) = (Vec::new(), 0);
    for line in plain(text).lines() {
        let words: Vec<Word> = words(line).collect();
        let first = words.first().map(|word| word.text);
        let continues_trace =
            line.starts_with([' ', '\t', '.']) || matches!(first, None | Some("at" | "caused"));
        if !continues_trace {
            depth = 0;
        }
        for found in in_line(&words, &mut depth) {
            add(&mut all, found);
        }
    }
    all.sort_by_key(|found| Reverse(found.rank()));
    if let Some(error) = named(text).filter(|it| all.first().is_none_or(|top| top.error != *it)) {
        all = vec![Found::bare(error)];
    }
    all
}

fn add(all: &mut Vec<Found>, new: Found) {
    let Some(old) = all.iter_mut().find(|old| old.error == new.error) else {
        return all.push(new);
    };
    let client = old.client.or(new.client);
    if new.rank() > old.rank() {
        *old = new;
    }
    old.client = client;
}

fn in_line(words: &[Word], depth: &mut usize) -> Vec<Found> {
    let (mut all, mut mark, mut taken) = (Vec::new(), None, 0);
    for at in 0..words.len() {
        let rest = &words[at..];
        *depth += usize::from(begins_cause(rest));
        if at < taken {
            continue;
        }
        let Some((spelling, client)) = spelling_at(rest) else { continue };
        let Some(error) = spelling.error else {
            mark = mark.or(client);
            continue;
        };
        if is_within_name(words, at, spelling.pattern.size()) {
            continue;
        }
        taken = at + spelling.pattern.lead();
        let is_message = spelling.pattern.size() >= MESSAGE_WORDS;
        add(&mut all, Found { error, client, depth: *depth, is_message });
    }
    // `TimeoutException: Expiring 1 record(s)` is one error, not two.
    if all.iter().any(|found| found.error.weight > Weight::Vague) {
        all.retain(|found| found.error.weight > Weight::Vague);
    }
    all.iter_mut().for_each(|found| found.client = found.client.or(mark));
    all
}

/// Whether so many words are part of a name with hyphens, as in `topic too-many-open-files`.
fn is_within_name(words: &[Word], at: usize, size: usize) -> bool {
    let is_joined = |word: &Word| word.sign == Some('-');
    let earlier = words[..at].iter().rev().take(NAME_WORDS_MAX).find(|word| !is_joined(word));
    size > 1
        && earlier.is_some_and(|word| NAMED.contains(&word.text))
        && words[at..].iter().take(size - 1).all(is_joined)
}

/// Whether the words introduce the cause of an exception, as Java and Spring do.
fn begins_cause(words: &[Word]) -> bool {
    matches!(
        words,
        [Word { text: "caused", .. }, Word { text: "by", sign: Some(':') }, ..]
            | [Word { text: "nested", .. }, Word { text: "exception", .. }, ..]
    )
}

fn spelling_at(words: &[Word]) -> Option<(&'static Spelling, Option<Client>)> {
    let starting =
        |words: &[Word]| INDEX.get(words[0].text)?.iter().find(|it| it.pattern.starts(words));
    let alone = |text: &str| starting(&[Word { text, sign: None }]);
    if let Some(spelling) = starting(words) {
        return Some((spelling, spelling.client));
    }
    let word = words[0].text;
    if let Some(code) = CODE_PREFIXES.iter().find_map(|prefix| word.strip_prefix(prefix)) {
        return Some((alone(code)?, Some(Client::Librdkafka)));
    }
    let metric = METRIC_PREFIXES.iter().find_map(|prefix| word.strip_prefix(prefix))?;
    // Some exporters split the JMX name too: `offline_partitions_count`.
    let pieces: Vec<&str> = metric.split('_').take(METRIC_PIECES_MAX).collect();
    let runs = (1..=pieces.len()).rev().flat_map(|length| pieces.windows(length));
    Some((runs.map(<[&str]>::concat).find_map(|name| alone(&name))?, None))
}

/// The entry whose id or name the whole text is, however its words are joined.
fn named(text: &str) -> Option<&'static Error> {
    let letters = |name: &str| -> String {
        let letters = name.chars().filter(|c| c.is_alphanumeric());
        let name: String = letters.map(|c| c.to_ascii_lowercase()).collect();
        name.strip_suffix("exception").unwrap_or(&name).to_owned()
    };
    let asked = letters(Some(text.trim()).filter(|text| text.len() <= NAME_BYTES_MAX)?);
    let is_term = text.trim().eq_ignore_ascii_case(&asked) && asked.len() <= TERM_LETTERS_MAX;
    let errors = catalogue::get().errors.iter();
    let mut named =
        errors.filter(|error| asked == letters(error.id) || asked == letters(error.name));
    named.next().filter(|_| !is_term)
}
