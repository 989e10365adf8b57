//! The texts of a picture.

use crate::shapes::Class;
use highwater_words::{ChartTexts, Lang, LegendTexts, Wordings};
use std::fmt::Display;

/// A band of a replica's row: what it is called, and what it means.
pub(crate) type Band = (Class, fn(&ChartTexts) -> &'static str, fn(&LegendTexts) -> &'static str);

/// Every band but `Class::Mixed`, whose name includes a number.
pub(crate) const BANDS: [Band; 19] = [
    (Class::Leader, |t| t.leader, |t| t.leader),
    (Class::CutLeader, |t| t.cut_leader, |t| t.cut_leader),
    (Class::InSync, |t| t.in_sync, |t| t.in_sync),
    (Class::CutInSync, |t| t.cut_in_sync, |t| t.cut_in_sync),
    (Class::Deposed, |t| t.lane_deposed, |t| t.lane_deposed),
    (Class::CatchingUp, |t| t.catching_up, |t| t.catching_up),
    (Class::OutOfSync, |t| t.out_of_sync, |t| t.out_of_sync),
    (Class::DownLeader, |t| t.down_leader, |t| t.down_leader),
    (Class::DownInSync, |t| t.down_in_sync, |t| t.down_in_sync),
    (Class::Down, |t| t.down, |t| t.down),
    (Class::PausedLeader, |t| t.paused_leader, |t| t.paused_leader),
    (Class::PausedInSync, |t| t.paused_in_sync, |t| t.paused_in_sync),
    (Class::Paused, |t| t.paused, |t| t.paused),
    (Class::StartingInSync, |t| t.starting_in_sync, |t| t.starting_in_sync),
    (Class::Starting, |t| t.starting, |t| t.starting),
    (Class::Stopping, |t| t.stopping, |t| t.stopping),
    (Class::Fenced, |t| t.fenced, |t| t.fenced),
    (Class::Unregistered, |t| t.unregistered, |t| t.unregistered),
    (Class::Offline, |t| t.offline, |t| t.offline),
];

/// What a band of `class` is called: the longest text first; empty for what is
/// no band. A mixed band is named after its number of `changes`.
pub(crate) fn band_names(words: &ChartTexts, class: Class, changes: &str) -> Wordings {
    match class {
        Class::Mixed => words.mixed(changes).into(),
        Class::InSync => words.in_sync_wordings(),
        Class::CutInSync => words.cut_in_sync_wordings(),
        Class::Deposed => words.lane_deposed_wordings(),
        Class::OutOfSync => words.out_of_sync_wordings(),
        Class::DownLeader => words.down_leader_wordings(),
        Class::DownInSync => words.down_in_sync_wordings(),
        Class::PausedLeader => words.paused_leader_wordings(),
        Class::PausedInSync => words.paused_in_sync_wordings(),
        Class::StartingInSync => words.starting_in_sync_wordings(),
        Class::Fenced => words.fenced_wordings(),
        Class::CutLeader => words.cut_leader_wordings(),
        _ => fixed_name(words, class).into(),
    }
}

/// The longest name of one of the [`BANDS`].
fn fixed_name(words: &ChartTexts, class: Class) -> &'static str {
    let band = BANDS.iter().find(|(band, ..)| *band == class);
    band.map_or("", |(_, name, _)| name(words))
}

/// `broker 1: paused`.
pub(crate) fn says(words: &ChartTexts, name: impl Display, text: impl Display) -> String {
    words.says(&name.to_string(), &text.to_string())
}

/// Two remarks, with a comma between them.
pub(crate) fn listed(words: &ChartTexts, one: impl Display, other: impl Display) -> String {
    words.listed(&one.to_string(), &other.to_string())
}

/// What a replica's band of `class` is called, such as `paused, still in the ISR`.
pub fn band_name(class: Class, lang: Lang) -> &'static str {
    match class {
        Class::Mixed => highwater_words::legend(lang).mixed,
        _ => fixed_name(highwater_words::chart(lang), class),
    }
}
