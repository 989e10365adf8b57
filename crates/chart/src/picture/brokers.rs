//! The box of each replica: its broker, its state, and what is wrong with it.

use super::draw::Drawer;
use super::layout::Layout;
use super::logs::{Marked, colour, is_down};
use super::note::{Note, Rank};
use super::parts::Part;
use super::scene::Node;
use super::sketch::{Layer, Pen, rounded};
use crate::readout::ReplicaReadout;
use crate::scale::length_label;
use crate::scene::{Anchor, Class, Glyph, Rect};
use crate::words::band_names;
use highwater_protocol::{Micros, NodeId};
use highwater_sim::ledger::DELAY;
use highwater_sim::probe::Countdown;
use highwater_sim::schedule::USUAL_HANDLING;
use highwater_sim::{Process, Role};
use highwater_words::count;

impl Drawer<'_> {
    /// Whether a node's process does its work.
    pub(super) fn serves(&self, node: NodeId) -> bool {
        matches!(self.probe.process(node), Process::Running | Process::Stopping)
    }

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

    pub(super) fn replica(&mut self, replica: &ReplicaReadout, rect: Rect, marked: &Marked) {
        let (colour, band, id) = (colour(replica), self.band(replica), replica.broker);
        let is_paused = replica.state.is_some_and(|state| state.process == Process::Paused);
        let is_in_isr =
            replica.state.is_some_and(|it| matches!(it.role, Role::Leader | Role::InSync));
        let (frame, state, glyph) = match band {
            Some(Class::Leader) => (format!("f-leads {colour}"), format!("f-on {colour}"), None),
            _ if is_down(replica) || band == Some(Class::Offline) => {
                ("f-down".to_owned(), "f-bad".to_owned(), Some(Glyph::Cross))
            }
            _ if is_paused => ("f-late".to_owned(), "f-warn".to_owned(), Some(Glyph::Pause)),
            _ if is_in_isr || !self.shows(Part::Isr) => (String::new(), "f-muted".to_owned(), None),
            _ => ("f-out".to_owned(), "f-warn".to_owned(), None),
        };
        self.node(Node::Broker(id), rect, rounded(&format!("f-box {frame}"), rect, 7.0));
        let (name, y) = (self.flow.name_of(self.run, Node::Broker(id)), rect.y + 14.5);
        let pen = Pen::new(&colour).bold(12.5);
        self.sketch.text(pen, (rect.x + 8.0, y), rect.width, &name);
        let mut x = rect.x + 12.0 + pen.width(&name);
        if let Some(glyph) = glyph {
            self.sketch.glyph(&format!("f-sign {state}"), (x + 4.0, y - 4.0), glyph);
            x += 13.0;
        }
        let notes = self.replica_notes(replica, rect, marked);
        let names = match band {
            Some(Class::InSync) if !self.shows(Part::Roles) => vec![String::new()],
            Some(Class::InSync) if !self.shows(Part::Isr) => {
                vec![self.flow.words().follower.to_owned()]
            }
            Some(band) => band_names(self.names().words, band, ""),
            None => vec![self.flow.words().unassigned.to_owned()],
        };
        let shortest = names.last().map_or(0.0, |name| Pen::new("").width(name) + 12.0);
        let right = rect.right() - 8.0;
        let right = if Layout::has_note_line(rect) {
            self.notes_in_line(&notes, (rect.x + 8.0, right), rect.bottom() - 5.5);
            right
        } else {
            self.notes_in_line(&notes, (x + shortest + 4.0, right), y)
        };
        self.state(&names, (band == Some(Class::Leader), &state), (x, y), right - x);
        let words = self.flow.words();
        let mut said =
            vec![names[0].clone(), words.log_end(&count(replica.log_end_offset.unwrap_or(0)))];
        said.extend(notes.iter().map(|note| note.longest().to_owned()));
        self.say(&name, &said);
    }

    /// The state of a replica, without the differences that the picture's parts don't explain.
    fn band(&self, replica: &ReplicaReadout) -> Option<Class> {
        use Class::*;
        let (roles, isr) = (self.shows(Part::Roles), self.shows(Part::Isr));
        Some(match replica.band? {
            Leader if !roles => InSync,
            DownLeader if !roles => Down,
            PausedLeader if !roles => Paused,
            DownInSync if !isr => Down,
            PausedInSync if !isr => Paused,
            StartingInSync if !isr => Starting,
            CatchingUp | OutOfSync | Fenced | Unregistered if !isr => InSync,
            Fenced | Unregistered if !self.shows(Part::Details) => OutOfSync,
            band => band,
        })
    }

    /// The longest of the names of a replica's state that there is room for.
    fn state(&mut self, names: &[String], (leads, class): (bool, &str), at: (f64, f64), room: f64) {
        let pen = Pen::new(class);
        let fitting = names.iter().find(|name| pen.least_width(name) <= room);
        let Some(name) = fitting.or(names.last()) else { return };
        if !leads {
            return self.sketch.text(pen, at, room, name);
        }
        let pen = pen.bold(11.0).anchored(Anchor::Middle);
        let pill = Rect { x: at.0, y: at.1 - 11.0, width: pen.width(name) + 10.0, height: 14.0 };
        self.sketch.add(Layer::Signs, rounded(&class.replace("f-on", "f-pill"), pill, 7.0));
        self.sketch.text(pen, (at.0 + pill.width / 2.0, at.1), pill.width, name);
    }

    /// The most urgent first.
    fn replica_notes(
        &mut self,
        replica: &ReplicaReadout,
        rect: Rect,
        marked: &Marked,
    ) -> Vec<Note> {
        let (words, id) = (self.flow.words(), replica.broker);
        let timer = self.recovery_note(id, rect).or_else(|| self.timer_note(id, rect));
        let mut notes: Vec<Note> = timer.into_iter().chain(self.throttle_note(id)).collect();
        let [lost, alone] = marked.counts();
        if lost > 0 {
            notes.push(Note::new(Rank::Harm, "f-bad", words.lost(&count(lost))).of(Part::Lost));
        }
        if alone > 0 {
            notes.push(
                Note::new(Rank::Cause, "f-warn", words.one_copy(&count(alone))).of(Part::Lost),
            );
        }
        notes.extend(self.leader_notes(id));
        notes.extend(self.assignment_note(id));
        notes.extend(
            self.wait_note(id, if self.now.leader == Some(id) { Rank::Cause } else { Rank::Cost }),
        );
        let leader = self.now.leader.filter(|_| replica.band.is_some());
        let leader = leader.filter(|_| self.shows(Part::Details) || !is_down(replica));
        let link = leader.map(|leader| self.probe.link(id, leader));
        notes.extend(link.and_then(|link| self.link_note(link, words.the_leader)));
        notes.extend(self.machine_notes(id));
        highwater_protocol::order::sort_by_key(&mut notes, |note| note.rank);
        self.chosen(notes)
    }

    /// Whether a replica is being moved, or is an eligible leader outside the ISR.
    fn assignment_note(&self, id: NodeId) -> Option<Note> {
        let (words, own) = (self.flow.words(), self.registration(self.flow.partition)?);
        let all = [
            (&own.elr, words.eligible),
            (&own.adding_replicas, words.being_added),
            (&own.removing_replicas, words.being_removed),
        ];
        Some(Note::new(
            Rank::Cause,
            "f-accent",
            all.into_iter().find(|(ids, _)| ids.contains(&id))?.1,
        ))
    }

    /// What is wrong with a broker in every partition.
    pub(super) fn machine_notes(&self, id: NodeId) -> Vec<Note> {
        let (words, mut notes) = (self.flow.words(), Vec::from_iter(self.disk_note(id)));
        let keeper =
            if self.run.schedule().features.kraft { words.the_controller } else { "ZooKeeper" };
        let link = self.session_keeper().map(|keeper| self.probe.link(id, keeper));
        let link = link.filter(|_| self.shows(Part::Controller));
        notes.extend(link.and_then(|link| self.link_note(link, keeper)));
        let pace = self.probe.pace(id);
        if pace.write > Micros::ZERO {
            notes.push(Note::new(
                Rank::Cause,
                "f-warn",
                words.slow_disk(&length_label(pace.write)),
            ));
        }
        if pace.handling > Micros::ZERO {
            let factor = count(pace.handling.0.div_ceil(USUAL_HANDLING.0));
            notes.push(Note::new(Rank::Cause, "f-warn", words.slow_broker(&factor)));
        }
        notes.into_iter().map(|note| note.of(Part::Brokers)).collect()
    }

    /// The timer that runs out first: the broker's session, or the time that it may lag.
    fn timer_note(&mut self, id: NodeId, rect: Rect) -> Option<Note> {
        let words = self.flow.words();
        let leader = self.now.leader.filter(|leader| self.serves(*leader));
        let lag = leader.and_then(|leader| self.probe.lag(self.flow.partition, leader, id));
        let lag = lag.filter(|_| self.shows(Part::Isr));
        let session = self.silent_broker(id).filter(|_| self.shows(Part::Controller));
        // A follower that fetches now and then is always a little behind.
        let is_late =
            |lag: &Countdown| self.now.time.since(lag.since) > DELAY.min(lag.length * 3 / 4);
        let lag = lag.filter(|lag| session.is_some() || is_late(lag));
        let timer = session.into_iter().chain(lag).min_by_key(Countdown::end)?;
        let text = match (self.fuse(rect, timer), Some(timer) == session) {
            (Some(left), true) => words.session(&left),
            (None, true) => words.session_over.to_owned(),
            (Some(left), false) => words.lag(&left),
            (None, false) => words.lag_over.to_owned(),
        };
        Some(Note::new(Rank::Timer, "f-warn", text).of(Part::Brokers))
    }

    fn leader_notes(&self, id: NodeId) -> Vec<Note> {
        let (words, mut notes) = (self.flow.words(), Vec::new());
        if self.now.leader != Some(id) {
            let goes_on = self.serves(id) && self.probe.acts_as_leader(id, self.flow.partition);
            return goes_on
                .then(|| Note::new(Rank::Harm, "f-bad", words.zombie))
                .into_iter()
                .collect();
        }
        let changes = self.flow.history(self.run).changes_until(self.now.time);
        let mut pairs = changes.windows(2).map(|it| (&it[0].2.registration, &it[1].2.registration));
        let election = pairs.rfind(|(before, after)| before.leader != after.leader);
        if election.is_some_and(|(before, after)| after.is_elected_uncleanly(before)) {
            notes.push(Note::new(Rank::Cause, "f-bad", words.unclean).of(Part::Roles));
        }
        let [again, late] = self.flow.copies.odd_until(self.now.time);
        notes.extend(
            (again > 0).then(|| Note::new(Rank::Cost, "f-group", words.duplicates(&count(again)))),
        );
        notes.extend(
            (late > 0).then(|| Note::new(Rank::Cost, "f-warn", words.out_of_order(&count(late)))),
        );
        let size = self.now.isr.len() as i64;
        if let Some(minimum) = self.now.min_insync_replicas.filter(|minimum| size < *minimum) {
            notes.push(
                Note::new(Rank::Harm, "f-bad", words.too_few(&count(size), &count(minimum)))
                    .of(Part::Isr),
            );
        }

        notes
    }
}
