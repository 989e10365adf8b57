//! `highwater lesson`: plays lessons, and says what is wrong with them.

use crate::check::count;
use crate::excerpt::{self, Entry};
use crate::paint::Paint;
use crate::source::{self, Source};
use crate::{Answer, for_each};
use highwater_lesson::{Fault, Lesson, Problem, bets, play};
use highwater_scenario::Lang;
use highwater_scenario::span::Position;
use std::io::{self, Write};

/// Plays each lesson and shows its steps, or what is wrong with it. No if something is.
pub(crate) fn run(files: &[String], lang: Lang, out: &mut impl Write) -> Answer {
    let paint = Paint::of_stdout();
    let (mut lessons, mut errors) = (0, 0);
    let answer = for_each(files, lang, |file| {
        let source = source::read_as_written(file, lang)?;
        lessons += 1;
        match play(&source.text) {
            (Some(lesson), faults) if faults.is_empty() => show(&lesson, lang, paint, out)?,
            (_, faults) => {
                errors += faults.len();
                let one = |fault: &Fault| render(fault, &source, paint);
                writeln!(out, "{}", excerpt::render_first(&faults, &source, one))?;
            }
        }
        Ok(errors == 0)
    });
    if lessons > 0 {
        writeln!(out, "{} checked: {}", count(lessons, "lesson"), count(errors, "error"))?;
    }
    answer
}

fn render(fault: &Fault, source: &Source, paint: Paint) -> String {
    if let Problem::Script(diagnostic) = &fault.problem {
        return excerpt::render(diagnostic, source, paint);
    }
    let line = source.text.lines().nth(fault.line as usize - 1).unwrap_or_default();
    let width = line.trim_end().chars().count() as u32;
    let entry = Entry {
        start: Position { line: fault.line, column: 1 },
        end: Position { line: fault.line, column: width + 1 },
        label: paint.red("error"),
        message: fault.problem.message(source.lang),
        help: fault.problem.help(source.lang),
    };
    entry.render(source, paint)
}

/// The steps, with the answers.
fn show(lesson: &Lesson, lang: Lang, paint: Paint, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "{}", paint.bold(&lesson.title))?;
    for (number, step) in (1..).zip(&lesson.steps) {
        writeln!(out, "  {number}. {}", step.title)?;
        for bet in bets(step, lang) {
            let mut choices = bet.choices;
            choices[bet.right] = paint.bold(&format!("{} (right)", choices[bet.right]));
            writeln!(out, "     Question: {} {}", bet.question, choices.join(", "))?;
        }
        for goal in step.goals(None, lang) {
            let code = if goal.code.is_empty() { goal.code } else { format!(" ({})", goal.code) };
            writeln!(out, "     Goal: {}{code}", goal.sentence)?;
        }
        if !step.hints.is_empty() {
            writeln!(out, "     {}", count(step.hints.len(), "hint"))?;
        }
    }
    writeln!(out)
}
