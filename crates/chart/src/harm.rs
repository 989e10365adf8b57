//! The one point of a drawing: the harm of the verdict's first line, with the verdict's figure.

use crate::look::Tone;
use highwater_explain::message::figures::{rough_duration, short_instant};
use highwater_protocol::{Micros, PartitionId, Time};
use highwater_sim::ledger::harms::{Aspect, Figure, Harm, Harms, Kind, Owner, Part, Severity};
use highwater_sim::{Ledger, Run};
use highwater_words::{ChartTexts, Lang, count};
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub(crate) struct Point {
    /// Where the verdict is about one client, only that client's parts.
    pub harm: Harm,
    figure: Figure,
    /// For each part, from when on it is true.
    pub onsets: Vec<Time>,
    /// The partition with the largest share.
    pub worst: Option<PartitionId>,
}

#[derive(Clone, Debug)]
pub(crate) struct Label {
    /// The longest first.
    pub texts: Vec<String>,
    pub tone: Tone,
    /// From when on it is true.
    pub since: Time,
}

impl Point {
    pub fn of(run: &Run, ledger: &Ledger, harms: &Harms) -> Option<Point> {
        let (harm, figure) = harms.worst(run, ledger)?;
        let mut shares = BTreeMap::new();
        for part in &harm.parts {
            *shares.entry(part.partition).or_insert(0) += part.amount;
        }
        let worst = shares.into_iter().rev().max_by_key(|it| it.1).and_then(|it| it.0);
        let onsets = onsets(&harm, run, ledger);
        Some(Point { harm, figure, onsets, worst })
    }

    /// The parts in a partition or in all, each with its onset. A part without one is in each.
    pub fn parts(&self, id: Option<PartitionId>) -> impl Iterator<Item = (&Part, Time)> {
        let all = self.harm.parts.iter().zip(self.onsets.iter().copied());
        all.filter(move |(part, _)| id.is_none() || part.partition.or(id) == id)
    }

    /// What to call the harm in a partition, or in all. `None` if that has no share in it.
    pub fn label(&self, partition: Option<PartitionId>, lang: Lang) -> Option<Label> {
        let (words, kind) = (highwater_words::chart(lang), self.harm.kind);
        let since = self.parts(partition).map(|(_, onset)| onset).min()?;
        let share: u64 = self.parts(partition).map(|(part, _)| part.amount).sum();
        let mut texts = match (&self.figure, self.figure.length(kind)) {
            (_, Some(length)) => {
                let own = partition.or(self.worst);
                let length = rough_duration(if own == self.worst { length } else { Micros(share) });
                let text = name(kind, &length, words);
                let sum = (self.parts(own).count() > 1).then(|| words.mark_in_all(&text));
                sum.into_iter().chain([text, length]).collect()
            }
            (Figure::StoppedSince { since, .. }, _) => {
                vec![words.mark_stopped(&short_instant(*since))]
            }
            (Figure::Offsets { high: offset, .. } | Figure::Loop { offset, .. }, _) => {
                vec![name(kind, &count(*offset), words)]
            }
            (Figure::NoWrites, _) => Vec::new(),
            (Figure::Amount(_) | Figure::Error { .. } | Figure::Outages { .. }, _) => {
                let [all, own] = [self.harm.amount(), share].map(|n| name(kind, &count(n), words));
                let both = (all != own).then(|| words.mark_share(&all, &count(share)));
                both.into_iter().chain([own]).collect()
            }
        };
        if matches!(self.figure, Figure::StoppedSince { .. } | Figure::NoWrites) {
            texts.push(words.mark_no_writes.to_owned());
        }
        Some(Label { texts, tone: tone(kind), since })
    }
}

fn onsets(harm: &Harm, run: &Run, ledger: &Ledger) -> Vec<Time> {
    let (kind, mut of_records) = (harm.kind, BTreeMap::new());
    for (index, runs) in ledger.writers().enumerate() {
        for records in runs.iter().filter(|it| kind.selects(run, index, it)) {
            let time = match kind {
                Kind::Lost | Kind::ReadAndGone => records.lost_at(),
                Kind::Duplicated => records.copies[0].place.appended.map(|it| it.0),
                Kind::Exposed | Kind::Aborted | Kind::ReadAborted => records.stable,
                _ => None,
            };
            let time = time.unwrap_or(records.answered.unwrap_or(records.produced).0);
            let first = of_records.entry(records.partition).or_insert(time.0);
            *first = time.0.min(*first);
        }
    }
    let onset = |part: &Part| match of_records.get(&part.partition) {
        Some(time) => Time(*time).max(part.when.0),
        None if part.when.1 == Time::NEVER => onset_of_state(kind, part, run).unwrap_or(run.now()),
        None => part.when.0,
    };
    harm.parts.iter().map(onset).collect()
}

/// When a reader came into a state that the ledger has no time for.
fn onset_of_state(kind: Kind, part: &Part, run: &Run) -> Option<Time> {
    let (of, id) = (usize::from(part.of), part.partition?);
    if kind == Kind::Missed {
        return run.missed_offsets(of, id).first().map(|it| it.0);
    }
    let own = run.history().groups.get(of)?.partition(id)?;
    let falls = |series: &highwater_sim::Series| {
        let mut steps = series.iter().zip(series.iter().skip(1));
        steps.find(|(one, next)| next.1 < one.1).map(|(_, next)| next.0)
    };
    match kind {
        Kind::Unwritten | Kind::WrittenAgain => own.committed.reached(part.offsets?.1, Time::ZERO),
        Kind::OffsetWentBack => falls(&own.committed),
        Kind::Loop => falls(&own.position),
        Kind::ProcessedAndGone => falls(&run.history().partition(id)?.high_watermark),
        _ => None,
    }
}

/// A harm in a few words, with its figure if it has one.
pub(crate) fn name(kind: Kind, figure: &str, words: &ChartTexts) -> String {
    match kind {
        Kind::Lost => words.mark_lost(figure),
        Kind::Skipped => words.mark_skipped(figure),
        Kind::Unwritten => words.mark_unwritten(figure),
        Kind::Exposed => words.mark_exposed(figure),
        Kind::AtRisk => words.mark_at_risk(figure),
        Kind::Hanging => words.mark_hanging(figure),
        Kind::NeverRead => words.mark_never_read.to_owned(),
        Kind::Diverged => words.mark_diverged.to_owned(),
        Kind::Duplicated => words.mark_duplicated(figure),
        Kind::WrittenAgain => words.mark_output_twice(figure),
        Kind::Reordered | Kind::ProcessedOutOfOrder => words.mark_reordered(figure),
        Kind::Missed => words.mark_missed(figure),
        Kind::MemberFailed => words.mark_member_failed.to_owned(),
        Kind::Loop => words.mark_loop(figure),
        Kind::ProducerFailed => words.mark_producer_failed.to_owned(),
        Kind::Repeated => words.mark_twice(figure),
        Kind::Failed => words.mark_failed(figure),
        Kind::Writes => words.no_writes(figure),
        Kind::Reads | Kind::Idle => words.no_reads(figure),
        Kind::ReadAborted => words.mark_read_aborted(figure),
        Kind::Aborted => words.mark_aborted(figure),
        Kind::OffsetWentBack => words.mark_went_back(figure),
        Kind::OffsetBeyondEnd => words.mark_beyond(figure),
        Kind::Slow => words.mark_slow(figure),
        Kind::CommitsStuck => words.mark_stuck(figure),
        Kind::Behind => words.mark_behind(figure),
        Kind::Leaderless => words.mark_leaderless(figure),
        Kind::ReadAndGone | Kind::ProcessedAndGone => words.mark_gone(figure),
        Kind::Unfinished => words.mark_unfinished.to_owned(),
    }
}

pub(crate) fn tone(kind: Kind) -> Tone {
    let is_of_reader = kind.aspect() == Aspect::Reads || kind.owner() == Owner::Group;
    match kind.severity() {
        Severity::Damage => Tone::Bad,
        _ if is_of_reader && !kind.is_wait() => Tone::Reader,
        _ => Tone::Warn,
    }
}
