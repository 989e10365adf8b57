//! A fault that only shifts the timing is no cause.

use highwater_protocol::Micros;
use highwater_sim::ledger::DELAY;
use highwater_sim::ledger::harms::{Harm, Kind};
use highwater_sim::waits::{Outage, Phase};

use crate::causes::{Cause, Faults};
use crate::episode::Episode;
use crate::{Question, Runner, Trial};

/// The faults are tried later by each of these. They share no period with a usual rate or timer.
const SHIFTS: [u64; 7] = [13_700, 331_900, 2_300, 57_100, 709_300, 5_900, 149_300];
/// The other shifts are tried only if one of so many first ones changes the result.
const FIRST_SHIFTS: usize = 2;

/// How a harm to records depends on the instants of its faults.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Timing {
    /// How many instants were tried, the script's own included, and how many of them had the harm.
    pub tried: u64,
    pub harmed: u64,
    /// The faults without which the harm comes about as often, at other instants.
    pub shifting: Faults,
}

/// How many trials have the harm, without one fault and with the others later.
async fn harmed(
    runner: &mut Runner,
    kind: Kind,
    without: Option<usize>,
    shifts: &[u64],
) -> Option<u64> {
    let trial = |shift: &u64| Trial {
        without: Vec::from_iter(without),
        shift: Micros(*shift),
        schedule: None,
        question: if kind == Kind::Lost { Question::Lost(1..=u64::MAX) } else { Question::Harms },
    };
    let trials: Vec<Trial> = shifts.iter().map(trial).collect();
    runner.run_ahead(&trials);
    let mut harmed = 0;
    for trial in &trials {
        let harms = runner.harms(trial).await?;
        harmed += u64::from(harms.iter().any(|harm| harm.kind == kind));
    }
    Some(harmed)
}

/// Tries nearby instants, and takes the faults that only shift the timing out of the cause.
pub(crate) async fn test(runner: &mut Runner, harm: &Harm, cause: &mut Cause) -> Option<()> {
    let (kind, faults) = (harm.kind, cause.faults());
    // Without a steady load, the script's own instants place each record.
    let has_load = runner.schedule().producers.iter().any(|spec| spec.interval.is_some());
    let is_brief = harm.parts.iter().all(|part| part.when.1.since(part.when.0) < DELAY);
    (has_load && is_brief && !kind.is_time() && !faults.is_empty()).then_some(())?;
    let (first, rest) = SHIFTS.split_at(FIRST_SHIFTS);
    let early =
        harmed(runner, kind, None, first).await.filter(|harmed| *harmed < FIRST_SHIFTS as u64)?;
    let with_all = early + harmed(runner, kind, None, rest).await?;
    let mut shifting = Faults::new();
    for fault in &faults {
        if shifting.len() + 1 < faults.len()
            && 2 * harmed(runner, kind, Some(*fault), &SHIFTS).await? >= with_all.max(1)
        {
            shifting.insert(*fault);
        }
    }
    cause.pieces.iter_mut().for_each(|piece| piece.needed = &piece.needed - &shifting);
    cause.timing = Some(Timing { tried: SHIFTS.len() as u64 + 1, harmed: with_all + 1, shifting });
    Some(())
}

/// The `needed` faults without which the client has the same wait at another time. Only a fault
/// that was over before the outage can be one.
pub(crate) async fn only_moving(runner: &mut Runner, episode: &Episode, needed: Faults) -> Faults {
    let mut moving = Faults::new();
    let Some(outage) = Outage::of(episode.kind, &episode.parts[0]).filter(|_| needed.len() > 1)
    else {
        return moving;
    };
    let mut own = None;
    for fault in needed {
        let actions = &runner.faults()[fault].actions;
        let last = &runner.schedule().actions[actions[actions.len() - 1] as usize];
        let is_over = last.action.kind() == highwater_sim::ActionKind::Recovery
            && last.at + DELAY < outage.when.0;
        if is_over && own.is_none() {
            own = runner.phases(&Trial::default(), outage).await;
        }
        if is_over
            && let Some(own) = &own
            && has_same_wait(runner, outage, own, fault).await == Some(true)
        {
            moving.insert(fault);
        }
    }
    moving
}

async fn has_same_wait(
    runner: &mut Runner,
    outage: Outage,
    own: &[Phase],
    without: usize,
) -> Option<bool> {
    let longest = own
        .iter()
        .filter(|phase| (outage.when.0..outage.when.1).contains(&phase.from))
        .max_by_key(|phase| phase.length())?;
    let count = |all: &[Phase]| {
        all.iter()
            .filter(|phase| {
                phase.has_same_obstacles(longest) && phase.length() * 4 >= longest.length()
            })
            .count()
    };
    let trial = Trial { without: vec![without], ..Trial::default() };
    Some(count(&runner.phases(&trial, outage).await?) >= count(own))
}
