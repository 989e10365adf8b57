//! The cards of consumer groups with their members, and of consumers without a group.

use super::records::size;
use super::{Card, Instant, Member, Note, Rank};
use crate::look::Tone;
use crate::picture::facts::cast::Reader;
use crate::picture::parts::Part;
use crate::picture::rendered::Node;
use crate::readout::{GroupReadout, groups_at};
use highwater_protocol::NodeId;
use highwater_protocol::group::GroupProtocol;
use highwater_protocol::wait::WaitKind;
use highwater_sim::Process;
use highwater_sim::ledger::{DELAY, SkipCause};
use highwater_sim::probe::Countdown;
use highwater_words::count;

impl Instant<'_> {
    pub(super) fn reader(&self, reader: &Reader) -> Card {
        match self.group_now(reader) {
            Some(now) => self.group(reader, &now),
            None => self.consumer(reader),
        }
    }

    pub(super) fn group_now(&self, reader: &Reader) -> Option<GroupReadout> {
        groups_at(self.run.history(), reader.partition, self.now.time)
            .into_iter()
            .find(|it| Some(it.group) == reader.group)
    }

    /// The consumer that reads the partition, or else the first that could.
    pub(super) fn member_at_work(&self, reader: &Reader) -> u16 {
        self.group_now(reader).and_then(|now| now.member).unwrap_or(reader.members[0])
    }

    pub(super) fn consumer_node(&self, index: u16) -> NodeId {
        self.run.consumer_node(usize::from(index))
    }

    /// What is wrong with a reader's link to the replica that it reads.
    pub(super) fn source_note(&self, reader: &Reader) -> Option<Note> {
        let node = self.consumer_node(self.member_at_work(reader));
        let source =
            self.probe.read_replica(node, reader.partition).or(self.leader_of(reader.partition))?;
        self.link_note(self.probe.link(node, source), &self.name(Node::Broker(source)))
    }

    fn reading_notes(&self, reader: &Reader) -> impl Iterator<Item = Note> + use<> {
        let node = self.consumer_node(self.member_at_work(reader));
        let wait = self.stable_note(reader).or_else(|| self.wait_note(node, Rank::Cause));
        let outage = self.outage_note(&reader.outages, &|time| self.words().stalled(time));
        [self.source_note(reader), wait, outage].into_iter().flatten()
    }

    fn consumer(&self, reader: &Reader) -> Card {
        let index = reader.members[0];
        let mut notes =
            Vec::from_iter(self.process_note(self.probe.process(self.consumer_node(index))));
        let read =
            self.run.history().consumers[usize::from(index)].read.at(self.now.time).unwrap_or(0);
        notes.push(Note::plain(Tone::Muted, self.words().read(&count(read))));
        notes.extend(self.reading_notes(reader));
        let (node, name) = (Node::Consumer(index), self.names().consumer(usize::from(index)));
        Card { node: Some(node), title: self.title(node).or(name), members: Vec::new(), notes }
    }

    fn group(&self, reader: &Reader, now: &GroupReadout) -> Card {
        let (words, node) = (self.words(), Node::Group(now.group.0));
        let member = |index: &u16| Member {
            node: Node::Consumer(*index),
            name: self.names().consumer(usize::from(*index)).to_owned(),
            process: self.probe.process(self.consumer_node(*index)),
            is_active: now.member == Some(*index) && !self.cast.is_whole,
        };
        let members = reader.members.iter().map(member).collect();
        let figure = |value: Option<i64>| value.map_or_else(|| "–".to_owned(), count);
        let offsets = words.offsets(&figure(now.position), &figure(now.committed_offset));
        let mut notes = Vec::from_iter(
            (!self.cast.is_whole)
                .then(|| Note::new(Rank::Detail, Tone::Ink, offsets).of(Part::Consumers)),
        );
        if now.lag.is_some_and(|lag| lag < 0) {
            notes.push(Note::new(Rank::Cause, Tone::Bad, words.offset_beyond));
        }
        let own = &self.run.schedule().consumers[usize::from(reader.members[0])].config;
        if !own.commit_epoch && reader.skipped.iter().any(|it| it.cause == SkipCause::Replaced) {
            notes.push(Note::new(Rank::Cause, Tone::Warn, words.no_epoch));
        }
        notes.extend(self.member_note(reader, now).map(|note| note.of(Part::Consumers)));
        notes.push(self.coordinator_note(reader, now));
        let offsets = self.run.history().groups[usize::from(now.group.0)].offsets_partition;
        if let Some([only]) = offsets.and_then(|id| Some(&self.registration(id)?.replicas[..]))
            && !self.serves(*only)
        {
            notes.push(Note::new(Rank::Harm, Tone::Bad, words.offsets_only_on(&only.to_string())));
        }
        if let Some(member) = self.straggler(reader) {
            notes.push(Note::new(
                Rank::Cause,
                Tone::Warn,
                words.works_on(self.names().consumer(member.into())),
            ));
        }
        notes.extend(self.misread_note(reader));
        notes.extend(self.work_notes(reader, now));
        notes.extend(self.reading_notes(reader));
        let name = self.names().group(usize::from(now.group.0));
        Card { node: Some(node), title: self.title(node).or(name), members, notes }
    }

    fn is_static(&self, member: u16) -> bool {
        self.run.schedule().consumers[usize::from(member)].config.group_instance_id.is_some()
    }

    /// The session that runs out first, or else a rebalance.
    fn member_note(&self, reader: &Reader, now: &GroupReadout) -> Option<Note> {
        let (words, chart) = (self.words(), self.names().words);
        let silent = reader.members.iter().filter_map(|index| {
            let session = self.silent_session(*index, now.coordinator?)?;
            Some((session, *index))
        });
        if let Some((session, index)) = silent.min_by_key(|(session, _)| session.end()) {
            let name = self.names().consumer(index.into());
            return self.countdown(session, &|left| match self.is_static(index) {
                true => words.place_kept(name, left),
                false => words.member_session(name, left),
            });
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
            let timer = Countdown { since: timeout.since, length: timeout.length };
            return self.countdown(timer, &|left| words.old_session(name, left));
        }
        match now.member {
            _ if now.is_rebalancing => Some(Note::new(Rank::Cause, Tone::Reader, chart.rebalance)),
            None => Some(Note::new(Rank::Cause, Tone::Muted, chart.no_member)),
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
        let (words, chart, time) = (self.words(), self.names().words, self.now.time);
        let is_stuck = reader.stuck.iter().any(|(from, to)| (*from..*to).contains(&time));
        match now.coordinator {
            None => Note::new(Rank::Cause, Tone::Bad, chart.no_coordinator),
            Some(id) if !self.serves(id) => {
                Note::new(Rank::Cause, Tone::Bad, words.coordinator_away(&id.to_string()))
            }
            Some(_) if is_stuck => Note::new(Rank::Cause, Tone::Bad, chart.offset_commits_stall),
            Some(id) => Note::new(Rank::Detail, Tone::Muted, words.coordinator(&id.to_string())),
        }
    }

    /// How many records the group has skipped and repeated so far.
    fn misread_note(&self, reader: &Reader) -> Option<Note> {
        let skips = reader.skipped.iter().filter(|skip| skip.time <= self.now.time);
        let skipped: u64 = skips.map(|skip| skip.offsets.count()).sum();
        let repeated = size(&self.repeated_so_far(reader));
        let text = self.words().misread(&count(skipped), &count(repeated));
        (skipped + repeated > 0)
            .then(|| Note::new(Rank::Detail, Tone::Reader, text).of(Part::Consumers))
    }

    /// Whether the member is static, how long it takes for a record, who has nothing to do, and the
    /// lag in all partitions.
    fn work_notes(
        &self,
        reader: &Reader,
        now: &GroupReadout,
    ) -> impl Iterator<Item = Note> + use<> {
        let (words, history) = (self.words(), self.run.history());
        let read = &history.groups[usize::from(now.group.0)].partitions;
        let lag =
            read.iter().filter_map(|own| own.lag(history, self.now.time)).reduce(|a, b| a + b);
        let lag =
            lag.filter(|lag| read.len() > 1 && *lag >= 0).map(|lag| words.lag_of(&count(lag)));
        let takes = self.run.schedule().consumers[usize::from(self.member_at_work(reader))]
            .config
            .process_time;
        let takes = (takes.0 > 0).then(|| words.takes(&crate::scale::length_label(takes)));
        let has_none = |member: &&u16| {
            let owners =
                read.iter().map(|own| own.owners.iter().rfind(|it| it.0 <= self.now.time)?.1);
            let has_begun =
                self.run.schedule().consumers[usize::from(**member)].start <= self.now.time;
            has_begun
                && self.serves(self.consumer_node(**member))
                && owners.into_iter().all(|own| own.is_some_and(|own| own != **member))
        };
        let idle = reader
            .members
            .iter()
            .find(has_none)
            .map(|own| words.idle(self.names().consumer((*own).into())));
        let fixed = Some(self.member_at_work(reader)).filter(|own| self.is_static(*own));
        let fixed = fixed.map(|own| words.static_member(self.names().consumer(own.into())));
        [fixed, takes, idle, lag]
            .into_iter()
            .flatten()
            .map(|text| Note::new(Rank::Figure, Tone::Muted, text))
    }
}
