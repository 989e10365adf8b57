//! What people read about a search.

use crate::explorer::has_weak_acks;
use crate::faults::{Budget, Kind};
use crate::{Finding, Harm, Remedies, Report, Search, Space, slices};
use highwater_explain::Diagnosed;
use highwater_explain::Verdict;
use highwater_explain::counterfactual::{AdviceWriter, Trial};
use highwater_explain::headline::failover;
use highwater_explain::message::{
    figures::{count, duration},
    verdict::guarantee_texts,
};
use highwater_protocol::Micros;
use highwater_scenario::{Lang, Plan, compile};
use highwater_sim::ledger::harms;
use highwater_sim::pause::at_once;
use highwater_sim::{Progress, Run, Schedule};
use highwater_words::{SearchTexts, texts};

impl Finding {
    /// The harm and its reason, in two sentences.
    pub fn sentences(&self, lang: Lang) -> Vec<String> {
        let run = at_once(slices::diagnosed(&self.script));
        run.map_or_else(Vec::new, |run| self.sentences_on(&run, lang))
    }

    /// The same sentences on a run of its script.
    pub(crate) fn sentences_on(&self, run: &Diagnosed, lang: Lang) -> Vec<String> {
        let t = texts(lang).search;
        let verdict = Verdict::new(run, lang);
        let mut sentences = verdict.in_short();
        match &self.harm {
            Harm::Grave(kind, _) if verdict.story().kind == Some(*kind) => {}
            Harm::Grave(kind, _) => sentences = verdict.harm_in_short(*kind).unwrap_or(sentences),
            Harm::Violated(violation) => {
                let [name, _] = guarantee_texts(violation.check, lang);
                let what = t.violated(name, &violation.time.to_string(), &violation.what);
                sentences.insert(0, what);
            }
            Harm::Unmet(text) => sentences.insert(0, t.unmet(text)),
            Harm::Undecided => {
                let failed = run.expectations().into_iter().find(|it| !it.holds);
                sentences.splice(..0, failed.map(|it| t.unmet(&it.text)));
            }
        }
        sentences.truncate(2);
        sentences
    }
}

impl Budget {
    /// Such as `one crash and 2 pauses`.
    fn in_words(&self, lang: Lang) -> String {
        let (t, why) = (texts(lang).search, texts(lang).why);
        let part = |(kind, most): &(Kind, u32)| {
            let most = &most.to_string();
            match kind {
                Kind::Crash => t.crashes(most),
                Kind::PowerLoss => t.power_losses(most),
                Kind::Restart => t.restarts(most),
                Kind::Pause => t.pauses(most),
                Kind::Cut => t.cuts(most),
                Kind::Slow => t.slow_links(most),
                Kind::SlowDisk => t.slow_disks(most),
                Kind::Burst => t.bursts(most),
                Kind::Rack => t.racks(most),
                Kind::Member => t.members(most),
            }
        };
        let parts: Vec<String> = self.0.iter().map(part).collect();
        match parts.split_last() {
            Some((last, others)) if !others.is_empty() => why.and(&others.join(why.list), last),
            _ => parts.concat(),
        }
    }
}

impl Remedies {
    pub fn writer(&self, lang: Lang) -> AdviceWriter<'_> {
        AdviceWriter::new(&self.analysis.run, lang)
    }

    /// For each setting tried: what it does against the finding, and what the search found with it.
    pub fn sentences(&self, lang: Lang) -> Vec<[String; 2]> {
        let (t, writer, faults) =
            (texts(lang).advice, self.writer(lang), self.budget.in_words(lang));
        let is_skip = |report: &Report| {
            matches!(report.findings[0].harm.kind(), harms::Kind::Skipped | harms::Kind::Unwritten)
        };
        let told = |(trial, report): &(Trial, Report)| {
            let result = match report.findings.is_empty() {
                true => t.safe(&count(report.schedules), &faults),
                false if report.findings[0].harm.kind().is_limit() => {
                    t.still_over(&count(report.schedules), &faults)
                }
                false if is_skip(report) => t.still_skips(&count(report.schedules), &faults),
                false => t.not_safe(&count(report.schedules), &faults),
            };
            [writer.trial(&self.advice, trial), result]
        };
        self.tried.iter().map(told).collect()
    }

    /// What to say after them, if none of the settings is enough.
    pub fn conclusion(&self, lang: Lang) -> Option<&'static str> {
        let is_enough = |(_, report): &(Trial, Report)| report.findings.is_empty();
        let t = texts(lang).advice;
        let none = if self.advice.harm.kind.is_limit() { t.none_within } else { t.none_safe };
        (!self.tried.iter().any(is_enough)).then_some(none)
    }
}

impl Search {
    /// How many schedules were tried. If nothing was found, also what they covered.
    pub fn summary(&self, report: &Report, lang: Lang) -> Vec<String> {
        let t = texts(lang).search;
        let schedules = count(report.schedules);
        match (report.findings.len(), &self.space) {
            (0, Space::Random { .. }) => vec![t.nothing_random(&schedules)],
            (0, Space::Script { budget, .. })
                if self.plan().is_some_and(|it| has_no_target(&it, budget)) =>
            {
                vec![t.no_records.to_owned()]
            }
            (0, Space::Script { budget, .. }) => {
                let figures = &report.covered;
                let own = [figures.elections, figures.isr_changes, figures.truncations].map(count);
                let [elections, changes, truncations] = own;
                let courses = count(figures.courses.len() as u64);
                let text = if self.looks_for_skips() {
                    SearchTexts::nothing_skipped
                } else {
                    SearchTexts::nothing
                };
                let nothing = text(t, &schedules, &budget.in_words(lang));
                let covered = t.covered(&elections, &changes, &truncations, &courses);
                let schedule = self.plan().map(|plan| plan.schedule);
                let needed = schedule.as_ref().filter(|_| figures.elections == 0);
                let needed = needed.and_then(|own| needed_for_failover(own, budget));
                let too_short = needed.map(|needed| t.too_short(&duration(needed)));
                let has_racks = schedule.as_ref().is_some_and(|own| own.racks().next().is_some());
                let skips = schedule.as_ref().filter(|own| {
                    own.has_transactions() && own.features.leaderless_markers_are_skipped
                });
                let skips = skips.map(|_| t.skips_markers.to_owned());
                let has_limits = schedule.as_ref().is_some_and(|own| !own.limits.is_empty());
                let limits = has_limits.then(|| t.within_limits.to_owned());
                let weak = schedule.filter(has_weak_acks).map(|_| t.weak.to_owned());
                let racks = match (has_racks, budget.has(Kind::Rack)) {
                    (true, false) => Some(t.without_racks.to_owned()),
                    (false, true) => Some(t.no_racks.to_owned()),
                    _ => None,
                };
                let power_loss = budget.has(Kind::PowerLoss) || has_racks && budget.has(Kind::Rack);
                let without = (!power_loss).then(|| t.without_power_loss.to_owned());
                let all =
                    [Some(nothing), limits, skips, too_short, without, racks, Some(covered), weak];
                all.into_iter().flatten().collect()
            }
            _ if self.looks_for_skips() && report.findings.iter().all(Finding::is_loss) => {
                vec![t.only_losses(&schedules)]
            }
            _ => vec![t.found(&schedules)],
        }
    }

    /// Whether nothing was found because nothing could be. The summary says why.
    pub fn is_inconclusive(&self, report: &Report) -> bool {
        let (Space::Script { budget, .. }, Some(plan)) = (&self.space, self.plan()) else {
            return false;
        };
        let is_too_short =
            report.covered.elections == 0 && needed_for_failover(&plan.schedule, budget).is_some();
        let has_racks = plan.schedule.racks().next().is_some();
        let has_no_fault = !has_racks && budget.0.iter().all(|(kind, _)| *kind == Kind::Rack);
        report.findings.is_empty() && (is_too_short || has_no_fault || has_no_target(&plan, budget))
    }

    fn plan(&self) -> Option<Plan> {
        let Space::Script { script, .. } = &self.space else { return None };
        compile(script).plan
    }
}

/// Whether a script has no acknowledged record to lose, and no expectation to fail.
fn has_no_target(plan: &Plan, budget: &Budget) -> bool {
    if !plan.expectations.is_empty() {
        return false;
    }
    // Most runs acknowledge a record at once, so the rest of them is spared.
    let (mut run, mut events) = (Run::new(plan.schedule.clone()), 1_000);
    loop {
        let has_ended = run.advance(events) == Progress::Done;
        let producers = run.outcome().producers;
        if producers.iter().any(|it| it.acknowledged > 0) {
            return false;
        }
        if has_ended {
            let gets_bursts =
                budget.has(Kind::Burst) && producers.iter().any(|it| it.produced == 0);
            return !gets_bursts;
        }
        events *= 2;
    }
}

/// How long a run has to be for a new leader after a crash, if this one isn't.
fn needed_for_failover(schedule: &Schedule, budget: &Budget) -> Option<Micros> {
    let crashes =
        |(kind, _): &(Kind, _)| matches!(kind, Kind::Crash | Kind::PowerLoss | Kind::Rack);
    let needed = failover(schedule);
    (schedule.end.0 < needed.0 && budget.0.iter().any(crashes)).then_some(needed)
}
