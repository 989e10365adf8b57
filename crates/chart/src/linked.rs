//! What the link of a picture opens.

use crate::picture::ClusterPicture;
use highwater_protocol::{PartitionId, Time};
use highwater_scenario::{Names, link};
use highwater_sim::Run;

/// The view of an instant and a partition, alone or marked in the whole cluster.
pub fn linked(
    run: &Run,
    time: Option<Time>,
    of: Option<PartitionId>,
    is_whole: bool,
) -> link::View {
    let own = of.filter(|_| ClusterPicture::has_several(run));
    let selection = own.and_then(|partition| {
        let own = run.history().partition(partition)?;
        let name = Names::new(run.schedule()).partition(own);
        let topic = name.rsplit_once('/')?.0.to_owned();
        Some(link::Selection { topic, partition: own.index, broker: None })
    });
    let charts = Vec::from_iter((is_whole && selection.is_some()).then(|| "cluster".to_owned()));
    link::View { time, selection, charts, ..link::View::default() }
}
