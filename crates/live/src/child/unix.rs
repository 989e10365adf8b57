//! Signals and process groups.

use super::Signal;
use super::guard::Guard;
use super::terminal::{Terminal, add_sentinel};
use super::{dump, strays};
use rustix::process::{self as os, Pid, WaitOptions};
use std::io;
use std::os::unix::process::ExitStatusExt;
use std::process::{Command, ExitStatus};
use std::sync::LazyLock;
use tokio::process;
use tokio::signal::unix::{self, SignalKind, signal};

/// As under `nohup`. Only `unsafe` code can ask the system, but a shell inherits the answer.
static IGNORES_HANG_UP: LazyLock<bool> = LazyLock::new(|| {
    let probe = Command::new("/bin/sh").args(["-c", "kill -s HUP $$"]).env_clear().output();
    probe.is_ok_and(|probe| probe.status.success())
});

/// The signals that ask this process to end. Each run gets all of them.
pub(crate) struct Signals {
    interrupt: unix::Signal,
    terminate: unix::Signal,
    hang_up: Option<unix::Signal>,
}

impl Signals {
    pub(crate) fn new() -> io::Result<Signals> {
        Ok(Signals {
            interrupt: signal(SignalKind::interrupt())?,
            terminate: signal(SignalKind::terminate())?,
            hang_up: (!*IGNORES_HANG_UP).then(|| signal(SignalKind::hangup())).transpose()?,
        })
    }

    pub(crate) async fn next(&mut self) -> Signal {
        let Signals { interrupt, terminate, hang_up } = self;
        tokio::select! {
            _ = interrupt.recv() => Signal::Interrupt,
            _ = terminate.recv() => Signal::Terminate,
            Some(()) = async { hang_up.as_mut()?.recv().await } => Signal::HangUp,
        }
    }
}

pub(crate) fn shell(line: &str) -> process::Command {
    let mut shell = process::Command::new("/bin/sh");
    shell.args(["-c", line]);
    shell
}

/// Ctrl+C doesn't reach the command, nor what it leaves running.
pub(crate) fn detached(command: &mut process::Command) -> &mut process::Command {
    command.process_group(0)
}

/// The program, and all that it starts. Dropping the group kills them.
pub(crate) struct Group {
    leader: process::Child,
    /// `None` once the group is empty, since the system may then reuse its id.
    id: Option<Pid>,
    terminal: Option<Terminal>,
    sentinel: Option<io::PipeWriter>,
    /// What its processes have in their environment, if they are followed out of the group.
    mark: Option<String>,
    _guard: Option<Guard>,
}

impl Group {
    pub(crate) fn on_terminal(program: &mut process::Command) -> io::Result<Group> {
        Group::start(program, Terminal::open().ok(), None)
    }

    /// Starts a program that can't use the terminal.
    pub(crate) fn apart(program: &mut process::Command, mark: Option<String>) -> io::Result<Group> {
        adopt_orphans();
        Group::start(program, None, mark)
    }

    fn start(
        program: &mut process::Command,
        terminal: Option<Terminal>,
        mark: Option<String>,
    ) -> io::Result<Group> {
        let mut guard = Guard::start();
        let leader = program.process_group(0).spawn()?;
        let id = leader.id().and_then(|id| Pid::from_raw(id.try_into().ok()?));
        if let Some((guard, id)) = guard.as_mut().zip(id) {
            guard.watch(id);
        }
        let sentinel = terminal.as_ref().and(id).and_then(|id| add_sentinel(id).ok());
        Ok(Group { leader, id, terminal, sentinel, mark, _guard: guard })
    }

    /// Waits for the program itself.
    pub(crate) async fn wait(&mut self) -> io::Result<ExitStatus> {
        let Group { leader, id, terminal, .. } = self;
        let Some((terminal, id)) = terminal.as_mut().zip(*id) else { return leader.wait().await };
        loop {
            tokio::select! {
                status = leader.wait() => return status,
                () = terminal.relay(id) => {}
            }
        }
    }

    pub(super) fn send(&mut self, signal: Signal) {
        let signal = match signal {
            Signal::Interrupt => os::Signal::INT,
            Signal::Terminate => os::Signal::TERM,
            Signal::HangUp => os::Signal::HUP,
            Signal::Kill => os::Signal::KILL,
            Signal::Pause => os::Signal::STOP,
            Signal::Resume => os::Signal::CONT,
        };
        adopt_orphans();
        // A suspended process handles no signal.
        let both = [Some(signal), (signal != os::Signal::STOP).then_some(os::Signal::CONT)];
        let both = || both.into_iter().flatten();
        if let Some(id) = self.id {
            let _ = both().try_for_each(|signal| os::kill_process_group(id, signal));
        }
        for stray in self.strays() {
            let _ = both().try_for_each(|signal| os::kill_process(stray, signal));
        }
    }

    /// See [`dump::ask`]. Returns whether any process was asked.
    pub(super) fn ask_for_stacks(&self, is_ending: bool) -> bool {
        let all = self.mark.iter().flat_map(|mark| strays::find(mark, None));
        all.filter(|id| dump::ask(*id, is_ending)).count() > 0
    }

    fn strays(&self) -> Vec<Pid> {
        self.mark.as_ref().map_or_else(Vec::new, |mark| strays::find(mark, self.id))
    }

    /// Call it only after [`Group::wait`].
    pub(crate) fn is_empty(&mut self) -> bool {
        if let Some(id) = self.id {
            self.sentinel = None;
            while let Ok(Some(_)) = os::waitpgid(id, WaitOptions::NOHANG) {}
            self.id = os::test_kill_process_group(id).is_ok().then_some(id);
        }
        self.id.is_none() && self.strays().is_empty()
    }
}

/// Orphans stay in the group until they are reaped, which a container's init may never do.
fn adopt_orphans() {
    #[cfg(target_os = "linux")]
    let _ = os::set_child_subreaper(Some(os::getpid()));
}

impl Drop for Group {
    fn drop(&mut self) {
        self.send(Signal::Kill);
    }
}

/// Whether SIGTERM or SIGKILL ended a process. Shells and Java report them as 128 and the number.
pub(crate) fn was_terminated(status: ExitStatus) -> bool {
    let number = status.signal().or(status.code().map(|code| code - 128));
    [os::Signal::TERM, os::Signal::KILL].iter().any(|signal| Some(signal.as_raw()) == number)
}
