//! Has a stalled program print its threads' stacks. It needs Linux's `/proc`, and does nothing
//! elsewhere.
//!
//! A JVM goes on afterwards, but Go and Python end. So those two are asked only if that takes no
//! shutdown from them.

use rustix::process::{Pid, Signal, kill_process};
use std::fs::{self, File};
use std::io::Read;

/// The section with Go's build id is at the start of an executable.
const HEAD_BYTES: u64 = 8 << 10;

/// `is_ending` if the process is about to be killed anyway. Returns whether it was asked.
pub(crate) fn ask(id: Pid, is_ending: bool) -> bool {
    let folder = format!("/proc/{}", id.as_raw_nonzero());
    let read = |name: &str| fs::read(format!("{folder}/{name}")).unwrap_or_default();
    let has = |bytes: &[u8], text: &str| String::from_utf8_lossy(bytes).contains(text);
    let (status, mut head) = (String::from_utf8_lossy(&read("status")).into_owned(), Vec::new());
    let _ = File::open(format!("{folder}/exe"))
        .and_then(|it| it.take(HEAD_BYTES).read_to_end(&mut head));
    let is_python = fs::read_link(format!("{folder}/exe")).is_ok_and(|path| {
        path.file_name().is_some_and(|it| it.as_encoded_bytes().starts_with(b"python"))
    });
    let signal = if has(&read("maps"), "libjvm.so") {
        (!is_ending).then_some(Signal::QUIT)
    } else if is_python {
        (is_ending || !catches(&status, Signal::TERM)).then_some(Signal::ABORT)
    } else {
        (is_ending && has(&head, "Go\0\0")).then_some(Signal::QUIT)
    };
    // Without a handler, either signal would only end the process.
    let Some(signal) = signal.filter(|signal| catches(&status, *signal)) else { return false };
    #[cfg(target_os = "linux")]
    {
        use rustix::process::{Resource, Rlimit, prlimit};
        let _ = prlimit(Some(id), Resource::Core, Rlimit { current: Some(0), maximum: Some(0) });
    }
    kill_process(id, signal).is_ok()
}

fn catches(status: &str, signal: Signal) -> bool {
    let mask = status.lines().find_map(|line| line.strip_prefix("SigCgt:"));
    let mask = mask.and_then(|mask| u64::from_str_radix(mask.trim(), 16).ok());
    mask.is_some_and(|mask| mask >> (signal.as_raw() - 1) & 1 == 1)
}
