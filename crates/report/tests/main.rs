//! The crate's integration tests, as one program: each further one would be linked on its own.

mod cases;
mod history;
mod presets;
mod unfinished;
