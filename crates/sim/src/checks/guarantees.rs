//! The guarantees of `docs/protocol/guarantees.md`, and the rules that each of them needs.

use crate::schedule::Schedule;
use highwater_protocol::config::Features;

/// A guarantee: its id, a stable word for programs, and whether it is given where these rules are
/// in force. Older generations give fewer. `explain` has the names for people.
pub(crate) type Guarantee = (&'static str, &'static str, fn(&Features) -> bool);

/// Every guarantee. No version of Kafka guarantees I12 (acks=1 survives) or I13 (what failed is not
/// there): `crates/explain/tests/golden/world.txt` shows how they fail.
pub const GUARANTEES: [Guarantee; 25] = [
    ("I1", "one_leader_per_epoch", |_| true),
    ("I2", "growing_epochs", |_| true),
    ("I3", "ordered_epochs", |_| true),
    ("I4", "log_matching", has_log_matching),
    ("I5", "replica_agreement", is_lossless),
    ("I6", "high_watermark_in_bounds", |_| true),
    ("I7", "high_watermark_never_falls", |_| true),
    ("I8", "leader_completeness", is_lossless),
    ("I9", "candidate_completeness", is_lossless),
    ("I10", "whole_isr_acknowledgement", counts_proposals),
    ("I11", "acks_all_durability", is_lossless),
    ("I12", "acks_0_and_1_durability", |_| false),
    ("I13", "failed_means_absent", |_| false),
    ("I14", "committed_reads", |_| true),
    ("I15", "lasting_reads", is_lossless),
    ("I16", "valid_leader_and_isr", |f| {
        f.kraft && f.isr_members_must_be_active && f.controller_checks_isr_members
    }),
    ("I17", "elr_apart_from_isr", |_| true),
    ("I18", "minimum_isr", |f| f.high_watermark_frozen_below_min_isr),
    ("I19", "quorum_overlap", counts_proposals),
    ("I20", "single_isr_proposal", |f| f.maximal_isr && f.controller_checks_partition_epoch),
    ("I21", "epoch_checked_appends", |f| f.ignores_newer_batches && f.truncates_on_fetch),
    ("I22", "idempotence", |f| f.duplicates_are_recognised),
    ("I23", "leader_availability", |f| f.kraft && f.unfencing_elects_leaders),
    ("I24", "whole_isr_commits", counts_proposals),
    ("I25", "controller_quorum", |f| f.kraft),
];

/// The guarantees that concern only consumer groups.
pub(crate) const GROUP_GUARANTEES: [Guarantee; 2] = [
    ("I26", "commit_durability", |f| is_lossless(f) && f.commits_wait_for_high_watermark),
    ("I27", "at_least_once", is_lossless),
];

/// The guarantees that concern only transactions; the second, only those that write an output.
pub const TRANSACTION_GUARANTEES: [Guarantee; 2] = [
    ("I28", "atomic_transactions", is_atomic),
    ("I29", "exactly_once", |f| {
        is_atomic(f) && f.groups_fence_transactions && f.commits_wait_for_high_watermark
    }),
];

/// A request that is late can't end up in the next transaction (KIP-890), and every partition gets
/// its marker (KAFKA-20734): Kafka 4.0 to 4.2.
fn is_atomic(features: &Features) -> bool {
    is_lossless(features)
        && features.transactions_bump_epochs
        && features.markers_are_sent_again
        && !features.leaderless_markers_are_skipped
}

/// The guarantees that concern a schedule.
pub fn guarantees_of(schedule: &Schedule) -> impl Iterator<Item = &'static Guarantee> + use<> {
    let has_groups = schedule.groups().next().is_some();
    let transactional = schedule.producers.iter().filter(|it| it.config.transactional_id.is_some());
    let count = transactional.map(|it| 1 + usize::from(it.config.input.is_some())).max();
    let of_groups = GROUP_GUARANTEES.iter().filter(move |_| has_groups);
    GUARANTEES.iter().chain(of_groups).chain(&TRANSACTION_GUARANTEES[..count.unwrap_or(0)])
}

fn find(id: &str) -> Option<&'static Guarantee> {
    GUARANTEES
        .iter()
        .chain(&GROUP_GUARANTEES)
        .chain(&TRANSACTION_GUARANTEES)
        .find(|(own, ..)| *own == id)
}

/// Epochs decide what is cut off (KIP-101, KIP-279, KIP-595).
fn has_log_matching(features: &Features) -> bool {
    features.truncates_on_fetch && features.starts_at_log_end && features.truncation_asks_own_epochs
}

/// Whoever may be elected counts when a record is committed (KIP-497).
fn counts_proposals(features: &Features) -> bool {
    features.maximal_isr && features.pending_shrink_counts_old_isr
}

/// What is committed stays (KIP-497, KIP-841, KIP-903 and what came before).
fn is_lossless(features: &Features) -> bool {
    has_log_matching(features)
        && counts_proposals(features)
        && features.kraft
        && features.isr_join_needs_epoch_start
        && features.isr_members_must_be_active
        && features.isr_members_checked_by_epoch
        && features.controller_checks_isr_members
        && features.controller_checks_partition_epoch
}

/// Whether a guarantee is given where these rules are in force.
pub fn is_guaranteed(id: &str, features: &Features) -> bool {
    let (.., holds) = find(id).expect("every check is in the table");
    holds(features)
}

/// A stable word for a guarantee, by its id: `log_matching` for `I4`. Empty if there is no such id.
pub fn name(id: &str) -> &'static str {
    find(id).map_or("", |(_, name, _)| name)
}
