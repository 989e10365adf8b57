//! All that the steps of a story could tell, each with its weight.

use std::rc::Rc;

use highwater_protocol::{Micros, PartitionId, Time, order};
use highwater_scenario::Names;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{DELAY, Interval};
use highwater_sim::{Action, ActionKind, Ledger};
use highwater_words::count;

use super::StoryWriter;
use crate::causes::{Causes, Faults};
use crate::message::figures::list;
use crate::why::{Because, Fault, InGroup, InTransaction, Obstacle, Reason, Root, Stage};
use crate::why::{StageKind, Turn, TurnKind, What};

/// Stages of one kind within this time are told together.
const TOGETHER: Micros = Micros::from_secs(5);
/// A change of a partition that comes this close to a phase's end has ended it.
pub(super) const NEAR: Micros = Micros::from_millis(400);
/// More obstacles of one row are one step.
const ALIKE_MAX: usize = 2;

/// When there is no room for all, the first are told.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Weight {
    Deciding,
    Cause,
    /// A link that had to be cut or slow.
    Link,
    Recovery,
    OfWorstHarm,
    OfFurtherHarm,
    Background,
}

/// In their order within an instant.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Source {
    Fault,
    Turn,
    Records,
    Wait,
    Outcome,
}

#[derive(Clone, Debug)]
pub(super) struct Moment {
    pub when: Interval,
    /// Without its full stop. Empty for a wait that only gives its step a length.
    pub text: String,
    /// Whom the text begins with, or empty.
    pub who: String,
    pub weight: Weight,
    pub source: Source,
    /// The schedule's actions, or for a wait the places of its obstacles.
    pub places: Vec<usize>,
}

fn moment(time: Time, text: String, weight: Weight, source: Source) -> Moment {
    Moment { when: (time, time), text, who: String::new(), weight, source, places: Vec::new() }
}

fn is_near(one: Time, other: Time) -> bool {
    one.0.abs_diff(other.0) <= NEAR.0
}

impl StoryWriter<'_> {
    pub(super) fn moments(
        &self,
        ledger: &Ledger,
        causes: &Causes,
        lead: Option<&Root>,
    ) -> Vec<Moment> {
        let mut all = self.waits(lead);
        let mut faults: Vec<(Fault, Weight)> = Vec::new();
        for wait in &all {
            let own = wait.places.iter().flat_map(|place| &self.diagnosis.obstacles[*place].faults);
            faults.extend(own.map(|fault| (*fault, wait.weight)));
        }
        let records = self.worst().map(|kind| self.life(ledger, kind)).unwrap_or_default();
        let root = self.diagnosis.of(self.worst()).next();
        let events = root.map(|root| self.events(root, records.is_empty())).unwrap_or_default();
        all.extend(records.into_iter().chain(events));
        let is_of_records = root.is_some_and(|root| root.wait.is_none() && root.kind.is_some());
        let turns = self.why.turns(&self.partitions_told());
        for (place, turn) in turns.iter().enumerate() {
            let is_last = place + 1 == turns.len();
            let Some(weight) = self.weigh(turn, &all, root, is_last) else { continue };
            let behind = turn.faults.iter().filter(|_| !is_of_records);
            faults.extend(behind.map(|fault| (*fault, weight.max(Weight::Background))));
            let who = self.names().nodes(&turn.nodes);
            all.push(Moment { who, ..moment(turn.time, self.turn(turn), weight, Source::Turn) });
        }
        all.extend(self.script(causes, faults));
        all
    }

    fn is_stated(&self, kind: Kind) -> bool {
        self.assessment.stated().any(|(_, harm)| harm.kind == kind)
    }

    fn waits(&self, lead: Option<&Root>) -> Vec<Moment> {
        let obstacles = &self.diagnosis.obstacles;
        let weight = |own: &Rc<Obstacle>| {
            let is_it = |root: &Root| root.wait.as_ref().is_some_and(|it| Rc::ptr_eq(&it.0, own));
            let is_long = own.length() > DELAY;
            match () {
                () if lead.is_some_and(is_it) => Some(Weight::Deciding),
                () if is_long && self.diagnosis.of(self.worst()).any(is_it) => {
                    Some(Weight::OfWorstHarm)
                }
                () => (is_long && own.holds.iter().any(|hold| self.is_stated(hold.kind)))
                    .then_some(Weight::OfFurtherHarm),
            }
        };
        let weighed: Vec<(usize, Weight)> =
            (0..obstacles.len()).filter_map(|it| Some((it, weight(&obstacles[it])?))).collect();
        let key = |place: usize| {
            let own = &obstacles[place];
            (own.row, own.holds.iter().find_map(|hold| Some(hold.wait.as_ref()?.kind)))
        };
        let mut groups: Vec<Vec<(usize, Weight)>> = Vec::new();
        for own in &weighed {
            let is_frequent =
                weighed.iter().filter(|it| key(it.0) == key(own.0)).count() > ALIKE_MAX;
            match groups.iter_mut().find(|known| is_frequent && key(known[0].0) == key(own.0)) {
                Some(known) => known.push(*own),
                None => groups.push(vec![*own]),
            }
        }
        let told = |group: Vec<(usize, Weight)>| {
            let own: Vec<&Obstacle> = group.iter().map(|it| &*obstacles[it.0]).collect();
            Moment {
                when: (own[0].when.0, own.iter().map(|it| it.when.1).max().unwrap_or_default()),
                text: self.step_of(&own),
                who: self.held_up(&own).unwrap_or_default(),
                weight: group.iter().map(|it| it.1).min().unwrap_or(Weight::Background),
                source: Source::Wait,
                places: group.iter().map(|it| it.0).collect(),
            }
        };
        groups.into_iter().map(told).collect()
    }

    /// Those of the worst harm and of its obstacles; without a harm, all but Kafka's own.
    fn partitions_told(&self) -> Vec<PartitionId> {
        let history = self.why.run().history();
        let Some(worst) = self.why.harms().find(|harm| Some(harm.kind) == self.worst()) else {
            let all = history.partitions.iter().map(|own| own.partition);
            return all.filter(|id| !history.is_internal(*id)).collect();
        };
        let holds = self.diagnosis.obstacles.iter().flat_map(|own| &own.holds);
        let holds = holds.filter(|hold| hold.wait.is_some() && self.is_stated(hold.kind));
        let own = worst.parts.iter().filter_map(|part| part.partition);
        order::distinct(own.chain(holds.map(|hold| hold.partition())))
    }

    /// `None` for a change that is no part of the story.
    fn weigh(
        &self,
        turn: &Turn,
        told: &[Moment],
        root: Option<&Root>,
        is_last: bool,
    ) -> Option<Weight> {
        let mut reasons = root.into_iter().flat_map(|root| &root.evidence.reasons);
        let is_election = matches!(turn.kind, TurnKind::Elected | TurnKind::ElectedUnclean);
        let is_then = |own: &&Moment| own.source == Source::Outcome && own.when.0 == turn.time;
        if is_election && told.iter().filter(is_then).any(|own| own.weight == Weight::Deciding) {
            return None;
        }
        let is_wrong = |own: &Reason| match own.because {
            Because::JoinedIsr { time, .. } => time == turn.time,
            _ => false,
        };
        if reasons.any(is_wrong) {
            return Some(Weight::Deciding);
        }
        let ended = told.iter().filter(|own| own.source == Source::Wait && own.places.len() == 1);
        let ended = ended.filter(|own| {
            let mut holds = self.diagnosis.obstacles[own.places[0]].holds.iter();
            holds.any(|hold| {
                turn.partitions.contains(&hold.partition()) && is_near(hold.phase.to, turn.time)
            })
        });
        let ending = ended.map(|own| own.weight.max(Weight::Recovery)).min();
        match root.filter(|root| root.wait.is_none() && root.kind.is_some()) {
            Some(root) => {
                let decided = root.evidence.subject.as_ref().map(|subject| subject.time);
                let is_before = Some(turn.time) <= decided && root.kind.is_some_and(Kind::is_grave);
                ending.or(is_before.then_some(Weight::Background))
            }
            None if is_last => Some(Weight::Recovery),
            None => ending.or(Some(Weight::Background)),
        }
    }

    fn turn(&self, turn: &Turn) -> String {
        let (t, who) = (self.texts(), &self.names().nodes(&turn.nodes));
        let (many, isr) = (&count(turn.partitions.len()), &list(&turn.isr));
        let partitions = &self.partitions(&order::distinct(turn.partitions.iter().copied()));
        let history = self.why.run().history();
        let own = history.partitions.iter().filter(|own| !history.is_internal(own.partition));
        let is_only = own.map(|own| own.partition).eq(turn.partitions.iter().copied())
            && turn.partitions.len() == 1;
        match (turn.kind, turn.partitions.len()) {
            (TurnKind::Leaderless, _) => t.leaderless(partitions),
            (TurnKind::ElectedUnclean, _) => t.elected_unclean(who, partitions),
            (TurnKind::Elected, _) if is_only => t.elected(who),
            (TurnKind::Elected, _) => t.elected_for(who, partitions),
            (TurnKind::Left, 1) if is_only => t.left(who, isr),
            (TurnKind::Left, 1) => t.left_one(who, partitions),
            (TurnKind::Left, _) => t.left_several(who, many),
            (TurnKind::Joined, 1) if is_only => t.joined(who, isr),
            (TurnKind::Joined, 1) => t.joined_one(who, partitions),
            (TurnKind::Joined, _) => t.joined_several(who, many),
        }
    }

    /// The life of the records that have the worst harm, as a click on one of them tells it.
    fn life(&self, ledger: &Ledger, kind: Kind) -> Vec<Moment> {
        use StageKind::*;
        let mut groups: Vec<Vec<Stage>> = Vec::new();
        let life = self.why.life(ledger, kind);
        for stage in
            life.iter().filter(|own| !matches!(own.kind, Sent | NotInLog | TooLarge | InLog))
        {
            let class =
                |own: &Stage| (if own.kind == Unasked { AckedAlone } else { own.kind }, own.error);
            let goes_with = |known: &&mut Vec<Stage>| {
                let (first, is_copy) = (&known[0], stage.is_of_a_copy());
                class(first) == class(stage)
                    && (kind == Kind::Failed
                        || stage.when.0.since(first.when.1)
                            <= if is_copy { DELAY } else { TOGETHER })
                    && (!is_copy
                        || first.records == stage.records
                            && known.iter().all(|it| it.node != stage.node))
                    && (stage.kind != AckedByFewer || first.others == stage.others)
                    && (stage.kind != Lacked || is_near(first.when.0, stage.when.0))
            };
            match groups.iter_mut().rfind(goes_with) {
                Some(known) => known.push(stage.clone()),
                None => groups.push(vec![stage.clone()]),
            }
        }
        let elected = life.iter().find(|own| own.kind == Lacked).map(|own| own.when.0);
        let largest =
            life.iter().filter(|own| own.kind.counts_records()).map(|it| it.records).max();
        let told = |group: Vec<Stage>| {
            let first = &group[0];
            let is_early = elected.is_some_and(|time| first.when.0 < time);
            let is_main = group.iter().any(|own| Some(own.records) == largest);
            let (weight, source) = match first.kind {
                Lacked => (Weight::Deciding, Source::Outcome),
                AckedUnaware => (Weight::Deciding, Source::Records),
                _ if kind == Kind::Failed && is_main => (Weight::Deciding, Source::Outcome),
                own if own.counts_records() && is_main => (Weight::Deciding, Source::Records),
                own if own.counts_records() => (Weight::OfWorstHarm, Source::Records),
                Truncated | Unflushed | DiskLost if is_early => (Weight::Cause, Source::Outcome),
                Truncated | Unflushed | DiskLost => (Weight::Recovery, Source::Outcome),
                Stranded => (Weight::Background, Source::Outcome),
                Copied => (Weight::Background, Source::Records),
                Read => (Weight::OfWorstHarm, Source::Outcome),
                _ => (Weight::OfWorstHarm, Source::Records),
            };
            let when = (first.when.0, group.iter().map(|own| own.when.1).max().unwrap_or_default());
            let text = self.opened(self.sentences.stages(&group));
            let who = self.names().nodes(&order::distinct(group.iter().map(|own| own.node)));
            // Its sentence has two verbs already.
            let who = if first.kind == Unflushed { String::new() } else { who };
            Moment { when, who, ..moment(when.0, text, weight, source) }
        };
        groups.into_iter().map(told).collect()
    }

    /// A sentence as a clause.
    fn opened(&self, sentence: String) -> String {
        sentence.strip_suffix(self.sentences.full_stop()).map_or(sentence.clone(), str::to_owned)
    }

    /// What a group or a coordinator did on the way to the largest part of a harm.
    fn events(&self, root: &Root, lacks_life: bool) -> Vec<Moment> {
        let Some(subject) = root.evidence.subject.as_ref().filter(|_| root.kind.is_some()) else {
            return Vec::new();
        };
        let events = root.evidence.reasons.iter().filter_map(|reason| {
            let is_in_life =
                !lacks_life && matches!(reason.because, Because::ElectedWithout { .. });
            let (time, text) = reason.time.zip(self.event(reason)).filter(|_| !is_in_life)?;
            let is_deciding = Some(reason) == root.reason.as_ref() || self.is_election(reason);
            let weight = if is_deciding { Weight::Deciding } else { Weight::Cause };
            Some(moment(time, self.opened(text), weight, Source::Outcome))
        });
        let has_offsets = matches!(subject.what, What::Skipped { .. } | What::Repeated { .. });
        let outcome = has_offsets.then(|| {
            let times = root.evidence.reasons.iter().filter_map(|reason| reason.time);
            let time = times.filter(|it| is_near(*it, subject.time)).fold(subject.time, Time::max);
            moment(time, self.sentences.subject(subject), Weight::Deciding, Source::Outcome)
        });
        events.chain(outcome).collect()
    }

    fn is_election(&self, reason: &Reason) -> bool {
        matches!(
            reason.because,
            Because::ElectedWithout { .. }
                | Because::Group(InGroup::ShorterLog { .. } | InGroup::CommitsLost { .. })
                | Because::Transaction(InTransaction::MarkerLost { .. })
        )
    }

    /// A reason that is an event, as a sentence without its time.
    pub(super) fn event(&self, reason: &Reason) -> Option<String> {
        use {InGroup::*, InTransaction::*};
        let (t, names) = (self.texts(), self.names());
        let clause = match reason.because {
            Because::Expired { start } => t.expired(&count(start)),
            Because::ElectedWithout { leader, end, .. }
            | Because::Group(ShorterLog { leader, end }) => {
                t.shorter_log(&names.node(leader), &count(end))
            }
            Because::Group(SessionTimedOut { member } | MissedRebalance { member }) => {
                t.member_removed(&names.node(member))
            }
            Because::Group(PollTimedOut { member }) => t.member_left(&names.node(member)),
            Because::Group(
                Resumed { member, offset }
                | ResumedBelow { member, offset, .. }
                | ResetByPolicy { member, to: offset, .. }
                | NoCommittedOffset { member, to: Some(offset) },
            ) => t.resumed(&names.node(member), &count(offset)),
            Because::Group(CommitsLost { coordinator, from, to: Some(to), .. }) => {
                t.commits_lost(&names.node(coordinator), &count(to), &count(from))
            }
            Because::Group(CommitsLost { coordinator, .. }) => {
                t.all_commits_lost(&names.node(coordinator))
            }
            Because::Group(CommitFailed { member, error }) => {
                t.commit_failed(&names.node(member), error.name())
            }
            Because::Transaction(TransactionTimedOut) => t.timed_out.to_owned(),
            Because::Transaction(TakenOver) => t.taken_over.to_owned(),
            Because::Transaction(TransactionFailed { client, error }) => {
                t.got(&names.writer(client), error.name())
            }
            Because::Transaction(LateRequest { .. } | LateWrite) => t.late_request.to_owned(),
            Because::Transaction(MarkerSkipped { .. }) => t.marker_skipped.to_owned(),
            Because::Transaction(MarkerLost { leader }) => t.marker_lost(&names.node(leader)),
            Because::Transaction(NoRewind) => t.aborted.to_owned(),
            Because::Group(WorkedOn { .. }) | Because::Transaction(DecidedByNext { .. }) => {
                return Some(self.sentences.reason(reason));
            }
            _ => return None,
        };
        Some(crate::message::capital(self.closed(clause)))
    }

    /// The lines that trials have named, and the faults behind the story's waits and elections.
    fn script(&self, causes: &Causes, mut faults: Vec<(Fault, Weight)>) -> Vec<Moment> {
        let (t, schedule, mut all) = (self.texts(), self.why.run().schedule(), Vec::new());
        let is_told = |kind| Some(kind) == self.worst() || kind == Kind::Diverged;
        let named = causes.found.causes.iter().filter(|cause| is_told(cause.kind));
        let named: Faults = named.flat_map(|cause| cause.faults()).collect();
        for (line, own) in causes.faults.iter().enumerate() {
            let (first, actions) = (&schedule.actions[own.actions[0] as usize], &own.actions);
            let places = actions.iter().map(|it| *it as usize).collect();
            let is_its = |(fault, _): &(Fault, Weight)| actions.contains(&fault.action);
            let weight = faults.iter().filter(|it| is_its(it)).map(|it| it.1).min();
            let weight =
                weight.into_iter().chain(named.contains(&line).then_some(Weight::Cause)).min();
            let is_request = matches!(first.action, Action::Reassign { .. })
                || first.action.kind() == ActionKind::Admin;
            let weight = weight.or((is_request && self.worst().is_none()).then_some(Weight::Cause));
            let Some(weight) = weight else { continue };
            let own = self.why.faults_of(causes, &Faults::from([line]), (usize::MAX, Time::NEVER));
            if let (Action::Restart { .. }, [one, .., last]) = (&first.action, &own[..]) {
                faults.retain(|it| !is_its(it));
                let text = t.roll(&count(own.len()));
                all.push(Moment {
                    when: (one.time, last.time),
                    places,
                    ..moment(one.time, text, weight, Source::Fault)
                });
            } else if own.is_empty() {
                let action = Names::new(schedule).action(&first.action);
                let text = if is_request { t.request(&action) } else { t.action(&action) };
                all.push(Moment { places, ..moment(first.at, text, weight, Source::Fault) });
            } else if named.contains(&line) || is_request {
                faults.extend(own.into_iter().map(|fault| (fault, Weight::Cause)));
            }
        }
        order::sort_by_key(&mut faults, |(fault, weight)| (fault.time, fault.action, *weight));
        faults.dedup_by_key(|(fault, _)| fault.action);
        for similar in faults.chunk_by(|one, next| one.0.is_similar(&next.0)) {
            let own: Vec<Fault> = similar.iter().map(|it| it.0).collect();
            let weight = similar.iter().map(|it| it.1).min().unwrap_or(Weight::Background);
            let nodes = order::distinct(own.iter().filter_map(|fault| fault.kind.node()));
            let weight =
                if nodes.is_empty() && weight == Weight::Cause { Weight::Link } else { weight };
            let (text, who) = (self.sentences.happened(&own, true), self.names().nodes(&nodes));
            let places = own.iter().map(|fault| fault.action as usize).collect();
            all.push(Moment { places, who, ..moment(own[0].time, text, weight, Source::Fault) });
        }
        all
    }
}
