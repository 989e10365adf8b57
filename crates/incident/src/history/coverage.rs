//! What the given files can show. Where they can't, silence means nothing.

use super::Incident;
use super::clocks::Skews;
use super::events::{Event, What};
use crate::fact::{Fact, Kind, Logs, Writer};
use crate::read::Activity;
use crate::time::{MOMENT, Millis, SECOND};
use std::collections::{BTreeMap, BTreeSet};

/// A stream with fewer lines is an excerpt.
const ENTRIES_MIN: u64 = 20;
/// A broker's files have their lines about one change of a leader this close together.
const SLACK: Millis = 5 * SECOND;

#[derive(Default)]
pub(crate) struct Coverage {
    /// The nodes whose `server.log` is there, which has their truncations.
    pub servers: BTreeSet<u32>,
    /// The nodes whose log of a controller is there, which has the ends of sessions.
    pub controllers: BTreeSet<u32>,
    /// Whether lines of `state-change.log` or of the metadata log are there, which have elections.
    pub has_elections: bool,
    pub has_metadata: bool,
    /// Whether a log has no levels, so that its errors look like other lines.
    pub lacks_levels: bool,
}

impl Coverage {
    pub(crate) fn of(logs: &Logs, facts: &[Fact], writers: &[Writer], skews: &Skews) -> Coverage {
        use Kind::*;
        let lacks_levels = logs.files.iter().any(|file| file.known > 0 && file.lacks_levels());
        let mut coverage = Coverage { lacks_levels, ..Coverage::default() };
        let mut servers: BTreeMap<u32, BTreeSet<usize>> = BTreeMap::new();
        for fact in facts {
            let node = fact.writer.node();
            let is_whole = logs.streams[fact.stream].entries >= ENTRIES_MIN;
            match fact.kind {
                Launched | Release | Ready | Stopping | Updated | Shrinks | Proposes
                | Truncates | Loaded | Watermark | Settings | Unreachable | TimesOut
                | FetchFails => {
                    if let Some(node) = node.filter(|_| is_whole) {
                        servers.entry(node).or_default().insert(fact.stream);
                    }
                }
                Fences | Unfences | Fenced | Unfenced | Members => {
                    coverage.controllers.extend(node)
                }
                Leads | Received | Cached | State | Unclean => coverage.has_elections = true,
                _ => coverage.has_metadata |= fact.writer == Writer::MetadataLog,
            }
        }
        // A quiet hour's file has few lines, and no known one.
        for (index, (stream, writer)) in logs.streams.iter().zip(writers).enumerate() {
            let own = writer.node().and_then(|node| servers.get_mut(&node));
            if let Some(own) = own.filter(|_| logs.files[stream.file].name.contains("server.log")) {
                own.insert(index);
            }
        }
        let is_whole = |(node, streams): &(u32, BTreeSet<usize>)| {
            let skew = skews.get(&Writer::Node(*node)).copied().unwrap_or(0);
            let own = facts.iter().filter(|it| it.writer == Writer::Node(*node));
            let changes = own.filter(|it| matches!(it.kind, Leads | Follows | Elected | Received));
            has_lines_at(logs, streams, changes.map(|it| it.time + skew))
        };
        coverage.servers = servers.into_iter().filter(is_whole).map(|(node, _)| node).collect();
        coverage
    }
}

/// A `server.log` that is silent when its broker takes a new role ends early, or has a hole.
fn has_lines_at(
    logs: &Logs,
    streams: &BTreeSet<usize>,
    mut times: impl Iterator<Item = Millis>,
) -> bool {
    let all = streams.iter().flat_map(|stream| &logs.streams[*stream].activity);
    let lines = Activity::joined(all.flat_map(|(_, activity)| activity.stretches()).collect());
    times.all(|time| {
        let next = lines.get(lines.partition_point(|(_, to)| *to < time - SLACK));
        next.is_some_and(|(from, _)| *from <= time + SLACK)
    })
}

impl Incident {
    /// Whether a starting node has run before.
    pub(crate) fn had_run(&self, event: &Event) -> bool {
        let first = event.node.and_then(|node| self.activity.get(&node)?.first());
        let has_served = |it: &Event| {
            it.node == event.node
                && it.time < event.time
                && matches!(it.what, What::Ready | What::Stops)
        };
        first.is_some_and(|(first, _)| event.time - first > MOMENT)
            || self.events.iter().any(has_served)
    }
}
