//! The entry of a single record, with its own instants.

use super::{Answer, Ledger, LogPosition, RecordRun, Span};
use crate::{Run, Series};
use highwater_protocol::Offset;

impl Ledger {
    /// A run of only this record. An instant that isn't known keeps the span of its run.
    pub fn record(&self, run: &Run, producer: usize, value: u64) -> Option<RecordRun> {
        let (runs, history) = (&self.producers.get(producer)?.runs, run.history());
        let all = runs.get(runs.partition_point(|records| records.end() <= value))?;
        let mut own = RecordRun { first: value, count: 1, late: None, ..all.clone() };
        narrow(&mut own.produced, Some(&history.producers[producer].produced), value as i64);
        if own.answer == Answer::Acknowledged {
            let mut answers = run.recorder.notes.acknowledgements[producer].iter();
            let answer =
                answers.find(|batch| (batch.first..batch.first + batch.count).contains(&value));
            own.answered = answer.map(|batch| (batch.time, batch.time)).or(own.answered);
        }
        for place in own.place.iter_mut().chain(own.copies.iter_mut().map(|copy| &mut copy.place)) {
            place.offset += (value - all.first) as Offset;
            if let Some((span, leader)) = place.appended.as_mut().zip(place.leader) {
                let replica = history.partition(place.partition)?.replica(leader);
                narrow(span, replica.map(|own| &own.log_end_offset), place.offset);
            }
        }
        let Some(LogPosition { partition, offset, .. }) = own.place else { return Some(own) };
        if let Some(span) = &mut own.committed {
            narrow(span, Some(&history.partition(partition)?.high_watermark), offset);
        }
        for (consumer, span) in &mut own.read {
            let mut positions = history.consumers[usize::from(*consumer)].positions.iter();
            narrow(span, positions.find(|own| own.0 == partition).map(|own| &own.1), offset);
        }
        Some(own)
    }
}

/// Narrows a span to the instant in it at which a series passes a value.
fn narrow(span: &mut Span, series: Option<&Series>, value: i64) {
    let passed = series.and_then(|series| series.reached(value + 1, span.0));
    *span = passed.filter(|time| *time <= span.1).map_or(*span, |time| (time, time));
}
