//! Where a run was lucky: the harm that its faults do on another broker, or at a nearby instant.
//!
//! Each trial is compiled from the edited script, so the offered script has exactly its harm.

mod variation;

use highwater_protocol::{Acks, NodeId, PartitionId, Time};
use highwater_scenario::compile;
use highwater_sim::ledger::harms::{Harm, Impact, Kind, Owner, Part, Rank};
use highwater_sim::{PartitionHistory, Run};
use highwater_trials::Runner;

use crate::analysis::Analysis;
use crate::assessment::{Assessment, StatedHarm};
pub(crate) use variation::Variation;

/// These trials get so many times the events of the run, but at least so many events.
const BUDGET_RUNS: u64 = 2;
const BUDGET_LEAST: u64 = 300_000;

/// The worst trial, and the script that repeats it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Luck {
    pub script: String,
    /// The lines that differ from the run's script, with their numbers and without comments.
    pub lines: Vec<(u32, String)>,
    pub(crate) variation: Variation,
    /// How many there are, whichever lines they are written in.
    pub(crate) faults: usize,
    pub(crate) harm: StatedHarm,
    pub(crate) layout: Option<Layout>,
    /// Whether the harm is only a wait that ends, as after any failure of a leader.
    pub(crate) is_ordinary: bool,
}

/// What the trial's run shows about its harm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Layout {
    /// The other broker has the only replica of a partition that the harmed client needs.
    OnlyReplica(PartitionId),
    /// Every lost record was written with `acks=1`.
    WeakAcks,
}

/// The worst is the least.
type Weight = (bool, bool, Rank);

impl Luck {
    pub fn kind(&self) -> Kind {
        self.harm.impact.kind
    }

    /// `None` if no trial within the budget does harm. If clients had to wait in the run itself, it
    /// looks only for another kind of harm behind a single replica of an internal topic.
    pub(crate) async fn find(runner: &mut Runner, analysis: &Analysis) -> Option<Luck> {
        let Analysis { run, assessment, .. } = analysis;
        let has_only_waits = assessment.harms.stated().all(|harm| harm.kind.is_wait());
        if runner.faults().is_empty() || run.is_partial() || !has_only_waits {
            return None;
        }
        runner.limit_rest((run.events() * BUDGET_RUNS).max(BUDGET_LEAST));
        let mut worst: Option<(Weight, Luck)> = None;
        for trial in Variation::all(run, assessment.first_kind().is_some()) {
            let Some(found) = Luck::of(runner, analysis, trial).await else { continue };
            if found.1.kind().is_grave() {
                return Some(found.1);
            }
            if worst.as_ref().is_none_or(|(weight, _)| found.0 < *weight) {
                worst = Some(found);
            }
        }
        worst.map(|(_, luck)| luck)
    }

    async fn of(
        runner: &mut Runner,
        analysis: &Analysis,
        (variation, shown_by): (Variation, Time),
    ) -> Option<(Weight, Luck)> {
        runner.has_budget().then_some(())?;
        let (script, lines) = variation.edit(analysis)?;
        let mut schedule = compile(&script).plan?.schedule;
        schedule.seed = analysis.run.schedule().seed;
        let is_news =
            |kind: Kind| variation.can_show(kind) && analysis.assessment.harms.get(kind).is_none();
        let run = runner.run_if_harmful(schedule, shown_by, &is_news).await?;
        variation.has_happened(&analysis.run, &run).then_some(())?;
        let assessment = Assessment::of(&run, &run.ledger_in_slices().await).await;
        let weighed = |harm: &StatedHarm| {
            let kind = harm.impact.kind;
            let (rank, whole) = assessment.harms.ranked.iter().find(|(it, _)| it.kind == kind)?;
            let layout = Layout::of(&run, variation, &harm.impact, whole);
            let has_ended = whole.parts.iter().all(|part| part.when.1 < run.now());
            let is_ordinary = kind.is_wait() && has_ended && layout.is_none();
            let is_hidden =
                matches!(layout, Some(Layout::OnlyReplica(id)) if run.history().is_internal(id));
            let counts = is_hidden || analysis.assessment.first_kind().is_none();
            let weight = (!kind.is_grave(), is_ordinary, *rank);
            (counts && is_news(kind)).then(|| (weight, harm.clone(), layout))
        };
        let (weight, harm, layout) =
            assessment.stated().filter_map(weighed).min_by_key(|it| it.0)?;
        let (faults, is_ordinary) = (variation::faults(&run).count(), weight.1);
        Some((weight, Luck { script, lines, variation, faults, harm, layout, is_ordinary }))
    }
}

impl Layout {
    fn of(run: &Run, variation: Variation, impact: &Impact, harm: &Harm) -> Option<Layout> {
        let Variation::Broker { to, .. } = variation else { return Layout::weak_acks(run, harm) };
        let harmed = harm.parts.iter().filter(|part| part.of == impact.of);
        // Commits need only the group's own partition.
        let harmed = harmed.filter(|_| harm.kind != Kind::CommitsStuck);
        let mut needed = harmed.filter_map(|part| part.partition).chain(coordinating(run, impact));
        needed
            .find(|id| run.history().partition(*id).is_some_and(|it| is_only_on(it, to)))
            .map(Layout::OnlyReplica)
    }

    fn weak_acks(run: &Run, harm: &Harm) -> Option<Layout> {
        let is_weak = |part: &Part| {
            let producer = run.schedule().producers.get(usize::from(part.of));
            producer.is_some_and(|it| it.config.acks == Acks::Leader)
        };
        (harm.kind == Kind::Lost && harm.parts.iter().all(is_weak)).then_some(Layout::WeakAcks)
    }
}

/// The internal partition that has the harmed group, or the harmed producer's transactions.
fn coordinating(run: &Run, impact: &Impact) -> Option<PartitionId> {
    let owner = usize::from(impact.of);
    match impact.kind.owner() {
        Owner::Group => run.history().groups.get(owner)?.offsets_partition,
        Owner::Producer => {
            let id = run.schedule().producers.get(owner)?.config.transactional_id?;
            run.history().transactions.get(usize::from(id))?.partition
        }
        Owner::Consumer | Owner::Partition => None,
    }
}

fn is_only_on(partition: &PartitionHistory, broker: NodeId) -> bool {
    matches!(&partition.replicas[..], [only] if only.broker == broker)
}

fn leader_at(partition: &PartitionHistory, time: Time) -> Option<NodeId> {
    partition.change_at(time)?.2.registration.leader
}
