//! `highwater run`: runs scripts and tells how they ended.

mod series;
pub(crate) mod untested;

use crate::arguments::{self, Format};
use crate::failure::Failure;
use crate::junit::{self, Case, Suite, Trouble};
use crate::paint::Paint;
use crate::progress::Stage;
use crate::source::{self, Source};
use crate::style::Style;
use crate::{Answer, excerpt, for_each, json, summary, terminal};
use highwater_explain::message::figures::{count, instant, short_instant};
use highwater_explain::message::{self, Names};
use highwater_explain::{Analysis, Rolling, Verdict};
use highwater_explain::{Diagnosed, Inquiry};
use highwater_protocol::{FactId, Time};
use highwater_report::{ExpectReport, Report};
use highwater_scenario::{Compiled, Lang, Plan, compile_at, has_errors};
use highwater_sim::pause::resume;
use highwater_sim::{Limit, Progress, Recording, Run};
use std::io::Write;
use std::pin::pin;
use std::rc::Rc;

/// Runs the scripts and writes what came of them. No if something that one expects is not so.
pub(crate) fn run(options: &arguments::Run, lang: Lang, out: &mut impl Write) -> Answer {
    series::check(options)?;
    match options.format() {
        Format::Junit => all_as_junit(options, lang, out),
        format @ (Format::Json | Format::Csv) if options.files.len() > 1 => Err(Failure::new(
            format!(
                "`--format {}` takes one script",
                if format == Format::Csv { "csv" } else { "json" }
            ),
            "run one FILE at a time, or use --format text or junit",
        )),
        _ => {
            let mut gap = "";
            for_each(&options.files, lang, |file| {
                if options.files.len() > 1 {
                    let name = terminal::name(file);
                    writeln!(out, "{}== {name}", std::mem::replace(&mut gap, "\n"))?;
                    // An error about this file must come after its heading.
                    out.flush()?;
                }
                one(options, file, lang, out)
            })
        }
    }
}

fn one(options: &arguments::Run, file: &str, lang: Lang, out: &mut impl Write) -> Answer {
    let source = source::read(file, lang)?;
    let recording = if options.all_facts { Recording::Everything } else { Recording::History };
    let analysis = analysed(&source, options.seed, recording, Checks::Read)?;
    let Analysis { plan, run, ledger, .. } = &*analysis;
    let diagnosed = diagnosed(&analysis, lang);
    let verdict = Verdict::new(&diagnosed, lang);
    let mut report = Report::new(&verdict);
    if let Some(time) = options.at {
        report = report.with_state(run, time).ok_or_else(|| beyond_end(time, run.now()))?;
    }
    if options.all_facts {
        report = report.with_facts(run, lang);
    }
    if options.all_records {
        report = report.with_all_records(run, ledger);
    }
    if options.format() == Format::Csv {
        out.write_all(series::csv(options, &analysis, lang)?.as_bytes())?;
    } else if options.format() == Format::Json {
        report.series = options.every.map(|_| series::report(options, &analysis)).transpose()?;
        json::write(&report, out)?;
    } else {
        let explain = |expect: &ExpectReport| explanation(&verdict, expect);
        let seed = options.seed.map_or(String::new(), |seed| format!(" --seed {seed}"));
        let rolling = Rolling::of(run, ledger);
        let restarts = message::rolling::lines(&rolling, &Names::new(run, lang));
        let extras = summary::Extras {
            restarts: &restarts,
            groups: &message::groups::lines(verdict.diagnosed, lang),
            advise: &format!("highwater advise{seed} {}", source.argument()),
            explain: &explain,
            metrics: options.metrics,
            ledger,
            all_partitions: options.all_partitions,
        };
        summary::write(&report, run, &extras, Style { lang, paint: Paint::of_stdout() }, out)?;
    }
    out.flush()?;
    holds(&source, plan, &report)
}

/// Runs the trials, with a progress bar.
pub(crate) fn diagnosed(analysis: &Rc<Analysis>, lang: Lang) -> Diagnosed {
    let inquiry = Inquiry::new(analysis).on_threads(highwater_trials::pool::cores());
    let (spent, budget) = inquiry.progress();
    let stage = Stage::new(highwater_words::texts(lang).progress.finding_causes, budget);
    let mut work = pin!(inquiry.diagnose());
    loop {
        if let Some(diagnosed) = resume(work.as_mut()) {
            return diagnosed;
        }
        stage.set(spent.get());
    }
}

fn holds(source: &Source, plan: &Plan, report: &Report) -> Answer {
    match untested::reason(plan, report, source.lang) {
        Some((reason, help)) => Err(Failure::new(format!("{}: {reason}", source.name), help)),
        None => Ok(report.expects.iter().all(|expect| expect.held)),
    }
}

/// Why an expectation failed, a sentence a line; nothing if that is all in the verdict.
fn explanation(verdict: &Verdict, expect: &ExpectReport) -> Vec<String> {
    let plan = &verdict.diagnosed.plan;
    let index = plan.expectations.binary_search_by_key(&expect.line, |own| own.line).ok();
    let own = index.filter(|_| !expect.held).map(|index| &plan.expectations[index]);
    own.map_or_else(Vec::new, |own| verdict.explain(own, expect.fact.map(FactId)))
}

/// Every script as a test suite. What cannot be run is an error in its suite, and the others run.
fn all_as_junit(options: &arguments::Run, lang: Lang, out: &mut impl Write) -> Answer {
    let mut suites = Vec::new();
    let answer = for_each(&options.files, lang, |file| match as_junit(options, file, lang) {
        Ok((suite, holds)) => {
            suites.push(suite);
            Ok(holds)
        }
        Err(failure) => {
            let text = failure.painted(Paint::none()).replace(crate::paint::is_mark, "");
            let message = failure.message().to_owned();
            let trouble = Some(Trouble { kind: "error", message, text });
            let case = Case { name: RUNS.to_owned(), output: String::new(), trouble };
            suites.push(Suite { name: file.clone(), cases: vec![case] });
            Err(failure)
        }
    });
    junit::write(&suites, out)?;
    answer
}

/// What came of a run in which an expectation failed, and why it failed.
pub(crate) fn reasons(verdict: &Verdict, expect: &ExpectReport) -> (String, Vec<String>) {
    let mut lines = verdict.lines().into_iter();
    let first = lines.next().unwrap_or_default();
    let own = explanation(verdict, expect);
    (first, if own.is_empty() { lines.collect() } else { own })
}

const RUNS: &str = "runs to its end";

fn as_junit(options: &arguments::Run, file: &str, lang: Lang) -> Result<(Suite, bool), Failure> {
    let source = source::read(file, lang)?;
    let analysis = analysed(&source, options.seed, Recording::History, Checks::Read)?;
    let diagnosed = diagnosed(&analysis, lang);
    let verdict = Verdict::new(&diagnosed, lang);
    let report = Report::new(&verdict);
    let (style, output) = (Style { lang, paint: Paint::none() }, report.verdict.join("\n"));
    let mut cases = vec![Case { name: RUNS.to_owned(), output, trouble: None }];
    for expect in &report.expects {
        cases.push(Case::of(expect, || {
            let (first, reasons) = reasons(&verdict, expect);
            [vec![first, style.expectation(expect)], reasons].concat()
        }));
    }
    let holds = holds(&source, &analysis.plan, &report)?;
    Ok((Suite { name: source.name, cases }, holds))
}

/// Whether checks read along with a run, which takes longer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Checks {
    Read,
    Rest,
}

/// Simulated events between two updates of the progress bar.
pub(crate) const SLICE: u64 = 200_000;

pub(crate) fn analysed(
    source: &Source,
    seed: Option<u64>,
    recording: Recording,
    checks: Checks,
) -> Result<Rc<Analysis>, Failure> {
    let (plan, run) = ran(source, seed, recording, checks)?;
    Ok(Analysis::new(&source.text, plan, run))
}

/// Runs a script to its end; `seed` takes the place of the script's own. Warnings go to standard
/// error.
pub(crate) fn ran(
    source: &Source,
    seed: Option<u64>,
    recording: Recording,
    checks: Checks,
) -> Result<(Plan, Run), Failure> {
    let mut plan = planned(source)?;
    if let Some(seed) = seed {
        plan.schedule.seed = seed;
    }
    let schedule = plan.schedule.clone();
    let mut run = match checks {
        Checks::Read => Run::checking(schedule, recording),
        Checks::Rest => Run::recording(schedule, recording),
    };
    let stage =
        Stage::new(highwater_words::texts(source.lang).progress.running, plan.schedule.end.0);
    while run.advance(SLICE) == Progress::More {
        stage.set(run.now().0);
    }
    match run.cut_short() {
        Some(limit) => Err(too_much(&run, limit, source.lang)),
        None => Ok((plan, run)),
    }
}

/// Compiles a script, and prints its warnings.
pub(crate) fn planned(source: &Source) -> Result<Plan, Failure> {
    plan_of(compile_at(&source.text, source.first_line), source)
}

/// The plan of a compiled script, whose warnings it prints.
pub(crate) fn plan_of(compiled: Compiled, source: &Source) -> Result<Plan, Failure> {
    let errors = has_errors(&compiled.diagnostics);
    let paint = Paint::of_stderr();
    let rendered = excerpt::render_all(&compiled.diagnostics, source, paint);
    let Some(plan) = compiled.plan.filter(|_| !errors) else {
        let message = format!("{} has errors, so it was not run", source.name);
        return Err(Failure::Script { rendered, message });
    };
    terminal::complain(&rendered);
    Ok(plan)
}

/// The run had too many events, or needed too much memory.
fn too_much(run: &Run, limit: Limit, lang: Lang) -> Failure {
    let (texts, now) = (highwater_words::texts(lang).page, short_instant(run.now()));
    match limit {
        Limit::Events(events) => texts.cut_short(&now, &count(events)).into(),
        Limit::Bytes(bytes) => texts.too_large(&now, &count(bytes / 1_000_000)).into(),
    }
}

/// An instant was asked for that the run does not reach.
pub(crate) fn beyond_end(time: Time, end: Time) -> Failure {
    Failure::new(
        format!("{} is after the end of the run", instant(time)),
        format!("the run ends at {}", instant(end)),
    )
}
