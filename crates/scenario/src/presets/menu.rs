//! Which examples the playground's menu lists, and which lead to others.

use super::{Group, Preset, all, find};

/// What a newcomer should see first. Together, they show every statement of the articles.
const FIRST: [&str; 12] = [
    "crash-the-leader",
    "article-example",
    "lagging-follower",
    "sync-vs-async",
    "min-insync-replicas",
    "election-by-assignment",
    "all-replicas-die",
    "five-brokers",
    "defaults",
    "read-from-follower",
    "slow-steady-follower",
    "compare",
];

/// Each is much like another example, so only a search finds it.
const UNLISTED: [&str; 10] = [
    "acks-all-waits-for-isr",
    "clients-reorder",
    "drained-too-early",
    "election-by-recency",
    "idle-producer-knows-old-leader",
    "min-isr-freeze",
    "offset-beyond-the-log",
    "producer-knows-old-leader",
    "restart-with-two-replicas",
    "unclean-by-default",
];

/// The examples in the menu, each with the heading that it has there.
pub fn listed() -> impl Iterator<Item = (Group, &'static Preset)> {
    let first = FIRST.into_iter().filter_map(find).map(|preset| (Group::Start, preset));
    let others = all().iter().filter(|it| !FIRST.contains(&it.id) && !UNLISTED.contains(&it.id));
    first.chain(others.map(|preset| (preset.group, preset)))
}

/// The examples that show an older form of this one's rule, or an exception to it.
pub fn related(preset: &Preset) -> impl Iterator<Item = &'static Preset> {
    let ids: &[&str] = match preset.id {
        "lagging-follower" => &["zookeeper-session-lost", "burst-empties-isr"],
        "all-replicas-die" => &["no-fsync"],
        _ => &[],
    };
    ids.iter().copied().filter_map(find)
}

/// Whether it opens on the comparison with other replication schemes.
pub fn is_comparison(preset: &Preset) -> bool {
    preset.id == "compare"
}
