//! What becomes of bytes that haven't left their host when their sender dies.

use crate::storage::checked;

/// The leader's responses to its followers wait from 3 s on.
fn lost(size: &str, obstacle: &str, faults: &str, records: u64) {
    checked(&format!(
        "topic orders replicas=[1,2,3]
        producer web acks=1 record.size={size} batch.size=1MB
        at 1s produce web 1
        {obstacle}
        at 3s produce web 50
        {faults}
        at 6s heal all
        run 30s
        expect acknowledged records lost = {records}"
    ));
}

const CUT: &str = "at 3s cut broker 1 -> brokers 2..3";

#[test]
fn unsent_bytes_die_with_their_host() {
    lost("100", CUT, "at 4s power-loss broker 1", 50);
    lost("100", CUT, "at 4s crash broker 1\nat 5s power-loss broker 1", 50);
    lost("100", "link broker 1 -> brokers 2..3 bandwidth=2kB/s", "at 4s power-loss broker 1", 50);
}

#[test]
fn bytes_on_the_wire_arrive_unless_they_need_sending_again() {
    let slow = "at 3s slow broker 1 -> brokers 2..3 latency=2s";
    lost("100", slow, "at 4s power-loss broker 1", 0);
    lost("100", slow, "at 4s power-loss broker 1\nat 4500ms cut broker 1 -> brokers 2..3", 50);
}

#[test]
fn after_a_crash_the_kernel_sends_only_its_buffer() {
    lost("100", CUT, "at 4s crash broker 1", 0);
    lost("10kB", CUT, "at 4s crash broker 1", 50);
}

#[test]
fn a_connection_that_was_never_accepted_dies_with_its_process() {
    for fault in ["power-loss", "crash"] {
        checked(&format!(
            "brokers 1..6
            topic orders replicas=[1,2,3] min.insync.replicas=2
            topic __transaction_state replicas=[4,5,6]
            producer billing transactional.id=billing
            consumer audit isolation.level=read_committed
            at 1s begin transaction billing
            at 1s produce billing 3
            at 3s cut broker 4 -> brokers 1..3
            at 4s commit transaction billing
            at 5s stop brokers 2..3
            at 8s stop broker 1
            at 10s {fault} broker 4
            at 30s start brokers 1..3
            at 50s heal all
            run 70s
            expect read of audit = 0
            expect records hanging = 3"
        ));
    }
}
