//! The box of the controller, of several with their majority, or of ZooKeeper.

use super::card::{Card, Chip};
use super::draw::Drawer;
use super::note::{Note, Rank};
use super::parts::Part;
use super::scene::Node;
use crate::scene::Rect;
use highwater_protocol::NodeId;
use highwater_sim::Process;

impl Drawer<'_> {
    pub(super) fn controllers(&mut self) {
        let (schedule, words) = (self.run.schedule(), self.flow.words());
        let Some(rect) = self.layout.controller else { return };
        if schedule.voters.len() > 1 {
            return self.quorum(rect);
        }
        let (node, process) =
            (Node::Controller(schedule.controller), self.probe.process(schedule.controller));
        let mut notes: Vec<Note> = self.process_note(process).into_iter().collect();
        if !notes.is_empty() {
            notes.push(Note::new(Rank::Cause, "f-bad", words.no_elections));
        }
        notes.extend(self.silence_note());
        if !schedule.features.kraft {
            let past = self.run.history().controllers.iter().take_while(|it| it.0 <= self.now.time);
            notes.push(match past.last().and_then(|(_, broker, _)| *broker) {
                Some(id) => {
                    Note::new(Rank::Figure, "f-muted", words.controller_in(&id.to_string()))
                }
                None => Note::new(Rank::Cause, "f-bad", words.no_active),
            });
        } else if notes.is_empty() {
            notes.push(Note::new(Rank::Detail, "f-muted", words.elects));
        }
        let notes = self.with_registration(notes);
        let title = self.flow.name_of(self.run, node);
        self.card(Card { rect, node: Some(node), title, process, chips: Vec::new(), notes });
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

    fn quorum(&mut self, rect: Rect) {
        let (schedule, words) = (self.run.schedule(), self.flow.words());
        let (active, (up, has_majority)) = (self.session_keeper(), self.majority());
        let chip = |address: &NodeId| Chip {
            node: Node::Controller(*address),
            label: schedule.node_id(*address).to_string(),
            process: self.probe.process(*address),
            colour: "f-ink".to_owned(),
            is_filled: active == Some(*address),
        };
        let mut voters = schedule.voters.clone();
        highwater_protocol::order::sort_by_key(&mut voters, |address| schedule.node_id(*address));
        let chips = voters.iter().map(chip).collect();
        let (up, all) = (up.to_string(), voters.len().to_string());
        let mut notes = match active {
            _ if !has_majority => {
                vec![Note::new(Rank::Harm, "f-bad", words.no_majority(&up, &all))]
            }
            None => vec![Note::new(Rank::Harm, "f-warn", words.no_active)],
            Some(_) => vec![Note::new(Rank::Figure, "f-muted", words.majority(&up, &all))],
        };
        notes.extend(active.is_none().then(|| Note::new(Rank::Cause, "f-bad", words.no_elections)));
        notes.extend(self.silence_note());
        let notes = self.with_registration(notes);
        let process = if has_majority { Process::Running } else { Process::Down };
        let title = words.controllers.to_owned();
        self.card(Card { rect, node: None, title, process, chips, notes });
    }

    /// Whose heartbeats are missing.
    fn silence_note(&self) -> Option<Note> {
        let brokers = self.run.history().brokers.iter().map(|it| it.broker);
        let silent = brokers.filter(|id| self.silent_broker(*id).is_some());
        let ids: Vec<String> = silent.map(|id| id.to_string()).collect();
        let (words, chart, count) = (self.flow.words(), self.names().words, ids.len().to_string());
        let brokers = match ids.len() {
            0 => return None,
            1..=2 => chart.named_brokers(&ids.join(", "), &count),
            _ => chart.brokers(&count),
        };
        Some(Note::new(Rank::Cause, "f-warn", words.no_heartbeat(&brokers)))
    }

    fn with_registration(&self, notes: Vec<Note>) -> Vec<Note> {
        let own = notes.into_iter().map(|note| note.of(Part::Controller));
        own.chain(self.registration_note()).collect()
    }

    /// The ISR and the epoch, once the controller has changed them.
    fn registration_note(&self) -> Option<Note> {
        let own = self
            .registration(self.flow.partition)
            .filter(|own| own.partition_epoch > 0 && !self.flow.cast.is_whole)?;
        let isr: Vec<String> = self.now.isr.iter().map(NodeId::to_string).collect();
        let text = self.flow.words().registered(&isr.join(","), &own.leader_epoch.to_string());
        Some(Note::new(Rank::Detail, "f-muted", text))
    }
}
