//! The article in `docs/learn`: its text agrees with its figures, and explains each word first.

use crate::tool::{highwater, root};
use highwater_chart::{Flow, Motion, Parts, first_partition};
use highwater_protocol::Time;
use highwater_scenario::edit::figure::{choose, press};
use highwater_scenario::literal::Duration;
use highwater_scenario::{Lang, compile};
use highwater_sim::{Recording, Run};
use std::fs;

/// A figure, with the text from its heading to the next.
struct Section {
    name: String,
    script: String,
    element: String,
    /// On one line, without the figure.
    prose: String,
}

impl Section {
    fn attribute(&self, name: &str) -> Option<&str> {
        self.element.split_once(&format!(" {name}=\""))?.1.split('"').next()
    }

    fn start(&self) -> Time {
        Time(self.attribute("at").and_then(Duration::parse).expect("it has an instant").micros)
    }

    /// The script after a press of the button, for each value that the reader can see.
    fn scripts(&self) -> Vec<(String, String)> {
        let end = compile(&self.script).plan.expect("it has no errors").schedule.end;
        let pressed = self.attribute("button").map_or(Ok(self.script.clone()), |actions| {
            press(&self.script, actions, (self.start(), end), Lang::En)
        });
        let pressed = pressed.expect("the button fits");
        let Some(choice) = self.attribute("slider").or(self.attribute("side-by-side")) else {
            return vec![(String::new(), pressed)];
        };
        let chosen = choose(&pressed, choice, Lang::En).expect("the values fit");
        chosen.values.into_iter().zip(chosen.scripts).collect()
    }
}

fn sections(file: &str) -> Vec<Section> {
    let text = fs::read_to_string(root().join("docs/learn").join(file)).expect("it is text");
    let section = |text: &str| {
        let (before, rest) = text.split_once("```hw ")?;
        let (name, rest) = rest.split_once(".hw\n")?;
        let (script, rest) = rest.split_once("```\n\n")?;
        let (element, after) = rest.split_once('\n')?;
        let prose = format!("{before}{after}").replace('\n', " ");
        Some(Section { name: name.into(), script: script.into(), element: element.into(), prose })
    };
    text.split("\n## ").filter_map(section).collect()
}

fn languages() -> [Vec<Section>; 3] {
    ["README.md", "README.zh-CN.md", "README.zh-TW.md"].map(sections)
}

#[test]
fn each_claim_of_the_article_holds_in_its_run() {
    let (all, mut checked) = (languages(), Vec::new());
    for claim in include_str!("article.txt").split("\n\n").skip(1) {
        let (first, words) = claim.split_once('\n').expect("a claim has four lines");
        let (figure, expectations) = first.split_once(": ").expect("it names a figure");
        let (name, value) = figure.split_once(' ').unwrap_or((figure, ""));
        let index = all[0].iter().position(|it| it.name == name).expect("there is such a figure");
        assert_eq!(words.lines().count(), all.len(), "{figure}");
        for (sections, words) in all.iter().zip(words.lines()) {
            assert!(sections[index].prose.contains(words), "the article doesn't say: {words}");
        }
        let scripts = all[0][index].scripts();
        let (_, script) = scripts.iter().find(|it| it.0 == value).expect("it has this value");
        let expecting = format!("{script}expect {}\n", expectations.replace("; ", "\nexpect "));
        let done = highwater("run -", &expecting);
        assert_eq!(done.status, 0, "{figure}\n{}{}", done.stderr, done.stdout);
        checked.push(name);
    }
    for section in &all[0] {
        assert!(checked.contains(&section.name.as_str()), "no claim about {}", section.name);
    }
}

#[test]
fn the_article_has_the_same_figures_in_each_language() {
    let figures = |sections: &Vec<Section>| -> Vec<String> {
        let unlabelled =
            |it: &Section| it.element.replace(it.attribute("label").unwrap_or("\n"), "");
        sections.iter().map(|it| format!("{}{}", it.script, unlabelled(it))).collect()
    };
    let all = languages();
    assert_eq!(all[0].len(), 13);
    assert!(all.iter().all(|sections| figures(sections) == figures(&all[0])));
    for section in &all[0] {
        let controls = ["button", "slider"].iter().filter_map(|name| section.attribute(name));
        assert_eq!(controls.count(), 1, "{}", section.name);
    }
}

/// Each word, and the figure whose text explains it. The article never explains the last ones.
const WORDS: [(&str, &str); 21] = [
    ("replica", "replica"),
    ("leader", "leader"),
    ("follower", "leader"),
    ("fetch", "fetch"),
    ("acks", "acks"),
    ("acknowledge", "acks"),
    ("committed", "high-watermark"),
    ("high watermark", "high-watermark"),
    ("ISR", "isr"),
    ("in sync", "isr"),
    ("controller", "election"),
    ("heartbeat", "election"),
    ("session", "election"),
    ("elect", "election"),
    ("lost", "lost"),
    ("unclean", "unclean"),
    ("partition", "partition"),
    ("group", "offset"),
    ("epoch", ""),
    ("fenced", ""),
    ("coordinator", ""),
];

/// The texts of a figure at each quarter of a second, also those for screen readers.
fn shown(section: &Section, script: &str) -> String {
    let schedule = compile(script).plan.expect("it has no errors").schedule;
    let mut run = Run::recording(schedule, Recording::History);
    run.finish();
    let parts = Parts::parse(section.attribute("parts").expect("it has parts"), Lang::En);
    let view = (first_partition(run.history()), section.attribute("show").is_some());
    let flow = Flow::showing(&run, &run.ledger(), view, Lang::En).expect("it has a partition");
    let flow = flow.with_parts(parts.expect("they are known"));
    let mut texts = String::new();
    for time in (section.start().0..=run.now().0).step_by(250_000) {
        let svg = flow.picture(&run, Time(time), (720, 400), &Motion::Paused, false);
        texts.extend(svg.split("aria-label=\"").nth(1).and_then(|it| it.split('"').next()));
        texts.extend(
            svg.split('>').filter_map(|it| it.strip_suffix("</text")).flat_map(|it| [it, " "]),
        );
    }
    texts
}

#[test]
fn the_article_shows_no_word_before_it_explains_it() {
    let all = sections("README.md");
    for (index, section) in all.iter().enumerate() {
        let pictures: String = section.scripts().iter().map(|it| shown(section, &it.1)).collect();
        assert!(pictures.contains("broker 1"), "{pictures}");
        let words = section.prose.split([' ', '(']).filter(|it| !it.contains('/'));
        let prose = words.collect::<Vec<_>>().join(" ");
        for (word, figure) in WORDS {
            if all[..=index].iter().all(|earlier| earlier.name != figure) {
                assert!(!prose.contains(word), "the text of {} has `{word}`", section.name);
                assert!(!pictures.contains(word), "the figure {} has `{word}`", section.name);
            }
        }
    }
}

/// `UPDATE_EXPECT=1` draws them anew.
#[test]
fn the_pictures_of_the_article_are_as_drawn() {
    let check = if std::env::var_os("UPDATE_EXPECT").is_some() { "" } else { "--check" };
    let done = highwater(&format!("docs docs/learn --width 360 {check}"), "");
    assert_eq!(done.status, 0, "{}", done.stdout);
    assert!(done.stdout.contains("Scripts checked: 39. Problems: 0."), "{}", done.stdout);
}

/// These statements have no figure.
#[test]
fn the_defaults_and_the_last_table_hold_in_runs() {
    let article = fs::read_to_string(root().join("docs/learn/README.md")).expect("it is text");
    let check = |words: &str, lines: &str, expected: &str| {
        assert!(article.contains(words), "the article doesn't say: {words}");
        let script =
            format!("brokers 1..3\ntopic a replicas=[1,2,3] min.insync.replicas=2\n{lines}");
        let done = highwater("run -", &script);
        assert!(done.status == 0 && done.stdout.contains(expected), "{}", done.stdout);
    };
    for (words, client, acks) in [
        ("is the default\nin Java's producer", "java", "acks=all"),
        ("Sarama has 1", "sarama", "acks=1"),
        ("kafka-go has 0", "kafka-go", "acks=0"),
    ] {
        check(words, &format!("producer web client={client} rate=1/s\nrun 3s"), acks);
    }
    let fails = |how| format!("producer web acks=all rate=10/s\nat 5s {how} broker 1\nrun 60s");
    check("about 9 s after a broker's crash", &fails("crash"), "Writes stopped for 9.");
    check("30 s if the leader's machine loses power", &fails("power-loss"), "stopped for 30 s");
    for (reset, skipped) in [("earliest", "= 0"), ("latest", "> 0")] {
        let lines = format!(
            "producer web rate=10/s\nconsumer c group.id=app commit=after process.time=2s \
             auto.offset.reset={reset}\nat 4s crash consumer c for 1s\nrun 70s\n\
             expect records skipped {skipped}"
        );
        check("`auto.offset.reset=earliest` for the consumer", &lines, "");
    }
}
