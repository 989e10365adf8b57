//! The advice that an operator reads first: one list for the run, in the order of the table.

use crate::contrast::Shift;
use crate::message::harms;
use highwater_sim::ledger::harms::{Scorecards, Unit};

use highwater_protocol::order;
use highwater_scenario::Plan;
use highwater_sim::ledger::harms::Kind;
use highwater_words::{Lang, count, remedy, texts};

use super::writer::alike;
use super::{Advice, AdviceWriter, Advisor, Burden, Change, Helps, Measure, Tier, Trial};
use crate::contrast::Measure as Row;
use crate::diagnosis::{Diagnosis, Normal, NormalWait, Rule};
use crate::message::{capital, join};
use crate::why::Bug;

/// So many edits are listed against the first harm, and so many in all.
const OF_FIRST_MAX: usize = 3;
const EDITS_MAX: usize = 4;

/// What comes before any edit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Opening {
    Normal(Normal),
    Fencing,
    NoReleaseYet,
    AbortByHand,
    /// A bug and the release that fixes it, for when no trial shows what that achieves.
    Fixed(Bug, String),
}

impl Opening {
    pub(super) fn of(diagnosis: &Diagnosis, plan: &Plan) -> Option<Opening> {
        let lead = diagnosis.lead().filter(|lead| lead.kind.is_some() || lead.bug.is_some())?;
        match (diagnosis.normal, lead.rule, lead.bug) {
            (Some(normal), ..) => Some(Opening::Normal(normal)),
            (.., Some(bug)) if bug.is_open() => Some(Opening::NoReleaseYet),
            (.., Some(bug)) => Some(Opening::Fixed(bug, bug.fixed_after(plan.generation)?)),
            (_, Rule::TakenOver, _) => Some(Opening::Fencing),
            (_, Rule::LostMarker, _) => Some(Opening::AbortByHand),
            _ => None,
        }
    }
}

impl Advisor {
    /// The trial of an edit against a kind of harm, for the client that has most of that harm.
    fn trial_of(&self, kind: Kind, edit: &[Change]) -> Option<(&Advice, &Trial)> {
        let own = self.advice().iter().filter(|advice| advice.harm.kind == kind);
        let tried = own.rev().filter_map(|advice| {
            Some((advice, advice.singles.iter().find(|trial| trial.changes.starts_with(edit))?))
        });
        tried.max_by_key(|(advice, trial)| (trial.helps != Helps::Not, advice.amount))
    }

    /// The first pair against a kind of harm. It does more than any single setting.
    fn pair_against(&self, kind: Kind) -> Option<(&Advice, &Trial)> {
        let advice = self.advice().iter().find(|advice| advice.harm.kind == kind)?;
        Some((advice, advice.pairs.iter().find(|pair| self.may_lead(pair))?))
    }

    /// Whether a trial may lead: it weakens nothing, or only down to Kafka's usual setting.
    fn may_lead(&self, trial: &Trial) -> bool {
        !trial.weakens_durability || trial.changes[0].is_usual(&self.schedule)
    }

    /// Whether the first piece of advice can no longer change.
    pub fn knows_first(&self) -> bool {
        let is_done = |kind| self.advice()[self.current..].iter().all(|it| it.harm.kind != kind);
        // `None` for an edit that can't be the first.
        let is_first = |(kind, edit): &(Kind, Vec<Change>)| match self.trial_of(*kind, edit) {
            Some((_, trial)) if !self.may_lead(trial) => None,
            Some((_, trial)) if trial.helps != Helps::Not => Some(true),
            _ if is_done(*kind) => None,
            // No other client has this harm.
            Some(_) if self.advice().iter().filter(|it| it.harm.kind == *kind).count() == 1 => None,
            _ => Some(false),
        };
        let is_known = |kind: Kind| {
            let place = self.advice().iter().position(|advice| advice.harm.kind == kind);
            let single = self.edits.iter().filter(|edit| edit.0 == kind).find_map(is_first);
            self.pair_against(kind).is_some()
                || single == Some(true) && !place.is_some_and(|place| self.awaits_better(place))
        };
        let needs_no_edit = self.is_only_normal()
            || matches!(self.opening, Some(Opening::Fencing | Opening::AbortByHand));
        let has_first = needs_no_edit || self.edits.first().is_some_and(|edit| is_known(edit.0));
        has_first && self.second.is_none_or(is_known) || self.current >= self.advice().len()
    }

    /// Whether nothing went wrong but waits that Kafka is meant to have.
    fn is_only_normal(&self) -> bool {
        matches!(self.opening, Some(Opening::Normal(Normal { is_all: true, .. })))
    }

    /// Whether nothing should be changed.
    pub fn is_normal(&self) -> bool {
        self.is_only_normal() && self.last_state.is_well()
    }

    fn is_of_first(&self, advice: &Advice) -> bool {
        self.advice().first().is_some_and(|first| first.harm.kind == advice.harm.kind)
    }

    /// The edits to advise. Trials only drop those that don't reduce their harm.
    pub fn recommended(&self) -> Vec<(&Advice, &Trial)> {
        let of_kinds = self.edits.chunk_by(|one, next| one.0 == next.0).flat_map(|edits| {
            let singles = edits.iter().filter_map(|(kind, edit)| self.trial_of(*kind, edit));
            let mut singles = Vec::from_iter(singles);
            order::sort_by_key(&mut singles, |(advice, it)| {
                // Against a limit, it counts most that the limit holds.
                let is_short = !it.cures(advice);
                (is_short && advice.harm.kind.is_limit(), it.changes[0].tier(), is_short)
            });
            self.pair_against(edits[0].0).into_iter().chain(singles)
        });
        let mut all = Vec::from_iter(of_kinds.filter(|(_, trial)| trial.helps != Helps::Not));
        // After a normal wait, only a timer is worth a thought, and only beside a repair.
        let is_timer = |trial: &Trial| matches!(trial.changes[0], Change::ShorterTimer { .. });
        all.retain(|(_, trial)| !self.is_only_normal() || is_timer(trial) && !self.is_normal());
        order::sort_by_key(&mut all, |(_, trial)| !self.may_lead(trial));
        let mut listed: Vec<(&Advice, &Trial)> = Vec::new();
        // Line one names the second harm, so it gets its own edit even if another one ends it too.
        let mut second = self.second;
        for (advice, trial) in all {
            let kind = advice.harm.kind;
            let is_second = second.take_if(|second| *second == kind).is_some();
            let same_kind = listed.iter().filter(|(other, _)| other.harm.kind == kind).count();
            let is_ended = listed.iter().any(|(_, it)| it.nearly_ends(advice.harm, &advice.before));
            let has_room = match (self.is_of_first(advice), self.may_lead(trial)) {
                (true, true) => same_kind < OF_FIRST_MAX,
                // Those who have no more machines need to know the other way, and its risk.
                (true, false) => {
                    !is_ended || listed.iter().all(|(_, it)| it.burden == Burden::Machines)
                }
                (false, may_lead) => same_kind == 0 && (!is_ended || may_lead && is_second),
            };
            let is_new = listed.iter().all(|(_, it)| {
                let is_half = it.changes.contains(&trial.changes[0]) && !trial.suffices_for(it);
                let is_same = it.changes[0].is_of_same_setting(&trial.changes[0]);
                !is_same && !is_half && !it.suffices_for(trial)
            });
            if has_room && is_new && listed.len() < EDITS_MAX {
                listed.push((advice, trial));
            }
        }
        if let [_, rest @ ..] = &mut listed[..] {
            order::sort_by_key(rest, |(_, trial)| trial.changes[0].tier() == Tier::Return);
        }
        listed
    }

    /// The first edit, if it is a lasting cure that weakens nothing.
    pub fn first_fix(&self) -> Option<(&Advice, &Trial)> {
        self.recommended()
            .into_iter()
            .next()
            .filter(|(advice, trial)| !self.is_only_normal() && advice.is_fixed_by(trial))
    }

    /// The short advice, one piece a line. The first line is about the harms of line one. Empty if
    /// the run has nothing to advise on.
    pub fn summary(&self, writer: &AdviceWriter<'_>) -> Vec<String> {
        let mut listed = self.recommended();
        let piece = |(advice, trial): (&Advice, &Trial)| writer.piece(self.advice(), advice, trial);
        let (opening, has_edit) = self.opening_line(&listed, writer.lang);
        // An edit that was found against another harm leads with what it does for the first.
        let for_first = |(advice, trial)| match self.advice().first() {
            Some(first) if !self.is_of_first(advice) && Trial::has_effect(trial, first) => {
                (first, self.trial_of(first.harm.kind, &trial.changes).map_or(trial, |it| it.1))
            }
            _ => (advice, trial),
        };
        let edit = has_edit.then(|| listed.remove(0)).map(for_first);
        let is_second = |(advice, trial): &(&Advice, &Trial)| {
            Some(advice.harm.kind) == self.second && self.may_lead(trial)
        };
        let second = listed.iter().position(is_second).map(|place| listed.remove(place));
        let upgrade = self.upgrade.as_ref().filter(|_| second.is_none()).map(|(bug, release)| {
            let t = remedy(writer.lang);
            t.for_divergence(&t.upgrade(release, bug.issue()))
        });
        let has_no_edit = matches!(self.opening, Some(Opening::Normal(_))) && !has_edit;
        let mut repair = self.last_state.advice(writer.lang);
        let at_once = repair.take_if(|_| has_no_edit || edit.is_none() && listed.is_empty());
        let first = opening
            .into_iter()
            .chain(edit.into_iter().chain(second).map(piece))
            .chain(upgrade)
            .chain(at_once);
        let first = first.reduce(|all, next| join(&all, &next));
        first.into_iter().chain(listed.into_iter().map(piece)).chain(repair).collect()
    }

    /// What the first line begins with, and whether the first edit belongs to that line.
    fn opening_line(&self, listed: &[(&Advice, &Trial)], lang: Lang) -> (Option<String>, bool) {
        let t = remedy(lang);
        let upgrade = |bug: &Bug, release| {
            capital(t.upgrade(release, bug.issue()) + texts(lang).why.full_stop)
        };
        let first = match (self.advice().first(), &self.opening) {
            (Some(first), _) => first,
            (None, Some(Opening::Fixed(bug, release))) => {
                return (Some(upgrade(bug, release)), false);
            }
            (None, _) => return (None, false),
        };
        let leading = listed.first().filter(|(_, trial)| self.may_lead(trial));
        let is_helped = leading
            .is_some_and(|(advice, trial)| self.is_of_first(advice) || trial.has_effect(first));
        let is_the_fix = leading.is_some_and(|(_, trial)| {
            self.edits.first().is_some_and(|edit| edit.1 == trial.changes)
        });
        let (opening, has_edit) = match &self.opening {
            Some(Opening::Normal(normal)) => {
                let is_other = leading.is_some_and(|(advice, _)| !self.is_of_first(advice));
                return (Some(self.normal_line(*normal, lang)), is_other && !normal.is_all);
            }
            Some(Opening::Fencing) => (t.fencing, false),
            Some(Opening::AbortByHand) => (t.abort_by_hand, false),
            Some(Opening::Fixed(..)) if is_the_fix => return (None, true),
            Some(Opening::Fixed(bug, release)) => return (Some(upgrade(bug, release)), false),
            Some(Opening::NoReleaseYet) => (t.no_release, is_helped),
            None if is_helped => return (None, true),
            None if listed.iter().any(|(advice, _)| self.is_of_first(advice)) => {
                (t.nothing_safe, false)
            }
            None if leading.is_some() => (t.only_others, false),
            None if first.singles.is_empty() => (texts(lang).advice.nothing_to_try, false),
            None => (texts(lang).advice.none_helps, false),
        };
        (Some(opening.to_owned()), has_edit)
    }

    /// It says to change nothing only if no advice follows.
    fn normal_line(&self, normal: Normal, lang: Lang) -> String {
        let (t, many) = (remedy(lang), &count(normal.failures));
        match (normal.wait, self.is_normal()) {
            (NormalWait::Failover, true) => t.normal(many),
            (NormalWait::Failover, false) if normal.is_all => t.normal_but_open(many),
            (NormalWait::Failover, false) => t.failover_itself.to_owned(),
            (NormalWait::DroppedFollower, true) => t.normal_follower.to_owned(),
            (NormalWait::Rebalance, true) => t.normal_group.to_owned(),
            (NormalWait::StaticRestart, true) => t.normal_deploy.to_owned(),
            (_, false) => t.wait_itself.to_owned(),
        }
    }
}

impl AdviceWriter<'_> {
    /// What to do, what that achieves, and its price.
    fn piece(&self, all: &[Advice], advice: &Advice, trial: &Trial) -> String {
        let t = remedy(self.lang);
        let words = texts(self.lang);
        let what = capital(self.order(&trial.changes) + words.why.full_stop);
        let Some(after) = &trial.after else { return what };
        let gain = self.gain(all, advice, trial, after);
        let price = self.loss(advice, trial, after);
        let effect = match &price {
            Some(price) => t.but(&gain, price),
            None => gain,
        };
        let has_risk = matches!(trial.burden, Burden::Timing | Burden::NeedsAll | Burden::Flushes)
            || matches!(trial.changes[0].setting().0, "disk.size" | "retention.bytes")
            // The price can be that of a new default.
            || price.is_some() && matches!(trial.changes[0], Change::Measure(Measure::Upgrade(..)));
        let risk = trial.changes[0].cost(words.advice).filter(|_| has_risk).unwrap_or(match trial
            .burden
        {
            Burden::NeedsAll => words.advice.needs_all,
            Burden::Flushes => words.advice.disks_cost,
            _ => "",
        });
        let text = join(&what, &capital(effect + words.why.full_stop)) + risk;
        if trial.weakens_durability { format!("⚠ {text}{}", words.advice.weaker) } else { text }
    }

    /// Changes as what to do.
    fn order(&self, changes: &[Change]) -> String {
        let t = remedy(self.lang);
        let list = texts(self.lang).advice.effect_also;
        let is_implied = |change: &Change| matches!(change, Change::Measure(Measure::LeaveOut(_)));
        let each =
            alike(changes).enumerate().filter(|(place, same)| *place == 0 || !is_implied(&same[0]));
        let mut orders = Vec::new();
        // Plain settings share one verb.
        let mut settings: Vec<Change> = Vec::new();
        for (_, same) in each {
            let order = same[0].conduct(self.lang).or_else(|| match &same[0] {
                Change::ReplicationFactor { topic, factor } => {
                    Some(t.replicas(topic, &factor.to_string()))
                }
                Change::Setting { key: "retries", .. } => {
                    self.retries(same, self.is_only_one(&same[0])).map(|it| t.allow(&it))
                }
                Change::Setting { key: "eligible.leader.replicas.version", .. } => {
                    Some(t.eligible_replicas.to_owned())
                }
                Change::Setting { key: "rewind", .. } => Some(t.rewind.to_owned()),
                Change::Setting { key: "commit", .. } => {
                    Some(t.commit_after(&self.joined(same, list)))
                }
                _ => None,
            });
            match order {
                Some(order) => orders.push(order),
                None => settings.extend_from_slice(same),
            }
        }
        if !settings.is_empty() {
            let place = if settings[0] == changes[0] { 0 } else { orders.len() };
            let between =
                if alike(&settings).count() > 2 { texts(self.lang).advice.list } else { list };
            orders.insert(place, t.set(&self.joined(&settings, between)));
        }
        let text = orders.into_iter().reduce(|all, next| t.and(&all, &next)).unwrap_or_default();
        if changes[1..].iter().any(is_implied) { t.throughout(&text) } else { text }
    }

    /// For all clients that have the harm.
    fn gain(&self, all: &[Advice], advice: &Advice, trial: &Trial, after: &Scorecards) -> String {
        let t = remedy(self.lang);
        let harm = advice.harm;
        let same = || all.iter().filter(|one| one.harm.kind == harm.kind);
        let whole = |each: Vec<u64>| match harm.kind.is_time() {
            true => each.into_iter().max().unwrap_or(0),
            false => each.into_iter().sum(),
        };
        let before = whole(same().map(|one| one.amount).collect());
        let left = whole(same().map(|one| one.harm.left(&one.before, after)).collect());
        // A verdict gives a backlog for one reader, and never a sum.
        let is_apart = 10 * left > 9 * before || left > 0 && harm.kind.unit() == Unit::Backlog;
        let is_of_one = left >= before || same().count() > 1 && is_apart;
        let amounts = match is_of_one {
            true => [advice.amount, harm.stated(&advice.before, after)],
            false => {
                [before, whole(same().map(|one| one.harm.stated(&one.before, after)).collect())]
            }
        };
        let [from, to] = amounts.map(|amount| harms::amount(harm.kind, amount));
        let text = match left > 0 || is_of_one {
            true => t.reduces(harms::noun(harm.kind, t), &from, &to),
            false if harm.kind.is_limit() => t.within_limit(harms::noun(harm.kind, t)),
            false => harms::cured(harm.kind, t).to_owned(),
        };
        let text = if left > 0 && harm.kind.is_limit() { t.still_over(&text) } else { text };
        let with_this_seed = if left == 0 { Helps::Fully } else { Helps::Partly };
        match (is_of_one, trial.helps > with_this_seed) {
            (true, _) => t.for_one(&text, &self.subject(harm)),
            (_, true) => t.this_seed(&text),
            _ => text,
        }
    }

    /// The worst of what gets worse.
    fn loss(&self, advice: &Advice, trial: &Trial, after: &Scorecards) -> Option<String> {
        let (t, before, kind) = (remedy(self.lang), &advice.before, advice.harm.kind);
        let mut costs = trial.costs(advice).into_iter();
        let Shift { measure: row, client, cells: [old, new], is_new } =
            costs.find(|cost| cost.measure != Row::Latency || cost.client.is_none())?;
        Some(match (row, client) {
            (Row::Harm(Kind::Writes), None) if is_new => t.writes_stop(&new),
            (Row::Harm(Kind::Writes), None) => t.writes_stop_longer(&new, &old),
            (Row::Harm(Kind::Writes), Some(name)) if is_new => t.writes_of_wait(&name, &new),
            (Row::Harm(Kind::Reads), _) if is_new => t.reads_wait(&new),
            (Row::Harm(Kind::Unfinished), _) => t.takes_longer.to_owned(),
            (Row::Harm(Kind::Writes), Some(name)) => t.writes_of_stop(&name, &new, &old),
            (Row::Harm(Kind::Reads), _) => t.reads_stop(&new, &old),
            (Row::Harm(Kind::Failed), _) if kind != Kind::Failed => t.writes_fail(&new, &old),
            (Row::Harm(Kind::Slow), _) if is_new => t.writes_slow(&new),
            (Row::Harm(Kind::Leaderless), _) => t.leaderless(&new, &old),
            // A millisecond more is no price.
            (Row::Latency, _) if 2 * row.amount(after) < 3 * row.amount(before) => {
                return None;
            }
            (Row::Latency, _) => t.slower(&new, &old),
            // A group that never committed has no lag to compare with.
            (Row::Harm(Kind::Behind), _) if before.amount(Kind::Loop) > 0 => {
                return None;
            }
            (
                Row::Harm(
                    Kind::Reordered | Kind::Repeated | Kind::Duplicated | Kind::Behind | Kind::Lost,
                ),
                _,
            ) => t.more_records(row.name(self.lang), &new, &old),
            (row, _) => t.grows(row.name(self.lang), &new, &old),
        })
    }
}
