//! Where links lead, and who can follow them.

use highwater_scenario::link;

/// How the address of a page on the reader's disk begins.
const FILE: &str = "file:";
/// Hexadecimal digits in the secret path of `highwater open` (crates/live/src/local.rs).
const SECRET_DIGITS: usize = 32;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Reach {
    Public,
    /// A server on the reader's computer.
    Local,
    File,
}

pub(crate) fn reach(address: &str) -> Reach {
    let host = address.split('/').nth(2).unwrap_or_default();
    let name = host.trim_end_matches(|c: char| c.is_ascii_digit()).strip_suffix(':');
    match name.unwrap_or(host) {
        _ if address.starts_with(FILE) => Reach::File,
        "127.0.0.1" | "localhost" | "[::1]" => Reach::Local,
        _ => Reach::Public,
    }
}

/// The address for the links of the page at `own`. The path of `highwater open` gives access to the
/// reader's file, so links from there lead where those of `highwater link` do. Links from a file
/// lead to the public playground, if there is one.
pub(crate) fn for_links(own: &str) -> String {
    let folder = own.split('/').nth(3).unwrap_or_default();
    let is_secret = folder.len() == SECRET_DIGITS && folder.bytes().all(|b| b.is_ascii_hexdigit());
    match reach(own) {
        Reach::Local if is_secret => link::PLAYGROUND,
        Reach::File => link::public().unwrap_or(own),
        _ => own,
    }
    .to_owned()
}
