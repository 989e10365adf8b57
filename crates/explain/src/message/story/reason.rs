//! Line two: the reason that each row of the table has.

use highwater_protocol::NodeId;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::waits::WaitKind;
use highwater_words::count;

use super::StoryWriter;
use crate::message::waits::paragraph;
use crate::message::why::value;
use crate::why::{Because, Bug, Fault, Root, Row, Setting, Source, What};

impl StoryWriter<'_> {
    /// `None` if the evidence lacks what the sentence needs.
    pub(super) fn reason_of(&self, root: &Root) -> Option<String> {
        if let Some((obstacle, hold)) = root.wait.as_ref().filter(|_| root.bug.is_none()) {
            return self.of_obstacle(root, obstacle, hold);
        }
        let sentences = match root.row {
            _ if root.kind == Some(Kind::AtRisk) => self.at_risk(root)?,
            Row::UncleanElection => self.unclean(root)?,
            Row::KnownBug => vec![self.bug(root)?],
            Row::LostCopies | Row::NoSpare => self.lost_copies(root)?,
            Row::Deposed => vec![self.deposed(root)?],
            Row::WeakAcks => self.weak_acks(root)?,
            Row::SmallIsr => vec![self.small_isr(root)?],
            Row::NoIdempotence => vec![self.no_idempotence(root)?],
            Row::WrittenAnyway => vec![self.written_anyway(root)?],
            Row::TooLarge => {
                let stage = root.stage.as_ref()?;
                let owner = match self.names().is_broker(stage.node) {
                    true => self.reasons().the_leader.to_owned(),
                    false => self.names().writer(stage.node),
                };
                vec![self.reasons().too_large(&self.setting(&stage.setting?), &owner)]
            }
            Row::GaveUp => vec![self.gave_up(root)?],
            Row::Reset => self.reset(root)?,
            Row::MemberRemoved => self.member_removed(root)?,
            Row::Commits => self.commits(root)?,
            Row::NoRewind => vec![self.reasons().no_rewind.to_owned()],
            Row::TakenOver => vec![self.taken_over(root.evidence.subject.as_ref()?.what.client()?)],
            Row::TransactionTimeout => self.transaction_timeout(root)?,
            Row::LostMarker => vec![self.reasons().lost_marker.to_owned()],
            Row::Pace => self.pace(root)?,
            Row::Handover => vec![self.handover(root)?],
            Row::ReadUncommitted | Row::Unlisted => vec![self.unlisted(root)?],
            // Only a wait has these.
            Row::Disk
            | Row::Deleted
            | Row::Recovery
            | Row::Throttle
            | Row::Quorum
            | Row::Hurried
            | Row::TooFew
            | Row::Slow
            | Row::OldLeader
            | Row::NewSession
            | Row::BrokerSession
            | Row::Follower
            | Row::Rebalance
            | Row::OpenTransaction
            | Row::Unreachable => return None,
        };
        Some(paragraph(sentences))
    }

    /// Says for how many records a reason holds, if the others have another.
    pub(super) fn with_share(&self, root: &Root, text: String) -> String {
        let harm = self.why.harms().find(|harm| Some(harm.kind) == root.kind);
        let Some(harm) = harm.filter(|harm| harm.kind == Kind::Lost) else { return text };
        let same = self.diagnosis.of(root.kind).filter(|own| own.amount > 0 && own.row == root.row);
        let same = same.filter(|own| self.reason_of(own).as_ref() == Some(&text));
        match same.map(|own| own.amount).sum::<u64>() {
            share if share > 0 && share < harm.amount() => {
                self.reasons().share(&count(share), &text)
            }
            _ => text,
        }
    }

    /// The key of the setting that decided.
    pub(super) fn setting_of(&self, root: &Root) -> Option<&'static str> {
        let of_wait = root.wait.as_ref().and_then(|(obstacle, hold)| {
            let minimum = hold.wait.as_ref().filter(|wait| wait.kind == WaitKind::MinIsr);
            minimum.map(|_| "min.insync.replicas").or_else(|| obstacle.expired()?.0.setting())
        });
        let of_reason = root.reason.as_ref().and_then(|reason| reason.settings.first());
        let of_stage = root.stage.as_ref().and_then(|stage| stage.setting.as_ref());
        let own = match root.row {
            Row::NoIdempotence => Some("enable.idempotence"),
            Row::Pace => Some("process.time"),
            Row::Disk => Some("disk.size"),
            _ => None,
        };
        own.or(of_wait).or(of_reason.or(of_stage).map(|setting| setting.key))
    }

    /// `retention.ms (20 s)`
    pub(super) fn setting(&self, setting: &Setting) -> String {
        let key = match setting.source {
            Source::Client(node) => self.sentences.key(node, setting.key),
            _ => setting.key,
        };
        self.sentences.story().setting(key, &value(setting))
    }

    /// `broker 2 crashed`
    pub(super) fn fault(&self, fault: Fault) -> String {
        self.sentences.happened(&[fault], false)
    }

    /// A clause as a sentence.
    pub(super) fn closed(&self, clause: String) -> String {
        clause + self.sentences.full_stop()
    }

    fn bug(&self, root: &Root) -> Option<String> {
        use Because::*;
        let (t, node) = (self.reasons(), |node: &NodeId| self.names().node(*node));
        let replicas = match root.evidence.subject.as_ref().map(|subject| &subject.what) {
            Some(What::Diverged { replicas, .. }) => self.names().nodes(replicas),
            _ => String::new(),
        };
        let Some(bug) = root.bug else { return Some(t.diverged(&replicas)) };
        let issue = bug.issue();
        let who = &match root.because() {
            Some(
                CutAtHighWatermark { replica, .. }
                | BelowEpochStart { replica, .. }
                | NotCounted { replica, .. }
                | FencedJoins { replica, .. }
                | StaleProposal { replica, .. }
                | ProposalForgotten { replica, .. }
                | TooFarBehind { replica, .. }
                | OnlyTheEndCounts { replica }
                | OldMinimum { leader: replica },
            ) => node(replica),
            Some(RemovedInElr { .. } | NoElr) => node(&root.evidence.elected()?),
            _ => replicas,
        };
        Some(match bug {
            Bug::LagInRecords => {
                t.lag_in_records(who, &self.setting(root.reason.as_ref()?.settings.first()?), issue)
            }
            Bug::OnlyTheEndCounts => t.only_the_end(who, issue),
            Bug::NoLeaderEpochs if root.reason.is_some() => t.truncated_first(who, issue),
            Bug::NoLeaderEpochs => t.only_offsets(who, issue),
            Bug::OffsetWithoutEpoch => t.offset_without_epoch(who, issue),
            Bug::EarlyJoin => t.early_join(who, issue),
            Bug::LateEpochEntry => t.late_epoch_entry(who, issue),
            Bug::UnfencedFetch => t.unfenced_fetch(who, issue),
            Bug::ProposedNotCounted => t.proposed_not_counted(who, issue),
            Bug::FencedJoin => t.fenced_join(who, issue),
            Bug::StaleProposal => t.stale_proposal(who, issue),
            Bug::NewerBatches => t.newer_batches(who, issue),
            Bug::SharedProducerEpoch => t.shared_epoch(issue),
            Bug::NoEligibleReplicas => t.no_elr(who, issue),
            Bug::SkippedMarker => t.skipped_marker(self.names().partition(root.partition?), issue),
            Bug::ForgottenProposal => t.forgotten_proposal(who),
            Bug::OldMinimum => t.old_minimum(who),
            Bug::RemovedInElr => t.removed_in_elr(who),
        })
    }

    fn handover(&self, root: &Root) -> Option<String> {
        let (t, names) = (self.reasons(), self.names());
        let leader = match root.evidence.subject.as_ref()?.what {
            What::Elected { leader, .. } => Some(names.node(leader)),
            _ => None,
        };
        Some(match (root.because()?, leader) {
            (Because::Preferred { asked: true, .. }, Some(leader)) => t.asked_for(&leader),
            (Because::Preferred { .. }, Some(leader)) => {
                t.periodic_check(&leader, &self.setting(root.reason.as_ref()?.settings.first()?))
            }
            (Because::ReassignmentComplete { added }, _) if !added.is_empty() => {
                t.moved(&names.nodes(added))
            }
            (Because::ShutdownAsked { broker, .. }, _) => t.handed_over(&names.node(*broker)),
            (Because::LogDirLost { broker }, _) => t.dir_failed(&names.node(*broker)),
            _ => return self.unlisted(root),
        })
    }

    /// The reason's own sentence, or else the one that `why --all` has in short.
    fn unlisted(&self, root: &Root) -> Option<String> {
        if let Some(reason) = root.reason.as_ref().filter(|_| root.row != Row::Handover) {
            return self.event(reason).or_else(|| Some(self.sentences.reason(reason)));
        }
        let explanation = self.why.explain_from_history(root.evidence.subject.as_ref()?);
        let text = self.sentences.one_gist(&explanation.gist, &explanation.subject);
        Some(text).filter(|text| text != self.sentences.full_stop())
    }
}
