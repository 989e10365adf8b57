//! Tables of runs: a script with all values of a setting, or designs against failures.
//!
//! A [`Table`] lists one [`Job`] for each cell. A job needs nothing else, so any thread or worker
//! can take it. Its [`Cell`] is measured by the same analysis as any run, and needs no trial.
//!
//! - A design is an ordinary script, and every run of a cell is one too. So a cell is what its
//!   script shows when that is opened alone.
//! - The failures are scripts with roles, in `failures.txt`.
//! - A cell against a failure shows its worst run, and adds what only the other runs had.

mod cell;
pub mod design;
mod export;
mod failure;
mod grid;
mod headline;
mod job;
mod places;
pub mod safety;
mod table;

pub use cell::{Cell, Ran};
pub use failure::Failure;
pub use highwater_chart::grid::{Cell as Shown, Grid, Heading};
pub use highwater_scenario::link::Sweep;
pub use job::Job;
pub use table::{DESIGNS_MAX, FAILURE, Table};
