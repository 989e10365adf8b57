//! The limit that kept records out of the log.

use super::{Setting, Source, Stage, StageKind, Value, Why};
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{ErrorCode, Event};
use highwater_sim::ledger::{Answer, DELAY, RecordRun};

impl Why<'_> {
    /// The producer's or the leader's refusal of records as too large (R2.46).
    pub(super) fn too_large(&self, index: usize, records: &RecordRun) -> Option<Stage> {
        let (producer, config) =
            (self.run.producer_node(index), &self.run.schedule().producers[index].config);
        let (partition, when) =
            records.partition.zip(records.answered).filter(|_| records.place.is_none())?;
        let stage = |node, setting| Stage {
            setting: Some(setting),
            ..Stage::new(StageKind::TooLarge, node, when)
        };
        let error = ErrorCode::MessageTooLarge;
        if let Some((key, limit)) = config.exceeded_limit() {
            let setting =
                Setting { key, value: Value::Number(limit), source: Source::Client(producer) };
            return (records.answer == Answer::Refused(error)).then(|| stage(producer, setting));
        }
        let largest = config.batch_bytes(config.batch_capacity());
        let limit = self
            .topic_setting(partition, ConfigKey::MaxMessageBytes, when.0)
            .filter(|limit| limit.number() < largest)?;
        let refusal = Event::ProduceRefused { partition, producer, error };
        let (_, _, leader, _) =
            self.events((records.produced.0, when.1 + DELAY)).find(|fact| fact.3 == refusal)?;
        Some(stage(leader, limit))
    }
}
