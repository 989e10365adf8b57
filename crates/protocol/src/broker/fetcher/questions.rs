//! The leader's responses to a follower that asks where to continue (R3.18, R3.20).

use super::{Question, cut};
use crate::broker::Broker;
use crate::io::Outbox;
use crate::message::{
    ListOffsetsResponse, ListOffsetsTimestamp, Message, OffsetsForLeaderEpochResponse,
};
use crate::metadata::ConfigKey;
use crate::partition::TruncationStep;
use crate::time::Time;
use crate::types::PartitionId;

impl Broker {
    pub(super) fn question_answered(&mut self, i: usize, answer: &Message, out: &mut Outbox) {
        match answer {
            Message::ListOffsetsResponse(response) => self.offset_answered(i, *response, out),
            Message::OffsetsForLeaderEpochResponse(response) => {
                self.epoch_end_answered(i, *response, out);
            }
            other => unreachable!("{} answers no fetch", other.name()),
        }
    }

    /// The leader's end or start, after a fetch out of range (R3.20).
    fn offset_answered(&mut self, i: usize, response: ListOffsetsResponse, out: &mut Outbox) {
        let id = response.partition;
        let stops = self.stops_out_of_range(id);
        let Some(state) = self.fetchers[i].state(id) else { return };
        if state.sent != Some((state.fetch_offset, state.leader_epoch)) {
            return;
        }
        let Some(Question::Offset(asked)) = state.asks else { return };
        if !response.error.is_none() {
            return self.fetch_failed(i, id, response.error, out);
        }
        let partition = self.partitions.get_mut(id).expect("hosted");
        let end = partition.log.log_end_offset();
        match asked {
            ListOffsetsTimestamp::Latest if response.offset < end && stops => {
                state.delayed_until = Time::NEVER;
                self.begin_shutdown(out);
            }
            ListOffsetsTimestamp::Latest if response.offset < end => {
                state.fetch_offset =
                    cut(partition, &mut self.deleted, out, |p| p.truncate(response.offset)).to;
                state.asks = None;
            }
            ListOffsetsTimestamp::Latest | ListOffsetsTimestamp::LastStable => {
                state.asks = Some(Question::Offset(ListOffsetsTimestamp::Earliest))
            }
            ListOffsetsTimestamp::Earliest | ListOffsetsTimestamp::Since(_) => {
                if response.offset > end {
                    cut(partition, &mut self.deleted, out, |partition| {
                        partition.restart_at(response.offset)
                    });
                }
                state.fetch_offset = partition.log.log_end_offset();
                state.asks = None;
            }
        }
    }

    /// Whether a broker whose log is longer than its leader's stops rather than truncates: from
    /// 0.8.2 to 2.0.0, unless the topic allows unclean election (R7.11).
    fn stops_out_of_range(&self, id: PartitionId) -> bool {
        let known = &self.known;
        if known.features.survives_out_of_range {
            return false;
        }
        let topic = known.image.partition(id).map(|registration| registration.topic);
        let key = ConfigKey::UncleanLeaderElectionEnable;
        let set = topic.and_then(|topic| known.image.topic_config(topic, key));
        !set.map_or(known.config.unclean_leader_election_enable, |flag| flag != 0)
    }

    /// Where the newest epoch of this follower ends at the leader: the log is cut there before
    /// anything is fetched, by the rules of KIP-101 or KIP-279 (R3.18).
    fn epoch_end_answered(
        &mut self,
        i: usize,
        response: OffsetsForLeaderEpochResponse,
        out: &mut Outbox,
    ) {
        let id = response.partition;
        let Some(state) = self.fetchers[i].state(id) else { return };
        let current = (state.fetch_offset, state.leader_epoch);
        if state.sent != Some(current) || state.asks != Some(Question::EndOfEpoch) {
            return;
        }
        if !response.error.is_none() {
            return self.fetch_failed(i, id, response.error, out);
        }
        let asks_own_epochs = self.known.features.truncation_asks_own_epochs;
        let partition = self.partitions.get_mut(id).expect("hosted");
        let high_watermark = partition.log.high_watermark();
        let step = cut(partition, &mut self.deleted, out, |partition| {
            let step =
                partition.truncate_to_diverging(response.end, high_watermark, asks_own_epochs);
            if step.agreed || partition.log.latest_epoch().is_some() {
                return step;
            }
            let rest = partition.truncate(partition.log.high_watermark());
            TruncationStep { removed: step.removed + rest.removed, ..rest }
        });
        state.fetch_offset = step.to;
        if step.agreed {
            state.asks = None;
        }
    }
}
