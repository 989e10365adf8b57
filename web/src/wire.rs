//! What the page and its engine say to each other. The engine runs in a worker, or in the page if
//! that can't have one; either way they exchange bytes.

use crate::msg::{Effect, Msg};
use crate::view::{Query, View};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// From the page to the engine.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Request {
    Msg(Msg),
    /// The texts of a language, as a file.
    Texts(crate::i18n::Lang, String),
    /// Answer this query under this number, and again whenever the answer has changed.
    Watch(u32, Query),
    Unwatch(u32),
}

/// From the engine to the page.
#[derive(PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Response {
    /// The number of messages that the engine has handled.
    pub handled: u32,
    /// Answers, by the numbers of their queries.
    pub views: Vec<(u32, View)>,
    /// To be carried out after the views are drawn.
    pub effects: Vec<Effect>,
}

/// # Panics
/// Never: every value that the two exchange can be written.
pub fn encode(value: &impl Serialize) -> Vec<u8> {
    postcard::to_allocvec(value).expect("plain data")
}

/// Reads what [`encode`] wrote.
///
/// # Panics
/// If the other side was built from another version of the code.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> T {
    postcard::from_bytes(bytes).expect("the page and its engine are of the same version")
}
