//! The reasons for harm to records, to groups and to transactions.

use highwater_protocol::group::GroupId;
use highwater_protocol::{Acks, NodeId, order};
use highwater_sim::ledger::DELAY;
use highwater_sim::ledger::harms::Kind;
use highwater_words::count;

use super::StoryWriter;
use crate::counterfactual::pace::Pace;
use crate::message::figures::{list, rough_duration};
use crate::message::why::value;
use crate::why::{Because, FaultKind, InGroup, InTransaction, Root, Source, StageKind, Unclean};
use crate::why::{Reason, What, each_once};

impl StoryWriter<'_> {
    /// For the choice between "it" and "them".
    fn records(&self, root: &Root) -> String {
        let harm = self.why.harms().find(|harm| Some(harm.kind) == root.kind);
        count(harm.map_or(0, |harm| harm.amount()))
    }

    fn producers_with(&self, kind: Option<Kind>) -> Vec<usize> {
        let parts = self.why.harms().filter(|it| Some(it.kind) == kind).flat_map(|it| &it.parts);
        order::distinct(parts.map(|part| usize::from(part.of)))
    }

    /// `acks=1 and acks=0`, and how many those are.
    fn acks(&self, root: &Root) -> (String, String) {
        let specs = &self.why.run().schedule().producers;
        let all = self.producers_with(root.kind).into_iter().map(|it| specs[it].config.acks);
        let weak = each_once(all.filter(|acks| *acks != Acks::All));
        let words = weak.iter().map(|acks| format!("acks={acks}")).collect();
        (self.names().list(words), count(weak.len()))
    }

    pub(super) fn at_risk(&self, root: &Root) -> Option<Vec<String>> {
        let risk =
            root.evidence.reasons.iter().find(|it| matches!(it.because, Because::DependsOn(_)));
        let (acks, many) = self.acks(root);
        let weak = (!acks.is_empty()).then(|| self.closed(self.reasons().no_wait(&acks, &many)));
        Some([self.sentences.reason(risk?)].into_iter().chain(weak).collect())
    }

    pub(super) fn unclean(&self, root: &Root) -> Option<Vec<String>> {
        let (t, names, evidence) = (self.reasons(), self.names(), &root.evidence);
        let &Because::UncleanAllowed { by, leader } = root.because()? else { return None };
        let internal = evidence.find(|because| match because {
            Because::Group(InGroup::CommitsLost { offsets, .. }) => Some((*offsets, t.the_commits)),
            Because::Transaction(InTransaction::StateLost { state, .. }) => {
                Some((*state, t.the_state))
            }
            _ => None,
        });
        let (id, what) = match (internal, root.kind?) {
            (Some((id, what)), _) => (id, what.to_owned()),
            (_, Kind::Hanging | Kind::Exposed) => (root.partition?, t.the_marker.to_owned()),
            (_, Kind::Lost) if evidence.stages.is_empty() => {
                (root.partition?, t.the_marker.to_owned())
            }
            (_, Kind::Lost) => (root.partition?, t.them(&self.records(root))),
            _ => (root.partition?, t.what_was_read.to_owned()),
        };
        let topic = names.topic(self.why.run().history().partition(id)?.topic);
        let (leader, setting) = (names.node(leader), root.reason.as_ref()?.settings.first());
        let first = match by {
            Unclean::Administrator => t.unclean_by_hand(&leader, &what),
            _ if setting.is_some_and(|own| own.source == Source::Default) => {
                t.unclean_by_default(&leader, &what)
            }
            _ => t.unclean(topic, &leader, &what),
        };
        let longer = evidence.passed_over.map(|node| t.longer_log(&names.node(node)));
        let is_bare = |own: &Reason| {
            matches!(own.because, Because::Group(InGroup::CommitWithoutEpoch { .. }))
        };
        let bare = evidence.reasons.iter().any(is_bare).then(|| t.no_epoch.to_owned());
        Some([first].into_iter().chain(bare.or(longer)).collect())
    }

    pub(super) fn lost_copies(&self, root: &Root) -> Option<Vec<String>> {
        let (t, evidence, records) = (self.reasons(), &root.evidence, &self.records(root));
        let stage = root.stage.as_ref().filter(|stage| stage.is_removal())?;
        let won = evidence.stage(StageKind::Lacked);
        let same = evidence
            .stages
            .iter()
            .filter(|own| own.kind == stage.kind && won.is_none_or(|won| own.when.0 <= won.when.0));
        let nodes = order::distinct(same.map(|own| own.node));
        let (who, many) = (&self.names().nodes(&nodes), &count(nodes.len()));
        let first = match stage.kind {
            StageKind::Unflushed => t.unflushed(who, &t.them(records)),
            _ => t.disk_lost(who, &t.them(records), many),
        };
        let had_others =
            evidence.stages.iter().any(|own| own.is_removal() && !nodes.contains(&own.node));
        let second = match won {
            _ if evidence.stage(StageKind::AckedByOnlyReplica).is_some() => {
                Some(t.only_replica.to_owned())
            }
            Some(won) if had_others => Some(t.then_elected(&self.names().node(won.node))),
            _ => evidence.stage(StageKind::AckedByFewer).map(|own| t.isr_was(&list(&own.others))),
        };
        Some([first].into_iter().chain(second).collect())
    }

    pub(super) fn deposed(&self, root: &Root) -> Option<String> {
        let stage = root.stage.as_ref()?;
        let acks = format!("acks={}", value(&stage.setting?));
        Some(self.reasons().deposed(&self.names().node(stage.node), &acks))
    }

    pub(super) fn weak_acks(&self, root: &Root) -> Option<Vec<String>> {
        let (t, names, evidence) = (self.reasons(), self.names(), &root.evidence);
        let them = &t.them(&self.records(root));
        if root.stage.as_ref()?.kind == StageKind::NeverWritten {
            let fault = evidence.fault(|_| true).map(|fault| self.fault(fault));
            return Some(vec![fault.map_or(t.never_sent.to_owned(), |it| t.never_arrived(&it))]);
        }
        let (acks, many) = self.acks(root);
        let rule = &t.no_wait(&acks, &many);
        let had = evidence.find(|because| match because {
            Because::HadBy { replicas, .. } => Some(replicas),
            _ => None,
        });
        let (Some(holders), Some(leader)) = (had, evidence.elected()) else {
            return Some(vec![self.closed(rule.clone())]);
        };
        let (only, leader) = (&names.nodes(holders), &names.node(leader));
        let has = |kind: fn(NodeId) -> FaultKind| {
            evidence.fault(|own| holders.iter().all(|node| own == kind(*node))).is_some()
        };
        let is_preferred = self.why.turns(&[root.partition?]).iter().any(|turn| {
            turn.faults.is_empty()
                && evidence.stage(StageKind::Lacked).is_some_and(|it| it.when.0 == turn.time)
        }) && evidence
            .reasons
            .iter()
            .any(|own| matches!(own.because, Because::Preferred { .. }));
        Some(vec![match evidence.passed_over.filter(|node| holders.contains(node)) {
            Some(node) => t.passed_over(&names.node(node), them, &acks, leader),
            None if is_preferred => t.only_had_at_handover(only, them, leader, rule),
            None if has(FaultKind::Crashed) => t.only_had_at_crash(only, them, rule),
            None => t.only_had(only, them, leader, rule),
        }])
    }

    pub(super) fn small_isr(&self, root: &Root) -> Option<String> {
        let (t, stage) = (self.reasons(), root.stage.as_ref()?);
        let (leader, them) =
            (self.names().node(root.evidence.elected()?), t.them(&self.records(root)));
        Some(t.small_isr(&value(&stage.setting?), &list(&stage.others), &leader, &them))
    }

    pub(super) fn no_idempotence(&self, root: &Root) -> Option<String> {
        let (t, run) = (self.reasons(), self.why.run());
        let kind = match root.evidence.subject.as_ref()?.what {
            What::Duplicated { .. } => Kind::Duplicated,
            _ => Kind::Reordered,
        };
        let mut producers = self.producers_with(Some(kind));
        producers.retain(|it| !run.schedule().producers[*it].config.enable_idempotence);
        let nodes: Vec<NodeId> = producers.iter().map(|it| run.producer_node(*it)).collect();
        let who = match (&nodes[..], self.names().library(*nodes.first()?)) {
            ([only], Some(library)) => {
                self.sentences.story().setting(&self.names().writer(*only), library)
            }
            _ => self.clients(nodes.iter().map(|node| self.names().writer(*node)).collect()),
        };
        Some(match kind {
            Kind::Reordered => t.overtaken(&who),
            _ if root.evidence.stage(StageKind::Unanswered).is_some() => {
                t.sent_again_unanswered(&who)
            }
            _ => match root.evidence.stage(StageKind::Unreplicated).and_then(|own| own.setting) {
                Some(timer) => t.sent_again_after(&who, &self.setting(&timer)),
                None => t.sent_again(&who),
            },
        })
    }

    pub(super) fn written_anyway(&self, root: &Root) -> Option<String> {
        let stages = root.evidence.stages.iter().filter(|own| own.kind == StageKind::InLog);
        let records = count(stages.map(|own| own.records).sum::<u64>());
        let error = root.evidence.subject.as_ref()?.what.error()?;
        Some(self.reasons().written_anyway(&records, error.name()))
    }

    pub(super) fn gave_up(&self, root: &Root) -> Option<String> {
        let (t, stage) = (self.reasons(), root.stage.as_ref()?);
        let (who, error) = (&self.names().writer(stage.node), stage.error.map(|it| it.name()));
        Some(match (stage.kind, stage.setting, error) {
            (StageKind::Died, ..) => t.died(who),
            (StageKind::UnknownTopic, Some(setting), _) => {
                t.no_metadata(who, &self.setting(&setting))
            }
            (_, Some(setting), Some(error)) => t.no_retry(who, error, &self.setting(&setting)),
            (_, Some(setting), None) => t.timed_out(who, &self.setting(&setting)),
            (.., error) => t.refused(who, error?),
        })
    }

    pub(super) fn reset(&self, root: &Root) -> Option<Vec<String>> {
        let (t, evidence) = (self.reasons(), &root.evidence);
        let subject = evidence.subject.as_ref()?;
        let who = &self.names().node(subject.what.client()?);
        let settings = evidence.reasons.iter().flat_map(|reason| &reason.settings);
        let policy = settings.clone().find(|own| own.key == "auto.offset.reset").map(value);
        let Some(limit) = settings.clone().find(|own| own.key.starts_with("retention.")) else {
            let is_missing = evidence.find(|because| {
                matches!(because, Because::Group(InGroup::NoCommittedOffset { .. })).then_some(())
            });
            let text = if is_missing.is_some() {
                t.no_offset(who, &policy?)
            } else {
                t.out_of_range(who, &policy?)
            };
            return Some(vec![text]);
        };
        let pace = subject.what.group().and_then(|group| self.too_slow(group));
        let rest = (policy.as_deref() == Some("latest")).then(|| t.latest.to_owned());
        Some([t.retention(&self.setting(limit), who)].into_iter().chain(pace.or(rest)).collect())
    }

    pub(super) fn member_removed(&self, root: &Root) -> Option<Vec<String>> {
        let (t, reason) = (self.reasons(), root.reason.as_ref()?);
        let timer = &self.setting(reason.settings.first()?);
        let text = match reason.because {
            Because::Group(InGroup::SessionTimedOut { member }) => {
                let is_paused = root.evidence.fault(|it| it == FaultKind::Paused(member)).is_some();
                let who = &self.names().node(member);
                if is_paused { t.member_paused(who, timer) } else { t.member_silent(who, timer) }
            }
            Because::Group(
                InGroup::PollTimedOut { member } | InGroup::MissedRebalance { member },
            ) => t.member_slow(&self.names().node(member), timer),
            _ => return None,
        };
        Some(vec![text])
    }

    pub(super) fn commits(&self, root: &Root) -> Option<Vec<String>> {
        let is_consumer = |node| self.why.run().consumer_index(node).is_some();
        let crash =
            root.evidence.fault(|it| matches!(it, FaultKind::Crashed(node) if is_consumer(node)));
        let subject = root.evidence.subject.as_ref()?;
        let stuck =
            self.why.harms().filter(|it| it.kind == Kind::CommitsStuck).flat_map(|it| &it.parts);
        let mut stuck = stuck.filter(|it| Some(GroupId(it.of)) == subject.what.group());
        if let Some(crash) = crash.filter(|_| root.kind == Some(Kind::Repeated))
            && stuck.any(|part| part.when.0 < crash.time && crash.time <= part.when.1 + DELAY)
        {
            return Some(vec![self.reasons().stuck_then(&self.fault(crash))]);
        }
        let crashed = crash.map(|_| self.reasons().crashed_between.to_owned());
        Some([self.sentences.reason(root.reason.as_ref()?)].into_iter().chain(crashed).collect())
    }

    pub(super) fn taken_over(&self, producer: NodeId) -> String {
        let (t, run, names) = (self.reasons(), self.why.run(), self.names());
        let specs = &run.schedule().producers;
        let id = run.producer_index(producer).and_then(|it| specs[it].config.transactional_id);
        let rivals =
            (0..specs.len()).filter(|it| id.is_some() && specs[*it].config.transactional_id == id);
        let rivals: Vec<NodeId> =
            rivals.map(|it| run.producer_node(it)).filter(|it| *it != producer).collect();
        match rivals[..] {
            [rival] => t.taken_over(&names.writer(rival), &names.writer(producer)),
            _ => t.taken_over(t.another_process, &names.writer(producer)),
        }
    }

    pub(super) fn transaction_timeout(&self, root: &Root) -> Option<Vec<String>> {
        let (t, run) = (self.reasons(), self.why.run());
        if let Because::Transaction(InTransaction::TransactionFailed { .. }) = root.because()? {
            return Some(vec![t.timeout_refused.to_owned()]);
        }
        let setting = root.reason.as_ref()?.settings.first()?;
        let Source::Client(node) = setting.source else {
            return Some(vec![t.transaction_timeout(&self.setting(setting))]);
        };
        let spec = &run.schedule().producers[run.producer_index(node)?];
        let interval = spec
            .config
            .transaction_interval
            .filter(|own| spec.interval.is_some() && *own >= spec.config.transaction_timeout_ms);
        let member = spec.config.input.map(|it| &run.schedule().consumers[usize::from(it)].config);
        let poll = member.filter(|it| {
            it.process_time * u64::from(it.max_poll_records) > spec.config.transaction_timeout_ms
        });
        let cause = poll
            .map(|own| t.whole_poll(&count(own.max_poll_records)))
            .or(interval.map(|own| self.sentences.story().long_transactions(&rough_duration(own))));
        Some([t.transaction_timeout(&self.setting(setting))].into_iter().chain(cause).collect())
    }

    fn too_slow(&self, group: GroupId) -> Option<String> {
        let pace = Pace::if_too_slow(self.why.run().schedule(), group)?;
        Some(self.reasons().too_slow(&count(pace.capacity), &count(pace.rate)))
    }

    pub(super) fn pace(&self, root: &Root) -> Option<Vec<String>> {
        let (schedule, group) =
            (self.why.run().schedule(), root.evidence.subject.as_ref()?.what.group()?);
        let own =
            self.too_slow(group).or_else(|| Some(self.sentences.reason(root.reason.as_ref()?)))?;
        let partitions = self.why.run().history().groups[usize::from(group.0)].partitions.len();
        let idle = schedule.members(group).count().saturating_sub(partitions);
        let idle =
            (idle > 0).then(|| self.reasons().idle_members(&count(idle), &count(partitions)));
        Some([own].into_iter().chain(idle).collect())
    }
}
