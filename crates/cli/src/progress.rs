//! A progress bar on standard error, if that is a terminal and the command takes over a second.

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use std::io::{self, IsTerminal};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{LazyLock, Mutex, Once, OnceLock};
use std::thread;
use std::time::{Duration, Instant};

const DELAY: Duration = Duration::from_secs(1);
const LINES_DELAY: Duration = Duration::from_secs(3);
const TICK: Duration = Duration::from_millis(100);

static BAR: LazyLock<ProgressBar> = LazyLock::new(ProgressBar::hidden);
/// What the bar says between two stages.
static WORKING: OnceLock<&str> = OnceLock::new();
/// Whether a stage has the bar.
static IS_TAKEN: AtomicBool = AtomicBool::new(false);
/// Once this is set, the bar never appears.
static IS_OVER: Mutex<bool> = Mutex::new(false);

/// Starts the clock, unless it is running. Call it once the input is read: a person may be typing
/// that.
pub(crate) fn start(lang: highwater_words::Lang) {
    static STARTED: Once = Once::new();
    if !io::stderr().is_terminal() {
        return;
    }
    STARTED.call_once(|| {
        WORKING.get_or_init(|| highwater_words::texts(lang).progress.working);
        if !IS_TAKEN.load(Ordering::Relaxed) {
            spin();
        }
        thread::spawn(|| {
            thread::sleep(DELAY);
            if let Ok(false) = IS_OVER.lock().as_deref() {
                BAR.set_draw_target(ProgressDrawTarget::stderr());
                BAR.enable_steady_tick(TICK);
            }
        });
    });
}

/// Removes the bar for good.
pub(crate) fn end() {
    if let Ok(mut is_over) = IS_OVER.lock() {
        *is_over = true;
        BAR.finish_and_clear();
        BAR.set_draw_target(ProgressDrawTarget::hidden());
    }
}

/// Does something while the bar is off the screen.
pub(crate) fn hidden<T>(work: impl FnOnce() -> T) -> T {
    BAR.suspend(work)
}

/// A part of the work whose size is known. Within another stage it shows nothing.
pub(crate) struct Stage {
    has_bar: bool,
}

impl Stage {
    /// A stage of a single step leaves the bar to the stages within it.
    pub(crate) fn new(label: &'static str, steps: u64) -> Stage {
        let has_bar = steps > 1 && !IS_TAKEN.swap(true, Ordering::Relaxed);
        if has_bar {
            BAR.set_length(steps);
            BAR.set_position(0);
            show(label, "{spinner} {msg} {bar:24} {percent}% {elapsed}");
        }
        Stage { has_bar }
    }

    pub(crate) fn set(&self, done: u64) {
        if self.has_bar {
            BAR.set_position(done);
        }
    }
}

impl Drop for Stage {
    fn drop(&mut self) {
        if self.has_bar {
            spin();
            IS_TAKEN.store(false, Ordering::Relaxed);
        }
    }
}

/// The results of `work` for the numbers below `jobs`, in their order, from every core.
pub(crate) fn map<T: Send>(
    label: &'static str,
    jobs: usize,
    work: impl Fn(usize) -> T + Sync,
) -> Vec<T> {
    let stage = Stage::new(label, jobs as u64);
    highwater_trials::pool::map((0..jobs).inspect(|number| stage.set(*number as u64)), work)
}

/// The same for work that can take minutes in CI. Without a terminal, a line tells each tenth once
/// the work has taken some seconds.
pub(crate) fn map_aloud<T: Send>(
    lang: highwater_words::Lang,
    label: &'static str,
    jobs: usize,
    work: impl Fn(usize) -> T + Sync,
) -> Vec<T> {
    let (began, finished) = (Instant::now(), Mutex::new(0));
    map(label, jobs, |number| {
        let result = work(number);
        if let Ok(mut done) = finished.lock() {
            *done += 1;
            let is_due = !io::stderr().is_terminal() && began.elapsed() > LINES_DELAY;
            if let Some(percent) = tenth_reached(*done, jobs).filter(|_| is_due) {
                let line = highwater_words::progress(lang).share(label, &percent.to_string());
                crate::terminal::complain(&format!("{line}\n"));
            }
        }
        result
    })
}

/// In percent, if the last job that is done has completed a tenth.
fn tenth_reached(done: usize, jobs: usize) -> Option<usize> {
    let tenths = |done: usize| done * 10 / jobs;
    (tenths(done) > tenths(done - 1)).then(|| tenths(done) * 10)
}

fn spin() {
    show(WORKING.get().copied().unwrap_or_default(), "{spinner} {msg} {elapsed}");
}

fn show(label: &'static str, template: &str) {
    BAR.set_style(ProgressStyle::with_template(template).expect("the template is valid"));
    BAR.set_message(label);
}

#[test]
fn each_tenth_is_told_once() {
    let told = |jobs| Vec::from_iter((1..=jobs).filter_map(|done| tenth_reached(done, jobs)));
    assert_eq!(told(217), [10, 20, 30, 40, 50, 60, 70, 80, 90, 100]);
    assert_eq!(told(3), [30, 60, 100]);
}
