//! A limit of the script and its result, in words.

use highwater_protocol::Micros;
use highwater_sim::ledger::harms::{Kind, Owner};
use highwater_sim::ledger::{LimitResult, Measured};
use highwater_words::{Lang, RemedyTexts, count, texts};

use crate::figures::{duration, rough_duration};

/// What the limits of a kind are on.
pub(crate) fn noun(kind: Kind, t: &RemedyTexts) -> &'static str {
    match kind {
        Kind::WriteLimit => t.the_write_outage,
        Kind::P99Limit => t.the_p99_latency,
        Kind::LatencyLimit => t.the_max_latency,
        Kind::LagLimit => t.the_max_lag,
        _ => t.the_read_outage,
    }
}

/// Why a limit didn't hold, without full stop. `name` is that of its client.
pub(crate) fn clause(measured: &Measured, name: &str, lang: Lang) -> String {
    let (words, limit) = (texts(lang), measured.limit);
    let (t, kind) = (words.verdict, limit.kind());
    let what = noun(kind, words.remedy);
    let who = &match limit.owner {
        Owner::Producer => words.why.producer(name),
        Owner::Consumer => words.why.consumer(name),
        Owner::Group | Owner::Partition => words.step.group(name),
    };
    let exact = |amount| if kind.is_time() { duration(Micros(amount)) } else { count(amount) };
    let bound = &exact(limit.bound);
    match (measured.result, measured.value) {
        (LimitResult::Exceeded, Some(value)) if measured.is_too_high() => {
            // Rounding could bring it within the limit.
            let is_far = kind.is_time() && value - limit.bound > limit.bound / 10;
            let value = if is_far { rough_duration(Micros(value)) } else { exact(value) };
            let value = if measured.is_open { words.row.at_least(&value) } else { value };
            t.over_limit(what, who, &value, bound)
        }
        (LimitResult::Exceeded, _) => {
            t.unacknowledged(what, who, bound, &count(measured.unacknowledged))
        }
        (_, None) => t.limit_unmeasured(what, who),
        _ => t.limit_undecided(what, who),
    }
}
