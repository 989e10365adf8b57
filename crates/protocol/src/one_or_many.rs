//! A list that mostly has one element.

use core::hint::cold_path;
use core::ops::{Deref, DerefMut};

/// A list kept in place while it has at most one element. Most requests are about one partition,
/// and a run makes millions of them: a heap allocation for each would cost a fifth of its time.
#[derive(Clone, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum OneOrMany<T> {
    One(T),
    /// Also the empty list, which allocates nothing.
    Many(Vec<T>),
}

impl<T> Default for OneOrMany<T> {
    fn default() -> Self {
        OneOrMany::Many(Vec::new())
    }
}

impl<T> OneOrMany<T> {
    /// Passes on no reference, so that the compiler can write list and element in place.
    pub(crate) fn push(&mut self, element: T) {
        *self = match core::mem::take(self) {
            OneOrMany::Many(none) if none.capacity() == 0 => OneOrMany::One(element),
            OneOrMany::One(first) => {
                cold_path();
                OneOrMany::Many(vec![first, element])
            }
            OneOrMany::Many(mut elements) => {
                cold_path();
                elements.push(element);
                OneOrMany::Many(elements)
            }
        };
    }

    pub(crate) fn clear(&mut self) {
        *self = OneOrMany::default();
    }
}

impl<T> Deref for OneOrMany<T> {
    type Target = [T];
    fn deref(&self) -> &[T] {
        match self {
            OneOrMany::One(element) => core::slice::from_ref(element),
            OneOrMany::Many(elements) => {
                cold_path();
                elements
            }
        }
    }
}

impl<T> DerefMut for OneOrMany<T> {
    fn deref_mut(&mut self) -> &mut [T] {
        match self {
            OneOrMany::One(element) => core::slice::from_mut(element),
            OneOrMany::Many(elements) => {
                cold_path();
                elements
            }
        }
    }
}

impl<T: PartialEq> PartialEq for OneOrMany<T> {
    fn eq(&self, other: &Self) -> bool {
        **self == **other
    }
}

impl<T: Eq> Eq for OneOrMany<T> {}

impl<T> From<Vec<T>> for OneOrMany<T> {
    fn from(mut elements: Vec<T>) -> OneOrMany<T> {
        match elements.len() {
            1 => OneOrMany::One(elements.remove(0)),
            _ => OneOrMany::Many(elements),
        }
    }
}

impl<T> FromIterator<T> for OneOrMany<T> {
    fn from_iter<I: IntoIterator<Item = T>>(elements: I) -> OneOrMany<T> {
        let elements = elements.into_iter();
        if elements.size_hint().0 > 1 {
            return OneOrMany::Many(elements.collect());
        }
        let mut one_or_many = OneOrMany::default();
        elements.for_each(|element| one_or_many.push(element));
        one_or_many
    }
}

impl<'a, T> IntoIterator for &'a OneOrMany<T> {
    type Item = &'a T;
    type IntoIter = core::slice::Iter<'a, T>;
    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn grows_from_none_to_many_and_compares_by_content() {
        let mut one_or_many = OneOrMany::default();
        assert!(one_or_many.is_empty());
        for n in 0..3 {
            one_or_many.push(n);
            assert_eq!(*one_or_many, (0..=n).collect::<Vec<_>>());
        }
        assert_eq!(OneOrMany::from(vec![7]), [7].into_iter().collect());
        assert!(OneOrMany::<u8>::from(Vec::new()).is_empty());
    }
}
