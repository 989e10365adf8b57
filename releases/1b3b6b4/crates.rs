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

    let script = "topic orders replicas=[1,2,3]\nproducer web rate=10/s\nrun 3s\n";
    let plan = highwater_scenario::compile(script).plan.expect("there is no mistake");
    let comparison = Comparison::new(&plan.schedule, PartitionId(0)).expect("it has a partition");
    assert!(comparison.rows.iter().all(|row| row.figures.lost == 0));
    assert!(comparison.rows.iter().any(|row| row.scheme == Scheme::MajorityQuorum));
}

#[test]
fn scenario_1() {
    use highwater_scenario::{compile, expect};

    let compiled = compile(
        "topic orders replicas=[1,2,3]\n\
         producer web acks=all rate=10/s\n\
         at 5s crash broker 1\n\
         run 30s\n\
         expect acknowledged records lost = 0\n",
    );
    assert!(compiled.diagnostics.is_empty());
    let plan = compiled.plan.expect("there is no mistake");
    let mut run = highwater_sim::Run::new(plan.schedule);
    run.finish();
    assert!(expect::check(&plan.expectations, &run).iter().all(|verdict| verdict.holds));
}
