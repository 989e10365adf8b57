//! The crate's integration tests, as one program: each further one would be linked on its own.

mod build;
mod texts;

#[path = "../build/tables.rs"]
#[allow(dead_code)] // the tests don't read the names of variables
mod tables;
#[path = "../build/template.rs"]
#[allow(dead_code)]
mod template;
