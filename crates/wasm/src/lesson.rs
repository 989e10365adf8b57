//! Lessons, for those who show them in a page of their own.

use crate::{argument, to_js};
use highwater_lesson::{self as lessons, Fault, Inline, Style, bets};
use highwater_scenario::Lang;
use js_sys::JsString;
use serde::Serialize;
use wasm_bindgen::prelude::*;

/// A lesson that was read and played.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Lesson {
    /// Its first heading.
    title: String,
    /// None if the lesson can't be read.
    steps: Vec<LessonStep>,
    /// What is wrong with it, such as a goal that its solution misses.
    errors: Vec<LessonError>,
}

/// One step of a lesson.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
struct LessonStep {
    /// Its heading.
    title: String,
    /// The instant that its heading names.
    time_us: Option<u64>,
    /// What the reader reads first.
    text: Vec<Block>,
    /// The script to start from. Its last `expect` lines are the goals.
    script: String,
    /// What the reader guesses before the script runs.
    questions: Vec<Question>,
    /// What the reader must reach, as sentences.
    goals: Vec<String>,
    /// In the order in which to give them.
    hints: Vec<Vec<Span>>,
    /// A script that reaches the goals.
    solution: Option<String>,
    /// The explanation, for when the reader has guessed or has reached the goals.
    after: Vec<Block>,
}

/// A question with answers to choose from.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
struct Question {
    /// The question.
    text: String,
    /// The answers.
    choices: Vec<String>,
    /// The index of the right one.
    right: usize,
    /// When the run shows the answer; by default at its end.
    time_us: Option<u64>,
}

/// A paragraph or a list.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
struct Block {
    /// True for a list.
    list: bool,
    /// The items of a list, or a paragraph as the only one.
    items: Vec<Vec<Span>>,
}

/// A stretch of text in one style.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
struct Span {
    /// Plain text, not HTML.
    text: String,
    /// How to show it.
    #[serde(with = "SpanStyle")]
    style: Style,
    /// The address that it leads to.
    link: Option<String>,
}

#[derive(Serialize)]
#[serde(remote = "Style", rename_all = "lowercase")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "SpanStyle"))]
enum SpanStyle {
    Plain,
    Emphasis,
    Strong,
    Code,
}

/// An error in a lesson.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
struct LessonError {
    /// Line of the lesson, from 1.
    line: u32,
    /// What is wrong.
    message: String,
    /// How to fix it.
    help: Option<String>,
}

/// Reads a lesson in Markdown and plays it, as `highwater lesson` does.
#[wasm_bindgen(unchecked_return_type = "Lesson")]
pub fn lesson(text: JsString, lang: Option<JsString>) -> Result<JsValue, JsValue> {
    let lang = argument::lang(lang)?;
    let (lesson, faults) = lessons::play(&argument::text(text)?);
    let error = |Fault { line, problem }| LessonError {
        line,
        message: problem.message(lang),
        help: problem.help(lang),
    };
    let lessons::Lesson { title, steps } = lesson.unwrap_or_default();
    let steps = steps.into_iter().map(|it| step(it, lang)).collect();
    Ok(to_js(&Lesson { title, steps, errors: faults.into_iter().map(error).collect() }))
}

fn step(step: lessons::Step, lang: Lang) -> LessonStep {
    let questions = bets(&step, lang).into_iter().map(|bet| Question {
        text: bet.question,
        choices: bet.choices,
        right: bet.right,
        time_us: bet.time.map(|time| time.0),
    });
    LessonStep {
        time_us: step.time.map(|time| time.0),
        script: step.start(),
        questions: questions.collect(),
        goals: step.goals(None, lang).into_iter().map(|goal| goal.sentence).collect(),
        solution: (!step.solution.is_empty()).then(|| step.solved()),
        title: step.title,
        text: blocks(step.text),
        hints: step.hints.into_iter().map(spans).collect(),
        after: blocks(step.after),
    }
}

fn blocks(all: Vec<lessons::Block>) -> Vec<Block> {
    let block = |block| match block {
        lessons::Block::Paragraph(line) => Block { list: false, items: vec![spans(line)] },
        lessons::Block::List(lines) => {
            Block { list: true, items: lines.into_iter().map(spans).collect() }
        }
    };
    all.into_iter().map(block).collect()
}

fn spans(line: Vec<Inline>) -> Vec<Span> {
    line.into_iter().map(|Inline { text, style, link }| Span { text, style, link }).collect()
}
