//! The room that the labels of arrows and dots have taken.

use crate::shapes::Rect;

#[derive(Clone, Debug, Default)]
pub(crate) struct Occupied {
    taken: Vec<Rect>,
}

impl Occupied {
    /// Takes the first of `candidates` that overlaps nothing taken before.
    pub(crate) fn place(&mut self, candidates: &[Rect]) -> Option<Rect> {
        let chosen = *candidates.iter().find(|rect| self.is_free(rect))?;
        self.taken.push(chosen);
        Some(chosen)
    }

    fn is_free(&self, rect: &Rect) -> bool {
        !self.taken.iter().any(|other| rect.overlaps(other))
    }

    /// Takes a place whether or not it is free.
    pub(crate) fn take(&mut self, rect: Rect) {
        self.taken.push(rect);
    }
}
