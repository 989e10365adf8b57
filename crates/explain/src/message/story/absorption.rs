//! Line two of a run without harm: what absorbed each fault.

use std::cmp::Reverse;

use highwater_protocol::order;
use highwater_words::count;

use super::StoryWriter;
use crate::diagnosis::{Absorber, Absorption, Rule};
use crate::figures::rough_duration;
use crate::message::join;
use crate::why::{Fault, FaultKind};

impl StoryWriter<'_> {
    /// For how many faults line two says what absorbed them. The last state leaves room for one.
    pub(super) fn absorbed_in_line_two(&self) -> usize {
        if self.diagnosis.assessment.leads_with_last_state() { 1 } else { 2 }
    }

    /// One sentence each. A known bug goes first, and a change that was asked for last.
    pub(super) fn reasons_without_harm(&self) -> Vec<String> {
        let mut absorptions = Vec::from_iter(&self.diagnosis.absorptions);
        if self.diagnosis.assessment.leads_with_last_state() {
            let is_over = |it: &&Absorption| it.faults.iter().all(|fault| fault.until.is_some());
            order::sort_by_key(&mut absorptions, is_over);
        }
        let mut all = Vec::from_iter(absorptions.into_iter().map(|it| self.absorbed(it)));
        if let Some(change) = &self.diagnosis.change {
            match (change.rule, self.ruling(change)) {
                (Rule::KnownBug, Some(reason)) => all.insert(0, reason),
                (rule, reason) if rule == Rule::Handover || all.is_empty() => all.extend(reason),
                _ => {}
            }
        }
        all.into_iter().map(crate::message::capital).collect()
    }

    fn absorbed(&self, Absorption { faults, by, in_sync }: &Absorption) -> String {
        let t = highwater_words::absorbed(self.sentences.lang());
        let nodes = order::distinct(faults.iter().filter_map(|fault| fault.kind.node()));
        let who = &self.names().nodes(&nodes);
        let many = &count(nodes.len());
        let rest = &t.in_sync(&count(*in_sync));
        let mut distinct = faults.clone();
        order::sort_by_key(&mut distinct, |fault| fault.kind);
        distinct.dedup_by_key(|fault| fault.kind);
        let fault = &self.sentences.happened(&distinct);
        match by {
            Absorber::Handover
                if matches!(faults[0].kind, FaultKind::Restarted(_)) && nodes.len() > 1 =>
            {
                t.roll(&self.roll(&distinct), rest)
            }
            Absorber::NoReplica => t.no_replica(who),
            Absorber::Follower => t.follower(who, rest, many),
            Absorber::Handover => t.handover(who, rest, many),
            Absorber::LateHandover(length) => t.late_handover(who, &rough_duration(*length)),
            Absorber::Replaced => t.replaced(fault, rest),
            Absorber::Dropped(followers) => t.dropped(fault, &self.names().nodes(followers), rest),
            Absorber::Copied => t.copied(fault),
            Absorber::NoControllerNeeded => t.no_controller(fault),
            Absorber::Majority => t.majority(fault),
            Absorber::TooShort => t.too_short(fault),
            Absorber::NoChange => t.no_change(fault),
            Absorber::NobodyWaited => t.nobody_waited(fault),
            Absorber::NoOpenTransaction => t.no_transaction(fault),
            Absorber::ReadOn => {
                order::sort_by_key(&mut distinct, |fault| Reverse(fault.kind.latency()));
                self.closed(self.sentences.faults(&distinct[..1]))
            }
            Absorber::Planned if self.has_left_silently(nodes[0], faults[0].time) => {
                join(&t.planned(fault), self.reasons().static_member)
            }
            Absorber::Planned => t.planned(fault),
        }
    }

    /// `6 brokers restarted, in 3 racks`
    fn roll(&self, restarts: &[Fault]) -> String {
        let (t, schedule) = (highwater_words::step(self.sentences.lang()), self.run().schedule());
        let brokers = restarts.iter().filter_map(|fault| schedule.broker(fault.kind.node()?));
        let racks = order::distinct(brokers.filter_map(|spec| spec.config.broker_rack)).len();
        match racks > 1 && racks < restarts.len() {
            true => t.roll_by_rack(&count(restarts.len()), &count(racks)),
            false => t.roll(&count(restarts.len())),
        }
    }
}
