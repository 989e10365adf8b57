//! Windows has no signal that asks a process to end, so the program is killed. The processes that
//! it has started get only the console's Ctrl+C.

use super::Signal;
use std::io;
use std::process::ExitStatus;
use tokio::process;
use tokio::signal::windows::{CtrlC, CtrlClose, ctrl_c, ctrl_close};

pub struct Signals(CtrlC, CtrlClose);

impl Signals {
    pub fn new() -> io::Result<Signals> {
        Ok(Signals(ctrl_c()?, ctrl_close()?))
    }

    pub async fn next(&mut self) -> Signal {
        tokio::select! {
            _ = self.0.recv() => Signal::Interrupt,
            _ = self.1.recv() => Signal::HangUp,
        }
    }
}

pub struct Group(process::Child);

impl Group {
    pub fn on_terminal(program: &mut process::Command) -> io::Result<Group> {
        program.kill_on_drop(true).spawn().map(Group)
    }

    pub fn apart(program: &mut process::Command, _mark: Option<String>) -> io::Result<Group> {
        Group::on_terminal(program)
    }

    pub async fn wait(&mut self) -> io::Result<ExitStatus> {
        self.0.wait().await
    }

    pub(super) fn send(&mut self, signal: Signal) {
        // The console sends Ctrl+C to the program too.
        if !matches!(signal, Signal::Interrupt | Signal::Pause | Signal::Resume) {
            let _ = self.0.start_kill();
        }
    }

    pub fn is_empty(&mut self) -> bool {
        self.0.id().is_none()
    }
}

/// A process that is killed has the status 1.
pub fn was_terminated(status: ExitStatus) -> bool {
    status.code() == Some(1)
}
