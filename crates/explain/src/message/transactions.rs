//! What happened to transactions, outputs and the order of records, and why, in words.

use super::Sentences;
use super::why::value;
use crate::names::Say;
use crate::why::{InTransaction, Reason};
use highwater_protocol::transaction::Decision;
use highwater_words::texts;

impl Sentences {
    pub(super) fn in_transaction(&self, because: InTransaction, reason: &Reason) -> String {
        use InTransaction::*;
        let (t, say) = (texts(self.lang()).txn, |value: &dyn Say| value.say(self.names()));
        let setting = &reason.settings.first().map(value).unwrap_or_default();
        match because {
            StateLost { state, coordinator } => t.state_lost(&say(&coordinator), &say(&state)),
            MarkerLost { leader } => t.marker_lost(&say(&leader)),
            MarkerSkipped { coordinator, partition } => {
                t.marker_skipped(&say(&partition), &say(&coordinator))
            }
            NoAbortFilter { library } => t.unfiltered(library),
            NoGeneration { library } => t.unfenced(library),
            UnstableOffsets { library } => t.unstable(library),
            StopsAtGap { library } => t.stops_at_gap(library),
            TransactionPerPoll { records } => t.per_poll(&say(&records)),
            PollDropped => t.poll_dropped.to_owned(),
            NoMarkerComes => t.no_marker_comes.to_owned(),
            DecidedByNext { decision: Decision::Commit } => t.next_committed.to_owned(),
            DecidedByNext { decision: Decision::Abort } => t.next_aborted.to_owned(),
            LateRequest { decision: Decision::Commit } => t.late_commit.to_owned(),
            LateRequest { decision: Decision::Abort } => t.late_abort.to_owned(),
            LateWrite => t.late_write.to_owned(),
            TransactionTimedOut => t.timed_out(setting),
            TakenOver => t.taken_over.to_owned(),
            TransactionFailed { client, error } => t.failed(&say(&client), &say(&error)),
            ReadsUncommitted => t.reads_uncommitted.to_owned(),
            NoRewind => t.no_rewind.to_owned(),
            OffsetsApart => t.offsets_apart.to_owned(),
            Overtaken { producer } => t.overtaken(&say(&producer), setting),
        }
    }
}
