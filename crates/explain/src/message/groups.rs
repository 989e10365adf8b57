//! What happened to consumer groups and why, in words.

use super::Sentences;
use super::figures::{count, rough_duration};
use super::why::value;
use crate::Analysis;
use crate::names::Say;
use crate::why::{InGroup, Reason};
use highwater_protocol::group::GroupId;
use highwater_protocol::{Micros, NodeId};
use highwater_scenario::Lang;
use highwater_sim::ledger::harms::Owner;
use highwater_words::{AccountTexts, texts};

/// A line for each group: `audit (2 members): 9,299 processed, 299 repeated, lag 400`.
pub fn lines(analysis: &Analysis, lang: Lang) -> Vec<String> {
    let t = texts(lang).account;
    let records = |records: u64| (records > 0).then(|| count(records));
    let time = |length: Micros| (length > Micros::ZERO).then(|| rough_duration(length));
    let harms = analysis.assessment.harms();
    let each = harms.scorecards.of(Owner::Group).zip(&harms.groups).zip(&analysis.ledger.groups);
    let lines = each.map(|((card, health), account)| {
        let sums = card.processed;
        // Where the verdict has another figure for the same trouble, this one states its scope.
        let longest = health.stuck.iter().map(|(_, (from, to))| to.since(*from)).max();
        let stuck = match longest == Some(health.time_stuck()) {
            true => AccountTexts::sum_stuck,
            false => AccountTexts::sum_stuck_in_all,
        };
        // Kafka's tools count from the committed offset, and not from what was processed.
        let lag =
            |lag| match card.slow.time == Micros::ZERO || u64::try_from(lag) == Ok(card.unread) {
                true => t.sum_lag(&count(lag)),
                false => t.sum_committed_lag(&count(lag)),
            };
        let parts = [
            Some(t.sum_processed(&count(sums.processed))),
            records(sums.skipped).map(|records| t.sum_skipped(&records)),
            records(sums.repeated).map(|records| t.sum_repeated(&records)),
            records(sums.gone).map(|records| t.sum_gone(&records)),
            account.output.as_ref().map(|_| {
                texts(lang).txn.sum_output(
                    &count(sums.written),
                    &count(sums.written_again),
                    &count(sums.unwritten),
                )
            }),
            time(card.outages.time).map(|length| t.sum_idle(&length)),
            time(health.time_stuck()).map(|length| stuck(t, &length)),
            health.failures.first().map(|failure| t.sum_failed(failure.error.name())),
            Some(health.lag.map_or(t.sum_no_offset.to_owned(), lag)),
        ];
        let parts = parts.into_iter().flatten().collect::<Vec<_>>().join(texts(lang).verdict.list);
        t.sums(
            &card.name,
            &count(analysis.run.schedule().members(GroupId(card.index)).count()),
            &parts,
        )
    });
    lines.collect()
}

impl Sentences {
    fn account(&self) -> &'static AccountTexts {
        texts(self.lang()).account
    }

    /// A member with its client library, unless that is Kafka's own.
    fn with_library(&self, member: NodeId) -> String {
        let name = self.node(member);
        self.names()
            .library(member)
            .map_or(name.clone(), |library| self.account().client(&name, library))
    }

    pub(super) fn in_group(&self, because: InGroup, reason: &Reason) -> String {
        use InGroup::*;
        let (t, say) = (self.account(), |value: &dyn Say| value.say(self.names()));
        let setting = &reason.settings.first().map(value).unwrap_or_default();
        let key = reason.settings.first().map_or("", |setting| setting.key);
        match because {
            CommitsLost { offsets, coordinator, to: None, .. } => {
                t.all_commits_lost(&say(&coordinator), &say(&offsets))
            }
            CommitsLost { offsets, coordinator, from, to } => {
                t.commits_lost(&say(&coordinator), &say(&offsets), &say(&from), &say(&to))
            }
            CommitFailed { member, error } => t.commit_failed(&say(&member), &say(&error)),
            SessionTimedOut { member } => t.session_timed_out(&say(&member), key, setting),
            MissedRebalance { member } => t.missed_rebalance(&say(&member), setting),
            InstanceTaken { member } => t.instance_taken(&say(&member)),
            InstanceInUse { member } => t.instance_in_use(&say(&member)),
            PollTimedOut { member } => {
                let records = reason.settings.get(1).map(value).unwrap_or_default();
                t.poll_timed_out(&say(&member), setting, &records)
            }
            Rebalanced { since, until: None } => t.rebalancing(&say(&since)),
            Rebalanced { since, until } => t.rebalanced(&say(&since), &say(&until)),
            SlowProcessing { member, each } => t.slow_processing(&say(&member), &say(&each)),
            CommitsAtIntervals { member } => {
                t.commits_at_intervals(&self.with_library(member), setting)
            }
            CommitsAfterPoll { member } => t.commits_after_poll(&self.with_library(member)),
            CommitsOnRequest { member } => t.commits_on_request(&say(&member)),
            CommitsFirst { member } => t.commits_first(&self.with_library(member)),
            CommitsInBackground { member } => t.commits_in_background(&self.with_library(member)),
            Resumed { member, offset } => t.resumed(&say(&member), &say(&offset)),
            ResumedBelow { member, offset, earlier } if earlier == member => {
                t.resumed_below_itself(&say(&member), &say(&offset))
            }
            ResumedBelow { member, offset, earlier } => {
                t.resumed_below(&say(&member), &say(&offset), &say(&earlier))
            }
            WorkedOn { member, successor } => t.worked_on(&say(&member), &say(&successor)),
            NoCommittedOffset { member, to: None } => t.no_offset_fails(&say(&member)),
            NoCommittedOffset { member, to } => t.no_offset(&say(&member), &say(&to), setting),
            ResetByPolicy { member, from, to } if reason.settings.is_empty() => {
                t.reset_to_start(&self.with_library(member), &say(&from), &say(&to))
            }
            ResetByPolicy { member, from, to } => {
                t.reset(&say(&member), &say(&from), &say(&to), setting)
            }
            ShorterLog { leader, end } => t.shorter_log(&say(&leader), &say(&end)),
            NotInAnyLog => t.not_in_any_log.to_owned(),
            CommitWithoutEpoch { member } => t.without_epoch(&self.with_library(member)),
            PositionUnchecked { member } => t.unchecked(&self.with_library(member)),
        }
    }
}
