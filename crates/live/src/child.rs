//! The program's processes, and what ends a run: their exit, a signal, a time limit or a request.

#[cfg(unix)]
mod dump;
#[cfg(unix)]
mod guard;
#[cfg(unix)]
mod strays;
#[cfg(unix)]
mod terminal;
#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

use crate::Error;
use crate::circumstances::{Exit, Stop};
use crate::driver::{Event, Events};
use crate::hooks::Killer;
use highwater_sim::schedule::ProgramAction;
use std::ffi::OsStr;
use std::future::pending;
use std::io;
use std::mem::replace;
use std::pin::{Pin, pin};
use std::process::{Command, ExitStatus};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::process;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::sync::{Notify, oneshot};
use tokio::time::{Instant, sleep, sleep_until};
#[cfg(unix)]
use unix::was_terminated;
#[cfg(unix)]
pub(crate) use unix::{Group, Signals, detached, shell};
#[cfg(windows)]
use windows::was_terminated;
#[cfg(windows)]
pub(crate) use windows::{Group, Signals, detached, shell};

/// How long a program gets to end before it is killed, as with `docker stop`.
const GRACE: Duration = Duration::from_secs(10);
/// The same for the processes that it leaves behind.
const LEFTOVERS_GRACE: Duration = Duration::from_secs(3);
/// How long a process gets to print its stacks.
const DUMP: Duration = Duration::from_secs(1);
/// Only its parent can wait for a process, so those are polled.
const POLL: Duration = Duration::from_millis(5);

/// A command for a program that the user has named as in a shell.
pub fn command(program: impl AsRef<OsStr>) -> Command {
    // By itself, Windows finds only `.exe`, and `npm` is `npm.cmd`.
    #[cfg(windows)]
    if let Ok(path) = which::which(&program) {
        return Command::new(path);
    }
    Command::new(program)
}

/// Ends a run and its program, from any thread.
#[derive(Clone, Default)]
pub struct Stopper(Arc<Notify>, Arc<AtomicBool>);

impl Stopper {
    pub fn stop(&self) {
        self.0.notify_one();
    }

    /// Before the program ends, it is asked for its threads' stacks.
    pub(crate) fn want_stacks(&self) {
        self.1.store(true, Ordering::Relaxed);
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Signal {
    Interrupt,
    Terminate,
    HangUp,
    Kill,
    Pause,
    Resume,
}

pub(crate) type Orders = UnboundedSender<ProgramAction>;

/// Whose program it is.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Keeping {
    /// The user's: it shares the terminal, and the run ends when it does.
    Attended,
    /// A test's: the run goes on without it. With this text in its environment, a process belongs
    /// to it even outside its group.
    Tested(String),
}

pub(crate) struct Child {
    /// `None` if the user starts the programs.
    program: Option<(process::Command, Keeping)>,
    group: Option<Group>,
    signals: Signals,
    pub stopper: Stopper,
    pub killer: Option<Killer>,
    deadline: Option<Instant>,
    orders: UnboundedReceiver<ProgramAction>,
}

/// What a supervisor listens to, and whom it tells.
struct Watch<'a, F> {
    signals: Signals,
    stop: Pin<&'a mut F>,
    orders: UnboundedReceiver<ProgramAction>,
    events: &'a Events,
    killer: Option<Killer>,
    wants_stacks: &'a AtomicBool,
    is_tested: bool,
}

/// What follows the end of the program's processes.
enum Sequel {
    EndOfRun,
    Wait,
    Start,
}

impl Child {
    /// Also gives the way to crash, stop, start, pause and resume the program.
    pub(crate) fn new(time_limit: Option<Duration>) -> io::Result<(Child, Orders)> {
        let deadline = time_limit.and_then(|limit| Instant::now().checked_add(limit));
        let (signals, stopper, (sender, orders)) =
            (Signals::new()?, Stopper::default(), unbounded_channel());
        let (program, group, killer) = Default::default();
        Ok((Child { program, group, signals, stopper, killer, deadline, orders }, sender))
    }

    pub(crate) fn set_program(&mut self, program: Command, keeping: Keeping) {
        self.program = Some((program.into(), keeping));
    }

    pub(crate) fn start(&mut self) -> Result<(), Error> {
        self.group = self.program.as_mut().map(start).transpose()?;
        Ok(())
    }

    /// Tells the driver when the run is to end. Returns when the processes have ended, and the
    /// receiver of `running` is dropped.
    pub(crate) async fn supervise(self, events: Events, mut running: oneshot::Sender<()>) {
        let Child { program, group, signals, stopper, killer, deadline, orders } = self;
        {
            let stop = pin!(async {
                tokio::select! {
                    () = stopper.0.notified() => {}
                    () = until(deadline) => drop(events.send(Event::Stopping(Stop::TimeLimit))),
                    () = running.closed() => {}
                }
            });
            let is_tested = matches!(program, Some((_, Keeping::Tested(_))));
            let (events, wants_stacks) = (&events, &*stopper.1);
            let mut watch =
                Watch { signals, stop, orders, events, killer, wants_stacks, is_tested };
            if let Err(error) = watch.follow(program, group).await {
                let _ = events.send(Event::Failed(error));
            }
        }
        running.closed().await;
    }
}

fn start((program, keeping): &mut (process::Command, Keeping)) -> Result<Group, Error> {
    let name = program.as_std().get_program().display().to_string();
    let help = "after `--`, write the program and its arguments as in a shell";
    let group = match keeping {
        Keeping::Attended => Group::on_terminal(program),
        Keeping::Tested(mark) => Group::apart(program, Some(mark.clone())),
    };
    group.map_err(|error| Error::new(format!("can't run {name}: {error}"), help))
}

impl<F: Future<Output = ()>> Watch<'_, F> {
    /// Follows the program through its starts.
    async fn follow(
        &mut self,
        mut program: Option<(process::Command, Keeping)>,
        mut group: Option<Group>,
    ) -> Result<(), Error> {
        loop {
            let sequel = match group.take() {
                Some(group) => self.see_out(group).await?,
                None => Sequel::Wait,
            };
            match sequel {
                Sequel::EndOfRun => return Ok(()),
                Sequel::Wait if !self.awaits_start().await => break,
                Sequel::Wait | Sequel::Start => group = program.as_mut().map(start).transpose()?,
            }
        }
        let exit = if program.is_some() { Exit::Terminated } else { Exit::Normal };
        let _ = self.events.send(Event::Ended(exit));
        Ok(())
    }

    /// `false` if the run is to end first.
    async fn awaits_start(&mut self) -> bool {
        loop {
            tokio::select! {
                () = &mut self.stop => return false,
                _ = self.signals.next() => {
                    self.note_signal();
                    return false;
                }
                Some(order) = self.orders.recv() => if order == ProgramAction::Start {
                    return true;
                },
            }
        }
    }

    /// The first signal is for the program, which needs its brokers to close. The second kills it.
    async fn see_out(&mut self, mut group: Group) -> io::Result<Sequel> {
        let (mut deadline, mut taken_down) = (None, None);
        let (mut was_signalled, mut was_stopped, mut was_killed) = (false, false, false);
        let status = loop {
            let signal = tokio::select! {
                biased;
                status = group.wait() => break status?,
                signal = self.signals.next() => match replace(&mut was_signalled, true) {
                    // A terminal that closes and its shell each send a hang-up.
                    true if signal != Signal::HangUp => Signal::Kill,
                    _ if self.is_tested => Signal::Terminate,
                    _ => signal,
                },
                () = &mut self.stop, if !was_stopped => {
                    was_stopped = true;
                    Signal::Terminate
                }
                Some(order) = self.orders.recv() => match signal_for(order, &mut taken_down) {
                    Some(signal) => signal,
                    None => continue,
                },
                () = until(deadline) => Signal::Kill,
            };
            was_killed |= signal == Signal::Kill;
            self.send(signal, &mut group).await;
            match signal {
                // An interactive program may go on after Ctrl+C.
                Signal::Interrupt => drop(self.events.send(Event::Interrupted)),
                Signal::Terminate | Signal::HangUp => {
                    deadline.get_or_insert(Instant::now() + GRACE);
                }
                Signal::Kill => deadline = None,
                Signal::Pause | Signal::Resume => {}
            }
        };
        let (is_asked, soon) = (was_signalled || was_stopped, Instant::now() + LEFTOVERS_GRACE);
        let exit = exit(status, was_stopped && !was_signalled);
        if is_asked || taken_down.is_some() {
            // A wrapper such as `sh -c` ends at once, while its service still needs the brokers.
            let deadline = deadline.unwrap_or(soon);
            let is_cut = wait_for_all(&mut group, &mut self.signals, deadline).await;
            if let Some(killer) = self.killer.as_ref().filter(|_| !was_killed) {
                killer.finish(deadline).await;
            }
            if was_signalled || is_cut {
                self.note_signal();
            }
            let sequel = taken_down.filter(|_| !is_asked && !is_cut);
            let _ =
                self.events.send(if sequel.is_some() { Event::Down } else { Event::Ended(exit) });
            return Ok(sequel.unwrap_or(Sequel::EndOfRun));
        }
        if let Some(killer) = &self.killer {
            // The launcher may have ended without its service.
            let _ = killer.kill().await;
        }
        let _ =
            self.events.send(if self.is_tested { Event::Exited(exit) } else { Event::Ended(exit) });
        group.send(Signal::Terminate);
        wait_for_all(&mut group, &mut self.signals, soon).await;
        Ok(if self.is_tested { Sequel::Wait } else { Sequel::EndOfRun })
    }

    fn note_signal(&self) {
        let _ = self.events.send(Event::Stopping(Stop::Signal));
    }

    async fn send(&self, signal: Signal, group: &mut Group) {
        let is_kill = signal == Signal::Kill;
        if self.wants_stacks.load(Ordering::Relaxed) && group.ask_for_stacks(is_kill) {
            sleep(DUMP).await;
        }
        if let Some(killer) = self.killer.as_ref().filter(|_| is_kill)
            && let Err(error) = killer.kill().await
        {
            let _ = self.events.send(Event::KillFailed(error));
        }
        group.send(signal);
    }
}

/// `taken_down` says what follows once the script has ended the program. A start waits for that.
fn signal_for(order: ProgramAction, taken_down: &mut Option<Sequel>) -> Option<Signal> {
    match order {
        ProgramAction::Crash | ProgramAction::Stop => {
            *taken_down = Some(Sequel::Wait);
            Some(if order == ProgramAction::Crash { Signal::Kill } else { Signal::Terminate })
        }
        ProgramAction::Pause => Some(Signal::Pause),
        ProgramAction::Resume => Some(Signal::Resume),
        _ => {
            taken_down.iter_mut().for_each(|sequel| *sequel = Sequel::Start);
            None
        }
    }
}

/// Returns whether a signal cut the wait short.
async fn wait_for_all(group: &mut Group, signals: &mut Signals, deadline: Instant) -> bool {
    while !group.is_empty() && Instant::now() < deadline {
        tokio::select! {
            () = sleep(POLL) => {}
            _ = signals.next() => return true,
        }
    }
    false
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
