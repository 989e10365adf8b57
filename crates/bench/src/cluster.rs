//! What is measured: the simulation itself, on the probe's work.

use crate::probe::{LINK_LEAST, LINK_SPREAD};
use highwater_protocol::Micros;
use highwater_sim::{Recording, Run, Schedule};

/// Three brokers, one partition on all of them, one producer with `acks=all`; links as fast as
/// the probe's.
pub(crate) fn schedule(seconds: u64, rate: u64, linger_ms: u64) -> Schedule {
    let producer = format!("rate={rate}/s linger.ms={linger_ms} partition=0");
    compiled("topic records replicas=[1,2,3]", &producer, seconds)
}

/// Fifty brokers, 500 partitions on three each, one producer that writes to all of them.
pub(crate) fn large(seconds: u64, rate: u64) -> Schedule {
    let replicas = |first: u16| [0, 1, 2].map(|i| (first + i) % 50 + 1);
    let replicas: Vec<[u16; 3]> = (0..500).map(replicas).collect();
    let topic = format!("brokers 1..50\ntopic records replicas={replicas:?}");
    compiled(&topic, &format!("rate={rate}/s linger.ms=0"), seconds)
}

fn compiled(cluster: &str, producer: &str, seconds: u64) -> Schedule {
    let script = format!("{cluster}\nproducer web acks=all {producer}\nrun {seconds}s\n");
    let plan = highwater_scenario::compile(&script).plan.expect("a script without errors");
    let mut schedule = plan.schedule;
    schedule.environment.latency = Micros(LINK_LEAST / 1_000);
    schedule.environment.jitter = Micros(u64::from(LINK_SPREAD) / 1_000);
    schedule
}

/// Runs a schedule to its end, with history and facts.
pub(crate) fn run(schedule: Schedule) -> Run {
    let mut run = Run::new(schedule);
    run.finish();
    run
}

pub(crate) fn checked(schedule: Schedule) -> Run {
    let mut run = Run::checking(schedule, Recording::default());
    run.finish();
    run
}

/// What a run did, in words.
///
/// # Errors
/// If it left its work undone: then its time means nothing.
pub(crate) fn work_of(run: &Run, records: u64) -> Result<String, String> {
    let outcome = run.outcome();
    let producer = outcome.producers.first().ok_or("it has no producer")?;
    let acknowledged = producer.acknowledged;
    let facts = run.trace().count;
    if let Some(violation) = run.violations().first() {
        return Err(format!("{violation:?}"));
    }
    // The cluster takes its first instants to start, and the last records are in flight.
    if acknowledged < records - records / 100 || producer.lost > 0 {
        let lost = producer.lost;
        return Err(format!("{acknowledged} of {records} records acknowledged, {lost} lost"));
    }
    Ok(format!("{acknowledged} acknowledged, {facts} facts"))
}
