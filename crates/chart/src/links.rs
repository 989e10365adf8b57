//! Which end of some cut links is the one that is cut off.

use highwater_protocol::NodeId;

/// Whether a leader is cut off from all its followers, and the fault is on its side: they still
/// reach each other, or the leader alone has lost the controller too.
pub(crate) fn is_isolated(
    (leader, replicas): (NodeId, &[NodeId]),
    controller: NodeId,
    is_cut: &dyn Fn(NodeId, NodeId) -> bool,
) -> bool {
    let followers = || replicas.iter().copied().filter(|id| *id != leader);
    let are_connected = || followers().any(|a| followers().any(|b| a != b && !is_cut(a, b)));
    let is_alone = || is_cut(leader, controller) && followers().any(|id| !is_cut(id, controller));
    followers().all(|id| is_cut(id, leader)) && (are_connected() || is_alone())
}
