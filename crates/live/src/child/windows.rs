//! Windows has no signal that asks a process to end, so the program is killed. A job object holds
//! all that it starts.

use super::Signal;
use process_wrap::tokio::{ChildWrapper, CommandWrap, JobObject, KillOnDrop};
use std::io;
use std::mem::replace;
use std::process::ExitStatus;
use tokio::process;
use tokio::signal::windows::{CtrlC, CtrlClose, ctrl_c, ctrl_close};

pub(crate) struct Signals(CtrlC, CtrlClose);

impl Signals {
    pub(crate) fn new() -> io::Result<Signals> {
        Ok(Signals(ctrl_c()?, ctrl_close()?))
    }

    pub(crate) async fn next(&mut self) -> Signal {
        tokio::select! {
            _ = self.0.recv() => Signal::Interrupt,
            _ = self.1.recv() => Signal::HangUp,
        }
    }
}

/// `cmd` doesn't understand the `\"` of an ordinary argument. With `/S`, it removes the outer
/// quotes, and takes the rest as it is written.
pub(crate) fn shell(line: &str) -> process::Command {
    let mut shell = process::Command::new("cmd");
    shell.args(["/D", "/S", "/C"]).raw_arg(format!("\"{line}\""));
    shell
}

/// Ctrl+C doesn't reach the command, nor what it leaves running.
pub(crate) fn detached(command: &mut process::Command) -> &mut process::Command {
    const CREATE_NEW_PROCESS_GROUP: u32 = 0x200;
    command.creation_flags(CREATE_NEW_PROCESS_GROUP)
}

/// The program, and all that it starts. The system kills them when the group is dropped, or when
/// this process ends in whatever way.
pub(crate) struct Group(Box<dyn ChildWrapper>);

impl Group {
    pub(crate) fn on_terminal(program: &mut process::Command) -> io::Result<Group> {
        let mut wrapped = CommandWrap::from(replace(program, process::Command::new("")));
        let job = wrapped.wrap(KillOnDrop).wrap(JobObject).spawn();
        // The program may be started again.
        *program = wrapped.into_command();
        job.map(Group)
    }

    pub(crate) fn apart(
        program: &mut process::Command,
        _mark: Option<String>,
    ) -> io::Result<Group> {
        Group::on_terminal(program)
    }

    /// Waits for the program itself.
    pub(crate) async fn wait(&mut self) -> io::Result<ExitStatus> {
        self.0.inner_mut().wait().await
    }

    pub(super) fn send(&mut self, signal: Signal) {
        // The console sends Ctrl+C to the program too.
        if !matches!(signal, Signal::Interrupt | Signal::Pause | Signal::Resume) {
            let _ = self.0.start_kill();
        }
    }

    pub(super) fn ask_for_stacks(&self, _is_ending: bool) -> bool {
        false
    }

    pub(crate) fn is_empty(&mut self) -> bool {
        matches!(self.0.try_wait(), Ok(Some(_)))
    }
}

/// A process that is killed has the status 1.
pub(crate) fn was_terminated(status: ExitStatus) -> bool {
    status.code() == Some(1)
}
