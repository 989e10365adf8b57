//! The cards of consumer groups with their members, and of consumers without a group.

use super::records::size;
use super::{Card, Instant, Member, Note, Rank};
use crate::claims::{OfGroup, OfReader, Peer};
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
use highwater_sim::schedule::Client;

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
        self.link_note(node, Peer::Broker(source))
    }

    fn reading_notes(&self, reader: &Reader) -> impl Iterator<Item = Note> + use<> {
        let node = self.consumer_node(self.member_at_work(reader));
        let wait = self.stable_note(reader).or_else(|| self.wait_note(node, Rank::Cause));
        let outage = self.outage_note(reader.waiter(), reader.partition, &reader.outages);
        [self.source_note(reader), wait, outage].into_iter().flatten()
    }

    /// The rack that all members share, or else that of each. The one at work gets the room.
    fn rack_notes(&self, reader: &Reader) -> Vec<Note> {
        let rack = |member: u16| self.run.schedule().rack_of(Client::Consumer(member));
        let at_work = self.member_at_work(reader);
        if reader.members.iter().all(|member| rack(*member) == rack(at_work)) {
            return Vec::from_iter(self.rack_note(Client::Consumer(at_work)));
        }
        let note = |&member: &u16| {
            let rank = if member == at_work { Rank::Figure } else { Rank::Detail };
            Some(self.group_note(reader, rank, Tone::Muted, OfGroup::RackOf(member, rack(member)?)))
        };
        reader.members.iter().filter_map(note).collect()
    }

    fn consumer(&self, reader: &Reader) -> Card {
        let index = reader.members[0];
        let mut notes = self.rack_notes(reader);
        notes.extend(self.process_note(self.consumer_node(index)));
        let read =
            self.run.history().consumers[usize::from(index)].read.at(self.now.time).unwrap_or(0);
        notes.push(self.figure(Tone::Muted, OfReader::Read(read).of(reader.client())));
        notes.extend(self.reading_notes(reader));
        let (node, name) = (Node::Consumer(index), self.names().consumer(usize::from(index)));
        Card { node: Some(node), title: self.title(node).or(name), members: Vec::new(), notes }
    }

    /// In the picture of the whole cluster, a group's card is about a partition of its own.
    fn group_note(&self, reader: &Reader, rank: Rank, tone: Tone, value: OfGroup) -> Note {
        let group = reader.group.map_or(0, |id| id.0.into());
        self.note_in(reader.partition, rank, tone, value.of(group))
    }

    fn group(&self, reader: &Reader, now: &GroupReadout) -> Card {
        let note = |rank, tone, value| self.group_note(reader, rank, tone, value);
        let member = |index: &u16| Member {
            node: Node::Consumer(*index),
            name: self.names().consumer(usize::from(*index)).to_owned(),
            trouble: self.process_note(self.consumer_node(*index)),
            is_active: now.member == Some(*index) && !self.cast.is_whole,
        };
        let members = reader.members.iter().map(member).collect();
        let mut notes = self.rack_notes(reader);
        if !self.cast.is_whole {
            let offsets =
                OfGroup::Offsets { position: now.position, committed: now.committed_offset };
            notes.push(note(Rank::Detail, Tone::Ink, offsets).of(Part::Consumers));
        }
        if now.lag.is_some_and(|lag| lag < 0) {
            notes.push(note(Rank::Cause, Tone::Bad, OfGroup::OffsetBeyondEnd));
        }
        let own = &self.run.schedule().consumers[usize::from(reader.members[0])].config;
        if !own.commit_epoch && reader.skipped.iter().any(|it| it.cause == SkipCause::Replaced) {
            notes.push(note(Rank::Cause, Tone::Warn, OfGroup::CommitsNoEpoch));
        }
        notes.extend(self.member_note(reader, now).map(|note| note.of(Part::Consumers)));
        notes.push(self.coordinator_note(reader, now));
        let offsets = self.run.history().groups[usize::from(now.group.0)].offsets_partition;
        if let Some([only]) = offsets.and_then(|id| Some(&self.registration(id)?.replicas[..]))
            && !self.serves(*only)
        {
            notes.push(note(Rank::Harm, Tone::Bad, OfGroup::OffsetsOnlyOn(*only)));
        }
        notes.extend(
            self.straggler(reader).map(|it| note(Rank::Cause, Tone::Warn, OfGroup::WorksOn(it))),
        );
        notes.extend(self.misread_note(reader));
        let work = self.work(reader, now).into_iter().flatten();
        notes.extend(work.map(|value| note(Rank::Figure, Tone::Muted, value)));
        notes.extend(self.reading_notes(reader));
        let (node, name) = (Node::Group(now.group.0), self.names().group(usize::from(now.group.0)));
        Card { node: Some(node), title: self.title(node).or(name), members, notes }
    }

    fn is_static(&self, member: u16) -> bool {
        self.run.schedule().consumers[usize::from(member)].config.group_instance_id.is_some()
    }

    /// The session that runs out first, or else a rebalance.
    fn member_note(&self, reader: &Reader, now: &GroupReadout) -> Option<Note> {
        let group = usize::from(now.group.0);
        let silent = reader
            .members
            .iter()
            .filter_map(|index| Some((self.silent_session(*index, now.coordinator?)?, *index)));
        if let Some((timer, member)) = silent.min_by_key(|(session, _)| session.end()) {
            let session = OfGroup::Session { member, timer, is_static: self.is_static(member) };
            return self.countdown(timer, session.of(group));
        }
        let mut old = self.waits.iter().filter(|wait| wait.kind == WaitKind::OldMemberSession);
        let old = old.find_map(|wait| {
            let mut members = reader.members.iter();
            let member = members.find(|index| wait.peers.contains(&self.consumer_node(**index)))?;
            Some((*member, wait.timeout?))
        });
        if let Some((member, timeout)) = old {
            let timer = Countdown { since: timeout.since, length: timeout.length };
            return self.countdown(timer, OfGroup::OldSession(member, timer).of(group));
        }
        let (tone, value) = match now.member {
            _ if now.is_rebalancing => (Tone::Reader, OfGroup::Rebalance),
            None => (Tone::Muted, OfGroup::NoMember),
            Some(_) => return None,
        };
        Some(self.group_note(reader, Rank::Cause, tone, value))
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
        (is_silent && self.serves(coordinator)).then_some(session)
    }

    fn coordinator_note(&self, reader: &Reader, now: &GroupReadout) -> Note {
        let is_stuck = reader.stuck.iter().any(|(from, to)| (*from..*to).contains(&self.now.time));
        let trouble = match now.coordinator {
            None => OfGroup::NoCoordinator,
            Some(id) if !self.serves(id) => OfGroup::CoordinatorAway(id),
            Some(id) if is_stuck => OfGroup::CommitsFail(id),
            Some(id) => {
                return self.group_note(
                    reader,
                    Rank::Detail,
                    Tone::Muted,
                    OfGroup::Coordinator(id),
                );
            }
        };
        self.group_note(reader, Rank::Cause, Tone::Bad, trouble)
    }

    /// How many records the group has skipped and repeated so far.
    fn misread_note(&self, reader: &Reader) -> Option<Note> {
        let skips = reader.skipped.iter().filter(|skip| skip.time <= self.now.time);
        let skipped: u64 = skips.map(|skip| skip.offsets.count()).sum();
        let repeated = size(&self.repeated_so_far(reader));
        let value = OfGroup::Misread { skipped, repeated };
        (skipped + repeated > 0)
            .then(|| self.group_note(reader, Rank::Detail, Tone::Reader, value).of(Part::Consumers))
    }

    /// Whether the member is static, how long it takes for a record, who has nothing to do, and the
    /// lag in all partitions.
    fn work(&self, reader: &Reader, now: &GroupReadout) -> [Option<OfGroup>; 4] {
        let (history, member) = (self.run.history(), self.member_at_work(reader));
        let group = &history.groups[usize::from(now.group.0)];
        let lag = crate::readout::total_lag(history, group, self.now.time);
        let lag = lag.filter(|lag| group.partitions.len() > 1 && *lag >= 0).map(OfGroup::TotalLag);
        let takes = self.run.schedule().process_time(member, self.now.time);
        let takes = (takes.0 > 0).then_some(OfGroup::Takes(member, takes));
        let has_none = |member: &&u16| {
            let owners = group
                .partitions
                .iter()
                .map(|own| own.owners.iter().rfind(|it| it.0 <= self.now.time)?.1);
            let has_begun =
                self.run.schedule().consumers[usize::from(**member)].start <= self.now.time;
            has_begun
                && self.serves(self.consumer_node(**member))
                && owners.into_iter().all(|own| own.is_some_and(|own| own != **member))
        };
        let idle = reader.members.iter().find(has_none).map(|own| OfGroup::Idle(*own));
        [self.is_static(member).then_some(OfGroup::Static(member)), takes, idle, lag]
    }
}
