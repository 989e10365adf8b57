//! One partition and its clients at one instant, and the questions that all content asks of them.

use super::{Card, Member, Note, Rank};
use crate::claims::{Labeler, OfNode, Statement};
use crate::look::Tone;
use crate::names::Names;
use crate::picture::facts::Facts;
use crate::picture::facts::cast::{Cast, Role};
use crate::picture::parts::Part;
use crate::picture::rendered::Node;
use crate::picture::{ClusterPicture, Motion, names};
use crate::readout::{Readout, readout};
use crate::terms::Term;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{Micros, NodeId, PartitionId, Time, order};
use highwater_sim::probe::{Countdown, Probe};
use highwater_sim::waits::Wait;
use highwater_sim::{PartitionHistory, Process, Run};
use highwater_words::{FlowTexts, Wordings};

pub(crate) struct Instant<'a> {
    pub flow: &'a ClusterPicture,
    pub run: &'a Run,
    pub facts: &'a Facts,
    pub cast: &'a Cast,
    pub probe: &'a Probe<'a>,
    pub motion: &'a Motion,
    pub now: Readout,
    pub labeler: Labeler<'a>,
    pub(super) waits: Vec<Wait>,
}

impl<'a> Instant<'a> {
    pub(crate) fn new(
        (flow, run): (&'a ClusterPicture, &'a Run),
        (facts, cast): (&'a Facts, &'a Cast),
        probe: &'a Probe<'a>,
        (time, motion): (Time, &'a Motion),
    ) -> Instant<'a> {
        let now = readout(run.history(), facts.partition, time).expect("it was made of this run");
        let (labeler, waits) = (Labeler::new(names(run, flow.lang), flow.lang), Vec::new());
        let mut instant = Instant { flow, run, facts, cast, probe, motion, now, labeler, waits };
        if instant.shows(Part::Details) {
            instant.waits = instant.chains();
        }
        instant
    }

    /// The words for something that is true now.
    pub(crate) fn claim(&self, statement: impl Into<Statement>) -> Wordings {
        self.labeler.label(self.facts.partition, (self.now.time, self.now.time), statement.into())
    }

    /// The same as a note of the whole picture.
    pub(crate) fn note(&self, rank: Rank, tone: Tone, statement: impl Into<Statement>) -> Note {
        self.note_in(self.facts.partition, rank, tone, statement.into())
    }

    /// The same about another partition.
    pub(super) fn note_in(
        &self,
        id: PartitionId,
        rank: Rank,
        tone: Tone,
        statement: Statement,
    ) -> Note {
        let term = statement.term();
        let wordings = self.labeler.label(id, (self.now.time, self.now.time), statement);
        Note { rank, part: Part::Details, tone, wordings, term, left: None }
    }

    /// A state or a figure that every picture may have.
    pub(crate) fn figure(&self, tone: Tone, statement: impl Into<Statement>) -> Note {
        self.note(Rank::Figure, tone, statement).of(Part::Brokers)
    }

    pub(crate) fn card(&self, role: Role) -> Card {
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
            trouble: self.process_note(*id),
            is_active: false,
        };
        let title = Note::name(Term::Replica, Tone::Ink, self.words().other_brokers_wordings());
        Card {
            node: None,
            title,
            members: self.cast.others.iter().map(member).collect(),
            notes: Vec::new(),
        }
    }

    pub(crate) fn words(&self) -> &'static FlowTexts {
        self.flow.words()
    }

    pub(crate) fn names(&self) -> Names<'a> {
        names(self.run, self.flow.lang)
    }

    pub(crate) fn name(&self, node: Node) -> String {
        self.flow.name_of(self.run, node)
    }

    /// A node's name as a heading. Chinese keeps `broker` in lower case.
    pub(crate) fn title(&self, node: Node) -> Note {
        let mut name = self.name(node);
        if let Some(first) = name.get_mut(..1).filter(|_| self.flow.lang == crate::Lang::En) {
            first.make_ascii_uppercase();
        }
        Note::name(node.term(), Tone::Ink, name)
    }

    /// The partition's name, or its topic's if that has no other.
    pub(crate) fn heading(&self) -> Note {
        let (own, names) = (self.history(), self.names());
        let is_only =
            names.history.partitions.iter().filter(|other| other.topic == own.topic).count() == 1;
        let (term, name) = if is_only {
            (Term::Topic, self.words().topic_wordings(names.topic(own.topic)))
        } else {
            (Term::Partition, names.partition(own.partition).into())
        };
        Note::name(term, Tone::Ink, name).or(self.words().partition(&own.index.to_string()))
    }

    pub(crate) fn shows(&self, part: Part) -> bool {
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
    pub(crate) fn registration(&self, id: PartitionId) -> Option<&'a PartitionRegistration> {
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
    pub(crate) fn serves(&self, node: NodeId) -> bool {
        matches!(self.probe.process(node), Process::Running | Process::Stopping)
    }

    pub(super) fn ago(&self, length: Micros) -> Time {
        Time(self.now.time.0.saturating_sub(length.0))
    }

    /// The note on a process that doesn't simply run.
    pub(crate) fn process_note(&self, node: NodeId) -> Option<Note> {
        let process = self.probe.process(node);
        let tone = match process {
            Process::Running => return None,
            Process::Down => Tone::Bad,
            Process::Paused | Process::Starting | Process::Stopping => Tone::Warn,
        };
        Some(self.note(Rank::Harm, tone, OfNode::Process(process).of(node)).of(Part::Brokers))
    }

    /// What a broker is in every partition.
    pub(crate) fn broker_state(&self, id: NodeId) -> Note {
        let running = || self.figure(Tone::Muted, OfNode::Process(Process::Running).of(id));
        self.process_note(id).unwrap_or_else(running)
    }

    /// The note on a timer; `None` once that has run out.
    pub(super) fn countdown(&self, timer: Countdown, statement: Statement) -> Option<Note> {
        let left = timer.end().since(self.now.time.min(timer.end())).0;
        (left > 0).then(|| Note {
            left: Some(left as f64 / timer.length.0.max(left) as f64),
            ..self.note(Rank::Timer, Tone::Warn, statement)
        })
    }
}
