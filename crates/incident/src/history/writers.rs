//! Which node wrote the lines that don't name one.

use super::Span;
use super::clocks::Skews;
use crate::fact::{Fact, Logs, Stream, Writer};
use crate::read::Activity;
use crate::time::Millis;
use std::collections::{BTreeMap, BTreeSet};

pub(crate) struct Writers {
    /// By stream: who wrote its lines that name nobody.
    pub of_streams: Vec<Writer>,
    /// By stream: the first stream of its machine or its container.
    pub families: Vec<usize>,
    /// The nodes that wrote into the same files. Each overwrites the others' when it rotates them.
    pub sharing: BTreeSet<u32>,
}

/// What the streams of one machine have in common: a label, or else the folder of Kafka's own
/// files.
fn family<'a>(stream: &'a Stream, logs: &'a Logs) -> Option<&'a [u8]> {
    match stream.label.is_empty() {
        true => logs.files[stream.file].folder_if_own().map(str::as_bytes),
        false => Some(&stream.label),
    }
}

fn named(stream: &Stream) -> BTreeSet<u32> {
    stream.activity.iter().filter_map(|(node, _)| *node).collect()
}

/// Lines that name nobody are a node's only if no other node wrote into their files.
pub(crate) fn of(logs: &Logs) -> Writers {
    let mut firsts = BTreeMap::new();
    let first = |(index, stream)| {
        family(stream, logs).map_or(index, |it| *firsts.entry(it).or_insert(index))
    };
    let mut families: Vec<usize> = logs.streams.iter().enumerate().map(first).collect();
    let mut nodes = vec![(BTreeSet::new(), false); families.len()];
    for (stream, family) in logs.streams.iter().zip(&families) {
        let (own, (all, is_common)) = (named(stream), &mut nodes[*family]);
        // Otherwise somebody may have copied several nodes' files into one folder.
        *is_common |= own.len() > 1 || logs.files[stream.file].name.contains(".log.20");
        all.extend(own);
    }
    let (mut of_streams, mut sharing) = (Vec::new(), BTreeSet::new());
    for (index, stream) in logs.streams.iter().enumerate() {
        let (mut all, is_common) = nodes[families[index]].clone();
        if all.len() > 1 && !is_common {
            (all, families[index]) = (named(stream), index);
        } else if all.len() > 1 && family(stream, logs).is_some() {
            sharing.extend(&all);
        }
        let only = all.first().filter(|_| all.len() == 1);
        of_streams.push(only.map_or(Writer::Unknown, |id| Writer::Node(*id)));
    }
    for fact in logs.facts.iter().filter(|fact| fact.writer == Writer::MetadataLog) {
        of_streams[fact.stream] = Writer::MetadataLog;
    }
    Writers { of_streams, families, sharing }
}

/// When each node has lines, and when the logs begin and end.
pub(crate) fn activity(
    logs: &Logs,
    writers: &[Writer],
    skews: &Skews,
    facts: &[Fact],
) -> (BTreeMap<u32, Vec<Span>>, Span) {
    // Files without a known line, such as those of the garbage collector, can span months.
    let mut span = facts.first().zip(facts.last()).map_or((0, 0), |(a, b)| (a.time, b.time));
    let mut nodes: BTreeMap<u32, Vec<Span>> = BTreeMap::new();
    // Earlier lines can be of any program that uses Kafka's settings for Log4j.
    let mut firsts: BTreeMap<Writer, Millis> = BTreeMap::new();
    for fact in facts {
        firsts.entry(fact.writer).or_insert(fact.time);
    }
    for (stream, writer) in logs.streams.iter().zip(writers) {
        for (node, activity) in &stream.activity {
            let writer = node.map_or(*writer, Writer::Node);
            let skew = skews.get(&writer).copied().unwrap_or(0);
            if logs.files[stream.file].known > 0 && writer != Writer::Unknown {
                span.1 = span.1.max(activity.last() - skew);
            }
            if let Writer::Node(id) = writer {
                let corrected = activity.stretches().map(|(from, to)| (from - skew, to - skew));
                let is_own = |(_, to): &Span| {
                    node.is_some() || firsts.get(&writer).is_none_or(|first| first <= to)
                };
                nodes.entry(id).or_default().extend(corrected.filter(is_own));
            }
        }
    }
    (nodes.into_iter().map(|(id, all)| (id, Activity::joined(all))).collect(), span)
}
