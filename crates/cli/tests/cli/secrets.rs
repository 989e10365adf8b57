//! No command prints a password of a script, or a link with one. `Zq7` marks a secret.

use crate::folder::{Folder, fenced};
use highwater_scenario::link;

const VALID: &str = "# password: Zq7\ntopic orders replicas=[1,2,3]\n\
    producer web ssl.key.password=Zq7 acks=1 rate=10/s acks.x=1\n\
    at 1s pause brokers 2..3 for 2s # password=Zq7\nat 2s crash broker 1\nrun 15s\n\
    expect records lost = 0 # password=Zq7\n";

#[test]
fn no_error_shows_a_password() {
    let text = format!("{VALID}sasl.jaas.config=a password=\"Zq7\";\npassword: |\n  Zq7\n");
    let folder = Folder::with("a.hw", &text);
    folder.put("a.md", format!("# Lesson\n\n{}", fenced(&text)));
    let calls = ["run", "check", "link", "fmt", "advise", "why", "search", "drill", "import"];
    let calls = calls.map(|command| format!("{command} a.hw"));
    let others = ["run a.hw --json", "run a.hw --format junit", "docs a.md", "lesson a.md"];
    for call in calls.iter().map(String::as_str).chain(others) {
        let output = folder.command(&Vec::from_iter(call.split(' '))).output().expect("it runs");
        let said = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
        assert!(!output.status.success() && said.contains("a."), "{call}: {said}");
        assert!(!said.contains("Zq7"), "{call}: {said}");
    }
}

#[test]
fn an_excerpt_marks_the_word_after_a_mask() {
    let text = "topic a\nproducer web ssl.key.password=Zq7Zq7Zq7 acks=2\npassword: |\n  Zq7\n";
    let said = Folder::with("a.hw", text).call(&["check", "a.hw"], 1).stdout;
    let (excerpts, _) = said.split_once("  help: `***` hides").expect("the mask is explained");
    expect_test::expect![[r#"
        a.hw: not simulated, so a real cluster's result may differ: `ssl.key.password`

        a.hw:2:46: error[E0403]: `acks` must be `all`, `1` or `0`, not `2`
        2 | producer web ssl.key.password=*** acks=2
          |                                        ^

        a.hw:3:1: error[E0201]: no statement begins with `password:`
        3 | password: |
          | ^^^^^^^^^

        a.hw:4:3: error[E0201]: no statement begins with `***`
        4 |   ***
          |   ^^^
    "#]]
    .assert_eq(&String::from_iter(
        excerpts.split_inclusive('\n').filter(|it| !it.contains("help:")),
    ));
}

#[test]
fn a_script_with_a_password_runs_and_its_links_lack_it() {
    let escaped = "# a.PlainLoginModule required password=\\u0022Zq7\\u0022;\n";
    let text = VALID.replace(" acks.x=1", "") + escaped;
    let folder = Folder::with("a.hw", &text);
    folder.put("b.hw", text.replace("Zq7", "Zq7b"));
    for codec in ["d1", "p"] {
        let made = folder.call(&["link", "a.hw", "--codec", codec], 0);
        let linked = link::decode(&made.stdout).expect("it is a link").text;
        assert!(linked.contains("password=*** acks=1") && !linked.contains("Zq7"), "{linked}");
        assert!(made.stderr.contains("a.hw:1: a password"), "{}", made.stderr);
    }
    for (call, status) in [
        ("run a.hw --json", 1),
        ("run a.hw --format junit", 1),
        ("advise a.hw --json", 0),
        ("advise a.hw --scripts", 0),
        ("why a.hw --all", 0),
        ("diff a.hw b.hw", 0),
        ("search a.hw --schedules 2", 1),
        ("render a.hw --view slide -o -", 0),
        ("render a.hw --view card --title password=Zq7 -o -", 0),
    ] {
        let made = folder.call(&Vec::from_iter(call.split(' ')), status);
        assert!(!(made.stdout + &made.stderr).contains("Zq7"), "{call}");
    }
    folder.call(&["fmt", "--write", "a.hw"], 0);
    assert_eq!(folder.text("a.hw").matches("Zq7").count(), text.matches("Zq7").count());
}

#[test]
fn a_value_that_looks_like_a_login_hides_no_loss() {
    for id in ["web:1@eu", "\"web:1@eu\"", "https://web:1@eu"] {
        let text = format!(
            "# Basic 3-broker cluster\nbrokers 1..3\ntopic orders replicas=[1,2,3]\n\
             producer web rate=100/s client.id={id} acks=1\nat 5s pause brokers 2..3 for 2s\n\
             at 6s crash broker 1\nrun 30s\nexpect records lost = 0\n"
        );
        let folder = Folder::with("a.hw", &text);
        let said = folder.call(&["run", "a.hw"], 1).stdout;
        assert!(said.contains("99 acknowledged records were lost."), "{id}: {said}");
        let link = folder.call(&["link", "a.hw", "--codec", "p"], 0).stdout;
        let linked = link::decode(&link).expect("it is a link").text;
        assert_eq!(linked, text.replace("//web:1", "//web:***"));
    }
}
