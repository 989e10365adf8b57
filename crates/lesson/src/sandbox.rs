//! A cluster that keeps running while a reader breaks it. Each click adds a line to its script, and
//! the script's goals become tasks.

mod faults;
mod settings;
mod tasks;

pub use faults::Fault;
pub use settings::Setting;
pub use tasks::Task;

use highwater_explain::Analysis;
use highwater_explain::message::figures::duration;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_scenario::Plan;
use highwater_scenario::edit::figure::until;
use highwater_scenario::edit::{insert_action, set_end};
use highwater_scenario::{Lang, compile};
use highwater_sim::{Recording, Run};
use std::rc::Rc;

/// The cluster starts again when nobody has touched it for so long, and at the latest at `END`.
/// With the next two limits, that bounds its memory and the time to draw it.
const IDLE: Micros = Micros::from_secs(5 * 60);
const END: Time = Time(15 * 60 * 1_000_000);
const EVENTS_MAX: u64 = 400_000;
const BYTES_MAX: u64 = 50_000_000;
const CLICKS_MAX: u32 = 200;
/// Clicks happen at round times, so that their lines are easy to read.
const CLICK_STEP: u64 = 100_000;
const SECOND: u64 = 1_000_000;

pub struct Sandbox {
    pub settings: Vec<Setting>,
    pub tasks: Vec<Task>,
    /// The script without goals and clicks, and with the settings that the reader has chosen.
    start: String,
    /// Where each round begins.
    start_time: Time,
    round: Round,
    lang: Lang,
}

/// The cluster since it last started.
struct Round {
    script: String,
    plan: Rc<Plan>,
    run: Rc<Run>,
    clicks: u32,
    last_click: Time,
    /// The brokers whose links the reader has cut or slowed.
    troubled: Vec<NodeId>,
}

impl Round {
    fn new(script: &str, time: Time) -> Round {
        let (plan, run) = run_until(script, time).expect("the sandbox has checked its script");
        Round {
            script: script.to_owned(),
            plan,
            run,
            clicks: 0,
            last_click: time,
            troubled: Vec::new(),
        }
    }

    fn is_over(&self) -> bool {
        let now = self.run.now();
        let is_full = self.run.is_cut_short() || self.clicks >= CLICKS_MAX;
        is_full || now >= self.run.schedule().end || now.since(self.last_click) >= IDLE
    }

    /// The next instant at which a click can happen.
    fn click_time(&self) -> Time {
        Time((self.run.now().0 / CLICK_STEP + 1) * CLICK_STEP)
    }

    /// Returns whether the script takes the action.
    fn add(&mut self, action: &str) -> bool {
        let time = self.click_time();
        let script = insert_action(&self.script, time, action).0;
        let Some((plan, run)) = run_until(&script, time) else { return false };
        self.script = script;
        self.plan = plan;
        self.run = run;
        self.clicks += 1;
        self.last_click = time;
        true
    }
}

impl Sandbox {
    /// `script` must have no errors. `settings` are choices such as `web acks=1,all`, with `;`
    /// between them.
    ///
    /// # Errors
    /// A sentence on what doesn't fit the script.
    pub fn new(script: &str, settings: &str, time: Time, lang: Lang) -> Result<Sandbox, String> {
        let (start, tasks) = tasks::split(script, lang);
        let mut start = set_end(&start, END);
        let mut all = Vec::new();
        for choice in settings.split(';').map(str::trim).filter(|choice| !choice.is_empty()) {
            let setting = Setting::new(&start, choice, lang)?;
            start = setting.written_into(&start, lang)?;
            all.push(setting);
        }
        if time >= END || compile(&start).plan.is_none() {
            return Err(highwater_words::page(lang).figure_bad_time("at"));
        }
        let round = Round::new(&start, time);
        Ok(Sandbox { settings: all, tasks, start, start_time: time, round, lang })
    }

    pub fn run(&self) -> &Run {
        &self.round.run
    }

    /// Of the run as far as it has come.
    pub fn analysis(&self) -> Rc<Analysis> {
        let Round { script, plan, run, .. } = &self.round;
        Analysis::new(script, Rc::clone(plan), Rc::clone(run))
    }

    /// The script of what has happened since the cluster last started.
    pub fn script_so_far(&self) -> String {
        until(&self.round.script, self.run().now().max(Time(CLICK_STEP)))
    }

    /// Lets time pass, and judges the tasks at each whole second. Returns a notice if a cluster
    /// that the reader had changed started again.
    pub fn advance(&mut self, length: Micros) -> Option<String> {
        let goal = self.run().now() + length;
        while self.run().now() < goal && !self.round.is_over() {
            let second = Time((self.run().now().0 / SECOND + 1) * SECOND);
            Rc::make_mut(&mut self.round.run).advance_to(second.min(goal), u32::MAX);
            if self.run().now() == second {
                self.judge();
            }
        }
        if !self.round.is_over() {
            return None;
        }
        let was_changed = self.round.clicks > 0;
        self.start_again();
        was_changed.then(|| highwater_words::sandbox(self.lang).too_long.to_owned())
    }

    /// The settings and the tasks that are done stay as they are.
    pub fn start_again(&mut self) {
        self.round = Round::new(&self.start, self.start_time);
        self.tasks.iter_mut().for_each(Task::forget_progress);
    }

    /// The tasks are open again, too.
    pub fn forget_tasks(&mut self) {
        self.tasks.iter_mut().for_each(|task| task.proof = None);
        self.start_again();
    }

    /// A sentence, if a partition waits for a timer that takes minutes.
    pub fn long_wait(&self) -> Option<String> {
        let run = self.run();
        let all = run.history().partitions.iter().map(|own| own.partition);
        let check =
            run.probe(run.now(), |probe| all.clone().find_map(|id| probe.unclean_election(id)))?;
        Some(highwater_words::sandbox(self.lang).waits_for_check(&duration(check.length)))
    }

    /// What can happen to a broker now. The first is its crash, or its start if it is down.
    pub fn faults(&self, broker: NodeId) -> Vec<Fault> {
        let process = self.run().probe(self.run().now(), |probe| probe.process(broker));
        faults::offered(broker, process, self.round.troubled.contains(&broker), self.lang)
    }

    /// Carries out one of [`Sandbox::faults`], unless it is no longer offered.
    pub fn cause(&mut self, broker: NodeId, action: &str) {
        let Some(fault) = self.faults(broker).into_iter().find(|own| own.action == action) else {
            return;
        };
        if !self.round.add(action) {
            return;
        }
        match fault.troubles_links {
            Some(true) => self.round.troubled.push(broker),
            Some(false) => self.round.troubled.retain(|own| *own != broker),
            None => {}
        }
    }

    /// Gives a setting another of its values. Returns a notice if the cluster had to start again.
    ///
    /// # Errors
    /// A sentence, if the value doesn't fit the other settings.
    pub fn choose(&mut self, index: usize, value: usize) -> Result<Option<String>, String> {
        let Some(setting) = self.settings.get(index).and_then(|own| own.with_value(value)) else {
            return Ok(None);
        };
        self.start = setting.written_into(&self.start, self.lang)?;
        let notice = match self.round.add(&setting.action()) {
            true => None,
            false => {
                self.start_again();
                Some(highwater_words::sandbox(self.lang).restarted(&setting.key))
            }
        };
        self.settings[index] = setting;
        Ok(notice)
    }

    /// Lets the cluster run untouched for a while.
    ///
    /// # Errors
    /// A sentence on the first task that is then done.
    pub fn check(mut self) -> Result<(), String> {
        self.advance(tasks::HOLD + tasks::HOLD);
        match self.tasks.iter().find(|task| task.proof.is_some()) {
            Some(task) => Err(highwater_words::sandbox(self.lang).met_at_start(&task.title)),
            None => Ok(()),
        }
    }

    fn judge(&mut self) {
        if self.tasks.iter().all(|task| task.proof.is_some()) {
            return;
        }
        let outcome = self.run().outcome();
        for index in 0..self.tasks.len() {
            if self.tasks[index].has_held(&self.start, &self.round.run, &outcome) {
                let script = self.script_so_far();
                self.tasks[index].prove(&script, self.lang);
            }
        }
    }
}

/// A script without its goals, as a picture of the sandbox shows it.
pub fn without_goals(script: &str) -> String {
    tasks::split(script, Lang::En).0
}

fn run_until(script: &str, time: Time) -> Option<(Rc<Plan>, Rc<Run>)> {
    let plan = compile(script).plan?;
    let mut run = Run::recording(plan.schedule.clone(), Recording::default());
    run.limit(EVENTS_MAX, BYTES_MAX);
    run.advance_to(time, u32::MAX);
    Some((plan.into(), run.into()))
}
