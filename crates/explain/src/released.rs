//! The types that earlier releases offered, built from the diagnosis on request. Nothing else in
//! this crate decides by them, so a new harm leaves their meaning as it was.

mod advice;
mod headlines;

pub use advice::HarmKind;
