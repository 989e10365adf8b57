//! What batches hold beside the numbers of their values: a coordinator's records, or a timestamp.

use super::Stamp;
use crate::internal::Content;
use crate::types::{Offset, RecordBatch};
use std::ops::Range;
use std::rc::Rc;

/// Each content with the last offset of its batch, so it counts only if the batch is whole. It is
/// a list from the newest on, which copies of a log and responses to fetches share.
#[derive(Clone, Default)]
pub struct Contents(Option<Rc<Entry>>);

struct Entry {
    offset: Offset,
    held: Held,
    /// Whether this or an earlier one has a time of append. Most logs have none to look for.
    has_append_times: bool,
    earlier: Contents,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Held {
    Records(Rc<Content>),
    Stamp(Stamp),
}

/// How far back a new content looks for an equal one.
const RECENT: usize = 32;

impl Contents {
    /// Adds a content, and shares it with an equal recent one. An idle consumer commits the same
    /// offsets again and again.
    pub(crate) fn write(&mut self, offset: Offset, content: Content) {
        let recent = if matches!(content, Content::Group(..)) { RECENT } else { 0 };
        let equal = self.iter().take(recent).find(|(_, own)| ***own == content);
        let shared = equal.map_or_else(|| Rc::new(content), |(_, own)| Rc::clone(own));
        self.add(offset, Held::Records(shared));
    }

    pub(crate) fn stamp(&mut self, offset: Offset, stamp: Stamp) {
        self.add(offset, Held::Stamp(stamp));
    }

    fn add(&mut self, offset: Offset, held: Held) {
        let has_append_times = self.has_append_times()
            || matches!(held, Held::Stamp(Stamp { append_time: Some(_), .. }));
        let earlier = std::mem::take(self);
        *self = Contents(Some(Rc::new(Entry { offset, held, has_append_times, earlier })));
    }

    fn has_append_times(&self) -> bool {
        self.0.as_ref().is_some_and(|last| last.has_append_times)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// From the newest back to an offset.
    fn since(&self, offset: Offset) -> impl Iterator<Item = (Offset, &Held)> {
        let entries = std::iter::successors(self.0.as_deref(), |it| it.earlier.0.as_deref());
        entries.take_while(move |it| it.offset >= offset).map(|it| (it.offset, &it.held))
    }

    /// A coordinator's records, the newest first.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (Offset, &Rc<Content>)> {
        self.since(0).filter_map(|(offset, held)| match held {
            Held::Records(content) => Some((offset, content)),
            Held::Stamp(_) => None,
        })
    }

    /// From the newest back to an offset.
    pub(crate) fn stamps(&self, offset: Offset) -> impl Iterator<Item = (Offset, Stamp)> {
        self.since(offset).filter_map(|(offset, held)| match held {
            Held::Stamp(stamp) => Some((offset, *stamp)),
            Held::Records(_) => None,
        })
    }

    /// For each of these batches, which ascend, the time that its leader gave it (R2.48).
    pub fn append_times(&self, batches: &[RecordBatch]) -> Vec<Option<i64>> {
        let mut times = vec![None; batches.len()];
        let Some(first) = batches.first().filter(|_| self.has_append_times()) else { return times };
        for (last, stamp) in self.stamps(first.base_offset) {
            if let Ok(place) = batches.binary_search_by_key(&(last + 1), RecordBatch::next_offset) {
                times[place] = stamp.append_time;
            }
        }
        times
    }

    /// Adds what another log has at these offsets.
    pub(crate) fn copy(&mut self, other: &Contents, offsets: Range<Offset>) {
        let wanted = other.since(offsets.start).filter(|(offset, _)| *offset < offsets.end);
        for (offset, held) in wanted.collect::<Vec<_>>().into_iter().rev() {
            self.add(offset, held.clone());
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
        self.since(0).eq(other.since(0))
    }
}

impl Eq for Contents {}

impl std::fmt::Debug for Contents {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_list().entries(self.since(0)).finish()
    }
}
