//! Signs that several consumers fetch under one client id, as they do by default with most
//! libraries. One of them can then fetch what another has skipped, and nothing tells them apart.

use super::{Client, Group, Partition, Reads, Serial, between, records_at};
use crate::recording::value_runs::ValueRuns;
use highwater_protocol::group::GroupId;
use highwater_protocol::{Offset, PartitionId, RecordBatch};
use std::collections::BTreeMap;

/// The signs of one client id in one partition.
#[derive(Clone, Debug, Default)]
pub(super) struct Sharing {
    pub has_several_connections: bool,
    /// The connection that got the latest records.
    served: Option<Serial>,
    /// Whether a connection got another one's records again, and not to resume at a commit.
    rereads: bool,
    /// Records that were first fetched when their group had committed past them.
    late: ValueRuns,
}

impl Partition {
    /// Notes a response to a fetch from `offset`, before its records count as fetched.
    pub(super) fn note_sharing(
        &mut self,
        (client, connection): (Client, Serial),
        (offset, batches): (Offset, &[RecordBatch]),
        groups: &BTreeMap<GroupId, Group>,
    ) -> Option<()> {
        let end = batches.last()?.next_offset();
        let (mut late, mut resumes) = (ValueRuns::default(), false);
        for (id, own) in self.groups.iter().filter(|it| groups[it.0].clients.contains(&client)) {
            resumes |= offset > 0 && offset == own.committed;
            let passed = between(own.committed_from.max(offset), own.committed);
            let records = records_at(&passed.without(&own.waived), batches);
            let readers = self.readers_of(&groups[id]);
            late.add(&readers.iter().fold(records, |left, it| left.without(&it.fetched)));
        }
        let reader = self.readers.get_mut(&client)?;
        if reader.sharing.served.replace(connection) != Some(connection) && !resumes {
            let again = records_at(&between(offset, end), batches).within(&reader.fetched);
            reader.sharing.rereads |= again.len() > 0;
        }
        if reader.sharing.has_several_connections {
            reader.sharing.late.add(&late);
        }
        Some(())
    }
}

impl Reads {
    /// How many records were fetched only after their group had committed past them.
    pub(crate) fn fetched_after_commit(&self) -> u64 {
        let readers = self.partitions.values().flat_map(|own| own.readers.values());
        readers.map(|reader| reader.sharing.late.len()).sum()
    }

    /// The partitions in which a group has commits, and two consumers with one of its client ids
    /// fetched the same records.
    pub(crate) fn read_under_one_id(&self) -> Vec<PartitionId> {
        let is_doubtful = |own: &Partition| {
            let committers = own.groups.iter().filter(|(_, progress)| progress.committed > 0);
            let clients = committers.flat_map(|(id, _)| &self.groups[id].clients);
            clients.filter_map(|id| own.readers.get(id)).any(|reader| reader.sharing.rereads)
        };
        self.partitions.iter().filter(|(_, own)| is_doubtful(own)).map(|(id, _)| *id).collect()
    }
}
