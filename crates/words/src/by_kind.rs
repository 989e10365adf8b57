//! Texts that are chosen by the name of a kind. All texts of such a table have the same variables.

use crate::fill::fill;
use crate::{Lang, Wordings};

/// `$who`, `$whom`, `$partition`, `$detail` and `$count`.
pub(crate) type Values<'a> = [&'a str; 5];

/// A wait as a sentence of a story.
pub fn wait(lang: Lang, kind: &str, values: Values<'_>) -> String {
    fill(crate::wait(lang).template(kind).unwrap_or_default(), &values)
}

/// Whether the picture has a note for a wait. It shows the others in another way.
pub fn has_note(lang: Lang, kind: &str) -> bool {
    crate::awaited(lang).template(kind).is_some()
}

/// A wait as a note in the picture.
pub fn note(lang: Lang, kind: &str, values: Values<'_>) -> Wordings {
    let template = |name: &str| crate::awaited(lang).template(name).unwrap_or_default();
    Wordings::filled(template(kind), template(&format!("{kind}_shorter")), &values)
}

/// A stage in the life of records.
pub fn stage(lang: Lang, kind: &str, values: [&str; 4]) -> String {
    fill(crate::life(lang).template(kind).unwrap_or_default(), &values)
}

/// A harm that a client saw, with its amount.
pub fn saw(lang: Lang, kind: &str, amount: &str) -> String {
    fill(crate::saw(lang).template(kind).unwrap_or_default(), &[amount])
}
