//! Logs of development machines: with restarts, several processes in one file, and missing hours.

use crate::{files, read};
use highwater_incident::Account;
use highwater_words::Lang;

/// Each part begins at its hour, and has a line every 100 ms.
fn log(parts: &[(u32, String)]) -> String {
    let lines = parts.iter().flat_map(|(hour, part)| {
        part.lines().zip(0..).map(move |(line, at)| match line.strip_prefix('>') {
            Some(plain) => format!("{plain}\n"),
            None => format!("[2026-03-02 {hour:02}:00:{:02},{}00] {line}\n", at / 10, at % 10),
        })
    });
    lines.collect()
}

fn answer(parts: &[(u32, String)]) -> (String, String) {
    let Account { loss, report, .. } = account(log(parts));
    (loss, report.verdict.join("\n"))
}

fn account(text: String) -> Account {
    read(&[("server.log".to_owned(), text)]).unwrap().account(Lang::En)
}

const LAUNCH: &str = "INFO Registered kafka:type=kafka.Log4jController MBean\nINFO starting\n";
const RECOVERY: &str = "INFO Recovering 1 logs from /data since no clean shutdown file was found\n";

fn start(broker: u32, with: &str) -> String {
    format!("{LAUNCH}{with}{}INFO [KafkaServer id={broker}] started\n", "INFO Busy\n".repeat(20))
}

fn leads(broker: u32, epoch: u32, offset: u32) -> String {
    format!(
        "INFO [Broker id={broker}] Leader t-0 starts at leader epoch {epoch} from offset {offset} \
         with high watermark {offset} ISR [{broker}] addingReplicas [] removingReplicas []\n"
    )
}

fn stop(offset: u32) -> String {
    format!(
        "INFO [KafkaServer id=0] shutting down\n\
         INFO [ProducerStateManager partition=t-0] Wrote producer snapshot at offset {offset}\n\
         INFO [KafkaServer id=0] shut down completed\n"
    )
}

fn first_run() -> (u32, String) {
    (1, start(0, "") + &leads(0, 0, 0))
}

#[test]
fn an_all_clear_needs_offsets_that_continue() {
    for (between, again, loss) in [
        (stop(70), start(0, "") + &leads(0, 0, 70), "none"),
        (stop(70), start(0, "") + &leads(0, 0, 69), "possible"),
        (stop(70), start(0, "INFO Loaded 0 logs in 1ms\n") + &leads(0, 0, 0), "possible"),
        (stop(70), start(0, ""), "cannot_tell"),
        (stop(70).replace("Wrote", "Busy"), start(0, "") + &leads(0, 0, 0), "cannot_tell"),
        (stop(70).replace("Wrote", "Busy"), start(0, "") + &leads(0, 0, 30), "cannot_tell"),
        (stop(70), leads(0, 0, 70), "cannot_tell"),
        (String::new(), start(0, RECOVERY) + &leads(0, 0, 70), "cannot_tell"),
        (String::new(), start(0, "") + &leads(0, 0, 70), "cannot_tell"),
        ("WARN Stopping serving logs in dir /data".to_owned(), String::new(), "cannot_tell"),
    ] {
        let (found, told) = answer(&[first_run(), (2, between), (3, again.clone())]);
        assert_eq!(found, loss, "{again}{told}");
    }
}

#[test]
fn logs_that_begin_after_the_harm_give_no_all_clear() {
    let loaded = "INFO [Log partition=t-0, dir=/data] Completed load of log with 1 segments and \
                  log end offset 5\n";
    for (with, epoch, offset, loss) in [
        (loaded, 4, 5, "none"),
        (&format!("{RECOVERY}{loaded}"), 0, 5, "cannot_tell"),
        ("INFO Loaded 0 logs in 1ms\n", 4, 0, "cannot_tell"),
    ] {
        assert_eq!(answer(&[(1, start(0, with) + &leads(0, epoch, offset))]).0, loss, "{with}");
    }
}

#[test]
fn an_election_without_its_offset_gives_no_all_clear() {
    let mut all = files("stop-and-crash");
    for (_, text) in &mut all {
        let stays = |line: &&str| !line.contains("] Leader orders-") || line.contains("epoch 0 ");
        *text = text.split_inclusive('\n').filter(stays).collect();
    }
    let verdict = crate::report(&all).verdict.join("\n");
    assert!(verdict.contains("kept all its offsets"), "{verdict}");
}

#[test]
fn an_only_replica_that_is_killed_gives_no_all_clear() {
    for (last, loss) in [
        (stop(70) + ">exited with code 143", "none"),
        ("INFO [KafkaServer id=0] shutting down\n>exited with code 137".to_owned(), "cannot_tell"),
        ("INFO Busy\n>Something that no rule knows".to_owned(), "cannot_tell"),
    ] {
        let (found, told) = answer(&[first_run(), (2, last)]);
        assert!(found == loss && told.contains("is followed by"), "{told}");
    }
}

#[test]
fn a_second_process_that_fails_to_start_is_no_outage() {
    let second = format!(
        "{LAUNCH}ERROR [KafkaServer id=0] Fatal error during KafkaServer startup\n\
         >java.net.BindException: Address already in use\n{}",
        stop(0)
    );
    let (loss, told) = answer(&[first_run(), (2, second), (3, stop(0))]);
    assert!(told.starts_with("At 02:00:00, broker 0 failed to start: `java.net.Bind"), "{told}");
    assert!(loss == "none" && !told.contains("leader") && !told.contains("crash"), "{told}");
}

#[test]
fn nothing_is_inferred_across_missing_hours() {
    let again = (9, start(0, "") + &leads(0, 0, 0));
    let outage = |parts: &[_]| answer(parts).1.contains("no working leader");
    assert!(outage(&[first_run(), (2, stop(0)), again.clone()]));
    assert!(!outage(&[first_run(), (2, stop(0)), (5, stop(0)), again.clone()]));
    assert!(!answer(&[first_run(), again]).1.contains("inferred"));
}

#[test]
fn a_second_broker_in_the_file_is_no_restart_of_the_first() {
    let (loss, told) = answer(&[first_run(), (2, start(1, RECOVERY))]);
    assert!(
        told.contains("broker 1 started with logs that had not") && !told.contains("crashed"),
        "{told}"
    );
    assert!(loss == "cannot_tell" && told.contains("LOG_DIR"), "{told}");
}

#[test]
fn a_controller_of_an_earlier_epoch_is_of_another_cluster() {
    let elected = |epoch| {
        format!("INFO 0 successfully elected as the controller. Epoch incremented to {epoch}\n")
    };
    let loss = |next| {
        answer(&[(1, elected(7) + &leads(0, 1, 90)), (2, elected(next) + &leads(0, 2, 40))]).0
    };
    assert_eq!([loss(8), loss(1)], ["lost", "possible"]);
}

#[test]
fn an_unknown_error_is_quoted_with_its_innermost_exception() {
    let trace = "ERROR The gauge broke\n>a.OuterException: outer\n>\tat a.B.c(B.java:1)\n\
                 >Caused by: a.Inner: password=hunter2x\n>\tSuppressed: a.AsideException\n\
                 >\tCaused by: a.OtherException";
    let account = account(log(&[(1, trace.to_owned())]));
    assert!(account.report.verdict[0].contains("`a.Inner: password="));
    assert_eq!((account.evidence[0][0].line, account.notices[0].exception_line), (4, Some(4)));
    assert!(!format!("{account:?}").contains("hunter"));
}

#[test]
fn errors_without_their_level_are_quoted() {
    let memory = "INFO Busy\n>java.lang.OutOfMemoryError: Java heap space".to_owned();
    assert!(answer(&[first_run(), (2, memory)]).1.contains("Java heap space"));
    let account = account("2026-01-05T08:00:00Z INFO commit failed: REBALANCE_IN_PROGRESS".into());
    assert_eq!(account.notices[0].error.as_deref(), Some("REBALANCE_IN_PROGRESS"));
}

#[test]
fn records_that_had_expired_are_not_lost_with_their_cluster() {
    let cluster = |id| start(0, &format!("INFO Cluster ID = {id}\n")) + &leads(0, 0, 0);
    let loss = |first: u32| {
        let expires = format!("INFO [Log partition=t-0] Incremented log start offset to {first}\n");
        answer(&[(1, cluster("a")), (2, expires + &stop(70)), (3, cluster("b"))]).0
    };
    assert_eq!([loss(69), loss(70)], ["possible", "cannot_tell"]);
}

#[test]
fn an_outage_does_not_outlast_the_return_of_the_only_replica() {
    let offline = "INFO Partition t-0 state changed to (Leader:-1,ISR:0,LeaderEpoch:1) \
                   after removing replica";
    let lasts = |next: &str| {
        answer(&[first_run(), (2, format!("{offline}\n{next}")), (5, leads(0, 2, 0))])
            .1
            .contains("3 h")
    };
    assert!(lasts("") && !lasts("INFO The request from broker 0 to unfence has been granted"));
}

#[test]
fn a_quiet_hour_is_a_part_of_the_server_log() {
    let files = [
        ("server.log.2026-03-02-01", log(&[(1, start(0, ""))])),
        ("server.log", log(&[(2, "INFO Creating a topic".to_owned())])),
        ("state-change.log", log(&[(2, leads(0, 0, 0))])),
        ("connect.log", log(&[(3, "INFO Terminating process due to signal".to_owned())])),
    ];
    let incident = read(&files.map(|(name, text)| (name.to_owned(), text))).unwrap();
    assert!(incident.account(Lang::En).loss == "none" && !incident.has_failures());
}

#[test]
fn a_wrapper_alone_is_not_understood_and_repeats_are_counted() {
    let entry =
        "[2026-03-02 01:00:00,000] ERROR Odd\norg.apache.kafka.common.KafkaException: odd\n";
    let notice = &account(entry.repeat(2)).notices[0];
    assert_eq!((notice.understood, notice.count), (false, 2));
}

#[test]
fn a_restart_that_only_the_controllers_log_has_prevents_the_all_clear() {
    let elected = "INFO [Controller id=0] Epoch incremented to 2".to_owned();
    let files = [
        ("server.log", log(&[first_run(), (3, stop(0))])),
        ("controller.log", log(&[(2, elected)])),
    ];
    let files = files.map(|(name, text)| (name.to_owned(), text));
    let loss = |count| read(&files[..count]).unwrap().account(Lang::En).loss;
    assert_eq!([loss(1), loss(2)], ["none", "cannot_tell"]);
}

#[test]
fn a_role_soon_after_a_stop_shows_a_start_that_is_missing() {
    let quick = stop(0) + &"INFO Busy\n".repeat(50) + &leads(0, 0, 0);
    let told = answer(&[first_run(), (2, quick), (3, start(0, "") + &leads(0, 0, 0))]).1;
    assert!(!told.contains("no working leader"), "{told}");
}

#[test]
fn a_start_that_is_interrupted_ends_no_outage() {
    let parts = [
        first_run(),
        (2, stop(0)),
        (3, LAUNCH.to_owned() + &stop(0)),
        (9, start(0, "") + &leads(0, 0, 0)),
    ];
    assert!(answer(&parts).1.contains("for 7 h"), "{}", answer(&parts).1);
}

#[test]
fn a_broken_session_is_quoted() {
    let broken = "WARN Close of session 0x1 (org.apache.zookeeper.server.NIOServerCnxn)\n\
                  >java.io.IOException: Connection reset";
    let told = answer(&[first_run(), (2, broken.to_owned())]).1;
    assert!(told.contains("ZooKeeper logged an error: `java.io.IOException: Connection"), "{told}");
}

#[test]
fn an_emptied_directory_is_told_without_offsets_too() {
    let told = answer(&[first_run(), (2, stop(0)), (3, start(0, "INFO Loaded 0 logs in 1ms\n"))]).1;
    assert!(told.starts_with("At 03:00:00, broker 0 started with an empty log"), "{told}");
}

#[test]
fn zookeepers_lines_are_no_sign_of_a_brokers_life() {
    let other = "DEBUG preRegister called. Server=a (kafka.controller)\n\
                 INFO Starting server (org.apache.zookeeper.server.ZooKeeperServerMain)";
    let told = answer(&[first_run(), (2, other.to_owned()), (3, start(0, RECOVERY))]).1;
    assert!(told.contains("line at 01:00:02 and 03:00:00, broker 0 crashed"), "{told}");
}

#[test]
fn trouble_with_the_only_replica_prevents_the_all_clear() {
    for line in [
        "INFO [LocalLog partition=t-0, dir=/data] Rolled new log segment at offset 900",
        "ERROR Error while flushing\n>java.io.IOException: Input/output error",
        "WARN Found a stray log",
        "INFO Busy\n># A fatal error has been detected by the Java Runtime Environment:",
        "INFO Log for partition t-0 is renamed to x and is scheduled for deletion",
    ] {
        let (loss, told) = answer(&[
            first_run(),
            (2, line.to_owned()),
            (3, stop(0)),
            (4, start(0, "") + &leads(0, 0, 0)),
        ]);
        assert_ne!(loss, "none", "{line}: {told}");
    }
}

#[test]
fn an_unclean_election_is_not_inferred_from_states_of_two_topics() {
    let state = |epoch, leader, isr, replicas| {
        format!(
            "INFO Partition t-0 state changed to (leader={leader}, leaderEpoch={epoch}, \
             isr=[{isr}], replicas=[{replicas}]) after removing replica\n\
             INFO Kafka version: 2.8.2\n"
        )
    };
    let is_unclean = |replicas, isr| {
        answer(&[(1, state(1, -1, "1", replicas)), (2, state(2, 0, isr, "0,1"))])
            .1
            .contains("Unclean")
    };
    assert_eq!(
        [is_unclean("0,1", "0"), is_unclean("1", "0"), is_unclean("0,1", "0,1")],
        [true, false, false]
    );
}

#[test]
fn a_last_known_leader_that_was_only_fenced_has_not_crashed() {
    let change =
        |state| format!("INFO UNCLEAN partition change for t-0 with topic ID x: {state}\n");
    let both = change("leader: 0 -> -1, leaderEpoch: 0 -> 1, isr: [0] -> []")
        + &change("leader: 0, leaderEpoch: 2, isr: [0], leaderRecoveryState: RECOVERING");
    let told = answer(&[first_run(), (2, start(0, RECOVERY)), (3, both)]).1;
    assert!(
        told.contains("no leader") && !told.contains("from a crash") && !told.contains("Unclean"),
        "{told}"
    );
}

#[test]
fn only_a_broker_that_has_stopped_is_not_back() {
    let parts = [first_run(), (3, stop(0))];
    let is_down = |count| answer(&parts[..count]).1.contains("No line shows it back");
    assert_eq!([is_down(1), is_down(2)], [false, true]);
}
