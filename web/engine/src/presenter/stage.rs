//! The view "Logs" at the instant shown.

use super::Snapshot;
use crate::msg::Msg;
use crate::stage::{Status, log_of, statuses};
use crate::text::{count, duration};
use crate::view::{Entry, Icon, Lane, Log, Stage, View, Zoom};
use highwater_chart::{Motion, readout};
use highwater_protocol::broker::{Pace, ReplicaView};
use highwater_protocol::{Micros, NodeId, order};
use highwater_sim::view::BrokerView;
use highwater_sim::{Process, Role};

/// Of a log's leader epochs, only so many of the latest are listed.
const EPOCHS_MAX: usize = 4;

impl Snapshot<'_> {
    /// `menu` is the broker whose menu is open.
    pub(crate) fn stage(
        &self,
        (width, motion): (u32, &Motion),
        zoom: Zoom,
        menu: Option<NodeId>,
    ) -> View {
        let (view, run, partition) = (self.view, &self.done.run, self.partition);
        let committed =
            readout(run.history(), partition, view.time).and_then(|it| it.high_watermark);
        let registration = view.metadata.partition(partition);
        let isr = registration.map_or(&[][..], |r| &r.isr).iter().map(NodeId::to_string);
        let brokers = view.brokers.iter().zip(statuses(view, run.history(), partition));
        let mut lanes = Vec::from_iter(
            brokers.map(|(own, status)| self.lane(own, status, menu == Some(own.broker))),
        );
        order::sort_by_key(&mut lanes, |lane| lane.log.is_none());
        let logs = self.done.logs(partition, self.lang).filter(|_| width > 0);
        let logs =
            logs.map(|it| it.flow.render_logs(run, (view.time, motion), width, zoom == Zoom::Tail));
        let logs = logs.unwrap_or_default();
        View::Stage(Stage {
            time: view.time,
            partition: self.done.roster.partition(partition).to_owned(),
            leader: registration.and_then(|r| r.leader).map_or(-1, |id| i32::from(id.0)),
            leader_epoch: registration.map_or(-1, |r| r.leader_epoch),
            isr: isr.collect::<Vec<_>>().join(","),
            high_watermark: committed.unwrap_or(0),
            terms: super::flow::terms(&logs),
            svg: logs.svg.into(),
            zoom,
            lanes,
        })
    }

    fn lane(&self, own: &BrokerView, status: Status, is_menu_open: bool) -> Lane {
        let (process, broker) = (own.process, own.broker);
        // Without a replica, the sign is that of the process.
        let sign = match (status, process) {
            (Status::NoReplica, Process::Down) => Status::Down(Role::OutOfSync).sign(),
            (Status::NoReplica, Process::Paused) => Status::Paused(Role::OutOfSync).sign(),
            _ => status.sign(),
        };
        let log = |log: &ReplicaView| Log {
            end: log.log_end_offset,
            high_watermark: log.high_watermark,
            epochs: epochs(log),
        };
        Lane {
            broker,
            status: status.name().to_owned(),
            words: status.words(self.lang),
            sign: sign.to_owned(),
            process: format!("{process:?}"),
            quick: self.quick(process, broker),
            is_menu_open,
            slow: self.slowness(own.pace),
            log: log_of(own, self.partition).map(log),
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
}

/// Empty before Kafka 0.11, which doesn't know the epochs of its records.
fn epochs(log: &ReplicaView) -> String {
    let ends = log.epochs.iter().skip(1).map(|(_, start)| *start).chain([log.log_end_offset]);
    let filled = log.epochs.iter().zip(ends).filter(|((_, start), end)| start < end);
    let mut all = Vec::from_iter(filled.map(|((epoch, start), end)| match end - start {
        1 => format!("{epoch}: {}", count(*start)),
        _ => format!("{epoch}: {}–{}", count(*start), count(end - 1)),
    }));
    if all.len() > EPOCHS_MAX {
        all.splice(..all.len() - EPOCHS_MAX, ["…".to_owned()]);
    }
    all.join("; ")
}
