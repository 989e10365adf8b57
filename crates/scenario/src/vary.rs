//! One script with all values of one or two settings, or with all lengths of a fault.

mod target;
mod values;

pub use values::usual;

use crate::{Lang, compile};
use highwater_protocol::order;
use highwater_words::count;
use target::Target;

pub const RUNS_MAX: u64 = 10_000;

/// What a reader is offered to vary, after the lengths of faults.
const OFFERED: &str = "acks min.insync.replicas replication.factor unclean.leader.election.enable \
    replica.lag.time.max.ms broker.session.timeout.ms zookeeper.session.timeout.ms retries \
    delivery.timeout.ms commit auto.offset.reset session.timeout.ms max.poll.interval.ms \
    transaction.timeout.ms seed";

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Axis {
    /// As it is asked for: `acks`, `web:acks`, `for@7`.
    pub name: String,
    pub values: Vec<String>,
    target: Target,
}

impl Axis {
    pub fn label(&self, lang: Lang) -> String {
        match &self.target {
            Target::Length(fault) => highwater_words::sweep(lang).length(&fault.action),
            _ => self.name.clone(),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Problem {
    Errors,
    Unknown(String),
    NoValues(String),
    BadValue(String),
    /// With the lines of the faults that can have a length.
    Fault(Vec<u32>),
    Axes,
    TooMany(u64),
}

impl Problem {
    /// A sentence without full stop.
    pub fn message(&self, lang: Lang) -> String {
        let t = highwater_words::sweep(lang);
        match self {
            Problem::Errors => t.errors.to_owned(),
            Problem::Unknown(name) => t.unknown(name),
            Problem::NoValues(name) => t.no_values(name),
            Problem::BadValue(value) => t.bad_value(value),
            Problem::Fault(lines) if lines.is_empty() => t.no_fault.to_owned(),
            Problem::Fault(lines) => {
                let names: Vec<String> = lines.iter().map(|it| format!("`for@{it}`")).collect();
                t.which_fault(&names.join(", "))
            }
            Problem::Axes => t.twice.to_owned(),
            Problem::TooMany(runs) => t.too_many(&count(*runs), &count(RUNS_MAX)),
        }
    }
}

/// The scripts of a sweep, by their numbers. The first axis changes fastest.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Variations {
    text: String,
    pub axes: Vec<Axis>,
}

impl Variations {
    /// Each of `asked` is a name, and perhaps `=` and values: `acks=0,1,all`, `for=1s..20s`.
    pub fn new(text: &str, asked: &[String]) -> Result<Variations, Problem> {
        let compiled = compile(text);
        let axis = |asked: &String| {
            let (name, written) = asked.split_once('=').unwrap_or((asked, ""));
            let target = Target::find(text, &compiled, name.trim())?;
            let written = if written.trim().is_empty() { target.usual() } else { written.into() };
            match values::read(&written)? {
                none if none.is_empty() => Err(Problem::NoValues(name.to_owned())),
                values => Ok(Axis { name: name.trim().to_owned(), values, target }),
            }
        };
        let axes: Vec<Axis> = asked.iter().map(axis).collect::<Result<_, _>>()?;
        match &axes[..] {
            [_] => {}
            [one, other] if one.target != other.target => {}
            _ => return Err(Problem::Axes),
        }
        let all = Variations { text: text.to_owned(), axes };
        let runs = all.runs() as u64;
        if runs > RUNS_MAX { Err(Problem::TooMany(runs)) } else { Ok(all) }
    }

    fn runs(&self) -> usize {
        self.axes.iter().map(|axis| axis.values.len()).product()
    }

    /// The value on each axis.
    fn values(&self, mut number: usize) -> Vec<&str> {
        let value = |axis: &'_ Axis| {
            let index = number % axis.values.len();
            number /= axis.values.len();
            index
        };
        let indices: Vec<usize> = self.axes.iter().map(value).collect();
        self.axes.iter().zip(indices).map(|(axis, index)| &*axis.values[index]).collect()
    }

    /// # Errors
    /// Why a value can't be written, in words.
    fn script(&self, number: usize, lang: Lang) -> Result<String, String> {
        let mut changes: Vec<_> = self.axes.iter().zip(self.values(number)).collect();
        // A setting can add a line, and a fault is known by its line.
        order::sort_by_key(&mut changes, |(axis, _)| !matches!(axis.target, Target::Length(_)));
        changes.into_iter().try_fold(self.text.clone(), |text, (axis, value)| {
            let bad = || Problem::BadValue(value.to_owned()).message(lang);
            axis.target.with_value(&text, value).ok_or_else(bad)
        })
    }
}

/// The script with one or two values, each written as for `highwater sweep`: `acks=1`.
///
/// # Errors
/// Why it can't be written, in words.
pub fn with_values(text: &str, values: &[String], lang: Lang) -> Result<String, String> {
    if values.is_empty() {
        return Ok(text.to_owned());
    }
    Variations::new(text, values).map_err(|problem| problem.message(lang))?.script(0, lang)
}

/// What is worth varying in a script, each with its usual values.
pub fn offered(text: &str) -> Vec<Axis> {
    let compiled = compile(text);
    let faults =
        target::faults(text, &compiled.script).into_iter().map(|it| format!("for@{}", it.line));
    let axis = |name: String| {
        let target = Target::find(text, &compiled, &name).ok()?;
        Some(Axis { values: values::read(&target.usual()).ok()?, name, target })
    };
    faults.chain(OFFERED.split_whitespace().map(String::from)).filter_map(axis).collect()
}
