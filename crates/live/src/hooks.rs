//! The user's commands that carry out a fault: `--kill`, `--break` and `--mend`.

use crate::driver::{Event, Events};
use crate::shell::Shell;
use highwater_words::{Lang, texts};
use std::io;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, mpsc};
use std::thread::{self, JoinHandle};
use std::time::Duration;
use tokio::time::{Instant, sleep};

const LIMIT: Duration = Duration::from_secs(60);
/// A service may still save something after it has closed its clients.
const LAST_WORK: Duration = Duration::from_secs(1);
const POLL: Duration = Duration::from_millis(20);

#[derive(Clone, Default)]
pub struct Hooks {
    /// Kills a service that signals don't reach.
    pub kill: Option<String>,
    /// Take the program's dependency down, and bring it back.
    pub break_and_mend: Option<[String; 2]>,
    /// The value of `HIGHWATER_DIR`.
    pub folder: Option<PathBuf>,
}

impl Hooks {
    pub(crate) fn shell(&self, servers: &str, lang: Lang) -> Shell {
        let shell = Shell::new(lang).with("KAFKA_BOOTSTRAP_SERVERS", servers).allowing_daemons();
        self.folder.iter().fold(shell, |shell, folder| shell.with("HIGHWATER_DIR", folder))
    }
}

/// Ends a service that another process owns, such as a container's daemon.
pub(crate) struct Killer {
    pub shell: Shell,
    pub command: String,
    /// The driver keeps it up to date.
    pub is_connected: Arc<AtomicBool>,
}

impl Killer {
    pub(crate) async fn kill(&self) -> Result<(), String> {
        self.shell.run(&self.command, LIMIT).await.map(drop)
    }

    /// After its launcher has ended, a service has until the deadline to shut down.
    pub(crate) async fn finish(&self, deadline: Instant) {
        while self.is_connected.load(Ordering::Relaxed) && Instant::now() < deadline {
            sleep(POLL).await;
        }
        sleep(LAST_WORK).await;
        // The command may fail if nothing is left to kill.
        let _ = self.kill().await;
    }
}

/// A line of the script, and whether it breaks the dependency.
type Order = (u32, bool);

/// Runs `--break` and `--mend` in turn. Dropping it brings the dependency back.
pub(crate) struct Dependency {
    worker: Option<(mpsc::Sender<Order>, JoinHandle<Option<String>>)>,
    /// Once the commands that were ordered have ended.
    is_broken: bool,
    /// How many of them haven't ended.
    pub pending: usize,
}

impl Dependency {
    pub(crate) fn new(
        [down, up]: [String; 2],
        (shell, lang): (Shell, Lang),
        events: Events,
    ) -> io::Result<Dependency> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let (x, (orders, inbox)) = (texts(lang).service, mpsc::channel());
        let worker = thread::spawn(move || {
            let failure = |breaks: bool| {
                let command = if breaks { &down } else { &up };
                let error = runtime.block_on(shell.run(command, LIMIT)).err()?;
                Some(if breaks { x.break_failed(&error) } else { x.mend_failed(&error) })
            };
            let mut is_broken = false;
            for (line, breaks) in inbox {
                is_broken = breaks;
                let _ = events.send(Event::Switched { line, breaks, failure: failure(breaks) });
            }
            is_broken.then(|| failure(false))?
        });
        Ok(Dependency { worker: Some((orders, worker)), is_broken: false, pending: 0 })
    }

    /// `false` if the dependency is in that state already.
    pub(crate) fn switch(&mut self, breaks: bool, line: u32) -> bool {
        let is_change = std::mem::replace(&mut self.is_broken, breaks) != breaks;
        let orders = self.worker.as_ref().filter(|_| is_change);
        let is_sent = orders.is_some_and(|(orders, _)| orders.send((line, breaks)).is_ok());
        self.pending += usize::from(is_sent);
        is_sent
    }

    pub(crate) fn is_broken(&self) -> bool {
        self.is_broken
    }

    /// Brings the dependency back if it is down. Gives a sentence if that fails.
    pub(crate) fn close(&mut self) -> Option<String> {
        let (orders, worker) = self.worker.take()?;
        drop(orders);
        worker.join().ok()?
    }
}

impl Drop for Dependency {
    fn drop(&mut self) {
        self.close();
    }
}
