//! The story of an outage: its phases, from start to end.

use std::cmp::Reverse;

use highwater_protocol::{Micros, Time, order};
use highwater_sim::ledger::harms::{Harm, Kind};
use highwater_sim::ledger::{DELAY, clipped, total};
use highwater_sim::waits::{Outage, Phase, Wait, WaitKind, Waiter};
use highwater_words::count;

use super::{CauseWriter, Step, StepKind, Story, rough_instant};
use crate::causes::longest_outages;
use crate::message::figures::rough_duration;
use crate::message::join;
use crate::message::waits::paragraph;
use crate::why::ToldPhase;

/// So many different outages of a harm are told, and so many partitions or clients named for each.
const OUTAGES_MAX: usize = 6;
const NAMES_MAX: usize = 4;
/// With more phases, the story says where the time went.
const PHASES_MAX: usize = 10;

/// Whether two outages had the same faults and timers at about the same times.
fn is_alike(one: &[Phase], other: &[Phase]) -> bool {
    let outline = |phases: &[Phase]| {
        Vec::from_iter(
            phases.iter().filter(|phase| phase.length() > DELAY && !phase.is_retry()).map(
                |phase| {
                    let faults =
                        phase.obstacles().filter(|wait| wait.kind.is_fault()).map(|wait| wait.kind);
                    (
                        phase.to,
                        (
                            phase.obstacles().next().map(|wait| wait.kind),
                            phase.name(),
                            Vec::from_iter(faults),
                        ),
                    )
                },
            ),
        )
    };
    let is_near = |one: Time, other: Time| one.0.abs_diff(other.0) <= DELAY.0;
    let [own, theirs] = [one, other].map(outline);
    one.first().zip(other.first()).is_some_and(|(one, other)| is_near(one.from, other.from))
        && own.len() == theirs.len()
        && own
            .iter()
            .zip(&theirs)
            .all(|(own, theirs)| is_near(own.0, theirs.0) && own.1 == theirs.1)
}

impl CauseWriter<'_> {
    pub(super) fn tell_outages(&self, harm: &Harm, story: &mut Story) {
        let t = self.sentences.story();
        let mut groups: Vec<(Vec<Outage>, Vec<Phase>)> = Vec::new();
        for outage in longest_outages(harm)
            .into_iter()
            .filter(|outage| harm.kind != Kind::Leaderless || !self.was_noticed(outage))
        {
            let phases = self.why.phases(outage);
            match groups.iter_mut().find(|(_, known)| is_alike(known, &phases)) {
                Some((outages, _)) => outages.push(outage),
                None => groups.push((vec![outage], phases)),
            }
        }
        if let Some((longest, _)) = groups.get(OUTAGES_MAX) {
            let told: usize = groups[..OUTAGES_MAX].iter().map(|(outages, _)| outages.len()).sum();
            story.notes.push(t.more_outages(
                &count(harm.parts.len() - told),
                &rough_duration(longest[0].length()),
            ));
        }
        groups.truncate(OUTAGES_MAX);
        order::sort_by_key(&mut groups, |(outages, _)| outages[0].when.0);
        let differs = |of: fn(&highwater_sim::ledger::harms::Part) -> Option<u16>| {
            harm.parts.iter().any(|part| of(part) != of(&harm.parts[0]))
        };
        let (by_client, by_partition) =
            (differs(|part| Some(part.of)), differs(|part| Some(part.partition?.0)));
        for (outages, mut phases) in groups {
            let drained = (harm.kind == Kind::Slow).then(|| self.drained(&mut phases)).flatten();
            if harm.kind == Kind::Slow {
                story.notes.extend(self.slowness(outages[0], &phases));
            }
            let mut steps = match harm.kind == Kind::Slow || phases.len() > PHASES_MAX {
                true => self.time_spent(outages[0], phases),
                false => self.steps(self.why.told(outages[0], phases)),
            };
            if let Some(first) = steps.first_mut().filter(|_| by_client || by_partition) {
                first.text = t.scoped(&self.scope(&outages, by_client), &first.text);
            }
            story.steps.extend(steps.into_iter().chain(drained));
        }
    }

    /// Whether the story of a producer's outage has this time without a leader.
    fn was_noticed(&self, outage: &Outage) -> bool {
        let own = self.ledger.partitions.iter().find(|own| own.partition == outage.partition);
        let noticed = own.map_or(Micros::ZERO, |own| {
            total(&Vec::from_iter(clipped(&own.writes_stopped, outage.when)))
        });
        noticed > Micros::ZERO && outage.length() <= noticed + DELAY
    }

    pub(super) fn step(&self, told: &ToldPhase) -> Step {
        Step {
            when: (told.phase.from, told.phase.to),
            text: self.sentences.phase(told),
            kind: StepKind::Phase,
        }
    }

    /// `orders/0, and likewise orders/1 and orders/2`
    fn scope(&self, outages: &[Outage], by_client: bool) -> String {
        let (t, names) = (self.sentences.story(), self.sentences.names());
        let name = |outage: &Outage| match self
            .why
            .run()
            .schedule()
            .waiter_name(outage.waiter)
            .filter(|_| by_client)
        {
            Some(client) => t.of_client(names.partition(outage.partition), client),
            None => names.partition(outage.partition).to_owned(),
        };
        let mut others = outages[1..].to_vec();
        order::sort(&mut others);
        match others.len() {
            0 => name(&outages[0]),
            1..NAMES_MAX => {
                t.likewise(&name(&outages[0]), &names.list(others.iter().map(name).collect()))
            }
            more => t.likewise(&name(&outages[0]), &t.more(&count(more))),
        }
    }

    /// One step for all phases with the same obstacles.
    fn time_spent(&self, outage: Outage, mut phases: Vec<Phase>) -> Vec<Step> {
        order::sort_by_key(&mut phases, |phase| Reverse(phase.length()));
        let mut steps = Vec::new();
        while let Some(longest) = phases.first().cloned() {
            let same: Vec<Phase> =
                phases.extract_if(.., |phase| phase.has_same_obstacles(&longest)).collect();
            let length = Micros(same.iter().map(|phase| phase.length().0).sum());
            let told = &self.why.told(outage, vec![longest])[0];
            let mut step = self.step(told);
            if same.len() > 1 {
                step.when = same
                    .iter()
                    .fold(step.when, |(from, to), phase| (from.min(phase.from), to.max(phase.to)));
                let in_all =
                    self.sentences.story().in_all(&count(same.len()), &rough_duration(length));
                step.text = paragraph([self.sentences.chain(told), in_all]);
            }
            steps.push(step);
        }
        order::sort_by_key(&mut steps, |step| step.when);
        steps
    }

    /// While too few replicas are back, a phase without an ending goes with the next one.
    fn steps(&self, all: Vec<ToldPhase>) -> Vec<Step> {
        let (mut steps, mut open): (Vec<Step>, Option<ToldPhase>) = (Vec::new(), None);
        let lack = |told: &ToldPhase| {
            told.phase
                .obstacles()
                .find(|wait| matches!(wait.kind, WaitKind::MinIsr | WaitKind::EligibleReplica))
                .cloned()
        };
        for told in all {
            match open
                .filter(|last| lack(last).is_some() && lack(last) == lack(&told))
                .zip(steps.last_mut())
            {
                Some((last, step)) => {
                    let errors =
                        if last.errors == told.errors { Vec::new() } else { told.errors.clone() };
                    let text =
                        self.sentences.phase(&ToldPhase { goes_on: true, errors, ..told.clone() });
                    step.text = join(
                        &step.text,
                        &self.sentences.story().since(&rough_instant(told.phase.from), &text),
                    );
                    step.when.1 = told.phase.to;
                }
                None => steps.push(self.step(&told)),
            }
            open = Some(told).filter(|own| {
                own.results.is_empty() && own.repair.is_none() && own.request.is_none()
            });
        }
        steps
    }

    /// Why a small delay made a long wait, and why nothing removed it.
    fn slowness(
        &self,
        Outage { waiter, partition, when: (from, to) }: Outage,
        phases: &[Phase],
    ) -> Vec<String> {
        let (t, history) = (self.sentences.story(), self.why.run().history());
        let Waiter::Producer(index) = waiter else { return Vec::new() };
        let to = phases.last().map_or(to, |last| last.to);
        let own = &history.producers[usize::from(index)];
        let [sent, acknowledged] = [&own.produced, &own.acknowledged]
            .map(|series| series.at(Time(to.0 - 1)).unwrap_or(0) - series.at(from).unwrap_or(0));
        let mut waits = phases.iter().flat_map(Phase::obstacles);
        let is_slow = |wait: &Wait| {
            matches!(wait.kind, WaitKind::SlowDisk | WaitKind::SlowBroker | WaitKind::SlowLink)
        };
        let is_queued = sent * 9 > acknowledged * 10;
        let is_serial = is_queued && phases.iter().flat_map(Phase::obstacles).any(is_slow);
        let is_steady = history
            .partition(partition)
            .is_some_and(|own| own.changes_until(from).len() == own.changes_until(to).len());
        let stayed =
            waits.rfind(|wait| is_steady && wait.kind == WaitKind::Followers).and_then(|wait| {
                Some(t.stayed_in_isr(
                    &self.sentences.names().nodes(&wait.peers),
                    &self.sentences.timer(wait, &wait.timeout?),
                ))
            });
        let notes = [
            Some(t.meanwhile(&count(acknowledged))),
            is_queued.then(|| t.backlog(&count(sent))),
            is_serial.then(|| t.one_at_a_time.to_owned()),
            stayed,
        ];
        vec![paragraph(notes.into_iter().flatten())]
    }

    /// Takes the phases off the end in which writes only waited for ordinary replication.
    fn drained(&self, phases: &mut Vec<Phase>) -> Option<Step> {
        let last = phases.iter().rposition(|phase| {
            phase.obstacles().any(|wait| {
                !matches!(
                    wait.kind,
                    WaitKind::Followers | WaitKind::EarlierRequest | WaitKind::EarlierRecords
                )
            })
        })?;
        let rest = phases.split_off(last + 1);
        let text = self.sentences.story().drained.to_owned();
        Some(Step { when: (rest.first()?.from, rest.last()?.to), text, kind: StepKind::Phase })
    }
}
