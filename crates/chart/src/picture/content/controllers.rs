//! The card of the controller, of several with their majority, or of ZooKeeper.

use super::{Card, Instant, Member, Note, Rank};
use crate::claims::OfController;
use crate::look::Tone;
use crate::picture::parts::Part;
use crate::picture::rendered::Node;
use crate::terms::Term;
use highwater_protocol::NodeId;

impl Instant<'_> {
    pub(super) fn controllers(&self) -> Card {
        let schedule = self.run.schedule();
        if schedule.voters.len() > 1 {
            return self.quorum();
        }
        let node = Node::Controller(schedule.controller);
        let mut notes = Vec::from_iter(self.process_note(schedule.controller));
        if !notes.is_empty() {
            notes.push(self.note(Rank::Cause, Tone::Bad, OfController::NoElections));
        }
        notes.extend(self.silence_note());
        if !schedule.features.kraft {
            let past = self.run.history().controllers.iter().take_while(|it| it.0 <= self.now.time);
            notes.push(match past.last().and_then(|(_, broker, _)| *broker) {
                Some(id) => self.figure(Tone::Muted, OfController::InBroker(id)),
                None => self.note(Rank::Cause, Tone::Bad, OfController::NoneActive),
            });
        } else if notes.is_empty() {
            let changes = self.history().changes_until(self.now.time);
            let is_new =
                |id: &NodeId| changes.iter().any(|own| own.2.registration.leader != Some(*id));
            let elected = self.now.leader.filter(|id| is_new(id) && !self.cast.is_whole);
            let value = elected.map_or(OfController::Elects, OfController::HasElected);
            notes.push(self.figure(Tone::Muted, value));
        }
        let notes = self.with_registration(notes);
        Card { node: Some(node), title: self.title(node), members: Vec::new(), notes }
    }

    /// How many of several controllers run, and whether that is a majority.
    fn majority(&self) -> (usize, bool) {
        let voters = &self.run.schedule().voters;
        let up = voters.iter().filter(|id| self.serves(**id)).count();
        (up, voters.is_empty() || 2 * up > voters.len())
    }

    /// The node that can end a broker's session.
    pub(super) fn session_keeper(&self) -> Option<NodeId> {
        self.probe.session_keeper().filter(|_| self.majority().1)
    }

    fn quorum(&self) -> Card {
        let (schedule, words) = (self.run.schedule(), self.words());
        let (active, (up, has_majority)) = (self.session_keeper(), self.majority());
        let member = |address: &NodeId| Member {
            node: Node::Controller(*address),
            name: schedule.node_id(*address).to_string(),
            trouble: self.process_note(*address),
            is_active: active == Some(*address),
        };
        let mut voters = schedule.voters.clone();
        highwater_protocol::order::sort_by_key(&mut voters, |address| schedule.node_id(*address));
        let members = voters.iter().map(member).collect();
        let running = OfController::Running { up, all: voters.len() };
        let mut notes = vec![match active {
            _ if !has_majority => self.note(Rank::Harm, Tone::Bad, running),
            None => self.note(Rank::Harm, Tone::Warn, OfController::NoneActive),
            Some(_) => self.figure(Tone::Muted, running),
        }];
        if active.is_none() {
            notes.push(self.note(Rank::Cause, Tone::Bad, OfController::NoElections));
        }
        notes.extend(self.silence_note());
        let notes = self.with_registration(notes);
        Card {
            node: None,
            title: Note::name(Term::Quorum, Tone::Ink, words.quorum),
            members,
            notes,
        }
    }

    /// Whose heartbeats are missing.
    fn silence_note(&self) -> Option<Note> {
        let brokers = self.run.history().brokers.iter().map(|it| it.broker);
        let silent = Vec::from_iter(brokers.filter(|id| self.silent_broker(*id).is_some()));
        (!silent.is_empty())
            .then(|| self.note(Rank::Cost, Tone::Warn, OfController::MissesHeartbeats(silent)))
    }

    fn with_registration(&self, notes: Vec<Note>) -> Vec<Note> {
        let own = notes.into_iter().map(|note| note.of(Part::Controller));
        own.chain(self.registration_note()).collect()
    }

    /// The ISR and the epoch, once the controller has changed them.
    fn registration_note(&self) -> Option<Note> {
        let own = self
            .registration(self.facts.partition)
            .filter(|own| own.partition_epoch > 0 && !self.cast.is_whole)?;
        let value = OfController::Registered { isr: self.now.isr.clone(), epoch: own.leader_epoch };
        Some(self.note(Rank::Detail, Tone::Muted, value))
    }
}
