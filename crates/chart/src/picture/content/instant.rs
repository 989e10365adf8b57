//! One partition and its clients at one instant, and the questions that all content asks of them.

use super::{Card, Member, Note, Rank, seconds};
use crate::look::Tone;
use crate::names::Names;
use crate::picture::facts::Facts;
use crate::picture::facts::cast::{Cast, Role};
use crate::picture::pace::SECOND;
use crate::picture::parts::Part;
use crate::picture::rendered::Node;
use crate::picture::{ClusterPicture, Motion, names};
use crate::readout::{Readout, readout};
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{Micros, NodeId, PartitionId, Time, order};
use highwater_sim::probe::{Countdown, Probe};
use highwater_sim::waits::Wait;
use highwater_sim::{PartitionHistory, Process, Run};
use highwater_words::FlowTexts;

pub struct Instant<'a> {
    pub flow: &'a ClusterPicture,
    pub run: &'a Run,
    pub facts: &'a Facts,
    pub cast: &'a Cast,
    pub probe: &'a Probe<'a>,
    pub motion: &'a Motion,
    pub now: Readout,
    pub(super) waits: Vec<Wait>,
}

impl<'a> Instant<'a> {
    pub fn new(
        (flow, run): (&'a ClusterPicture, &'a Run),
        (facts, cast): (&'a Facts, &'a Cast),
        probe: &'a Probe<'a>,
        (time, motion): (Time, &'a Motion),
    ) -> Instant<'a> {
        let now = readout(run.history(), facts.partition, time).expect("it was made of this run");
        let mut instant = Instant { flow, run, facts, cast, probe, motion, now, waits: Vec::new() };
        if instant.shows(Part::Details) {
            instant.waits = instant.chains();
        }
        instant
    }

    pub fn card(&self, role: Role) -> Card {
        let mut card = match role {
            Role::Program => self.program(),
            Role::Writer(index) => self.producer(&self.cast.writers[index]),
            Role::Reader(index) => self.reader(&self.cast.readers[index]),
            Role::Controller => self.controllers(),
            Role::Others => self.other_brokers(),
        };
        card.notes.retain(|note| self.shows(note.part));
        card
    }

    fn other_brokers(&self) -> Card {
        let member = |id: &NodeId| Member {
            node: Node::Broker(*id),
            name: id.to_string(),
            process: self.probe.process(*id),
            is_active: false,
        };
        let title = Note::plain(Tone::Ink, self.words().other_brokers);
        Card {
            node: None,
            title,
            members: self.cast.others.iter().map(member).collect(),
            notes: Vec::new(),
        }
    }

    pub fn words(&self) -> &'static FlowTexts {
        self.flow.words()
    }

    pub fn names(&self) -> Names<'a> {
        names(self.run, self.flow.lang)
    }

    pub fn name(&self, node: Node) -> String {
        self.flow.name_of(self.run, node)
    }

    /// A node's name as a heading. Chinese keeps `broker` in lower case.
    pub fn title(&self, node: Node) -> Note {
        let mut name = self.name(node);
        if let Some(first) = name.get_mut(..1).filter(|_| self.flow.lang == crate::Lang::En) {
            first.make_ascii_uppercase();
        }
        Note::plain(Tone::Ink, name)
    }

    /// The partition's name, or its topic's if that has no other.
    pub fn heading(&self) -> Note {
        let (own, names) = (self.history(), self.names());
        let is_only =
            names.history.partitions.iter().filter(|other| other.topic == own.topic).count() == 1;
        let name = if is_only {
            self.words().topic(names.topic(own.topic))
        } else {
            names.partition(own.partition)
        };
        Note::plain(Tone::Ink, name).or(&self.words().partition(&own.index.to_string()))
    }

    pub fn shows(&self, part: Part) -> bool {
        self.flow.parts.has(part)
    }

    /// The notes about the parts that the picture has, the most urgent first.
    pub(super) fn ranked(&self, mut notes: Vec<Note>) -> Vec<Note> {
        notes.retain(|note| self.shows(note.part));
        order::sort_by_key(&mut notes, |note| note.rank);
        notes
    }

    pub(super) fn history(&self) -> &'a PartitionHistory {
        self.facts.history(self.run)
    }

    /// A partition as the controller has it; `None` before it exists.
    pub fn registration(&self, id: PartitionId) -> Option<&'a PartitionRegistration> {
        Some(&self.run.history().partition(id)?.change_at(self.now.time)?.2.registration)
    }

    pub(super) fn is_deleted(&self, id: PartitionId) -> bool {
        let deleted = self.run.history().partition(id).and_then(|own| own.deleted_at());
        deleted.is_some_and(|time| time <= self.now.time)
    }

    pub(super) fn leader_of(&self, id: PartitionId) -> Option<NodeId> {
        self.registration(id)?.leader
    }

    /// Whether a node's process does its work.
    pub fn serves(&self, node: NodeId) -> bool {
        matches!(self.probe.process(node), Process::Running | Process::Stopping)
    }

    pub(super) fn ago(&self, length: Micros) -> Time {
        Time(self.now.time.0.saturating_sub(length.0))
    }

    /// The note on a process that doesn't simply run.
    pub fn process_note(&self, process: Process) -> Option<Note> {
        let words = self.names().words;
        let (tone, text) = match process {
            Process::Down => (Tone::Bad, words.down),
            Process::Paused => (Tone::Warn, words.paused),
            Process::Starting => (Tone::Warn, words.starting),
            Process::Stopping => (Tone::Warn, words.stopping),
            Process::Running => return None,
        };
        Some(Note::new(Rank::Harm, tone, text).of(Part::Brokers))
    }

    /// What a broker is in every partition.
    pub fn broker_state(&self, id: NodeId) -> Note {
        self.process_note(self.probe.process(id))
            .unwrap_or_else(|| Note::plain(Tone::Muted, self.words().running))
    }

    /// `None` once the timer has run out. `words` gets the time that is left.
    pub(super) fn countdown(
        &self,
        timer: Countdown,
        words: &dyn Fn(&str) -> String,
    ) -> Option<Note> {
        let left = timer.end().since(self.now.time.min(timer.end())).0;
        let note = Note::new(Rank::Timer, Tone::Warn, words(&seconds(left.div_ceil(SECOND / 10))));
        (left > 0)
            .then_some(Note { left: Some(left as f64 / timer.length.0.max(left) as f64), ..note })
    }
}
