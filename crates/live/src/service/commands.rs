//! The user's shell commands: `--before` a run, `--results` repeatedly, and `--send` for each id.

use super::Test;
use crate::Error;
use crate::child::Signals;
use crate::shell::Shell;
use highwater_wire::Ids;
use highwater_words::texts;
use std::collections::{BTreeMap, HashMap};
use std::hash::{DefaultHasher, Hasher};
use std::io;
use std::path::Path;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};
use tokio::sync::oneshot;
use tokio::time::sleep;

const RESULTS_LIMIT: Duration = Duration::from_secs(30);
const SEND_LIMIT: Duration = Duration::from_secs(10);
/// The least time between two readings, and that between two ids.
const PAUSE: Duration = Duration::from_millis(333);
/// Ids from this number on only show when the service is ready, and aren't judged.
pub(crate) const FIRST_PROBE: u32 = 9_000;

/// What `--results` has printed.
#[derive(Clone, Default)]
pub(crate) struct Reading {
    /// In how many lines each id is.
    pub ids: BTreeMap<u32, u32>,
    /// How often each line is there, by its hash.
    pub lines: HashMap<u64, u32>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Pace {
    #[default]
    Off,
    Probing,
    Steady,
    /// Without a pause, until so many ids are sent.
    Until(u32),
}

#[derive(Default)]
pub(crate) struct Board {
    /// The last one that succeeded.
    pub reading: Option<Arc<Reading>>,
    /// Why the last one failed, if it did.
    pub unreadable: Option<String>,
    /// How many have ended.
    pub readings: u64,
    pub pace: Pace,
    /// The number of the next id.
    pub next: u32,
    pub is_sending: bool,
    /// When the command of each id succeeded.
    pub accepted: BTreeMap<u32, Instant>,
    /// Why the last one failed, if it did.
    pub refusal: Option<String>,
}

#[derive(Default)]
struct Shared(Mutex<Board>, Condvar);

/// Dropping it ends the commands that are running.
pub(crate) struct Commands {
    shared: Arc<Shared>,
    has_results: bool,
    worker: Option<(oneshot::Sender<()>, JoinHandle<()>)>,
}

struct Worker {
    shared: Arc<Shared>,
    ids: Ids,
    shell: Shell,
    servers: String,
}

impl Shared {
    fn board(&self) -> MutexGuard<'_, Board> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Commands {
    pub(crate) fn start(
        test: &Test,
        ids: Ids,
        (folder, servers): (&Path, &str),
    ) -> io::Result<Commands> {
        let (shared, (stop, stopped)) = (Arc::<Shared>::default(), oneshot::channel());
        let shell = Shell::new(test.lang).with("HIGHWATER_DIR", folder);
        let own = Worker { shared: shared.clone(), ids, shell, servers: servers.to_owned() };
        let (results, send) = (test.results.clone(), test.send.clone());
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let worker = thread::spawn(move || {
            runtime.block_on(async {
                tokio::select! {
                    _ = stopped => {}
                    _ = async { tokio::join!(own.read(results), own.send(send)) } => {}
                }
            });
        });
        Ok(Commands { shared, has_results: test.results.is_some(), worker: Some((stop, worker)) })
    }

    /// Runs `--before`, if there is one.
    pub(crate) fn prepare(test: &Test, folder: &Path) -> Result<(), Error> {
        let (Some(command), x) = (&test.before, texts(test.lang).service) else { return Ok(()) };
        let shell = Shell::new(test.lang).with("HIGHWATER_DIR", folder);
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let limit = Duration::from_micros(test.wait.0);
        let result = runtime.block_on(async {
            let mut signals = Signals::new().map_err(|error| error.to_string())?;
            tokio::select! {
                result = shell.run(command, limit) => result.map(drop),
                // The run then ends at once.
                _ = signals.next() => Ok(()),
            }
        });
        result.map_err(|error| x.before_failed(&error).into())
    }

    pub(crate) fn board(&self) -> MutexGuard<'_, Board> {
        self.shared.board()
    }

    /// Waits until so many more readings have ended. Of two, one has begun after this call.
    pub(crate) fn await_readings(&self, count: u64) {
        let board = self.board();
        let wanted = board.readings + count;
        drop(self.shared.1.wait_while(board, |it| self.has_results && it.readings < wanted));
    }
}

impl Drop for Commands {
    fn drop(&mut self) {
        if let Some((stop, worker)) = self.worker.take() {
            drop(stop);
            let _ = worker.join();
        }
    }
}

impl Worker {
    async fn read(&self, command: Option<String>) -> Option<()> {
        let command = command?;
        loop {
            let began = Instant::now();
            let reading = self.shell.run(&command, RESULTS_LIMIT).await.map(|it| self.count(&it));
            {
                let mut board = self.shared.board();
                board.unreadable = reading.map(|own| board.reading = Some(Arc::new(own))).err();
                board.readings += 1;
            }
            self.shared.1.notify_all();
            sleep(began.elapsed().clamp(PAUSE, 3 * PAUSE)).await;
        }
    }

    fn count(&self, output: &[u8]) -> Reading {
        let mut reading = Reading::default();
        for line in output.split(|byte| *byte == b'\n').filter(|it| !it.trim_ascii().is_empty()) {
            for id in self.ids.find(&[line]) {
                *reading.ids.entry(id).or_default() += 1;
            }
            *reading.lines.entry(hash(&[line])).or_default() += 1;
        }
        reading
    }

    async fn send(&self, command: Option<String>) -> Option<()> {
        let (command, mut probes) = (command?, (FIRST_PROBE..Ids::MAX).cycle());
        loop {
            let (number, pause) = {
                let mut board = self.shared.board();
                let (number, pause) = match board.pace {
                    Pace::Probing => (probes.next(), PAUSE),
                    _ if board.next >= FIRST_PROBE => (None, PAUSE),
                    Pace::Steady => (Some(board.next), PAUSE),
                    Pace::Until(end) if board.next < end => (Some(board.next), Duration::ZERO),
                    Pace::Off | Pace::Until(_) => (None, PAUSE / 10),
                };
                board.next += u32::from(number == Some(board.next));
                board.is_sending = number.is_some();
                (number, pause)
            };
            let began = Instant::now();
            if let Some(number) = number {
                let filled = self.ids.fill(command.as_bytes(), number.into());
                let filled = String::from_utf8_lossy(&filled);
                let shell = self.shell.with("KAFKA_BOOTSTRAP_SERVERS", &self.servers);
                let shell = shell.with("HIGHWATER_ID", self.ids.name(number.into()));
                let result = shell.run(&filled, SEND_LIMIT).await;
                let mut board = self.shared.board();
                board.accepted.extend(result.is_ok().then(|| (number, Instant::now())));
                (board.refusal, board.is_sending) = (result.err(), false);
            }
            sleep(pause.saturating_sub(began.elapsed())).await;
        }
    }
}

pub(crate) fn hash(parts: &[&[u8]]) -> u64 {
    let mut hasher = DefaultHasher::new();
    for part in parts {
        hasher.write_usize(part.len());
        hasher.write(part);
    }
    hasher.finish()
}
