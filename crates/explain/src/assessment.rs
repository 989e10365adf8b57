//! What a verdict says of a run: its data, its writes and its reads.

mod borrowed;
mod delivery;
mod groups;
pub(crate) mod scope;

pub(crate) use borrowed::borrowed;

use crate::headline::{Affected, Headline, Outage, Tone, Totals, Trouble};
use crate::message::headline;
use crate::notice::{Notice, late};
use crate::standing::Standing;
use crate::unfinished::Unfinished;
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::{Acks, Micros, PartitionId, Time};
use highwater_scenario::Names;
use highwater_sim::ledger::harms::{Harm, Kind, Rank};
use highwater_sim::ledger::{Answer, DELAY, Ledger, Outages, total};
use highwater_sim::{Action, ActionKind, ActionTarget, Run, Series};
use std::cmp::Reverse;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    Data,
    Writes,
    Reads,
}

impl Part {
    pub const ALL: [Part; 3] = [Part::Data, Part::Writes, Part::Reads];

    pub fn of(statement: &Headline) -> Part {
        use Headline::*;
        match statement {
            Lost(_) | AtRisk(_) | Diverged { .. } | Duplicated(_) | Reordered(_) => Part::Data,
            NotGuaranteed(_) | Good | Empty | ExactlyOnce { .. } => Part::Data,
            Delivery(statement) => delivery::part(statement.kind),
            NoWrites | WritesStopped { .. } | Failed(_) | WriteOutage(_) => Part::Writes,
            Waited(_) | NoLeader { .. } => Part::Writes,
            Missed { .. } | ReadOutage(_) | ReadAndGone(_) | Group(_) => Part::Reads,
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Assessment {
    /// What was wrong, the worst first. If nothing was, [`Headline::Good`] or [`Headline::Empty`].
    statements: Vec<Headline>,
    /// The one list of harms, from which the statements come.
    pub(crate) harms: Vec<(Rank, Harm)>,
    has_records: bool,
    has_consumers: bool,
    /// By partition id, for how long the partition itself held up writes with acks=all.
    pub(crate) stuck: Vec<Micros>,
    /// Whether a setting that isn't simulated, or another library, could have changed the result.
    is_doubtful: bool,
    pub unfinished: Option<Unfinished>,
    pub(crate) notices: Vec<Notice>,
    pub(crate) scope: scope::Scope,
}

impl Assessment {
    pub fn new(run: &Run, totals: &Totals, ledger: &Ledger) -> Assessment {
        let standings = &Standing::of(run, ledger);
        let stops = &Vec::from_iter(ledger.producers.iter().map(|own| own.outages.stops()));
        let judge = Judge { run, ledger, standings, stops };
        let harms = crate::harms::ranked(run, ledger, standings);
        let mut statements: Vec<Headline> = harms
            .iter()
            .flat_map(|(_, harm)| judge.statements(harm, totals.acknowledged > 0))
            .flatten()
            .collect();
        if totals.lost + totals.at_risk == 0 {
            statements.extend(judge.not_guaranteed());
        }
        statements.extend(judge.exactly_once());

        let (schedule, has_records) = (run.schedule(), totals.produced > 0);
        if statements.is_empty() {
            statements.push(if has_records { Headline::Good } else { Headline::Empty });
        }
        let is_borrowed =
            headline::other_follower_reads(schedule).is_some() || !borrowed(schedule).is_empty();
        let is_doubtful = !schedule.environment.omitted.not_simulated.is_empty()
            || is_borrowed && judge.actions().any(affects_cluster);
        let mut notices = Notice::all(run, ledger);
        if !statements[0].tone().is_harmful() {
            let after_harms = notices.iter().rposition(Notice::is_harm).map_or(0, |last| last + 1);
            notices.splice(after_harms..after_harms, late::find(run, ledger));
        }
        Assessment {
            scope: scope::Scope::new(run, ledger, &harms, statements[0].kind()),
            harms,
            statements,
            has_records,
            stuck: crate::weaker::stuck(run, ledger),
            has_consumers: !schedule.consumers.is_empty(),
            is_doubtful,
            unfinished: Unfinished::of(run, totals, ledger, standings),
            notices,
        }
    }

    /// Every statement, the worst first.
    pub(crate) fn statements(&self) -> &[Headline] {
        &self.statements
    }

    /// Internal: whether the data are safe, and nothing is left to say but an outage of writes.
    #[doc(hidden)]
    pub fn is_at_most_an_outage(&self) -> bool {
        self.tone_of(Part::Data) == Tone::Good
            && self.unfinished.is_none()
            && self.notices.is_empty()
            && self.statements.iter().filter_map(Headline::kind).all(|kind| kind == Kind::Writes)
    }

    /// The notice that is the worst news, if nothing else went wrong.
    pub(crate) fn leading_notice(&self) -> Option<&Notice> {
        self.notices.first().filter(|it| !it.is_limit() && !self.headline().tone().is_harmful())
    }

    /// The worst statement.
    pub fn headline(&self) -> &Headline {
        &self.statements[0]
    }

    /// Every statement about a part, the worst first. None about writes or reads that were well.
    pub fn about(&self, part: Part) -> impl Iterator<Item = &Headline> {
        self.statements.iter().filter(move |statement| Part::of(statement) == part)
    }

    /// Good only if data, writes and reads were well, and nothing is left open.
    pub fn tone(&self) -> Tone {
        match self.headline().tone() {
            Tone::Good | Tone::Neutral if self.notices.iter().any(Notice::is_harm) => Tone::Fair,
            Tone::Good if self.is_doubtful || self.unfinished.is_some() => Tone::Neutral,
            Tone::Good if !self.notices.is_empty() => Tone::Neutral,
            tone => tone,
        }
    }

    /// Neutral for a part that the script doesn't exercise.
    pub fn tone_of(&self, part: Part) -> Tone {
        let is_used = if part == Part::Reads { self.has_consumers } else { self.has_records };
        let well = if is_used { Tone::Good } else { Tone::Neutral };
        self.about(part).next().map_or(well, Headline::tone)
    }

    /// The harms that have a statement or a notice, the worst first.
    pub(crate) fn stated(&self) -> impl Iterator<Item = &(Rank, Harm)> {
        let is_stated = |kind| {
            kind == Kind::Unfinished || self.statements.iter().any(|own| own.kind() == Some(kind))
        };
        self.harms.iter().filter(move |(_, harm)| is_stated(harm.kind))
    }
}

/// Internal: the harm of a verdict's first line, without the work for the rest of the verdict.
/// Only an unfinished operation and a real program's harm have no statement.
#[doc(hidden)]
pub fn worst_harm(run: &Run, ledger: &Ledger) -> Option<(Harm, Option<Headline>)> {
    if let Some(harm) = highwater_sim::ledger::harms::of_program(run, ledger) {
        return Some((harm, None));
    }
    let standings = &Standing::of(run, ledger);
    let stops = &Vec::from_iter(ledger.producers.iter().map(|own| own.outages.stops()));
    let judge = Judge { run, ledger, standings, stops };
    let mut records = ledger.producers.iter().flat_map(|own| &own.runs);
    let has_writes = records.any(|it| it.answer == Answer::Acknowledged);
    let mut unfinished = None;
    for (_, harm) in crate::harms::ranked(run, ledger, standings) {
        match judge.statements(&harm, has_writes).into_iter().flatten().next() {
            Some(statement) => return Some((harm, Some(statement))),
            None if harm.kind == Kind::Unfinished => unfinished = Some((harm, None)),
            None => {}
        }
    }
    unfinished
}

/// Whether an action is more than a client's own behaviour.
pub(crate) fn affects_cluster(action: &Action) -> bool {
    action.kind() != ActionKind::Workload
}

/// Writes that keep succeeding are slow if they wait for this much longer than usual.
pub(crate) const SLOW: Micros = Micros::from_secs(5);

/// How long a producer's slowest record has waited, if that is too long. Where nothing happens, a
/// long wait is that of the script's network, unless the producer falls further and further behind.
pub(crate) fn slowest(run: &Run, ledger: &Ledger, producer: usize) -> Option<Micros> {
    let (own, history) = (&ledger.producers[producer], &run.history().producers[producer]);
    let pending = own.runs.iter().find(|records| records.answer == Answer::Pending);
    let waiting = pending.map_or(Micros::ZERO, |records| run.now().since(records.produced.0));
    let longest = own.latency.max.max(waiting);
    let backlog = |time: Time| {
        let at = |series: &Series| series.at(time).unwrap_or(0);
        at(&history.produced) - at(&history.acknowledged) - at(&history.refused)
    };
    let earlier = (1..=SAMPLES).map(|step| backlog(Time(run.now().0 / (2 * SAMPLES) * step)));
    let is_growing = 2 * backlog(run.now()) > 3 * earlier.max().unwrap_or(0);
    let is_unusual = is_growing || !run.history().actions.is_empty();
    (is_unusual && longest > SLOW + own.usual_wait.chosen + own.usual_wait.network)
        .then_some(longest)
}

/// How often the backlog is looked at in the first half of a run.
const SAMPLES: u64 = 64;

/// Reads the ledger; each method gives one kind of statement.
struct Judge<'a> {
    run: &'a Run,
    ledger: &'a Ledger,
    standings: &'a [Standing],
    /// The outages of each producer that are more than slowness.
    stops: &'a [Outages],
}

impl Judge<'_> {
    /// What to say of a harm. Nothing if the statement on another harm has said it.
    fn statements(&self, harm: &Harm, has_writes: bool) -> [Option<Headline>; 2] {
        use Kind::*;
        let amount = harm.amount();
        let no_writes = (!has_writes).then_some(Headline::NoWrites);
        let statement = match harm.kind {
            Writes => {
                let stopped = self.writes_stopped().map(|stopped| no_writes.unwrap_or(stopped));
                return [stopped, self.write_outage().map(Headline::WriteOutage)];
            }
            Failed => {
                return [
                    no_writes.filter(|_| self.writes_stopped().is_none()),
                    Some(Headline::Failed(amount)),
                ];
            }
            Lost => Some(Headline::Lost(amount)),
            AtRisk => Some(Headline::AtRisk(amount)),
            Duplicated => Some(Headline::Duplicated(amount)),
            Reordered => Some(Headline::Reordered(amount)),
            ReadAndGone => Some(Headline::ReadAndGone(amount)),
            Slow => harm.parts.iter().map(|part| Micros(part.amount)).max().map(Headline::Waited),
            Reads => self.read_outage().map(Headline::ReadOutage),
            Diverged => self.diverged(),
            Missed => self.missed(),
            Leaderless => self.no_leader(),
            Skipped => self.records_of_groups(|sums| sums.skipped, Trouble::Skipped),
            ProcessedAndGone => self.records_of_groups(|sums| sums.gone, Trouble::Gone),
            NeverRead => self.never_read(),
            MemberFailed => self.member_failed(),
            Loop => self.in_loop(harm),
            Repeated => self.repeated(),
            Idle => self.group_outage(),
            OffsetWentBack => self.went_back(),
            OffsetBeyondEnd => self.beyond_end(),
            CommitsStuck => self.commits_stuck(),
            Behind => self.behind(),
            Unwritten | Exposed | Hanging | WrittenAgain | ProducerFailed | ProcessedOutOfOrder
            | ReadAborted | Aborted => Some(self.delivery(harm)),
            // See `Notice`.
            Unfinished => None,
        };
        [statement, None]
    }

    /// The actions that have happened.
    fn actions(&self) -> impl Iterator<Item = &Action> {
        let all = &self.run.schedule().actions;
        self.run.history().actions.iter().map(|(_, index, _)| &all[*index as usize].action)
    }

    fn partition(&self, id: PartitionId) -> String {
        let known = self.run.history().partition(id);
        known.map(|known| Names::new(self.run.schedule()).partition(known)).unwrap_or_default()
    }

    fn writes_stopped(&self) -> Option<Headline> {
        let all =
            self.ledger.producers.iter().zip(self.stops.iter().zip(&self.run.schedule().producers));
        let sending = all.filter(|(own, _)| !own.runs.is_empty());
        let stopped = sending.clone().filter_map(|(_, (stops, spec))| {
            let (since, until) = stops.whole.last()?;
            (*until == self.run.now()).then_some((*since, &spec.name))
        });
        let since = stopped.clone().map(|(since, _)| since).max()?;
        let is_some = stopped.clone().count() < sending.count();
        let of = stopped.filter(|_| is_some).map(|(_, name)| name.clone()).collect();
        Some(Headline::WritesStopped { since, of })
    }

    fn write_outage(&self) -> Option<Outage> {
        let specs = &self.run.schedule().producers;
        let name = |index: usize| (specs.len() > 1).then(|| specs[index].name.clone());
        let outage = self.outage(self.stops.iter(), name)?;
        // `WritesStopped` has said that.
        let is_said = outage.partitions.is_none()
            && matches!(outage.intervals[..], [(_, until)] if until == outage.end);
        (!is_said).then_some(outage)
    }

    fn read_outage(&self) -> Option<Outage> {
        let name = |index: usize| Some(self.run.schedule().consumers[index].name.clone());
        let outage = self.outage(self.ledger.consumers.iter().map(|own| &own.outages), name)?;
        let level = self.run.schedule().consumers[outage.client].config.isolation_level;
        Some(Outage { reads_committed: level == IsolationLevel::ReadCommitted, ..outage })
    }

    /// Of the client that fared worst: in the partition that was out for longest, or in all of them
    /// if that is about the same.
    fn outage<'o>(
        &self,
        all: impl Iterator<Item = &'o Outages> + Clone,
        name: impl Fn(usize) -> Option<String>,
    ) -> Option<Outage> {
        let affected = all.enumerate().filter(|(_, own)| !own.is_empty());
        let worst = affected.clone().max_by_key(|(index, own)| (own.time(), Reverse(*index)));
        let (client, own) = worst?;
        let (partitions, intervals) = match own.worst().filter(|(_, it)| own.exceed_whole(it)) {
            Some((id, intervals)) => {
                let (worst, count) = (self.partition(id), own.partitions.len());
                (Some(Affected { worst, count }), intervals.to_vec())
            }
            None => (None, own.whole.clone()),
        };
        let (others, end) = (affected.count() - 1, self.run.now());
        Some(Outage {
            client,
            name: name(client),
            others,
            partitions,
            intervals,
            end,
            reads_committed: false,
        })
    }

    /// An internal topic counts only by what happens to its groups and transactions.
    fn no_leader(&self) -> Option<Headline> {
        let all = self
            .ledger
            .partitions
            .iter()
            .filter(|it| !self.run.history().is_internal(it.partition));
        let lasting = all.filter(|own| own.time_without_working_leader() > DELAY);
        // If producers noticed all of it, their outages have said it.
        lasting
            .clone()
            .find(|own| own.time_without_working_leader() > total(&own.writes_stopped) + DELAY)?;
        let worst = lasting
            .clone()
            .max_by_key(|own| (own.time_without_working_leader(), Reverse(own.partition)))?;
        Some(Headline::NoLeader {
            partition: self.partition(worst.partition),
            time: worst.time_without_working_leader(),
            others: lasting.count() - 1,
        })
    }

    fn missed(&self) -> Option<Headline> {
        let all = self.ledger.consumers.iter().zip(&self.run.schedule().consumers).rev();
        let missed = all.map(|(own, spec)| (own.missed.iter().map(|(_, n)| n).sum::<u64>(), spec));
        let (records, spec) = missed.max_by_key(|(records, _)| *records)?;
        (records > 0).then(|| Headline::Missed { consumer: spec.name.clone(), records })
    }

    fn diverged(&self) -> Option<Headline> {
        let lasting = self.run.divergences().into_iter().filter(|found| found.is_lasting);
        let mut partitions: Vec<PartitionId> = lasting.map(|found| found.partition).collect();
        partitions.dedup();
        let partition = self.partition(*partitions.first()?);
        Some(Headline::Diverged { partition, others: partitions.len() - 1 })
    }

    /// The `acks` of a producer whose acknowledged records the failures of this run could have
    /// taken.
    fn not_guaranteed(&self) -> Option<Headline> {
        use ActionKind::{Crash, Cut, Pause};
        let is_sudden = |it: &Action| {
            matches!((it.kind(), it.target()), (Crash | Pause, _) | (Cut, ActionTarget::Link(_)))
                && !matches!(it, Action::Client(..))
        };
        let all = self.ledger.producers.iter().zip(&self.run.schedule().producers);
        let sending = all.filter(|(own, _)| !own.runs.is_empty());
        let weak = sending.map(|(_, spec)| spec.config.acks).find(|acks| *acks != Acks::All)?;
        self.actions().any(is_sudden).then_some(Headline::NotGuaranteed(weak))
    }
}
