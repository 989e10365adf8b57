//! Clusters and topics are made anew under their old names, and begin their epochs and offsets
//! again.

use crate::fact::{Fact, Kind, Writer};
use crate::time::{MOMENT, Millis, SECOND};
use std::collections::BTreeMap;

/// The facts of each cluster. The next one has another id, or a controller of an earlier epoch.
pub(crate) fn eras(mut facts: Vec<Fact>, families: &[usize]) -> Vec<Vec<Fact>> {
    let (mut id, mut elected, mut starts) = (None, BTreeMap::new(), vec![0]);
    for (index, fact) in facts.iter().enumerate() {
        // Only the lines of one machine are sure to be in order.
        let (family, epoch) = (families[fact.stream], (fact.values.epoch, fact.time));
        let is_new = match fact.kind {
            Kind::ClusterId => id.is_some_and(|id| id != &fact.values.cluster),
            Kind::Elected => elected
                .get(&family)
                .is_some_and(|(last, time)| *last >= epoch.0 && time + SECOND < epoch.1),
            _ => continue,
        };
        if is_new {
            let recent = (starts[starts.len() - 1]..index)
                .rev()
                .take_while(|it| fact.time - facts[*it].time < MOMENT);
            let is_own = |it: &Fact| it.kind == Kind::Starting && families[it.stream] == family;
            let start = { recent }.find(|it| is_own(&facts[*it])).unwrap_or(index);
            starts.push(start - usize::from(start > 0 && facts[start - 1].kind == Kind::Launched));
            (id, elected) = (None, BTreeMap::new());
        }
        match fact.kind {
            Kind::ClusterId => id = Some(&fact.values.cluster),
            _ => drop(elected.insert(family, epoch)),
        }
    }
    let later_first = starts.into_iter().rev().map(|start| facts.split_off(start.min(facts.len())));
    let mut all: Vec<Vec<Fact>> = later_first.collect();
    all.reverse();
    for (facts, era) in all.iter_mut().zip(0..) {
        facts.iter_mut().for_each(|fact| fact.era = era);
    }
    all
}

/// One partition, from its creation to its deletion or to the end of its cluster.
#[derive(Default)]
pub(crate) struct Lifetime<'a> {
    /// Never empty.
    pub facts: Vec<&'a Fact>,
    pub id: Option<&'a str>,
    pub era: u32,
    pub deleted: Option<Millis>,
    /// The leader epoch that each broker has reached.
    epochs: BTreeMap<Writer, Option<i32>>,
}

impl Lifetime<'_> {
    fn ends_before(&self, fact: &Fact) -> bool {
        use Kind::*;
        let (id, epoch) = (fact.values.topic_id.as_deref(), fact.values.leader_epoch);
        let goes_back = self.epochs.get(&fact.writer).is_some_and(|last| epoch < *last);
        let is_gone = || self.deleted.is_some() || self.removed().is_some();
        self.era != fact.era
            || id.is_some() && (self.id.is_some() || self.deleted.is_some())
            || match fact.kind {
                Created => is_gone() || self.facts[0].time < fact.time - 10 * SECOND,
                Leads | Follows => epoch.is_some() && goes_back || epoch == Some(0) && is_gone(),
                Updated | Shrinks | Truncates | Loses => {
                    self.deleted.is_some_and(|time| fact.time - time > MOMENT)
                }
                _ => false,
            }
    }

    /// The deletion of a replica, if no state follows it.
    pub(crate) fn removed(&self) -> Option<&Fact> {
        let last = self.facts.iter().rfind(|it| it.kind == Kind::Removed || it.has_state());
        last.copied().filter(|fact| fact.kind == Kind::Removed)
    }
}

/// `facts` are those of one name, and the deletions of its topic.
pub(crate) fn of<'a>(facts: &[&'a Fact]) -> Vec<Lifetime<'a>> {
    let mut all: Vec<Lifetime> = Vec::new();
    for fact in facts {
        let id = fact.values.topic_id.as_deref();
        let known = all.iter().rposition(|it| id.is_some() && (it.id, it.era) == (id, fact.era));
        let is_new = known.is_none() && all.last().is_none_or(|last| last.ends_before(fact));
        let deletes = matches!(fact.kind, Kind::Deleting | Kind::Deleted);
        let is_past = fact.is_old
            && known.is_none()
            && (deletes || is_new && all.last().is_some_and(|it| it.era == fact.era));
        if is_past || is_new && deletes {
            continue;
        }
        all.extend(is_new.then(|| Lifetime { era: fact.era, ..Lifetime::default() }));
        let index = known.unwrap_or(all.len() - 1);
        let own = &mut all[index];
        own.id = own.id.or(id.filter(|_| !fact.is_old));
        own.deleted = own.deleted.or(deletes.then_some(fact.time));
        // A controller takes the replicas offline before it deletes them.
        own.facts.extend(own.deleted.is_none().then_some(*fact));
        if fact.kind == Kind::Leads {
            own.epochs.insert(fact.writer, fact.values.leader_epoch);
        }
    }
    all
}
