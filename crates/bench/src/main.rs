//! Measures the simulation against fixed anchors, in CPU time and as ratios: `cargo xtask bench`.
//!
//! The machine may be shared, so only the rows of one run are compared: all are run in turn, round
//! after round, and the best of each counts.
#![expect(clippy::print_stdout, reason = "its output is its purpose")]

mod cluster;
mod drill;
mod groups;
mod hold;
mod large;
mod logs;
mod memory;
mod probe;
mod queue;
mod record;
mod search;
mod table;
mod why;

use cpu_time::ProcessTime;
use highwater_sim::{Run, Schedule};
use std::env;
use std::hint::black_box;
use std::process::ExitCode;
use std::time::Duration;

// As in the tool.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// A run may take this many times as long with every guarantee checked as without.
const CHECKED_GOAL: f64 = 1.5;
/// How many times as long as the probe with history these rows may take. For searches and large
/// scripts that counts with the usual 600 s only, since they ignore the options. For a search, 10
/// is about 1,000 schedules a second.
const GOALS: [(&str, f64); 7] = [
    (RECORDED, 5.0),
    (BATCHED, 3.5),
    (CRASHES, 10.0),
    (FOUR_KINDS, 10.0),
    (ODDS, 5.0),
    (large::ROLL, 35.0),
    (large::THIRTY_ALONE, 1.0),
];
const USAGE: &str = "options: --seconds N (simulated, 600), --rate N (records a second, 1000), \
                     --rounds N (5), --only TEXT (rows with this in their names)";

struct Options {
    seconds: u64,
    rate: u64,
    rounds: u64,
    /// Part of the names of the rows to be run beside the anchor.
    only: String,
}

/// Work to be timed; it tells what it did, or why its time means nothing.
struct Row {
    name: &'static str,
    work: Work,
    best: Duration,
    did: Result<String, String>,
}

type Work = Box<dyn Fn() -> (Duration, Result<String, String>)>;

impl Row {
    fn new(name: &'static str, work: Work) -> Row {
        Row { name, work, best: Duration::MAX, did: Err(String::new()) }
    }
}

fn main() -> ExitCode {
    if env::args().nth(1).as_deref() == Some(memory::OPTION) {
        let rows = rows(&read_options(std::iter::empty()).expect("there are defaults"));
        let row = rows.iter().find(|row| env::args().nth(2).as_deref() == Some(row.name));
        row.and_then(memory::own_peak).iter().for_each(|peak| println!("{peak}"));
        return ExitCode::SUCCESS;
    }
    let Some(options) = read_options(env::args().skip(1)) else {
        println!("{USAGE}");
        return ExitCode::FAILURE;
    };
    let Options { seconds, rate, rounds, ref only } = options;
    println!("{seconds} simulated seconds, {rate} records/s; CPU time, best of {rounds} rounds");
    let mut rows = rows(&options);
    rows.retain(|row| row.name == PROBE || row.name.contains(only));
    for _ in 0..rounds {
        for row in &mut rows {
            let (time, did) = (row.work)();
            row.best = row.best.min(time);
            row.did = did;
        }
    }
    let good = report(&rows)
        & report_ratio(&rows, "why, 300 to 30", [WHY_MANY, WHY_FEW], why::GOAL)
        & report_ratio(&rows, "causes to run", [WITH_CAUSES, FIVE_FAULTS], why::CAUSES_GOAL)
        & report_ratio(&rows, "group to no group", [MEMBER, PLAIN], groups::GOAL)
        & report_ratio(&rows, "transactions to none", [TRANSACTIONAL, PLAIN], groups::GOAL)
        & report_ratio(&rows, "drill, tenfold", [DRILL_MANY, DRILL_FEW], drill::GOAL)
        & memory::report_ratio(&rows, [DRILL_MANY, DRILL_FEW], drill::GOAL)
        & report_ratio(&rows, "table to its runs", [TABLE, TABLE_RUNS], table::GOAL)
        & report_ratio(&rows, "all cores to one", [TABLE_CORES, TABLE], table::CORES_GOAL)
        & large::report(&rows)
        & logs::report(&rows)
        & (!only.is_empty() || report_recording(&rows, &options));
    if good { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn read_options(mut arguments: impl Iterator<Item = String>) -> Option<Options> {
    let mut options = Options { seconds: 600, rate: 1_000, rounds: 5, only: String::new() };
    while let Some(name) = arguments.next() {
        let value = arguments.next()?;
        if name == "--only" {
            options.only = value;
            continue;
        }
        let value = value.parse().ok().filter(|&value| value > 0)?;
        match name.as_str() {
            "--seconds" => options.seconds = value,
            "--rate" => options.rate = value,
            "--rounds" => options.rounds = value,
            _ => return None,
        }
    }
    Some(options)
}

const PROBE: &str = "probe with history";
const UNRECORDED: &str = "cluster, not recorded";
const RECORDED: &str = "cluster, linger.ms=0";
const BATCHED: &str = "cluster, linger.ms=5";
const CRASHES: &str = "search, a crash";
const FOUR_KINDS: &str = "search, four kinds";
const ODDS: &str = "odds of a loss";
const PLAIN: &str = "consumer, no group";
const MEMBER: &str = "consumer, in a group";
const TRANSACTIONAL: &str = "producer, transactions";
const WHY_FEW: &str = "why, 30 partitions";
const WHY_MANY: &str = "why, 300 partitions";
const FIVE_FAULTS: &str = "five faults";
const WITH_CAUSES: &str = "five faults, causes";
const DRILL_FEW: &str = "drill, 20,000";
const DRILL_MANY: &str = "drill, 200,000";
const TABLE_RUNS: &str = "table, runs alone";
const TABLE: &str = "table, one core";
const TABLE_CORES: &str = "table, all cores";
/// Clusters of which the guarantees are checked: without checks, and with them.
const CHECKED: [(&str, &str); 2] =
    [(RECORDED, "3 brokers, checked"), ("50 brokers", "50 brokers, checked")];
/// Simulated seconds of the large one, which does more in each.
const LARGE_SECONDS: u64 = 60;

fn rows(options: &Options) -> Vec<Row> {
    let &Options { seconds, rate, .. } = options;
    let probe = move |history| {
        let (time, outcome) = timed(|| probe::run(probe::Setting { seconds, rate, history }));
        (time, probe_work(&outcome, seconds * rate, history))
    };
    let measured = move |schedule: Schedule, run: fn(Schedule) -> Run| {
        let records = schedule.end.0 / 1_000_000 * rate;
        let (time, run) = timed(|| run(schedule));
        (time, cluster::work_of(&run, records))
    };
    let small = move |linger_ms, run| measured(cluster::schedule(seconds, rate, linger_ms), run);
    let large = move |run| measured(cluster::large(LARGE_SECONDS, rate), run);
    let row = Row::new;
    let rows = [
        row(
            "heap hold at 64",
            Box::new(|| (timed(hold::run).0, Ok(format!("{} turns", hold::TURNS)))),
        ),
        row("probe", Box::new(move || probe(false))),
        row(PROBE, Box::new(move || probe(true))),
        row(UNRECORDED, Box::new(move || small(0, record::unrecorded))),
        row(RECORDED, Box::new(move || small(0, cluster::run))),
        row(BATCHED, Box::new(move || small(5, cluster::run))),
        row(CHECKED[0].1, Box::new(move || small(0, cluster::checked))),
        row(CHECKED[1].0, Box::new(move || large(cluster::run))),
        row(CHECKED[1].1, Box::new(move || large(cluster::checked))),
        row(PLAIN, Box::new(move || groups::clients(["", ""], seconds, rate))),
        row(MEMBER, Box::new(move || groups::clients(["", "group.id=audit"], seconds, rate))),
        row(
            TRANSACTIONAL,
            Box::new(move || groups::clients(["transactional.id=web", ""], seconds, rate)),
        ),
        row(CRASHES, Box::new(|| search::schedules("crash=1"))),
        row(FOUR_KINDS, Box::new(|| search::schedules("crash=1,pause=1,cut=1,restart=1"))),
        row(logs::ROWS[0], Box::new(|| logs::read(logs::SIZES[0]))),
        row(logs::ROWS[1], Box::new(|| logs::read(logs::SIZES[1]))),
        row(logs::ROWS[2], Box::new(|| logs::read(logs::SIZES[2]))),
        row(ODDS, Box::new(search::odds_of_a_loss)),
        row(WHY_FEW, Box::new(|| why::everything(30))),
        row(WHY_MANY, Box::new(|| why::everything(300))),
        row(FIVE_FAULTS, Box::new(|| why::five_faults(false))),
        row(WITH_CAUSES, Box::new(|| why::five_faults(true))),
        row(DRILL_FEW, Box::new(|| drill::everything(drill::SIZES[0]))),
        row(DRILL_MANY, Box::new(|| drill::everything(drill::SIZES[1]))),
        row(TABLE_RUNS, Box::new(table::runs_alone)),
        row(TABLE, Box::new(|| table::whole(false))),
        row(TABLE_CORES, Box::new(|| table::whole(true))),
    ];
    rows.into_iter().chain(large::rows()).collect()
}

/// What the probe did.
///
/// # Errors
/// If records are missing.
fn probe_work(outcome: &probe::Outcome, records: u64, history: bool) -> Result<String, String> {
    let (log_end, last) = outcome.recorded();
    let acknowledged = outcome.acknowledged;
    let least = records - records / 100;
    if acknowledged < least || (history && log_end < least) {
        return Err(format!("{acknowledged} of {records} acknowledged, last at {last} ns"));
    }
    Ok(format!("{} events, {} changes", outcome.events, outcome.history.len()))
}

/// CPU time of some work; dropping its result is not part of it.
fn timed<T>(work: impl FnOnce() -> T) -> (Duration, T) {
    let start = ProcessTime::now();
    let result = black_box(work());
    (start.elapsed(), result)
}

fn report(rows: &[Row]) -> bool {
    let anchor = rows.iter().find(|row| row.name == PROBE).map_or(Duration::MAX, |row| row.best);
    let mut good = true;
    for Row { name, best, did, .. } in rows {
        let ratio = best.as_secs_f64() / anchor.as_secs_f64();
        let goal = GOALS.iter().find(|(own, _)| own == name).map(|(_, goal)| *goal);
        let verdict = match (did, goal) {
            (Err(_), _) => "WORK NOT DONE".to_owned(),
            (Ok(_), None) => String::new(),
            (Ok(_), Some(goal)) if ratio <= goal => format!("goal {goal} met"),
            (Ok(_), Some(goal)) => format!("OVER the goal {goal}"),
        };
        good &= did.is_ok() && goal.is_none_or(|goal| ratio <= goal);
        let milliseconds = best.as_secs_f64() * 1e3;
        let did = did.as_ref().unwrap_or_else(|error| error);
        println!("{name:<22}{milliseconds:>9.1} ms {ratio:>6.2} x probe  {verdict:<18} ({did})");
    }
    good
}

/// The ratio of two rows, if both ran, and whether its goal was met.
fn report_ratio(rows: &[Row], what: &str, [more, less]: [&str; 2], goal: f64) -> bool {
    let best = |name| rows.iter().find(|row| row.name == name).map(|row| row.best.as_secs_f64());
    let ratio = best(more).zip(best(less)).map(|(more, less)| more / less);
    ratio.is_none_or(|ratio| tell(what, &format!("{ratio:.2} x"), &goal.to_string(), ratio <= goal))
}

/// Prints a figure beside its goal, and returns whether that was met.
fn tell(what: &str, measured: &str, goal: &str, met: bool) -> bool {
    let verdict = if met { "met" } else { "MISSED" };
    println!("{what:<22}{measured:>12}  goal {goal} {verdict}");
    met
}

/// What recording costs, and whether its goals were met.
fn report_recording(rows: &[Row], options: &Options) -> bool {
    let best = |name| {
        let row = rows.iter().find(|row| row.name == name);
        row.map_or(0.0, |row| row.best.as_secs_f64())
    };
    let ratio = best(RECORDED) / best(UNRECORDED);
    let run = cluster::run(cluster::schedule(options.seconds, options.rate, 0));
    let bytes = record::bytes(&run).div_ceil(run.trace().count.max(1));
    let jump = record::jump(&run);
    let milliseconds = |time: Duration| format!("{:.1} ms", time.as_secs_f64() * 1e3);
    let mut checking = true;
    for (unchecked, checked) in CHECKED {
        let ratio = best(checked) / best(unchecked);
        let goal = CHECKED_GOAL;
        checking &= tell(checked, &format!("{ratio:.2} x"), &goal.to_string(), ratio <= goal);
    }
    let recording = tell(
        "recording",
        &format!("{ratio:.2} x"),
        &record::GOAL.to_string(),
        ratio <= record::GOAL,
    );
    let goal = record::BYTES_GOAL;
    let memory = tell("bytes a fact", &bytes.to_string(), &goal.to_string(), bytes <= goal);
    let goal = record::JUMP_GOAL;
    let jump = tell("longest jump", &milliseconds(jump), &milliseconds(goal), jump <= goal);
    checking & recording & memory & jump
}
