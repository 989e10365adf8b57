//! What the reader must leave unchanged: the failures, and what the goal's `keep` lines name.

use highwater_protocol::order;
use highwater_scenario::ast::{Line, Statement};
use highwater_scenario::{Lang, keys, parse};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kept<'a> {
    /// The `at` lines.
    Failures,
    /// All that sets up the cluster and its clients, or changes their settings later.
    Settings,
    /// One setting, wherever a script gives it a value.
    Setting(&'a str),
    /// The lines that begin with these words.
    Lines(&'a str),
}

/// What a `keep` line names. `None` for any other line.
pub(crate) fn named(line: &str) -> Option<Kept<'_>> {
    let words = line.split('#').next()?.trim().strip_prefix("keep ")?.trim_start();
    Some(match words {
        "settings" => Kept::Settings,
        _ if words != "topic" && keys::find(words).is_some() => Kept::Setting(words),
        _ => Kept::Lines(words),
    })
}

impl Kept<'_> {
    /// This part of a script, in a form that doesn't depend on order, spaces or comments.
    pub(crate) fn of(self, script: &str) -> Vec<String> {
        let script = parse(script).0;
        let mut parts = Vec::from_iter(script.statements().filter_map(|it| self.part(it)));
        order::sort(&mut parts);
        parts
    }

    fn part(self, (line, statement): (&Line, &Statement)) -> Option<String> {
        let text = statement.to_string();
        let (mut settings, words): (Vec<&str>, Vec<&str>) =
            text.split(' ').partition(|word| word.contains('='));
        let is_kept = match (self, statement) {
            (_, Statement::Expect(_) | Statement::Ask(_) | Statement::Note { .. }) => false,
            (Kept::Failures, _) => matches!(statement, Statement::At { .. }),
            (Kept::Settings, Statement::At { .. }) => words.get(2) == Some(&"set"),
            (Kept::Settings, _) => !matches!(statement, Statement::Run(_) | Statement::Seed(_)),
            (Kept::Setting(key), _) => {
                settings.retain(|word| word.split('=').next() == Some(key));
                !settings.is_empty()
            }
            (Kept::Lines(start), _) => format!("{text} ").starts_with(&format!("{start} ")),
        };
        order::sort(&mut settings);
        let era = line.era.map(|era| era.to_string()).unwrap_or_default();
        is_kept.then(|| format!("{era} {} {}", words.join(" "), settings.join(" ")))
    }

    pub(crate) fn sentence(self, lang: Lang) -> String {
        let x = highwater_words::texts(lang).lesson;
        match self {
            Kept::Failures => x.failures.to_owned(),
            Kept::Settings => x.settings.to_owned(),
            Kept::Setting(key) => x.setting(key),
            Kept::Lines(start) => x.lines(start),
        }
    }
}
