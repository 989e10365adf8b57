//! A port for each broker, and the program's connections to them.

mod probe;

use crate::Error;
use crate::driver::{Event, Events};
use crate::local;
use bytes::Bytes;
use highwater_protocol::NodeId;
use highwater_sim::Schedule;
use highwater_wire::{Closing, frame_length};
use highwater_words::{Lang, texts};
use std::collections::BTreeMap;
use std::io;
use std::net::{self, SocketAddr};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, watch};

/// Requests of one connection that wait for the simulation. Further ones stay in the socket.
const UNTAKEN_MAX: usize = 16;
/// Bytes of responses that wait for the program to read them, on one connection.
const UNSENT_MAX: u32 = 256 << 20;
/// How long a port may stay in use after its listener was closed.
const BIND_MAX: Duration = Duration::from_secs(5);
/// ENFILE, EMFILE and Windows' WSAEMFILE, which have no `io::ErrorKind`.
const OUT_OF_FILES: [i32; 3] = [23, 24, 10_024];

pub struct Broker {
    pub id: NodeId,
    pub address: SocketAddr,
    listener: net::TcpListener,
}

/// Takes a port for each broker, from `first` on.
pub fn listen(schedule: &Schedule, first: Option<u16>) -> Result<Vec<Broker>, Error> {
    let one = |(index, id): (u16, NodeId)| {
        let port = first.map_or(Some(0), |first| first.checked_add(index));
        let help = "each broker needs a port, so choose a lower one";
        let port = port.ok_or_else(|| Error::new("there is no port after 65535", help))?;
        probe::refuse_if_taken(port)?;
        let (address, listener) = local::listen(&[port])?;
        Ok(Broker { id, address, listener })
    };
    (0..).zip(schedule.brokers.iter().map(|broker| broker.id)).map(one).collect()
}

/// Takes each broker's `wanted` port, and any port for the others. If a wanted port is taken, the
/// program might write to whatever is there, so that is an error.
pub fn listen_at(
    schedule: &Schedule,
    wanted: &BTreeMap<NodeId, u16>,
    lang: Lang,
) -> Result<Vec<Broker>, Error> {
    let listen = |port| probe::refuse_if_taken(port).and_then(|()| local::listen(&[port])).ok();
    // These come first, so that no other broker gets one of them by chance.
    let bound = wanted.iter().filter_map(|(id, port)| Some((*id, listen(*port)?)));
    let mut bound = BTreeMap::from_iter(bound);
    let is_taken =
        |(id, port): &(&NodeId, &u16)| !bound.contains_key(*id) || probe::is_taken_on_ipv6(**port);
    if let Some((_, port)) = wanted.iter().find(is_taken) {
        let x = texts(lang).cluster;
        return Err(Error::new(x.port_taken(&port.to_string()), x.port_taken_help));
    }
    let mut brokers = Vec::new();
    for id in schedule.brokers.iter().map(|broker| broker.id) {
        let (address, listener) = bound.remove(&id).map_or_else(|| local::listen(&[0]), Ok)?;
        brokers.push(Broker { id, address, listener });
    }
    Ok(brokers)
}

pub(crate) fn bootstrap_servers(brokers: &[Broker]) -> String {
    Vec::from_iter(brokers.iter().map(|broker| broker.address.to_string())).join(",")
}

/// A broker's port, as the driver has it.
pub(crate) struct Port {
    pub broker: NodeId,
    pub number: u16,
    refuses: watch::Sender<bool>,
}

impl Port {
    pub(crate) fn refuse(&self, refuses: bool) {
        self.refuses.send_if_modified(|old| std::mem::replace(old, refuses) != refuses);
    }
}

/// Starts to accept connections.
pub(crate) fn serve(Broker { id, address, listener }: Broker, events: Events) -> io::Result<Port> {
    listener.set_nonblocking(true)?;
    let (listener, (refuses, changes)) = (TcpListener::from_std(listener)?, watch::channel(false));
    tokio::spawn(async move {
        if let Err(error) = accept(listener, id, changes, &events).await {
            let _ = events.send(Event::Failed(format!("can't use {address}: {error}").into()));
        }
    });
    Ok(Port { broker: id, number: address.port(), refuses })
}

async fn accept(
    mut listener: TcpListener,
    broker: NodeId,
    mut refuses: watch::Receiver<bool>,
    events: &Events,
) -> io::Result<()> {
    let address = listener.local_addr()?;
    for serial in 0.. {
        let accepted = tokio::select! {
            accepted = listener.accept() => Some(accepted),
            _ = refuses.wait_for(|refuses| *refuses) => None,
        };
        match accepted {
            Some(Ok((stream, _))) => connect(stream, PeerId { broker, serial }, events),
            Some(Err(error)) => {
                if error.raw_os_error().is_some_and(|code| OUT_OF_FILES.contains(&code)) {
                    let _ = events.send(Event::OutOfFiles);
                }
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
            None => {
                drop(listener);
                let socket = keep_port(address).await?;
                if refuses.wait_for(|refuses| !*refuses).await.is_err() {
                    break;
                }
                listener = socket.listen(1_024)?;
            }
        }
    }
    Ok(())
}

/// A socket that doesn't listen refuses connections, and still keeps the port. A process that is
/// being started has a copy of the last listener for a moment, so this waits for that.
async fn keep_port(address: SocketAddr) -> io::Result<TcpSocket> {
    let (socket, deadline) = (TcpSocket::new_v4()?, Instant::now() + BIND_MAX);
    socket.set_reuseaddr(cfg!(unix))?;
    while let Err(error) = socket.bind(address) {
        if error.kind() != io::ErrorKind::AddrInUse || Instant::now() > deadline {
            return Err(error);
        }
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    Ok(socket)
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct PeerId {
    pub broker: NodeId,
    serial: u64,
}

/// A connection, as the driver has it. Dropping it closes the connection after its responses.
pub(crate) struct Peer {
    pub id: PeerId,
    responses: mpsc::UnboundedSender<(Bytes, OwnedSemaphorePermit)>,
    room: Arc<Semaphore>,
}

impl Peer {
    /// `false` if the program has left too much unread.
    pub(crate) fn write(&self, frame: Bytes) -> bool {
        let size = frame.len().min(UNSENT_MAX as usize) as u32;
        let Ok(room) = self.room.clone().try_acquire_many_owned(size) else { return false };
        // If the connection is gone, an event about that is on its way.
        let _ = self.responses.send((frame, room));
        true
    }
}

fn connect(stream: TcpStream, id: PeerId, events: &Events) {
    let _ = stream.set_nodelay(true);
    let ((reader, writer), (responses, unsent)) = (stream.into_split(), mpsc::unbounded_channel());
    let (room, events) = (Arc::new(Semaphore::new(UNSENT_MAX as usize)), events.clone());
    let _ = events.send(Event::Connected(Peer { id, responses, room }));
    tokio::spawn(async move {
        let reason = tokio::select! {
            reason = read(reader, id, &events) => reason,
            () = write(writer, unsent) => None,
        };
        let _ = events.send(Event::Closed(id, reason));
    });
}

/// Reads requests until the connection ends. Gives the reason if it has to be closed.
async fn read(reader: OwnedReadHalf, id: PeerId, events: &Events) -> Option<Closing> {
    let (mut reader, untaken) = (BufReader::new(reader), Arc::new(Semaphore::new(UNTAKEN_MAX)));
    loop {
        let turn = untaken.clone().acquire_owned().await.ok()?;
        let length = match frame_length(reader.read_u32().await.ok()?.to_be_bytes()) {
            Ok(length) => length,
            Err(reason) => return Some(reason),
        };
        // Memory grows with the bytes that come, not with the length that is claimed.
        let mut frame = Vec::with_capacity(length.min(1 << 20));
        let read = (&mut reader).take(length as u64).read_to_end(&mut frame).await;
        read.ok().filter(|read| *read == length)?;
        frame.shrink_to_fit();
        events.send(Event::Frame(id, frame.into(), turn)).ok()?;
    }
}

async fn write(
    mut writer: OwnedWriteHalf,
    mut unsent: mpsc::UnboundedReceiver<(Bytes, OwnedSemaphorePermit)>,
) {
    while let Some((frame, _room)) = unsent.recv().await
        && writer.write_all(&frame).await.is_ok()
    {}
}

#[tokio::test]
async fn a_port_is_kept_although_a_copy_of_its_listener_closes_late() {
    let (address, copy) = local::listen(&[0]).expect("a port is free");
    let (kept, ()) = tokio::join!(biased; keep_port(address), async { drop(copy) });
    assert_eq!(kept.and_then(|socket| socket.local_addr()).ok(), Some(address));
}
