//! How the time to read logs grows with their size, and how it compares with `grep -c ISR`.

use crate::{Row, tell, timed};
use highwater_incident::{Incident, Reader};
use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

/// The bytes of each row, and its files.
pub(crate) const SIZES: [Size; 3] = [(100_000_000, 1), (1_000_000_000, 1), (150_000_000, 5_000)];
pub(crate) const ROWS: [&str; 3] = ["logs, 100 MB", "logs, 1 GB", "logs, 5,000 files"];
/// The larger may take this many times as long as the smaller, and as `grep` takes.
const GROWTH_GOAL: f64 = 12.0;
const GREP_GOAL: f64 = 10.0;

type Size = (usize, usize);

/// A second of a busy broker, after the time. Its last line changes the ISR.
fn second(number: usize, length: usize) -> String {
    let time = format!(
        "[2024-05-{:02} {:02}:{:02}:{:02}",
        1 + number / 86_400,
        number / 3_600 % 24,
        number / 60 % 60,
        number % 60
    );
    let usual = [
        "INFO [GroupCoordinator 1]: Preparing to rebalance group audit in state \
         PreparingRebalance with old generation 17 (__consumer_offsets-7) \
         (kafka.coordinator.group.GroupCoordinator)",
        "INFO [LocalLog partition=orders-0, dir=/var/lib/kafka] Rolled new log segment at offset \
         8812345 in 2 ms. (kafka.log.LocalLog)",
        "INFO Deleted offset index /var/lib/kafka/orders-0/00000000000008712345.index.deleted. \
         (kafka.log.LogSegment)",
        "WARN [ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Error in response for fetch \
         request (type=FetchRequest, replicaId=1, maxWait=500) \
         (kafka.server.ReplicaFetcherThread)\n\
         java.io.IOException: Connection to 2 was disconnected before the response was read\n\
         \tat kafka.server.ReplicaFetcherThread.doWork(ReplicaFetcherThread.scala:107)",
    ];
    let isr = if number.is_multiple_of(2) { "1,2,3" } else { "1,3" };
    let change = format!(
        "INFO [Partition orders-0 broker=1] ISR updated to {isr} and version updated to {number} \
         (kafka.cluster.Partition)"
    );
    let lines = usual.iter().copied().cycle().take(length - 1).chain([&*change]);
    lines.zip(0..).map(|(line, index)| format!("{time},{:03}] {line}\n", 2 * index)).collect()
}

/// Does some work on a folder of logs, and removes it.
fn with_log<T>(
    (bytes, files): Size,
    work: impl FnOnce(&Path, usize) -> io::Result<T>,
) -> io::Result<T> {
    let folder = std::env::temp_dir().join(format!("highwater-bench-{}", std::process::id()));
    let lines = if files == 1 { 500 } else { 140 };
    let seconds = (bytes / files / second(0, lines).len()).max(1);
    fs::create_dir(&folder)?;
    let written = (0..files).try_for_each(|index| {
        let mut file = File::create_new(folder.join(format!("server.log.{index}")))?;
        let mut own = index * seconds..(index + 1) * seconds;
        own.try_for_each(|number| file.write_all(second(number, lines).as_bytes()))
    });
    let result = written.and_then(|()| work(&folder, files * seconds));
    fs::remove_dir_all(&folder)?;
    result
}

fn changes(path: &Path) -> io::Result<usize> {
    let (mut reader, mut piece) = (Reader::default(), vec![0; 1 << 18]);
    for entry in fs::read_dir(path)? {
        let path = entry?.path();
        let mut file = File::open(&path)?;
        reader.open(&path.to_string_lossy());
        while let count @ 1.. = file.read(&mut piece)? {
            reader.push(&piece[..count]);
        }
    }
    let report = Incident::of(reader.finish()).map(|it| it.report(Default::default()));
    Ok(report.map_or(0, |report| report.changes.len()))
}

/// CPU time from the file to the report.
///
/// # Errors
/// If a change is missing from the report.
pub(crate) fn read(size: Size) -> (Duration, Result<String, String>) {
    let measured = with_log(size, |path, written| {
        let (time, found) = timed(|| changes(path));
        let (found, did) = found.map(|found| (found, format!("{found} of {written} changes")))?;
        Ok((time, if found == written { Ok(did) } else { Err(did) }))
    });
    measured.unwrap_or_else(|error| (Duration::MAX, Err(error.to_string())))
}

/// The best of three runs by the wall clock, with the file in the page cache.
fn grep(path: &Path) -> io::Result<Duration> {
    (0..3).try_fold(Duration::MAX, |best, _| {
        let start = Instant::now();
        Command::new("grep").args(["-rc", "ISR"]).arg(path).output()?;
        Ok(best.min(start.elapsed()))
    })
}

/// Whether the goals of the rows that ran were met.
pub(crate) fn report(rows: &[Row]) -> bool {
    let best = |name| rows.iter().find(|row| row.name == name).map(|row| row.best.as_secs_f64());
    let within = |what, ratio: f64, goal: f64| {
        tell(what, &format!("{ratio:.1} x"), &goal.to_string(), ratio <= goal)
    };
    let to_grep = |what, row: usize| {
        let ratio =
            || Some(best(ROWS[row])? / with_log(SIZES[row], |it, _| grep(it)).ok()?.as_secs_f64());
        ratio().is_none_or(|ratio| within(what, ratio, GREP_GOAL))
    };
    let both = best(ROWS[0]).zip(best(ROWS[1]));
    both.is_none_or(|(small, large)| within("logs, 1 GB to 100 MB", large / small, GROWTH_GOAL))
        & to_grep("logs, to grep", 1)
        & to_grep("small logs, to grep", 2)
}
