//! What a replica is, and what is wrong with it or with its broker.

use super::{Instant, Note, Rank};
use crate::claims::{Assignment, FallCause, OfLog, OfNode, OfReplica, Peer};
use crate::links::is_isolated;
use crate::look::Tone;
use crate::picture::parts::Part;
use crate::readout::ReplicaReadout;
use crate::shapes::Class;
use crate::terms::Term;
use highwater_protocol::{Micros, NodeId};
use highwater_sim::ledger::DELAY;
use highwater_sim::probe::Countdown;
use highwater_sim::schedule::USUAL_HANDLING;
use highwater_sim::{Process, Role};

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
        (is_overdue || is_cut_off || is_silent).then_some(session)
    }

    /// A broker's session as the controller has it, whether or not a heartbeat is overdue.
    pub(crate) fn session_note(&self, id: NodeId) -> Option<Note> {
        self.session_keeper()?;
        let Some(session) = self.probe.session(id) else {
            // One that starts has a session before it is unfenced.
            let is_starting = self.probe.process(id) == Process::Starting;
            return (!is_starting).then(|| self.figure(Tone::Bad, OfNode::NoSession.of(id)));
        };
        let tone = if self.silent_broker(id).is_some() { Tone::Warn } else { Tone::Accent };
        Some(match self.countdown(session, OfNode::Session(session).of(id)) {
            Some(note) => Note { tone, ..note },
            None => self.figure(Tone::Bad, OfNode::Session(session).of(id)),
        })
    }

    /// A word below the broker's name, without the differences that the picture's parts don't
    /// explain.
    pub(super) fn role(&self, replica: &ReplicaReadout, gets_records: bool) -> Note {
        let id = replica.broker;
        // A broker is elected as it is unfenced, a moment before it knows of either.
        let is_elected = self.probe.process(id) == Process::Starting && self.now.leader == Some(id);
        if let Some(note) = self.process_note(id).filter(|_| !is_elected) {
            return note;
        }
        let (tone, role) = match replica.state.map_or(Role::Unassigned, |own| own.role) {
            _ if replica.state.is_some_and(|own| own.offline) => {
                (Tone::Bad, OfReplica::State(Class::Offline))
            }
            _ if self.is_deleted(self.facts.partition) => {
                return self.figure(Tone::Muted, OfLog::TopicDeleted);
            }
            Role::Unassigned => (Tone::Muted, OfReplica::Unassigned),
            _ if !self.shows(Part::Roles) => return Note::name(Term::Replica, Tone::Muted, ""),
            Role::Leader => (Tone::Accent, OfReplica::Leader(self.leader_epoch())),
            _ if self.is_zombie(id) => (Tone::Bad, OfReplica::OldLeader),
            Role::InSync => (Tone::Muted, OfReplica::Follower),
            _ if !self.shows(Part::Isr) => (Tone::Muted, OfReplica::Follower),
            _ if gets_records || replica.band == Some(Class::CatchingUp) => {
                (Tone::Muted, OfReplica::CatchingUp)
            }
            Role::OutOfSync => (Tone::Muted, OfReplica::OutOfSync),
        };
        self.figure(tone, role.of(id))
    }

    /// Whether the leader runs, and the cuts around it are its own.
    pub(super) fn is_isolated(&self, id: NodeId) -> bool {
        let own = self.registration(self.facts.partition).filter(|own| own.leader == Some(id));
        let (controller, is_cut) =
            (self.run.schedule().controller, |a, b| self.probe.link(a, b).is_cut);
        self.serves(id)
            && own.is_some_and(|own| is_isolated((id, &own.replicas), controller, &is_cut))
    }

    /// Whether a broker goes on as the leader, although the controller has replaced it.
    pub(super) fn is_zombie(&self, id: NodeId) -> bool {
        self.now.leader != Some(id)
            && self.serves(id)
            && self.probe.acts_as_leader(id, self.facts.partition)
    }

    pub(super) fn replica_notes(&self, replica: &ReplicaReadout) -> Vec<Note> {
        let id = replica.broker;
        let mut notes = Vec::from_iter(self.timer_note(id));
        if let Some(own) = self.probe.throttle(id, self.facts.partition) {
            notes.push(self.note(Rank::Timer, Tone::Warn, OfReplica::Throttled(own.number).of(id)));
        }
        if self.now.leader == Some(id) {
            notes.extend(self.leader_notes(id));
        } else if self.is_zombie(id) {
            notes.push(self.note(Rank::Harm, Tone::Bad, OfReplica::ActsAsLeader.of(id)));
        } else if replica.band.is_some() {
            notes.extend(self.candidate_note(id));
        }
        notes.extend(self.assignment_note(id).filter(|_| self.candidate(id).is_none()));
        notes.extend(self.machine_notes(id));
        notes.extend(self.removal(id).filter(|_| replica.band.is_some()).map(|own| own.note));
        notes.extend(self.rejoin_note(id));
        let rank = if self.now.leader == Some(id) { Rank::Cause } else { Rank::Cost };
        notes.extend(self.wait_note(id, rank));
        if let Some(band @ (Class::Fenced | Class::Unregistered)) = replica.band {
            notes.push(self.note(Rank::Cost, Tone::Warn, OfReplica::State(band).of(id)));
        }
        if !self.serves(id) && self.now.groups.iter().any(|own| own.coordinator == Some(id)) {
            notes.push(self.note(Rank::Cause, Tone::Reader, OfNode::Coordinates.of(id)));
        }
        notes.extend(self.return_note(id));
        notes
    }

    /// Without a leader: why a replica that runs isn't elected, or that one which doesn't is
    /// awaited.
    fn candidate(&self, id: NodeId) -> Option<OfReplica> {
        let own = self.registration(self.facts.partition).filter(|own| own.leader.is_none())?;
        match (own.isr.contains(&id) || own.elr.contains(&id), self.serves(id)) {
            (false, true) => {
                let check = self.probe.unclean_election(self.facts.partition);
                Some(check.map_or(OfReplica::MayNotLead, OfReplica::AwaitsUncleanElection))
            }
            (true, false) => Some(OfReplica::AwaitedLeader),
            _ => None,
        }
    }

    fn candidate_note(&self, id: NodeId) -> Option<Note> {
        Some(self.note(Rank::Harm, Tone::Warn, self.candidate(id)?.of(id)).of(Part::Isr))
    }

    fn disk_note(&self, id: NodeId) -> Option<Note> {
        let used = self.probe.disk_use(id)?;
        let (rank, tone) = match used {
            100 => (Rank::Harm, Tone::Bad),
            NEARLY_FULL.. => (Rank::Cause, Tone::Warn),
            _ => (Rank::Figure, Tone::Muted),
        };
        Some(self.note(rank, tone, OfNode::DiskUse(used).of(id)))
    }

    /// Whether a replica is being moved, or is an eligible leader outside the ISR.
    fn assignment_note(&self, id: NodeId) -> Option<Note> {
        let assignment = Assignment::of(id, self.registration(self.facts.partition)?)?;
        Some(self.note(Rank::Cause, Tone::Accent, OfReplica::Assigned(assignment).of(id)))
    }

    /// What is wrong with a broker in every partition.
    pub(super) fn machine_notes(&self, id: NodeId) -> Vec<Note> {
        let mut notes = Vec::from_iter(self.disk_note(id));
        let keeper = self.session_keeper().filter(|_| self.shows(Part::Controller));
        notes.extend(keeper.and_then(|keeper| self.link_note(id, Peer::SessionKeeper(keeper))));
        if let Some(own) = self.probe.recovery(id) {
            let timer = Countdown { since: own.since, length: own.length };
            notes.extend(self.countdown(timer, OfNode::Recovers(own.bytes, timer).of(id)));
        }
        let pace = self.probe.pace(id);
        if pace.write > Micros::ZERO {
            notes.push(self.note(Rank::Cause, Tone::Warn, OfNode::SlowDisk(pace.write).of(id)));
        }
        if pace.handling > Micros::ZERO {
            let factor = pace.handling.0.div_ceil(USUAL_HANDLING.0);
            notes.push(self.note(Rank::Cause, Tone::Warn, OfNode::Slowed(factor).of(id)));
        }
        notes.into_iter().map(|note| note.of(Part::Brokers)).collect()
    }

    /// The timer that runs out first: the broker's session, or the time that it may lag.
    fn timer_note(&self, id: NodeId) -> Option<Note> {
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
        let statement = match Some(timer) == session {
            true => OfNode::Session(timer).of(id),
            false => OfReplica::Lag(timer).of(id),
        };
        let running = self.countdown(timer, statement.clone());
        let over = || self.note(Rank::Timer, Tone::Warn, statement);
        Some(running.unwrap_or_else(over).of(Part::Brokers))
    }

    fn leader_notes(&self, id: NodeId) -> Vec<Note> {
        let (history, mut notes) = (self.history(), Vec::new());
        let note = |rank, tone, value: OfReplica| self.note(rank, tone, value.of(id));
        if matches!(self.probe.process(id), Process::Down | Process::Paused) {
            notes.push(note(Rank::Cause, Tone::Bad, OfReplica::StillLeader).of(Part::Roles));
        }
        if self.is_isolated(id) {
            notes.push(note(Rank::Harm, Tone::Bad, OfReplica::Isolated).of(Part::Roles));
        }
        let end =
            |time| history.replica(id).and_then(|own| own.log_end_offset.at(time)).unwrap_or(0);
        let mut changes = history.changes_until(self.now.time).windows(2);
        let election = changes.rfind(|pair| pair[0].2.registration.leader != Some(id));
        if let Some([(_, _, before), (time, _, after)]) = election {
            let lacked = history.high_watermark.at(*time).unwrap_or(0) - end(*time);
            if lacked > 0 {
                let behind = note(Rank::Cause, Tone::Accent, OfReplica::ElectedBehind(lacked));
                notes.push(behind.of(Part::Lost));
            }
            if after.registration.is_elected_uncleanly(&before.registration) {
                // Kafka counts this one as unclean too, but makes it whatever the topic allows.
                let leaders = history.changes.iter().take_while(|own| own.0 < *time);
                let last = leaders.filter_map(|own| own.2.registration.leader).last();
                let (tone, value) = match last == Some(id) {
                    true => (Tone::Warn, OfReplica::LastKnownLeader),
                    false => (Tone::Bad, OfReplica::ElectedUncleanly),
                };
                notes.push(note(Rank::Harm, tone, value).of(Part::Roles));
            }
        }
        let size = self.now.isr.len() as i64;
        if let Some(minimum) = self.now.min_insync_replicas.filter(|minimum| size < *minimum) {
            notes.push(
                self.note(Rank::Harm, Tone::Bad, OfLog::TooFew { size, minimum }).of(Part::Isr),
            );
        }
        notes.extend(self.fall_note(id));
        let mark = self.now.high_watermark.unwrap_or(0);
        if mark < end(self.ago(self.usual_wait())).min(end(self.now.time)) && self.serves(id) {
            let records = OfReplica::NotCommitted(end(self.now.time) - mark);
            notes.push(note(Rank::Figure, Tone::Muted, records).of(Part::HighWatermark));
        }
        notes
    }

    /// Why the high watermark is lower than it was, where the election doesn't tell.
    fn fall_note(&self, leader: NodeId) -> Option<Note> {
        let since = self.ago(self.motion.glimpse());
        let fall = self.facts.falls.iter().rfind(|fall| fall.time <= since)?;
        let is_low = self.now.high_watermark == Some(fall.to) && fall.leader == leader;
        (is_low && fall.cause == FallCause::EarlierMark).then(|| {
            let note = self.note(Rank::Cause, Tone::Accent, OfLog::Fell(*fall));
            note.reworded(&|text| self.names().words.says(self.names().words.high_watermark, text))
        })
    }
}
