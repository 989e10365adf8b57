//! Advice in sentences.

use super::{Advice, Burden, Change, Harm, Helps, Trial, merit};
use crate::figures::count;
use crate::limits;
use crate::message::harms;
use crate::message::{capital, join};
use highwater_protocol::PartitionId;
use highwater_protocol::group::GroupId;
use highwater_scenario::{Lang, Names};
use highwater_sim::ledger::LimitResult;
use highwater_sim::ledger::harms::Owner;
use highwater_sim::{History, Run, Schedule};
use highwater_words::{Thing, texts};

#[derive(Clone, Copy, Debug)]
pub struct AdviceWriter<'a> {
    pub schedule: &'a Schedule,
    pub history: &'a History,
    pub lang: Lang,
}

impl<'a> AdviceWriter<'a> {
    pub fn new(run: &'a Run, lang: Lang) -> Self {
        AdviceWriter { schedule: run.schedule(), history: run.history(), lang }
    }

    /// The same for advice that stands for so many others; see [`super::grouped`].
    pub fn advice_for(&self, advice: &Advice, others: usize) -> Vec<String> {
        let texts = texts(self.lang).advice;
        let mut lines = vec![self.heading(advice, others)];
        lines.extend(advice.ranked().map(|trial| self.marked(advice, trial)));
        lines.extend(self.conclusion(advice));
        lines.extend(advice.pairs.iter().map(|trial| self.marked(advice, trial)));
        let is_open = advice.is_incomplete && advice.remedies().next().is_none();
        lines.extend(is_open.then(|| texts.incomplete.to_owned()));
        lines
    }

    /// The harm that some advice is against, which stands for so many `others`.
    pub fn heading(&self, advice: &Advice, others: usize) -> String {
        let texts = texts(self.lang).advice;
        let owner = &self.subject(advice.harm);
        let card = advice.harm.card(&advice.before);
        let limit = card.and_then(|card| card.limit(advice.harm.kind, LimitResult::Exceeded));
        let said = match advice.is_of_throttle() {
            _ if let Some(measured) = limit => {
                let full_stop = highwater_words::why(self.lang).full_stop;
                capital(limits::clause(measured, owner, self.lang) + full_stop)
            }
            true => texts.throttled(&count(advice.amount), owner),
            false => harms::heading(advice.harm.kind, owner, advice.amount, self.lang),
        };
        if others == 0 { said } else { join(&said, &texts.more_partitions(&count(others))) }
    }

    /// What was tried in vain, if no single change prevents the harm.
    pub fn conclusion(&self, advice: &Advice) -> Option<String> {
        let texts = texts(self.lang).advice;
        let helps = advice.singles.iter().any(|trial| trial.helps == Helps::Fully);
        (!helps).then(|| match advice.singles.len() {
            0 => texts.nothing_to_try.to_owned(),
            tried => texts.no_single(&count(tried)),
        })
    }

    /// The name of the client, group or partition that a harm is about.
    pub fn subject(&self, harm: Harm) -> String {
        let index = usize::from(harm.of);
        let name = match harm.kind.owner() {
            Owner::Partition => {
                let known = self.history.partition(PartitionId(harm.of));
                known.map(|known| Names::new(self.schedule).partition(known))
            }
            Owner::Consumer => self.schedule.consumers.get(index).map(|spec| spec.name.clone()),
            Owner::Group => Some(self.schedule.group_name(GroupId(harm.of)).into()),
            Owner::Producer => self.schedule.producers.get(index).map(|spec| spec.name.clone()),
        };
        name.unwrap_or_else(|| "?".to_owned())
    }

    /// A change, marked if it weakens durability.
    fn marked(&self, advice: &Advice, trial: &Trial) -> String {
        let sign = if trial.weakens_durability { "⚠ " } else { "" };
        format!("{sign}{}", self.trial(advice, trial))
    }

    pub fn trial(&self, advice: &Advice, trial: &Trial) -> String {
        let texts = texts(self.lang).advice;
        let what = self.changes(&trial.changes);
        let left = trial.left(advice);
        let amount = trial
            .stated(advice)
            .map(|left| harms::amount(advice.harm.kind, left))
            .unwrap_or_default();
        let (harm, before) = (advice.harm, &advice.before);
        let after = trial.after.as_deref();
        let has_effect = trial.has_effect(advice);
        let is_worse = has_effect && after.is_some_and(|it| merit::makes_worse(harm, before, it))
            || left > Some(advice.amount + advice.amount.div_ceil(4));
        let verdict = match (left, trial.helps) {
            (None, _) => texts.cut_short(&what),
            (_, Helps::Not) if is_worse => texts.worse(&what),
            (_, Helps::Not) if has_effect => texts.by_chance(&what),
            (Some(0), Helps::Partly) => texts.here_only(&what),
            (_, Helps::Fully) => texts.helps(&what),
            (_, Helps::Not) => texts.no_use(&what),
            (_, Helps::Partly) if advice.harm.kind.is_time() => texts.partly_time(&what, &amount),
            (_, Helps::Partly) => texts.partly_records(&what, &amount),
        };
        let weaker = if trial.weakens_durability { texts.weaker } else { "" };
        if trial.helps == Helps::Not && !is_worse {
            return format!("{verdict}{weaker}");
        }
        let [gains, price] = self.side_effects(advice, trial);
        let mut costs: Vec<&str> = trial.changes.iter().filter_map(|it| it.cost(texts)).collect();
        costs.dedup();
        let is_measure = trial.changes.iter().all(|it| matches!(it, Change::Measure(_)));
        let unseen = match trial.burden {
            _ if is_measure => "",
            Burden::Nothing | Burden::Timing => "",
            Burden::Flushes => texts.disks_cost,
            Burden::Copies => texts.copies_cost,
            Burden::Machines => texts.machines_cost,
            Burden::NeedsAll => texts.needs_all,
        };
        let unseen = costs.concat() + unseen;
        let has_price = !price.is_empty() || !trial.accidents.is_empty() || !unseen.is_empty();
        let is_free = !has_price && !is_measure && !trial.weakens_durability;
        let free = if is_free { texts.at_no_price } else { "" };
        format!("{verdict}{gains}{price}{free}{unseen}{weaker}")
    }

    /// Changes by name: `acks=all for producer web`.
    pub fn changes(&self, changes: &[Change]) -> String {
        let texts = texts(self.lang).advice;
        if changes.iter().all(|it| matches!(it, Change::Setting { of: super::Owner::Cluster, .. }))
        {
            return self.joined(changes, texts.list);
        }
        let mut named = alike(changes).map(|same| {
            let [change] = same else { return self.joined(same, texts.effect_also) };
            if let Some(retries) = self.retries(same, false) {
                return retries;
            }
            let (key, value) = change.setting();
            let setting = format!("{}={value}", change.key(self.schedule, key));
            match change {
                Change::Idempotence { acks: true, producer } => {
                    texts.of_idempotence(&setting, producer)
                }
                _ => named(change, setting, self.lang),
            }
        });
        let first = named.next().unwrap_or_default();
        named.fold(first, |all, next| texts.both(&all, &next))
    }

    /// A setting with its owner, or with all the producers that get it.
    pub(super) fn named(&self, same: &[Change], setting: String) -> String {
        let texts = texts(self.lang).advice;
        if let [only] = same {
            return named(only, setting, self.lang);
        }
        let names: Vec<&str> = same.iter().filter_map(Change::owner).collect();
        texts.of_producers(&setting, &names.join(crate::message::texts(self.lang).list))
    }
}

/// The changes in groups that differ only in their producer.
pub(super) fn alike(changes: &[Change]) -> impl Iterator<Item = &[Change]> {
    changes.chunk_by(|one, next| one.is_like(next) && one.settings() == next.settings())
}

fn named(change: &Change, setting: String, lang: Lang) -> String {
    let texts = texts(lang).advice;
    if let Some(conduct) = change.conduct(lang) {
        return conduct;
    }
    let owner = change.owner().unwrap_or_default();
    match change.whose() {
        Some((Thing::Producer, _)) => texts.of_producer(&setting, owner),
        Some((Thing::Consumer, _)) => texts.of_consumer(&setting, owner),
        Some((Thing::Group, _)) => texts.of_group(&setting, owner),
        Some(_) => texts.of_topic(&setting, owner),
        None => texts.of_cluster(&setting),
    }
}
