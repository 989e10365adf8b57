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
use tally::Tally;

pub use parts::Part;

/// Crates for the browser. All others are the workspace's default members.
pub const BROWSER_CRATES: [&str; 5] = [
    "highwater-wasm",
    "highwater-web",
    "highwater-web-engine",
    "highwater-web-messages",
    "highwater-web-readers",
];

/// Crates for the browser that are default members too, since their tests also run natively.
pub const ALSO_NATIVE: [&str; 2] = ["highwater-web-engine", "highwater-web-messages"];

/// Cargo's profile for the package and the tests in WebAssembly. The quick page has it too.
const QUICK_PROFILE: &str = "wasm-quick";

/// Only `native` runs these. They go through every document, example, release or recorded log, or
/// take huge inputs.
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
    "releases::calls::",
    "releases::service::a_test_has",
    "run::fates_add_up",
    "run::world_and_history_agree",
    "state::tests::verdict",
    "truth::found::",
];

/// The tests of `highwater test`. They mostly wait, so more of them run at a time than there are
/// cores on a small machine.
const WAITING_TESTS: [&str; 2] = ["services::", "releases::service::"];
const WAITING_AT_ONCE: &str = "4";

/// The test that `extended` runs again, with more schedules.
const SCHEDULES_TEST: &str = "guarantees::guarantees_hold";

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
        None | Some(Part::Ci | Part::Extended | Part::All) => {
            let context = Context { whole_crates: true, ..context.clone() };
            run_steps(&context, parts::steps(part), filter)
        }
        _ => run_steps(context, parts::steps(part), filter),
    }
}

fn run_steps(context: &Context, mut steps: Vec<Step>, filter: Option<&str>) -> Result<bool> {
    steps.retain(|step| filter.is_none() || !step.is_left_out_by_filter());
    let needs: Vec<Need> = steps.iter().flat_map(|step| step.needs()).copied().collect();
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
    /// Whether this run has built the page in dist/, and the tool.
    has_page: bool,
}

impl Runner<'_> {
    fn take(&mut self, step: Step) -> Result<()> {
        let Runner { context, workshop, filter, ref mut tally, .. } = *self;
        let mut cargo = native_cargo(context);
        match step {
            Step::Format => {
                tally.command("format", cargo.args(["fmt", "--all", "--check"])).map(drop)
            }
            Step::Clippy => {
                cargo.args(["clippy", "--all-targets", "--", "-D", "warnings"]);
                tally.command("clippy", &mut cargo).map(drop)
            }
            Step::BrowserLints => browser_lints(workshop, tally),
            Step::QuickTests => {
                cargo.env("HIGHWATER_CASES_PERCENT", "10");
                native_tests(context, &mut cargo, filter, SLOW_TESTS, tally)
            }
            Step::NativeTests => native_tests(context, &mut cargo, filter, &[], tally),
            Step::ManySchedules => {
                cargo.env("SCHEDULES", "10000").args(["test", "--quiet", "--tests"]);
                tally.tests("random schedules", cargo.arg(SCHEDULES_TEST))
            }
            Step::OneClient => on_request::real_clients(context, workshop, Some("kafkajs"), tally),
            Step::AllClients => on_request::real_clients(context, workshop, filter, tally),
            Step::Package => javascript_package(context, workshop, tally),
            Step::WasmTests => {
                let mut test = workshop.cargo_for_wasm("test", QUICK_PROFILE);
                tally.tests("wasm tests in Chromium", test.args(["--test", "api"]))
            }
            Step::Journeys => journeys(workshop, tally),
            // Tests compare the page with the tool.
            Step::Page(build) => {
                self.has_page = build_page(build, workshop, tally)? && tool(context, tally)?;
                Ok(())
            }
            Step::Sizes | Step::EndToEnd(_) if !self.has_page => {
                tally.not_run("checks of the page");
                Ok(())
            }
            Step::Sizes => tally.command("sizes", &mut size::check(context)).map(drop),
            Step::EndToEnd(flags) => end_to_end(workshop, flags, filter, tally),
            Step::Recorder => {
                let mut check = workshop.command("sh");
                tally
                    .command("recorder", check.arg("crates/conformance/recorder/check.sh"))
                    .map(drop)
            }
        }
    }
}

/// Tidiness is among them: xtask/tests/tidy.rs.
fn native_tests(
    context: &Context,
    cargo: &mut Command,
    filter: Option<&str>,
    skipped: &[&'static str],
    tally: &mut Tally,
) -> Result<()> {
    if !tally.command("native build", native_cargo(context).args(["test", "--no-run"]))? {
        tally.not_run("native tests");
        return Ok(());
    }
    cargo.args(["test", "--no-fail-fast"]);
    if let Some(filter) = filter {
        return tally.tests("native tests", cargo.args(["--tests", filter]));
    }
    let skip = |names: &[&'static str]| Vec::from_iter(names.iter().flat_map(|it| ["--skip", it]));
    tally.tests("native tests", cargo.arg("--").args(skip(skipped)).args(skip(&WAITING_TESTS)))?;
    if cfg!(unix) {
        let mut cargo = native_cargo(context);
        cargo.args(["test", "--no-fail-fast", "--test", "cli", "--", "--test-threads"]);
        cargo.arg(WAITING_AT_ONCE).args(WAITING_TESTS).args(skip(skipped));
        tally.tests("tests of services", &mut cargo)?;
    }
    Ok(())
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
    if std::env::var_os("PROPTEST_RNG_SEED").is_none() {
        cargo.env("PROPTEST_RNG_SEED", "20");
    }
    cargo
}

/// The page for development stays out of dist/.
const JOURNEYS_FOLDER: &str = "target/journeys";

fn journeys(workshop: &Workshop, tally: &mut Tally) -> Result<()> {
    if !build_page(Build::Development, workshop, tally)? {
        tally.not_run("main journeys");
        return Ok(());
    }
    let mut node = workshop.command("node");
    node.args(["e2e/run.mjs", "--site", JOURNEYS_FOLDER, "--list", "e2e/journeys.txt"]);
    tally.tests("main journeys", &mut node)
}

fn browser_lints(workshop: &Workshop, tally: &mut Tally) -> Result<()> {
    for (name, script) in [("eslint", "eslint/bin/eslint.js"), ("tsc", "typescript/bin/tsc")] {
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

fn javascript_package(context: &Context, workshop: &Workshop, tally: &mut Tally) -> Result<()> {
    let Some(package) = package_for_tests(workshop, tally)? else {
        tally.not_run("examples in JavaScript");
        return Ok(());
    };
    let mut node = workshop.command("node");
    node.args(["--import", "./crates/wasm/tests/files.mjs", "crates/wasm/tests/example.mjs"]);
    tally.command("examples in JavaScript", node.arg(&package))?;
    let mut cargo = native_cargo(context);
    cargo.env("HIGHWATER_PACKAGE", &package);
    cargo.args(["test", "--quiet", "--tests", "the_package_has", "--", "--ignored"]);
    tally.tests("exports of earlier releases", &mut cargo)?;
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
