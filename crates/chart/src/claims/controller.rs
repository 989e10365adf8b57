//! What is claimed of the controller, of several with their majority, or of ZooKeeper.

use super::{Phrasing, Statement, listed_ids};
use highwater_protocol::{LeaderEpoch, NodeId};
use highwater_words::Wordings;

#[derive(Clone, PartialEq, Debug)]
pub enum OfController {
    /// It works, and has nothing to report.
    Elects,
    HasElected(NodeId),
    NoElections,
    /// With ZooKeeper: the broker that is the controller.
    InBroker(NodeId),
    /// By its address; `None` where one node models the quorum.
    Active(Option<NodeId>),
    NoneActive,
    /// The same in a lane.
    NoneActiveFor,
    Running {
        up: usize,
        all: usize,
    },
    MissesHeartbeats(Vec<NodeId>),
    Registered {
        isr: Vec<NodeId>,
        epoch: LeaderEpoch,
    },
}

impl From<OfController> for Statement {
    fn from(value: OfController) -> Statement {
        Statement::Controller(value)
    }
}

impl OfController {
    pub(super) fn wordings(&self, with: &Phrasing) -> Wordings {
        let Phrasing { flow, chart, names, .. } = with;
        match *self {
            Self::Elects => flow.elects.into(),
            Self::HasElected(id) => flow.has_elected(&id.to_string()).into(),
            Self::NoElections => flow.no_elections_wordings(),
            Self::InBroker(id) => flow.controller_in_wordings(&id.to_string()),
            Self::Active(Some(address)) => {
                let id = names.schedule.node_id(address).to_string();
                vec![chart.is_active(&id), id].into()
            }
            Self::Active(None) => chart.is_active("").trim().into(),
            Self::NoneActive => flow.no_active.into(),
            Self::NoneActiveFor => chart.no_controller_wordings(),
            Self::Running { up, all } if 2 * up > all => {
                flow.majority_wordings(&up.to_string(), &all.to_string())
            }
            Self::Running { up, all } => {
                flow.no_majority_wordings(&up.to_string(), &all.to_string())
            }
            Self::MissesHeartbeats(ref ids) => flow.no_heartbeat_wordings(&with.brokers(ids)),
            Self::Registered { ref isr, epoch } => {
                flow.registered_wordings(&listed_ids(isr, ","), &epoch.to_string())
            }
        }
    }
}
