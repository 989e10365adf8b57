//! The story of a run is short, says nothing twice, and agrees with the history.

use super::{Case, Claims, for_generated, scripts};
use highwater_explain::Verdict;
use highwater_explain::causes::Kind;
use highwater_explain::counterfactual::{AdviceWriter, Advisor, Work};
use highwater_explain::diagnosis::{RootCause, Rule};
use highwater_explain::message::story::Step;
use highwater_explain::why::StageKind;
use highwater_protocol::{Acks, NodeId};
use highwater_scenario::{Lang, presets};
use highwater_sim::waits::WaitKind;
use highwater_sim::{Action, Schedule};
use highwater_trials::pool;

/// `why` ends with a line of so many words on how to get more.
const FOOTER_WORDS: usize = 6;

pub(crate) fn script(seed: u64) -> String {
    use scripts::*;
    let all = [script, with_group, with_racks, with_administrator, with_transactions, with_limits];
    all[seed as usize % all.len()](seed)
}

fn advised(case: &Case) -> Advisor {
    let mut advisor = Advisor::new(case.diagnosed());
    while !advisor.knows_first() && advisor.advance(100_000) == Work::More {}
    advisor
}

/// The lines that `why` prints, without the steps' times.
fn lines(case: &Case, verdict: &Verdict) -> Vec<String> {
    let (story, schedule) = (verdict.story(), case.run.schedule());
    let writer = AdviceWriter { schedule, history: case.run.history(), lang: Lang::En };
    let mut all = verdict.in_short();
    all.extend(story.clients.iter().map(|client| client.line(Lang::En)));
    all.extend(story.table.steps.iter().map(Step::line).chain(story.table.rest.clone()));
    all.extend(verdict.ending());
    all.extend(advised(case).summary(&writer).into_iter().take(1));
    all
}

fn words(lines: &[String]) -> usize {
    lines.iter().map(|line| line.split_whitespace().count()).sum()
}

/// The number of words, and what is wrong with the answer's form.
fn measured(script: &str) -> (usize, Option<String>) {
    let case = Case::new(script.to_owned());
    let verdict = case.verdict();
    let (all, steps) = (lines(&case, &verdict), &verdict.story().table.steps);
    let times: Vec<String> = steps.iter().map(Step::time).collect();
    let length = words(&all) + words(&times) + FOOTER_WORDS;
    let rows = Vec::from_iter(steps.iter().map(|step| (step.time(), step.line())));
    let has_own_time = |step: &Step| step.text.contains(&format!(" at {}", step.time()));
    // A wait follows its fault, although it counts from a little earlier.
    let is_swapped = |[one, next]: &[Step; 2]| {
        one.when().0.0 > next.when().0.0 + if next.is_wait { 250_000 } else { 0 }
    };
    let rules = [
        ("two long lines", words(&all[..2]) > 65),
        ("too long", length > 300),
        // Each fault that a harm needs has its row.
        ("too many rows", steps.len() > 11 || steps.iter().filter(|it| it.is_wait).count() > 6),
        ("out of order", steps.array_windows().any(is_swapped)),
        ("a step repeats its time", steps.iter().any(has_own_time)),
        ("said twice", (0..rows.len()).any(|it| rows[..it].contains(&rows[it]))),
    ];
    let broken = rules.into_iter().find(|(_, is_broken)| *is_broken);
    let told =
        |rule| format!("## {rule}: seed {}, {length} words\n{}\n", case.seed, all.join("\n"));
    (length, broken.map(|(rule, _)| told(rule)))
}

#[test]
fn answers_are_short_and_say_nothing_twice() {
    let examples: Vec<String> = presets::all().iter().map(|it| it.script().to_owned()).collect();
    let seeds = 0..u64::from(highwater_testing::cases(300));
    let scripts = [examples.clone(), seeds.map(script).collect()].concat();
    let all = pool::map_with(pool::cores(), &scripts, || (), |(), script| measured(script));
    let (lengths, broken): (Vec<usize>, Vec<Option<String>>) = all.into_iter().unzip();
    let broken: String = broken.into_iter().flatten().collect();
    assert!(broken.is_empty(), "{broken}");
    let median = |mut some: Vec<usize>| {
        some.sort_unstable();
        some[some.len() / 2]
    };
    let (own, random) = lengths.split_at(examples.len());
    let medians = [&lengths[..], own, random].map(|some| median(some.to_vec()));
    #[expect(clippy::print_stderr, reason = "the figures of a run with `--nocapture`")]
    {
        eprintln!("all, examples, random: {medians:?}; at most {:?}", lengths.iter().max());
    }
    assert!(medians[0] <= 170 && medians[1] <= 120, "{medians:?}");
}

/// What a rule says beyond its phases and stages, which have checks of their own.
fn holds(case: &Case, cause: &RootCause) -> bool {
    let (history, schedule) = (case.run.history(), case.run.schedule());
    let producers = || schedule.producers.iter().map(|own| &own.config);
    let state = |id, time| &history.partition(id).unwrap().changes_until(time).last().unwrap().2;
    let id = || cause.partition.unwrap();
    match (cause.rule, &cause.wait) {
        (Rule::UncleanElection, _) => history.partitions.iter().any(|own| {
            own.changes.windows(2).any(|pair| {
                let (before, after) = (&pair[0].2.registration, &pair[1].2.registration);
                after.leader.is_some_and(|leader| !before.isr.contains(&leader))
            })
        }),
        (Rule::WeakAcks | Rule::Deposed, _) => producers().any(|own| own.acks != Acks::All),
        (Rule::NoIdempotence, _) => producers().any(|own| !own.enable_idempotence),
        (Rule::KnownBug, _) => cause.bug.is_some() || cause.kind == Some(Kind::Diverged),
        (Rule::NoSpare, Some(own)) => own.wait.as_ref().is_some_and(|wait| {
            let replicas = || state(id(), own.phase.seen).registration.replicas.len();
            wait.kind == WaitKind::InternalTopic || replicas() as u64 <= wait.number.max(1)
        }),
        (Rule::Deleted, Some(_)) => case.run.metadata().has_deleted(id()),
        (Rule::Hurried, Some(own)) => own.hurried.is_some_and(|(stop, missing)| {
            let action = &schedule.actions[stop.action as usize].action;
            matches!(action, Action::Stop(_) | Action::Restart { .. })
                && !state(id(), stop.time).registration.isr.contains(&missing)
        }),
        _ => true,
    }
}

/// 1 for `Only broker 1 had them`.
fn only_holder(reason: &str) -> Option<NodeId> {
    reason.strip_prefix("Only broker ")?.split_once(" had them")?.0.parse().ok().map(NodeId)
}

fn statements(case: &Case, claims: &mut Claims) {
    let verdict = case.verdict();
    let (story, writer) = (verdict.story(), verdict.writer());

    for cause in case.diagnosed().diagnosis.harms.iter().flat_map(|harm| &harm.causes) {
        claims.check("a rule", holds(case, cause), &(cause.kind, cause.rule, &story.reason));
    }
    for cause in case.diagnosed().diagnosis.harms.iter().flat_map(|harm| &harm.causes) {
        let first = case.diagnosed().diagnosis.causes(cause.kind).first() == Some(cause);
        let reason = cause.kind.filter(|_| first).and_then(|kind| writer.reason_for(kind));
        if let Some(holder) = reason.as_deref().and_then(only_holder) {
            let mut stages = cause.evidence.stages.iter();
            let is_alone = stages.all(|it| it.kind != StageKind::Copied || it.node == holder);
            claims.check("one holder", is_alone, &reason);
        }
    }
    for (own, ledger) in
        case.plan.schedule.producers.iter().zip(&verdict.diagnosed.ledger.producers)
    {
        if story.headline.contains(&format!("; producer {} was spared", own.name)) {
            let index = case.plan.schedule.producers.iter().position(|it| it == own).unwrap();
            let kind = story.kind.unwrap();
            let is_spared = match kind {
                Kind::Writes => ledger.outages.is_empty(),
                _ => !ledger.runs.iter().any(|it| kind.selects(&case.run, index, it)),
            };
            claims.check("who was spared", is_spared, &story.headline);
        }
    }
}

/// `rows.rs` checks its rows.
#[test]
fn every_statement_of_a_story_holds() {
    for_generated(script, 2, statements);
}

fn crashes(schedule: &Schedule) -> usize {
    schedule.actions.iter().filter(|timed| matches!(timed.action, Action::Crash(_))).count()
}

#[test]
fn advice_keeps_crashes_and_never_leads_with_weaker_durability() {
    for_generated(script, 6, |case, claims| {
        let mut advisor = advised(case);
        let schedule = &case.plan.schedule;
        let writer = AdviceWriter { schedule, history: case.run.history(), lang: Lang::En };
        let early = advisor.summary(&writer).into_iter().next();
        advisor.finish();
        let lines = advisor.summary(&writer);
        claims.check(
            "why has the first advice",
            early.as_ref() == lines.first(),
            &(&early, &lines),
        );
        claims.check("no warning first", !early.unwrap_or_default().starts_with('⚠'), &lines);
        let weaker = advisor.recommended().iter().filter(|it| it.1.weakens_durability).count();
        let warned = lines.iter().filter(|line| line.starts_with('⚠')).count();
        claims.check("each has its warning", weaker == warned, &lines);
        for (_, trial) in advisor.recommended() {
            // A crash loop, or a kill during a recovery, is the mistake itself.
            let is_mistake = trial.changes[0].setting().0 == "crash";
            let after = highwater_scenario::compile(&trial.script).plan.unwrap().schedule;
            let is_kept = is_mistake || crashes(&after) >= crashes(schedule);
            claims.check("a crash stays", is_kept, &trial.changes);
        }
        let producers = &case.outcome.producers;
        let is_harmed = producers.iter().any(|it| it.lost + it.refused + it.timed_out > 0);
        claims.check("a normal failover", !(advisor.is_normal() && is_harmed), &lines);
    });
}

#[test]
fn stories_hold_with_roles() {
    for_generated(scripts::with_roles, 10, statements);
}

#[test]
fn stories_hold_with_zones() {
    for_generated(scripts::with_zones, 10, statements);
}
