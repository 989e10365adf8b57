//! What became of Kafka's guarantees, in words.

use super::figures::{count, instant};
use highwater_protocol::Time;
use highwater_scenario::Lang;
use highwater_words::VerdictTexts;

pub fn guarantee_texts(id: &str, lang: Lang) -> [&'static str; 2] {
    let (texts, id) = (highwater_words::texts(lang).guarantee, id.to_ascii_lowercase());
    [format!("{id}_name"), id].map(|name| texts.get(&name).unwrap_or_default())
}

/// How often a guarantee did not hold, and when first, as far as that is known.
pub fn counted(id: &str, times: u64, first: Option<Time>, texts: &VerdictTexts) -> String {
    let is_of_records = matches!(id, "I11" | "I12" | "I13" | "I15" | "I22");
    let times = count(times);
    let said = if is_of_records { texts.of_records(&times) } else { texts.of_times(&times) };
    let first = first.map(|at| texts.first_at(&instant(at)));
    said + &first.unwrap_or_default()
}

/// In a sentence, that a guarantee did not hold where Kafka doesn't give it. `is_idempotent` says
/// whether every producer is.
pub fn not_guaranteed(
    id: &str,
    count: u64,
    first: Option<Time>,
    is_idempotent: bool,
    lang: Lang,
) -> String {
    let texts = highwater_words::texts(lang).verdict;
    let counted = counted(id, count, first, texts);
    match id {
        "I12" => texts.weak_acks(&counted),
        "I22" if !is_idempotent => texts.without_idempotence(&counted),
        id => texts.not_promised(guarantee_texts(id, lang)[1], &counted),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use highwater_sim::checks;

    #[test]
    fn names_are_the_same_for_programs() {
        for id in (1..=25).map(|number| format!("I{number}")) {
            let [name, _] = guarantee_texts(&id, Lang::En);
            let word = name.to_ascii_lowercase().replace([' ', '=', '-'], "_");
            assert_eq!(checks::name(&id), word, "{id}");
        }
    }
}
