//! Adds failures to a script's run, and chooses time, place and order during the run.
//!
//! The effect of a failure depends on what the cluster is doing at that time. So most failures come
//! shortly after a turning point: an ISR change, an election, a truncation or the loading of a log.
//! Many last until they have led to such changes. Power is often lost shortly before a flush.
//! All runs begin in the same way, so each continues from a copy of the run without failures.
//! Neighbouring schedules also share their first failures, and differ in the last ones.

use crate::faults::{Budget, Deed, Fault, Kind, with_faults};
use crate::judge::{Harm, Looks, is_of_losses};
use crate::random::Choices;
use crate::slices::{STEP, advance_to};
use crate::{Covered, Finding, is_first, trying};
use highwater_protocol::broker::ReplicaView;
use highwater_protocol::{Acks, Micros, NodeId, Time};
use highwater_scenario::Plan;
use highwater_scenario::ast::NodeRef;
use highwater_sim::ledger::harms;
use highwater_sim::pause::pause;
use highwater_sim::schedule::{Rack, TimedAction};
use highwater_sim::{Course, Run, Schedule};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Tries the schedules of one script.
pub(crate) struct Explorer {
    script: Rc<str>,
    plan: Plan,
    budget: Budget,
    /// Copies of the run without failures at different times, in order.
    stages: Vec<Run>,
    /// The turning points of the run without failures.
    turns: Vec<Time>,
    /// The most bursts of records in a schedule. There are none if every producer waits for the
    /// followers, or if the script expects other figures.
    bursts: u32,
    /// Whether brokers flush their logs in the run without failures.
    flushes: bool,
    deeds: BTreeMap<String, Option<Rc<Deed>>>,
    /// Beginnings that the next schedule may share, each with one failure more than the one before,
    /// and the first schedule of each.
    beginnings: Vec<(u64, Tried)>,
}

/// A schedule and its run.
#[derive(Clone)]
struct Tried {
    run: Run,
    harm: Option<Harm>,
    faults: Vec<Fault>,
    /// The failures whose end depends on what they lead to, by their places in `faults`.
    lasting: Vec<usize>,
    /// Bursts of records that may still be added.
    bursts: u32,
}

impl Tried {
    /// Ends these failures soon.
    fn end(&mut self, lasting: Vec<usize>, choices: &mut Choices) {
        for place in lasting {
            let fault = &mut self.faults[place];
            let time = self.run.now().max(fault.at) + Micros(choices.magnitude(LENGTH_BITS - 3));
            fault.length = Some(time.since(fault.at));
            add_actions(&mut self.run, fault.undoing());
        }
    }

    /// Runs on to where the next failure may come: often until the last one has changed something.
    async fn go_on(&mut self, choices: &mut Choices) {
        let Some(last) = self.faults.last() else { return };
        let run = &mut self.run;
        advance_to(run, last.at).await;
        match choices.number(0..=9) {
            0 => {
                let left = run.schedule().end.since(run.now()).0;
                advance_to(run, run.now() + Micros(choices.time(left))).await;
            }
            1 | 2 => {}
            3..=5 => wait_for(choices.number(1..=8), |c| c.turning_points, run).await,
            _ => wait_for(choices.number(1..=CHANGES_MAX), Course::changes, run).await,
        }
    }

    /// Waits for what the last failure leads to, then ends those that still last.
    async fn end_all(&mut self, choices: &mut Choices) {
        let Some(last) = self.faults.last().filter(|_| !self.lasting.is_empty()) else { return };
        advance_to(&mut self.run, last.at).await;
        wait_for(choices.number(1..=CHANGES_MAX), Course::changes, &mut self.run).await;
        let lasting = std::mem::take(&mut self.lasting);
        self.end(lasting, choices);
    }
}

/// How many neighbouring schedules share a failure that is their last one, the last but one, or an
/// earlier one. The most of them also share the kinds of failures.
const SHARING: [u64; 3] = [1, 4, 16];

/// How many copies of the run without failures are kept.
const STAGES: u64 = 64;

/// The longest that a failure lasts, as a power of two in microseconds: half a minute.
const LENGTH_BITS: u32 = 25;

/// The most changes of ISRs and leaders between two failures.
const CHANGES_MAX: u32 = 4;

/// The longest wait for them.
const PATIENCE: Micros = Micros::from_millis(10_000);

/// Time between two looks for a flush, and the most looks.
const LOOK: Micros = Micros::from_millis(20);
const LOOKS_MAX: u32 = 100;

/// The most records of a burst.
const RECORDS_MAX: u32 = 20_000;

/// The longest time from a burst of records to the next failure, likewise: eight milliseconds.
const BURST_BITS: u32 = 13;

impl Explorer {
    /// `None` if the script has errors.
    pub(crate) async fn new(script: &str, budget: &Budget) -> Option<Explorer> {
        let plan = highwater_scenario::compile(script).plan?;
        let recording = Looks::Everything.recording(&plan);
        let mut run = Run::checking(plan.schedule.clone(), recording);
        let (mut stages, mut turns) = (Vec::new(), Vec::new());
        for stage in 1..=STAGES {
            stages.push(run.clone());
            let next = Time(plan.schedule.end.0 * stage / STAGES);
            while run.now() < next && !run.is_cut_short() {
                let step = next.min(run.now() + STEP);
                while !run.advance_to(step, 1) && !run.is_cut_short() {
                    turns.push(run.now());
                }
                pause().await;
            }
        }
        turns.dedup();
        let is_wanted = has_weak_acks(&plan.schedule) && plan.expectations.iter().all(is_of_losses);
        let bursts = if is_wanted { budget.bursts() } else { 0 };
        let flushed = |replica: &ReplicaView| replica.flushed_offset > replica.log_start_offset;
        let flushes = run.view().brokers.iter().any(|own| own.replicas.iter().any(flushed));
        let (script, budget, deeds) = (script.into(), budget.clone(), BTreeMap::new());
        let (budget, beginnings) = (budget.for_schedule(&plan.schedule), Vec::new());
        Some(Explorer { script, plan, budget, stages, turns, bursts, flushes, deeds, beginnings })
    }

    /// Tries the schedule with this number. `None` if it does no harm.
    pub(crate) async fn attempt(&mut self, number: u64, covered: &mut Covered) -> Option<Finding> {
        let Tried { run, harm, faults, .. } = self.explore(number).await;
        covered.add_run(&run);
        Some(Finding { number, harm: harm?, script: with_faults(&self.script, &faults) })
    }

    /// The run of a schedule. The first of a seed has no added failures.
    async fn explore(&mut self, number: u64) -> Tried {
        let mut tried =
            if is_first(number) { self.tried(self.start()) } else { self.fail(number).await };
        trying::set(&self.script, &tried.faults);
        // An added failure leaves records at risk, or a limit undecided, only because the run ends
        // before it is over.
        let counts = |own: &Harm| {
            is_first(number)
                || !matches!(own, Harm::Grave(harms::Kind::AtRisk, _) | Harm::Undecided)
        };
        tried.harm = self.judge(&mut tried.run).await.filter(counts);
        trying::clear();
        tried
    }

    fn tried(&self, run: Run) -> Tried {
        let (faults, lasting, bursts) = (Vec::new(), Vec::new(), self.bursts);
        Tried { run, harm: None, faults, lasting, bursts }
    }

    /// The run of a schedule up to its last failure.
    async fn fail(&mut self, number: u64) -> Tried {
        let [.., most] = SHARING;
        let kinds = self.budget.draw(&mut Choices::new(number / most));
        for (place, kind) in kinds.iter().enumerate() {
            let later = kinds.len() - place - 1;
            let first = number - number % SHARING.get(later).unwrap_or(&most);
            if self.beginnings.get(place).is_some_and(|(known, _)| *known == first) {
                continue;
            }
            self.beginnings.truncate(place);
            let mut choices = Choices::new(first ^ (place as u64 + 1).rotate_right(8));
            let mut tried = match self.beginnings.last() {
                Some((_, beginning)) => beginning.clone(),
                None => self.tried(self.begin(&mut choices).await),
            };
            self.add(*kind, &mut tried, &mut choices).await;
            match later {
                0 => tried.end_all(&mut choices).await,
                _ => tried.go_on(&mut choices).await,
            }
            self.beginnings.push((first, tried));
        }
        self.beginnings.pop().map_or_else(|| self.tried(self.start()), |(_, tried)| tried)
    }

    /// Adds a failure of this kind, unless the run ends before.
    async fn add(&mut self, kind: Kind, tried: &mut Tried, choices: &mut Choices) {
        let Some(mut at) = self.next_time(kind, &mut tried.run, choices).await else { return };
        let ending = tried.lasting.extract_if(.., |_| choices.one_in(2)).collect();
        tried.end(ending, choices);
        if tried.bursts > 0 && choices.one_in(4) {
            tried.bursts -= 1;
            let burst = self.burst(at, choices);
            burst.iter().for_each(|burst| inject(&mut tried.run, burst));
            tried.faults.extend(burst);
            at += Micros(choices.magnitude(BURST_BITS));
        }
        let Some(mut fault) = self.fault(kind, at, &tried.run, choices) else { return };
        if fault.length.is_some() && choices.one_in(2) {
            fault.length = None;
            tried.lasting.push(tried.faults.len());
        }
        inject(&mut tried.run, &fault);
        tried.faults.push(fault);
        trying::set(&self.script, &tried.faults);
    }

    /// Finishes a run as far as needed, and returns the harm.
    pub(crate) async fn judge(&self, run: &mut Run) -> Option<Harm> {
        Looks::Everything.finish(run, &self.plan.expectations).await;
        Looks::Everything.harm(run, &self.plan.expectations)
    }

    /// The run without failures, at its start.
    pub(crate) fn start(&self) -> Run {
        self.stages[0].clone()
    }

    /// A copy of the run without failures at a random time, often a turning point.
    async fn begin(&self, choices: &mut Choices) -> Run {
        let end = self.plan.schedule.end;
        let time = match self.turns.len() as u32 {
            turns @ 1.. if choices.one_in(2) => self.turns[choices.below(turns) as usize],
            _ => Time(choices.time(end.0)),
        };
        let stage = self.stages.partition_point(|stage| stage.now() <= time).max(1) - 1;
        let mut run = self.stages[stage].clone();
        advance_to(&mut run, time).await;
        run
    }

    /// The time of the next failure, and the run shortly before it.
    async fn next_time(&self, kind: Kind, run: &mut Run, choices: &mut Choices) -> Option<Time> {
        let end = self.plan.schedule.end;
        let time = match kind == Kind::PowerLoss && self.flushes && choices.one_in(2) {
            true => before_a_flush(run).await,
            false => run.now() + Micros(choices.magnitude(LENGTH_BITS - 3)),
        };
        (time < end).then_some(time)
    }

    /// A failure of this kind that affects a random broker or its rack, often a current leader; or
    /// a member of a group.
    pub(crate) fn fault(
        &mut self,
        kind: Kind,
        at: Time,
        run: &Run,
        choices: &mut Choices,
    ) -> Option<Fault> {
        let broker = broker(run, choices);
        let of_broker = format!("broker {broker}");
        let text = match kind {
            Kind::Restart => format!("stop {of_broker}"),
            Kind::Cut | Kind::Slow => {
                let others = run.schedule().brokers.iter().filter(|other| other.id != broker);
                let others: Vec<NodeId> = others.map(|other| other.id).collect();
                let peer = match choices.number(0..=4) {
                    0 => "all".to_owned(),
                    3.. if !others.is_empty() => {
                        format!("broker {}", others[choices.below(others.len() as u32) as usize])
                    }
                    _ => controller(run, broker, choices),
                };
                let arrow = choices.of(&["->", "<-", "<->"]);
                let link = match arrow {
                    "<-" => format!("{peer} -> {of_broker}"),
                    _ => format!("{of_broker} {arrow} {peer}"),
                };
                match kind {
                    Kind::Slow => {
                        let latency = choices.of(&["20ms", "100ms", "500ms", "2s"]);
                        format!("slow {link} latency={latency}")
                    }
                    _ => format!("cut {link}"),
                }
            }
            Kind::SlowDisk => {
                let latency = choices.of(&["20ms", "200ms", "1s", "5s"]);
                format!("slow disk of {of_broker} latency={latency}")
            }
            Kind::Rack => {
                let rack = rack(run.schedule(), broker, choices)?;
                match choices.of(&["crash", "power-loss", "cut"]) {
                    "cut" => format!("cut {rack} <-> all"),
                    verb => format!("{verb} {rack}"),
                }
            }
            Kind::Member => member_failure(run.schedule(), choices)?,
            _ => format!("{} {of_broker}", kind.word()),
        };
        let deed = self.deed(text)?;
        let comes_back =
            !matches!(kind, Kind::Crash | Kind::PowerLoss | Kind::Rack) || choices.one_in(2);
        let length = comes_back.then(|| Micros(choices.magnitude(LENGTH_BITS).max(1_000)));
        Some(Fault { deed, at, length })
    }

    /// Several full batches of a producer that doesn't wait for the followers: some are
    /// acknowledged before these have fetched them.
    fn burst(&mut self, at: Time, choices: &mut Choices) -> Option<Fault> {
        let producers = self.plan.schedule.producers.iter();
        let weak: Vec<_> = producers.filter(|own| own.config.acks != Acks::All).collect();
        let producer = weak[choices.below(weak.len() as u32) as usize];
        let batch = producer.config.batch_size / producer.config.record_size.max(1);
        let records = (4 * batch.max(1)).next_multiple_of(1_000).min(RECORDS_MAX);
        let deed = self.deed(format!("produce {} {records}", producer.name))?;
        Some(Fault { deed, at, length: None })
    }

    fn deed(&mut self, text: String) -> Option<Rc<Deed>> {
        let script = &self.script;
        let new = |text: &String| Deed::new(script, text).map(Rc::new);
        self.deeds.entry(text).or_insert_with_key(new).clone()
    }
}

/// Runs on until something has happened `times` more, for as long as can be expected.
async fn wait_for(times: u32, count: impl Fn(&Course) -> u32, run: &mut Run) {
    let wanted = count(run.course()) + times;
    let end = (run.now() + PATIENCE).min(run.schedule().end);
    while count(run.course()) < wanted && !run.is_settled() && !run.is_cut_short() {
        let left = wanted - count(run.course());
        if run.advance_to(end.min(run.now() + STEP), left) && run.now() >= end {
            return;
        }
        pause().await;
    }
}

/// Runs on until shortly before the next flush, when a power loss takes most, and returns the time.
async fn before_a_flush(run: &mut Run) -> Time {
    let mut most = unflushed(run);
    for _ in 0..LOOKS_MAX {
        let mut next = run.clone();
        advance_to(&mut next, run.now() + LOOK).await;
        let left = unflushed(&next);
        if left < most {
            break;
        }
        (*run, most) = (next, left);
    }
    run.now() + Micros(1)
}

/// How many records a loss of power everywhere could take.
fn unflushed(run: &Run) -> i64 {
    let view = run.view();
    let replicas = view.brokers.iter().flat_map(|broker| &broker.replicas);
    replicas.map(|replica| replica.log_end_offset - replica.flushed_offset).sum()
}

/// Whether a producer doesn't wait for the followers.
pub(crate) fn has_weak_acks(schedule: &Schedule) -> bool {
    schedule.producers.iter().any(|producer| producer.config.acks != Acks::All)
}

/// Adds a failure to the future of a run.
pub(crate) fn inject(run: &mut Run, fault: &Fault) {
    add_actions(run, fault.actions());
}

fn add_actions(run: &mut Run, actions: Vec<TimedAction>) {
    let written = run.schedule().as_written();
    let mut future = written.actions[written.actions.len() - run.future().len()..].to_vec();
    for action in actions {
        future.insert(future.partition_point(|other| other.at <= action.at), action);
    }
    run.set_future(future);
}

/// A random broker; in half of the cases a current leader.
fn broker(run: &Run, choices: &mut Choices) -> NodeId {
    let leaders: Vec<NodeId> = run.partitions().filter_map(|partition| partition.leader).collect();
    match leaders.len() as u32 {
        count @ 1.. if choices.one_in(2) => leaders[choices.below(count) as usize],
        _ => {
            let brokers = &run.schedule().brokers;
            brokers[choices.below(brokers.len() as u32) as usize].id
        }
    }
}

/// A crash or an orderly stop of a random member of a group.
fn member_failure(schedule: &Schedule, choices: &mut Choices) -> Option<String> {
    let members: Vec<_> = schedule.consumers.iter().filter(|own| own.group().is_some()).collect();
    let member = members.get(choices.below(members.len().max(1) as u32) as usize)?;
    Some(format!("{} consumer {}", choices.of(&["crash", "stop"]), member.name))
}

/// Mostly the rack of this broker; else any, since a rack may have only controllers.
fn rack(schedule: &Schedule, broker: NodeId, choices: &mut Choices) -> Option<NodeRef> {
    let racks: Vec<&Rack> = schedule.racks().map(|(_, rack)| rack).collect();
    let own = racks.iter().find(|rack| rack.nodes.contains(&broker));
    let rack = match own.filter(|_| !choices.one_in(4)) {
        Some(own) => own,
        None => racks.get(choices.below(racks.len().max(1) as u32) as usize)?,
    };
    Some(NodeRef::rack(&rack.name))
}

/// The node from which a broker hears of elections. With ZooKeeper that is the broker that acts as
/// the controller; without a link to ZooKeeper itself, a broker loses its session.
fn controller(run: &Run, broker: NodeId, choices: &mut Choices) -> String {
    if run.schedule().features.kraft {
        return "controller".to_owned();
    }
    let active = run.view().zookeeper.and_then(|zookeeper| zookeeper.controller);
    let active = active.filter(|active| *active != broker && choices.one_in(2));
    active.map_or_else(|| "zookeeper".to_owned(), |active| format!("broker {active}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use highwater_sim::pause::at_once;

    #[test]
    fn flushes_are_noticed() {
        let flushes = |broker: &str, topic: &str| {
            let script = format!(
                "brokers 1..3 {broker}\ntopic orders replicas=[1,2,3] {topic}\n\
                 producer web acks=all rate=100/s\nrun 5s\n"
            );
            let explorer = at_once(Explorer::new(&script, &Budget::default()));
            explorer.expect("a valid script").flushes
        };
        assert!(flushes("", "flush.messages=100"));
        assert!(flushes("log.flush.interval.messages=100", ""));
        assert!(flushes("log.flush.scheduler.interval.ms=1s", "flush.ms=1s"));
        assert!(!flushes("", ""));
    }

    /// Three replicas flush every 100 records, once a second.
    #[test]
    fn power_is_lost_before_a_flush() {
        let script = "brokers 1..3\ntopic orders replicas=[1,2,3] flush.messages=100\n\
            producer web acks=all rate=100/s\nrun 30s\n";
        let plan = highwater_scenario::compile(script).plan.expect("a valid script");
        let mut run = Run::new(plan.schedule);
        run.advance_to(Time(5_300_000), u32::MAX);
        assert!(unflushed(&run) < 200, "{}", unflushed(&run));
        let time = at_once(before_a_flush(&mut run));
        assert!(unflushed(&run) > 280, "{}", unflushed(&run));
        assert!(run.now() < time && time < Time(6_500_000), "{time}");
    }
}
