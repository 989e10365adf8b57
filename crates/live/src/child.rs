//! The program's processes, and what ends a run: their exit, a signal, a time limit or a request.

#[cfg(unix)]
mod guard;
#[cfg(unix)]
mod terminal;
#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

use crate::Error;
use crate::circumstances::Exit;
use crate::driver::{Event, Events};
use std::future::pending;
use std::io;
use std::pin::pin;
use std::process::{Command, ExitStatus};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Notify, oneshot};
use tokio::time::{Instant, sleep, sleep_until};
#[cfg(unix)]
use unix::{Group, Signals, was_terminated};
#[cfg(windows)]
use windows::{Group, Signals, was_terminated};

/// How long a program gets to end before it is killed, as with `docker stop`.
const GRACE: Duration = Duration::from_secs(10);
/// The same for the processes that it leaves behind.
const LEFTOVERS_GRACE: Duration = Duration::from_secs(3);
/// Only its parent can wait for a process, so those are polled.
const POLL: Duration = Duration::from_millis(5);

/// Ends a run and its program, from any thread.
#[derive(Clone, Default)]
pub struct Stopper(Arc<Notify>);

impl Stopper {
    pub fn stop(&self) {
        self.0.notify_one();
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Signal {
    Interrupt,
    Terminate,
    HangUp,
    Kill,
}

pub struct Child {
    /// `None` if the user starts the programs.
    group: Option<Group>,
    signals: Signals,
    pub stopper: Stopper,
    deadline: Option<Instant>,
}

impl Child {
    pub fn new(time_limit: Option<Duration>) -> io::Result<Child> {
        let deadline = time_limit.and_then(|limit| Instant::now().checked_add(limit));
        Ok(Child { group: None, signals: Signals::new()?, stopper: Stopper::default(), deadline })
    }

    pub fn start(&mut self, program: Command) -> Result<(), Error> {
        let name = program.get_program().display().to_string();
        let help = "after `--`, write the program and its arguments as in a shell";
        let cannot_run = |error| Error::new(format!("can't run {name}: {error}"), help);
        self.group = Some(Group::start(program).map_err(cannot_run)?);
        Ok(())
    }

    /// Tells the driver when the run is to end. Returns when the processes have ended, and the
    /// receiver of `running` is dropped.
    pub async fn supervise(self, events: Events, mut running: oneshot::Sender<()>) {
        let Child { group, mut signals, stopper, deadline } = self;
        let stop = async {
            tokio::select! {
                () = stopper.0.notified() => {}
                () = until(deadline) => {}
                () = running.closed() => {}
            }
        };
        if let Some(group) = group {
            if let Err(error) = see_out(group, &mut signals, stop, &events).await {
                let _ = events.send(Event::Failed(error.into()));
            }
        } else {
            tokio::select! {
                () = stop => {}
                _ = signals.next() => {}
            }
            let _ = events.send(Event::Ended(Exit::Normal));
        }
        running.closed().await;
    }
}

/// The first signal is for the program, which needs its brokers to close. The second kills it.
async fn see_out(
    mut group: Group,
    signals: &mut Signals,
    stop: impl Future<Output = ()>,
    events: &Events,
) -> io::Result<()> {
    let (mut stop, mut deadline) = (pin!(stop), None);
    let (mut was_signalled, mut was_stopped) = (false, false);
    let status = loop {
        let signal = tokio::select! {
            biased;
            status = group.wait() => break status?,
            signal = signals.next() => match std::mem::replace(&mut was_signalled, true) {
                // A terminal that closes and its shell each send a hang-up.
                true if signal != Signal::HangUp => Signal::Kill,
                _ => signal,
            },
            () = &mut stop, if !was_stopped => {
                was_stopped = true;
                Signal::Terminate
            }
            () = until(deadline) => Signal::Kill,
        };
        group.send(signal);
        match signal {
            // An interactive program may go on after Ctrl+C.
            Signal::Interrupt => drop(events.send(Event::Interrupted)),
            Signal::Terminate | Signal::HangUp => {
                deadline.get_or_insert(Instant::now() + GRACE);
            }
            Signal::Kill => deadline = None,
        }
    };
    let ended = Event::Ended(exit(status, was_stopped && !was_signalled));
    let soon = Instant::now() + LEFTOVERS_GRACE;
    if was_signalled || was_stopped {
        // A wrapper such as `sh -c` ends at once, while its service still needs the brokers.
        wait_for_all(&mut group, signals, deadline.unwrap_or(soon)).await;
        let _ = events.send(ended);
    } else {
        let _ = events.send(ended);
        group.send(Signal::Terminate);
        wait_for_all(&mut group, signals, soon).await;
    }
    Ok(())
}

async fn wait_for_all(group: &mut Group, signals: &mut Signals, deadline: Instant) {
    while !group.is_empty() && Instant::now() < deadline {
        tokio::select! {
            () = sleep(POLL) => {}
            _ = signals.next() => break,
        }
    }
}

fn exit(status: ExitStatus, was_stopped: bool) -> Exit {
    match (status.success(), was_stopped) {
        (true, false) => Exit::Normal,
        (true, true) => Exit::Stopped,
        (false, true) if was_terminated(status) => Exit::Terminated,
        (false, _) => Exit::Failed(status.to_string()),
    }
}

async fn until(deadline: Option<Instant>) {
    match deadline {
        Some(deadline) => sleep_until(deadline).await,
        None => pending().await,
    }
}
