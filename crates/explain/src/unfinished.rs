//! A run that ends in the middle of a failure, and how to see the rest of it.

mod repairs;

pub(crate) use repairs::not_undone;

use crate::faults::affects_cluster;
use crate::headline::failover;
use highwater_protocol::group::{GroupId, GroupProtocol};
use highwater_protocol::message::ElectionType;
use highwater_protocol::{Event, Micros, Time};
use highwater_scenario::literal::Duration;
use highwater_scenario::{Names, edit};
use highwater_sim::ledger::harms::{GroupHealth, Harms, Kind};
use highwater_sim::ledger::{DELAY, Ledger, TransactionFate};
use highwater_sim::{Action, Run, Schedule};
use repairs::{
    client_repairs, lifted_throttles, lower_minimums, new_disks, rack_clients, speed_ups,
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Unfinished {
    /// The actions that would end the failures that still last.
    pub repairs: Vec<Action>,
    /// Whether the cluster is expected to stay as it is without them. A timeout or a periodic
    /// election may still end the failure, so no sentence claims that it lasts.
    pub is_stuck: bool,
    /// Whether records are at risk. The repairs make no attempt to save them.
    pub can_lose: bool,
    /// When the run ended.
    pub at: Time,
    /// An end that leaves time to recover.
    pub until: Time,
}

/// A suggested end is a multiple of this.
const ROUND: Micros = Micros::from_secs(10);

/// Gives a leader to every partition that has none.
const ELECT_UNCLEAN: Action =
    Action::ElectLeaders { election_type: ElectionType::Unclean, topic: None, partition: None };

/// Whether so many controllers need a repair that the others can't act.
fn lacks_majority(schedule: &Schedule, repairs: &[Action]) -> bool {
    let all = schedule.controller_ids();
    let of_processes =
        repairs.iter().filter(|it| matches!(it, Action::Start(_) | Action::Resume(_)));
    2 * of_processes.filter_map(Action::node).filter(|node| all.contains(node)).count() >= all.len()
}

/// Whether the newest records are lost, as with a leader that doesn't know that it was replaced.
fn is_losing(ledger: &Ledger, now: Time) -> bool {
    let mut records = ledger.producers.iter().flat_map(|own| &own.runs);
    records.any(|records| records.is_lost() && now.since(records.produced.1) <= DELAY)
}

/// The groups that make no progress at the end, unless no repair or patience would change that.
fn waiting_groups(run: &Run, ledger: &Ledger, health: &[GroupHealth]) -> Vec<GroupId> {
    let each = (0..).map(GroupId).zip(ledger.groups.iter().zip(health));
    let waiting = each.filter(|(_, (own, health))| {
        let is_stuck = health.stuck.iter().any(|(_, (_, until))| *until == run.now());
        let can_recover = health.failures.is_empty() && run.schedule().offsets_topic().is_some();
        can_recover && (is_stuck || own.outages.lasts_until(run.now()))
    });
    waiting.map(|(group, _)| group).collect()
}

/// How long the waiting groups can take to replace a silent member.
fn longest_session(schedule: &Schedule, waiting: &[GroupId]) -> Micros {
    let members = waiting.iter().flat_map(|group| schedule.members(*group));
    let of_brokers = schedule.brokers.first().map(|it| it.config.group_consumer_session_timeout_ms);
    let sessions = members.map(|(_, spec)| match spec.config.group_protocol {
        GroupProtocol::Classic => spec.config.session_timeout_ms,
        GroupProtocol::Consumer => of_brokers.unwrap_or_default(),
    });
    sessions.max().unwrap_or_default()
}

/// How long a transaction can stay open without its producer.
fn longest_transaction(schedule: &Schedule) -> Option<Micros> {
    let configs = schedule.producers.iter().map(|spec| &spec.config);
    let timeouts =
        configs.filter(|it| it.transactional_id.is_some()).map(|it| it.transaction_timeout_ms);
    let broker = &schedule.brokers.first()?.config;
    Some(timeouts.max()? + broker.transaction_abort_timed_out_transaction_cleanup_interval_ms)
}

/// The last action that affected the cluster, or a later full disk.
fn last_disturbance(run: &Run) -> Option<Time> {
    let past = run.schedule().actions.iter().take_while(|timed| timed.at <= run.now());
    let action = past.filter(|timed| affects_cluster(&timed.action)).last();
    let full = run.history().holdups.iter().rfind(|it| matches!(it.2, Event::DiskFull { .. }));
    action.map(|timed| timed.at).max(full.map(|(time, ..)| *time))
}

/// Of the brokers that are recovering their logs, the last to be done, and when.
pub(crate) fn last_recovery(run: &Run) -> Option<(Time, highwater_protocol::NodeId)> {
    let slow = run.schedule().brokers.iter().filter(|spec| spec.config.log_recovery_rate > 0);
    slow.filter_map(|spec| {
        let own = run.probe(run.now(), |probe| probe.recovery(spec.id))?;
        Some((own.since + own.length, spec.id))
    })
    .max()
}

/// When a partition or a broker last changed its state.
fn last_change(run: &Run) -> Time {
    let history = run.history();
    let partitions = history.partitions.iter().filter_map(|own| Some(own.changes.last()?.0));
    let brokers = history.brokers.iter().filter_map(|own| Some(own.states.last()?.0));
    partitions.chain(brokers).max().unwrap_or(Time::ZERO)
}

/// How long the cluster can take to notice a failure. A leader checks its followers twice in
/// `replica.lag.time.max.ms`.
fn longest_reaction(schedule: &Schedule) -> Micros {
    let lag = schedule.brokers.iter().map(|it| it.config.replica_lag_time_max_ms).max();
    failover(schedule) + lag.map_or(Micros::ZERO, |lag| lag + Micros(lag.0 / 2))
}

/// How long to wait for the controller's two periodic elections: at most their default interval.
/// Either may find a leader for a partition that has none.
fn election_period(schedule: &Schedule) -> Micros {
    let config = &schedule.controller_config;
    let preferred = config.leader_imbalance_check_interval_seconds;
    preferred.max(config.unclean_leader_election_interval_ms).min(Micros::from_secs(300))
}

impl Unfinished {
    /// `None` if the cluster has dealt with every failure, or the run has not reached its end.
    pub(crate) fn of(run: &Run, ledger: &Ledger, harms: &Harms) -> Option<Unfinished> {
        let (schedule, at) = (run.schedule(), run.now());
        let writes = ledger.producers.iter().map(|own| &own.outages);
        let mut outages = writes.chain(ledger.consumers.iter().map(|own| &own.outages));
        let groups = waiting_groups(run, ledger, &harms.groups);
        let (mut repairs, last) = (run.repairs(), run.future().last());
        repairs.extend(client_repairs(run, ledger, &groups));
        let is_at_risk = harms.get(Kind::AtRisk).is_some();
        let needs_repair = is_at_risk
            || run.has_failing_partition()
            || lacks_majority(schedule, &repairs)
            || repairs.contains(&Action::HealAll) && is_losing(ledger, at);
        // No repair and no patience ends the wait for a marker that was lost.
        let mut records = ledger.producers.iter().flat_map(|own| &own.runs);
        let hangs = records.any(|it| it.transaction == Some(TransactionFate::Hanging));
        // Nor the wait for a topic that was deleted.
        let lasts = |(id, own): &(_, Vec<(Time, Time)>)| {
            !run.metadata().has_deleted(*id) && own.last().is_some_and(|(_, to)| *to == at)
        };
        let waits = !groups.is_empty() || outages.any(|own| own.partitions.iter().any(lasts));
        let is_open = needs_repair || waits && !hangs;
        let latest = last_disturbance(run).filter(|_| is_open && at >= schedule.end)?;
        let producers = schedule.producers.iter().map(|spec| spec.config.request_timeout_ms);
        let consumers = schedule.consumers.iter().map(|spec| spec.config.request_timeout_ms);
        let timeout = producers
            .chain(consumers)
            .chain(longest_transaction(schedule))
            .fold(longest_session(schedule, &groups), Micros::max);
        let quiet_since = last_change(run).max(latest);
        let mut next =
            last.map_or(at, |timed| timed.at).max(last_recovery(run).unwrap_or_default().0);
        let is_idle = last.is_none() && at.since(quiet_since) >= failover(schedule);
        if is_idle && repairs.is_empty() && run.can_elect_uncleanly() {
            next = at.max(quiet_since + election_period(schedule));
            repairs.extend((next == at).then_some(ELECT_UNCLEAN));
        }
        repairs.extend(lower_minimums(run, ledger));
        if at.since(latest) >= longest_reaction(schedule) {
            repairs.extend(speed_ups(run));
            repairs.extend(lifted_throttles(run));
        }
        // A cut link can keep the cluster from ever finishing its reaction.
        let is_blocked = repairs.contains(&Action::HealAll)
            && at.since(quiet_since) >= longest_reaction(schedule);
        let is_reacting = run.is_reacting() && !is_blocked;
        // A client that still waits for a broker that is down moves on after its timeout.
        let is_waiting = !needs_repair
            && at.since(latest) < timeout
            && repairs.iter().all(|repair| repair.node().is_some());
        let is_stuck = !repairs.is_empty() && last.is_none() && !is_reacting && !is_waiting;
        let recovery = failover(schedule) + timeout;
        let until = next + recovery;
        let until = Time(until.0.div_ceil(ROUND.0).saturating_mul(ROUND.0));
        repairs.extend(rack_clients(run, &repairs));
        let repairs = [new_disks(run, &repairs), repairs].concat();
        Some(Unfinished { repairs, is_stuck, can_lose: is_at_risk, at, until })
    }

    /// The lines that a script needs to run on: the repairs if it is stuck, then the new length.
    pub fn lines(&self, schedule: &Schedule) -> Vec<String> {
        let (at, until) = (Duration::from_micros(self.at.0), Duration::from_micros(self.until.0));
        let repairs = self.needed(schedule).map(|action| format!("at {at} {action}"));
        repairs.chain([format!("run {until}")]).collect()
    }

    /// The text of the script with those lines.
    pub fn run_on(&self, text: &str, schedule: &Schedule) -> String {
        let insert = |text: String, action: String| edit::insert_action(&text, self.at, &action).0;
        edit::set_end(&self.needed(schedule).fold(text.to_owned(), insert), self.until)
    }

    fn needed(&self, schedule: &Schedule) -> impl Iterator<Item = String> {
        let needed = self.repairs.iter().filter(|_| self.is_stuck);
        needed.map(|action| Names::new(schedule).action(action))
    }
}
