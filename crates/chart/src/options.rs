//! What to draw, and how wide.

use crate::topics::ordinary;
use highwater_protocol::{PartitionId, Time};
use highwater_series::GraphKind;
use highwater_sim::History;
use highwater_words::Lang;

/// One panel of a picture, from top to bottom in the order of this list, but `Groups` is above
/// `Offsets`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum PanelKind {
    Actions,
    /// The health of all partitions, if there are several and the picture has an account.
    Overview,
    /// Which of several controllers is active.
    Controllers,
    Leaders,
    LeaderCount,
    /// What each replica of the partition is: a row a broker.
    Replicas,
    /// Number of in-sync replicas against `min.insync.replicas`.
    Isr,
    /// Committed records, log ends and consumer positions.
    Offsets,
    /// The members and coordinators of the groups that read the partition, and transactions.
    Groups,
    /// A further chart. It is drawn if [`Extras::graphs`](crate::Extras::graphs) has it.
    Graph(GraphKind),
    /// Several schemes side by side: a row each. Only in [`Chart::comparing`](crate::Chart).
    Schemes,
    /// Messages between nodes: a row a node. Only in [`SpaceTime`](crate::SpaceTime).
    Messages,
}

impl PanelKind {
    pub fn graph(&self) -> Option<GraphKind> {
        if let PanelKind::Graph(kind) = self { Some(*kind) } else { None }
    }

    /// The panels that a picture of `history` has by default. With a height, those that are not
    /// about the partition's replicas and offsets are left out if there is no room for them.
    pub fn suited(history: &History) -> Vec<PanelKind> {
        use PanelKind::*;
        let mut kinds = vec![Actions, Replicas, Isr, Offsets];
        kinds.extend(ordinary(history).nth(1).map(|_| Overview));
        kinds.push(Controllers);
        let has_clients = !history.groups.is_empty() || !history.transactions.is_empty();
        kinds.extend(has_clients.then_some(Groups));
        kinds
    }
}

/// What to draw, and how wide. The height follows from the content.
#[derive(Clone, PartialEq, Debug)]
pub struct Options {
    /// Width in CSS pixels, held between [`Options::WIDTH_MIN`] and [`Options::WIDTH_MAX`].
    pub width: u32,
    /// Height in CSS pixels. The picture is higher only if replicas, ISR and offsets don't fit.
    pub height_wanted: Option<u32>,
    /// Which partition's replicas and offsets to show; the first if there is no such partition.
    /// [`first_partition`](crate::first_partition) suits a caller that has no other wish.
    pub partition: PartitionId,
    /// First and last instant shown; the whole run if `None`.
    pub window: Option<(Time, Time)>,
    /// Which panels; [`PanelKind::suited`] if empty. Their order here has no effect.
    pub panels: Vec<PanelKind>,
    pub language: Lang,
    /// Id of the SVG and prefix of the ids in it: a letter, then letters, digits or hyphens;
    /// another one for each picture of a page. Rules of style reach no further than this id. If
    /// empty, it is made from what the picture shows.
    pub id: String,
}

impl Options {
    pub const WIDTH_MIN: u32 = 260;
    pub const WIDTH_MAX: u32 = 2400;
}

impl Default for Options {
    fn default() -> Self {
        Options {
            width: 960,
            height_wanted: None,
            partition: PartitionId(0),
            window: None,
            panels: Vec::new(),
            language: Lang::En,
            id: String::new(),
        }
    }
}
