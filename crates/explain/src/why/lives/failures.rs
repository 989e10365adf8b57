//! The stages of records that their producer gave up.

use highwater_protocol::{ErrorCode, Micros};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{Answer, RecordRun};

use super::{Stage, StageKind};
use crate::why::{Because, Reason, Setting, Subject, Value, Why};

impl Why<'_> {
    pub(super) fn failure(&self, producer: usize, records: &RecordRun) -> Vec<Stage> {
        let (node, now) = (self.run.producer_node(producer), self.run.now());
        let fate = if records.presence.is_kept() { StageKind::InLog } else { StageKind::NotInLog };
        let written = records.answered.filter(|_| fate == StageKind::InLog);
        let stages = [
            Stage::new(StageKind::Sent, node, records.produced),
            self.given_up(producer, records),
            Stage::new(fate, node, written.unwrap_or((now, now))),
        ];
        stages.into_iter().map(|stage| stage.of(records.count)).collect()
    }

    /// The limit at which a producer gave records up.
    fn given_up(&self, producer: usize, records: &RecordRun) -> Stage {
        let (node, config) =
            (self.run.producer_node(producer), &self.run.schedule().producers[producer].config);
        let when = records.answered.unwrap_or(records.produced);
        let error = if let Answer::Refused(error) = records.answer {
            error
        } else {
            ErrorCode::RequestTimedOut
        };
        let (age, is_timeout) =
            (when.0.since(records.produced.0), error == ErrorCode::RequestTimedOut);
        let limited = |kind, key, of| Stage {
            setting: Setting::of_producer(self.run, node, key, of),
            ..Stage::new(kind, node, when)
        };
        let refused = Stage { error: Some(error), ..Stage::new(StageKind::Refused, node, when) };
        let has_reached = |limit: Micros| age.0.abs_diff(limit.0) <= limit.0 / 1_000;
        match error {
            ErrorCode::ProducerCrashed => Stage::new(StageKind::Died, node, when),
            _ if !error.is_retriable() => refused,
            _ if is_timeout
                && has_reached(config.max_block_ms)
                && !has_reached(config.delivery_timeout_ms)
                && records.place.is_none() =>
            {
                limited(self.blocked_by(producer, records), "max.block.ms", |own| {
                    Value::Duration(own.max_block_ms)
                })
            }
            _ if is_timeout && config.expires_in_queue => {
                limited(StageKind::Expired, "request.timeout.ms", |own| {
                    Value::Duration(own.request_timeout_ms)
                })
            }
            // They have failed with their transaction, before their own time was up.
            _ if is_timeout
                && config.transactional_id.is_some()
                && age < config.delivery_timeout_ms
                && config.retries >= i32::MAX as u32 =>
            {
                refused
            }
            _ if age >= config.delivery_timeout_ms
                || is_timeout && config.retries >= i32::MAX as u32 =>
            {
                limited(StageKind::Expired, "delivery.timeout.ms", |own| {
                    Value::Duration(own.delivery_timeout_ms)
                })
            }
            _ if config.retries >= i32::MAX as u32 => refused,
            _ => Stage {
                error: Some(error),
                ..limited(StageKind::OutOfRetries, "retries", |own| {
                    Value::Number(own.retries.into())
                })
            },
        }
    }

    /// Nothing enters the buffer before the topic is known.
    fn blocked_by(&self, producer: usize, records: &RecordRun) -> StageKind {
        let limit = self.run.schedule().producers[producer].config.max_block_ms;
        let is_blocked = |own: &RecordRun| {
            own.answered.is_some_and(|it| it.0.since(own.produced.0).0 <= limit.0 + limit.0 / 1_000)
        };
        let mut next = 0;
        let failed = self.ledger.producers[producer]
            .runs
            .iter()
            .filter(|records| records.answer.is_failure());
        let mut from_the_start = failed.take_while(|own| {
            std::mem::replace(&mut next, own.end()) == own.first && is_blocked(own)
        });
        match from_the_start.any(|own| own.end() > records.first) {
            true => StageKind::UnknownTopic,
            false => StageKind::Blocked,
        }
    }

    /// The same as a reason for a refusal.
    pub(in crate::why) fn refusal(&self, subject: &Subject) -> Option<Reason> {
        let (producer, error) = subject.what.client().zip(subject.what.error())?;
        let (_, records) =
            self.records_with(Kind::Failed).find(|failed| failed.1.refusal == subject.fact)?;
        let stage = self.given_up(self.run.producer_index(producer)?, records);
        let because = match stage.kind {
            StageKind::Blocked | StageKind::UnknownTopic => Because::SendBlocked { producer },
            StageKind::Expired => Because::DeliveryTimeout { producer },
            _ => Because::NoRetry { producer, error },
        };
        Some(Reason::new(because).by(stage.setting))
    }
}
