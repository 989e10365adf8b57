//! The article in `docs/learn`: its text agrees with its figures, and explains each word first.

use crate::tool::{highwater, root};
use highwater_chart::Charts;
use highwater_chart::{Figure, FigureOptions, Parts, Theme, svg};
use highwater_explain::Analysis;
use highwater_explain::Diagnosed;
use highwater_protocol::Time;
use highwater_scenario::edit::figure::{choose, press};
use highwater_scenario::literal::Duration;
use highwater_scenario::{Lang, compile, presets};
use highwater_sim::Run;
use std::collections::BTreeSet;
use std::fs;
use std::rc::Rc;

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
        let Some(choice) = self.attribute("slider") else {
            return vec![(String::new(), pressed)];
        };
        let chosen = choose(&pressed, choice, Lang::En).expect("the values fit");
        chosen.values.into_iter().zip(chosen.scripts).collect()
    }

    fn figure(&self, script: &str) -> (Figure, Rc<Run>) {
        let analysis = Analysis::of_script(script).expect("it has no errors");
        let run = Rc::clone(&analysis.run);
        let parts = Parts::parse(self.attribute("parts").expect("it has parts"), Lang::En);
        let options = FigureOptions {
            partition: None,
            is_whole: self.attribute("show").map(|shown| shown.contains("cluster")),
            parts: parts.expect("they are known"),
            language: Lang::En,
        };
        (
            Figure::new(Charts::diagnosed(&Diagnosed::new(&analysis)), options)
                .expect("it has a partition"),
            run,
        )
    }

    /// The small chart, with its description for screen readers.
    fn chart(&self, script: &str) -> String {
        let (figure, _) = self.figure(script);
        plain(&svg::render(&figure.timeline(718, None, "hw"), Theme::Light))
    }

    /// The cluster where the figure comes to rest.
    fn at_rest(&self, script: &str) -> String {
        let (figure, run) = self.figure(script);
        let time = if self.attribute("button").is_some() { run.now() } else { self.start() };
        figure.cluster(time, (718, figure.natural_height(718)))
    }
}

/// A text on one line, without its tags and its bold type.
fn plain(text: &str) -> String {
    let mut parts = text.split('<');
    let first = parts.next().into_iter();
    let others = parts.map(|part| part.split_once('>').map_or(part, |(_, after)| after));
    first.chain(others).collect::<String>().replace("**", "").replace('\n', " ")
}

/// Without the sandbox, whose tasks `crates/lesson/tests/sandbox` plays.
fn sections(file: &str) -> Vec<Section> {
    let mut all = sections_with_sandbox(file);
    assert_eq!(all.pop().map(|last| last.name).as_deref(), Some("sandbox"));
    all
}

fn sections_with_sandbox(file: &str) -> Vec<Section> {
    let text = fs::read_to_string(root().join("docs/learn").join(file)).expect("it is text");
    let section = |text: &str| {
        let (before, rest) = text.split_once("```hw ")?;
        let (name, rest) = rest.split_once(".hw\n")?;
        let (script, rest) = rest.split_once("```\n\n")?;
        let (element, after) = rest.split_once('\n')?;
        let prose = plain(&format!("{before}{after}"));
        Some(Section { name: name.into(), script: script.into(), element: element.into(), prose })
    };
    let (_title, text) = text.split_once('\n').expect("it has lines");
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
        let mut expecting = script.clone();
        for line in expectations.split("; ") {
            let section = &all[0][index];
            match line.split_once(' ') {
                Some(("shows", words)) => {
                    assert!(plain(&section.at_rest(script)).contains(words), "{line}")
                }
                Some(("compares", words)) => {
                    assert!(section.chart(script).contains(words), "{line}")
                }
                _ => expecting += &format!("expect {line}\n"),
            }
        }
        let done = highwater("run -", &expecting);
        assert_eq!(done.status, 0, "{figure}\n{}{}", done.stderr, done.stdout);
        checked.push(name);
    }
    for section in &all[0] {
        assert!(checked.contains(&section.name.as_str()), "no claim about {}", section.name);
    }
}

#[test]
fn each_value_of_a_choice_gives_another_picture_at_once() {
    for section in sections("README.md") {
        let mut scripts = section.scripts();
        // Neighbours in a range of time can look alike. Its ends must not.
        if section.attribute("slider").is_some_and(|choice| choice.contains("s..")) {
            scripts.drain(1..scripts.len() - 1);
        }
        let compares = section.attribute("parts").is_some_and(|parts| parts.contains("majority"));
        let point = if compares { Section::chart } else { Section::at_rest };
        let pictures = BTreeSet::from_iter(scripts.iter().map(|it| point(&section, &it.1)));
        assert_eq!(pictures.len(), scripts.len(), "{}", section.name);
    }
}

#[test]
fn each_figure_plays_from_before_an_event_to_its_point() {
    for section in sections("README.md") {
        let from = section.attribute("from").and_then(Duration::parse).expect("it plays").micros;
        let speed = section.attribute("speed").map_or(1.0, |it| it.parse().expect("a number"));
        let seconds = (section.start().0 - from) as f64 / 1e6 / speed;
        assert!((1.0..11.0).contains(&seconds), "{} plays for {seconds} s", section.name);
        let actions = compile(&section.script).plan.expect("it has no errors").schedule.actions;
        let is_soon = |time: Time| (from..=from + 1_500_000).contains(&time.0);
        assert!(actions.iter().any(|it| is_soon(it.at)), "{}", section.name);
    }
}

#[test]
fn the_article_has_the_same_figures_in_each_language() {
    let figures = |sections: &Vec<Section>| -> Vec<String> {
        let unlabelled =
            |it: &Section| it.element.replace(it.attribute("label").unwrap_or("\n"), "");
        let code =
            |it: &Section| String::from_iter(it.script.lines().filter(|it| !it.starts_with('#')));
        sections.iter().map(|it| format!("{}{}", code(it), unlabelled(it))).collect()
    };
    let all = ["README.md", "README.zh-CN.md", "README.zh-TW.md"].map(sections_with_sandbox);
    assert_eq!(all[0].len(), 18);
    assert!(all.iter().all(|sections| figures(sections) == figures(&all[0])));
    for section in &all[0] {
        let controls =
            ["button", "slider", "sandbox"].iter().filter_map(|name| section.attribute(name));
        assert_eq!(controls.count(), 1, "{}", section.name);
    }
}

/// Each word, and the figure whose text explains it. No figure's text explains the last ones.
const WORDS: [(&str, &str); 22] = [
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
    ("controller", "heartbeat"),
    ("heartbeat", "heartbeat"),
    ("session", "heartbeat"),
    ("elect", "election"),
    ("truncat", "truncation"),
    ("lost", "puzzle"),
    ("unclean", "unclean"),
    ("partition", "partition"),
    ("group", ""),
    ("epoch", "truncation"),
    ("fenced", "heartbeat"),
    ("coordinator", ""),
];

/// The puzzle shows these before their turn.
const CLUES: [&str; 2] = ["acks", "acknowledge"];

/// The texts of a figure's chart, and of its cluster at each quarter of a second. Those for screen
/// readers count too.
fn shown(section: &Section, script: &str) -> String {
    let (figure, run) = section.figure(script);
    let mut texts = section.chart(script);
    for time in (0..=run.now().0).step_by(250_000) {
        let svg = figure.cluster(Time(time), (718, 400));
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
            let is_clue = index == 0 && CLUES.contains(&word);
            if !is_clue && all[..=index].iter().all(|earlier| earlier.name != figure) {
                assert!(!prose.contains(word), "the text of {} has `{word}`", section.name);
                assert!(!pictures.contains(word), "the figure {} has `{word}`", section.name);
            }
        }
    }
}

/// `UPDATE_EXPECT=1` draws them anew.
#[test]
fn each_term_leads_to_a_section_of_the_article() {
    for (file, (lang, _)) in
        ["README.md", "README.zh-CN.md", "README.zh-TW.md"].iter().zip(Lang::ALL)
    {
        let text = fs::read_to_string(root().join("docs/learn").join(file)).expect("it is text");
        let anchors = crate::documents::anchors(&text);
        for anchor in highwater_chart::Term::ALL.iter().filter_map(|term| term.meaning(lang).1) {
            assert!(anchors.iter().any(|it| it == anchor), "{file} has no #{anchor}");
        }
    }
}

#[test]
fn the_pictures_of_the_article_are_as_drawn() {
    let check = if std::env::var_os("UPDATE_EXPECT").is_some() { "" } else { "--check" };
    let done = highwater(&format!("docs docs/learn --width 324 {check}"), "");
    assert_eq!(done.status, 0, "{}", done.stdout);
    assert!(done.stdout.contains("Scripts checked: 54. Problems: 0."), "{}", done.stdout);
}

#[test]
fn each_claim_without_a_figure_holds_in_a_run_or_in_the_defaults() {
    let read = |path| fs::read_to_string(root().join(path)).expect("it is text");
    let (article, settings) =
        (plain(&read("docs/learn/README.md")), read("crates/scenario/settings.txt"));
    for claim in include_str!("article-facts.txt").split("\n\n").skip(1) {
        let (words, proofs) = claim.split_once('\n').expect("a claim has a proof");
        assert!(article.contains(words), "the article doesn't say: {words}");
        for proof in proofs.lines() {
            match proof.split_once(' ').expect("a proof has a kind") {
                ("default", setting) => {
                    let (key, value) = setting.split_once('=').expect("it has a value");
                    let row = settings.lines().find(|row| row.split(' ').next() == Some(key));
                    assert_eq!(
                        row.and_then(|it| it.split_whitespace().nth(3)),
                        Some(value),
                        "{key}"
                    );
                }
                ("example", rest) => {
                    let (id, line) = rest.split_once(": ").expect("it has a line");
                    let script = presets::find(id).expect("there is such an example").script();
                    assert!(script.contains(&format!("expect {line}\n")), "{proof}");
                    assert_passes(script, "");
                }
                ("run", rest) => {
                    let (lines, output) = rest.split_once(" => ").unwrap_or((rest, ""));
                    let topic = "topic a replicas=[1,2,3] min.insync.replicas=2; ";
                    let topic = if lines.contains("topic ") { "" } else { topic };
                    assert_passes(
                        &format!("brokers 1..3; {topic}{lines}").replace("; ", "\n"),
                        output,
                    );
                }
                (kind, _) => panic!("there is no proof by {kind}"),
            }
        }
    }
}

fn assert_passes(script: &str, output: &str) {
    let done = highwater("run -", script);
    assert!(
        done.status == 0 && done.stdout.contains(output),
        "{script}\n{}{}",
        done.stderr,
        done.stdout
    );
}
