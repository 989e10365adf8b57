//! The cluster as a client meets it, without sockets: frames in, frames out. Every test ends with a
//! replay of its journal. `e2e/clients` has other people's clients.

mod batches;
mod bench;
mod frames;
mod fuzz;
mod groups;
mod heartbeats;
mod kafka;
mod memory;
mod operations;
mod readers;
mod records;
mod samples;
mod settings;
mod topics;
