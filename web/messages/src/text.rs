//! Figures and colours as both sides show them.

pub use highwater_chart::svg::Num;
pub use highwater_explain::message::figures;
pub use highwater_explain::message::figures::{count, duration, instant};

use highwater_protocol::NodeId;

/// A share given in millionths: `98.4 %`; less than the whole never reads as the whole.
pub fn share(ppm: u64) -> String {
    let tenths = (ppm + 500) / 1_000;
    let tenths = if ppm < 1_000_000 { tenths.min(999) } else { tenths };
    match tenths % 10 {
        0 => format!("{} %", tenths / 10),
        rest => format!("{}.{rest} %", tenths / 10),
    }
}

/// A range of numbers: `812–831`.
pub fn numbers(first: u64, how_many: u64) -> String {
    match how_many {
        0 | 1 => first.to_string(),
        _ => format!("{first}–{}", first + how_many - 1),
    }
}

/// The class that gives an element a broker's colour; the same as in the charts.
pub fn colour(broker: NodeId) -> String {
    format!("r{}", highwater_chart::palette::slot(broker))
}

/// A sentence in pieces, with the broker that a piece names. Every language writes `broker 1`, and
/// lists further numbers after it.
pub fn broker_names(sentence: &str) -> Vec<(&str, Option<NodeId>)> {
    const BETWEEN: [&str; 6] = [", ", " and ", " or ", "、", " 和 ", " 或 "];
    let (mut pieces, mut done) = (Vec::new(), 0);
    for (found, _) in sentence.to_ascii_lowercase().match_indices("broker") {
        let rest = &sentence[found + "broker".len()..];
        let Some(mut rest) = rest.strip_prefix("s ").or(rest.strip_prefix(' ')) else { continue };
        let is_plural = sentence[found..].len() - rest.len() > "broker ".len();
        let mut start = found;
        while let Some((broker, after)) = broker_id(rest) {
            let end = sentence.len() - after.len();
            pieces.extend([(&sentence[done..start], None), (&sentence[start..end], Some(broker))]);
            done = end;
            // Chinese has no plural.
            let mut lists = BETWEEN.iter().filter(|word| is_plural || !word.is_ascii());
            let Some(next) = lists.find_map(|word| after.strip_prefix(word)) else { break };
            (rest, start) = (next, sentence.len() - next.len());
        }
    }
    pieces.push((&sentence[done..], None));
    pieces.retain(|(text, _)| !text.is_empty());
    pieces
}

/// The number that a text begins with, and the rest; nothing if it is a time or a count.
fn broker_id(text: &str) -> Option<(NodeId, &str)> {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let id = text[..text.len() - rest.len()].parse().ok()?;
    let digits = rest.strip_prefix(['.', ',']).is_some_and(|it| it.starts_with(char::is_numeric));
    let word = rest.trim_start().split(|c: char| !c.is_alphabetic()).next().unwrap_or_default();
    let has_unit =
        ["s", "ms", "min", "records"].contains(&word) || word.starts_with(['条', '則', '筆']);
    (!digits && !has_unit).then_some((NodeId(id), rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brokers_are_found_in_sentences() {
        let marked = |sentence| {
            let pieces = broker_names(sentence).into_iter();
            let mark = |(text, id): (&str, Option<NodeId>)| {
                id.map_or(text.to_owned(), |id| format!("<{id}:{text}>"))
            };
            pieces.map(mark).collect::<String>()
        };
        for (sentence, wanted) in [
            ("Broker 1 and brokers 2 and 3.", "<1:Broker 1> and <2:brokers 2> and <3:3>."),
            ("On broker 1, 200 were lost", "On <1:broker 1>, 200 were lost"),
            ("brokers 2, 3 and 1.5 s", "<2:brokers 2>, <3:3> and 1.5 s"),
            ("It took the broker 9 s", "It took the broker 9 s"),
            ("broker 1 到 broker 2、3 的延迟", "<1:broker 1> 到 <2:broker 2>、<3:3> 的延迟"),
            ("broker.rack of no broker", "broker.rack of no broker"),
        ] {
            assert_eq!(marked(sentence), wanted);
        }
    }
}
