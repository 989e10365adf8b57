//! The verdict's sentences about outages: those of the latest incident, and the longest of all.

use super::Writer;
use super::verdict::{APART, Statement, said};
use super::writer::length;
use crate::fact::{Kind, Leader};
use crate::history::faults::{Cause, Fault};
use crate::history::outages::Outage;
use crate::history::partitions::Partition;
use crate::history::{Incident, Span};
use crate::read::Activity;
use crate::time::{Millis, SECOND};
use highwater_words::count;
use std::cmp::Reverse;

/// The partitions of one broker change within this time.
const SLACK: Millis = SECOND;
/// Beside a longer outage, or one that missing lines can hide, a shorter one would mislead.
const TELLING: Millis = 60 * SECOND;

type Found<'a> = (Outage, &'a Partition, Span);

fn duration((.., (from, to)): &Found) -> Millis {
    to - from
}

impl<'a> Writer<'a> {
    /// The longest first.
    pub(super) fn outages(&self) -> Vec<Statement> {
        let mut all = self.all_outages();
        let end = all.iter().map(|(.., span)| span.1).max().unwrap_or(0);
        let earlier: Vec<Found> = all.extract_if(.., |(.., span)| span.1 < end - APART).collect();
        let (mut told, mut most) = (Vec::<(Span, Statement)>::new(), -SLACK);
        for same in all.chunk_by(|one, next| one.0 == next.0) {
            let longest = same.iter().map(duration).max().unwrap_or(0);
            // Each kind without a leader includes the one before it.
            if same[0].0 == Outage::BelowMinimum || longest > most + SLACK {
                let least = longest - SLACK.min(longest / 10);
                let first = same.iter().find(|it| duration(it) >= least);
                told.extend(first.map(|it| (it.2, self.outage(it, same))));
            }
            most = most.max(longest);
        }
        let worst = earlier.iter().min_by_key(|it| Reverse(duration(it)));
        told.extend(worst.filter(|it| duration(it) > most).map(|it| (it.2, self.outage(it, &[]))));
        let majority = self.incident.no_majority.iter().max_by_key(|it| it.span.1 - it.span.0);
        told.extend(majority.map(|it| (it.span, said(self.without_majority(it), [it.place]))));
        told.sort_by_key(|((from, to), _)| from - to);
        let dated = told.into_iter().enumerate().map(|(index, ((from, to), it))| Statement {
            failed: (index == 0 || to - from >= TELLING).then_some(to),
            ..it
        });
        dated.chain(self.refusals()).chain(self.at_the_end()).collect()
    }

    fn is_patchy(&self) -> bool {
        !self.incident.sharing.is_empty() || !self.incident.holes.is_empty()
    }

    fn all_outages(&self) -> Vec<Found<'a>> {
        let Incident { faults, span, .. } = self.incident;
        // The last moments of a cluster that is shut down are no outage.
        let last = faults.last().filter(|it| it.cause == Cause::Stop && it.end.is_none());
        let last = last.and_then(|it| {
            let mut times = [it.time].into_iter().chain(it.closed.map(|(time, _)| time));
            times.find(|time| span.1 - time < TELLING)
        });
        let least = if self.is_patchy() { TELLING } else { 1 };
        let counts = |(from, to): &Span| to - from >= least && last.is_none_or(|last| *from < last);
        let mut all = Vec::new();
        for kind in Outage::ALL {
            // An ISR below 1 has no leader.
            let has_minimum = |it: &Partition| it.min_isr.iter().any(|(_, least)| *least > 1);
            for partition in
                self.by_name().filter(|it| kind != Outage::BelowMinimum || has_minimum(it))
            {
                let spans = Activity::joined(self.incident.outages(kind, partition));
                all.extend(spans.into_iter().filter(counts).map(|span| (kind, partition, span)));
            }
        }
        all
    }

    fn outage(&self, (kind, partition, (from, to)): &Found, same: &[Found]) -> Statement {
        let (incident, t, name) = (self.incident, self.t, partition.name());
        let state_at =
            |time| partition.states.iter().rfind(|it| it.time == time).map(|it| it.place);
        let down = incident.faults.iter().filter_map(Fault::down_since).find(|it| it.0 == *from);
        let back = incident.events.iter().find(|it| it.time == *to && it.what.is_return());
        let start = state_at(*from).or(down.map(|(_, place)| place));
        let end = state_at(*to).or(back.map(|it| it.place));
        let (length, from) = (length(to - from), self.time(*from));
        let time = match end.is_some() && !self.is_patchy() {
            _ if !self.has_times() => t.for_a_time.to_owned(),
            true => t.for_from(&length, &from),
            false => t.for_at_least(&length, &from),
        };
        let text = match kind {
            Outage::Leaderless => t.leaderless(&name, &time),
            Outage::LeaderDown => t.no_working_leader(&name, &time),
            Outage::AcrossGap => t.no_leader_shown(&name, &length, &from, &self.time(*to)),
            Outage::BelowMinimum => t.below_minimum(&name, &time),
        };
        let others = same.chunk_by(|one, next| std::ptr::eq(one.1, next.1)).map(|own| own[0].1);
        let others = self.partitions(others.filter(|it| !std::ptr::eq(*it, *partition)));
        let others = if others.is_empty() { others } else { t.others_too(&others) };
        said(text, start.into_iter().chain(end)).and(others, [])
    }

    /// Kafka's own topics, if they couldn't be created and no later line has them.
    fn refusals(&self) -> impl Iterator<Item = Statement> {
        let (incident, t) = (self.incident, self.t);
        let topics = [
            (Kind::NoOffsets, "__consumer_offsets", t.no_groups),
            (Kind::NoTransactions, "__transaction_state", ""),
        ];
        topics.into_iter().filter_map(move |(kind, topic, effect)| {
            let fact = incident.remarks.iter().rfind(|fact| fact.kind == kind)?;
            let own = incident.partitions.iter().filter(|it| it.topic == topic);
            let exists = own.flat_map(|it| &it.states).any(|it| it.time >= fact.time);
            let [brokers, factor] = [fact.values.epoch?, fact.values.offset?].map(count);
            let text = t.too_few_brokers(topic, &factor, &brokers, &self.time(fact.time));
            let told = said(text, [fact.place]).and(effect.to_owned(), []);
            (!exists).then_some(Statement { failed: Some(fact.time), ..told })
        })
    }

    fn at_the_end(&self) -> Option<Statement> {
        let end = self.incident.span.1;
        let leaderless = |it: &Partition| {
            let last = it.states.last().filter(|state| state.leader == Leader::None)?;
            let spans = self.incident.outages(Outage::Leaderless, it);
            (spans.last()?.1 >= end).then_some(last.place)
        };
        let names = self.those(|it| leaderless(it).is_some())?;
        Some(said(self.t.ends_leaderless(&names), self.by_name().find_map(leaderless)))
    }
}
