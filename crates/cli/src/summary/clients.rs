//! The results of each producer, and the positions of the consumers.

use super::Extras;
use crate::style::Style;
use highwater_explain::groups::FEW;
use highwater_explain::message::figures::{count, duration, runs};
use highwater_protocol::Micros;
use highwater_report::{ConsumerReport, PositionReport, ProducerReport, Report};
use std::io::{self, Write};

/// More runs of records than this nobody reads; the JSON has them all.
const RUNS_MAX: usize = 20;

/// Writes a paragraph for each producer, one for the consumer groups and one for other consumers.
/// Many positions are grouped, unless all partitions are wanted.
pub(crate) fn write(
    report: &Report,
    extras: &Extras,
    style: Style,
    out: &mut impl Write,
) -> io::Result<()> {
    let x = style.texts().summary;
    for producer in &report.producers {
        style.heading(&x.producer(&producer.name, &producer.acks), out)?;
        fate_lines(producer, style).iter().try_for_each(|line| writeln!(out, "  {line}"))?;
    }
    if !extras.groups.is_empty() {
        style.heading(style.texts().page.groups_account, out)?;
        extras.groups.iter().try_for_each(|line| writeln!(out, "  {line}"))?;
    }
    let consumers: Vec<_> = report.consumers.iter().filter(|own| own.group.is_none()).collect();
    if !consumers.is_empty() {
        style.heading(x.consumers, out)?;
        let positions: usize = consumers.iter().map(|own| own.positions.len()).sum();
        if positions > FEW && !extras.all_partitions {
            return super::groups::consumers(consumers, style, out);
        }
        consumers.iter().try_for_each(|own| consumer(report, own, style, out))?;
    }
    Ok(())
}

fn fate_lines(producer: &ProducerReport, style: Style) -> Vec<String> {
    let ProducerReport { name, latency, .. } = producer;
    let (texts, x) = (style.texts(), style.texts().page);
    let join = |parts: Vec<String>| parts.join(texts.verdict.list);
    let of = |(records, what): &(u64, &str)| {
        (*records > 0).then(|| texts.summary.of(&count(*records), what))
    };
    let answers = [
        (producer.acknowledged, x.acknowledged),
        (producer.refused, x.refused),
        (producer.timed_out, x.in_doubt),
        (producer.pending, x.pending),
    ];
    let answers = join(answers.iter().filter_map(of).collect());
    let sent = texts.summary.sent(&count(producer.produced), &producer.topic);
    let mut lines = vec![match answers.is_empty() {
        true => sent,
        false => texts.summary.answered(&sent, &answers),
    }];
    let errors = producer.errors.iter();
    let errors = errors.map(|(error, records)| format!("{error} ({})", count(*records)));
    let errors = join(errors.collect());
    if !errors.is_empty() {
        lines.push(texts.summary.errors(&errors));
    }
    type Text<'a> = &'a dyn Fn(&str, &str) -> String;
    let values: [(Text, _); 3] = [
        (&|runs, records| x.lost_values(name, runs, records), &producer.lost_values),
        (&|runs, records| x.at_risk_values(name, runs, records), &producer.at_risk_values),
        (
            &|runs, records| texts.summary.duplicated(name, runs, records),
            &producer.duplicated_values,
        ),
    ];
    for (text, values) in values.into_iter().filter(|(_, values)| !values.is_empty()) {
        let values: Vec<_> = values.iter().map(|[first, length]| (*first, *length)).collect();
        let records = count(values.iter().map(|(_, length)| length).sum::<u64>());
        lines.push(text(&runs(&values, RUNS_MAX), &records));
    }
    let others = [
        (producer.read_and_gone, x.fate_read_and_gone),
        (producer.reordered, x.fate_reordered),
        (producer.failed_but_present, x.fate_present),
        (producer.late, x.fate_late),
    ];
    lines.extend(others.iter().filter_map(of));
    if let Some(own) = &producer.transactions {
        lines.push(texts.txn.sum(&count(own.committed), &count(own.begun)));
        let misdecided = own.hanging_records + own.hidden_records + own.exposed_records;
        lines.extend(
            [(own.aborted_records, x.fate_aborted), (misdecided, x.fate_misdecided)]
                .iter()
                .filter_map(of),
        );
    }
    if producer.acknowledged > 0 {
        let times = [latency.p50_us, latency.p95_us, latency.p99_us, latency.max_us];
        let [p50, p95, p99, max] = times.map(|time| duration(two_digits(Micros(time))));
        lines.push(texts.summary.latency(&p50, &p95, &p99, &max));
    }
    lines
}

/// Rounds for people: `6.2 ms`, `310 ms`, `6.7 s`.
fn two_digits(time: Micros) -> Micros {
    let step = match time.0 {
        1_000..100_000 => 100,
        100_000..1_000_000 => 1_000,
        1_000_000.. => 100_000,
        _ => 1,
    };
    Micros((time.0 + step / 2) / step * step)
}

/// The records above the high watermark, if a consumer is still waiting for them at the end.
fn uncommitted(report: &Report, consumer: &ConsumerReport, place: &PositionReport) -> Option<i64> {
    let is_it = |topic: &str, partition| (topic, partition) == (&place.topic[..], place.partition);
    let outages = consumer.outages.partitions.iter().find(|it| is_it(&it.topic, it.partition))?;
    outages.times.last().filter(|[_, to]| *to == report.end_us)?;
    let mut partitions = report.partitions.iter();
    let own = partitions.find(|it| is_it(&it.registration.topic, it.registration.partition))?;
    let leader = own.replicas.iter().find(|it| i32::from(it.broker) == own.registration.leader)?;
    Some(leader.log_end_offset - own.high_watermark).filter(|records| *records > 0)
}

fn consumer(
    report: &Report,
    consumer: &ConsumerReport,
    style: Style,
    out: &mut impl Write,
) -> io::Result<()> {
    for place in &consumer.positions {
        let partition = format!("{}/{}", place.topic, place.partition);
        let (position, behind) = (count(place.position), count(place.behind));
        let line = style.texts().summary.position(&consumer.name, &position, &partition, &behind);
        let more = uncommitted(report, consumer, place);
        let line =
            more.map(|it| style.texts().summary.uncommitted(&line, &count(it))).unwrap_or(line);
        writeln!(out, "  {line}")?;
    }
    Ok(())
}
