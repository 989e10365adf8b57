//! What a cell says: the scorecards of its worst run, in a few words.

use crate::failure::Failure;
use crate::job::is_open;
use highwater_chart::grid::{self, Shade};
use highwater_explain::contrast::Measure;
use highwater_explain::figures::rough_duration;
use highwater_explain::headline::Tone;
use highwater_explain::{Analysis, Assessment};
use highwater_protocol::{Micros, order};
use highwater_report::diff::{RunResultReport, TriedReport};
use highwater_sim::ledger::DELAY;
use highwater_sim::ledger::harms::{Kind, Owner, Scorecards, Severity, Unit};
use highwater_sim::schedule::ClientVerb;
use highwater_sim::{Action, History};
use highwater_words::Lang;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use std::sync::Arc;

/// An outage of this length is serious. It is rounded as its cell shows it.
const LONG: Micros = Micros::from_millis(29_950);
const WRITES: Measure = Measure::Harm(Kind::Writes);

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Cell {
    Ran(Box<Ran>),
    /// With what the design lacks for it.
    DoesNotApply(String),
    /// With the reason.
    CannotRun(String),
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Ran {
    pub result: RunResultReport,
    pub tried: TriedReport,
    pub(crate) shown: grid::Cell,
    /// Whether a count of 0 lost records would prove nothing: records were skipped, are at risk or
    /// were kept by luck, or some places weren't tried.
    pub(crate) is_undecided: bool,
}

impl Cell {
    pub fn ran(&self) -> Option<&Ran> {
        if let Cell::Ran(ran) = self { Some(ran) } else { None }
    }

    /// The verdict's first sentence, or why there is none.
    pub fn sentence(&self, lang: Lang) -> String {
        match self {
            Cell::Ran(ran) => ran.result.verdict.clone(),
            Cell::DoesNotApply(why) => {
                highwater_words::chart(lang).says(highwater_words::sweep(lang).not_applicable, why)
            }
            Cell::CannotRun(reason) => reason.clone(),
        }
    }

    pub(crate) fn shown(&self, lang: Lang) -> grid::Cell {
        let t = highwater_words::sweep(lang);
        let lines = match self {
            Cell::Ran(ran) => return ran.shown.clone(),
            Cell::DoesNotApply(_) => vec![self.sentence(lang)],
            Cell::CannotRun(reason) => vec![t.invalid.to_owned(), reason.clone()],
        };
        grid::Cell { shade: Shade::Void, lines }
    }
}

/// What is kept of one run.
pub(crate) struct Seen {
    script: String,
    assessment: Arc<Assessment>,
    /// The longest single outage of writes, and that of reads.
    longest: [(Measure, Micros); 2],
    single_copy: Micros,
    limits: usize,
    failed_limits: Vec<String>,
    is_open: bool,
    /// Whether the failure takes clients down with their zone. Such a client waits for nothing.
    stops_clients: bool,
    has_new_leader: bool,
}

/// Whether a user's partition has changed or lost its leader. Weak `acks` lose records then.
fn has_new_leader(history: &History) -> bool {
    let mut own = history.partitions.iter().filter(|it| !history.is_internal(it.partition));
    own.any(|partition| {
        let leaders = partition.changes.iter().map(|(.., change)| change.registration.leader);
        order::each_once(leaders).len() > 1
    })
}

fn longest_outage(analysis: &Analysis, owners: &[Owner]) -> Micros {
    let cards = analysis.assessment.scorecards().cards.iter();
    let cards = cards.filter(|it| owners.contains(&it.owner) && it.outages.time > Micros::ZERO);
    let outages = cards.flat_map(|card| analysis.ledger.single_outages(card.owner, card.index));
    Micros(outages.map(|outage| outage.amount).max().unwrap_or(0))
}

impl Seen {
    pub(crate) fn new(analysis: &Analysis, failure: Option<&Failure>) -> Seen {
        let mut seen = Seen {
            script: analysis.script.clone(),
            assessment: Arc::clone(&analysis.assessment),
            longest: [
                (WRITES, longest_outage(analysis, &[Owner::Producer])),
                (
                    Measure::Harm(Kind::Reads),
                    longest_outage(analysis, &[Owner::Consumer, Owner::Group]),
                ),
            ],
            single_copy: Micros::ZERO,
            limits: 0,
            failed_limits: Vec::new(),
            is_open: false,
            stops_clients: false,
            has_new_leader: false,
        };
        if let Some(failure) = failure {
            let failed = analysis.expectations().into_iter().filter(|it| !it.holds);
            let mut actions = analysis.run.schedule().actions.iter();
            seen.single_copy = analysis.run.time_with_single_copy();
            seen.limits = analysis.plan.expectations.len();
            seen.failed_limits = failed.map(|it| it.text).collect();
            seen.is_open = is_open(analysis);
            seen.has_new_leader = has_new_leader(analysis.run.history());
            seen.stops_clients = failure.is_usual
                && !failure.is_own()
                && actions.any(|it| matches!(it.action, Action::Client(_, ClientVerb::Crash)));
        }
        seen
    }

    fn cards(&self) -> &Scorecards {
        self.assessment.scorecards()
    }

    fn sum(&self, severity: Severity) -> u64 {
        let own = self.cards().totals.iter().filter(|it| it.rank.kind.severity() == severity);
        own.map(|total| total.amount).sum()
    }

    /// The worst is the greatest.
    fn weight(&self) -> [u64; 10] {
        let amount = |kind| Measure::of(kind).amount(self.cards());
        [
            amount(Kind::Lost),
            self.sum(Severity::Damage),
            self.sum(Severity::Danger),
            self.failed_limits.len() as u64,
            u64::from(self.is_open),
            // A producer that goes down takes its requests with it.
            if self.stops_clients { 0 } else { amount(Kind::Failed) },
            amount(Kind::Writes),
            amount(Kind::Reads) + amount(Kind::Slow) + amount(Kind::CommitsStuck),
            self.sum(Severity::Repeat) + self.sum(Severity::Disruption) + self.single_copy.0,
            Measure::Latency.amount(self.cards()),
        ]
    }

    /// The worst first. A limit would hide the outage that exceeds it, so that comes in its place.
    fn harms(&self, has_limit_lines: bool) -> Vec<Measure> {
        let stated = Measure::stated(&[self.cards()]).into_iter();
        let has_outage = self.cards().total(Kind::WriteLimit).is_some() && has_limit_lines;
        let stated = stated.filter(|harm| !has_limit_lines || !harm.is_limit());
        order::each_once(stated.chain(has_outage.then_some(WRITES)))
    }

    /// Whether a harm of this size says nothing new beside this run's. While no record is written,
    /// none is read, and while none is read, there is nothing to commit.
    fn implies(&self, harm: Measure, amount: u64) -> bool {
        let causes: &[Kind] = match harm {
            Measure::Harm(Kind::Reads) => &[Kind::Writes],
            Measure::Harm(Kind::CommitsStuck) => &[Kind::Writes, Kind::Reads],
            Measure::Harm(Kind::ReadAndGone | Kind::ProcessedAndGone) => &[Kind::Lost],
            _ => &[],
        };
        let mut own = causes.iter().map(|kind| Measure::of(*kind).amount(self.cards()));
        own.any(|own| amount <= own + own / 20)
    }

    fn words(&self, harm: Measure, lang: Lang) -> String {
        let (t, cards) = (highwater_words::sweep(lang), self.cards());
        match harm {
            // With an outage, the latency is that of the outage.
            Measure::Harm(Kind::Slow) if WRITES.amount(cards) == 0 => {
                t.slow(&rough_duration(Micros(cards.highest(|card| card.latency.p99.0))))
            }
            _ if harm.is_time() && !harm.is_limit() => {
                let whole = t.lasting(harm.name(lang), &harm.written(cards));
                // A limit on outages is about the longest one.
                let longest = self.longest.iter().find(|(own, _)| *own == harm).map(|it| it.1);
                match longest.filter(|it| (*it + DELAY).0 < harm.amount(cards)) {
                    Some(longest) if self.limits > 0 => {
                        t.at_a_time(&whole, &rough_duration(longest))
                    }
                    Some(_) => t.in_all(&whole),
                    None => whole,
                }
            }
            Measure::Harm(kind) if matches!(kind.unit(), Unit::Occurrences | Unit::OpenWaits) => {
                highwater_words::chart(lang).says(harm.name(lang), &harm.written(cards))
            }
            _ => highwater_words::diff(lang).amount(&harm.written(cards), harm.name(lang)),
        }
    }

    /// What it says if it has no harm. Only a good verdict is called harmless.
    fn calm_words(&self, failure: Option<&Failure>, lang: Lang) -> String {
        let t = highwater_words::sweep(lang);
        let latency = Measure::Latency.amount(self.cards());
        match (self.assessment.tone(), failure) {
            (Tone::Good, None) => t.fine.to_owned(),
            (_, None) if self.assessment.was_lucky() => t.lucky.to_owned(),
            (Tone::Good | Tone::Neutral, Some(failure)) if latency > 0 => match failure.is_none() {
                true => t.a_write(&rough_duration(Micros(latency))),
                false => t.goes_on.to_owned(),
            },
            _ => t.other.to_owned(),
        }
    }

    fn single_copy_words(&self, lang: Lang) -> String {
        // Its ends are known only to within two acknowledgements.
        let second = Micros::from_secs(1).0;
        let rounded = Micros((self.single_copy.0 + second / 2) / second * second);
        highwater_words::sweep(lang).single_copy(&rough_duration(rounded))
    }

    fn shade(&self) -> Shade {
        let amount = |kind| Measure::of(kind).amount(self.cards());
        let is_serious = amount(Kind::Writes).max(amount(Kind::Reads)) >= LONG.0
            || amount(Kind::Failed) + self.sum(Severity::Danger) > 0;
        match self.assessment.tone() {
            _ if self.sum(Severity::Damage) > 0 || !self.failed_limits.is_empty() => Shade::Bad,
            Tone::Bad => Shade::Bad,
            _ if is_serious => Shade::Serious,
            _ if self.stops_clients || self.is_open || self.single_copy >= DELAY => Shade::Fair,
            Tone::Fair => Shade::Fair,
            Tone::Neutral => Shade::Neutral,
            Tone::Good => Shade::Good,
        }
    }
}

impl Ran {
    pub(crate) fn has_loss_within_limits(&self) -> bool {
        self.result.lost > 0 && self.tried.limits > 0 && self.tried.failed_limits.is_empty()
    }

    /// `all` isn't empty.
    pub(crate) fn worst_of(
        mut all: Vec<Seen>,
        is_complete: bool,
        failure: Option<&Failure>,
        lang: Lang,
    ) -> Ran {
        let t = highwater_words::sweep(lang);
        order::sort_by_key(&mut all, |seen| Reverse(seen.weight()));
        let worst = &all[0];
        let tried = TriedReport {
            runs: all.len() as u32,
            script: worst.script.clone(),
            single_copy_us: worst.single_copy.0,
            limits: worst.limits as u32,
            failed_limits: order::each_once(all.iter().flat_map(|it| it.failed_limits.clone())),
            other_runs: of_other_runs(&all, lang),
        };
        let mut harms = worst.harms(failure.is_some());
        harms.retain(|harm| !worst.implies(*harm, harm.amount(worst.cards())));
        let mut lines = Vec::from_iter(harms.into_iter().map(|harm| worst.words(harm, lang)));
        let stops_clients = all.iter().any(|seen| seen.stops_clients);
        if stops_clients {
            // Only a loss goes before that.
            lines.insert(usize::from(worst.sum(Severity::Damage) > 0), t.clients_down.to_owned());
        }
        if lines.is_empty() {
            lines.push(worst.calm_words(failure, lang));
        }
        lines.extend((worst.single_copy >= DELAY).then(|| worst.single_copy_words(lang)));
        let is_open = all.iter().any(|seen| seen.is_open);
        let is_lucky = worst.assessment.was_lucky() && all.iter().any(|it| it.has_new_leader);
        let remarks = [(t.lucky, is_lucky), (t.not_over, is_open), (t.untried, !is_complete)];
        lines.extend(remarks.into_iter().filter(|it| it.1).map(|it| it.0.to_owned()));
        let others = tried.other_runs.join(highwater_words::advice(lang).list);
        lines.extend((!others.is_empty()).then(|| t.other_runs(&others)));
        lines.extend(tried.failed_limits.iter().map(|limit| t.limit_fails(limit)));
        let least = if is_complete { Shade::Void } else { Shade::Fair };
        let shade = all.iter().map(Seen::shade).fold(least, Shade::max);
        let is_doubted = |seen: &Seen| seen.shade() == Shade::Neutral;
        let shade =
            if shade == Shade::Good && all.iter().any(is_doubted) { Shade::Neutral } else { shade };
        Ran {
            result: RunResultReport::new(&worst.assessment, lang),
            is_undecided: is_lucky
                || !is_complete
                || all.iter().any(|it| it.sum(Severity::Damage) + it.sum(Severity::Danger) > 0),
            tried,
            shown: grid::Cell { shade, lines },
        }
    }
}

/// The harms that the first run lacks, or has much less of than another one.
fn of_other_runs(all: &[Seen], lang: Lang) -> Vec<String> {
    let is_far_more = |own: u64, other: u64| other > own + own / 2;
    let harms = order::each_once(all[1..].iter().flat_map(|seen| seen.harms(true)));
    let of_harm = |harm: Measure| {
        let most = all.iter().max_by_key(|seen| harm.amount(seen.cards()))?;
        let (own, other) = (harm.amount(all[0].cards()), harm.amount(most.cards()));
        (is_far_more(own, other) && !all[0].implies(harm, other)).then(|| most.words(harm, lang))
    };
    let single = all.iter().max_by_key(|seen| seen.single_copy);
    let single = single.filter(|it| {
        it.single_copy >= DELAY && is_far_more(all[0].single_copy.0, it.single_copy.0)
    });
    harms
        .into_iter()
        .filter_map(of_harm)
        .chain(single.map(|it| it.single_copy_words(lang)))
        .collect()
}
