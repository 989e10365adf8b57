//! The one result of a run: the worst of its findings. Verdict, report and status derive from it.

use crate::circumstances::{Circumstances, Exit};
use crate::script::Script;
use crate::{notices, verdict};
use highwater_explain::message::figures::{count, rough_duration, short_instant};
use highwater_protocol::Micros;
use highwater_report::program::ProgramResult::{CantTell, Failed, Passed};
use highwater_report::program::{ProgramReport, ProgramResult};
use highwater_scenario::ast::{Comparison, Expected, Measure};
use highwater_scenario::expect::Observed;
use highwater_scenario::{Expectation, Subject};
use highwater_sim::ActionKind::Recovery;
use highwater_sim::ledger::{Fate, Presence, RecordRun};
use highwater_sim::{Ledger, Run};
use highwater_words::{Texts, texts};
use std::cmp::Reverse;

/// A jump of the clock in which a program can miss a fault.
const JUMP_MIN: Micros = Micros::from_millis(1_000);

pub struct Outcome {
    pub report: ProgramReport,
    /// The tool's exit status.
    pub status: u8,
    /// Whether that follows the result.
    pub is_strict: bool,
    /// Whether the status isn't 0 even without `--strict`, whatever the expectations say.
    pub is_broken: bool,
}

/// The outcome so far.
pub fn judge(script: &Script, (run, ledger): (&Run, &Ledger), around: &Circumstances) -> Outcome {
    let (mut report, t) =
        (ProgramReport::new(&script.plan, run, ledger), texts(script.source.lang));
    let mut judge =
        Judge { script, run, around, report: &report, t, findings: Vec::new(), said: Vec::new() };
    judge.harms(ledger);
    judge.ending();
    judge.traffic();
    judge.scripted_producers();
    judge.expectations();
    judge.faults();
    judge.deleted_transactions(ledger);
    judge.possible_skips(ledger);

    let is_void = around.is_at_limit() || judge.names_unknown_topic();
    let is_broken = around.failure().is_some() || is_void || !report.connected;
    let lenient = if is_void { 2 } else { u8::from(is_broken || !report.passed) };
    let least = around.original.as_ref().map_or(0, |original| original.status);
    judge.original(!around.is_strict && least > lenient);
    let result = judge.result();
    let status = if around.is_strict { result.status() } else { lenient.max(least) };

    let caveats = [around.caveats.clone(), verdict::not_simulated(script, run)].concat();
    report.verdict = judge.verdict(&caveats);
    report.caveats = caveats;
    (report.result, report.passed) = (result, status == 0);
    Outcome { report, status, is_strict: around.is_strict, is_broken: is_broken || least > lenient }
}

struct Judge<'a> {
    script: &'a Script,
    run: &'a Run,
    around: &'a Circumstances,
    report: &'a ProgramReport,
    t: &'static Texts,
    /// Sentences, each with the best result that it leaves possible.
    findings: Vec<(ProgramResult, String)>,
    /// Details that are part of a finding already.
    said: Vec<String>,
}

impl Judge<'_> {
    fn add(&mut self, result: ProgramResult, sentences: impl IntoIterator<Item = String>) {
        self.findings.extend(sentences.into_iter().map(|sentence| (result, sentence)));
    }

    fn result(&self) -> ProgramResult {
        self.findings.iter().map(|(result, _)| *result).max().unwrap_or(Passed)
    }

    fn has_ended(&self) -> bool {
        self.run.now() == self.run.schedule().end
    }

    /// A topic that never came to exist is an error in the script, which shows only at the end.
    fn names_unknown_topic(&self) -> bool {
        let is_unknown =
            |name: &String| self.run.schedule().topic_specs().all(|it| it.name != *name);
        self.has_ended() && self.around.awaited_topics.iter().any(is_unknown)
    }

    /// What decided the result comes first. A run that goes on has no final word.
    fn verdict(mut self, caveats: &[String]) -> Vec<String> {
        let (x, result, has_ended) = (self.t.cluster, self.result(), self.has_ended());
        if has_ended {
            self.findings.sort_by_key(|(result, _)| Reverse(*result));
        }
        let mut lines = Vec::from_iter(self.findings.into_iter().map(|(_, sentence)| sentence));
        let mut details = verdict::details(self.report, self.run, self.around, self.t);
        details.retain(|detail| !lines.contains(detail) && !self.said.contains(detail));
        if has_ended && let Some(first) = lines.first_mut() {
            *first = match result {
                Passed => x.result_passed(first),
                CantTell => x.result_cant_tell(first),
                Failed => x.result_failed(first),
            };
        }
        [&lines, caveats, &details].concat()
    }

    fn expected(&self, measure: Measure, of: Subject) -> impl Iterator<Item = &Expectation> {
        let all = self.script.plan.expectations.iter();
        all.filter(move |it| {
            it.measure == measure && [Subject::Everything, of].contains(&it.subject)
        })
    }

    /// Whether an `expect` leaves room for so many records. If it wants more, it fails by itself.
    fn allows(&self, measure: Measure, of: Subject, records: u64) -> bool {
        self.expected(measure, of).any(|it| match (it.comparison, &it.value) {
            (Comparison::Equal | Comparison::AtMost, Expected::Number(most)) => records <= *most,
            (Comparison::Less, Expected::Number(bound)) => records < *bound,
            _ => true,
        })
    }

    fn harms(&mut self, ledger: &Ledger) {
        let (report, t, x) = (self.report, self.t, self.t.cluster);
        let exposed = verdict::with_fate(report, Fate::Exposed);
        let may_lose_all =
            self.allows(Measure::Lost, Subject::Program, report.lost + report.at_risk);
        let risk = if may_lose_all { Passed } else { CantTell };
        for (measure, records, result, sentences) in [
            (Measure::Lost, report.lost, Failed, verdict::losses(report, Fate::Lost, t)),
            (Measure::AtRisk, report.at_risk, risk, verdict::losses(report, Fate::AtRisk, t)),
            (Measure::Exposed, exposed, Failed, vec![x.exposed(&count(exposed))]),
            (Measure::Hanging, report.hanging, Failed, vec![x.hanging(&count(report.hanging))]),
            (Measure::Skipped, report.skipped, Failed, vec![x.skipped(&count(report.skipped))]),
        ] {
            if records > 0 && self.allows(measure, Subject::Program, records) {
                let first = sentences.first().map(|harm| x.allowed(harm));
                self.add(Passed, first.into_iter().chain(sentences.into_iter().skip(1)));
            } else if records > 0 {
                let is_deleted =
                    |it: &RecordRun| it.risk.is_some() && it.presence == Presence::Expired;
                let help = match measure {
                    Measure::Skipped => Some(x.skipped_on_purpose),
                    Measure::AtRisk if ledger.program.runs.iter().any(is_deleted) => {
                        Some(x.deleted_at_risk)
                    }
                    _ => None,
                };
                self.add(result, sentences.into_iter().chain(help.map(str::to_owned)));
            }
        }
        let late = ledger.program.fetched_after_commit;
        if late > 0 && !self.allows(Measure::Skipped, Subject::Program, report.skipped + late) {
            self.add(CantTell, [x.fetched_after_commit(&count(late))]);
        }
        if self.findings.is_empty() && report.acknowledged > 0 {
            self.add(Passed, [x.none_lost(&count(report.acknowledged))]);
        }
    }

    fn ending(&mut self) {
        let (around, x, now) = (self.around, self.t.cluster, short_instant(self.run.now()));
        self.add(Failed, around.failure().map(|status| x.failed(status)));
        self.add(CantTell, around.limit.map(|limit| x.limit(&now, &notices::limit(limit, x))));
        self.add(CantTell, around.has_unnamed_limit.then(|| x.limit_unnamed(&now)));
        // A service and a test suite that is cut short end alike. Only the script can say how much
        // work is enough.
        let mut expectations = self.script.plan.expectations.iter();
        let has_goal = expectations.any(|it| matches!(it.subject, Subject::ProgramGroup(_)))
            || self
                .expected(Measure::Acknowledged, Subject::Program)
                .any(|it| !matches!(it.comparison, Comparison::Less | Comparison::AtMost));
        if around.exit == Exit::Terminated && !has_goal && self.report.connected {
            self.add(CantTell, [x.terminated.to_owned()]);
        }
    }

    /// What a program did that has no acknowledged record.
    fn traffic(&mut self) {
        let (report, x, program) = (self.report, self.t.cluster, &self.run.history().program);
        let has_written = !program.written.is_empty() || self.around.has_produced;
        let has_fault = self.script.first_fault().is_some();
        let checks_cluster = self
            .script
            .plan
            .expectations
            .iter()
            .any(|it| !it.measure.counts_records() && !it.measure.is_about_groups());
        // A client that a fault keeps from every leader sends no record at all.
        let if_idle = if has_fault && !checks_cluster { CantTell } else { Passed };
        let finding = if !report.connected {
            // A connection that was closed says more than that nothing connected.
            let notice = self.around.notices.first().map(String::as_str);
            (CantTell, notice.unwrap_or(x.nothing_connected).to_owned())
        } else if report.acknowledged > 0 {
            return;
        } else if has_written {
            let wants_none = |it: &Expectation| it.at.is_none() && it.value == Expected::Number(0);
            let is_meant = self.expected(Measure::Acknowledged, Subject::Program).any(wants_none);
            (if is_meant { Passed } else { CantTell }, x.none_acknowledged.to_owned())
        } else if report.fetched > 0 {
            let groups = verdict::groups(report, x);
            let commits = groups.first().map_or(x.no_commit, String::as_str);
            self.said.extend(
                groups.first().cloned().into_iter().chain([x.fetched(&count(report.fetched))]),
            );
            (Passed, x.and_why(&x.fetched(&count(report.fetched)), commits))
        } else if !program.read.is_empty() {
            (if_idle, x.none_fetched.to_owned())
        } else {
            (if_idle, x.no_records.to_owned())
        };
        self.findings.push(finding);
    }

    fn scripted_producers(&mut self) {
        let specs = &self.run.schedule().producers;
        let outcomes = if specs.is_empty() { Vec::new() } else { self.run.outcome().producers };
        for ((index, spec), own) in (0..).zip(specs).zip(outcomes) {
            let is_fine =
                own.lost == 0 || self.allows(Measure::Lost, Subject::Producer(index), own.lost);
            let [all, lost] = [own.acknowledged, own.lost].map(count);
            let sentence = self.t.cluster.of_producer(&spec.name, &all, &lost);
            self.add(if is_fine { Passed } else { Failed }, [sentence]);
        }
    }

    fn expectations(&mut self) {
        let had_no_chance = self.around.is_at_limit() || !self.report.connected;
        for it in self.report.expects.iter().filter(|expect| !expect.held) {
            let is_open = had_no_chance || it.found == Observed::Unknown.to_string();
            let sentence = self.t.summary.unmet(&it.line.to_string(), &it.text, &it.found);
            self.add(if is_open { CantTell } else { Failed }, [sentence]);
        }
    }

    /// Whether a line tries the program. One that only ends a fault doesn't.
    fn is_trial(&self, line: u32) -> bool {
        let plan = &self.script.plan;
        let mut actions = plan.action_lines.iter().zip(&plan.schedule.actions);
        actions.any(|(own, timed)| *own == line && timed.action.kind() != Recovery)
    }

    /// The faults that the program never met.
    fn faults(&mut self) {
        let (report, script, x) = (self.report, self.script, self.t.cluster);
        if !report.connected {
            return;
        }
        let (now, has_ended) = (short_instant(self.run.now()), self.has_ended());
        let unreached = report.unreached_lines.iter().map(|&line| match has_ended {
            true => (line, x.too_late(&line.to_string(), &now, script.line(line))),
            false => (line, x.not_yet(&line.to_string(), script.line(line))),
        });
        let waiting = self.around.waiting_lines.iter().map(|&line| match has_ended {
            true => (line, x.no_request(&line.to_string(), script.line(line))),
            false => (line, x.not_yet(&line.to_string(), script.line(line))),
        });
        let idle = verdict::without_effect(&report.actions, script, self.around);
        for (line, sentence) in unreached.chain(waiting).chain(idle) {
            self.add(if self.is_trial(line) { CantTell } else { Passed }, [sentence]);
        }
        if self.around.jump >= JUMP_MIN && !report.actions.is_empty() {
            self.add(CantTell, [x.jumped(&rough_duration(self.around.jump))]);
        }
    }

    /// A transaction is judged by its marker, which retention and DeleteRecords remove. The log of
    /// a deleted topic is kept for that.
    fn deleted_transactions(&mut self, ledger: &Ledger) {
        let lacks_marker = |it: &&RecordRun| {
            let partition = it.partition.and_then(|id| self.run.history().partition(id));
            it.transaction.is_some()
                && it.presence == Presence::Expired
                && partition.is_some_and(|own| own.deleted_at().is_none())
        };
        let records: u64 = ledger.program.runs.iter().filter(lacks_marker).map(|it| it.count).sum();
        if records > 0 && !self.report.actions.is_empty() {
            self.add(Passed, [self.t.cluster.expired_in_transactions(&count(records))]);
        }
    }

    /// What correct programs do too, and what brokers can't tell from a skip.
    fn possible_skips(&mut self, ledger: &Ledger) {
        let (program, history) = (&ledger.program, self.run.history());
        if program.reset_past > 0 {
            self.add(Passed, [self.t.cluster.reset_past(&count(program.reset_past))]);
        }
        // Records that were fetched after their commit have a sentence with the same advice.
        let first = program.read_under_one_id.first().and_then(|id| history.partition(*id));
        if let Some(partition) = first.filter(|_| program.fetched_after_commit == 0) {
            let topic = self.run.schedule().topic_name(partition.topic);
            self.add(Passed, [self.t.cluster.shared_client_id(topic)]);
        }
    }

    /// A replay is no better than its original.
    fn original(&mut self, had_worse_status: bool) {
        if let Some(original) = &self.around.original
            && (had_worse_status || original.result > self.result())
        {
            self.add(original.result, [self.t.cluster.failed_originally(&original.writer)]);
        }
    }
}
