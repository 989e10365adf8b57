//! Finds examples by a few words, an error or a whole question.
//!
//! There are two sources: the terms of `presets/terms.txt`, and the examples' own texts.

mod terms;

use super::{Preset, all};
use highwater_protocol::order;
use highwater_words::{Lang, is_loaded};

/// Only so many characters of a search are read.
const LENGTH_MAX: usize = 4_000;
/// More words than this are no question, and only terms are looked for in them.
const WORDS_MAX: usize = 40;
/// With more words and bytes than a term has, a search that fits a title means that example.
const TERM_MAX: (usize, usize) = (2, 12);

/// Words of questions that say nothing about their subject.
const FILLERS: &str = "a an and are be can did do does for happen happens how i if in is it kafka \
                       me my of on should that the to was what when which why will with";
const CHINESE_FILLERS: &str =
    "为什么 為什麼 是什么 是什麼 什么 什麼 如何 怎么 怎麼 怎样 怎樣 的 吗 嗎 呢";

/// The examples that fit a search in any language, the best first. For no words, all of them.
pub fn search(query: &str) -> Vec<&'static Preset> {
    let query: String = query.trim().chars().take(LENGTH_MAX).collect();
    if query.is_empty() {
        return all().iter().collect();
    }
    let (words, by_terms) = (telling_words(&query), terms::Query::new(&query));
    let known = by_terms.examples();
    let mut ranked: Vec<_> = match words.len() {
        ..=WORDS_MAX => {
            all().iter().map(|preset| (rank(&words, &fields(preset)), preset)).collect()
        }
        _ => Vec::new(),
    };
    order::sort_by_key(&mut ranked, |(rank, _)| *rank);
    // A question has words of its own. If it has no term, most of them have to be there.
    let fewest = ranked.first().map_or(0, |((missing, _), _)| *missing);
    let allowed = if known.is_empty() { fewest.min((words.len() - 1) / 3) } else { 0 };
    ranked.retain(|((missing, _), _)| *missing <= allowed);

    let named = all().iter().filter(|preset| preset.id == query);
    let in_titles = || ranked.iter().filter(|(rank, _)| *rank == (0, 0)).map(|(_, it)| *it);
    let is_long = words.len() > TERM_MAX.0 && query.len() > TERM_MAX.1;
    let candidates = (named.chain(in_titles().filter(|_| is_long)))
        .chain(known)
        .chain(in_titles())
        .chain(by_terms.completions())
        .chain(ranked.iter().map(|(_, preset)| *preset));
    let mut found = Vec::new();
    for preset in candidates {
        if !found.contains(&preset) {
            found.push(preset);
        }
    }
    found
}

/// Whether a text has all words of a search.
pub fn has_words(query: &str, text: &str) -> bool {
    rank(&split(query), &[text.to_owned()]).0 == 0
}

/// An example's texts in every language that is loaded, the most telling first.
fn fields(preset: &Preset) -> [String; 4] {
    let texts = |text: highwater_words::Text| {
        let languages = Lang::ALL.into_iter().filter(|(lang, _)| is_loaded(*lang));
        languages.map(|(lang, _)| text.get(lang)).collect::<Vec<_>>().join("\n")
    };
    let origin = [preset.releases.join(" → "), preset.sources.join(" ")].join(" ");
    let script = preset.comments.map(texts).unwrap_or_default() + "\n" + preset.script();
    [texts(preset.title), texts(preset.summary), origin, script]
}

/// How many of the words are in none of `fields`, and how far behind the fields with the others
/// are. Words match within longer ones.
fn rank(words: &[String], fields: &[String]) -> (usize, usize) {
    let fields: Vec<String> = fields.iter().map(|field| plain(field)).collect();
    let places = words.iter().map(|word| fields.iter().position(|field| field.contains(word)));
    let (found, missing): (Vec<_>, Vec<_>) = places.partition(Option::is_some);
    (missing.len(), found.into_iter().flatten().sum())
}

/// In small letters, and without what sets `NOT_ENOUGH_REPLICAS` apart from `NotEnoughReplicas`.
fn plain(text: &str) -> String {
    text.to_ascii_lowercase().replace(['_', '?', '？', '，', '。'], "")
}

/// The words of a search without its fillers, unless it has no others. Never empty.
fn telling_words(query: &str) -> Vec<String> {
    let spaced = |text: String, filler| text.replace(filler, " ");
    let mut words = split(&CHINESE_FILLERS.split(' ').fold(query.to_owned(), spaced));
    words.retain(|word| FILLERS.split(' ').all(|filler| filler != word));
    if words.is_empty() { vec![query.to_ascii_lowercase()] } else { words }
}

/// The words of a search. Chinese has no spaces between words, so each pair of characters is one.
fn split(words: &str) -> Vec<String> {
    let words = plain(words);
    let mut found = Vec::new();
    for word in words.split(|c: char| c.is_whitespace() || ",;\"“”「」".contains(c)) {
        let characters: Vec<char> = word.chars().collect();
        for part in characters.chunk_by(|a, b| is_chinese(*a) == is_chinese(*b)) {
            match part {
                [first, _, _, ..] if is_chinese(*first) => {
                    found.extend(part.windows(2).map(|pair| pair.iter().collect::<String>()));
                }
                _ => found.push(part.iter().collect()),
            }
        }
    }
    found
}

fn is_chinese(c: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&c)
}
