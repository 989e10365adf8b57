//! The cluster at the instant shown.

use super::Snapshot;
use crate::msg::Msg;
use crate::stage::{self, Part, Scale, Status, lanes, leaders_log};
use crate::text::{count, duration, instant};
use crate::view::{Entry, Icon, Label, Lane, Log, Segment, Stage, View, Zoom};
use highwater_protocol::broker::{Pace, ReplicaView};
use highwater_protocol::{Micros, NodeId, Offset, PartitionId, Time};
use highwater_sim::{Process, Role};

impl Snapshot<'_> {
    /// The role of each broker for the partition; `menu` is the broker whose menu is open.
    pub fn stage(&self, zoom: Zoom, menu: Option<NodeId>) -> View {
        let (x, view, partition) = (self.x, self.view, self.partition);
        let recorded = self.done.run.history().partition(partition);
        let committed = recorded.and_then(|p| p.high_watermark.at(view.time)).unwrap_or(0);
        // After an unclean election, the leader takes a moment to lower the high watermark.
        let end = leaders_log(view, partition).map_or(committed, |log| log.log_end_offset);
        let committed = committed.min(end);
        let registration = view.metadata.partition(partition);
        let isr = registration.map_or(&[][..], |r| &r.isr).iter().map(NodeId::to_string);
        let lanes = lanes(view, self.done, partition, committed);
        let scale = match zoom {
            // From the start to the end of the longest log in the whole run.
            Zoom::Whole => {
                let replicas = recorded.into_iter().flat_map(|recorded| &recorded.replicas);
                Scale::whole(replicas.map(|r| r.log_end_offset.highest()).max().unwrap_or(0))
            }
            Zoom::Tail => {
                let replicas = lanes.iter().filter(|lane| lane.status != Status::NoReplica);
                let ends = replicas.clone().filter_map(|lane| Some(lane.log?.log_end_offset));
                let departures = replicas.flat_map(|lane| lane.differing().map(|s| s.from));
                Scale::tail(&ends.chain(departures).chain([committed]).collect::<Vec<_>>())
            }
        };
        let label = |offset: Offset, words: String| Label {
            at: scale.percent(offset),
            early: scale.per_mille(offset) < 450,
            words,
        };
        let reader = |(index, positions): (usize, &Vec<(PartitionId, Offset)>)| {
            let (_, offset) = *positions.iter().find(|(id, _)| *id == partition)?;
            let name = self.done.names(self.lang).consumer(index as u16);
            Some((index, offset, label(offset, format!("{name} {}", count(offset)))))
        };
        let lane = |lane: &stage::Lane<'_>| {
            self.lane(lane, scale, committed, menu == Some(lane.broker.broker))
        };
        // Brokers without a replica are listed together below.
        let (others, lanes): (Vec<_>, Vec<_>) = lanes.iter().partition(|lane| lane.is_bare());
        View::Stage(Stage {
            time: view.time,
            partition: self.done.roster.partition(partition).to_owned(),
            leader: registration.and_then(|r| r.leader).map_or(-1, |id| i32::from(id.0)),
            leader_epoch: registration.map_or(-1, |r| r.leader_epoch),
            isr: isr.collect::<Vec<_>>().join(","),
            high_watermark: committed,
            committed: label(committed, format!("{} {}", x.high_watermark, count(committed))),
            zoom,
            lanes: lanes.into_iter().map(lane).collect(),
            others: others.into_iter().map(lane).collect(),
            readers: view.consumers.iter().enumerate().filter_map(reader).collect(),
            ticks: scale.ticks(7).into_iter().map(|at| label(at, count(at))).collect(),
        })
    }

    fn lane(&self, lane: &stage::Lane<'_>, scale: Scale, committed: Offset, open: bool) -> Lane {
        let (process, broker) = (lane.broker.process, lane.broker.broker);
        // Without a replica, only the process is described.
        let sign = match (lane.is_bare(), process) {
            (true, Process::Down) => Status::Down(Role::OutOfSync).sign(),
            (true, Process::Paused) => Status::Paused(Role::OutOfSync).sign(),
            _ => lane.status.sign(),
        };
        Lane {
            broker,
            status: lane.status.name().to_owned(),
            words: lane.status.words(self.lang),
            sign: sign.to_owned(),
            process: format!("{process:?}"),
            remark: lane.log.map_or_else(String::new, |log| self.remark(lane, log, committed)),
            quick: self.quick(process, broker),
            is_menu_open: open,
            slow: self.slowness(lane.broker.pace),
            high_watermark: lane.log.map_or(0, |log| log.high_watermark),
            log: lane.log.map(|log| self.log(lane, log, scale, committed)),
        }
    }

    /// The button beside a broker's name.
    fn quick(&self, process: Process, broker: NodeId) -> Entry {
        let (x, name) = (self.x, self.x.broker(&broker.to_string()));
        let (verb, icon, words) = match process {
            Process::Down => ("start", Icon::Play, x.do_start(&name)),
            Process::Paused => ("resume", Icon::Play, x.do_resume(&name)),
            _ => ("crash", Icon::Crash, x.do_crash(&name)),
        };
        let msg = Msg::Act(format!("{verb} broker {broker}"));
        Entry { id: verb.to_owned(), icon, words, help: String::new(), msg }
    }

    /// What takes long at a broker; can be empty.
    fn slowness(&self, pace: Pace) -> String {
        match pace {
            Pace { write: Micros::ZERO, handling: Micros::ZERO } => String::new(),
            Pace { write: Micros::ZERO, handling } => self.x.slow_requests(&duration(handling)),
            Pace { write, .. } => self.x.slow_writes(&duration(write)),
        }
    }

    /// The most important remark on a replica; can be empty.
    fn remark(&self, lane: &stage::Lane<'_>, log: &ReplicaView, committed: Offset) -> String {
        let (x, end) = (self.x, log.log_end_offset);
        let differs: Offset = lane.differing().map(|segment| segment.to - segment.from).sum();
        if differs > 0 {
            return x.will_be_cut(&count(differs));
        }
        if lane.broker.pace != Pace::default() {
            return self.slowness(lane.broker.pace);
        }
        let leader = leaders_log(self.view, self.partition).map(|leader| leader.log_end_offset);
        match (lane.status, leader) {
            (Status::NoReplica, _) => String::new(),
            (Status::Leader, _) if end > committed => x.not_replicated(&count(end - committed)),
            (_, Some(leader)) if leader > end => {
                let behind = count(leader - end);
                match self.coming_to(lane.broker.broker).unwrap_or(end) - end {
                    ..=0 => x.behind(&behind),
                    coming => x.behind_and_coming(&behind, &count(coming)),
                }
            }
            _ if lane.since.0 > 0 => x.since(&instant(lane.since)),
            _ => String::new(),
        }
    }

    /// Where the records end that are on their way to a broker.
    fn coming_to(&self, broker: NodeId) -> Option<Offset> {
        let messages = self.view.messages.iter();
        let arriving = messages.filter(|it| it.to == broker && it.arrives != Time::NEVER);
        let records = arriving.flat_map(|message| &message.records);
        records.filter(|(partition, _)| *partition == self.partition).map(|(_, end)| *end).max()
    }

    fn log(
        &self,
        lane: &stage::Lane<'_>,
        log: &ReplicaView,
        scale: Scale,
        committed: Offset,
    ) -> Log {
        let (x, end, own) = (self.x, log.log_end_offset, log.high_watermark);
        let broker = x.broker(&lane.broker.broker.to_string());
        let is_own = lane.status != Status::Leader && own >= scale.from;
        // Before the first election, "e0" tells nothing apart and puzzles newcomers.
        let registration = self.view.metadata.partition(self.partition);
        let has_epochs = registration.is_some_and(|partition| partition.leader_epoch > 0);
        let mut before = None;
        let shown = lane.segments.iter().filter(|segment| segment.to > scale.from);
        let segment = |segment: &stage::Segment| {
            let epoch = x.epoch(&segment.epoch.to_string());
            let (part, words) = match segment.part {
                Part::Committed => ("committed", x.legend_committed),
                Part::Above => ("above", x.legend_uncommitted),
                Part::Lost => ("lost", x.legend_lost),
                Part::Differs => ("differs", x.legend_cut),
            };
            let (first, last) = (count(segment.from), count(segment.to - 1));
            let short = has_epochs.then(|| format!("e{}", segment.epoch));
            Segment {
                part: part.to_owned(),
                next: before.replace(segment.epoch).is_some_and(|epoch| epoch != segment.epoch),
                at: (scale.percent(segment.from), scale.width(segment.from, segment.to)),
                title: x.segment(&first, &last, &epoch, words),
                epoch: [epoch, short.unwrap_or_default()],
            }
        };
        Log {
            label: x.log_of(&broker, &count(end), &count(own)),
            end,
            end_at: scale.percent(end),
            committed_at: scale.percent(committed),
            own_committed_at: is_own.then(|| scale.percent(own)),
            segments: shown.map(segment).collect(),
        }
    }
}
