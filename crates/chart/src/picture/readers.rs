//! The boxes of consumer groups with their members, and of consumers without a group.

use super::card::{Card, Chip};
use super::cast::Reader;
use super::draw::Drawer;
use super::note::{Note, Rank};
use super::parts::Part;
use super::scene::Node;
use crate::readout::{GroupReadout, groups_at};
use crate::scene::Rect;
use highwater_protocol::NodeId;
use highwater_protocol::group::GroupProtocol;
use highwater_protocol::wait::WaitKind;
use highwater_sim::ledger::{DELAY, Repeat, SkipCause};
use highwater_sim::probe::Countdown;
use highwater_sim::{Process, Series};
use highwater_words::count;

impl Drawer<'_> {
    pub(super) fn readers(&mut self) {
        for (reader, (_, rect)) in self.flow.cast.readers.iter().zip(&self.layout.readers) {
            match self.group_now(reader) {
                Some(now) => self.group(reader, &now, *rect),
                None => self.consumer(reader, *rect),
            }
        }
        self.hidden_clients(1, |more| self.flow.words().more_readers(more));
        if let Some(rect) = self.layout.vacancy {
            self.target(Node::NewGroup, rect);
        }
    }

    fn group_now(&self, reader: &Reader) -> Option<GroupReadout> {
        groups_at(self.run.history(), reader.partition, self.now.time)
            .into_iter()
            .find(|it| Some(it.group) == reader.group)
    }

    /// The consumer that reads the partition, or else the first that could.
    pub(super) fn member_at_work(&self, reader: &Reader) -> u16 {
        self.group_now(reader).and_then(|now| now.member).unwrap_or(reader.members[0])
    }

    fn consumer_node(&self, index: u16) -> NodeId {
        self.run.consumer_node(usize::from(index))
    }

    /// What is wrong with a reader's link to the leader, and how long it has been out.
    fn reading_notes(&self, reader: &Reader) -> impl Iterator<Item = Note> + use<> {
        let (words, node) = (self.flow.words(), self.consumer_node(self.member_at_work(reader)));
        let link = self.leader_of(reader.partition).map(|leader| self.probe.link(node, leader));
        let link = link.and_then(|link| self.link_note(link, words.the_leader));
        let outage = self.outage_note(&reader.outages, |time| words.stalled(time));
        link.into_iter()
            .chain(self.stable_note(reader).or_else(|| self.wait_note(node, Rank::Cause)))
            .chain(outage)
    }

    fn consumer(&mut self, reader: &Reader, rect: Rect) {
        let (words, index) = (self.flow.words(), reader.members[0]);
        let process = self.probe.process(self.consumer_node(index));
        let position = self.now.positions[usize::from(index)].unwrap_or(0);
        let mut notes: Vec<Note> = self.process_note(process).into_iter().collect();
        let read =
            self.run.history().consumers[usize::from(index)].read.at(self.now.time).unwrap_or(0);
        let figure = if self.flow.cast.is_whole {
            words.read(&count(read))
        } else {
            words.position(&count(position))
        };
        notes.push(Note::new(Rank::Figure, "f-ink", figure).of(Part::Consumers));
        notes.extend(self.reading_notes(reader));
        let (node, name) = (Node::Consumer(index), self.names().consumer(usize::from(index)));
        let title = format!("{}|{name}", self.flow.name_of(self.run, node));
        self.card(Card { rect, node: Some(node), title, process, chips: Vec::new(), notes });
    }

    fn group(&mut self, reader: &Reader, now: &GroupReadout, rect: Rect) {
        let (words, node) = (self.flow.words(), Node::Group(now.group.0));
        let chip = |index: &u16| Chip {
            node: Node::Consumer(*index),
            label: self.names().consumer(usize::from(*index)).to_owned(),
            process: self.probe.process(self.consumer_node(*index)),
            colour: "f-group".to_owned(),
            is_filled: now.member == Some(*index) && !self.flow.cast.is_whole,
        };
        let chips: Vec<Chip> = reader.members.iter().map(chip).collect();
        let figure = |value: Option<i64>| value.map_or_else(|| "–".to_owned(), count);
        let offsets = words.offsets(&figure(now.position), &figure(now.committed_offset));
        let mut notes = Vec::from_iter(
            (!self.flow.cast.is_whole)
                .then(|| Note::new(Rank::Figure, "f-ink", offsets).of(Part::Consumers)),
        );
        if now.lag.is_some_and(|lag| lag < 0) {
            notes.push(Note::new(Rank::Cause, "f-bad", words.offset_beyond));
        }
        let own = &self.run.schedule().consumers[usize::from(reader.members[0])].config;
        if !own.commit_epoch && reader.skipped.iter().any(|it| it.cause == SkipCause::Replaced) {
            notes.push(Note::new(Rank::Cause, "f-warn", words.no_epoch));
        }
        notes.extend(self.member_note(reader, now, rect).map(|note| note.of(Part::Consumers)));
        notes.push(self.coordinator_note(reader, now));
        let offsets = self.run.history().groups[usize::from(now.group.0)].offsets_partition;
        if let Some([only]) = offsets.and_then(|id| Some(&self.registration(id)?.replicas[..]))
            && !self.serves(*only)
        {
            notes.push(Note::new(Rank::Harm, "f-bad", words.offsets_only_on(&only.to_string())));
        }
        notes.push(self.misread_note(reader, now).of(Part::Consumers));
        notes.extend(self.reading_notes(reader));
        let name = self.names().group(usize::from(now.group.0));
        let title = format!("{}|{name}", self.flow.name_of(self.run, node));
        self.card(Card { rect, node: Some(node), title, process: Process::Running, chips, notes });
    }

    /// The session that runs out first, or else a rebalance.
    fn member_note(&mut self, reader: &Reader, now: &GroupReadout, rect: Rect) -> Option<Note> {
        let (words, chart) = (self.flow.words(), self.names().words);
        let silent = reader.members.iter().filter_map(|index| {
            let session = self.silent_session(*index, now.coordinator?)?;
            Some((session, self.names().consumer(usize::from(*index))))
        });
        if let Some((session, name)) = silent.min_by_key(|(session, _)| session.end()) {
            let left = self.fuse(rect, session)?;
            return Some(Note::new(Rank::Timer, "f-warn", words.member_session(name, &left)));
        }
        let old =
            self.waits.iter().filter(|wait| wait.kind == WaitKind::OldMemberSession).find_map(
                |wait| {
                    let member = reader
                        .members
                        .iter()
                        .find(|index| wait.peers.contains(&self.consumer_node(**index)))?;
                    Some((self.names().consumer((*member).into()), wait.timeout?))
                },
            );
        if let Some((name, timeout)) = old {
            let left =
                self.fuse(rect, Countdown { since: timeout.since, length: timeout.length })?;
            return Some(Note::new(Rank::Timer, "f-warn", words.old_session(name, &left)));
        }
        match now.member {
            _ if now.is_rebalancing => Some(Note::new(Rank::Cause, "f-group", chart.rebalance)),
            None => Some(Note::new(Rank::Cause, "f-muted", chart.no_member)),
            Some(_) => None,
        }
    }

    /// A member's session, if its process doesn't run or a heartbeat is overdue.
    fn silent_session(&self, index: u16, coordinator: NodeId) -> Option<Countdown> {
        let (node, schedule) = (self.consumer_node(index), self.run.schedule());
        let session = self.probe.member_session(coordinator, node)?;
        let own = &schedule.consumers[usize::from(index)].config;
        let interval = match own.group_protocol {
            GroupProtocol::Classic => own.heartbeat_interval_ms,
            _ => schedule.broker(coordinator)?.config.group_consumer_heartbeat_interval_ms,
        };
        let is_overdue = self.now.time.since(session.since) > interval + DELAY;
        let is_silent =
            is_overdue || matches!(self.probe.process(node), Process::Down | Process::Paused);
        Some(session).filter(|_| is_silent && self.serves(coordinator))
    }

    fn coordinator_note(&self, reader: &Reader, now: &GroupReadout) -> Note {
        let (words, chart, time) = (self.flow.words(), self.names().words, self.now.time);
        let is_stuck = reader.stuck.iter().any(|(from, to)| (*from..*to).contains(&time));
        match now.coordinator {
            None => Note::new(Rank::Cause, "f-bad", chart.no_coordinator),
            Some(id) if !self.serves(id) => {
                Note::new(Rank::Cause, "f-bad", words.coordinator_away(&id.to_string()))
            }
            Some(_) if is_stuck => Note::new(Rank::Cause, "f-bad", chart.offset_commits_stall),
            Some(id) => Note::new(Rank::Detail, "f-muted", words.coordinator(&id.to_string())),
        }
    }

    /// How many records the group has skipped and repeated so far.
    fn misread_note(&self, reader: &Reader, now: &GroupReadout) -> Note {
        let time = self.now.time;
        let skips = reader.skipped.iter().filter(|skip| skip.time <= time);
        let skipped: u64 = skips.map(|skip| skip.offsets.count()).sum();
        let group = &self.run.history().groups[usize::from(now.group.0)];

        let so_far = |repeat: &Repeat| match repeat.times {
            (from, _) if time < from => 0,
            (_, to) if time >= to => repeat.offsets.count(),
            _ => {
                // A member that was replaced may be further than its successor.
                let within = |it: &Series| {
                    it.range(it.count_until(repeat.times.0).saturating_sub(1)..it.count_until(time))
                        .map(|it| it.1)
                        .max()
                };
                let position = group.partition(repeat.offsets.partition).map(|own| &own.position);
                let done = position.and_then(within).unwrap_or(0) - repeat.offsets.bounds().0;
                u64::try_from(done).unwrap_or(0).min(repeat.offsets.count())
            }
        };
        let repeated: u64 = reader.repeated.iter().map(so_far).sum();
        let text = self.flow.words().misread(&count(skipped), &count(repeated));
        match (skipped, repeated) {
            (0, 0) => Note::new(Rank::Figure, "f-muted", text),
            (0, _) => Note::new(Rank::Harm, "f-warn", text),
            _ => Note::new(Rank::Harm, "f-bad", text),
        }
    }
}
