//! The scripts of a test's runs: the user's cluster, the producers of the input, and the faults.

mod feeds;

use super::catalogue::{self, Scenario};
use super::faults::{Fault, Faults};
use super::stage::Stage;
use crate::{Error, Script, Source};
use feeds::{Feed, Feeds, refusal};
use highwater_protocol::Time;
use highwater_scenario::ast::{Line, Setting, Statement};
use highwater_scenario::{compile_live, parse};
use highwater_words::{Lang, texts};

/// Kafka's own timers stay: shorter ones hide bugs.
const CLUSTER: &str = "brokers 1..3\n\
    cluster default.replication.factor=3 min.insync.replicas=2 num.partitions=3\n";
/// When the faults of a printed scenario begin.
const PRINTED_START: Time = Time(10_000_000);

/// A topic that is fed.
#[derive(Clone, Debug)]
pub struct Input {
    pub topic: String,
    /// The sample's file, as the script names it.
    pub sample: String,
}

pub struct Scripts {
    /// All but the input's producers and the faults.
    cluster: String,
    pub inputs: Vec<Input>,
    /// Each input's producer.
    pub(super) feeds: Vec<Feed>,
    /// At which they write.
    pub(super) rate: String,
    /// The user's own faults, with the time of the first.
    pub(super) faults: Option<(Time, Faults)>,
    /// The file's `run` line: no scenario ends sooner.
    pub(super) earliest_end: Time,
    pub(super) program: String,
}

impl Scripts {
    /// Each of the first `own_lines` lines of the `file` is run or refused. The others come from
    /// the user's setup.
    pub fn new(file: &Script, own_lines: u32, given: Vec<Input>) -> Result<Scripts, Error> {
        let (schedule, parsed) = (&file.plan.schedule, parse(&file.source.text).0);
        let (statements, x) =
            (Vec::from_iter(parsed.statements()), texts(file.source.lang).service);
        let feeds = Feeds::new(file, &statements, given)?;
        // A burst is put off with the faults, so that it keeps its distance from them.
        let bursts = statements.iter().filter_map(|(_, statement)| match statement {
            Statement::At { time, action, .. } if feeds.is_paced_by(action) => {
                Some(Time(time.value.micros))
            }
            _ => None,
        });
        let first = file.first_fault().map(|first| bursts.fold(first, Time::min));
        let (mut cluster, mut faults, mut earliest_end) = (String::new(), Vec::new(), Time::ZERO);
        for (line, statement) in statements {
            let refuse = |reason| Err(refusal(file, line, reason));
            match (statement, first) {
                (Statement::Expect(_) | Statement::Ask(_) | Statement::Run(_), _)
                    if line.number > own_lines => {}
                (Statement::Note { .. }, _) => {}
                (Statement::Expect(_), _) => return refuse((x.no_expect, x.no_expect_help)),
                (Statement::Ask(_), _) => return refuse((x.no_ask, x.leave_out)),
                (Statement::Run(length), _) => earliest_end = Time(length.value.micros),
                (Statement::At { action, .. }, _) if action.every().is_some() => {
                    return refuse((x.no_every, x.no_every_help));
                }
                (Statement::At { action, .. }, _) if feeds.is_disturbed_by(action) => {
                    return refuse((x.feed_disturbed, x.feed_disturbed_help));
                }
                (Statement::At { action, .. }, None) if feeds.is_paced_by(action) => {
                    return refuse((x.burst_alone, x.burst_alone_help));
                }
                (Statement::At { time, action, length }, Some(first))
                    if time.value.micros >= first.0 =>
                {
                    faults.push(Fault {
                        after: Time(time.value.micros).since(first),
                        action: action.clone(),
                        length: length.as_ref().map(|length| length.value),
                        era: line.era,
                    });
                }
                _ if feeds.is_declared_by(statement) => {}
                _ => cluster += &format!("{statement}{}\n", era(line)),
            }
        }
        let Feeds { inputs, feeds, rate } = feeds;
        if !parsed.statements().any(|(_, statement)| shapes_cluster(statement)) {
            cluster.insert_str(0, CLUSTER);
        }
        if !parsed.statements().any(|(_, statement)| matches!(statement, Statement::Program(_))) {
            // Without this line, `check` and the playground know no program.
            cluster += &format!("program {}\n", file.program_name());
        }
        for input in
            inputs.iter().filter(|it| schedule.topics.iter().all(|own| own.name != it.topic))
        {
            cluster += &format!("topic {}\n", input.topic);
        }
        let (faults, program) =
            (first.map(|at| (at, Faults::new(faults))), file.program_name().into());
        Ok(Scripts { cluster, inputs, feeds, rate, faults, earliest_end, program })
    }

    pub fn has_faults(&self) -> bool {
        self.faults.is_some()
    }

    /// How many lines of each run's script stand before the input's producers.
    pub(super) fn cluster_lines(&self) -> u32 {
        self.cluster.lines().count() as u32
    }

    /// The cluster and the input's producers, with `more` on each of their lines.
    pub(super) fn without_faults(&self, more: impl Fn(&Input, &[Setting]) -> String) -> String {
        let feeds =
            self.inputs.iter().zip(&self.feeds).map(|(input, Feed { name, settings, .. })| {
                let (Input { topic, sample }, more) = (input, more(input, settings));
                let own = settings.iter().map(|it| format!(" {}={}", it.key.value, it.value.value));
                let own = String::from_iter(own);
                format!("producer {name} topic={topic} sample=\"{sample}\"{own}{more}\n")
            });
        self.cluster.clone() + &feeds.collect::<String>()
    }

    /// The producers that a scenario needs beside the input's.
    pub(super) fn producers_of(&self, scenario: Scenario) -> String {
        let all = self.inputs.iter().zip(&self.feeds).filter(|_| scenario == Scenario::Malformed);
        let line = |(input, feed): (&Input, &Feed)| {
            format!("producer {} topic={} sample=\"<malformed>\"\n", feed.spoiler, input.topic)
        };
        all.map(line).collect()
    }

    /// A scenario as `highwater cluster` runs it too.
    pub(super) fn whole(
        &self,
        (scenario, title): (Scenario, &str),
        (start, faults): (Time, &Faults),
    ) -> String {
        let cluster = self.without_faults(|_, _| format!(" rate={}", self.rate));
        format!("# {title}\n{cluster}{}{}", self.producers_of(scenario), faults.from(start))
    }

    /// A scenario of the catalogue, without running the program. So the output's name is a guess.
    pub fn print(&self, name: &str, writes: bool, lang: Lang) -> Result<String, Error> {
        let (x, script) =
            (texts(lang).service, compile(self.without_faults(|_, _| String::new()), lang)?);
        let scenario =
            catalogue::find(name).ok_or_else(|| format!("there is no scenario {name}"))?;
        let mut stage = Stage::guessed(&script.plan.schedule, self);
        stage.writes = writes;
        let start = if scenario.is_from_start() { Time::ZERO } else { PRINTED_START };
        let title = format!("{name}: {}", scenario.title(x));
        let title = if matches!(scenario, Scenario::WritesRefused | Scenario::WritesFail) {
            format!("{title}\n# {}", x.name_outputs)
        } else {
            title
        };
        Ok(self.whole((scenario, &title), (start, &scenario.faults(&stage))))
    }
}

pub(super) fn compile(text: String, lang: Lang) -> Result<Script, Error> {
    let compiled = compile_live(&text);
    let error = compiled
        .diagnostics
        .iter()
        .find(|it| highwater_scenario::has_errors(std::slice::from_ref(it)));
    let Some(plan) = compiled.plan.clone() else {
        let (line, message) = error.map(|it| (it.start.line, it.message(lang))).unwrap_or_default();
        let line = text.lines().nth((line as usize).saturating_sub(1)).unwrap_or_default();
        return Err(Error::new(
            format!("can't run `{line}`: {message}"),
            "declare the input's topic in a script",
        ));
    };
    Ok(Script { source: Source::new("<scenario>", text, lang), plan })
}

fn era(line: &Line) -> String {
    line.era.map(|era| format!(" {era}")).unwrap_or_default()
}

fn shapes_cluster(statement: &Statement) -> bool {
    match statement {
        Statement::Topic(topic) => Setting::find(&topic.settings, "replicas").is_some(),
        other => matches!(other, Statement::Brokers { .. } | Statement::Cluster(_)),
    }
}
