//! What the batches of coordinators hold. Other batches have only numbers as values.

use crate::internal::Content;
use crate::types::Offset;
use std::ops::Range;
use std::rc::Rc;

/// Each content with the last offset of its batch, so it counts only if the batch is whole. It is
/// a list from the newest on, which copies of a log and responses to fetches share.
#[derive(Clone, Default)]
pub struct Contents(Option<Rc<Entry>>);

struct Entry {
    offset: Offset,
    content: Rc<Content>,
    earlier: Contents,
}

/// How far back a new content looks for an equal one.
const RECENT: usize = 32;

impl Contents {
    /// Adds a content, and shares it with an equal recent one. An idle consumer commits the same
    /// offsets again and again.
    pub(crate) fn write(&mut self, offset: Offset, content: Content) {
        let recent = if matches!(content, Content::Group(..)) { RECENT } else { 0 };
        let equal = self.iter().take(recent).find(|(_, own)| ***own == content);
        self.push(offset, equal.map_or_else(|| Rc::new(content), |(_, own)| Rc::clone(own)));
    }

    fn push(&mut self, offset: Offset, content: Rc<Content>) {
        let earlier = std::mem::take(self);
        *self = Contents(Some(Rc::new(Entry { offset, content, earlier })));
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// The newest first.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (Offset, &Rc<Content>)> {
        let entries = std::iter::successors(self.0.as_deref(), |it| it.earlier.0.as_deref());
        entries.map(|it| (it.offset, &it.content))
    }

    /// Adds what another log has at these offsets.
    pub(crate) fn copy(&mut self, other: &Contents, offsets: Range<Offset>) {
        let later = other.iter().take_while(|(offset, _)| *offset >= offsets.start);
        let wanted: Vec<_> = later.filter(|(offset, _)| *offset < offsets.end).collect();
        for (offset, content) in wanted.into_iter().rev() {
            self.push(offset, Rc::clone(content));
        }
    }

    pub(crate) fn truncate(&mut self, to: Offset) {
        while let Some(last) = self.0.as_ref().filter(|last| last.offset >= to) {
            *self = last.earlier.clone();
        }
    }
}

/// Without a loop, a long list would overflow the stack.
impl Drop for Entry {
    fn drop(&mut self) {
        let mut next = self.earlier.0.take();
        while let Some(mut entry) = next.and_then(Rc::into_inner) {
            next = entry.earlier.0.take();
        }
    }
}

impl PartialEq for Contents {
    fn eq(&self, other: &Contents) -> bool {
        self.iter().eq(other.iter())
    }
}

impl Eq for Contents {}

impl std::fmt::Debug for Contents {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}
