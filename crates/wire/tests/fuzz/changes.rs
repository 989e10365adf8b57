//! Well-formed requests that change the cluster under its clients, at the worst of times.

use super::Dice;
use crate::bench::frame;
use crate::operations::requests;
use crate::samples;
use bytes::Bytes;
use kafka_protocol::messages::TopicName;

const TOPICS: [&str; 6] =
    ["orders", "orders", "orders", "new", "__consumer_offsets", "__transaction_state"];

/// A setting: the kind of what has it, and its name.
pub(crate) type Setting = (i8, String);

pub(crate) fn any(dice: &mut Dice, settings: &[Setting]) -> Bytes {
    let topic = dice.pick(&TOPICS);
    match dice.below(24) {
        0 => frame(5, &samples::delete(topic, 5)),
        1..=4 => frame(7, &samples::create(topic, dice.pick(&[1, 3, 3]))),
        5 => frame(3, &samples::grow(topic, dice.pick(&[0, 2, 3, 4, i32::MAX]))),
        6..=8 => {
            let mut request = samples::delete_records(dice.pick(&[-2, -1, 1, 4, 9, i64::MAX]));
            request.topics[0].name = TopicName(topic.into());
            frame(2, &request)
        }
        9..=10 => {
            frame(2, &requests::elect(dice.pick(&[0, 1]), dice.pick(&[None, Some(&[0, 0][..])])))
        }
        11..=13 => reassignment(dice, topic),
        14 => marker(dice, topic),
        _ => alteration(dice, topic, settings),
    }
}

fn reassignment(dice: &mut Dice, topic: &'static str) -> Bytes {
    let target = dice.pick(&[&[1][..], &[2], &[1, 3], &[3, 2], &[1, 2, 3], &[0]]);
    let mut request = requests::reassign((dice.below(4) > 0).then_some(target));
    request.topics[0].name = TopicName(topic.into());
    // A second change of the partition is committed together with the first.
    let again = requests::reassign(dice.pick(&[None, Some(&[1, 2][..])])).topics;
    request.topics.extend(again.into_iter().take(dice.below(2)));
    frame(1, &request)
}

fn marker(dice: &mut Dice, topic: &'static str) -> Bytes {
    let mut request = requests::abort((dice.pick(&[1, 2]), dice.pick(&[0, 1, i16::MAX])));
    let marker = &mut request.markers[0];
    marker.topics[0].name = TopicName(topic.into());
    marker.transaction_result = dice.below(2) == 0;
    marker.coordinator_epoch = dice.pick(&[-1, 0, i32::MAX]);
    frame(1, &request)
}

fn alteration(dice: &mut Dice, topic: &'static str, settings: &[Setting]) -> Bytes {
    let (kind, key) = dice.pick(settings);
    let values: &[&str] = match key.rsplit('.').next() {
        Some("enable") => &["true", "false"],
        Some("policy") => &["compact", "delete", "compact,delete", ""],
        Some("type") => &["LogAppendTime", "gzip"],
        _ if key.ends_with("throttled.replicas") => &["*", "0:1,0:2,0:3", "99999:99999"],
        _ => &["-2", "-1", "0", "1", "1", "2", "2147483647", "9223372036854775807"],
    };
    let of = (kind, if kind == 2 { topic } else { dice.pick(&["", "1"]) }.into());
    let change = format!("{key}={}", dice.pick(values));
    match dice.below(12) {
        0 => frame(2, &samples::replace(of, &change)),
        1 => frame(1, &samples::alter(of, &key)),
        _ => frame(1, &samples::alter(of, &change)),
    }
}
