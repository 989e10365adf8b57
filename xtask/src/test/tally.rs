//! Counts what the runners report.

use crate::process;
use anyhow::{Context as _, Result};
use std::collections::VecDeque;
use std::fs::File;
use std::io::Write;
use std::process::Command;
use std::time::Instant;

/// Lines that are told again of each failure.
const EXCERPT: u32 = 4;
/// Lines that are told again of a runner that ended without saying which test failed.
const LAST: usize = 12;

/// Results so far, one line a step.
#[derive(Default)]
pub(crate) struct Tally {
    steps: Vec<Step>,
    /// What the runners said of tests that failed, told again at the end.
    failures: Vec<String>,
    /// Whether its commands run with a lower priority.
    is_yielding: bool,
}

/// What came of a step. A check without tests of its own counts as one.
struct Step {
    name: &'static str,
    counts: Counts,
    start: Instant,
    end: Instant,
}

/// Numbers of tests.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Counts {
    passed: u64,
    failed: u64,
    ignored: u64,
}

impl Counts {
    fn of_check(good: bool) -> Counts {
        Counts { passed: u64::from(good), failed: u64::from(!good), ignored: 0 }
    }

    fn add(&mut self, more: Counts) {
        self.passed += more.passed;
        self.failed += more.failed;
        self.ignored += more.ignored;
    }
}

impl Tally {
    pub(crate) fn yielding() -> Tally {
        Tally { is_yielding: true, ..Tally::default() }
    }

    pub(crate) fn append(&mut self, other: Tally) {
        self.steps.extend(other.steps);
        self.failures.extend(other.failures);
    }

    /// Times what has to be done before the tests.
    pub(crate) fn prepare<T>(&mut self, work: impl FnOnce() -> Result<T>) -> Result<T> {
        let start = Instant::now();
        let result = work()?;
        self.note("setup", Counts::default(), start);
        Ok(result)
    }

    /// Runs a check of our own. Returns whether it is good.
    pub(crate) fn check(
        &mut self,
        name: &'static str,
        run: impl FnOnce() -> Result<bool>,
    ) -> Result<bool> {
        println!("[test] {name}");
        let start = Instant::now();
        let good = run()?;
        self.note(name, Counts::of_check(good), start);
        Ok(good)
    }

    /// Runs a command that is itself the check. Returns whether it is good.
    pub(crate) fn command(&mut self, name: &'static str, command: &mut Command) -> Result<bool> {
        self.set_priority(command);
        self.check(name, || Ok(process::status(command)?.success()))
    }

    /// Runs a command that runs tests and says how many passed and failed.
    pub(crate) fn tests(&mut self, name: &'static str, command: &mut Command) -> Result<()> {
        self.set_priority(command);
        println!("[test] {name}");
        let start = Instant::now();
        let mut counts = Counts::default();
        let mut more = 0;
        let mut last = VecDeque::with_capacity(LAST);
        let status = process::lines(command, |line| {
            println!("{line}");
            last.truncate(LAST - 1);
            last.push_front(line.to_owned());
            counts.add(reported(line).unwrap_or_default());
            more = if tells_failure(line) { EXCERPT } else { more };
            if more > 0 {
                self.failures.push(line.to_owned());
                more -= 1;
            }
        })?;
        // Tests that did not compile, or a runner that found none, must not look like success.
        if counts.failed == 0 && (!status.success() || counts.passed == 0) {
            counts.failed = 1;
            self.failures.extend(last.into_iter().rev());
        }
        self.note(name, counts, start);
        Ok(())
    }

    /// Notes a step that could not be run because an earlier one failed.
    pub(crate) fn not_run(&mut self, name: &'static str) {
        println!("[test] {name}: NOT RUN");
        self.note(name, Counts::of_check(false), Instant::now());
    }

    /// Puts `nice` before the command, if it is to yield.
    fn set_priority(&self, command: &mut Command) {
        if self.is_yielding {
            let mut nice = Command::new("nice");
            nice.args(["-n", "5"]).arg(command.get_program()).args(command.get_args());
            nice.envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))));
            nice.current_dir(command.get_current_dir().unwrap_or(".".as_ref()));
            *command = nice;
        }
    }

    fn note(&mut self, name: &'static str, counts: Counts, start: Instant) {
        self.steps.push(Step { name, counts, start, end: Instant::now() });
    }

    /// Prints the table and, last, the total. On GitHub, the job's summary keeps the table.
    /// Returns whether all is good.
    pub(crate) fn close(self) -> Result<bool> {
        println!();
        for line in &self.failures {
            println!("{line}");
        }
        let (table, total) = (self.table(), self.total());
        println!("{table}{} passed, {} failed", total.passed, total.failed);
        if let Some(summary) = std::env::var_os("GITHUB_STEP_SUMMARY") {
            let file = File::options().append(true).create(true).open(summary);
            let written = file.and_then(|mut file| writeln!(file, "```text\n{table}```"));
            written.context("writing the job's summary")?;
        }
        Ok(total.failed == 0)
    }

    fn total(&self) -> Counts {
        let mut total = Counts::default();
        self.steps.iter().for_each(|step| total.add(step.counts));
        total
    }

    /// A line for each step, and one for the time of all. Steps may overlap.
    fn table(&self) -> String {
        let line = |Step { name, counts, start, end }: &Step| {
            let seconds = (*end - *start).as_secs_f64();
            let Counts { passed, failed, ignored } = counts;
            let mark = if *failed == 0 { "ok    " } else { "FAILED" };
            let ignored = if *ignored > 0 { format!(", {ignored} ignored") } else { String::new() };
            format!("{mark} {seconds:>6.0} s  {name}: {passed} passed, {failed} failed{ignored}\n")
        };
        let all = self.steps.first().zip(self.steps.iter().map(|step| step.end).max());
        let seconds = all.map_or(0.0, |(first, end)| (end - first.start).as_secs_f64());
        self.steps.iter().map(line).chain([format!("{seconds:>13.0} s  in all\n")]).collect()
    }
}

/// Whether a runner says here which test failed.
fn tells_failure(line: &str) -> bool {
    line.contains("panicked at ") || line.starts_with("FAILED ")
}

/// The counts in a runner's closing line: `test result: ok. 3 passed; 0 failed; 1 ignored; ...`
/// of Rust's and wasm-bindgen's runners, `3 passed, 0 failed` of our own.
fn reported(line: &str) -> Option<Counts> {
    let (text, separator) = match line.strip_prefix("test result: ") {
        Some(rest) => (rest.split_once(". ")?.1, ';'),
        None => (line, ','),
    };
    let mut counts = Counts::default();
    let mut known = 0;
    for part in text.split(separator) {
        let (number, word) = part.trim().split_once(' ')?;
        match word {
            "passed" => counts.passed = number.parse().ok()?,
            "failed" => counts.failed = number.parse().ok()?,
            "ignored" => counts.ignored = number.parse().ok()?,
            _ if separator == ';' => continue,
            _ => return None,
        }
        known += 1;
    }
    (known >= 2).then_some(counts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    fn counts(passed: u64, failed: u64, ignored: u64) -> Option<Counts> {
        Some(Counts { passed, failed, ignored })
    }

    /// Closing lines are counted, whoever wrote them.
    #[test]
    fn closing_lines() {
        let rust = "test result: ok. 12 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out; \
                    finished in 0.01s";
        assert_eq!(reported(rust), counts(12, 0, 1));
        let failed =
            "test result: FAILED. 1 passed; 2 failed; 0 ignored; 0 measured; 0 filtered out";
        assert_eq!(reported(failed), counts(1, 2, 0));
        assert_eq!(reported("7 passed, 1 failed"), counts(7, 1, 0));
    }

    /// Other lines are not.
    #[test]
    fn other_lines() {
        for line in ["", "test a ... ok", "running 3 tests", "3 passed", "we passed, 0 failed"] {
            assert_eq!(reported(line), None, "{line}");
        }
    }

    /// Failures are recognised, whoever tells them.
    #[test]
    fn failures() {
        assert!(tells_failure("thread 'a' panicked at src/lib.rs:7:5:"));
        assert!(tells_failure("FAILED share.mjs: a link is copied"));
        assert!(!tells_failure("test result: FAILED. 1 passed; 2 failed"));
    }

    #[test]
    fn the_table_has_the_time_of_each_step() {
        let start = Instant::now();
        let step = |name, failed, seconds| Step {
            name,
            counts: Counts { passed: 3, failed, ignored: 0 },
            start,
            end: start + Duration::from_secs_f64(seconds),
        };
        let steps = vec![step("page", 0, 61.4), step("browser tests", 1, 500.3)];
        let table = Tally { steps, ..Tally::default() }.table();
        let lines = [
            "ok         61 s  page: 3 passed, 0 failed",
            "FAILED    500 s  browser tests: 3 passed, 1 failed",
            "          500 s  in all",
        ];
        assert_eq!(table.lines().collect::<Vec<_>>(), lines);
    }

    /// A runner that fails without a count, or counts nothing, is a failure.
    #[cfg(unix)]
    #[test]
    fn silence_is_failure() {
        let mut tally = Tally::default();
        tally.tests("nothing", Command::new("true").arg("")).expect("it starts");
        assert_eq!(tally.steps[0].counts, Counts { passed: 0, failed: 1, ignored: 0 });
        let mut broken = Command::new("sh");
        broken.args(["-c", "echo cannot reach the browser; exit 1"]);
        tally.tests("failure", &mut broken).expect("it starts");
        assert_eq!(tally.failures, ["cannot reach the browser"]);
        assert_eq!(tally.total().failed, 2);
    }
}
