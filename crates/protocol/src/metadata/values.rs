//! The values of settings: as Kafka writes them, and as the numbers that the controller keeps
//! (class `ConfigDef`; R8.16).

use crate::throttle::{ALL_REPLICAS, list_entry};
use crate::types::NodeId;

/// What values a setting takes. Each is kept as one number, from which it can be written again.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ValueKind {
    Bool,
    /// From the first to the second.
    Int(i32, i32),
    /// At least this.
    Long(i32),
    /// At least so many milliseconds, kept as microseconds. No limit is kept as `i64::MAX`. Where
    /// the microseconds wouldn't fit, the milliseconds are kept below zero.
    Millis(i32),
    /// Any number, and no limit below zero. -1 and `i64::MAX` are kept as each other.
    Limit,
    /// From 0 to 1, kept with 18 decimals.
    Ratio,
    /// Kept as its place in the list.
    Choice(&'static [&'static str]),
    /// A list of [`Policy`], kept as a decimal digit for each.
    Policies,
    /// Throttled replicas. Only these are kept as a number for each entry.
    Replicas,
}

/// An entry of `cleanup.policy`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Policy {
    Delete = 1,
    Compact = 2,
}

const POLICIES: [&str; 3] = ["", "delete", "compact"];
const DECIMALS: u32 = 18;
const ONE: i64 = 10_i64.pow(DECIMALS);

impl Policy {
    /// Whether a value of `cleanup.policy` has this entry; `None` stands for the default.
    pub fn is_in(self, list: Option<i64>) -> bool {
        entries(list.unwrap_or(Policy::Delete as i64)).any(|entry| entry == self as i64)
    }
}

/// The entries of a list of policies.
pub(super) fn entries(list: i64) -> impl Iterator<Item = i64> {
    [list / 10, list % 10].into_iter().filter(|entry| *entry > 0)
}

/// A list of policies with one more entry, unless it has that.
pub(super) fn with_entry(list: i64, entry: i64) -> i64 {
    if entries(list).any(|own| own == entry) { list } else { list * 10 + entry }
}

impl ValueKind {
    /// The numbers that are kept for a text; `None` if Kafka refuses it.
    pub fn read(self, text: &str) -> Option<Vec<i64>> {
        let text = text.trim();
        let mut items = text.split(',').filter(|_| !text.is_empty()).map(str::trim);
        let place = |all: &[&str], word: &str| Some(all.iter().position(|it| *it == word)? as i64);
        let number = match self {
            Self::Bool => place(&["false", "true"], &text.to_ascii_lowercase())?,
            Self::Choice(words) => place(words, text)?,
            Self::Ratio => ratio(text)?,
            Self::Policies => items.try_fold(0, |list, item| {
                Some(with_entry(list, 1 + place(&POLICIES[1..], item)?))
            })?,
            Self::Replicas if text == "*" => return Some(vec![ALL_REPLICAS]),
            Self::Replicas => return items.filter(|it| !it.is_empty()).map(replica).collect(),
            _ => text.parse().ok()?,
        };
        self.contains(number).then(|| vec![self.kept(number)])
    }

    /// A kept value as Kafka describes it.
    pub fn write(self, value: i64) -> String {
        let word = |all: &[&'static str], at: i64| all.get(at as usize).copied().unwrap_or("");
        match self {
            Self::Bool => (value != 0).to_string(),
            Self::Choice(words) => word(words, value).to_owned(),
            Self::Ratio => {
                let decimals = format!("{:018}", value % ONE);
                format!("{}.{:0<1}", value / ONE, decimals.trim_end_matches('0'))
            }
            Self::Policies => {
                Vec::from_iter(entries(value).map(|it| word(&POLICIES, it))).join(",")
            }
            Self::Replicas if value == ALL_REPLICAS => "*".to_owned(),
            Self::Replicas => format!("{}:{}", value >> 16, value & 0xffff),
            _ => self.number(value).to_string(),
        }
    }

    /// Whether a number in Kafka's unit is in the range.
    pub(super) fn contains(self, number: i64) -> bool {
        let (min, max) = match self {
            Self::Bool => (0, 1),
            Self::Int(min, max) => (min, max.into()),
            Self::Long(min) | Self::Millis(min) => (min, i64::MAX),
            Self::Limit => return true,
            Self::Ratio => (0, ONE),
            Self::Choice(_) | Self::Policies | Self::Replicas => (0, i64::MAX),
        };
        (min.into()..=max).contains(&number)
    }

    fn kept(self, number: i64) -> i64 {
        match (self, number) {
            (Self::Millis(_) | Self::Limit, -1) | (Self::Millis(0..), i64::MAX) => i64::MAX,
            (Self::Millis(_), _) => number.checked_mul(1_000).unwrap_or(-number),
            (Self::Limit, i64::MAX) => -1,
            _ => number,
        }
    }

    /// A kept value in Kafka's unit.
    pub(crate) fn number(self, value: i64) -> i64 {
        match (self, value) {
            (Self::Millis(..0) | Self::Limit, i64::MAX) => -1,
            (Self::Millis(_), i64::MAX) | (Self::Limit, -1) => i64::MAX,
            (Self::Millis(_), _) if value < -i64::MAX / 1_000 => value.saturating_neg(),
            (Self::Millis(_), _) => value.div_euclid(1_000),
            _ => value,
        }
    }
}

fn replica(entry: &str) -> Option<i64> {
    let (partition, broker) = entry.split_once(':')?;
    Some(list_entry(partition.parse().ok()?, NodeId(broker.parse().ok()?)))
}

/// `0.5` or `1.0E-4`, without floats.
fn ratio(text: &str) -> Option<i64> {
    let text = text.to_ascii_lowercase();
    let (number, exponent) = text.split_once('e').unwrap_or((&text, "0"));
    let (whole, decimals) = number.split_once('.').unwrap_or((number, ""));
    let decimals = decimals.get(..DECIMALS as usize).unwrap_or(decimals);
    let digits: i64 = format!("{whole}{decimals}").parse().ok()?;
    let shift =
        (i64::from(DECIMALS) - decimals.len() as i64).checked_add(exponent.parse().ok()?)?;
    let scale = 10_i64.checked_pow(shift.unsigned_abs().try_into().ok()?)?;
    if shift < 0 { Some(digits / scale) } else { digits.checked_mul(scale) }
}
