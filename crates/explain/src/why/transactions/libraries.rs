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
        let joins = |event| matches!(event, Event::MemberJoined { member, .. } if member == node);
        // The member may have been removed before its poll's first record was done.
        let commit_after_removal = |time: Time| {
            let next = spans.iter().map(|span| span.began).find(|began| *began > time);
            let next = next.filter(|began| !self.events((time, *began)).any(|it| joins(it.3)));
            commit_across(time).or_else(|| commit_across(next?))
        };
        self.events((Time::ZERO, Time::NEVER)).find_map(|(_, time, who, event)| {
            let (rule, time) = match event {
                Event::ProducerReplaced { error: ErrorCode::ProducerFenced } if who == node => {
                    (InTransaction::PollDropped, time)
                }
                Event::MemberRemoved { member, .. }
                    if member == node && !config.sends_generation =>
                {
                    (
                        InTransaction::NoGeneration { library: config.client },
                        commit_after_removal(time)?,
                    )
                }
                Event::OffsetFetched { .. }
                    if who == node
                        && !member.requires_stable_offsets
                        && self.has_open_offsets(member, time) =>
                {
                    (InTransaction::UnstableOffsets { library: member.client }, time)
                }
                _ => return None,
            };
            let fits = (rule == InTransaction::PollDropped) == (kind == Kind::Unwritten);
            fits.then(|| Reason::from(rule).when(time))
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
