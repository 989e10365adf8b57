//! The program's process, and the signals that end a run.

use crate::driver::{Event, Events};
use crate::{Error, Stopper};
use signals::Signals;
use std::time::Duration;
use tokio::process::{self, Command};
use tokio::sync::oneshot;

/// How long a program gets to end by itself when the cluster has stopped under it.
const GRACE: Duration = Duration::from_secs(5);

pub struct Child {
    /// `None` if the user starts the programs.
    process: Option<process::Child>,
    signals: Signals,
    stopper: Stopper,
}

impl Child {
    pub fn new(stopper: Stopper) -> Result<Child, Error> {
        Ok(Child { process: None, signals: Signals::new()?, stopper })
    }

    pub fn start(&mut self, program: std::process::Command) -> Result<(), Error> {
        let name = program.get_program().display().to_string();
        let help = "after `--`, write the program and its arguments as in a shell";
        let process = Command::from(program).kill_on_drop(true).spawn();
        let cannot_run = |error| Error::new(format!("can't run {name}: {error}"), help);
        self.process = Some(process.map_err(cannot_run)?);
        Ok(())
    }

    /// Tells the driver when the run is to end. Returns when that is `over` and the process too.
    pub async fn supervise(mut self, events: Events, mut over: oneshot::Receiver<()>) {
        let ending = async {
            let _ = events.send(self.wait(&events).await);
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
    async fn wait(&mut self, events: &Events) -> Event {
        let Some(process) = &mut self.process else {
            tokio::select! {
                () = self.signals.pass_on(None) => {}
                () = self.stopper.stopped() => {}
            }
            return Event::Ended(None);
        };
        let mut was_signalled = false;
        loop {
            let id = process.id();
            tokio::select! {
                status = process.wait() => return match status {
                    Ok(status) => Event::Ended(Some(status)),
                    Err(error) => Event::Failed(error.into()),
                },
                () = self.signals.pass_on(id) => {}
                () = self.stopper.stopped() => signals::terminate(process),
            }
            if std::mem::replace(&mut was_signalled, true) {
                let _ = process.start_kill();
            } else {
                let _ = events.send(Event::Interrupted);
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
