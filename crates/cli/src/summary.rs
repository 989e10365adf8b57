//! The result of a run, for people.

mod clients;
mod groups;
mod metrics;
mod timeline;

use crate::paint::Paint;
use crate::style::{Style, pad};
use highwater_explain::groups::{FEW, is_listed};
use highwater_explain::message::figures::{count, duration, instant, list, rough_duration};
use highwater_explain::message::verdict::{counted, guarantee_texts};
use highwater_protocol::{LeaderRecoveryState, Micros, NodeId, Time};
use highwater_report::guarantee::GuaranteeState;
use highwater_report::{
    AvailabilityReport, BrokerReport, ExpectReport, GuaranteeReport, PartitionReport,
    RegistrationReport, Report,
};
use highwater_sim::ledger::Ledger;
use highwater_sim::{Process, Run};
use highwater_words::SummaryTexts;
use std::io::{self, Write};

pub(crate) struct Extras<'a> {
    /// The command that finds settings to prevent the harm.
    pub advise: &'a str,
    /// What rolling restarts did to writes, a line each.
    pub restarts: &'a [String],
    /// What each consumer group did, a line each.
    pub groups: &'a [String],
    /// Why an expectation failed, one sentence per line.
    pub explain: &'a dyn Fn(&ExpectReport) -> Vec<String>,
    pub metrics: bool,
    pub ledger: &'a Ledger,
    /// Whether to list each partition, however many there are.
    pub all_partitions: bool,
}

/// Writes the whole summary: the result, its causes, what to do next, and then the figures.
pub(crate) fn write(
    report: &Report,
    run: &Run,
    extras: &Extras,
    style: Style,
    out: &mut impl Write,
) -> io::Result<()> {
    let x = style.texts().summary;
    if let Some((headline, cause)) = report.verdict.split_first() {
        writeln!(out, "{}", style.paint.bold(headline))?;
        cause.iter().try_for_each(|line| writeln!(out, "  {line}"))?;
        if report.tone.is_harmful() {
            writeln!(out, "  {}", x.advise(extras.advise))?;
        }
    }
    if !extras.restarts.is_empty() {
        style.heading(style.texts().verdict.roll, out)?;
        extras.restarts.iter().try_for_each(|line| writeln!(out, "  {line}"))?;
    }
    if !report.expects.is_empty() {
        style.heading(x.expectations, out)?;
        report.expects.iter().try_for_each(|each| expectation(each, extras, style, out))?;
    }
    clients::write(report, extras, style, out)?;
    writeln!(out)?;
    guarantees(report, run, style).iter().try_for_each(|line| writeln!(out, "{line}"))?;
    writeln!(out, "{}", x.simulated(&duration(Micros(report.end_us)), &report.seed))?;
    style.heading(x.partitions, out)?;
    let served = report.availability.iter().zip(&extras.ledger.partitions);
    let existing = served.filter(|(_, own)| !run.metadata().has_deleted(own.partition));
    let all = report.partitions.iter().zip(existing);
    let listed = all.filter(|(_, (_, own))| extras.all_partitions || is_listed(run, own));
    let is_grouped = listed.clone().count() > FEW && !extras.all_partitions;
    if is_grouped {
        groups::partitions(run, extras.ledger, style, out)?;
    } else {
        for (partition, (served, _)) in listed {
            self::partition(partition, &report.brokers, style, out)?;
            availability(served, style, out)?;
        }
    }
    if let Some(state) = &report.state {
        style.heading(&x.partitions_at(&instant(Time(state.time_us))), out)?;
        state.partitions.iter().try_for_each(|each| partition(each, &state.brokers, style, out))?;
    }
    if extras.metrics {
        metrics::write(&report.metrics, style, out)?;
    }
    match &report.facts {
        Some(facts) => timeline::facts(facts, style, out),
        None => timeline::write(run, is_grouped, style, out),
    }
}

/// Which of Kafka's guarantees did not hold, and how many did.
fn guarantees(report: &Report, run: &Run, style: Style) -> Vec<String> {
    let texts = style.texts().verdict;
    let line = |guarantee: &GuaranteeReport| {
        let first = guarantee.first_us.map(Time);
        let [_, says] = guarantee_texts(guarantee.id, style.lang);
        texts.broken(says, &counted(guarantee.id, guarantee.count, first, texts))
    };
    let with = |state| report.promises.iter().filter(move |guarantee| guarantee.state == state);
    let broken = with(GuaranteeState::Broken).map(line);
    // The verdict already reports records that were lost without a guarantee (I12).
    let others = with(GuaranteeState::NotGuaranteed).filter(|guarantee| guarantee.id != "I12");
    let others = others.map(|guarantee| guarantee.not_guaranteed(run, style.lang));
    let held = with(GuaranteeState::Kept).count();
    let held = (held > 0).then(|| texts.kept(&held.to_string()));
    broken.chain(others).chain(held).collect()
}

/// How long a partition was unavailable; nothing if it never was.
fn availability(served: &AvailabilityReport, style: Style, out: &mut impl Write) -> io::Result<()> {
    let stopped =
        if served.writes_stopped == served.stalled { 0 } else { served.writes_stopped_us };
    let times = [served.no_working_leader_us, served.stalled_us, stopped];
    let said = interruptions(times.map(Micros), style);
    if said.is_empty() { Ok(()) } else { writeln!(out, "    {said}") }
}

/// The times without a working leader, without progress and without writes, if there were any.
fn interruptions(times: [Micros; 3], style: Style) -> String {
    type Text = fn(&SummaryTexts, &str) -> String;
    let texts: [Text; 3] =
        [SummaryTexts::leaderless, SummaryTexts::stalled, SummaryTexts::writes_stopped];
    let times = times.into_iter().zip(texts).filter(|(time, _)| *time > Micros::ZERO);
    let said = times.map(|(time, text)| text(style.texts().summary, &rough_duration(time)));
    said.collect::<Vec<_>>().join(style.texts().verdict.list)
}

fn partition(
    partition: &PartitionReport,
    brokers: &[BrokerReport],
    style: Style,
    out: &mut impl Write,
) -> io::Result<()> {
    let x = style.texts().summary;
    let nodes = |ids: &[u16]| list(&ids.iter().map(|id| NodeId(*id)).collect::<Vec<_>>());
    let known = &partition.registration;
    let mut parts = vec![match known.leader {
        -1 => x.no_leader.to_owned(),
        leader => x.leader(&leader.to_string()),
    }];
    parts.push(x.leader_epoch(&known.leader_epoch.to_string()));
    parts.push(x.isr(&nodes(&known.isr)));
    if !known.elr.is_empty() {
        parts.push(x.elr(&nodes(&known.elr)));
    }
    parts.push(x.high_watermark(&count(partition.high_watermark)));
    if known.leader_recovery_state == LeaderRecoveryState::Recovering {
        parts.push(x.recovering.to_owned());
    }
    let parts = parts.join(style.texts().verdict.list);
    writeln!(out, "  {}/{}  {parts}", known.topic, known.partition)?;
    for replica in &partition.replicas {
        let broker = brokers.iter().find(|broker| broker.broker == replica.broker);
        let state = state(known, replica.broker, broker, style);
        let name = style.texts().page.broker(&replica.broker.to_string());
        let end = x.log_end(&count(replica.log_end_offset));
        let high_watermark = x.high_watermark(&count(replica.high_watermark));
        let columns = [(name, 11), (state, 22), (end, 18)].map(|(text, width)| pad(&text, width));
        writeln!(out, "    {} {high_watermark}", columns.join(" "))?;
    }
    Ok(())
}

/// What a replica is to its partition, and its broker's process where that is not running.
fn state(of: &RegistrationReport, id: u16, broker: Option<&BrokerReport>, style: Style) -> String {
    let x = style.texts().chart;
    let role = match of {
        p if p.leader == i32::from(id) => x.leader,
        p if p.isr.contains(&id) => x.in_sync,
        _ => x.out_of_sync,
    };
    let process = match broker.map(|broker| broker.process) {
        Some(Process::Running) | None => None,
        Some(Process::Starting) => Some(x.starting),
        Some(Process::Paused) => Some(x.paused),
        Some(Process::Stopping) => Some(x.stopping),
        Some(Process::Down) => Some(x.down),
    };
    let words: Vec<&str> = [Some(role), process].into_iter().flatten().collect();
    words.join(style.texts().verdict.list)
}

fn expectation(
    expect: &ExpectReport,
    extras: &Extras,
    style: Style,
    out: &mut impl Write,
) -> io::Result<()> {
    let x = style.texts().summary;
    let (mark, colour): (_, fn(Paint, &str) -> String) =
        if expect.held { (x.held, Paint::green) } else { (x.failed, Paint::red) };
    let line = style.expectation(expect);
    writeln!(out, "  {}  {line}", colour(style.paint, &pad(mark, 6)))?;
    if !expect.held {
        let why = (extras.explain)(expect);
        why.iter().try_for_each(|line| writeln!(out, "          {line}"))?;
    }
    Ok(())
}
