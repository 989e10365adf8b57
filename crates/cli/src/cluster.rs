//! `highwater cluster`: the simulated brokers on ports of this machine, for a real program.
//!
//! A run can't leave its thread, so the main thread drives it by the clock. A second thread has
//! the sockets, the local server and the child process, and sends it events. A third draws the
//! live page, if one asks.

mod child;
mod control;
mod driver;
mod journal;
mod page;
mod replay;
mod results;
mod script;
mod sockets;
mod verdict;
mod viewer;

use crate::failure::Failure;
use crate::source::{self, Source};
use crate::{Answer, local, progress, terminal};
use child::Child;
use driver::Driver;
use highwater_words::{Lang, texts};
use page::Page;
use results::Results;
use script::Script;
use std::ffi::OsString;
use std::io::Write;
use std::path::PathBuf;
use std::sync::mpsc;
use std::thread;

const HELP: &str = "\
COMMAND gets the brokers' addresses in KAFKA_BOOTSTRAP_SERVERS, and the run ends when it does.
Without it, the addresses are printed, and the cluster runs until Ctrl+C. The script's time starts
at the first request. The cluster is for tests: it keeps everything in memory, and stores nothing.

HIGHWATER_URL is the address of a page that shows the running cluster; --open opens it. To cause a
fault at your own moment, POST a line such as `crash broker 1 for 5s` to the path `script` below
that address. The path `report` has the result so far.

Exit status: 0 success; 1 the program or an expectation failed, or nothing connected; 2 the cluster
could not run or reached a limit, or a journal can't be replayed.";

#[derive(clap::Args, Debug)]
#[command(after_help = HELP)]
pub struct Arguments {
    /// Script with the cluster and its faults [default: three healthy brokers]
    #[arg(value_name = "FILE")]
    file: Option<String>,
    /// Port of the first broker; the others take the next ones [default: any free ports]
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..))]
    port: Option<u16>,
    /// Show the running cluster in a browser, where a click crashes a broker
    #[arg(long, conflicts_with = "replay")]
    open: bool,
    /// Write the result to this file: JUnit if its name ends with .xml, otherwise JSON
    #[arg(long, value_name = "FILE")]
    report: Option<PathBuf>,
    /// Write the requests and the result to this file, without the contents of records
    #[arg(long, value_name = "FILE")]
    journal: Option<PathBuf>,
    /// Replay a journal in place of a program; show its contents if the run isn't the same
    #[arg(long, value_name = "FILE", conflicts_with_all = ["file", "port", "journal", "command"])]
    replay: Option<PathBuf>,
    /// The program to run, with its arguments
    #[arg(last = true)]
    command: Vec<OsString>,
}

impl Arguments {
    /// Whether FILE may be meant as the command.
    pub fn may_lack_dashes(&self) -> bool {
        self.command.is_empty() && self.file.as_ref().is_some_and(|file| !file.ends_with(".hw"))
    }
}

/// The cluster without a file.
const HEALTHY: &str = "brokers 1..3\ncluster default.replication.factor=3 min.insync.replicas=2\n";

/// Without a `chosen` language, the page has that of the browser.
pub fn run(options: &Arguments, chosen: Option<Lang>, out: &mut impl Write) -> Answer {
    let lang = chosen.unwrap_or_default();
    if let Some(file) = &options.replay {
        return replay::run(file, options, lang);
    }
    let script = Script::new(match &options.file {
        Some(file) => without_assumed_clients(source::read_for_search(file, lang)?),
        None => Source::new("<cluster>", HEALTHY.to_owned(), lang),
    })?;
    progress::end();
    let brokers = sockets::listen(&script.plan.schedule, options.port)?;
    let ((address, listener), root) = (local::listen(&[0])?, local::secret_root()?);
    let (servers, url) = (sockets::bootstrap_servers(&brokers), format!("http://{address}{root}"));
    let results = Results::prepare(options)?;

    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let (runtime, (events, inbox)) = (runtime.map_err(cannot_serve)?, mpsc::channel());
    let entered = runtime.enter();
    let ports = brokers.into_iter().map(|broker| sockets::serve(broker, events.clone()));
    let driver = Driver::new(script, ports.collect::<Result<_, _>>().map_err(cannot_serve)?);
    let page = Page { servers: servers.clone(), lang: chosen };
    let server = control::serve((listener, root), page, events.clone()).map_err(cannot_serve)?;
    let child = Child::start(&options.command, (&servers, &url), lang)?;
    if options.open {
        let (x, opened) = (texts(lang).open, open::that_detached(&url).is_ok());
        terminal::complain(&(if opened { x.at(&url) } else { x.by_hand(&url) } + "\n"));
    }
    if options.command.is_empty() {
        writeln!(out, "{servers}\n{url}")?;
        out.flush()?;
        tell(texts(lang).cluster.ready);
    }
    drop(entered);
    let (over, is_over) = tokio::sync::oneshot::channel();
    let outside = thread::spawn(move || {
        runtime.block_on(child.supervise(events, is_over));
        runtime
    });
    let ended = driver.drive(&inbox);
    let was_watched = ended.as_ref().is_ok_and(|ended| ended.see_off(&inbox));
    drop((inbox, over));
    let runtime = outside.join().expect("the sockets' thread doesn't panic");
    if was_watched {
        runtime.block_on(server.close());
    }
    drop(runtime);
    results.write(&ended?)
}

/// An import assumes clients, whose records would mix with those of the program.
fn without_assumed_clients(source: Source) -> Source {
    if !source.name.starts_with("<import ") {
        return source;
    }
    let is_of_clients = |line: &str| {
        matches!(line.split(' ').next(), Some("producer" | "consumer" | "at" | "expect"))
    };
    let lines = source.text.split_inclusive('\n').filter(|line| !is_of_clients(line));
    Source { text: lines.collect(), ..source }
}

fn cannot_serve(error: std::io::Error) -> Failure {
    format!("can't serve the cluster: {error}").into()
}

/// Says something between the lines of the program.
fn tell(sentence: &str) {
    terminal::complain(&format!("highwater: {sentence}\n"));
}
