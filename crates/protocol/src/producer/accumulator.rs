//! From `send` to the queues (classes `KafkaProducer`, `RecordAccumulator`, `BufferPool`).

use super::{Producer, Timer};
use crate::error_code::ErrorCode;
use crate::event::{Event, FactId};
use crate::io::Outbox;
use crate::time::{Micros, Time};
use crate::types::BATCH_OVERHEAD;

/// Calls of `send` that fail within this part of `max.block.ms` of each other fail together, the
/// last of them in time. It bounds what waits, however fast the calls come.
const BLOCKED_TOGETHER: u64 = 4_096;

/// A call of `send` that waits for metadata or memory, or several in a row. Kafka blocks the
/// calling thread, and with it every later call; here later records wait behind it, each up to its
/// own `max.block.ms`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct BlockedSend {
    pub place: u16,
    pub first_value: u64,
    pub count: u32,
    since: Time,
    deadline: Time,
    cause: FactId,
}

impl Producer {
    /// Hands `count` records for the partition at index `place` to the producer.
    pub(super) fn send(&mut self, place: usize, count: u32, out: &mut Outbox) {
        let now = out.now();
        if count == 0 {
            return;
        }
        let first = self.next_value;
        self.next_value += u64::from(count);
        let partition = self.partitions[place].id;
        let cause = out.emit(Event::Produced { partition, first, count });
        if let Some(error) = self.send_error(first) {
            out.emit(Event::Refused { partition, first, count, error });
            return;
        }
        let must_wait =
            !self.blocked.is_empty() || !self.network.metadata.known || self.refuses_records;
        let done = if must_wait { 0 } else { self.append(now, place, first, count, cause) };
        if done < count {
            self.block(now, place, first + u64::from(done), count - done, cause);
        }
    }

    /// Lets `count` records from value `first` on wait.
    fn block(&mut self, now: Time, place: usize, first: u64, count: u32, cause: FactId) {
        let deadline = now + self.config.max_block_ms;
        let together = Micros(self.config.max_block_ms.0 / BLOCKED_TOGETHER);
        if let Some(last) = self.blocked.back_mut()
            && usize::from(last.place) == place
            && last.first_value + u64::from(last.count) == first
            && now < last.since + together
            && let Some(sum) = last.count.checked_add(count)
        {
            (last.count, last.deadline) = (sum, deadline);
            if self.blocked.len() == 1 {
                self.timers.set(Timer::Block as usize, deadline);
            }
            return;
        }
        self.blocked.push_back(BlockedSend {
            place: place as u16,
            first_value: first,
            count,
            since: now,
            deadline,
            cause,
        });
        self.timers.set_earliest(Timer::Block as usize, deadline);
    }

    /// Lets blocked calls go on, or fail at `max.block.ms`.
    pub(super) fn unblock(&mut self, out: &mut Outbox) {
        let now = out.now();
        if self.blocked.is_empty() {
            return;
        }
        let root = out.cause();
        while let Some(call) = self.blocked.front().copied() {
            let BlockedSend { place, first_value: first, count, deadline, cause, .. } = call;
            let place = usize::from(place);
            let known = self.network.metadata.known;
            let done = if known && !self.refuses_records {
                self.append(now, place, first, count, cause)
            } else {
                0
            };
            if done == count {
                self.blocked.pop_front();
                continue;
            }
            let call = self.blocked.front_mut().expect("it was just looked at");
            call.first_value += u64::from(done);
            call.count -= done;
            // R2.46: the size is checked once the partition is known, in the record's transaction.
            let is_too_large = known
                && self.refuses_records
                && self.transactions.as_ref().is_none_or(|own| first < own.limit());
            if now < deadline && !is_too_large {
                break;
            }
            let BlockedSend { first_value: first, count, .. } = *call;
            self.blocked.pop_front();
            let partition = self.partitions[place].id;
            let error =
                if is_too_large { ErrorCode::MessageTooLarge } else { ErrorCode::RequestTimedOut };
            out.emit_because(Event::Refused { partition, first, count, error }, cause);
            if self.transactions.is_some() {
                self.record_failed(first, error, out);
            }
            out.resume(root);
        }
        let next = self.blocked.front().map_or(Time::NEVER, |call| call.deadline);
        self.timers.set(Timer::Block as usize, next);
    }

    /// Fails the calls that wait.
    pub(super) fn drop_blocked(&mut self, error: ErrorCode, out: &mut Outbox) {
        let cause = out.cause();
        for BlockedSend { place, first_value: first, count, .. } in self.blocked.drain(..) {
            let partition = self.partitions[usize::from(place)].id;
            out.emit_because(Event::Refused { partition, first, count, error }, cause);
        }
        self.timers.stop(Timer::Block as usize);
    }

    /// Puts records into batches; returns how many found room (R2.30).
    fn append(&mut self, now: Time, place: usize, first: u64, count: u32, cause: FactId) -> u32 {
        debug_assert!(count > 0);
        // The records of a later transaction wait.
        let room =
            self.transactions.as_ref().map_or(u64::MAX, |own| own.limit().saturating_sub(first));
        let count = room.min(count.into()) as u32;
        let capacity = self.batch_capacity;
        let memory = self.batch_memory();
        let partition = &mut self.partitions[place];
        let mut done = 0;
        while done < count {
            let first = first + u64::from(done);
            let continues = |open: &_| self.keys.continues(place, open, first, count - done);
            let fit = partition.append_to_open(first, count - done, capacity, continues);
            done += fit;
            if fit > 0 {
                continue;
            }
            if self.free_memory < memory {
                break;
            }
            self.free_memory -= memory;
            if partition.queue.is_empty() {
                self.active.push(place as u16);
            }
            done += partition.open(now, first, count - done, capacity, cause);
            let deadline =
                partition.queue.back().expect("just opened").queue_deadline(&self.config);
            self.timers.set_earliest(Timer::Delivery as usize, deadline);
        }
        done
    }

    /// The partition for a record that names none. The producer sticks to one while a batch for it
    /// lingers, then goes to the next one that has a leader: all get the same share, those too
    /// whose leader doesn't answer (KIP-794; Kafka counts `batch.size` bytes, draws the next one by
    /// chance, and gives less to those with long queues). With a backlog, or when memory runs
    /// short, it stays for a whole batch, as Kafka's producer always does.
    pub(super) fn sticky_partition(&mut self, now: Time) -> usize {
        self.has_backlog &= !self.active.is_empty();
        let fills = self.has_backlog || self.free_memory < self.config.buffer_memory / 2;
        let open = if self.blocked.is_empty() && self.network.metadata.known && !fills {
            self.partitions[usize::from(self.sticky)].is_batching(now, self.config.linger_ms)
        } else {
            self.sticky_count < self.batch_capacity
        };
        if self.sticky_count > 0 && !open {
            self.sticky = self.next_partition() as u16;
            self.sticky_count = 0;
        }
        self.sticky_count += 1;
        usize::from(self.sticky)
    }

    fn next_partition(&self) -> usize {
        let count = self.partitions.len();
        let after = usize::from(self.sticky) + 1;
        let metadata = &self.network.metadata;
        let next = if after < count { after } else { 0 };
        if metadata.leader(next).is_some() {
            return next;
        }
        (after..count)
            .chain(0..after)
            .find(|place| metadata.leader(*place).is_some())
            .unwrap_or(next)
    }

    /// Memory that a batch takes, whether full or not.
    fn batch_memory(&self) -> u64 {
        u64::from(self.config.batch_size.max(BATCH_OVERHEAD + self.config.record_size))
    }

    pub(super) fn release_memory(&mut self) {
        match self.split_batches {
            0 => self.free_memory += self.batch_memory(),
            _ => self.split_batches -= 1,
        }
        debug_assert!(self.free_memory <= self.config.buffer_memory);
    }
}
