//! The whole cluster at one instant: what each broker is to each partition, and which take no
//! writes.

use super::{Instant, Note, Rank, State};
use crate::look::Tone;
use crate::picture::facts::grid::Grid;
use crate::picture::parts::Part;
use crate::picture::rendered::Node;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{NodeId, PartitionId, order};
use highwater_sim::Process;
use highwater_words::count;

/// A replica's `data-role`; `None` if the broker has none.
pub fn role_mark(own: &PartitionRegistration, id: NodeId) -> Option<&'static str> {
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

/// What a cell says of a replica. A cell with several replicas shows the first of these.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Standing {
    LeaderAway,
    /// Replaced, and still acting as the leader.
    OldLeader,
    /// In the ISR, so that the leader waits for it.
    Awaited,
    Eligible,
    Away,
    Adding,
    Out,
    Leader,
    Removing,
    InSync,
}

/// The replicas that some brokers have of some partitions.
pub struct Cell {
    /// The state of records whose colour it has.
    pub look: State,
    pub text: Note,
    /// One of the replicas, and its `data-role`.
    pub example: (PartitionId, NodeId, &'static str),
}

/// What is wrong with a partition, the worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Trouble {
    NoLeader,
    LeaderAway,
    TooFew(i64, i64),
    Outage,
}

/// One partition, or several that are alike.
pub struct Column {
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
    pub fn column(&self, grid: &Grid, ids: &[PartitionId], rows: &[Vec<NodeId>]) -> Column {
        let words = self.words();
        let all: Vec<_> =
            ids.iter().filter_map(|id| Some((*id, self.registration(*id)?))).collect();
        let troubles: Vec<_> =
            all.iter().filter_map(|(id, own)| Some((self.trouble(grid, *id, own)?, *id))).collect();
        let worst = troubles.iter().min();
        let least = count(all.iter().map(|(_, own)| own.isr.len()).min().unwrap_or(0));
        let lost = self
            .flow
            .losses
            .count_at(self.run, self.now.time, &|_, id| ids.binary_search(&id).is_ok());
        let lost = (lost > 0 && self.shows(Part::Lost)).then(|| {
            // All of them are counted once, as the verdict's harm.
            Note::plain(
                Tone::Bad,
                if lost < self.lost(None) { words.lost(&count(lost)) } else { String::new() },
            )
        });
        let trouble = worst.filter(|_| self.shows(Part::Roles)).map(|(worst, _)| {
            match troubles.iter().filter(|own| own.0 == *worst).count() {
                alike if alike < ids.len() => {
                    self.trouble_note(*worst).reworded(&|text| format!("{text} ×{}", count(alike)))
                }
                _ => self.trouble_note(*worst),
            }
        });
        let (name, head) = self.column_names(ids);
        Column {
            name,
            head: Note::plain(Tone::Ink, head),
            opens: if ids.contains(&self.flow.partition) {
                self.flow.partition
            } else {
                worst.map_or(ids[0], |own| own.1)
            },
            cells: rows.iter().map(|brokers| self.cell(&all, brokers)).collect(),
            in_sync: match worst {
                Some((Trouble::TooFew(..), _)) => Note::plain(Tone::Bad, words.only(&least)),
                _ if ids.iter().all(|id| self.is_deleted(*id)) => {
                    Note::plain(Tone::Muted, words.topic_deleted)
                }
                _ => Note::plain(Tone::Muted, least),
            },
            is_counted: lost.is_some() || ids.len() > 1,
            state: match all[..] {
                [(_, own)] => self.state(own),
                _ => String::new(),
            },
            trouble: lost.or(trouble),
            readers: self.owners(ids),
        }
    }

    fn state(&self, own: &PartitionRegistration) -> String {
        let isr = Vec::from_iter(own.isr.iter().map(NodeId::to_string)).join(",");
        own.leader
            .map(|id| format!("{} {id}, ISR [{isr}]", self.words().the_leader))
            .unwrap_or_default()
    }

    /// The number of replicas of some partitions, if it is the same for all.
    pub fn replication(&self, ids: &[PartitionId]) -> Option<Note> {
        let mut all = ids.iter().filter_map(|id| Some(self.registration(*id)?.replicas.len()));
        let first = all.next()?;
        all.all(|own| own == first)
            .then(|| Note::plain(Tone::Muted, self.words().replicas(&count(first))))
    }

    /// The topic of some partitions, if they have only one.
    pub fn topic_of(&self, ids: &[PartitionId]) -> Option<&str> {
        let topic = |id: &PartitionId| self.run.history().partitions[usize::from(id.0)].topic;
        let first = topic(ids.first()?);
        ids.iter().all(|id| topic(id) == first).then(|| self.names().topic(first))
    }

    /// A column's name, and its wordings below the topic's name.
    fn column_names(&self, ids: &[PartitionId]) -> (String, String) {
        let (names, all) = (self.names(), count(ids.len()));
        let index =
            |id: &PartitionId| names.history.partitions[usize::from(id.0)].index.to_string();
        let counted = format!("{}|×{all}", names.words.partitions(&all));
        match (ids, self.topic_of(ids)) {
            ([only], _) => (names.partition(*only), index(only)),
            (_, Some(topic)) if ids.len() <= 6 => {
                let listed = Vec::from_iter(ids.iter().map(index)).join(",");
                (self.words().grid_folded(topic, &all), format!("{listed}|{counted}"))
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
        let names = Vec::from_iter(owners.iter().map(|own| self.names().consumer((*own).into())))
            .join(", ");
        match owners.iter().all(|own| self.serves(self.consumer_node(*own))) {
            true => Note::plain(Tone::Reader, names),
            false => Note::plain(Tone::Bad, format!("{names} ×|×")),
        }
    }

    fn cell(
        &self,
        partitions: &[(PartitionId, &PartitionRegistration)],
        brokers: &[NodeId],
    ) -> Option<Cell> {
        let mut replicas = Vec::new();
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
                    (_, false) => Standing::Away,
                    ("adding", _) => Standing::Adding,
                    ("out-of-sync", _) => Standing::Out,
                    ("leader", _) => Standing::Leader,
                    ("removing", _) => Standing::Removing,
                    _ => Standing::InSync,
                };
                replicas.push((standing, (*id, *broker, role)));
            }
        }
        let (words, (standing, example)) =
            (self.words(), *replicas.iter().min_by_key(|own| own.0)?);
        let away = self
            .process_note(self.probe.process(example.1))
            .map(|note| note.texts)
            .unwrap_or_default();
        let old = format!("{}|{}?", words.old_leader, words.the_leader);
        let (look, text) = match standing {
            Standing::LeaderAway => (State::Lost, words.the_leader),
            Standing::OldLeader => (State::Wrong, &*old),
            Standing::Awaited => (State::Alone, words.cell_awaited),
            Standing::Eligible => (State::Down, words.cell_eligible),
            Standing::Away => (State::Down, &*away),
            Standing::Adding => (State::Deleted, words.cell_adding),
            Standing::Out => (State::Down, words.cell_out),
            Standing::Leader => (State::Committed, words.the_leader),
            Standing::Removing => (State::Uncommitted, words.cell_removing),
            Standing::InSync => (State::Uncommitted, words.cell_in_sync),
        };
        let (note, alike) = (
            Note::plain(Tone::Muted, text),
            replicas.iter().filter(|own| own.0 == standing).count(),
        );
        let text = if replicas.len().max(partitions.len()) > 1 {
            // The word alone would speak for all of the column.
            let short = if alike < partitions.len() {
                format!("×{}", count(alike))
            } else {
                text.to_owned()
            };
            note.reworded(&|it| format!("{it} ×{}", count(alike))).or(&short)
        } else {
            note
        };
        Some(Cell { look, text, example })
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

    fn trouble_note(&self, trouble: Trouble) -> Note {
        let words = self.words();
        match trouble {
            Trouble::NoLeader => {
                Note::plain(Tone::Bad, self.names().words.no_leader).or(words.column_waits)
            }
            Trouble::LeaderAway => {
                Note::plain(Tone::Warn, words.no_working_leader).or(words.column_waits)
            }
            Trouble::TooFew(_, minimum) => {
                Note::plain(Tone::Bad, words.column_too_few(&count(minimum)))
            }
            Trouble::Outage => Note::plain(Tone::Warn, words.column_waits),
        }
    }

    /// The name of a row of brokers, and the notes on them.
    pub fn brokers(&self, ids: &[NodeId], columns: &[Vec<PartitionId>]) -> (Note, Vec<Note>) {
        let (words, all) = (self.words(), columns.iter().flatten());
        let leads =
            all.filter(|id| self.leader_of(**id).is_some_and(|own| ids.contains(&own))).count();
        let mut notes = vec![Note::plain(Tone::Muted, words.leads(&count(leads))).of(Part::Roles)];
        let mut name = Note::plain(Tone::Ink, self.names().words.brokers(&count(ids.len())));
        if let [id] = *ids {
            name = self.title(Node::Broker(id)).or(&id.to_string());
            notes.extend(self.process_note(self.probe.process(id)));
            let session = self
                .silent_broker(id)
                .and_then(|own| self.countdown(own, &|left| words.session(left)));
            notes.extend(session.map(|note| note.of(Part::Controller)));
            notes.extend(self.machine_notes(id));
            let others = self.run.schedule().brokers.iter().map(|other| other.id);
            let cut: Vec<_> = others.filter(|other| self.probe.link(id, *other).is_cut).collect();
            let note = |names: String| {
                Note::new(Rank::Cause, Tone::Bad, words.cut_off(&names)).of(Part::Brokers)
            };
            notes.extend(self.some_brokers(&cut).map(note));
        }
        if ids.iter().all(|id| self.probe.process(*id) == Process::Down) {
            name = Note {
                tone: Tone::Bad,
                ..name.reworded(&|text| format!("{text} ×")).or(&name.texts)
            };
        }
        (name, self.ranked(notes))
    }
}
