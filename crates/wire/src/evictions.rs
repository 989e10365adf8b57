//! Removes the program's members from their groups, as an administrator does with LeaveGroup. The
//! group then goes on as if their sessions had ended.

use crate::Cluster;
use highwater_protocol::group::{GroupKey, MemberId, NO_GENERATION};
use highwater_protocol::message::{GroupRequest, Message};
use highwater_protocol::program::MemberCall;
use highwater_protocol::{ErrorCode, Micros, Time};
use highwater_sim::journal::{Outside, Request, Socket};

/// How long a coordinator gets to respond, before the next attempt.
const RETRY: Micros = Micros::from_millis(500);

pub(crate) struct Eviction {
    group: GroupKey,
    member: MemberId,
    /// That of the last attempt.
    socket: Option<Socket>,
    due: Time,
}

impl Cluster {
    /// Evicts each member that has joined so far, as soon as its coordinator can be reached.
    pub fn evict(&mut self) {
        let members = std::mem::take(&mut self.state.names.joined).into_iter();
        let new = |(group, member)| Eviction { group, member, socket: None, due: Time::ZERO };
        self.evictions.extend(members.map(new));
        self.retry_evictions();
    }

    pub(crate) fn retry_evictions(&mut self) {
        let (now, mut all) = (self.run().now(), std::mem::take(&mut self.evictions));
        for own in all.iter_mut().filter(|own| own.due <= now) {
            own.socket.take().into_iter().for_each(|socket| self.close(socket));
            let partition = own.group.partition.and_then(|id| self.run().metadata().partition(id));
            own.socket = partition.and_then(|it| it.leader).and_then(|leader| self.accept(leader));
            own.due = now + RETRY;
            let Some(socket) = own.socket else { continue };
            let request = GroupRequest {
                group: own.group,
                member: own.member,
                instance: None,
                generation: NO_GENERATION,
                call: MemberCall::Leave,
            };
            self.sockets.entry(socket).or_default().sent = 1;
            self.state.append(Outside::Request(socket, 1, Request::Group(Box::new(request))));
        }
        self.evictions = all;
    }

    /// Takes a response if it belongs to an eviction. Returns whether it does.
    pub(crate) fn answers_eviction(&mut self, socket: Socket, answer: &Message) -> bool {
        use ErrorCode::{GroupIdNotFound, UnknownMemberId};
        let Some(index) = self.evictions.iter().position(|own| own.socket == Some(socket)) else {
            return false;
        };
        if let Message::GroupResponse(response) = answer
            && matches!(response.error, ErrorCode::None | UnknownMemberId | GroupIdNotFound)
        {
            self.evictions.remove(index);
            self.close(socket);
        }
        true
    }
}
