//! Ends the program if this process can't: after SIGKILL, or a panic that aborts.

use rustix::process::Pid;
use std::io::Write;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};

/// Its input closes when this process ends, in whatever way.
const SCRIPT: &str = r#"read group && { read rest; kill -s KILL -- "-$group"; }"#;

/// A shell in a process group of its own, which signals to ours don't reach.
pub(crate) struct Guard(Child);

impl Guard {
    /// `None` on a system without a shell.
    pub(crate) fn start() -> Option<Guard> {
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", SCRIPT]).env_clear().process_group(0);
        shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
        shell.spawn().ok().map(Guard)
    }

    pub(crate) fn watch(&mut self, group: Pid) {
        if let Some(input) = &mut self.0.stdin {
            let _ = writeln!(input, "{}", group.as_raw_nonzero());
        }
    }
}

impl Drop for Guard {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}
