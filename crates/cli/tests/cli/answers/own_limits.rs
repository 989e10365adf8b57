//! A script's own limits on outages, latency and lag.

use super::{ask, cause, on_three, verdict};
use crate::tool::highwater;
use serde_json::{Value, json};

const CRASH: &str = "producer web rate=50/s\nat 10s crash broker 1 for 20s\nrun 50s";
const GROUP: &str = "consumer app group.id=billing auto.offset.reset=earliest";

/// The status of `run`, its tone, and the first of its `limits`.
fn judged(script: &str) -> (i32, Value, Value) {
    let outcome = highwater("run --json -", script);
    let report: Value = serde_json::from_str(&outcome.stdout).unwrap();
    (outcome.status, report["tone"].clone(), report["limits"][0].clone())
}

#[test]
fn a_normal_failover_that_exceeds_a_limit_needs_a_change() {
    let script = |limit| on_three(&format!("{CRASH}\nexpect write outage of web < {limit}"));
    ask("run", &script("5s"))
        .begins("The longest write outage of producer web was 8.4 s, and your limit is 5 s.")
        .says(&["The leader, broker 1, was down", "< 5s, but it was 8.405146s"]);
    assert_eq!(cause(&script("5s"), "write_limit")["lines"], json!([4]));
    ask("advise", &script("5s")).says(&[
        "broker.session.timeout.ms=5s. The longest write outage is within your limit then.",
    ]);
    ask("advise", &script("3s")).says(&[
        "broker.session.timeout.ms=3s. The longest write outage is within your limit then.",
    ]);
    ask("advise", &script("1s")).says(&["still over your limit"]).lacks("holds then");
    verdict(&script("15s")).begins("Writes stopped for 8.4 s").lacks("limit");
    assert_eq!([judged(&script("5s")).0, judged(&script("15s")).0], [1, 0]);
}

#[test]
fn only_an_inclusive_limit_allows_its_bound() {
    let status = |bound| judged(&on_three(&format!("{CRASH}\nexpect write outage {bound}"))).0;
    assert_eq!(["< 8405146us", "<= 8405146us", "= 0s"].map(status), [1, 0, 1]);
}

#[test]
fn a_lower_bound_is_no_limit() {
    let script = on_three(&format!("{CRASH}\nexpect write outage of web > 15s"));
    verdict(&script).begins("Writes stopped for 8.4 s").lacks("limit");
    assert_eq!(judged(&script), (1, json!("fair"), Value::Null));
}

#[test]
fn a_limit_is_exceeded_without_any_other_harm() {
    let plain = on_three("producer web rate=50/s linger.ms=300\nrun 20s");
    let script = format!("{plain}\nexpect p99 latency of web < 200ms");
    assert_eq!(judged(&plain).1, "good");
    let (status, tone, limit) = judged(&script);
    assert_eq!((status, tone, &limit["result"]), (1, json!("fair"), &json!("exceeded")));
    assert_eq!((&limit["harm"], &limit["bound"]), (&json!("p99_limit"), &json!(200_000)));
    ask("advise", &script)
        .begins("The p99 latency of producer web was 303 ms, and your limit is 200 ms.")
        .says(&[
            "linger.ms (300 ms)",
            "Set linger.ms=0. The p99 latency is within your limit then.",
        ]);
}

#[test]
fn the_reason_is_that_of_the_value() {
    let script = on_three(
        "producer web rate=50/s\nat 10s slow broker 1 <-> broker 2 latency=200ms for 15s
        at 45s crash broker 3 for 20s\nrun 80s\nexpect max latency of web < 200ms",
    );
    let answer = ask("why", &script).0;
    assert!(answer.lines().nth(1).unwrap().starts_with("Broker 3 was down"), "{answer}");
    assert_eq!(judged(&script).2["times"].as_array().unwrap().len(), 2);
}

#[test]
fn lag_between_commits_has_its_own_reason() {
    let script =
        on_three(&format!("producer web rate=200/s\n{GROUP}\nrun 30s\nexpect max lag < 500"));
    ask("advise", &script)
        .begins("The highest lag of group billing was 1,000, and your limit is 500.")
        .says(&[
            "commits only at intervals",
            "auto.commit.interval.ms=1s. The highest lag is within your limit then.",
        ]);
}

#[test]
fn a_crashed_member_exceeds_the_limits_of_its_group() {
    let script = on_three(&format!(
        "producer web rate=50/s\n{GROUP}\nconsumer other group.id=billing
        at 12s crash consumer app\nrun 80s
        expect max lag of billing < 1000\nexpect read outage of billing < 20s"
    ));
    verdict(&script)
        .begins("The longest read outage of group billing was 45 s, and your limit is 20 s.")
        .says(&["Consumer app was down", "The highest lag of group billing was"]);
    ask("advise", &script)
        .says(&["session.timeout.ms=10s. The longest read outage is within your limit then."]);
    ask("compare", &script).says(&["Majority quorum"]);
}

#[test]
fn writes_without_an_acknowledgement_exceed_a_limit_on_latency() {
    for rest in [
        "producer web rate=50/s\nat 15s crash broker 1\nrun 20s",
        "producer web rate=50/s request.timeout.ms=300 delivery.timeout.ms=400
        at 5s cut producer web <-> all for 4s\nrun 20s",
        "producer web rate=5/s record.size=2MB\nrun 5s",
    ] {
        for measure in ["p99", "max"] {
            let script = on_three(&format!("{rest}\nexpect {measure} latency of web < 1s"));
            verdict(&script).says(&["exceeds your limit of 1 s", "writes failed, or were overdue"]);
            let (status, _, limit) = judged(&script);
            assert!(status == 1 && limit["value"].as_u64() < Some(1_000_000), "{limit}");
        }
    }
}

#[test]
fn a_run_that_ends_in_an_outage_decides_no_longer_limit() {
    for measure in ["write outage", "p99 latency", "max latency"] {
        let script = on_three(&format!(
            "producer web rate=50/s\nat 15s crash broker 1\nrun 20s\nexpect {measure} < 15s"
        ));
        verdict(&script).says(&["Your limit on", "is undecided"]);
        let (status, _, limit) = judged(&script);
        assert_eq!((status, &limit["result"]), (1, &json!("undecided")));
    }
    let script = "producer web rate=50/s\nat 15s crash broker 1\nrun 20s\nexpect write outage < 2s";
    verdict(&on_three(script)).says(&["was at least 5 s, and your limit is 2 s"]);
}

#[test]
fn a_limit_with_nothing_to_measure_does_not_hold() {
    for limit in ["write outage < 1s", "read outage < 1s", "p99 latency < 1s", "max lag < 5"] {
        let script = on_three(&format!("producer web\n{GROUP} commit=never\nexpect {limit}"));
        ask("advise", &script).says(&["was not tested: there was nothing to measure"]);
        let (status, tone, limit) = judged(&script);
        assert_eq!((status, tone, &limit["value"]), (1, json!("neutral"), &Value::Null));
    }
}

#[test]
fn a_limit_does_not_change_the_run() {
    let hash = |script: &str| {
        let report: Value = serde_json::from_str(&ask("run --json", &on_three(script)).0).unwrap();
        report["trace_hash"].as_str().unwrap().to_owned()
    };
    assert_eq!(hash(CRASH), hash(&format!("{CRASH}\nexpect max latency < 1s")));
}
