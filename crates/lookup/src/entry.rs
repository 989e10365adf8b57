//! An entry of the catalogue, in all languages.

use crate::sections::{Section, Sentence};
use highwater_scenario::presets::Preset;
use highwater_words::Lang;
use serde::{Deserialize, Serialize};

/// An error, a broker's message or an alert.
#[derive(Debug)]
pub struct Error {
    /// Its name on the command line: `not-enough-replicas`.
    pub id: &'static str,
    /// Its best-known spelling: `NOT_ENOUGH_REPLICAS`.
    pub name: &'static str,
    pub written: Written,
    pub retry: Retry,
    pub(crate) section: Section,
    pub(crate) spellings: Vec<(Option<Client>, &'static str)>,
    pub(crate) weight: Weight,
    /// The most usual first.
    pub(crate) causes: Vec<Sentence>,
    /// What to look for, and the command.
    pub(crate) checks: Vec<(Sentence, &'static str)>,
    /// Its example, or why it has none.
    pub(crate) example: Result<Demonstration, Sentence>,
}

impl Error {
    /// What it means, in one or two sentences.
    pub fn meaning(&self, lang: Lang) -> &'static str {
        self.section.sentence().get(lang)
    }

    /// The texts by which it is found. `*` stands for a few words.
    pub fn spellings(&self) -> impl Iterator<Item = &'static str> {
        self.spellings.iter().map(|spelling| spelling.1)
    }

    /// Whether it only wraps another error, as `KafkaException` does, and so explains nothing.
    pub fn is_wrapper(&self) -> bool {
        self.weight == Weight::Wrapper
    }

    /// Whether it is a failure of the machine, or proves a loss.
    pub fn is_grave(&self) -> bool {
        self.weight >= Weight::Cause
    }

    pub fn example(&self) -> Option<Demonstration> {
        self.example.ok()
    }
}

impl PartialEq for Error {
    fn eq(&self, other: &Error) -> bool {
        self.id == other.id
    }
}

/// How much an entry explains beside others in the same text, the least first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Weight {
    /// It says nothing but that another error follows.
    Wrapper,
    /// A general class.
    Vague,
    /// It follows from almost any failure.
    Effect,
    Usual,
    /// A failure of the machine, from which Kafka's own errors follow.
    Cause,
    /// It proves that records were lost.
    Loss,
}

/// A script in whose run an error is raised.
#[derive(Clone, Copy, Debug)]
pub struct Demonstration {
    /// `None` if the script is the catalogue's own.
    pub preset: Option<&'static Preset>,
    pub script: &'static str,
    /// What a test must see in the run; `catalogue/README.md` has the forms.
    pub shows: &'static str,
}

/// An enum whose variants have a word each, in the catalogue and in JSON.
macro_rules! named {
    ($(#[$doc:meta])* $Name:ident { $($(#[$about:meta])* $variant:ident = $word:literal,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
        pub enum $Name {
            $($(#[$about])* #[serde(rename = $word)] $variant,)*
        }

        impl $Name {
            pub fn word(self) -> &'static str {
                match self {
                    $($Name::$variant => $word,)*
                }
            }

            pub(crate) fn from_word(word: &str) -> Option<$Name> {
                [$($Name::$variant),*].into_iter().find(|value| value.word() == word)
            }
        }
    };
}

named! {
    /// Whether the record of a producer that got the error is in the log.
    Written {
        /// The producer didn't send it.
        Unsent = "unsent",
        /// Not by this attempt.
        No = "no",
        Unknown = "unknown",
        /// In the leader's log, without an acknowledgement.
        OnLeader = "on_leader",
        Yes = "yes",
        /// It counts only if its transaction commits.
        InTransaction = "in_transaction",
        NotAWrite = "not_a_write",
    }
}

named! {
    /// Whether that producer may send the record again.
    Retry {
        Safe = "safe",
        /// Only the retries of an idempotent producer can't duplicate it.
        IfIdempotent = "if_idempotent",
        MayDuplicate = "may_duplicate",
        AfterFix = "after_fix",
        Needless = "needless",
        AfterAbort = "after_abort",
        NewProducer = "new_producer",
        NotAWrite = "not_a_write",
    }
}

named! {
    /// The library that a spelling belongs to.
    Client {
        /// Brokers use the same classes.
        Java = "java",
        Spring = "spring",
        Librdkafka = "librdkafka",
        KafkaPython = "kafka-python",
        KafkaJs = "kafkajs",
        Sarama = "sarama",
        FranzGo = "franz-go",
        KafkaGo = "kafka-go",
    }
}
