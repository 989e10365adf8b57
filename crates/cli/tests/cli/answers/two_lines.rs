//! The harm, its reason and the first advice: what a reader gets who reads nothing else.

use super::{Answer, ask, on_three};
use crate::tool::highwater;
use highwater_testing::examples::earlier;

pub(super) fn example(command: &str, name: &str) -> Answer {
    Answer(highwater(&format!("{command} preset:{name}"), "").stdout)
}

impl Answer {
    pub(super) fn line(&self, number: usize) -> Answer {
        Answer(self.0.lines().nth(number - 1).unwrap_or_default().to_owned())
    }

    /// Of `advise`, from 1.
    pub(super) fn piece(&self, number: usize) -> Answer {
        let mut pieces = self.0.lines().filter_map(|line| line.strip_prefix("  "));
        Answer(pieces.nth(number - 1).unwrap_or_default().to_owned())
    }
}

/// `advise` has these words in its second line and in its first advice, and `why` has both lines.
#[track_caller]
fn answers(script: &str, reason: &str, advice: &str) -> Answer {
    let answer = ask("advise", script);
    answer.line(2).says(&[reason]);
    answer.piece(1).says(&[advice]);
    ask("why", script).says(&[&answer.line(2).0, &answer.piece(1).0]);
    answer
}

#[test]
fn eight_examples_have_their_model_answers() {
    let names = [
        "uneven-leaders",
        "article-example",
        "sync-vs-async",
        "five-brokers",
        "min-insync-replicas",
        "rolling-restart",
        "all-replicas-die",
        "truncation-to-high-watermark",
    ];
    let english = names.map(|name| example("why", name).0);
    let chinese =
        ["zh-Hans", "zh-Hant"].map(|lang| example(&format!("why --lang {lang}"), names[2]).0);
    let all = [&english[..], &chinese].concat().join("\n--------\n\n");
    expect_test::expect_file!["model-answers.txt"].assert_eq(&all);
}

#[test]
fn a_fixed_bug_has_its_number_and_the_earliest_release() {
    for (name, issue, release) in [
        ("burst-empties-isr", "KIP-16", "0.9"),
        ("slow-steady-follower", "KAFKA-4485", "0.10.2"),
        ("truncation-to-high-watermark", "KIP-101", "0.11"),
        ("divergence-after-power-loss", "KIP-101", "0.11"),
        ("logs-diverge-after-fast-elections", "KIP-279", "2.0"),
        ("follower-admitted-too-early", "KAFKA-7128", "2.0.1"),
        ("unfenced-fetch", "KIP-320", "2.1"),
        ("high-watermark-forgets-proposed-member", "KIP-497", "2.7"),
        ("fenced-broker-joins-isr", "KIP-841", "3.3"),
        ("stale-broker-joins-isr", "KIP-903", "3.5"),
        ("answer-mixes-epochs", "KAFKA-18723", "4.0.1"),
    ] {
        let answer = match name {
            // The example opens on a release that has the fix.
            "slow-steady-follower" => ask("advise", earlier(name).unwrap()),
            _ => example("advise", name),
        };
        answer.line(2).says(&[issue]);
        let upgrade = format!("Upgrade to Kafka {release} or later");
        answer.piece(1).says(&[&format!("to Kafka {release} or later"), issue]);
        // There the upgrade keeps the loss, so the advice against that goes first.
        if ![
            "divergence-after-power-loss",
            "logs-diverge-after-fast-elections",
            "unfenced-fetch",
            "answer-mixes-epochs",
        ]
        .contains(&name)
        {
            answer.piece(1).begins(&upgrade);
        }
    }
    for name in ["answer-mixes-epochs", "unfenced-fetch"] {
        example("why --all", name).says(&["did not show the difference."]);
    }
}

#[test]
fn an_open_bug_has_its_workaround() {
    for (name, workaround) in [
        ("late-metadata-forgets-proposal", "Repair the link"),
        ("raised-minimum", "only while all replicas are in sync"),
        ("removed-replica", "Never reassign to fewer"),
        ("skipped-marker", "only when the last one is back in sync"),
    ] {
        example("advise", name).piece(1).begins("No release fixes this yet.").says(&[workaround]);
    }
}

#[test]
fn no_first_advice_does_harm() {
    let answer = example("advise", "two-data-centres");
    answer.piece(1).lacks("min.insync.replicas");
    let all = example("advise --all", "two-data-centres").0;
    let lower: Vec<&str> = all.lines().filter(|it| it.contains("min.insync.replicas=2")).collect();
    assert!(!lower.is_empty() && lower.iter().all(|it| it.contains("Weaker durability")), "{all}");
    example("advise", "minimum-above-replicas").piece(1).begins("Give orders 3 replicas");
    example("advise", "all-replicas-die").lacks("cleanly").piece(1).says(&["unclean", "=false"]);
    example("advise", "read-from-follower").says(&["client.rack"]).lacks("Stop broker");
}

#[test]
fn a_normal_failover_needs_no_change() {
    let normal = "This is a normal failover: change nothing.";
    for name in ["article-example", "five-brokers"] {
        example("advise", name).piece(1).begins(normal);
    }
    // A cut link has a cure.
    for name in ["acks-all-waits-for-isr", "lagging-follower"] {
        example("advise", name).lacks("failover").piece(1).says(&["the link", "repair it"]);
    }
    // Their brokers never return.
    for name in ["leader-crashed", "controller-crashed", "coordinator-fails-over"] {
        let answer = example("advise", name);
        answer.lacks("change nothing").piece(1).begins("This is a normal failover. Bring");
    }
    let script = on_three("kafka 2.8\nproducer p rate=5/s\nat 6s crash broker 1 for 25s\nrun 50s");
    let answer = answers(&script, "before its session expired", normal);
    answer.lacks("Upgrade").lacks("Set ");
    ask("advise --all", &script).says(&["session.timeout.ms=10s", "get a broker fenced"]);
    // With a session that is longer than Kafka's own, there is something to change.
    let script = "controller 101 broker.session.timeout.ms=30s\ntopic t replicas=[1,2,3]
        producer p rate=5/s\nat 6s crash broker 1\nrun 50s";
    answers(script, "before its session expired", "Set broker.session.timeout.ms=9s").lacks(normal);
}

#[test]
fn examples_say_nothing_misleading() {
    example("why", "retention-deletes-unread").line(1).says(&["77"]).lacks("the same goes");
    example("why", "high-watermark-after-election").begins("Consumer early got nothing");
    example("why", "sync-vs-async").line(1).says(&["2 with acks=0"]).lacks("acknowledged");
    ask("why --all", earlier("defaults").unwrap())
        .says(&["broker 3, was paused.", "Until broker 3 resumed."]);
    example("why", "unclean-by-default").lacks("(3 s)");
    example("advise", "zombie-producer").begins("Producer old got PRODUCER_FENCED");
}

#[test]
fn the_first_advice_also_ends_the_copies_of_line_one() {
    let script = on_three(
        "producer p rate=10/s acks=all enable.idempotence=false request.timeout.ms=2s
        at 4s pause broker 3 for 7s
        run 25s",
    );
    ask("advise", &script).lacks("acks=1").piece(1).says(&["Set enable.idempotence=true"]);
}

#[test]
fn the_remedy_is_for_the_partition_in_the_chain() {
    let script = "brokers 1..2 transaction.state.log.replication.factor=2
        topic t replicas=[1,2]
        producer p transactional.id=x rate=5/s transaction.interval=1s
        at 6s stop broker 2 for 20s
        run 40s";
    answers(
        script,
        "for its log (transaction.state.log.min.isr)",
        "give __transaction_state 3 replicas",
    );
    let script = "brokers 1..4
        topic big partitions=30 replication.factor=3
        topic small replicas=[4]
        producer many topic=big rate=30/s
        producer few topic=small rate=5/s
        at 5s crash broker 4 for 30s
        run 50s";
    answers(script, "The only replica of small/0", "Give small 3 replicas");
    let story = ask("why", script).0;
    assert!(story.matches("session expired").count() == 1 && story.lines().count() < 20, "{story}");
    let script = "brokers 1..3 offsets.topic.replication.factor=1 offsets.topic.num.partitions=1
        topic t replicas=[1,2,3]
        producer p rate=5/s
        consumer c group.id=g commit=after";
    let stalls = (1..=3).map(|id| format!("{script}\nat 12s stop broker {id} for 25s\nrun 50s"));
    let stalls: Vec<String> =
        stalls.filter(|it| ask("why", it).0.starts_with("Group g stalled")).collect();
    answers(&stalls[0], "only replica of __consumer_offsets/0", "Give __consumer_offsets 3");
}

#[test]
fn the_remedy_removes_the_obstacle() {
    let script =
        "brokers 1..3\ntopic t replicas=[3]\nproducer p rate=5/s\nat 4s stop broker 3\nrun 30s";
    answers(script, "The only replica of t/0", "Give t 3 replicas");
    let script = on_three("producer p rate=5/s\nat 4s fill disk of broker 1\nrun 30s");
    answers(&script, "The disk was full on broker 1", "Make room on the disk of broker 1");
    let script = on_three(
        "link broker 2 <-> broker 1 bandwidth=20kB/s
        producer p rate=10/s record.size=4kB\nrun 40s",
    );
    answers(&script, "carried only 20 kB/s", "Make that link faster");
    let script = "brokers 1..3 leader.replication.throttled.rate=50kB/s
        topic t replicas=[1,2,3] leader.replication.throttled.replicas=*
        producer p rate=20/s record.size=5kB
        at 5s stop broker 2 for 30s
        run 120s";
    answers(script, "throttled.rate (50 kB/s)", "Remove the throttle of t");
}

#[test]
fn transactions_get_their_own_settings() {
    let writes = "at 1s begin transaction p\nat 2s produce p 6";
    let script = on_three(&format!(
        "producer p transactional.id=x\nconsumer c\n{writes}\nat 5s abort transaction p\nrun 10s"
    ));
    answers(&script, "read_uncommitted", "Set isolation.level=read_committed");
    let script = on_three(&format!(
        "producer p transactional.id=x transaction.timeout.ms=10s
        consumer c isolation.level=read_committed\n{writes}\nat 30s commit transaction p\nrun 40s"
    ));
    let answer =
        answers(&script, "outlasted transaction.timeout.ms", "Set transaction.timeout.ms=");
    assert_eq!(answer.0.matches("transaction.timeout.ms=").count(), 1, "{}", answer.0);
}

#[test]
fn the_last_replica_standing_needs_eligible_leader_replicas() {
    let script = "kafka 3.9
        brokers 1..3 power.loss.takes=all
        topic t replicas=[1,2,3] min.insync.replicas=2
        producer p rate=5/s
        at 4s cut broker 2 <-> all for 46s
        at 18s cut broker 3 <-> all for 32s
        at 32s power-loss broker 1 for 10s
        run 90s";
    answers(script, "KIP-966", "KIP-966");
}

#[test]
fn figures_and_their_scope_come_from_harms() {
    let script = "brokers 1..3
        topic t replicas=[2]
        producer p rate=10/s delivery.timeout.ms=5s request.timeout.ms=2s
        at 3s stop broker 2 for 15s
        run 25s";
    let run = ask("run", script);
    let refusals =
        run.0.lines().filter_map(|line| line.split_once("gives up on ")?.1.split(' ').next());
    let sum: u64 = refusals.map(|records| records.parse::<u64>().unwrap()).sum();
    run.begins(&format!("{sum} writes failed"));

    let script = on_three(
        "producer p rate=200/s record.size=1kB buffer.memory=100kB max.block.ms=200ms
        at 3s crash broker 1
        run 20s",
    );
    let answer = answers(&script, "max.block.ms (200 ms)", "buffer.memory");
    ask("why", &script).says(&["buffer.memory was full"]).lacks("topic");
    answer.piece(1).lacks("session");
    let script =
        on_three("producer p rate=5/s max.block.ms=1s\nat 0s cut producer p <-> all\nrun 8s");
    super::in_full(&script).says(&["no metadata for the topic"]).lacks("buffer.memory");
}

#[test]
fn a_marker_has_its_outcome() {
    let script = |end: &str| {
        on_three(&format!(
            "producer p transactional.id=x\nconsumer c isolation.level=read_committed
            producer q rate=5/s\nat 1s begin transaction p\nat 2s produce p 3
            at 12s {end} transaction p\nrun 20s"
        ))
    };
    ask("why --all", &script("abort")).says(&["Until the transaction was aborted"]);
    ask("why --all", &script("commit"))
        .says(&["Until the transaction was committed"])
        .lacks("was aborted");
}

#[test]
fn a_wait_for_controllers_is_as_long_as_its_phases() {
    let script = "brokers 1..3 process.roles=broker,controller\nstartup 20s
        topic t replicas=[1,2,3]
        producer p rate=5/s\nat 5s crash brokers 1..2 for 5s\nrun 60s";
    ask("run", script).says(&["No majority of the 3"]).lacks("no leader could be elected");
    ask("why", script).says(&["5–10 s", "No majority", "10–30", "No majority"]);
}

#[test]
fn one_member_without_commits_is_not_the_whole_group() {
    let script = "brokers 1..3 offsets.topic.num.partitions=1
        topic t partitions=2 replication.factor=3
        producer p rate=10/s
        consumer a group.id=g\nconsumer b group.id=g";
    let cuts = (1..=3)
        .map(|id| format!("{script}\nat 15s cut consumer a <-> broker {id} for 30s\nrun 60s"));
    let answers: Vec<Answer> = cuts.map(|script| ask("why", &script)).collect();
    assert!(answers.iter().any(|it| it.0.contains("ommits of group g were stuck")));
    answers.iter().for_each(|answer| _ = answer.lacks("o commit of group"));
}

#[test]
fn the_fault_at_the_root_of_a_wait_is_told_although_another_would_do() {
    let script = on_three(
        "producer p rate=5/s\nat 5s crash broker 2 for 12s\nat 40s crash broker 2 for 12s\nrun 70s",
    );
    ask("why", &script).says(&["  5–", "Broker 2 was down", "Twice"]);
}

#[test]
fn a_consumer_without_a_group_counts_for_advice_and_search() {
    let script = "brokers 1..3 log.retention.check.interval.ms=1s
        topic t replicas=[1,2,3] retention.ms=5s segment.ms=1s
        producer p rate=5/s
        consumer c
        at 3s pause consumer c for 20s
        run 30s";
    answers(script, "retention.ms (5 s)", "Set retention.ms=").begins("Consumer c missed");
    let search = highwater("search --schedules 5 -", script);
    assert_eq!(search.status, 1, "{}", search.stdout);
    Answer(search.stdout).says(&["Consumer c missed", "retention.ms (5 s)"]);
}

#[test]
fn the_json_has_the_same_story() {
    let json: serde_json::Value =
        serde_json::from_str(&example("why --json", "sync-vs-async").0).unwrap();
    let (story, text) = (&json["story"], |it: &serde_json::Value| it.as_str().unwrap().to_owned());
    let steps = story["steps"].as_array().unwrap().iter().map(|step| text(&step["text"]));
    let all: Vec<String> =
        [text(&story["headline"]), text(&story["reason"])].into_iter().chain(steps).collect();
    assert!(all.len() > 4 && story["setting"] == "acks", "{story}");
    example("why", "sync-vs-async").says(&Vec::from_iter(all.iter().map(String::as_str)));
}
