//! Brokers reading the metadata log (KRaft observers, KIP-595): long polls and their answers.

use super::metadata_log::MetadataLog;
use crate::config::ControllerConfig;
use crate::io::Outbox;
use crate::message::{Connection, MetadataFetchRequest, MetadataFetchResponse, RequestId};
use crate::operations::Progress;
use crate::time::{Micros, Time};
use std::rc::Rc;

/// How long the leader lists an observer that no longer fetches (R6.72).
const SESSION_TIMEOUT: Micros = Micros::from_millis(300_000);

/// Fetches of the metadata log that wait for something to be committed (R6.2).
#[derive(Clone, Debug, Default)]
pub(super) struct Observers {
    held: Vec<HeldFetch>,
    known: Vec<Progress>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct HeldFetch {
    pub to: RequestId,
    fetch_offset: i64,
    deadline: Time,
    /// When the controller writes its next no-op record.
    no_op_at: Time,
}

impl Observers {
    /// A broker asks for records: answers if there are any, else holds the request.
    pub(super) fn fetch(
        &mut self,
        config: &ControllerConfig,
        to: RequestId,
        request: MetadataFetchRequest,
        log: &MetadataLog,
        out: &mut Outbox,
    ) {
        let fetch_offset = request.fetch_offset;
        let id = to.connection.client;
        let index = self.known.iter().position(|it| it.id == id).unwrap_or_else(|| {
            self.known.push(Progress::new(id));
            self.known.len() - 1
        });
        self.known[index].note_fetch(out.now(), fetch_offset, log.committed().offset);
        let deadline = out.now() + config.metadata_fetch_max_wait_ms;
        let idle = config.metadata_max_idle_interval_ms;
        let no_op_at = (out.now().0 + 1).checked_next_multiple_of(idle.0).map_or(Time::NEVER, Time);
        let fetch = HeldFetch { to, fetch_offset, deadline, no_op_at };
        if log.goes_beyond(fetch_offset) {
            answer(fetch, log, out);
        } else {
            self.held.push(fetch);
        }
    }

    pub(super) fn recent(&self, now: Time) -> Vec<Progress> {
        let is_recent = |own: &Progress| own.fetched.is_some_and(|at| now < at + SESSION_TIMEOUT);
        self.known.iter().copied().filter(is_recent).collect()
    }

    /// Records were committed: answers every fetch that waited for them.
    pub(super) fn committed(&mut self, log: &MetadataLog, out: &mut Outbox) {
        self.answer_where(log, out, |fetch| log.goes_beyond(fetch.fetch_offset));
    }

    /// Answers, with nothing, the fetches that have been held long enough.
    pub(super) fn expire(&mut self, log: &MetadataLog, out: &mut Outbox) {
        let now = out.now();
        self.answer_where(log, out, |fetch| fetch.deadline <= now);
    }

    pub(super) fn disconnected(&mut self, connection: Connection) {
        self.held.retain(|fetch| fetch.to.connection != connection);
    }

    /// Takes the fetches that are held: this controller does not lead any more.
    pub(super) fn dismiss(&mut self) -> Vec<HeldFetch> {
        self.known.clear();
        std::mem::take(&mut self.held)
    }

    /// When the next held fetch must be answered.
    pub(super) fn next_deadline(&self) -> Time {
        self.held.iter().map(|fetch| fetch.deadline).min().unwrap_or(Time::NEVER)
    }

    fn answer_where(
        &mut self,
        log: &MetadataLog,
        out: &mut Outbox,
        due: impl Fn(&HeldFetch) -> bool,
    ) {
        let mut kept = Vec::with_capacity(self.held.len());
        for fetch in self.held.drain(..) {
            if due(&fetch) {
                answer(fetch, log, out);
            } else {
                kept.push(fetch);
            }
        }
        self.held = kept;
    }
}

/// Sends everything committed from the fetch's offset on (R1.12: what is delivered together is
/// applied together).
fn answer(fetch: HeldFetch, log: &MetadataLog, out: &mut Outbox) {
    let step = out.cause();
    // The records caused nothing new if a broker reads the log from its start.
    if fetch.fetch_offset > 0
        && let Some(fact) = log.fact_from(fetch.fetch_offset, &out.told)
    {
        out.resume(fact);
    }
    let has_no_op = fetch.no_op_at <= out.now();
    out.send(fetch.to.answer(MetadataFetchResponse {
        base_offset: fetch.fetch_offset,
        batches: log.committed_from(fetch.fetch_offset),
        has_no_op,
        image: Rc::clone(log.committed()),
    }));
    out.resume(step);
}
