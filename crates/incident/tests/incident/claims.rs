//! A count is that of its quote, nothing lasts beyond its lines, and a broker that serves is no
//! outage.

use crate::{folder, read, text};
use highwater_incident::Account;
use highwater_words::Lang;

fn account(log: &str) -> Account {
    read(&[("server.log".to_owned(), log)]).expect("a line is known").account(Lang::En)
}

fn verdict(log: &str) -> String {
    account(log).report.verdict.join("\n")
}

fn case(name: &str) -> String {
    text(&folder("latest").join(name))
}

fn line(time: &str, message: &str) -> String {
    format!("[2025-03-04 {time},000] {message}\n")
}

fn started(time: &str) -> String {
    line(time, "INFO [KafkaServer id=1] starting (kafka.server.KafkaServer)")
        + &line(time, "INFO [KafkaServer id=1] started (kafka.server.KafkaServer)")
}

#[test]
fn lines_that_differ_are_counted_as_similar_and_the_latest_is_quoted() {
    let account = account(&case("two-nodes.log"));
    let notice = &account.notices[0];
    assert_eq!(
        account.how_often(notice, Lang::En),
        "5 × (03:00:10–05:30:23) similar lines, the latest:"
    );
    assert!(notice.text.contains("node 2") && notice.quote().text.contains("node 3"));
    assert_eq!((notice.source.line, notice.quote().source.line), (2, 6));
}

#[test]
fn equal_lines_are_counted_as_repeats() {
    let log = case("two-nodes.log");
    let log = String::from_iter(log.split_inclusive('\n').filter(|it| !it.contains("node 2")));
    assert!(verdict(&log).contains("That happened 4 times, first at 05:30:20."));
    assert_eq!(account(&log).notices[0].latest, None);
}

#[test]
fn an_exception_is_counted_with_its_values_and_below_any_message() {
    let error = |time, message: &str, partition: &str| {
        line(time, &format!("ERROR {message}"))
            + &format!("a.OddException: no moon in {partition}\n")
    };
    let (first, last) = (error("03:00:00", "Fetch failed", "t-0"), "03:00:09");
    for other in [error(last, "Fetch failed", "t-1"), error(last, "Append failed", "t-1")] {
        let told = verdict(&(first.clone() + &other));
        assert!(told.contains("in t-1`. Errors like this one were logged 2 times"), "{told}");
    }
}

#[test]
fn the_meaning_is_that_of_the_quoted_line() {
    let retry = |time, error| {
        let words = "Got error produce response with correlation id 9 on partition t-0";
        line(time, &format!("WARN {words}, retrying. Error: {error}"))
    };
    let log = retry("03:00:00", "NETWORK_EXCEPTION") + &retry("03:00:09", "NOT_ENOUGH_REPLICAS");
    assert!(verdict(&log).contains("the ISR is smaller"), "{}", verdict(&log));
    assert_eq!(account(&log).notices[0].quote().error.as_deref(), Some("NOT_ENOUGH_REPLICAS"));
}

#[test]
fn failed_starts_are_repeats_only_with_the_same_quote() {
    let fails = |time, file: &str| {
        line(time, "INFO [KafkaServer id=1] starting (kafka.server.KafkaServer)")
            + &line(time, "ERROR [KafkaServer id=1] Fatal error during KafkaServer startup.")
            + &format!("java.nio.file.AccessDeniedException: /data/{file}\n")
    };
    let told = |file| verdict(&(fails("03:00:00", "t-0") + &fails("03:05:00", file)));
    assert!(told("t-0").contains("That happened 2 times"), "{}", told("t-0"));
    assert!(told("t-1").contains("Something like that happened 2 times"), "{}", told("t-1"));
}

#[test]
fn a_small_isr_ends_with_the_last_line_of_its_leader() {
    let shrinks = "INFO [Partition t-0 broker=1] ISR updated to 1 and version updated to 9";
    let files = |last: &str| {
        let log = line("03:00:00", shrinks)
            + &line("03:02:00", "INFO [KafkaServer id=1] Hello")
            + &line("06:00:00", &format!("INFO [KafkaServer id={last}] Hello"));
        let earlier = shrinks.replace("to 1 ", "to 1,2 ").replace('9', "8");
        let log = line("02:59:00", &earlier) + &log;
        let settings = "broker.id=1\nmin.insync.replicas=2\n".to_owned();
        [("pasted.log".to_owned(), log), ("server.properties".to_owned(), settings)]
    };
    let minutes =
        |last| crate::report(&files(last)).partitions[0].below_minimum_us.map(|it| it / 60_000_000);
    assert_eq!((minutes("2"), minutes("1")), (Some(2), Some(180)));
}

#[test]
fn an_outage_begins_when_the_broker_stops_serving() {
    let whole = case("slow-shutdown.log");
    let told = verdict(&(whole.clone() + &started("10:05:40")));
    assert!(told.contains("no working leader, for 240 s from 10:01:40"), "{told}");
    assert!(told.contains("It was down for 240 s"), "{told}");

    let without = |part: &str| {
        let lines =
            whole.split_inclusive('\n').filter(|it| !part.split('|').any(|p| it.contains(p)));
        account(&(String::from_iter(lines) + &started("10:05:40")))
    };
    let seconds = |it: Account| it.report.partitions[0].no_working_leader_us / 1_000_000;
    assert_eq!(seconds(without("socket server")), 238);
    let unknown = without("socket server|completed");
    let told = unknown.report.verdict.join("\n");
    assert!(told.contains("240 s after its last line") && !told.contains("down for"), "{told}");
    assert_eq!(seconds(unknown), 0);
}
