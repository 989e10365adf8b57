//! Internal, and no part of the released interface: texts that are chosen by the name of a kind.
//! All texts of such a table have the same variables.
#![expect(deprecated, reason = "these wrap the raw templates")]

use crate::{Lang, fill};

/// `$who`, `$whom`, `$partition`, `$detail` and `$count`.
pub type Values<'a> = [&'a str; 5];

/// A wait as a sentence of a story.
pub fn wait(lang: Lang, kind: &str, values: Values<'_>) -> String {
    fill(crate::wait(lang).get(kind).unwrap_or_default(), &values)
}

/// The same as a note in the picture; `None` if the picture shows it in another way.
pub fn note(lang: Lang, kind: &str, values: Values<'_>) -> Option<String> {
    Some(fill(crate::awaited(lang).get(kind)?, &values))
}

/// A stage in the life of records.
pub fn stage(lang: Lang, kind: &str, values: Values<'_>) -> String {
    fill(crate::life(lang).get(kind).unwrap_or_default(), &values)
}
