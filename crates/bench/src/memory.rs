//! The most memory that a row's work takes, in a process of its own. Only Linux says that.

use crate::{Row, tell};
use std::process::Command;
use std::{env, fs};

/// With this option and a row's name, the program only prints [`own_peak`].
pub(crate) const OPTION: &str = "--memory-of";

/// Does a row's work, and returns the most bytes that this process has had.
pub(crate) fn own_peak(row: &Row) -> Option<u64> {
    (row.work)().1.ok()?;
    let status = fs::read_to_string("/proc/self/status").ok()?;
    Some(1_024 * status.split_once("VmHWM:")?.1.split_whitespace().next()?.parse::<u64>().ok()?)
}

/// The same in a new process, if the row is among those that ran.
pub(crate) fn peak(rows: &[Row], name: &str) -> Option<u64> {
    rows.iter().find(|row| row.name == name)?;
    let output = Command::new(env::current_exe().ok()?).args([OPTION, name]).output().ok()?;
    String::from_utf8(output.stdout).ok()?.trim().parse().ok()
}

/// The ratio of two rows, if both ran, and whether its goal was met.
pub(crate) fn report_ratio(rows: &[Row], [more, less]: [&str; 2], goal: f64) -> bool {
    peak(rows, more).zip(peak(rows, less)).is_none_or(|(more, less)| {
        let (ratio, what) =
            (more as f64 / less as f64, format!("  memory ({} MB)", more / 1_000_000));
        tell(&what, &format!("{ratio:.2} x"), &goal.to_string(), ratio <= goal)
    })
}
