//! The program's process, and the signals that end a run.

use super::driver::{Event, Events};
use super::{cannot_serve, tell};
use crate::failure::Failure;
use highwater_words::{Lang, texts};
use signals::Signals;
use std::ffi::OsString;
use std::time::Duration;
use tokio::process::{self, Command};
use tokio::sync::oneshot;

/// How long a program gets to end by itself when the cluster has stopped under it.
const GRACE: Duration = Duration::from_secs(5);

pub struct Child {
    /// `None` if the user starts the programs.
    process: Option<process::Child>,
    signals: Signals,
    lang: Lang,
}

impl Child {
    /// Starts the command, if there is one. From now on a signal ends the run with its verdict.
    pub fn start(
        command: &[OsString],
        (servers, url): (&str, &str),
        lang: Lang,
    ) -> Result<Child, Failure> {
        let signals = Signals::new().map_err(cannot_serve)?;
        let process = command.split_first().map(|(program, arguments)| {
            let mut command = Command::new(program);
            command.args(arguments).env("HIGHWATER_URL", url).kill_on_drop(true);
            command.env("KAFKA_BOOTSTRAP_SERVERS", servers);
            command.env("SPRING_KAFKA_BOOTSTRAP_SERVERS", servers).spawn().map_err(|error| {
                let help = "after `--`, write the program and its arguments as in a shell";
                Failure::new(format!("can't run {}: {error}", program.display()), help)
            })
        });
        Ok(Child { process: process.transpose()?, signals, lang })
    }

    /// Tells the driver when the run is to end. Returns when that is `over` and the process too.
    pub async fn supervise(mut self, events: Events, mut over: oneshot::Receiver<()>) {
        let ending = async {
            let _ = events.send(self.wait().await);
            std::future::pending::<()>().await;
        };
        tokio::select! {
            () = ending => {}
            _ = &mut over => {}
        }
        if let Some(process) = &mut self.process {
            signals::terminate(process);
            if tokio::time::timeout(GRACE, process.wait()).await.is_err() {
                let _ = process.kill().await;
            }
        }
    }

    /// The first signal is for the program, which needs its brokers to close. The second kills it.
    async fn wait(&mut self) -> Event {
        let Some(process) = &mut self.process else {
            self.signals.pass_on(None).await;
            return Event::Ended(None);
        };
        let mut was_signalled = false;
        loop {
            let id = process.id();
            tokio::select! {
                status = process.wait() => return match status {
                    Ok(status) => Event::Ended(Some(status)),
                    Err(error) => Event::Failed(cannot_serve(error)),
                },
                () = self.signals.pass_on(id) => {}
            }
            if std::mem::replace(&mut was_signalled, true) {
                let _ = process.start_kill();
            } else {
                tell(texts(self.lang).cluster.waits_for_program);
            }
        }
    }
}

#[cfg(unix)]
mod signals {
    use rustix::process::{self, Pid, kill_process};
    use std::io::{self, IsTerminal};
    use tokio::signal::unix::{Signal, SignalKind, signal};

    pub struct Signals {
        interrupt: Signal,
        terminate: Signal,
    }

    impl Signals {
        pub fn new() -> io::Result<Signals> {
            let interrupt = signal(SignalKind::interrupt())?;
            Ok(Signals { interrupt, terminate: signal(SignalKind::terminate())? })
        }

        /// Waits for a signal, and sends it on to a process.
        pub async fn pass_on(&mut self, id: Option<u32>) {
            tokio::select! {
                // A terminal sends Ctrl+C to the program too.
                _ = self.interrupt.recv() => {
                    send(id.filter(|_| !io::stdin().is_terminal()), process::Signal::INT);
                }
                _ = self.terminate.recv() => send(id, process::Signal::TERM),
            }
        }
    }

    pub fn terminate(child: &mut tokio::process::Child) {
        send(child.id(), process::Signal::TERM);
    }

    fn send(id: Option<u32>, signal: process::Signal) {
        if let Some(pid) = id.and_then(|id| Pid::from_raw(id.try_into().ok()?)) {
            let _ = kill_process(pid, signal);
        }
    }
}

#[cfg(windows)]
mod signals {
    use tokio::signal::windows::{CtrlC, ctrl_c};

    pub struct Signals(CtrlC);

    impl Signals {
        pub fn new() -> std::io::Result<Signals> {
            ctrl_c().map(Signals)
        }

        /// Waits for Ctrl+C, which the console sends to the program too.
        pub async fn pass_on(&mut self, _: Option<u32>) {
            self.0.recv().await;
        }
    }

    pub fn terminate(child: &mut tokio::process::Child) {
        let _ = child.start_kill();
    }
}
