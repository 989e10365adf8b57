//! The parts of the tests, and the steps that each consists of.

use crate::setup::Need;

/// A part of the tests.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum Part {
    /// Formatting, and the native tests but the slowest, with a tenth of the random cases
    Quick,
    /// `lints`, `native`, `wasm` and `e2e`; `.ci/run` runs these
    Ci,
    /// 10,000 random schedules, `long` and `recorder`; they run each night
    Extended,
    /// `ci` and `extended`
    All,
    /// Formatting, Clippy, ESLint and `tsc`
    Lints,
    /// The native tests with all random cases, and KafkaJS against `highwater cluster`
    Native,
    /// The package for JavaScript, and the tests in WebAssembly, in Chromium
    Wasm,
    /// The main journeys in headless Chromium, on the page that `serve` builds
    Journeys,
    /// The whole page, built quickly: its sizes, and its tests in headless Chromium
    E2e,
    /// The same tests on the fully optimised page; only if asked for
    Release,
    /// The page's long tests, such as those with every lesson or theme
    Long,
    /// Lints, types and tests of the recorder and the clients; needs Python, Go, JDK 17, Maven and
    /// gcc
    Recorder,
    /// The first minute, copying and an embed in Firefox; only if asked for, needs xvfb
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
    /// That Compose projects are read as `docker compose config` reads them; only if asked for,
    /// needs Docker Compose
    Compose,
    /// `highwater cluster` with Kafka's clients and tools; only if asked for, needs Python, Go,
    /// JDK 17 and Maven
    Clients,
}

/// What `ci` consists of. On GitHub, each is a job.
const CI: [Part; 4] = [Part::Lints, Part::Native, Part::Wasm, Part::E2e];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Step {
    Format,
    Clippy,
    /// ESLint, `tsc`, and Clippy for wasm.
    BrowserLints,
    /// With a tenth of the random cases, and without the slow tests.
    QuickTests,
    NativeTests,
    ManySchedules,
    /// KafkaJS against `highwater cluster`.
    OneClient,
    AllClients,
    Package,
    WasmTests,
    Journeys,
    /// Builds the page, and the tool that has the page in it.
    Page(Build),
    Sizes,
    /// With these arguments for `e2e/run.mjs`.
    EndToEnd(&'static [&'static str]),
    Recorder,
}

/// How the crates for the browser are built.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Build {
    /// As by `cargo xtask serve`.
    Development,
    Quick,
    Release,
}

impl Step {
    pub(super) fn needs(self) -> &'static [Need] {
        use Step::*;
        match self {
            Format | Clippy | QuickTests | NativeTests | ManySchedules | Sizes | Recorder => &[],
            // KafkaJS comes with the npm packages.
            BrowserLints | OneClient | AllClients => &[Need::Wasm],
            Package | Journeys | Page(_) | EndToEnd(_) => &[Need::Wasm, Need::Browser],
            WasmTests => &[Need::Wasm, Need::Browser, Need::TestRunner],
        }
    }

    /// Whether a filter leaves the step out, since it has no tests to choose from by name.
    pub(super) fn is_left_out_by_filter(self) -> bool {
        matches!(self, Step::ManySchedules | Step::OneClient | Step::Sizes)
    }
}

/// The steps of a part, or of the README's tests. A part that sets up for itself has none.
pub(super) fn steps(part: Option<Part>) -> Vec<Step> {
    use Step::*;
    let Some(part) = part else { return vec![Format, QuickTests, OneClient, Journeys] };
    match part {
        Part::Quick => vec![Format, QuickTests],
        Part::Ci => joined(&CI),
        Part::Extended => [vec![ManySchedules], joined(&[Part::Long, Part::Recorder])].concat(),
        Part::All => joined(&[Part::Ci, Part::Extended]),
        Part::Lints => vec![Format, Clippy, BrowserLints],
        Part::Native => vec![NativeTests, OneClient],
        Part::Wasm => vec![Package, WasmTests],
        Part::E2e => vec![Page(Build::Quick), Sizes, EndToEnd(&[])],
        Part::Long => vec![Page(Build::Quick), EndToEnd(&["--long"])],
        Part::Recorder => vec![Recorder],
        Part::Clients => vec![AllClients],
        Part::Journeys => vec![Journeys],
        Part::Release => vec![Page(Build::Release), EndToEnd(&[])],
        Part::Firefox
        | Part::Webkit
        | Part::Trunk
        | Part::Site
        | Part::Tools
        | Part::Machines
        | Part::Compose => Vec::new(),
    }
}

/// The steps of several parts, each once.
fn joined(parts: &[Part]) -> Vec<Step> {
    let mut all = Vec::new();
    for step in parts.iter().flat_map(|part| steps(Some(*part))) {
        if !all.contains(&step) {
            all.push(step);
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn github_runs_every_part_of_ci() {
        let workflow = include_str!("../../../.github/workflows/test.yml");
        let (_, rest) = workflow.split_once("part: [").expect("a matrix of parts");
        let jobs: Vec<&str> = rest.split(']').next().unwrap_or_default().split(", ").collect();
        for part in CI {
            assert!(jobs.contains(&format!("{part:?}").to_lowercase().as_str()), "{part:?}");
        }
    }

    #[test]
    fn the_long_steps_run_each_night_and_not_in_ci() {
        let nightly = include_str!("../../../.github/workflows/nightly.yml");
        assert!(nightly.contains("- run: cargo xtask test extended\n"));
        assert!(include_str!("../../../.ci/run").contains("cargo xtask test ci "));
        let [ci, extended, all] = [Part::Ci, Part::Extended, Part::All].map(|it| steps(Some(it)));
        for step in [Step::ManySchedules, Step::EndToEnd(&["--long"]), Step::Recorder] {
            let found = [&ci, &extended, &all].map(|steps| steps.contains(&step));
            assert_eq!(found, [false, true, true], "{step:?}");
        }
    }

    #[test]
    fn all_checks_the_size_of_the_quick_page() {
        let all = steps(Some(Part::All));
        let pages = all.iter().filter(|step| matches!(step, Step::Page(_) | Step::Sizes));
        assert_eq!(pages.collect::<Vec<_>>(), [&Step::Page(Build::Quick), &Step::Sizes]);
    }
}
