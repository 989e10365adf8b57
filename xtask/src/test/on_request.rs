//! Tests that need further programs, and so run only if asked for.

use super::tally::Tally;
use super::{Build, Part, build_page, package_for_tests, tool};
use crate::context::Context;
use crate::setup::{self, Need};
use crate::{package, page, process, site};
use anyhow::{Context as _, Result};
use std::process::Command;

/// Builds the page for release, and tries it in Firefox or WebKit.
pub(crate) fn other_browser(context: &Context, part: Part) -> Result<bool> {
    let workshop = setup::run(context, &[Need::Wasm, Need::Release])?;
    let (name, program) = if part == Part::Firefox {
        ("firefox", setup::program(context, &["firefox-esr", "firefox"], &["firefox-esr"])?)
    } else {
        ("webkit", setup::program(context, &["WebKitWebDriver"], &["webkit2gtk-driver"])?)
    };
    setup::program(context, &["xvfb-run"], &["xvfb", "xauth"])?;
    let mut test = workshop.command("xvfb-run");
    test.args(["--auto-servernum", "--server-args=-screen 0 1440x900x24", "node"]);
    let mut tally = Tally::default();
    if build_page(Build::Release, &workshop, &mut tally)? {
        tally.tests(name, test.args(["e2e/browsers.mjs", name]).arg(program))?;
    }
    tally.close()
}

/// Builds the page with Trunk, and plays the first minute on it.
pub(crate) fn with_trunk(context: &Context) -> Result<bool> {
    let help = "install Trunk: `cargo install --locked trunk`, or conda-forge's `trunk`";
    process::output(Command::new("trunk").arg("--version")).context(help)?;
    // The runner comes with `wasm-bindgen`, which Trunk would otherwise download from GitHub.
    let workshop = setup::run(context, &[Need::Wasm, Need::Browser, Need::TestRunner])?;
    let mut tally = Tally::default();
    let mut trunk = workshop.command("trunk");
    if tally.command("trunk build", trunk.args(["build", "--dist", "target/trunk"]))? {
        let mut node = workshop.command("node");
        node.args(["e2e/run.mjs", "--site", "target/trunk", "prevented in two clicks"]);
        tally.tests("the page that it made", &mut node)?;
    }
    tally.close()
}

/// Builds the site and tests it in a browser.
pub(crate) fn whole_site(context: &Context, filter: Option<&str>) -> Result<bool> {
    let mut tally = Tally::default();
    if !tally.check("page for release", || page::build(context))? {
        return tally.close();
    }
    let folder = site::build(context, Some("https://example.org/highwater/"))?;
    let workshop = setup::run(context, &[Need::Browser])?;
    let mut node = workshop.command("node");
    node.args(["e2e/run.mjs", "--tests", "site", "--site"]).arg(folder).args(filter);
    tally.tests("tests of the site", &mut node)?;
    tally.close()
}

/// Builds a small site with each documentation tool in the manual, and tests it in a browser.
pub(crate) fn other_tools(context: &Context, filter: Option<&str>) -> Result<bool> {
    let mut tally = Tally::default();
    let workshop = setup::run(context, &[Need::Wasm, Need::Browser, Need::Release])?;
    if !build_page(Build::Quick, &workshop, &mut tally)? || !tool(context, &mut tally)? {
        return tally.close();
    }
    let Some(package) = package_for_tests(&workshop, &mut tally)? else { return tally.close() };
    let mut node = workshop.command("node");
    node.arg("e2e/tools.mjs").arg(package::target_folder(&workshop)?.join("debug/highwater"));
    node.arg(package).arg("target/tools/site");
    if tally.command("sample sites", &mut node)? {
        let mut node = workshop.command("node");
        node.args(["e2e/run.mjs", "--tests", "tools", "--site", "target/tools/site"]).args(filter);
        tally.tests("figures in them", &mut node)?;
    }
    tally.close()
}

/// Runs the examples of docs/several-machines.md on this machine.
pub(crate) fn several_machines(context: &Context) -> Result<bool> {
    let mut tally = Tally::default();
    let workshop = setup::run(context, &[])?;
    let mut cargo = workshop.command("cargo");
    if tally.command("command line tool", cargo.args(["build", "--package", "highwater-cli"]))? {
        let mut node = workshop.command("node");
        tally.tests("shared searches", node.args(["e2e/machines.mjs", "target/debug"]))?;
    }
    tally.close()
}

/// Compares how Compose projects are read with what Compose makes of them.
pub(crate) fn with_compose(context: &Context) -> Result<bool> {
    let (mut tally, mut cargo) = (Tally::default(), super::native_cargo(context));
    cargo.args(["test", "--quiet", "--tests", "compose::projects", "--", "--ignored"]);
    tally.tests("Compose projects", &mut cargo)?;
    tally.close()
}

/// Runs other people's clients against `highwater cluster`. `speed` gets a release build.
pub(crate) fn real_clients(
    context: &Context,
    workshop: &super::Workshop,
    filter: Option<&str>,
    tally: &mut Tally,
) -> Result<()> {
    let mut cargo = super::native_cargo(context);
    let (flag, tool) = match filter {
        Some("speed") => ("--release", "release/highwater"),
        // With the features of the tests, so that nothing is built twice.
        _ => ("--examples", "debug/highwater"),
    };
    if tally.command("command line tool", cargo.args(["build", "--bin", "highwater", flag]))? {
        let mut node = workshop.command("node");
        node.env("HIGHWATER_TOOL", package::target_folder(workshop)?.join(tool));
        tally.tests("clients", node.arg("e2e/clients/run.mjs").args(filter))?;
    }
    Ok(())
}
