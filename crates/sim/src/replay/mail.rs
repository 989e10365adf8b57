//! Every message in an interval, with when it was sent and what became of it. Nothing of this is
//! kept in a run: the interval is replayed from the snapshot before it.

use crate::run::Run;
use crate::world::layout::Roles;
use crate::world::queue::Payload;
use crate::world::{Turn, World};
use highwater_protocol::message::Envelope;
use highwater_protocol::order;
use highwater_protocol::slab::Slot;
use highwater_protocol::{FactId, NodeId, Order, Time};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mail {
    pub sent: Time,
    /// The fact that caused it; [`FactId::NONE`] if a timer did.
    pub cause: FactId,
    pub envelope: Envelope,
    /// Since when it waited at a link that was cut; since it was sent, if that was long before the
    /// stretch.
    pub held: Option<Time>,
    /// Since when it waited at a process that was paused.
    pub waited: Option<Time>,
    /// What became of it until the end of the stretch.
    pub fate: MailFate,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MailFate {
    /// The receiver handled it. The fact is the first one that this step emitted, if any.
    Taken(Time, Option<FactId>),
    /// It was dropped: the process, or the connection, was gone.
    Lost(Time),
    UnderWay,
}

impl Mail {
    /// When it was taken or lost; `None` while it is under way.
    pub fn ended(&self) -> Option<Time> {
        match self.fate {
            MailFate::Taken(time, _) | MailFate::Lost(time) => Some(time),
            MailFate::UnderWay => None,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Node {
    /// The only controller, or one of several.
    Controller(Option<NodeId>),
    Broker(NodeId),
    /// A producer, by its index in the schedule.
    Producer(u16),
    /// A consumer, by its index in the schedule.
    Consumer(u16),
    /// The client that sends the script's admin requests.
    Admin,
    /// The real program.
    Program,
}

impl Run {
    /// Every node with its role: the controller, the brokers, the producers, the consumers, the
    /// administrator, the other controllers, each in the order of the schedule.
    pub fn nodes(&self) -> Vec<(NodeId, Node)> {
        let layout = &self.layout;
        let who = |process: usize| {
            let (node, roles) = (layout.node(process), layout.roles(process));
            let voter = (!layout.schedule.voters.is_empty()).then(|| layout.schedule.node_id(node));
            let who = match *roles {
                Roles { broker: Some(_), .. } => Node::Broker(node),
                Roles { controller: true, .. } => Node::Controller(voter),
                Roles { producer: Some(index), .. } => Node::Producer(index as u16),
                Roles { consumer: Some(index), .. } => Node::Consumer(index as u16),
                Roles { program: true, .. } => Node::Program,
                Roles { .. } => Node::Admin,
            };
            (node, who)
        };
        layout.processes().map(who).collect()
    }

    /// Every message that was on its way at some time from `from` to `to`, both included, in the
    /// order of sending.
    pub fn mail_between(&self, from: Time, to: Time) -> Vec<Mail> {
        let mut world = self.shortly_before(from);
        let mut watch = Watch::of(&world);
        while watch.turn(self, &mut world, to.min(self.now())) {}
        let mut mail = watch.mail;
        mail.retain(|mail| mail.sent <= to && mail.ended().is_none_or(|ended| ended >= from));
        mail
    }
}

struct Watch {
    mail: Vec<Mail>,
    /// Which of `mail` is in a slot of the outbox.
    open: Vec<Option<usize>>,
    count: usize,
}

impl Watch {
    fn of(world: &World) -> Watch {
        let mut watch = Watch { mail: Vec::new(), open: Vec::new(), count: 0 };
        let messages = world.outbox.messages.iter();
        let mut found: Vec<(Time, Slot)> = messages.map(|(slot, m)| (m.sent, slot)).collect();
        order::sort(&mut found);
        found.into_iter().for_each(|(_, slot)| watch.sent(world, slot));
        watch.note_held(world, None);
        watch
    }

    /// Takes a turn of `world`; false if none is due until `end`.
    fn turn(&mut self, run: &Run, world: &mut World, end: Time) -> bool {
        let arrival = world.next_arrival().map(|entry| entry.payload);
        let turn = world.turn(&run.layout, end);
        if turn == Turn::Over {
            return false;
        }
        if let Some(Payload::Message(slot)) = arrival {
            self.arrived(run, world, slot, turn);
        }
        if let Turn::Stepped(process) = turn {
            for order in &world.outbox.orders {
                if let Order::Send(slot) = order {
                    self.sent(world, *slot);
                }
            }
            world.settle(&run.layout, process);
        }
        self.note_held(world, Some(world.now));
        world.news.clear();
        world.outbox.removed.clear();
        if self.count != world.outbox.messages.len() {
            self.find_lost(world);
        }
        true
    }

    fn sent(&mut self, world: &World, slot: Slot) {
        let posted = world.outbox.messages.get(slot);
        let slot = slot as usize;
        if self.open.len() <= slot {
            self.open.resize(slot + 1, None);
        }
        debug_assert!(self.open[slot].is_none(), "what was there has been taken out");
        self.open[slot] = Some(self.mail.len());
        self.count += 1;
        self.mail.push(Mail {
            sent: posted.sent,
            cause: posted.cause,
            envelope: posted.envelope.clone(),
            held: None,
            waited: None,
            fate: MailFate::UnderWay,
        });
    }

    fn end(&mut self, slot: usize, fate: MailFate) {
        if let Some(index) = self.open[slot].take() {
            self.mail[index].fate = fate;
            self.count -= 1;
        }
    }

    /// The message in `slot` was due in the turn just taken.
    fn arrived(&mut self, run: &Run, world: &World, slot: Slot, turn: Turn) {
        let now = world.now;
        if let Turn::Stepped(_) = turn {
            let event_count = world.outbox.events.len() as u32;
            let first = (event_count > 0).then(|| FactId(world.outbox.next_fact().0 - event_count));
            return self.end(slot as usize, MailFate::Taken(now, first));
        }
        let Some(index) = self.open[slot as usize] else { return };
        let receiver = run.layout.process(self.mail[index].envelope.receiver());
        let waiting = receiver.map(|process| world.processes[process].waiting.iter());
        let waits = |entry: &crate::world::queue::Entry| entry.payload == Payload::Message(slot);
        if waiting.is_some_and(|mut waiting| waiting.any(waits)) {
            let waited = &mut self.mail[index].waited;
            *waited = waited.or(Some(now));
        } else if !world.held.iter().any(waits) {
            self.end(slot as usize, MailFate::Lost(now));
        }
    }

    /// Notes what waits at links that are cut: since `now`, or since it was sent if not known.
    fn note_held(&mut self, world: &World, now: Option<Time>) {
        for entry in &world.held {
            if let Payload::Message(slot) = entry.payload
                && let Some(index) = self.open[slot as usize]
            {
                let mail = &mut self.mail[index];
                mail.held = mail.held.or(now).or(Some(mail.sent));
            }
        }
    }

    /// What is in no queue any more was dropped with its process or its connection.
    fn find_lost(&mut self, world: &World) {
        let mut there = vec![false; self.open.len()];
        for (slot, _) in world.outbox.messages.iter() {
            there[slot as usize] = true;
        }
        for (slot, there) in there.into_iter().enumerate() {
            if !there {
                self.end(slot, MailFate::Lost(world.now));
            }
        }
    }
}
