#[test]
fn chart_1() {
    use highwater_chart::{Account, Cache, Options, Picture, Theme, svg};
    use highwater_sim::Run;

    fn draw(run: &Run) -> String {
        let (account, options) = (Account::of(run), Options::default());
        let mut cache = Cache::default();
        let picture =
            Picture::with_account(run.history(), run.schedule(), &account, &options, &mut cache);
        svg::render(&picture, Theme::Auto)
    }
}

#[test]
fn compare_1() {
    use highwater_compare::{Comparison, Scheme};
    use highwater_protocol::PartitionId;
    use highwater_sim::Run;

    let script = "topic orders replicas=[1,2,3]\nproducer web rate=10/s\nrun 3s\n";
    let plan = highwater_scenario::compile(script).plan.expect("the script has no errors");
    let mut run = Run::new(plan.schedule);
    run.finish();
    let comparison = Comparison::new(&run, PartitionId(0)).expect("it has a partition");
    assert!(comparison.rows.iter().all(|row| row.figures.lost == 0));
    assert!(comparison.rows.iter().any(|row| row.scheme == Scheme::MajorityQuorum));
}

#[test]
fn import_1() {
    use highwater_import::{Failure, Input, read, script};

    let text = "broker.id=1\nmin.insync.replicas=2\n";
    let setup = read(&[Input { name: "server.properties", text }], None);
    let script = script(&setup, Failure::Example, highwater_words::Lang::En);
    assert!(script.text.contains("cluster min.insync.replicas=2"));
}

#[test]
fn incident_1() {
    use highwater_incident::{Incident, Reader};

    let mut reader = Reader::default();
    reader.open("server.log");
    reader.push(b"[2024-05-01 03:10:00,000] INFO [Partition orders-0 broker=1] ");
    reader.push(b"ISR updated to 1,3 and version updated to 7 (kafka.cluster.Partition)\n");
    let incident = Incident::of(reader.finish()).expect("a line is known");
    let report = incident.report(highwater_words::Lang::En);
    assert_eq!(report.changes[0].change.registration.isr, [1, 3]);
}

#[test]
fn lookup_1() {
    let found = highwater_lookup::errors("Local: Message timed out");
    assert_eq!(found[0].id, "delivery-timeout");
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

#[test]
fn words_1() {
    let page = highwater_words::page(highwater_words::Lang::En);
    assert_eq!(page.close, "Close");
    assert_eq!(page.broker_count("3"), "3 brokers");
}
