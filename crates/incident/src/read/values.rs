//! Values as Kafka prints them. Each function reads the start of a text, and returns the rest.

use crate::fact::{Leader, Values};
use highwater_scenario::generation::Version;

/// More ids than this in one list are not Kafka's.
const IDS_MAX: usize = 5_000;

pub(crate) fn number(text: &str) -> Option<(i64, &str)> {
    let sign = usize::from(text.starts_with('-'));
    let end = sign + text[sign..].bytes().take_while(u8::is_ascii_digit).count();
    Some((text[..end].parse().ok()?, &text[end..]))
}

/// `None` for Kafka's -1, and for a number that can't be counted on from.
pub(crate) fn epoch(number: i64) -> Option<i32> {
    (0..1 << 30).contains(&number).then_some(number as i32)
}

/// `1,2,3`, or `[1, 2, 3]` with any brackets. It may be empty.
pub(crate) fn list(text: &str) -> Option<(Vec<u32>, &str)> {
    let ids = |text: &str| -> Option<Vec<u32>> {
        let words = text.split([',', ' ']).filter(|word| !word.is_empty());
        words.take(IDS_MAX).map(|word| word.parse().ok()).collect()
    };
    let opened = text.trim_start_matches(|c: char| c.is_ascii_alphabetic());
    if let Some(inner) = opened.strip_prefix(['[', '(']).filter(|_| !text.starts_with('(')) {
        let (inner, rest) = inner.split_once([']', ')'])?;
        return Some((ids(inner)?, rest));
    }
    let end = text.bytes().take_while(|byte| byte.is_ascii_digit() || *byte == b',').count();
    let bare = text[..end].trim_end_matches(',');
    Some((ids(bare)?, &text[bare.len()..]))
}

/// The name of a topic, or of a topic and a partition. A full stop after it ends a sentence.
pub(crate) fn name(text: &str) -> Option<(&str, &str)> {
    let is_legal = |byte: &u8| byte.is_ascii_alphanumeric() || b"._-".contains(byte);
    let name = text[..text.bytes().take_while(is_legal).count()].trim_end_matches('.');
    (1..=260).contains(&name.len()).then(|| text.split_at(name.len()))
}

/// `orders-0` or `[orders,0]`.
pub(crate) fn partition<'a>(text: &'a str, into: &mut Values) -> Option<&'a str> {
    let (topic, index, rest) = match text.strip_prefix('[') {
        Some(inner) => {
            let (topic, rest) = name(inner)?;
            let (index, rest) = rest.strip_prefix(',')?.split_once(']')?;
            (topic, index, rest)
        }
        None => {
            let (both, rest) = name(text)?;
            let (topic, index) = both.rsplit_once('-').filter(|(topic, _)| !topic.is_empty())?;
            (topic, index, rest)
        }
    };
    into.index = Some(index.parse().ok()?);
    into.topic = Some(topic.to_owned());
    Some(rest)
}

/// `Map(orders-0 -> InitialFetchState(..., BrokerEndPoint(...),3,70), ...)`, where 3 is the leader
/// epoch. Until 2.7: `Map(orders-0 -> (offset=70, leaderEpoch=3), ...)`.
pub(crate) fn fetches(text: &str, leader: Leader) -> Vec<Values> {
    let read = |(before, state): (&str, &str)| {
        let (_, rest) = state.split_once("leaderEpoch=").or_else(|| {
            state.split_once("BrokerEndPoint")?.1.split_once([')', ']'])?.1.split_once(',')
        })?;
        // A line that is cut off can end within the number.
        let (found, _) = number(rest).filter(|(_, rest)| !rest.is_empty())?;
        let mut values = Values { leader, leader_epoch: Some(epoch(found)?), ..Values::default() };
        partition(before.rsplit([' ', '(']).next()?, &mut values)?;
        Some(values)
    };
    text.split(" -> ").zip(text.split(" -> ").skip(1)).filter_map(read).collect()
}

/// `Some(id)` or `id`. `None` and the id of zeros say that there is none.
pub(crate) fn topic_id(text: &str) -> Option<String> {
    let id = text.trim_start_matches("Some(").trim_end_matches(')');
    (id.len() == 22 && id.bytes().any(|byte| byte != b'A')).then(|| id.to_owned())
}

/// `3.6.1`. Confluent Platform's `7.6.1-ccs` is Kafka 3.6.
pub(crate) fn release(text: &str) -> Option<Version> {
    let word = text.split(' ').next()?;
    let mut numbers = word.split(['.', '-']).map(|part| part.parse::<u16>().ok());
    let (major, minor) = (numbers.next()??, numbers.next()??);
    let is_confluent = word.ends_with("-ccs") || word.ends_with("-ce");
    Some(match major {
        5 if is_confluent => (2, minor, u16::MAX),
        6 if is_confluent => (2, minor.saturating_add(6), u16::MAX),
        7.. if is_confluent => (major - 4, minor, u16::MAX),
        _ => (major, minor, numbers.next().flatten().unwrap_or(u16::MAX)),
    })
}

/// Reads `leader=1, isr=[1, 2]`, `Leader:1,ISR:1,2`, `"leader":1` or `leader: 1 -> 2`. False if
/// there is no leader.
pub(crate) fn state(text: &str, into: &mut Values) -> bool {
    for (at, _) in text.match_indices(['=', ':']) {
        let before = text[..at].trim_end_matches('"');
        let is_letter = |byte: &u8| byte.is_ascii_alphabetic() || *byte == b'_';
        let key = &before[before.len() - before.bytes().rev().take_while(is_letter).count()..];
        let value = text[at + 1..].trim_start();
        let ids = || latest(value, list);
        let count = || latest(value, number);
        match key {
            "leader" | "Leader" => into.leader = count().map_or(Leader::Unknown, Leader::of),
            "leaderEpoch" | "LeaderEpoch" | "leader_epoch" => {
                into.leader_epoch = count().and_then(epoch);
            }
            "zkVersion" | "ZkVersion" | "zk_version" | "partitionEpoch" => {
                into.version = count().and_then(epoch);
            }
            "isr" | "ISR" => into.isr = ids(),
            "isrWithBrokerEpoch" => into.isr = Some(Vec::new()),
            "brokerId" => {
                let id = count().and_then(|id| u32::try_from(id).ok());
                into.isr.iter_mut().for_each(|isr| isr.extend(id));
            }
            "replicas" | "AllReplicas" => into.replicas = ids(),
            "elr" => into.elr = ids(),
            "addingReplicas" => into.adding = ids().unwrap_or_default(),
            "removingReplicas" => into.removing = ids().unwrap_or_default(),
            "leaderRecoveryState" | "LeaderRecoveryState" => {
                let new = value.strip_prefix("RECOVERED -> ").unwrap_or(value);
                into.is_recovering = new.starts_with("RECOVERING") && !new.contains("ING -> ")
                    || new.starts_with('1');
            }
            "topicName" => {
                into.topic = name(value.trim_start_matches('\'')).map(|it| it.0.to_owned());
            }
            "partitionIndex" => into.index = count().and_then(|index| index.try_into().ok()),
            _ => {}
        }
    }
    into.leader != Leader::Unknown
}

/// A value, or the new one of `old -> new`.
fn latest<T>(text: &str, read: fn(&str) -> Option<(T, &str)>) -> Option<T> {
    let (value, rest) = read(text)?;
    rest.strip_prefix(" -> ").map_or(Some(value), |new| read(new).map(|(value, _)| value))
}

/// The two settings that decide what an incident does to records: `name=2`, `name -> 2` or
/// `name to 2`.
pub(crate) fn settings(text: &str, into: &mut Values) {
    let value = |name: &str| {
        let (_, after) = text.split_once(name)?;
        let after = after.strip_prefix(" to").unwrap_or(after);
        Some(after.trim_start_matches([' ', '=', '-', '>', '"']))
    };
    let min_isr = value("min.insync.replicas").and_then(number);
    into.min_isr = min_isr.and_then(|(count, _)| count.try_into().ok()).filter(|it| *it > 0);
    into.allows_unclean = value("unclean.leader.election.enable").map(|it| it.starts_with("true"));
}
