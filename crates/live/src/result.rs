//! The one result of a run: the worst of its findings. Verdict, report and status derive from it.

use crate::circumstances::{Circumstances, Exit, Stop};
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

/// The report so far.
pub(crate) fn judge(
    script: &Script,
    (run, ledger): (&Run, &Ledger),
    around: &Circumstances,
) -> ProgramReport {
    let (mut report, t) =
        (ProgramReport::new(&script.plan, run, ledger), texts(script.source.lang));
    let (findings, said, stop) = Default::default();
    let mut judge = Judge { script, run, around, report: &report, t, findings, said, stop };
    judge.harms(ledger);
    judge.ending();
    judge.traffic();
    judge.scripted_producers();
    judge.expectations();
    judge.faults();
    judge.unknown_topics();
    judge.unseen_losses(ledger);
    judge.possible_skips(ledger);
    judge.original();

    let caveats = [around.caveats.clone(), verdict::not_simulated(script, run)].concat();
    let result = judge.result();
    report.verdict = judge.verdict(&caveats);
    ProgramReport { result, passed: result == Passed, caveats, ..report }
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
    /// Says that the run was stopped, if that is no finding.
    stop: Option<String>,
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
    fn unknown_topics(&mut self) {
        let mut names = self.script.awaited_topics();
        names.retain(|name| self.run.schedule().topic_specs().all(|it| it.name != *name));
        if !names.is_empty() && self.has_ended() && self.report.connected {
            self.add(CantTell, [self.t.cluster.unknown_topics(&names.join(self.t.verdict.list))]);
        }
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
        [&lines, self.stop.as_slice(), caveats, &details].concat()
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
        let stop = match (around.stop, &around.exit) {
            (Some(Stop::Signal), _) => return self.add(CantTell, [x.signalled(&now)]),
            (Some(Stop::TimeLimit), _) => x.time_limit(&now),
            (None, Exit::Stopped | Exit::Terminated) => x.stopped(&now),
            (None, _) => return,
        };
        let is_cut = around.stop.is_some() || around.exit == Exit::Terminated;
        match is_cut && !self.has_goal() && self.report.connected {
            true => self.add(CantTell, [x.and_why(&stop, x.no_goal)]),
            false => self.stop = Some(stop),
        }
    }

    /// A service and a test suite that is cut short end alike. Only the script can say how much
    /// work is enough.
    fn has_goal(&self) -> bool {
        let mut expectations = self.script.plan.expectations.iter();
        expectations.any(|it| matches!(it.subject, Subject::ProgramGroup(_)))
            || self
                .expected(Measure::Acknowledged, Subject::Program)
                .any(|it| !matches!(it.comparison, Comparison::Less | Comparison::AtMost))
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
        let checks_any = self.expected(Measure::Acknowledged, Subject::Program).next().is_some()
            || !self.script.plan.schedule.producers.is_empty();
        let idle = |sentence: &str| match has_fault {
            _ if checks_cluster => (Passed, sentence.to_owned()),
            // A client that a fault keeps from every leader sends no record at all.
            true => (CantTell, sentence.to_owned()),
            false if checks_any => (Passed, sentence.to_owned()),
            false => (CantTell, x.and_why(sentence, x.nothing_checked)),
        };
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
            idle(x.none_fetched)
        } else {
            idle(x.no_records)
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
            true => (line, x.too_late(&line.to_string(), &now, &script.line(line))),
            false => (line, x.not_yet(&line.to_string(), &script.line(line))),
        });
        let waiting = self.around.waiting_lines.iter().map(|&line| match has_ended {
            true => (line, x.no_request(&line.to_string(), &script.line(line))),
            false => (line, x.not_yet(&line.to_string(), &script.line(line))),
        });
        let idle = verdict::without_effect(&report.actions, script, self.around);
        for (line, sentence) in unreached.chain(waiting).chain(idle) {
            self.add(if self.is_trial(line) { CantTell } else { Passed }, [sentence]);
        }
        if self.around.jump >= JUMP_MIN && !report.actions.is_empty() {
            self.add(CantTell, [x.jumped(&rough_duration(self.around.jump))]);
        }
    }

    /// Losses that a fault may have caused, and that the brokers can't show.
    fn unseen_losses(&mut self, ledger: &Ledger) {
        let (report, x) = (self.report, self.t.cluster);
        // A transaction is judged by its marker, which retention and DeleteRecords remove. The log
        // of a deleted topic is kept for that.
        let lacks_marker = |it: &&RecordRun| {
            let partition = it.partition.and_then(|id| self.run.history().partition(id));
            it.transaction.is_some()
                && it.presence == Presence::Expired
                && partition.is_some_and(|own| own.deleted_at().is_none())
        };
        let records: u64 = ledger.program.runs.iter().filter(lacks_marker).map(|it| it.count).sum();
        let has_fault = self.script.first_fault().is_some_and(|time| time <= self.run.now());
        let lost = |records: u64| report.lost.saturating_add(records);
        if records > 0 && has_fault {
            self.doubt(Measure::Lost, lost(records), x.expired_in_transactions(&count(records)));
        }
        if report.records.iter().any(|run| run.acks == "0") && has_fault && !self.has_goal() {
            self.said.push(x.acks_0.to_owned());
            self.doubt(Measure::Lost, u64::MAX, x.acks_0.to_owned());
        }
    }

    /// Leaves the result open, unless an `expect` allows so many records.
    fn doubt(&mut self, measure: Measure, records: u64, sentence: String) {
        let x = self.t.cluster;
        match self.allows(measure, Subject::Program, records) {
            true => self.add(Passed, [x.allowed(&sentence)]),
            false => self.add(CantTell, [x.and_why(&sentence, &x.to_allow(measure.word()))]),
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
            self.doubt(Measure::Skipped, u64::MAX, self.t.cluster.shared_client_id(topic));
        }
        if let Some(topic) = verdict::created_again(self.run) {
            self.doubt(Measure::Skipped, u64::MAX, self.t.cluster.created_again(topic));
        }
    }

    /// A replay is no better than its original.
    fn original(&mut self) {
        if let Some(original) = &self.around.original
            && original.result > self.result()
        {
            self.add(original.result, [self.t.cluster.failed_originally(&original.writer)]);
        }
    }
}
