//! Clusters whose controllers are a quorum of voters, under random faults: Raft's own guarantees,
//! and that they depend on its rules (R6.60, R6.63, R6.65).

use crate::common::{at, samples};
use crate::random::{Weather, schedules};
use highwater_protocol::NodeId;
use highwater_protocol::config::ControllerConfig;
use highwater_sim::schedule::{ACTIVE_CONTROLLER, Action, Endpoint, LinkSpec, Schedule};
use highwater_sim::{Process, Recording, Run};
use proptest::prelude::*;

fn everything(from: NodeId) -> LinkSpec {
    LinkSpec { from: Endpoint::Node(from), to: Endpoint::Everyone, both: true }
}

/// What happens to the controllers, beside everything that `random.rs` has for the rest.
fn with_voters() -> impl Strategy<Value = Schedule> {
    let who = prop_oneof![2 => Just(None), 1 => (0..5_usize).prop_map(Some)];
    let trouble = (500..25_000_u64, 20..9_000_u64, who, 0..5_u8);
    let troubles = prop::collection::vec(trouble, 1..8);
    let schedules = prop_oneof![schedules(Weather::Windy), schedules(Weather::Stormy)];
    let count = prop_oneof![1 => Just(1), 3 => Just(3), 1 => Just(5)];
    let rules = (any::<bool>(), any::<bool>());
    (schedules, troubles, count, rules).prop_map(|(mut schedule, troubles, count, rules)| {
        schedule.end = crate::common::ms(50_000);
        schedule.features.voters_ask_before_elections = rules.0;
        schedule.features.leader_without_majority_resigns = rules.0 || rules.1;
        schedule.voters = (crate::common::CONTROLLER.0..).map(NodeId).take(count).collect();
        for (from, length, who, kind) in troubles {
            let who = who.map_or(ACTIVE_CONTROLLER, |at| schedule.voters[at % count]);
            let one_way = LinkSpec { both: false, ..everything(who) };
            let (begin, end) = match kind {
                0 => (Action::Crash(who), Action::Start(who)),
                1 => (Action::Stop(who), Action::Start(who)),
                2 => (Action::Pause(who), Action::Resume(who)),
                3 => (Action::Cut(everything(who)), Action::Heal(everything(who))),
                _ => (Action::Cut(one_way), Action::Heal(one_way)),
            };
            at(&mut schedule, from, begin);
            at(&mut schedule, from + length, end);
        }
        schedule
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::schedules(100)))]

    /// `SCHEDULES=N` runs more.
    #[test]
    fn guarantees_hold_with_a_quorum(schedule in with_voters()) {
        let mut run = Run::checking(schedule, Recording::Outcome);
        run.advance_to(crate::common::ms(45_000), u32::MAX);
        let written = run.view().voters.iter().map(|c| c.voter.committed).max();
        run.finish();
        prop_assert_eq!(run.violations(), []);
        // All faults have ended long ago: one controller leads, and the others follow it.
        let voters = run.view().voters;
        if voters.iter().all(|controller| controller.process == Process::Running) {
            let active = voters.iter().find(|controller| controller.voter.is_active);
            let leader = active.map(|controller| controller.controller);
            prop_assert!(leader.is_some() && voters.iter().all(|c| c.voter.leader == leader));
            prop_assert!(voters.iter().all(|c| Some(c.voter.end_offset) >= written));
        }
    }
}

/// Without these rules of Raft, random schedules soon violate what the quorum guarantees.
#[test]
fn a_rule_left_out_is_noticed() {
    type Rule = (&'static str, fn(&mut ControllerConfig));
    let left_out: [Rule; 2] = [
        ("votes_once", |config| config.votes_once = false),
        ("votes_for_longest_log", |config| config.votes_for_longest_log = false),
    ];
    for (rule, leave_out) in left_out {
        let found = samples(with_voters()).take(300).any(|mut schedule| {
            leave_out(&mut schedule.controller_config);
            let mut run = Run::checking(schedule, Recording::Outcome);
            run.finish();
            run.violations().iter().any(|violation| violation.check == "I25")
        });
        assert!(found, "300 schedules without {rule}, and nobody noticed");
    }
}
