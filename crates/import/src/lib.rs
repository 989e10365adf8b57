//! Reads what people already have, such as a Compose file or a listing of topics, as one [`Setup`].
//!
//! A setup is plain data in which every value has its [`Origin`]. [`script()`] writes it in the
//! script language, and [`drill`] says what single failures do to it. Nothing here does IO or runs
//! a simulation. `docs/import.md` is the manual.
//!
//! # Decisions
//!
//! - Every imported value has its origin. A drill counts replicas and simulates nothing. It gives
//!   no answer that rests on a guess.
//! - Readers refuse or quote, and add no inference. A misread setup is fixed by refusing, with the
//!   command that renders the files (`survey/render.rs`).
//! - Readers record which tool deploys each node and topic. A patch is compared with the list in
//!   `deployment.rs`, by its effect on every setup. A change that isn't listed is a step, and so is
//!   one that `drill/weakening.rs` finds weaker.
//! - Files that name more voters or ZooKeeper servers than they run are a part of a cluster
//!   (`complete/part.rs`). It keeps only the findings that the rest can't undo.

mod allowed;
mod complete;
mod deployment;
pub mod drill;
mod formats;
mod note;
mod paths;
mod reader;
mod release;
mod script;
mod setup;
mod spelling;
pub mod survey;
mod syntax;

pub use note::{Note, Problem};
pub use script::{Failure, Script, script};
pub use setup::*;
pub use syntax::clean;

use highwater_scenario::ast::Content;
use highwater_scenario::generation::Generation;

/// The fewest voters of which one may fail.
const ENOUGH: usize = 3;

/// The largest file that is read, in bytes.
pub const FILE_MAX: usize = 100_000_000;

#[derive(Clone, Copy, Debug)]
pub struct Input<'a> {
    /// Its path, or any other name for messages.
    pub name: &'a str,
    pub text: &'a str,
}

/// Combines files into one setup. Where two set the same value, the later one counts. `kafka`
/// replaces the version that the files name.
///
/// Never fails: what can't be read is in [`Setup::notes`], and what is missing is assumed.
pub fn read(inputs: &[Input], kafka: Option<Generation>) -> Setup {
    let mut reader = reader::Reader::default();
    reader.shared = syntax::variables::Shared::of(inputs);
    formats::read(inputs, &mut reader);
    complete::complete(reader, kafka)
}

/// Whether a text is meant as a script, perhaps one with errors: at least a third of its first
/// lines are statements.
pub fn is_script(text: &str) -> bool {
    if text.len() > highwater_scenario::text::FILE_MAX {
        return false;
    }
    let end = text.split_inclusive('\n').take(200).map(str::len).sum();
    let (script, _) = highwater_scenario::parse(&text[..end]);
    let count = |is: fn(&Content) -> bool| script.lines.iter().filter(|l| is(&l.content)).count();
    let statements = count(|content| matches!(content, Content::Statement(_)));
    statements > 0 && 2 * statements >= count(|content| matches!(content, Content::Broken(_)))
}
