//! From what happened back along its causes to the faults and settings that explain it.
//!
//! [`Why`] reads a run. It lists what can be explained, in order of time, finds what lies nearest
//! to a fact or an instant, and explains it as an [`Explanation`]: data, not text. Sentences are
//! made of that in `message`.

mod administrator;
mod broker;
mod confirmed;
mod consumer;
mod controllers;
mod divergence;
mod election;
mod explanation;
mod fates;
mod gather;

mod group;
mod holdups;
mod isr;
mod late;
mod lives;
mod look;
mod loss;
mod phases;
mod reference;
mod risk;
mod rules;
mod sizes;
mod subject;
mod transactions;
mod truncation;
mod worst;

pub use crate::faults::{Fault, FaultKind};
pub use crate::settings::{Setting, Source, Value};
pub(crate) use explanation::JoinRule;
pub use explanation::{
    Because, Eligibility, Explanation, Reason, Unclean, in_order, references, settings,
};

pub use group::InGroup;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::pause::pause;
pub use reference::Reference;
pub use subject::{Detail, Harmed, Numbered, Subject, What};
pub use transactions::InTransaction;

pub(crate) use crate::bug::Bug;
pub(crate) use crate::faults::Faults;
pub(crate) use crate::settings::ConfigChanges;
pub use lives::{Stage, StageKind};
pub(crate) use look::Change;
pub use phases::ToldPhase;

use crate::Assessment;
use crate::causes::Causes;
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{ErrorCode, FactId, Micros, PartitionId, Time};
use highwater_sim::ledger::Ledger;
use highwater_sim::waits::{Outage, Phase};
use highwater_sim::{Fact, Run};
use std::cell::RefCell;
use std::sync::Arc;

/// So many facts back along the causes at most: a record's way from the producer through a
/// follower and back, and on to who waited for it.
const CHAIN_MAX: usize = 16;

#[derive(Clone, Debug)]
pub struct Why<'a> {
    run: &'a Run,
    ledger: &'a Ledger,
    assessment: &'a Arc<Assessment>,
    reading: &'a Reading,
    /// `None` before the trials.
    causes: Option<&'a Causes>,
    /// Those of the reading, or a copy that knows which of them a harm needs.
    faults: Arc<Faults>,
}

/// What is read of a run once, before anything of it is explained. Reading takes about as long as
/// the run's ledger; an explanation may have to replay a stretch of the run.
#[derive(Debug)]
pub(crate) struct Reading {
    faults: Arc<Faults>,
    /// Facts about brokers' registration, by which it is known who was active when.
    registrations: Vec<(FactId, Fact)>,
    /// Facts about changed settings and deleted replicas.
    administered: Vec<(FactId, Fact)>,
    config_changes: ConfigChanges,
    /// Facts about brokers that lead or follow from then on.
    roles: Vec<look::Role>,
    /// The outages that have been replayed.
    phases: RefCell<SortedMap<Outage, Vec<Phase>>>,
    fates: fates::Fates,
    subjects: Vec<Subject>,
}

impl Reading {
    pub(crate) async fn of(run: &Run, ledger: &Ledger, assessment: &Arc<Assessment>) -> Reading {
        let mut reading = Reading {
            faults: Arc::new(Faults::of(run)),
            registrations: look::registrations(run),
            administered: administrator::effects(run),
            config_changes: ConfigChanges::of(run),
            roles: look::roles(run),
            phases: RefCell::default(),
            fates: fates::Fates::default(),
            subjects: Vec::new(),
        };
        pause().await;
        reading.fates = fates::Fates::of(&Why::new(run, ledger, assessment, &reading));
        reading.subjects = gather::subjects(&Why::new(run, ledger, assessment, &reading)).await;
        reading
    }
}

impl<'a> Why<'a> {
    pub(crate) fn new(
        run: &'a Run,
        ledger: &'a Ledger,
        assessment: &'a Arc<Assessment>,
        reading: &'a Reading,
    ) -> Why<'a> {
        Why { run, ledger, assessment, reading, causes: None, faults: Arc::clone(&reading.faults) }
    }

    pub(crate) fn with_causes(self, causes: &'a Causes) -> Why<'a> {
        Why { causes: Some(causes), ..self }
    }

    pub fn run(&self) -> &'a Run {
        self.run
    }

    pub fn assessment(&self) -> &'a Arc<Assessment> {
        self.assessment
    }

    pub(crate) fn ledger(&self) -> &'a Ledger {
        self.ledger
    }

    pub(crate) fn faults(&self) -> &Faults {
        &self.faults
    }

    /// All that can be explained, by time.
    pub fn subjects(&self) -> &'a [Subject] {
        &self.reading.subjects
    }

    fn reasons(&self, subject: &Subject) -> Vec<Reason> {
        let (time, fact) = (subject.time, subject.fact);
        match subject.what {
            What::Elected { .. }
            | What::ElrShrunk { .. }
            | What::LeaderLost { .. }
            | What::IsrShrunk { .. }
            | What::IsrExpanded { .. }
            | What::Reassigned { .. } => self.change_reasons(subject),
            What::ProposalRefused { error, .. } if self.features().alter_partition => {
                vec![Reason::new(Because::RefusedBecause { error })]
            }
            What::ProposalRefused { leader, .. } => {
                vec![Reason::new(Because::NewerInZooKeeper { leader })]
            }
            What::Fenced { broker } => self.fencing(broker, fact),
            What::NodeDeleted { broker } => self.gone(broker, fact),
            What::Unfenced { broker } | What::NodeCreated { broker } => {
                self.coming_back(broker, time)
            }
            What::ShuttingDown { broker } => self.stopping(broker, fact),
            What::RegistrationRefused { broker, .. } => self.refused_registration(broker, subject),
            What::Truncated { .. } | What::PowerLost { .. } => self.cut(subject),
            What::Refused { producer, error: ErrorCode::ProducerCrashed, .. } => {
                Reason::new(Because::DiedWithProducer { producer })
                    .then(self.faults.last_at(producer, time))
            }
            What::Refused {
                producer,
                error: ErrorCode::InvalidProducerEpoch | ErrorCode::ProducerFenced,
                ..
            } => {
                let ended = self
                    .run
                    .producer_index(producer)
                    .map(|index| self.end_of_transaction(index, (Time::ZERO, time)));
                ended.into_iter().flatten().take(1).chain(self.refusal(subject)).collect()
            }
            What::Refused { .. } => {
                self.refusal(subject).into_iter().chain(self.waits_of(subject)).collect()
            }
            What::PositionReset { .. } | What::ConsumerFailed { .. } => self.position(subject),
            What::Late { .. }
            | What::Pending { .. }
            | What::Retried { .. }
            | What::HighWatermarkHeld { .. } => self.waits_of(subject),
            What::NoController { .. } => self.without_controller(subject),
            What::StoppedItself { broker } => self.stopped_itself(broker, subject.time),
            What::Harm(harmed) => self.reasons_of_harm(subject, harmed),
        }
    }

    fn reasons_of_harm(&self, subject: &Subject, harmed: Harmed) -> Vec<Reason> {
        match (harmed.kind, harmed.client) {
            (Kind::AtRisk, _) => self.risk(subject),
            _ if subject.what.numbered().is_some() => self.way_of_records(subject),
            (Kind::Diverged, _) => self.divergence(),
            (Kind::Missed, Some(consumer)) => self.passed_over(consumer, subject),
            (Kind::Behind, _) if self.is_own_pace(subject) => self.group_reasons(subject, harmed),
            (kind, _) if kind.is_wait() => self.waits_of(subject),
            (kind, _) if harmed.group.is_some() && !kind.is_of_output() => {
                self.group_reasons(subject, harmed)
            }
            _ => self.delivery_reasons(subject, harmed),
        }
    }

    pub(crate) fn causes(&self) -> Option<&'a Causes> {
        self.causes
    }

    /// Of a harm, it names only faults that trials have confirmed, if there were any.
    pub fn explain(&self, subject: &Subject) -> Explanation {
        self.confirmed(subject).unwrap_or_else(|| self.explain_from_history(subject))
    }

    /// What the history shows, whether or not a harm needed all of it.
    pub(crate) fn explain_from_history(&self, subject: &Subject) -> Explanation {
        let mut reasons = distinct(self.reasons(subject));
        self.drop_needless_unclean(subject, &mut reasons);
        let omitted = &self.run.schedule().environment.omitted;
        for settings in reasons.iter_mut().map(|reason| &mut reason.settings) {
            settings.retain(|setting| !omitted.not_in_release.contains(&setting.key));
            let defaults =
                settings.iter_mut().filter(|setting| omitted.older_defaults.contains(&setting.key));
            defaults.for_each(|setting| setting.source = Source::Default);
        }
        Explanation { subject: subject.clone(), reasons, features: *self.features() }
    }

    /// What a fact is part of, or led to, or came from: the nearest subject along its causes.
    pub fn of_fact(&self, fact: FactId) -> Option<&'a Subject> {
        let with = |id: FactId| self.subjects().iter().find(|subject| subject.fact == Some(id));
        if let Some(exact) = with(fact) {
            return Some(exact);
        }
        let entry = self.run.fact(fact)?;
        let group = self.subjects().iter().find(|subject| gather::takes_in(subject, &entry));
        let leads_to =
            |subject: &&Subject| self.chain(subject.fact).iter().any(|(id, _)| *id == fact);
        let led_to = || {
            let later = self.subjects().iter().filter(|subject| subject.fact > Some(fact));
            later.take(LED_TO_MAX).find(leads_to)
        };
        let came_from = || self.chain(Some(fact)).iter().skip(1).find_map(|(id, _)| with(*id));
        group.or_else(led_to).or_else(came_from)
    }

    /// What lies nearest to an instant, of one partition (and of brokers) or of all.
    pub fn around(&self, time: Time, partition: Option<PartitionId>) -> Option<&'a Subject> {
        let distance = |subject: &&Subject| {
            let (from, until) = subject.interval();
            let away = if time < from { from - time } else { time.since(until) };
            // What happens at an instant says more than what lasts.
            if until > from { away + LASTING_AWAY } else { away }
        };
        let is_there = |subject: &&Subject| partition.is_none() || subject.partition == partition;
        let nearest = self.subjects().iter().filter(is_there).min_by_key(distance);
        nearest.or_else(|| self.subjects().iter().min_by_key(distance))
    }
}

/// Distance penalty for intervals, so that instants win.
const LASTING_AWAY: Micros = Micros::from_millis(500);

/// Subjects after a fact that are asked whether it led to them.
const LED_TO_MAX: usize = 40;

/// Whether a subject is about the partition, or about a broker, or whichever is asked for.
pub fn concerns(subject: &Subject, partition: Option<PartitionId>) -> bool {
    partition.is_none() || subject.partition.is_none() || subject.partition == partition
}

/// Each reason once: what lies at the root of one often lies at the root of another.
fn distinct(reasons: Vec<Reason>) -> Vec<Reason> {
    let mut all: Vec<Reason> = Vec::with_capacity(reasons.len());
    for reason in reasons {
        if !all.iter().any(|known| known.because == reason.because) {
            all.push(reason);
        }
    }
    all
}
