//! The remedies that only a limit calls for: they shorten waits that are no harm without it.

use highwater_protocol::config::CommitMode;
use highwater_protocol::group::GroupId;
use highwater_protocol::{Acks, Micros};
use highwater_scenario::literal::Duration;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{DELAY, LimitResult, Measured};

use super::clients::set;
use super::cluster::SHORTEST_SESSION;
use super::{Edit, Remedies};
use crate::counterfactual::settings::{round_length, written};
use crate::counterfactual::{Change, groups};

/// A broker's session must outlast its heartbeat interval, which is 2 s by default.
const SHORTEST_TIMER: Micros = Micros::from_secs(3);

impl Remedies<'_> {
    fn exceeded(&self, kind: Kind) -> impl Iterator<Item = &Measured> + Clone {
        let cards = self.diagnosis.assessment.scorecards().cards.iter();
        cards.filter_map(move |card| card.limit(kind, LimitResult::Exceeded))
    }

    pub(super) fn against_limit(&self, kind: Kind) -> Vec<Edit> {
        let schedule = self.schedule();
        match kind {
            Kind::P99Limit | Kind::LatencyLimit | Kind::WriteLimit => {
                let all = self.exceeded(kind);
                let all = all.map(|it| (&schedule.producers[usize::from(it.limit.of)], it));
                let lingers =
                    all.clone().filter(|(own, it)| own.config.linger_ms.0 > it.amount() / 10);
                let waits = all.filter(|(own, _)| {
                    let config = &own.config;
                    config.acks == Acks::All && config.transactional_id.is_none()
                });
                vec![
                    lingers.map(|(own, _)| set(own, "linger.ms", "0")).collect(),
                    waits.map(|(own, _)| set(own, "acks", "1")).collect(),
                ]
            }
            Kind::LagLimit => {
                let commit = |it: &Measured| {
                    let (index, spec) = schedule.members(GroupId(it.limit.of)).next()?;
                    (spec.config.commit == CommitMode::Automatic).then_some(())?;
                    let of = groups::owner(schedule, index.into());
                    // Between two commits, the lag grows with time.
                    let now = spec.config.auto_commit_interval_ms.0;
                    let enough = Micros(now.saturating_mul(it.limit.bound) / it.amount() / 2);
                    let value = written(round_length(enough.min(DELAY)));
                    Some(Change::Setting { key: "auto.commit.interval.ms", value, of })
                };
                vec![self.exceeded(kind).filter_map(commit).collect()]
            }
            _ => Vec::new(),
        }
    }

    /// The same timers at half of a limit, as far as they can be set. `None` if none gets shorter.
    pub(super) fn within_limit(&self, kind: Kind, edit: &Edit) -> Option<Edit> {
        let bounds = self.exceeded(kind).map(|it| it.limit.bound);
        let half = Micros::from_secs(bounds.min().filter(|_| kind.is_time())? / 2 / DELAY.0);
        let shorter = |change: &Change| {
            let Change::ShorterTimer { key, value, of } = change else { return None };
            let is_of_member = key.starts_with("group.") || *key == "session.timeout.ms";
            let new = half.max(if is_of_member { SHORTEST_SESSION } else { SHORTEST_TIMER });
            let is_shorter = new.0 < Duration::parse(value)?.micros;
            is_shorter.then(|| Change::ShorterTimer { key, value: written(new), of: of.clone() })
        };
        edit.iter().map(shorter).collect()
    }
}
