//! How the time and the memory of a drill grow with the size of a listing.

use crate::timed;
use highwater_import::drill::{Options, drill};
use highwater_import::{Input, read};
use std::fmt::Write;
use std::time::Duration;

/// Ten times the partitions may take this many times the time, and the memory.
pub(crate) const GOAL: f64 = 15.0;
pub(crate) const SIZES: [u32; 2] = [20_000, 200_000];
const BROKERS: u32 = 99;

/// Brokers in three racks, and topics of 50 partitions in random places, as after a rebalance.
fn listing(partitions: u32) -> String {
    let broker = |id| format!("b{id}:9092 (id: {id} rack: r{}) -> (\n", id % 3);
    let (mut text, mut random): (String, u32) = ((0..BROKERS).map(broker).collect(), 1);
    for index in 0..partitions {
        let (topic, number) = (index / 50, index % 50);
        if number == 0 {
            let counts = "PartitionCount: 50\tReplicationFactor: 3";
            let _ = writeln!(text, "Topic: t{topic}\t{counts}\tConfigs: min.insync.replicas=2");
        }
        random = random.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        let first = (random >> 8) % BROKERS;
        let [second, third] =
            [1 + (random >> 16) % 49, 50 + (random >> 24) % 49].map(|it| (first + it) % BROKERS);
        let ids = format!("{first},{second},{third}");
        let state = format!("Leader: {first}\tReplicas: {ids}\tIsr: {ids}");
        let _ = writeln!(text, "\tTopic: t{topic}\tPartition: {number}\t{state}");
    }
    text
}

/// CPU time to read a listing with this many partitions, and to try every broker and rack.
///
/// # Errors
/// If the racks' failures stopped too few partitions.
pub(crate) fn everything(partitions: u32) -> (Duration, Result<String, String>) {
    let text = listing(partitions);
    let inputs = [Input { name: "listing", text: &text }];
    let (time, report) = timed(|| drill(&read(&inputs, None), &inputs, &Options::default()));
    let trials = report.map(|report| report.trials).unwrap_or_default();
    let stopped: u64 = trials.iter().map(|trial| trial.without_writes).sum();
    let did = format!("{} trials stopped {stopped} partitions", trials.len());
    (time, if stopped > u64::from(partitions / 2) { Ok(did) } else { Err(did) })
}
