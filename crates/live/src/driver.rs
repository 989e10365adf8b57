//! Drives the simulation by the clock: lets time pass, writes the responses, and takes what came.

mod program;

pub(crate) use program::{Life, Program};

use crate::circumstances::{Circumstances, Exit, Stop};
use crate::gate::{Gate, Parcel};
use crate::hooks::Dependency;
use crate::memory::Gauge;
use crate::output::Output;
use crate::presence::Presence;
use crate::script::Script;
use crate::sockets::{Peer, PeerId, Port};
use crate::spool::{Packed, Spool};
use crate::{Error, Options, Printer, notices, result, verdict};
use bytes::Bytes;
use highwater_protocol::{Micros, Time};
use highwater_report::program::ProgramReport;
use highwater_report::trace_hash;
use highwater_sim::Run;
use highwater_sim::journal::Socket;
use highwater_sim::schedule::RequestKind;
use highwater_wire::{Closing, Cluster, Limit, SOCKETS_MAX, request_kind};
use highwater_words::{ClusterTexts, Lang, texts};
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, mpsc};
use std::time::{Duration, Instant, SystemTime};
use tokio::sync::{OwnedSemaphorePermit, oneshot};

/// How long the sockets are still read after the program's end: what it wrote last is in them.
const LAST_READS: Duration = Duration::from_millis(200);
/// Simulated time after that, for those requests to reach their brokers.
const LAST_REQUESTS: Micros = Micros::from_millis(100);
/// Events that are taken at one instant.
const EVENTS_AT_ONCE: usize = 64;
/// A page that has asked so recently is waited for at the end, and for so long.
const WATCHED: Duration = Duration::from_secs(3);
const LAST_LOOK: Duration = Duration::from_secs(2);

/// The longest that a response waits for the controller to change a topic.
const CHANGE_MAX: Micros = Micros::from_millis(5_000);

/// How often a conductor looks at the run, at least.
const TICK: Duration = Duration::from_millis(50);

/// Decides during a run what happens next, and when the run ends.
pub(crate) type Conductor<'a> = &'a mut dyn FnMut(&mut Driver);

pub(crate) type Events = mpsc::Sender<Event>;

pub(crate) enum Event {
    Connected(Peer),
    /// Its connection is read further when the permit is dropped.
    Frame(PeerId, Bytes, OwnedSemaphorePermit),
    Closed(PeerId, Option<Closing>),
    /// Lines of script, to be answered when they have happened; in this language, if any.
    Lines(String, Option<Lang>, oneshot::Sender<Result<(), Refusal>>),
    Report(oneshot::Sender<ProgramReport>),
    /// A page's replay has this many entries of the journal, and asks for the rest.
    Follow(usize, oneshot::Sender<Stretch>),
    /// Ctrl+C was passed on to the program.
    Interrupted,
    /// The run is going to end, although its program hasn't.
    Stopping(Stop),
    /// A connection can't be accepted.
    OutOfFiles,
    /// The program has ended because the script says so.
    Down,
    /// It has ended by itself, and the run goes on.
    Exited(Exit),
    Ended(Exit),
    /// `--kill` has failed in this way.
    KillFailed(String),
    /// `--break` or `--mend` has ended for this line of the script. A failure is a sentence.
    Switched {
        line: u32,
        breaks: bool,
        failure: Option<String>,
    },
    Failed(Error),
}

/// Why lines of script didn't happen, in sentences.
pub(crate) enum Refusal {
    Wrong(String),
    NoEffect(String),
}

#[derive(Clone, Copy)]
pub(crate) enum Shortage {
    Sockets,
    Files,
}

/// What a replay needs to get as far as the run.
pub(crate) struct Stretch {
    /// Only one chunk, so that a page never holds up the brokers. `None` if it can't be read.
    pub entries: Option<Packed>,
    pub script: String,
    pub now: Time,
    pub hash: String,
    /// After how many events a limit stopped the run, which may be within an instant.
    pub cut_short: Option<u64>,
    pub circumstances: Circumstances,
    /// `None` if the user starts the programs.
    pub life: Option<Life>,
    pub has_ended: bool,
}

impl Stretch {
    pub(crate) fn is_last(&self) -> bool {
        self.entries.as_ref().is_none_or(|entries| entries.is_last)
    }
}

pub(crate) struct Driver {
    script: Script,
    cluster: Cluster,
    gate: Gate,
    /// `None` if the user starts the programs.
    pub program: Option<Program>,
    /// `None` unless the program is under test.
    pub presence: Option<Presence>,
    /// Whether the program has a connection.
    pub is_connected: Arc<AtomicBool>,
    pub output: Output,
    /// `None` without `--break`.
    pub dependency: Option<Dependency>,
    /// When `--break` or `--mend` ended, and whether the dependency was down afterwards.
    pub switches: Vec<(Time, bool)>,
    /// Says how one of the commands for faults has failed.
    pub hook_failure: Option<String>,
    /// Why the tool couldn't take a connection.
    pub shortage: Option<Shortage>,
    /// How many of the history's actions were looked at.
    acted: usize,
    spool: Spool,
    gauge: Gauge,
    ports: Vec<Port>,
    sockets: BTreeMap<PeerId, Socket>,
    peers: BTreeMap<Socket, Peer>,
    /// When the first request came.
    started: Option<Instant>,
    /// When the run ends at the latest, once the program has.
    ends: Option<Instant>,
    /// When a page last asked.
    watched: Option<Instant>,
    /// Responses to lines, each with its deadline. They wait while those lines change a topic.
    unconfirmed: Vec<(oneshot::Sender<Result<(), Refusal>>, Time)>,
    circumstances: Circumstances,
    ends_by_signal: bool,
    printer: Arc<dyn Printer>,
}

impl Driver {
    pub(crate) fn new(script: Script, ports: Vec<Port>, options: Options) -> Driver {
        let Options { printer, caveats, ends_by_signal, samples, .. } = options;
        caveats.iter().for_each(|caveat| printer.tell(caveat));
        let numbers = ports.iter().map(|port| (port.broker, port.number)).collect();
        let now = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_millis() as i64;
        let mut cluster = Cluster::new(script.run().without_snapshots(), numbers, now);
        cluster.set_samples(samples);
        Driver {
            cluster,
            gate: Gate::default(),
            program: None,
            presence: None,
            is_connected: Arc::default(),
            output: Output::default(),
            dependency: None,
            switches: Vec::new(),
            hook_failure: None,
            shortage: None,
            acted: 0,
            spool: Spool::default(),
            gauge: Gauge::new(),
            script,
            ports,
            sockets: BTreeMap::new(),
            peers: BTreeMap::new(),
            started: None,
            ends: None,
            watched: None,
            unconfirmed: Vec::new(),
            circumstances: Circumstances { caveats, ..Circumstances::default() },
            ends_by_signal,
            printer,
        }
    }

    pub(crate) fn script(&self) -> &Script {
        &self.script
    }

    pub(crate) fn run(&self) -> &Run {
        self.cluster.run()
    }

    pub(crate) fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    pub(crate) fn keep_sightings(&mut self) {
        self.cluster.keep_sightings();
    }

    /// Starts the script's time, unless it runs already. Gives the moment of its zero.
    pub(crate) fn start_clock(&mut self) -> Instant {
        *self.started.get_or_insert_with(Instant::now)
    }

    /// Lets time pass without waiting. Only while no program runs can nobody tell.
    pub(crate) fn skip(&mut self, length: Micros) {
        let Some(start) = self.start_clock().checked_sub(duration(Time(length.0))) else { return };
        self.advance(self.run().now() + length);
        self.started = Some(start);
        self.hand_out();
    }

    pub(crate) fn spool(&self) -> &Spool {
        &self.spool
    }

    pub(crate) fn circumstances(&self) -> &Circumstances {
        &self.circumstances
    }

    pub(crate) fn report(&self) -> ProgramReport {
        result::judge(&self.script, (self.run(), &self.run().ledger()), &self.circumstances)
    }

    /// After how many events a limit stopped the run, if that may be within an instant.
    pub(crate) fn cut_short(&self) -> Option<u64> {
        let is_sudden = |limit: &Limit| matches!(limit, Limit::Events(_));
        self.circumstances.limit.filter(is_sudden).map(|_| self.run().events())
    }

    /// Runs until the program ends, or a limit is reached.
    pub(crate) fn drive(
        mut self,
        inbox: &mpsc::Receiver<Event>,
        mut conductor: Option<Conductor>,
    ) -> Result<Driver, Error> {
        let mut tick = conductor.is_some().then(Instant::now);
        while self.circumstances.limit.is_none() && !self.is_over() {
            let due = self.started.map(|start| start + duration(self.run().next_time()));
            let first = match due.into_iter().chain(self.ends).chain(tick).min() {
                Some(due) => inbox.recv_timeout(due.saturating_duration_since(Instant::now())).ok(),
                None => inbox.recv().ok(),
            };
            self.catch_up();
            self.output.note(self.cluster.run().now());
            for event in first.into_iter().chain(inbox.try_iter().take(EVENTS_AT_ONCE)) {
                self.take(event)?;
            }
            self.hand_out();
            if let Some(conductor) = conductor.as_mut().filter(|_| tick <= Some(Instant::now())) {
                conductor(&mut self);
                tick = Some(Instant::now() + TICK);
            }
        }
        if self.started.is_some() && self.circumstances.limit.is_none() {
            let next = self.run().future().first().map(|next| Time(next.at.0.saturating_sub(1)));
            let end = self.run().now() + LAST_REQUESTS;
            self.advance(next.map_or(end, |next| next.min(end)).max(self.run().now()));
        }
        self.output.note(self.cluster.run().now());
        if let Some(sentence) = self.dependency.as_mut().and_then(Dependency::close) {
            self.tell(&sentence, &sentence);
        }
        self.cluster.run_mut().stop();
        self.spool.extend(self.cluster.run().journal());
        Ok(self)
    }

    /// Gives the end of the run to a page that was watching. Returns whether there was one.
    pub(crate) fn see_off(&self, inbox: &mpsc::Receiver<Event>) -> bool {
        let deadline = Instant::now() + LAST_LOOK;
        if self.watched.is_none_or(|last| last.elapsed() > WATCHED) {
            return false;
        }
        while let Some(left) = deadline.checked_duration_since(Instant::now()) {
            if let Ok(Event::Follow(known, answer)) = inbox.recv_timeout(left) {
                let stretch = Stretch { has_ended: true, ..self.stretch(known) };
                let is_last = stretch.is_last();
                if answer.send(stretch).is_ok() && is_last {
                    break;
                }
            }
        }
        true
    }

    fn stretch(&self, known: usize) -> Stretch {
        let run = self.run();
        Stretch {
            entries: self.spool.after(known).ok(),
            script: self.script.source.text.clone(),
            now: run.now(),
            hash: trace_hash(run),
            cut_short: self.cut_short(),
            circumstances: self.circumstances.clone(),
            life: self.program.as_ref().map(|program| program.life),
            has_ended: false,
        }
    }

    fn is_over(&self) -> bool {
        self.ends.is_some_and(|end| self.peers.is_empty() || Instant::now() >= end)
    }

    fn advance(&mut self, time: Time) {
        self.script.renew(time, self.cluster.run_mut());
        self.cluster.advance(time);
        self.spool.extend(&self.cluster.run_mut().forget_before(time));
    }

    fn catch_up(&mut self) {
        let Some(start) = self.started else { return };
        let clock = || Time(start.elapsed().as_micros() as u64);
        let (due, action) = (self.run().next_time(), self.run().future().first().map(|it| it.at));
        // One renewal at a time, so that the limits are checked between them.
        self.advance(clock().min(self.script.plan.renewal).max(self.run().now()));
        self.hand_out();
        let behind = Micros(clock().0.saturating_sub(due.0));
        self.circumstances.behind = behind.max(self.circumstances.behind);
        if action.is_some_and(|time| time <= self.run().now()) {
            self.circumstances.jump = behind.max(self.circumstances.jump);
        }
        self.circumstances.limit = self.cluster.limit().or_else(|| self.gauge.reached());
    }

    /// Passes on what the cluster has for the sockets and for the user.
    fn hand_out(&mut self) {
        self.pass_on();
        for notice in self.cluster.take_notices() {
            let sentence = notices::notice(&notice, self.texts());
            self.tell(&sentence, &sentence);
        }
        let is_connected =
            self.presence.as_ref().map_or(!self.peers.is_empty(), Presence::is_connected);
        self.is_connected.store(is_connected, Ordering::Relaxed);
        for port in &self.ports {
            port.refuse(self.run().refuses_connections(port.broker));
        }
        let (now, is_done) = (self.run().now(), !self.run().is_changing_topics());
        for (answer, _) in self.unconfirmed.extract_if(.., |(_, due)| is_done || *due <= now) {
            drop(answer.send(Ok(())));
        }
    }

    fn take(&mut self, event: Event) -> Result<(), Error> {
        match event {
            Event::Connected(peer) => match self.cluster.accept(peer.id.broker) {
                Some(socket) => {
                    self.sockets.insert(peer.id, socket);
                    self.peers.insert(socket, peer);
                }
                None => {
                    self.shortage = Some(Shortage::Sockets);
                    let reason = self.texts().too_many_connections(&SOCKETS_MAX.to_string());
                    self.tell_closed(peer.id, &reason);
                }
            },
            Event::Frame(id, frame, turn) => {
                self.circumstances.has_produced |=
                    request_kind(&frame) == Some(RequestKind::Produce);
                self.note_request(id, &frame);
                self.arrive(id, Parcel::Request(frame, turn));
                if self.run().is_connected() {
                    self.start_clock();
                }
            }
            Event::Closed(id, reason) => {
                self.presence.iter_mut().for_each(|presence| presence.closed(id));
                self.arrive(id, Parcel::End(self.words(reason)));
            }
            Event::Lines(lines, lang, answer) => {
                let was_changing = self.run().is_changing_topics();
                match self.carry_out(&lines, lang) {
                    Ok(()) if !was_changing => {
                        self.unconfirmed.push((answer, self.run().now() + CHANGE_MAX));
                    }
                    result => drop(answer.send(result)),
                }
            }
            Event::Report(answer) => drop(answer.send(self.report())),
            Event::Follow(known, answer) => {
                self.watched = Some(Instant::now());
                drop(answer.send(self.stretch(known)));
            }
            Event::Interrupted => self.printer.tell(self.texts().waits_for_program),
            Event::Stopping(Stop::Signal) if self.ends_by_signal => {}
            Event::Stopping(stop) => {
                self.circumstances.stop = self.circumstances.stop.max(Some(stop))
            }
            Event::OutOfFiles => {
                self.shortage = Some(Shortage::Files);
                self.tell(self.texts().out_of_files, self.texts().out_of_files);
            }
            Event::Down => self.note_down(),
            Event::Exited(exit) => self.note_exit(exit),
            Event::KillFailed(error) => self.note_failed_kill(&error),
            Event::Switched { line, breaks, failure } => self.note_switch(line, breaks, failure),
            Event::Ended(exit) => {
                self.circumstances.exit = exit;
                self.ends = Some(Instant::now() + LAST_READS);
            }
            Event::Failed(failure) => return Err(failure),
        }
        Ok(())
    }

    fn arrive(&mut self, id: PeerId, parcel: Parcel) {
        if let Some(socket) = self.sockets.get(&id) {
            self.gate.push(*socket, parcel);
            self.pass_on();
        }
    }

    pub(crate) fn next_millisecond(&self) -> Time {
        Time((self.run().now().0 / 1_000 + 1) * 1_000)
    }

    /// Lets lines of script happen at the next whole millisecond.
    pub(crate) fn carry_out(&mut self, lines: &str, lang: Option<Lang>) -> Result<(), Refusal> {
        let (known, time) = (self.script.lines(), self.next_millisecond());
        let run = self.cluster.run_mut();
        self.script
            .speaking(lang, |script| script.add(lines, time, run))
            .map_err(|wrong| Refusal::Wrong(wrong.words(&*self.printer)))?;
        self.start_clock();
        self.advance(time);
        self.hand_out();
        let mut actions = ProgramReport::actions(&self.script.plan, self.run());
        actions.retain(|action| action.line > known && action.time_us == time.0);
        let around = &self.circumstances;
        let idle =
            self.script.speaking(lang, |script| verdict::without_effect(&actions, script, around));
        let idle = Vec::from_iter(idle.into_iter().map(|(_, sentence)| sentence));
        if idle.is_empty() { Ok(()) } else { Err(Refusal::NoEffect(idle.join("\n"))) }
    }

    fn close(&mut self, socket: Socket, reason: Option<String>) {
        if let Some((peer, reason)) = self.detach(socket).zip(reason) {
            self.tell_closed(peer.id, &reason);
        }
    }

    /// Closes a connection for the brokers. The program notices when the peer is dropped.
    fn detach(&mut self, socket: Socket) -> Option<Peer> {
        self.cluster.close(socket);
        self.gate.close(socket);
        let peer = self.peers.remove(&socket)?;
        self.sockets.remove(&peer.id);
        Some(peer)
    }

    fn tell(&mut self, subject: &str, sentence: &str) {
        if self.circumstances.note(subject, sentence) {
            self.printer.tell(sentence);
        }
    }

    fn tell_closed(&mut self, id: PeerId, reason: &str) {
        self.tell(reason, &self.texts().closed(&id.broker.to_string(), reason));
    }

    fn words(&self, reason: Option<Closing>) -> Option<String> {
        reason.map(|reason| notices::closing(&reason, self.texts()))
    }

    fn texts(&self) -> &'static ClusterTexts {
        texts(self.script.source.lang).cluster
    }
}

fn duration(time: Time) -> Duration {
    // Nothing may be due at all.
    Duration::from_micros(time.0.min(u64::from(u32::MAX) << 8))
}
