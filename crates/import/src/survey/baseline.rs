//! What an earlier report accepts for each setup.

use crate::drill::{Baseline, BaselineFinding, DrillCause, DrillDoubt, DrillTopic, DrillWhen};
use crate::paths;
use serde::Deserialize;

/// An earlier report. One without the names of setups holds only for an only setup.
#[derive(Clone, Debug, Deserialize)]
pub struct Known {
    findings: Vec<KnownFinding>,
    #[serde(default)]
    setups: Vec<KnownSetup>,
    /// `None` before 0.4.0.
    doubts: Option<Vec<DrillDoubt>>,
}

/// Only their number counts.
#[derive(Clone, Debug, Deserialize)]
struct KnownSetup {}

#[derive(Clone, Debug, Deserialize)]
struct KnownFinding {
    setup: Option<String>,
    cause: DrillCause,
    when: DrillWhen,
    topics: Vec<DrillTopic>,
}

impl Known {
    /// `all` is the number of setups now. An only setup is the same under another name, unless
    /// the names show two different folders.
    fn is_same(&self, old: &str, name: &str, all: usize) -> bool {
        let [one, other] =
            [old, name].map(|it| paths::folder(it.split(" + ").next().unwrap_or(it)));
        let ends = |path: &str, end: &str| std::path::Path::new(path).ends_with(end);
        old == name
            || all == 1 && self.setups.len() <= 1 && (ends(&one, &other) || ends(&other, &one))
    }

    /// The name under which this report has a setup: today's, or the one that version 0.3.0 gave.
    pub(super) fn name_of<'a>(&self, name: &'a str, former: &'a str) -> &'a str {
        let has_former = self.findings.iter().any(|it| it.setup.as_deref() == Some(former));
        if self.doubts.is_none() && has_former { former } else { name }
    }

    pub(super) fn lacks_names(&self) -> bool {
        self.findings.iter().any(|it| it.setup.is_none())
    }

    pub(super) fn accepts(&self, doubt: &DrillDoubt, name: &str, all: usize) -> bool {
        let is_it = |old: &DrillDoubt| {
            (&old.file, &old.reason) == (&doubt.file, &doubt.reason)
                && self.is_same(&old.setup, name, all)
        };
        match &self.doubts {
            Some(doubts) => doubts.iter().any(is_it),
            // Its findings were accepted on the assumed cluster.
            None => doubt.file.is_empty() && !self.of(name, all).findings.is_empty(),
        }
    }

    pub(super) fn of(&self, name: &str, all: usize) -> Baseline {
        let is_own =
            |it: &&KnownFinding| self.is_same(it.setup.as_deref().unwrap_or(""), name, all);
        let plain = |it: &KnownFinding| BaselineFinding {
            cause: it.cause,
            when: it.when,
            topics: it.topics.clone(),
        };
        Baseline { findings: self.findings.iter().filter(is_own).map(plain).collect() }
    }
}
