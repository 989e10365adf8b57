//! An obstacle in words: as a reason, and as a step with everyone whom it held up.

use highwater_protocol::{NodeId, PartitionId, order};
use highwater_sim::waits::{Wait, WaitKind, Waiter};
use highwater_words::{ReasonTexts, bytes, count};

use super::StoryWriter;
use crate::message::waits::paragraph;
use crate::why::{FaultKind, Hold, Obstacle, Root, Row, each_once};

/// More clients or partitions are only counted.
const NAMES_MAX: usize = 2;

impl StoryWriter<'_> {
    pub(super) fn clients(&self, names: Vec<String>) -> String {
        match names.len() {
            ..=NAMES_MAX => self.names().list(names),
            many => self.texts().clients(&count(many)),
        }
    }

    pub(super) fn partitions(&self, ids: &[PartitionId]) -> String {
        match ids.len() {
            ..=NAMES_MAX => {
                self.names().list(ids.iter().map(|id| self.names().partition(*id).into()).collect())
            }
            many => highwater_words::texts(self.sentences.lang()).verdict.partitions(&count(many)),
        }
    }

    fn said(&self, hold: &Hold, waits: &[&Wait]) -> String {
        self.sentences.waits(&hold.phase, hold.outage.waiter, hold.outage.partition, waits)
    }

    /// `Brokers 1 and 3 were down.`
    fn state(&self, hold: &Hold) -> Option<String> {
        Some(hold.states()).filter(|all| !all.is_empty()).map(|all| self.said(hold, &all))
    }

    fn timer(&self, wait: &Wait) -> Option<String> {
        Some(self.sentences.timer(wait, &wait.timeout?))
    }

    /// The obstacles with the row of a root, in the same harm.
    fn alike<'r>(&'r self, root: &'r Root) -> impl Iterator<Item = &'r Obstacle> {
        let same = self.diagnosis.of(root.kind).filter(|own| own.row == root.row);
        same.filter_map(|own| Some(&*own.wait.as_ref()?.0))
    }

    pub(super) fn of_obstacle(
        &self,
        root: &Root,
        obstacle: &Obstacle,
        hold: &Hold,
    ) -> Option<String> {
        let t = self.reasons();
        let Some(wait) = &hold.wait else {
            let main = hold.phase.main().filter(|_| !hold.phase.is_retry());
            return main.map(|main| self.said(hold, &[main]));
        };
        let own = || Some(self.said(hold, &[wait]));
        let state = || self.state(hold).filter(|_| !wait.kind.is_fault());
        let sentences = match (root.row, wait.kind) {
            (Row::Disk, WaitKind::DiskFull) => {
                let nodes = order::distinct(self.alike(root).flat_map(|it| it.nodes.clone()));
                let is_own =
                    obstacle.faults.iter().all(|it| !matches!(it.kind, FaultKind::DiskFilled(_)));
                let full = t.disks_full(&self.names().nodes(&nodes), &count(nodes.len()));
                [Some(full), is_own.then(|| t.no_room.to_owned())]
            }
            (Row::Recovery, _) => {
                let mut all = self.alike(root).flat_map(|own| &own.holds);
                let is_again = all.any(|own| own.find(&[WaitKind::RepeatedRecovery]).is_some());
                let first = t.recovery(&self.names().node(wait.node), &bytes(wait.number));
                [Some(first), is_again.then(|| t.recovery_again.to_owned())]
            }
            (Row::Throttle, kind) => {
                let text = match kind {
                    WaitKind::LeaderThrottle => ReasonTexts::leader_throttle,
                    _ => ReasonTexts::follower_throttle,
                };
                [Some(text(t, &bytes(wait.number), &self.names().node(wait.node))), None]
            }
            (Row::Quorum, WaitKind::Quorum) => [Some(t.no_majority(&count(wait.number))), state()],
            (Row::Quorum, _) => [Some(t.no_controller(&self.names().nodes(&wait.peers))), None],
            (Row::NoSpare | Row::Hurried | Row::TooFew, _) => {
                self.too_few(root, obstacle, hold, wait)?
            }
            (Row::Slow, _) => self.slow(root, obstacle, hold, wait),
            (Row::OldLeader, _) => [self.old_leader(obstacle, hold, wait).or_else(own), None],
            (Row::NewSession | Row::BrokerSession, _) => {
                self.session(obstacle, hold).unwrap_or_else(|| [state(), own()])
            }
            (Row::Follower, WaitKind::Followers) => [self.follower(obstacle, hold, wait), state()],
            (Row::Rebalance, _) => self.rebalance(obstacle, hold, wait),
            (Row::OpenTransaction, _) => [self.open_transaction(obstacle, wait), state()],
            (Row::LostMarker, _) => [Some(t.lost_marker.to_owned()), None],
            (Row::Unreachable, WaitKind::Cut | WaitKind::RequestsCut | WaitKind::ResponsesCut) => {
                let leader = self.why.registration(hold.partition(), hold.phase.seen)?.leader;
                let is_of_client = !self.names().is_broker(wait.node) && wait.peer() == leader;
                [self.state(hold), is_of_client.then(|| t.stays_leader.to_owned())]
            }
            _ => [own(), state()],
        };
        // After a failover, the producer's own limit has decided that writes failed.
        let same = self.diagnosis.of(root.kind).filter(|_| root.row.is_of_failover());
        let limit = same.filter(|own| own.row == Row::GaveUp).find_map(|own| self.gave_up(own));
        let keys = hold.find(&[WaitKind::Keys]).map(|_| t.keys.to_owned());
        Some(paragraph(
            [self.context(root, hold)].into_iter().chain(sentences).chain([keys, limit]).flatten(),
        ))
    }

    /// Why a client needs a partition or a node that isn't its own.
    fn context(&self, root: &Root, hold: &Hold) -> Option<String> {
        use WaitKind::*;
        let t = self.reasons();
        let wait = hold.find(&[Commit, GroupCoordinator, TransactionCoordinator]);
        match wait.and_then(|wait| Some((wait.kind, self.names().partition(wait.partition?)))) {
            Some((TransactionCoordinator, partition)) => Some(t.of_transactions(partition)),
            Some((_, partition)) => Some(t.of_offsets(partition)),
            None if matches!(root.row, Row::OpenTransaction | Row::LostMarker) => None,
            None => hold.find(&[OpenTransaction]).map(|_| t.behind_transaction.to_owned()),
        }
    }

    fn too_few(
        &self,
        root: &Root,
        obstacle: &Obstacle,
        hold: &Hold,
        wait: &Wait,
    ) -> Option<[Option<String>; 2]> {
        let (t, names, id) = (self.reasons(), self.names(), hold.partition());
        if matches!(wait.kind, WaitKind::InternalTopic | WaitKind::Acks) {
            let own = (wait.kind == WaitKind::Acks).then(|| self.said(hold, &[wait]));
            let key = match hold.outage.waiter {
                Waiter::Producer(_) => "transaction.state.log.replication.factor",
                _ => "offsets.topic.replication.factor",
            };
            return Some([own.or(Some(t.too_few_brokers(key))), self.state(hold)]);
        }
        let replicas = self.why.registration(id, hold.phase.seen)?.replicas.len();
        let partition = names.partition(id);
        let key = match partition.starts_with("__transaction_state/") {
            true => "transaction.state.log.min.isr",
            false => "min.insync.replicas",
        };
        let number = match wait.kind {
            WaitKind::EligibleReplica => {
                self.why.min_isr(id, hold.phase.seen).map_or(1, |it| it.number())
            }
            _ => wait.number,
        };
        let minimum = &self.sentences.story().setting(key, &count(number));
        // A reassignment can add replicas while an obstacle lasts.
        let needed = if wait.kind == WaitKind::EligibleReplica { 1 } else { wait.number };
        let row = if replicas as u64 > needed { Row::TooFew } else { root.row };
        let first = match (row, obstacle.hurried) {
            (Row::NoSpare, _) if wait.kind == WaitKind::EligibleReplica => t.one_replica(partition),
            (Row::NoSpare, _) if (replicas as u64) < wait.number => {
                t.below_minimum(partition, &count(replicas), minimum)
            }
            (Row::NoSpare, _) => t.no_spare(partition, &count(replicas), minimum),
            (_, Some((stop, missing))) => {
                let is_roll = matches!(stop.kind, FaultKind::Restarted(_));
                let (stopped, missing) = (names.node(stop.kind.node()?), names.node(missing));
                let text = match is_roll && self.alike(root).count() > 1 {
                    true => t.hurried_roll(minimum),
                    false => t.hurried(&stopped, &missing, minimum),
                };
                return Some([Some(text), None]);
            }
            _ if wait.kind == WaitKind::MinIsr => t.too_few(&count(wait.peers.len()), minimum),
            _ if hold.find(&[WaitKind::OutOfSync]).is_some() => {
                t.only_in_sync(&names.any_of(&wait.peers))
            }
            _ => t.only_eligible(&names.any_of(&wait.peers)),
        };
        Some([Some(first), self.state(hold)])
    }

    fn slow(
        &self,
        root: &Root,
        obstacle: &Obstacle,
        hold: &Hold,
        wait: &Wait,
    ) -> [Option<String>; 2] {
        use WaitKind::*;
        let (t, who) = (self.reasons(), &self.names().nodes(&obstacle.nodes));
        let many = &count(obstacle.nodes.len());
        let expired = obstacle.expired().map(|(wait, _)| wait);
        let expired = expired.filter(|own| own.peers.iter().any(|it| obstacle.nodes.contains(it)));
        let times = self.alike(root).filter(|own| own.nodes == obstacle.nodes).count();
        let again = (times > 1).then(|| t.times(&count(times)));
        let paused = expired.filter(|_| wait.kind == Paused).and_then(|own| {
            let text = match own.kind {
                BrokerSession | NewBrokerSession => ReasonTexts::paused_and_fenced,
                Followers => ReasonTexts::paused_and_lagged,
                MemberSession => ReasonTexts::paused_and_removed,
                _ => return None,
            };
            Some(text(t, who, &self.timer(own)?, many))
        });
        if paused.is_some() {
            return [paused, again];
        }
        let same: Vec<&Wait> =
            hold.phase.chain.iter().filter(|own| own.kind == wait.kind).collect();
        let consequence = match hold.find(&[Followers, CatchUp, BrokerSession]).map(|it| it.kind) {
            Some(Followers) => Some(t.waits_for_isr),
            Some(CatchUp) => Some(t.cannot_catch_up),
            Some(_) if expired.is_none() => Some(t.too_short),
            _ => None,
        };
        [Some(self.said(hold, &same)), consequence.map(str::to_owned)]
    }

    fn old_leader(&self, obstacle: &Obstacle, hold: &Hold, wait: &Wait) -> Option<String> {
        let (t, names) = (self.reasons(), self.names());
        let first =
            hold.phase.chain.iter().find(|own| own.timeout.is_some() && own.node == wait.node)?;
        let (who, timer) = (&names.writer(first.node), &self.timer(first)?);
        Some(match wait.kind {
            WaitKind::DeadConnection => t.dead_connection(who, &names.nodes(&wait.peers), timer),
            WaitKind::Backoff => t.backoff(who, timer),
            _ if obstacle.nodes.is_empty() => return None,
            _ => t.old_leader(who, &names.nodes(first.peers.get(..1)?), timer),
        })
    }

    /// What these brokers were to the partitions that waited for them.
    fn role(&self, obstacle: &Obstacle) -> Option<&'static str> {
        let (mut leads, mut follows) = (false, false);
        for hold in obstacle.holds.iter().filter(|hold| hold.wait.is_some()) {
            let Some(state) = self.why.registration(hold.partition(), hold.phase.seen) else {
                continue;
            };
            for node in obstacle
                .nodes
                .iter()
                .filter(|node| hold.phase.chain.iter().any(|it| it.peers.contains(node)))
            {
                leads |= state.leader == Some(*node);
                follows |= state.leader != Some(*node) && state.isr.contains(node);
            }
        }
        let t = self.reasons();
        match (leads, follows) {
            (true, true) => Some(t.either_role),
            (true, false) => Some(t.leader_role),
            (false, true) => Some(t.follower_role),
            (false, false) => None,
        }
    }

    fn session(&self, obstacle: &Obstacle, hold: &Hold) -> Option<[Option<String>; 2]> {
        use WaitKind::{BrokerSession, NewBrokerSession};
        let (t, nodes) = (self.reasons(), &obstacle.nodes);
        let wait = obstacle.holds.iter().find_map(|own| own.find(&[NewBrokerSession]));
        let wait = wait.or(hold.find(&[BrokerSession]))?;
        let (timer, many) = (&self.timer(wait)?, &count(nodes.len()));
        let own = obstacle
            .faults
            .iter()
            .filter(|it| it.kind.node().is_some_and(|it| nodes.contains(&it)));
        let own: Vec<_> = own.copied().collect();
        let is_one = own
            .iter()
            .all(|it| std::mem::discriminant(&it.kind) == std::mem::discriminant(&own[0].kind));
        let is_whole = own.len() == nodes.len() && is_one && !own.is_empty();
        let is_abrupt =
            own.iter().any(|it| matches!(it.kind, FaultKind::Stopped(_) | FaultKind::Restarted(_)))
                && self
                    .why
                    .run()
                    .schedule()
                    .brokers
                    .iter()
                    .any(|it| !it.config.controlled_shutdown_enable);
        let (who, before) = match is_whole
            && matches!(own[0].kind, FaultKind::Crashed(_) | FaultKind::LostPower(_))
        {
            true => (t.and_then(&self.sentences.happened(&own, false)), None),
            false if is_abrupt => (self.names().nodes(nodes), Some(t.no_handover.to_owned())),
            false => (self.names().nodes(nodes), self.state(hold)),
        };
        let text = match (wait.kind, self.role(obstacle), obstacle.expired()) {
            (NewBrokerSession, ..) => t.new_session(&who, timer, many),
            (_, None, _) => t.old_session(&who, timer),
            (_, Some(role), Some(_)) => t.stayed_until(&who, role, timer, many),
            (_, Some(role), None) => t.stayed(&who, role, timer, many),
        };
        Some([before, Some(text)])
    }

    fn follower(&self, obstacle: &Obstacle, hold: &Hold, wait: &Wait) -> Option<String> {
        let t = self.reasons();
        let is_read = matches!(hold.outage.waiter, Waiter::Consumer(_) | Waiter::Group(_));
        let waiter = if is_read && hold.partition() == hold.outage.partition {
            t.watermark
        } else {
            "acks=all"
        };
        let who = &self.names().nodes(&wait.peers);
        Some(match obstacle.expired().filter(|(own, _)| own.kind == WaitKind::Followers) {
            Some((own, _)) => {
                t.follower_left(waiter, who, &self.timer(own)?, &count(wait.peers.len()))
            }
            None => t.follower(waiter, who),
        })
    }

    fn rebalance(&self, obstacle: &Obstacle, hold: &Hold, wait: &Wait) -> [Option<String>; 2] {
        use WaitKind::{MemberSession, OldMemberSession};
        let t = self.reasons();
        let session = obstacle
            .holds
            .iter()
            .filter(|it| it.outage == hold.outage)
            .find_map(|own| own.find(&[MemberSession, OldMemberSession]));
        let Some((member, timer)) = session.and_then(|own| own.peer().zip(self.timer(own))) else {
            let timed = hold.phase.chain.iter().rfind(|own| {
                Row::of_wait(own.kind) == Some(Row::Rebalance) && own.timeout.is_some()
            });
            let timer = timed.and_then(|own| self.timer(own)).map(|timer| t.takes_up_to(&timer));
            return [Some(self.said(hold, &[wait])), self.state(hold).or(timer)];
        };
        let fault = obstacle.faults.iter().find(|fault| fault.kind.node() == Some(member));
        let who = self.names().node(member);
        match fault.filter(|fault| fault.kind == FaultKind::Crashed(member)) {
            Some(_) => [Some(t.member_crashed(&who, &timer)), None],
            None => [self.state(hold), Some(t.member_session(&who, &timer))],
        }
    }

    fn writer_of(&self, obstacle: &Obstacle) -> String {
        let own = obstacle.nodes.first().map(|node| self.names().writer(*node));
        own.unwrap_or_else(|| self.sentences.story().a_producer.to_owned())
    }

    fn open_transaction(&self, obstacle: &Obstacle, wait: &Wait) -> Option<String> {
        let (t, who) = (self.reasons(), &self.writer_of(obstacle));
        Some(match obstacle.expired() {
            Some(_) => t.open_until(who, &self.timer(wait)?),
            None => t.open_transaction(who),
        })
    }

    /// `producer web (8 partitions)`; `None` if only partitions had no leader.
    pub(super) fn held_up(&self, all: &[&Obstacle]) -> Option<String> {
        let (t, run) = (self.texts(), self.why.run());
        let holds = || {
            all.iter().flat_map(|own| &own.holds).filter(|it| it.outage.waiter != Waiter::Partition)
        };
        let waiters = order::distinct(holds().map(|hold| hold.outage.waiter));
        let name = |waiter: &Waiter| match *waiter {
            Waiter::Producer(index) => self.names().writer(run.producer_node(index.into())),
            Waiter::Consumer(index) => self.names().consumer(index),
            Waiter::Group(id) => t.group(self.names().group(id)),
            Waiter::Commits(id) => t.commits_of(self.names().group(id)),
            Waiter::Partition | Waiter::Operation => t.operation.to_owned(),
        };
        let who = self.clients(each_once(waiters.iter().map(name)));
        let partitions = order::distinct(holds().map(|hold| hold.outage.partition));
        let topics = order::distinct(
            partitions.iter().filter_map(|id| Some(run.history().partition(*id)?.topic)),
        );
        let of_topics = run.history().partitions.iter().filter(|own| topics.contains(&own.topic));
        let is_some = of_topics.count() > topics.len() && waiters != [Waiter::Operation];
        let who = if is_some { t.in_partitions(&who, &self.partitions(&partitions)) } else { who };
        (!waiters.is_empty()).then_some(who)
    }

    /// Names only the silent members. A group waits for a static one without a rebalance.
    fn step_of_group(&self, all: &[&Obstacle], who: &str, has_expired: bool) -> String {
        let (t, run) = (self.texts(), self.why.run());
        let sessions = [WaitKind::MemberSession, WaitKind::OldMemberSession];
        let holds = all.iter().flat_map(|own| &own.holds);
        let silent = order::distinct(holds.filter_map(|hold| hold.find(&sessions)?.peer()));
        let is_static = |node: &NodeId| {
            let spec = run.consumer_index(*node).map(|index| &run.schedule().consumers[index]);
            spec.is_some_and(|spec| spec.config.group_instance_id.is_some())
        };
        let whom = &self.names().nodes(&silent);
        match silent.len() {
            many @ 1.. if has_expired => t.until_expired(who, whom, &count(many)),
            1.. if silent.iter().all(is_static) => t.waited_for(who, whom),
            _ => t.rebalance(who),
        }
    }

    /// Obstacles of one row as a step. Empty where the faults and the election say it all.
    pub(super) fn step_of(&self, all: &[&Obstacle]) -> String {
        let (t, first) = (self.texts(), all[0]);
        let rank = |hold: &&Hold| (hold.wait.is_none(), hold.outage.waiter == Waiter::Partition);
        let hold = first.holds.iter().min_by_key(rank).unwrap_or(&first.holds[0]);
        let kind = hold.wait.as_ref().map(|wait| wait.kind);
        let nodes: Vec<NodeId> = order::distinct(all.iter().flat_map(|own| own.nodes.clone()));
        let (whom, many) = (&self.names().nodes(&nodes), &count(nodes.len()));
        let Some(who) = &self.held_up(all) else { return String::new() };
        let has_expired = all
            .iter()
            .all(|own| own.expired().is_some_and(|(it, _)| Row::of_wait(it.kind) == Some(own.row)));
        let waits_for_self = hold.phase.chain.first().is_some_and(|own| nodes.contains(&own.node));
        let text = match first.row {
            Row::NewSession | Row::BrokerSession if has_expired && !nodes.is_empty() => {
                t.until_expired(who, whom, many)
            }
            Row::NoSpare | Row::Hurried | Row::TooFew => match kind {
                Some(WaitKind::EligibleReplica) if hold.partition() != hold.outage.partition => {
                    t.no_leader_of(who, self.names().partition(hold.partition()))
                }
                Some(WaitKind::EligibleReplica) => t.no_leader(who),
                Some(WaitKind::InternalTopic) => t.no_coordinator(who),
                _ => t.below_minimum(who),
            },
            Row::Quorum => t.no_controller(who),
            Row::Recovery => t.recovery(who, whom),
            Row::Throttle => t.throttle(who),
            Row::Rebalance => {
                self.step_of_group(all, who, has_expired && kind == Some(WaitKind::MemberSession))
            }
            Row::OldLeader if !nodes.is_empty() => t.old_leader(who, whom),
            Row::OpenTransaction | Row::LostMarker => t.open_transaction(who),
            Row::Unreachable if waits_for_self => t.stopped(who),
            Row::NewSession
            | Row::BrokerSession
            | Row::Follower
            | Row::Slow
            | Row::Disk
            | Row::Unreachable
                if !nodes.is_empty() && !waits_for_self =>
            {
                t.waited_for(who, whom)
            }
            _ if hold.phase.chain.is_empty() => t.unknown(who),
            _ => t.stopped(who),
        };
        let times = all.chunk_by(|one, next| next.when.0 < one.when.1).count();
        if times > 1 { t.times(&text, &count(times)) } else { text }
    }
}
