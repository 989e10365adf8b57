//! Bytes that were written to a connection and haven't left their host: behind a cut link, a narrow
//! one, or a handshake. They belong to the sending half, and end with it.

use crate::world::World;
use crate::world::connections::{ConnectionIndex, Direction, Sender};
use crate::world::queue::{Entry, Payload};
use highwater_protocol::{Time, order};

/// What a kernel takes from a process at a time: `socket.send.buffer.bytes`. A client's
/// `send.buffer.bytes` is about the same.
const SEND_BUFFER: u64 = 102_400;

impl World {
    /// Drops what nobody will send any more. `killed` is a process that has ended without warning.
    #[cold]
    pub(crate) fn drop_unsent(&mut self, killed: Option<usize>) {
        let orphan = |entry: &Entry| {
            let (index, direction) = entry.route.connection()?;
            let sender = self.connections.get(index).sender(direction);
            (sender != Sender::Process).then_some((*entry, (index, direction), sender))
        };
        let mut orphans: Vec<_> =
            self.queue.entries().chain(&self.held).filter_map(orphan).collect();
        order::sort_by_key(&mut orphans, |(entry, (index, direction), _)| {
            (*index, *direction as u8, entry.sequence)
        });
        let mut dropped = Vec::new();
        for stream in orphans.chunk_by(|one, next| one.1 == next.1) {
            let mut unsent = 0;
            for &(entry, (index, direction), sender) in stream {
                let is_killed = killed == Some(self.connections.get(index).ends(direction).0);
                unsent += match sender {
                    Sender::Unconnected if is_killed => 1,
                    _ => self.unsent_bytes(entry, index, direction),
                };
                // The other end learns of a close even if the last message was cut short.
                let is_dropped = match (sender, entry.payload) {
                    (Sender::Kernel, Payload::Message(_)) => unsent > SEND_BUFFER,
                    (Sender::Kernel, Payload::Delivery(_)) => false,
                    _ => unsent > 0,
                };
                dropped.extend(is_dropped.then_some(entry));
            }
        }
        if dropped.is_empty() {
            return;
        }
        order::sort_by_key(&mut dropped, |entry| entry.sequence);
        let stays = |entry: &Entry| {
            dropped.binary_search_by_key(&entry.sequence, |it| it.sequence).is_err()
        };
        self.queue.retain(stays);
        self.held.retain(stays);
        dropped.into_iter().for_each(|entry| self.discard(entry));
    }

    fn unsent_bytes(&self, entry: Entry, index: ConnectionIndex, direction: Direction) -> u64 {
        let bytes = match entry.payload {
            Payload::Message(slot) => {
                self.outbox.messages.get(slot).envelope.message.payload_bytes()
            }
            Payload::Delivery(_) => 0,
        };
        let (from, to) = self.connections.get(index).ends(direction);
        let ahead = match entry.time {
            Time::NEVER => u64::MAX,
            arrival => self.network.bytes_before(self.link(from, to), self.now, arrival),
        };
        ahead.min(bytes.max(1))
    }
}
