//! Known patterns, each with the example that shows it. One sentence stands for all partitions.

use super::writer::length;
use super::{PatternReport, Writer};
use crate::fact::{Kind, Place};
use crate::history::events::What;
use crate::history::partitions::Partition;
use crate::history::quorum::NoMajority;
use crate::time::{Millis, SECOND};
use highwater_words::{IncidentTexts, count};
use std::collections::{BTreeMap, BTreeSet};

/// Of one pattern, for as many brokers or outages.
const REPEATS_MAX: usize = 3;
/// A rolling restart takes the office from two or three controllers, minutes apart.
const RESIGNS_MIN: usize = 3;
const RESIGNS_WITHIN: Millis = 60 * SECOND;

type Found = Vec<(String, Place)>;
type OfOffsets = fn(&IncidentTexts, &str, &str, &str, &str) -> String;
/// For each broker, its partitions and what was found in them.
type ByBroker<'a, T> = BTreeMap<Option<u32>, (Vec<&'a Partition>, Vec<T>)>;

impl<'a> Writer<'a> {
    pub(crate) fn patterns(&self) -> Vec<(PatternReport, Place)> {
        let diverged = self.two_offsets(Kind::Backwards, IncidentTexts::diverged);
        let behind = self.two_offsets(Kind::Ahead, IncidentTexts::leader_behind);
        let no_candidate = self.first_error(Kind::NoCandidate, IncidentTexts::failed_election);
        let too_few = self.first_error(Kind::TooFew, IncidentTexts::too_few);
        let majorities = self.incident.no_majority.iter();
        let majorities = majorities.map(|it| (self.without_majority(it), it.place));
        let all = [
            ("unclean_election", "unclean-election", self.unclean()),
            ("diverged_replicas", "divergence-after-power-loss", diverged),
            ("leader_behind", "last-replica-standing", behind),
            ("failed_election", "all-replicas-die", no_candidate),
            ("not_enough_replicas", "min-insync-replicas", too_few),
            ("lost_majority", "two-zones", majorities.collect()),
            ("stale_zk_version", "zookeeper-session-lost", self.stale_versions()),
            ("flapping_isr", "isr-flapping", self.flapping()),
            ("changing_controller", "controller-crashed", self.resignations()),
            ("missed_heartbeats", "consumer-paused", self.missed_heartbeats()),
        ];
        let each = all.into_iter().flat_map(|(kind, example, found)| {
            found.into_iter().take(REPEATS_MAX).map(|(text, place)| {
                let (kind, example) = (kind.to_owned(), example.to_owned());
                (PatternReport { kind, text, example, source: self.source(place) }, place)
            })
        });
        each.collect()
    }

    /// One sentence for each broker, from all that `find` gives for it.
    fn by_broker<T>(
        &self,
        find: impl Fn(&'a Partition) -> Vec<(Option<u32>, T)>,
        tell: impl Fn(&str, &str, Vec<T>) -> (String, Place),
    ) -> Found {
        let mut all = ByBroker::new();
        for partition in &self.incident.partitions {
            for (broker, found) in find(partition) {
                all.entry(broker).or_default().extend([(partition, found)]);
            }
        }
        let each = all.into_iter().map(|(broker, (mut partitions, found))| {
            partitions.dedup_by(|a, b| std::ptr::eq(*a, *b));
            tell(&self.node(broker), &self.partitions(partitions), found)
        });
        each.collect()
    }

    fn unclean(&self) -> Found {
        let find = |partition| {
            let all = self.incident.unclean_elections(partition).into_iter();
            all.map(|state| (state.leader.node(), state)).collect()
        };
        self.by_broker(find, |node, names, mut states| {
            states.sort_by_key(|state| state.time);
            (self.t.unclean(&self.time(states[0].time), node, names), states[0].place)
        })
    }

    /// For each partition, its first error of a kind that compares two offsets.
    fn two_offsets(&self, kind: Kind, sentence: OfOffsets) -> Found {
        let each = self.incident.partitions.iter().filter_map(|partition| {
            let fact = partition.errors_of(kind).next()?;
            let (offset, last) = (count(fact.values.offset?), count(fact.values.high_watermark?));
            let node = self.node(fact.writer.node());
            Some((sentence(self.t, &partition.name(), &node, &offset, &last), fact.place))
        });
        each.collect()
    }

    /// The first error of a kind, with all partitions that have one.
    fn first_error(&self, kind: Kind, sentence: fn(&IncidentTexts, &str, &str) -> String) -> Found {
        let all = self.incident.partitions.iter();
        let all = all.filter_map(|it| Some((it, it.errors_of(kind).next()?)));
        let first = all.clone().map(|(_, fact)| fact).min_by_key(|fact| fact.time);
        // The sentence about an election is about one instant.
        let is_named =
            |time| kind != Kind::NoCandidate || first.is_some_and(|it| time < it.time + 2 * SECOND);
        let names = self.partitions(
            all.filter(|(_, fact)| is_named(fact.time)).map(|(partition, _)| partition),
        );
        Vec::from_iter(first.map(|it| (sentence(self.t, &self.time(it.time), &names), it.place)))
    }

    pub(super) fn without_majority(
        &self,
        NoMajority { span: (from, to), asker, .. }: &NoMajority,
    ) -> String {
        let (time, length) = (self.time(*from), length(to - from));
        match asker {
            Some(_) => self.t.found_no_majority(&time, &self.node(*asker), &length),
            None => self.t.lost_majority(&time, &length),
        }
    }

    fn stale_versions(&self) -> Found {
        let find = |partition: &'a Partition| {
            partition.errors_of(Kind::Refused).map(|it| (it.writer.node(), it.place)).collect()
        };
        self.by_broker(find, |node, names, places| {
            (self.t.stale_version(node, names, &count(places.len())), places[0])
        })
    }

    /// The longest series of them.
    fn resignations(&self) -> Found {
        let all: Vec<_> =
            self.incident.events.iter().filter(|it| it.what == What::Resigns).collect();
        let series = all.chunk_by(|one, next| next.time - one.time <= RESIGNS_WITHIN);
        let longest = series.max_by_key(|it| it.len()).filter(|it| it.len() >= RESIGNS_MIN);
        Vec::from_iter(longest.map(|all| {
            let [from, to] = [all[0], all[all.len() - 1]].map(|event| self.time(event.time));
            (self.t.changing_controller(&count(all.len()), &from, &to), all[0].place)
        }))
    }

    fn missed_heartbeats(&self) -> Found {
        let all = self.incident.remarks.iter().filter(|fact| fact.kind == Kind::Missed);
        let groups: BTreeSet<_> = all.clone().filter_map(|it| it.values.group.clone()).collect();
        let Some(first) = all.clone().next().filter(|_| !groups.is_empty()) else { return vec![] };
        let (groups, times) = (self.list(groups), count(all.count()));
        vec![(self.t.missed_heartbeats(&groups, &self.time(first.time), &times), first.place)]
    }

    fn flapping(&self) -> Found {
        let find = |partition| {
            let all = self.incident.flaps(partition).into_iter();
            all.map(|(broker, states)| (Some(broker), (states.len(), states[0].place))).collect()
        };
        self.by_broker(find, |node, names, runs| {
            let (times, place) = runs.into_iter().min().unwrap_or_default();
            (self.t.flapping(node, names, &count(times)), place)
        })
    }
}
