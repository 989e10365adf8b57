//! Kafka's own metrics that the run moved, as monitoring would have read them at an instant.

use super::run::Done;
use crate::i18n::Lang;
use crate::text::{count, state_name};
use crate::view::Metric;
use highwater_chart::Class;
use highwater_protocol::Time;
use highwater_report::metrics::{Kind, Timeline};

impl Done {
    /// Every metric that the run moved, in the order of Kafka's classes, by node.
    pub(crate) fn readings(&self, time: Time, lang: Lang) -> Vec<Metric> {
        self.metrics().iter().map(|timeline| self.reading(timeline, time, lang)).collect()
    }

    fn reading(&self, timeline: &Timeline, time: Time, lang: Lang) -> Metric {
        let values = &timeline.values;
        let told = |value: i64| match value {
            0.. => count(value),
            _ => state_name(Class::Down, lang).to_owned(),
        };
        let past = values.count_until(time);
        let last = past.checked_sub(1).map(|last| values.get(last));
        let node = timeline.broker.unwrap_or(self.plan.schedule.controller);
        Metric {
            mbean: timeline.metric.mbean().into(),
            counts: timeline.metric.kind == Kind::Count,
            node,
            name: self.names(lang).label(node),
            value: last.map(|(_, value)| value).filter(|value| *value >= 0),
            words: told(last.map_or(-1, |(_, value)| value)),
            since: last.map(|(since, _)| since).filter(|since| *since > Time::ZERO),
            next: (past < values.len()).then(|| values.get(past)).map(|(at, v)| (at, told(v))),
        }
    }
}
