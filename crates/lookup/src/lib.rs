//! Kafka's errors and alerts: which ones a pasted text names, and what they mean. Questions in
//! words get a short answer, or questions to choose from.
//!
//! The entries are data, in `catalogue/`, whose `README.md` has their format. Their texts are not
//! in `highwater-words`, because the page loads those at its start.

mod answer;
mod candidate;
mod catalogue;
mod chinese;
mod entry;
mod exception;
mod names;
mod question;
mod scan;
mod sections;
mod unknown;
mod vocabulary;
mod words;

pub use answer::{Answer, Check, Entry, Example, Headings, Reply, ask, lookup};
pub use chinese::language;
pub use entry::{Client, Demonstration, Error, Retry, Written};
pub use exception::exception;
pub use highwater_words::Lang;

/// Every entry, in the order of the catalogue.
pub fn all() -> &'static [Error] {
    &catalogue::get().errors
}

/// The entries whose spellings occur in a stack trace, log line or alert name, the most telling
/// first: a proven loss, then a root cause before what wraps it, and a message before a bare name.
/// A text that is nothing but an entry's id or name finds that entry too. Takes time linear in the
/// text's length.
pub fn errors(text: &str) -> Vec<&'static Error> {
    scan::scan(text).into_iter().map(|found| found.error).collect()
}
