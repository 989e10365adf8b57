//! One row for each life of a process: its end, its start, and when the node was back.

use super::Writer;
use super::errors::{code, listed};
use super::rows::{Row, Weight};
use super::verdict::{APART, said};
use super::writer::length;
use crate::fact::{Fact, Kind};
use crate::history::Span;
use crate::history::events::{Event, What, What::*};
use crate::history::faults::{Cause, PREAMBLE, last_line};
use crate::read::{is_ending, is_error};
use crate::time::{MOMENT, Millis};
use std::collections::BTreeSet;

const BEGINNINGS: [What; 4] = [Starts, Recovers, Empty, Ready];

/// What the logs have of one node, or of those that they don't name.
struct Node<'a> {
    id: Option<u32>,
    activity: &'a [Span],
    /// The times of its starts that failed.
    failed: Vec<Span>,
    returns: Vec<&'a Event>,
    /// The lines that follow the last one of a process.
    afters: Vec<&'a Fact>,
}

/// When a process stopped serving.
#[derive(Clone, Copy)]
enum Ended {
    At(Millis),
    /// Only its last line is known.
    After(Millis),
}

fn find<'a>(life: &[&'a Event], kinds: &[What]) -> Option<&'a Event> {
    life.iter().copied().find(|it| kinds.contains(&it.what))
}

impl Writer<'_> {
    pub(super) fn lives(&self, id: Option<u32>) -> Vec<Row> {
        let incident = self.incident;
        let events = incident.events.iter().filter(|it| it.node == id);
        let is_fail = |it: &&Event| it.what == StartFails && [id, None].contains(&it.node);
        let fails: BTreeSet<_> = incident.events.iter().filter(is_fail).map(|it| it.time).collect();
        let afters = incident.remarks.iter().filter(|it| it.kind == Kind::After);
        let node = Node {
            id,
            activity: id.and_then(|id| incident.activity.get(&id)).map_or(&[], Vec::as_slice),
            failed: incident.failed.iter().copied().filter(|it| fails.contains(&it.1)).collect(),
            returns: events.clone().filter(|it| it.what.is_return() && id.is_some()).collect(),
            afters: afters.filter(|it| it.writer.node() == id).collect(),
        };
        // The first may have begun before the logs.
        let (mut life, mut rows) = (Vec::new(), Vec::new());
        for event in events {
            let has_run = find(&life, &[Ready, Stops, Stopped, Halts, NoDisks]).is_some();
            let is_next = match event.what {
                // It can be a second process, beside one that runs.
                StartFails if has_run || life.is_empty() => {
                    rows.extend(self.life(&node, &[event], None));
                    continue;
                }
                Recovers if node.failed.iter().any(|it| (it.0..=it.1).contains(&event.time)) => {
                    continue;
                }
                Starts => true,
                Recovers | Empty | Ready => has_run,
                what if what.ends_a_process() || what == StartFails => {
                    find(&life, &[what]).is_some()
                }
                _ => continue,
            };
            if is_next {
                rows.extend(self.life(&node, &std::mem::take(&mut life), Some(event)));
            }
            life.push(event);
        }
        rows.extend(self.life(&node, &life, None));
        // In shared files, a line that names nobody is of a process that has its own row.
        let is_own = id.is_some() || incident.activity.is_empty();
        rows.into_iter().filter(|it| is_own || it.weight == Weight::Fatal).collect()
    }

    /// `next` is the first event of the node's next process.
    fn life(&self, node: &Node, life: &[&Event], next: Option<&Event>) -> Option<Row> {
        let (incident, t, name) = (self.incident, self.t, self.node(node.id));
        let (start, failure) = (find(life, &BEGINNINGS), find(life, &[Halts, NoDisks, StartFails]));
        let end = failure.or(find(life, &[Stops, Stopped]));
        let from = start.or(end).map_or(incident.span.0, |it| it.time);
        let to = next.map_or(Millis::MAX, |it| it.time);
        let to = if find(life, &[StartFails]).is_some() { from } else { to };
        let last = (from < to).then(|| last_line(node.activity, &node.failed, to)).flatten();
        let last = last.filter(|it| *it >= from).or(life.last().map(|it| it.time));
        let is_last = |it: &&&Fact| {
            node.id.is_none() || last.is_some_and(|last| (it.time - last).abs() <= PREAMBLE)
        };
        let later = node.afters[node.afters.partition_point(|it| it.time < from)..].iter();
        let after = Vec::from_iter(later.take_while(|it| it.time < to).filter(is_last).take(2));
        let last = after.first().map(|it| it.time).or(last).unwrap_or(from);
        let quote = listed(after.iter().map(|it| code(&it.values.text, it.place)));
        let says = |is: fn(&str) -> bool| after.iter().any(|it| is(&it.values.text));
        let faults = incident.faults[..incident.faults.partition_point(|it| it.time <= to)].iter();
        let mut faults = faults.rev().take_while(|it| it.time >= from || life.is_empty());
        let crash = faults.find(|it| Some(it.node) == node.id && it.cause == Cause::Crash);
        let crash = crash.filter(|_| !says(is_ending));

        let weight = |is_fatal| if is_fatal { Weight::Fatal } else { Weight::Planned };
        let row = |kind, weight, head| Row::new(node.id, kind, weight, last, head);
        let mut row = if let Some(end) = end {
            self.with_cause(end, weight(failure.is_some() || says(is_error)))
        } else if let Some(crash) = crash {
            Row { is_down: false, ..self.inferred(crash) }
        } else if !after.is_empty() {
            let text = t.ends_with(&name, &self.time(last), &quote.text);
            row("ended", weight(says(is_ending)), said(text, []))
        } else if let Some(next) =
            next.filter(|it| start.is_some() || from < last && last + MOMENT < it.time)
        {
            let text = t.breaks_off(&name, &self.time(last));
            row("unknown", Weight::Planned, said(text, [next.place]))
        } else {
            let head = said(t.last_line(&self.time(last)), []);
            return start.map(|_| self.with_start(row("running", Weight::Running, head), life));
        };
        if !after.is_empty() {
            let then = if row.kind == "ended" { String::new() } else { t.then_came(&quote.text) };
            let meaning = self.meaning(&quote.text);
            row.likeness.extend(quote.text.matches(char::is_alphabetic).chain([&*meaning]));
            row.head = row.head.and(then, quote.places).and(meaning, []);
            row.detail += &quote.text;
        }
        let ended = match end {
            Some(stop) if stop.what == Stops => {
                let closed = node.id.and_then(|id| incident.stopped_serving(id, (stop.time, to)));
                closed.map_or(Ended::After(last), |(time, _)| Ended::At(time))
            }
            _ if end.is_some() || crash.is_some_and(|it| it.earliest.is_none()) => {
                Ended::At(row.time)
            }
            _ => Ended::After(row.time),
        };
        Some(self.with_start(self.with_return(row, node, next, ended), life))
    }

    /// Adds the start, with the state of its directory. It comes first unless the end is a failure.
    fn with_start(&self, mut row: Row, life: &[&Event]) -> Row {
        let (t, remarks) = (self.t, &self.incident.remarks);
        let Some(start) = find(life, &BEGINNINGS) else { return row };
        let (earlier, later) = remarks.split_at(remarks.partition_point(|it| it.time < start.time));
        let is_id = |it: &&Fact| it.kind == Kind::ClusterId && it.writer.node() == start.node;
        let id = later.iter().take_while(|it| it.time < start.time + MOMENT).find(is_id);
        let id =
            id.filter(|id| earlier.iter().rfind(is_id).is_some_and(|it| it.values != id.values));
        let (empty, recovery) = (find(life, &[Empty]), find(life, &[Recovers]));
        let all = [
            empty.map(|it| (t.empty_directory.to_owned(), it.place)),
            id.map(|it| (t.other_cluster.to_owned(), it.place)),
            recovery.map(|it| (t.unclean_directory.to_owned(), it.place)),
        ];
        let (states, places): (Vec<_>, Vec<_>) = all.into_iter().flatten().unzip();
        let (time, node, states) =
            (self.time(start.time), self.node(start.node), self.list(states));
        let is_emptied = id.is_some() || empty.is_some_and(|it| self.incident.had_run(it));
        let is_first = row.weight == Weight::Running || is_emptied && row.weight < Weight::Fatal;
        let text = match (is_first, states.is_empty()) {
            (true, true) => t.happened(&time, &t.starts(&node)),
            (true, false) => t.started_with(&time, &node, &states),
            (false, true) => t.had_started(&time),
            (false, false) => t.had_started_with(&time, &states),
        };
        let mut second = said(text, [start.place].into_iter().chain(places));
        if is_first {
            (row.time, row.head, second) = (start.time, second, row.head);
        }
        if is_emptied {
            (row.weight, row.likeness) = (Weight::Fatal, row.likeness + &states);
        }
        Row { rest: second.and(row.rest.text, row.rest.places), ..row }
    }

    fn with_return(&self, mut row: Row, node: &Node, next: Option<&Event>, ended: Ended) -> Row {
        let (Ended::At(end) | Ended::After(end)) = ended;
        let is_dated = matches!(ended, Ended::At(_));
        let (incident, t, since) = (self.incident, self.t, next.map_or(row.time + 1, |it| it.time));
        let is_second = node.failed.iter().any(|it| it.1 == row.time);
        let Some(back) = node.returns.get(node.returns.partition_point(|it| it.time < since))
        else {
            let goes_on = is_second && node.activity.last().is_some_and(|it| it.1 > since + MOMENT);
            row.is_down = next.is_none() && !goes_on;
            let has_ended = !node.activity.is_empty() && (is_dated || row.weight == Weight::Fatal);
            let text = if row.is_down && has_ended { t.not_back } else { "" };
            return Row { rest: row.rest.and(text, []), ..row };
        };
        let (time, down) = (self.time(back.time), back.time - end);
        let has_hole = !incident.sharing.is_empty() || incident.has_hole_in((row.time, back.time));
        let text = match is_dated {
            _ if is_second || has_hole || !self.has_times() => t.next_ready(&time),
            true => t.down_for(&length(down), &time),
            false => t.back_after(&time, &length(down)),
        };
        // A long time without the node is no repeat of a short one.
        row.likeness
            .extend((down > APART && !is_second).then(|| (down / APART).ilog2().to_string()));
        Row { rest: row.rest.and(text, [back.place]), ..row }
    }
}
