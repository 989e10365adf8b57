//! The lessons and stories in `docs`: in every language, their goals can be reached, and their
//! questions have the answers that the runs give.

mod sandbox;

use highwater_explain::Analysis;
use highwater_lesson::{Lesson, Markdown, Problem, Step, check};
use highwater_scenario::Lang;
use std::fs;
use std::path::{Path, PathBuf};

/// The endings of the files in each language. The page shows lessons in all three; the site makes
/// the traditional Chinese stories from the simplified ones.
const LANGUAGES: [&str; 3] = [".md", ".zh-CN.md", ".zh-TW.md"];

/// Each lesson of a folder, in the first `count` languages.
fn documents(folder: &str, count: usize) -> Vec<Vec<PathBuf>> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs").join(folder);
    let files = fs::read_dir(&folder).expect("the folder is there");
    let names = files.map(|file| file.expect("it can be read").file_name());
    let names = names.map(|name| name.into_string().expect("names are text"));
    let is_english = |name: &String| !name.contains(".zh-") && name != "README.md";
    let mut english: Vec<String> = names.filter(is_english).collect();
    english.sort();
    let versions = |name: String| {
        let path = |ending: &str| folder.join(name.replace(".md", ending));
        LANGUAGES[..count].iter().map(|ending| path(ending)).collect()
    };
    english.into_iter().map(versions).collect()
}

fn played(text: &str, name: &Path) -> Lesson {
    let lesson = Markdown::parse(text)
        .lesson()
        .unwrap_or_else(|faults| panic!("{}: {faults:#?}", name.display()));
    let faults = check(&lesson);
    assert!(faults.is_empty(), "{}: {faults:#?}", name.display());
    lesson
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// What a translation must not change: all but the questions' words.
fn facts(lesson: &Lesson) -> Vec<([String; 3], Vec<String>, usize)> {
    let without_questions = |text: &str| -> String {
        let line = |line: &str| match line.strip_prefix("ask ") {
            Some(ask) => ask.rsplit('"').next().unwrap_or_default().to_owned() + "\n",
            None => line.to_owned() + "\n",
        };
        text.lines().map(line).collect()
    };
    let scripts = |step: &Step| {
        [&step.script, &step.goal, &step.solution].map(|code| without_questions(&code.text))
    };
    lesson
        .steps
        .iter()
        .map(|step| (scripts(step), step.answers.clone(), step.hints.len()))
        .collect()
}

#[test]
fn lessons_can_be_played_in_every_language() {
    let lessons = documents("lessons", 3);
    assert_eq!(lessons.len(), 18);
    for versions in lessons {
        let read = versions.iter().map(|path| (played(&read(path), path), path));
        let read: Vec<_> = read.collect();
        let (english, path) = &read[0];
        let has_goal = english.steps.iter().any(|step| !step.goal.is_empty());
        assert!(has_goal, "{}", path.display());
        for (lesson, path) in &read[1..] {
            assert_eq!(facts(lesson), facts(english), "{}", path.display());
        }
    }
}

/// A story shows five instants of a run.
#[test]
fn stories_are_told_on_the_examples() {
    let stories = documents("stories", 2);
    assert_eq!(stories.len(), 10);
    for path in stories.into_iter().flatten() {
        let times = played(&read(&path), &path).steps.into_iter().skip(1).map(|step| step.time);
        let times: Vec<_> = times.collect();
        assert_eq!(times.len(), 5, "{}", path.display());
        assert!(times.is_sorted() && times[0].is_some(), "{}: {times:?}", path.display());
    }
}

fn lesson(number: usize) -> Lesson {
    let path = &documents("lessons", 1)[number - 1][0];
    Markdown::parse(&read(path)).lesson().expect("it is a lesson")
}

/// The goals that a script misses.
fn missed(step: &Step, script: &str) -> Vec<String> {
    let analysis = Analysis::of_script(script).unwrap_or_else(|| panic!("errors in:\n{script}"));
    let goals = step.goals(Some((script, &analysis.run)), Lang::En).into_iter();
    goals.filter(|goal| !goal.is_met).map(|goal| goal.sentence).collect()
}

#[test]
fn only_the_goals_of_the_step_count() {
    let step = &lesson(4).steps[1];
    assert_eq!(missed(step, &step.solution.text), [""; 0]);
    assert_eq!(missed(step, &format!("{}expect records lost = 9", step.solution.text)), [""; 0]);
    let renamed = step.solution.text.replace("orders", "other");
    assert_eq!(missed(step, &renamed)[..2], missed(step, "broker 1\nrun 30s")[..2]);
    let run = &Analysis::of_script(&renamed).unwrap().run;
    assert!(step.goals(Some((&renamed, run)), Lang::En)[0].found.contains("orders"));
}

/// Each line of the file changes the script that a step starts from.
#[test]
fn every_goal_refuses_cheap_answers() {
    let answers = read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cheap-answers.txt"));
    let (mut tried, mut accepted) = (Vec::new(), Vec::new());
    for line in answers.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (place, edits) = line.split_once(": ").unwrap();
        let (number, step) = place.split_once('.').unwrap();
        let step = &lesson(number.parse().unwrap()).steps[step.parse::<usize>().unwrap() - 1];
        let mut script = step.script.without_questions();
        for edit in edits.split(" | ") {
            let (old, new) = edit.split_once(" =>").unwrap();
            assert!(script.contains(old), "{line}");
            script = script.replacen(old, &new.trim().replace("; ", "\n"), 1);
        }
        accepted.extend(missed(step, &script).is_empty().then_some(line));
        tried.push(place.to_owned());
    }
    assert_eq!(accepted, [""; 0]);
    for number in 1..=documents("lessons", 1).len() {
        for (step, index) in lesson(number).steps.iter().zip(1..) {
            let place = format!("{number}.{index}");
            assert!(step.goal.is_empty() || tried.contains(&place), "no cheap answer for {place}");
        }
    }
}

#[test]
fn a_keep_line_must_fit_the_script_and_the_solution() {
    let problems = |keep: &str| {
        let text = read(&documents("lessons", 1)[2][0]);
        let text = text.replacen("```hw goal\n", &format!("```hw goal\n{keep}\n"), 1);
        Vec::from_iter(highwater_lesson::play(&text).1.into_iter().map(|fault| fault.problem))
    };
    assert_eq!(problems("keep topic"), []);
    assert_eq!(problems("keep unclean.leader.election.enable"), []);
    assert_eq!(problems("keep acks"), [Problem::NotKept]);
    assert_eq!(problems("keep producer web"), [Problem::NotKept]);
    assert_eq!(problems("keep settings"), [Problem::NotKept]);
    assert_eq!(problems("keep akcs"), [Problem::NothingToKeep("akcs".to_owned())]);
}

#[test]
fn a_goal_says_that_copies_in_the_output_count_once() {
    let goals = lesson(17).steps[1].goals(None, Lang::En);
    assert_eq!(goals[0].sentence, "Exactly 200 different records in the output");
}
