//! Plays a lesson: its goals can be reached, and its questions have the answers that the runs give.

use crate::choices::{choices, listed};
use crate::kept::{self, Kept};
use crate::{Code, Fault, Lesson, Markdown, Problem, Step};
use highwater_protocol::sorted::SortedMap;
use highwater_report::expect;
use highwater_scenario::ast::Comparison;
use highwater_scenario::{Diagnostic, Expectation, Lang, Plan, Question, Severity, compile};
use highwater_sim::Run;

/// Reads a lesson and plays it. Returns the lesson if it can be read, and everything that is wrong.
pub fn play(text: &str) -> (Option<Lesson>, Vec<Fault>) {
    Markdown::parse(text).play()
}

/// Everything that is wrong with a lesson's scripts.
pub fn check(lesson: &Lesson) -> Vec<Fault> {
    let mut all = Vec::new();
    let mut seen: SortedMap<u32, Vec<Problem>> = SortedMap::new();
    for fault in lesson.steps.iter().flat_map(|step| check_step(step).unwrap_or_else(|it| it)) {
        // A script can be that of several steps.
        let on_line = seen.entry(fault.line).or_default();
        if !on_line.contains(&fault.problem) {
            on_line.push(fault.problem.clone());
            all.push(fault);
        }
    }
    all
}

/// `Err` if a script doesn't run, so that the rest can't be checked.
fn check_step(step: &Step) -> Result<Vec<Fault>, Vec<Fault>> {
    let mut faults = Vec::new();
    if !step.continues {
        let (plan, run) = run_of(&step.script)?;
        faults = wrong_answers(step, &plan, &run);
    }
    if step.goal.is_empty() {
        return Ok(faults);
    }
    let (_, start) = run_of(&step.script)?;
    let (_, solution) = run_of(&step.solution)?;
    let at_start = expect::check(&goals(&step.script, &step.goal)?, &start);
    if at_start.iter().all(|verdict| verdict.held) {
        let line = step.goal.lines_before + 1;
        faults.push(Fault { line, problem: Problem::GoalMetAtStart });
    }
    let verdicts = expect::check(&goals(&step.solution, &step.goal)?, &solution).into_iter();
    faults.extend(
        verdicts.filter(|verdict| !verdict.held).map(|verdict| Fault {
            line: verdict.line,
            problem: Problem::GoalMissed(verdict.found),
        }),
    );
    faults.extend(wrong_keeps(step));
    Ok(faults)
}

fn wrong_keeps(step: &Step) -> impl Iterator<Item = Fault> {
    let lines = (step.goal.lines_before + 1..).zip(step.goal.text.lines());
    lines.filter_map(|(line, text)| {
        let kept = kept::named(text)?;
        let at_start = kept.of(&step.script.text);
        let problem = match kept {
            Kept::Lines(start) if at_start.is_empty() => Problem::NothingToKeep(start.to_owned()),
            _ if at_start != kept.of(&step.solution.text) => Problem::NotKept,
            _ => return None,
        };
        Some(Fault { line, problem })
    })
}

/// Runs a script of a lesson to its end.
fn run_of(code: &Code) -> Result<(Plan, Run), Vec<Fault>> {
    let compiled = compile(&code.text);
    let found = compiled.diagnostics.into_iter();
    let faults: Vec<Fault> = found.map(|found| in_lesson(found, code.lines_before)).collect();
    let Some(plan) = compiled.plan.filter(|_| faults.is_empty()) else { return Err(faults) };
    let mut run = Run::new(plan.schedule.clone());
    run.finish();
    match run.cut_short() {
        Some(_) => Err(vec![Fault { line: code.lines_before + 1, problem: Problem::TooLong }]),
        None => Ok((plan, run)),
    }
}

fn in_lesson(mut found: Diagnostic, lines_before: u32) -> Fault {
    found.start.line += lines_before;
    found.end.line += lines_before;
    Fault { line: found.start.line, problem: Problem::Script(found) }
}

fn wrong_answers(step: &Step, plan: &Plan, run: &Run) -> Vec<Fault> {
    let problem = |question: &Question| {
        let Some(expectation) = &question.expectation else { return Some(Problem::NoMeasure) };
        let answers = step.answers_to(question, plan);
        let asks_for_value = expectation.comparison == Comparison::Equal;
        let is_clear = choices(expectation, plan, Lang::En).is_some();
        if !is_clear || answers.is_some() && !asks_for_value {
            return Some(Problem::SeveralAnswers);
        }
        let verdict = expect::check(std::slice::from_ref(expectation), run).pop()?;
        if !verdict.held {
            return Some(Problem::WrongAnswer(verdict.found));
        }
        let is_listed = listed(expectation, answers?, Lang::En).is_some();
        (!is_listed).then(|| Problem::NotListed(expectation.value.to_string()))
    };
    let line = |question: &Question| question.line + step.script.lines_before;
    let questions = plan.questions.iter();
    questions.filter_map(|it| Some(Fault { line: line(it), problem: problem(it)? })).collect()
}

/// The goal as expectations of a run of `script`, with their lines in the lesson.
///
/// # Errors
/// If the goal doesn't fit the script, or has other lines than `expect` and `keep`.
fn goals(script: &Code, goal: &Code) -> Result<Vec<Expectation>, Vec<Fault>> {
    let expected =
        goal.text.lines().map(|line| if kept::named(line).is_some() { "" } else { line });
    let expected = Vec::from_iter(expected).join("\n");
    let lines = (goal.lines_before + 1..).zip(expected.lines());
    let is_other = |line: &str| !line.trim().is_empty() && !line.trim().starts_with("expect ");
    let others = lines.filter(|(_, text)| is_other(text));
    let others: Vec<Fault> =
        others.map(|(line, _)| Fault { line, problem: Problem::NotExpect }).collect();
    if !others.is_empty() {
        return Err(others);
    }
    let script = script.text.trim_end();
    let before = script.lines().count() as u32;
    let compiled = compile(&format!("{script}\n{expected}"));
    let of_goal =
        |found: &Diagnostic| found.start.line > before && found.severity() == Severity::Error;
    let errors = compiled.diagnostics.into_iter().filter(of_goal).map(|mut found| {
        found.start.line -= before;
        found.end.line -= before;
        in_lesson(found, goal.lines_before)
    });
    let errors: Vec<Fault> = errors.collect();
    let Some(plan) = compiled.plan.filter(|_| errors.is_empty()) else { return Err(errors) };
    let mut goals = plan.expectations;
    goals.retain(|expectation| expectation.line > before);
    for expectation in &mut goals {
        expectation.line = expectation.line - before + goal.lines_before;
    }
    Ok(goals)
}
