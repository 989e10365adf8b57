//! Data that a broker keeps for each partition that it hosts.

use crate::types::PartitionId;
use core::hint::cold_path;
use std::rc::Rc;

/// An item for each hosted partition, by ascending id. Copies share every item until one of them
/// changes it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ByPartition<T> {
    items: Vec<(PartitionId, Rc<T>)>,
    /// For each id up to the highest hosted one, its place in `items` or [`NOWHERE`].
    places: Vec<u16>,
}

const NOWHERE: u16 = u16::MAX;

impl<T> Default for ByPartition<T> {
    fn default() -> Self {
        ByPartition { items: Vec::new(), places: Vec::new() }
    }
}

impl<T: Clone> ByPartition<T> {
    #[inline]
    pub(crate) fn get(&self, id: PartitionId) -> Option<&T> {
        Some(&self.items.get(self.place(id)?)?.1)
    }

    #[inline]
    pub(crate) fn get_mut(&mut self, id: PartitionId) -> Option<&mut T> {
        let at = self.place(id)?;
        let item = &mut self.items.get_mut(at)?.1;
        if Rc::get_mut(item).is_none() {
            cold_path();
            Rc::make_mut(item);
        }
        Rc::get_mut(item)
    }

    pub(crate) fn insert(&mut self, id: PartitionId, item: T) {
        self.remove(id);
        let at = self.items.partition_point(|(own, _)| *own < id);
        self.items.insert(at, (id, Rc::new(item)));
        self.renumber(at);
    }

    pub(crate) fn remove(&mut self, id: PartitionId) -> Option<T> {
        let at = self.place(id).filter(|at| *at < self.items.len())?;
        let (_, item) = self.items.remove(at);
        self.places[usize::from(id.0)] = NOWHERE;
        self.renumber(at);
        Some(Rc::unwrap_or_clone(item))
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &T> {
        self.items.iter().map(|(_, item)| &**item)
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = (PartitionId, &T)> {
        self.items.iter().map(|(id, item)| (*id, &**item))
    }

    /// All items. Change one with [`Rc::make_mut`].
    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Rc<T>> {
        self.entries_mut().map(|(_, item)| item)
    }

    pub(crate) fn entries_mut(&mut self) -> impl Iterator<Item = (PartitionId, &mut Rc<T>)> {
        self.items.iter_mut().map(|(id, item)| (*id, item))
    }

    /// Replaces each item by the result of `change`.
    pub(crate) fn map<U>(self, mut change: impl FnMut(PartitionId, T) -> U) -> ByPartition<U> {
        let items = self.items.into_iter();
        let items = items.map(|(id, item)| (id, Rc::new(change(id, Rc::unwrap_or_clone(item)))));
        ByPartition { items: items.collect(), places: self.places }
    }

    /// The index of a partition's item. It is out of range if the partition isn't hosted.
    #[inline]
    fn place(&self, id: PartitionId) -> Option<usize> {
        self.places.get(usize::from(id.0)).copied().map(usize::from)
    }

    /// Notes the places of the items from this one on.
    fn renumber(&mut self, from: usize) {
        let ids = self.items.last().map_or(0, |(id, _)| usize::from(id.0) + 1);
        self.places.resize(ids, NOWHERE);
        for (at, (id, _)) in self.items.iter().enumerate().skip(from) {
            self.places[usize::from(id.0)] = at as u16;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::SplitMix64;
    use std::collections::BTreeMap;

    #[test]
    fn behaves_like_an_ordered_map() {
        let (mut hosted, mut plain) = (ByPartition::default(), BTreeMap::new());
        let mut random = SplitMix64::new(1);
        for item in 0..1_000 {
            let id = PartitionId(random.below(6) as u16);
            if random.below(2) == 0 {
                hosted.insert(id, item);
                plain.insert(id, item);
            } else {
                assert_eq!(hosted.remove(id), plain.remove(&id));
            }
            assert!(hosted.entries().eq(plain.iter().map(|(id, item)| (*id, item))));
            assert!((0..7).map(PartitionId).all(|id| hosted.get(id) == plain.get(&id)));
        }
    }
}
