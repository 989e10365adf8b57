//! Where playing rests after a reader's action, and how it hurries there.

use super::ClusterPicture;
use super::moments::{Gravity, Moment};
use super::parts::Part;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_sim::Run;

/// By then the brokers have heard of a decision.
const HEARD: Micros = Micros::from_millis(100);
/// The time before and after a turning point that plays at the usual speed.
const LEAD: Micros = Micros::from_millis(500);
const TRAIL: Micros = Micros::from_millis(1_500);
/// How many seconds a reader waits for the next turning point, beyond those.
const WAIT_SECONDS: u64 = 2;

/// What an action was meant to show.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Promise {
    /// The harm to records, or else a refusal, or else the last change that follows.
    Consequence,
    Refusal,
    LeavesIsr(NodeId),
}

impl ClusterPicture {
    /// The instant that keeps a promise made at `from`; `None` if nothing comes of it.
    pub fn kept_at(&self, run: &Run, promise: Promise, from: Time) -> Option<Time> {
        let later = || self.moments.iter().filter(|moment| moment.time >= from);
        let first =
            |wanted: &dyn Fn(&Moment) -> bool| later().find(|it| wanted(it)).map(|it| it.time);
        let refusal = || first(&|it| it.part == Part::Acks && it.gravity > Gravity::Note);
        let time = match promise {
            Promise::Refusal => {
                let all = self.cast.writers.iter().flat_map(|writer| &writer.refusals);
                let all = all.filter(|own| own.during.0 >= from && own.is_of_minimum());
                all.map(|own| own.during.0).min()
            }
            Promise::LeavesIsr(id) => {
                let mut changes = self.history(run).changes.iter();
                Some(changes.find(|it| it.0 >= from && !it.2.registration.isr.contains(&id))?.0)
            }
            Promise::Consequence => {
                let point = self.point.as_ref().filter(|point| !point.harm.kind.is_wait());
                let onsets = point.into_iter().flat_map(|point| &point.onsets).copied();
                let harm = || onsets.filter(|time| (from..run.now()).contains(time)).min();
                let changes =
                    later().filter(|it| it.gravity == Gravity::Change && it.part != Part::Acks);
                let last = changes.map(|it| it.time).next_back();
                first(&|it| it.gravity == Gravity::Loss).or_else(harm).or(refusal().max(last))
            }
        };
        time.map(|time| (time + HEARD).min(run.now()))
    }

    /// While nothing happens on the way to `end`: the rate at which to play, and until when.
    pub fn hurry(&self, time: Time, (start, end): (Time, Time)) -> Option<(u64, Time)> {
        let turns = self.moments.iter().filter(|it| it.gravity > Gravity::Note).map(|it| it.time);
        let from = turns.clone().filter(|it| *it <= time).fold(start, Time::max) + TRAIL;
        let next = turns.filter(|it| *it > time).fold(end, Time::min);
        let to = Time(next.0.saturating_sub(LEAD.0));
        (from..to).contains(&time).then(|| (to.since(from).0 / WAIT_SECONDS, to))
    }
}
