//! What was probably meant, where the problem alone tells.

use super::{Problem, Wanted};
use crate::keys::{Kind, Levels};
use crate::literal::{Duration, TimeUnit, is_whole};

impl Problem {
    /// The words to write in the place of those that it is about.
    pub(crate) fn replacement(&self) -> Option<String> {
        use Problem::*;
        if let Some(meant) = self.suggestion() {
            return Some(meant.to_owned());
        }
        match self {
            BadDuration { found } | BadValue { value: found, .. }
                if is_number_with_comma(found) =>
            {
                Some(without_comma(found))
            }
            BadDuration { found }
            | BadValue { kind: Kind::Duration | Kind::Wait, value: found, .. } => {
                with_short_unit(found)
            }
            BadValue { kind: Kind::Rate, value, .. }
            | Wrong { wanted: Wanted::Rate, found: value } => {
                is_whole(value).then(|| format!("{value}/s"))
            }
            Wrong { wanted: Wanted::Node, found } if is_rack_word(found) => Some("rack".to_owned()),
            Wrong { wanted: Wanted::Node, found } if is_whole(found) => {
                Some(format!("broker {found}"))
            }
            Wrong { wanted: Wanted::Node, found } => {
                let id = found.strip_prefix("broker")?.trim_start_matches(['-', '_']);
                is_whole(id).then(|| format!("broker {id}"))
            }
            Wrong { wanted: Wanted::BrokerIds, found } => {
                let (first, last) = found.split_once('-')?;
                (first.parse::<u16>().ok()? <= last.parse().ok()?)
                    .then(|| format!("{first}..{last}"))
            }
            Wrong { wanted: Wanted::Arrow, found } if ["from", "and"].contains(&found.as_str()) => {
                Some("<->".to_owned())
            }
            Wrong { wanted: Wanted::WordGroup, found } => Some(format!("group {found}")),
            Wrong { wanted: Wanted::ProcessTime, found } if found == "latency" => {
                Some("process.time".to_owned())
            }
            KeyNotHere { key, here: Levels::TOPIC, .. } if key == "message.max.bytes" => {
                Some("max.message.bytes".to_owned())
            }
            BadValue {
                kind: Kind::Bytes { .. } | Kind::Bandwidth | Kind::Throttle, value, ..
            } => {
                let units = [("KB", "kB"), ("kb", "kB"), ("mb", "MB"), ("gb", "GB")];
                let (unit, meant) = units.into_iter().find(|(unit, _)| value.contains(unit))?;
                Some(value.replace(unit, meant))
            }
            TooManyRounds { every, .. } => Some(every.clone()),
            _ => None,
        }
    }
}

/// The usual words for what a line lacks, if there are any.
pub(crate) fn usual_words(wanted: Wanted) -> Option<&'static str> {
    Some(match wanted {
        Wanted::Arrow => "<-> all",
        Wanted::Slowness => "by 100",
        Wanted::Latency => "latency=200ms",
        Wanted::ProcessTime => "process.time=500ms",
        Wanted::ElectionKind => "preferred",
        Wanted::Note => "\"Look at broker 1.\"",
        _ => return None,
    })
}

/// Whether people use this word for a rack.
pub(super) fn is_rack_word(word: &str) -> bool {
    ["rack", "racks", "zone", "zones", "az", "dc"].contains(&word)
}

/// `5s` for `5`, `5 seconds` or `5seconds`.
fn with_short_unit(text: &str) -> Option<String> {
    let number = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let unit = match &text[number.len()..] {
        "" => TimeUnit::Second,
        word => TimeUnit::meant_by(word)?,
    };
    Some(format!("{}{}", number.trim_end(), unit.word())).filter(|it| Duration::parse(it).is_some())
}

/// Whether it is a number with one comma and a unit, such as `1,5s` or `1,000/s`.
fn is_number_with_comma(text: &str) -> bool {
    let number = text.trim_end_matches(|c: char| c.is_ascii_alphabetic() || c == '/');
    let parts = number.split_once(',').filter(|_| number != text);
    parts.is_some_and(|(whole, rest)| is_whole(whole) && is_whole(rest))
}

/// Before three digits a comma separates thousands. Otherwise it is a decimal comma.
fn without_comma(text: &str) -> String {
    let (whole, rest) = text.split_once(',').unwrap_or((text, ""));
    let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
    format!("{whole}{}{rest}", if digits == 3 && whole != "0" { "" } else { "." })
}
