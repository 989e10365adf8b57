//! Carries out what the script does to the program, and to its requests and responses.

use super::Driver;
use crate::child::{Orders, Stopper};
use crate::circumstances::Exit;
use crate::gate::{Parcel, Passage};
use crate::presence::Presence;
use crate::sockets::{Peer, PeerId};
use bytes::Bytes;
use highwater_protocol::{NodeId, Time};
use highwater_sim::Action;
use highwater_sim::schedule::ProgramAction;
use highwater_wire::{Output, request_kind};
use highwater_words::texts;
use std::time::SystemTime;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Life {
    Running,
    Paused,
    Down,
}

/// A program that the tool has started, or is going to.
pub(crate) struct Program {
    pub orders: Orders,
    pub stopper: Stopper,
    pub life: Life,
    /// When and how it ended by itself, while the run went on.
    pub exits: Vec<(Time, Exit)>,
    /// The script's line that last crashed or stopped it; 0 before that.
    pub line: u32,
}

impl Driver {
    /// Passes on whatever may pass, in both directions.
    pub(super) fn pass_on(&mut self) {
        loop {
            self.act_on_program();
            for output in self.cluster.take_outputs() {
                match output {
                    Output::Write(socket, frame, served) => {
                        self.gate.push(socket, Parcel::Response(frame, served));
                    }
                    Output::Close(socket, reason) => {
                        // The responses before it go first.
                        while self.pass_one() {}
                        self.close(socket, self.words(reason));
                    }
                }
            }
            if !self.pass_one() {
                break;
            }
        }
        self.circumstances.waiting_lines = self.gate.waiting_lines().collect();
    }

    fn pass_one(&mut self) -> bool {
        let Some(passage) = self.gate.next() else { return false };
        match passage {
            Passage::SetsOff(lines) => self.set_off(&lines),
            Passage::Passes(socket, Parcel::Request(frame, _turn)) => {
                let today = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
                self.cluster.set_clock(today.as_micros() as i64);
                self.cluster.receive(socket, frame);
            }
            Passage::Passes(socket, Parcel::End(reason)) => self.close(socket, reason),
            Passage::Passes(socket, Parcel::Response(frame, _)) => {
                if self.peers.get(&socket).is_some_and(|peer| !peer.write(frame)) {
                    self.close(socket, Some(self.texts().unread.to_owned()));
                }
            }
        }
        true
    }

    /// Adds the lines' actions to the script with their time, so that a replay has them too.
    fn set_off(&mut self, lines: &[u32]) {
        let (added, time) = (self.script.consequences(lines), self.next_millisecond());
        if self.script.add(&added, time, self.cluster.run_mut()).is_err() {
            self.circumstances.idle_lines.extend(lines);
        }
        self.advance(time);
        self.act_on_program();
    }

    /// Does what the simulation has recorded since the last call.
    fn act_on_program(&mut self) {
        while let Some(&(_, index, _)) = self.run().history().actions.get(self.acted) {
            self.acted += 1;
            let line = self.script.plan.action_lines[index as usize];
            if let Action::Program(action) = self.run().schedule().actions[index as usize].action
                && !self.act(action, line)
            {
                // What ends a fault has the line of that fault.
                let plan = &self.script.plan;
                let is_first = !plan.action_lines[..index as usize].contains(&line);
                self.circumstances.idle_lines.extend(is_first.then_some(line));
            }
        }
    }

    /// Returns whether the action was possible.
    fn act(&mut self, action: ProgramAction, line: u32) -> bool {
        match action {
            ProgramAction::Hold(traffic) => self.gate.hold(traffic, line),
            ProgramAction::Await(traffic) => self.gate.watch(traffic, line),
            ProgramAction::Release(traffic) => {
                let Some(idle) = self.gate.release(traffic) else { return false };
                self.circumstances.idle_lines.extend(idle);
            }
            ProgramAction::Evict => self.cluster.evict(),
            ProgramAction::Disconnect => return !self.detach_all().is_empty(),
            ProgramAction::Break | ProgramAction::Mend => {
                let breaks = action == ProgramAction::Break;
                return self.dependency.as_mut().is_some_and(|it| it.switch(breaks, line));
            }
            _ => return self.signal(action, line),
        }
        true
    }

    fn signal(&mut self, action: ProgramAction, line: u32) -> bool {
        use {Life::*, ProgramAction::*};
        let Some(program) = &mut self.program else { return false };
        program.life = match (action, program.life) {
            (Crash | Stop, Running | Paused) => Down,
            (Start, Down) | (Resume, Paused) => Running,
            (Pause, Running) if cfg!(unix) => Paused,
            _ => return false,
        };
        let _ = program.orders.send(action);
        if program.life == Down {
            program.line = line;
        }
        let peers = if action == Crash { self.detach_all() } else { Vec::new() };
        let is_heard = self.ports.iter().any(|port| !self.run().refuses_connections(port.broker));
        match (&mut self.presence, action) {
            (Some(presence), Crash) => presence.killed(peers),
            (Some(presence), Pause) => presence.paused(),
            // A paused program wakes up to handle SIGTERM.
            (Some(presence), _) => presence.revived(is_heard),
            (None, _) => {}
        }
        true
    }

    /// Takes the program's connections from the brokers, and drops what is held.
    fn detach_all(&mut self) -> Vec<Peer> {
        let sockets = self.peers.keys().filter(|socket| !self.gate.spared.contains(socket));
        let sockets = Vec::from_iter(sockets.copied());
        sockets.into_iter().filter_map(|socket| self.detach(socket)).collect()
    }

    pub(super) fn note_request(&mut self, id: PeerId, frame: &Bytes) {
        let (Some(presence), Some(socket)) = (&mut self.presence, self.sockets.get(&id)) else {
            return;
        };
        let kind = request_kind(frame);
        if presence.note(id, kind, || self.cluster.topics_written_by(frame)) {
            self.gate.spared.insert(*socket);
        } else if kind.is_some() {
            self.gate.spared.remove(socket);
        }
    }

    pub(super) fn note_exit(&mut self, exit: Exit) {
        if let Some(program) = &mut self.program {
            program.life = Life::Down;
            program.exits.push((self.cluster.run().now(), exit));
        }
    }

    pub(super) fn note_failed_kill(&mut self, error: &str) {
        let sentence = texts(self.script.source.lang).service.kill_failed(error);
        let line = self.program.as_ref().map_or(0, |program| program.line);
        self.note_failed_hook(line, sentence);
    }

    pub(super) fn note_switch(&mut self, line: u32, breaks: bool, failure: Option<String>) {
        self.dependency.iter_mut().for_each(|dependency| dependency.pending -= 1);
        match failure {
            Some(sentence) => self.note_failed_hook(line, sentence),
            None => self.switches.push((self.run().now(), breaks)),
        }
    }

    fn note_failed_hook(&mut self, line: u32, sentence: String) {
        self.circumstances.idle_lines.insert(line);
        self.tell(&sentence, &sentence);
        self.hook_failure.get_or_insert(sentence);
    }

    /// The program's processes have ended because the script says so.
    pub(super) fn note_down(&mut self) {
        let Some(program) = &self.program else { return };
        if self.is_down_for_good() {
            program.stopper.stop();
        }
        if let Some(presence) = &mut self.presence {
            presence.expect_closing();
            if program.life != Life::Running {
                presence.expect_silence();
            }
        }
    }

    pub(crate) fn connections(&self) -> usize {
        self.peers.len()
    }

    pub(crate) fn is_closing(&self) -> bool {
        self.presence.as_ref().is_some_and(Presence::is_closing)
    }

    /// Forgets the requests that were heard so far.
    pub(crate) fn listen_anew(&mut self) {
        if let Some(presence) = &mut self.presence {
            presence.heard = (!self.peers.is_empty()).then(Vec::new);
        }
    }

    /// The broker of the oldest request or response that is held.
    pub(crate) fn held_for(&self) -> Option<NodeId> {
        self.gate.first_held().map(|socket| socket.broker)
    }

    /// When the script has done this to the program.
    pub(crate) fn times_of(&self, action: ProgramAction) -> impl Iterator<Item = Time> {
        let (run, action) = (self.run(), Action::Program(action));
        let own = run.history().actions.iter();
        own.filter(move |it| run.schedule().actions[it.1 as usize].action == action).map(|it| it.0)
    }

    /// When the script has killed or stopped the program.
    pub(crate) fn takedowns(&self) -> impl Iterator<Item = Time> {
        self.times_of(ProgramAction::Crash).chain(self.times_of(ProgramAction::Stop))
    }

    /// Whether the program has never run, because the script starts it later.
    pub(crate) fn awaits_first_start(&self) -> bool {
        let (run, start) = (self.run(), Action::Program(ProgramAction::Start));
        let mut done = run.history().actions.iter();
        self.script.starts_program()
            && done.all(|it| run.schedule().actions[it.1 as usize].action != start)
    }

    /// Whether the script has left the program down, with no start to come.
    fn is_down_for_good(&self) -> bool {
        let start = Action::Program(ProgramAction::Start);
        self.program.as_ref().is_some_and(|program| program.life == Life::Down)
            && self.run().future().iter().all(|timed| timed.action != start)
    }
}
