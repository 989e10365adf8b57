//! The protocol's guarantees over random schedules in which brokers are the controllers too.

use highwater_search::Weather;
use highwater_sim::{Recording, Run};

#[test]
fn guarantees_hold_with_combined_nodes() {
    let count = highwater_testing::schedules(300) as usize;
    let mut played = 0;
    for seed in (1..).step_by(3).take(count) {
        let weather = if seed % 2 == 0 { Weather::Stormy } else { Weather::Windy };
        let text = highwater_search::script(seed, weather);
        let text = text.replace("controllers 101..103", "controllers 1..3");
        let text = text.replace("controller 10", "controller ");
        let text = text + "brokers 1..3 process.roles=broker,controller\n";
        // A link between the two roles of one node is refused.
        let Some(plan) = highwater_scenario::compile(&text).plan else { continue };
        assert_eq!(plan.schedule.environment.combined.len(), 3);
        let mut run = Run::checking(plan.schedule, Recording::Outcome);
        run.finish();
        assert_eq!(run.violations(), [], "{text}");
        played += 1;
    }
    assert!(played > count / 2, "{played} of {count}");
}
