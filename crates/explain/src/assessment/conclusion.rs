//! What a verdict says of a run: each harm with its names, and what held.

use highwater_protocol::group::GroupId;
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::{Acks, Time};
use highwater_scenario::Names;
use highwater_sim::ledger::harms::{Figure, Harms, Impact, Kind, Owner, Severity};
use highwater_sim::ledger::{Ledger, Measured};
use highwater_sim::{Action, ActionKind, ActionTarget, Run};

use super::past_actions;
use crate::headline::Tone;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Conclusion {
    Harm(StatedHarm),
    /// No record was lost, but brokers failed, and with this `acks` records can be lost then.
    NotGuaranteed(Acks),
    /// A group has each of its inputs in its output once, although it processed some again.
    ExactlyOnce {
        group: String,
        inputs: u64,
        repeated: u64,
    },
    /// Every record fared well.
    Good,
    /// No record was sent.
    Empty,
}

/// An impact with all that its sentence needs of the run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct StatedHarm {
    pub impact: Impact,
    /// The names of the impact's owner and partition, or empty.
    pub owner: String,
    pub partition: String,
    /// The clients that its figure names.
    pub clients: Vec<String>,
    pub is_only_producer: bool,
    pub reads_committed: bool,
    /// How many partitions a producer's topic has.
    pub topic_size: Option<usize>,
    /// Whether the cluster could not create `__consumer_offsets`.
    pub lacks_offsets_topic: bool,
    /// The end of the run.
    pub end: Time,
}

impl StatedHarm {
    pub(crate) fn unnamed(impact: Impact) -> StatedHarm {
        StatedHarm {
            impact,
            owner: String::new(),
            partition: String::new(),
            clients: Vec::new(),
            is_only_producer: false,
            reads_committed: false,
            topic_size: None,
            lacks_offsets_topic: false,
            end: Time::NEVER,
        }
    }

    fn new(run: &Run, impact: &Impact) -> StatedHarm {
        let schedule = run.schedule();
        let index = usize::from(impact.of);
        let producer = |index: &u16| schedule.producers[usize::from(*index)].name.clone();
        let mut harm = StatedHarm { end: run.now(), ..StatedHarm::unnamed(impact.clone()) };
        match impact.kind.owner() {
            Owner::Producer => {
                let topic = schedule.producers[index].topic;
                let partitions = run.history().partitions.iter();
                harm.owner = producer(&impact.of);
                harm.is_only_producer = schedule.producers.len() == 1;
                harm.topic_size = Some(partitions.filter(|it| it.topic.0 == topic).count());
            }
            Owner::Consumer => {
                let spec = &schedule.consumers[index];
                harm.owner.clone_from(&spec.name);
                harm.reads_committed = spec.config.isolation_level == IsolationLevel::ReadCommitted;
            }
            Owner::Group => {
                harm.owner = schedule.group_name(GroupId(impact.of)).to_owned();
                harm.lacks_offsets_topic = schedule.offsets_topic().is_none();
            }
            Owner::Partition => {}
        }
        if let Some(partition) = impact.partition.and_then(|id| run.history().partition(id)) {
            harm.partition = Names::new(schedule).partition(partition);
        }
        harm.clients = match &impact.figure {
            Figure::StoppedSince { producers, .. } => producers.iter().map(producer).collect(),
            Figure::Error { client, .. } if impact.kind.owner() == Owner::Group => {
                vec![schedule.consumers[usize::from(*client)].name.clone()]
            }
            _ => Vec::new(),
        };
        harm
    }

    /// Its figure, if that is a plain number.
    pub(crate) fn amount(&self) -> u64 {
        match self.impact.figure {
            Figure::Amount(amount) | Figure::Slowed { amount, .. } => amount,
            _ => 0,
        }
    }
}

impl Conclusion {
    /// The worst first. An unfinished operation is a notice.
    pub(super) fn all(run: &Run, ledger: &Ledger, harms: &Harms) -> Vec<Conclusion> {
        let impacts = harms.impacts.iter().filter(|impact| impact.kind != Kind::Unfinished);
        let stated = impacts.map(|impact| Conclusion::Harm(StatedHarm::new(run, impact)));
        let is_safe = harms.get(Kind::Lost).or(harms.get(Kind::AtRisk)).is_none();
        let warning = not_guaranteed(run, ledger).filter(|_| is_safe);
        stated.chain(warning).chain(exactly_once(run, ledger)).collect()
    }

    pub(crate) fn kind(&self) -> Option<Kind> {
        if let Conclusion::Harm(harm) = self { Some(harm.impact.kind) } else { None }
    }

    pub(crate) fn tone(&self) -> Tone {
        match self {
            Conclusion::Harm(harm) if harm.impact.kind.severity() == Severity::Damage => Tone::Bad,
            Conclusion::Harm(_) => Tone::Fair,
            Conclusion::Good | Conclusion::ExactlyOnce { .. } => Tone::Good,
            Conclusion::NotGuaranteed(_) | Conclusion::Empty => Tone::Neutral,
        }
    }

    /// Whether a first line has to add that nothing was lost.
    pub(crate) fn says_nothing_of_data(&self) -> bool {
        let Conclusion::Harm(StatedHarm { impact, .. }) = self else { return false };
        !matches!(impact.kind, Kind::Lost | Kind::AtRisk | Kind::Unwritten)
            && !matches!(
                impact.figure,
                Figure::NoWrites | Figure::Limit(Measured { value: None, .. })
            )
    }
}

/// The `acks` of a producer whose acknowledged records the failures of this run could have taken.
fn not_guaranteed(run: &Run, ledger: &Ledger) -> Option<Conclusion> {
    use ActionKind::{Crash, Cut, Pause};
    let is_sudden = |action: &Action| {
        matches!(
            (action.kind(), action.target()),
            (Crash | Pause, _) | (Cut, ActionTarget::Link(_))
        ) && !matches!(action, Action::Client(..))
    };
    let producers = ledger.producers.iter().zip(&run.schedule().producers);
    let sending = producers.filter(|(producer, _)| !producer.runs.is_empty());
    let weak = sending.map(|(_, spec)| spec.config.acks).find(|acks| *acks != Acks::All)?;
    past_actions(run).any(is_sudden).then_some(Conclusion::NotGuaranteed(weak))
}

/// Said of each group with an output, unless inputs or outputs are in doubt.
fn exactly_once(run: &Run, ledger: &Ledger) -> Vec<Conclusion> {
    let mut all_records = ledger.producers.iter().flat_map(|producer| &producer.runs);
    let is_doubtful = all_records.any(|records| {
        let is_settled = records.transaction.is_none_or(|fate| {
            !fate.is_broken() && (!fate.is_aborted() || records.read.is_empty())
        });
        records.is_lost() || records.risk.is_some() || !records.copies.is_empty() || !is_settled
    });
    let groups = run.schedule().groups().zip(&ledger.groups).filter(|_| !is_doubtful);
    let conclusions = groups.filter_map(|((_, name), group)| {
        let sums = group.sums();
        let holds = sums.written > 0 && sums.written_again + sums.unwritten + sums.gone == 0;
        holds.then(|| Conclusion::ExactlyOnce {
            group: name.to_owned(),
            inputs: sums.written,
            repeated: sums.repeated,
        })
    });
    conclusions.collect()
}
