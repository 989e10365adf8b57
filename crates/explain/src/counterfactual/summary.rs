//! The advice that an operator reads first: one list for the run, in the order of the table.

use std::cmp::Ordering;

use highwater_protocol::Micros;
use highwater_scenario::Plan;
use highwater_sim::ledger::harms::Kind;
use highwater_words::{remedy, texts};

use super::writer::alike;
use super::{
    Advice, AdviceWriter, Advisor, Burden, Change, Figures, HarmKind, Helps, Measure, Trial,
};
use crate::contrast::Measure as Row;
use crate::message::figures::rough_duration;
use crate::message::{capital, join};
use crate::why::{Bug, Diagnosis, Root, Why};

/// So many edits are listed against the worst harm, and so many in all.
const OF_WORST_MAX: usize = 3;
const EDITS_MAX: usize = 4;

/// What comes before any edit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Opening {
    NormalFailover,
    /// The worst harm is a normal failover, and there are others.
    OnlyTheFailover,
    Fencing,
    NoReleaseYet,
    AbortByHand,
    /// A bug and the release that fixes it, for when no trial shows what that achieves.
    Fixed(Bug, String),
}

impl Opening {
    pub(super) fn of(
        why: &Why<'_>,
        diagnosis: &Diagnosis,
        lead: Option<&Root>,
        plan: &Plan,
    ) -> Option<Opening> {
        let root = lead?;
        let obstacle = root.wait.as_ref().filter(|_| root.kind.is_some_and(Kind::is_time));
        match (root.row, root.bug) {
            _ if why.is_normal_failover(diagnosis) => Some(Opening::NormalFailover),
            _ if obstacle.is_some_and(|own| why.is_normal(&own.0)) => {
                Some(Opening::OnlyTheFailover)
            }
            (_, Some(bug)) if bug.is_open() => Some(Opening::NoReleaseYet),
            (_, Some(bug)) => Some(Opening::Fixed(bug, bug.fixed_after(plan.generation)?)),
            (crate::why::Row::TakenOver, _) => Some(Opening::Fencing),
            (crate::why::Row::LostMarker, _) => Some(Opening::AbortByHand),
            _ => None,
        }
    }
}

impl Advisor {
    /// The trial of an edit against a kind of harm, for the client that has most of that harm.
    fn trial_of(&self, kind: HarmKind, edit: &[Change]) -> Option<(&Advice, &Trial)> {
        let own = self.advice().iter().filter(|advice| advice.harm.kind == kind);
        let tried = own.rev().filter_map(|advice| {
            Some((advice, advice.singles.iter().find(|trial| trial.changes.starts_with(edit))?))
        });
        tried.max_by_key(|(advice, trial)| (trial.helps != Helps::Not, advice.amount))
    }

    /// Internal: whether the first piece of advice can no longer change.
    #[doc(hidden)]
    pub fn knows_first(&self) -> bool {
        let is_done = |kind| self.advice()[self.current..].iter().all(|it| it.harm.kind != kind);
        // `None` for an edit that can't be the first.
        let is_first = |(kind, edit): &(HarmKind, Vec<Change>)| match self.trial_of(*kind, edit) {
            Some((_, trial)) if trial.weakens_durability => None,
            Some((_, trial)) if trial.helps != Helps::Not => Some(true),
            _ if is_done(*kind) => None,
            // No other client has this harm.
            Some(_) if self.advice().iter().filter(|it| it.harm.kind == *kind).count() == 1 => None,
            _ => Some(false),
        };
        let worst = self.edits.first().map(|own| own.0);
        let mut own = self.edits.iter().take_while(|own| Some(own.0) == worst);
        matches!(
            self.opening,
            Some(Opening::NormalFailover | Opening::Fencing | Opening::AbortByHand)
        ) || own.find_map(is_first) == Some(true)
            || self.current >= self.advice().len()
    }

    /// Internal: whether nothing should be changed.
    #[doc(hidden)]
    pub fn is_normal(&self) -> bool {
        self.opening == Some(Opening::NormalFailover)
    }

    /// Internal: the edits to advise. Trials only drop those that don't reduce their harm.
    #[doc(hidden)]
    pub fn recommended(&self) -> Vec<(&Advice, &Trial)> {
        let worst = self.advice().first();
        let singles = self.edits.iter().filter_map(|(kind, edit)| self.trial_of(*kind, edit));
        let pair = worst.and_then(|advice| Some((advice, advice.pairs.first()?)));
        let mut all: Vec<(&Advice, &Trial)> =
            singles.filter(|it| it.1.helps != Helps::Not).collect();
        let is_of_worst =
            |advice: &Advice| worst.is_some_and(|it| it.harm.kind == advice.harm.kind);
        if !all.iter().any(|(advice, trial)| is_of_worst(advice) && !trial.weakens_durability) {
            all.splice(..0, pair);
        }
        // After a normal failover, only a timer is worth a thought.
        let is_timer = |trial: &Trial| !matches!(trial.changes[0], Change::Measure(_));
        all.retain(|(_, trial)| !self.is_normal() || is_timer(trial) && !trial.weakens_durability);
        let (weaker, safe): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|it| it.1.weakens_durability);
        let mut listed: Vec<(&Advice, &Trial)> = Vec::new();
        for (advice, trial) in safe.into_iter().chain(weaker) {
            let same_kind = listed.iter().filter(|it| it.0.harm.kind == advice.harm.kind).count();
            let is_ended = listed.iter().any(|it| it.1.nearly_ends(advice.harm, &advice.before));
            let has_room = match is_of_worst(advice) && !trial.weakens_durability {
                true => same_kind < OF_WORST_MAX,
                // Those who have no more machines need to know the other way, and its risk.
                false if is_of_worst(advice) => {
                    !is_ended || listed.iter().all(|it| it.1.burden == Burden::Machines)
                }
                false => !is_ended && same_kind == 0,
            };
            let is_new =
                listed.iter().all(|it| !it.1.changes[0].is_of_same_setting(&trial.changes[0]));
            if has_room && is_new && listed.len() < EDITS_MAX {
                listed.push((advice, trial));
            }
        }
        listed
    }

    /// Internal: the first edit, if it is a lasting cure that weakens nothing.
    #[doc(hidden)]
    pub fn first_fix(&self) -> Option<(&Advice, &Trial)> {
        self.recommended()
            .into_iter()
            .next()
            .filter(|(advice, trial)| !self.is_normal() && advice.is_fixed_by(trial))
    }

    /// Internal: the short advice, one piece a line. Empty if the run has nothing to advise on.
    #[doc(hidden)]
    pub fn summary(&self, writer: &AdviceWriter<'_>) -> Vec<String> {
        let (t, listed) = (remedy(writer.lang), self.recommended());
        let mut lines: Vec<String> = listed
            .iter()
            .map(|(advice, trial)| writer.piece(self.advice(), advice, trial))
            .collect();
        let worst = self.advice().first();
        let helps_worst = |trial: &Trial| worst.is_some_and(|own| trial.has_effect(own));
        let is_helped = listed.iter().any(|(advice, trial)| {
            let is_of_worst = worst.is_some_and(|own| own.harm.kind == advice.harm.kind);
            !trial.weakens_durability
                && (is_of_worst || helps_worst(trial) || advice.harm.kind == HarmKind::Diverged)
        });
        let is_safe = listed.first().is_some_and(|it| !it.1.weakens_durability);
        let kind = |advice: &Advice| advice.harm.kind;
        let is_timer_of_worst = listed.first().map(|it| kind(it.0)) == worst.map(kind);
        let is_fix = |trial: &Trial| {
            let first = self.edits.first().map(|own| &own.1);
            !trial.weakens_durability && first == Some(&trial.changes)
        };
        let opening = match &self.opening {
            Some(Opening::NormalFailover) => t.normal.to_owned(),
            Some(Opening::OnlyTheFailover) if is_safe && !is_timer_of_worst => {
                join(t.failover_itself, &lines.remove(0))
            }
            Some(Opening::OnlyTheFailover) => t.failover_itself.to_owned(),
            Some(Opening::Fencing) => t.fencing.to_owned(),
            Some(Opening::AbortByHand) => t.abort_by_hand.to_owned(),
            Some(Opening::Fixed(..)) if listed.first().is_some_and(|it| is_fix(it.1)) => {
                return lines;
            }
            Some(Opening::Fixed(bug, release)) => {
                capital(t.upgrade(release, bug.issue()) + texts(writer.lang).why.full_stop)
            }
            Some(Opening::NoReleaseYet) if is_helped => join(t.no_release, &lines.remove(0)),
            Some(Opening::NoReleaseYet) => t.no_release.to_owned(),
            None if is_helped || worst.is_none() => return lines,
            None if listed.iter().any(|it| helps_worst(it.1)) => t.nothing_safe.to_owned(),
            None if is_safe => t.only_others.to_owned(),
            None if worst.is_some_and(|own| own.singles.is_empty()) => {
                texts(writer.lang).advice.nothing_to_try.to_owned()
            }
            None => texts(writer.lang).advice.none_helps.to_owned(),
        };
        lines.insert(0, opening);
        lines
    }
}

impl AdviceWriter<'_> {
    /// What to do, what that achieves, and its price.
    fn piece(&self, all: &[Advice], advice: &Advice, trial: &Trial) -> String {
        let (t, words) = (remedy(self.lang), texts(self.lang));
        let what = capital(self.order(&trial.changes) + words.why.full_stop);
        let Some(after) = &trial.figures else { return what };
        let (kind, gain) = (advice.harm.kind, self.gain(all, advice, trial, after));
        let effect = match self.loss(&advice.before, after, kind) {
            Some(price) => t.but(&gain, &price),
            None => gain,
        };
        let has_risk = matches!(trial.burden, Burden::Timing | Burden::NeedsAll | Burden::Flushes)
            || matches!(trial.changes[0].setting().0, "disk.size" | "retention.bytes");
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
        let (t, list) = (remedy(self.lang), texts(self.lang).advice.effect_also);
        let is_implied = |change: &Change| matches!(change, Change::Measure(Measure::LeaveOut(_)));
        let each =
            alike(changes).enumerate().filter(|(place, same)| *place == 0 || !is_implied(&same[0]));
        let each = each.map(|(_, same)| match (&same[0], same[0].conduct(self.lang)) {
            (_, Some(conduct)) => conduct,
            (Change::Retries { .. }, _) => t.allow_retries.to_owned(),
            (Change::ReplicationFactor { topic, factor, .. }, _) => {
                t.replicas(topic, &factor.to_string())
            }
            (Change::EligibleLeaderReplicas { on: true }, _) => t.eligible_replicas.to_owned(),
            (Change::Setting { key: "rewind", .. }, _) => t.rewind.to_owned(),
            (Change::Setting { key: "commit", .. }, _) => t.commit_after(&self.joined(same, list)),
            _ => t.set(&self.joined(same, list)),
        });
        let text = each.reduce(|all, next| t.and(&all, &next)).unwrap_or_default();
        if changes[1..].iter().any(is_implied) { t.throughout(&text) } else { text }
    }

    /// For all clients that have the harm.
    fn gain(&self, all: &[Advice], advice: &Advice, trial: &Trial, after: &Figures) -> String {
        let (t, harm) = (remedy(self.lang), advice.harm);
        let same = || all.iter().filter(|own| own.harm.kind == harm.kind);
        let whole = |each: Vec<u64>| match harm.kind.is_time() {
            true => each.into_iter().max().unwrap_or(0),
            false => each.into_iter().sum(),
        };
        let mut before = whole(same().map(|own| own.amount).collect());
        let mut left = whole(same().map(|own| after.left(own.harm, &own.before)).collect());
        let is_of_one = left >= before;
        if is_of_one {
            (before, left) = (advice.amount, after.left(harm, &advice.before));
        }
        let text = match harm.kind {
            _ if left > 0 || is_of_one => t.reduces(
                self.name(harm.kind, before > advice.before.tally.amount(Row::Harm(Kind::Failed))),
                &self.amount(harm, before),
                &self.amount(harm, left),
            ),
            HarmKind::Lost => t.none_lost.to_owned(),
            HarmKind::Failed => t.none_fails.to_owned(),
            HarmKind::Diverged => t.logs_agree.to_owned(),
            HarmKind::Waited => t.writes_go_on.to_owned(),
            HarmKind::Unread | HarmKind::Idle | HarmKind::NeverRead => t.reads_go_on.to_owned(),
            HarmKind::Skipped | HarmKind::Missed => t.none_skipped.to_owned(),
            HarmKind::Repeated | HarmKind::WrittenAgain | HarmKind::Duplicated => {
                t.none_twice.to_owned()
            }
            HarmKind::Unfinished | HarmKind::Throttled => t.finishes.to_owned(),
            HarmKind::Reordered | HarmKind::ProcessedOutOfOrder => t.in_order.to_owned(),
            HarmKind::CommitsStuck => t.commits_go_on.to_owned(),
            HarmKind::Leaderless => t.has_leader.to_owned(),
            HarmKind::Behind => t.keeps_up.to_owned(),
            HarmKind::ReadAborted => t.none_aborted_read.to_owned(),
            HarmKind::Misdecided => t.ends_as_decided.to_owned(),
            HarmKind::Aborted | HarmKind::ProducerFailed => t.goes_through.to_owned(),
            HarmKind::Unwritten => t.none_missing.to_owned(),
            _ => t.prevents.to_owned(),
        };
        match (is_of_one, left == 0 && trial.helps == Helps::Partly) {
            (true, _) => t.for_one(&text, &self.subject(harm)),
            (_, true) => t.this_seed(&text),
            _ => text,
        }
    }

    /// The released figure of failed writes includes those that have no response yet.
    fn name(&self, kind: HarmKind, has_pending: bool) -> &'static str {
        let t = remedy(self.lang);
        match kind {
            HarmKind::Lost => t.the_loss,
            HarmKind::Failed if has_pending => t.the_unanswered,
            HarmKind::Failed => t.the_failures,
            HarmKind::Waited => t.the_wait,
            HarmKind::Unread | HarmKind::Idle => t.the_wait_of_reads,
            HarmKind::CommitsStuck => t.the_wait_of_commits,
            HarmKind::Leaderless => t.the_wait_for_a_leader,
            HarmKind::Skipped | HarmKind::Missed => t.the_skips,
            HarmKind::Repeated | HarmKind::WrittenAgain | HarmKind::Duplicated => t.the_repeats,
            _ => t.the_records,
        }
    }

    /// The worst of what gets worse.
    fn loss(&self, before: &Figures, after: &Figures, kind: HarmKind) -> Option<String> {
        let t = remedy(self.lang);
        let (row, client, [old, new]) =
            before.tally.worst_change(&after.tally, Ordering::Greater)?;
        let is_new = old == rough_duration(Micros::ZERO);
        Some(match (row, client) {
            (Row::Harm(Kind::Writes), None) if is_new => t.writes_stop(&new),
            (Row::Harm(Kind::Writes), None) => t.writes_stop_longer(&new, &old),
            (Row::Harm(Kind::Writes), Some(name)) if is_new => t.writes_of_wait(&name, &new),
            (Row::Harm(Kind::Reads), _) if is_new => t.reads_wait(&new),
            (Row::Harm(Kind::Unfinished), _) => t.takes_longer.to_owned(),
            (Row::Harm(Kind::Writes), Some(name)) => t.writes_of_stop(&name, &new, &old),
            (Row::Harm(Kind::Reads), _) => t.reads_stop(&new, &old),
            (Row::Harm(Kind::Failed), _) if kind != HarmKind::Failed => t.writes_fail(&new, &old),
            (Row::Harm(Kind::Leaderless), _) => t.leaderless(&new, &old),
            (Row::Latency, _) => t.slower(&new, &old),
            // A group that never committed has no lag to compare with.
            (Row::Harm(Kind::Behind), _) if before.tally.amount(Row::Harm(Kind::Loop)) > 0 => {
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
