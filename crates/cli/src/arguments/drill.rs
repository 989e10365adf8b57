//! The arguments of `highwater drill`.

use clap::{Args, ValueEnum};

const ABOUT: &str = "\
Tries the state now, each node down, and each rack down. docs/drill.md has the rules.

Exit status: 0 nothing stops beyond the failover, and no acknowledged record can be lost; 1 there is
a finding that the baseline lacks; 2 a file can't be read, or the files leave the answer open.";

#[derive(Args, Debug)]
#[command(after_help = ABOUT)]
pub(crate) struct Drill {
    /// A script, the files of a setup, or folders with any number of setups (see docs/import.md)
    #[arg(required = true, value_name = "FILE|DIR")]
    pub files: Vec<String>,
    /// Try only that these nodes are down together, e.g. 1,2
    #[arg(long, value_name = "IDS", value_delimiter = ',')]
    pub down: Vec<u32>,
    /// Try the failures after this reassignment, in the JSON of kafka-reassign-partitions
    #[arg(long, value_name = "FILE")]
    pub plan: Option<String>,
    /// Use this Kafka release instead of the one that the files name, e.g. 3.6
    #[arg(long, value_name = "RELEASE")]
    pub kafka: Option<String>,
    /// Leave out these files or folders, written as in .gitignore; can be repeated
    #[arg(long, value_name = "PATTERN")]
    pub exclude: Vec<String>,
    /// Fail only for findings and doubts that this earlier output of --json lacks
    #[arg(long, value_name = "FILE")]
    pub baseline: Option<String>,
    /// Format of the result
    #[arg(long, value_enum, default_value_t = DrillFormat::Text, conflicts_with = "json")]
    format: DrillFormat,
    /// The same as --format json
    #[arg(long)]
    json: bool,
    /// Print only the script that shows the finding with this number
    #[arg(long, value_name = "N", conflicts_with_all = ["json", "format"])]
    pub script: Option<usize>,
    /// Print the changes as a unified diff of the files, and what no edit can do as steps
    #[arg(long, conflicts_with_all = ["json", "format", "script"])]
    pub diff: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub(crate) enum DrillFormat {
    /// Text for people
    Text,
    /// Everything, for programs and for --baseline
    Json,
    /// Each finding as a test, for CI
    Junit,
    /// For a pull request or a job's summary
    Markdown,
}

impl Drill {
    /// The format that `--format` or `--json` asks for.
    pub(crate) fn format(&self) -> DrillFormat {
        if self.json { DrillFormat::Json } else { self.format }
    }
}
