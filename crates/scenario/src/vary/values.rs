//! The values to try: those that people write, and the usual ones of a setting.

use super::{Problem, RUNS_MAX};
use crate::keys::{self, Kind};
use crate::literal::Duration;

const SECOND: u64 = 1_000_000;

/// For the settings that take any number.
const USUAL: &[(&str, &str)] = &[
    ("acks", "all 1 0"),
    ("rate", "10/s 100/s 1000/s"),
    ("retries", "0 3 2147483647"),
    ("keys", "1 10 100"),
    ("record.size", "100 10kB 2MB"),
    ("max.request.size", "1MB 5MB"),
    ("max.message.bytes", "5kB 1MB 5MB"),
    ("max.in.flight.requests.per.connection", "1 5"),
    ("transaction.timeout.ms", "5s 10s 60s"),
    ("transaction.interval", "100ms 500ms 5s"),
    ("delivery.timeout.ms", "40s 120s"),
    ("min.insync.replicas", "1 2 3"),
    ("replication.factor", "1 2 3"),
    ("replica.lag.time.max.ms", "3s 10s 30s"),
    ("broker.session.timeout.ms", "3s 9s 18s"),
    ("zookeeper.session.timeout.ms", "6s 18s"),
    ("session.timeout.ms", "6s 10s 45s"),
    ("max.poll.interval.ms", "5s 30s 300s"),
    ("process.time", "1ms 10ms 50ms 500ms"),
    ("disk.size", "20kB 1MB 10MB 100MB"),
    ("log.recovery.rate", "1kB/s 100kB/s 1MB/s 100MB/s"),
    ("num.recovery.threads.per.data.dir", "1 2 8"),
    ("latency", "2ms 20ms 200ms"),
    ("bandwidth", "100kB/s 1MB/s 10MB/s"),
];

/// The values that are offered for a setting; `None` if it has no usual ones.
pub fn usual(key: &str) -> Option<Vec<&'static str>> {
    Some(match keys::find(key)?.kind {
        Kind::Bool => vec!["true", "false"],
        Kind::Choice(words) => words.to_vec(),
        _ => USUAL.iter().find(|(own, _)| *own == key)?.1.split(' ').collect(),
    })
}

/// Reads `1,2,5`, `1..5` or `1s..20s:2s`, or several of these.
pub(super) fn read(text: &str) -> Result<Vec<String>, Problem> {
    let mut all = Vec::new();
    for item in text.split([',', '，', ' ']).filter(|item| !item.is_empty()) {
        let bad = || Problem::BadValue(item.to_owned());
        if !item.chars().all(|c| c.is_ascii_alphanumeric() || "._-/:".contains(c)) {
            return Err(bad());
        }
        let Some((first, rest)) = item.split_once("..") else {
            all.push(item.to_owned());
            continue;
        };
        let (from, to, step, is_time) = range(first, rest).ok_or_else(bad)?;
        let count = ((to - from) / step).saturating_add(1 + all.len() as u64);
        if count > RUNS_MAX {
            return Err(Problem::TooMany(count));
        }
        let values = (0..=(to - from) / step).map(|index| from + index * step);
        all.extend(values.map(|value| match is_time {
            true => Duration::from_micros(value).to_string(),
            false => value.to_string(),
        }));
    }
    Ok(all)
}

/// The first value, the last and the step, and whether they are lengths of time.
fn range(first: &str, rest: &str) -> Option<(u64, u64, u64, bool)> {
    let is_time = first.parse::<u64>().is_err();
    let number = |text: &str| match is_time {
        true => Duration::parse(text).map(|length| length.micros),
        false => text.parse().ok(),
    };
    let (last, step) = rest.split_once(':').map_or((rest, None), |(last, step)| (last, Some(step)));
    let (from, to) = (number(first)?, number(last)?);
    let step = match step {
        Some(step) => number(step)?,
        None if !is_time => 1,
        None if from % SECOND == 0 && to % SECOND == 0 => SECOND,
        None => SECOND / 10,
    };
    (from <= to && step > 0).then_some((from, to, step, is_time))
}
