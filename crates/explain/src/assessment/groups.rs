//! The statements about consumer groups. Each is about the group that fared worst in one respect.

use super::Judge;
use crate::headline::{GroupStatement, Headline, Trouble};
use crate::standing::Standing;
use highwater_protocol::group::GroupId;
use highwater_sim::GroupOutcome;
use highwater_sim::ledger::Outages;
use highwater_sim::ledger::harms::Harm;
use std::cmp::Reverse;

impl Judge<'_> {
    /// `of` says how much of some trouble a group had, if it had any.
    fn worst_group(
        &self,
        of: impl Fn(&Standing, GroupOutcome) -> Option<(u64, Trouble)>,
    ) -> Option<Headline> {
        let each = (0..).map(GroupId).zip(self.standings.iter().zip(&self.ledger.groups));
        let found = each.filter_map(|(id, (own, ledger))| Some((id, of(own, ledger.sums())?)));
        let found: Vec<(GroupId, (u64, Trouble))> = found.collect();
        let others = found.len().checked_sub(1)?;
        let worst = found.into_iter().max_by_key(|(id, (amount, _))| (*amount, Reverse(*id)));
        worst.map(|(group, (_, trouble))| self.of_group(group, others, trouble))
    }

    fn of_group(&self, group: GroupId, others: usize, trouble: Trouble) -> Headline {
        let name = self.run.schedule().group_name(group).to_owned();
        Headline::Group(GroupStatement { group, name, others, trouble })
    }

    pub(super) fn records_of_groups(
        &self,
        count: fn(GroupOutcome) -> u64,
        trouble: fn(u64) -> Trouble,
    ) -> Option<Headline> {
        self.worst_group(|_, sums| (count(sums) > 0).then(|| (count(sums), trouble(count(sums)))))
    }

    /// Repeats are no harm if the group's output has each input once.
    pub(super) fn repeated(&self) -> Option<Headline> {
        self.worst_group(|_, sums| {
            let is_harm = sums.repeated > 0 && (sums.written == 0 || sums.written_again > 0);
            is_harm.then_some((sums.repeated, Trouble::Repeated(sums.repeated)))
        })
    }

    pub(super) fn never_read(&self) -> Option<Headline> {
        let for_good = self.run.schedule().offsets_topic().is_none();
        self.worst_group(|own, _| own.never_read.map(|_| (0, Trouble::NeverRead { for_good })))
    }

    pub(super) fn member_failed(&self) -> Option<Headline> {
        self.worst_group(|own, _| {
            let first = own.failures.first()?;
            let member = self.run.schedule().consumers[usize::from(first.consumer)].name.clone();
            Some((own.failures.len() as u64, Trouble::MemberFailed { member, error: first.error }))
        })
    }

    /// Of a group that never read, [`Judge::never_read`] has said all.
    pub(super) fn group_outage(&self) -> Option<Headline> {
        let none = Outages::default();
        let all = self.ledger.groups.iter().zip(self.standings);
        let all = all.map(|(own, it)| if it.never_read.is_some() { &none } else { &own.outages });
        let worst = self.outage(all, |_| None)?;
        Some(self.of_group(GroupId(worst.client as u16), worst.others, Trouble::Idle(worst)))
    }

    pub(super) fn went_back(&self) -> Option<Headline> {
        self.worst_group(|own, _| {
            let by = own.rewinds.iter().rev().map(|it| (it.from.abs_diff(it.to.unwrap_or(0)), it));
            let (amount, worst) = by.max_by_key(|(amount, _)| *amount)?;
            let partition = self.partition(worst.partition);
            Some((amount, Trouble::WentBack { partition, from: worst.from, to: worst.to }))
        })
    }

    pub(super) fn commits_stuck(&self) -> Option<Headline> {
        self.worst_group(|own, _| {
            let all = own.stuck.iter().rev().map(|(_, when)| *when);
            let longest = all.max_by_key(|(from, to)| to.since(*from))?;
            let trouble = Trouble::Stuck { longest, end: self.run.now() };
            Some((longest.1.since(longest.0).0, trouble))
        })
    }

    pub(super) fn behind(&self) -> Option<Headline> {
        self.worst_group(|own, _| {
            let records = own.behind.iter().map(|(_, records)| records).sum();
            (records > 0).then_some((records, Trouble::Behind(records)))
        })
    }

    pub(super) fn beyond_end(&self) -> Option<Headline> {
        self.worst_group(|own, _| {
            let (id, committed, end) = *own.beyond.iter().rev().max_by_key(|it| it.1 - it.2)?;
            let trouble = Trouble::BeyondEnd { partition: self.partition(id), committed, end };
            Some((committed.abs_diff(end), trouble))
        })
    }

    pub(super) fn in_loop(&self, harm: &Harm) -> Option<Headline> {
        let worst = harm.parts.iter().rev().max_by_key(|part| part.amount)?;
        let trouble = Trouble::Loop {
            partition: self.partition(worst.partition?),
            offset: worst.offsets?.0,
            times: worst.amount,
        };
        let groups = harm.parts.chunk_by(|one, next| one.of == next.of).count();
        Some(self.of_group(GroupId(worst.of), groups - 1, trouble))
    }
}
