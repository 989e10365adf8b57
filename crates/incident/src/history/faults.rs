//! What must have happened to each node. No process logs its own crash or pause, so these are
//! inferred: from a start without a shutdown, and from silence while the cluster gave up on it.

use super::common;
use super::events::{Event, STOPPING, What};
use super::signs::{self, Reaction, Sign, Signs};
use super::{Incident, Span};
use crate::fact::{Fact, Kind, Place};
use crate::time::{Millis, SECOND};

/// A process can log for this long before it says that it starts.
pub(crate) const PREAMBLE: Millis = 3 * SECOND / 2;
/// Lines of different nodes about one thing are this close.
const SLACK: Millis = 2 * SECOND;
/// A node that logs for longer than this before it is back wasn't just paused.
const RETURN_MAX: Millis = 15 * SECOND;

/// A controller that catches up replays a fencing and its end within this time.
const AT_ONCE: Millis = 50;
const OF_A_START: [What; 4] = [What::Starts, What::StartFails, What::Ready, What::Registered];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Cause {
    /// It logged these itself.
    Stop,
    Halt,
    Disk,
    GivesUp,
    Stall,
    Crash,
    /// It logged nothing, and went on without a start.
    Silent,
    /// It went on logging, but its session ended.
    CutOff,
    /// It kept its session, but was dropped: by this leader, or by several.
    Lag(Option<u32>),
    /// It led, and dropped so many followers at once.
    Drops(usize),
    /// So many nodes got no answer from it.
    NoAnswer(usize),
    /// Its logs are missing there.
    Unknown,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Fault {
    pub node: u32,
    pub cause: Cause,
    /// The likeliest start.
    pub time: Millis,
    /// Its last line, if nothing says when after that it failed. `time` is then the latest start.
    pub earliest: Option<Millis>,
    /// When it had begun at the latest.
    pub noticed: Millis,
    /// When its process ran again; `None` if the logs end first.
    pub end: Option<Millis>,
    /// When it served again.
    pub ready: Option<Millis>,
    /// For a shutdown, when it stopped serving and the line that shows it, if there is one.
    pub closed: Option<(Millis, Place)>,
    /// The line that shows it best.
    pub place: Place,
}

impl Fault {
    pub(crate) fn new(node: u32, cause: Cause, time: Millis, place: Place) -> Fault {
        let (earliest, end, ready, closed) = Default::default();
        Fault { node, cause, time, earliest, noticed: time, end, ready, closed, place }
    }

    pub(crate) fn until(self, end: Option<Millis>) -> Fault {
        Fault { end, ready: end, ..self }
    }

    /// A broker serves while it shuts down, which can take minutes. So that counts only from the
    /// line that shows its end.
    pub(crate) fn down_since(&self) -> Option<(Millis, Place)> {
        if self.cause == Cause::Stop { self.closed } else { Some((self.time, self.place)) }
    }

    /// When a line shows that it had ended. The last complaint about a node shows no such thing.
    pub(crate) fn over_by(&self) -> Option<Millis> {
        self.end.filter(|_| !matches!(self.cause, Cause::Unknown | Cause::NoAnswer(_)))
    }

    /// Otherwise the node has logged it itself.
    pub(crate) fn is_inferred(&self) -> bool {
        !matches!(
            self.cause,
            Cause::Stop | Cause::Halt | Cause::Disk | Cause::GivesUp | Cause::Stall
        )
    }

    pub(crate) fn is_pause(&self) -> bool {
        matches!(self.cause, Cause::Silent | Cause::Stall)
    }

    /// Whether its process is known not to have run.
    pub(crate) fn stops_it(&self) -> bool {
        self.is_pause() || matches!(self.cause, Cause::Stop | Cause::Halt | Cause::Crash)
    }
}

struct Node<'a> {
    id: u32,
    events: Vec<&'a Event>,
    signs: &'a Signs,
    /// Empty without its `server.log`: its other logs are quiet most of the time.
    activity: &'a [Span],
    session_timeout: Millis,
    /// The times of the starts that failed.
    failed: &'a [Span],
}

pub(crate) fn of(incident: &Incident, facts: &[Fact]) -> Vec<Fault> {
    let (mut faults, failed) = (Vec::new(), &incident.failed);
    for (id, signs) in &signs::by_node(incident, facts) {
        let events = incident.events.iter().filter(|event| event.node == Some(*id)).collect();
        let activity = incident.activity.get(id).filter(|_| incident.coverage.servers.contains(id));
        let activity = activity.map_or(&[][..], Vec::as_slice);
        let session_timeout = incident.cluster.session_timeout();
        let node = Node { id: *id, events, signs, activity, session_timeout, failed };
        let restarts = node.restarts();
        faults
            .extend(node.others(&restarts).into_iter().map(|fault| incident.without_guess(fault)));
        faults.extend(restarts.into_iter().map(|(fault, _)| fault));
    }
    common::find(incident, facts, &mut faults);
    for fault in &mut faults {
        fault.time = fault.time.max(incident.span.0);
        if fault.cause == Cause::Stop {
            let span = (fault.time, fault.end.unwrap_or(Millis::MAX));
            fault.closed = incident.stopped_serving(fault.node, span);
        }
    }
    faults.sort_by_key(|fault| (fault.time, fault.node));
    faults
}

/// A node's last line up to a time, and its first after that.
fn lines_around(activity: &[Span], time: Millis) -> (Option<Millis>, Option<Millis>) {
    let after = activity.partition_point(|(from, _)| *from <= time);
    match after.checked_sub(1).map(|index| activity[index].1) {
        Some(last) if last > time => (Some(time), Some(time)),
        last => (last, activity.get(after).map(|(from, _)| *from)),
    }
}

/// The last line of the process before a start. The starts that `failed` are other processes.
pub(crate) fn last_line(activity: &[Span], failed: &[Span], start: Millis) -> Option<Millis> {
    let mut last = lines_around(activity, start - PREAMBLE).0?;
    for (from, to) in failed.iter().rev() {
        if (*from..=to + RETURN_MAX).contains(&last) {
            last = lines_around(activity, from - PREAMBLE).0?;
        }
    }
    Some(last)
}

impl Node<'_> {
    fn signs_within(&self, (from, to): Span) -> &[Sign] {
        let all = &self.signs.failures;
        let [start, end] = [from, to].map(|time| all.partition_point(|sign| sign.time < time));
        &all[start..end.max(start)]
    }

    fn first_refusal(&self, (from, to): Span) -> Option<Millis> {
        self.signs.refusals.iter().copied().find(|time| (from..to).contains(time))
    }

    /// The likeliest start of a failure that lies within `span`.
    fn onset(&self, span: Span, signs: &[Sign]) -> Millis {
        // A session's timeout says more than a leader's, which is checked seldom.
        let best = signs.iter().min_by_key(|sign| (sign.of != Reaction::Session, sign.time));
        let first = signs.iter().map(Sign::latest_onset).min().unwrap_or(span.1);
        let by_signs = best.map(|best| match best.onset() <= first {
            true => best.onset(),
            false => signs.iter().map(Sign::onset).min().unwrap_or(first),
        });
        let refused = self.first_refusal((span.0, first + SLACK)).map(|time| time - SECOND / 4);
        refused.or(by_signs).unwrap_or(span.1 - SECOND).min(span.1).max(span.0)
    }

    /// The ends of its processes, each with the time from which signs are about it.
    fn restarts(&self) -> Vec<(Fault, Millis)> {
        let (mut faults, mut is_down) = (Vec::<(Fault, Millis)>::new(), false);
        for (index, event) in self.events.iter().enumerate() {
            let later = &self.events[index + 1..];
            let life = || later.iter().take_while(|it| it.what != What::Starts);
            let is_back = matches!(event.what, What::Registered | What::Unfenced | What::Joined);
            match event.what {
                What::Stops | What::Halts | What::NoDisks if !is_down => {
                    let cause = if event.what == What::Stops { Cause::Stop } else { Cause::Halt };
                    faults.push((Fault::new(self.id, cause, event.time, event.place), event.time));
                    is_down = true;
                    continue;
                }
                What::Starts if !is_down => {
                    // Without a recovery, its shutdown can be in lines that weren't given.
                    let mut starting = life().take_while(|it| it.what != What::Ready);
                    let recovery = starting.find(|it| it.what == What::Recovers);
                    let Some(crash) = recovery.and_then(|it| self.crash(event.time, it)) else {
                        continue;
                    };
                    faults.push(crash);
                }
                What::Recovers if !is_down => {
                    let failed =
                        self.failed.iter().find(|(from, to)| (*from..=*to).contains(&event.time));
                    let crash = failed.and_then(|(start, _)| self.crash(*start, event));
                    is_down = crash.is_some();
                    faults.extend(crash);
                    continue;
                }
                What::Starts | What::Ready if is_down => {}
                // Its own logs don't have the start.
                _ if is_down && is_back && life().count() == later.len() => {}
                _ => continue,
            }
            let serves = |it: &&&Event| it.what.is_return();
            let ready = [event].into_iter().chain(life()).find(serves);
            // It was stopped while it started.
            is_down = ready.is_none()
                && life().any(|it| it.what.ends_a_process() && it.time - event.time < STOPPING);
            let ready = ready.unwrap_or(event);
            if let Some((fault, _)) = faults.last_mut().filter(|_| !is_down) {
                (fault.end, fault.ready) = (Some(event.time), Some(ready.time));
            }
        }
        faults
    }

    /// The crash before a start, if the node is known to have run.
    fn crash(&self, start: Millis, recovery: &Event) -> Option<(Fault, Millis)> {
        let last = last_line(self.activity, self.failed, start)?;
        let span = (last, start);
        let signs = self.signs_within(span);
        let time = self.onset(span, signs);
        let is_vague = signs.is_empty() && self.first_refusal(span).is_none();
        let earliest = (is_vague && time - last > SLACK).then_some(last);
        Some((Fault { earliest, ..Fault::new(self.id, Cause::Crash, time, recovery.place) }, last))
    }

    /// The failures that the signs show besides the restarts.
    fn others(&self, restarts: &[(Fault, Millis)]) -> Vec<Fault> {
        let (mut faults, mut covered) = (Vec::new(), Millis::MIN);
        for sign in &self.signs.failures {
            let next = restarts.partition_point(|(_, from)| from - SLACK <= sign.time);
            let restart = next.checked_sub(1).map(|index| restarts[index].0);
            let is_restart = |it: Fault| it.ready.is_none_or(|ready| sign.time <= ready + SLACK);
            if sign.time <= covered || restart.is_some_and(is_restart) {
                continue;
            }
            let limit = restarts.get(next).map(|(fault, _)| fault.time);
            if let Some((fault, back)) = self.explain(sign, limit) {
                covered = back.map_or(Millis::MAX, |back| back + SLACK / 2);
                faults.push(fault);
            }
        }
        faults
    }

    /// Whether it logged nothing while the cluster waited for it.
    fn is_silent_before(&self, sign: &Sign) -> bool {
        let (last, next) = lines_around(self.activity, sign.time - sign.timeout / 2);
        last.is_some_and(|last| last <= sign.latest_onset())
            && next.is_none_or(|next| next >= sign.time - sign.timeout / 4)
    }

    /// Whether it logs anything that only a new process does.
    fn starts_within(&self, span: std::ops::Range<Millis>) -> bool {
        let starts =
            self.events.iter().filter(|it| OF_A_START.contains(&it.what)).map(|it| &it.time);
        starts.chain(&self.signs.loads).any(|time| span.contains(time))
    }

    /// The failure that begins with a sign, and when it is over. It ends by `limit`.
    fn explain(&self, first: &Sign, limit: Option<Millis>) -> Option<(Fault, Option<Millis>)> {
        let (last, next) = lines_around(self.activity, first.time - first.timeout / 2);
        let is_silent = self.is_silent_before(first);
        let returns = &self.signs.returns;
        let mut back = returns.get(returns.partition_point(|time| *time <= first.time)).copied();
        if first.of == Reaction::Deposed {
            // Controllers also change without a failure, and the old one then logs that at once.
            if !is_silent || next.is_some_and(|next| next < first.time + SECOND) {
                return None;
            }
            back = next.map(|next| back.filter(|it| *it < next + RETURN_MAX).unwrap_or(next));
        }
        let back = back.into_iter().chain(limit).min();
        let until = back.unwrap_or(Millis::MAX);
        let signs = self.signs_within((first.time, until.max(first.time + 1)));
        let earliest = last.filter(|_| is_silent).unwrap_or(first.time - 2 * first.timeout);
        let has_logs = last.is_some() && (next.is_some() || back.is_none());
        let registers =
            |it: &&Event| it.what == What::Registered && (first.time..=until).contains(&it.time);
        let was_down =
            self.first_refusal((earliest, until)).is_some() || self.events.iter().any(registers);
        let woke = next.filter(|next| until.saturating_sub(*next) < RETURN_MAX);
        let is_own = |what| {
            self.events.iter().any(|it| it.what == what && (earliest..=until).contains(&it.time))
        };
        let ran_without_session = match signs.iter().find(|it| it.is_read) {
            Some(end) => !self.is_silent_before(end),
            None => is_own(What::Expired) && !is_silent,
        };
        let only_lags = signs.iter().all(|it| matches!(it.of, Reaction::Lag(_)));
        // A longer pause would have ended its session.
        let can_pause = !only_lags || until.saturating_sub(first.onset()) < self.session_timeout;
        let soon = first.time..limit.unwrap_or(Millis::MAX).min(until.saturating_add(RETURN_MAX));
        let logs = |what| self.events.iter().any(|it| it.what == what && soon.contains(&it.time));
        let is_new = self.starts_within(first.time..until.saturating_add(RETURN_MAX));
        // A deposed controller fences brokers that are only idle. Nobody has to unfence those.
        let is_confirmed = !first.is_read
            || (logs(What::Unfenced) || logs(What::Joined)) && until - first.time > AT_ONCE;
        let timed_out = self.signs.timeouts.iter().any(|it| (earliest..until).contains(it));
        let cause = match first.of {
            // Without its own log, only a timeout shows that it didn't shut down.
            _ if was_down && !has_logs && !timed_out => Cause::Unknown,
            _ if was_down && (!has_logs || next.is_none()) => Cause::Crash,
            _ if is_silent && logs(What::Recovers) => Cause::Crash,
            _ if is_silent && (was_down || is_new) => Cause::Unknown,
            _ if has_logs && is_silent && can_pause && woke.is_some() && is_confirmed => {
                Cause::Silent
            }
            Reaction::Lag(leader) if only_lags => {
                Cause::Lag(leader.filter(|_| signs.iter().all(|it| it.of == first.of)))
            }
            _ if has_logs && ran_without_session => Cause::CutOff,
            _ => Cause::Unknown,
        };
        let end = if cause == Cause::Silent { woke.map(|woke| woke.min(until)) } else { back };
        let time = self.onset((earliest, first.time), signs);
        let (noticed, place) = (first.time, first.place);
        let guess = Fault { noticed, ..Fault::new(self.id, cause, time, place).until(end) };
        Some((self.logged(first).map_or(guess, |fault| fault.until(end)), back))
    }

    /// What it has logged of itself shortly before a sign, which outranks any guess.
    fn logged(&self, sign: &Sign) -> Option<Fault> {
        let span = sign.time - 2 * sign.timeout..=sign.time + SLACK;
        let cause = |what, cause| {
            let event = self.events.iter().find(|it| it.what == what && span.contains(&it.time))?;
            Some(Fault::new(self.id, cause, event.time, event.place))
        };
        // A fetcher that gives up ends no session: it gives up when its broker has lost one.
        let lags = matches!(sign.of, Reaction::Lag(_));
        let gives_up = || cause(What::GivesUp, Cause::GivesUp).filter(|_| lags);
        cause(What::DiskFails, Cause::Disk).or_else(gives_up)
    }
}

impl Incident {
    /// The first line within a shutdown which shows that the node no longer serves.
    pub(crate) fn stopped_serving(&self, node: u32, (from, to): Span) -> Option<(Millis, Place)> {
        let remarks = &self.remarks[self.remarks.partition_point(|it| it.time < from)..];
        let mut remarks = remarks.iter().take_while(|it| it.time < to);
        let closes = remarks.find(|it| it.kind == Kind::Closes && it.writer.node() == Some(node));
        let ends = [What::Stopped, What::Halts, What::NoDisks, What::Fenced, What::Left];
        let events = &self.events[self.events.partition_point(|it| it.time < from)..];
        let mut events = events.iter().take_while(|it| it.time < to);
        let end = events.find(|it| it.node == Some(node) && ends.contains(&it.what));
        let closes = closes.map(|it| (it.time, it.place));
        closes.into_iter().chain(end.map(|it| (it.time, it.place))).min()
    }

    /// Where lines are missing, the lack of a line shows neither a crash nor a pause.
    fn without_guess(&self, fault: Fault) -> Fault {
        let is_guess = matches!(fault.cause, Cause::Crash | Cause::Silent | Cause::CutOff);
        let span = (fault.time, fault.ready.unwrap_or(Millis::MAX));
        let is_unsafe = is_guess && (self.sharing.contains(&fault.node) || self.has_hole_in(span));
        Fault { cause: if is_unsafe { Cause::Unknown } else { fault.cause }, ..fault }
    }
}
