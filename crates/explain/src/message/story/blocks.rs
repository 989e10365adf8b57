//! The wording of each rule that blocks, and of each end of a wait.

use highwater_protocol::message::Assignment;
use highwater_protocol::transaction::Ending;
use highwater_protocol::{Acks, Micros, NodeId, PartitionId, Time};

use highwater_sim::ledger::harms::Kind;
use highwater_sim::waits::{Wait, WaitKind, Waiter};
use highwater_words::{RowTexts, count};

use super::StoryWriter;
use crate::diagnosis::rows::{Block, Blocker, Stay, Until, Waited};
use crate::figures::{duration, list, rough_duration};
use crate::message::waits::paragraph;
use crate::why::{Because, FaultKind, InGroup};

const FAULTS_MAX: usize = 2;

/// Where the sentence of a wait stands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    Row,
    /// There it has its rule's general clause.
    LineTwo,
    /// In line two, before what it did to records. There it has only one further wait.
    BeforeConsequence,
}

impl Place {
    /// The further waits that are said. Line two has the nearest one, and the faults behind it.
    fn room_for(self, block: &Block) -> Vec<Wait> {
        let besides = &block.besides[..];
        let mut alike = besides.chunk_by(|one, next| one.kind == next.kind);
        let is_fault =
            |waits: &&[Wait]| waits[0].kind.is_fault() || waits[0].kind == WaitKind::Registration;
        let said = match self {
            Place::Row => vec![besides],
            // An open transaction's own sentence leaves less room.
            Place::LineTwo if !block.is_rule(WaitKind::OpenTransaction) => {
                alike.next().into_iter().chain(alike.filter(is_fault).take(FAULTS_MAX)).collect()
            }
            _ => Vec::from_iter(alike.min_by_key(|it| !is_fault(it))),
        };
        said.concat()
    }
}

impl StoryWriter<'_> {
    pub(super) fn block(&self, waited: &Waited, place: Place) -> String {
        let is_line_two = place == Place::LineTwo;
        let Block { by, partition, .. } = &waited.block;
        let said = |waits: &[Wait]| {
            let chain = &waited.phases[0].1.chain;
            self.sentences.waits(chain, waited.waiter, *partition, &Vec::from_iter(waits))
        };
        let rule = match by {
            Blocker::Rule(wait) => said(std::slice::from_ref(wait)),
            _ => self.blocker(waited, is_line_two),
        };
        let mut all = [rule, said(&place.room_for(&waited.block))];
        // "Broker 2 was in the ISR" means nothing before its slowness is known.
        if matches!(by, Blocker::Followers { .. }) {
            all.reverse();
        }
        let general = || self.failed_directory(waited).or_else(|| self.general_clause(waited));
        let general = is_line_two.then(general).flatten();
        let all = self.context(&waited.block).into_iter().chain(all).chain(general);
        paragraph(all.filter(|text| !text.is_empty()))
    }

    fn blocker(&self, waited: &Waited, is_line_two: bool) -> String {
        let (t, names) = (self.texts(), self.names());
        let id = waited.block.partition;
        let (role, isr) = (&self.leader_of(id), &self.isr_of(id));
        let rule = if self.waits_for_acks(waited) { t.acks_all } else { t.commit_rule };
        let node = |node: &NodeId| names.node(*node);
        let nodes = |nodes: &[NodeId]| (names.nodes(nodes), count(nodes.len()));
        match &waited.block.by {
            Blocker::LeaderOut { leader, state } if is_line_two && has_outlived_session(waited) => {
                t.leader_out_for_session(role, &node(leader), self.state(*state))
            }
            Blocker::LeaderOut { leader, state } => {
                t.leader_out(role, &node(leader), self.state(*state))
            }
            Blocker::LeaderCutOff { client, leader } => {
                t.leader_cut_off(&self.client(waited, *client), role, &node(leader))
            }
            Blocker::FollowersOut { followers, state } => {
                let (who, many) = &nodes(followers);
                match is_line_two && self.waits_for_acks(waited) {
                    true => t.followers_out_by_rule(who, self.state(*state), isr, rule, many),
                    false => t.followers_out(who, self.state(*state), isr, many),
                }
            }
            Blocker::FollowersCut { leader, followers, both } => {
                let (who, many) = &nodes(followers);
                match both {
                    true => t.followers_cut(&node(leader), who, isr, many),
                    false => t.fetches_cut(&node(leader), who, isr, many),
                }
            }
            Blocker::SlowDisks { followers, latency } => {
                let (who, many) = &nodes(followers);
                t.slow_disks(who, &rough_duration(*latency), isr, rule, many)
            }
            Blocker::Followers { followers } => {
                let (who, many) = &nodes(followers);
                t.followers(who, isr, rule, many)
            }
            Blocker::OnlyReplica { broker, state } => {
                t.only_replica(names.partition(id), &node(broker), self.state(*state))
            }
            Blocker::OldLeader { client, former, stay } => {
                let (client, former) = (&self.client(waited, *client), &node(former));
                match stay {
                    Stay::Waiting => t.old_leader(client, former, role),
                    Stay::Sending => t.sent_to_old_leader(client, former, role),
                    Stay::Confined => t.only_old_leader(client, former, role),
                }
            }
            Blocker::MemberOut { member, state } => t.member_out(&node(member), self.state(*state)),
            Blocker::Pace { member, each, rate } => {
                t.pace(&node(member), &per_second(*each), &rough_duration(*each), &count(*rate))
            }
            Blocker::Retry { client } => t.retry(&self.client(waited, *client)),
            Blocker::Rule(_) | Blocker::Unknown => self.sentences.story().unknown.to_owned(),
        }
    }

    /// Why a client needs a partition that isn't its own, unless the rule's sentence says so.
    fn context(&self, block: &Block) -> Option<String> {
        use Blocker::{LeaderCutOff, LeaderOut, OldLeader, Retry};
        let name = self.names().partition(block.partition);
        match block.by {
            LeaderOut { .. } | LeaderCutOff { .. } | OldLeader { .. } | Retry { .. } => None,
            _ if !self.run().history().is_internal(block.partition) => None,
            _ if self.names().has_transaction_state(block.partition) => {
                Some(self.reasons().of_transactions(name))
            }
            _ => Some(self.reasons().of_offsets(name)),
        }
    }

    /// Why a broker was down that the script hadn't stopped.
    fn failed_directory(&self, waited: &Waited) -> Option<String> {
        let phase = &waited.phases[0].1;
        let down = phase.chain.iter().filter(|wait| wait.kind == WaitKind::Down);
        let mut faults = down.filter_map(|wait| self.why.fault_of(wait, phase.seen));
        let fault = faults.find(|fault| matches!(fault.kind, FaultKind::LogDirFailed(_)))?;
        Some(self.closed(self.sentences.happened(&[fault])))
    }

    fn general_clause(&self, waited: &Waited) -> Option<String> {
        let t = self.reasons();
        let Block { by, partition: id, besides } = &waited.block;
        let seen = waited.phases[0].1.seen;
        let is_abrupt = |broker: &NodeId| self.why.stopped_uncontrolled(*broker, seen);
        let is_heard = |broker| {
            let is_cut =
                |it| self.why.faults().between(broker, it, (seen, seen + Micros(1))).is_some();
            !self.run().schedule().controller_ids().iter().copied().any(is_cut)
        };
        let general = match by {
            Blocker::LeaderCutOff { leader, .. } if besides.is_empty() && is_heard(*leader) => {
                t.stays_leader
            }
            Blocker::LeaderOut { leader, .. } if is_abrupt(leader) => t.no_handover,
            Blocker::FollowersOut { followers, .. } if is_abrupt(&followers[0]) => t.no_handover,
            Blocker::OnlyReplica { .. } if self.has_default_replicas(*id) => t.one_by_default,
            Blocker::MemberOut { member, .. } if self.has_left_silently(*member, seen) => {
                t.static_member
            }
            Blocker::Rule(wait) => return self.missing_replicas(wait, *id, seen),
            Blocker::Pace { member, .. } => {
                let idle = || self.idle_members(self.why.group_of(*member)?);
                return self.missed_poll(*member).or_else(idle);
            }
            _ => return None,
        };
        Some(general.to_owned())
    }

    /// That a slow member had to process records again.
    fn missed_poll(&self, member: NodeId) -> Option<String> {
        let timeout = Because::Group(InGroup::PollTimedOut { member });
        let causes = self.diagnosis.causes(Some(Kind::Repeated));
        self.ruling(causes.iter().find(|cause| cause.because() == Some(&timeout))?)
    }

    /// Why a partition had no replica to spare.
    fn missing_replicas(&self, wait: &Wait, id: PartitionId, time: Time) -> Option<String> {
        let (t, names) = (self.reasons(), self.names());
        let replicas = self.why.registration(id, time)?.replicas.len();
        match wait.kind {
            WaitKind::MinIsr if replicas as u64 <= wait.number => {
                Some(t.few_replicas(names.partition(id), &count(replicas)))
            }
            WaitKind::MinIsr | WaitKind::EligibleReplica => {
                let (stop, missing) = self.why.hurried_stop(id, time)?;
                Some(t.hurried(&names.node(stop.kind.node()?), &names.node(missing)))
            }
            _ => None,
        }
    }

    fn has_default_replicas(&self, id: PartitionId) -> bool {
        let mut own = self.why.user_partitions().filter(|it| it.partition == id);
        own.any(|it| {
            let spec = &self.run().schedule().topics[usize::from(it.topic.0)];
            spec.assignment == Assignment::Automatic { replication_factor: 1 }
        })
    }

    /// Whether a static member was stopped in good order.
    pub(super) fn has_left_silently(&self, member: NodeId, time: Time) -> bool {
        let spec = self.run().consumer_index(member).map(|it| &self.run().schedule().consumers[it]);
        spec.is_some_and(|spec| spec.config.group_instance_id.is_some())
            && self.why.faults().last_at(member, time).is_some_and(|fault| fault.kind.is_planned())
    }

    /// Whether it is a write with `acks=all` that waited, and not a read or a coordinator.
    fn waits_for_acks(&self, waited: &Waited) -> bool {
        let Waiter::Producer(index) = waited.waiter else { return false };
        self.run().schedule().producers[usize::from(index)].config.acks == Acks::All
            && !self.run().history().is_internal(waited.block.partition)
    }

    fn client(&self, waited: &Waited, node: NodeId) -> String {
        match waited.waiter {
            Waiter::Producer(_) => self.names().writer(node),
            _ => self.names().node(node),
        }
    }

    /// A partition needs no name if the script has no other.
    fn is_only(&self, id: PartitionId) -> bool {
        self.why.user_partitions().map(|partition| partition.partition).eq([id])
    }

    fn leader_of(&self, id: PartitionId) -> String {
        let t = self.texts();
        match () {
            () if self.is_only(id) => t.leader.to_owned(),
            () if !self.run().history().is_internal(id) => t.leader_of(self.names().partition(id)),
            () if self.names().has_transaction_state(id) => t.transaction_coordinator.to_owned(),
            () => t.group_coordinator.to_owned(),
        }
    }

    fn isr_of(&self, id: PartitionId) -> String {
        let t = self.texts();
        if self.is_only(id) { t.isr.to_owned() } else { t.isr_of(self.names().partition(id)) }
    }

    fn state(&self, state: WaitKind) -> &'static str {
        let t = self.texts();
        match state {
            WaitKind::PowerOff => t.without_power,
            WaitKind::Paused => t.paused,
            WaitKind::Starting => t.starting,
            _ => t.down,
        }
    }

    /// `Until its session expired.` `Broker 3 was elected.`
    pub(super) fn until(&self, waited: &Waited) -> impl Iterator<Item = String> {
        waited.until.iter().enumerate().map(|(place, until)| {
            let clause = self.end(&waited.block, until);
            self.closed(if place == 0 { self.texts().until(&clause) } else { clause })
        })
    }

    fn end(&self, block: &Block, until: &Until) -> String {
        let (t, names) = (self.texts(), self.names());
        let nodes = |text: fn(&RowTexts, &str, &str) -> String, nodes: &[NodeId]| {
            text(t, &names.nodes(nodes), &count(nodes.len()))
        };
        match until {
            Until::Timer(wait) => self.expiry(block, wait),
            Until::Started(all) => nodes(RowTexts::started, all),
            Until::Running(all) => nodes(RowTexts::running, all),
            Until::Recovered(all) => nodes(RowTexts::recovered, all),
            Until::Resumed(all) => t.resumed(&names.nodes(all)),
            Until::Healed => t.healed.to_owned(),
            Until::Freed => t.freed.to_owned(),
            Until::Request(index) => t.request(&self.action(*index)),
            Until::Elected(leader, None) => t.elected(&names.node(*leader)),
            Until::Elected(leader, Some(isr)) => t.elected_with(&names.node(*leader), &list(isr)),
            Until::Decided(Ending::Committed) => t.committed.to_owned(),
            Until::Decided(_) => t.aborted.to_owned(),
            Until::Leaderless => t.leaderless.to_owned(),
            Until::Isr(isr) => t.isr_became(&list(isr)),
            Until::Open => t.run_ended.to_owned(),
        }
    }

    fn expiry(&self, block: &Block, wait: &Wait) -> String {
        use WaitKind::*;
        let t = self.texts();
        let key = self.sentences.timer_key(wait);
        let length = &duration(wait.timeout.map_or(Micros::ZERO, |timeout| timeout.length));
        let whom = &self.names().nodes(&wait.peers);
        match wait.kind {
            BrokerSession | MemberSession if block.subject() == wait.peer() => {
                t.its_session(key, length)
            }
            BrokerSession | MemberSession => t.session(whom, key, length),
            NewBrokerSession if !self.why.features().kraft => t.new_in_zookeeper(whom, key, length),
            NewBrokerSession => t.new_session(whom, key, length),
            OldMemberSession => t.old_session(key, length),
            TransactionEnd => t.transaction_timed_out(key, length),
            Response => t.request_timed_out(key, length),
            _ => t.ran_out(key, length),
        }
    }
}

/// Whether a leader was replaced when its own session had expired.
fn has_outlived_session(waited: &Waited) -> bool {
    use WaitKind::{BrokerSession, NewBrokerSession};
    let [Until::Timer(wait), Until::Elected(..)] = &waited.until[..] else { return false };
    matches!(wait.kind, BrokerSession | NewBrokerSession) && wait.peer() == waited.block.subject()
}

/// `2`, `6.7`, `0.25`
fn per_second(each: Micros) -> String {
    let digits = match each.0 {
        ..=100_000 => return count((1_000_000 + each.0 / 2) / each.0.max(1)),
        100_001..=1_000_000 => 1,
        _ => each.0.ilog10() as usize - 4,
    };
    let scale = 10_u64.pow(digits as u32);
    let rate = (1_000_000 * scale + each.0 / 2) / each.0;
    let text = format!("{}.{:0digits$}", rate / scale, rate % scale);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}
