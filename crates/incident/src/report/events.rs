//! The lists of changes and events.

use super::writer::length;
use super::{EventReport, LoggedChangeReport, Writer};
use crate::fact::{Kind, Leader, Place};
use crate::history::events::{Event, What};
use crate::history::faults::{Cause, Fault};
use crate::history::partitions::Partition;
use crate::history::risks::Truncation;
use crate::history::states::{State, sorted};
use crate::time::{self, Millis};
use highwater_protocol::{ChangeCause, LeaderRecoveryState, NodeId};
use highwater_report::{ChangeReport, RegistrationReport};
use highwater_words::{IncidentTexts, count};
use std::collections::BTreeMap;

/// An event's kind in the JSON, and its text.
type Told = (&'static str, String);
type Sentence = fn(&IncidentTexts, &str) -> String;

impl Writer<'_> {
    pub(crate) fn changes(&self) -> Vec<LoggedChangeReport> {
        let (ids, mut all) = (self.incident.small_ids(), Vec::new());
        for partition in &self.incident.partitions {
            let mut before: Option<&State> = None;
            for state in &partition.states {
                if state.whole().is_some() {
                    all.push(LoggedChangeReport {
                        change: self.change(partition, before, state, &ids),
                        time: time::exact(state.time),
                        inferred: state.is_inferred,
                        follows_gap: state.follows_gap
                            || before.is_some_and(|before| before.whole().is_none()),
                        source: self.source(state.place),
                    });
                }
                before = state.ends.is_none().then_some(state);
            }
        }
        all.sort_by_key(|it| it.change.time_us);
        all
    }

    fn change(
        &self,
        partition: &Partition,
        before: Option<&State>,
        state: &State,
        ids: &BTreeMap<u32, NodeId>,
    ) -> ChangeReport {
        let small = |all: &[u32]| all.iter().filter_map(|id| Some(ids.get(id)?.0)).collect();
        let known = |all: &Option<Vec<u32>>| small(all.as_deref().unwrap_or_default());
        let sizes = before.and_then(|before| before.isr.as_ref()).zip(state.isr.as_ref());
        let cause = match sizes.filter(|_| state.is_by_leader && !state.follows_gap) {
            _ if state.version == Some(0) => Some(ChangeCause::TopicCreated),
            Some((old, new)) if new.len() < old.len() => Some(ChangeCause::IsrShrink),
            Some((old, new)) if new.len() > old.len() => Some(ChangeCause::IsrExpand),
            _ => None,
        };
        let leader = state.leader.node().and_then(|id| ids.get(&id));
        ChangeReport {
            time_us: self.since_start(state.time),
            registration: RegistrationReport {
                topic: partition.topic.clone(),
                partition: partition.index,
                leader: leader.map_or(-1, |id| id.0.into()),
                leader_epoch: state.leader_epoch.unwrap_or(-1),
                partition_epoch: state.version.unwrap_or(-1),
                isr: known(&state.isr),
                elr: known(&state.elr),
                last_known_elr: Vec::new(),
                leader_recovery_state: match state.is_recovering {
                    true => LeaderRecoveryState::Recovering,
                    false => LeaderRecoveryState::Recovered,
                },
            },
            replicas: known(&state.replicas),
            adding: small(&state.adding),
            removing: small(&state.removing),
            cause: cause.map_or("unknown".to_owned(), |cause| cause.to_string()),
        }
    }

    pub(crate) fn events(&self) -> Vec<EventReport> {
        let (incident, mut all) = (self.incident, Vec::new());
        // A node logs its own shutdown, which is among the events.
        for fault in
            incident.faults.iter().filter(|it| it.is_inferred() || it.cause == Cause::Stall)
        {
            let (kind, what) = self.fault(fault);
            let early = fault.earliest.map(|from| self.t.as_early_as(&what, &self.time(from)));
            let what = early.unwrap_or(what);
            let end = fault.over_by();
            let text = end.map(|end| self.t.over_by(&what, &self.time(end))).unwrap_or(what);
            let time = if fault.cause == Cause::Unknown { fault.noticed } else { fault.time };
            let event = self.event((kind, text), time, fault.place, Some(fault.node));
            all.push(EventReport { inferred: fault.is_inferred(), ..event });
        }
        all.extend(
            incident.events.iter().map(|it| self.event(self.own(it), it.time, it.place, it.node)),
        );
        let mut deleted: Vec<_> =
            incident.remarks.iter().filter(|it| it.kind == Kind::Deleted).collect();
        // Each controller replays the record.
        deleted.dedup_by(|next, kept| next.values.topic_id.is_some() && next.values == kept.values);
        for it in deleted {
            let text = self.t.topic_deleted(it.values.topic.as_deref().unwrap_or_default());
            all.push(self.event(("deleted", text), it.time, it.place, None));
        }
        for it in &incident.elections {
            let text = self.t.elected(&it.node.to_string(), &it.epoch.to_string());
            all.push(self.event(("elected", text), it.time, it.place, Some(it.node)));
        }
        for partition in &incident.partitions {
            let about = || Some(partition.name());
            let mut states: Vec<&State> =
                partition.states.iter().filter(|it| !it.is_doubtful).collect();
            // Epochs also change while leader and ISR stay the same.
            states.dedup_by(|next, kept| {
                kept.ends.is_none() && next.whole().is_some() && next.whole() == kept.whole()
            });
            for it in states {
                let told = ("state", self.state(partition, it));
                let event = self.event(told, it.time, it.place, it.leader.node());
                all.push(EventReport { about: about(), inferred: it.is_inferred, ..event });
            }
            for it in &partition.truncations {
                let told = ("truncated", self.truncation(partition, it));
                all.push(EventReport {
                    about: about(),
                    ..self.event(told, it.time, it.place, it.broker)
                });
            }
        }
        all.sort_by_key(|event| event.time_us);
        all
    }

    pub(crate) fn event(
        &self,
        (kind, text): Told,
        at: Millis,
        place: Place,
        node: Option<u32>,
    ) -> EventReport {
        EventReport {
            time_us: self.since_start(at),
            time: time::exact(at),
            kind: kind.to_owned(),
            node,
            about: None,
            text,
            inferred: false,
            source: self.source(place),
        }
    }

    pub(crate) fn fault(&self, fault: &Fault) -> Told {
        let (t, node) = (self.t, self.node(Some(fault.node)));
        let (kind, sentence): (_, Sentence) = match fault.cause {
            Cause::Drops(all) => return ("dropped_followers", t.drops(&node, &count(all))),
            Cause::NoAnswer(all) => return ("not_answering", t.no_answer(&node, &count(all))),
            Cause::Stall => {
                let time = length(fault.end.unwrap_or(fault.time) - fault.time);
                return ("stalled", t.stalled(&node, &time));
            }
            Cause::Disk => ("disk_failed", IncidentTexts::disk_fails),
            Cause::GivesUp => ("gave_up", IncidentTexts::gives_up),
            Cause::Stop => ("stopping", IncidentTexts::stops),
            Cause::Halt => ("halted", IncidentTexts::halts),
            Cause::Crash => ("crashed", IncidentTexts::crashed),
            Cause::Silent => ("silent", IncidentTexts::silent),
            Cause::CutOff => ("cut_off", IncidentTexts::cut_off),
            Cause::Lag(_) => ("lagging", IncidentTexts::lags),
            Cause::Unknown => ("failed", IncidentTexts::failed),
        };
        (kind, sentence(t, &node))
    }

    pub(crate) fn own(&self, event: &Event) -> Told {
        let (kind, sentence): (_, Sentence) = match event.what {
            What::Unanswered(other) => {
                let [node, other] = [event.node, Some(other)].map(|id| self.node(id));
                return ("unanswered", self.t.unanswered(&node, &other));
            }
            What::NoDisks => ("halted", IncidentTexts::no_disks),
            What::GivesUp => ("gave_up", IncidentTexts::gives_up),
            What::NoZooKeeper => ("no_zookeeper", IncidentTexts::no_zookeeper),
            What::HasZooKeeper => ("has_zookeeper", IncidentTexts::has_zookeeper),
            What::Resigns => ("resigned", IncidentTexts::resigns),
            What::StartFails => ("halted", IncidentTexts::start_fails),
            What::Empty => ("empty_directory", IncidentTexts::empty),
            What::Stopped => ("stopped", IncidentTexts::stopped),
            What::Starts => ("started", IncidentTexts::starts),
            What::Recovers => ("recovering", IncidentTexts::recovers),
            What::Ready => ("ready", IncidentTexts::ready),
            What::Stops => ("stopping", IncidentTexts::stops),
            What::Halts => ("halted", IncidentTexts::halts),
            What::DiskFails => ("disk_failed", IncidentTexts::disk_fails),
            What::Expired => ("session_expired", IncidentTexts::expired),
            What::Registered => ("registered", IncidentTexts::registered),
            What::Fenced => ("fenced", IncidentTexts::fenced),
            What::Unfenced => ("unfenced", IncidentTexts::unfenced),
            What::Left => ("left", IncidentTexts::left),
            What::Joined => ("joined", IncidentTexts::joined),
        };
        (kind, sentence(self.t, &self.node(event.node)))
    }

    pub(super) fn state(&self, partition: &Partition, state: &State) -> String {
        let leader = match state.leader {
            Leader::Node(id) => id.to_string(),
            Leader::None => self.t.none.to_owned(),
            Leader::Unknown => self.t.not_known.to_owned(),
        };
        let isr = sorted(&state.isr).map(|isr| format!("{isr:?}"));
        self.t.state(&partition.name(), &leader, isr.as_deref().unwrap_or(self.t.not_known))
    }

    fn truncation(&self, partition: &Partition, cut: &Truncation) -> String {
        let (node, name, to) = (self.node(cut.broker), partition.name(), count(cut.to));
        match cut.from {
            Some(from) => self.t.truncates_from(&node, &name, &count(from), &to),
            None => self.t.truncates(&node, &name, &to),
        }
    }
}
