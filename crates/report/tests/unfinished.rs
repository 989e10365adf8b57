//! A run that was stopped can't meet expectations about a later instant.

use highwater_report::expect;
use highwater_sim::Run;

#[test]
fn what_the_run_did_not_reach_does_not_hold() {
    let script = "topic orders replicas=[1,2,3]\nproducer web rate=100/s\nrun 60s\n\
        expect leader of orders/0 = 1 at 1ms\nexpect leader of orders/0 = 1 at 59s\n\
        expect records lost = 0\n";
    let plan = highwater_scenario::compile(script).plan.expect("it has no errors");
    let mut run = Run::new(plan.schedule);
    let held =
        |run: &Run| expect::check(&plan.expectations, run).iter().map(|it| it.held).collect();
    run.advance(2_000);
    let before: Vec<bool> = held(&run);
    run.finish();
    assert_eq!([before, held(&run)], [[true, false, false], [true, true, true]]);
}
