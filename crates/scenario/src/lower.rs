//! A [`Script`] into a [`Schedule`]: names become indices, settings become values, and whatever
//! does not fit becomes a diagnostic. All errors are reported, not only the first.

mod actions;
mod aims;
mod apply;
mod bounds;
mod clients;
mod cluster;
mod configs;
mod expectations;
mod groups;
mod internal;
mod limits;
mod log_dirs;
mod notes;
mod program;
mod racks;
mod roles;
mod rolling;
mod running;
mod settings;
mod slowness;
mod throttles;
mod timeline;
mod topic_changes;
mod topics;
mod transactions;
mod zookeeper;

pub(crate) use expectations::about;
pub use expectations::{Expectation, Subject};
pub use limits::PARTITIONS_MAX;
pub(crate) use limits::{BROKERS_MAX, CLIENTS_MAX, CONTROLLERS_MAX};
pub(crate) use racks::{CLIENT_RACK, RACK, is_only_rack};
pub use topics::is_legal_topic;
pub use zookeeper::replaces_zookeeper;

use crate::ast::{Answer, Comparison, Content, Era, Script, Statement};
use crate::diagnostic::{Problem, Sink, Thing};
use crate::generation::{self, Generation, Quorum};
use crate::keys::Levels;
use crate::literal::Duration;
use crate::parse::{STATEMENT_WORDS, nearest};
use crate::span::{Span, Spanned};
use highwater_protocol::config::Features;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::sorted::SortedSet;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_sim::Schedule;
use highwater_sim::schedule::{BrokerSpec, Client, Environment, TopicSpec};
use timeline::Timeline;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Question {
    /// Its line in the script, from 1.
    pub line: u32,
    pub question: String,
    pub answer: String,
    pub at: Option<Time>,
    /// The answer as a run gives it, if the script says how to measure it.
    pub expectation: Option<Expectation>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Plan {
    pub schedule: Schedule,
    /// For each of the schedule's actions, the number of its line in the script, from 1.
    pub action_lines: Vec<u32>,
    pub expectations: Vec<Expectation>,
    pub questions: Vec<Question>,
    /// Names of the racks; a rack's number is its place here.
    pub racks: Vec<String>,
    /// Whose rules, defaults, settings and metrics there are.
    pub generation: Generation,
    /// Nobody knows how long a real program runs, so an `every` without an end has only its next
    /// rounds here. By this time, the script must be compiled again for more.
    pub renewal: Time,
}

/// How long a run goes on after the last thing that happens, if the script does not say.
const TAIL: Micros = Micros::from_secs(10);

/// Lowers `script`; problems go into `sink`. The plan is complete only if none is an error.
pub(crate) fn lower(script: &Script, text: &str, live_at: Option<Time>, sink: &mut Sink) -> Plan {
    let is_live = live_at.is_some();
    let mut lowering = Lowering::new(script, text, sink);
    lowering.take_generation();
    lowering.leave_out_other_eras();
    lowering.check_singles();
    let switches = lowering.take_features();
    lowering.name_program(is_live);
    lowering.cluster();
    lowering.log_defaults();
    lowering.serve_program(is_live);
    lowering.name_keys();
    lowering.topics();
    lowering.clients();
    lowering.join_outputs();
    lowering.racks();
    let Timeline { actions, action_lines, end, renewal } = lowering.timeline(live_at);
    lowering.check_running(&actions, &action_lines);
    let live_end = if is_live { program::LIVE_END } else { end };
    let expectations = lowering.expectations(live_end);
    let questions = lowering.questions(live_end);
    lowering.check_notes(live_end);
    lowering.check_records(&actions, end);
    lowering.check_fetch_sizes();
    lowering.check_throttles();
    lowering.check_offsets_retention(end);
    lowering.note_omitted_settings(&actions);
    if is_live {
        lowering.replace_zookeeper(&switches);
    }
    let has_program = lowering.environment.program.is_some();
    if lowering.topics.is_empty() && !has_program && !lowering.sink.has_errors() {
        lowering.report(Span::default(), Problem::NoTopic);
    }
    let (seed, topics) = (lowering.seed(), lowering.topics.into_iter());
    let mut schedule = Schedule {
        seed,
        end: live_end,
        features: lowering.features,
        controller: lowering.controller,
        voters: lowering.voters,
        controller_config: lowering.controller_config,
        brokers: lowering.brokers,
        topics: topics.filter(|topic| topic.created.is_none()).map(|topic| topic.spec).collect(),
        producers: lowering.producers,
        consumers: lowering.consumers,
        environment: lowering.environment,
        actions,
        limits: Vec::from_iter(expectations.iter().flat_map(Expectation::limits).copied()),
    };
    configs::drop_idle_settings(&mut schedule);
    let (racks, generation) = (lowering.racks, lowering.generation);
    Plan { schedule, action_lines, expectations, questions, racks, generation, renewal }
}

struct TopicEntry {
    spec: TopicSpec,
    line: u32,
    /// Of its name in that line.
    span: Span,
    /// When it is created; `None` if it exists from the start.
    created: Option<Time>,
    /// Its partitions could not be read.
    unclear: bool,
}

struct Lowering<'a> {
    /// What the spans refer to.
    text: &'a str,
    statements: Vec<(u32, &'a Statement)>,
    /// The lines that grow a topic: its name, and its new number of partitions.
    growths: Vec<(&'a str, u64)>,
    /// Lines that are not for every release, by number.
    eras: Vec<(u32, Era)>,
    /// Names that lines with errors would have defined. Their absence is not another error.
    hidden: Vec<(Thing, String)>,
    sink: &'a mut Sink,
    /// Whose rules, defaults and settings hold.
    generation: Generation,
    /// The rules in force: those of the generation, changed by `feature`.
    features: Features,
    controller: NodeId,
    /// The controllers, if there are several.
    voters: Vec<NodeId>,
    controller_config: highwater_protocol::config::ControllerConfig,
    num_partitions: u16,
    brokers: Vec<BrokerSpec>,
    /// Those that exist from the start, then those created later, by time.
    topics: Vec<TopicEntry>,
    producers: Vec<highwater_sim::schedule::ProducerSpec>,
    consumers: Vec<highwater_sim::schedule::ConsumerSpec>,
    environment: Environment,
    racks: Vec<String>,
    /// The racks of controllers; a later entry overrides an earlier one.
    placements: Vec<racks::Placement>,
    /// The clients that have a `rack`, which is looked up once all racks are known.
    placed_clients: Vec<(Client, Spanned<String>)>,
    /// Settings that aren't simulated and can't decide the result.
    harmless: Vec<Spanned<String>>,
    /// Simulated settings that the script sets anywhere.
    written: SortedSet<&'static str>,
    /// Where it sets the rates and the lists of throttles.
    throttles: Vec<settings::Read>,
    /// Where the script first names a group and a transactional id, by [`TopicRole`].
    first_keys: [Option<Span>; TopicRole::ALL.len()],
    /// Each `input`, with the index of its producer.
    inputs: Vec<(usize, settings::Read)>,
    /// The producers and consumers that crash anywhere in the script.
    crashed_clients: Vec<Client>,
}

impl<'a> Lowering<'a> {
    fn new(script: &'a Script, text: &'a str, sink: &'a mut Sink) -> Lowering<'a> {
        Lowering {
            text,
            statements: script.statements().map(|(line, own)| (line.number, own)).collect(),
            growths: Vec::new(),
            eras: script.lines.iter().filter_map(|l| Some((l.number, l.era?))).collect(),
            hidden: script.lines.iter().filter_map(hidden_name).collect(),
            sink,
            generation: generation::DEFAULT,
            features: Features::default(),
            controller: NodeId(100),
            voters: Vec::new(),
            harmless: Vec::new(),
            written: SortedSet::new(),
            first_keys: [None; TopicRole::ALL.len()],
            inputs: Vec::new(),
            throttles: Vec::new(),
            crashed_clients: Vec::new(),
            placed_clients: Vec::new(),
            controller_config: Default::default(),
            num_partitions: 1,
            brokers: Vec::new(),
            topics: Vec::new(),
            producers: Vec::new(),
            consumers: Vec::new(),
            environment: Environment::default(),
            racks: Vec::new(),
            placements: Vec::new(),
        }
    }

    fn report(&mut self, span: Span, problem: Problem) {
        self.sink.report(span, problem);
    }

    fn unknown_name(&mut self, thing: Thing, name: &str, span: Span, nearest: Option<String>) {
        if !self.is_hidden(thing, Some(name)) {
            let name = name.to_owned();
            self.report(span, Problem::UnknownName { thing, name, suggestion: nearest });
        }
    }

    /// Whether a line with an error would have defined such a name.
    fn is_hidden(&self, thing: Thing, name: Option<&str>) -> bool {
        let selected = |other: &String| name.is_none_or(|name| name == other);
        self.hidden
            .iter()
            .any(|(other, of)| *other == thing && (thing == Thing::Broker || selected(of)))
    }

    fn leave_out_other_eras(&mut self) {
        let version = self.generation.version();
        let eras = std::mem::take(&mut self.eras);
        self.statements.retain(|(line, _)| {
            let era = eras.binary_search_by_key(line, |(number, _)| *number);
            era.is_ok_and(|at| eras[at].1.covers(version)) || era.is_err()
        });
        self.note_growths();
    }

    fn check_singles(&mut self) {
        let mut seen: Vec<(&str, u32)> = Vec::new();
        for (line, statement) in self.statements.clone() {
            let (word, span) = match statement {
                Statement::Highwater(version) => ("highwater", version.span),
                Statement::Kafka(version) => ("kafka", version.span),
                Statement::Seed(seed) => ("seed", seed.span),
                Statement::Startup(length) => ("startup", length.span),
                Statement::Run(length) => ("run", length.span),
                Statement::Program(name) => ("program", name.span),
                _ => continue,
            };
            match seen.iter().find(|(other, _)| *other == word) {
                Some((_, line)) => {
                    let (word, line) = (word.to_owned(), *line);
                    self.report(span, Problem::DuplicateStatement { word, line });
                }
                None => seen.push((word, line)),
            }
            if let Statement::Highwater(Spanned { value: found, span }) = statement
                && *found != 1
            {
                self.report(*span, Problem::LanguageVersion { found: *found });
            }
        }
    }

    fn seed(&self) -> u64 {
        let seed = |(_, statement): &(u32, &Statement)| match statement {
            Statement::Seed(seed) => Some(seed.value),
            _ => None,
        };
        self.statements.iter().find_map(seed).unwrap_or(1)
    }

    fn take_generation(&mut self) {
        for (_, statement) in self.statements.clone() {
            if let Statement::Kafka(version) = statement {
                match generation::find(&version.value) {
                    Ok(found) => self.generation = found,
                    Err(problem) => self.report(version.span, problem),
                }
            }
        }
    }

    /// Gives what the `feature` lines set.
    fn take_features(&mut self) -> Vec<settings::Read> {
        let mut switches = Vec::new();
        self.features = self.generation.features();
        if self.generation.quorum() == Quorum::Either {
            self.take_quorum();
        }
        for (_, statement) in self.statements.clone() {
            if let Statement::Feature(settings) = statement {
                for read in self.read_settings(settings, Levels::FEATURE) {
                    apply::feature(&mut self.features, &read);
                    switches.push(read);
                }
            }
        }
        switches
    }

    /// Who keeps the metadata where a release leaves the choice: whoever the script has a line of.
    fn take_quorum(&mut self) {
        let has =
            |selected: fn(&Statement) -> bool| self.statements.iter().any(|(_, s)| selected(s));
        let controller = has(|statement| matches!(statement, Statement::Controller { .. }))
            || has(|statement| roles::roles_in(statement).is_some_and(|roles| roles.is_both));
        let zookeeper = has(|statement| matches!(statement, Statement::ZooKeeper { .. }));
        if controller != zookeeper {
            self.features.kraft = controller;
        }
    }

    /// The settings whose default was another in the generation than it is now.
    fn older_defaults(&self, level: Levels) -> Vec<settings::Read> {
        let here = self.generation.older_defaults(level).into_iter();
        here.map(|(key, value)| settings::Read { key, value, span: Span::default() }).collect()
    }

    /// What the `run` line says, or else `default`.
    fn end(&mut self, default: Time) -> Time {
        let said = |(_, statement): &(u32, &Statement)| match statement {
            Statement::Run(length) => Some(Time(length.value.micros)),
            _ => None,
        };
        let said =
            self.statements.iter().find_map(said).filter(|_| !self.environment.groups.is_open);
        let Some(end) = said else { return default };
        let late = |time: &Spanned<Duration>| time.value.micros > end.0;
        for (_, statement) in self.statements.clone() {
            let time = match statement {
                Statement::At { time, .. } => Some(time),
                Statement::Ask(ask) if matches!(ask.answer, Answer::Text { .. }) => ask.at(),
                Statement::Producer(client) | Statement::Consumer(client) => client.from.as_ref(),
                _ => None,
            };
            if let Some(time) = time.filter(|time| late(time)) {
                self.report(time.span, Problem::AfterEnd);
            }
        }
        end
    }

    fn questions(&mut self, end: Time) -> Vec<Question> {
        let mut questions = Vec::new();
        for (line, statement) in self.statements.clone() {
            let Statement::Ask(ask) = statement else { continue };
            let (answer, expectation) = match &ask.answer {
                Answer::Text { text, .. } => (text.value.clone(), None),
                Answer::Measured(expect) => {
                    let Some(expectation) = self.expectation(line, expect, end) else { continue };
                    let value = expect.value.value.to_string();
                    let answer = match expect.comparison {
                        Comparison::Equal => value,
                        other => format!("{} {value}", other.word()),
                    };
                    (answer, Some(expectation))
                }
            };
            let question = ask.question.value.clone();
            let at = ask.at().map(|at| Time(at.value.micros));
            questions.push(Question { line, question, answer, at, expectation });
        }
        questions
    }
}

fn hidden_name(line: &crate::ast::Line) -> Option<(Thing, String)> {
    let Content::Broken(text) = &line.content else { return None };
    let mut words = text.split_whitespace();
    let mut first = words.next()?;
    if first == "at" {
        first = words.by_ref().find(|word| *word == "topic")?;
    }
    let thing = match nearest(first, STATEMENT_WORDS.iter().copied())?.as_str() {
        "topic" => Thing::Topic,
        "producer" => Thing::Producer,
        "consumer" => Thing::Consumer,
        "broker" | "brokers" => Thing::Broker,
        _ => return None,
    };
    Some((thing, words.next()?.to_owned()))
}
