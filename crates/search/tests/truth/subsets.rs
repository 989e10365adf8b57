//! The causes that a verdict names, held against a run of every subset of the script's faults.
//!
//! This test deletes lines from the text, runs each script to its end and adds up the ledger. The
//! trials that it checks work on schedules, end early and compare stretches of time.

use super::{Case, Claims, for_generated, scripts};
use highwater_explain::Verdict;
use highwater_explain::causes::{Cause, Kind};
use highwater_explain::diagnosis::rows::Claim;
use highwater_protocol::{Event, Time};
use highwater_sim::ledger::harms::{self, GroupHealth};
use highwater_sim::ledger::{Answer, DELAY, Outages, RecordRun, TransactionFate, total};
use highwater_sim::{Run, TraceEvent};

/// How much of each harm a run has: records, microseconds or occasions.
#[expect(clippy::too_many_lines, reason = "a flat match over all kinds of harm")]
fn amounts(run: &Run, kinds: &[Kind]) -> Vec<u64> {
    let (ledger, history) = (run.ledger(), run.history());
    let standings = GroupHealth::of(run);
    let records = |is_it: &dyn Fn(&RecordRun) -> bool| {
        let all = ledger.producers.iter().flat_map(|it| &it.runs);
        all.filter(|it| is_it(it)).map(|it| it.count).sum()
    };
    let time = |own: &Outages| own.partitions.iter().map(|(_, times)| total(times).0).sum::<u64>();
    let of_groups = |amount: fn(&GroupHealth) -> u64| standings.iter().map(amount).sum();
    let is_alone = |index: u16| run.schedule().consumers[usize::from(index)].group().is_none();
    let (groups, consumers) = (ledger.groups.iter(), ledger.consumers.iter());
    let amount = |kind: &Kind| match kind {
        Kind::Lost => records(&RecordRun::is_lost),
        Kind::AtRisk => records(&|it| it.risk.is_some()),
        Kind::Duplicated => records(&|it| !it.copies.is_empty()),
        Kind::Failed => records(&|it| it.answer.is_failure()),
        Kind::Reordered => records(&|it| it.out_of_order),
        Kind::ReadAndGone => {
            records(&|it| it.is_read_and_gone() && it.read.iter().any(|by| is_alone(by.0)))
        }
        Kind::Writes => ledger.producers.iter().map(|it| time(&it.outages)).sum(),
        Kind::Reads => consumers.clone().map(|it| time(&it.outages)).sum(),
        Kind::Missed => consumers.clone().flat_map(|it| &it.missed).map(|it| it.1).sum(),
        Kind::Idle => groups.clone().map(|it| time(&it.outages)).sum(),
        Kind::Skipped => groups.clone().map(|it| it.sums().skipped).sum(),
        Kind::Repeated => groups.clone().map(|it| it.sums().repeated).sum(),
        Kind::ProcessedAndGone => groups.clone().map(|it| it.sums().gone).sum(),
        Kind::Leaderless => {
            let own = ledger.partitions.iter().filter(|it| !history.is_internal(it.partition));
            own.map(|it| it.time_without_working_leader().0).sum()
        }
        Kind::Diverged => run.divergences().iter().filter(|it| it.is_lasting).count() as u64,
        Kind::NeverRead => of_groups(|it| it.never_read.is_some().into()),
        Kind::MemberFailed => of_groups(|it| it.failures.len() as u64),
        Kind::OffsetWentBack => of_groups(|it| it.rewinds.len() as u64),
        Kind::OffsetBeyondEnd => of_groups(|it| it.beyond.len() as u64),
        Kind::CommitsStuck => of_groups(|it| it.stuck.iter().map(|it| total(&[it.1]).0).sum()),
        Kind::Loop => harms::of(run, &ledger).iter().any(|it| it.kind == Kind::Loop).into(),
        Kind::Behind | Kind::Lagging => {
            ledger.waits_of(kind.owner()).iter().map(|it| it.1.of_slow_periods.records).sum()
        }
        Kind::Slow => {
            let periods = ledger.producers.iter().flat_map(|it| &it.delays.slow_periods);
            periods.map(|it| total(&[it.when]).0).sum()
        }
        Kind::Unwritten => groups.clone().map(|it| it.sums().unwritten).sum(),
        Kind::WrittenAgain => groups.clone().map(|it| it.sums().written_again).sum(),
        Kind::ProcessedOutOfOrder => groups.clone().map(|it| it.sums().reordered).sum(),
        Kind::Exposed => records(&|it| it.transaction == Some(TransactionFate::Exposed)),
        Kind::Hanging => records(&|it| it.transaction == Some(TransactionFate::Hanging)),
        Kind::ReadAborted => records(&|it| it.is_aborted() && !it.read.is_empty()),
        Kind::Aborted => records(&|it| {
            it.answer == Answer::Acknowledged && it.transaction == Some(TransactionFate::Failed)
        }),
        Kind::ProducerFailed => {
            let events = run.trace().facts.iter().map(|(_, fact)| fact.event);
            let is_fatal = |event: &TraceEvent| {
                matches!(event, TraceEvent::Node(Event::TransactionFailed { is_fatal: true, .. }))
            };
            events.filter(is_fatal).count() as u64
        }
        Kind::WriteLimit
        | Kind::ReadLimit
        | Kind::IdleLimit
        | Kind::P99Limit
        | Kind::LatencyLimit
        | Kind::LagLimit => {
            let own = ledger.limits.iter().filter(|it| it.measured.limit.kind() == *kind);
            own.flat_map(|it| &it.parts).map(|part| part.amount).sum()
        }
        Kind::Unfinished => {
            let last = history.partitions.iter().filter_map(|own| own.changes.last());
            last.filter(|(.., it)| it.registration.is_reassigning()).count() as u64
        }
    };
    kinds.iter().map(amount).collect()
}

/// A line of the script that begins with `at`.
struct Fault {
    line: u32,
    at: Time,
}

fn faults(script: &str) -> Vec<Fault> {
    let fault = |(line, text): (u32, &str)| {
        let millis: u64 = text.strip_prefix("at ")?.split_once("ms")?.0.parse().unwrap();

        Some(Fault { line, at: Time(millis * 1000) })
    };
    (1..).zip(script.lines()).filter_map(fault).collect()
}

/// The script with the faults whose bits are set in `subset`.
fn with_only(script: &str, faults: &[Fault], subset: usize) -> String {
    let place = |line: u32| faults.iter().position(|fault| fault.line == line);
    let kept = |(line, _): &(u32, &str)| place(*line).is_none_or(|bit| subset >> bit & 1 == 1);
    (1..).zip(script.lines()).filter(kept).map(|(_, text)| format!("{text}\n")).collect()
}

fn causes(case: &Case, claims: &mut Claims) {
    let (verdict, faults) = (case.verdict(), faults(&case.script));
    let found = &verdict.diagnosed.causes.found.causes;
    let mut kinds: Vec<Kind> = found.iter().map(|cause| cause.kind).collect();
    kinds.extend([Kind::Lost, Kind::Writes]);
    let all = (1 << faults.len()) - 1;
    let run = |subset| Case::new(with_only(&case.script, &faults, subset));
    let runs: Vec<Vec<u64>> = (0..=all).map(|subset| amounts(&run(subset).run, &kinds)).collect();
    for place in found.len()..kinds.len() {
        let is_explained = found.iter().any(|cause| cause.kind == kinds[place]);
        claims.check("a harm has causes", is_explained || runs[all][place] == 0, &kinds[place]);
    }
    for (place, cause) in found.iter().enumerate() {
        let harm = |subset: usize| runs[subset][place];
        let lines = verdict.diagnosed.causes.lines(&cause.faults());
        let bits = (0..faults.len()).filter(|bit| lines.contains(&faults[*bit].line));
        let noise = (harm(all) / 20).min(if cause.kind.is_time() { DELAY.0 } else { u64::MAX });
        let named: usize = bits.map(|bit| 1 << bit).sum();
        let shown = (cause.kind, &lines, (0..=all).map(harm).collect::<Vec<u64>>());
        claims.check("the named faults give the harm", harm(named) * 2 >= harm(all), &shown);
        for bit in (0..faults.len()).map(|place| 1 << place) {
            if named & bit == 0 {
                claims.check("no needed fault is missing", harm(all - bit) * 2 > harm(all), &shown);
            } else {
                let adds = |subset: usize| harm(subset | bit) > harm(subset) + noise;
                claims.check("none is a bystander", (0..=all).any(adds), &shown);
            }
        }
        words(&verdict, cause, &faults, claims);
    }
}

/// The rows of a harm to records have each of its faults, and no other.
fn words(verdict: &Verdict, cause: &Cause, faults: &[Fault], claims: &mut Claims) {
    if cause.kind.is_wait() {
        return;
    }
    let actions = &verdict.why().run().schedule().actions;
    let rows = verdict.diagnosed.diagnosis.rows(Some(cause.kind));
    let lines = verdict.diagnosed.causes.lines(&cause.faults());
    let blamed = Vec::from_iter(faults.iter().filter(|fault| lines.contains(&fault.line)));
    for fault in &blamed {
        // A wait that lasts as long as its fault names it.
        let is_told = rows.iter().any(|row| {
            let margin = row.waited().map_or(0, |_| DELAY.0);
            row.times.iter().any(|when| when.0.0.abs_diff(fault.at.0) <= margin)
        });
        claims.check("a cause is told", is_told, &(fault.line, rows));
    }
    for row in rows {
        let Claim::Faults(told) = &row.claim else { continue };
        let is_later = |fault: &&Fault| fault.at <= actions[told[0].action as usize].at;
        claims.check("only causes are told", blamed.iter().any(is_later), row);
    }
}

fn script(seed: u64) -> String {
    use scripts::{script, with_administrator, with_group, with_racks};
    [script, with_group, with_racks, with_administrator][seed as usize % 4](seed)
}

#[test]
fn causes_agree_with_every_subset_of_the_faults() {
    for_generated(script, 3, causes);
}

#[test]
fn causes_of_harm_to_transactions_agree_too() {
    for_generated(scripts::with_transactions, 15, causes);
}

#[test]
fn causes_of_exceeded_limits_agree_too() {
    // KNOWN TO BE WRONG: the needed fault alone gives just under four fifths of the lag. So a fault
    // that adds a fiftieth passes for one way to complete it.
    super::with_exceptions(super::limits::script, 15, causes, &[(19, "none is a bystander")]);
}

#[test]
fn causes_agree_with_roles() {
    for_generated(scripts::with_roles, 30, causes);
}

#[test]
fn causes_agree_with_zones() {
    // KNOWN TO BE WRONG: a fault is named that adds just too little: 0.98 s of 37 s in the first
    // script, and 1 record of 20 in the second.
    let known = [8, 17].map(|seed| (seed, "none is a bystander"));
    super::with_exceptions(scripts::with_zones, 30, causes, &known);
}
