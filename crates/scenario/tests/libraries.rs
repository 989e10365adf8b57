//! Other libraries behave as their own source says, whatever the brokers' release. Java's clients
//! are as old as that release.

use highwater_protocol::{Event, Micros};
use highwater_scenario::generation::Generation;
use highwater_scenario::libraries::Library;
use highwater_scenario::{compile, expect};
use highwater_sim::{Run, Series, TraceEvent};

/// Runs a script, whose expectations must hold.
fn run(script: &str) -> Run {
    let compiled = compile(script);
    let plan = compiled.plan.unwrap_or_else(|| panic!("{script}\n{:?}", compiled.diagnostics));
    let mut run = Run::new(plan.schedule.clone());
    run.finish();
    for checked in expect::check(&plan.expectations, &run) {
        assert!(checked.holds, "{script}\n{}: {}", checked.text, checked.observed);
    }
    run
}

/// The milliseconds between the wanted events.
fn pauses(script: &str, is_wanted: fn(Event) -> bool) -> Vec<u64> {
    let run = run(script);
    let facts = run.trace().facts.iter().map(|(_, fact)| fact);
    let wanted = facts.filter(|it| matches!(it.event, TraceEvent::Node(event) if is_wanted(event)));
    let times: Vec<_> = wanted.map(|fact| fact.time).collect();
    times.windows(2).map(|pair| pair[1].since(pair[0]).as_millis()).collect()
}

/// The longest time between two changes of a count, in whole seconds.
fn longest_pause(count: &Series) -> u64 {
    let pairs = count.iter().zip(count.iter().skip(1));
    let pauses = pairs.map(|((from, _), (to, _))| to.since(from).as_millis());
    pauses.max().expect("the count changes") / 1_000
}

fn is_retry(event: Event) -> bool {
    matches!(event, Event::Retried { .. })
}

fn other_libraries() -> impl Iterator<Item = &'static str> {
    Library::all().map(|it| it.name).filter(|name| !["java", "spring"].contains(name))
}

#[test]
fn no_default_or_rule_of_another_library_depends_on_the_release() {
    for library in other_libraries() {
        let configs = |release: Generation| {
            let script = format!(
                "kafka {release}\ntopic orders\nproducer p client={library}\n\
                 consumer alone client={library}\nconsumer member client={library} group.id=g"
            );
            let schedule = compile(&script).plan.expect(&script).schedule;
            let mut consumers =
                Vec::from_iter(schedule.consumers.iter().map(|it| it.config.clone()));
            // That needs brokers with KIP-320, and has a test of its own.
            consumers.iter_mut().for_each(|config| config.checks_positions = false);
            (schedule.producers[0].config.clone(), consumers)
        };
        let newest = configs(Generation::all().next().unwrap());
        for release in Generation::all() {
            assert_eq!(configs(release), newest, "{library} with {release}");
        }
    }
}

/// The pauses between the retries of a batch that the leader keeps refusing.
fn retry_pauses(release: &str, settings: &str) -> Vec<u64> {
    let script = format!(
        "kafka {release}\ntopic orders replicas=[1,2] min.insync.replicas=2\n\
         producer p acks=all retries=4 {settings}\nat 1s stop broker 2\nat 50s produce p 1\nrun 60s"
    );
    pauses(&script, is_retry)
}

/// R2.31.
#[test]
fn the_release_decides_only_whether_javas_pauses_grow() {
    let grows = |release: &str, library: &str| {
        let pauses = retry_pauses(release, &format!("client={library}"));
        pauses[2] > 2 * pauses[0]
    };
    // Older brokers have no `min.insync.replicas`.
    for release in Generation::all().filter(|it| it.version() >= (0, 8, 2)) {
        for library in Library::all().map(|it| it.name) {
            let expected = match library {
                "java" | "spring" => release.version() >= (3, 7, 0),
                library => !["sarama", "kafka-python"].contains(&library),
            };
            assert_eq!(grows(&release.to_string(), library), expected, "{library} with {release}");
        }
    }
}

#[test]
fn a_constant_pause_is_as_long_as_the_script_says() {
    for (settings, pause) in [
        ("client=kafka-python", 100),
        ("client=kafka-python retry_backoff_ms=700", 700),
        ("client=sarama Producer.Retry.Backoff=700", 700),
    ] {
        let pauses = retry_pauses("4.3", settings);
        assert_eq!(Vec::from_iter(pauses.iter().map(|ms| ms / 50 * 50)), [pause; 3], "{settings}");
    }
}

#[test]
fn another_library_keeps_the_settings_that_an_old_java_client_lacks() {
    let plan =
        |client: &str| compile(&format!("kafka 2.0\ntopic orders\nproducer p {client}")).plan;
    let own = plan("client=librdkafka message.timeout.ms=7s retry.backoff.max.ms=3s").unwrap();
    let config = &own.schedule.producers[0].config;
    assert_eq!(config.delivery_timeout_ms, Micros::from_secs(7));
    assert_eq!(config.retry_backoff_max_ms, Micros::from_secs(3));
    let javas = plan("client=spring retry.backoff.max.ms=3s").unwrap();
    assert_ne!(javas.schedule.producers[0].config.retry_backoff_max_ms, Micros::from_secs(3));
}

/// R9.6.
#[test]
fn each_library_checks_its_position_with_the_brokers_that_it_needs() {
    for library in Library::all().map(|it| it.name) {
        let oldest = match library {
            "java" | "spring" => Some((2, 3, 0)),
            "librdkafka" | "franz-go" | "kafka-python" => Some((2, 4, 0)),
            _ => None,
        };
        for release in Generation::all() {
            let script = format!("kafka {release}\ntopic orders\nconsumer c client={library}");
            let schedule = compile(&script).plan.unwrap().schedule;
            let checks = schedule.consumers[0].config.validates(&schedule.features);
            assert_eq!(checks, oldest.is_some_and(|it| it <= release.version()), "{script}");
        }
    }
}

/// R2.32: the real library takes one of these two times.
#[test]
fn sarama_may_ask_the_paused_leader_for_metadata() {
    let outage = |seed| {
        let script = format!(
            "seed {seed}\ntopic orders replicas=[1,2,3]\nproducer p client=sarama rate=2/s\n\
             at 5s pause broker 1\nrun 140s\nexpect records of p refused = 0"
        );
        longest_pause(&run(&script).history().producers[0].acknowledged)
    };
    let outages: std::collections::BTreeSet<u64> = (1..=16).map(outage).collect();
    assert_eq!(Vec::from_iter(outages), [30, 120]);
}

/// R2.32.
#[test]
fn sarama_and_franz_go_let_the_leader_wait_for_ten_seconds() {
    for library in ["sarama", "franz-go"] {
        let script = format!(
            "topic orders replicas=[1,2,3]\nproducer p client={library} acks=all\n\
             at 2s cut broker 3 <-> broker 1\nat 3s produce p 1\nrun 30s"
        );
        assert_eq!(pauses(&script, is_retry).into_iter().max().unwrap() / 1_000, 10, "{library}");
    }
}

/// R2.35.
#[test]
fn saramas_retries_keep_the_order() {
    let script = |settings, expected| {
        format!(
            "topic orders replicas=[1,2,3]\n\
             producer p acks=all enable.idempotence=false retries=1000 rate=50/s {settings}\n\
             link producer p <-> brokers 1..3 latency=200ms\nat 2s stop broker 1 for 5s\n\
             run 30s\nexpect records of p reordered {expected}"
        )
    };
    run(&script("client=java", "> 0"));
    run(&script("client=sarama", "= 0"));
}

/// R9.9.
#[test]
fn saramas_consumer_waits_two_seconds_after_a_failed_fetch() {
    let stall = |library| {
        let script = format!(
            "topic orders replicas=[1,2,3]\nproducer p rate=10/s\nconsumer c client={library}\n\
             at 5s stop broker 1\nrun 15s"
        );
        longest_pause(&run(&script).history().consumers[0].read)
    };
    assert_eq!(["java", "sarama"].map(stall), [0, 2]);
}

#[test]
fn franz_go_lets_a_fetch_wait_for_five_seconds() {
    let script = "topic orders\nconsumer c client=franz-go";
    let config = &compile(script).plan.unwrap().schedule.consumers[0].config;
    assert_eq!(config.fetch_max_wait_ms, Micros::from_secs(5));
}

/// R9.7: the consumer has read 1,000 records in 100 s, and the log is cut to 900.
#[test]
fn franz_go_goes_back_a_minute_if_it_cannot_locate_a_truncation() {
    let resumes_at = |release: &str, settings: &str| {
        let run = run(&format!(
            "kafka {release}\nbrokers 1\ntopic orders replicas=[1]\n\
             producer p rate=10/s count=1000\nconsumer c client=franz-go {settings}\n\
             at 105s crash broker 1\nat 106s truncate orders/0 to 900 on broker 1\n\
             at 115s start broker 1\nrun 140s"
        ));
        let mut resets = run.trace().facts.iter().filter_map(|(_, fact)| match fact.event {
            TraceEvent::Node(Event::PositionReset { to, .. }) => Some(to),
            _ => None,
        });
        resets.next_back().expect("the position was reset")
    };
    let rewound = resumes_at("2.0", "");
    assert!((385..=400).contains(&rewound), "{rewound}");
    assert_eq!(resumes_at("2.0", "ConsumeResetOffset=AtStart"), 0);
    assert_eq!(resumes_at("4.0", ""), 900);
}

#[test]
fn old_releases_have_their_own_defaults() {
    let defaults = |release| {
        let script = format!("kafka {release}\ntopic orders\nconsumer c group.id=g");
        let schedule = compile(&script).plan.unwrap().schedule;
        let (broker, member) = (&schedule.brokers[0].config, &schedule.consumers[0].config);
        let cleanup = broker.transaction_abort_timed_out_transaction_cleanup_interval_ms;
        let times = [cleanup, member.session_timeout_ms, member.max_poll_interval_ms];
        (times.map(|time| time.as_millis() / 1_000), member.max_poll_records)
    };
    assert_eq!(defaults("2.5"), ([10, 10, 300], 500));
    assert_eq!(defaults("2.4"), ([60, 10, 300], 500));
    assert_eq!(defaults("0.10.1"), ([60, 10, 300], 500));
    assert_eq!(defaults("0.10.0"), ([60, 30, 30], 2_147_483_647));
    assert_eq!(defaults("0.9"), defaults("0.10.0"));
}

#[test]
fn java_connects_again_at_a_constant_pace_before_0_11() {
    let longest = |release| {
        let script = format!(
            "kafka {release}\nbrokers 1\ntopic orders replicas=[1]\nproducer p rate=10/s\n\
             at 1s crash broker 1\nrun 10s"
        );
        pauses(&script, |event| matches!(event, Event::Disconnected { .. })).into_iter().max()
    };
    assert!(longest("0.11") > Some(700));
    assert!((50..250).contains(&longest("0.10.2").unwrap()));
}
