//! What the brokers see of a program under test that is down or paused, and of their other clients.
//!
//! A signal reaches only the processes that the tool has started. The system closes a killed
//! process's connections, so one that stays open, or a further request, shows a survivor.

use crate::sockets::{Peer, PeerId};
use highwater_sim::schedule::RequestKind;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

/// What was under way when a process ended has arrived after this time, also on a busy machine.
const GRACE: Duration = Duration::from_secs(2);
/// A survivor that had no connection has made one after this further time.
const RECONNECT: Duration = Duration::from_secs(1);

/// What the brokers saw while the program was stopped. `--send` and `--results` may use Kafka.
#[derive(Clone, Default)]
pub(crate) struct Others {
    /// The topics that got ids.
    pub topics: BTreeSet<String>,
    /// The kinds of their requests; `None` if nobody was connected.
    pub requests: Option<Vec<RequestKind>>,
}

#[derive(Default)]
pub(crate) struct Presence {
    others: Others,
    /// The open connections that are known to be the program's.
    own: BTreeSet<PeerId>,
    /// Those that were open at a kill. They get no response, and only the program closes them.
    unanswered: BTreeMap<PeerId, Peer>,
    /// Those that were open when its processes had ended, each with its deadline.
    lingering: BTreeMap<PeerId, Instant>,
    silent_from: Option<Instant>,
    has_broken_silence: bool,
    was_killed: bool,
    /// Whether a survivor would have shown at any of the kills.
    was_watched: bool,
    is_paused: bool,
    /// Whether a survivor would have shown at any of the pauses; `None` without a pause.
    was_pause_watched: Option<bool>,
    /// As [`Others::requests`], for all connections since this was last set.
    pub heard: Option<Vec<RequestKind>>,
}

impl Presence {
    pub(crate) fn new(others: Others) -> Presence {
        Presence { others, ..Presence::default() }
    }

    /// Takes note of a request. `written` decodes its topics. Returns whether its connection only
    /// brings input, so that the program's faults must spare it.
    pub(crate) fn note(
        &mut self,
        id: PeerId,
        kind: Option<RequestKind>,
        written: impl FnOnce() -> Vec<String>,
    ) -> bool {
        let heard = self.heard.get_or_insert_default();
        heard.extend(kind.filter(|kind| !heard.contains(kind)));
        let topics = if self.others.topics.is_empty() { Vec::new() } else { written() };
        let is_input =
            !topics.is_empty() && topics.iter().all(|it| self.others.topics.contains(it));
        let is_own = match (&self.others.requests, kind) {
            (None, _) => true,
            (Some(_), Some(RequestKind::Produce)) => !is_input,
            (Some(theirs), Some(kind)) => !theirs.contains(&kind),
            (Some(_), None) => false,
        };
        self.own.extend(is_own.then_some(id));
        let is_own = self.own.contains(&id);
        let is_silent = self.silent_from.is_some_and(|from| from <= Instant::now());
        self.has_broken_silence |= is_own && is_silent;
        is_input && !is_own
    }

    pub(crate) fn is_connected(&self) -> bool {
        !self.own.is_empty()
    }

    pub(crate) fn closed(&mut self, id: PeerId) {
        self.own.remove(&id);
        self.unanswered.remove(&id);
        self.lingering.remove(&id);
    }

    /// Keeps the program's connections open. The other ones are closed.
    pub(crate) fn killed(&mut self, peers: Vec<Peer>) {
        self.end_pause(self.is_connected());
        let own = peers.into_iter().filter(|peer| self.own.contains(&peer.id));
        self.unanswered.extend(own.map(|peer| (peer.id, peer)));
        self.was_killed = true;
        self.was_watched |= !self.unanswered.is_empty();
    }

    /// The program runs again. `is_heard` if a broker takes connections.
    pub(crate) fn revived(&mut self, is_heard: bool) {
        self.end_pause(is_heard);
        self.was_watched |= self.was_killed && self.was_long_silent() && is_heard;
        self.silent_from = None;
    }

    pub(crate) fn paused(&mut self) {
        self.is_paused = true;
        self.was_pause_watched.get_or_insert(false);
        self.expect_silence();
    }

    fn end_pause(&mut self, is_heard: bool) {
        if std::mem::take(&mut self.is_paused) && self.was_long_silent() && is_heard {
            self.was_pause_watched = Some(true);
        }
    }

    fn was_long_silent(&self) -> bool {
        self.silent_from.is_some_and(|from| from.elapsed() >= RECONNECT)
    }

    /// The program's processes have ended.
    pub(crate) fn expect_closing(&mut self) {
        for id in &self.own {
            self.lingering.entry(*id).or_insert(Instant::now() + GRACE);
        }
    }

    pub(crate) fn expect_silence(&mut self) {
        self.silent_from = Some(Instant::now() + GRACE);
    }

    pub(crate) fn is_silence_expected(&self) -> bool {
        self.silent_from.is_some()
    }

    /// Whether a connection is still open that should end with the program.
    pub(crate) fn is_closing(&self) -> bool {
        !self.unanswered.is_empty() || !self.lingering.is_empty()
    }

    /// Whether the program was killed only when the brokers couldn't have noticed a survivor.
    pub(crate) fn is_unconfirmed(&self) -> bool {
        self.was_killed && !self.was_watched
    }

    /// The same for its pauses.
    pub(crate) fn is_pause_unconfirmed(&self) -> bool {
        self.was_pause_watched == Some(false)
    }

    pub(crate) fn has_survivor(&self) -> bool {
        self.has_broken_silence || self.lingering.values().any(|due| *due <= Instant::now())
    }
}
