//! Combined nodes: brokers that are controllers too.

use super::Lowering;
use super::limits::CONTROLLERS_MAX;
use crate::ast::{Ids, Setting, Statement};
use crate::span::Span;
use highwater_protocol::{NodeId, order};
use highwater_sim::schedule::CombinedNode;

pub(super) const ROLES: &str = "process.roles";

/// Where the search for free addresses begins.
const FIRST_ADDRESS: u16 = 101;

/// What a line says with `process.roles`.
pub(super) struct Roles<'a> {
    /// `None` for all brokers.
    ids: Option<&'a Ids>,
    /// Whether they are controllers too.
    pub is_both: bool,
    pub span: Span,
}

pub(super) fn roles_in(statement: &Statement) -> Option<Roles<'_>> {
    let (ids, settings) = match statement {
        Statement::Cluster(settings) => (None, settings),
        Statement::Brokers { ids, settings } => (Some(&ids.value), settings),
        _ => return None,
    };
    let setting = Setting::find(settings, ROLES)?;
    let roles = setting.value.value.to_string();
    let is_both = roles.contains("broker") && roles.contains("controller");
    Some(Roles { ids, is_both, span: setting.key.span })
}

impl Lowering<'_> {
    /// Finds the combined nodes. A line of controllers lists every voter, so a broker that it
    /// leaves out is none, and `process.roles` is then reported as not simulated.
    pub(super) fn combine(&mut self, brokers: &[u16]) {
        let listed = |(_, statement): &(u32, &'_ Statement)| match statement {
            Statement::Controller { ids: Some(ids), .. } => Some(ids.value.clone()),
            _ => None,
        };
        let listed: Vec<Ids> = self.statements.iter().filter_map(listed).collect();
        let is_listed = |id: &u16| listed.iter().any(|ids| ids.contains(*id));
        // A line of brokers overrides the cluster's, wherever it stands.
        let mut said: Vec<_> = self.statements.iter().filter_map(|(_, it)| roles_in(it)).collect();
        order::sort_by_key(&mut said, |roles| roles.ids.is_some());
        let is_combined = |id: &u16| {
            let own = said.iter().rfind(|roles| roles.ids.is_none_or(|ids| ids.contains(*id)));
            own.is_some_and(|roles| roles.is_both)
        };
        let combined: Vec<u16> = brokers.iter().copied().filter(is_combined).collect();
        let are_voters = listed.is_empty() || combined.iter().all(is_listed);
        if self.features.kraft && are_voters && combined.len() <= CONTROLLERS_MAX {
            let is_free = |id: &u16| !brokers.contains(id) && !is_listed(id);
            let node =
                |(id, address)| CombinedNode { broker: NodeId(id), controller: NodeId(address) };
            let addresses = (FIRST_ADDRESS..u16::MAX).filter(is_free);
            self.environment.combined = combined.into_iter().zip(addresses).map(node).collect();
        }
    }

    /// Whether a setting says what the combined nodes have settled.
    pub(super) fn is_about_roles(&self, key: &str) -> bool {
        let is_it = [ROLES, "controller.quorum.voters", "controller.quorum.bootstrap.servers"];
        is_it.contains(&key) && !self.environment.combined.is_empty()
    }

    /// The address of the controller with this `node.id`.
    pub(super) fn controller_address(&self, id: NodeId) -> NodeId {
        let combined = self.environment.combined.iter().find(|node| node.broker == id);
        combined.map_or(id, |node| node.controller)
    }

    pub(super) fn node_id(&self, address: NodeId) -> NodeId {
        CombinedNode::node_id(&self.environment.combined, address)
    }
}
