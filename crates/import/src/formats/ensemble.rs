//! ZooKeeper's own lists of its servers.

use crate::ENOUGH;

/// Of `server.1=a:2888:3888;2181 server.2=...`, or of `a:2888:3888;b:2888:3888`.
fn members(list: &str) -> impl Iterator<Item = &str> {
    list.split([' ', ',', ';', '\n']).filter(|it| it.matches(':').count() >= 2)
}

/// In lower case.
pub fn hosts(list: &str) -> Vec<String> {
    let host = |member: &str| {
        let address = member.rsplit('=').next().unwrap_or_default();
        address.split(':').next().unwrap_or_default().to_ascii_lowercase()
    };
    members(list).map(host).collect()
}

/// Whether a list has servers, and none of its voters may fail. An observer doesn't vote.
pub fn has_no_spare(list: &str) -> bool {
    (1..ENOUGH).contains(&members(list).filter(|it| !it.contains(":observer")).count())
}

/// The list in a file such as `zoo.cfg`; empty for other files, and for templates.
pub fn of_file(text: &str) -> String {
    let is_member = |line: &&str| {
        let id = line.split_once('=').and_then(|(key, _)| key.trim().strip_prefix("server."));
        id.is_some_and(|id| id.parse::<u32>().is_ok())
    };
    Vec::from_iter(text.lines().filter(is_member)).join("\n")
}
