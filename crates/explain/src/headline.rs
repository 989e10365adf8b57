//! The figures and the tone of a verdict's first line.

use crate::message::figures::{count, rough_duration};
use highwater_protocol::Micros;
use highwater_scenario::Lang;
use highwater_sim::ledger::{Ledger, ProducerLedger};
use highwater_sim::{Outcome, Schedule};

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Totals {
    pub produced: u64,
    pub acknowledged: u64,
    pub lost: u64,
    pub at_risk: u64,
    pub refused: u64,
    pub timed_out: u64,
    pub duplicated: u64,
    pub pending: u64,
}

impl Totals {
    pub fn of(outcome: &Outcome) -> Totals {
        let mut sum = Totals::default();
        for p in &outcome.producers {
            sum.produced += p.produced;
            sum.acknowledged += p.acknowledged;
            sum.lost += p.lost;
            sum.at_risk += p.at_risk;
            sum.refused += p.refused;
            sum.timed_out += p.timed_out;
            sum.duplicated += p.duplicated;
            sum.pending += p.pending;
        }
        sum
    }
}

/// How good a headline is; shown by sign and word, never by colour alone.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    Good,
    /// Nothing was lost, but not all is well.
    Fair,
    Bad,
    /// Nothing went wrong, but the run doesn't show that all is well.
    Neutral,
}

impl Tone {
    /// A stable word, for programs and style sheets.
    pub fn word(self) -> &'static str {
        match self {
            Tone::Good => "good",
            Tone::Fair => "fair",
            Tone::Bad => "bad",
            Tone::Neutral => "neutral",
        }
    }

    pub fn is_harmful(self) -> bool {
        matches!(self, Tone::Fair | Tone::Bad)
    }
}

/// The records of all producers that were acknowledged late.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Late {
    pub records: u64,
    pub longest: Micros,
}

impl Late {
    pub fn of(ledger: &Ledger) -> Option<Late> {
        let records = ledger.producers.iter().map(ProducerLedger::late).sum();
        (records > 0).then(|| Late { records, longest: longest_latency(ledger) })
    }

    pub fn clause(&self, lang: Lang) -> String {
        let t = highwater_words::texts(lang).verdict;
        t.late(&count(self.records), &rough_duration(self.longest))
    }
}

fn longest_latency(ledger: &Ledger) -> Micros {
    ledger.producers.iter().map(|own| own.latency.max).max().unwrap_or_default()
}

/// What a failover takes at most after the crashed broker's session has ended.
pub(crate) const FAILOVER_REST: Micros = Micros::from_millis(5_000);

/// How long writes wait at most for a new leader after theirs has crashed.
pub fn failover(schedule: &Schedule) -> Micros {
    let sessions = schedule.brokers.iter().map(|own| own.config.zookeeper_session_timeout_ms);
    let session = match schedule.features.kraft {
        true => schedule.controller_config.broker_session_timeout_ms,
        false => sessions.max().unwrap_or_default(),
    };
    session + FAILOVER_REST
}
