//! Looking back at a run: any instant, fact or message, by a short replay from a snapshot.

pub(crate) mod mail;
pub mod probe;
pub(crate) mod slice;
pub(crate) mod snapshots;
pub(crate) mod travel;
