//! The hash over all facts of a run: equal runs have equal hashes, natively and in wasm.

use crate::recording::trace::WorldEvent;
use highwater_protocol::{ChangeCause, FactId, LeaderRecoveryState, NodeId};
use highwater_protocol::{PartitionChange, Time};

/// A running hash. Facts are folded in as numbers, so that it depends on no memory layout.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Digest(u64);

/// Odd constants with well-mixed bits (the first primes' square roots, as in SHA-512).
const KEYS: [u64; 5] = [
    0x6a09_e667_f3bc_c909,
    0xbb67_ae85_84ca_a73b,
    0x3c6e_f372_fe94_f82b,
    0xa54f_f53a_5f1d_36f1,
    0x510e_527f_ade6_82d1,
];

impl Default for Digest {
    fn default() -> Self {
        Digest(KEYS[0])
    }
}

impl Digest {
    pub(crate) fn value(self) -> u64 {
        let z = (self.0 ^ (self.0 >> 32)).wrapping_mul(KEYS[1]);
        z ^ (z >> 29)
    }

    pub(crate) fn world(&mut self, time: Time, node: NodeId, cause: FactId, event: &WorldEvent) {
        let numbers = match *event {
            WorldEvent::Action(index) => (128, u64::from(index)),
            WorldEvent::ActionIgnored(index) => (129, u64::from(index)),
            WorldEvent::ProcessDown => (130, 0),
            WorldEvent::ProcessUp => (131, 0),
            WorldEvent::PowerLost { partition, removed } => {
                (132 | u64::from(partition.0) << 8, u64::from(removed))
            }
            WorldEvent::LogLost { partition, removed } => {
                (133 | u64::from(partition.0) << 8, u64::from(removed))
            }
            WorldEvent::ActionWaits(index) => (134, u64::from(index)),
        };
        self.fold(time, node, cause, numbers);
    }

    pub(crate) fn change(&mut self, change: &PartitionChange) {
        let registration = &change.registration;
        let lists = [
            &registration.replicas,
            &registration.adding_replicas,
            &registration.removing_replicas,
            &registration.isr,
            &registration.elr,
            &registration.last_known_elr,
        ];
        for list in lists {
            self.mix(list.len() as u64);
            list.iter().for_each(|node| self.mix(u64::from(node.0)));
        }
        registration.directories.iter().for_each(|directory| self.mix(u64::from(*directory)));
        self.mix(registration.leader.map_or(u64::MAX, |leader| u64::from(leader.0)));
        self.mix(registration.leader_epoch as u64);
        self.mix(registration.partition_epoch as u64);
        self.mix(match registration.leader_recovery_state {
            LeaderRecoveryState::Recovered => 0,
            LeaderRecoveryState::Recovering => 1,
        });
        self.mix(cause_word(change.cause));
    }

    /// Folds in a fact, of which `(a, b)` are the numbers of its event.
    #[inline(always)]
    pub(crate) fn fold(&mut self, time: Time, node: NodeId, cause: FactId, (a, b): (u64, u64)) {
        let who = u64::from(node.0) << 32 | u64::from(cause.0);
        // The four products do not wait for each other; only the last step is a chain.
        let fact = time
            .0
            .wrapping_mul(KEYS[1])
            .wrapping_add(who.wrapping_mul(KEYS[2]))
            .wrapping_add(a.wrapping_mul(KEYS[3]))
            .wrapping_add(b.wrapping_mul(KEYS[4]));
        self.mix(fact ^ (fact >> 31));
    }

    /// Folds in a number.
    pub(crate) fn mix(&mut self, word: u64) {
        self.0 = (self.0.rotate_left(23) ^ word).wrapping_mul(KEYS[4]);
    }
}

fn cause_word(cause: ChangeCause) -> u64 {
    let of = |tag: u64, node: NodeId| tag | u64::from(node.0) << 8;
    match cause {
        ChangeCause::TopicCreated => 0,
        ChangeCause::BrokerFenced(node) => of(1, node),
        ChangeCause::BrokerUnfenced(node) => of(2, node),
        ChangeCause::BrokerRegistered(node) => of(3, node),
        ChangeCause::ControlledShutdown(node) => of(4, node),
        ChangeCause::IsrShrink => 5,
        ChangeCause::IsrExpand => 6,
        ChangeCause::LeaderRecovered => 7,
        ChangeCause::LeaderElection => 8,
        ChangeCause::Reassignment => 9,
        ChangeCause::ConfigChange => 10,
        ChangeCause::DirectoryAssignment => 11,
        ChangeCause::LogDirFailed(node) => of(12, node),
        ChangeCause::TopicDeleted => 13,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use highwater_protocol::{ErrorCode, Event, PartitionId};

    fn hash(facts: &[(u64, u16, u32, Event)]) -> u64 {
        let mut digest = Digest::default();
        for (time, node, cause, event) in facts {
            digest.fold(Time(*time), NodeId(*node), FactId(*cause), event.numbers());
        }
        digest.value()
    }

    const PLAIN: Event = Event::Appended { partition: PartitionId(1), end: 2, count: 3 };

    #[test]
    fn every_part_of_a_fact_counts_and_so_does_their_order() {
        let plain = (10, 1, 5, PLAIN);
        let other = Event::Replicated { partition: PartitionId(1), end: 2, count: 3 };
        let (partition, error) = (PartitionId(1), ErrorCode::NetworkException);
        let hashes = [
            hash(&[plain]),
            hash(&[(11, 1, 5, PLAIN)]),
            hash(&[(10, 2, 5, PLAIN)]),
            hash(&[(10, 1, 6, PLAIN)]),
            hash(&[(10, 1, 5, other)]),
            hash(&[(10, 1, 5, Event::Appended { partition, end: 3, count: 2 })]),
            hash(&[(10, 1, 5, Event::Refused { partition, first: 2, count: 3, error })]),
            hash(&[plain, (10, 1, 5, other)]),
            hash(&[(10, 1, 5, other), plain]),
            hash(&[]),
        ];
        for (i, a) in hashes.iter().enumerate() {
            assert!(hashes.iter().skip(i + 1).all(|b| a != b), "{i}");
        }
    }

    #[test]
    fn the_hash_is_frozen() {
        // If this changes, every golden trace changes: say so in the change log.
        assert_eq!(
            hash(&[(10, 1, 5, PLAIN), (11, 2, 0, Event::BrokerRunning)]),
            12_697_384_824_089_711_072
        );
    }
}
