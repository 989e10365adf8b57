//! The answers of a broker without an authorizer: it has no ACLs, and allows everything.

use crate::call::{Answers, Call, Later, State};
use kafka_protocol::ResponseError::SecurityDisabled;
use kafka_protocol::messages::create_acls_response::AclCreationResult;
use kafka_protocol::messages::delete_acls_response::DeleteAclsFilterResult;
use kafka_protocol::messages::{
    CreateAclsRequest, CreateAclsResponse, DeleteAclsRequest, DeleteAclsResponse,
    DescribeAclsRequest, DescribeAclsResponse,
};

// The bit of each operation (class `AclOperation`).
const READ: i32 = 1 << 3;
const WRITE: i32 = 1 << 4;
const CREATE: i32 = 1 << 5;
const DELETE: i32 = 1 << 6;
const ALTER: i32 = 1 << 7;
const DESCRIBE: i32 = 1 << 8;
const CLUSTER_ACTION: i32 = 1 << 9;
const DESCRIBE_CONFIGS: i32 = 1 << 10;
const ALTER_CONFIGS: i32 = 1 << 11;
const IDEMPOTENT_WRITE: i32 = 1 << 12;

// The operations on each kind of resource (class `AclEntry`).
const ON_ANY: i32 = DESCRIBE | DESCRIBE_CONFIGS | ALTER_CONFIGS;
pub(super) const ON_TOPIC: i32 = ON_ANY | READ | WRITE | CREATE | DELETE | ALTER;
pub(super) const ON_GROUP: i32 = ON_ANY | READ | DELETE;
pub(super) const ON_CLUSTER: i32 = ON_ANY | CREATE | ALTER | CLUSTER_ACTION | IDEMPOTENT_WRITE;

/// The authorized operations of a response, which has them only on request.
pub(super) fn authorized(operations: i32, is_wanted: bool) -> i32 {
    if is_wanted { operations } else { i32::MIN }
}

const NO_AUTHORIZER: &str = "No Authorizer is configured.";

pub(super) fn describe(
    _: &mut Call,
    _: DescribeAclsRequest,
) -> impl Later<DescribeAclsResponse> + use<> {
    |_: &mut State, _: &mut Answers| {
        DescribeAclsResponse::default()
            .with_error_code(SecurityDisabled.code())
            .with_error_message(Some("No Authorizer is configured on the broker".into()))
    }
}

pub(super) fn create(
    _: &mut Call,
    request: CreateAclsRequest,
) -> impl Later<CreateAclsResponse> + use<> {
    move |_: &mut State, _: &mut Answers| {
        let refusal = AclCreationResult::default()
            .with_error_code(SecurityDisabled.code())
            .with_error_message(Some(NO_AUTHORIZER.into()));
        CreateAclsResponse::default().with_results(vec![refusal; request.creations.len()])
    }
}

pub(super) fn delete(
    _: &mut Call,
    request: DeleteAclsRequest,
) -> impl Later<DeleteAclsResponse> + use<> {
    move |_: &mut State, _: &mut Answers| {
        let refusal = DeleteAclsFilterResult::default()
            .with_error_code(SecurityDisabled.code())
            .with_error_message(Some(NO_AUTHORIZER.into()));
        DeleteAclsResponse::default().with_filter_results(vec![refusal; request.filters.len()])
    }
}
