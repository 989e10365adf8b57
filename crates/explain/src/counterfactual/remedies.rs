//! The remedies that each row of the table has, for the nodes and the partition of a root. Those
//! that remove the obstacle come first, then timers, then more machines.

mod clients;
mod cluster;
mod operator;

use highwater_scenario::Plan;
use highwater_sim::Schedule;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::schedule::TopicSpec;

pub(super) use operator::reaction_to;

use super::Change;
use crate::why::{Diagnosis, Root, Row, Why, each_once};

/// Changes that are made together. An empty one is left out.
pub(crate) type Edit = Vec<Change>;

/// Of each harm, so many rows get their remedies tried.
const ROWS_MAX: usize = 4;

pub(crate) struct Remedies<'a> {
    pub why: &'a Why<'a>,
    pub diagnosis: &'a Diagnosis,
    /// Without it, there are only the remedies that are settings.
    pub script: Option<(&'a str, &'a Plan)>,
}

impl<'a> Remedies<'a> {
    fn schedule(&self) -> &'a Schedule {
        self.why.run().schedule()
    }

    fn topic(&self, root: &Root) -> Option<&'a TopicSpec> {
        let id = root.decisive_partition()?;
        self.schedule().topic_specs().nth(self.why.run().history().partition(id)?.topic.0.into())
    }

    /// The edits against a harm, in the order of its rows.
    pub(crate) fn against(&self, kind: Kind) -> Vec<Edit> {
        let own = || self.diagnosis.of(Some(kind));
        let mut rows = each_once(own().map(|root| root.row));
        // A client should outlast a failover, before anybody shortens that.
        if rows.first().is_some_and(|row| row.is_of_failover()) {
            highwater_protocol::order::sort_by_key(&mut rows, |row| *row != Row::GaveUp);
        }
        let rows = rows.into_iter().take(ROWS_MAX);
        let roots: Vec<&Root> = rows.filter_map(|row| own().find(|root| root.row == row)).collect();
        let mut all: Vec<Edit> = roots.iter().flat_map(|root| self.of(root)).collect();
        all.extend(roots.first().map(|root| self.without_requests(root)).unwrap_or_default());
        let is_known = |change: &Change| {
            change.library(self.schedule()).is_none_or(|it| !it.lacks(change.setting().0))
        };
        all.iter_mut().for_each(|edit| edit.retain(is_known));
        each_once(all.into_iter().filter(|edit| !edit.is_empty()))
    }

    #[expect(clippy::too_many_lines, reason = "a flat match over the rows")]
    fn of(&self, root: &Root) -> Vec<Edit> {
        let mut all = match root.row {
            Row::UncleanElection => {
                vec![self.no_unclean(root), self.higher_minimum(root), self.three_replicas(root)]
            }
            Row::KnownBug => self.fixes(root),
            Row::LostCopies => vec![
                self.three_replicas(root),
                self.spread(root),
                self.separate_power(root),
                self.more_racks(root),
                self.flush(root),
                self.elect_by_hand(root),
            ],
            Row::Deposed => vec![self.acks_all(root)],
            Row::WeakAcks => {
                vec![self.acks_all(root), [self.acks_all(root), self.higher_minimum(root)].concat()]
            }
            Row::SmallIsr => vec![self.higher_minimum(root)],
            Row::NoIdempotence => vec![self.idempotence(root), self.one_in_flight(root)],
            Row::WrittenAnyway => vec![[self.retries(root), self.idempotence(root)].concat()],
            Row::TooLarge => self.sizes(root),
            Row::Reset => [vec![self.keep_up(root)], self.retention(root)].concat(),
            Row::MemberRemoved => vec![self.fewer_records(root), self.longer_timer(root)],
            Row::Commits => self.commits(root),
            Row::NoRewind => vec![self.on_outputs(root, "rewind", "true")],
            Row::ReadUncommitted => vec![self.read_committed(root)],
            Row::TakenOver => vec![self.own_id(root)],
            Row::TransactionTimeout => self.transaction_lengths(root),
            Row::Disk => [vec![self.repair(root)], self.storage(root)].concat(),
            Row::Recovery | Row::Throttle => self.storage(root),
            Row::Quorum => {
                [vec![self.third_site(), self.more_controllers()], self.bring_back(root)].concat()
            }
            Row::NoSpare => vec![
                self.three_replicas(root),
                self.move_first(root),
                self.without_keys(root),
                self.lower_minimum(root),
            ],
            Row::Hurried => vec![self.wait_for_isr(root), self.lower_minimum(root)],
            Row::TooFew => {
                let first =
                    vec![self.eligible_replicas(root), self.one_at_a_time(root), self.spread(root)];
                let last = vec![
                    self.repair(root),
                    self.three_replicas(root),
                    self.one_more_replica(root),
                    self.lower_minimum(root),
                    self.allow_unclean(root),
                ];
                [first, self.bring_back(root), last].concat()
            }
            Row::Slow => {
                vec![self.repair(root), self.stop_blocking(root), self.larger_batches(root)]
            }
            Row::OldLeader => vec![self.shorter_timer(root)],
            Row::NewSession | Row::BrokerSession | Row::Rebalance => {
                vec![
                    self.controlled_shutdown(root),
                    self.repair(root),
                    self.shorter_timer(root),
                    self.fewer_records(root),
                ]
            }
            Row::Follower => {
                vec![self.repair(root), self.shorter_timer(root), self.stop_blocking(root)]
            }
            Row::Pace => {
                vec![self.more_partitions(root), self.keep_up(root), self.fewer_records(root)]
            }
            Row::OpenTransaction => [
                self.bring_back(root),
                vec![self.shorter_transactions(root), self.shorter_timer(root)],
            ]
            .concat(),
            Row::Unreachable => {
                [vec![self.repair(root), self.near_replica(root)], self.bring_back(root)].concat()
            }
            Row::GaveUp => self.patience(root),
            Row::Unlisted => Vec::from_iter(self.own_instance(root).map(|change| vec![change])),
            Row::Deleted | Row::LostMarker | Row::Handover => Vec::new(),
        };
        // Whatever is done about an obstacle, a leader that moves fails a write without retries.
        if root.kind == Some(Kind::Failed) && root.wait.is_some() {
            let retries = self.retries(root);
            all.iter_mut()
                .filter(|edit| !edit.is_empty())
                .for_each(|edit| edit.extend(retries.clone()));
        }
        all
    }
}
