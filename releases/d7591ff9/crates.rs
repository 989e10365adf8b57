#[test]
fn chart_1() {
    use highwater_chart::{Cache, Options, Picture, Theme, svg};
    use highwater_sim::{History, Schedule};

    fn draw(history: &History, schedule: &Schedule) -> String {
        let picture = Picture::new(history, schedule, &Options::default(), &mut Cache::default());
        svg::render(&picture, Theme::Auto)
    }
}

#[test]
fn compare_1() {
    use highwater_compare::{Comparison, Scheme};
    use highwater_protocol::PartitionId;
    use highwater_sim::Run;

    let script = "topic orders replicas=[1,2,3]\nproducer web rate=10/s\nrun 3s\n";
    let plan = highwater_scenario::compile(script).plan.expect("there is no mistake");
    let mut run = Run::new(plan.schedule);
    run.finish();
    let comparison = Comparison::new(&run, PartitionId(0)).expect("it has a partition");
    assert!(comparison.rows.iter().all(|row| row.figures.lost == 0));
    assert!(comparison.rows.iter().any(|row| row.scheme == Scheme::MajorityQuorum));
}

#[test]
fn report_1() {
    use highwater_report::expect;

    let script = "topic orders replicas=[1,2,3]\nrun 3s\nexpect leader of orders/0 = 1\n";
    let plan = highwater_scenario::compile(script).plan.expect("the script has no errors");
    let mut run = highwater_sim::Run::new(plan.schedule);
    run.finish();
    assert!(expect::check(&plan.expectations, &run).iter().all(|expect| expect.held));
}

#[test]
fn scenario_1() {
    let compiled = highwater_scenario::compile(
        "topic orders replicas=[1,2,3]\n\
         producer web acks=all rate=10/s\n\
         at 5s crash broker 1\n\
         run 30s\n",
    );
    assert!(compiled.diagnostics.is_empty());
    let plan = compiled.plan.expect("the script has no errors");
    let mut run = highwater_sim::Run::new(plan.schedule);
    run.finish();
    assert_eq!(run.outcome().producers[0].lost, 0);
}
