//! Full disks, long recoveries, throttles, keys and size limits for a random script.

use super::{Shape, reassign};
use crate::random::Choices;
use std::fmt::Write as _;

pub(super) fn add(text: &mut String, shape: &Shape, choices: &mut Choices) {
    for subject in [full_disks, recovery, throttles, keys, sizes] {
        if choices.one_in(2) {
            subject(text, shape, choices);
        }
    }
}

fn full_disks(text: &mut String, shape: &Shape, choices: &mut Choices) {
    for _ in 0..choices.number(1..=3) {
        let (broker, at) = (choices.number(1..=shape.brokers), choices.number(500..=25_000));
        let disk = match shape.log_dirs {
            true => choices.of(&["log dir d1", "log dir d2", "log dir meta", "disk"]),
            false => "disk",
        };
        if choices.one_in(3) {
            let _ = writeln!(text, "broker {broker} disk.size={}kB", choices.number(1..=80));
            let _ = writeln!(text, "at {at}ms free {disk} of broker {broker}");
        } else {
            let length = choices.number(50..=5_000);
            let _ = writeln!(text, "at {at}ms fill {disk} of broker {broker} for {length}ms");
        }
        let _ = writeln!(text, "at {}ms roll broker {broker}", at + choices.number(50..=12_000));
    }
}

fn recovery(text: &mut String, _: &Shape, choices: &mut Choices) {
    let (rate, segment) = (choices.number(2..=50), choices.number(1..=100));
    let _ = writeln!(text, "cluster log.recovery.rate={rate}kB/s log.segment.bytes={segment}kB");
    text.push_str("cluster log.flush.offset.checkpoint.interval.ms=4s\n");
}

fn throttles(text: &mut String, shape: &Shape, choices: &mut Choices) {
    for _ in 0..choices.number(1..=3) {
        let (at, rate) = (choices.number(500..=25_000), choices.magnitude(15));
        let moved = reassign(shape, choices.below(shape.partitions), choices);
        let key = choices.of(&["leader.replication.throttled", "follower.replication.throttled"]);
        if moved.ends_with(']') && choices.one_in(2) {
            let _ = writeln!(text, "at {at}ms {moved} throttle={rate}");
        } else {
            let _ = writeln!(text, "at {at}ms set topic orders {key}.replicas=*");
            let _ = writeln!(text, "at {at}ms set cluster {key}.rate={rate}");
        }
        let end = at + choices.number(1_000..=20_000);
        let _ = writeln!(text, "at {end}ms unset topic orders {key}.replicas");
    }
}

fn keys(text: &mut String, _: &Shape, choices: &mut Choices) {
    for line in ["\nproducer all ", "\nproducer some "] {
        *text = text.replace(line, &format!("{line}keys={} ", choices.number(1..=50)));
    }
    let (at, count) = (choices.number(500..=25_000), choices.number(1..=100));
    let _ = writeln!(text, "at {at}ms produce all {count}");
}

fn sizes(text: &mut String, _: &Shape, choices: &mut Choices) {
    let (at, limit) = (choices.number(0..=20_000), choices.of(&["100", "300", "1kB", "5kB"]));
    let _ = writeln!(text, "at {at}ms set topic orders max.message.bytes={limit}");
    let end = at + choices.number(1_000..=15_000);
    let _ = writeln!(text, "at {end}ms unset topic orders max.message.bytes");
}
