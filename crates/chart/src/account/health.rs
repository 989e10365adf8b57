//! Partitions ranked by the ledger's harms and health, and groups of those whose histories are
//! alike.

use super::{PartitionAccount, Records};
use crate::harm::Point;
use crate::observed::Observed;
use crate::topics::is_ordinary;
use highwater_protocol::{Micros, PartitionId, Time, order};
use highwater_sim::ledger::harms::{Harms, Rank};
use highwater_sim::ledger::health::Course;
pub(crate) use highwater_sim::ledger::health::Health;
use highwater_sim::ledger::{Availability, Interval, merged, total};
use highwater_sim::{History, Ledger, PartitionHistory, Run};
use std::cmp::Reverse;

/// A kind of harm, and how much of it there is.
type Amount = (Reverse<Rank>, u64);

/// Most rows of an overview, that of the rest included.
pub(crate) const ROWS_MAX: usize = 6;
/// Histories are alike if they differ for no more than this part of the run.
const ALIKE_ONE_IN: u64 = 30;

/// One partition or several, and the worst that happened to any of them at each instant.
#[derive(Clone, Debug)]
pub(crate) struct Group {
    /// The worst first.
    pub members: Vec<PartitionId>,
    pub course: Course,
    /// When records were lost, and how many; ascending.
    pub losses: Vec<(Time, u64)>,
    pub at_risk: u64,
    /// How many records consumer groups skipped, and how many they repeated.
    pub misread: [u64; 2],
    is_written: bool,
    /// The first member's share in the verdict's harm.
    share: u64,
    /// The amount of each kind of harm to the first member, the worst kind first.
    harms: Vec<Amount>,
}

/// The partitions of a run as rows, for any number of rows.
#[derive(Clone, Debug, Default)]
pub(crate) struct Groups {
    /// The worst groups, the worst first. With each, itself and everything after it.
    ranked: Vec<(Group, Group)>,
}

/// Whether both had these kinds of trouble at about the same times.
fn are_alike(one: &Course, other: &Course, healths: &[Health], tolerance: Micros) -> bool {
    healths.iter().all(|health| {
        let (own, other) = (one.or_worse(*health), other.or_worse(*health));
        let apart = || 2 * total(&merged([own, other].concat())).0 - total(own).0 - total(other).0;
        own == other || own.is_empty() == other.is_empty() && apart() <= tolerance.0
    })
}

impl Group {
    fn of_one(partition: &PartitionHistory, of: &Availability, own: &PartitionAccount) -> Group {
        let count = |records: &Records| records.count;
        Group {
            members: vec![partition.partition],
            course: Course::new(partition, of),
            losses: own.lost.iter().map(|records| (records.until, records.count)).collect(),
            at_risk: own.at_risk.iter().map(count).sum(),
            misread: [0, 1].map(|i| own.groups.iter().map(|group| group.counts()[i]).sum()),
            is_written: own.is_written,
            share: 0,
            harms: Vec::new(),
        }
    }

    fn of_all(groups: &[&Group]) -> Group {
        let courses: Vec<&Course> = groups.iter().map(|it| &it.course).collect();
        let mut losses: Vec<_> = groups.iter().flat_map(|it| &it.losses).copied().collect();
        order::sort(&mut losses);
        Group {
            members: groups.iter().flat_map(|it| &it.members).copied().collect(),
            course: Course::worst_of(&courses),
            losses,
            at_risk: groups.iter().map(|it| it.at_risk).sum(),
            misread: [0, 1].map(|i| groups.iter().map(|it| it.misread[i]).sum()),
            is_written: groups.iter().any(|it| it.is_written),
            share: groups.first().map_or(0, |it| it.share),
            harms: groups.first().map(|it| it.harms.clone()).unwrap_or_default(),
        }
    }

    pub(crate) fn lost(&self) -> u64 {
        self.losses.iter().map(|(_, count)| count).sum()
    }

    /// Greater is worse; the default if nothing was wrong.
    fn harm(&self) -> (u64, &[Amount], [u64; 3]) {
        let time = |health| total(self.course.or_worse(health)).0;
        let times = [Health::ProducerWaits, Health::NoLeader, Health::IsrReduced].map(time);
        (self.share, &self.harms, times)
    }

    fn is_like(&self, other: &Group, tolerance: Micros) -> bool {
        let fates = |group: &Group| {
            (group.losses.is_empty(), group.at_risk == 0, group.misread.map(|count| count == 0))
        };
        // Where producers write, a lane shows what they saw.
        let healths: &[Health] =
            if self.is_written { &[Health::ProducerWaits, Health::Well] } else { &Health::ALL };
        fates(self) == fates(other) && are_alike(&self.course, &other.course, healths, tolerance)
    }
}

impl Groups {
    pub(crate) fn new(
        run: &Run,
        ledger: &Ledger,
        accounts: &[PartitionAccount],
        harms: &Harms,
        point: Option<&Point>,
    ) -> Groups {
        let history = run.history();
        let mut shares = vec![0; history.partitions.len()];
        for part in point.iter().flat_map(|it| &it.harm.parts) {
            part.partition.iter().for_each(|id| shares[usize::from(id.0)] += part.amount);
        }
        let mut amounts = vec![Vec::new(); history.partitions.len()];
        for (rank, harm) in &harms.ranked {
            for (id, amount) in harm.parts.iter().filter_map(|it| Some((it.partition?, it.amount)))
            {
                let own: &mut Vec<(Reverse<Rank>, u64)> = &mut amounts[usize::from(id.0)];
                match own.last_mut() {
                    Some((last, sum)) if last.0 == *rank => *sum += amount,
                    _ => own.push((Reverse(*rank), amount)),
                }
            }
        }
        let each = ledger.partitions.iter().filter_map(|of| {
            let index = usize::from(of.partition.0);
            let partition = Some(&history.partitions[index]).filter(|it| is_ordinary(history, it));
            Some(Group {
                share: shares[index],
                harms: std::mem::take(&mut amounts[index]),
                ..Group::of_one(partition?, of, &accounts[index])
            })
        });
        Groups::ranked(&each.collect::<Vec<_>>(), Micros(history.now.0))
    }

    /// A row is empty where nothing is known.
    pub(crate) fn observed(history: &History, observed: &Observed, (from, to): Interval) -> Groups {
        let all = history.partitions.iter().zip(&observed.availability).zip(&observed.unknown);
        let each = all.map(|((partition, of), unknown)| {
            let mut group = Group::of_one(partition, of, &PartitionAccount::default());
            group.course.forget(unknown);
            group
        });
        Groups::ranked(&each.collect::<Vec<_>>(), to.since(from))
    }

    fn ranked(each: &[Group], length: Micros) -> Groups {
        let mut harms: Vec<_> = each.iter().map(|one| (Reverse(one.harm()), one)).collect();
        order::sort_by_key(&mut harms, |(harm, _)| *harm);
        let mut rest: Vec<&Group> = harms.into_iter().map(|(_, one)| one).collect();
        let (mut ranked, tolerance) = (Vec::new(), Micros(length.0 / ALIKE_ONE_IN));
        while let Some(worst) = rest.first().copied().filter(|_| ranked.len() < ROWS_MAX) {
            let all = Group::of_all(&rest);
            let alike: Vec<&Group>;
            (alike, rest) = rest.into_iter().partition(|one| one.is_like(worst, tolerance));
            ranked.push((Group::of_all(&alike), all));
        }
        Groups { ranked }
    }

    pub(crate) fn worst(&self) -> Option<PartitionId> {
        let (group, _) = self.ranked.first()?;
        (group.harm() != Default::default()).then(|| group.members[0])
    }

    /// At most `count` rows, with every partition in one of them. The last may be of unlike ones.
    pub(crate) fn rows(&self, count: usize) -> Vec<(&Group, bool)> {
        let shown = &self.ranked[..count.min(self.ranked.len())];
        let rows = shown.iter().enumerate().map(|(i, (group, rest))| {
            let is_rest = i + 1 == shown.len() && rest.members.len() > group.members.len();
            (if is_rest { rest } else { group }, is_rest)
        });
        rows.collect()
    }
}
