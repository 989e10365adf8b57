//! Whether a client stayed within a limit, and when it didn't.

use highwater_protocol::{Micros, PartitionId, Time, order};

use super::delays::Wait;
use super::harms::{Kind, Owner, Part};
use super::{Answer, DELAY, Interval, Ledger, Outages, clipped, total};
use crate::Run;
use crate::history::GroupHistory;
use crate::pause::{self, pause};
use crate::recording::series::Scan;
use crate::schedule::{ClientLimit, LimitMeasure};

/// Two outages with no more than this between them are one: a record got through by chance.
pub const BREAK: Micros = Micros::from_millis(1);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LimitResult {
    Held,
    /// There was nothing to measure, or the run ended in a wait that may yet exceed the limit.
    Undecided,
    Exceeded,
}

/// A limit, and what a run had.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Measured {
    pub limit: ClientLimit,
    pub result: LimitResult,
    /// In the unit of the bound. `None` if no record was acknowledged, read or committed.
    pub value: Option<u64>,
    /// Whether the longest outage had not ended.
    pub is_open: bool,
    /// Of a latency: the records that failed, or had waited too long by the end. They exceed the
    /// limit, but aren't in the value.
    pub unacknowledged: u64,
    /// An instant of the wait, or of the lag, that has the value. If that is within the limit, an
    /// instant at which the first of those records waited.
    pub peak: Option<Time>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LimitLedger {
    pub measured: Measured,
    /// The times that exceed the limit. Empty unless that is the result.
    pub parts: Vec<Part>,
}

impl Measured {
    /// Whether the value itself exceeds the limit.
    pub fn is_too_high(&self) -> bool {
        self.value >= Some(self.limit.too_much())
    }

    /// Its harm's amount. That is the least possible one if unacknowledged records decide.
    pub fn amount(&self) -> u64 {
        self.value.unwrap_or(0).max(self.limit.too_much())
    }

    /// Whether the true figure can be higher than its amount.
    pub fn is_at_least(&self) -> bool {
        self.is_open || !self.is_too_high()
    }
}

impl Ledger {
    /// The lowest limit of a kind that a client has exceeded.
    pub fn exceeded(&self, kind: Kind, of: u16) -> Option<&LimitLedger> {
        let own = self.limits.iter().filter(|LimitLedger { measured, .. }| {
            (measured.limit.kind(), measured.limit.of, measured.result)
                == (kind, of, LimitResult::Exceeded)
        });
        own.min_by_key(|it| it.measured.limit.too_much())
    }
}

impl LimitLedger {
    /// `parts` count only if the value is too high, or if unacknowledged records have `exceeded`
    /// the limit.
    fn new(limit: ClientLimit, value: Option<u64>, parts: Vec<Part>, more: LimitResult) -> Self {
        let mut measured =
            Measured { limit, result: more, value, is_open: false, unacknowledged: 0, peak: None };
        if measured.is_too_high() {
            measured.result = LimitResult::Exceeded;
        } else if value.is_none() && more == LimitResult::Held {
            measured.result = LimitResult::Undecided;
        }
        let parts = if measured.result == LimitResult::Exceeded { parts } else { Vec::new() };
        LimitLedger { measured, parts }
    }
}

impl Run {
    /// The limit need not be one of the schedule's, if the ledger is a whole one.
    pub async fn measure(&self, ledger: &Ledger, limit: ClientLimit) -> LimitLedger {
        match limit.measure {
            LimitMeasure::Outage => longest_outage(self, ledger, limit),
            LimitMeasure::MaxLag => highest_lag(self, limit).await,
            LimitMeasure::P99Latency | LimitMeasure::MaxLatency => {
                latency(self, ledger, limit).await
            }
        }
    }
}

/// Joins the parts of a partition that have no more than `gap` between them.
fn joined(mut parts: Vec<Part>, gap: Micros) -> Vec<Part> {
    order::sort_by_key(&mut parts, |part| (part.of, part.partition, part.when));
    parts.dedup_by(|next, last| extend(last, next, gap));
    parts
}

/// Returns whether a later part is near enough to be taken in.
fn extend(last: &mut Part, next: &Part, gap: Micros) -> bool {
    let is_near = last.partition == next.partition
        && last.when.0 <= next.when.0
        && next.when.0 <= last.when.1 + gap;
    if is_near {
        last.when.1 = last.when.1.max(next.when.1);
        last.amount = last.when.1.since(last.when.0).0;
    }
    is_near
}

/// An outage of all partitions is given to the one that has most of it. Outages with no more than
/// `gap` between them are joined.
fn parts_of(outages: &Outages, of: u16, gap: Option<Micros>) -> Vec<Part> {
    let parts = |id, times: &[Interval]| {
        let each = Vec::from_iter(times.iter().map(|when| Part::time(of, id, *when)));
        if let Some(gap) = gap { joined(each, gap) } else { each }
    };
    let mut all = parts(PartitionId::default(), &outages.whole);
    for part in &mut all {
        let share = |times: &[Interval]| total(&Vec::from_iter(clipped(times, part.when)));
        let worst = outages.partitions.iter().rev().max_by_key(|(_, times)| share(times));
        part.partition = worst.map(|(id, _)| *id);
    }
    all.extend(outages.partitions.iter().flat_map(|(id, times)| parts(*id, times)));
    all
}

impl Ledger {
    /// Each outage of a client that a limit applies to. They can overlap.
    pub fn single_outages(&self, owner: Owner, of: u16) -> Vec<Part> {
        let (outages, _) = self.waits_of(owner)[usize::from(of)];
        let mut all = parts_of(outages, of, Some(BREAK));
        if owner == Owner::Producer {
            all.extend(parts_of(&self.producers[usize::from(of)].stalls, of, None));
        }
        all
    }
}

fn longest_outage(run: &Run, ledger: &Ledger, limit: ClientLimit) -> LimitLedger {
    let (index, history) = (usize::from(limit.of), run.history());
    let mut all = ledger.single_outages(limit.owner, limit.of);
    let mut has_given_up = false;
    let progress = match limit.owner {
        Owner::Producer => {
            let producer = &ledger.producers[index];
            let last = producer.runs.iter().rfind(|records| records.answer.is_failure());
            has_given_up = last.is_some_and(|last| last.end() == producer.counts.produced);
            &history.producers[index].acknowledged
        }
        Owner::Consumer => &history.consumers[index].read,
        Owner::Group | Owner::Partition => &history.groups[index].processed,
    };
    let is_open = |part: &Part| part.when.1 == run.now();
    let longest = all.iter().max_by_key(|part| part.amount).copied();
    let value = longest.map(|part| part.amount).or((progress.highest() > 0).then_some(0));
    let more = match has_given_up || all.iter().any(is_open) {
        true => LimitResult::Undecided,
        false => LimitResult::Held,
    };
    all.retain(|part| part.amount >= limit.too_much());
    let mut found = LimitLedger::new(limit, value, joined(all, Micros::ZERO), more);
    found.measured.peak = longest.map(|part| Time(part.when.0.0.midpoint(part.when.1.0)));
    found.measured.is_open = longest.as_ref().is_some_and(is_open);
    found
}

/// The waits of one producer that exceed a limit.
struct Overdue {
    limit: ClientLimit,
    records: u64,
    peak: Option<Time>,
    /// By partition id, after those of records without one.
    parts: Vec<Vec<Part>>,
}

impl Overdue {
    fn add(&mut self, partition: Option<PartitionId>, wait: Wait) {
        let when = (wait.since, wait.until.max(wait.since + Micros(1)));
        let part = Part { partition, ..Part::time(self.limit.of, wait.partition, when) };
        let own = &mut self.parts[partition.map_or(0, |id| usize::from(id.0) + 1)];
        if !own.last_mut().is_some_and(|last| extend(last, &part, DELAY)) {
            own.push(part);
        }
        self.records += wait.records;
    }
}

/// A record that failed exceeds every limit. One that is pending counts with its wait so far.
async fn latency(run: &Run, ledger: &Ledger, limit: ClientLimit) -> LimitLedger {
    let (index, now) = (usize::from(limit.of), run.now());
    let producer = &ledger.producers[index];
    let produced = &Scan::new(&run.history().producers[index].produced);
    let (figure, allowed) = match limit.measure {
        LimitMeasure::P99Latency => (producer.latency.p99, producer.counts.produced / 100),
        _ => (producer.latency.max, 0),
    };
    let parts = vec![Vec::new(); run.history().partitions.len() + 1];
    let mut overdue = Overdue { limit, records: 0, peak: None, parts };
    let is_long = |wait: &Wait| wait.length().0 >= limit.too_much();
    // Most runs have no batch that waited so long.
    let batches = run.recorder.notes.acknowledgements[index].iter();
    let batches = batches.take_while(|_| producer.latency.max.0 >= limit.too_much());
    for (read, batch) in batches.enumerate() {
        if read.is_multiple_of(pause::ITEMS / 16) {
            pause().await;
        }
        let values = batch.first..batch.first + batch.count;
        let waits = Wait::of_writes(produced, batch.partition, values, batch.time);
        for wait in waits.take_while(is_long) {
            overdue.add(Some(batch.partition), wait);
            overdue.peak = overdue.peak.or((wait.length() == figure).then_some(wait.since));
        }
    }
    let (late, mut doubtful) = (overdue.records, 0);
    for records in producer.runs.iter().filter(|it| it.answer != Answer::Acknowledged) {
        let (id, until) = (records.partition, records.answered.map_or(now, |(_, last)| last));
        let is_out = id.is_some_and(|id| {
            producer.stalls.of_partition(id).last().is_some_and(|(_, to)| *to == now)
        });
        let values = records.first..records.end();
        for wait in Wait::of_writes(produced, id.unwrap_or_default(), values, until) {
            if records.answer.is_failure() || is_long(&wait) {
                overdue.add(id, wait);
                overdue.peak.get_or_insert(wait.since);
            } else if is_out || wait.length() > producer.latency.max {
                doubtful += wait.records;
            }
        }
    }
    let more = match overdue.records {
        records if records > allowed => LimitResult::Exceeded,
        records if records + doubtful > allowed => LimitResult::Undecided,
        _ => LimitResult::Held,
    };
    let value = (producer.latency.records > 0).then_some(figure.0);
    let mut found = LimitLedger::new(limit, value, joined(overdue.parts.concat(), DELAY), more);
    found.measured.unacknowledged = overdue.records - late;
    found.measured.peak = overdue.peak;
    found
}

/// A part has its own highest lag as its amount, and the partition with most of that.
async fn highest_lag(run: &Run, limit: ClientLimit) -> LimitLedger {
    let history = run.history();
    let group: &GroupHistory = &history.groups[usize::from(limit.of)];
    let mut value = None;
    // Each with its highest lag, and the time of that.
    let mut stretches: Vec<(Interval, u64, Time)> = Vec::new();
    for (read, (time, lag)) in group.lag(history).enumerate() {
        if read.is_multiple_of(pause::ITEMS / 16) {
            pause().await;
        }
        let lag = lag.map(|lag| lag.max(0).unsigned_abs());
        value = value.max(lag);
        let last = stretches.last_mut().filter(|((_, to), ..)| time.since(*to) <= DELAY);
        match (lag.filter(|lag| *lag >= limit.too_much()), last) {
            (Some(lag), Some(last)) if lag > last.1 => *last = ((last.0.0, run.now()), lag, time),
            (Some(_), Some(((_, to), ..))) => *to = run.now(),
            (Some(lag), None) => stretches.push(((time, run.now()), lag, time)),
            (None, Some(((_, to), ..))) => *to = time.min(*to),
            (None, None) => {}
        }
    }
    let part = |(when, amount, peak)| {
        let worst = group.partitions.iter().rev().max_by_key(|own| own.lag(history, peak));
        let partition = worst.map(|own| own.partition);
        Part { of: limit.of, partition, when, offsets: None, amount }
    };
    let peak = stretches.iter().find(|it| Some(it.1) == value).map(|it| it.2);
    let parts = stretches.into_iter().map(part).collect();
    let mut found = LimitLedger::new(limit, value, parts, LimitResult::Held);
    found.measured.peak = peak;
    found
}
