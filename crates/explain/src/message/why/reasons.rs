//! Reasons as sentences.

use super::{Sentences, value};
use crate::figures::{runs, short_instant};
use crate::message::{Texts, join};
use crate::names::Say;
use crate::why::{Because, Eligibility, Fault, FaultKind, JoinRule, Reason, Unclean};
use highwater_protocol::{Acks, ErrorCode, Micros, NodeId, Offset, Time};
use highwater_sim::ledger::DependsOn as Fate;

impl Sentences {
    /// One reason, starting in lower case.
    #[expect(clippy::too_many_lines, reason = "a flat match over all reasons")]
    pub(in crate::message) fn because(&self, reason: &Reason) -> String {
        use Because::*;
        let t = self.texts();
        let say = |value: &dyn Say| value.say(&self.names);
        let setting = &reason.settings.first().map(value).unwrap_or_default();
        let key = reason.settings.first().map_or("", |setting| setting.key);
        let found = &reason.time;
        // An old release behaves the same without having the setting.
        let has_setting = !setting.is_empty();
        match &reason.because {
            Fault(_) | SlowLink { .. } => self.together(&[reason]),
            SlowAnswers { leader } => t.slow_answers(&say(leader), setting) + t.full_stop,
            SessionEnded { broker, last_contact, noticed, new_by } => {
                let checks = reason.settings.first().map_or(0, |setting| setting.number() / 8);
                let (broker, heard) = (&say(broker), &say(last_contact));
                let (checks, noticed) = (&say(&Micros(checks)), &say(noticed));
                let at_once = !self.features.sessions_checked_periodically;
                match new_by {
                    None if at_once => t.session_ended_at_once(broker, heard, setting, noticed),
                    Some(by) if at_once => {
                        t.new_session_ended_at_once(&say(by), broker, heard, setting, noticed)
                    }
                    None => t.session_ended(broker, heard, setting, checks, noticed),
                    Some(by) => {
                        t.new_session_ended(&say(by), broker, heard, setting, checks, noticed)
                    }
                }
            }
            FencedLeavesIsr { broker } => t.fenced_leaves_isr(&say(broker)),
            NodeGone { broker } => t.node_gone(&say(broker)),
            ShutdownAsked { broker, time } => t.shutdown_asked(&say(broker), &say(time)),
            UncleanRestart { broker } if self.features.eligible_leader_replicas => {
                t.unclean_restart(&say(broker))
            }
            UncleanRestart { broker } => t.registered_again(&say(broker)),
            SessionLives { broker, last_contact: at, .. } => {
                let text =
                    if at.is_some() { Texts::session_lives } else { Texts::session_lives_unknown };
                text(t, &say(broker), &say(at), setting, key)
            }
            Recovered(fault) => self.recovered(fault),
            NotCaughtUp { replica, leader, since, checks } => {
                let text =
                    if since.is_some() { Texts::not_caught_up } else { Texts::never_caught_up };
                text(
                    t,
                    &say(replica),
                    &say(leader),
                    &say(since),
                    setting,
                    &say(checks),
                    &say(found),
                )
            }
            OnlyTheEndCounts { replica } => t.only_the_end_counts(&say(replica)),
            TooFarBehind { replica, leader, behind, checks } => t.too_far_behind(
                &say(replica),
                &say(leader),
                &say(behind),
                setting,
                &say(checks),
                &say(found),
            ),
            Silent { replica, leader, checks } => {
                t.silent(&say(replica), &say(leader), setting, &say(checks), &say(found))
            }
            SessionExpired { broker, last_contact, noticed, agreed, tick } => {
                let agreed = &self.agreed_on(reason, *agreed);
                t.session_expired(
                    &say(broker),
                    &say(last_contact),
                    setting,
                    agreed,
                    &say(tick),
                    &say(noticed),
                )
            }
            SessionClosed { broker } => t.session_closed(&say(broker)),
            CameBack { broker, started, unfenced } => self.came_back(*broker, *started, *unfenced),
            CaughtUp { replica, leader, offset, high_watermark, epoch, start, asked } => {
                let text = match asked {
                    JoinRule::HighWatermark => Texts::caught_up_to_mark,
                    JoinRule::EpochStart => Texts::caught_up_to_start,
                    JoinRule::Active => Texts::caught_up,
                };
                text(
                    t,
                    &say(replica),
                    &say(leader),
                    &say(offset),
                    &say(high_watermark),
                    &say(epoch),
                    &say(start),
                )
            }
            BelowEpochStart { replica, epoch, start, offset } => {
                t.below_epoch_start(&say(replica), &say(epoch), &say(start), &say(offset))
            }
            FencedJoins { replica, since } => t.fenced_joins(&say(replica), &say(since)),
            StaleProposal { replica, leader, proposed, restarted } => {
                t.stale_proposal(&say(replica), &say(leader), &say(proposed), &say(restarted))
            }
            JoinedIsr { replica, time } => t.joined_isr(&say(replica), &say(time)),
            WasOut { replica, since } => t.was_out(&say(replica), &say(since)),
            Candidates { replicas, chosen, by_isr } => self.candidates(replicas, *chosen, *by_isr),
            LongestLog { ends, leader } => {
                t.longest_log(&self.offsets(Texts::log_of, ends), &say(leader))
            }
            LastMemberStays { broker } => t.last_member_stays(&say(broker)),
            EntersElr { replicas } => t.enters_elr(&self.names.nodes(replicas), setting),
            LogDirLost { broker } => t.log_dir_lost(&say(broker)),
            UncleanAllowed { by, leader } => match by {
                Unclean::Setting if has_setting => t.unclean_setting(&say(leader)),
                Unclean::Setting => t.unclean_always(&say(leader)),
                Unclean::Administrator => t.unclean_administrator(&say(leader)),
                Unclean::LastKnownLeader => t.unclean_last_known(&say(leader)),
            },
            WaitsFor { anybody: true, .. } if has_setting => t.waits_for_anybody.to_owned(),
            WaitsFor { anybody: true, .. } => t.waits_for_first.to_owned(),
            WaitsFor { replicas, .. } if replicas.is_empty() => t.waits_for_nobody("", setting),
            WaitsFor { replicas, .. } => t.waits_for(&self.names.any_of(replicas), setting),
            Preferred { leader, asked: true } => t.preferred_asked(&say(leader)),
            Preferred { leader, .. } if !self.features.kraft => {
                t.preferred_zookeeper(&say(leader), setting)
            }
            Preferred { leader, .. } => t.preferred_timer(&say(leader), setting),
            Asked => t.asked.to_owned(),
            MoveAsked { partition, replicas } => {
                t.move_asked(&say(found), &say(partition), &say(replicas))
            }
            ReplicaDeleted { replica } => t.log_deleted(&say(replica), &say(found)),
            RemovedInElr { replicas } => t.removed_in_elr(&self.names.nodes(replicas)),
            MinimumRaised => t.minimum_raised(setting, &say(found)),
            ElrCleared => t.elr_cleared.to_owned(),
            OldMinimum { leader } => t.old_minimum(&say(leader)),
            ReassignmentComplete { added } => t.reassignment_complete(&self.names.nodes(added)),
            IsrSince { isr, time } => t.isr_since(&say(isr), &say(time)),
            Unflushed { replica } => t.unflushed(&say(replica), setting, key),
            Diverged { replica, leader, epoch, end, own_end } => {
                t.diverged(&say(replica), &say(leader), &say(own_end), &say(epoch), &say(end))
            }
            CutAtHighWatermark { replica, leader, high_watermark, end } => {
                let had = end > high_watermark;
                let text = if had {
                    Texts::cut_at_high_watermark_had
                } else {
                    Texts::cut_at_high_watermark
                };
                text(t, &say(replica), &say(leader), &say(high_watermark), &say(end))
            }
            AskedEpochEnd { replica, leader, to, own_epochs } => {
                let text =
                    if *own_epochs { Texts::asked_epoch_end_both } else { Texts::asked_epoch_end };
                text(t, &say(replica), &say(leader), &say(to))
            }
            BeyondLeadersEnd { replica, leader, own_end, end } => {
                t.beyond_leaders_end(&say(replica), &say(leader), &say(own_end), &say(end))
            }
            HeardLate { replica, epoch, since } => {
                t.heard_late(&say(replica), &say(epoch), &say(since))
            }
            HadOnce { leader, time, to } => t.had_once(&say(leader), &say(time), &say(to)),
            WroteAlone { replica, epoch, from, leader } => {
                t.wrote_alone(&say(replica), &say(epoch), &say(from), &say(leader))
            }
            ElectedWithout { leader, epoch, end, .. } => {
                t.elected_without(&say(leader), &say(end), &say(epoch))
            }
            NoElr if has_setting => t.no_elr(setting),
            NoElr => t.only_isr_members.to_owned(),
            RefusedBecause { error: ErrorCode::NewLeaderElected } => {
                t.accepted_with_new_leader.to_owned()
            }
            RefusedBecause { error } => t.refused_because(&say(error)),
            NoLeader { since, until: None } => t.no_leader(&say(since)),
            NoLeader { since, until } => t.no_leader_until(&say(since), &say(until)),
            LeaderMoved { leader: Some(leader), time } => t.leader_moved(&say(leader), &say(time)),
            LeaderMoved { leader: None, time } => t.leader_moved(t.nobody, &say(time)),
            DeliveryTimeout { producer } if key == "delivery.timeout.ms" => {
                t.delivery_timeout(&say(producer), setting)
            }
            DeliveryTimeout { producer } => t.expired(&say(producer), setting),
            NoRetry { producer, error } if has_setting => {
                t.no_retry_setting(&say(producer), &say(error))
            }
            NoRetry { producer, error } => t.no_retry(&say(producer), &say(error)),
            CutBelowPosition { position, end } => t.cut_below_position(&say(position), &say(end)),
            OutOfRange { position: None } => t.out_of_range.to_owned(),
            OutOfRange { position } => t.out_of_range_at(&say(position)),
            GoesOnAt { to, parted: false } if !has_setting => t.goes_on_at_start(&say(to)),
            GoesOnAt { to, parted } => {
                let text = if *parted { Texts::goes_on_where_parted } else { Texts::goes_on_at };
                text(t, &say(to), setting)
            }
            NoResetPolicy => t.no_reset_policy.to_owned(),
            AppendedBy { leader, epoch, offsets: (first, last), time, until } => {
                let run = (first.unsigned_abs(), (last - first + 1).unsigned_abs());
                let at = &self.when(*time, *until);
                t.appended_by(&say(leader), &say(epoch), &runs(&[run], 1), at, &say(&run.1))
            }
            AcknowledgedBy { acks, time, until, isr } => {
                let text = match *acks {
                    Acks::None => Texts::nobody_asked,
                    Acks::Leader => Texts::acknowledged_by_leader,
                    _ => Texts::acknowledged_by,
                };
                text(t, &acks.to_string(), &self.when(*time, *until), &say(isr))
            }
            Deposed { leader, since } => t.deposed(&say(leader), &say(since)),
            SmallIsrIsEnough { isr } if has_setting => t.small_isr_is_enough(&say(isr), setting),
            SmallIsrIsEnough { isr } => t.any_isr_is_enough(&say(isr), setting),
            NotCounted { replica, leader, since } => {
                t.not_counted(&say(replica), &say(leader), &say(since))
            }
            ProposalForgotten { replica, leader, since, partition_epoch } => {
                let epoch = partition_epoch.to_string();
                t.proposal_forgotten(&say(replica), &say(leader), &say(since), &epoch)
            }
            HadBy { time, replicas, missing } if missing.is_empty() => {
                t.had_by_all(&say(time), &self.names.nodes(replicas))
            }
            HadBy { time, replicas, missing } => {
                t.had_by(&say(time), &self.names.nodes(replicas), &self.names.nodes(missing))
            }
            CutAt { replica, time, to } => t.cut_at(&say(replica), &say(time), &say(to)),
            DivergedCopy { replica } => t.diverged_copy(&say(replica)),
            StillAt { replica } => t.still_at(&say(replica)),
            NeverAppended { producer } => t.never_appended(&say(producer)),
            AppendedTwice { times } => {
                let once = |(time, offset): &(Time, Offset)| {
                    t.appended_once_more(&say(time), &say(offset))
                };
                let all: Vec<String> = times.iter().map(once).collect();
                t.appended_twice(&all.join(t.list))
            }
            NotIdempotent { producer } if has_setting => t.not_idempotent(&say(producer)),
            NotIdempotent { producer } => t.no_idempotence(&say(producer)),
            NewerInZooKeeper { leader } => t.newer_in_zookeeper(&say(leader)),
            ElectionFollows { isr } => t.election_follows(&say(isr)),
            SendBlocked { producer } if has_setting => t.send_blocked(&say(producer), setting),
            SendBlocked { producer } => t.expired(&say(producer), setting),
            DependsOn(risk) => {
                let text = match risk.depends_on {
                    Fate::Election => Texts::depends_on_election,
                    Fate::Operator => Texts::depends_on_operator,
                    Fate::Delivery => return t.depends_on_delivery.to_owned(),
                };
                text(t, &self.names.any_of(&risk.holders), &self.names.any_of(&risk.lacking))
            }
            NoController { .. } => t.nothing_could_change.to_owned(),
            AheadOfLeader { replica, leader } => t.ahead_of_leader(&say(replica), &say(leader)),
            DiskFull { broker, by_logs: true } => t.disk_used_up(&say(broker)),
            DiskFull { broker, by_logs: false } => t.disk_full(&say(broker)),
            LogsRecovered { broker, bytes } => {
                t.logs_recovered(&say(broker), &highwater_words::bytes(*bytes))
            }
            Throttled { replica, rate } => {
                t.throttled(&say(replica), &highwater_words::bytes(*rate))
            }
            NeedsLogDir { broker } => t.needs_log_dir(&say(broker)),
            DifferenceUnnoticed { by_epochs: false } => t.difference_unnoticed.to_owned(),
            DifferenceUnnoticed { .. } => t.difference_unnoticed_by_epochs.to_owned(),
            PositionKept { position } => t.position_kept(&say(position)),
            Expired { start } => t.retention(&say(start), key, setting),
            BehindLogStart { replica, leader, own_end, start } => {
                t.behind_log_start(&say(replica), &say(leader), &say(own_end), &say(start))
            }
            StartedAnew { consumer, to } => t.started_anew(&say(consumer), &say(to)),
            DiedWithProducer { producer } => t.died_with_producer(&say(producer)),
            Phase(told) => self.dated((told.phase.from, told.phase.to), &self.phase(told)),
            Group(because) => self.in_group(*because, reason),
            Transaction(because) => self.in_transaction(*because, reason),
        }
    }

    /// Where logs end, each in the words of `text`.
    fn offsets(&self, text: fn(&Texts, &str, &str) -> String, ends: &[(NodeId, Offset)]) -> String {
        let (t, names) = (self.texts(), &self.names);
        let each = ends.iter().map(|(node, end)| text(t, &node.say(names), &end.say(names)));
        each.collect::<Vec<String>>().join(t.semicolon)
    }

    fn recovered(&self, fault: &Fault) -> String {
        let t = self.texts();
        let text = match fault.kind {
            FaultKind::Cut(link) | FaultKind::Slowed(link, _) => {
                return t.recovered(&self.names.link(link), &fault.until.say(&self.names));
            }
            FaultKind::Paused(_) => Texts::recovered_node,
            FaultKind::SlowDisk(..) => Texts::recovered_disk,
            FaultKind::SlowBroker(..) | FaultKind::SlowConsumer(..) => Texts::recovered_pace,
            _ => Texts::recovered_process,
        };
        text(t, &fault.kind.node().say(&self.names), &fault.until.say(&self.names))
    }

    /// The session timeout that ZooKeeper granted; empty if it is the configured one.
    fn agreed_on(&self, reason: &Reason, agreed: Micros) -> String {
        let asked = reason.settings.first().map(|setting| Micros(setting.number()));
        match asked == Some(agreed) {
            true => String::new(),
            false => self.texts().session_agreed(&agreed.say(&self.names)),
        }
    }

    fn came_back(&self, broker: NodeId, started: Option<Time>, unfenced: Option<Time>) -> String {
        let t = self.texts();
        let (broker, time) = (&broker.say(&self.names), &unfenced.say(&self.names));
        match (started.map(|started| started.say(&self.names)), self.names.zookeeper()) {
            (Some(started), true) => t.came_back_zookeeper(broker, &started, time),
            (Some(started), false) => t.came_back(broker, &started, time),
            (None, true) => t.session_again(broker, time),
            (None, false) => t.unfenced_again(broker, time),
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
        let each = each.join(t.semicolon);
        let all = if by_isr { t.candidates_by_isr(&each) } else { t.candidates(&each) };
        let first = replicas
            .iter()
            .find(|(_, at)| matches!(at, Eligibility::Valid | Eligibility::ValidByElr));
        match chosen {
            // An election by another rule than the order has its own sentence.
            Some(leader) if first.is_none_or(|(node, _)| *node != leader) => all,
            Some(leader) => join(&all, &t.chosen(&leader.say(&self.names))),
            None => join(&all, t.chosen_nobody),
        }
    }

    fn when(&self, time: Time, until: Time) -> String {
        let t = self.texts();
        match short_instant(time) == short_instant(until) {
            true => t.at(&time.say(&self.names)),
            false => t.from_to(&time.say(&self.names), &until.say(&self.names)),
        }
    }

    fn eligibility(&self, node: NodeId, eligibility: Eligibility) -> String {
        let t = self.texts();
        let text = match eligibility {
            Eligibility::Valid => Texts::st_valid,
            Eligibility::ValidByElr => Texts::st_valid_elr,
            Eligibility::OutOfSync => Texts::st_out_of_sync,
            Eligibility::Fenced if self.names.zookeeper() => Texts::st_gone,
            Eligibility::Fenced => Texts::st_fenced,
            Eligibility::ShuttingDown => Texts::st_shutting_down,
            Eligibility::RestartedUncleanly => Texts::st_restarted,
            Eligibility::LogDirFailed => Texts::st_log_dir,
        };
        text(t, &node.say(&self.names))
    }
}
