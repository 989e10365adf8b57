//! All words for each kind of harm. A new kind needs a `clause` and a `label`; the others have a
//! default.

mod outages;

use highwater_protocol::{Micros, Offset};
use highwater_sim::ledger::harms::{Figure, Kind, Owner};
use highwater_sim::ledger::total;
use highwater_words::{
    AccountTexts, AdviceTexts, ChartTexts, Lang, RemedyTexts, Texts, count, texts,
};

use super::Names;
use super::figures::{rough_duration, rough_instant, runs, short_instant};
use crate::assessment::StatedHarm;
use crate::limits;
use crate::why::{Detail, Harmed, Subject};
use outages::OutageWords;

/// Its name in a table.
pub fn name(kind: Kind, lang: Lang) -> &'static str {
    highwater_words::harm(lang).get(kind.name()).unwrap_or(kind.name())
}

/// An amount in the unit of its kind.
pub(crate) fn amount(kind: Kind, amount: u64) -> String {
    if kind.is_time() { rough_duration(Micros(amount)) } else { count(amount) }
}

/// A harm as a verdict states it, without full stop.
pub(crate) fn clause(harm: &StatedHarm, lang: Lang) -> String {
    let words = texts(lang);
    let said = clause_of_worst(harm, lang).expect("each figure has its clause");
    let others = &count(harm.impact.others);
    match (harm.impact.kind, &harm.impact.figure) {
        (Kind::Missed, _) => said,
        (kind, _) if harm.impact.others == 0 || kind.is_of_output() => said,
        (Kind::Writes, Figure::Outages { .. }) => words.verdict.more_producers(&said, others),
        (_, Figure::Slowed { .. }) => words.verdict.more_slowed(&said, others),
        (_, Figure::Limit(_)) => words.verdict.more_over_limit(&said, others),
        (kind, _) => match kind.owner() {
            Owner::Consumer => words.verdict.more_consumers(&said, others),
            Owner::Group => words.account.more_groups(&said, others),
            Owner::Producer | Owner::Partition => said,
        },
    }
}

#[expect(clippy::too_many_lines, reason = "a flat match over all kinds of harm")]
fn clause_of_worst(harm: &StatedHarm, lang: Lang) -> Option<String> {
    let words = texts(lang);
    let Texts { verdict: t, account: of_group, txn: of_txn, .. } = *words;
    let StatedHarm { owner: name, partition, impact, .. } = harm;
    let records = &count(harm.amount());
    let outage = OutageWords::of(harm, t);
    Some(match (impact.kind, &impact.figure) {
        (_, Figure::Limit(measured)) => limits::clause(measured, name, lang),
        (_, Figure::NoWrites) => t.no_writes.to_owned(),
        (_, Figure::StoppedSince { since, .. }) => match &harm.clients[..] {
            [] => t.stopped(&short_instant(*since)),
            names => t.stopped_of(&short_instant(*since), &names.join(words.why.list)),
        },
        (Kind::MemberFailed, Figure::Error { error, .. }) => {
            of_group.member_failed(name, harm.clients.first()?, error.name())
        }
        (Kind::ProducerFailed, Figure::Error { error, .. }) => {
            of_txn.stopped_with(name, error.name())
        }
        (Kind::Loop, Figure::Loop { offset, times }) => {
            of_group.in_loop(name, partition, &count(*offset), &count(*times))
        }
        (Kind::OffsetWentBack, Figure::Offsets { high, low }) => {
            went_back(of_group, name, partition, *high, *low)
        }
        (Kind::OffsetBeyondEnd, Figure::Offsets { high, low }) => {
            of_group.beyond_end(name, partition, &count(*high), &count((*low)?))
        }
        (_, Figure::Slowed { .. }) => outages::slowed(harm, t)?,
        (Kind::Leaderless, Figure::Outages { intervals, .. }) => match impact.others {
            0 => t.no_leader(partition, &rough_duration(total(intervals))),
            others => t.no_leaders(&count(others + 1), &rough_duration(total(intervals))),
        },
        (Kind::Lost, _) => t.lost(records),
        (Kind::AtRisk, _) => t.at_risk(records),
        (Kind::Duplicated, _) => t.duplicated(records),
        (Kind::Reordered, _) => t.reordered(records),
        (Kind::ReadAndGone, _) => t.read_and_gone(records),
        (Kind::Diverged, _) => match impact.others {
            0 => t.diverged(partition),
            others => t.diverged(&t.more_partitions(partition, &count(others))),
        },
        (Kind::Failed, _) => t.failed(records),
        (Kind::Writes, _) => outages::of_writes(harm, t)?,
        (Kind::Missed, _) => t.missed(name, records),
        (Kind::Reads, _) => match outage? {
            OutageWords { partitions: Some(some), length } => {
                t.read_outage_in(name, &some, &length)
            }
            OutageWords { length, .. } => t.read_outage(name, "", &length),
        },
        (Kind::Idle, _) => match outage? {
            OutageWords { partitions: Some(some), length } => {
                of_group.idle_in(name, &some, &length)
            }
            OutageWords { length, .. } => of_group.idle(name, &length),
        },
        (Kind::CommitsStuck, _) => of_group.stuck(name, &outage?.length),
        (Kind::Skipped, _) => of_group.skipped(name, records),
        (Kind::Repeated, _) => of_group.repeated(name, records),
        (Kind::ProcessedAndGone, _) => of_group.gone(name, records),
        (Kind::NeverRead, _) if harm.lacks_offsets_topic => of_group.never_works(name),
        (Kind::NeverRead, _) => of_group.never_read(name),
        (Kind::Unwritten | Kind::WrittenAgain | Kind::ProcessedOutOfOrder, _)
        | (Kind::Exposed | Kind::Hanging | Kind::ReadAborted | Kind::Aborted, _) => {
            of_delivery(impact.kind, name, records, lang)?
        }
        // An unfinished operation is a notice, and the others always have the figures above.
        (Kind::MemberFailed | Kind::ProducerFailed | Kind::Loop, _)
        | (Kind::Slow | Kind::Behind | Kind::Lagging, _)
        | (Kind::WriteLimit | Kind::ReadLimit | Kind::IdleLimit, _)
        | (Kind::P99Limit | Kind::LatencyLimit | Kind::LagLimit, _)
        | (Kind::OffsetWentBack | Kind::OffsetBeyondEnd, _)
        | (Kind::Leaderless | Kind::Unfinished, _) => return None,
    })
}

/// `name` is that of the group or of the producer.
fn of_delivery(kind: Kind, name: &str, records: &str, lang: Lang) -> Option<String> {
    let t = texts(lang).txn;
    Some(match kind {
        Kind::Lost => t.hidden(name, records),
        Kind::Unwritten => t.unwritten(name, records),
        Kind::Exposed => t.exposed(name, records),
        Kind::Hanging => t.hanging(name, records),
        Kind::WrittenAgain => t.written_again(name, records),
        Kind::Reordered => t.reordered(name, records),
        Kind::ProcessedOutOfOrder => t.out_of_order(name, records),
        Kind::ReadAborted => t.read_aborted(name, records),
        Kind::Aborted => t.aborted(name, records),
        Kind::ProducerFailed => t.stopped(name),
        _ => return None,
    })
}

fn went_back(
    t: &AccountTexts,
    group: &str,
    partition: &str,
    from: Offset,
    to: Option<Offset>,
) -> String {
    match to {
        Some(to) => t.went_back(group, partition, &count(from), &count(to)),
        None => t.vanished(group, partition, &count(from)),
    }
}

/// A part of a harm as `why --all` lists it. `values` are the numbers of its records, if they have
/// gaps.
pub(super) fn event(
    subject: &Subject,
    harmed: Harmed,
    values: &[(u64, u64)],
    names: &Names,
) -> String {
    let words = texts(names.lang);
    let Texts { why: t, account: of_group, .. } = *words;
    let Harmed { kind, client, group, detail, .. } = harmed;
    let id = subject.partition.map_or("?", |id| names.partition(id));
    let who = &client.map(|node| names.node(node)).unwrap_or_default();
    let producer = client.filter(|_| kind.owner() == Owner::Producer);
    let name = group
        .map_or(producer.map_or(who.as_str(), |node| names.producer_name(node)), |id| {
            names.group(id)
        });
    let figure = &amount(kind, harmed.amount);
    let numbers = |first| {
        if values.is_empty() { runs(&[(first, harmed.amount)], 1) } else { runs(values, 3) }
    };
    match (kind, detail) {
        (Kind::Lost, Detail::First(first)) => t.lost(id, who, figure, &numbers(first)),
        (Kind::AtRisk, Detail::First(first)) => t.at_risk(id, who, figure, &numbers(first)),
        (_, Detail::First(first)) => t.duplicated(id, who, figure, &numbers(first)),
        (_, Detail::Replicas { replicas, offsets: (first, last) }) if first == last => {
            t.log_differs(id, &names.nodes(&replicas), &first.to_string())
        }
        (_, Detail::Replicas { replicas, offsets: (first, last) }) => {
            t.logs_differ(id, &names.nodes(&replicas), &first.to_string(), &last.to_string())
        }
        (Kind::Reads, _) => t.reads_stopped(id, who, figure),
        (Kind::Missed, _) => t.missed(id, who, figure),
        (Kind::Leaderless, _) => t.unavailable(id, figure),
        (Kind::Skipped, Detail::Offsets(first, end)) => {
            of_group.skipped_in(name, id, figure, &offsets(first, end))
        }
        (Kind::Repeated, Detail::Offsets(first, end)) => {
            of_group.repeated_in(name, id, figure, &offsets(first, end))
        }
        (Kind::ProcessedAndGone, Detail::Offsets(first, end)) => {
            of_group.gone_in(name, id, figure, &offsets(first, end))
        }
        (_, Detail::Outages(1)) => of_group.stopped(name, id, figure),
        (_, Detail::Outages(outages)) => of_group.stopped_often(name, id, figure, &count(outages)),
        (Kind::CommitsStuck, Detail::Offsets(offset, _)) => {
            of_group.stuck_at(name, id, &count(offset), figure)
        }
        (Kind::CommitsStuck, _) => of_group.no_commit(name, id, figure),
        (Kind::OffsetBeyondEnd, Detail::Fall { high, low: Some(end) }) => {
            of_group.beyond_end(name, id, &count(high), &count(end))
        }
        (_, Detail::Fall { high, low }) => went_back(of_group, name, id, high, low),
        (Kind::Behind, _) => of_group.behind_in(name, id, figure),
        (Kind::Lagging, _) => of_group.lagging_in(who, id, figure),
        (Kind::NeverRead, _) => of_group.never_read(name),
        _ if kind.is_limit() => {
            let [from, to] = <[_; 2]>::from(subject.interval()).map(rough_instant);
            let said = words.chart.says(name, &label(kind, figure, words.chart));
            let said = words.chart.during(&said, &from, &to);
            subject.partition.map_or(said.clone(), |_| words.txn.within(id, &said))
        }
        _ => {
            let plain = || words.chart.says(name, &label(kind, figure, words.chart));
            let said = of_delivery(kind, name, figure, names.lang).unwrap_or_else(plain);
            subject.partition.map_or(said.clone(), |_| words.txn.within(id, &said))
        }
    }
}

/// `800–999`
fn offsets(first: Offset, end: Offset) -> String {
    if end > first + 1 { format!("{}–{}", count(first), count(end - 1)) } else { count(first) }
}

/// A harm in a picture, with its figure if it has one.
pub fn label(kind: Kind, figure: &str, words: &ChartTexts) -> String {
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
        Kind::Behind | Kind::Lagging => words.mark_behind(figure),
        Kind::Leaderless => words.mark_leaderless(figure),
        Kind::ReadAndGone | Kind::ProcessedAndGone => words.mark_gone(figure),
        Kind::Unfinished => words.mark_unfinished.to_owned(),
        Kind::WriteLimit | Kind::ReadLimit | Kind::IdleLimit => words.mark_outage_limit.to_owned(),
        Kind::P99Limit | Kind::LatencyLimit => words.mark_latency_limit.to_owned(),
        Kind::LagLimit => words.mark_lag_limit.to_owned(),
    }
}

/// What stands above the advice against a harm of one client or partition.
pub(crate) fn heading(kind: Kind, owner: &str, figure: u64, lang: Lang) -> String {
    let text = match kind {
        Kind::Lost => AdviceTexts::lost,
        Kind::Duplicated => AdviceTexts::duplicated,
        Kind::Failed => AdviceTexts::failed,
        Kind::Writes => AdviceTexts::stopped,
        Kind::Slow => AdviceTexts::slow,
        Kind::Leaderless => AdviceTexts::leaderless,
        Kind::AtRisk => AdviceTexts::at_risk,
        Kind::Reads => AdviceTexts::unread,
        Kind::Skipped => AdviceTexts::skipped,
        Kind::Repeated => AdviceTexts::repeated,
        Kind::Idle => AdviceTexts::idle,
        Kind::Aborted => AdviceTexts::aborted,
        Kind::Behind => AdviceTexts::behind,
        Kind::Lagging => AdviceTexts::lagging,
        Kind::CommitsStuck => AdviceTexts::commits_stuck,
        Kind::Reordered => AdviceTexts::reordered,
        Kind::Exposed | Kind::Hanging => AdviceTexts::misdecided,
        Kind::Unwritten => AdviceTexts::unwritten,
        Kind::WrittenAgain => AdviceTexts::written_again,
        _ => return texts(lang).remedy.heading(owner, name(kind, lang), &amount(kind, figure)),
    };
    text(texts(lang).advice, &amount(kind, figure), owner)
}

/// That a change prevents a harm.
pub(crate) fn cured(kind: Kind, t: &RemedyTexts) -> &'static str {
    match kind {
        Kind::Lost => t.none_lost,
        Kind::Failed => t.none_fails,
        Kind::Diverged => t.logs_agree,
        Kind::Writes => t.writes_go_on,
        Kind::Slow => t.writes_stay_fast,
        Kind::Reads | Kind::Idle | Kind::NeverRead => t.reads_go_on,
        Kind::Skipped | Kind::Missed => t.none_skipped,
        Kind::Repeated | Kind::WrittenAgain | Kind::Duplicated => t.none_twice,
        Kind::Unfinished => t.finishes,
        Kind::Reordered | Kind::ProcessedOutOfOrder => t.in_order,
        Kind::CommitsStuck => t.commits_go_on,
        Kind::Leaderless => t.has_leader,
        Kind::Behind | Kind::Lagging => t.keeps_up,
        Kind::ReadAborted => t.none_aborted_read,
        Kind::Exposed | Kind::Hanging => t.ends_as_decided,
        Kind::Aborted | Kind::ProducerFailed => t.goes_through,
        Kind::Unwritten => t.none_missing,
        _ if kind.is_limit() => t.limit_holds,
        _ => t.prevents,
    }
}

/// What a change reduces.
pub(crate) fn noun(kind: Kind, t: &RemedyTexts) -> &'static str {
    match kind {
        Kind::Lost => t.the_loss,
        Kind::Failed => t.the_failures,
        Kind::Writes => t.the_wait,
        Kind::Slow => t.the_slowdown,
        Kind::Behind | Kind::Lagging => t.the_backlog,
        Kind::Reads | Kind::Idle => t.the_wait_of_reads,
        Kind::CommitsStuck => t.the_wait_of_commits,
        Kind::Leaderless => t.the_wait_for_a_leader,
        Kind::Skipped | Kind::Missed => t.the_skips,
        Kind::Repeated | Kind::WrittenAgain | Kind::Duplicated => t.the_repeats,
        _ if kind.is_limit() => limits::noun(kind, t),
        _ => t.the_records,
    }
}
