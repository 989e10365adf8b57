//! Without any option, a check passes only if it has checked something, and names stay text.

use crate::folder::{Folder, SCRIPT, fenced};

const CLUSTER: &str = "brokers 1..3\ntopic orders replicas=[1,2,3]\n";

#[test]
fn a_check_that_found_nothing_to_check_does_not_pass() {
    let folder = Folder::with("empty.hw", "");
    folder.put("comments.hw", "# Later\n\n");
    folder.put("guide/a.md", "No script.\n");
    folder.put("server.properties", "node.id=1\nprocess.roles=broker,controller\n");
    folder.put("idle.hw", format!("{CLUSTER}run 30s\n"));
    let down = "producer web rate=5/s\nat 0s crash all brokers\nrun 30s\n";
    folder.put("down.hw", format!("{CLUSTER}{down}"));
    folder.put("short.hw", format!("{CLUSTER}producer web acks=1 rate=5/s\nrun 2s\n"));
    for (call, said) in [
        ("run empty.hw", "nothing to check"),
        ("run comments.hw --json", "nothing to check"),
        ("run empty.hw --format junit", "<error"),
        ("check empty.hw", "nothing to check"),
        ("check server.properties", "isn't a script"),
        ("docs guide", "no script"),
        ("docs --check guide", "no script"),
        ("search idle.hw --schedules 5", "no acknowledged records"),
        ("search down.hw --schedules 5", "no acknowledged records"),
        ("advise down.hw --faults crash=1 --schedules 5", "no acknowledged records"),
        ("search short.hw --schedules 5 --faults rack=1,burst=0", "no racks"),
        ("search short.hw --schedules 5 --faults crash=1,burst=0", "too short"),
        ("search short.hw --schedules 0", "--schedules"),
    ] {
        let outcome = folder.call(&Vec::from_iter(call.split(' ')), 2);
        let all = outcome.stdout + &outcome.stderr;
        assert!(all.contains(said), "{call}: {all}");
    }
}

#[test]
fn an_expectation_that_was_never_put_to_the_test_does_not_pass() {
    let run = |lines: &str, status| {
        let script = format!("{CLUSTER}{lines}\nrun 5s\nexpect records lost = 0\n");
        let folder = Folder::with("a.hw", &script);
        folder.put("a.md", fenced(&script));
        folder.call(&["docs", "--check", "a.md"], i32::from(status > 0));
        folder.call(&["run", "a.hw"], status).stderr
    };
    assert!(run("", 2).contains("line 5 is about records"));
    assert!(run("producer web rate=5/s from 9s", 2).contains("line 5 is about records"));
    assert!(run("producer web rate=5/s\nat 9s crash broker 1", 2).contains("line 4 comes"));
    assert!(run("producer web rate=5/s\nat 5s crash broker 1", 2).contains("line 4 comes"));
    let down = "producer web rate=5/s\nat 0s crash all brokers";
    assert!(run(down, 2).contains("none were acknowledged"));
    run(&format!("{down}\nexpect records acknowledged = 0"), 0);
    for (expectation, said) in [
        ("lost values of idle = none", "none were sent"),
        ("errors of idle exclude NOT_ENOUGH_REPLICAS", "none were sent"),
        ("records skipped = 0", "no group processed"),
        ("records hanging = 0", "no transactions"),
    ] {
        let lines = format!("producer web rate=5/s\nproducer idle\nexpect {expectation}");
        assert!(run(&lines, 2).contains(said), "{expectation}");
    }
    let open = "producer web acks=1 rate=5/s\nat 1s pause brokers 2..3\nat 4s crash broker 1";
    assert!(run(open, 2).contains("still at risk"));
    run(&format!("{open}\nexpect records at risk > 0"), 0);
    run("producer web rate=5/s\nat 4s pause broker 2 for 9s\nat 9s note \"Later\"", 0);
}

#[cfg(unix)]
#[test]
fn a_file_name_starts_no_line_of_its_own() {
    for name in ["a\n::error::b", "::error::b"] {
        let (script, document) = (format!("{name}.hw"), format!("{name}.md"));
        let folder = Folder::with(&script, "topic   orders\ncrush\n");
        folder.put(&document, fenced("crush\n"));
        let (lossy, missing) = (format!("{name}-lossy.hw"), format!("{name}-missing.hw"));
        let faults = "at 1s pause brokers 2..3 for 2s\nat 2s crash broker 1\nrun 15s\n";
        folder.put(&lossy, format!("{CLUSTER}producer   web acks=1 rate=9/s\n{faults}"));
        for call in [
            &["run", &script, &lossy, &missing][..],
            &["check", &script, &document],
            &["fmt", "--check", &lossy],
            &["fmt", "--write", &lossy],
            &["docs", &document],
            &["drill", &script],
            &["incident", &script],
            &["render", &lossy, "-o", &format!("{name}.bmp")],
        ] {
            let output = folder.command(call).output().expect("it runs");
            let said = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
            assert!(said.contains("::error::b"), "{call:?}: {said}");
            assert!(!said.lines().any(|line| line.trim_start().starts_with("::")), "{said}");
        }
    }
}

#[test]
fn a_spreadsheet_reads_a_sweep_as_text_and_in_chinese() {
    let script = format!("{CLUSTER}producer web rate=5/s\nconsumer c group.id=g\nrun 1s\n");
    let folder = Folder::with("a.hw", script);
    let firsts = |varied| {
        let csv = folder.call(&["sweep", "a.hw", varied, "--format", "csv"], 0).stdout;
        Vec::from_iter(csv.lines().filter_map(|row| Some(row.split_once(',')?.0.to_owned())))
    };
    assert_eq!(firsts("group.id=-A1,b"), ["group.id", "'-A1", "b"]);
    assert_eq!(firsts("acks=-1,1"), ["acks", "-1", "1"]);
    let call = ["sweep", "a.hw", "acks", "--format", "csv", "--lang", "zh-Hans"];
    assert!(folder.call(&call, 0).stdout.starts_with("\u{feff}acks,"));
}

#[test]
fn a_name_in_the_description_of_an_image_stays_text() {
    use pulldown_cmark::{Event, Parser};
    let script = "brokers 1..3\ntopic __orders__ replicas=[1]\nproducer web rate=5/s\n\
        consumer _web_\nat 1s pause consumer _web_\nrun 20s\n";
    let folder = Folder::with("a.md", fenced(script));
    folder.call(&["docs", "--add-pictures", "a.md"], 0);
    let document = folder.text("a.md");
    let image = document.lines().last().expect("it has an image");
    let text = |event| if let Event::Text(text) = event { Some(text.to_string()) } else { None };
    let read: String = Parser::new(image).filter_map(text).collect();
    assert!(read.contains("__orders__") || read.contains("_web_"), "{image}");
}

#[test]
fn the_next_write_removes_the_drafts_of_a_killed_call_and_nothing_else() {
    let folder = Folder::with("a.hw", SCRIPT.replace(' ', "  "));
    let others = [".highwater-config", ".highwater-draft-in-use", "highwater-unsaved-123456"];
    others.into_iter().chain([".highwater-draft-123456"]).for_each(|name| folder.put(name, "1"));
    let in_use = std::fs::File::open(folder.path(others[1])).expect("it is there");
    in_use.lock().expect("nobody else has it");
    folder.call(&["fmt", "--write", "a.hw"], 0);
    assert_eq!(folder.names(), [others[0], others[1], "a.hw", others[2]]);
}
