//! Finding a coordinator, and the membership of classic groups.

use super::transactions;
use crate::Notice;
use crate::Sighting;
use crate::call::{Answers, Call, HOST, Later, State, broker_id, code, millis, text};
use bytes::Bytes;
use highwater_protocol::group::{GroupKey, NO_GENERATION};
use highwater_protocol::internal::TopicRole;
use highwater_protocol::message::{GroupAnswer, GroupRequest, TransactionCall};
use highwater_protocol::program::{
    Handle, Join, Member, MemberCall, Newcomer, Offer, Share, Topics,
};
use highwater_protocol::{ErrorCode, NodeId, PartitionId};
use highwater_sim::journal::Request;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::find_coordinator_response::Coordinator;
use kafka_protocol::messages::join_group_response::JoinGroupResponseMember;
use kafka_protocol::messages::leave_group_response::MemberResponse;
use kafka_protocol::messages::{
    FindCoordinatorRequest, FindCoordinatorResponse, HeartbeatRequest, HeartbeatResponse,
    JoinGroupRequest, JoinGroupResponse, LeaveGroupRequest, LeaveGroupResponse, SyncGroupRequest,
    SyncGroupResponse,
};
use kafka_protocol::protocol::StrBytes;

/// A member's id, its instance id and its generation, as a request gives them.
#[derive(Clone, Copy)]
pub(super) struct Sender<'a>(pub &'a str, pub Option<&'a str>, pub i32);

/// A sender that is no member.
pub(super) const NOBODY: Sender = Sender("", None, NO_GENERATION);

impl Call<'_> {
    pub(super) fn ask_group(&mut self, group: GroupKey, sender: Sender, call: MemberCall) {
        let Sender(id, instance, generation) = sender;
        let member = self.state.member(id);
        let instance = instance.map(str::to_owned);
        self.ask(Request::Group(Box::new(GroupRequest {
            group,
            member,
            instance,
            generation,
            call,
        })));
    }
}

impl Answers {
    pub(super) fn member(&mut self) -> Result<GroupAnswer, ErrorCode> {
        let response = self.group();
        match (response.error, response.answer) {
            (ErrorCode::None, answer) => Ok(answer),
            (error, _) => Err(error),
        }
    }
}

impl State {
    pub(super) fn has_consumer_protocol(&self) -> bool {
        self.run.schedule().features.new_group_coordinator
    }

    pub(super) fn subscription(&self, member: &Member, assignor: Handle) -> Bytes {
        let handle = member.offer.as_ref().and_then(|offer| offer.subscription(assignor));
        self.names.content(handle.unwrap_or_default())
    }

    pub(super) fn assignment(&self, bytes: Option<Handle>, partitions: &[PartitionId]) -> Bytes {
        bytes.map_or_else(|| self.topics.write_assignment(partitions), |it| self.names.content(it))
    }
}

pub(super) fn find_coordinator(
    call: &mut Call,
    request: FindCoordinatorRequest,
) -> impl Later<FindCoordinatorResponse> + use<> {
    let is_batched = call.version >= 4;
    let keys = if is_batched { request.coordinator_keys } else { vec![request.key] };
    let (role, setting) = match request.key_type {
        0 => (Some(TopicRole::Offsets), "offsets.topic.replication.factor"),
        1 => (Some(TopicRole::Transactions), "transaction.state.log.replication.factor"),
        _ => (None, ""),
    };
    if let Some(role) = role.filter(|it| call.state.run.schedule().internal_topic(*it).is_none()) {
        call.notice(Notice::NoCoordinator { topic: role.name(), key: setting });
    }
    for name in keys.iter().filter(|_| role.is_some()) {
        if role == Some(TopicRole::Offsets) {
            call.ask_group(call.state.group(name), NOBODY, MemberCall::FindCoordinator);
        } else {
            let key = call.state.transaction(name, false);
            transactions::ask(call, key, None, TransactionCall::FindCoordinator);
        }
    }
    move |state: &mut State, answers: &mut Answers| {
        let coordinator = |key: StrBytes| {
            let found: Option<NodeId> = role.and_then(|role| match role {
                TopicRole::Transactions => answers.transaction().coordinator,
                TopicRole::Offsets => match answers.group().answer {
                    GroupAnswer::FindCoordinator(found) => found,
                    _ => None,
                },
            });
            let own = Coordinator::default().with_key(key).with_node_id(broker_id(found));
            match found {
                Some(id) => own.with_host(HOST).with_port(state.port(id)),
                None => own.with_port(-1).with_error_code(code(ErrorCode::CoordinatorNotAvailable)),
            }
        };
        let mut all: Vec<Coordinator> = keys.into_iter().map(coordinator).collect();
        match all.pop_if(|_| !is_batched) {
            None => FindCoordinatorResponse::default().with_coordinators(all),
            Some(one) => FindCoordinatorResponse::default()
                .with_error_code(one.error_code)
                .with_node_id(one.node_id)
                .with_host(one.host)
                .with_port(one.port),
        }
    }
}

pub(super) fn join(
    call: &mut Call,
    request: JoinGroupRequest,
) -> impl Later<JoinGroupResponse> + use<> {
    let (asked, can_skip) = (ask_to_join(call, &request), call.version >= 9);
    move |state: &mut State, answers: &mut Answers| {
        let refusal = |error: i16, id: StrBytes| {
            let own = JoinGroupResponse::default().with_protocol_name(Some(StrBytes::new()));
            own.with_error_code(error).with_member_id(id)
        };
        let (id, response) = match asked {
            Ok(id) => (id, answers.group()),
            Err(error) => return refusal(error.code(), request.member_id),
        };
        let mut group = match (response.error, response.answer) {
            (ErrorCode::None, GroupAnswer::JoinGroup(group)) => group,
            (error @ ErrorCode::MemberIdRequired, _) => return refusal(code(error), id),
            (error, _) => return refusal(code(error), request.member_id),
        };
        // A client that can't be told to skip the assignment must not learn that it leads.
        let skips = group.replaced.is_some() && !group.members.is_empty();
        if skips && !can_skip {
            (group.leader, group.members) = (group.replaced, Vec::new());
        }
        let member = |member: &Member| {
            JoinGroupResponseMember::default()
                .with_member_id(state.member_name(member.id).0)
                .with_group_instance_id(member.instance.as_deref().map(text))
                .with_metadata(state.subscription(member, group.assignor))
        };
        JoinGroupResponse::default()
            .with_generation_id(response.generation)
            .with_protocol_type(Some(state.names.text(group.protocol_type)))
            .with_protocol_name(Some(state.names.text(group.assignor)))
            .with_members(group.members.iter().map(member).collect())
            .with_leader(group.leader.map(|it| state.member_name(it).0).unwrap_or_default())
            .with_skip_assignment(skips && can_skip)
            .with_member_id(id)
    }
}

/// Returns the member's id.
fn ask_to_join(call: &mut Call, request: &JoinGroupRequest) -> Result<StrBytes, ResponseError> {
    if request.group_id.is_empty() {
        return Err(ResponseError::InvalidGroupId);
    }
    let group = call.own_group(&request.group_id).ok_or(ResponseError::GroupAuthorizationFailed)?;
    let names = &mut call.state.names;
    let protocols = request.protocols.iter();
    let protocols =
        protocols.map(|it| (names.handle(it.name.as_bytes()), names.handle(&it.metadata)));
    let protocols = protocols.collect();
    let offer = Offer { protocol_type: names.handle(request.protocol_type.as_bytes()), protocols };
    let way = if call.version >= 4 { Newcomer::AsksForId } else { Newcomer::JoinsAtOnce };
    let (mut id, instance) = (request.member_id.clone(), request.group_instance_id.as_deref());
    let newcomer = id.is_empty().then_some(way);
    if id.is_empty() {
        id = call.state.new_member_id(instance.unwrap_or(&call.client));
        call.state.add_member(group, &id, &call.client);
    }
    let first = request.protocols.first().filter(|_| offer.protocol_type == Handle::CONSUMER);
    let (names, owned) =
        first.and_then(|it| call.state.topics.read_subscription(&it.metadata)).unzip();
    let session_timeout = millis(request.session_timeout_ms);
    let rebalance_timeout =
        if call.version == 0 { session_timeout } else { millis(request.rebalance_timeout_ms) };
    let join = Join {
        offer,
        topics: names.map(Topics::Named),
        owned: owned.unwrap_or_default(),
        session_timeout,
        checks_session: true,
        rebalance_timeout,
        newcomer,
    };
    call.ask_group(group, Sender(&id, instance, NO_GENERATION), MemberCall::Join(Box::new(join)));
    Ok(id)
}

pub(super) fn sync(
    call: &mut Call,
    request: SyncGroupRequest,
) -> impl Later<SyncGroupResponse> + use<> {
    let state = &mut *call.state;
    let shares = request.assignments.iter().map(|own| {
        let bytes = Some(state.names.handle(&own.assignment));
        let partitions = state.topics.read_assignment(&own.assignment);
        (state.member(&own.member_id), Share { bytes, partitions })
    });
    let sync = MemberCall::Sync(shares.collect());
    let sender =
        Sender(&request.member_id, request.group_instance_id.as_deref(), request.generation_id);
    call.ask_group(call.state.group(&request.group_id), sender, sync);
    move |state: &mut State, answers: &mut Answers| match answers.member() {
        Ok(GroupAnswer::SyncGroup(own)) => SyncGroupResponse::default()
            .with_protocol_type(request.protocol_type)
            .with_protocol_name(request.protocol_name)
            .with_assignment(state.assignment(own.bytes, &own.partitions)),
        other => SyncGroupResponse::default().with_error_code(other.err().map_or(0, code)),
    }
}

pub(super) fn heartbeat(
    call: &mut Call,
    request: HeartbeatRequest,
) -> impl Later<HeartbeatResponse> + use<> {
    let sender =
        Sender(&request.member_id, request.group_instance_id.as_deref(), request.generation_id);
    call.ask_group(call.state.group(&request.group_id), sender, MemberCall::Heartbeat);
    |_: &mut State, answers: &mut Answers| {
        HeartbeatResponse::default().with_error_code(code(answers.group().error))
    }
}

pub(super) fn leave(
    call: &mut Call,
    request: LeaveGroupRequest,
) -> impl Later<LeaveGroupResponse> + use<> {
    let (is_batched, group) = (call.version >= 3, call.unscripted_group(&request.group_id));
    call.state.sight(Sighting::Left);
    let members: Vec<(StrBytes, Option<StrBytes>)> = match is_batched {
        true => {
            request.members.into_iter().map(|it| (it.member_id, it.group_instance_id)).collect()
        }
        false => vec![(request.member_id, None)],
    };
    if let Some(group) = group {
        for (id, instance) in &members {
            let leave = if id.is_empty() { MemberCall::Dismiss } else { MemberCall::Leave };
            call.ask_group(group, Sender(id, instance.as_deref(), NO_GENERATION), leave);
        }
    }
    move |_: &mut State, answers: &mut Answers| {
        use ErrorCode::{FencedInstanceId, UnknownMemberId};
        let mut all = LeaveGroupResponse::default();
        if group.is_none() {
            return all.with_error_code(ResponseError::GroupAuthorizationFailed.code());
        }
        for (id, instance) in members {
            match answers.group().error {
                error @ (ErrorCode::None | UnknownMemberId | FencedInstanceId) if is_batched => {
                    let own = MemberResponse::default().with_error_code(code(error));
                    all.members.push(own.with_member_id(id).with_group_instance_id(instance));
                }
                error => all.error_code = code(error),
            }
        }
        all
    }
}
