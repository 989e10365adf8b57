//! The whole cluster at one instant: what each broker is to each partition, and which take no
//! writes.

use super::{Instant, Note, Rank, State};
use crate::claims::{OfLog, OfNode, OfPartitions, Standing, Trouble};
use crate::look::Tone;
use crate::picture::facts::grid::Grid;
use crate::picture::parts::Part;
use crate::picture::rendered::Node;
use crate::terms::Term;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{NodeId, PartitionId, order};
use highwater_sim::Process;
use highwater_words::{Wordings, count};

/// A replica's `data-role`; `None` if the broker has none.
pub(crate) fn role_mark(own: &PartitionRegistration, id: NodeId) -> Option<&'static str> {
    Some(match () {
        _ if own.elr.contains(&id) => "eligible",
        _ if !own.replicas.contains(&id) => return None,
        _ if own.leader == Some(id) => "leader",
        _ if own.adding_replicas.contains(&id) => "adding",
        _ if !own.isr.contains(&id) => "out-of-sync",
        _ if own.removing_replicas.contains(&id) => "removing",
        _ => "in-sync",
    })
}

/// The replicas that some brokers have of some partitions.
pub(crate) struct Cell {
    /// The state of records whose colour it has.
    pub look: State,
    pub text: Note,
    /// One of the replicas, and its `data-role`.
    pub example: (PartitionId, NodeId, &'static str),
}

/// One partition, or several that are alike.
pub(crate) struct Column {
    pub name: String,
    pub head: Note,
    /// The partition that a click opens.
    pub opens: PartitionId,
    pub cells: Vec<Option<Cell>>,
    /// The size of the smallest ISR.
    pub in_sync: Note,
    pub trouble: Option<Note>,
    /// Whether the trouble has a count, which holds for this column alone.
    pub is_counted: bool,
    /// The leader and the ISR of a single partition, in words.
    pub state: String,
    /// The members of groups that have it.
    pub readers: Note,
}

impl Instant<'_> {
    pub(crate) fn column(&self, grid: &Grid, ids: &[PartitionId], rows: &[Vec<NodeId>]) -> Column {
        let all: Vec<_> =
            ids.iter().filter_map(|id| Some((*id, self.registration(*id)?))).collect();
        let troubles: Vec<_> =
            all.iter().filter_map(|(id, own)| Some((self.trouble(grid, *id, own)?, *id))).collect();
        let worst = troubles.iter().min();
        let size = all.iter().map(|(_, own)| own.isr.len()).min().unwrap_or(0);
        let lost = self
            .flow
            .losses
            .count_at(self.run, self.now.time, &|_, id| ids.binary_search(&id).is_ok());
        let lost = (lost > 0 && self.shows(Part::Lost)).then(|| {
            // All of them are counted once, as the verdict's harm.
            match lost < self.lost(None) {
                true => self.figure(Tone::Bad, OfPartitions::Lost(lost).of(ids)),
                false => Note::name(Term::Lost, Tone::Bad, ""),
            }
        });
        let trouble = worst.filter(|_| self.shows(Part::Roles)).map(|(worst, _)| {
            let alike = troubles.iter().filter(|own| own.0 == *worst).count();
            let is_certain = matches!(worst, Trouble::NoLeader | Trouble::TooFew(..));
            let tone = if is_certain { Tone::Bad } else { Tone::Warn };
            self.figure(tone, OfPartitions::Troubled(*worst, alike).of(ids))
        });
        let (name, head) = self.column_names(ids);
        Column {
            name,
            head: Note::name(Term::Partition, Tone::Ink, head),
            opens: if ids.contains(&self.flow.partition) {
                self.flow.partition
            } else {
                worst.map_or(ids[0], |own| own.1)
            },
            cells: rows.iter().map(|brokers| self.cell(&all, brokers)).collect(),
            in_sync: match worst {
                _ if ids.iter().all(|id| self.is_deleted(*id)) => {
                    self.note_in(ids[0], Rank::Figure, Tone::Muted, OfLog::TopicDeleted.into())
                }
                Some((Trouble::TooFew(..), _)) => self
                    .figure(Tone::Bad, OfPartitions::SmallestIsr { size, is_short: true }.of(ids)),
                _ => self.figure(
                    Tone::Muted,
                    OfPartitions::SmallestIsr { size, is_short: false }.of(ids),
                ),
            },
            is_counted: lost.is_some() || ids.len() > 1,
            state: match all[..] {
                [(id, own)] => self.state(id, own).unwrap_or_default(),
                _ => String::new(),
            },
            trouble: lost.or(trouble),
            readers: self.owners(ids),
        }
    }

    fn state(&self, id: PartitionId, own: &PartitionRegistration) -> Option<String> {
        let value = OfPartitions::Registered { leader: own.leader?, isr: own.isr.clone() };
        Some(self.claim(value.of(&[id])).longest().to_owned())
    }

    /// The number of replicas of some partitions, if it is the same for all.
    pub(crate) fn replication(&self, ids: &[PartitionId]) -> Option<Note> {
        let mut all = ids.iter().filter_map(|id| Some(self.registration(*id)?.replicas.len()));
        let first = all.next()?;
        all.all(|own| own == first)
            .then(|| self.figure(Tone::Muted, OfPartitions::Replicas(first).of(ids)))
    }

    /// The topic of some partitions, if they have only one.
    pub(crate) fn topic_of(&self, ids: &[PartitionId]) -> Option<&str> {
        let topic = |id: &PartitionId| self.run.history().partitions[usize::from(id.0)].topic;
        let first = topic(ids.first()?);
        ids.iter().all(|id| topic(id) == first).then(|| self.names().topic(first))
    }

    /// A column's name, and its wordings below the topic's name.
    fn column_names(&self, ids: &[PartitionId]) -> (String, Wordings) {
        let (names, all) = (self.names(), count(ids.len()));
        let index =
            |id: &PartitionId| names.history.partitions[usize::from(id.0)].index.to_string();
        let counted = Wordings::from(names.words.partitions(&all)).or(format!("×{all}"));
        match (ids, self.topic_of(ids)) {
            ([only], _) => (names.partition(*only), index(only).into()),
            (_, Some(topic)) if ids.len() <= 6 => {
                let listed = Vec::from_iter(ids.iter().map(index)).join(",");
                (self.words().grid_folded(topic, &all), Wordings::from(listed).or(counted))
            }
            (_, Some(topic)) => (self.words().grid_folded(topic, &all), counted),
            (_, None) => (names.words.partitions(&all), counted),
        }
    }

    fn owners(&self, ids: &[PartitionId]) -> Note {
        let read = self.run.history().groups.iter().flat_map(|group| &group.partitions);
        let here = read.filter(|own| ids.binary_search(&own.partition).is_ok());
        let owners = order::distinct(
            here.filter_map(|own| own.owners.iter().rfind(|it| it.0 <= self.now.time)?.1),
        );
        let is_away = !owners.iter().all(|own| self.serves(self.consumer_node(*own)));
        let tone = if is_away { Tone::Bad } else { Tone::Reader };
        self.figure(tone, OfPartitions::Owners(owners, is_away).of(ids))
    }

    fn cell(
        &self,
        partitions: &[(PartitionId, &PartitionRegistration)],
        brokers: &[NodeId],
    ) -> Option<Cell> {
        let (mut replicas, mut outside) = (Vec::new(), 0);
        for (id, own) in partitions {
            let removed = own.elr.iter().filter(|it| !own.replicas.contains(it));
            for broker in own.replicas.iter().chain(removed).filter(|it| brokers.contains(it)) {
                let role = role_mark(own, *broker)?;
                let standing = match (role, self.serves(*broker)) {
                    ("leader", false) => Standing::LeaderAway,
                    (_, true) if role != "leader" && self.probe.acts_as_leader(*broker, *id) => {
                        Standing::OldLeader
                    }
                    ("in-sync" | "removing", false) => Standing::Awaited,
                    ("eligible", serves) if serves || own.leader.is_none() => Standing::Eligible,
                    (_, false) => match self.probe.process(*broker) {
                        Process::Paused => Standing::Paused,
                        Process::Starting => Standing::Starting,
                        _ => Standing::Down,
                    },
                    ("adding", _) => Standing::Adding,
                    ("out-of-sync", _) => Standing::Out,
                    ("leader", _) => Standing::Leader,
                    ("removing", _) => Standing::Removing,
                    _ => Standing::InSync,
                };
                replicas.push((standing, (*id, *broker, role)));
                outside += usize::from(!own.isr.contains(broker));
            }
        }
        let (standing, example) = *replicas.iter().min_by_key(|own| own.0)?;
        let look = match standing {
            Standing::LeaderAway => State::Lost,
            Standing::OldLeader => State::Wrong,
            Standing::Awaited => State::Alone,
            Standing::Adding => State::Deleted,
            Standing::Leader => State::Committed,
            Standing::Removing | Standing::InSync => State::Uncommitted,
            _ => State::Down,
        };
        let alike = replicas.iter().filter(|own| own.0 == standing).count();
        let (brokers, all) = (brokers.to_vec(), replicas.len());
        let value = OfPartitions::Cell { brokers, standing, alike, outside, all };
        let ids = Vec::from_iter(partitions.iter().map(|own| own.0));
        Some(Cell { look, text: self.figure(Tone::Muted, value.of(&ids)), example })
    }

    fn trouble(
        &self,
        grid: &Grid,
        id: PartitionId,
        own: &PartitionRegistration,
    ) -> Option<Trouble> {
        let minimum =
            self.run.history().partition(id)?.min_insync_replicas.at(self.now.time).unwrap_or(0);
        let size = own.isr.len() as i64;
        match own.leader {
            None => Some(Trouble::NoLeader),
            Some(leader) if !self.serves(leader) => Some(Trouble::LeaderAway),
            _ if size < minimum => Some(Trouble::TooFew(size, minimum)),
            _ => self.is_out(&grid.outages[usize::from(id.0)]).then_some(Trouble::Outage),
        }
    }

    /// The name of a row of brokers, and the notes on them.
    pub(crate) fn brokers(
        &self,
        ids: &[NodeId],
        columns: &[Vec<PartitionId>],
    ) -> (Note, Vec<Note>) {
        let all = columns.concat();
        let led =
            all.iter().filter(|id| self.leader_of(**id).is_some_and(|own| ids.contains(&own)));
        let led = OfPartitions::Led(ids.to_vec(), led.count()).of(&all);
        let mut notes = vec![self.figure(Tone::Muted, led).of(Part::Roles)];
        let mut name =
            Note::name(Term::Broker, Tone::Ink, self.names().words.brokers(&count(ids.len())));
        if let [id] = *ids {
            name = self.title(Node::Broker(id)).or(id.to_string());
            notes.extend(self.process_note(id));
            let session = self.silent_broker(id);
            let session = session.and_then(|own| self.countdown(own, OfNode::Session(own).of(id)));
            notes.extend(session.map(|note| note.of(Part::Controller)));
            notes.extend(self.machine_notes(id));
            let others = self.run.schedule().brokers.iter().map(|other| other.id);
            let cut: Vec<_> = others.filter(|other| self.probe.link(id, *other).is_cut).collect();
            if !cut.is_empty() {
                let note = self.note(Rank::Cause, Tone::Bad, OfNode::CutFromBrokers(cut).of(id));
                notes.push(note.of(Part::Brokers));
            }
        }
        if ids.iter().all(|id| self.probe.process(*id) == Process::Down) {
            name = Note {
                tone: Tone::Bad,
                ..name.reworded(&|text| format!("{text} ×")).or(name.wordings)
            };
        }
        (name, self.ranked(notes))
    }
}
