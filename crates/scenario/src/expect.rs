//! What a script expects of a finished run, and whether it came true.

mod decisive;
mod groups;
mod limits;
mod logs;
mod runs;

use crate::ast::{Comparison, Expected, Measure};
use crate::literal::{Duration, TimeUnit};
use crate::{Expectation, Subject};
use highwater_protocol::{
    ErrorCode, Event, FactId, Micros, NodeId, PartitionId, Time, TopicId, order,
};
use highwater_sim::history::ConsumerHistory;
use highwater_sim::ledger::{Fate, Ledger, ProgramLedger};
use highwater_sim::{Fact, Outcome, PartitionHistory, ProducerOutcome, Run, TraceEvent};
use std::fmt;
use std::ops::Deref;

pub(crate) use runs::{NumberRuns, normalise};

/// What a run had where an expectation looks.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Observed {
    /// The run stopped before the instant in question, or before a program's losses were decided.
    /// Or the program hasn't created the topic or partition. Or a limit is undecided, or exceeded
    /// only by records that have no latency.
    Unknown,
    /// Nobody, or nothing known at that time.
    None,
    Number(i64),
    Duration(Micros),
    /// Numbers, as ascending runs of first and last.
    Set(NumberRuns),
    /// Kafka's errors, ascending by number.
    Errors(Vec<ErrorCode>),
    /// The producer has `acks=all`.
    All,
}

/// Whether an expectation came true.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Checked {
    pub line: u32,
    pub text: String,
    pub holds: bool,
    pub observed: Observed,
    /// If it doesn't hold, the fact that decided it.
    pub decisive: Option<FactId>,
}

pub fn check(expectations: &[Expectation], run: &Run) -> Vec<Checked> {
    if expectations.is_empty() {
        return Vec::new();
    }
    check_with(expectations, run, &run.outcome(), &run.ledger())
}

/// The same, where the fate of the records is worked out already.
pub fn check_with(
    expectations: &[Expectation],
    run: &Run,
    outcome: &Outcome,
    ledger: &Ledger,
) -> Vec<Checked> {
    let verdict = |expectation: &Expectation| {
        let check = Check { expectation, run, outcome, program: &ledger.program };
        let is_reached = expectation.at.unwrap_or(run.schedule().end) <= run.now();
        let observed = match is_reached {
            true if expectation.measure.takes_limit() => limits::observe(expectation, run, ledger),
            true => check.observe(),
            false => Observed::Unknown,
        };
        let holds = compare(&observed, expectation.comparison, &expectation.value);
        let decisive = if holds || !is_reached { None } else { check.decisive(ledger) };
        Checked {
            line: expectation.line,
            text: expectation.text.clone(),
            holds,
            observed,
            decisive,
        }
    };
    expectations.iter().map(verdict).collect()
}

/// Whether an expectation held.
pub fn holds(expectation: &Expectation, run: &Run, outcome: &Outcome) -> bool {
    let observed = match expectation.measure.takes_limit() {
        true => limits::observe(expectation, run, &run.ledger()),
        false => Check { expectation, run, outcome, program: &run.program_ledger() }.observe(),
    };
    compare(&observed, expectation.comparison, &expectation.value)
}

/// The fact that gave an expectation's measure its value, whether or not it holds.
pub fn decisive(
    expectation: &Expectation,
    run: &Run,
    outcome: &Outcome,
    ledger: &Ledger,
) -> Option<FactId> {
    Check { expectation, run, outcome, program: &ledger.program }.decisive(ledger)
}

struct Check<'a> {
    expectation: &'a Expectation,
    run: &'a Run,
    outcome: &'a Outcome,
    program: &'a ProgramLedger,
}

impl Deref for Check<'_> {
    type Target = Expectation;

    fn deref(&self) -> &Expectation {
        self.expectation
    }
}

impl<'a> Check<'a> {
    fn observe(&self) -> Observed {
        match self.measure {
            _ if self.is_about_nothing() => Observed::Unknown,
            Measure::LostValues => self.values(|producer| &producer.lost_values),
            Measure::DuplicatedValues => self.values(|producer| &producer.duplicated_values),
            Measure::Diverged => Observed::Set(logs::diverged(self)),
            Measure::Errors => Observed::Errors(self.errors()),
            Measure::Acks => self.acks(),
            Measure::Position => self.position(),
            Measure::Read => Observed::Number(self.read()),
            measure if measure.counts_records() => self.count(),
            measure if measure.is_about_groups() => groups::observe(self),
            _ => self.of_partitions(),
        }
    }

    fn count(&self) -> Observed {
        let history = &self.run.history().producers;
        let series = |index: usize, time: Time| match self.measure {
            Measure::Produced => history.get(index)?.produced.at(time),
            _ => history.get(index)?.acknowledged.at(time),
        };
        let of_one = |(index, producer): (usize, &ProducerOutcome)| match self.at {
            Some(time) => series(index, time).unwrap_or(0),
            None => counted(self.measure, producer) as i64,
        };
        // Without a producer's name, the order in which groups have processed records counts too.
        let is_order = (self.measure, self.subject) == (Measure::Reordered, Subject::Everything);
        let processed =
            self.outcome.groups.iter().filter(|_| is_order).map(|it| it.reordered as i64);
        let (own, undecided) = self.of_program().unwrap_or_default();
        let least = own + self.producers().map(of_one).chain(processed).sum::<i64>();
        let holds = |count| compare(&Observed::Number(count), self.comparison, &self.value);
        // A program can end before the election that decides, and mustn't pass for that reason.
        match holds(least) && !holds(least + undecided) {
            true => Observed::Unknown,
            false => Observed::Number(least),
        }
    }

    /// The program's count, and by how much records that are at risk can still raise it.
    fn of_program(&self) -> Option<(i64, i64)> {
        let is_meant = matches!(self.subject, Subject::Everything | Subject::Program);
        let ledger = is_meant.then_some(self.program)?;
        let count = |fate| ledger.count(fate) as i64;
        let own = match self.measure {
            Measure::Acknowledged => self.run.history().program.acknowledged.at(self.time())?,
            Measure::Lost => return Some((count(Fate::Lost), count(Fate::AtRisk))),
            Measure::AtRisk => count(Fate::AtRisk),
            Measure::Aborted => count(Fate::Aborted),
            Measure::Hanging => count(Fate::Hanging),
            Measure::Hidden => ledger.hidden as i64,
            Measure::Exposed => count(Fate::Exposed),
            Measure::Skipped => ledger.skipped as i64,
            _ => return None,
        };
        Some((own, 0))
    }

    fn producers(&self) -> impl Iterator<Item = (usize, &'a ProducerOutcome)> {
        self.outcome.producers.iter().enumerate().filter(|(index, _)| self.is_about(*index))
    }

    fn is_about(&self, producer: usize) -> bool {
        match self.subject {
            Subject::Producer(own) => usize::from(own) == producer,
            other => other != Subject::Program,
        }
    }

    /// The client that it is about.
    fn client(&self) -> Option<NodeId> {
        match self.subject {
            Subject::Producer(index) => Some(self.run.producer_node(usize::from(index))),
            Subject::Consumer(index) => Some(self.run.consumer_node(usize::from(index))),
            _ => None,
        }
    }

    /// The partitions that it is about.
    fn partitions(&self) -> impl Iterator<Item = &'a PartitionHistory> {
        // With a program, several topics can have had the name.
        let name = |topic| self.run.schedule().topic_name(topic);
        self.run.history().partitions.iter().filter(move |known| match self.subject {
            Subject::Topic(topic) => name(known.topic) == name(TopicId(topic)),
            Subject::Partition(topic, index) => {
                known.index == index && name(known.topic) == name(TopicId(topic))
            }
            _ => true,
        })
    }

    /// Those of them that were created by the time looked at.
    fn created(&self) -> impl Iterator<Item = &'a PartitionHistory> {
        self.partitions().filter(|known| !known.changes_until(self.time()).is_empty())
    }

    /// Whether it names what a program could have created, and hasn't.
    fn is_about_nothing(&self) -> bool {
        let is_named = matches!(self.subject, Subject::Topic(_) | Subject::Partition(..));
        let mut all = self.run.history().partitions.iter();
        self.run.schedule().is_live()
            && (is_named && self.created().next().is_none()
                || self.within.is_some() && !all.any(|it| self.is_within(it.partition)))
    }

    fn values(&self, values: fn(&ProducerOutcome) -> &Vec<(u64, u64)>) -> Observed {
        let run = |(first, count): &(u64, u64)| (*first, first + count - 1);
        let all = self.producers().flat_map(|(_, p)| values(p)).filter(|r| r.1 > 0);
        Observed::Set(normalise(all.map(run).collect()))
    }

    /// Errors that sends failed or were repeated with; or that a consumer met.
    fn errors(&self) -> Vec<ErrorCode> {
        let client = self.client();
        let own = self.run.trace().facts.iter().filter(|(_, fact)| Some(fact.node) == client);
        let mut errors: Vec<ErrorCode> = own.filter_map(|(_, fact)| error(fact)).collect();
        order::sort(&mut errors);
        errors.dedup();
        errors
    }

    fn acks(&self) -> Observed {
        let Subject::Producer(index) = self.subject else { return Observed::Unknown };
        let acks = self.run.schedule().producers[usize::from(index)].config.acks;
        acks.count().map_or(Observed::All, |count| Observed::Number(count as i64))
    }

    fn consumer(&self) -> Option<&'a ConsumerHistory> {
        let Subject::Consumer(consumer) = self.subject else { return None };
        self.run.history().consumers.get(usize::from(consumer))
    }

    /// Whether `in` names this partition, or none.
    fn is_within(&self, id: PartitionId) -> bool {
        let known = self.run.history().partition(id).map(|known| (known.topic.0, known.index));
        self.within.is_none() || self.within == known
    }

    fn position(&self) -> Observed {
        let Some(consumer) = self.consumer() else { return Observed::None };
        let positions = consumer.positions.iter().filter(|(id, _)| self.is_within(*id));
        let time = self.time();
        Observed::Number(positions.filter_map(|(_, series)| series.at(time)).sum())
    }

    /// Records handed to the consumer's application up to the time looked at.
    fn read(&self) -> i64 {
        self.consumer().and_then(|consumer| consumer.read.at(self.time())).unwrap_or(0)
    }

    fn time(&self) -> Time {
        self.at.unwrap_or(self.run.history().now)
    }

    fn of_partitions(&self) -> Observed {
        let time = self.time();
        let partitions: Vec<&PartitionHistory> = self.created().collect();
        let sum = |of: &dyn Fn(&PartitionHistory) -> i64| {
            Observed::Number(partitions.iter().map(|partition| of(partition)).sum())
        };
        let leader = |p: &PartitionHistory| p.changes_until(time).last()?.2.registration.leader;
        match self.measure {
            Measure::Leaders => sum(&|p| i64::from(leader(p) == self.broker)),
            Measure::UncleanElections => sum(&|p| unclean_elections(p, time)),
            Measure::Truncated => sum(&|p| truncated(p, self.broker, time)),
            Measure::Leaderless if !partitions.is_empty() => {
                Observed::Duration(Micros(partitions.iter().map(|p| leaderless(p, time).0).sum()))
            }
            _ => partitions.last().map_or(Observed::None, |p| self.of_partition(p, time)),
        }
    }

    fn of_partition(&self, partition: &PartitionHistory, time: Time) -> Observed {
        let number = |value: Option<i64>| value.map_or(Observed::None, Observed::Number);
        let nodes = |nodes: &[NodeId]| {
            Observed::Set(normalise(nodes.iter().map(|n| (n.0.into(), n.0.into())).collect()))
        };
        let Some((_, _, change)) = partition.changes_until(time).last() else {
            return Observed::None;
        };
        let state = &change.registration;
        let replica = |broker: Option<NodeId>| broker.and_then(|broker| partition.replica(broker));
        match (self.measure, self.broker) {
            (Measure::Leader, _) => number(state.leader.map(|leader| i64::from(leader.0))),
            (Measure::LeaderEpoch, _) => number(Some(state.leader_epoch.into())),
            (Measure::PartitionEpoch, _) => number(Some(state.partition_epoch.into())),
            (Measure::Isr, _) => nodes(&state.isr),
            (Measure::Elr, _) => nodes(&state.elr),
            (Measure::LastKnownLeader, _) => {
                number(state.last_known_elr.first().map(|leader| i64::from(leader.0)))
            }
            (Measure::Replicas, _) => nodes(&state.replicas),
            (Measure::IsrSize, _) => number(Some(state.isr.len() as i64)),
            (Measure::LastStableOffset, _) => {
                let own = self.run.history().last_stable(partition.partition);
                number(own.unwrap_or(&partition.high_watermark).at(time))
            }
            (Measure::HighWatermark, None) => number(partition.high_watermark.at(time)),
            (Measure::HighWatermark, broker) => {
                number(replica(broker).and_then(|replica| replica.high_watermark.at(time)))
            }
            (_, broker) => {
                let replica = replica(broker.or(state.leader));
                number(replica.and_then(|replica| replica.log_end_offset.at(time)))
            }
        }
    }
}

/// The error that a client met.
fn error(fact: &Fact) -> Option<ErrorCode> {
    match fact.event {
        TraceEvent::Node(
            Event::Retried { error, .. }
            | Event::Refused { error, .. }
            | Event::OffsetRefused { error, .. }
            | Event::ConsumerFailed { error, .. }
            | Event::CommitFailed { error }
            | Event::TransactionFailed { error, .. }
            | Event::TransactionCallFailed { error, .. }
            | Event::ProducerReplaced { error }
            | Event::CoordinatorLost { error },
        ) => Some(error),
        _ => None,
    }
}

fn counted(measure: Measure, producer: &ProducerOutcome) -> u64 {
    match measure {
        Measure::Produced => producer.produced,
        Measure::Acknowledged => producer.acknowledged,
        Measure::Refused => producer.refused,
        Measure::TimedOut => producer.timed_out,
        Measure::Pending => producer.pending,
        Measure::Lost => producer.lost,
        Measure::AtRisk => producer.at_risk,
        Measure::Duplicated => producer.duplicated,
        Measure::Reordered => producer.reordered,
        Measure::Aborted => producer.aborted,
        Measure::Hanging => producer.hanging,
        Measure::Hidden => producer.hidden,
        Measure::Exposed => producer.exposed,
        _ => producer.failed_but_present,
    }
}

fn unclean_elections(partition: &PartitionHistory, time: Time) -> i64 {
    let states = partition.changes_until(time).iter().map(|(_, _, change)| &change.registration);
    let pairs = states.clone().zip(states.skip(1));
    pairs.filter(|(before, now)| now.is_elected_uncleanly(before)).count() as i64
}

/// Records cut off the logs of a broker, or of all, up to `time`.
fn truncated(partition: &PartitionHistory, broker: Option<NodeId>, time: Time) -> i64 {
    let replicas = partition.replicas.iter();
    let selected = replicas.filter(|replica| broker.is_none_or(|broker| broker == replica.broker));
    let truncations = selected.flat_map(|replica| &replica.truncations);
    truncations.filter(|(at, _, _)| *at <= time).map(|(_, _, count)| i64::from(*count)).sum()
}

/// How long the partition had no leader, from its creation up to `time`.
fn leaderless(partition: &PartitionHistory, time: Time) -> Micros {
    let intervals = partition.leaderless(time).into_iter();
    intervals.fold(Micros::ZERO, |sum, (start, end)| sum + end.since(start))
}

/// Whether the comparison holds. What cannot be compared does not hold.
fn compare(observed: &Observed, comparison: Comparison, value: &Expected) -> bool {
    use std::cmp::Ordering;
    use {Comparison as C, Expected as E, Observed as O};
    let ordered = |ordering: Ordering| match comparison {
        C::Equal => ordering.is_eq(),
        C::NotEqual => ordering.is_ne(),
        C::Less => ordering.is_lt(),
        C::AtMost => ordering.is_le(),
        C::Greater => ordering.is_gt(),
        C::AtLeast => ordering.is_ge(),
        C::Include | C::Exclude => false,
    };
    match (observed, value) {
        (O::Unknown, _) => false,
        (O::Number(number), E::Number(value)) => {
            ordered(i128::from(*number).cmp(&i128::from(*value)))
        }
        (O::Duration(length), E::Duration(value)) => ordered(length.0.cmp(&value.micros)),
        (O::None, E::None) | (O::All, E::All) => comparison == C::Equal,
        (O::All, _) | (_, E::All) => comparison == C::NotEqual,
        (O::None, _) | (O::Number(_), E::None) => comparison == C::NotEqual,
        (O::Set(set), value) => {
            let value = match value {
                E::Set(runs) => normalise(runs.clone()),
                E::Number(number) => vec![(*number, *number)],
                E::None => Vec::new(),
                E::Duration(_) | E::Error(_) | E::All => return false,
            };
            match comparison {
                C::Equal => *set == value,
                C::NotEqual => *set != value,
                C::Include => runs::includes(set, &value),
                C::Exclude => !runs::meets(set, &value),
                _ => false,
            }
        }
        (O::Errors(errors), E::None) => errors.is_empty() == (comparison == C::Equal),
        (O::Errors(errors), E::Error(name)) => {
            let has = errors.iter().any(|error| error.name() == name);
            match comparison {
                C::Include => has,
                C::Exclude => !has,
                C::Equal => has && errors.len() == 1,
                _ => !(has && errors.len() == 1),
            }
        }
        _ => false,
    }
}

impl fmt::Display for Observed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Observed::Unknown => f.write_str("unknown"),
            Observed::None => f.write_str("none"),
            Observed::All => f.write_str("all"),
            Observed::Number(number) => number.fmt(f),
            Observed::Duration(Micros(micros @ 1..1_000_000)) => {
                Duration { micros: *micros, unit: TimeUnit::Milli }.fmt(f)
            }
            Observed::Duration(length) => {
                Duration { micros: length.0, unit: TimeUnit::Second }.fmt(f)
            }
            Observed::Set(runs) if runs.is_empty() => f.write_str("none"),
            Observed::Set(runs) => {
                let one_or_many =
                    runs.iter().map(|(first, last)| last - first + 1).sum::<u64>() <= 8;
                match one_or_many {
                    true => {
                        let each = runs.iter().flat_map(|(first, last)| *first..=*last);
                        Expected::Set(each.map(|number| (number, number)).collect()).fmt(f)
                    }
                    false => Expected::Set(runs.clone()).fmt(f),
                }
            }
            Observed::Errors(errors) if errors.is_empty() => f.write_str("none"),
            Observed::Errors(errors) => {
                let names: Vec<&str> = errors.iter().map(|error| error.name()).collect();
                f.write_str(&names.join(", "))
            }
        }
    }
}
