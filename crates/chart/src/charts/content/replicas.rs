//! A lane for each replica of a partition, and the ISR's members over time.

use super::segments::{self, Segment};
use crate::charts::model::{Band, Isr, Lane, Plot, Shown, Subject, bands, covers, cut, edges};
use crate::claims::{Assignment, Members, OfReplica};
use crate::frame::Frame;
use crate::links::is_isolated;
use crate::names::Names;
use crate::options::PanelKind;
use crate::shapes::Class;
use crate::words::listed;
use highwater_protocol::{NodeId, Time, order};
use highwater_sim::Action;
use highwater_sim::ledger::Interval;
use highwater_sim::schedule::{Endpoint, LinkSpec};
use highwater_words::Wordings;

pub(super) fn lanes(frame: &Frame, subject: &Subject) -> Vec<Lane> {
    let (partition, unknown) = (subject.partition, unknown(frame, subject));
    let links = link_changes(subject.names);
    let mut times = edges(unknown);
    times.extend(partition.changes.iter().map(|it| it.0).chain(links.iter().map(|it| it.0)));
    times.extend(subject.own_account().iter().flat_map(|it| &it.deposed).map(|(_, span)| span.1));
    let each = partition.replicas.iter().map(|replica| {
        let (broker, segments) = (replica.broker, segments::segments(frame, partition, replica));
        let at = |time: Time| {
            segments.get(segments.partition_point(|it| it.to <= time)).filter(|it| it.from <= time)
        };
        let own = segments.iter().flat_map(|it| [it.from, it.to]).chain(times.iter().copied());
        let shown = |time| match at(time) {
            _ if covers(unknown, time) => Shown::Words(Class::Track, frame.words.unknown.into()),
            Some(segment) => state(frame, subject, (broker, time), *segment, &links),
            None => Shown::Nothing,
        };
        let mut bands =
            bands(subject.window, own.collect(), &shown, &|span, it| subject.claim(span, it));
        for band in
            bands.iter_mut().filter(|band| matches!(band.class, Class::Leader | Class::CutLeader))
        {
            let [first, last] = [band.span.0, Time(band.span.1.0 - 1)].map(|time| at(time)?.epoch);
            let Some((first, last)) = first.zip(last) else { continue };
            let epochs =
                if first == last { first.to_string() } else { format!("{first}–{last}") };
            band.note = listed(frame.words, &band.note, frame.words.epoch(&epochs));
        }
        Lane::new(PanelKind::Replicas, Some(broker.0), names(frame, &[broker.0]), bands)
    });
    each.collect()
}

fn unknown<'a>(frame: &Frame<'a>, subject: &Subject) -> &'a [Interval] {
    frame.observed.map_or(&[], |it| &it.unknown[usize::from(subject.id().0)])
}

/// A segment's state, with what the links and the controller add to it at an instant.
fn state(
    frame: &Frame,
    subject: &Subject,
    (broker, time): (NodeId, Time),
    segment: Segment,
    links: &[LinkChange],
) -> Shown {
    use Class::*;
    match segment.class {
        Mixed => {
            return Shown::Words(Mixed, frame.words.mixed(&segment.changes.to_string()).into());
        }
        // Logs don't say why a process wrote nothing.
        class @ (Paused | PausedInSync | PausedLeader) if frame.observed.is_some() => {
            return Shown::Words(class, frame.words.silent.into());
        }
        _ => {}
    }
    let now = subject.partition.change_at(time).map(|(.., change)| &*change.registration);
    let mut deposed = subject.own_account().into_iter().flat_map(|it| &it.deposed);
    let is_deposed = deposed.any(|(own, span)| *own == broker && covers(&[*span], time));
    let are_apart = |one, other| {
        [(one, other), (other, one)].into_iter().any(|way| is_cut(subject.names, links, way, time))
    };
    let leader = now.and_then(|now| Some((now.leader?, &now.replicas[..])));
    let controller = subject.names.schedule.controller;
    let is_leader_isolated =
        !links.is_empty() && leader.is_some_and(|it| is_isolated(it, controller, &are_apart));
    let class = match segment.class {
        InSync | OutOfSync | CatchingUp | Fenced | Unregistered if is_deposed => Deposed,
        Leader if is_leader_isolated => CutLeader,
        InSync if !is_leader_isolated && leader.is_some_and(|it| are_apart(broker, it.0)) => {
            CutInSync
        }
        class => class,
    };
    let is_plain = class == segment.class;
    let assignment = now.and_then(|now| Assignment::of(broker, now)).filter(|_| is_plain);
    let value = OfReplica::Lane(class, segment.holdup.filter(|_| is_plain), assignment);
    Shown::Claim(class, value.of(broker))
}

/// When which links were cut (true) or healed.
type LinkChange = (Time, LinkSpec, bool);

fn link_changes(Names { history, schedule, .. }: Names) -> Vec<LinkChange> {
    let all = LinkSpec { from: Endpoint::Everyone, to: Endpoint::Everyone, both: true };
    let each = history.actions.iter().filter_map(|(time, index, _)| {
        match schedule.actions.get(*index as usize)?.action {
            Action::Cut(link) => Some((*time, link, true)),
            Action::Heal(link) => Some((*time, link, false)),
            Action::HealAll => Some((*time, all, false)),
            _ => None,
        }
    });
    each.collect()
}

fn is_cut(names: Names, changes: &[LinkChange], (from, to): (NodeId, NodeId), time: Time) -> bool {
    let racks = &names.schedule.environment.racks;
    let has = |end: Endpoint, node| {
        end == Endpoint::Everyone
            || end == Endpoint::Node(node)
            || end.rack_nodes(racks).contains(&node)
    };
    let last = changes.iter().rfind(|(at, link, _)| {
        let goes = |from, to| has(link.from, from) && has(link.to, to);
        *at <= time
            && (goes(from, to) || link.both && goes(to, from))
            && !link.is_inside(racks, from, to)
    });
    last.is_some_and(|it| it.2)
}

/// `broker 1`, `4 and 5`, `×12`.
pub(super) fn names(frame: &Frame, ids: &[u16]) -> Wordings {
    let (words, ids) = (frame.words, Vec::from_iter(ids.iter().map(u16::to_string)));
    let count = ids.len().to_string();
    let mut names = Wordings::from(words.named_brokers(&ids.join(", "), &count));
    if let [one, other] = &ids[..] {
        names.push(highwater_words::texts(frame.options.language).why.and(one, other));
    }
    names.extend([ids.join(","), words.brokers(&count), format!("×{count}")]);
    names
}

/// Joins the lanes of brokers that look the same.
pub(super) fn merged(frame: &Frame, lanes: Vec<Lane>) -> Vec<Lane> {
    let slack = frame.picture.axis.micros_per(2.0);
    let is_same = |(one, other): (&Band, &Band)| {
        let is_near = |one: Time, other: Time| one.0.abs_diff(other.0) <= slack;
        one.texts == other.texts
            && is_near(one.span.0, other.span.0)
            && is_near(one.span.1, other.span.1)
    };
    let mut kept: Vec<Lane> = Vec::new();
    for lane in lanes {
        let is_like = |it: &&mut Lane| {
            it.bands.len() == lane.bands.len() && it.bands.iter().zip(&lane.bands).all(is_same)
        };
        match kept.iter_mut().find(is_like) {
            Some(like) => {
                like.ids.extend(lane.ids);
                like.names = names(frame, &like.ids);
            }
            None => kept.push(lane),
        }
    }
    kept
}

/// Whether the ISR shrinks for too short a time for lanes to show it.
pub(super) fn dips_briefly(frame: &Frame) -> bool {
    let sizes = Vec::from_iter(frame.partition.iter().flat_map(|it| it.isr_size.iter()));
    let brief = frame.picture.axis.micros_per(frame.picture.width / 25.0);
    sizes.windows(3).any(|it| it[1].1 < it[0].1.min(it[2].1) && it[2].0.since(it[1].0).0 < brief)
}

/// A row for each plot's ISR, or one for both if they look the same.
pub(in crate::charts) fn isrs<'a>(
    frame: &Frame,
    plots: &[&Plot<'a>],
    is_plotted: bool,
) -> Vec<Isr<'a>> {
    let sizes = plots
        .iter()
        .map(|it| it.subject.partition)
        .map(|it| it.isr_size.highest().max(it.min_insync_replicas.highest()));
    let most = is_plotted.then_some(sizes.fold(1, i64::max));
    let isr = |Plot { subject, .. }: &&Plot<'a>| Isr {
        subject: subject.clone(),
        names: subject.headings.clone(),
        steps: steps(frame, subject),
        most,
    };
    let mut all: Vec<Isr> = plots.iter().map(isr).collect();
    let slack = frame.picture.axis.micros_per(2.0);
    all.dedup_by(|one, other| {
        let mut pairs = one.steps.iter().zip(&other.steps);
        one.steps.len() == other.steps.len()
            && pairs.all(|((a, own), (b, other))| own == other && a.1.0.abs_diff(b.1.0) <= slack)
    });
    if let [only] = &mut all[..] {
        only.names.clear();
    }
    all
}

fn steps(frame: &Frame, subject: &Subject) -> Vec<(Interval, Option<Members>)> {
    let (partition, unknown) = (subject.partition, unknown(frame, subject));
    let (minimums, mut times) = (&partition.min_insync_replicas, edges(unknown));
    times.extend(partition.changes.iter().map(|it| it.0).chain(minimums.iter().map(|it| it.0)));
    let mut steps: Vec<(Interval, Option<Members>)> = Vec::new();
    for span in cut(subject.window, times) {
        let members = match partition.change_at(span.0) {
            _ if covers(unknown, span.0) => None,
            Some((.., change)) => {
                let mut brokers = change.registration.isr.clone();
                order::sort(&mut brokers);
                let minimum = minimums
                    .at(span.0)
                    .or(minimums.first_point().filter(|_| frame.observed.is_none()).map(|it| it.1));
                Some(Members { brokers, minimum, has_leader: change.registration.leader.is_some() })
            }
            None => continue,
        };
        match steps.last_mut() {
            Some((last, same)) if *same == members => last.1 = span.1,
            _ => steps.push((span, members)),
        }
    }
    steps
}
