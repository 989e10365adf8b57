//! Reasons as sentences.

use super::{Sentences, value};
use crate::message::figures::{rough_duration, runs, short_instant};
use crate::message::join;
use crate::message::names::Say;
use crate::why::{Because, Eligibility, Fault, FaultKind, JoinRule, Reason, Unclean};
use highwater_protocol::{Acks, Micros, NodeId, Offset, Time};

impl Sentences {
    /// One reason, starting in lower case.
    #[expect(clippy::too_many_lines, reason = "a flat match over all reasons")]
    pub(super) fn because(&self, reason: &Reason) -> String {
        use Because::*;
        let t = self.texts();
        let say = |template: &str, values: &[&dyn Say]| self.names.say(template, values);
        let setting = &reason.settings.first().map(value).unwrap_or_default();
        let key = reason.settings.first().map_or("", |setting| setting.key);
        let found = &reason.time;
        // An old release behaves the same without having the setting.
        let by_setting = |with, without| if setting.is_empty() { without } else { with };
        match &reason.because {
            Fault(_) | SlowLink { .. } | SlowAnswers { .. } => self.together(&[reason]),
            SessionEnded { broker, last_contact, noticed, new_by } => {
                let checks = reason.settings.first().map_or(0, |setting| setting.number() / 8);
                let checks = &Micros(checks);
                let values: [&dyn Say; 5] = [broker, last_contact, setting, checks, noticed];
                match new_by {
                    None => say(t.session_ended, &values),
                    Some(controller) => {
                        say(t.new_session_ended, &[&[controller as &dyn Say], &values[..]].concat())
                    }
                }
            }
            FencedLeavesIsr { broker } => say(t.fenced_leaves_isr, &[broker]),
            NodeGone { broker } => say(t.node_gone, &[broker]),
            ShutdownAsked { broker, time } => say(t.shutdown_asked, &[broker, time]),
            UncleanRestart { broker } if self.features.eligible_leader_replicas => {
                say(t.unclean_restart, &[broker])
            }
            UncleanRestart { broker } => say(t.registered_again, &[broker]),
            SessionLives { broker, last_contact: at, .. } => {
                let template = if at.is_some() { t.session_lives } else { t.session_lives_unknown };
                say(template, &[broker, at, setting, &key])
            }
            Recovered(fault) => self.recovered(fault),
            NotCaughtUp { replica, leader, since, checks } => {
                let template = if since.is_some() { t.not_caught_up } else { t.never_caught_up };
                say(template, &[replica, leader, since, setting, checks, found])
            }
            OnlyTheEndCounts { replica } => say(t.only_the_end_counts, &[replica]),
            TooFarBehind { replica, leader, behind, checks } => {
                say(t.too_far_behind, &[replica, leader, behind, setting, checks, found])
            }
            Silent { replica, leader, checks } => {
                say(t.silent, &[replica, leader, setting, checks, found])
            }
            SessionExpired { broker, last_contact, noticed, agreed, tick } => {
                let agreed = &self.agreed_on(reason, *agreed);
                say(t.session_expired, &[broker, last_contact, setting, agreed, tick, noticed])
            }
            SessionClosed { broker } => say(t.session_closed, &[broker]),
            CameBack { broker, started, unfenced } => self.came_back(*broker, *started, *unfenced),
            CaughtUp { replica, leader, offset, high_watermark, epoch, start, asked } => {
                let template = match asked {
                    JoinRule::HighWatermark => t.caught_up_to_mark,
                    JoinRule::EpochStart => t.caught_up_to_start,
                    JoinRule::Active => t.caught_up,
                };
                say(template, &[replica, leader, offset, high_watermark, epoch, start])
            }
            BelowEpochStart { replica, epoch, start, offset } => {
                say(t.below_epoch_start, &[replica, epoch, start, offset])
            }
            FencedJoins { replica, since } => say(t.fenced_joins, &[replica, since]),
            StaleProposal { replica, leader, proposed, restarted } => {
                say(t.stale_proposal, &[replica, leader, proposed, restarted])
            }
            JoinedIsr { replica, time } => say(t.joined_isr, &[replica, time]),
            WasOut { replica, since } => say(t.was_out, &[replica, since]),
            Candidates { replicas, chosen, by_isr } => self.candidates(replicas, *chosen, *by_isr),
            LongestLog { ends, leader } => {
                say(t.longest_log, &[&self.offsets(t.log_of, ends), leader])
            }
            LastMemberStays { broker } => say(t.last_member_stays, &[broker]),
            EntersElr { replicas } => say(t.enters_elr, &[&self.names.nodes(replicas), setting]),
            LogDirLost { broker } => say(t.log_dir_lost, &[broker]),
            UncleanAllowed { by, leader } => {
                let template = match by {
                    Unclean::Setting => by_setting(t.unclean_setting, t.unclean_always),
                    Unclean::Administrator => t.unclean_administrator,
                    Unclean::LastKnownLeader => t.unclean_last_known,
                };
                say(template, &[leader])
            }
            WaitsFor { anybody: true, .. } => {
                by_setting(t.waits_for_anybody, t.waits_for_first).to_owned()
            }
            WaitsFor { replicas, .. } if replicas.is_empty() => {
                say(t.waits_for_nobody, &[&"", setting])
            }
            WaitsFor { replicas, .. } => say(t.waits_for, &[&self.names.any_of(replicas), setting]),
            Preferred { leader, asked: true } => say(t.preferred_asked, &[leader]),
            Preferred { leader, .. } => say(t.preferred_timer, &[leader, setting]),
            Asked => t.asked.to_owned(),
            ReassignmentComplete { added } => {
                say(t.reassignment_complete, &[&self.names.nodes(added)])
            }
            HeldBy { replicas } => say(t.held_by, &[&self.offsets(t.held_member, replicas)]),
            UnheardOf { replicas } => say(t.unheard_of, &[&self.names.nodes(replicas)]),
            FencedMember { replica, since } => say(t.fenced_member, &[replica, since, setting]),
            NotFetchedYet { replica, leader, epoch } => {
                say(t.not_fetched_yet, &[replica, leader, epoch])
            }
            OutsiderHolds { replica, leader, caught_up, offset } => {
                say(t.outsider_holds, &[replica, leader, caught_up, setting, offset])
            }
            LeaderStarting { leader } => say(t.leader_starting, &[leader]),
            BelowMinIsr { isr } => say(t.below_min_isr, &[isr, setting]),
            OthersWaited { leader } => say(t.others_waited, &[leader]),
            QueuedBehind { partition, leader } => say(t.queued_behind, &[partition, leader]),
            MovedOnWithIsr { isr, time } => say(t.moved_on_with_isr, &[isr, time]),
            IsrSince { isr, time } => say(t.isr_since, &[isr, time]),
            Unflushed { replica } => say(t.unflushed, &[replica, setting, &key]),
            Diverged { replica, leader, epoch, end, own_end } => {
                say(t.diverged, &[replica, leader, own_end, epoch, end])
            }
            CutAtHighWatermark { replica, leader, high_watermark, end } => {
                let had = end > high_watermark;
                let template =
                    if had { t.cut_at_high_watermark_had } else { t.cut_at_high_watermark };
                say(template, &[replica, leader, high_watermark, end])
            }
            AskedEpochEnd { replica, leader, to, own_epochs } => {
                let template = if *own_epochs { t.asked_epoch_end_both } else { t.asked_epoch_end };
                say(template, &[replica, leader, to])
            }
            BeyondLeadersEnd { replica, leader, own_end, end } => {
                say(t.beyond_leaders_end, &[replica, leader, own_end, end])
            }
            HeardLate { replica, epoch, since } => say(t.heard_late, &[replica, epoch, since]),
            HadOnce { leader, time, to } => say(t.had_once, &[leader, time, to]),
            WroteAlone { replica, epoch, from, leader } => {
                say(t.wrote_alone, &[replica, epoch, from, leader])
            }
            ElectedWithout { leader, time, epoch, end } => {
                say(t.elected_without, &[leader, time, end, epoch])
            }
            NoElr => say(by_setting(t.no_elr, t.only_isr_members), &[setting]),
            RefusedBecause { error } => say(t.refused_because, &[error]),
            IsrTooSmall { leader, isr } => say(t.isr_too_small, &[leader, isr, setting]),
            NoLeader { since, until: None } => say(t.no_leader, &[since]),
            NoLeader { since, until } => say(t.no_leader_until, &[since, until]),
            LeaderGone { leader, replaced: at } => {
                let template = if at.is_some() { t.leader_gone_until } else { t.leader_gone };
                say(template, &[leader, at])
            }
            NotLeading { broker } => say(t.not_leading, &[broker]),
            LeaderMoved { leader: Some(leader), time } => say(t.leader_moved, &[leader, time]),
            LeaderMoved { leader: None, time } => say(t.leader_moved, &[&t.nobody, time]),
            ConnectionLost { broker } => say(t.connection_lost, &[broker]),
            Unanswered { broker } => {
                say(by_setting(t.unanswered, t.unanswered_in_time), &[broker, setting])
            }
            NotCommittedInTime { leader, base } => say(t.not_committed_in_time, &[leader, base]),
            SequenceGap { leader } => say(t.sequence_gap, &[leader]),
            DeliveryTimeout { producer } => {
                say(by_setting(t.delivery_timeout, t.expired), &[producer, setting])
            }
            NoRetry { producer, error } => {
                let template = if setting.is_empty() { t.no_retry } else { t.no_retry_setting };
                say(template, &[producer, error])
            }
            HighWatermarkStood { at, from } => say(t.high_watermark_stood, &[at, from]),
            CutBelowPosition { position, end } => say(t.cut_below_position, &[position, end]),
            OutOfRange { position: None } => t.out_of_range.to_owned(),
            OutOfRange { position } => say(t.out_of_range_at, &[position]),
            GoesOnAt { to, parted } => {
                let template = if *parted { t.goes_on_where_parted } else { t.goes_on_at };
                say(template, &[to, setting])
            }
            NoResetPolicy => t.no_reset_policy.to_owned(),
            AppendedBy { leader, epoch, offsets: (first, last), time, until } => {
                let run = (first.unsigned_abs(), (last - first + 1).unsigned_abs());
                let at = &self.when(*time, *until);
                say(t.appended_by, &[leader, epoch, &runs(&[run], 1), at, &run.1])
            }
            AcknowledgedBy { acks, time, until, isr } => {
                let template = match *acks {
                    Acks::None => t.nobody_asked,
                    Acks::Leader => t.acknowledged_by_leader,
                    _ => t.acknowledged_by,
                };
                say(template, &[&acks.to_string(), &self.when(*time, *until), isr])
            }
            Deposed { leader, since } => say(t.deposed, &[leader, since]),
            SmallIsrIsEnough { isr } => {
                say(by_setting(t.small_isr_is_enough, t.any_isr_is_enough), &[isr, setting])
            }
            NotCounted { replica, leader, since } => say(t.not_counted, &[replica, leader, since]),
            ProposalForgotten { replica, leader, since, partition_epoch } => {
                let epoch = partition_epoch.to_string();
                say(t.proposal_forgotten, &[replica, leader, since, &epoch])
            }
            HadBy { time, replicas, missing } => {
                let template = if missing.is_empty() { t.had_by_all } else { t.had_by };
                say(template, &[time, &self.names.nodes(replicas), &self.names.nodes(missing)])
            }
            CutAt { replica, time, to } => say(t.cut_at, &[replica, time, to]),
            StillAt { replica } => say(t.still_at, &[replica]),
            NotAppendedYet { records } => say(t.not_appended_yet, &[records]),
            NeverAppended { producer } => say(t.never_appended, &[producer]),
            AppendedTwice { times } => {
                let once =
                    |(time, offset): &(Time, Offset)| say(t.appended_once_more, &[time, offset]);
                let all: Vec<String> = times.iter().map(once).collect();
                say(t.appended_twice, &[&all.join(t.list)])
            }
            Waited { before, after } => {
                say(t.waited, &[&rough_duration(*before), &rough_duration(*after)])
            }
            TriedAgain { producer, error, batches } => {
                say(t.tried_again, &[producer, batches, error])
            }
            NotIdempotent { producer } => {
                say(by_setting(t.not_idempotent, t.no_idempotence), &[producer])
            }
            NewerInZooKeeper { leader } => say(t.newer_in_zookeeper, &[leader]),
            ElectionFollows { isr } => say(t.election_follows, &[isr]),
            TooFewForAcks { acks, isr } => say(t.too_few_for_acks, &[&acks.to_string(), isr]),
            SendBlocked { producer } => {
                say(by_setting(t.send_blocked, t.expired), &[producer, setting])
            }
            DependsOn(risk) => self.depends_on(risk, "") + t.full_stop,
            NoController { down, of, .. } => self.no_controller(down, *of) + t.full_stop,
            AheadOfLeader { replica, leader } => say(t.ahead_of_leader, &[replica, leader]),
            NeedsLogDir { broker } => say(t.needs_log_dir, &[broker]),
            DifferenceUnnoticed { by_epochs: false } => t.difference_unnoticed.to_owned(),
            DifferenceUnnoticed { .. } => t.difference_unnoticed_by_epochs.to_owned(),
            Unread { position, high_watermark } => say(t.unread, &[position, high_watermark]),
            PositionKept { position } => say(t.position_kept, &[position]),
        }
    }

    /// Where logs end, each in the words of `template`.
    fn offsets(&self, template: &str, ends: &[(NodeId, Offset)]) -> String {
        let each = ends.iter().map(|(node, end)| self.names.say(template, &[node, end]));
        each.collect::<Vec<String>>().join(self.texts().semicolon)
    }

    fn recovered(&self, fault: &Fault) -> String {
        let t = self.texts();
        let template = match fault.kind {
            FaultKind::Cut(link) | FaultKind::Slowed(link, _) => {
                return self.names.say(t.recovered, &[&self.names.link(link), &fault.until]);
            }
            FaultKind::Paused(_) => t.recovered_node,
            FaultKind::SlowDisk(..) => t.recovered_disk,
            FaultKind::SlowBroker(..) => t.recovered_pace,
            _ => t.recovered_process,
        };
        self.names.say(template, &[&fault.kind.node(), &fault.until])
    }

    /// The session timeout that ZooKeeper granted; empty if it is the configured one.
    fn agreed_on(&self, reason: &Reason, agreed: Micros) -> String {
        let asked = reason.settings.first().map(|setting| Micros(setting.number()));
        match asked == Some(agreed) {
            true => String::new(),
            false => self.names.say(self.texts().session_agreed, &[&agreed]),
        }
    }

    fn came_back(&self, broker: NodeId, started: Option<Time>, unfenced: Option<Time>) -> String {
        let t = self.texts();
        let (back, again) = match self.names.zookeeper() {
            true => (t.came_back_zookeeper, t.session_again),
            false => (t.came_back, t.unfenced_again),
        };
        match started {
            Some(started) => self.names.say(back, &[&broker, &started, &unfenced]),
            None => self.names.say(again, &[&broker, &unfenced]),
        }
    }

    /// The eligible replicas and the one elected.
    fn candidates(
        &self,
        replicas: &[(NodeId, Eligibility)],
        chosen: Option<NodeId>,
        by_isr: bool,
    ) -> String {
        let t = self.texts();
        let each: Vec<String> =
            replicas.iter().map(|(node, at)| self.eligibility(*node, *at)).collect();
        let template = if by_isr { t.candidates_by_isr } else { t.candidates };
        let all = self.names.say(template, &[&each.join(t.semicolon)]);
        let first = replicas
            .iter()
            .find(|(_, at)| matches!(at, Eligibility::Valid | Eligibility::ValidByElr));
        match chosen {
            // An election by another rule than the order has its own sentence.
            Some(leader) if first.is_none_or(|(node, _)| *node != leader) => all,
            Some(leader) => join(&all, &self.names.say(t.chosen, &[&leader])),
            None => join(&all, t.chosen_nobody),
        }
    }

    fn when(&self, time: Time, until: Time) -> String {
        let t = self.texts();
        match short_instant(time) == short_instant(until) {
            true => self.names.say(t.at, &[&time]),
            false => self.names.say(t.from_to, &[&time, &until]),
        }
    }

    fn eligibility(&self, node: NodeId, eligibility: Eligibility) -> String {
        let t = self.texts();
        let template = match eligibility {
            Eligibility::Valid => t.st_valid,
            Eligibility::ValidByElr => t.st_valid_elr,
            Eligibility::OutOfSync => t.st_out_of_sync,
            Eligibility::Fenced if self.names.zookeeper() => t.st_gone,
            Eligibility::Fenced => t.st_fenced,
            Eligibility::ShuttingDown => t.st_shutting_down,
            Eligibility::RestartedUncleanly => t.st_restarted,
            Eligibility::LogDirFailed => t.st_log_dir,
        };
        self.names.say(template, &[&node])
    }
}
