//! Client libraries, as data: their defaults, their own names for settings, and the rules in which
//! they differ from Kafka's Java clients. `clients.txt` has a section for each.

use crate::ast::{Setting, Value};
use crate::generation::{self, Generation, LATEST};
use crate::keys::{self, Key, Typed, read_value};

const SECTIONS: &str = include_str!("../clients.txt");

/// Settings that older Java clients lack, and that need nothing of a broker.
const CLIENT_ONLY: [&str; 6] = [
    "delivery.timeout.ms",
    "max.block.ms",
    "metadata.recovery.strategy",
    "reconnect.backoff.max.ms",
    "request.timeout.ms",
    "retry.backoff.max.ms",
];

/// What `client=` selects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Library {
    pub name: &'static str,
    /// The version that it was compared with.
    pub version: &'static str,
    lines: &'static str,
}

impl Library {
    /// Java first.
    pub fn all() -> impl Iterator<Item = Library> {
        SECTIONS.split("\n[").skip(1).filter_map(|section| {
            let (heading, lines) = section.split_once('\n')?;
            let (name, version) = heading.split_once("] ")?;
            Some(Library { name, version: version.trim_end(), lines })
        })
    }

    pub fn find(name: &str) -> Option<Library> {
        Library::all().find(|library| library.name == name)
    }

    /// The library that a client's settings name, or else Java's.
    pub fn of(settings: &[Setting]) -> Library {
        let name = Setting::find(settings, "client").and_then(|own| own.value.value.word());
        name.and_then(Library::find).or(Library::all().next()).expect("Java is there")
    }

    /// Whether it is Kafka's own client or wraps it, and so is as old as the script's release.
    pub(crate) fn is_kafkas(self) -> bool {
        matches!(self.name, "java" | "spring")
    }

    /// The release whose Java client has the defaults that this library's row leaves alone.
    pub(crate) fn defaults_from(self, release: Generation) -> Generation {
        if self.is_kafkas() { release } else { LATEST }
    }

    /// Whether a script can give it a setting, with brokers of `release`.
    pub(crate) fn takes(self, key: &Key, release: Generation) -> bool {
        release.has(key) || !self.is_kafkas() && CLIENT_ONLY.contains(&key.name)
    }

    /// Whether brokers of `release` are new enough for its use of a KIP.
    pub(crate) fn can_use(self, kip: &str, release: Generation) -> bool {
        let is_met =
            |name| generation::find(name).is_ok_and(|it| it.version() <= release.version());
        self.pairs("needs").all(|(own, name)| own != kip || is_met(name))
    }

    /// Whether the library has nothing for a setting, or doesn't implement a KIP.
    pub fn lacks(self, feature: &str) -> bool {
        self.words("lacks").any(|word| word == feature)
    }

    /// Whether a subject was compared with the real library.
    pub fn is_checked(self, subject: &str) -> bool {
        self.words("checked").any(|word| word == subject)
    }

    /// The words on the lines that begin with `head`.
    fn words(self, head: &str) -> impl Iterator<Item = &'static str> {
        let lines = self.lines.lines().map(str::split_ascii_whitespace);
        lines.filter_map(move |mut words| (words.next()? == head).then_some(words)).flatten()
    }

    fn pairs(self, head: &str) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.words(head).filter_map(|word| word.split_once('='))
    }

    /// The defaults of a `producer` or `consumer` that aren't Java's, as a script would write them.
    pub fn written_defaults(
        self,
        role: &str,
    ) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.pairs(role)
    }

    pub(crate) fn defaults(self, role: &str) -> impl Iterator<Item = (&'static Key, Typed)> {
        self.pairs(role).map(|(name, value)| {
            let key = keys::find(name).expect("the table names settings");
            let value = read_value(key.kind, &Value::Word(value.to_owned()));
            (key, value.expect("the table has values that fit"))
        })
    }

    /// The rules of a `producer` or `consumer` that it switches on or off.
    pub(crate) fn rules(self, role: &str) -> impl Iterator<Item = (String, bool)> {
        self.words(role).filter_map(|word| {
            let name = word.strip_prefix(['+', '-'])?;
            Some((name.replace('-', "_"), word.starts_with('+')))
        })
    }

    /// The library's own names for settings, each with the one that Java has.
    fn names(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.pairs("names")
    }

    /// A setting with Java's words for its name and its value.
    pub fn translate(self, setting: &Setting) -> Setting {
        let mut setting = setting.clone();
        if let Some((_, java)) = self.names().find(|(own, _)| *own == setting.key.value) {
            java.clone_into(&mut setting.key.value);
        }
        let key = keys::find(&setting.key.value);
        let is_misread =
            key.is_some_and(|key| read_value(key.kind, &setting.value.value).is_none());
        let is_it = |(own, _): &(&str, &str)| setting.value.value.word() == Some(own);
        if let Some((_, java)) = self.pairs("values").find(is_it).filter(|_| is_misread) {
            setting.value.value = Value::Word(java.to_owned());
        }
        setting
    }

    /// Its own name for one of Kafka's settings.
    pub fn name_of(self, key: &'static str) -> &'static str {
        self.names().find(|(_, kafkas)| *kafkas == key).map_or(key, |(own, _)| own)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::{Kind, Levels};
    use highwater_protocol::config::{ConsumerConfig, ProducerConfig};

    #[test]
    fn the_manual_shows_what_each_library_lacks_and_what_was_checked() {
        for page in ["consumers.md", "zh-CN/consumers.md"] {
            let path = format!("{}/../../docs/{page}", env!("CARGO_MANIFEST_DIR"));
            let text = std::fs::read_to_string(path).unwrap();
            for library in Library::all() {
                let cell = |head| {
                    Vec::from_iter(library.words(head).map(|it| format!("`{it}`"))).join(", ")
                };
                let row =
                    format!("| `{}` | {} | {} |", library.name, cell("lacks"), cell("checked"));
                assert!(text.contains(&row), "{page} needs {row}");
            }
        }
    }

    #[test]
    fn the_table_names_only_what_exists() {
        let Some(Kind::Choice(offered)) = keys::find("client").map(|key| key.kind) else {
            panic!()
        };
        assert_eq!(Library::all().map(|library| library.name).collect::<Vec<_>>(), offered);
        for library in Library::all() {
            for (role, level) in [
                ("producer", Levels::PRODUCER),
                ("plain", Levels::PRODUCER),
                ("consumer", Levels::CONSUMER),
                ("member", Levels::CONSUMER),
            ] {
                assert!(
                    library.defaults(role).all(|(key, _)| key.levels.meets(level)),
                    "{library:?}"
                );
            }
            for (rule, _) in library.rules("consumer").chain(library.rules("uncommitted")) {
                assert!(ConsumerConfig::default().setting(&rule).is_some(), "{rule}");
            }
            for (rule, _) in library.rules("producer") {
                assert!(ProducerConfig::default().setting(&rule).is_some(), "{rule}");
            }
            for word in library.words("lacks").filter(|word| keys::find(word).is_none()) {
                assert!(["KIP-447", "KIP-890", "abort-filter"].contains(&word), "{word}");
            }
            assert!(library.words("checked").all(|word| Library::of(&[]).is_checked(word)));
            assert!(library.names().all(|(_, java)| keys::find(java).is_some()), "{library:?}");
        }
    }
}
