//! Which faults a harm needs, by experiment.
//!
//! 1. Each fault is left out once. It is needed for an episode of the harm that then goes.
//! 2. The needed faults are run alone. Usually they give the harm.
//! 3. If they don't, faults stand in for each other. The others are dropped, the latest first, as
//!    long as the harm stays. What is left is one way to the harm; without it there is another.

use crate::episode::{Episode, Missing};
use crate::timing::{self, Timing};
use crate::{Question, Runner, Trial};
use highwater_protocol::sorted::SortedSet;
use highwater_protocol::{PartitionId, Time, order};
use highwater_sim::ledger::Interval;
use highwater_sim::ledger::harms::{Harm, Kind, Part};

/// So many ways to one harm are looked for.
const WAYS_MAX: usize = 4;
/// Among more faults than these, a third way isn't looked for, and several are dropped at once.
const FEW_FAULTS: usize = 10;

/// Faults, by their places in [`Runner::faults`].
pub type Faults = SortedSet<usize>;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cause {
    pub kind: Kind,
    /// In order of time, and never empty. No two have the same faults.
    pub pieces: Vec<Piece>,
    /// Whether a trial had the harm with only the faults that are named. Otherwise the budget ran
    /// out.
    pub is_proved: bool,
    /// If it depends on the very instants of its faults.
    pub timing: Option<Timing>,
}

/// As much of a harm as has the same causes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Piece {
    /// The stretches that it consists of, the largest first. They don't overlap.
    pub times: Vec<Interval>,
    /// Every client's own stretches.
    pub shares: Vec<(u16, Interval)>,
    /// The client and the partition that had most of it.
    pub worst: (u16, Option<PartitionId>),
    /// Records, or microseconds from the start of each stretch to its end.
    pub amount: u64,
    pub needed: Faults,
    /// Any one of these, with the needed faults, gives it. Empty, or at least two.
    pub either: Vec<Faults>,
}

impl Piece {
    fn overlaps(&self, other: &Piece) -> bool {
        let meets = |own: &Interval| other.times.iter().any(|it| it.0 < own.1 && own.0 < it.1);
        self.times.iter().any(meets)
    }

    pub fn faults(&self) -> Faults {
        self.needed.iter().chain(self.either.iter().flatten()).copied().collect()
    }
}

impl Cause {
    pub fn faults(&self) -> Faults {
        self.pieces.iter().flat_map(Piece::faults).collect()
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Found {
    /// In the order of the harms.
    pub causes: Vec<Cause>,
    /// Faults that no harm names, and without which every harm is as it was.
    pub bystanders: Faults,
    /// Faults that the budget left no trial for.
    pub untried: Faults,
}

/// The trials that leave out one fault each.
pub fn first_trials(runner: &Runner) -> Vec<Trial> {
    (0..runner.faults().len())
        .map(|fault| Trial { without: vec![fault], ..Trial::default() })
        .collect()
}

pub async fn find(runner: &mut Runner, harms: &[Harm]) -> Found {
    let count = runner.faults().len();
    let mut without = Vec::new();
    for trial in first_trials(runner) {
        without.push(runner.harms(&trial).await);
    }
    let untried: Faults = (0..count).filter(|fault| without[*fault].is_none()).collect();
    let mut bystanders: Faults = &(0..count).collect() - &untried;
    let mut causes = Vec::new();
    for harm in harms {
        let episodes = Episode::all(harm);
        let largest = episodes.iter().map(Episode::size).max().unwrap_or(0);
        let mut tested = Vec::new();
        for episode in episodes {
            let missing = without.iter().enumerate();
            let missing = missing.filter_map(|(i, it)| Some((i, episode.missing_in(it.as_ref()?))));
            let mut needs: Vec<(usize, Missing)> = missing.collect();
            for (fault, _) in needs.iter().filter(|(_, missing)| !episode.is_whole(*missing)) {
                bystanders.remove(fault);
            }
            needs.retain(|(_, missing)| episode.lacks(*missing));
            if !episode.is_sliver_beside(largest) {
                tested.push(Tested { episode, needs, either: Vec::new() });
            }
        }
        let is_proved = untried.is_empty() && complete(runner, &mut tested).await.is_some();
        for own in &mut tested {
            let moved = timing::only_moving(
                runner,
                &own.episode,
                own.needs.iter().map(|(fault, _)| *fault).collect(),
            )
            .await;
            own.needs.retain(|(fault, _)| !moved.contains(fault));
        }
        let mut cause =
            Cause { kind: harm.kind, pieces: pieces(harm.kind, &tested), is_proved, timing: None };
        if causes.is_empty() || harm.kind.is_grave() {
            timing::test(runner, harm, &mut cause).await;
        }
        bystanders = if is_proved { &bystanders - &cause.faults() } else { Faults::new() };
        causes.push(cause);
    }
    Found { causes, bystanders, untried }
}

struct Tested {
    episode: Episode,
    /// The faults without which much of it is missing.
    needs: Vec<(usize, Missing)>,
    /// Alternative sets of faults that complete `needs`.
    either: Vec<Faults>,
}

/// The places of the episodes that a trial with only these faults lacks.
async fn lacking(runner: &mut Runner, faults: &Faults, all: &[Tested]) -> Option<Vec<usize>> {
    let without = (0..runner.faults().len()).filter(|fault| !faults.contains(fault)).collect();
    let question = Question::about(all[0].episode.kind);
    let harms = runner.harms(&Trial { without, question, ..Trial::default() }).await?;
    let lacks = |it: &Episode| it.lacks(it.missing_in(&harms));
    Some((0..all.len()).filter(|place| lacks(&all[*place].episode)).collect())
}

/// Finds what it takes besides the needed faults. `None` if the budget runs out first.
async fn complete(runner: &mut Runner, all: &mut [Tested]) -> Option<()> {
    let needed: Faults = all.iter().flat_map(|it| &it.needs).map(|(fault, _)| *fault).collect();
    let open = lacking(runner, &needed, all).await?;
    let mut available: Faults = (0..runner.faults().len()).collect();
    let mut ways: Vec<Faults> = Vec::new();
    let ways_max = if available.len() > FEW_FAULTS { 2 } else { WAYS_MAX };
    while !open.is_empty() && ways.len() < ways_max {
        if !lacking(runner, &available, all).await?.is_empty() {
            break;
        }
        let (mut kept, mut before) = (available.clone(), Faults::new());
        let mut together = (kept.len() - needed.len()) / 2;
        while together > 1 && kept.len() > FEW_FAULTS {
            let mut fewer = kept.clone();
            (&kept - &needed).iter().rev().take(together).for_each(|fault| _ = fewer.remove(fault));
            if lacking(runner, &fewer, all).await?.is_empty() {
                kept = fewer;
            }
            together /= 2;
        }
        // One fault can mask another, which only becomes dispensable once the first has gone.
        while kept != before {
            before = kept.clone();
            for fault in (&before - &needed).into_iter().rev() {
                kept.remove(&fault);
                if !lacking(runner, &kept, all).await?.is_empty() {
                    kept.insert(fault);
                }
            }
        }
        let way = &kept - &needed;
        available = &available - &way;
        ways.push(way);
    }
    open.into_iter().for_each(|place| all[place].either.clone_from(&ways));
    Some(())
}

/// Splits episodes where their causes change, and joins what has the same causes.
fn pieces(kind: Kind, all: &[Tested]) -> Vec<Piece> {
    let mut split: Vec<Piece> = all.iter().flat_map(|it| split(kind, it)).collect();
    // Drop pieces without a cause, if others have one.
    if split.iter().any(|piece| !piece.faults().is_empty()) {
        split.retain(|piece| !piece.faults().is_empty());
    }
    order::sort_by_key(&mut split, |piece| u64::MAX - piece.amount);
    let mut pieces: Vec<Piece> = Vec::new();
    for piece in split {
        let is_alike = |it: &&mut Piece| (&it.needed, &it.either) == (&piece.needed, &piece.either);
        match pieces.iter_mut().find(is_alike) {
            Some(known) => {
                let is_apart = !known.overlaps(&piece);
                known.amount += if is_apart || !kind.is_time() { piece.amount } else { 0 };
                known.times.extend(piece.times.into_iter().filter(|_| is_apart));
                known.shares.extend(piece.shares);
            }
            None => pieces.push(piece),
        }
    }
    order::sort_by_key(&mut pieces, |piece| piece.times[0]);
    pieces
}

/// An outage has a new piece where a fault's stretch begins after those of all earlier faults.
fn split(kind: Kind, Tested { episode, needs, either }: &Tested) -> Vec<Piece> {
    let stretch = |(fault, it): &(usize, Missing)| (it.longest().unwrap_or(episode.when), *fault);
    let mut stretches: Vec<(Interval, usize)> = needs.iter().map(stretch).collect();
    order::sort(&mut stretches);
    let mut groups: Vec<(Time, Faults)> = vec![(episode.when.0, Faults::new())];
    let mut until = None;
    for ((from, to), fault) in stretches {
        if kind.is_time() && either.is_empty() && until.is_some_and(|until| until <= from) {
            groups.push((from, Faults::new()));
        }
        groups.last_mut().expect("there is one").1.insert(fault);
        until = until.max(Some(to));
    }
    let ends: Vec<Time> = groups.iter().skip(1).map(|it| it.0).chain([episode.when.1]).collect();
    let piece = |((from, mut needed), to): ((Time, Faults), Time)| {
        let either = match &either[..] {
            [only] => {
                needed.extend(only);
                Vec::new()
            }
            ways => ways.to_vec(),
        };
        let share = |it: &&Part| match kind.is_time() {
            true => it.when.1.min(to).since(it.when.0.max(from)).0,
            false => it.amount,
        };
        let worst = episode.parts.iter().rev().max_by_key(share).expect("it has parts");
        let amount = if kind.is_time() { to.since(from).0 } else { episode.amount };
        Piece {
            times: vec![(from, to)],
            shares: vec![(worst.of, (from, to))],
            worst: (worst.of, worst.partition),
            amount,
            needed,
            either,
        }
    };
    groups.into_iter().zip(ends).map(piece).collect()
}
