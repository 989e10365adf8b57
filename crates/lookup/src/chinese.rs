//! Tells simplified from traditional Chinese.

use crate::question::CHARACTERS_MAX;
use highwater_words::{Lang, is_ideograph};
use std::cmp::Ordering;
use std::sync::LazyLock;

/// Traditional characters and their simplified forms.
static PAIRS: LazyLock<Vec<(char, char)>> = LazyLock::new(|| {
    let mut all = include_str!("../catalogue/characters.txt").chars().filter(|c| is_ideograph(*c));
    std::iter::from_fn(|| all.next().zip(all.next())).collect()
});
/// Simplified forms that traditional texts have too.
const OF_BOTH: &str = "制志系里布准占";

pub(crate) fn simplified(c: char) -> char {
    PAIRS.iter().find(|pair| pair.0 == c).map_or(c, |pair| pair.1)
}

/// The kind of Chinese in which a question is written. Any other text gets the `usual` language.
pub fn language(text: &str, usual: Lang) -> Lang {
    let is_kana = |c| ('\u{3041}'..='\u{30fa}').contains(&c);
    let is_long = text.chars().nth(CHARACTERS_MAX).is_some();
    if is_long || !text.contains(is_ideograph) || text.contains(is_kana) {
        return usual;
    }
    let traditional = text.chars().filter(|c| simplified(*c) != *c).count();
    let is_simplified = |c: &char| PAIRS.iter().any(|it| it.1 == *c) && !OF_BOTH.contains(*c);
    match traditional.cmp(&text.chars().filter(is_simplified).count()) {
        Ordering::Greater => Lang::ZhHant,
        Ordering::Equal if usual == Lang::ZhHant => usual,
        _ => Lang::ZhHans,
    }
}
