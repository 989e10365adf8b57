//! The tests: native, wasm in the browser, end to end, and those that are only run if asked for.

mod on_request;
mod tally;

use crate::context::Context;
use crate::package::{self, Platform};
use crate::setup::{self, Need};
use crate::size;
use crate::workshop::Workshop;
use anyhow::Result;
use std::path::PathBuf;
use std::process::Command;
use tally::Tally;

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

/// A part of the tests.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum Part {
    /// Formatting, and the native tests but the slowest, with a tenth of the random cases
    Quick,
    /// `native`, `api`, `wasm`, `e2e` and `long`, each step once; CI runs this
    All,
    /// Formatting, lints, tidiness, unit tests, integration tests and examples in documentation
    Native,
    /// Lints and types of JavaScript; lints and tests of the crates for the browser, in Chromium
    Wasm,
    /// The main journeys in headless Chromium, on the page that `serve` builds
    Journeys,
    /// The whole page, built quickly, in headless Chromium
    E2e,
    /// The same on the fully optimised page, and its sizes; only if asked for
    Release,
    /// 10,000 random schedules, and the page with every example, lesson and theme
    Long,
    /// The first minute, a link and an embed in Firefox; only if asked for
    Firefox,
    /// The same in WebKit; only if asked for, needs Debian's webkit2gtk-driver and xvfb
    Webkit,
    /// The page as `trunk build` makes it; only if asked for, needs Trunk
    Trunk,
    /// The site with all documents, in headless Chromium; only if asked for
    Site,
    /// Figures in sites that other documentation tools make; only if asked for, needs Python
    Tools,
    /// Long searches with GNU parallel, Slurm and Kubernetes; only if asked for, needs their
    /// Debian packages
    Machines,
    /// That the crates have the public items of releases/api, and no others
    Api,
    /// That Compose projects are read as `docker compose config` reads them; only if asked for,
    /// needs Docker Compose
    Compose,
    /// `highwater cluster` with Kafka's clients and tools; only if asked for, needs Python, Go,
    /// JDK 17 and Maven
    Clients,
}

/// A step of the parts that need no further programs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Step {
    Format,
    Clippy,
    PublicItems,
    /// With a tenth of the random cases, and without the tests that have these names.
    QuickTests(&'static [&'static str]),
    /// Without the tests that have these names.
    NativeTests(&'static [&'static str]),
    ManySchedules,
    /// Against `highwater cluster`: this client, or all.
    RealClients(Option<&'static str>),
    WasmTests(Build),
    Journeys,
    /// ESLint, `tsc`, and Clippy for wasm.
    BrowserLints,
    Package,
    /// With these arguments for `e2e/run.mjs`.
    EndToEnd(Build, &'static [&'static str]),
}

/// How the crates for the browser are built. The steps of a part share one build.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Build {
    /// As by `cargo xtask serve`.
    Development,
    Quick,
    Release,
}

impl Build {
    fn profile(self) -> &'static str {
        match self {
            Build::Development => "wasm-dev",
            Build::Quick => "wasm-quick",
            Build::Release => "wasm-release",
        }
    }
}

impl Step {
    fn needs(self) -> &'static [Need] {
        use Step::*;
        match self {
            Format | Clippy | PublicItems | QuickTests(_) | NativeTests(_) | ManySchedules => &[],
            // KafkaJS comes with the npm packages.
            RealClients(_) => &[Need::Wasm],
            _ => &[Need::Wasm, Need::Browser],
        }
    }
}

/// `quick` leaves these to `cargo xtask test`. They go through every document, example, release or
/// recorded log, or take huge inputs.
const SLOW_TESTS: &[&str] = &[
    "a_break_fails_even_if_new_items_are_offered",
    "a_clock_that_is_off",
    "are_no_burden",
    "a_file_past_the_limit_is_refused",
    "counterfactuals::",
    "docs_keeps_an_edit_that_was_made_while_it_ran",
    "documents::",
    "every_shape_and_letter",
    "every_word_can_be_hovered",
    "ids::",
    "no_label_is_clipped_or_covers_another",
    "nothing_is_invented_when_logs_are_missing",
    "omissions::",
    "releases::calls::",
    "run::fates_add_up",
    "run::world_and_history_agree",
    "state::tests::verdict",
    "truth::found::",
];

/// The test that `long` runs with more schedules.
const SCHEDULES_TEST: &str = "guarantees::guarantees_hold";

/// Runs the README's tests, or one part; `filter` chooses tests by name. False if a test failed.
///
/// # Errors
/// If something cannot be set up, or a runner cannot be started.
pub fn run(context: &Context, part: Option<Part>, filter: Option<&str>) -> Result<bool> {
    use Step::*;
    let steps: &[Step] = match part {
        None => &[
            Format,
            QuickTests(&[]),
            RealClients(Some("kafkajs")),
            Journeys,
            WasmTests(Build::Development),
        ],
        Some(Part::Quick) => &[Format, QuickTests(SLOW_TESTS)],
        Some(Part::All) => &[
            Format,
            Clippy,
            NativeTests(&[SCHEDULES_TEST]),
            ManySchedules,
            RealClients(Some("kafkajs")),
            PublicItems,
            BrowserLints,
            Package,
            WasmTests(Build::Quick),
            EndToEnd(Build::Quick, &["--all"]),
        ],
        Some(Part::Native) => &[Format, Clippy, NativeTests(&[])],
        Some(Part::Api) => &[PublicItems],
        Some(Part::Wasm) => &[BrowserLints, Package, WasmTests(Build::Quick)],
        Some(Part::Clients) => &[RealClients(None)],
        Some(Part::Journeys) => &[Journeys],
        Some(Part::E2e) => &[EndToEnd(Build::Quick, &[])],
        Some(Part::Release) => &[EndToEnd(Build::Release, &[])],
        Some(Part::Long) => &[ManySchedules, EndToEnd(Build::Quick, &["--long"])],
        Some(part @ (Part::Firefox | Part::Webkit)) => {
            return on_request::other_browser(context, part);
        }
        Some(Part::Trunk) => return on_request::with_trunk(context),
        Some(Part::Site) => return on_request::whole_site(context, filter),
        Some(Part::Tools) => return on_request::other_tools(context, filter),
        Some(Part::Machines) => return on_request::several_machines(context),
        Some(Part::Compose) => return on_request::with_compose(context),
    };
    let needs: Vec<Need> = steps.iter().flat_map(|step| step.needs()).copied().collect();
    let workshop = setup::run(context, &needs)?;
    let mut tally = Tally::default();
    for step in steps {
        take(*step, context, &workshop, filter, &mut tally)?;
    }
    Ok(tally.close())
}

fn take(
    step: Step,
    context: &Context,
    workshop: &Workshop,
    filter: Option<&str>,
    tally: &mut Tally,
) -> Result<()> {
    let mut cargo = native_cargo(context);
    match step {
        Step::Format => tally.command("format", cargo.args(["fmt", "--all", "--check"])).map(drop),
        Step::Clippy => {
            cargo.args(["clippy", "--all-targets", "--", "-D", "warnings"]);
            tally.command("clippy", &mut cargo).map(drop)
        }
        Step::PublicItems => {
            cargo.args(["run", "--quiet", "--package", "highwater-api"]);
            tally.command("public items", &mut cargo).map(drop)
        }
        Step::QuickTests(skipped) => {
            native_tests(cargo.env("HIGHWATER_CASES_PERCENT", "10"), filter, skipped, tally)
        }
        Step::NativeTests(skipped) => native_tests(&mut cargo, filter, skipped, tally),
        Step::ManySchedules => {
            cargo.env("SCHEDULES", "10000").args(["test", "--quiet", "--tests"]);
            tally.tests("random schedules", cargo.arg(SCHEDULES_TEST))
        }
        Step::WasmTests(build) => {
            let mut test = workshop.cargo_for_wasm("test", build.profile());
            tally.tests("wasm tests in Chromium", test.args(["--test", "api"]))
        }
        Step::RealClients(client) => {
            on_request::real_clients(context, workshop, client.or(filter), tally)
        }
        Step::Journeys => journeys(workshop, tally),
        Step::BrowserLints => browser_lints(workshop, tally),
        Step::Package => javascript_package(context, workshop, tally),
        Step::EndToEnd(build, flags) => {
            end_to_end(build, context, workshop, &[flags, filter.as_slice()].concat(), tally)
        }
    }
}

/// Tidiness is among them: xtask/tests/tidy.rs.
fn native_tests(
    cargo: &mut Command,
    filter: Option<&str>,
    skipped: &[&str],
    tally: &mut Tally,
) -> Result<()> {
    cargo.args(["test", "--no-fail-fast"]);
    match filter {
        Some(filter) => cargo.args(["--tests", filter]),
        None => cargo.arg("--").args(skipped.iter().flat_map(|name| ["--skip", name])),
    };
    tally.tests("native tests", cargo)
}

/// Cargo for the default members. Naming a package or a target would change the features of the
/// dependencies, and build most crates once more.
fn native_cargo(context: &Context) -> Command {
    let mut cargo = Command::new("cargo");
    cargo.current_dir(&context.root);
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
    tally
        .command("clippy for wasm", clippy.args(["--all-targets", "--", "-D", "warnings"]))
        .map(drop)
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
    let profile = Build::Quick.profile();
    let mut build = workshop.cargo_for_wasm("build", profile);
    let is_built = tally.command("package for JavaScript", build.arg("--lib"))?;
    is_built.then(|| package::bind(workshop, profile, Platform::Web)).transpose()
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
    cargo.args([
        "test",
        "--quiet",
        "--tests",
        "the_package_has_the_same_exports",
        "--",
        "--ignored",
    ]);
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

/// `choice` has the arguments of `e2e/run.mjs`.
fn end_to_end(
    build: Build,
    context: &Context,
    workshop: &Workshop,
    choice: &[&str],
    tally: &mut Tally,
) -> Result<()> {
    // Tests compare the page with the tool.
    if !build_page(build, workshop, tally)? || !tool(context, tally)? {
        tally.not_run("end to end tests");
        return Ok(());
    }
    if build == Build::Release {
        tally.command("sizes", &mut size::command(context))?;
    }
    let mut node = workshop.command("node");
    node.env("HIGHWATER_TOOL", package::target_folder(workshop)?.join("debug/highwater"));
    tally.tests("end to end tests", node.arg("e2e/run.mjs").args(choice))
}
