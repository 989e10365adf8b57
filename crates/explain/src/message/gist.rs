//! The reason in one sentence, in words.

use super::names::Say;
use super::{Sentences, capital, fill, join};
use crate::why::{Explanation, Fault, FaultKind, Gist, Point, Subject, What};
use highwater_protocol::{NodeId, Time};
use highwater_sim::ledger::{DependsOn, Risk};
use highwater_words::GistTexts;

impl Sentences {
    /// The most important reason, in one sentence; more if something else went wrong before or
    /// after.
    pub fn gist(&self, explanation: &Explanation) -> String {
        let Explanation { subject, gist, .. } = explanation;
        let all = gist.earlier.as_deref().into_iter().chain([gist]).chain(gist.later.as_deref());
        let sentences = all.map(|gist| self.one_gist(gist, subject));
        sentences.reduce(|all, next| join(&all, &next)).unwrap_or_default()
    }

    fn one_gist(&self, gist: &Gist, subject: &Subject) -> String {
        if let Point::Reason(reason) = &gist.point {
            return self.reason(reason);
        }
        let t = self.gists();
        let set_off = self.set_off(gist);
        let clause = match self.point(gist, subject) {
            point if point.is_empty() => set_off,
            point if set_off.is_empty() => point,
            point if gist.point.follows() => fill(t.so, &[&set_off, &point]),
            point => fill(t.and_so, &[&set_off, &point]),
        };
        capital(clause + self.full_stop())
    }

    pub(super) fn gists(&self) -> &'static GistTexts {
        highwater_words::texts(self.lang()).gist
    }

    /// What happened to nodes and links, each thing once: `brokers 2 and 3 were paused`.
    fn set_off(&self, gist: &Gist) -> String {
        let faults =
            gist.faults.chunk_by(Fault::is_similar).map(|similar| self.faults(similar, None));
        self.names().clauses(faults.chain(self.slow(&gist.slow)).collect())
    }

    /// Who alone had the records, and what happened to them.
    fn only_had(
        &self,
        gist: &Gist,
        replicas: &[NodeId],
        ended: &[Fault],
        unclean: Option<NodeId>,
        subject: &Subject,
    ) -> String {
        let t = self.gists();
        let pronoun = if replicas.len() == 1 { t.it } else { t.they };
        let similar = ended.iter().all(|fault| fault.is_similar(&ended[0]));
        let ended = match similar && ended.iter().all(|fault| subject_of(fault).is_some()) {
            true => self.faults(ended, Some(pronoun)),
            false => {
                let each =
                    ended.chunk_by(Fault::is_similar).map(|similar| self.faults(similar, None));
                self.names().clauses(each.collect())
            }
        };
        let holders = self.names().nodes(replicas);
        let is_told_why = !gist.faults.is_empty() || !gist.slow.is_empty();
        let template = if is_told_why { t.only_had_when } else { t.only_had };
        let sentence = fill(template, &[&holders, &ended, &records(subject)]);
        match unclean {
            Some(leader) => fill(t.then_unclean, &[&sentence, &self.node(leader)]),
            None => sentence,
        }
    }

    /// Nodes by name, or by a pronoun if the faults are about just these.
    fn again(&self, gist: &Gist, nodes: &[NodeId]) -> String {
        let affected = gist.faults.iter().map(subject_of);
        match affected.eq(nodes.iter().copied().map(Some)) {
            true if nodes.len() == 1 => self.gists().it.to_owned(),
            true => self.gists().they.to_owned(),
            false => self.names().nodes(nodes),
        }
    }

    /// What the fate of so many records depends on, as a clause.
    pub(super) fn depends_on(&self, risk: &Risk, records: &str) -> String {
        let (t, names) = (self.gists(), self.names());
        let template = match risk.depends_on {
            DependsOn::Election => t.depends_on_election,
            DependsOn::Operator => t.depends_on_operator,
            DependsOn::Delivery => t.depends_on_delivery,
        };
        fill(template, &[&names.any_of(&risk.holders), &names.any_of(&risk.lacking), records])
    }

    /// What it means that these of so many controllers are down, as a clause.
    pub(super) fn no_controller(&self, down: &[NodeId], of: usize) -> String {
        let t = self.gists();
        match down.len() {
            _ if of == 1 => t.no_controller.to_owned(),
            0 => t.no_active_controller.to_owned(),
            down => fill(t.no_majority, &[&(of - down).to_string(), &of.to_string()]),
        }
    }

    /// The effect of the faults; empty if the faults alone explain it.
    fn point(&self, gist: &Gist, subject: &Subject) -> String {
        use Point::*;
        let (t, records) = (self.gists(), &records(subject));
        let say = |template: &str, values: &[&dyn Say]| self.names().say(template, values);
        let about = |template, node: &NodeId, time: &Time| {
            say(template, &[&self.again(gist, &[*node]), time, records])
        };
        let nodes = |template, nodes: &[NodeId], more: &dyn Say| {
            say(template, &[&self.again(gist, nodes), more, &nodes.len().to_string()])
        };
        match &gist.point {
            Nothing => String::new(),
            Reason(reason) => self.reason(reason),
            OnlyHad { replicas, ended, unclean } => {
                self.only_had(gist, replicas, ended, *unclean, subject)
            }
            LedWithout { leader, time, unclean } => {
                about(if *unclean { t.led_unclean } else { t.led_without }, leader, time)
            }
            JoinedWithout { replica, time } => about(t.joined_without, replica, time),
            TruncatedFirst { replica, time } => about(t.truncated_first, replica, time),
            NotWaitedFor { leader, replica } => say(t.not_waited_for, &[leader, replica, records]),
            Deposed { leader, since } => about(t.deposed, leader, since),
            NeverWritten => say(t.never_written, &[records]),
            Unflushed => say(t.unflushed, &[records]),
            SentAgain { producer, idempotent } => {
                let template = if *idempotent { t.sent_again } else { t.sent_again_unnoticed };
                say(template, &[producer, records])
            }
            BelowPosition { position, end } => say(t.below_position, &[position, end]),
            TooFewInSync { isr, .. } if isr.is_empty() => t.none_in_sync.to_owned(),
            TooFewInSync { isr, minimum } => nodes(t.too_few, isr, minimum),
            NoLeader { since, until: None } => say(t.no_leader, &[&subject.partition, since]),
            NoLeader { since, until } => {
                say(t.no_leader_until, &[&subject.partition, since, until])
            }
            TooFewForAcks { acks, isr } => nodes(t.too_few_for_acks, isr, &acks.to_string()),
            DependsOn(risk) => self.depends_on(risk, records),
            NoController { down, of } => self.no_controller(down, *of),
            CutOff { client } => say(t.cut_off, &[client]),
            Unanswered { broker, timeout } if self.missing.contains(&"request.timeout.ms") => {
                nodes(t.waited_for_response, &[*broker], timeout)
            }
            Unanswered { broker, timeout } => nodes(t.unanswered, &[*broker], timeout),
            LeaderGone { replaced: None } => t.leader_gone.to_owned(),
            LeaderGone { replaced } => say(t.leader_gone_until, &[replaced]),
            WaitedFor { replicas } => say(t.waited_for, &[&self.again(gist, replicas)]),
            LeaderMoved { leader, time } => nodes(t.leader_moved, &[*leader], time),
            FirstEligible { leader } => nodes(t.first_eligible, &[*leader], &""),
            NobodyInSync { others } if others.is_empty() => t.nobody_in_sync.to_owned(),
            NobodyInSync { others } => nodes(t.only_out_of_sync, others, &""),
            FellBehind { replicas, lag } => nodes(t.fell_behind, replicas, lag),
            CaughtUp { replica, started } => {
                let template =
                    if started.is_some() { t.caught_up_since_start } else { t.caught_up };
                nodes(template, &[*replica], started)
            }
            TooFarBehind { replica, behind, allowed } => {
                say(t.too_far_behind, &[replica, behind, allowed])
            }
            LastKnownLeader { leader } => nodes(t.last_known_leader, &[*leader], &""),
            Silent { broker, last_contact, timeout } => {
                say(t.silent, &[broker, last_contact, timeout])
            }
            OldSession { broker } => nodes(t.old_session, &[*broker], &""),
            TruncatesToHighWatermark => t.truncates_to_high_watermark.to_owned(),
        }
    }
}

/// The node that is the subject of a fault's sentence, so that "it" can stand for that node.
fn subject_of(fault: &Fault) -> Option<NodeId> {
    match fault.kind {
        FaultKind::Crashed(node)
        | FaultKind::LostPower(node)
        | FaultKind::Stopped(node)
        | FaultKind::Restarted(node)
        | FaultKind::Paused(node) => Some(node),
        _ => None,
    }
}

/// How many records a subject is about, for the choice between "it" and "them".
fn records(subject: &Subject) -> String {
    let many = match &subject.what {
        What::Lost { count, .. } | What::Duplicated { count, .. } | What::AtRisk { count, .. } => {
            *count
        }
        What::Truncated { removed, .. } | What::PowerLost { removed, .. } => u64::from(*removed),
        _ => 0,
    };
    many.to_string()
}
