//! Whether a partition's offsets are seen to continue across each election and each restart.

use super::events::{Event, What};
use super::lifetimes::Lifetime;
use super::risks::Truncation;
use super::states::State;
use crate::fact::{Fact, Kind, Leader, Place};
use crate::time::{DAY, Millis};
use std::collections::{BTreeMap, BTreeSet};

/// Older records may have been deleted by the default retention.
const RETAINED: Millis = 7 * DAY;

/// An offset in a line.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Mark {
    pub offset: i64,
    pub era: u32,
    pub time: Millis,
    pub place: Place,
}

/// A partition had records, and then began again or was never seen again. No line has its deletion.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Reset {
    pub reached: Mark,
    pub again: Option<Mark>,
    pub time: Millis,
}

#[derive(Default)]
pub(crate) struct Continuity {
    /// Each as the truncation that its followers have to make, with the line of the watermark.
    pub short_leaders: Vec<(Truncation, Mark)>,
    pub resets: Vec<Reset>,
    /// The elections and the starts across which no line shows the offsets to continue.
    pub unseen: Vec<(Millis, Place)>,
}

fn mark(fact: &Fact, offset: Option<i64>) -> Option<Mark> {
    Some(Mark { offset: offset?, era: fact.era, time: fact.time, place: fact.place })
}

fn higher(one: Option<Mark>, other: Option<Mark>) -> Option<Mark> {
    one.into_iter().chain(other).max_by_key(|mark| mark.offset)
}

/// Where a replica's log ends.
fn log_end(fact: &Fact) -> Option<Mark> {
    use Kind::*;
    mark(fact, fact.values.offset)
        .filter(|_| matches!(fact.kind, Loaded | Leads | Follows | Shrinks))
}

/// The records before this offset were deleted on purpose.
fn log_start(fact: &Fact) -> Option<i64> {
    fact.values.epoch.filter(|_| matches!(fact.kind, Kind::Loaded | Kind::Reached))
}

/// How far a replica's log has got at least.
fn reached(fact: &Fact) -> Option<Mark> {
    log_end(fact).or(mark(fact, fact.values.offset).filter(|_| fact.kind == Kind::Reached))
}

impl Continuity {
    /// `starts` are the events of starting and stopping brokers.
    pub(crate) fn check(&mut self, life: &Lifetime, states: &[State], starts: &[&Event]) {
        let is_sole =
            states.iter().all(|it| it.isr.iter().chain(&it.replicas).all(|ids| ids.len() <= 1));
        let ends = life.facts.iter().filter(|it| log_end(it).is_some());
        let writers: BTreeSet<u32> = ends.filter_map(|it| it.writer.node()).collect();
        self.leaders(life, is_sole && writers.len() == 1);
        self.elections(life, states);
        self.logs(life);
        let end = states.last().and_then(|last| last.ends).unwrap_or(Millis::MAX);
        for event in starts.iter().filter(|it| it.era == life.era && it.time <= end) {
            if event.node.is_some_and(|node| writers.contains(&node))
                && !returns(life, states, event, starts)
            {
                self.unseen.push((event.time, event.place));
            }
        }
    }

    /// Each leader has to begin with all that was committed.
    fn leaders(&mut self, life: &Lifetime, is_sole: bool) {
        let (mut epoch, mut committed, mut written) = (None, None::<Mark>, None::<Mark>);
        let mut first = None;
        for fact in life.facts.iter().filter(|fact| !fact.kind.is_error()) {
            let values = &fact.values;
            if let Some(start) = log_end(fact).filter(|_| fact.kind == Kind::Leads) {
                if values.leader_epoch < epoch {
                    continue;
                }
                let Mark { offset: to, time, place, .. } = start;
                let is_later = epoch.is_some() && values.leader_epoch > epoch;
                // Without an id, an empty log may be that of a topic which was created again.
                let is_proof = is_later && (to > 0 || values.topic_id.is_some());
                let [above, beyond] =
                    [&mut committed, &mut written].map(|it| it.take_if(|it| it.offset > to));
                if let Some(above) = above.filter(|it| is_proof && time - it.time < RETAINED) {
                    let (broker, committed) = (fact.writer.node(), Some(above.offset));
                    self.short_leaders.push((
                        Truncation { time, place, broker, to, from: None, committed },
                        above,
                    ));
                } else if let Some(reached) = higher(above, beyond) {
                    self.resets.push(Reset { reached, again: Some(start), time });
                }
                epoch = values.leader_epoch;
            }
            // Only the leader's own word is sure to be of this epoch.
            let is_leaders = matches!(fact.kind, Kind::Leads | Kind::Shrinks);
            committed = higher(committed, mark(fact, values.high_watermark).filter(|_| is_leaders));
            written = higher(written, reached(fact).filter(|_| is_sole && epoch.is_some()));
            first = log_start(fact).or(first);
            committed.take_if(|it| Some(it.offset) <= first);
            written.take_if(|it| {
                Some(it.offset) <= first || matches!(fact.kind, Kind::Follows | Kind::Truncates)
            });
        }
    }

    /// Each leader has to log its offset, and another line has to give one to compare it with.
    fn elections(&mut self, life: &Lifetime, states: &[State]) {
        let leads = life.facts.iter().filter(|fact| fact.kind == Kind::Leads);
        let terms: BTreeSet<_> =
            leads.clone().map(|it| (it.writer.node(), it.values.leader_epoch)).collect();
        for [before, state] in states.array_windows() {
            let leader = state.leader.node().filter(|_| state.leader != before.leader);
            if leader.is_some() && !terms.contains(&(leader, state.leader_epoch)) {
                self.unseen.push((state.time, state.place));
            }
        }
        let Some(first) = { leads }.next().filter(|it| it.values.leader_epoch != Some(0)) else {
            return;
        };
        let agrees = |it: &&Fact| match it.kind {
            Kind::Follows => {
                it.values.high_watermark.is_some()
                    && it.values.high_watermark <= first.values.offset
            }
            Kind::Loaded | Kind::Shrinks => it.time <= first.time,
            _ => false,
        };
        self.unseen.extend((!life.facts.iter().any(agrees)).then_some((first.time, first.place)));
    }

    /// A log may get shorter only by a truncation, which has its own lines.
    fn logs(&mut self, life: &Lifetime) {
        let mut ends = BTreeMap::new();
        for fact in life.facts.iter().filter(|fact| fact.writer.node().is_some()) {
            let end: &mut Option<Mark> = ends.entry(fact.writer).or_default();
            end.take_if(|_| {
                matches!(fact.kind, Kind::Truncates | Kind::Loses | Kind::Rewinds | Kind::Removed)
            });
            if end.take_if(|end| log_end(fact).is_some_and(|it| it.offset < end.offset)).is_some() {
                self.unseen.push((fact.time, fact.place));
            }
            *end = higher(*end, reached(fact));
        }
    }

    /// What became of a partition's records after its lifetime.
    pub(crate) fn end(&mut self, life: &Lifetime, later: &[Lifetime], starts: &[&Event]) {
        // Without its topic's deletion, only another leader shows that the records are elsewhere.
        let leader =
            life.facts.iter().rfind(|fact| fact.kind == Kind::Leads).map(|fact| fact.writer);
        let removed = life
            .removed()
            .filter(|it| life.deleted.is_none() && leader.is_none_or(|own| own == it.writer));
        self.unseen.extend(removed.map(|fact| (fact.time, fact.place)));
        let is_back = life.id.is_some() && later.iter().any(|it| it.id == life.id);
        if life.deleted.is_some() || life.removed().is_some() || is_back {
            return;
        }
        self.unseen.extend(later.first().map(|next| (next.facts[0].time, next.facts[0].place)));
        let start = life.facts.iter().filter_map(|fact| log_start(fact)).max();
        let last = life.facts.iter().rposition(|fact| fact.kind == Kind::Leads).unwrap_or(0);
        let furthest = life.facts[last..].iter().fold(None, |all, fact| higher(all, reached(fact)));
        let Some(reached) = furthest.filter(|it| it.offset > start.unwrap_or(0)) else { return };
        let again = later.iter().flat_map(|it| &it.facts).find_map(|fact| log_end(fact));
        let emptied = starts.iter().find(|it| it.what == What::Empty && it.era > life.era);
        let is_replaced = later.first().is_none_or(|next| next.era > life.era);
        let time = emptied.map(|it| it.time).into_iter().chain(again.map(|it| it.time)).min();
        if is_replaced && again.is_none_or(|it| it.offset < reached.offset) {
            self.resets.extend(time.map(|time| Reset { reached, again, time }));
        }
    }
}

/// Whether a starting broker is seen to have its replica, or to get it from another.
fn returns(life: &Lifetime, states: &[State], start: &Event, all: &[&Event]) -> bool {
    let (earlier, later) =
        life.facts.split_at(life.facts.partition_point(|it| it.time < start.time));
    let is_own = |it: &&&Fact| it.writer.node() == start.node;
    let had_it = earlier.iter().rfind(is_own).is_some_and(|it| it.kind != Kind::Removed);
    let mut later = later.iter().filter(is_own).filter(|it| log_end(it).is_some());
    let past = states.iter().rfind(|it| it.time < start.time && it.leader != Leader::None);
    let role = later.clone().find(|it| it.kind != Kind::Loaded);
    let is_vouched_for = past.is_some_and(|it| it.leader.node() != start.node)
        || role.is_some_and(|it| it.kind == Kind::Follows)
            && past.is_none_or(|it| it.isr.as_ref().is_some_and(|isr| isr.len() > 1));
    // Without its offset at the stop, it can be back with another directory.
    let stop = all
        .iter()
        .rfind(|it| (it.what, it.node) == (What::Stops, start.node) && it.time < start.time);
    let last = earlier.iter().filter(is_own).filter_map(|it| reached(it)).next_back();
    let has_end = stop.zip(last).is_some_and(|(stop, last)| stop.time <= last.time);
    match start.what {
        What::Starts => !had_it || later.next().is_some() && (has_end || is_vouched_for),
        // No line has the offset at the crash. Only another replica can vouch for it.
        What::Recovers => {
            is_vouched_for || !had_it && later.next().is_none_or(|it| it.kind != Kind::Loaded)
        }
        _ => true,
    }
}
