//! The card of the controller, of several with their majority, or of ZooKeeper.

use super::{Card, Instant, Member, Note, Rank};
use crate::look::Tone;
use crate::picture::parts::Part;
use crate::picture::rendered::Node;
use highwater_protocol::NodeId;

impl Instant<'_> {
    pub(super) fn controllers(&self) -> Card {
        let (schedule, words) = (self.run.schedule(), self.words());

        if schedule.voters.len() > 1 {
            return self.quorum();
        }
        let (node, process) =
            (Node::Controller(schedule.controller), self.probe.process(schedule.controller));
        let mut notes: Vec<Note> = self.process_note(process).into_iter().collect();
        if !notes.is_empty() {
            notes.push(Note::new(Rank::Cause, Tone::Bad, words.no_elections));
        }
        notes.extend(self.silence_note());
        if !schedule.features.kraft {
            let past = self.run.history().controllers.iter().take_while(|it| it.0 <= self.now.time);
            notes.push(match past.last().and_then(|(_, broker, _)| *broker) {
                Some(id) => {
                    Note::new(Rank::Figure, Tone::Muted, words.controller_in(&id.to_string()))
                }
                None => Note::new(Rank::Cause, Tone::Bad, words.no_active),
            });
        } else if notes.is_empty() {
            let changes = self.history().changes_until(self.now.time);
            let is_new =
                |id: &NodeId| changes.iter().any(|own| own.2.registration.leader != Some(*id));
            let elected = self.now.leader.filter(|id| is_new(id) && !self.cast.is_whole);
            let text =
                elected.map_or(words.elects.to_owned(), |id| words.has_elected(&id.to_string()));
            notes.push(Note::plain(Tone::Muted, text));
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
            process: self.probe.process(*address),
            is_active: active == Some(*address),
        };
        let mut voters = schedule.voters.clone();
        highwater_protocol::order::sort_by_key(&mut voters, |address| schedule.node_id(*address));
        let members = voters.iter().map(member).collect();
        let (up, all) = (up.to_string(), voters.len().to_string());
        let mut notes = match active {
            _ if !has_majority => {
                vec![Note::new(Rank::Harm, Tone::Bad, words.no_majority(&up, &all))]
            }
            None => vec![Note::new(Rank::Harm, Tone::Warn, words.no_active)],
            Some(_) => vec![Note::new(Rank::Figure, Tone::Muted, words.majority(&up, &all))],
        };
        notes.extend(
            active.is_none().then(|| Note::new(Rank::Cause, Tone::Bad, words.no_elections)),
        );
        notes.extend(self.silence_note());
        let notes = self.with_registration(notes);
        Card { node: None, title: Note::plain(Tone::Ink, words.quorum), members, notes }
    }

    /// Whose heartbeats are missing.
    fn silence_note(&self) -> Option<Note> {
        let brokers = self.run.history().brokers.iter().map(|it| it.broker);
        let silent = brokers.filter(|id| self.silent_broker(*id).is_some());
        let brokers = self.some_brokers(&Vec::from_iter(silent))?;
        Some(Note::new(Rank::Cost, Tone::Warn, self.words().no_heartbeat(&brokers)))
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
        let isr: Vec<String> = self.now.isr.iter().map(NodeId::to_string).collect();
        let text = self.words().registered(&isr.join(","), &own.leader_epoch.to_string());
        Some(Note::new(Rank::Detail, Tone::Muted, text))
    }
}
