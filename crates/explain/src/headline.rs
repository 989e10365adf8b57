//! The verdict on a run in one sentence: what became of the data, the worst first.

use crate::message::figures::{count, rough_duration, short_instant};
use crate::message::fill;
use highwater_protocol::{Acks, Micros, Time};
use highwater_scenario::Lang;
use highwater_sim::history::{Interval, ProducerHistory};
use highwater_sim::ledger::{Ledger, ProducerLedger};
use highwater_sim::schedule::{Action, ProducerSpec};
use highwater_sim::{Outcome, Run, Schedule};
use std::cmp::Reverse;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Totals {
    pub produced: u64,
    pub acknowledged: u64,
    pub lost: u64,
    pub refused: u64,
    pub timed_out: u64,
    pub duplicated: u64,
    pub pending: u64,
}

impl Totals {
    pub fn of(outcome: &Outcome) -> Totals {
        let mut sum = Totals::default();
        for p in &outcome.producers {
            sum.produced += p.produced;
            sum.acknowledged += p.acknowledged;
            sum.lost += p.lost;
            sum.refused += p.refused;
            sum.timed_out += p.timed_out;
            sum.duplicated += p.duplicated;
            sum.pending += p.pending;
        }
        sum
    }
}

/// What a run came to. Expectations of a script play no part: they are about the script's author.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Headline {
    /// Acknowledged records were lost.
    Lost(u64),
    /// No write succeeded from an instant to the end of the run, though records were sent.
    WritesStopped {
        /// When the last write succeeded, or the next record began to wait.
        since: Time,
        /// The producers concerned; empty if no producer fared better.
        of: Vec<String>,
    },
    /// No write succeeded at all.
    NoWrites,
    /// Records are in the log more than once.
    Duplicated(u64),
    /// Records were refused, timed out or got no response, while others got through.
    Failed(u64),
    /// Every record got through, but some waited this long: longer than a failover takes.
    Waited(Micros),
    /// Every record fared well, but brokers failed, and with this `acks` records can be lost then.
    NotGuaranteed(Acks),
    /// Every record fared well.
    Good,
    /// No record was sent.
    Empty,
}

/// How good a headline is; shown by sign and word, never by colour alone.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    Good,
    /// Nothing was lost, but not all is well.
    Fair,
    Bad,
    Neutral,
}

/// A record that has waited for less than this at the end of a run may still get through.
const PATIENCE: Micros = Micros::from_millis(1_000);

/// The same while other records get through: with slow links they queue for seconds.
const PATIENCE_IN_QUEUE: Micros = Micros::from_millis(5_000);

impl Headline {
    pub fn new(run: &Run, totals: &Totals, ledger: &Ledger) -> Headline {
        let longest = longest_latency(ledger);
        let pending = if is_unanswered(run) { totals.pending } else { 0 };
        let failed = totals.refused + totals.timed_out + pending;
        match totals {
            Totals { lost: 1.., .. } => Headline::Lost(totals.lost),
            Totals { produced: 0, .. } => Headline::Empty,
            Totals { acknowledged: 0, .. } if failed > 0 => Headline::NoWrites,
            _ => writes_stopped(run).unwrap_or(match (totals.duplicated, failed) {
                (0, 0) if longest > patience(run.schedule()) => Headline::Waited(longest),
                (0, 0) => not_guaranteed(run).map_or(Headline::Good, Headline::NotGuaranteed),
                (0, failed) => Headline::Failed(failed),
                (duplicated, _) => Headline::Duplicated(duplicated),
            }),
        }
    }

    pub fn tone(&self) -> Tone {
        match self {
            Headline::Lost(_) => Tone::Bad,
            Headline::Good => Tone::Good,
            Headline::NotGuaranteed(_) | Headline::Empty => Tone::Neutral,
            _ => Tone::Fair,
        }
    }

    pub fn sentence(&self, lang: Lang) -> String {
        let texts = highwater_words::texts(lang).verdict;
        match self {
            Headline::Lost(records) => fill(texts.head_lost, &[&count(*records)]),
            Headline::WritesStopped { since, of } => {
                let since = short_instant(*since);
                match &of[..] {
                    [] => fill(texts.head_stopped, &[&since]),
                    _ => fill(texts.head_stopped_of, &[&since, &of.join(texts.list)]),
                }
            }
            Headline::NoWrites => texts.head_no_writes.to_owned(),
            Headline::Duplicated(records) => fill(texts.head_duplicated, &[&count(*records)]),
            Headline::Failed(records) => fill(texts.head_failed, &[&count(*records)]),
            Headline::Waited(length) => fill(texts.head_waited, &[&rough_duration(*length)]),
            Headline::NotGuaranteed(acks) => fill(texts.head_not_guaranteed, &[&acks.to_string()]),
            Headline::Good => texts.head_good.to_owned(),
            Headline::Empty => texts.head_empty.to_owned(),
        }
    }
}

/// Shorter waits are part of how batches go.
const WAIT_MIN: Micros = Micros::from_millis(1_000);

/// How long a producer's records waited without any acknowledgement.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Waits {
    /// The producer, if there are several.
    pub of: Option<String>,
    pub longest: Interval,
    pub times: usize,
}

impl Waits {
    /// Those of the producer that waited longest; `None` if nobody did for long.
    pub fn of(run: &Run) -> Option<Waits> {
        let specs = &run.schedule().producers;
        let waits = run.history().producers.iter().zip(specs).filter_map(|(producer, spec)| {
            let waits = producer.waits(run.now(), WAIT_MIN);
            let longest = waits.iter().max_by_key(|(from, to)| (to.since(*from), Reverse(*from)));
            let of = (specs.len() > 1).then(|| spec.name.clone());
            longest.map(|longest| Waits { of, longest: *longest, times: waits.len() })
        });
        waits.max_by_key(|Waits { longest: (from, to), .. }| (to.since(*from), Reverse(*from)))
    }

    pub fn clause(&self, lang: Lang) -> String {
        let words = highwater_words::texts(lang);
        let texts = &words.verdict;
        let (from, to) = self.longest;
        let rough = |time: Time| rough_duration(Micros(time.0));
        let clause = match self.times {
            1 => fill(texts.no_acks, &[&rough(from), &rough(to)]),
            times => fill(texts.no_acks_often, &[&rough_duration(to.since(from)), &count(times)]),
        };
        match &self.of {
            Some(name) => fill(words.why.producer, &[name]) + words.page.colon + &clause,
            None => clause,
        }
    }
}

/// The records of all producers that were acknowledged late.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Late {
    pub records: u64,
    pub longest: Micros,
}

impl Late {
    pub fn of(ledger: &Ledger) -> Option<Late> {
        let records = ledger.producers.iter().map(ProducerLedger::late).sum();
        (records > 0).then(|| Late { records, longest: longest_latency(ledger) })
    }

    pub fn clause(&self, lang: Lang) -> String {
        let text = highwater_words::texts(lang).verdict.late;
        fill(text, &[&count(self.records), &rough_duration(self.longest)])
    }
}

fn longest_latency(ledger: &Ledger) -> Micros {
    ledger.producers.iter().map(|own| own.latency.max).max().unwrap_or_default()
}

/// What a failover takes at most after the crashed broker's session has ended.
const FAILOVER_REST: Micros = Micros::from_millis(5_000);

/// How long writes wait at most for a new leader after theirs has crashed.
pub fn failover(schedule: &Schedule) -> Micros {
    let sessions = schedule.brokers.iter().map(|own| own.config.zookeeper_session_timeout_ms);
    let session = match schedule.features.kraft {
        true => schedule.controller_config.broker_session_timeout_ms,
        false => sessions.max().unwrap_or_default(),
    };
    session + FAILOVER_REST
}

/// How long writes may wait before the verdict says so. They have to wait for a new leader only if
/// a broker fails suddenly.
pub(crate) fn patience(schedule: &Schedule) -> Micros {
    if fails_suddenly(schedule) { failover(schedule) } else { FAILOVER_REST }
}

/// Whether brokers fail in ways that others notice only after a timeout.
fn fails_suddenly(schedule: &Schedule) -> bool {
    use Action::{Crash, Cut, Pause, PowerLoss};
    let is_sudden = |action: &Action| matches!(action, Crash(_) | PowerLoss(_) | Pause(_) | Cut(_));
    schedule.actions.iter().any(|timed| is_sudden(&timed.action))
}

/// The `acks` of a producer whose acknowledged records the failures of this run could have taken.
fn not_guaranteed(run: &Run) -> Option<Acks> {
    let sending = run.history().producers.iter().zip(&run.schedule().producers);
    let weak = |(own, spec): (&ProducerHistory, &ProducerSpec)| {
        (spec.config.acks != Acks::All && !own.produced.is_empty()).then_some(spec.config.acks)
    };
    sending.filter_map(weak).next().filter(|_| fails_suddenly(run.schedule()))
}

/// Whether a record has waited for longer than [`PATIENCE_IN_QUEUE`] at the end.
fn is_unanswered(run: &Run) -> bool {
    let Some(then) = run.now().0.checked_sub(PATIENCE_IN_QUEUE.0).map(Time) else { return false };
    run.history().producers.iter().any(|own| {
        let done = own.acknowledged.last().unwrap_or(0) + own.refused.last().unwrap_or(0);
        own.produced.at(then).unwrap_or(0) > done
    })
}

fn writes_stopped(run: &Run) -> Option<Headline> {
    let sending = run.history().producers.iter().zip(&run.schedule().producers);
    let sending: Vec<_> = sending.filter(|(own, _)| !own.produced.is_empty()).collect();
    let stopped =
        sending.iter().filter_map(|(own, spec)| Some((stopped_at(own, run.now())?, spec)));
    let stopped: Vec<_> = stopped.collect();
    let since = stopped.iter().map(|(since, _)| *since).max()?;
    let all = stopped.len() == sending.len();
    let of = stopped.iter().filter(|_| !all).map(|(_, spec)| spec.name.clone()).collect();
    Some(Headline::WritesStopped { since, of })
}

/// Since when no write of a producer has succeeded, if a record sent since then has waited for
/// longer than [`PATIENCE`] at `end`.
fn stopped_at(producer: &ProducerHistory, end: Time) -> Option<Time> {
    let last = producer.acknowledged.last_point().map_or(Time::ZERO, |(time, _)| time);
    let next = producer.produced.count_until(last);
    let next = (next < producer.produced.len()).then(|| producer.produced.get(next).0)?;
    producer.waits_since(end).filter(|_| next + PATIENCE <= end)
}
