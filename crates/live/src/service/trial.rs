//! One run of the program under test, from its ports to its last results.

use super::aside::{Copies, copies};
use super::catalogue::Scenario;
use super::commands::Commands;
use super::course::{Course, Halt, Purpose, Record};
use super::faults::Faults;
use super::malformed::Blockage;
use super::scripts::{self, Input};
use super::stage::Stage;
use super::survey::{Items, Scope, Survey, Trace};
use super::{Keeper, Test};
use crate::output::Output;
use crate::presence::Others;
use crate::{Ended, Error, Hooks, Options, Printer, Runner, Source, listen, listen_at};
use highwater_protocol::{Micros, Time};
use highwater_report::program::{ProgramRecordsReport, ProgramReport};
use highwater_scenario::Diagnostic;
use highwater_scenario::ast::Setting;
use highwater_sim::ledger::Fate;
use highwater_wire::{Ids, Samples};
use highwater_words::texts;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::path::Path;
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// With these, Python prints each line at once, and prints its stacks at SIGABRT.
const PYTHON: [&str; 2] = ["PYTHONUNBUFFERED", "PYTHONFAULTHANDLER"];

/// What all runs of a test share.
pub(crate) struct Bench<'a> {
    pub test: &'a Test,
    pub keeper: &'a dyn Keeper,
    pub interrupted: &'a AtomicBool,
    /// Whether no other run goes on, so that the brokers can have the setup's ports.
    pub is_alone: bool,
    /// As far as a healthy run has shown them.
    pub others: Others,
}

pub(crate) struct Trial {
    pub ended: Ended,
    pub ids: Ids,
    pub record: Record,
    pub survey: Survey,
    pub copies: Copies,
    /// The ids that were fed after the program was stopped.
    pub absent: Vec<Trace>,
    /// The topics that were known to get ids without the program.
    pub other_topics: BTreeSet<String>,
    pub items: Items,
    /// When each id's `--send` succeeded, how many ids it was called for, and its last error.
    pub accepted: BTreeMap<u32, Time>,
    pub sent: u32,
    pub refusal: Option<String>,
    /// Why `--results` failed, if it never succeeded.
    pub unreadable: Option<String>,
}

/// The verdict repeats what a run would say.
struct Quiet;

impl Printer for Quiet {
    fn tell(&self, _: &str) {}

    fn errors(&self, errors: &[Diagnostic], source: &Source) -> String {
        Vec::from_iter(errors.iter().map(|error| error.message(source.lang))).join("; ")
    }

    fn json(&self, report: &ProgramReport) -> io::Result<Vec<u8>> {
        Ok(serde_json::to_vec(report)?)
    }
}

/// Each run has other ids, so that rows of an earlier one can't hide a loss.
pub(crate) fn new_ids() -> Result<Ids, Error> {
    Ok(Ids::from_seed(getrandom::u32().map_err(|error| format!("can't make ids: {error}"))?))
}

impl Bench<'_> {
    /// `name` is that of the run's folder.
    pub(crate) fn run(&self, name: &str, purpose: Purpose, ids: Ids) -> Result<Trial, Error> {
        let (test, folder) = (self.test, tempfile::tempdir()?);
        let (log_file, log) = self.keeper.create(name, "program.log")?;
        let mut program = crate::command(&test.command[0]);
        program.args(&test.command[1..]).env("HIGHWATER_DIR", folder.path());
        let unset = PYTHON.into_iter().filter(|name| std::env::var_os(name).is_none());
        program.envs(unset.map(|name| (name, "1")));
        program.stdin(Stdio::null()).stdout(log_file.try_clone()?).stderr(log_file);

        Commands::prepare(test, folder.path())?;
        let (runner, faults) = self.runner(purpose, ids, folder.path())?;
        let commands = Commands::start(test, ids, (folder.path(), runner.servers()))?;
        commands.await_readings(test.is_job().into());
        let mut course =
            Course::new(test, (purpose, ids), &self.others, &commands, self.interrupted);
        course.record.first_reading = commands.board().reading.clone();
        course.record.faults = faults.map(|faults| (Time::ZERO, faults));
        let program = (program, Output::of(&log));
        let mut ended =
            runner.conduct(program, self.others.clone(), &mut |driver| course.tick(driver))?;

        let mut record = course.record;
        if self.interrupted.load(Ordering::Relaxed) {
            record.halt = Some(Halt::Interrupted);
        } else {
            commands.await_readings(2);
        }
        let (board, zero) = (commands.board(), ended.driver.start_clock());
        let healthy = if let Purpose::Scenario(_, it) = purpose { Some(it) } else { None };
        let scope = Scope { ids, healthy, others: &self.others.topics };
        let mut survey = Survey::take(test, scope, &ended.driver, &board);
        record.last_reading.iter().for_each(|reading| survey.add(reading));
        let absent = survey.ids.split_off(&record.first_absent.unwrap_or(u32::MAX));
        let time = |at: &std::time::Instant| Time(at.duration_since(zero).as_micros() as u64);
        Ok(Trial {
            copies: healthy.map(|it| copies(test, &ended.driver, ids, it)).unwrap_or_default(),
            items: Items::of(test, &ended.driver, board.reading.as_deref()),
            accepted: board.accepted.iter().map(|(number, at)| (*number, time(at))).collect(),
            sent: board.next,
            absent: absent.into_values().collect(),
            other_topics: self.others.topics.clone(),
            refusal: board.refusal.clone(),
            unreadable: board.unreadable.clone().filter(|_| board.reading.is_none()),
            ended,
            ids,
            record,
            survey,
        })
    }

    /// Also gives the faults that are in the script from its start.
    fn runner(
        &self,
        purpose: Purpose,
        ids: Ids,
        folder: &Path,
    ) -> Result<(Runner, Option<Faults>), Error> {
        let Test { scripts, samples, lang, .. } = self.test;
        let size = |input: &Input, own: &[Setting]| match Setting::find(own, "record.size") {
            Some(_) => String::new(),
            None => format!(" record.size={}", samples[&input.sample].size() + 46),
        };
        let mut text = scripts.without_faults(size);
        if let Purpose::Scenario(scenario, _) = purpose {
            text += &scripts.producers_of(scenario);
        }
        let mut script = scripts::compile(text, *lang)?;
        let faults = match (purpose, &scripts.faults) {
            (Purpose::Scenario(..), Some((Time::ZERO, faults))) => Some(faults.clone()),
            (Purpose::Scenario(scenario, _), None) if scenario.is_from_start() => {
                Some(scenario.faults(&Stage::guessed(&script.plan.schedule, scripts)))
            }
            _ => None,
        };
        if let Some(faults) = &faults {
            script = scripts::compile(script.source.text + &faults.from(Time::ZERO), *lang)?;
        }
        let schedule = &script.plan.schedule;
        let brokers = match self.test.first_port {
            None if self.is_alone => listen_at(schedule, &self.test.ports, *lang)?,
            first => listen(schedule, first)?,
        };
        let options = Options {
            printer: Arc::new(Quiet),
            page_lang: Some(*lang),
            caveats: self.test.caveats.clone(),
            ends_by_signal: false,
            time_limit: None,
            samples: Samples { ids, files: samples.clone() },
            hooks: Hooks { folder: Some(folder.to_owned()), ..self.test.hooks.clone() },
        };
        Ok((Runner::new(script, brokers, options)?, faults))
    }

    /// Writes a file into a run's folder.
    pub(crate) fn keep(
        &self,
        (run, file): (&str, &str),
        write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    ) -> Result<(), Error> {
        let (file, path) = self.keeper.create(run, file)?;
        let mut out = io::BufWriter::new(file);
        let written = write(&mut out).and_then(|()| out.flush());
        written.map_err(|error| format!("can't write {}: {error}", path.display()).into())
    }

    /// The scenario as it ran, for people to edit. The journal has every line that was added.
    pub(crate) fn script(&self, scenario: Scenario, trial: &Trial) -> Option<String> {
        let (start, faults) = trial.record.faults.as_ref()?;
        let title =
            format!("{}: {}", scenario.name(), scenario.title(texts(self.test.lang).service));
        let second = Micros::from_secs(1).0;
        let start = Time(start.0.next_multiple_of(second));
        Some(self.test.scripts.whole((scenario, &title), (start, faults)))
    }
}

impl Trial {
    /// What is known of the brokers' other clients after this run.
    pub(crate) fn others(&self) -> Others {
        let reached = self.absent.iter().flat_map(|trace| &trace.topics);
        let presence = self.ended.driver.presence.as_ref();
        let heard = presence.filter(|_| self.record.first_absent.is_some());
        Others {
            topics: self.other_topics.iter().chain(reached).cloned().collect(),
            requests: heard.and_then(|presence| presence.heard.clone()),
        }
    }

    pub(crate) fn blockage(&self) -> Option<Blockage> {
        Blockage::find(&self.survey, &self.ended.driver, self.record.first_later)
    }

    /// The program's writes that the brokers have acknowledged and lost.
    pub(crate) fn losses(&self) -> impl Iterator<Item = &ProgramRecordsReport> {
        let records = self.ended.report.records.iter();
        records.filter(|it| it.fate == Fate::Lost && !self.other_topics.contains(&it.topic))
    }

    pub(crate) fn lost(&self) -> u64 {
        self.losses().map(|run| run.count).sum()
    }
}
