//! Old names, kept for programs written against earlier releases.

use crate::Action;
use highwater_protocol::NodeId;

#[deprecated(note = "use `Action::with_controller`")]
pub fn aimed(action: &Action, node: NodeId) -> Action {
    action.with_controller(node)
}
