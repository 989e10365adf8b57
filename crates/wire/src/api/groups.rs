//! Finding a coordinator, and the membership of classic groups.

use super::transactions;
use crate::Notice;
use crate::call::{Answers, Call, HOST, Later, State, broker_id, code, millis, text};
use highwater_protocol::group::{GroupKey, MemberId, NO_GENERATION};
use highwater_protocol::internal::TopicRole;
use highwater_protocol::message::{GroupAnswer, GroupCall, GroupRequest, TransactionCall};
use highwater_protocol::program::{
    GroupDescription, Handle, Join, MemberAnswer, MemberCall, Newcomer, Offer, Query, QueryAnswer,
};
use highwater_protocol::{ErrorCode, NodeId};
use highwater_sim::journal::Request;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::describe_groups_response::{DescribedGroup, DescribedGroupMember};
use kafka_protocol::messages::find_coordinator_response::Coordinator;
use kafka_protocol::messages::join_group_response::JoinGroupResponseMember;
use kafka_protocol::messages::leave_group_response::MemberResponse;
use kafka_protocol::messages::list_groups_response::ListedGroup;
use kafka_protocol::messages::{
    DescribeGroupsRequest, DescribeGroupsResponse, FindCoordinatorRequest, FindCoordinatorResponse,
    GroupId, HeartbeatRequest, HeartbeatResponse, JoinGroupRequest, JoinGroupResponse,
    LeaveGroupRequest, LeaveGroupResponse, ListGroupsRequest, ListGroupsResponse, SyncGroupRequest,
    SyncGroupResponse,
};
use kafka_protocol::protocol::StrBytes;

/// The id and the generation of a sender that is no member.
pub(super) const NOBODY: (&str, i32) = ("", NO_GENERATION);

impl Call<'_> {
    pub(super) fn ask_group(&mut self, group: GroupKey, sender: (&str, i32), call: GroupCall) {
        let (member, generation) = (self.state.member(sender.0), sender.1);
        self.ask(Request::Group(Box::new(GroupRequest { group, member, generation, call })));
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
            call.ask_group(call.state.group(name), NOBODY, GroupCall::FindCoordinator);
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
    let asked = ask_to_join(call, &request);
    move |state: &mut State, answers: &mut Answers| {
        let refusal = |error: i16, id: StrBytes| {
            let own = JoinGroupResponse::default().with_protocol_name(Some(StrBytes::new()));
            own.with_error_code(error).with_member_id(id)
        };
        let (id, response) = match asked {
            Ok(id) => (id, answers.group()),
            Err(error) => return refusal(error.code(), request.member_id),
        };
        let group = match (response.error, response.answer) {
            (ErrorCode::None, GroupAnswer::Program(MemberAnswer::Joined(group))) => group,
            (error @ ErrorCode::MemberIdRequired, _) => return refusal(code(error), id),
            (error, _) => return refusal(code(error), request.member_id),
        };
        let leader = state.member_name(group.members[0].0).0;
        let member = |&(member, subscription, _): &(MemberId, Handle, Handle)| {
            let own =
                JoinGroupResponseMember::default().with_member_id(state.member_name(member).0);
            own.with_metadata(state.names.content(subscription))
        };
        JoinGroupResponse::default()
            .with_generation_id(response.generation)
            .with_protocol_type(Some(state.names.text(group.protocol_type)))
            .with_protocol_name(Some(state.names.text(group.assignor)))
            .with_members(group.members.iter().filter(|_| leader == id).map(member).collect())
            .with_leader(leader)
            .with_member_id(id)
    }
}

/// Returns the member's id.
fn ask_to_join(call: &mut Call, request: &JoinGroupRequest) -> Result<StrBytes, ResponseError> {
    if request.group_id.is_empty() {
        return Err(ResponseError::InvalidGroupId);
    }
    if request.group_instance_id.is_some() {
        call.notice(Notice::StaticMember);
        return Err(ResponseError::UnsupportedVersion);
    }
    let group = call.own_group(&request.group_id).ok_or(ResponseError::GroupAuthorizationFailed)?;
    let names = &mut call.state.names;
    let protocols = request.protocols.iter();
    let protocols =
        protocols.map(|it| (names.handle(it.name.as_bytes()), names.handle(&it.metadata)));
    let protocols = protocols.collect();
    let offer = Offer { protocol_type: names.handle(request.protocol_type.as_bytes()), protocols };
    let way = if call.version >= 4 { Newcomer::AsksForId } else { Newcomer::JoinsAtOnce };
    let (id, newcomer) = match request.member_id.is_empty() {
        true => (call.state.new_member(&call.client), Some(way)),
        false => (request.member_id.clone(), None),
    };
    let session_timeout = millis(request.session_timeout_ms);
    let rebalance_timeout =
        if call.version == 0 { session_timeout } else { millis(request.rebalance_timeout_ms) };
    let join = MemberCall::Join(Join { offer, session_timeout, rebalance_timeout, newcomer });
    call.ask_group(group, (&id, NO_GENERATION), GroupCall::Program(join));
    Ok(id)
}

pub(super) fn sync(
    call: &mut Call,
    request: SyncGroupRequest,
) -> impl Later<SyncGroupResponse> + use<> {
    let state = &mut *call.state;
    let all = request.assignments.iter();
    let all = all.map(|it| (state.member(&it.member_id), state.names.handle(&it.assignment)));
    let sync = GroupCall::Program(MemberCall::Sync(all.collect()));
    let sender = (request.member_id.as_str(), request.generation_id);
    call.ask_group(call.state.group(&request.group_id), sender, sync);
    move |state: &mut State, answers: &mut Answers| {
        let response = answers.group();
        match (response.error, response.answer) {
            (ErrorCode::None, GroupAnswer::Program(MemberAnswer::Synced(own))) => {
                SyncGroupResponse::default()
                    .with_protocol_type(request.protocol_type)
                    .with_protocol_name(request.protocol_name)
                    .with_assignment(state.names.content(own))
            }
            (error, _) => SyncGroupResponse::default().with_error_code(code(error)),
        }
    }
}

pub(super) fn heartbeat(
    call: &mut Call,
    request: HeartbeatRequest,
) -> impl Later<HeartbeatResponse> + use<> {
    let sender = (request.member_id.as_str(), request.generation_id);
    call.ask_group(call.state.group(&request.group_id), sender, GroupCall::Heartbeat);
    |_: &mut State, answers: &mut Answers| {
        HeartbeatResponse::default().with_error_code(code(answers.group().error))
    }
}

pub(super) fn leave(
    call: &mut Call,
    request: LeaveGroupRequest,
) -> impl Later<LeaveGroupResponse> + use<> {
    let (is_batched, group) = (call.version >= 3, call.state.group(&request.group_id));
    let ids: Vec<StrBytes> = match is_batched {
        true => request.members.into_iter().map(|member| member.member_id).collect(),
        false => vec![request.member_id],
    };
    ids.iter().for_each(|id| call.ask_group(group, (id, NO_GENERATION), GroupCall::LeaveGroup));
    move |_: &mut State, answers: &mut Answers| {
        let mut all = LeaveGroupResponse::default();
        for id in ids {
            match answers.group().error {
                error @ (ErrorCode::None | ErrorCode::UnknownMemberId) if is_batched => {
                    let own = MemberResponse::default().with_member_id(id);
                    all.members.push(own.with_group_instance_id(None).with_error_code(code(error)));
                }
                error => all.error_code = code(error),
            }
        }
        all
    }
}

pub(super) fn describe(
    call: &mut Call,
    request: DescribeGroupsRequest,
) -> impl Later<DescribeGroupsResponse> + use<> {
    let (version, mut names) = (call.version, request.groups);
    names.sort();
    names.dedup();
    for name in &names {
        call.ask_group(call.state.group(name), NOBODY, GroupCall::Program(MemberCall::Describe));
    }
    move |state: &mut State, answers: &mut Answers| {
        let member = |&(member, subscription, assignment): &(MemberId, Handle, Handle)| {
            let (id, client) = state.member_name(member);
            DescribedGroupMember::default()
                .with_member_id(id)
                .with_client_id(client)
                .with_client_host(format!("/{HOST}").into())
                .with_member_metadata(state.names.content(subscription))
                .with_member_assignment(state.names.content(assignment))
        };
        let group = |name: GroupId| {
            let (own, response) = (DescribedGroup::default().with_group_id(name), answers.group());
            let group = match (response.error, response.answer) {
                (ErrorCode::None, GroupAnswer::Program(MemberAnswer::Described(group))) => group,
                (error, _) => return own.with_error_code(code(error)),
            };
            let is_missing = group.state.is_none() && version >= 6;
            own.with_error_code(if is_missing { code(ErrorCode::GroupIdNotFound) } else { 0 })
                .with_group_state(group.state.unwrap_or("Dead").into())
                .with_protocol_type(state.names.text(group.protocol_type))
                .with_protocol_data(state.names.text(group.assignor))
                .with_members(group.members.iter().map(member).collect())
        };
        DescribeGroupsResponse::default().with_groups(names.into_iter().map(group).collect())
    }
}

pub(super) fn list(
    call: &mut Call,
    request: ListGroupsRequest,
) -> impl Later<ListGroupsResponse> + use<> {
    call.query(Query::Groups);
    move |state: &mut State, answers: &mut Answers| {
        let QueryAnswer::Groups(groups) = answers.query() else { unreachable!("it was asked for") };
        let passes = |filter: &[StrBytes], word: &str| {
            filter.is_empty() || filter.iter().any(|it| it.eq_ignore_ascii_case(word))
        };
        let listed = |group: &GroupDescription| {
            let word = group.state.filter(|word| passes(&request.states_filter, word))?;
            let own = ListedGroup::default()
                .with_group_id(GroupId(text(state.run.schedule().group_name(group.id))))
                .with_protocol_type(state.names.text(group.protocol_type))
                .with_group_state(word.into());
            passes(&request.types_filter, "classic").then(|| own.with_group_type("classic".into()))
        };
        match groups {
            Ok(all) => {
                ListGroupsResponse::default().with_groups(all.iter().filter_map(listed).collect())
            }
            Err(error) => ListGroupsResponse::default().with_error_code(code(error)),
        }
    }
}
