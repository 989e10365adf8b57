//! What a written value means under a key.

use super::Kind;
use crate::ast::Value;
use crate::literal::{Duration, Rate, parse_size};
use crate::span::Spanned;
use highwater_protocol::{Acks, Micros};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Typed {
    Bool(bool),
    /// Of [`Kind::Count`], [`Kind::Bytes`] and [`Kind::Bandwidth`].
    Number(u64),
    /// Of [`Kind::Millis`], [`Kind::Seconds`], [`Kind::Duration`] and [`Kind::Wait`].
    Time(Micros),
    Rate(Rate),
    Acks(Acks),
    Text(String),
    Names(Vec<String>),
    /// Of [`Kind::Replicas`]: a list a partition.
    Replicas(Vec<Vec<u16>>),
}

impl Typed {
    /// As a number; zero if it is none (the kind decides, so that does not happen).
    pub(crate) fn number(&self) -> u64 {
        match self {
            Typed::Number(number) => *number,
            Typed::Bool(on) => u64::from(*on),
            Typed::Time(micros) => micros.0,
            _ => 0,
        }
    }

    pub(crate) fn text(&self) -> &str {
        if let Typed::Text(text) = self { text } else { "" }
    }

    pub(crate) fn micros(&self) -> Micros {
        Micros(self.number())
    }

    pub(crate) fn yes(&self) -> bool {
        self.number() != 0
    }
}

/// Kafka's `Long.MAX_VALUE`, which stands for never.
const LONG_MAX: u64 = i64::MAX as u64;

/// Reads `value` as `kind` wants it; `None` if it is none of these.
pub fn read_value(kind: Kind, value: &Value) -> Option<Typed> {
    if kind == Kind::Throttled {
        return throttled(value);
    }
    let Some(word) = value.word() else {
        return replicas(value).filter(|_| kind == Kind::Replicas);
    };
    let within = |number: u64, min, max| (min..=max).contains(&number).then_some(number);
    match kind {
        Kind::Bool => match word.to_ascii_lowercase().as_str() {
            "true" => Some(Typed::Bool(true)),
            "false" => Some(Typed::Bool(false)),
            _ => None,
        },
        Kind::Switch => match word {
            "on" => Some(Typed::Bool(true)),
            "off" => Some(Typed::Bool(false)),
            _ => None,
        },
        Kind::Count { min, max } => {
            word.parse().ok().and_then(|n| within(n, min, max)).map(Typed::Number)
        }
        Kind::Bytes { min, max } => {
            parse_size(word).and_then(|n| within(n, min, max)).map(Typed::Number)
        }
        Kind::Millis { min } => time(word, 1_000).filter(|us| us.0 >= min * 1_000).map(Typed::Time),
        Kind::Seconds => time(word, 1_000_000).filter(|us| us.0 > 0).map(Typed::Time),
        Kind::Duration => Duration::parse(word).map(|d| Typed::Time(d.into())),
        Kind::Wait if word == "isr" => Some(Typed::Text(word.to_owned())),
        Kind::Wait => Duration::parse(word).map(|d| Typed::Time(d.into())),
        Kind::Rate => Rate::parse(word).map(Typed::Rate),
        Kind::Bandwidth => {
            let size = word.strip_suffix("/s").and_then(parse_size)?;
            (size > 0).then_some(Typed::Number(size))
        }
        Kind::Acks => match word {
            "all" | "-1" => Some(Typed::Acks(Acks::All)),
            count => match count.parse() {
                Ok(count @ 0..=127) => Some(Typed::Acks(Acks::replicas(count))),
                _ => None,
            },
        },
        Kind::Choice(words) => words.contains(&word).then(|| Typed::Text(word.to_owned())),
        Kind::Text => Some(Typed::Text(word.to_owned())),
        Kind::Names { max } => names(word, max).map(Typed::Names),
        Kind::Throttle => {
            let rate = word.parse().ok().or_else(|| parse_size(word.strip_suffix("/s")?))?;
            within(rate, 0, LONG_MAX).map(Typed::Number)
        }
        Kind::Replicas | Kind::Throttled => None,
        Kind::OrNone(limit) if word == "-1" => {
            read_value(*limit, &Value::Word(LONG_MAX.to_string()))
        }
        Kind::OrNone(limit) => read_value(*limit, value),
    }
}

/// A partition and a broker for each entry, and neither for `*`. `kafka-configs.sh` takes the list
/// in brackets.
fn throttled(value: &Value) -> Option<Typed> {
    let list = value.to_string();
    let pair = |entry: &str| {
        let (partition, broker) = entry.trim().split_once(':')?;
        Some(vec![partition.parse().ok()?, broker.parse().ok()?])
    };
    match list.trim_matches(['[', ']', '"']) {
        "*" => Some(Typed::Replicas(vec![Vec::new()])),
        list => list.split_terminator(',').map(pair).collect::<Option<_>>().map(Typed::Replicas),
    }
}

/// `d1,d2`: at most `max` names, none twice.
fn names(word: &str, max: usize) -> Option<Vec<String>> {
    let names: Vec<String> = word.split(',').map(str::to_owned).collect();
    let plain = |name: &String| !name.is_empty() && !name.contains(char::is_whitespace);
    let unique = names.iter().enumerate().all(|(i, name)| !names[..i].contains(name));
    (names.len() <= max && unique && names.iter().all(plain)).then_some(names)
}

/// A duration with its unit, or a plain number of Kafka's unit for the key.
fn time(word: &str, micros_per_unit: u64) -> Option<Micros> {
    match word.parse::<u64>() {
        Ok(LONG_MAX) => Some(Micros::FOREVER),
        Ok(number) => number.checked_mul(micros_per_unit).map(Micros),
        Err(_) => Duration::parse(word).map(Micros::from),
    }
}

/// `[1,2,3]`, or a list of such lists.
fn replicas(value: &Value) -> Option<Typed> {
    let id = |item: &Spanned<Value>| item.value.word()?.parse().ok();
    let ids = |list: &[Spanned<Value>]| list.iter().map(id).collect::<Option<Vec<u16>>>();
    let lists = value.lists().map(|list| ids(list).filter(|ids| !ids.is_empty()));
    lists.collect::<Option<Vec<_>>>().map(Typed::Replicas)
}
