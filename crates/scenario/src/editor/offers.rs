//! The words that the editor offers for each thing that the parser looks for, with their help.

mod names;
mod settings;

use super::CompletionKind;
use super::hover::{describe, help_of};
use crate::ast::{Comparison, Measure, Script, Statement};
use crate::diagnostic::{Lang, Thing, Wanted};
use crate::keys::{self, Kind};
use crate::literal::Duration;
use crate::parse::{ACTION_WORDS, NODE_WORDS, Next, STATEMENT_WORDS};

pub(super) struct Offer {
    pub label: String,
    pub kind: CompletionKind,
    pub detail: String,
}

pub(super) struct Offers<'a> {
    pub text: &'a str,
    pub script: &'a Script,
    /// The words of the line so far.
    pub said: &'a [&'a str],
    /// Where the line begins.
    pub start: usize,
    pub lang: Lang,
}

const SECOND: u64 = 1_000_000;

impl Offers<'_> {
    pub(crate) fn of(&self, next: &Next) -> Vec<Offer> {
        match next {
            Next::Word("process.time=") => self.keys_named(&["process.time"]),
            Next::Word(word) => self.words(&[word]),
            Next::Wanted(wanted) => self.wanted(*wanted),
            Next::Name(thing) => self.names(*thing),
            Next::Setting => self.keys(),
            Next::Value(key) => self.values(key),
        }
    }

    /// Whether the writer chooses this word freely, so that no start of it is unfinished.
    pub(crate) fn is_invented(&self, next: &Next) -> bool {
        match next {
            Next::Wanted(Wanted::Name) => !["expect", "ask"].contains(&self.verb()),
            Next::Value(key) if ["topic", "input"].contains(&&**key) => false,
            Next::Value(key) => {
                keys::find(key).is_some_and(|it| matches!(it.kind, Kind::Text | Kind::Names { .. }))
            }
            _ => false,
        }
    }

    fn last(&self) -> &str {
        self.said.last().copied().unwrap_or_default()
    }

    /// The verb of an action, or the first word of another statement.
    fn verb(&self) -> &str {
        let index = if self.said.first() == Some(&"at") { 2 } else { 0 };
        self.said.get(index).copied().unwrap_or_default()
    }

    /// Words of the language. Some come with those that must follow them.
    fn words(&self, words: &[&str]) -> Vec<Offer> {
        let offer = |word: &&str| {
            let label = match *word {
                "leader" | "coordinator" | "disk" => format!("{word} of"),
                "log" => "log dir".to_owned(),
                "clean-shutdown" => "clean-shutdown file of".to_owned(),
                _ => (*word).to_owned(),
            };
            let name = match *word {
                "until" if self.said.contains(&"every") => "until_repeats",
                _ => word,
            };
            Offer { label, kind: CompletionKind::Value, detail: self.help(name).to_owned() }
        };
        words.iter().map(offer).collect()
    }

    fn help(&self, name: &str) -> &'static str {
        help_of("next", name, self.lang)
    }

    /// Examples of a value, each with the same help.
    fn examples(&self, all: impl IntoIterator<Item = impl ToString>, help: &str) -> Vec<Offer> {
        let offer = |label| Offer { label, kind: CompletionKind::Value, detail: help.to_owned() };
        all.into_iter().map(|it| it.to_string()).map(offer).collect()
    }

    fn wanted(&self, wanted: Wanted) -> Vec<Offer> {
        let first_words = |all: &[&str], kind| {
            let detail = |word| describe(word, self.lang).unwrap_or_default().to_owned();
            all.iter()
                .map(|it| Offer { label: (*it).to_owned(), kind, detail: detail(it) })
                .collect()
        };
        match wanted {
            Wanted::Statement => first_words(STATEMENT_WORDS, CompletionKind::Statement),
            Wanted::Action => first_words(ACTION_WORDS, CompletionKind::Action),
            Wanted::Node => self.nodes(),
            Wanted::Duration => self.times(),
            Wanted::Number => self.numbers(),
            Wanted::Version => self.examples(crate::generation::offered(), self.help("version")),
            Wanted::Rate => self.examples(["10/s", "100/s", "1000/s"], self.help("rate")),
            Wanted::Arrow | Wanted::Slowness | Wanted::ProcessTime => self.words(&["<->", "->"]),
            Wanted::ElectionKind => self.words(&["preferred", "unclean"]),
            Wanted::ConfigTarget => self.words(&["broker", "leader"]),
            Wanted::Disk => self.words(&["log"]),
            Wanted::Request => self.examples(["produce", "commit", "fetch"], self.help("request")),
            Wanted::Key => self.keys(),
            Wanted::BrokerIds if self.said.len() == 1 => self.new_brokers(),
            Wanted::BrokerIds | Wanted::BrokerId => self.names(Thing::Broker),
            Wanted::Name => self.new_name(),
            Wanted::Partition => self.partitions(),
            Wanted::Replicas => {
                self.examples([self.script.usual_replicas()], self.help("replicas"))
            }
            Wanted::Rack => self.racks(),
            Wanted::LogDir => self.names(Thing::LogDir),
            Wanted::Measure => self.measures(),
            Wanted::Comparison => {
                self.examples(Comparison::ALL.iter().map(|it| it.1), self.help("comparison"))
            }
            Wanted::ExpectedValue => self.expected_values(),
            Wanted::Note => self.examples(["\"Look at broker 1.\""], self.help("note")),
            Wanted::Question => self.examples(["\"Who leads?\""], self.help("question")),
            _ => Vec::new(),
        }
    }

    /// The kinds of node that the line can be about, and that the script has.
    fn nodes(&self) -> Vec<Offer> {
        let verb = self.verb();
        let is_end = ["cut", "slow", "heal", "link"].contains(&verb) && self.last() != "of";
        let is_process = ["crash", "stop", "start", "restart", "pause", "resume"].contains(&verb);
        let has = |thing| !self.names(thing).is_empty();
        let has_zookeeper = super::generation_of(self.script).version() < (4, 0, 0);
        let fits = |word: &&str| match *word {
            "leader" | "follower" | "followers" | "replicas" => verb != "link",
            "coordinator" => verb != "link" && has(Thing::Group),
            "rack" | "racks" => !self.racks().is_empty(),
            "controller" => is_end || is_process || verb == "power-loss",
            "controllers" => (is_end || is_process) && has(Thing::Controller),
            "zookeeper" => (is_end || is_process) && has_zookeeper,
            "producer" => (is_end || is_process) && has(Thing::Producer),
            "consumer" => (is_end || is_process) && has(Thing::Consumer),
            "program" => (is_end || is_process) && has(Thing::Program),
            "all" => is_end,
            _ => true,
        };
        self.words(&Vec::from_iter(NODE_WORDS.into_iter().filter(fits)))
    }

    /// Instants come after those of the lines above.
    fn times(&self) -> Vec<Offer> {
        let earlier = self.script.statements().filter_map(|(line, statement)| match statement {
            Statement::At { time, .. } if (line.span.start as usize) < self.start => {
                Some(time.value.micros)
            }
            _ => None,
        });
        let own = self.said.get(1).and_then(|word| Duration::parse(word)).map(|it| it.micros);
        let earlier = own.or(earlier.max()).unwrap_or(0);
        let (since, seconds) = match self.last() {
            "for" => (0, [5, 15, 60]),
            "every" => (0, [30, 60, 300]),
            "startup" => (0, [2, 10, 60]),
            "run" | "until" => (earlier, [30, 60, 120]),
            _ => (earlier, [5, 10, 30]),
        };
        let times = seconds.map(|seconds| Duration::from_micros(since + seconds * SECOND));
        self.examples(times, self.help("time"))
    }

    fn numbers(&self) -> Vec<Offer> {
        let (numbers, help): (&[u64], _) = match self.verb() {
            "highwater" => (&[1], describe("highwater", self.lang)),
            "seed" => (&[2, 3], describe("seed", self.lang)),
            "slow" => (&[10, 100, 1_000], Some(self.help("by"))),
            "produce" => (&[1, 10, 1_000], Some(self.help("records_sent"))),
            "grow" => (&[6, 12], Some(self.help("partitions"))),
            _ => (&[0, 5], Some(self.help("offset"))),
        };
        self.examples(numbers, help.unwrap_or_default())
    }

    /// The measure that the line has named so far.
    fn measure(&self) -> Option<Measure> {
        let line = self.said.join(" ") + " ";
        let named = Measure::ALL.iter().filter(|(_, phrase)| line.contains(&format!(" {phrase} ")));
        named.max_by_key(|(_, phrase)| phrase.len()).map(|it| it.0)
    }

    fn expected_values(&self) -> Vec<Offer> {
        let limits = match self.measure() {
            Some(Measure::WriteOutage | Measure::ReadOutage) => ["5s", "15s"],
            Some(Measure::P99Latency | Measure::MaxLatency) => ["200ms", "1s"],
            Some(Measure::MaxLag) => ["100", "1000"],
            _ => return self.examples(["0", "none"], self.help("expected")),
        };
        self.examples(limits, self.help("limit"))
    }

    /// What a check can look at; within a phrase, the rest of it.
    fn measures(&self) -> Vec<Offer> {
        let counts = |it: &Measure| it.counts_records() || it.counts_records_of_groups();
        let fitting =
            Measure::ALL.iter().filter(|it| !self.said.contains(&"records") || counts(&it.0));
        let offer = |(_, phrase): &(Measure, &str)| {
            let rest = (1..3).find_map(|count| {
                let begun = self.said[self.said.len().checked_sub(count)?..].join(" ") + " ";
                phrase.strip_prefix(&begun)
            });
            let detail = help_of("measure", phrase, self.lang).to_owned();
            (
                rest.is_some(),
                Offer {
                    label: rest.unwrap_or(phrase).to_owned(),
                    kind: CompletionKind::Measure,
                    detail,
                },
            )
        };
        let all = Vec::from_iter(fitting.map(offer));
        let is_begun = all.iter().any(|(is_rest, _)| *is_rest);
        all.into_iter().filter(|(is_rest, _)| *is_rest == is_begun).map(|it| it.1).collect()
    }
}
