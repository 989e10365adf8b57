//! A broker's partitions, and the fetch sessions that watch them (class `FetchSession`; R3.4).
//!
//! A partition is idle in a session while reading it again would change nothing but the time of
//! its last fetch. Only the active ones are read and answered. An idle partition becomes active
//! when the fetcher asks for something else, and before the broker changes the partition.

use super::by_partition::ByPartition;
use crate::message::{Connection, FetchPartition, FetchPartitionResponse, FetchRequest};
use crate::partition::{Partition, RemoteReplica};
use crate::time::Time;
use crate::types::PartitionId;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(super) struct Hosted {
    partitions: ByPartition<Partition>,
    sessions: Vec<Session>,
    /// By partition id, the sessions in which the partition is idle.
    idle: Vec<Vec<Idle>>,
    /// By partition id, the bits of the sessions that ever had the partition.
    watchers: Vec<u32>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct SessionId(u16);

#[derive(Clone, Debug)]
struct Session {
    connection: Connection,
    /// The last request, with all its partitions.
    request: FetchRequest,
    /// Indices into those partitions, ascending.
    active: Vec<u16>,
    fetches: u32,
    last_fetch: Time,
}

#[derive(Clone, Copy, Debug)]
struct Idle {
    session: SessionId,
    index: u16,
    /// The session's number of fetches when the partition became idle.
    since: u32,
}

impl SessionId {
    /// Sessions can share a bit.
    fn bit(self) -> u32 {
        1 << (self.0 % 32)
    }
}

impl Session {
    /// Credits a follower with the fetches that it has sent while a partition was idle.
    fn credit(&self, idle: &Idle, remotes: &mut [RemoteReplica]) {
        let Some(follower) = self.request.replica.filter(|_| idle.since != self.fetches) else {
            return;
        };
        for remote in remotes.iter_mut().filter(|remote| remote.broker == follower.replica_id) {
            remote.last_fetch_time = Some(self.last_fetch);
            remote.last_caught_up_time = Some(self.last_fetch);
        }
    }
}

impl std::ops::Deref for Hosted {
    type Target = ByPartition<Partition>;

    fn deref(&self) -> &ByPartition<Partition> {
        &self.partitions
    }
}

impl Hosted {
    pub(crate) fn new(partitions: ByPartition<Partition>) -> Hosted {
        Hosted { partitions, sessions: Vec::new(), idle: Vec::new(), watchers: Vec::new() }
    }

    pub(crate) fn into_partitions(self) -> ByPartition<Partition> {
        self.partitions
    }

    #[inline]
    pub(crate) fn get_mut(&mut self, id: PartitionId) -> Option<&mut Partition> {
        self.activate(id);
        self.partitions.get_mut(id)
    }

    /// For counting a follower's fetch, which other fetchers don't see. If the high watermark
    /// rises, call [`Hosted::activate`].
    #[inline]
    pub(crate) fn get_for_fetch(&mut self, id: PartitionId) -> Option<&mut Partition> {
        self.partitions.get_mut(id)
    }

    /// For changes that no fetcher sees, such as settings and checkpoints.
    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Rc<Partition>> {
        self.partitions.iter_mut()
    }

    pub(crate) fn insert(&mut self, id: PartitionId, partition: Partition) {
        self.partitions.insert(id, partition);
    }

    pub(crate) fn remove(&mut self, id: PartitionId) -> Option<Partition> {
        self.activate(id);
        self.partitions.remove(id)
    }

    /// The leader's view of its followers, with the times of their latest fetches.
    pub(crate) fn remotes(&self, partition: &Partition) -> Vec<RemoteReplica> {
        let mut remotes = partition.leading.as_ref().map_or(Vec::new(), |own| own.remotes.clone());
        for idle in self.idle.get(usize::from(partition.id.0)).into_iter().flatten() {
            self.sessions[usize::from(idle.session.0)].credit(idle, &mut remotes);
        }
        remotes
    }

    /// Makes a partition active in every session.
    #[inline]
    pub(crate) fn activate(&mut self, id: PartitionId) {
        if self.watchers(id) != 0 {
            self.activate_in(None, id);
        }
    }

    fn watchers(&self, id: PartitionId) -> u32 {
        self.watchers.get(usize::from(id.0)).copied().unwrap_or(0)
    }

    /// False only if the session doesn't have the partition.
    pub(crate) fn may_watch(&self, session: SessionId, id: PartitionId) -> bool {
        self.watchers(id) & session.bit() != 0
    }

    fn activate_in(&mut self, only: Option<SessionId>, id: PartitionId) {
        let Some(all) = self.idle.get_mut(usize::from(id.0)) else { return };
        for idle in all.extract_if(.., |idle| only.is_none_or(|only| only == idle.session)) {
            let session = &mut self.sessions[usize::from(idle.session.0)];
            let place = session.active.partition_point(|index| *index < idle.index);
            session.active.insert(place, idle.index);
            if session.request.replica.is_some()
                && let Some(leading) = &mut self.partitions.get_mut(id).expect("hosted").leading
            {
                session.credit(&idle, &mut leading.remotes);
            }
        }
    }

    /// The session of a fetcher, whichever of its connections has opened it.
    #[inline]
    pub(crate) fn session_of(&self, connection: &Connection) -> Option<SessionId> {
        let index = self.sessions.iter().position(|own| own.connection.is_like(connection))?;
        Some(SessionId(index as u16))
    }

    /// Opens a session in which every partition is active, or starts an `earlier` one anew.
    pub(crate) fn open_session(
        &mut self,
        earlier: Option<SessionId>,
        connection: Connection,
        request: &FetchRequest,
    ) -> SessionId {
        let id = earlier.unwrap_or(SessionId(self.sessions.len() as u16));
        for at in request.partitions.iter().map(|fetch| usize::from(fetch.partition.0)) {
            self.watchers.resize(self.watchers.len().max(at + 1), 0);
            self.watchers[at] |= id.bit();
        }
        let (active, request) = ((0..request.partitions.len() as u16).collect(), request.clone());
        let session = Session { connection, request, active, fetches: 0, last_fetch: Time::ZERO };
        if earlier.is_none() {
            self.sessions.push(session);
            return id;
        }
        for index in 0..self.whole_request(id).partitions.len() {
            self.activate_in(earlier, self.whole_request(id).partitions[index].partition);
        }
        self.sessions[usize::from(id.0)] = session;
        id
    }

    /// Takes the next fetch of a session. False if its sender or its list of partitions differs.
    pub(crate) fn continue_session(
        &mut self,
        id: SessionId,
        connection: Connection,
        request: &FetchRequest,
        now: Time,
    ) -> bool {
        let (at, asked) = (usize::from(id.0), &*request.partitions);
        let last = &self.sessions[at];
        if (last.connection, last.request.replica, last.request.partitions.len())
            != (connection, request.replica, asked.len())
        {
            return false;
        }
        let mut index = 0;
        while let Some(equal) = self.sessions[at].request.partitions[index..]
            .iter()
            .zip(&asked[index..])
            .position(|(old, new)| old != new)
        {
            index += equal;
            let known = &mut self.sessions[at].request.partitions[index];
            if known.partition != asked[index].partition {
                return false;
            }
            *known = asked[index];
            self.activate_in(Some(id), asked[index].partition);
        }
        let session = &mut self.sessions[at];
        (session.fetches, session.last_fetch) = (session.fetches + 1, now);
        true
    }

    pub(crate) fn whole_request(&self, id: SessionId) -> &FetchRequest {
        &self.sessions[usize::from(id.0)].request
    }

    pub(crate) fn active(&self, id: SessionId) -> impl ExactSizeIterator<Item = FetchPartition> {
        let session = &self.sessions[usize::from(id.0)];
        session.active.iter().map(|index| session.request.partitions[usize::from(*index)])
    }

    /// Whether the last partition of a session's request is idle.
    pub(crate) fn ends_idle(&self, id: SessionId) -> bool {
        let Session { request, active, .. } = &self.sessions[usize::from(id.0)];
        active.last().map_or(0, |index| usize::from(*index) + 1) < request.partitions.len()
    }

    /// After a response, the partitions that have nothing more to report become idle.
    pub(crate) fn answered(&mut self, id: SessionId, answers: &[FetchPartitionResponse]) {
        let Session { request, active, fetches, .. } = &mut self.sessions[usize::from(id.0)];
        let mut answers = answers.iter().peekable();
        active.retain(|&index| {
            let fetch = &request.partitions[usize::from(index)];
            let answer = answers.next_if(|answer| answer.partition == fetch.partition);
            let is_idle = answer
                .zip(self.partitions.get(fetch.partition))
                .is_some_and(|(answer, own)| own.is_idle_after(request.replica, fetch, answer));
            if is_idle {
                let at = usize::from(fetch.partition.0);
                self.idle.resize_with(self.idle.len().max(at + 1), Vec::new);
                self.idle[at].push(Idle { session: id, index, since: *fetches });
            }
            !is_idle
        });
    }
}
