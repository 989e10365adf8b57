//! A group's request as journals store it.

use super::GroupRequest;
use crate::group::{GroupKey, MemberId};
use crate::program::MemberCall;
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub(super) struct Request {
    group: GroupKey,
    member: MemberId,
    generation: i32,
    call: Call,
}

#[derive(Serialize, Deserialize)]
enum Call {
    Program(MemberCall),
    /// With the sender's `group.instance.id`.
    Static(String, Box<Call>),
    // Only journals of version 0.4.0 have these three.
    FindCoordinator,
    Heartbeat,
    LeaveGroup,
}

impl Call {
    fn parts(self) -> (Option<String>, MemberCall) {
        match self {
            Call::Program(call) => (None, call),
            Call::Static(instance, call) => (Some(instance), call.parts().1),
            Call::FindCoordinator => (None, MemberCall::FindCoordinator),
            Call::Heartbeat => (None, MemberCall::Heartbeat),
            Call::LeaveGroup => (None, MemberCall::Leave),
        }
    }
}

impl From<Request> for GroupRequest {
    fn from(Request { group, member, generation, call }: Request) -> GroupRequest {
        let (instance, call) = call.parts();
        GroupRequest { group, member, instance, generation, call }
    }
}

impl From<GroupRequest> for Request {
    fn from(GroupRequest { group, member, instance, generation, call }: GroupRequest) -> Request {
        let call = match instance {
            Some(instance) => Call::Static(instance, Box::new(Call::Program(call))),
            None => Call::Program(call),
        };
        Request { group, member, generation, call }
    }
}
