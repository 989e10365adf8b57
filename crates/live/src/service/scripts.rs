//! The scripts of a test's runs: the user's cluster, the producers of the input, and the faults.

use super::catalogue::{self, Scenario, Stage};
use crate::{Error, Script, Source};
use highwater_protocol::{Micros, Time};
use highwater_scenario::ast::{Action, Line, NodeRef, Setting, Statement};
use highwater_scenario::literal::Duration;
use highwater_scenario::{compile_live, parse};
use highwater_sim::schedule::Values;
use highwater_words::{Lang, texts};

/// Kafka's own timers stay: shorter ones hide bugs.
const CLUSTER: &str = "brokers 1..3\n\
    cluster default.replication.factor=3 min.insync.replicas=2 num.partitions=3\n";
/// When the faults of a printed scenario begin.
const PRINTED_START: Time = Time(10_000_000);
pub(super) const RATE: &str = "3/s";

/// A topic that is fed.
#[derive(Clone, Debug)]
pub struct Input {
    pub topic: String,
    /// The sample's file, as the script names it.
    pub sample: String,
}

/// Lines without `at`, each with its distance from the first.
#[derive(Clone, Default)]
pub(super) struct Faults(pub Vec<(Micros, String)>);

pub struct Scripts {
    /// All but the input's producers and the faults.
    cluster: String,
    pub inputs: Vec<Input>,
    /// The name of each input's producer.
    pub(super) feeds: Vec<String>,
    /// The user's own faults, with the time of the first.
    pub(super) faults: Option<(Time, Faults)>,
    pub has_expectations: bool,
    pub(super) program: String,
}

impl Faults {
    pub fn from(&self, start: Time) -> String {
        let line = |(after, action): &(Micros, String)| {
            format!("at {} {action}\n", Duration::from_micros((start + *after).0))
        };
        self.0.iter().map(line).collect()
    }

    /// No fault ends later than this after the first has begun.
    pub fn length(&self) -> Micros {
        self.0.iter().map(|(after, _)| *after).max().unwrap_or_default() + self.longest()
    }

    pub fn longest(&self) -> Micros {
        let parsed = parse(&self.from(Time::ZERO)).0;
        let lengths = parsed.statements().filter_map(|(_, statement)| match statement {
            Statement::At { length, .. } => Some(length.as_ref()?.value.into()),
            _ => None,
        });
        let released = self.0.iter().filter(|(_, action)| action.starts_with("release "));
        let is_opening = self.0.first().is_some_and(|(_, action)| action.starts_with("hold "));
        let held = released.map(|(after, _)| *after).next().filter(|_| is_opening);
        lengths.chain(held).max().unwrap_or_default()
    }
}

impl Scripts {
    /// A producer of the `file` with a `sample` is an input too, unless one is given for its topic.
    pub fn new(file: &Script, mut inputs: Vec<Input>) -> Scripts {
        let (schedule, parsed) = (&file.plan.schedule, parse(&file.source.text).0);
        let values = schedule.program().into_iter().flat_map(|program| &program.values);
        let mut replaced = Vec::new();
        for (spec, values) in schedule.producers.iter().zip(values) {
            let Values::Sample(sample) = values else { continue };
            let topic = schedule.topics[usize::from(spec.topic)].name.clone();
            if inputs.iter().all(|input| input.topic != topic) {
                inputs.push(Input { topic, sample: sample.clone() });
            }
            replaced.push(spec.name.as_str());
        }
        let first = file.first_fault();
        let names = (1..).map(|n| if n == 1 { "feed".to_owned() } else { format!("feed-{n}") });
        let is_free = |name: &String| {
            replaced.contains(&&**name) || schedule.producers.iter().all(|it| it.name != *name)
        };
        let feeds = Vec::from_iter(names.filter(is_free).take(inputs.len()));
        // A burst among the faults is one of them.
        let is_burst = |statement: &Statement| match (statement, first) {
            (Statement::At { time, action: Action::Produce { producer, .. }, .. }, Some(first)) => {
                feeds.contains(&producer.value) && first.0 <= time.value.micros
            }
            _ => false,
        };
        let statements =
            parsed.statements().filter(|(_, it)| !is_about(it, &replaced) || is_burst(it));
        let (mut cluster, mut faults, mut has_expectations) = (String::new(), Vec::new(), false);
        for (line, statement) in statements {
            match (statement, first) {
                (Statement::Expect(_), _) => has_expectations = true,
                (Statement::Ask(_) | Statement::Run(_), _) => {}
                (Statement::At { time, action, length }, Some(first))
                    if time.value.micros >= first.0 =>
                {
                    let length = length.as_ref().map(|length| format!(" for {}", length.value));
                    let text = format!("{action}{}{}", length.unwrap_or_default(), era(line));
                    faults.push((Time(time.value.micros).since(first), text));
                }
                _ => cluster += &format!("{statement}{}\n", era(line)),
            }
        }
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
        let (faults, program) = (first.map(|at| (at, Faults(faults))), file.program_name().into());
        Scripts { cluster, inputs, feeds, faults, has_expectations, program }
    }

    pub fn has_faults(&self) -> bool {
        self.faults.is_some()
    }

    /// The cluster and the input's producers, with `more` on each of their lines.
    pub(super) fn without_faults(&self, more: impl Fn(&Input) -> String) -> String {
        let feeds = self.inputs.iter().zip(&self.feeds).map(|(input, name)| {
            let Input { topic, sample } = input;
            format!("producer {name} topic={topic} sample=\"{sample}\"{}\n", more(input))
        });
        self.cluster.clone() + &feeds.collect::<String>()
    }

    /// A scenario as `highwater cluster` runs it too.
    pub(super) fn whole(&self, title: &str, (start, faults): (Time, &Faults)) -> String {
        let cluster = self.without_faults(|_| format!(" rate={RATE}"));
        format!("# {title}\n{cluster}{}", faults.from(start))
    }

    /// A scenario of the catalogue, without running the program. So the output's name is a guess.
    pub fn print(&self, name: &str, writes: bool, lang: Lang) -> Result<String, Error> {
        let (x, script) =
            (texts(lang).service, compile(self.without_faults(|_| String::new()), lang)?);
        let scenario =
            catalogue::find(name).ok_or_else(|| format!("there is no scenario {name}"))?;
        let mut stage = Stage::guessed(&script.plan.schedule, self);
        stage.writes = writes;
        let start = if scenario.is_from_start() { Time::ZERO } else { PRINTED_START };
        let title = format!("{name}: {}", scenario.title(x));
        let title = if scenario == Scenario::WritesRefused {
            format!("{title}\n# {}", x.name_outputs)
        } else {
            title
        };
        Ok(self.whole(&title, (start, &scenario.faults(&stage))))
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

/// Whether a statement declares one of these producers, or says when it writes.
fn is_about(statement: &Statement, producers: &[&str]) -> bool {
    let name = match statement {
        Statement::Producer(line) => &line.name.value,
        Statement::At {
            action: Action::Rate { producer, .. } | Action::Produce { producer, .. },
            ..
        } => &producer.value,
        Statement::At { action: Action::Process { node, .. }, .. } => match &node.value {
            NodeRef::Producer(name) => name,
            _ => return false,
        },
        _ => return false,
    };
    producers.contains(&name.as_str())
}
