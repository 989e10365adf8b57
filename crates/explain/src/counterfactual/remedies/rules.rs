//! What helps against each rule.

use super::{Edit, Remedies};
use crate::diagnosis::{RootCause, Rule};

impl Remedies<'_> {
    /// Within a tier, those that remove the block come first, and more machines last.
    #[expect(clippy::too_many_lines, reason = "a flat match over all rules")]
    pub(super) fn of_rule(&self, cause: &RootCause) -> Vec<Edit> {
        match cause.rule {
            Rule::UncleanElection => {
                vec![self.no_unclean(cause), self.higher_minimum(cause), self.three_replicas(cause)]
            }
            Rule::KnownBug => self.fixes(cause),
            Rule::LostCopies => {
                vec![
                    self.three_replicas(cause),
                    self.spread(cause),
                    self.separate_power(cause),
                    self.more_racks(cause),
                    self.flush(cause),
                    self.elect_by_hand(cause),
                ]
            }
            Rule::Deposed => vec![self.acks_all(cause)],
            Rule::WeakAcks => {
                vec![
                    self.acks_all(cause),
                    [self.acks_all(cause), self.higher_minimum(cause)].concat(),
                ]
            }
            Rule::SmallIsr => vec![self.higher_minimum(cause)],
            Rule::NoIdempotence => vec![self.idempotence(cause), self.one_in_flight(cause)],
            Rule::Unlisted => Vec::from_iter(self.own_instance(cause).map(|change| vec![change])),
            Rule::WrittenAnyway => vec![[self.retries(cause), self.idempotence(cause)].concat()],
            Rule::TooLarge => self.sizes(cause),
            Rule::GaveUp => self.patience(cause),
            Rule::Disk | Rule::Recovery | Rule::Throttle => self.storage(cause),
            Rule::NoSpare => {
                vec![
                    self.usual_minimum(cause),
                    self.three_replicas(cause),
                    self.move_first(cause),
                    self.without_keys(cause),
                    self.lower_minimum(cause),
                ]
            }
            Rule::Hurried => [self.wait_for_isr(cause), vec![self.lower_minimum(cause)]].concat(),
            Rule::TooFew => vec![
                self.faster_copying(cause),
                self.eligible_replicas(cause),
                self.one_at_a_time(cause),
                self.spread(cause),
                self.another_rack(cause),
                self.three_replicas(cause),
                self.one_more_replica(cause),
                self.lower_minimum(cause),
                self.allow_unclean(cause),
            ],
            Rule::Quorum => vec![self.third_site(), self.more_controllers()],
            Rule::Slow => {
                vec![self.wider_links(cause), self.stop_blocking(cause), self.larger_batches(cause)]
            }
            Rule::OldLeader => vec![self.shorter_timer(cause)],
            Rule::NewSession | Rule::BrokerSession => {
                vec![self.controlled_shutdown(cause), self.shorter_timer(cause)]
            }
            Rule::Follower => {
                vec![self.wider_links(cause), self.shorter_timer(cause), self.stop_blocking(cause)]
            }
            Rule::Unreachable => vec![self.near_replica(cause)],
            Rule::Reset => [vec![self.keep_up(cause)], self.retention(cause)].concat(),
            Rule::MemberRemoved => vec![self.fewer_records(cause), self.longer_timer(cause)],
            Rule::Commits => self.commits(cause),
            Rule::Rebalance => {
                vec![
                    self.static_member(cause),
                    self.shorter_timer(cause),
                    self.fewer_records(cause),
                ]
            }
            Rule::Pace => {
                vec![self.more_partitions(cause), self.keep_up(cause), self.fewer_records(cause)]
            }
            Rule::NoRewind => vec![self.on_outputs(cause, "rewind", "true")],
            Rule::ReadUncommitted => vec![self.read_committed(cause)],
            Rule::TakenOver => vec![self.own_id(cause)],
            Rule::TransactionTimeout => self.transaction_lengths(cause),
            Rule::OpenTransaction => {
                vec![self.shorter_transactions(cause), self.shorter_timer(cause)]
            }
            Rule::Handover | Rule::LostMarker | Rule::Deleted => Vec::new(),
        }
    }
}
