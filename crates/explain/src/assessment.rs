//! The first half of a diagnosis: what happened to data, writes and reads, and how the run ends. It
//! needs no replay and no trial, so comparisons of runs stop here.

mod borrowed;
mod conclusion;
pub(crate) mod last_state;
pub(crate) mod scope;

use crate::faults::affects_cluster;
pub(crate) use borrowed::{borrowed, other_follower_reads};
pub(crate) use conclusion::{Conclusion, StatedHarm};
use highwater_sim::ledger::total;
use highwater_sim::pause::pause;
pub(crate) use last_state::LastState;

use crate::headline::Tone;
use crate::notice::{Notice, on_their_way};
use crate::unfinished::Unfinished;
use highwater_protocol::{Micros, Time};
use highwater_sim::ledger::Ledger;
use highwater_sim::ledger::harms::{Aspect, Harms, Kind, Scorecards, Severity};
use highwater_sim::{Action, Run};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    Data,
    Writes,
    Reads,
}

impl Part {
    pub const ALL: [Part; 3] = [Part::Data, Part::Writes, Part::Reads];

    pub(crate) fn of_conclusion(conclusion: &Conclusion) -> Part {
        match conclusion.kind().map(Kind::aspect) {
            None | Some(Aspect::Data) => Part::Data,
            Some(Aspect::Writes) => Part::Writes,
            Some(Aspect::Reads) => Part::Reads,
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Assessment {
    pub(crate) harms: Harms,
    /// The worst first, and never empty.
    pub(crate) conclusions: Vec<Conclusion>,
    pub(crate) last_state: LastState,
    pub unfinished: Option<Unfinished>,
    /// Where the run stopped before its end, and that end. Line one says so, and no tone is good.
    pub stopped: Option<(Time, Time)>,
    pub(crate) notices: Vec<Notice>,
    pub(crate) scope: scope::Scope,
    /// By partition id, for how long the partition itself held up writes with acks=all.
    pub(crate) stuck: Vec<Micros>,
    has_records: bool,
    has_consumers: bool,
    /// Whether a setting that isn't simulated, or another library, could have changed the result.
    is_doubtful: bool,
}

impl Assessment {
    pub(crate) async fn of(run: &Run, ledger: &Ledger) -> Assessment {
        let schedule = run.schedule();
        let harms = Harms::new(run, ledger);
        pause().await;
        let has_records = ledger.producers.iter().any(|producer| !producer.runs.is_empty());
        let mut conclusions = Conclusion::all(run, ledger, &harms);
        if conclusions.is_empty() {
            conclusions.push(if has_records { Conclusion::Good } else { Conclusion::Empty });
        }
        let first_kind = conclusions[0].kind();
        let mut notices = Notice::all(run, ledger, &harms.operations);
        if first_kind.is_none() {
            let after_harms = notices.iter().rposition(Notice::is_harm).map_or(0, |last| last + 1);
            notices.splice(after_harms..after_harms, on_their_way(run, ledger));
        }
        let is_borrowed =
            other_follower_reads(schedule).is_some() || !borrowed(schedule).is_empty();
        pause().await;
        let last_state = LastState::of(run, ledger);
        pause().await;
        Assessment {
            conclusions,
            last_state: if first_kind.is_some() {
                last_state.without_the_obvious(run)
            } else {
                last_state
            },
            unfinished: Unfinished::of(run, ledger, &harms),
            // A run with a real program has no planned end.
            stopped: (run.is_partial() && !schedule.is_live()).then(|| (run.now(), schedule.end)),
            notices,
            scope: scope::Scope::new(run, ledger, &harms, first_kind),
            stuck: stuck(run, ledger),
            has_records,
            has_consumers: !schedule.consumers.is_empty(),
            is_doubtful: !schedule.environment.omitted.not_simulated.is_empty()
                || is_borrowed && past_actions(run).any(affects_cluster),
            harms,
        }
    }

    pub fn harms(&self) -> &Harms {
        &self.harms
    }

    pub fn scorecards(&self) -> &Scorecards {
        &self.harms.scorecards
    }

    pub(crate) fn first(&self) -> &Conclusion {
        &self.conclusions[0]
    }

    pub(crate) fn stated(&self) -> impl Iterator<Item = &StatedHarm> {
        self.conclusions.iter().filter_map(|conclusion| match conclusion {
            Conclusion::Harm(harm) => Some(harm),
            _ => None,
        })
    }

    /// The first harm of line one. Line two and the first advice belong to it.
    pub fn first_kind(&self) -> Option<Kind> {
        match self.leading_notice() {
            Some(notice) if notice.is_harm() => Some(Kind::Unfinished),
            _ => self.first().kind(),
        }
    }

    /// The harm that line one names after the first.
    pub(crate) fn second_kind(&self) -> Option<Kind> {
        let has_diverged =
            self.first_kind() == Some(Kind::Lost) && self.harms.is_stated(Kind::Diverged);
        let repeats = self.repeats_in_line_one().map(|harm| harm.impact.kind);
        has_diverged.then_some(Kind::Diverged).or(repeats)
    }

    /// The duplicates that line one names after its first harm. Without them, "nothing was lost"
    /// would pass for all that there is to say about the data.
    pub(crate) fn repeats_in_line_one(&self) -> Option<&StatedHarm> {
        let mut later = self.stated().skip(1);
        let repeats = later.find(|harm| harm.impact.kind.severity() == Severity::Repeat);
        repeats.filter(|_| self.first().says_nothing_of_data())
    }

    /// Whether line one adds to a wait that every output was written exactly once.
    pub(crate) fn has_exactly_once_in_line_one(&self) -> bool {
        self.first_kind().is_some_and(Kind::is_wait)
            && self.conclusions.iter().any(|said| matches!(said, Conclusion::ExactlyOnce { .. }))
            && !self.harms.iter().any(|harm| harm.kind.is_of_output())
    }

    /// Whether nothing was lost, although such failures can lose records with these `acks`.
    pub fn was_lucky(&self) -> bool {
        self.conclusions.iter().any(|said| matches!(said, Conclusion::NotGuaranteed(_)))
    }

    /// Whether the data are safe, and no client had more than an outage of writes.
    pub fn is_at_most_an_outage(&self) -> bool {
        self.tone_of(Part::Data) == Tone::Good
            && self.unfinished.is_none()
            && self.notices.is_empty()
            && self.stated().all(|harm| harm.impact.kind == Kind::Writes)
    }

    /// Whether there is nothing to prevent, and nothing left to repair.
    pub fn is_all_well(&self) -> bool {
        let is_untested = matches!(self.first(), Conclusion::Empty | Conclusion::NotGuaranteed(_));
        self.last_state.is_well()
            && self.stopped.is_none()
            && !self.notices.iter().any(|notice| matches!(notice, Notice::Undecided(..)))
            && (self.tone() == Tone::Good || is_untested && !self.tone().is_harmful())
    }

    /// Whether a harm's last state only names faults, and so adds little to the two lines.
    pub fn ends_with_only_faults(&self) -> bool {
        let LastState { copies, unread, .. } = &self.last_state;
        !self.last_state.is_well()
            && copies.is_none()
            && unread.is_none()
            && self.unfinished.is_none()
            && self.first_kind().is_some()
    }

    /// The notice that is the worst news, if nothing else went wrong.
    pub(crate) fn leading_notice(&self) -> Option<&Notice> {
        self.notices.first().filter(|notice| !notice.is_limit() && self.first().kind().is_none())
    }

    /// Whether the last state is the worst news, and so opens line one.
    pub(crate) fn leads_with_last_state(&self) -> bool {
        !self.last_state.is_well()
            && self.has_records
            && self.first().kind().is_none()
            && self.leading_notice().is_none()
            && self.unfinished.is_none()
    }

    pub(crate) fn conclusions_on(&self, part: Part) -> impl Iterator<Item = &Conclusion> {
        self.conclusions.iter().filter(move |conclusion| Part::of_conclusion(conclusion) == part)
    }

    /// Good only if data, writes and reads were well, and nothing is left open.
    pub fn tone(&self) -> Tone {
        let is_at_fault = self.notices.iter().any(Notice::is_harm) || self.last_state.is_grave();
        let is_open = self.is_doubtful
            || self.stopped.is_some()
            || self.unfinished.is_some()
            || !self.notices.is_empty()
            || !self.last_state.is_well();
        match self.first().tone() {
            Tone::Good | Tone::Neutral if is_at_fault => Tone::Fair,
            Tone::Good if is_open => Tone::Neutral,
            tone => tone,
        }
    }

    pub(crate) fn is_used(&self, part: Part) -> bool {
        if part == Part::Reads { self.has_consumers } else { self.has_records }
    }

    /// Neutral for a part that the script doesn't exercise, or that was well until the run stopped.
    pub fn tone_of(&self, part: Part) -> Tone {
        let well = if self.is_used(part) { Tone::Good } else { Tone::Neutral };
        match self.conclusions_on(part).next().map_or(well, Conclusion::tone) {
            Tone::Good if self.stopped.is_some() => Tone::Neutral,
            tone => tone,
        }
    }
}

/// The actions that have happened.
pub(crate) fn past_actions(run: &Run) -> impl Iterator<Item = &Action> {
    let all = &run.schedule().actions;
    run.history().actions.iter().map(|(_, index, _)| &all[*index as usize].action)
}

fn stuck(run: &Run, ledger: &Ledger) -> Vec<Micros> {
    let mut all = vec![Micros::ZERO; run.history().partitions.len()];
    ledger
        .partitions
        .iter()
        .for_each(|known| all[usize::from(known.partition.0)] = total(&known.stuck));
    all
}
