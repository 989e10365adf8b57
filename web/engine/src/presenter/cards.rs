//! The cards beside the stage.

use super::Snapshot;
use crate::stage::Status;
use crate::text::figures::{list, rough_duration};
use crate::text::{count, instant, state_name};
use crate::view::{
    Clients, Controller, Message, Network, Overview, OverviewBroker, OverviewRow, Partitions,
    Producer, Row, Session, View, ZooKeeper,
};
use highwater_chart::Class;
use highwater_protocol::raft::RaftRole;
use highwater_protocol::{LeaderRecoveryState, NodeId, PartitionId, Time};
use highwater_sim::view::{BrokerView, ControllerView, MessageView, SessionView};
use highwater_sim::{Process, Series};

/// Most messages listed as text.
const TOLD_MAX: usize = 3;
/// Most partitions shown at once.
const ROWS: usize = 40;
/// Most brokers with a column each. If there are more, each row names its replicas.
const COLUMNS_MAX: usize = 12;

/// Most partitions in a list. If there are more, readers type a name.
const LISTED_MAX: usize = 100;
/// Most names offered while one is typed.
const OFFERED_MAX: usize = 20;

impl Snapshot<'_> {
    /// All partitions, or some with these words in their names.
    pub(crate) fn partitions(&self, words: &str) -> View {
        let roster = &self.done.roster;
        let all = self.done.run.history().partitions.len();
        let few = all <= LISTED_MAX;
        let (words, most) = if few { ("", all) } else { (words, OFFERED_MAX) };
        let offered = roster.partitions_with(words).take(most);
        View::Partitions(Partitions {
            shown: roster.partition(self.partition).to_owned(),
            several: all > 1,
            few,
            offered: offered.map(|id| roster.partition(id).to_owned()).collect(),
        })
    }

    /// The text while the controllers, or ZooKeeper in older versions, are down.
    fn controller_down(&self) -> Option<String> {
        let down = self.view.controller != Process::Running;
        down.then(|| state_name(Class::Down, self.lang).to_owned())
    }

    /// Leader, ISR, ELR, epochs, `min.insync.replicas`.
    pub(crate) fn controller(&self) -> View {
        let x = self.x;
        let Some(known) = self.view.metadata.partition(self.partition) else {
            return View::Nothing;
        };
        let recorded = &self.done.run.history().partitions[usize::from(self.partition.0)];
        let min_isr = recorded.min_insync_replicas.at(self.view.time).unwrap_or(1);
        let leader = known.leader.map(|leader| self.done.names(self.lang).label(leader));
        let row = |name: &str, value, alert| Row { name: name.to_owned(), value, alert };
        let mut rows: Vec<Row> = self.view.voters.iter().map(|voter| self.voter(voter)).collect();
        rows.extend([
            row(x.leader, leader.unwrap_or(x.no_leader.to_owned()), known.leader.is_none()),
            row(x.isr_long, list(&known.isr), (known.isr.len() as i64) < min_isr),
        ]);
        if self.done.plan.schedule.features.eligible_leader_replicas {
            rows.push(row(x.elr_long, list(&known.elr), false));
        }
        if let Some(last) = known.last_known_elr.first() {
            rows.push(row(x.last_known_leader, self.done.names(self.lang).label(*last), false));
        }
        let epochs = format!("{} · {}", known.leader_epoch, known.partition_epoch);
        rows.extend([
            row(x.replicas, list(&known.replicas), false),
            row("min.insync.replicas", min_isr.to_string(), false),
            row(x.epochs, epochs, false),
        ]);
        if known.leader_recovery_state == LeaderRecoveryState::Recovering {
            rows.push(row("", x.recovering.to_owned(), true));
        }
        let partition = self.done.roster.partition(self.partition).to_owned();
        View::Controller(Controller { partition, down: self.controller_down(), rows })
    }

    /// One of several controllers, with its role and epoch.
    fn voter(&self, view: &ControllerView) -> Row {
        let x = self.x;
        let role = match (view.process, view.voter.role) {
            (Process::Running, _) if view.voter.is_active => x.voter_active,
            (Process::Running, RaftRole::Follower) => x.voter_follows,
            (Process::Running, _) => x.voter_wants_election,
            (Process::Paused, _) => state_name(Class::Paused, self.lang),
            _ => state_name(Class::Down, self.lang),
        };
        let epoch = x.epoch(&view.voter.epoch.to_string());
        Row {
            name: self.done.names(self.lang).label(view.controller),
            value: format!("{role} · {epoch}"),
            alert: view.process != Process::Running,
        }
    }

    /// Nothing with KRaft.
    pub(crate) fn zookeeper(&self) -> View {
        let x = self.x;
        let Some(zookeeper) = &self.view.zookeeper else { return View::Nothing };
        let node = |id: NodeId| self.done.names(self.lang).label(id);
        let epoch = x.epoch(&zookeeper.controller_epoch.to_string());
        let controller = match zookeeper.controller {
            Some(id) => format!("{} · {epoch}", node(id)),
            None => x.no_leader.to_owned(),
        };
        let alert = zookeeper.controller.is_none();
        let first = Row { name: x.controller.to_owned(), value: controller, alert };
        let others = zookeeper.controlling.iter();
        let stale = others.filter(|(id, _)| Some(*id) != zookeeper.controller);
        let stale = stale.map(|(id, epoch)| Row {
            name: String::new(),
            value: x.zookeeper_stale(&node(*id), &epoch.to_string()),
            alert: true,
        });
        View::ZooKeeper(ZooKeeper {
            down: self.controller_down(),
            rows: [first].into_iter().chain(stale).collect(),
            sessions: zookeeper.sessions.iter().map(|session| self.session(session)).collect(),
        })
    }

    fn session(&self, session: &SessionView) -> Session {
        let x = self.x;
        debug_assert!(session.last_contact != Time::NEVER);
        let silent = self.view.time.since(session.last_contact.min(self.view.time));
        let times = [rough_duration(silent), rough_duration(session.timeout)];
        let state = match (session.connected, session.owns_broker) {
            (false, _) => x.zookeeper_disconnected,
            (true, false) => state_name(Class::Unregistered, self.lang),
            (true, true) => "",
        };
        Session {
            broker: session.broker,
            name: self.done.names(self.lang).label(session.broker),
            silent: silent.0,
            timeout: session.timeout.0,
            words: x.zookeeper_silent(&times[0], &times[1]),
            state: state.to_owned(),
        }
    }

    /// The counts of every producer and the positions of the partition's consumers.
    pub(crate) fn clients(&self) -> View {
        let (schedule, history) = (&self.done.plan.schedule, self.done.run.history());
        if schedule.producers.is_empty() && schedule.consumers.is_empty() {
            return View::Nothing;
        }
        let names = self.done.names(self.lang);
        let at = |series: &Series| series.at(self.view.time).unwrap_or(0);
        let producers = schedule.producers.iter().zip(&history.producers).enumerate();
        let producers = producers.map(|(i, (spec, history))| Producer {
            name: spec.name.clone(),
            title: names.producer(i as u16),
            acks: spec.config.acks.to_string(),
            counts: [&history.produced, &history.acknowledged, &history.refused].map(at),
        });
        let consumer = |i: usize| {
            let positions = self.view.consumers.get(i);
            let here = positions.and_then(|list| list.iter().find(|p| p.0 == self.partition));
            let position = here.map_or_else(|| "–".to_owned(), |(_, offset)| count(*offset));
            (names.consumer(i as u16), position)
        };
        let consumers = (0..schedule.consumers.len()).map(consumer).collect();
        let until = self.x.until(&instant(self.view.time));
        View::Clients(Clients { until, producers: producers.collect(), consumers })
    }

    /// A small map, and some messages as text.
    pub(crate) fn network(&self) -> View {
        let (view, names) = (self.view, self.done.names(self.lang));
        let held = |message: &MessageView| message.arrives == Time::NEVER;
        let told = |message: &MessageView| {
            let (from, to) = (names.label(message.from), names.label(message.to));
            let held =
                if held(message) { format!(" · {}", self.x.network_held) } else { String::new() };
            Message { name: message.name.to_string(), way: format!("{from} → {to}{held}") }
        };
        View::Network(Network {
            count: view.messages.len(),
            told: view.messages.iter().take(TOLD_MAX).map(told).collect(),
        })
    }

    /// One row per partition, one column per broker. If there are many, the rows are those around
    /// the partition shown, or those that the reader searches for. Nothing if there is only one.
    pub(crate) fn overview(&self, words: &str, turned: Option<(PartitionId, usize)>) -> View {
        let all = self.view.metadata.partitions.len();
        if all < 2 {
            return View::Nothing;
        }
        let roster = &self.done.roster;
        let found: Vec<PartitionId> = roster.partitions_with(words).collect();
        let own = found.iter().position(|id| *id == self.partition).unwrap_or(0) / ROWS;
        let turned = turned.filter(|(shown, _)| *shown == self.partition);
        let page = turned.map_or(own, |(_, page)| page);
        let first = (page * ROWS).min(found.len());
        let last = found.len().min(first + ROWS);
        let (view, few) = (self.view, self.view.brokers.len() <= COLUMNS_MAX);
        let broker = |broker: &BrokerView| {
            let partitions = view.metadata.partitions.iter().flatten();
            OverviewBroker {
                id: broker.broker,
                down: broker.process == Process::Down,
                leads: partitions.filter(|p| p.leader == Some(broker.broker)).count(),
            }
        };
        let row = |partition: &PartitionId| {
            let known = view.metadata.partition(*partition)?;
            let sign = |id: NodeId| match known.leader {
                Some(leader) if leader == id => Status::Leader.sign(),
                _ if known.isr.contains(&id) => Status::InSync.sign(),
                _ if known.replicas.contains(&id) => Status::OutOfSync.sign(),
                _ => "",
            };
            let column = |broker: &BrokerView| sign(broker.broker).to_owned();
            let named = |id: &NodeId| format!("{}{id} ", sign(*id));
            Some(OverviewRow {
                partition: *partition,
                name: roster.partition(*partition).to_owned(),
                cells: match few {
                    true => view.brokers.iter().map(column).collect(),
                    false => known.replicas.iter().map(named).collect(),
                },
            })
        };
        let [leads, in_sync, behind] = [Class::Leader, Class::InSync, Class::OutOfSync]
            .map(|band| state_name(band, self.lang));
        View::Overview(Overview {
            many: all > ROWS,
            legend: format!("★ {leads} · ● {in_sync} · ○ {behind}"),
            page,
            more: last < found.len(),
            range: [first + 1, last, found.len()],
            partition: self.partition,
            rows: found[first..last].iter().filter_map(row).collect(),
            brokers: few.then(|| view.brokers.iter().map(broker).collect()),
        })
    }
}
