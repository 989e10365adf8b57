//! The tests: native, wasm in the browser, end to end, and those that are only run if asked for.

mod on_request;
mod parts;
mod tally;

use crate::context::Context;
use crate::package::{self, Platform};
use crate::setup::{self, Need};
use crate::size;
use crate::workshop::Workshop;
use anyhow::Result;
use parts::{Build, Step};
use std::path::PathBuf;
use std::process::Command;
use std::{env, thread};
use tally::Tally;

pub use parts::Part;

/// Crates for the browser. All others are the workspace's default members.
pub(crate) const BROWSER_CRATES: [&str; 6] = [
    "highwater-wasm",
    "highwater-web",
    "highwater-web-engine",
    "highwater-web-messages",
    "highwater-web-readers",
    "highwater-web-sweeps",
];

/// Crates for the browser that are default members too, since their tests also run natively.
pub(crate) const ALSO_NATIVE: [&str; 3] =
    ["highwater-web-engine", "highwater-web-messages", "highwater-web-sweeps"];

/// Cargo's profile for the package and the tests in WebAssembly. The quick page has it too.
const QUICK_PROFILE: &str = "wasm-quick";

/// The part `slow`. They go through every document, example or recorded log, or take huge inputs.
const SLOW_TESTS: &[&str] = &[
    "a_clock_that_is_off",
    "are_no_burden",
    "a_file_past_the_limit_is_refused",
    "counterfactuals::",
    "docs_keeps_an_edit_that_was_made_while_it_ran",
    "documents::",
    "every_shape_and_letter",
    "every_word_can_be_hovered",
    "ids::",
    "no_label_is_small_cut_or_covered_and_nothing_jumps",
    "nothing_is_invented_when_logs_are_missing",
    "omissions::",
    "run::fates_add_up",
    "run::world_and_history_agree",
    "state::tests::verdict",
    "truth::found::",
];

/// The tests of `highwater test` and `cluster`, which run in real time. They mostly wait, so more
/// of them run at a time than there are cores on a small machine.
const WAITING_TESTS: &[&str] = &["services::", "cluster::"];
const WAITING_AT_ONCE: &str = "4";

/// Cargo's arguments for the native tests. Those of the test programs follow.
const TEST: [&str; 3] = ["test", "--no-fail-fast", "--"];

/// The page for development stays out of dist/.
const JOURNEYS_FOLDER: &str = "target/journeys";

/// Scales the number of random cases. `.ci/run` sets it to 100.
const CASES_PERCENT: &str = "HIGHWATER_CASES_PERCENT";

/// Runs the README's tests, or one part; `filter` chooses tests by name. False if a test failed.
///
/// # Errors
/// If something cannot be set up, or a runner cannot be started.
pub fn run(context: &Context, part: Option<Part>, filter: Option<&str>) -> Result<bool> {
    match part {
        Some(part @ (Part::Firefox | Part::Webkit)) => on_request::other_browser(context, part),
        Some(Part::Trunk) => on_request::with_trunk(context),
        Some(Part::Site) => on_request::whole_site(context, filter),
        Some(Part::Tools) => on_request::other_tools(context, filter),
        Some(Part::Machines) => on_request::several_machines(context),
        Some(Part::Compose) => on_request::with_compose(context),
        None | Some(Part::Slow | Part::Extended) => {
            let context = Context { whole_crates: true, ..context.clone() };
            run_steps(&context, parts::steps(part), filter)
        }
        _ => run_steps(context, parts::steps(part), filter),
    }
}

fn run_steps(context: &Context, steps: Vec<Step>, filter: Option<&str>) -> Result<bool> {
    let needs: Vec<Need> = steps.iter().flat_map(|step| step.needs()).collect();
    let mut tally = Tally::default();
    let workshop = tally.prepare(|| setup::run(context, &needs))?;
    let mut runner = Runner { context, workshop: &workshop, filter, tally, has_page: false };
    steps.into_iter().try_for_each(|step| runner.take(step))?;
    runner.tally.close()
}

struct Runner<'a> {
    context: &'a Context,
    workshop: &'a Workshop,
    filter: Option<&'a str>,
    tally: Tally,
    /// Whether this run has built a page, and the tool if its tests need that.
    has_page: bool,
}

impl Runner<'_> {
    /// The steps that wait go on in real time, so the others yield the processors to them.
    fn overlap(&mut self, waiting: &[Step], working: &[Step]) -> Result<()> {
        // Elsewhere, each call of Cargo may replace the tool while a test starts it.
        if !cfg!(target_os = "linux") {
            return working.iter().chain(waiting).try_for_each(|step| self.take(*step));
        }
        let mut other = Runner { tally: Tally::yielding(), ..*self };
        thread::scope(|scope| {
            let work = scope.spawn(|| working.iter().try_for_each(|step| other.take(*step)));
            waiting.iter().try_for_each(|step| self.take(*step))?;
            work.join().expect("no step panics")
        })?;
        self.has_page = other.has_page;
        self.tally.append(other.tally);
        Ok(())
    }

    fn take(&mut self, step: Step) -> Result<()> {
        let Runner { context, workshop, filter, ref mut tally, .. } = *self;
        let mut cargo = native_cargo(context);
        match step {
            // These have no tests to choose from by name, or another step finds them.
            Step::ManySchedules | Step::WaitingTests | Step::OneClient | Step::Sizes
                if filter.is_some() => {}
            Step::Format => _ = tally.command("format", cargo.args(["fmt", "--all", "--check"]))?,
            Step::Lints => lints(context, workshop, tally)?,
            Step::Native { waiting, working } => {
                match tally.command("native build", cargo.args(["test", "--no-run"]))? {
                    true => self.overlap(waiting, working)?,
                    false => tally.not_run("native tests"),
                }
            }
            Step::QuickTests => {
                cargo.env(CASES_PERCENT, env::var_os(CASES_PERCENT).unwrap_or("10".into()));
                native_tests(&mut cargo, filter, &[SLOW_TESTS, WAITING_TESTS].concat(), tally)?;
            }
            Step::AllTests => native_tests(&mut cargo, filter, WAITING_TESTS, tally)?,
            Step::SlowTests => tally.tests("slow tests", cargo.args(TEST).args(SLOW_TESTS))?,
            Step::WaitingTests if cfg!(windows) => {}
            Step::WaitingTests => {
                cargo.args(TEST).args(["--test-threads", WAITING_AT_ONCE]);
                tally.tests("tests in real time", cargo.args(WAITING_TESTS))?;
            }
            Step::ManySchedules => {
                cargo.env("SCHEDULES", "10000").args(["test", "--quiet"]);
                tally.tests("random schedules", cargo.arg("guarantees::guarantees_hold"))?;
            }
            Step::OneClient => on_request::real_clients(context, workshop, Some("kafkajs"), tally)?,
            Step::AllClients => on_request::real_clients(context, workshop, filter, tally)?,
            Step::Package => javascript_package(workshop, tally)?,
            Step::WasmTests => {
                let mut test = workshop.cargo_for_wasm("test", QUICK_PROFILE);
                tally.tests("wasm tests in Chromium", test.args(["--test", "api"]))?;
            }
            Step::Page(build) => {
                self.has_page = build_page(build, workshop, tally)?
                    && (build == Build::Development || tool(context, tally)?);
            }
            Step::Journeys | Step::Sizes | Step::EndToEnd(_) if !self.has_page => {
                tally.not_run("checks of the page");
            }
            Step::Journeys => {
                let mut node = workshop.command("node");
                node.args(["e2e/run.mjs", "--site", JOURNEYS_FOLDER, "--list", "e2e/journeys.txt"]);
                tally.tests("main journeys", &mut node)?;
            }
            Step::Sizes => _ = tally.command("sizes", &mut size::check(context))?,
            Step::EndToEnd(flags) => end_to_end(workshop, flags, filter, tally)?,
            Step::Recorder => {
                let check = "crates/conformance/recorder/check.sh";
                tally.command("recorder", workshop.command("sh").arg(check))?;
            }
        }
        Ok(())
    }
}

/// A filter also finds tests that are otherwise skipped. Tidiness is a test: xtask/tests/tidy.rs.
fn native_tests(
    cargo: &mut Command,
    filter: Option<&str>,
    skipped: &[&str],
    tally: &mut Tally,
) -> Result<()> {
    let skipped = skipped.iter().filter(|_| filter.is_none()).flat_map(|name| ["--skip", name]);
    tally.tests("native tests", cargo.args(TEST).args(filter).args(skipped))
}

/// Cargo for the default members. Naming a package or a target would change the features of the
/// dependencies, and build most crates once more.
fn native_cargo(context: &Context) -> Command {
    let mut cargo = Command::new("cargo");
    cargo.current_dir(&context.root);
    // Only here: the page's profile inherits from this one, and `serve` has built the page.
    if context.whole_crates {
        cargo.env("CARGO_INCREMENTAL", "0").env("CARGO_PROFILE_DEV_CODEGEN_UNITS", "1");
    }
    // The same random cases each time, so that a change is judged by what it changes. New ones
    // come with plain `cargo test`, another seed, or `cargo xtask soak`.
    if env::var_os("PROPTEST_RNG_SEED").is_none() {
        cargo.env("PROPTEST_RNG_SEED", "20");
    }
    cargo
}

fn lints(context: &Context, workshop: &Workshop, tally: &mut Tally) -> Result<()> {
    let mut clippy = native_cargo(context);
    tally.command("clippy", clippy.args(["clippy", "--all-targets", "--", "-D", "warnings"]))?;
    for (name, script) in [("eslint", "eslint/bin/eslint.js"), ("tsc", "typescript-native/bin/tsc")]
    {
        tally.command(name, workshop.command("node").arg(format!("node_modules/{script}")))?;
    }
    let mut clippy = workshop.cargo_for_wasm("clippy", "dev");
    // The other crates have no code for wasm alone, and get their lints natively.
    clippy.args(["--package", "highwater-trials"]);
    clippy.args(["--all-targets", "--no-deps", "--", "-D", "warnings"]);
    tally.command("clippy for wasm", &mut clippy).map(drop)
}

fn build_page(build: Build, workshop: &Workshop, tally: &mut Tally) -> Result<bool> {
    let flags: &[&str] = match build {
        Build::Development => &["--dist", JOURNEYS_FOLDER],
        Build::Quick => &["--release", "--quick"],
        Build::Release => &["--release"],
    };
    tally.command("page", workshop.command("node").arg("web/js/page.mjs").args(flags))
}

/// Builds the package for JavaScript quickly. Returns its folder, unless that fails.
fn package_for_tests(workshop: &Workshop, tally: &mut Tally) -> Result<Option<PathBuf>> {
    let mut build = workshop.cargo_for_wasm("build", QUICK_PROFILE);
    let is_built = tally.command("package for JavaScript", build.arg("--lib"))?;
    is_built.then(|| package::bind(workshop, QUICK_PROFILE, Platform::Web)).transpose()
}

/// Builds the command line tool with the page in dist/. With `--examples`, the dependencies have
/// the same features as in the native tests, so only the tool's own crate is compiled.
fn tool(context: &Context, tally: &mut Tally) -> Result<bool> {
    let mut cargo = native_cargo(context);
    cargo.args(["build", "--bin", "highwater", "--examples", "--features", "highwater-cli/page"]);
    tally.command("command line tool", &mut cargo)
}

fn javascript_package(workshop: &Workshop, tally: &mut Tally) -> Result<()> {
    let Some(package) = package_for_tests(workshop, tally)? else {
        tally.not_run("examples in JavaScript");
        return Ok(());
    };
    let mut node = workshop.command("node");
    node.args(["--import", "./crates/wasm/tests/files.mjs", "crates/wasm/tests/example.mjs"]);
    tally.command("examples in JavaScript", node.arg(&package))?;
    let mut node = workshop.command("node");
    node.arg("crates/wasm/tests/packed.mjs").arg(&package).arg("target/packed");
    tally.command("package installed from its tarball", &mut node)?;
    let mut node = workshop.command("node");
    node.args(["crates/wasm/tests/strict.mjs", "target/packed"]);
    tally.command("examples in TypeScript", &mut node)?;
    let mut node = workshop.command("node");
    node.args(["e2e/run.mjs", "--tests", "element"]);
    node.args(["--site", "target/packed/node_modules/highwater"]);
    tally.tests("<high-water> in other pages", &mut node)
}

/// `flags` are those of `e2e/run.mjs`.
fn end_to_end(
    workshop: &Workshop,
    flags: &[&str],
    filter: Option<&str>,
    tally: &mut Tally,
) -> Result<()> {
    let name = if flags.contains(&"--long") { "long browser tests" } else { "browser tests" };
    let mut node = workshop.command("node");
    node.env("HIGHWATER_TOOL", package::target_folder(workshop)?.join("debug/highwater"));
    tally.tests(name, node.arg("e2e/run.mjs").args(flags).args(filter))
}
