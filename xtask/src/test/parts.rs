//! The parts of the tests, and the steps that each consists of.

use crate::setup::Need;

/// A part of the tests.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum Part {
    /// Formatting, and the native tests but the slowest, with a tenth of the random cases
    Quick,
    /// `lints`, `native`, `wasm`, `e2e`, `long` and `recorder`; CI runs these
    All,
    /// Formatting, Clippy, ESLint, `tsc` and `api`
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

/// What `all` consists of. On GitHub, each is a job.
const ALL: [Part; 6] =
    [Part::Lints, Part::Native, Part::Wasm, Part::E2e, Part::Long, Part::Recorder];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Step {
    Format,
    Clippy,
    /// ESLint, `tsc`, and Clippy for wasm.
    BrowserLints,
    PublicItems,
    /// With a tenth of the random cases, and without the slow tests.
    QuickTests,
    /// Without the test of `ManySchedules`.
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
            Format | Clippy | PublicItems | QuickTests | NativeTests | ManySchedules | Sizes
            | Recorder => &[],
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
        Part::All => {
            let mut all = Vec::new();
            for step in ALL.into_iter().flat_map(|part| steps(Some(part))) {
                if !all.contains(&step) {
                    all.push(step);
                }
            }
            all
        }
        Part::Lints => vec![Format, Clippy, BrowserLints, PublicItems],
        Part::Native => vec![NativeTests, ManySchedules, OneClient],
        Part::Wasm => vec![Package, WasmTests],
        Part::E2e => vec![Page(Build::Quick), Sizes, EndToEnd(&[])],
        Part::Long => vec![Page(Build::Quick), EndToEnd(&["--long"])],
        Part::Recorder => vec![Recorder],
        Part::Api => vec![PublicItems],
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn github_runs_every_part_of_all() {
        let workflow = include_str!("../../../.github/workflows/test.yml");
        let (_, rest) = workflow.split_once("part: [").expect("a matrix of parts");
        let jobs: Vec<&str> = rest.split(']').next().unwrap_or_default().split(", ").collect();
        for part in ALL {
            assert!(jobs.contains(&format!("{part:?}").to_lowercase().as_str()), "{part:?}");
        }
    }

    #[test]
    fn all_checks_the_size_of_the_quick_page() {
        let all = steps(Some(Part::All));
        let pages = all.iter().filter(|step| matches!(step, Step::Page(_) | Step::Sizes));
        assert_eq!(pages.collect::<Vec<_>>(), [&Step::Page(Build::Quick), &Step::Sizes]);
    }
}
