//! What a check keeps for each partition.

use highwater_protocol::PartitionId;

/// An item for each partition, made when it is first asked for.
#[derive(Clone, Debug, Default)]
pub(super) struct PerPartition<T>(Vec<T>);

impl<T: Default> PerPartition<T> {
    #[inline]
    pub(super) fn of(&mut self, partition: PartitionId) -> &mut T {
        let i = usize::from(partition.0);
        if self.0.len() <= i {
            self.grow(i + 1);
        }
        &mut self.0[i]
    }

    #[cold]
    fn grow(&mut self, len: usize) {
        self.0.resize_with(len, T::default);
    }

    #[cfg(test)]
    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.0.iter_mut()
    }
}
