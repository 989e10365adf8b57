//! TCP connections as the two kernels see them: which half is open, and what happens when a segment
//! arrives.
//!
//! The state machines identify a connection by a unique [`Connection`]. Each has a record here
//! until both halves are closed and nothing is in flight.

use highwater_protocol::Time;
use highwater_protocol::hint::likely;
use highwater_protocol::message::Connection;

pub(crate) type ConnectionIndex = u32;

/// No connection: the end of a list of them.
pub(crate) const NO_CONNECTION: ConnectionIndex = ConnectionIndex::MAX;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Direction {
    /// From the end that opened the connection.
    Server = 0,
    /// From the end that accepted it.
    Client = 1,
}

impl Direction {
    pub(crate) const BOTH: [Direction; 2] = [Direction::Server, Direction::Client];

    pub(crate) fn back(self) -> Direction {
        match self {
            Direction::Server => Direction::Client,
            Direction::Client => Direction::Server,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Half {
    /// The server has not heard of it yet.
    Unaccepted,
    /// Held by this incarnation of the process.
    Open(u32),
    Closed,
    /// The host lost power: this end is gone, and the other end wasn't notified.
    Lost,
}

/// The process at the end where something arrives.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Receiver {
    /// Whether its host has power.
    pub(crate) powered: bool,
    pub(crate) incarnation: Option<u32>,
    pub(crate) listening: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Arrival {
    Deliver,
    Drop,
    /// It is dropped, and the sender learns that its connection is closed (TCP's RST).
    Reset,
}

/// Who is left to send the bytes that were written to a connection.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Sender {
    Process,
    /// The socket is closed, and the kernel goes on with what is in its send buffer.
    Kernel,
    /// The socket was closed before its handshake, so no bytes were ever written to it.
    Unconnected,
    /// The host has lost power.
    Nobody,
}

#[derive(Clone, Debug)]
pub(crate) struct Record {
    pub(crate) name: Connection,
    /// The two processes, indexed by the direction in which each receives.
    processes: [u16; 2],
    /// Their halves of the connection, likewise.
    halves: [Half; 2],
    /// The latest arrival so far, each way: a connection keeps its order.
    floor: [Time; 2],
    in_flight: u32,
    /// The next record of the same client and server, or the next free one.
    next: ConnectionIndex,
}

#[derive(Clone, Debug)]
pub(crate) struct Connections {
    processes: usize,
    /// The first record of each pair, by client, then server.
    heads: Vec<ConnectionIndex>,
    records: Vec<Record>,
    free: ConnectionIndex,
}

impl Connections {
    pub(crate) fn new(processes: usize) -> Connections {
        let heads = vec![NO_CONNECTION; processes * processes];
        Connections { processes, heads, records: Vec::new(), free: NO_CONNECTION }
    }

    /// The largest number of connections that were open at the same time.
    pub(crate) fn len(&self) -> usize {
        self.records.len()
    }

    /// The connection on which `incarnation` of an end, which sends in this direction, has its half
    /// open under this name.
    #[inline(always)]
    pub(crate) fn held(
        &self,
        (client, server): (usize, usize),
        name: &Connection,
        direction: Direction,
        incarnation: u32,
    ) -> Option<ConnectionIndex> {
        let own = direction.back();
        let held = |record: &Record| record.name == *name && record.is_open(own, incarnation);
        // Brokers and clients mostly have one connection with each other.
        let first = self.heads[client * self.processes + server];
        if likely(self.records.get(first as usize).is_some_and(held)) {
            return Some(first);
        }
        self.pair(client, server).find(|index| held(self.get(*index)))
    }

    /// Opens a connection. Its messages arrive after those of earlier connections on the same
    /// channel.
    #[cold]
    pub(crate) fn open(
        &mut self,
        (client, server): (usize, usize),
        name: Connection,
        incarnation: u32,
    ) -> ConnectionIndex {
        let mut floor = [Time::ZERO; 2];
        for index in self.pair(client, server) {
            let earlier = &self.records[index as usize];
            if earlier.name.is_like(&name) && !name.can_be_overtaken() {
                floor = [floor[0].max(earlier.floor[0]), floor[1].max(earlier.floor[1])];
            }
        }
        let head = client * self.processes + server;
        let record = Record {
            name,
            processes: [server as u16, client as u16],
            halves: [Half::Unaccepted, Half::Open(incarnation)],
            floor,
            in_flight: 0,
            next: self.heads[head],
        };
        let index = self.insert(record);
        self.heads[head] = index;
        index
    }

    pub(crate) fn get(&self, index: ConnectionIndex) -> &Record {
        &self.records[index as usize]
    }

    pub(crate) fn get_mut(&mut self, index: ConnectionIndex) -> &mut Record {
        &mut self.records[index as usize]
    }

    pub(crate) fn message_arrives(
        &mut self,
        index: ConnectionIndex,
        direction: Direction,
        receiver: Receiver,
    ) -> Arrival {
        let half = &mut self.records[index as usize].halves[direction as usize];
        match (*half, receiver.incarnation) {
            (Half::Open(held), Some(running)) if held == running => Arrival::Deliver,
            (Half::Closed, _) => Arrival::Drop,
            (Half::Unaccepted, Some(running)) if receiver.listening => {
                *half = Half::Open(running);
                Arrival::Deliver
            }
            _ if !receiver.powered => {
                *half = Half::Lost;
                Arrival::Drop
            }
            _ => {
                *half = Half::Closed;
                Arrival::Reset
            }
        }
    }

    /// Handles the arrival of a notification that the other half is closed.
    pub(crate) fn close_arrives(
        &mut self,
        index: ConnectionIndex,
        direction: Direction,
        receiver: Receiver,
    ) -> Arrival {
        let half = &mut self.records[index as usize].halves[direction as usize];
        let held = match *half {
            Half::Open(held) => receiver.incarnation == Some(held),
            Half::Unaccepted | Half::Closed | Half::Lost => false,
        };
        *half = Half::Closed;
        if held { Arrival::Deliver } else { Arrival::Drop }
    }

    /// Notes that something has arrived, and forgets the connection if nothing of it is left.
    #[inline(always)]
    pub(crate) fn landed(&mut self, index: ConnectionIndex) {
        let record = &mut self.records[index as usize];
        record.in_flight -= 1;
        if record.is_over() {
            self.remove(index);
        }
    }

    /// Closes the half that sends towards `direction`. True if the other end must be notified.
    pub(crate) fn close(&mut self, index: ConnectionIndex, direction: Direction) -> bool {
        let record = &mut self.records[index as usize];
        record.halves[direction.back() as usize] = Half::Closed;
        record.is_heard(direction)
    }

    /// Ends the connections of a process. If its host has power, its kernel closes them; returns
    /// the connections and directions in which to notify the other end.
    pub(crate) fn process_died(
        &mut self,
        process: usize,
        powered: bool,
    ) -> Vec<(ConnectionIndex, Direction)> {
        let mut notified = Vec::new();
        for index in 0..self.records.len() as ConnectionIndex {
            let record = &mut self.records[index as usize];
            for direction in Direction::BOTH {
                let own = &mut record.halves[direction.back() as usize];
                if record.processes[direction.back() as usize] != process as u16
                    || !matches!(own, Half::Open(_))
                {
                    continue;
                }
                *own = if powered { Half::Closed } else { Half::Lost };
                if powered && record.is_heard(direction) {
                    notified.push((index, direction));
                }
            }
        }
        notified
    }

    /// A host has lost power, and with it the halves that its kernel was still closing.
    pub(crate) fn power_lost(&mut self, process: usize) {
        for record in &mut self.records {
            let own = record.halves.iter_mut().zip(record.processes);
            own.filter(|(half, of)| usize::from(*of) == process && **half == Half::Closed)
                .for_each(|(half, _)| *half = Half::Lost);
        }
    }

    pub(crate) fn tidy(&mut self) {
        for head in 0..self.heads.len() {
            let mut index = self.heads[head];
            while index != NO_CONNECTION {
                let next = self.records[index as usize].next;
                if self.records[index as usize].is_over() {
                    self.remove(index);
                }
                index = next;
            }
        }
    }

    fn pair(&self, client: usize, server: usize) -> impl Iterator<Item = ConnectionIndex> + '_ {
        let mut index = self.heads[client * self.processes + server];
        std::iter::from_fn(move || {
            let this = (index != NO_CONNECTION).then_some(index)?;
            index = self.records[this as usize].next;
            Some(this)
        })
    }

    fn insert(&mut self, record: Record) -> ConnectionIndex {
        let index = self.free;
        if index == NO_CONNECTION {
            self.records.push(record);
            return self.records.len() as ConnectionIndex - 1;
        }
        self.free = self.records[index as usize].next;
        self.records[index as usize] = record;
        index
    }

    #[cold]
    fn remove(&mut self, index: ConnectionIndex) {
        let record = &self.records[index as usize];
        let ((client, server), next) = (record.ends(Direction::Server), record.next);
        let head = client * self.processes + server;
        if self.heads[head] == index {
            self.heads[head] = next;
        } else {
            let previous =
                self.pair(client, server).find(|i| self.records[*i as usize].next == index);
            let Some(previous) = previous else { unreachable!("a record is in its pair's list") };
            self.records[previous as usize].next = next;
        }
        self.records[index as usize].next = self.free;
        self.free = index;
    }

    /// Whether the server's half of a connection went with its power.
    pub(crate) fn is_lost(&self, (client, server): (usize, usize), name: &Connection) -> bool {
        let mut records = self.pair(client, server).map(|index| self.get(index));
        records.any(|record| {
            record.name == *name && record.halves[Direction::Server as usize] == Half::Lost
        })
    }
}

impl Record {
    /// Notes that something is on its way.
    pub(crate) fn depart(&mut self) {
        self.in_flight += 1;
    }

    /// Moves an arrival behind everything sent before it on this connection.
    pub(crate) fn keep_order(&mut self, direction: Direction, arrival: Time) -> Time {
        let floor = &mut self.floor[direction as usize];
        *floor = arrival.max(*floor);
        *floor
    }

    /// Whether the receiving half is open for this incarnation. It almost always is, and then no
    /// other check is needed.
    pub(crate) fn is_open(&self, direction: Direction, incarnation: u32) -> bool {
        self.halves[direction as usize] == Half::Open(incarnation)
    }

    pub(crate) fn sender(&self, direction: Direction) -> Sender {
        match (self.halves[direction.back() as usize], self.halves[direction as usize]) {
            (Half::Open(_) | Half::Unaccepted, _) => Sender::Process,
            (Half::Closed, Half::Unaccepted) => Sender::Unconnected,
            (Half::Closed, _) => Sender::Kernel,
            (Half::Lost, _) => Sender::Nobody,
        }
    }

    /// The sending and the receiving process in this direction.
    pub(crate) fn ends(&self, direction: Direction) -> (usize, usize) {
        let process = |direction: Direction| usize::from(self.processes[direction as usize]);
        (process(direction.back()), process(direction))
    }

    /// Whether the end that receives in this direction has not closed or lost its half.
    fn is_heard(&self, direction: Direction) -> bool {
        matches!(self.halves[direction as usize], Half::Open(_) | Half::Unaccepted)
    }

    fn is_over(&self) -> bool {
        let is_open = |half: Half| likely(matches!(half, Half::Open(_)));
        !is_open(self.halves[0]) && !is_open(self.halves[1]) && self.in_flight == 0
    }
}

#[cfg(test)]
mod tests;
