//! What can be asked for on the command line.

mod drill;

pub(crate) use drill::{Drill, DrillFormat};

use crate::render::graphs;
use clap::{Args, Parser, Subcommand, ValueEnum};
use clap_complete::Shell;
use highwater_chart::Theme;
use highwater_protocol::Time;
use highwater_scenario::Lang;
use highwater_scenario::link::PLAYGROUND;
use highwater_scenario::literal::Duration;
use highwater_search::{Budget, FAULTS, SCHEDULES, SCHEDULES_MAX};
use std::convert::Infallible;
use std::num::{NonZeroU64, ParseIntError};
use std::path::PathBuf;

/// How a script can be named.
const FILES: &str = "\
FILE is a path, `-` for standard input, `preset:NAME` for an example (see `highwater presets`),
or a link to the playground. A file can contain such a link too, or anything that `highwater import`
reads.

Exit status: 0 success; 1 an expectation failed, `check` found errors, `drill` or `test` has a
finding, or a file is not formatted; 2 the command could not run or can't tell, for example because
the script has errors.";

#[derive(Parser, Debug)]
#[command(
    name = "highwater",
    version,
    about = "See what happens to your data when Kafka brokers fail",
    after_help = FILES
)]
pub(crate) struct Arguments {
    /// Language: en, zh-Hans or zh-Hant
    #[arg(long, global = true, value_name = "TAG", default_value = "en", value_parser = language)]
    pub lang: Lang,
    /// What to do.
    #[command(subcommand)]
    pub command: Command,
}

#[derive(Subcommand, Debug)]
pub(crate) enum Command {
    /// Run scripts and report what happened to the data
    Run(Run),
    /// Find settings that prevent what went wrong, by trying them
    Advise(Advise),
    /// Show what a change of a script changes in its result
    Diff(crate::diff::Arguments),
    /// Run a script with all values of one or two settings, or all lengths of a fault
    Sweep(crate::sweep::Arguments),
    /// Check scripts for errors without running them
    Check {
        /// Scripts to read
        #[arg(required = true, value_name = "FILE")]
        files: Vec<String>,
    },
    /// Print a script for a Compose file, a topic listing, properties and other files of Kafka
    Import(Import),
    /// Say what one failure stops or loses in your own setup, and what to change
    Drill(Drill),
    /// Find where your service loses, repeats or stalls when Kafka fails
    Test(crate::test::Arguments),
    /// Run your own program against the simulated brokers, and say what became of its records
    Cluster(crate::cluster::Arguments),
    /// Format scripts
    Fmt(Fmt),
    /// Say what happened to a real cluster, from its logs
    Incident(crate::incident::Arguments),
    /// Explain an error, a log line or an alert, or find the examples for a question
    Lookup(crate::lookup::Arguments),
    /// Print a link that opens a script in the playground
    Link(Link),
    /// Open the playground in a browser, and save the script to its file
    Open(Open),
    /// Explain a run's losses and outages; with --all, every election and ISR change too
    Why(Why),
    /// Draw a run as an SVG, PNG or GIF
    Render(Render),
    /// Check the scripts in documents, and draw their pictures
    Docs(Docs),
    /// Write the playground, the script for figures and a page for each example, to be hosted
    Site(crate::site::Arguments),
    /// Compare Kafka with Raft and with primary and backups, under the same failures
    Compare(Compare),
    /// Try failures on a script's cluster and look for one that loses records
    Search(Search),
    /// Compare the simulator with recordings of real Kafka clusters
    Conform(Conform),
    /// Play lessons: check that goals can be reached and questions have their answers
    Lesson {
        /// Lessons to play, as Markdown; see docs/writing-lessons.md
        #[arg(required = true, value_name = "FILE")]
        files: Vec<String>,
    },
    /// Print what a shell needs to complete commands
    Completions {
        /// The shell
        shell: Shell,
    },
    /// Write manual pages and completions into a folder
    #[command(hide = true)]
    Manual {
        /// Folder to write to
        #[arg(value_name = "DIR")]
        folder: PathBuf,
    },
    /// List the examples, or print one
    #[command(visible_alias = "examples")]
    Presets {
        /// Name of the example to print, or a question in quotes
        #[arg(value_name = "NAME")]
        id: Option<String>,
        /// Write it for this Kafka release, e.g. 3.4
        #[arg(long, value_name = "RELEASE", requires = "id")]
        kafka: Option<String>,
        /// Print JSON
        #[arg(long)]
        json: bool,
    },
}

#[derive(Args, Debug)]
pub(crate) struct Run {
    /// Scripts to read
    #[arg(required = true, value_name = "FILE")]
    pub files: Vec<String>,
    /// Format of the result (docs/reference/json.md describes `json`, docs/ci.md describes `junit`)
    #[arg(long, value_enum, default_value_t = Format::Text, conflicts_with = "json")]
    pub format: Format,
    /// The same as --format json
    #[arg(long)]
    pub json: bool,
    /// Use this seed instead of the script's
    #[arg(long, value_name = "N")]
    pub seed: Option<u64>,
    /// List every record in the JSON, not only those that were lost, refused or late
    #[arg(long)]
    pub all_records: bool,
    /// List each partition and consumer, instead of grouping those that fared alike
    #[arg(long)]
    pub all_partitions: bool,
    /// Show which of Kafka's metrics changed (the JSON always has them)
    #[arg(long)]
    pub metrics: bool,
    /// Show every event instead of the timeline
    #[arg(long)]
    pub all_facts: bool,
    /// Time from one row of the CSV to the next, e.g. 500ms [default: 1s]. It adds the same values
    /// to the JSON
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub every: Option<Time>,
    /// Partition whose ISR, offsets and followers those values have, e.g. orders/0 [default: the
    /// one that fared worst]
    #[arg(long, value_name = "TOPIC/N")]
    pub partition: Option<String>,
    /// Show the cluster at this time too, e.g. 12.5s
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub at: Option<Time>,
}

#[derive(Args, Debug)]
pub(crate) struct Import {
    /// Files or folders of one setup, or `-` for standard input (docs/import.md lists the formats)
    #[arg(required = true, value_name = "FILE|DIR")]
    pub files: Vec<String>,
    /// Use this Kafka release instead of the one that the files name, e.g. 3.6
    #[arg(long, value_name = "RELEASE")]
    pub kafka: Option<String>,
}

#[derive(Args, Debug)]
pub(crate) struct Why {
    /// Script to read
    pub file: String,
    /// Show from which moment on the loss could no longer be avoided: plays the rest of the run
    /// many times, with the later failures changed
    #[arg(long, conflicts_with_all = ["at", "partition", "json", "seed"])]
    pub odds: bool,
    /// Explain every event, in order of time, instead of each harm in a few steps
    #[arg(long, conflicts_with_all = ["at", "odds"])]
    pub all: bool,
    /// Explain only the events nearest to this time, e.g. 12.5s
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub at: Option<Time>,
    /// Explain every event of this partition and of the brokers, e.g. orders/0
    #[arg(long, value_name = "TOPIC/N")]
    pub partition: Option<String>,
    /// Print JSON (docs/reference/why-json.md describes it)
    #[arg(long)]
    pub json: bool,
    /// Use this seed instead of the script's
    #[arg(long, value_name = "N")]
    pub seed: Option<u64>,
}

#[derive(Args, Debug)]
pub(crate) struct Compare {
    /// Script to read
    pub file: String,
    /// Print JSON (docs/comparison.md describes it)
    #[arg(long)]
    pub json: bool,
    /// Draw the comparison to this SVG file; `-` prints the SVG instead of the table
    #[arg(long, value_name = "FILE")]
    pub svg: Option<PathBuf>,
    /// Partition to compare, e.g. orders/0 [default: the first]
    #[arg(long, value_name = "TOPIC/N")]
    pub partition: Option<String>,
    /// Width of the picture in pixels
    #[arg(long, default_value_t = 960)]
    pub width: u32,
    /// Colours of the picture
    #[arg(long, value_enum, default_value_t = Colours::Auto)]
    pub theme: Colours,
    /// Use this seed instead of the script's
    #[arg(long, value_name = "N")]
    pub seed: Option<u64>,
}

impl Run {
    /// The format that `--format` or `--json` asks for.
    pub(crate) fn format(&self) -> Format {
        if self.json { Format::Json } else { self.format }
    }
}

/// The format of a run's result.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(crate) enum Format {
    /// Text for people
    Text,
    /// Everything, for programs
    Json,
    /// Each `expect` line as a test, for CI
    Junit,
    /// The data of all charts, for a spreadsheet
    Csv,
}

#[derive(Args, Debug)]
pub(crate) struct Advise {
    /// Script to read, or a file or folder with a cluster's logs
    pub file: String,
    /// Look for a loss with these failures added, as `search` does. Then list the single settings
    /// with which nothing is found
    #[arg(long, value_name = "KIND=N", conflicts_with_all = ["json", "scripts", "seed"])]
    pub faults: Option<Budget>,
    /// How many schedules to try with each setting
    #[arg(long, value_name = "N", default_value_t = SCHEDULES, value_parser = schedules)]
    #[arg(requires = "faults")]
    pub schedules: u64,
    /// Print JSON with everything that was tried
    #[arg(long)]
    pub json: bool,
    /// List every change that was tried, also those that didn't help
    #[arg(long, conflicts_with_all = ["json", "faults"])]
    pub all: bool,
    /// Print the scripts with the settings that help, too
    #[arg(long, conflicts_with = "json")]
    pub scripts: bool,
    /// Use this seed instead of the script's
    #[arg(long, value_name = "N")]
    pub seed: Option<u64>,
}

#[derive(Args, Debug)]
#[command(args_conflicts_with_subcommands = true)]
pub(crate) struct Search {
    /// What to do instead of searching.
    #[command(subcommand)]
    pub other: Option<SearchCommand>,
    /// Script whose cluster, settings and load are tried; without one, random scripts look for
    /// violated guarantees
    pub file: Option<String>,
    /// Failures that a schedule may add, e.g. crash=1,pause=2. Kinds: crash, power-loss, restart,
    /// pause, cut, slow, slow-disk, rack. It may also add a burst of records, unless you write
    /// burst=0, and a failure of a consumer group's member, unless you write member=0
    #[arg(long, value_name = "KIND=N", default_value = FAULTS)]
    pub faults: Budget,
    /// Leave out the script's own failures
    #[arg(long)]
    pub no_own_faults: bool,
    /// How many schedules to try
    #[arg(long, value_name = "N", default_value_t = SCHEDULES, value_parser = schedules)]
    pub schedules: u64,
    /// Another number tries other schedules
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub seed: u32,
    /// Start at the schedule with this number, instead of the first of a seed
    #[arg(long, value_name = "N", conflicts_with = "seed", value_parser = schedule)]
    pub from: Option<u64>,
    /// Number of threads, at most 256 [default: one per core]. It doesn't change the findings
    #[arg(long, value_name = "N", value_parser = threads)]
    pub threads: Option<usize>,
    /// Try one part of the schedules, e.g. 3/100, and write its result to --out. `highwater search
    /// merge DIR` combines the parts
    #[arg(long, value_name = "K/N", value_parser = shard, requires = "out")]
    pub shard: Option<(u64, u64)>,
    /// Folder for the results of the parts
    #[arg(long, value_name = "DIR", requires = "shard")]
    pub out: Option<PathBuf>,
    /// Which failures random scripts can have
    #[arg(long, value_enum, default_value_t = Weather::Stormy, conflicts_with = "file")]
    pub weather: Weather,
    /// Stop after this many findings
    #[arg(long, value_name = "N", default_value_t = 1)]
    pub findings: usize,
}

/// What else `search` can do.
#[derive(Subcommand, Debug)]
pub(crate) enum SearchCommand {
    /// Combine the parts of a search, or list those that are missing
    Merge {
        /// Folder that the parts were written to with --out
        #[arg(value_name = "DIR")]
        folder: PathBuf,
    },
}

/// Which failures random scripts can have.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(crate) enum Weather {
    /// Processes stop and start, links fail, and operators make changes
    Windy,
    /// Disks also lose data, and there are unclean elections
    Stormy,
}

#[derive(Args, Debug)]
pub(crate) struct Conform {
    /// Folders with recordings (crates/conformance/cases/README.md describes the format)
    #[arg(required = true, value_name = "DIR")]
    pub folders: Vec<PathBuf>,
    /// Print JSON with every difference
    #[arg(long)]
    pub json: bool,
    /// Show the controller's log side by side, as recorded and as simulated. `DIR --diff CASE`
    /// shows only the case of that name
    #[arg(long, value_name = "CASE", require_equals = true, conflicts_with = "json")]
    pub diff: Option<Option<String>>,
    /// Use only this seed [default: 1 to 8, and up to 32 until one agrees]
    #[arg(long, value_name = "N")]
    pub seed: Option<u64>,
    /// Fail unless every seed agrees with the recording
    #[arg(long)]
    pub strict: bool,
}

#[derive(Args, Debug)]
pub(crate) struct Fmt {
    /// Scripts to read
    #[arg(required = true, value_name = "FILE")]
    pub files: Vec<String>,
    /// List the files that are not formatted; the exit status is 1 if there are any
    #[arg(long, conflicts_with = "write")]
    pub check: bool,
    /// Change the files instead of printing the result
    #[arg(long)]
    pub write: bool,
}

#[derive(Args, Debug)]
pub(crate) struct Link {
    /// Script to read
    pub file: String,
    /// How the link holds the script
    #[arg(long, value_enum, default_value_t = Codec::D1)]
    pub codec: Codec,
    /// Open the playground at this time, e.g. 12.5s
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub at: Option<Time>,
    /// An earlier script, to show before and after
    #[arg(long, value_name = "FILE")]
    pub before: Option<String>,
    /// Address of the playground
    #[arg(long, value_name = "URL", default_value = PLAYGROUND)]
    pub base: String,
}

#[derive(Args, Debug)]
pub(crate) struct Open {
    /// Script or lesson to open; a file that doesn't exist yet is created when you write something
    pub file: Option<String>,
    /// Print the address instead of opening a browser
    #[arg(long)]
    pub no_browser: bool,
    /// Port on this machine [default: 9292, or another if that is taken]
    #[arg(long, value_name = "N")]
    pub port: Option<u16>,
}

/// How a script is written into a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(crate) enum Codec {
    /// Compressed
    D1,
    /// As readable text
    P,
}

#[derive(Args, Debug)]
pub(crate) struct Render {
    /// Script to read, or a file or folder with a cluster's logs
    pub file: String,
    /// File to write, ending in .svg, .png or .gif; `-` prints an SVG
    #[arg(short, long, value_name = "FILE")]
    pub output: PathBuf,
    /// What to draw [default: charts in an SVG, the card in a PNG or a GIF]
    #[arg(long, value_enum)]
    pub view: Option<View>,
    /// Leave out heartbeats and empty fetches, with --view messages
    #[arg(long)]
    pub no_routine: bool,
    /// Show brokers by partitions in a slide or an animation
    #[arg(long)]
    pub all_partitions: bool,
    /// Instant of the cluster or the card, e.g. 8s [default: that of the worst harm, or the end]
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub at: Option<Time>,
    /// Title of a card, a slide or an animation [default: the script's]
    #[arg(long, value_name = "TEXT", value_parser = masked)]
    pub title: Option<String>,
    /// Width of the picture in pixels; a PNG has twice as many [default: 960; 1024 for the card,
    /// and 1280 for a GIF]
    #[arg(long)]
    pub width: Option<u32>,
    /// Colours of the picture
    #[arg(long, value_enum, default_value_t = Colours::Auto)]
    pub theme: Colours,
    /// Partition to draw, e.g. orders/0 [default: the first; in a card, a slide or an animation,
    /// the one that fared worst]. With --view messages also several,
    /// e.g. orders/0,orders/1, or a whole topic
    #[arg(long, value_name = "TOPIC/N", value_delimiter = ',')]
    pub partition: Vec<String>,
    /// Further charts, e.g. latency,UnderReplicatedPartitions, or `main` for none (docs/charts.md
    /// lists them) [default: the one that shows the worst harm]
    #[arg(long, value_name = "NAME", value_delimiter = ',', value_parser = graphs::name)]
    pub charts: Vec<String>,
    /// Start of the picture, e.g. 5s
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub from: Option<Time>,
    /// End of the picture, e.g. 20s
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub to: Option<Time>,
    /// Use this seed instead of the script's
    #[arg(long, value_name = "N")]
    pub seed: Option<u64>,
    /// An earlier script, whose run the charts, the card or the slide show as a ghost
    #[arg(long, value_name = "FILE")]
    pub before: Option<String>,
}

#[derive(Args, Debug)]
pub(crate) struct Docs {
    /// Documents in Markdown, reStructuredText or AsciiDoc, or folders of them
    #[arg(required = true, value_name = "DIR")]
    pub paths: Vec<PathBuf>,
    /// Change no file; the exit status is 1 if a picture is out of date
    #[arg(long, conflicts_with = "add_pictures")]
    pub check: bool,
    /// Add a picture below each script that has none
    #[arg(long)]
    pub add_pictures: bool,
    /// The same, with loading="click": each figure shows its picture until it is clicked
    #[arg(long, conflicts_with = "check")]
    pub click: bool,
    /// Width of the pictures in pixels
    #[arg(long, default_value_t = 720)]
    pub width: u32,
}

impl Docs {
    pub(crate) fn adds_pictures(&self) -> bool {
        self.add_pictures || self.click
    }
}

/// What a drawing shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(crate) enum View {
    /// Leaders, replicas, offsets and producers over time
    Charts,
    /// Requests and responses between nodes; use --from and --to to keep it short
    Messages,
    /// The charts as a 16:9 slide, with title, verdict and settings
    Slide,
    /// The verdict, the cluster and its charts, as an SVG that plays by itself
    Animation,
    /// The cluster at one instant: all partitions, unless --partition names one
    Cluster,
    /// Title, verdict, cluster, charts and note at one instant; as a GIF, it plays
    Card,
}

/// Colours of a drawing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub enum Colours {
    /// Light or dark, like the reader's system; light for a slide, an animation, a PNG or a GIF
    Auto,
    /// Dark on light
    Light,
    /// Light on dark
    Dark,
}

impl From<Colours> for Theme {
    fn from(colours: Colours) -> Theme {
        match colours {
            Colours::Auto => Theme::Auto,
            Colours::Light => Theme::Light,
            Colours::Dark => Theme::Dark,
        }
    }
}

pub(crate) fn time(text: &str) -> Result<Time, String> {
    let wanted = "write a number and a unit, such as 12.5s, 300ms or 2m";
    Duration::parse(text).map(|length| Time(length.micros)).ok_or_else(|| wanted.to_owned())
}

fn masked(text: &str) -> Result<String, Infallible> {
    Ok(highwater_scenario::secrets::mask(text).into_owned())
}

fn schedules(text: &str) -> Result<u64, ParseIntError> {
    text.parse().map(NonZeroU64::get)
}

/// The number of a schedule, with room after it for the longest search.
fn schedule(text: &str) -> Result<u64, String> {
    let last = u64::MAX - 2 * SCHEDULES_MAX;
    let number = text.parse().ok().filter(|number| *number <= last);
    number.ok_or_else(|| format!("write a whole number from 0 to {last}"))
}

/// More threads than this gain nothing, and their stacks can use up the memory.
const THREADS_MAX: usize = 256;

fn threads(text: &str) -> Result<usize, ParseIntError> {
    text.parse().map(|threads: usize| threads.min(THREADS_MAX))
}

fn shard(text: &str) -> Result<(u64, u64), String> {
    let parts = text.split_once('/').and_then(|(k, n)| Some((k.parse().ok()?, n.parse().ok()?)));
    let fits = |(k, n): &(u64, u64)| (1..=*n).contains(k) && *n <= 1_000_000;
    parts
        .filter(fits)
        .ok_or_else(|| "write the part and the number of parts, such as 3/100".to_owned())
}

fn language(tag: &str) -> Result<Lang, String> {
    let found = Lang::ALL.iter().find(|(_, known)| known.eq_ignore_ascii_case(tag));
    let known = Lang::ALL.map(|(_, tag)| tag).join(", ");
    found.map(|(lang, _)| *lang).ok_or_else(|| format!("choose one of {known}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn threads_are_capped() {
        for (given, used) in [("3", 3), ("256", 256), ("100000", 256)] {
            let arguments = Arguments::parse_from(["highwater", "search", "--threads", given]);
            let Command::Search(search) = arguments.command else { panic!("it is a search") };
            assert_eq!(search.threads, Some(used));
        }
    }
}
