//! `cargo xtask`: see [`xtask`].
#![expect(clippy::print_stderr, reason = "failures go to the terminal")]

use anyhow::Result;
use clap::{Parser, Subcommand};
use std::process::ExitCode;
use xtask::context::Context;
use xtask::package::Platform;
use xtask::setup::{self, Need};
use xtask::test::Part;
use xtask::{bench, binary, package, page, process, site, size, soak, test, tidy};

#[derive(Parser)]
#[command(name = "cargo xtask", about = "Builds, serves, tests and measures Highwater")]
struct Arguments {
    #[command(subcommand)]
    command: Command,
    /// Where something can be had in no other way, install Debian's packages with apt and sudo
    #[arg(long, global = true)]
    system: bool,
}

#[derive(Subcommand)]
enum Command {
    /// Set up what is missing, build the page and serve it; rebuild on every change
    Serve {
        /// Port on the loopback address
        #[arg(long, default_value_t = 8080)]
        port: u16,
        /// Open the page in a browser
        #[arg(long)]
        open: bool,
    },
    /// Set up what is missing and run `quick`, KafkaJS and `journeys`, or one part
    Test {
        /// Only this part
        #[arg(value_enum)]
        part: Option<Part>,
        /// With `quick`, `native` or `e2e`: only tests whose name holds this text
        filter: Option<String>,
    },
    /// Build the page for release into dist/
    Build {
        /// Take less time, and make larger files
        #[arg(long)]
        quick: bool,
    },
    /// Build the command line tool with the page in it, and print its archive
    Binary {
        /// Build for this target instead of this machine, e.g. x86_64-unknown-linux-musl
        #[arg(long)]
        target: Option<String>,
        /// Take the page in dist/ as it is
        #[arg(long)]
        keep_page: bool,
        /// Optimise the tool and its page fully, which takes longer
        #[arg(long)]
        publish: bool,
    },
    /// Build the playground and the documents as one site, and print its folder
    Site {
        /// The address at which it will be, for previews and the sitemap
        #[arg(long, value_name = "URL")]
        base: Option<String>,
    },
    /// Build the core as a package for JavaScript, and print its folder (docs/javascript.md)
    Package {
        /// Where it is to run
        #[arg(long, value_enum, default_value_t = Platform::Web)]
        target: Platform,
    },
    /// Measure speed: native as ratios to fixed anchors, then going through a run in wasm. `bench
    /// page` measures the page in Chromium, as on a slow phone
    Bench {
        /// Options for the benchmark program; `--help` lists them
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        options: Vec<String>,
    },
    /// Run random schedules with every check on, a million if not said otherwise
    Soak {
        /// Options of `highwater search`
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        options: Vec<String>,
    },
    /// Build the quick page, and check its sizes against the limit and the manual
    Size,
    /// Check what the compiler does not: file and function lengths, order of dependencies, ...
    Tidy,
    /// Set up everything that the other commands need
    Setup,
    /// Print shell commands that make plain `cargo` and `trunk` work for wasm as they do here
    Env,
}

fn main() -> ExitCode {
    match run(Arguments::parse()) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            // From what was wanted to what went wrong; where in xtask is of no use to anybody.
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Carries out a command. False if it has found something wrong.
fn run(arguments: Arguments) -> Result<bool> {
    let context = Context::find(arguments.system)?;
    Ok(match arguments.command {
        Command::Serve { port, open } => page::serve(&context, port, open)?,
        Command::Test { part, filter } => test::run(&context, part, filter.as_deref())?,
        Command::Build { quick: false } => {
            page::build(&context)? && process::status(&mut size::print(&context))?.success()
        }
        Command::Build { quick: true } => page::build_quickly(&context)?,
        Command::Binary { target, keep_page, publish } => {
            binary::run(&context, target.as_deref(), keep_page, publish)?
        }
        Command::Site { base } => site::run(&context, base.as_deref())?,
        Command::Package { target } => package::run(&context, target)?,
        Command::Bench { options } => bench::run(&context, &options)?,
        Command::Soak { options } => soak::run(&context, &options)?,
        Command::Size => size::run(&context)?,
        Command::Tidy => tidy::run(&context)?,
        Command::Setup => {
            setup::run(&context, &[Need::Wasm, Need::Browser, Need::TestRunner])?;
            true
        }
        Command::Env => {
            setup::run(&context, &[Need::Wasm, Need::Browser, Need::TestRunner])?.print_exports();
            true
        }
    })
}
