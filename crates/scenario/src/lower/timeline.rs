//! When each action happens: at its time, undone after its length, and again in each round.

use super::actions::Doing;
use super::limits::{ACTIONS_MAX, LINKS_MAX, ROUNDS_MAX};
use super::program::LIVE_END;
use super::{Lowering, TAIL, aims, rolling};
use crate::ast::{Action as Written, NodeRef, ProcessVerb, Statement};
use crate::diagnostic::{Problem, Thing};
use crate::literal::Duration;
use crate::span::{Span, Spanned};
use highwater_protocol::{Micros, Time, order};
use highwater_sim::schedule::{Client, Repeat, TimedAction};

/// Without a `run` line, a repeated line has at least so many rounds.
const ROUNDS_LEAST: u64 = 3;

pub(super) struct Timeline {
    /// By time, and in the script's order among equals.
    pub actions: Vec<TimedAction>,
    pub action_lines: Vec<u32>,
    pub end: Time,
    pub renewal: Time,
}

/// An `at` line, lowered.
struct Round {
    line: u32,
    time: Spanned<Duration>,
    actions: Vec<TimedAction>,
    every: Option<Spanned<Duration>>,
    last: Option<Time>,
}

impl Round {
    /// How many rounds begin before `end`.
    fn count(&self, end: Time) -> u64 {
        let Some(every) = self.every else { return 1 };
        let span = self.last.map_or(end, |last| last.min(end)).since(Time(self.time.value.micros));
        span.0.div_ceil(every.value.micros).max(1)
    }

    /// How many rounds last until well after `now`. The reserve grows with the run, since each
    /// renewal lowers all earlier rounds again.
    fn count_beyond(&self, now: Time) -> u64 {
        let begun = self.count(now.max(Time(self.time.value.micros))) - 1;
        begun + ROUNDS_MAX.max(begun / 4)
    }

    /// About when it is over, or when enough of its rounds are.
    fn end(&self) -> Time {
        let first = self.actions.iter().map(|timed| timed.at).max().unwrap_or(Time::ZERO);
        let every = self.every.map_or(0, |every| every.value.micros);
        let rounds = self.last.map_or(ROUNDS_LEAST, |last| self.count(last));
        first.max(rolling::end(&self.actions)) + Micros(every * (rounds - 1))
    }
}

impl Lowering<'_> {
    /// `live_at` is the present of a run with a real program.
    pub(super) fn timeline(&mut self, live_at: Option<Time>) -> Timeline {
        self.note_crashed_clients();
        let rounds = self.first_rounds();
        let end = self.end(rounds.iter().map(Round::end).max().unwrap_or(Time::ZERO) + TAIL);
        let mut timed: Vec<(TimedAction, u32)> = Vec::new();
        let (mut size, mut renewal) = (0, Time::NEVER);
        for round in rounds.into_iter().filter(|round| !round.actions.is_empty()) {
            let all = round.count(if live_at.is_some() { LIVE_END } else { end });
            let count = match live_at.filter(|_| round.last.is_none()) {
                Some(now) => all.min(round.count_beyond(now)),
                None => self.check_rounds(&round, all),
            };
            size += round.actions.len() * count.min(ROUNDS_MAX) as usize;
            if size > ACTIONS_MAX {
                self.report_too_many(round.time.span);
                break;
            }
            let every = round.every.map_or(Micros::ZERO, |every| every.value.into());
            if count < all {
                renewal = renewal.min(Time(round.time.value.micros) + every * (count - 1));
            }
            for number in 0..count {
                let later = |own: &TimedAction| TimedAction {
                    at: (own.at + every * number).max(self.not_before(&own.action, &round.actions)),
                    action: own.action.clone(),
                };
                timed.extend(round.actions.iter().map(|own| (later(own), round.line)));
            }
            if count > 1 {
                self.environment.repeats.push(Repeat {
                    first: round.actions,
                    every,
                    rounds: count as u32,
                });
            }
        }
        order::sort_by_key(&mut timed, |(action, _)| action.at);
        let (mut actions, action_lines): (Vec<_>, Vec<_>) = timed.into_iter().unzip();
        aims::follow_faults(&mut actions);
        Timeline { actions, action_lines, end, renewal }
    }

    fn note_crashed_clients(&mut self) {
        for (_, statement) in &self.statements {
            if let Statement::At { action, .. } = statement
                && let Written::Process { verb, node } = action.bare()
                && matches!(verb, ProcessVerb::Crash | ProcessVerb::PowerLoss)
            {
                let named = match &node.value {
                    NodeRef::Producer(name) => {
                        let index = self.producers.iter().position(|it| it.name == *name);
                        index.map(|index| Client::Producer(index as u16))
                    }
                    NodeRef::Consumer(name) => {
                        let index = self.consumers.iter().position(|it| it.name == *name);
                        index.map(|index| Client::Consumer(index as u16))
                    }
                    _ => None,
                };
                for client in self.rack_clients(&node.value).into_iter().chain(named) {
                    if !self.crashed_clients.contains(&client) {
                        self.crashed_clients.push(client);
                    }
                }
            }
        }
    }

    /// Lowers the `link` lines too, so that the errors of both end at the same limit.
    fn first_rounds(&mut self) -> Vec<Round> {
        let (mut rounds, mut count) = (Vec::new(), 0);
        for (line, statement) in self.statements.clone() {
            match statement {
                Statement::Link { link, settings } => {
                    self.link(link, settings);
                    if self.environment.links.len() > LINKS_MAX {
                        self.report(link.from.span, Problem::TooManyLinks { limit: LINKS_MAX });
                        break;
                    }
                }
                Statement::At { time, action, length } => {
                    let actions = self.first_round(Time(time.value.micros), action, *length);
                    count += actions.len();
                    if count > ACTIONS_MAX {
                        self.report_too_many(time.span);
                        break;
                    }
                    let every = action.every().filter(|it| self.check_every(*it, action, *length));
                    let last = action.timed().and_then(|it| Some(Time(it.last?.value.micros)));
                    rounds.push(Round { line, time: *time, actions, every, last });
                }
                _ => {}
            }
        }
        rounds
    }

    fn first_round(
        &mut self,
        at: Time,
        written: &Written,
        length: Option<Spanned<Duration>>,
    ) -> Vec<TimedAction> {
        let written = written.bare();
        let length = length.filter(|_| !matches!(written, Written::Program { then: Some(_), .. }));
        let Some(roles) = self.roles_in(written) else { return Vec::new() };
        let doings: Vec<Doing> = match written {
            Written::Restart { node, .. } if length.is_some() => self.take_down(node),
            _ => self.action(written),
        };
        let mut all = Vec::new();
        for (action, undo) in doings {
            all.push(TimedAction { at, action: aims::aimed(action, &roles, Micros::ZERO) });
            let Some(Spanned { value: length, span }) = length else { continue };
            match undo {
                Some(undo) => {
                    let action = aims::aimed(undo, &roles, length.into());
                    all.push(TimedAction { at: at + length.into(), action });
                }
                None => self.report(span, Problem::ForDoesNotGo { word: "start".to_owned() }),
            }
        }
        all
    }

    /// A round must be over before the next begins, unless that can hit another broker.
    fn check_every(
        &mut self,
        every: Spanned<Duration>,
        action: &Written,
        length: Option<Spanned<Duration>>,
    ) -> bool {
        let has_role = action.nodes().iter().any(|node| node.value.is_role());
        let least = length.filter(|_| !has_role).map_or(0, |length| length.value.micros);
        if every.value.micros <= least {
            let length = Duration::from_micros(least).to_string();
            self.report(every.span, Problem::RoundsOverlap { length });
        }
        every.value.micros > least
    }

    fn check_rounds(&mut self, round: &Round, count: u64) -> u64 {
        match round.every {
            Some(every) if count > ROUNDS_MAX => {
                let span = count * every.value.micros;
                let enough = span.div_ceil(ROUNDS_MAX).next_multiple_of(1_000);
                let every_text = Duration::from_micros(enough).to_string();
                let problem =
                    Problem::TooManyRounds { count, limit: ROUNDS_MAX, every: every_text };
                self.report(every.span, problem);
                1
            }
            _ => count,
        }
    }

    fn report_too_many(&mut self, span: Span) {
        self.report(span, Problem::TooMany { thing: Thing::Action, limit: ACTIONS_MAX });
    }
}
