//! What a replica is, and what is wrong with it or with its broker.

use super::{Instant, Note, Rank};
use crate::look::Tone;
use crate::picture::parts::Part;
use crate::readout::ReplicaReadout;
use crate::scale::length_label;
use crate::shapes::Class;
use highwater_protocol::{Micros, NodeId};
use highwater_sim::ledger::DELAY;
use highwater_sim::probe::Countdown;
use highwater_sim::schedule::USUAL_HANDLING;
use highwater_sim::{Process, Role};
use highwater_words::{bytes, count};

/// From so many per cent on, a disk is nearly full.
const NEARLY_FULL: u64 = 80;

impl Instant<'_> {
    /// A broker's session, if its process doesn't run or a heartbeat is overdue.
    pub(super) fn silent_broker(&self, id: NodeId) -> Option<Countdown> {
        let (schedule, session) = (self.run.schedule(), self.probe.session(id)?);
        let interval = match schedule.features.kraft {
            true => schedule.broker(id)?.config.broker_heartbeat_interval_ms,
            false => session.length / 3,
        };
        // A broker sends its next heartbeat only after the response to the last one.
        let usual = interval + interval / 4 + Micros(2 * schedule.environment.latency.0);
        let is_overdue = self.now.time.since(session.since) > usual;
        let is_cut_off = self.probe.link(id, self.session_keeper()?).is_cut;
        let is_silent = matches!(self.probe.process(id), Process::Down | Process::Paused);
        Some(session).filter(|_| is_overdue || is_cut_off || is_silent)
    }

    /// A broker's session as the controller has it, whether or not a heartbeat is overdue.
    pub fn session_note(&self, id: NodeId) -> Option<Note> {
        self.session_keeper()?;
        let words = self.words();
        let Some(session) = self.probe.session(id) else {
            // One that starts has a session before it is unfenced.
            let is_starting = self.probe.process(id) == Process::Starting;
            return (!is_starting).then(|| Note::plain(Tone::Bad, words.no_session));
        };
        let tone = if self.silent_broker(id).is_some() { Tone::Warn } else { Tone::Accent };
        Some(match self.countdown(session, &|left| words.session(left)) {
            Some(note) => Note { tone, ..note },
            None => Note::plain(Tone::Bad, words.session_over),
        })
    }

    /// A word below the broker's name, without the differences that the picture's parts don't
    /// explain.
    pub(super) fn role(&self, replica: &ReplicaReadout, gets_records: bool) -> Note {
        let (words, chart, id) = (self.words(), self.names().words, replica.broker);
        // A broker is elected as it is unfenced, a moment before it knows of either.
        let process = self.probe.process(id);
        let is_elected = process == Process::Starting && self.now.leader == Some(id);
        if let Some(note) = self.process_note(process).filter(|_| !is_elected) {
            return note;
        }
        let (tone, text) = match replica.state.map_or(Role::Unassigned, |own| own.role) {
            _ if replica.state.is_some_and(|own| own.offline) => (Tone::Bad, chart.offline),
            _ if self.is_deleted(self.facts.partition) => (Tone::Muted, words.topic_deleted),
            Role::Unassigned => (Tone::Muted, words.unassigned),
            _ if !self.shows(Part::Roles) => (Tone::Muted, ""),
            Role::Leader => (Tone::Accent, words.the_leader),
            _ if self.is_zombie(id) => (Tone::Bad, words.old_leader),
            Role::InSync => (Tone::Muted, words.follower),
            _ if !self.shows(Part::Isr) => (Tone::Muted, words.follower),
            _ if gets_records || replica.band == Some(Class::CatchingUp) => {
                (Tone::Muted, chart.catching_up)
            }
            Role::OutOfSync => (Tone::Muted, words.cell_out),
        };
        Note::plain(tone, text)
    }

    /// Whether a broker goes on as the leader, although the controller has replaced it.
    pub(super) fn is_zombie(&self, id: NodeId) -> bool {
        self.now.leader != Some(id)
            && self.serves(id)
            && self.probe.acts_as_leader(id, self.facts.partition)
    }

    pub(super) fn replica_notes(&self, replica: &ReplicaReadout) -> Vec<Note> {
        let (words, chart, id) = (self.words(), self.names().words, replica.broker);
        let mut notes = Vec::from_iter(self.timer_note(id));
        if let Some(own) = self.probe.throttle(id, self.facts.partition) {
            notes.push(Note::new(Rank::Timer, Tone::Warn, chart.throttled(&bytes(own.number))));
        }
        if self.now.leader == Some(id) {
            notes.extend(self.leader_notes(id));
        } else if self.is_zombie(id) {
            notes.push(Note::new(Rank::Harm, Tone::Bad, words.zombie));
        } else if replica.band.is_some() {
            notes.extend(self.candidate_note(id));
        }
        notes.extend(self.assignment_note(id).filter(|_| self.candidate_note(id).is_none()));
        notes.extend(self.machine_notes(id));
        notes.extend(self.removal(id).filter(|_| replica.band.is_some()).map(|own| own.note));
        notes.extend(self.rejoin_note(id));
        notes.extend(
            self.wait_note(id, if self.now.leader == Some(id) { Rank::Cause } else { Rank::Cost }),
        );
        match replica.band {
            Some(Class::Fenced) => notes.push(Note::new(Rank::Cost, Tone::Warn, chart.fenced)),
            Some(Class::Unregistered) => {
                notes.push(Note::new(Rank::Cost, Tone::Warn, chart.unregistered))
            }
            _ => {}
        }
        if !self.serves(id) && self.now.groups.iter().any(|own| own.coordinator == Some(id)) {
            notes.push(Note::new(Rank::Cause, Tone::Reader, words.coordinates));
        }
        notes.extend(self.return_note(id));
        notes
    }

    /// Without a leader: why a replica that runs isn't elected, or that one which doesn't is
    /// awaited.
    fn candidate_note(&self, id: NodeId) -> Option<Note> {
        let own = self.registration(self.facts.partition).filter(|own| own.leader.is_none())?;
        let text = match (own.isr.contains(&id) || own.elr.contains(&id), self.serves(id)) {
            (false, true) => self.words().may_not_lead,
            (true, false) => self.words().awaited_leader,
            _ => return None,
        };
        Some(Note::new(Rank::Harm, Tone::Warn, text).of(Part::Isr))
    }

    /// `brokers 1, 2`, or `3 brokers`.
    pub(super) fn some_brokers(&self, ids: &[NodeId]) -> Option<String> {
        let (chart, count) = (self.names().words, ids.len().to_string());
        match ids.len() {
            0 => None,
            1..=2 => Some(chart.named_brokers(
                &Vec::from_iter(ids.iter().map(NodeId::to_string)).join(", "),
                &count,
            )),
            _ => Some(chart.brokers(&count)),
        }
    }

    fn disk_note(&self, id: NodeId) -> Option<Note> {
        let used = self.probe.disk_use(id)?;
        let text = self.words().disk_use(&count(used));
        Some(match used {
            100 => Note::new(Rank::Harm, Tone::Bad, self.names().words.disk_full),
            NEARLY_FULL.. => Note::new(Rank::Cause, Tone::Warn, text),
            _ => Note::new(Rank::Figure, Tone::Muted, text),
        })
    }

    /// Whether a replica is being moved, or is an eligible leader outside the ISR.
    fn assignment_note(&self, id: NodeId) -> Option<Note> {
        let (words, own) = (self.words(), self.registration(self.facts.partition)?);
        let all = [
            (&own.elr, words.eligible),
            (&own.adding_replicas, words.being_added),
            (&own.removing_replicas, words.being_removed),
        ];
        Some(Note::new(
            Rank::Cause,
            Tone::Accent,
            all.into_iter().find(|(ids, _)| ids.contains(&id))?.1,
        ))
    }

    /// What is wrong with a broker in every partition.
    pub(super) fn machine_notes(&self, id: NodeId) -> Vec<Note> {
        let (words, mut notes) = (self.words(), Vec::from_iter(self.disk_note(id)));
        let keeper =
            if self.run.schedule().features.kraft { words.the_controller } else { "ZooKeeper" };
        let link = self.session_keeper().map(|keeper| self.probe.link(id, keeper));
        let link = link.filter(|_| self.shows(Part::Controller));
        notes.extend(link.and_then(|link| self.link_note(link, keeper)));
        if let Some(own) = self.probe.recovery(id) {
            let timer = Countdown { since: own.since, length: own.length };
            notes.extend(self.countdown(timer, &|left| words.recovery(&bytes(own.bytes), left)));
        }
        let pace = self.probe.pace(id);
        if pace.write > Micros::ZERO {
            notes.push(Note::new(
                Rank::Cause,
                Tone::Warn,
                words.slow_disk(&length_label(pace.write)),
            ));
        }
        if pace.handling > Micros::ZERO {
            let factor = count(pace.handling.0.div_ceil(USUAL_HANDLING.0));
            notes.push(Note::new(Rank::Cause, Tone::Warn, words.slow_broker(&factor)));
        }
        notes.into_iter().map(|note| note.of(Part::Brokers)).collect()
    }

    /// The timer that runs out first: the broker's session, or the time that it may lag.
    fn timer_note(&self, id: NodeId) -> Option<Note> {
        let words = self.words();
        let leader = self.now.leader.filter(|leader| self.serves(*leader));
        let lag = leader.and_then(|leader| self.probe.lag(self.facts.partition, leader, id));
        let lag = lag.filter(|_| self.shows(Part::Isr));
        let has_session = self.shows(Part::Controller) && !self.flow.has_heartbeats();
        let session = self.silent_broker(id).filter(|_| has_session);
        // A follower that fetches now and then is always a little behind.
        let is_late = |lag: &Countdown| {
            self.now.time.since(lag.since) > (DELAY + self.usual_delay()).min(lag.length * 3 / 4)
        };
        let lag = lag.filter(|lag| session.is_some() || is_late(lag));
        let timer = session.into_iter().chain(lag).min_by_key(Countdown::end)?;
        let (running, over) = match Some(timer) == session {
            true => (self.countdown(timer, &|left| words.session(left)), words.session_over),
            false => (self.countdown(timer, &|left| words.lag(left)), words.lag_over),
        };
        Some(running.unwrap_or_else(|| Note::new(Rank::Timer, Tone::Warn, over)).of(Part::Brokers))
    }

    fn leader_notes(&self, id: NodeId) -> Vec<Note> {
        let (words, history, mut notes) = (self.words(), self.history(), Vec::new());
        if matches!(self.probe.process(id), Process::Down | Process::Paused) {
            notes.push(Note::new(Rank::Cause, Tone::Bad, words.still_leader).of(Part::Roles));
        }
        let end =
            |time| history.replica(id).and_then(|own| own.log_end_offset.at(time)).unwrap_or(0);
        let mut changes = history.changes_until(self.now.time).windows(2);
        let election = changes.rfind(|pair| pair[0].2.registration.leader != Some(id));
        if let Some([(_, _, before), (time, _, after)]) = election {
            let lacked = history.high_watermark.at(*time).unwrap_or(0) - end(*time);
            if lacked > 0 {
                notes.push(
                    Note::new(Rank::Cause, Tone::Accent, words.elected_behind(&count(lacked)))
                        .of(Part::Lost),
                );
            }
            if after.registration.is_elected_uncleanly(&before.registration) {
                // Kafka counts this one as unclean too, but makes it whatever the topic allows.
                let leaders = history.changes.iter().take_while(|own| own.0 < *time);
                let is_last =
                    leaders.filter_map(|own| own.2.registration.leader).last() == Some(id);
                let (tone, text) = if is_last {
                    (Tone::Warn, words.last_known)
                } else {
                    (Tone::Bad, words.unclean)
                };
                notes.push(Note::new(Rank::Harm, tone, text).of(Part::Roles));
            }
        }
        let size = self.now.isr.len() as i64;
        if let Some(minimum) = self.now.min_insync_replicas.filter(|minimum| size < *minimum) {
            let text = words.too_few(&count(size), &count(minimum));
            notes.push(Note::new(Rank::Harm, Tone::Bad, text).of(Part::Isr));
        }
        let mark = self.now.high_watermark.unwrap_or(0);
        if mark < end(self.ago(self.usual_wait())).min(end(self.now.time)) && self.serves(id) {
            let text = words.not_committed(&count(end(self.now.time) - mark));
            notes.push(Note::plain(Tone::Muted, text).of(Part::HighWatermark));
        }
        notes
    }
}
