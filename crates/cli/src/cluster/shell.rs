//! Compose lets the shell's variables win over `.env`. The readers take only files, so that a setup
//! gives the same cluster on every machine.

use std::collections::BTreeSet;

/// Every shell sets these, and Compose files use them for paths.
const USUAL: [&str; 4] = ["HOME", "PATH", "PWD", "USER"];

/// The variables that a Compose file refers to, and that this process has.
pub(crate) fn variables_set_for(compose: &str) -> BTreeSet<&str> {
    let lines = compose.lines().filter(|line| !line.trim_start().starts_with('#'));
    // `$$` leaves the variable to the container.
    let parts = lines.flat_map(|line| line.split("$$"));
    let names = parts.flat_map(|part| part.split('$').skip(1)).filter_map(|rest| {
        rest.trim_start_matches('{').split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next()
    });
    names.filter(|name| !USUAL.contains(name) && std::env::var_os(name).is_some()).collect()
}
