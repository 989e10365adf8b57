//! The times in which nothing got through in a plot's partition, divided into their phases.

use super::lines::samples;
use crate::account::{Outage, PartitionAccount, bands};
use crate::charts::model::{Gap, Phase, Plot, Subject, overlap};
use crate::claims::{OfHarm, OfLog, Tense};
use crate::harm::Point;
use highwater_protocol::group::GroupId;
use highwater_protocol::{NodeId, Time, order};
use highwater_sim::ledger::harms::{Kind, Owner};
use highwater_sim::ledger::{DELAY, Interval};
use highwater_sim::waits::Waiter;
use std::cmp::Reverse;

/// A verdict's harm that consists of times. The longest has the label.
pub(super) fn add_point(plot: &mut Plot, own: &PartitionAccount, point: &Point) {
    let (subject, kind) = (plot.subject.clone(), point.harm.kind);
    let within = Some(subject.id());
    let parts = point.parts(within).map(|(part, _)| (part.when, usize::from(part.of)));
    let mut all = bands(parts.collect(), 0);
    all.retain(|it| it.interval.0 <= subject.window.1 && subject.window.0 < it.interval.1);
    order::sort_by_key(&mut all, |it| Reverse(it.interval.1.since(it.interval.0)));
    for (index, Outage { interval: span, client, .. }) in all.iter().cloned().enumerate() {
        let clients = match kind {
            Kind::Writes => own.no_writes.out_with(client, span),
            Kind::Reads => own.no_reads.out_with(client, span),
            Kind::Idle => {
                own.no_reads.out_with(subject.names.schedule.consumers.len() + client, span)
            }
            _ => Vec::new(),
        };
        let phases = phases(&subject, Waiter::of(kind, client as u16), span);
        let verdict = |clients, band| {
            let amount = point.amount(within, band);
            OfHarm::Verdict { kind, within, amount, clients, tense: Tense::Plain }
        };
        if index == 0 && kind.is_time() && phases.len() + all.len() > 2 {
            let stopped = point.stopped_producers(within, subject.names);
            plot.total = subject.claim((span.0, span.0), verdict(stopped, None));
        }
        let length = (span.1 != Time::NEVER).then_some(span.1.since(span.0));
        let texts = match index {
            0 => subject.claim(span, verdict(clients, length)),
            _ if kind.is_time() => subject.claim(span, OfHarm::Outage { kind, clients }),
            _ => Default::default(),
        };
        plot.gaps.push(Gap { span, texts, is_point: index == 0, phases });
    }
}

fn phases(subject: &Subject, waiter: Option<Waiter>, span: Interval) -> Vec<Phase> {
    let all = subject.account.map_or(&[][..], |account| account.phases()).iter();
    let own = all.filter(|it| {
        (Some(it.outage.waiter), it.outage.partition, it.outage.when)
            == (waiter, subject.id(), span)
    });
    let drawn = own.map(|phase| {
        let claim = |holdup| {
            subject.claim(phase.when, OfHarm::Phase { waiter: phase.outage.waiter, holdup })
        };
        let reason = phase.holdup.clone().map(claim).unwrap_or_default();
        Phase { span: phase.when, number: phase.number, reason }
    });
    drawn.collect()
}

/// Outages of writes, and then those of reads and slow writes at other times.
pub(super) fn add_others(plot: &mut Plot, own: &PartitionAccount) {
    let subject = plot.subject.clone();
    let (consumers, window) = (subject.names.schedule.consumers.len(), subject.window);
    let mut slow = bands(own.slow.clone(), subject.names.schedule.producers.len());
    slow.retain(|it| it.interval.1.since(it.interval.0) > DELAY);
    let (writes, reads) = (&own.no_writes.bands, &own.no_reads.bands);
    for (kind, outages) in [(Kind::Writes, writes), (Kind::Reads, reads), (Kind::Slow, &slow)] {
        let before = plot.gaps.len();
        for Outage { interval: span, client, only } in outages {
            if !overlap(*span, window)
                || plot.gaps[..before].iter().any(|it| overlap(it.span, *span))
            {
                continue;
            }
            let waiter = match client.checked_sub(consumers) {
                Some(group) if kind.owner() != Owner::Producer => {
                    Some(Waiter::Group(GroupId(group as u16)))
                }
                _ => Waiter::of(kind, *client as u16),
            };
            // Beside a worse harm, an outage is explained only if it has several reasons.
            let phases = Some(phases(&subject, waiter, *span)).filter(|all| all.len() > 1);
            let texts = subject.claim(*span, OfHarm::Outage { kind, clients: only.clone() });
            plot.gaps.push(Gap {
                span: *span,
                texts,
                is_point: false,
                phases: phases.unwrap_or_default(),
            });
        }
        order::sort_by_key(&mut plot.gaps[before..], |it| Reverse(it.span.1.since(it.span.0)));
    }
    let mut rest =
        Vec::from_iter(still_refusing(&subject, own).map(|it| (it, OfLog::RefusesWrites)));
    if plot.gaps.is_empty() && plot.marks.is_empty() {
        let stuck = own.stuck.iter().filter(|it| it.1.since(it.0) > DELAY);
        rest.extend(stuck.map(|span| (*span, stuck_state(&subject, *span))));
    }
    for (span, state) in rest {
        if overlap(span, window) && plot.gaps.iter().all(|gap| !overlap(gap.span, span)) {
            let texts = subject.claim(span, state);
            plot.gaps.push(Gap { span, texts, is_point: false, phases: Vec::new() });
        }
    }
}

/// An outage ends with its last failed write if no more are sent. Its band stays open for as long
/// as the partition would refuse them.
fn still_refusing<'a>(
    subject: &Subject<'a>,
    own: &'a PartitionAccount,
) -> impl Iterator<Item = Interval> {
    let marks = &subject.partition.high_watermark;
    own.refusing.iter().filter_map(move |&(from, to)| {
        let (_, ended) = *own.no_writes.any.iter().rfind(|it| overlap(**it, (from, to)))?;
        let is_still = marks.at(ended) == marks.at(Time(to.0 - 1));
        (ended + DELAY < to && is_still).then_some((ended, to))
    })
}

/// What the high watermark does while records wait too long for it.
fn stuck_state(subject: &Subject, (from, to): Interval) -> OfLog {
    let partition = subject.partition;
    let marks = &partition.high_watermark;
    let mut points = marks.range(marks.count_until(from)..marks.count_until(Time(to.0 - 1)));
    if points.all(|(_, mark)| Some(mark) <= marks.at(from)) {
        return OfLog::NothingCommits;
    }
    let end = |id: NodeId, time| partition.replica(id)?.log_end_offset.at(time);
    let is_last = |id: NodeId, time| {
        partition.change_at(time).is_some_and(|(.., change)| {
            let (isr, leader) = (&change.registration.isr, change.registration.leader);
            isr.contains(&id)
                && leader != Some(id)
                && isr.iter().all(|it| end(id, time) <= end(*it, time))
        })
    };
    let times = Vec::from_iter(samples((from, to)));
    let holds_back =
        |id: &NodeId| 4 * times.iter().filter(|it| is_last(*id, **it)).count() > 3 * times.len();
    OfLog::CommitsWait(partition.replicas.iter().map(|it| it.broker).filter(holds_back).collect())
}
