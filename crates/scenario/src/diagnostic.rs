//! What is wrong with a script, as data; sentences come last.

mod hint;
mod meant;
mod message;

use crate::keys::{Kind, Levels};
use crate::secrets::{self, MASK};
use crate::span::{Position, Span};
use highwater_protocol::order;
use highwater_words::{Texts, texts};
use message::Say;
use std::any::Any;
use std::fmt;

pub use highwater_words::{Lang, Thing, Wanted};
pub use hint::Hint;
pub(crate) use meant::usual_words;

/// How bad it is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Severity {
    Error,
    /// It runs, but perhaps not as meant.
    Warning,
}

/// Something wrong with a script, and where.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Diagnostic {
    pub problem: Problem,
    pub span: Span,
    pub start: Position,
    /// Line and column after the end.
    pub end: Position,
}

impl Diagnostic {
    pub fn severity(&self) -> Severity {
        if self.code().starts_with('W') { Severity::Warning } else { Severity::Error }
    }

    /// Whether it needs no action, so that one line without emphasis is enough.
    pub fn is_quiet(&self) -> bool {
        matches!(self.problem, Problem::HarmlessKeys { .. })
    }

    /// A stable code: `E` or `W` and four digits.
    pub fn code(&self) -> &'static str {
        self.problem.code()
    }

    /// The message, a sentence without full stop: one line, of a length that can be read.
    pub fn message(&self, lang: Lang) -> String {
        presentable(self.problem.message(texts(lang)))
    }

    pub fn help(&self, lang: Lang) -> Option<String> {
        if self.is_masked() {
            return Some(texts(lang).fix.secret.to_owned());
        }
        message::help(&self.problem, texts(lang)).map(presentable)
    }

    /// Whether it is about a password or a key.
    pub(crate) fn is_masked(&self) -> bool {
        self.problem.clone().fields().into_iter().any(|it| is_mask(it))
    }
}

fn is_mask(field: &dyn Any) -> bool {
    field.downcast_ref::<String>().is_some_and(|text| text == MASK)
}

/// Longest message, in characters.
const MESSAGE_MAX: usize = 400;

/// Messages quote what a script says, which may be anything: megabytes, or control characters that
/// would do something to a terminal.
fn presentable(text: String) -> String {
    if text.len() <= MESSAGE_MAX && !text.contains(char::is_control) {
        return text;
    }
    let shown = |c: char| if c.is_control() { char::REPLACEMENT_CHARACTER } else { c };
    let mut out: String = text.chars().take(MESSAGE_MAX).map(shown).collect();
    if text.chars().nth(MESSAGE_MAX).is_some() {
        out.push('…');
    }
    out
}

/// For logs and terminals: `3:7: error[E0201]: ...`.
impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let severity = match self.severity() {
            Severity::Error => "error",
            Severity::Warning => "warning",
        };
        let Position { line, column } = self.start;
        let message = self.message(Lang::En);
        write!(f, "{line}:{column}: {severity}[{}]: {message}", self.code())?;
        self.help(Lang::En).map_or(Ok(()), |help| write!(f, "\n  help: {help}"))
    }
}

/// Declares what can be wrong: the code of each problem, its text, and the values in that.
macro_rules! problems {
    ($(
        $(#[$meta:meta])* $name:ident $({ $($field:ident: $type:ty),* })?:
        $code:literal, t.$text:ident $(($($value:ident),*))?;
    )*) => {
        /// What can be wrong. Texts are as the user wrote them, or `***` for a password.
        #[derive(Clone, PartialEq, Eq, Debug)]
        pub enum Problem { $($(#[$meta])* $name $({ $($field: $type),* })?,)* }

        impl Problem {
            pub fn code(&self) -> &'static str {
                match self { $(Problem::$name { .. } => $code,)* }
            }

            fn fields(&mut self) -> Vec<&mut dyn Any> {
                match self { $(Problem::$name { $($($field,)*)? } => vec![$($($field,)*)?],)* }
            }

            fn message(&self, texts: &Texts) -> String {
                let t = texts.problem;
                match self {
                    $(Problem::$name { $($($value,)*)? .. } => {
                        String::from(t.$text $(($(&$value.say(texts)),*))?)
                    })*
                }
            }
        }
    };
}

problems! {
    // Form
    UnclosedQuote: "E0101", t.unclosed_quote;
    UnclosedBracket: "E0102", t.unclosed_bracket;
    FullWidth { found: String, meant: String }: "E0103", t.full_width(found);
    CurlyQuote { found: String, meant: String }: "E0103", t.curly_quote(found);
    SignInValue { found: String, meant: String }: "W0104", t.sign_in_value(found);
    Invisible { code: String }: "E0105", t.invisible(code);
    InvisibleInValue { code: String }: "W0104", t.invisible(code);
    SecondBlock: "E0106", t.second_block;
    CrowdedFence: "E0106", t.crowded_fence;
    UnknownStatement { word: String, suggestion: Option<String> }:
        "E0201", t.unknown_statement(word);
    Missing { wanted: Wanted }: "E0202", t.missing(wanted);
    Wrong { wanted: Wanted, found: String }: "E0203", t.wrong(wanted, found);
    Unexpected { found: String }: "E0204", t.unexpected(found);
    UnknownAction { word: String, suggestion: Option<String> }: "E0205", t.unknown_action(word);
    UnknownMeasure { words: String, suggestion: Option<String> }:
        "E0206", t.unknown_measure(words);
    BadDuration { found: String }: "E0207", t.bad_duration(found);
    TooLong { found: String }: "E0207", t.too_long(found);
    IdTooLarge { found: String }: "E0203", t.id_too_large(found);
    ForDoesNotGo { word: String }: "E0209", t.for_does_not_go(word);
    ClauseDoesNotGo { word: String, clause: String }: "E0209", t.clause_does_not_go(word, clause);
    Rephrase { found: String, meant: String }: "E0204", t.rephrase(found);
    OtherWords { word: String, hint: Hint }: "E0205", t.unknown_action(word);
    NotModelled { hint: Hint }: "E0210", t.not_modelled(hint);
    RoleOfWhat { found: String }: "E0203", t.role_of_what(found);
    EndsBeforeStart { start: String }: "E0211", t.ends_before_start(start);
    RoundsOverlap { length: String }: "E0211", t.rounds_overlap(length);
    AfterNote: "E0204", t.after_note;
    EmptyNote: "E0202", t.empty_note;
    LongNote { length: usize, limit: usize }: "E0212", t.long_note(length, limit);
    // Names
    UnknownName { thing: Thing, name: String, suggestion: Option<String> }:
        "E0301", t.unknown_name(thing, name);
    NearTopic { thing: Thing, name: String, suggestion: Option<String> }:
        "W0301", t.unknown_name(thing, name);
    UnknownRack { name: String, known: String, suggestion: Option<String> }:
        "E0301", t.unknown_rack(name);
    NoRacks { name: String }: "E0301", t.no_racks;
    DuplicateName { thing: Thing, name: String, line: u32 }:
        "E0302", t.duplicate_name(thing, name, line);
    DuplicateStatement { word: String, line: u32 }: "E0303", t.duplicate_statement(word, line);
    SecondNote { line: u32 }: "E0303", t.second_note(line);
    IllegalName { thing: Thing, name: String }: "E0304", t.illegal_name(name, thing);
    NoSuchPartition { topic: String, partition: u64, last: u16 }:
        "E0305", t.no_such_partition(topic, partition, last);
    OnlyPartition { topic: String, partition: u64 }: "E0305", t.only_partition(topic, partition);
    UnusedOffsetsPartition { partition: u64, used: String }:
        "E0305", t.unused_offsets_partition(partition, used);
    NeedsTopic: "E0306", t.needs_topic;
    NoTopicYet: "E0306", t.no_topic_yet;
    NotPossibleFor { verb: String, thing: Thing }: "E0307", t.not_possible_for(verb, thing);
    RackWithoutBrokers { verb: String }: "E0307", t.rack_without_brokers(verb);
    RoleMayHaveMoved { node: String }: "E0307", t.role_may_have_moved(node);
    RoleIsVacant { node: String }: "E0307", t.role_is_vacant(node);
    RoleNeedsTime: "E0307", t.role_needs_time;
    UnevenLogDirs: "E0307", t.uneven_log_dirs;
    SlowNeedsGroup { name: String }: "E0307", t.slow_needs_group(name);
    NoTimeToMultiply { name: String }: "E0307", t.no_time_to_multiply(name);
    TooManyRounds { count: u64, limit: u64, every: String }:
        "E0309", t.too_many_rounds(count, limit);
    SelfLink: "E0308", t.self_link;
    TooMany { thing: Thing, limit: usize }: "E0309", t.too_many(limit, thing);
    TooManyPartitions { limit: usize }: "E0309", t.too_many_partitions(limit);
    TooManyLinks { limit: usize }: "E0309", t.too_many_links(limit);
    TooManyRecords { wanted: u64, limit: u64 }: "E0310", t.too_many_records(wanted, limit);
    // Settings
    UnknownKey { key: String, suggestion: Option<String> }: "E0401", t.unknown_key(key);
    OtherName { key: String, java: String }: "E0401", t.other_name(key, java);
    OfOtherClient { key: String }: "E0401", t.of_other_client(key);
    KeyNotHere { key: String, here: Levels, belongs: Levels }: "E0402", t.key_not_here(key, here);
    BadValue { key: String, value: String, kind: Kind }: "E0403", t.bad_value(key, kind, value);
    DuplicateKey { key: String }: "E0404", t.duplicate_key(key);
    NotDynamic { key: String }: "E0405", t.not_dynamic(key);
    NotPerBroker { key: String }: "E0405", t.not_per_broker(key);
    UnusedValue { key: String, value: String, kind: Kind }:
        "W0407", t.unused_value(key, kind, value);
    HalfThrottle { key: String, missing: &'static str }: "W0407", t.half_throttle(key, missing);
    RemovedKey { key: String, until: &'static str }: "E0406", t.removed_key(key, until);
    IgnoredKey { key: String }: "W0407", t.ignored_key(key);
    HarmlessKeys { keys: String }: "W0407", t.harmless_keys(keys);
    KeySince { kafka: String, key: String, since: String, instead: Option<&'static str> }:
        "W0408", t.key_since(kafka, key, since);
    KeyUntil { kafka: String, key: String, until: String, instead: Option<&'static str> }:
        "W0408", t.key_until(kafka, key, until);
    // Combinations that Kafka refuses
    IdempotenceNeedsAcksAll: "E0501", t.idempotence_needs_acks_all;
    IdempotenceNeedsRetries: "E0501", t.idempotence_needs_retries;
    IdempotenceNeedsFewInFlight: "E0501", t.idempotence_needs_few_in_flight;
    DeliveryTimeoutTooShort: "E0501", t.delivery_timeout_too_short;
    FetchWaitBeyondLag: "E0501", t.fetch_wait_beyond_lag;
    FetchWaitBeyondSocketTimeout: "E0501", t.fetch_wait_beyond_socket_timeout;
    TooFewBrokers { replication_factor: u64, brokers: usize }:
        "E0502", t.too_few_brokers(replication_factor, brokers);
    ReplicaTwice { broker: u16 }: "E0503", t.replica_twice(broker);
    UnevenReplicas: "E0504", t.uneven_replicas;
    PartitionsDisagree { lists: usize, partitions: u64 }:
        "E0505", t.partitions_disagree(lists, partitions);
    ReplicasAndFactor: "E0506", t.replicas_and_factor;
    MinIsrBeyondReplicas { min: u64, replicas: usize }:
        "W0507", t.min_isr_beyond_replicas(min, replicas);
    MinIsrRefusesWrites { min: u64, replicas: usize }:
        "W0507", t.min_isr_refuses_writes(min, replicas);
    AfterEnd: "W0508", t.after_end;
    NoTopic: "W0509", t.no_topic;
    SendsNothing: "W0510", t.sends_nothing;
    LoneBroker { broker: u16, all: String }: "W0511", t.lone_broker(broker);
    SameRack { partition: usize, partitions: usize, factor: usize }:
        "W0512", t.same_rack(partition);
    MinIsrOfBrokers { min: String }: "W0513", t.min_isr_of_brokers;
    TwoControllers: "W0514", t.two_controllers;
    IdempotenceTurnedOff: "W0515", t.idempotence_turned_off;
    BrokerIsRunning { broker: u16 }: "W0516", t.broker_is_running(broker);
    NoOffsetsTopic { replication_factor: u64, brokers: usize }:
        "W0520", t.no_offsets_topic(replication_factor, brokers);
    NeedsGroup { what: String }: "W0521", t.needs_group(what);
    MixedProtocols { group: String }: "W0522", t.mixed_protocols(group);
    NoConsumerProtocol { kafka: String }: "W0522", t.no_consumer_protocol(kafka);
    CommitsTwice: "E0523", t.commits_twice;
    ClientOfOffsetsTopic: "E0524", t.client_of_offsets_topic;
    ClientOfTransactionsTopic: "E0524", t.client_of_transactions_topic;
    UnusedTransactionsPartition { partition: u64, used: String }:
        "E0305", t.unused_transactions_partition(partition, used);
    NoTransactionsTopic { replication_factor: u64, brokers: usize }:
        "W0526", t.no_transactions_topic(replication_factor, brokers);
    TransactionsNeedIdempotence: "W0527", t.transactions_need_idempotence;
    NeedsTransactions { what: String }: "W0528", t.needs_transactions(what);
    LibraryLacks { library: String, key: String }: "W0528", t.library_lacks(library, key);
    FollowsInput { what: String }: "E0529", t.follows_input(what);
    BadInput: "E0529", t.bad_input;
    OutputLoop: "E0529", t.output_loop;
    NoTransactionalOutput: "E0529", t.no_transactional_output;
    SessionTooShort { least: u64 }: "W0525", t.session_too_short(least);
    HeartbeatBeyondSession: "W0525", t.heartbeat_beyond_session;
    SetByBrokers { key: String }: "W0525", t.set_by_brokers(key);
    ProgramDoesNotRun { name: String }: "W0530", t.program_does_not_run(name);
    NoGrowth { topic: String, count: u64 }: "E0540", t.no_growth(topic, count);
    InternalTopicStays { topic: String }: "E0540", t.internal_topic_stays(topic);
    TopicsStayWithZooKeeper: "E0540", t.topics_stay_with_zookeeper;
    // Versions
    LanguageVersion { found: u64 }: "E0601", t.language_version(found);
    NoControllerHere { kafka: String }: "E0602", t.no_controller_here(kafka);
    NoZooKeeperHere { kafka: String }: "E0604", t.no_zookeeper_here(kafka);
    UnknownGeneration { version: String }: "E0603", t.unknown_generation(version);
    OneLogDirHere { kafka: String }: "E0605", t.one_log_dir_here(kafka);
    // Statements about the end
    WrongSubject { wanted: Thing }: "E0701", t.wrong_subject(wanted);
    NeedsSubject { wanted: Thing }: "E0702", t.needs_subject(wanted);
    NeedsPartition { topic: String }: "E0703", t.needs_partition(topic);
    NeedsBroker: "E0704", t.needs_broker;
    NoBrokerHere: "E0705", t.no_broker_here;
    NoTimeHere: "E0706", t.no_time_here;
    WrongComparison: "E0707", t.wrong_comparison;
    NeedsTime { words: String }: "E0707", t.needs_time(words);
    NeedsRecords { words: String }: "E0707", t.needs_records(words);
    BelowZero: "E0707", t.below_zero;
    OutageTooShort: "E0707", t.outage_too_short;
    LimitOfMember { name: String, group: String }: "E0701", t.limit_of_member(name, group);
    NobodyToLimit { wanted: Thing }: "E0702", t.nobody_to_limit(wanted);
    CheckedAfterEnd { time: String, end: String }: "E0708", t.checked_after_end(time, end);
    UnknownError { name: String, suggestion: Option<String> }: "E0709", t.unknown_error(name);
    NotSeenOfProgram { words: String }: "E0710", t.not_seen_of_program(words);
    OnlyOfScript { words: String }: "W0710", t.only_of_script(words);
    CountsScriptToo { name: String }: "W0711", t.counts_script_too(name);
}

impl Problem {
    /// A likely correction for the wrong word.
    pub fn suggestion(&self) -> Option<&str> {
        match self {
            Problem::UnknownStatement { suggestion, .. }
            | Problem::UnknownAction { suggestion, .. }
            | Problem::UnknownMeasure { suggestion, .. }
            | Problem::UnknownName { suggestion, .. }
            | Problem::NearTopic { suggestion, .. }
            | Problem::UnknownRack { suggestion, .. }
            | Problem::UnknownError { suggestion, .. }
            | Problem::UnknownKey { suggestion, .. } => suggestion.as_deref(),
            Problem::OtherName { java, .. } => Some(java),
            Problem::LoneBroker { all, .. } => Some(all),
            Problem::FullWidth { meant, .. }
            | Problem::CurlyQuote { meant, .. }
            | Problem::Rephrase { meant, .. }
            | Problem::SignInValue { meant, .. } => {
                Some(meant.as_str()).filter(|meant| *meant != MASK)
            }
            _ => None,
        }
    }

    /// Masks all that it quotes, and forgets what it suggests instead.
    fn mask(&mut self) {
        for field in self.fields() {
            if let Some(text) = field.downcast_mut::<String>() {
                MASK.clone_into(text);
            } else if let Some(suggestion) = field.downcast_mut::<Option<String>>() {
                *suggestion = None;
            }
        }
    }
}

/// Collects problems while a text is read.
#[derive(Default)]
pub(crate) struct Sink {
    found: Vec<(Span, Problem)>,
    has_errors: bool,
    /// How many problems weren't kept.
    pub omitted: usize,
}

/// More problems than anybody reads; the rest are not kept.
const PROBLEMS_MAX: usize = 1_000;

impl Sink {
    pub(crate) fn report(&mut self, span: Span, problem: Problem) {
        // The first error is kept even after all those warnings, since it says why nothing runs.
        let is_first_error = !self.has_errors && problem.code().starts_with('E');
        self.has_errors |= is_first_error;
        if is_first_error || !self.is_full() {
            self.found.push((span, problem));
        } else {
            self.omitted += 1;
        }
    }

    pub(crate) fn problems_mut(&mut self) -> impl Iterator<Item = &mut Problem> {
        self.found.iter_mut().map(|(_, problem)| problem)
    }

    pub(crate) fn has_errors(&self) -> bool {
        self.has_errors
    }

    /// Whether further problems are not kept, so that nothing need be worked out for them.
    pub(crate) fn is_full(&self) -> bool {
        self.found.len() >= PROBLEMS_MAX
    }

    /// The word of `candidates` nearest to `word`, if near enough to be meant.
    pub(crate) fn nearest<'a>(
        &self,
        word: &str,
        candidates: impl IntoIterator<Item = &'a str>,
    ) -> Option<String> {
        if self.is_full() { None } else { crate::parse::nearest(word, candidates) }
    }

    /// Everything noted, in the order of `text`, the text that was read.
    pub(crate) fn finish(mut self, text: &str, first_line: u32) -> Vec<Diagnostic> {
        order::sort_by_key(&mut self.found, |(span, problem)| (span.start, problem.code()));
        let (mut at, mut position) = (0, Position { line: first_line, column: 1 });
        let hidden = if self.found.is_empty() { Vec::new() } else { secrets::find(text) };
        let locate = |(span, mut problem): (Span, Problem)| {
            let next = hidden.get(hidden.partition_point(|it| it.end <= span.start as usize));
            let names_keys =
                matches!(problem, Problem::HarmlessKeys { .. } | Problem::IgnoredKey { .. });
            if next.is_some_and(|it| it.start < span.end as usize) && !names_keys {
                problem.mask();
            }
            position = position.after(&text[at..span.start as usize]);
            at = span.start as usize;
            let end = position.after(&text[span.range()]);
            Diagnostic { problem, span, start: position, end }
        };
        self.found.into_iter().map(locate).collect()
    }
}

/// What values a setting of this kind takes, in words.
pub fn values(kind: Kind, lang: Lang) -> String {
    kind.say(texts(lang))
}

pub fn has_errors(diagnostics: &[Diagnostic]) -> bool {
    diagnostics.iter().any(|d| d.severity() == Severity::Error)
}
