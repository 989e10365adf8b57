//! Does what the help of a diagnostic says.

use super::replacement::{Replacement, replace, without_words};
use super::set_end;
use crate::ast::{Content, Ids, Line, NodeRef, Script, Setting, Statement};
use crate::diagnostic::{Diagnostic, Problem, usual_words};
use crate::keys::{Kind, Levels};
use crate::lex::{TokenKind, lex};
use crate::literal::{Duration, is_whole};
use crate::parse::{ACTION_WORDS, era_at};
use crate::text::is_invisible;
use highwater_protocol::{Micros, Time};
use std::ops::Range;

/// How much of a run follows an action that was after its end.
const AFTERMATH: Micros = Micros::from_secs(30);

/// The text without this problem, if it is clear how. `script` and `found` are those of `text`.
pub fn repaired(text: &str, script: &Script, found: &Diagnostic) -> Option<String> {
    let line = script.lines.iter().find(|line| line.span.touches(found.span.start as usize))?;
    let place = Place { text, script, line, range: found.span.range() };
    if found.is_masked() {
        return None;
    }
    if let Some(meant) = found.problem.replacement() {
        return Some(place.replaced(&meant));
    }
    place.of_form(&found.problem).or_else(|| place.of_settings(&found.problem))
}

/// Where a problem is.
struct Place<'a> {
    text: &'a str,
    script: &'a Script,
    line: &'a Line,
    range: Range<usize>,
}

impl Place<'_> {
    fn of_form(&self, problem: &Problem) -> Option<String> {
        use Problem::*;
        Some(match problem {
            UnknownStatement { word, .. } if ACTION_WORDS.contains(&word.as_str()) => {
                self.replaced(&format!("at 2s {word}"))
            }
            Missing { wanted } => self.extended(self.range.end, usual_words(*wanted)?),
            Wrong { wanted, found } if crate::parse::TIMING_WORDS.contains(&found.as_str()) => {
                self.extended(self.text[..self.range.start].trim_end().len(), usual_words(*wanted)?)
            }
            RoleOfWhat { found } if found == "leader" => {
                self.replaced(&format!("leader of {}/0", self.topics().next()?))
            }
            RoleOfWhat { .. } => {
                let group = self.setting_anywhere("group.id")?.value.value.to_string();
                self.replaced(&format!("coordinator of group {group}"))
            }
            NeedsPartition { topic } => self.replaced(&format!("{topic}/0")),
            Invisible { .. } | InvisibleInValue { .. } => {
                // Several in a row are one problem.
                let rest = self.text[self.range.end..].trim_start_matches(is_invisible);
                [&self.text[..self.range.start], rest].concat()
            }
            ClauseDoesNotGo { .. } => self.with(vec![without_words(self.text, self.range.clone())]),
            CheckedAfterEnd { time, .. } => set_end(self.text, Time(Duration::parse(time)?.micros)),
            AfterEnd => {
                let time = Time(Duration::parse(&self.text[self.range.clone()])?.micros);
                set_end(self.text, time + AFTERMATH)
            }
            BrokerIsRunning { broker } => {
                let time = &self.text[self.range.clone()];
                self.with_line_above(&format!("at {time} crash broker {broker}"))
            }
            NoTopic | NoTopicYet => {
                let replicas = self.script.usual_replicas();
                self.with_line_above(&format!("topic orders replicas={replicas}"))
            }
            TooFewBrokers { replication_factor, .. } => self.with_brokers(*replication_factor)?,
            TwoControllers => {
                let Statement::Controller { ids: Some(ids), .. } = self.statement()? else {
                    return None;
                };
                let next = ids.value.iter().max()?.checked_add(1)?;
                self.replaced(&Ids::of(ids.value.iter().chain([next])).to_string())
            }
            NoZooKeeperHere { .. } => self.replaced("controller"),
            _ => return None,
        })
    }

    fn of_settings(&self, problem: &Problem) -> Option<String> {
        use Problem::*;
        Some(match problem {
            BadValue { kind: Kind::Replicas, value, .. } if is_whole(value) => {
                self.instead_of("replicas", &format!("replication.factor={value}"))?
            }
            SameRack { partitions, factor, .. } => {
                let has_count = Setting::find(self.statement()?.settings(), "partitions").is_some();
                let count =
                    if has_count { String::new() } else { format!("partitions={partitions} ") };
                self.instead_of("replicas", &format!("{count}replication.factor={factor}"))?
            }
            KeyNotHere { key, belongs, .. } => self.moved(key, *belongs)?,
            KeySince { key, instead: Some(other), .. }
            | KeyUntil { key, instead: Some(other), .. } => {
                let setting = Setting::find(self.statement()?.settings(), key)?;
                self.with(vec![Replacement::new(setting.key.span.range(), *other)])
            }
            IdempotenceNeedsFewInFlight => self.with_setting("enable.idempotence", "false"),
            IdempotenceNeedsAcksAll | IdempotenceNeedsRetries => {
                let setting = Setting::find(self.statement()?.settings(), "enable.idempotence")?;
                self.with(vec![without_words(self.text, setting.span().range())])
            }
            OfOtherClient { .. }
                if matches!(self.statement()?, Statement::Producer(_) | Statement::Consumer(_)) =>
            {
                self.with_setting("client", "librdkafka")
            }
            NeedsTopic => self.with_setting("topic", self.topics().next()?),
            SendsNothing => self.with_setting("rate", "50/s"),
            NeedsGroup { .. } | SlowNeedsGroup { .. } => self.with_group()?,
            NoTimeToMultiply { .. } => {
                let by = self.text[..self.range.start].rfind("by")?;
                self.with(vec![Replacement::new(by..self.range.end, "process.time=500ms")])
            }
            MinIsrOfBrokers { min } => {
                self.with_line_above(&format!("controller min.insync.replicas={min}"))
            }
            NoOffsetsTopic { brokers, .. } => {
                self.with_line_above(&format!("cluster offsets.topic.replication.factor={brokers}"))
            }
            _ => return None,
        })
    }

    fn statement(&self) -> Option<&Statement> {
        if let Content::Statement(statement) = &self.line.content { Some(statement) } else { None }
    }

    fn topics(&self) -> impl Iterator<Item = &str> {
        self.script.statements().filter_map(|(_, statement)| match statement {
            Statement::Topic(topic) => Some(&*topic.name.value),
            _ => None,
        })
    }

    fn setting_anywhere(&self, key: &str) -> Option<&Setting> {
        self.script.statements().find_map(|(_, statement)| Setting::find(statement.settings(), key))
    }

    fn with(&self, mut replacements: Vec<Replacement>) -> String {
        replace(self.text, &mut replacements)
    }

    fn replaced(&self, words: &str) -> String {
        self.with(vec![Replacement::new(self.range.clone(), words)])
    }

    fn extended(&self, at: usize, words: &str) -> String {
        self.with(vec![Replacement::insert(at, format!(" {words}"))])
    }

    fn line_above(&self, statement: &str) -> Replacement {
        Replacement::insert(self.line.span.start as usize, format!("{statement}\n"))
    }

    fn with_line_above(&self, statement: &str) -> String {
        self.with(vec![self.line_above(statement)])
    }

    fn instead_of(&self, key: &str, words: &str) -> Option<String> {
        let setting = Setting::find(self.statement()?.settings(), key)?;
        Some(self.with(vec![Replacement::new(setting.span().range(), words)]))
    }

    /// What gives a line a setting, whatever it said before.
    fn put(&self, line: &Line, key: &str, value: &str) -> Replacement {
        if let Content::Statement(statement) = &line.content
            && let Some(old) = Setting::find(statement.settings(), key)
        {
            return Replacement::new(old.value.span.range(), value);
        }
        let mut tokens = lex(&self.text[line.span.range()], line.span.start as usize);
        tokens.pop_if(|token| token.kind == TokenKind::Comment);
        tokens.truncate(era_at(self.text, &tokens).unwrap_or(tokens.len()));
        let end = tokens.last().map_or(line.span.end, |last| last.span.end);
        Replacement::insert(end as usize, format!(" {key}={value}"))
    }

    fn with_setting(&self, key: &str, value: &str) -> String {
        self.with(vec![self.put(self.line, key, value)])
    }

    /// Puts the consumer that the line declares or acts on into a group of its own name.
    fn with_group(&self) -> Option<String> {
        let named = self.text[self.range.clone()].split_whitespace().last()?;
        self.script.statements().find_map(|(line, statement)| match statement {
            Statement::Consumer(own) => {
                let is_declared_here = matches!(self.statement(), Some(Statement::Consumer(_)));
                let is_it = match is_declared_here {
                    true => line.number == self.line.number,
                    false => own.name.value == named,
                };
                is_it.then(|| self.with(vec![self.put(line, "group.id", &own.name.value)]))
            }
            _ => None,
        })
    }

    /// Moves a setting to the cluster, or to the only topic or client that can have it.
    fn moved(&self, key: &str, belongs: Levels) -> Option<String> {
        let statement = self.statement().filter(|it| !matches!(it, Statement::At { .. }))?;
        let setting = Setting::find(statement.settings(), key)?;
        let value = &self.text[setting.value.span.range()];
        let mut owners = self.script.statements().filter(|(_, own)| match own {
            Statement::Topic(_) => belongs.meets(Levels::TOPIC),
            Statement::Producer(_) => belongs.meets(Levels::PRODUCER),
            Statement::Consumer(_) => belongs.meets(Levels::CONSUMER),
            _ => false,
        });
        let added = match (owners.next(), owners.next()) {
            (Some((line, _)), None) => self.put(line, key, value),
            _ if belongs.meets(Levels::BROKER.and(Levels::CONTROLLER)) => {
                self.line_above(&format!("cluster {key}={value}"))
            }
            _ if belongs.meets(Levels::NETWORK) => {
                self.line_above(&format!("network {key}={value}"))
            }
            _ => return None,
        };
        Some(self.with(vec![added, without_words(self.text, setting.span().range())]))
    }

    /// Adds brokers until there are so many.
    fn with_brokers(&self, count: u64) -> Option<String> {
        let mut all = self.script.brokers();
        while (all.len() as u64) < count.min(crate::lower::BROKERS_MAX as u64) {
            all.push(all.last()?.checked_add(1)?);
        }
        let words = NodeRef::Brokers(Ids::of(all)).to_string();
        let mut lines = self.script.statements().filter_map(|(line, own)| match own {
            Statement::Brokers { ids, .. } => Some(line.span.start as usize..ids.span.end as usize),
            _ => None,
        });
        Some(match (lines.next(), lines.next()) {
            (Some(range), None) => self.with(vec![Replacement::new(range, words)]),
            _ => self.with_line_above(&words),
        })
    }
}
