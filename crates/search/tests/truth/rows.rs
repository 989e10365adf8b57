//! Every row of an answer is a claim that holds against the run, and the rows add up to the harm.

use highwater_explain::causes::Kind;
use highwater_explain::diagnosis::rows::{Blocker, Claim, Row, Shown, Stay, Until, Waited};
use highwater_explain::why::StageKind;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{Micros, NodeId, PartitionId, Time};
use highwater_sim::ledger::harms::Figure;
use highwater_sim::ledger::{DELAY, Interval, merged, total};
use highwater_sim::waits::{Wait, WaitKind};
use highwater_sim::{Action, ActionKind, Process, Run};

use super::phases::agrees;
use super::story::script;
use super::{Case, Claims, for_generated, scripts};

/// A row's time is shown to a tenth of a second, and a decision takes a moment to arrive.
const MARGIN: Micros = Micros::from_millis(500);

fn state(run: &Run, id: PartitionId, time: Time) -> &PartitionRegistration {
    &run.history().partition(id).unwrap().changes_until(time).last().unwrap().2.registration
}

fn process(run: &Run, node: NodeId, time: Time) -> Process {
    match run.history().broker(node) {
        Some(broker) => broker.states.iter().rfind(|state| state.0 <= time).unwrap().1,
        None => run.probe(time, |probe| probe.process(node)),
    }
}

/// Whether the rule of a wait was in force at an instant.
fn blocks(run: &Run, waited: &Waited, time: Time) -> bool {
    let id = waited.block.partition;
    let now = state(run, id, time);
    // A row says "down" from the beginning of a shutdown, and through a start that fails.
    let is_going_down = |node: NodeId| {
        let mut later = run.history().broker(node).into_iter().flat_map(|it| &it.states);
        let next = later.find(|it| it.0 > time).map(|it| it.1);
        match run.probe(time, |it| it.process(node)) {
            Process::Stopping => true,
            Process::Starting => next == Some(Process::Down),
            _ => false,
        }
    };
    let holds = |wait: &Wait| match wait.kind {
        WaitKind::EarlierRequest | WaitKind::EarlierRecords => {
            waited.phases.iter().any(|(outage, _)| agrees(run, outage.partition, time, wait))
        }
        WaitKind::Down if is_going_down(wait.node) => true,
        _ => agrees(run, id, time, wait),
    };
    let is = |node: &NodeId, kind: &WaitKind| holds(&Wait::new(*kind, *node));
    let is_cut = |one: NodeId, other: NodeId| run.probe(time, |it| it.link(one, other).is_cut);
    let in_isr = |nodes: &[NodeId]| nodes.iter().all(|node| now.isr.contains(node));
    let rule = match &waited.block.by {
        Blocker::LeaderOut { leader, state } => now.leader == Some(*leader) && is(leader, state),
        Blocker::LeaderCutOff { client, leader } => {
            now.leader == Some(*leader) && is_cut(*client, *leader)
        }
        Blocker::FollowersOut { followers, state } => {
            in_isr(followers) && followers.iter().all(|it| is(it, state) && now.leader != Some(*it))
        }
        Blocker::FollowersCut { leader, followers, .. } => {
            in_isr(followers) && followers.iter().all(|it| is_cut(*it, *leader))
        }
        Blocker::SlowDisks { followers, latency } => {
            let is_slow = |it: &NodeId| holds(&Wait::new(WaitKind::SlowDisk, *it).with(latency.0));
            in_isr(followers) && followers.iter().all(is_slow)
        }
        Blocker::Followers { followers } => in_isr(followers),
        Blocker::OnlyReplica { broker, state } => now.replicas == [*broker] && is(broker, state),
        Blocker::OldLeader { client, former, stay } => {
            let mut others = run.schedule().brokers.iter().filter(|spec| spec.id != *former);
            now.leader != Some(*former)
                && (*stay != Stay::Confined || others.all(|spec| is_cut(*client, spec.id)))
        }
        Blocker::MemberOut { member, state } => is(member, state),
        Blocker::Pace { member, each, rate } => {
            let index = run.consumer_index(*member).unwrap() as u16;
            run.schedule().longest_process_time(index, (time, time)) >= *each
                && rate * each.0 > 1_000_000
        }
        Blocker::Rule(wait) => holds(wait),
        Blocker::Retry { .. } | Blocker::Unknown => true,
    };
    rule && waited.block.besides.iter().all(holds)
}

/// Whether something that is said to have ended a wait happened then.
fn ends(run: &Run, waited: &Waited, until: &Until, end: Time) -> bool {
    let (before, after) = (Time(end.0.saturating_sub(MARGIN.0)), (end + MARGIN).min(run.now()));
    let id = waited.block.partition;
    let changes = &run.history().partition(id).unwrap().changes;
    let mut then = changes.iter().filter(|it| (before..=after).contains(&it.0));
    let mut became =
        |is_so: &dyn Fn(&PartitionRegistration) -> bool| then.any(|it| is_so(&it.2.registration));
    let has_isr = |state: &PartitionRegistration, isr: &[NodeId]| {
        state.isr.len() == isr.len() && isr.iter().all(|node| state.isr.contains(node))
    };
    let mut actions = run.schedule().actions.iter().filter(|it| (before..=end).contains(&it.at));
    match until {
        Until::Timer(wait) => waited.phases.iter().any(|(_, phase)| {
            phase.to == end
                && phase
                    .main()
                    .is_some_and(|it| (it.kind, it.setting()) == (wait.kind, wait.setting()))
        }),
        Until::Started(nodes) | Until::Resumed(nodes) => {
            actions.any(|it| it.action.kind() == ActionKind::Recovery)
                && nodes
                    .iter()
                    .all(|it| !matches!(process(run, *it, end), Process::Down | Process::Paused))
        }
        Until::Running(nodes) => nodes.iter().all(|node| {
            run.history().became(*node, Process::Running, before).is_some_and(|it| it <= after)
        }),
        Until::Recovered(_) => actions.any(|it| {
            matches!(
                it.action,
                Action::SlowDisk(..) | Action::SlowBroker(..) | Action::SlowConsumer(..)
            )
        }),
        Until::Healed => actions.any(|it| {
            matches!(it.action, Action::Heal(_) | Action::HealAll | Action::HealConnections(_))
        }),
        Until::Freed => actions.any(|it| matches!(it.action, Action::FreeDisk { .. })),
        Until::Request(index) => {
            (before..=end).contains(&run.schedule().actions[*index as usize].at)
        }
        Until::Elected(leader, isr) => became(&|it| {
            it.leader == Some(*leader) && isr.as_ref().is_none_or(|isr| has_isr(it, isr))
        }),
        Until::Decided(how) => {
            let mut all = run.history().producers.iter().flat_map(|it| &it.transactions);
            all.any(|it| {
                it.ended.is_some_and(|it| it.1 == *how && (before..=after).contains(&it.0))
            })
        }
        Until::Leaderless => became(&|it| it.leader.is_none()),
        Until::Isr(isr) => became(&|it| has_isr(it, isr)),
        Until::Open => end == run.now(),
    }
}

fn wait(case: &Case, row: &Row, waited: &Waited, claims: &mut Claims) {
    let shown = (&row.times, &waited.block, &waited.until);
    for &(from, to) in &row.times {
        if to.since(from) > DELAY * 2 {
            let (first, last) = (from + MARGIN, Time(to.0 - MARGIN.0));
            let instants = [first, Time(from.0.midpoint(to.0)), last];
            let holds = instants.map(|time| blocks(&case.run, waited, time));
            claims.check("what blocked", holds == [true; 3], &(holds, from, shown));
        }
        for until in &waited.until {
            claims.check("what ended it", ends(&case.run, waited, until, to), &(until, to, shown));
        }
    }
}

/// The stages and the reasons themselves have their checks in `lives.rs` and `reasons.rs`.
fn claim(case: &Case, kind: Option<Kind>, row: &Row, claims: &mut Claims) {
    let diagnosed = case.diagnosed();
    let why = diagnosed.why();
    let is_blamed = |action: u32| {
        let mut lines = diagnosed.diagnosis.script.iter().filter(|it| it.actions.contains(&action));
        kind.is_none_or(|kind| lines.any(|line| line.blamed_for.contains(&kind)))
    };
    let is_then = |time: Time| row.times.iter().any(|(from, to)| (*from..=*to).contains(&time));
    let is_true = match &row.claim {
        Claim::Wait(waited) => return wait(case, row, waited, claims),
        Claim::Stage(stage, nodes) => nodes.iter().all(|node| {
            let own = why.life(kind.unwrap()).into_iter().filter(|it| {
                (it.kind, it.node, &it.others, it.error)
                    == (stage.kind, *node, &stage.others, stage.error)
                    && it.setting == stage.setting
                    && row.times.iter().any(|when| when.0 <= it.when.0 && it.when.1 <= when.1)
            });
            let harmed = case.assessment.harms().get(kind.unwrap()).unwrap().amount();
            own.map(|it| it.records).sum::<u64>() == stage.records
                && (stage.kind != StageKind::Lacked
                    || kind != Some(Kind::Lost)
                    || stage.records <= harmed)
        }),
        Claim::OfGroup(kind, group) => {
            let parts = case.assessment.harms().get(*kind).unwrap().parts.iter();
            let own = parts.filter(|part| part.of == group.0 && is_then(part.when.0));
            own.map(|part| part.amount).sum::<u64>() == row.share
        }
        Claim::Decision(reason) => reason.time.is_some_and(is_then),
        Claim::Faults(faults) => faults.iter().all(|fault| {
            is_blamed(fault.action) && is_then(case.run.fact(fault.fact).unwrap().time)
        }),
        Claim::Action(index) => {
            is_blamed(*index) && is_then(case.run.schedule().actions[*index as usize].at)
        }
        Claim::Event(subject) => is_then(subject.time),
    };
    claims.check("a row", is_true, row);
}

fn add_up(case: &Case, claims: &mut Claims) {
    let harms = case.assessment.harms();
    for harm in harms.stated() {
        let impact = harms.impacts.iter().find(|it| it.kind == harm.kind).unwrap();
        let rows = case.diagnosed().diagnosis.rows(Some(harm.kind));
        let whole = match (&impact.figure, harm.kind) {
            (
                Figure::Amount(records),
                Kind::Lost | Kind::AtRisk | Kind::Failed | Kind::Duplicated,
            )
            | (Figure::Amount(records), Kind::Reordered | Kind::Skipped | Kind::Repeated) => {
                *records
            }
            // The next record is sent a little after the last one that got through.
            (Figure::StoppedSince { since, .. }, _) => {
                case.run.now().since(rows[0].when().0.min(*since + DELAY)).0
            }
            (figure, kind) => match figure.length(kind) {
                Some(length) => length.0,
                None => continue,
            },
        };
        let shown = Shown::of(rows);
        let sum = shown.rest + shown.rows.iter().map(|row| row.share).sum::<u64>();
        claims.check("the rows add up", sum == whole, &(harm.kind, sum, whole));
        if harm.kind.is_time() {
            let times: Vec<Interval> = rows.iter().flat_map(|row| row.times.clone()).collect();
            claims.check("no time twice", total(&merged(times)).0 == whole, &harm.kind);
            let least = shown.rows.iter().map(|row| row.share).min().unwrap_or(0);
            let mut others = rows.iter().filter(|row| !shown.rows.contains(row));
            claims.check(
                "the others are shorter",
                others.all(|row| row.share <= least),
                &harm.kind,
            );
        }
    }
}

pub(crate) fn rows(case: &Case, claims: &mut Claims) {
    let diagnosis = &case.diagnosed().diagnosis;
    for kind in diagnosis.harms.iter().map(|harm| Some(harm.kind)).chain([None]) {
        diagnosis.rows(kind).iter().for_each(|row| claim(case, kind, row, claims));
    }
    add_up(case, claims);
}

#[test]
fn every_row_is_true_of_its_run() {
    for_generated(script, 2, rows);
    for_generated(scripts::with_roles, 10, rows);
}

#[test]
fn rows_hold_with_zones() {
    for_generated(scripts::with_zones, 10, rows);
}

#[test]
fn rows_hold_in_scripts_that_have_shown_errors() {
    let seeds = [
        920_129, 920_135, // Outages that no partition has whole.
        920_176, // A link is slowed just after a wait began.
        920_315, // A client is cut off from all brokers but one without power.
        910_357, 940_207, // A wait outlasts a follower's place in the ISR, or the leader.
        950_200, 953_110, // A follower that is out becomes the leader at the end of a wait.
        951_481, // A paused broker is told to stop, and to start again.
        953_759, // A producer is down, and gets nothing through after its start.
        961_444, // A partition gets a second replica while its only one is out.
    ];
    // A script's `seed` line is one more than the generator's.
    let seeds = seeds.map(|seed| seed - 1);
    for generator in [script, scripts::with_roles] {
        let (_, wrong) = super::examine(generator, &seeds, &|text, claims| {
            rows(&Case::new(text.to_owned()), claims);
        });
        assert!(wrong.is_empty(), "{}", super::listed(&wrong));
    }
}
