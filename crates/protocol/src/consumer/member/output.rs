//! What the application does with the output of a poll's records (R11.8).

use super::Member;
use crate::config::CommitMode;
use crate::consumer::Consumer;
use crate::consumer::position::{FetchPosition, FetchState};
use crate::io::Outbox;
use crate::message::GroupRequest;

/// Where a poll began.
#[derive(Clone, Debug, Default)]
pub(super) struct Starts {
    /// Each of its partitions by its index, with the position before the poll.
    pub positions: Vec<(u16, FetchPosition)>,
    /// Who the member was then. One that is removed meanwhile must not commit as nobody.
    pub member: Option<GroupRequest>,
}

impl Member {
    /// Commits the output's transaction, if it has one. Returns whether the application waits for
    /// the output.
    pub(super) fn finish_output(
        starts: &Starts,
        consumer: &mut Consumer,
        out: &mut Outbox,
    ) -> bool {
        let (mode, Some(output)) = (consumer.config.commit, &mut consumer.output) else {
            return false;
        };
        if !output.is_transactional() {
            return mode == CommitMode::After;
        }
        let offsets =
            starts.member.clone().filter(|_| mode == CommitMode::Transaction).map(|member| {
                let read = starts
                    .positions
                    .iter()
                    .map(|(place, _)| &consumer.partitions[usize::from(*place)]);
                (member, read.filter_map(|own| own.progress(&consumer.config)).collect())
            });
        output.commit_output(offsets, out);
        true
    }
}

impl Consumer {
    /// Whether nothing of the output is under way.
    pub(super) fn has_written(&self) -> bool {
        self.output.as_ref().is_none_or(|output| output.is_idle())
    }

    /// Goes back to where a poll began. An abort doesn't do that by itself.
    pub(super) fn rewind(&mut self, starts: &Starts) {
        for (place, start) in &starts.positions {
            let own = &mut self.partitions[usize::from(*place)];
            if matches!(own.state, FetchState::Fetching | FetchState::AwaitValidation) {
                own.seek(FetchPosition {
                    offset: start.offset,
                    offset_epoch: start.offset_epoch,
                    ..own.position
                });
                own.forget_progress();
                own.resumes = true;
            }
        }
    }
}
