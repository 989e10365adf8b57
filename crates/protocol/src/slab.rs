//! Items in numbered places, without an allocation each.

pub type Slot = u32;

/// Room for an item. It can change hands without the item being copied.
pub type Place<T> = Box<Option<T>>;

/// Items under numbers that are used again once free, so that a run allocates only while it grows.
#[derive(Clone, Debug)]
pub struct Slab<T> {
    items: Vec<Place<T>>,
    /// Places of no item; what was freed last is used first.
    free: Vec<Slot>,
}

impl<T> Default for Slab<T> {
    fn default() -> Self {
        Slab { items: Vec::new(), free: Vec::new() }
    }
}

impl<T> Slab<T> {
    #[inline(always)]
    pub fn insert(&mut self, item: T) -> Slot {
        let slot = self.free.pop().unwrap_or_else(|| self.grow());
        match &mut *self.items[slot as usize] {
            Some(_) => unreachable!("the slot is free"),
            place => *place = Some(item),
        }
        slot
    }

    #[cold]
    fn grow(&mut self) -> Slot {
        self.items.push(Box::new(None));
        self.items.len() as Slot - 1
    }

    /// Takes an item out.
    ///
    /// # Panics
    /// If there is none.
    #[inline]
    pub fn remove(&mut self, slot: Slot) -> T {
        self.free.push(slot);
        self.items[slot as usize].take().expect("the slot is in use")
    }

    /// Takes an item out together with its place, in exchange for an `empty` place.
    #[inline]
    pub fn swap_out(&mut self, slot: Slot, empty: &mut Place<T>) {
        debug_assert!(empty.is_none(), "the place is empty");
        core::mem::swap(&mut self.items[slot as usize], empty);
        self.free.push(slot);
    }

    /// An item.
    ///
    /// # Panics
    /// If there is none.
    #[inline]
    pub fn get(&self, slot: Slot) -> &T {
        Option::as_ref(&self.items[slot as usize]).expect("the slot is in use")
    }

    #[expect(clippy::len_without_is_empty, reason = "nothing asks that")]
    pub fn len(&self) -> usize {
        self.items.len() - self.free.len()
    }

    pub fn iter(&self) -> impl Iterator<Item = (Slot, &T)> {
        let items = self.items.iter().enumerate();
        items.filter_map(|(slot, item)| Some((slot as Slot, Option::as_ref(item)?)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gives_back_what_was_put_in_and_uses_slots_again() {
        let mut slab = Slab::default();
        let slots: Vec<Slot> = (0..4).map(|n| slab.insert(n * 10)).collect();
        assert_eq!(slots, [0, 1, 2, 3]);
        assert_eq!((slab.remove(1), slab.remove(2), slab.len()), (10, 20, 2));
        assert_eq!((slab.insert(50), slab.insert(60), slab.insert(70)), (2, 1, 4));
        let all: Vec<(Slot, i32)> = slab.iter().map(|(slot, item)| (slot, *item)).collect();
        assert_eq!(all, [(0, 0), (1, 60), (2, 50), (3, 30), (4, 70)]);
        assert_eq!(*slab.get(2), 50);
        let mut place = Place::default();
        slab.swap_out(2, &mut place);
        assert_eq!((*place, slab.len(), slab.insert(80)), (Some(50), 4, 2));
    }
}
