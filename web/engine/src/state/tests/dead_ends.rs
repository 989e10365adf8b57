//! By mouse, every value can be changed, and a refusal has a way out.

use super::reader::{Reader, rows};
use crate::msg::{Build, Control, FaultChange, Msg, Owner};
use crate::view::{MenuOf, Picks, Query, RowKind, View};
use highwater_protocol::Micros;

const SCRIPT: &str = "topic orders replicas=[1,2,3]
topic logs replicas=[2,3]
producer web topic=orders rate=2/s
at 2s crash broker 3 until 3s
at 4s rate web 10/s
run 10s
";

fn place(reader: &Reader, before: &str) -> u32 {
    (reader.0.text.find(before).expect("it is there") + before.len()) as u32
}

fn choices(reader: &Reader, before: &str) -> Vec<String> {
    let View::Value(menu) = reader.view(Query::Value(place(reader, before))) else {
        panic!("no value follows `{before}`");
    };
    menu.choices.into_iter().map(|choice| choice.id).collect()
}

#[test]
fn brokers_topics_and_rates_are_values() {
    let mut reader = Reader::at(SCRIPT, 5);
    let brokers = ["broker 1", "broker 2", "broker 3", "leader of orders/0", "leader of logs/0"];
    assert_eq!(choices(&reader, "crash "), brokers);
    assert_eq!(choices(&reader, "topic="), ["orders", "logs"]);
    for (before, value) in
        [("crash ", "leader of logs/0"), ("topic=", "logs"), ("rate web ", "4/s")]
    {
        reader.send(Msg::Choose(place(&reader, before), value.into()));
        assert!(reader.0.text.contains(&format!("{before}{value}")), "{}", reader.0.text);
    }
    for before in ["rate web ", "until "] {
        reader.send(Msg::Drag(place(&reader, before), 1));
        reader.send(Msg::LetGo(true));
    }
    reader.send(Msg::ChangeFault(4, FaultChange::Every(Some(Micros::from_secs(5)))));
    assert!(
        reader.0.text.contains("logs/0 until 3.1s every 5s\nat 4s rate web 5/s"),
        "{}",
        reader.0.text
    );
}

#[test]
fn a_fault_goes_to_another_broker_with_the_lines_that_undo_it() {
    let cluster = "brokers 1..4\ntopic orders replicas=[1,2,3]\nrun 10s\n";
    // Each `?` is broker 1 at first, and broker 3 afterwards.
    for lines in [
        "crash broker ?; wipe broker ?; start broker ?; crash broker 1; start broker 1",
        "stop broker ?; crash broker 2; start broker 2; start broker ?",
        "crash broker ? for 500ms; crash broker 1; start broker 1",
        "pause broker ?; resume broker ?",
        "cut broker ? <-> broker 2; cut broker 1 <-> broker 4; heal broker 2 <-> broker ?",
        "slow broker ? by 10; heal broker ?",
        "fill disk of broker ?; free disk of broker ?",
    ] {
        let timed = (1..).zip(lines.split("; ")).map(|(at, line)| format!("at {at}s {line}\n"));
        let script = cluster.to_owned() + &String::from_iter(timed);
        let mut reader = Reader::at(&script.replace('?', "1"), 0);
        let menu = rows(&reader.0, MenuOf::Fault(4), Picks::new());
        let row = menu.into_iter().find(|(_, row)| row.id == "fault-broker").map(|it| it.1.kind);
        let Some(RowKind::Choice(options, 0)) = row else { panic!("{lines}: {row:?}") };
        let third = options.into_iter().find(|(words, _)| words == "3").and_then(|it| it.1);
        reader.send(third.expect("it is offered"));
        assert_eq!(*reader.0.text, script.replace('?', "3"));
    }
    let two = "at 1s crash broker 1\nat 1s crash broker 2\nat 2s start brokers 1,2\n";
    let mut reader = Reader::at(&format!("{cluster}{two}"), 0);
    reader.send(Msg::Choose(place(&reader, "crash "), "broker 4".into()));
    assert!(reader.0.text.ends_with("start brokers 2,4\n"), "{}", reader.0.text);
}

#[test]
fn a_partition_is_found_by_any_of_its_spellings_or_a_note_says_which_there_are() {
    let script = "topic orders partitions=30\ntopic old-logs partitions=3\nrun 2s\n";
    let mut reader = Reader::at(script, 0);
    let mut find = |name: &str| {
        reader.0.note = None;
        reader.send(Msg::PartitionNamed(name.into()));
        let View::Partitions(found) = reader.view(Query::Partitions(String::new())) else {
            panic!("no partitions");
        };
        reader.0.note.clone().map_or(found.shown, |note| note.text)
    };
    assert_eq!(find("17"), "orders/17");
    assert_eq!(find("old-logs"), "old-logs/0");
    assert_eq!(find("old-logs-2"), "old-logs/2");
    assert_eq!(find("17"), "There is no partition “17”. Try old-logs/0 to old-logs/2.");
    assert_eq!(find("orders/30"), "There is no partition “orders/30”. Try orders/0 to orders/29.");
    assert_eq!(find(" "), "old-logs/2");
}

#[test]
fn a_refused_release_offers_to_remove_the_lines_in_its_way() {
    let script = format!("controllers 101..103\nat 1s crash controller 102\n{SCRIPT}");
    let mut reader = Reader::at(&script, 0);
    reader.send(Msg::Release("2.8".into()));
    assert_eq!(*reader.0.text, script);
    let offer = reader.0.note.clone().and_then(|note| note.way_out);
    assert_eq!(offer.as_deref(), Some("Remove lines 1, 2 and go on"));
    reader.send(Msg::TakeWayOut);
    assert_eq!(*reader.0.text, format!("kafka 2.8\n{SCRIPT}"));
    reader.send(Msg::Undo);
    assert_eq!(*reader.0.text, script);
}

#[test]
fn a_refused_setting_has_the_same_way_out() {
    let script = "brokers 1..4\ntopic t replicas=[1,2]\nat 1s crash broker 4 # 四\nrun 5s\n";
    for msg in [Msg::Set(Control::Brokers, String::new(), "3".into()), Msg::Choose(8, "3".into())] {
        let mut reader = Reader::at(script, 0);
        reader.send(msg);
        assert_eq!(&*reader.0.text, script);
        reader.send(Msg::TakeWayOut);
        assert_eq!(&*reader.0.text, "brokers 1..3\ntopic t replicas=[1,2]\nrun 5s\n");
    }
}

#[test]
fn a_way_out_removes_no_line_that_the_reader_is_changing_or_has_changed_since() {
    let script = "topic t replicas=[1]\nproducer p rate=2/s enable.idempotence=true\nrun 5s\n";
    let mut reader = Reader::at(script, 0);
    reader.send(Msg::Put(
        Owner::Producer("p".into()),
        "max.in.flight.requests.per.connection".into(),
        "9".into(),
    ));
    assert!(reader.0.note.iter().all(|note| note.way_out.is_none()));

    let mut reader = Reader::at(&format!("controller\n{SCRIPT}"), 0);
    reader.send(Msg::Release("2.8".into()));
    reader.send(Msg::Build(Build::Topic));
    let later = reader.0.text.clone();
    reader.send(Msg::TakeWayOut);
    assert_eq!(reader.0.text, later);
}
