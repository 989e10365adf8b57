//! What rolling restarts did to writes, in words.

use super::figures::{rough_duration, short_instant};
use super::{Names, capital, join};
use crate::rolling::{Restart, Rolling};
use highwater_words::VerdictTexts;

/// More partitions are only counted.
const PARTITIONS_MAX: usize = 5;

/// Each restart in a line, then the brokers whose turn did not come.
pub fn lines(rolling: &Rolling, names: &Names) -> Vec<String> {
    let t = highwater_words::texts(names.lang).verdict;
    let mut lines: Vec<String> = rolling.restarts.iter().map(|r| line(r, names, t)).collect();
    if !rolling.waiting.is_empty() {
        let (brokers, many) = (names.nodes(&rolling.waiting), rolling.waiting.len().to_string());
        lines.push(capital(t.roll_waiting(&brokers, &many)));
    }
    lines
}

fn line(restart: &Restart, names: &Names, t: &VerdictTexts) -> String {
    let brokers = names.nodes(&restart.brokers);
    let (time, many) = (short_instant(restart.time), restart.brokers.len().to_string());
    let restarted = match restart.back {
        Some(back) => {
            let length = rough_duration(back.since(restart.time));
            t.roll_back(&brokers, &time, &length, &many)
        }
        None => t.roll_not_back(&brokers, &time, &many),
    };
    let shown = restart.stalled.iter().take(PARTITIONS_MAX);
    let shown: Vec<&str> = shown.map(|(partition, _)| names.partition(*partition)).collect();
    let partitions = match restart.stalled.len().saturating_sub(PARTITIONS_MAX) {
        0 => names.list(shown.into_iter().map(str::to_owned).collect()),
        more => t.roll_more(&shown.join(t.list), &more.to_string()),
    };
    let writes = match restart.stalled.is_empty() {
        true => t.roll_calm.to_owned(),
        false => t.roll_stopped(&rough_duration(restart.time_stalled), &partitions),
    };
    join(&capital(restarted), &writes)
}
