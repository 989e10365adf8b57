//! Racks and controllers: how many there are, and which nodes are in which rack.

use super::{Change, Control, Place, Replacement, Source, add_line, without_line, without_words};
use crate::ast::{Ids, Line, NodeRef, Setting, Statement, Value};
use crate::diagnostic::Problem;
use crate::lower::{CLIENT_RACK, RACK, is_only_rack};
use highwater_protocol::order;
use std::ops::Range;

/// One for each letter.
pub(super) const RACKS_MAX: usize = 26;

/// The first id of a quorum of controllers, unless a broker has one as high.
const FIRST_CONTROLLER: u16 = 101;

/// The settings of a line, if it is about a certain kind of node.
type About = fn(&Statement) -> Option<&[Setting]>;

impl<'a> Source<'a> {
    /// The racks that have brokers, in the order of their first ones.
    pub(in crate::edit) fn rack_names(&self) -> Vec<String> {
        let schedule = &self.plan.schedule;
        let mut names: Vec<String> = Vec::new();
        for rack in schedule.brokers.iter().filter_map(|broker| broker.config.broker_rack) {
            if !names.iter().any(|name| name == schedule.rack_name(rack)) {
                names.push(schedule.rack_name(rack).to_owned());
            }
        }
        names
    }

    pub(super) fn controller_ids(&self) -> Vec<u16> {
        self.plan.schedule.controller_ids().iter().map(|id| id.0).collect()
    }

    /// Whether a line of controllers names a rack.
    pub(in crate::edit) fn places_controllers(&self) -> bool {
        self.lines(of_controllers).any(|(_, settings)| Setting::find(settings, RACK).is_some())
    }

    /// Spreads brokers and controllers over so many racks. Racks that are there keep their names.
    /// A lone controller stands for a whole quorum, so it stays outside unless the script says so.
    pub(super) fn set_racks(&self, count: u16, change: &mut Change) {
        let known = self.rack_names();
        let letters = ('a'..='z').map(String::from).filter(|letter| !known.contains(letter));
        let names: Vec<String> = known.iter().cloned().chain(letters).take(count.into()).collect();
        self.spread_over(names, change);
    }

    pub(super) fn spread_over(&self, names: Vec<String>, change: &mut Change) {
        self.leave_placement_to_kafka(names.len(), change);
        let (brokers, controllers) = (self.broker_ids(), self.controller_ids());
        let mut lines = rack_lines(NodeRef::Brokers, blocks(&brokers, names.len()), &names);
        if names.is_empty() && !brokers.iter().all(|id| self.names_without_rack(*id)) {
            lines.push(NodeRef::Brokers(Ids::of(brokers)).to_string());
        }
        self.replace_rack_lines(of_brokers, &lines, change);
        if controllers.len() > 1 || self.places_controllers() {
            self.write_controllers(&controllers, &names, change);
        }
    }

    /// Sets the number of brokers. Where all are in racks, each new one joins the smallest.
    pub(super) fn set_brokers_in_racks(&self, count: u16, change: &mut Change) {
        let (names, now) = (self.rack_names(), self.broker_ids());
        let mut racks = self.rack_members(&names);
        let more = usize::from(count).saturating_sub(now.len());
        if more == 0 || racks.len() < 2 || racks.concat().len() < now.len() {
            return self.set_brokers(count, change);
        }
        let highest = now.last().copied().unwrap_or(0);
        for id in (highest..=u16::MAX).skip(1).take(more) {
            racks.iter_mut().min_by_key(|rack| rack.len()).into_iter().for_each(|it| it.push(id));
        }
        // A line for all brokers is for the new ones too.
        for (line, statement) in self.statements() {
            if let Statement::Brokers { ids, settings } = statement
                && now.iter().all(|id| ids.value.contains(*id))
                && !is_only_rack(settings)
            {
                let all = order::distinct(racks.concat());
                self.name_brokers(line, ids, Ids::of(all), change);
            }
        }
        let lines = rack_lines(NodeRef::Brokers, racks.into_iter(), &names);
        self.replace_rack_lines(of_brokers, &lines, change);
    }

    /// Sets the number of controllers. Several go into the racks, if there are any.
    pub(super) fn set_controller_count(&self, count: u16, change: &mut Change) {
        let mut ids = self.controller_ids();
        if !self.is_written(Control::Controllers, "") {
            ids.clear();
        }
        let brokers = self.broker_ids();
        let first = ids.iter().max().copied().unwrap_or(FIRST_CONTROLLER - 1);
        ids.extend(
            (first..=u16::MAX).skip(1).filter(|id| !brokers.contains(id)).take(count.into()),
        );
        ids.truncate(count.into());
        let racks = if count > 1 { self.rack_names() } else { Vec::new() };
        self.write_controllers(&ids, &racks, change);
    }

    /// Makes these the controllers, and puts them into the racks in turn.
    pub(in crate::edit) fn write_controllers(
        &self,
        ids: &[u16],
        racks: &[String],
        change: &mut Change,
    ) {
        let all = Ids::of(ids.iter().copied());
        let words = NodeRef::Controllers(all.clone()).to_string();
        let mut is_named = false;
        for (_, statement) in self.script.statements() {
            let Statement::Controller { ids, word, settings } = statement else { continue };
            if !is_only_rack(settings) {
                is_named = true;
                let span = ids.as_ref().map_or(word.span, |ids| word.span.to(ids.span));
                let differs = ids.as_ref().is_none_or(|ids| ids.value != all);
                change.replacements.extend(differs.then(|| Replacement::new(span.range(), &words)));
            }
        }
        let turn = |rack: usize| ids.iter().copied().skip(rack).step_by(racks.len()).collect();
        let placed = rack_lines(NodeRef::Controllers, (0..racks.len()).map(turn), racks);
        let lines: Vec<String> = (!is_named).then_some(words).into_iter().chain(placed).collect();
        self.replace_rack_lines(of_controllers, &lines, change);
    }

    /// Whether a line that says more than a rack names this broker.
    fn names_without_rack(&self, broker: u16) -> bool {
        self.statements().any(|(_, statement)| match statement {
            Statement::Brokers { ids, settings } => {
                ids.value.contains(broker) && !is_only_rack(settings)
            }
            _ => false,
        })
    }

    fn lines(&self, about: About) -> impl Iterator<Item = (&'a Line, &'a [Setting])> {
        self.statements().filter_map(move |(line, statement)| Some((line, about(statement)?)))
    }

    /// Writes `new` over the lines that only set a rack, and takes the rack out of other lines.
    fn replace_rack_lines(&self, about: About, new: &[String], change: &mut Change) {
        let (mut new, mut last) = (new.iter(), None);
        for (line, settings) in self.lines(about) {
            last = Some(line);
            let Some(rack) = Setting::find(settings, RACK) else { continue };
            if !is_only_rack(settings) {
                change.replace(without_words(self.text, rack.span().range()));
            } else if let Some(new) = new.next() {
                let (old, end) =
                    (self.text[line.span.range()].trim_start(), rack.span().end as usize);
                let words = line.span.end as usize - old.len()..end;
                let differs = self.text[words.clone()] != **new;
                change.replacements.extend(differs.then(|| Replacement::new(words, new)));
            } else if line.comment.is_some() {
                self.remove(line, change);
            } else {
                change.replace(without_line(self.text, line));
            }
        }
        let rest = new.map(String::as_str).collect::<Vec<_>>().join("\n");
        match last {
            _ if rest.is_empty() => {}
            Some(line) => {
                change.replace(Replacement::insert(line.span.end as usize, format!("\n{rest}")))
            }
            None => {
                let brokers = |it: &Statement| of_brokers(it).is_some();
                change.replace(add_line(
                    self.statements(),
                    &[brokers, super::everywhere::is_rule],
                    &rest,
                ));
            }
        }
    }

    /// Takes the rack out of a client's line if the change has removed that rack, and tells so.
    pub(super) fn leave_rack(&self, number: u32, problem: &Problem, change: &mut Change) -> bool {
        let rack =
            self.statements().find(|(line, _)| line.number == number).and_then(|(_, own)| {
                Place::of_producer(own).or_else(|| Place::of_consumer(own))?.1.get(CLIENT_RACK)
            });
        let (Some(rack), Problem::UnknownRack { .. } | Problem::NoRacks { .. }) = (rack, problem)
        else {
            return false;
        };
        let removal = without_words(self.text, rack.span().range());
        let Range { start, end } = removal.range;
        let is_free =
            change.replacements.iter().all(|it| it.range.end <= start || end <= it.range.start);
        change.replacements.extend(is_free.then_some(removal));
        is_free
    }

    /// The brokers of each of these racks.
    fn rack_members(&self, names: &[String]) -> Vec<Vec<u16>> {
        let now = self.broker_ids();
        let members = |name: &String| -> Vec<u16> {
            let racks = self.plan.schedule.racks().filter(|(_, rack)| rack.name == *name);
            let nodes = racks.flat_map(|(_, rack)| &rack.nodes).map(|node| node.0);
            nodes.filter(|id| now.contains(id)).collect()
        };
        names.iter().map(members).collect()
    }

    pub(super) fn move_to_rack(&self, broker: u16, rack: &str, change: &mut Change) {
        let names = self.rack_names();
        let mut racks = self.rack_members(&names);
        for (members, name) in racks.iter_mut().zip(&names) {
            members.retain(|id| *id != broker);
            if name == rack {
                members.insert(members.partition_point(|id| *id < broker), broker);
            }
        }
        self.replace_rack_lines(
            of_brokers,
            &rack_lines(NodeRef::Brokers, racks.into_iter(), &names),
            change,
        );
    }
}

fn of_brokers(statement: &Statement) -> Option<&[Setting]> {
    match statement {
        Statement::Brokers { settings, .. } | Statement::Cluster(settings) => Some(settings),
        _ => None,
    }
}

fn of_controllers(statement: &Statement) -> Option<&[Setting]> {
    match statement {
        Statement::Controller { settings, .. } => Some(settings),
        _ => None,
    }
}

/// The ids in so many blocks of nearly equal size.
fn blocks(ids: &[u16], count: usize) -> impl Iterator<Item = Vec<u16>> {
    let start = move |block: usize| (block * ids.len()).div_ceil(count);
    (0..count).map(move |block| ids[start(block)..start(block + 1)].to_vec())
}

/// A line for each rack that gets a node.
fn rack_lines(
    node: fn(Ids) -> NodeRef,
    members: impl Iterator<Item = Vec<u16>>,
    names: &[String],
) -> Vec<String> {
    let line = |(ids, name): (Vec<u16>, &String)| {
        format!("{} {RACK}={}", node(Ids::of(ids)), Value::Word(name.clone()))
    };
    members.zip(names).filter(|(ids, _)| !ids.is_empty()).map(line).collect()
}
