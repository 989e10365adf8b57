//! The lessons and stories in `docs`: in every language, their goals can be reached, and their
//! questions have the answers that the runs give.

mod sandbox;

use highwater_lesson::{Lesson, Markdown, check};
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
    let scripts = |step: &highwater_lesson::Step| {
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
    assert_eq!(lessons.len(), 17);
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

/// Readers reach a goal by other means than leaving out the failures.
#[test]
fn failures_stay_where_there_are_some() {
    let step = |number: usize| {
        let path = &documents("lessons", 1)[number][0];
        Markdown::parse(&read(path)).lesson().expect("it is a lesson").steps.swap_remove(1)
    };
    assert_eq!(step(0).keeps_failures("run 9s"), None);
    let with_crash = step(1);
    assert_eq!(with_crash.keeps_failures(&with_crash.start()), Some(true));
    assert_eq!(with_crash.keeps_failures("run 9s"), Some(false));
}

#[test]
fn a_goal_says_that_copies_in_the_output_count_once() {
    let lesson =
        Markdown::parse(&read(&documents("lessons", 1)[16][0])).lesson().expect("it is a lesson");
    let goals = lesson.steps[1].goals(highwater_scenario::Lang::En);
    assert_eq!(goals[0].sentence, "Exactly 200 different records in the output");
}
