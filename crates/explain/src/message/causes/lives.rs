//! The story of a harm to records: their life, with the decisions and rules that ended it so.

use std::cmp::Reverse;

use highwater_protocol::{Micros, Time, order};
use highwater_sim::ledger::harms::{Harm, Kind};
use highwater_sim::waits::{WaitKind, Waiter};
use highwater_words::count;

use super::{Cause, CauseWriter, Step, StepKind, Story};
use crate::causes::Suspect;
use crate::message::figures::rough_duration;
use crate::message::join;
use crate::why::{
    Because, Explanation, InGroup, InTransaction, Reason, Stage, StageKind, Subject, What,
};
use highwater_protocol::group::GroupId;
use highwater_protocol::transaction::Ending;

/// Subjects within this time of each other are one episode.
const TOGETHER: Micros = Micros::from_secs(5);
/// The records of further episodes, stages and subjects are only counted.
const EPISODES_MAX: usize = 3;
const STAGES_MAX: usize = 24;
const SUBJECTS_MAX: usize = 4;

/// Whether a reason adds a rule of Kafka to the stages of a life.
fn is_rule(because: &Because) -> bool {
    use Because::*;
    matches!(
        because,
        SlowLink { .. }
            | SlowAnswers { .. }
            | JoinedIsr { .. }
            | BelowEpochStart { .. }
            | FencedJoins { .. }
            | StaleProposal { .. }
            | NotCounted { .. }
            | ProposalForgotten { .. }
            | OldMinimum { .. }
            | RemovedInElr { .. }
            | ReplicaDeleted { .. }
            | CutAtHighWatermark { .. }
            | AskedEpochEnd { .. }
            | HeardLate { .. }
            | UncleanAllowed { .. }
            | NoElr
            | DiskFull { .. }
            | Preferred { .. }
            | DependsOn(_)
            | NotIdempotent { .. }
            | Transaction(_)
            | Phase(_)
    )
}

impl CauseWriter<'_> {
    pub(super) fn tell_life(&self, harm: &Harm, cause: &Cause, story: &mut Story) {
        let mut life = self.why.life(self.ledger, harm.kind);
        let has_life = !life.is_empty();
        let rest = life.split_off(life.len().min(STAGES_MAX));
        let mut untold: u64 = rest
            .iter()
            .filter(|stage| stage.kind.counts_records())
            .map(|stage| stage.records)
            .sum();
        let step = |stage: &Stage| Step {
            when: stage.when,
            text: self.sentences.stage(stage),
            kind: StepKind::Records,
        };
        let mut steps: Vec<Step> = life.iter().map(step).collect();
        for (place, subjects) in self.episodes(harm).iter().enumerate() {
            let latest = subjects.iter().map(|subject| subject.time).max().unwrap_or_default();
            let told = if place < EPISODES_MAX { subjects.len().min(SUBJECTS_MAX) } else { 0 };
            if told > 0 {
                steps.extend(self.background(harm, subjects[0], has_life));
            }
            if !has_life {
                steps.extend(subjects[..told].iter().filter_map(|subject| self.progress(subject)));
                untold += subjects[told..].iter().map(|subject| subject.share().1).sum::<u64>();
                steps.extend(
                    subjects[..told].iter().flat_map(|subject| self.records(subject, latest)),
                );
            }
        }
        steps.extend(self.long_transactions(harm).unwrap_or_default());
        let last =
            steps.iter().map(|step| step.when.1).filter(|time| *time < self.why.run().now()).max();
        if harm.kind != Kind::Failed && steps.iter().all(|step| step.kind != StepKind::Phase) {
            steps.extend(self.returns(cause).filter(|step| Some(step.when.0) <= last));
        }
        story.steps = in_order(steps);
        let error = match self.statement(harm.kind) {
            Some(crate::Headline::Delivery(own)) => own.error,
            _ => life
                .iter()
                .find(|stage| stage.kind == StageKind::Refused)
                .and_then(|stage| stage.error)
                .filter(|_| !self.why.run().schedule().has_transactions()),
        };
        story.notes.extend(
            error.map(|error| {
                crate::message::errors::meaning(error, self.sentences.lang()).to_owned()
            }),
        );
        story
            .notes
            .extend((untold > 0).then(|| self.sentences.story().more_records(&count(untold))));
    }

    /// The subjects of a harm, the largest first. Of a loop, only the first round.
    fn episodes(&self, harm: &Harm) -> Vec<Vec<&Subject>> {
        let all = self.why.subjects().iter().filter(|subject| {
            subject.harms().contains(&harm.kind) && !self.why.is_grouped_with_earlier(subject)
        });
        let all: Vec<&Subject> = all.collect();
        let mut episodes: Vec<Vec<&Subject>> = all
            .chunk_by(|one, next| next.time.since(one.time) <= TOGETHER)
            .map(<[_]>::to_vec)
            .collect();
        episodes.truncate(if harm.kind == Kind::Loop { 1 } else { usize::MAX });
        episodes.iter_mut().for_each(|subjects| {
            order::sort_by_key(subjects, |subject| Reverse(subject.share().1))
        });
        order::sort_by_key(&mut episodes, |subjects| Reverse(subjects[0].share().1));
        episodes
    }

    /// `None` if the faults, or the story of an outage, say as much.
    fn reason(&self, kind: Kind, same: &[&Reason], otherwise: Time) -> Option<Step> {
        let time = match &same[0].because {
            Because::Fault(_) => return None,
            Because::SlowLink { .. }
                if self.causes.refutes(kind, |suspect| *suspect == Suspect::Links) =>
            {
                return None;
            }
            Because::SlowLink { .. } => Time::ZERO,
            Because::Phase(told) => {
                let mut phases = self
                    .causes
                    .outages
                    .iter()
                    .filter(|(outage, _)| outage.waiter != Waiter::Partition)
                    .flat_map(|(_, own)| own);
                let is_told = phases.any(|own| {
                    (own.from..=own.to).contains(&told.phase.seen)
                        && own.has_same_obstacles(&told.phase)
                });
                return (!is_told && told.phase.obstacles().next().is_some())
                    .then(|| self.step(told));
            }
            _ => same[0].time.unwrap_or(otherwise),
        };
        Some(Step {
            when: (time, time),
            text: self.sentences.together(same),
            kind: StepKind::Reason,
        })
    }

    /// The poll after which a member stayed away for too long.
    fn long_poll(&self, reason: &Reason, subject: &Subject) -> Option<Step> {
        let Because::Group(InGroup::PollTimedOut { member }) = reason.because else { return None };
        let (run, time) = (self.why.run(), Time(reason.time?.0.checked_sub(reason.duration()?.0)?));
        let (index, partition) = (run.consumer_index(member)?, subject.partition?);
        let chain = run.probe(time, |probe| probe.chain(Waiter::Consumer(index as u16), partition));
        let records = chain.first().filter(|wait| wait.kind == WaitKind::Processing)?.number;
        let each = run.schedule().consumers[index].config.process_time;
        let text = self.sentences.story().long_poll(
            &count(records),
            &rough_duration(each),
            &rough_duration(each * records),
        );
        Some(Step { when: (time, time), text, kind: StepKind::Records })
    }

    /// How far a group had processed and committed, before a member started elsewhere.
    fn progress(&self, subject: &Subject) -> Option<Step> {
        let (group, id) = (usize::from(subject.what.group()?.0), subject.partition?);
        let ledger = &self.ledger.groups[group];
        let start = match subject.what {
            What::Repeated { .. } => {
                ledger
                    .repeated
                    .iter()
                    .find(|own| (own.offsets.partition, own.times.0) == (id, subject.time))?
                    .start
            }
            What::Skipped { .. } => {
                ledger
                    .skipped
                    .iter()
                    .find(|own| (own.offsets.partition, own.time) == (id, subject.time))?
                    .start
            }
            _ => return None,
        };
        let own = self.why.run().history().groups[group].partition(id)?;
        let (time, position) = own
            .position
            .get(own.position.count_until(Time(start.time.0.checked_sub(1)?)).checked_sub(1)?);
        let time = own
            .committed
            .iter()
            .map(|(time, _)| time)
            .filter(|at| *at < start.time && matches!(subject.what, What::Skipped { .. }))
            .fold(time, Time::max);
        let (t, partition) = (self.sentences.story(), self.sentences.names().partition(id));
        let text = match own.committed_at(time) {
            Some(committed) => t.progress(partition, &count(position), &count(committed)),
            None => t.progress_uncommitted(partition, &count(position)),
        };
        Some(Step { when: (time, time), text, kind: StepKind::Decision })
    }

    /// When the processes were started again that a harm's faults had ended.
    fn returns(&self, cause: &Cause) -> impl Iterator<Item = Step> {
        let actions =
            cause.faults().into_iter().flat_map(|line| &self.causes.faults[line].actions[1..]);
        actions.filter_map(|index| {
            let time = self.why.run().schedule().actions[*index as usize].at;
            let nodes = Some(self.why.started_at(time)).filter(|nodes| !nodes.is_empty())?;
            Some(Step {
                when: (time, time),
                text: self.sentences.started(&nodes),
                kind: StepKind::Decision,
            })
        })
    }

    /// A subject's records, in the groups that had different fates.
    fn records(&self, subject: &Subject, time: Time) -> Vec<Step> {
        let run = self.why.run();
        let step = |time, text| Step { when: (time, time), text, kind: StepKind::Records };
        let said = |what| {
            self.sentences.subject(&Subject { what, ..subject.clone() })
                + self.sentences.full_stop()
        };
        let whole = step(time, said(subject.what.clone()));
        let parts = || match subject.what {
            What::Skipped { offsets: (first, end), records, .. } => {
                let start = run
                    .history()
                    .log_start(subject.partition?)?
                    .at(subject.time)
                    .filter(|start| *start > first && records == end.abs_diff(first))?;
                let deleted = start.min(end).abs_diff(first);
                Some(vec![
                    whole.clone(),
                    step(
                        time,
                        self.sentences.story().deleted(
                            &count(start),
                            &count(deleted),
                            &count(records - deleted),
                        ),
                    ),
                ])
            }
            // A removed member can work on beside its successor.
            What::Repeated { group, consumer, offsets: (first, end), records } => {
                let (index, id) = (usize::from(group.0), subject.partition?);
                let repeat = self.ledger.groups[index]
                    .repeated
                    .iter()
                    .find(|own| (own.offsets.partition, own.times.0) == (id, subject.time))?;
                let member = run.consumer_node(repeat.earlier.0.into());
                let reached = run.history().groups[index]
                    .partition(id)?
                    .position
                    .at(Time(repeat.start.time.0 - 1))?
                    .max(first);
                (member != consumer && repeat.earlier.1 > repeat.start.time && reached < end)
                    .then_some(())?;
                let early: u64 = repeat
                    .offsets
                    .ranges
                    .iter()
                    .map(|(from, to)| reached.min(*to).abs_diff(reached.min(*from)))
                    .sum();
                let part =
                    |offsets, records| said(What::Repeated { group, consumer, offsets, records });
                let both =
                    self.sentences
                        .together(&[&InGroup::WorkedOn { member, successor: consumer }.into()]);
                let rest = part((reached, end), records - early);
                let later = step(
                    repeat.earlier.1.max(repeat.times.1),
                    if early > 0 { join(&both, &rest) } else { rest },
                );
                Some(
                    (early > 0)
                        .then(|| step(time, part((first, reached), early)))
                        .into_iter()
                        .chain([later])
                        .collect(),
                )
            }
            _ => None,
        };
        parts().unwrap_or_else(|| vec![whole])
    }

    /// The other producers that had started with a transactional id that was taken over.
    fn rivals(&self, explanation: &Explanation) -> Vec<Step> {
        let (run, producers) = (self.why.run(), &self.why.run().schedule().producers);
        let taken = explanation
            .reasons
            .iter()
            .find(|own| own.because == Because::Transaction(InTransaction::TakenOver));
        let own = explanation.subject.what.client().and_then(|node| run.producer_index(node));
        let Some((time, own)) = taken.and_then(|reason| reason.time).zip(own) else {
            return Vec::new();
        };
        let rivals = producers.iter().enumerate().filter(|(index, spec)| {
            *index != own
                && spec.start <= time
                && spec.config.transactional_id == producers[own].config.transactional_id
        });
        let steps = rivals.map(|(index, spec)| {
            let name = self.sentences.names().writer(run.producer_node(index));
            Step {
                when: (spec.start, spec.start),
                text: crate::message::capital(self.sentences.story().same_id(&name)),
                kind: StepKind::Decision,
            }
        });
        steps.collect()
    }

    /// The decisions and rules behind a subject.
    fn background(&self, harm: &Harm, subject: &Subject, has_life: bool) -> Vec<Step> {
        let mut steps = Vec::new();
        let explanation = self.why.tell_group(subject).explanation;
        let decisions =
            self.why.decisions(&explanation.subject).into_iter().filter(|_| harm.kind.is_grave());
        steps.extend(decisions.map(|stage| Step {
            when: stage.when,
            text: self.sentences.stage(&stage),
            kind: StepKind::Decision,
        }));
        steps.extend(self.rivals(&explanation));
        let reasons =
            explanation.story().into_iter().filter(|same| !has_life || is_rule(&same[0].because));
        let last = explanation
            .reasons
            .iter()
            .filter(|own| matches!(own.because, Because::Transaction(_)))
            .filter_map(|own| own.time);
        let time = last.fold(subject.time, Time::max);
        steps.extend(reasons.filter_map(|same| self.reason(harm.kind, &same, time)));
        steps.extend(
            explanation.reasons.iter().filter_map(|reason| self.long_poll(reason, subject)),
        );
        steps
    }

    /// Why an application's transactions time out again and again.
    fn long_transactions(&self, harm: &Harm) -> Option<Vec<Step>> {
        let (run, t, of) = (self.why.run(), self.sentences.story(), harm.parts[0].of);
        let schedule = run.schedule();
        let step = |time, text| Step { when: (time, time), text, kind: StepKind::Reason };
        if harm.kind == Kind::Aborted {
            let spec = &schedule.producers[usize::from(of)];
            let length = spec.config.transaction_interval.filter(|length| {
                spec.interval.is_some() && *length >= spec.config.transaction_timeout_ms
            })?;
            return Some(vec![step(
                harm.parts[0].when.0,
                t.long_transactions(&rough_duration(length)),
            )]);
        }
        let mut members = schedule.members(GroupId(of)).filter(|_| harm.kind == Kind::Loop);
        members.find_map(|(index, member)| {
            let producer = schedule.output_of(index)?;
            let mut ends =
                run.history().producers[producer].transactions.iter().filter_map(|span| span.ended);
            let (ended, _) = ends.find(|(_, how)| *how != Ending::Committed)?;
            let reason =
                self.why.end_of_transaction(producer, (Time::ZERO, ended)).into_iter().next()?;
            let poll = t.whole_poll(
                &count(member.config.max_poll_records),
                &rough_duration(member.config.process_time),
            );
            Some(vec![step(reason.time?, self.sentences.together(&[&reason])), step(ended, poll)])
        })
    }
}

/// Without repetitions, and with the steps of one instant as one.
fn in_order(mut steps: Vec<Step>) -> Vec<Step> {
    let mut joined: Vec<Step> = Vec::new();
    order::sort_by_key(&mut steps, |step| (step.when.0, step.when.1 > step.when.0, step.kind));
    let mut said = Vec::new();
    for step in steps {
        let key = (step.text.clone(), (step.kind != StepKind::Reason).then_some(step.when));
        match joined.last_mut() {
            _ if said.contains(&key) => {}
            Some(last) if last.time() == step.time() && last.kind != StepKind::Phase => {
                last.text = join(&last.text, &step.text)
            }
            _ => joined.push(step),
        }
        said.push(key);
    }
    joined
}
