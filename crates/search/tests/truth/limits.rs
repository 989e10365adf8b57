//! What is said of a script's own limits agrees with each record's facts, and with the history.

use highwater_explain::counterfactual::{Advisor, Helps};
use highwater_explain::headline::Tone;
use highwater_explain::{Analysis, Verdict};
use highwater_protocol::{Event, Time};
use highwater_scenario::Lang;
use highwater_sim::ledger::harms::{self, Owner};
use highwater_sim::ledger::{BREAK, LimitResult, Measured};
use highwater_sim::pause::at_once;
use highwater_sim::rng::{Purpose, Rng};
use highwater_sim::schedule::LimitMeasure;
use highwater_sim::{Recording, Run, TraceEvent};
use std::collections::BTreeSet;

use super::{Case, Claims, for_generated, for_texts, rows, scripts};

/// A script of any kind, with some limits that are near what such runs have.
pub(crate) fn script(seed: u64) -> String {
    use scripts::{healthy, with_group, with_keys, with_transactions};
    let kinds = [with_group, scripts::script, with_group, with_keys, with_transactions, healthy];
    let mut text = kinds[seed as usize % kinds.len()](seed);
    let mut rng = Rng::stream(seed, Purpose::Placement, 120);
    let limits = [
        ("write outage", "\nproducer ", ["= 0s", "< 5s", "<= 15s"]),
        ("read outage", "\nconsumer ", ["< 1s", "< 5s", "<= 15s"]),
        ("p99 latency", "\nproducer ", ["< 5ms", "< 200ms", "<= 10s"]),
        ("max latency", "\nproducer ", ["< 20ms", "< 1s", "<= 15s"]),
        ("max lag", "group.id=", ["= 0", "< 30", "<= 300"]),
    ];
    for (measure, client, bounds) in limits {
        if let Some(bound) = bounds.get(rng.below(6) as usize).filter(|_| text.contains(client)) {
            text += &format!("expect {measure} {bound}\n");
        }
    }
    text
}

/// The latencies of the acknowledged records, and the waits of the others. One that failed waits
/// for ever.
fn waits(run: &Run, producer: usize) -> [Vec<u64>; 2] {
    let produced = &run.history().producers[producer].produced;
    let sent = |value: u64| produced.first_at_least(value as i64 + 1).expect("it was sent");
    let mut open = BTreeSet::from_iter(0..produced.highest() as u64);
    let (mut acknowledged, mut others) = (Vec::new(), Vec::new());
    for (_, fact) in run.trace().facts.iter().filter(|it| it.1.node == run.producer_node(producer))
    {
        match fact.event {
            TraceEvent::Node(Event::Acknowledged { first, count, .. }) => {
                let own = (first..first + u64::from(count)).filter(|value| open.remove(value));
                acknowledged.extend(own.map(|value| fact.time.since(sent(value)).0));
            }
            TraceEvent::Node(Event::Refused { first, count, .. }) => {
                let own = (first..first + u64::from(count)).filter(|value| open.remove(value));
                others.extend(own.map(|_| u64::MAX));
            }
            _ => {}
        }
    }
    others.extend(open.into_iter().map(|value| run.now().since(sent(value)).0));
    [acknowledged, others]
}

fn latency(run: &Run, measured: Measured, claims: &mut Claims) {
    let percent = if measured.limit.measure == LimitMeasure::P99Latency { 99 } else { 100 };
    let ranked = |mut all: Vec<u64>| {
        all.sort_unstable();
        all.get((all.len() * percent).div_ceil(100).checked_sub(1)?).copied()
    };
    let both = waits(run, measured.limit.of.into());
    let (value, of_all) = (ranked(both[0].clone()), ranked(both.concat()));
    claims.check("the latency", measured.value == value, &(measured, value));
    let is_over = value.max(of_all) >= Some(measured.limit.too_much());
    let is_said = measured.result == LimitResult::Exceeded;
    claims.check("latency over the limit", is_said == is_over, &(measured, of_all));
}

fn outage(case: &Analysis, measured: Measured, claims: &mut Claims) {
    let (limit, end) = (measured.limit, case.run.now());
    let (outages, _) = case.ledger.waits_of(limit.owner)[usize::from(limit.of)];
    let stalls = case.ledger.producers.get(usize::from(limit.of)).map(|it| &it.stalls);
    let stalls = stalls.filter(|_| limit.owner == Owner::Producer).unwrap_or(outages);
    let lists = |all: &highwater_sim::ledger::Outages| {
        Vec::from_iter(all.partitions.iter().map(|it| it.1.clone()).chain([all.whole.clone()]))
    };
    let single = lists(stalls).concat().into_iter().map(|(from, to)| to.since(from).0).max();
    let together = lists(outages).into_iter().filter_map(|times| {
        let each = times.chunk_by(|one, next| next.0.since(one.1) <= BREAK);
        each.map(|some| some[some.len() - 1].1.since(some[0].0).0).max()
    });
    let longest = together.max().max(single).unwrap_or(0);
    claims.check(
        "the longest outage",
        measured.value.unwrap_or(0) == longest,
        &(measured, longest),
    );
    let is_held = measured.result == LimitResult::Held;
    claims.check("an open outage", !(is_held && stalls.lasts_until(end)), &measured);
}

fn lag(run: &Run, measured: Measured, claims: &mut Claims) {
    let history = run.history();
    let group = &history.groups[usize::from(measured.limit.of)];
    let mut times = BTreeSet::from([Time::ZERO]);
    for own in &group.partitions {
        let Some(partition) = history.partition(own.partition) else { continue };
        times.extend(partition.high_watermark.iter().chain(own.committed.iter()).map(|it| it.0));
        times.extend(partition.changes.iter().map(|it| it.0));
    }
    let at = |time| {
        let each = group.partitions.iter().filter_map(|own| own.lag(history, time));
        (time, each.reduce(|sum, lag| sum + lag))
    };
    let mut steps = Vec::from_iter(times.into_iter().map(at));
    steps.dedup_by_key(|(_, lag)| *lag);
    steps.retain(|step| *step != (Time::ZERO, None));
    claims.check("the steps of the lag", group.lag(history).eq(steps.iter().copied()), &measured);
    let highest = steps.iter().filter_map(|(_, lag)| *lag).max().map(|lag| lag.max(0) as u64);
    claims.check("the highest lag", measured.value == highest, &(measured, highest));
}

fn values(script: &str, claims: &mut Claims) {
    let plan = highwater_scenario::compile(script).plan.expect("a valid script");
    let mut run = Run::recording(plan.schedule.clone(), Recording::Everything);
    run.finish();
    let case = Analysis::new(script, plan, run);
    let Analysis { run, ledger, assessment, .. } = &*case;
    for measured in ledger.limits.iter().map(|it| it.measured) {
        match measured.limit.measure {
            LimitMeasure::Outage => outage(&case, measured, claims),
            LimitMeasure::MaxLag => lag(run, measured, claims),
            _ => latency(run, measured, claims),
        }
        let card = assessment.scorecards().get(measured.limit.owner, measured.limit.of).unwrap();
        let kind = measured.limit.kind();
        let is_harm = card.amount(kind) > 0 && assessment.harms().is_stated(kind);
        claims.check("a harm", is_harm == (measured.result == LimitResult::Exceeded), &measured);
        let is_held = measured.result == LimitResult::Held;
        claims.check("held within", !is_held || measured.value.is_some(), &measured);
        claims.check("not green", is_held || assessment.tone() != Tone::Good, &measured);
    }
    for (expectation, checked) in case.plan.expectations.iter().zip(case.expectations()) {
        let mut own = ledger.limits.iter().map(|it| it.measured);
        let all_held = own
            .all(|it| it.result == LimitResult::Held || !expectation.limits().contains(&it.limit));
        claims.check("the expectation", checked.holds == all_held, &checked);
    }
    let of_trial = harms::of(run, &at_once(run.ledger_of_harms()));
    claims.check("as trials see it", of_trial == harms::of(run, ledger), &ledger.limits);
}

#[test]
fn limits_are_measured_truly() {
    for_texts(script, values);
    // One outage of all partitions, whose halves are mostly those of two different ones.
    let (_, wrong) = super::examine(script, &[342], &values);
    assert!(wrong.is_empty(), "{}", super::listed(&wrong));
}

#[test]
fn a_limit_that_did_not_hold_is_named_with_true_rows() {
    for_generated(script, 4, |case, claims| {
        rows::rows(case, claims);
        let results = Vec::from_iter(case.ledger.limits.iter().map(|it| it.measured.result));
        let lines = case.verdict().lines();
        // A lucky run also names the harm of one of its trials.
        let mut own = lines.iter().filter(|line| !line.contains("trial"));
        let is_named = own.any(|line| line.to_lowercase().contains("your limit"));
        let all_held = results.iter().all(|result| *result == LimitResult::Held);
        claims.check("named", is_named != all_held, &lines);
        for lang in [Lang::En, Lang::ZhHant] {
            let sections = Verdict::new(case.diagnosed(), lang).writer().in_full();
            claims.check(
                "in full",
                all_held || sections.iter().all(|it| !it.heading.is_empty()),
                &lang,
            );
        }
    });
}

#[test]
fn advice_that_helps_fully_keeps_the_limit() {
    for_generated(script, 30, |case: &Case, claims| {
        let mut advisor = Advisor::new(case.diagnosed());
        advisor.finish();
        for advice in advisor.advice().iter().filter(|advice| advice.harm.kind.is_limit()) {
            let harm = (advice.harm.kind, advice.harm.of);
            for trial in advice.singles.iter().filter(|trial| trial.helps == Helps::Fully) {
                let after = Analysis::of_script(&trial.script).expect("a valid script");
                let all = after.ledger.limits.iter().map(|it| it.measured);
                let own = all.filter(|it| (it.limit.kind(), it.limit.of) == harm);
                let results = Vec::from_iter(own.map(|it| it.result));
                claims.check("it holds", results == [LimitResult::Held], &(harm, &trial.changes));
            }
        }
    });
}
