//! `highwater cluster`: the simulated brokers on ports of this machine, for a real program.

pub(crate) mod hooks;
pub(crate) mod input;
mod printing;
mod replay;
pub(crate) mod results;
pub(crate) mod samples;
mod setup;
mod shell;

pub(crate) use results::clear_after_wrong_usage;

use crate::failure::Failure;
use crate::{Answer, progress, terminal};
use highwater_live::{Broker, Options, Printer, Runner, Samples};
use highwater_protocol::Time;
use highwater_words::{Lang, texts};
use input::Input;
use printing::Stderr;
use results::Results;
use std::ffi::OsString;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

const HELP: &str = "\
COMMAND gets the brokers' addresses in KAFKA_BOOTSTRAP_SERVERS, and the run ends when it does.
Without it, the addresses are printed, and the cluster runs until Ctrl+C. The script's time starts
at the first request. The cluster is for tests: it keeps everything in memory, and stores nothing.

HIGHWATER_URL is the address of a page that shows the running cluster; --open opens it. To cause a
fault at your own moment, POST a line such as `crash broker 1 for 5s` to the path `script` below
that address. The path `report` has the result so far.

Lost records fail the run. To expect a loss on purpose, write a line such as
`expect records lost > 0` into the script.

Exit status: 0 passed; 1 failed; 2 can't tell, as when nothing connected, a fault never happened,
or a limit was reached. A run that a signal stopped never passes.";

#[derive(clap::Args, Debug)]
#[command(after_help = HELP)]
pub(crate) struct Arguments {
    /// A script, your setup (such as a Compose file or its folder), or both [default: three healthy
    /// brokers]
    #[arg(value_name = "FILE")]
    files: Vec<String>,
    /// Which setup runs, if the files have several
    #[arg(long, value_name = "NAME", requires = "files")]
    setup: Option<String>,
    /// Port of the first broker; the others take the next ones [default: the setup's ports, or any
    /// free ones]
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..))]
    port: Option<u16>,
    /// Show the running cluster in a browser, where a click crashes a broker
    #[arg(long, conflicts_with = "replay")]
    open: bool,
    /// Has no effect: the exit status always follows the result
    #[arg(long)]
    strict: bool,
    /// End the run after this time, such as 90s; it then passes only if an `expect` says how much
    /// work is enough
    #[arg(long, value_name = "DURATION", value_parser = crate::arguments::time)]
    #[arg(conflicts_with = "replay")]
    time_limit: Option<Time>,
    /// End the run when standard input closes, as it does when the test that started it ends
    #[arg(long, conflicts_with = "replay")]
    until_stdin_closes: bool,
    #[command(flatten)]
    hooks: hooks::Arguments,
    /// Write the result to this file: JUnit if its name ends with .xml, otherwise JSON
    #[arg(long, value_name = "FILE")]
    report: Option<PathBuf>,
    /// Write the requests and the result to this file, without the contents of records
    #[arg(long, value_name = "FILE")]
    journal: Option<PathBuf>,
    /// Replay a journal in place of a program; show its contents if the run isn't the same
    #[arg(long, value_name = "FILE", conflicts_with_all = ["files", "port", "journal", "command"])]
    #[arg(conflicts_with = "hooks")]
    replay: Option<PathBuf>,
    /// The program to run, with its arguments
    #[arg(last = true)]
    command: Vec<OsString>,
}

impl Arguments {
    /// Whether FILE may be meant as the command.
    pub(crate) fn may_lack_dashes(&self) -> bool {
        let is_input = |file: &String| {
            [".hw", ".yml", ".yaml", ".properties"].iter().any(|end| file.ends_with(end))
                || Path::new(file).is_dir()
        };
        self.command.is_empty() && !self.files.iter().all(is_input)
    }
}

/// Without a `chosen` language, the page has that of the browser.
pub(crate) fn run(options: &Arguments, chosen: Option<Lang>, out: &mut impl Write) -> Answer {
    let lang = chosen.unwrap_or_default();
    let results = Results::prepare(options)?;
    if let Some(file) = &options.replay {
        return replay::run(file, &results, lang);
    }
    let input = input::read(&options.files, options.setup.as_deref(), lang)?;
    progress::end();
    let hooks = options.hooks.read(&input.script)?;
    let brokers = listen(&input, options.port, lang)?;
    let Input { script, caveats, .. } = input;

    let (name, printer) = (script.source.name.clone(), Arc::new(Stderr));
    let time_limit = options.time_limit.map(|limit| Duration::from_micros(limit.0));
    let files =
        script.samples().map(|file| Ok((file.to_owned(), samples::read(file, Some(&name))?)));
    let samples = Samples { files: files.collect::<Result<_, Failure>>()?, ..Samples::default() };
    let ends_by_signal =
        options.command.is_empty() && time_limit.is_none() && !options.until_stdin_closes;
    let how =
        Options { printer, page_lang: chosen, caveats, ends_by_signal, time_limit, samples, hooks };
    let mut runner = Runner::new(script, brokers, how)?;
    start(&mut runner, options, lang, out)?;
    let ended = runner.run()?;
    results.write(&ended.report, &name, |out| ended.write_journal(out))
}

/// Starts the program, or prints the addresses for one that the user starts.
fn start(
    runner: &mut Runner,
    options: &Arguments,
    lang: Lang,
    out: &mut impl Write,
) -> Result<(), Failure> {
    if let Some((program, arguments)) = options.command.split_first() {
        let mut command = highwater_live::command(program);
        command.args(arguments);
        if options.until_stdin_closes {
            command.stdin(Stdio::null());
        }
        runner.start(command)?;
    }
    let url = runner.url();
    if options.open {
        let (x, opened) = (texts(lang).open, open::that_detached(url).is_ok());
        terminal::complain(&(if opened { x.at(url) } else { x.by_hand(url) } + "\n"));
    }
    if options.command.is_empty() {
        writeln!(out, "{}\n{url}", runner.servers())?;
        out.flush()?;
    }
    if options.until_stdin_closes {
        let stopper = runner.stopper();
        thread::spawn(move || {
            let _ = io::copy(&mut io::stdin(), &mut io::sink());
            stopper.stop();
        });
    } else if options.command.is_empty() {
        Stderr.tell(texts(lang).cluster.ready);
    }
    Ok(())
}

/// Takes the ports from `first` on, or else those of the setup.
fn listen(input: &Input, first: Option<u16>, lang: Lang) -> Result<Vec<Broker>, Failure> {
    let (x, schedule) = (texts(lang).cluster, &input.script.plan.schedule);
    let brokers = match first {
        Some(_) => highwater_live::listen(schedule, first)?,
        None => highwater_live::listen_at(schedule, &input.ports, lang)?,
    };
    if let Some(setup) = &input.setup {
        let each = brokers.iter().map(|it| format!("{} ({})", it.id, it.address.port()));
        Stderr.tell(&x.of_setup(setup, &Vec::from_iter(each).join(texts(lang).verdict.list)));
    }
    Ok(brokers)
}
