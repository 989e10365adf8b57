//! The rules in which a library breaks what Java's clients guarantee (R11.14).

use super::InTransaction;
use crate::why::{Reason, Setting, Source, Value, Why};
use highwater_protocol::config::ConsumerConfig;
use highwater_protocol::group::GroupId;
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::transaction::{Decision, Ending, TransactionState};
use highwater_protocol::{ErrorCode, Event, Time};
use highwater_sim::ledger::harms::Kind;

impl Why<'_> {
    /// Why the readers of a producer's topic get aborted records.
    pub(super) fn readers_of_aborted(&self, producer: usize) -> Vec<Reason> {
        let schedule = self.run.schedule();
        let topic = schedule.producers[producer].topic;
        let mut readers =
            schedule.consumers.iter().filter(|it| it.topic == topic).map(|it| &it.config);
        let unable = readers.clone().find(|it| !it.filters_transactions);
        let mut reasons = Vec::from_iter(
            unable.map(|it| InTransaction::NoAbortFilter { library: it.client }.into()),
        );
        if readers.any(|it| {
            it.filters_transactions && it.isolation_level == IsolationLevel::ReadUncommitted
        }) {
            let (key, value) = ("isolation.level", Value::Word("read_uncommitted"));
            reasons.push(Reason::from(InTransaction::ReadsUncommitted).by(Setting {
                key,
                value,
                source: Source::Default,
            }));
        }
        reasons
    }

    /// The rule that has harmed a member's output, although its offsets were in the transactions.
    pub(super) fn rule_of_library(
        &self,
        kind: Kind,
        producer: usize,
        member: &ConsumerConfig,
    ) -> Option<Reason> {
        let (node, config) = (self.run.producer_node(producer), self.producer_config(producer));
        let spans = &self.run.history().producers[producer].transactions;
        // A transaction that was open at a time, and was committed all the same.
        let commit_across = |time| {
            let open = spans[..spans.partition_point(|span| span.began <= time)].last()?;
            open.ended.filter(|it| it.0 > time && it.1 == Ending::Committed).map(|it| it.0)
        };
        self.events((Time::ZERO, Time::NEVER)).find_map(|(fact, time, who, event)| match (kind, event) {
            (Kind::Unwritten, Event::ProducerReplaced { error: ErrorCode::ProducerFenced }) => {
                (who == node).then(|| Reason::from(InTransaction::PollDropped).at(time, fact))
            }
            (Kind::WrittenAgain, Event::MemberRemoved { member, .. }) if member == node && !config.sends_generation => {
                // The member may have been removed before its poll's first record was done.
                let next = spans.iter().find(|span| span.began > time).map(|span| span.began);
                let has_joined = |until| self.events((time, until)).any(|it| matches!(it.3, Event::MemberJoined { member, .. } if member == node));
                let end = commit_across(time).or_else(|| commit_across(next.filter(|began| !has_joined(*began))?))?;
                Some(Reason::from(InTransaction::NoGeneration { library: config.client }).when(end))
            }
            (Kind::WrittenAgain, Event::OffsetFetched { .. }) if who == node && !member.requires_stable_offsets && self.has_open_offsets(member, time) => {
                Some(Reason::from(InTransaction::UnstableOffsets { library: member.client }).at(time, fact))
            }
            _ => None,
        })
    }

    /// Whether a commit of the member's group was decided at a time, and lacked some marker.
    fn has_open_offsets(&self, member: &ConsumerConfig, time: Time) -> bool {
        let schedule = self.run.schedule();
        let members = member.group.into_iter().flat_map(|id| schedule.members(GroupId(id)));
        let mut states = members.filter_map(|(index, _)| {
            self.transactions_of(schedule.output_of(index)?)?.state_at(time)
        });
        states.any(|state| state == TransactionState::Prepare(Decision::Commit))
    }
}
