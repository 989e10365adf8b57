//! Shares the terminal with a program that is in another process group.
//!
//! Only one group can read a terminal and get its Ctrl+C. That stays ours, which may include `make`
//! or a pager, until the system suspends the program for using the terminal.

use nix::sys::signal::{SIGTTOU, SigSet, SigmaskHow};
use nix::unistd::{self, getpgrp, getsid, tcgetpgrp, tcsetpgrp};
use rustix::process::{self as os, Pid, Signal, WaitId, WaitIdOptions};
use std::fs::File;
use std::io::{self, PipeWriter};
use std::os::unix::process::CommandExt;
use std::process::{Command, Stdio};
use std::thread;
use tokio::signal::unix::{self, SignalKind, signal};

pub(crate) struct Terminal {
    device: File,
    is_lent: bool,
    child_changed: unix::Signal,
    suspended: unix::Signal,
    resumed: unix::Signal,
    resized: unix::Signal,
}

impl Terminal {
    /// Fails if this process has no terminal.
    pub(crate) fn open() -> io::Result<Terminal> {
        let listen = |to: Signal| signal(SignalKind::from_raw(to.as_raw()));
        Ok(Terminal {
            device: File::open("/dev/tty")?,
            is_lent: false,
            child_changed: listen(Signal::CHILD)?,
            suspended: listen(Signal::TSTP)?,
            resumed: listen(Signal::CONT)?,
            resized: listen(Signal::WINCH)?,
        })
    }

    /// Handles one signal, so that the shell sees the tool and the program as one job.
    pub(crate) async fn relay(&mut self, program: Pid) {
        tokio::select! {
            _ = self.child_changed.recv() => self.follow(program),
            _ = self.suspended.recv() => self.suspend(program),
            _ = self.resumed.recv() => send(program, Signal::CONT),
            _ = self.resized.recv() => send(program, Signal::WINCH),
        }
    }

    fn follow(&mut self, program: Pid) {
        let stop =
            os::waitid(WaitId::Pgid(Some(program)), WaitIdOptions::STOPPED | WaitIdOptions::NOHANG);
        let cause = stop.ok().flatten().and_then(|stop| stop.stopping_signal());
        match cause.and_then(Signal::from_named_raw) {
            Some(Signal::TTIN | Signal::TTOU) if tcgetpgrp(&self.device) == Ok(getpgrp()) => {
                let group = unistd::Pid::from_raw(program.as_raw_nonzero().get());
                self.is_lent = tcsetpgrp(&self.device, group).is_ok();
                send(program, Signal::CONT);
            }
            Some(Signal::TTIN | Signal::TTOU) => self.suspend(program),
            Some(Signal::TSTP) if self.is_lent => self.suspend(program),
            _ => {}
        }
    }

    fn suspend(&mut self, program: Pid) {
        self.take_back();
        if getsid(None) == Ok(getpgrp()) {
            // As under `ssh -t`, there is no shell that could resume the job.
            return send(program, Signal::CONT);
        }
        send(program, Signal::TSTP);
        let _ = os::kill_process(os::getpid(), Signal::STOP);
    }

    fn take_back(&mut self) {
        // Unless it is blocked, SIGTTOU suspends a process that does this from the background.
        if std::mem::take(&mut self.is_lent)
            && let Ok(mask) = SigSet::from(SIGTTOU).thread_swap_mask(SigmaskHow::SIG_BLOCK)
        {
            let _ = tcsetpgrp(&self.device, getpgrp());
            let _ = mask.thread_set_mask();
        }
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        self.take_back();
    }
}

/// Adds an idle process to the group, until the pipe is dropped. It is suspended when any member
/// wants the terminal, which shows that even behind a wrapper that ignores the signal.
pub(crate) fn add_sentinel(group: Pid) -> io::Result<PipeWriter> {
    let ((input, pipe), mut cat) = (io::pipe()?, Command::new("cat"));
    cat.stdin(input).stdout(Stdio::null()).stderr(Stdio::null());
    cat.process_group(group.as_raw_nonzero().get());
    // `spawn` waits if the process is suspended while it starts.
    thread::spawn(move || {
        let mut sentinel = cat.spawn()?;
        // A member that was suspended before this tries again.
        send(group, Signal::CONT);
        sentinel.wait()
    });
    Ok(pipe)
}

fn send(group: Pid, signal: Signal) {
    let _ = os::kill_process_group(group, signal);
}
