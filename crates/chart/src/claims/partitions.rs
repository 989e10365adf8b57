//! What is claimed of several partitions: in a column of the whole cluster, or in a lane.

use super::node::process_name;
use super::{Phrasing, Statement, listed_ids};
use crate::charts::content::partitions;
use crate::scale::length_label;
use crate::words::{listed, says};
use highwater_protocol::{Micros, NodeId, PartitionId};
use highwater_sim::Process;
use highwater_sim::ledger::health::Health;
use highwater_words::{Wordings, count};

#[derive(Clone, PartialEq, Debug)]
pub enum OfPartitions {
    /// How many replicas each has.
    Replicas(usize),
    /// Of an only partition.
    Registered {
        leader: NodeId,
        isr: Vec<NodeId>,
    },
    SmallestIsr {
        size: usize,
        is_short: bool,
    },
    /// How many of them have this trouble.
    Troubled(Trouble, usize),
    /// How many of their records are lost within the span, or by its instant.
    Lost(u64),
    /// The consumers that have them, and whether one of those doesn't run.
    Owners(Vec<u16>, bool),
    /// How many of them these brokers lead.
    Led(Vec<NodeId>, usize),
    /// Of the replicas that these brokers have, so many are in the most notable standing.
    Cell {
        brokers: Vec<NodeId>,
        standing: Standing,
        alike: usize,
        /// How many of them aren't in the ISR, for whatever reason.
        outside: usize,
        all: usize,
    },
    /// How many of them take writes.
    TakeWrites(usize),
    /// So many of them took none, and the longest time in which one didn't.
    NoWrites(usize, Micros),
    /// So many of them have too few in sync for acks=all.
    RefuseWrites(usize),
    AllTakeWrites,
    /// Of the worst of them.
    Health(Health),
    /// Of the whole run: records lost, at risk, skipped and repeated, and the time in each state.
    Summary([u64; 4], Vec<(Health, Micros)>),
}

/// What is wrong with a partition, the worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Trouble {
    NoLeader,
    LeaderAway,
    /// The size of its ISR, and the minimum.
    TooFew(i64, i64),
    Outage,
}

/// What a cell says of a replica. A cell with several replicas shows the first of these.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Standing {
    LeaderAway,
    /// Replaced, and still acting as the leader.
    OldLeader,
    /// In the ISR, so that the leader waits for it.
    Awaited,
    Eligible,
    Down,
    Paused,
    Starting,
    Adding,
    Out,
    Leader,
    Removing,
    InSync,
}

impl OfPartitions {
    pub(crate) fn of(self, ids: &[PartitionId]) -> Statement {
        Statement::Partitions(ids.to_vec(), self)
    }

    pub(super) fn wordings(&self, ids: &[PartitionId], with: &Phrasing) -> Wordings {
        let Phrasing { flow, chart, .. } = with;
        match *self {
            Self::Replicas(replicas) => flow.replicas(&count(replicas)).into(),
            Self::Registered { leader, ref isr } => {
                format!("{} {leader}, ISR [{}]", flow.the_leader, listed_ids(isr, ",")).into()
            }
            Self::SmallestIsr { size, is_short: true } => flow.only(&count(size)).into(),
            Self::SmallestIsr { size, .. } => count(size).into(),
            Self::Troubled(trouble, alike) if alike < ids.len() => {
                trouble.wordings(with).reworded(&|text| format!("{text} ×{}", count(alike)))
            }
            Self::Troubled(trouble, _) => trouble.wordings(with),
            Self::Lost(records) => flow.lost(&count(records)).into(),
            Self::Owners(ref members, is_away) => {
                let names = Vec::from_iter(members.iter().map(|it| with.consumer(*it))).join(", ");
                if is_away { Wordings::from(format!("{names} ×")).or("×") } else { names.into() }
            }
            // A lane's title says what it counts.
            Self::Led(_, led) if with.span.0 < with.span.1 => count(led).into(),
            Self::Led(_, led) => flow.leads_wordings(&count(led)),
            Self::Cell { standing, alike, outside, all, .. } => {
                cell(standing, [alike, outside, all, ids.len()], with)
            }
            Self::TakeWrites(some) => {
                let (some, all) = (&count(some), &count(ids.len()));
                vec![chart.writes_value(some, all), chart.isr_value(some, all)].into()
            }
            Self::NoWrites(some, length) => {
                let mut wordings = chart.no_writes_up_to_wordings(&length_label(length));
                if some == 1 {
                    wordings[0] = chart.no_writes(&length_label(length));
                }
                of_some(wordings, some, ids.len(), with)
            }
            Self::RefuseWrites(some) => {
                of_some(chart.refuses_writes_wordings(), some, ids.len(), with)
            }
            Self::AllTakeWrites => chart.takes_writes.into(),
            Self::Health(Health::NoLeader) => {
                Wordings::from(chart.health_no_leader).or(chart.mark_no_writes)
            }
            Self::Health(health) => health_name(health, with).into(),
            Self::Summary(records, ref times) => summary(ids, records, times, with).into(),
        }
    }
}

impl Trouble {
    fn wordings(self, Phrasing { flow, chart, .. }: &Phrasing) -> Wordings {
        match self {
            Trouble::NoLeader => Wordings::from(chart.no_leader).or(flow.column_waits_wordings()),
            Trouble::LeaderAway => {
                flow.no_working_leader_wordings().or(flow.column_waits_wordings())
            }
            Trouble::TooFew(_, minimum) => flow.column_too_few_wordings(&count(minimum)),
            Trouble::Outage => flow.column_waits_wordings(),
        }
    }
}

/// Says for how many of the partitions a state holds, unless it does for all.
fn of_some(state: Wordings, some: usize, all: usize, with: &Phrasing) -> Wordings {
    if some == all {
        return state;
    }
    let share = with.chart.isr_value(&count(some), &count(all));
    state.reworded(&|text| says(with.chart, &share, text))
}

fn cell(standing: Standing, counts: [usize; 4], with: &Phrasing) -> Wordings {
    let [alike, outside, all, partitions] = counts;
    let flow = with.flow;
    let word = match standing {
        Standing::LeaderAway | Standing::Leader => flow.the_leader.into(),
        Standing::OldLeader => Wordings::from(flow.old_leader).or(format!("{}?", flow.the_leader)),
        Standing::Awaited => flow.cell_awaited_wordings(),
        Standing::Eligible => flow.cell_eligible_wordings(),
        Standing::Down => process_name(Process::Down, with).into(),
        Standing::Paused => process_name(Process::Paused, with).into(),
        Standing::Starting => process_name(Process::Starting, with).into(),
        Standing::Adding => flow.cell_adding_wordings(),
        Standing::Out => flow.cell_out_wordings(),
        Standing::Removing => flow.cell_removing_wordings(),
        Standing::InSync => flow.cell_in_sync.into(),
    };
    let [some, others, every] = [alike, all - alike, all].map(count);
    let counted = |figure: &str| word.reworded(&|text| format!("{text} ×{figure}"));
    let briefly = if (Standing::Eligible..=Standing::Out).contains(&standing) && outside > 0 {
        flow.cell_out_wordings().reworded(&|text| format!("{text} ×{}", count(outside)))
    } else {
        Wordings::default()
    };
    let short = counted(&some).or(briefly).or(format!("×{some}"));
    match standing {
        Standing::Leader | Standing::LeaderAway if alike < all => {
            flow.leads_and_follows_wordings(&some, &others)
        }
        _ if alike < all => counted(&with.chart.isr_value(&some, &every)).or(short),
        // The word alone would speak for all of the column.
        _ if alike < partitions => short,
        _ if all > 1 => counted(&some).or(word),
        _ => word,
    }
}

/// Beside consumer groups, "commits" would be taken for theirs.
fn health_name(health: Health, Phrasing { names, chart, .. }: &Phrasing) -> &'static str {
    match health {
        Health::Stalled if names.has_groups() => chart.health_stuck,
        _ => partitions::name(chart, health),
    }
}

/// `orders/0 and 7 more: 10 lost, no working leader for 13 s`.
fn summary(
    ids: &[PartitionId],
    [lost, at_risk, skipped, repeated]: [u64; 4],
    times: &[(Health, Micros)],
    with: &Phrasing,
) -> String {
    let (chart, mut said) = (with.chart, Vec::new());
    said.extend((lost > 0).then(|| chart.mark_lost(&count(lost))));
    said.extend((at_risk > 0).then(|| chart.mark_at_risk(&count(at_risk))));
    said.extend((skipped > 0).then(|| chart.mark_skipped(&count(skipped))));
    said.extend((repeated > 0).then(|| chart.mark_repeated(&count(repeated))));
    for (health, time) in times {
        said.push(chart.health_for(health_name(*health, with), &length_label(*time)));
    }
    let said = said.into_iter().reduce(|before, next| listed(chart, before, next));
    let worst = with.names.partition(ids[0]);
    let who = match ids.len() - 1 {
        0 => worst,
        more => chart.row_of(&worst, &count(more)),
    };
    says(chart, who, said.as_deref().unwrap_or(chart.health_well))
}
