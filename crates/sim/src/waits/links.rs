//! The answers that no node can give: about processes that don't run, and about links.

use highwater_protocol::{Micros, NodeId};

use super::{Chain, Wait, WaitKind};
use crate::world::queue::Payload;
use crate::{Direction, Process};

/// A message that takes less is no obstacle.
pub const SLOW_MESSAGE: Micros = Micros::from_millis(10);

impl Chain<'_> {
    /// Why a node doesn't serve, if it doesn't.
    pub(super) fn state(&self, node: NodeId) -> Option<Wait> {
        let index = self.layout.process(node)?;
        let process = &self.world.processes[index];
        let kind = match process.state() {
            Process::Down if !self.world.host_of(index).powered => WaitKind::PowerOff,
            Process::Down => WaitKind::Down,
            Process::Paused => WaitKind::Paused,
            Process::Starting if process.node.is_none() || process.broker().is_some() => {
                WaitKind::Starting
            }
            Process::Starting | Process::Running | Process::Stopping => return None,
        };
        Some(Wait::new(kind, node))
    }

    /// The same, with whatever a broker's start waits for.
    pub(super) fn stopped(&mut self, node: NodeId) -> bool {
        let Some(state) = self.state(node) else { return false };
        if state.kind == WaitKind::Down && self.lacks_room_to_start(node) {
            return self.add(state) && self.add(Wait::new(WaitKind::DiskFull, node));
        }
        if !self.has(&state)
            && self.add(state)
            && let Some(broker) = self.broker(node)
        {
            let is_unheard = |chain: &mut Self| chain.reach_keeper(node);
            match broker.start_wait() {
                Some(wait) if wait.kind != WaitKind::Registration => self.add(wait),
                Some(wait) => {
                    is_unheard(self)
                        || self.through(wait, |chain| chain.add(chain.session_of(node)))
                }
                None => is_unheard(self),
            };
        }
        true
    }

    /// Whether the directory of the metadata log is full, or all the others are.
    fn lacks_room_to_start(&self, node: NodeId) -> bool {
        let found = self.layout.schedule.broker(node).zip(self.layout.process(node));
        found.is_some_and(|(spec, at)| {
            let full = || self.world.spaces(at).map(|(space, _)| space.is_full());
            full().nth(spec.config.metadata_log_dir.into()) == Some(true)
                || full().take(spec.config.log_dirs.into()).all(|is_full| is_full)
        })
    }

    fn ends(&self, client: NodeId, server: NodeId) -> Option<(usize, usize)> {
        self.layout.process(client).zip(self.layout.process(server))
    }

    pub(super) fn cut(&self, client: NodeId, server: NodeId) -> Option<Wait> {
        let (from, to) = self.ends(client, server)?;
        let is_cut =
            |from, to, direction| self.world.network.is_cut(self.world.link(from, to), direction);
        let kind = match (is_cut(from, to, Direction::Server), is_cut(to, from, Direction::Client))
        {
            (true, true) => WaitKind::Cut,
            (true, false) => WaitKind::RequestsCut,
            (false, true) => WaitKind::ResponsesCut,
            (false, false) => return None,
        };
        Some(Wait::new(kind, client).on(&[server]))
    }

    pub(super) fn dead_connection(&self, request: &Wait) -> Option<Wait> {
        let name = request.connection?;
        let is_lost = self.world.connections.is_lost(self.ends(name.client, name.server)?, &name);
        is_lost.then(|| Wait::new(WaitKind::DeadConnection, name.client).on(&[name.server]))
    }

    /// What keeps a request from its server, or the response from the client.
    pub(super) fn reach(&mut self, request: &Wait, server: NodeId) -> bool {
        self.stopped(server)
            | self.add(self.cut(request.node, server))
            | self.add(self.dead_connection(request))
    }

    /// Whether a server's host closes the connection at once, so that nobody waits for a response.
    pub(super) fn refuses(&self, request: &Wait, server: NodeId) -> bool {
        self.state(server)
            .is_some_and(|state| matches!(state.kind, WaitKind::Down | WaitKind::Starting))
            && self.cut(request.node, server).or(self.dead_connection(request)).is_none()
    }

    /// Slow work at either of two nodes for the other, or a slow message between them.
    pub(super) fn slowness(&mut self, client: NodeId, server: NodeId) -> bool {
        let work = |node, peer| self.broker(node)?.work_wait(peer);
        let found = work(server, client).or_else(|| work(client, server));
        self.add(found.or_else(|| self.slow_message(client, server)))
    }

    pub(super) fn slow_message(&self, client: NodeId, server: NodeId) -> Option<Wait> {
        let world = self.world;
        let messages = world.queue.entries().filter_map(|entry| {
            let Payload::Message(slot) = entry.payload else { return None };
            let message = world.outbox.messages.get(slot);
            let name = message.envelope.connection;
            let (index, direction) = entry
                .route
                .connection()
                .filter(|_| (name.client, name.server) == (client, server))?;
            Some((
                entry.time.since(message.sent),
                entry.time,
                world.connections.get(index).ends(direction),
            ))
        });
        let (length, arrival, (from, to)) =
            messages.max().filter(|(length, ..)| *length >= SLOW_MESSAGE)?;
        let (kind, number) = match world.network.speed(world.link(from, to)) {
            (latency, Some(bandwidth)) if length > latency * 2 => (WaitKind::Bandwidth, bandwidth),
            (latency, _) if latency >= SLOW_MESSAGE => (WaitKind::SlowLink, latency.0),
            // A message that a cut has held back is old, but not slow.
            _ if arrival.since(self.now) < SLOW_MESSAGE => return None,
            _ => (WaitKind::SlowLink, length.0),
        };
        Some(Wait::new(kind, client).on(&[server]).with(number))
    }
}
