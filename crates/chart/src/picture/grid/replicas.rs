//! One row of the whole cluster: its name, its replicas, its clients and its trouble.

use super::Columns;
use super::rows::{Grid, clients};
use crate::palette::slot;
use crate::picture::draw::Drawer;
use crate::picture::layout::middle;
use crate::picture::note::{Note, Rank};
use crate::picture::parts::Part;
use crate::picture::scene::{Node, Target};
use crate::picture::sketch::{Layer, Pen, path, rounded};
use crate::scene::{Anchor, Rect};
use crate::svg::{Escaped, Num};
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{Micros, NodeId, PartitionId, Time};
use highwater_sim::ledger::DELAY;
use highwater_words::count;

/// An arrow shows for so long where a leader has come from.
const RECENT: Micros = Micros::from_secs(4);

/// The parts that a replica can have: its `data-role`, its letter, and the classes of its cell.
/// A cell with several replicas looks like the first of their parts.
pub(super) const ROLES: [(&str, &str, &str); 6] = [
    ("eligible", "e", "f-box f-late"),
    ("adding", "+", "f-box f-out"),
    ("out-of-sync", "×", "f-box f-out"),
    ("leader", "L", "f-pill"),
    ("removing", "-", "f-pale"),
    ("in-sync", "f", "f-pale"),
];
const LEADER: usize = 3;

/// An index into [`ROLES`].
fn role(own: &PartitionRegistration, id: NodeId) -> Option<usize> {
    let is_eligible = own.elr.contains(&id);
    if !is_eligible && !own.replicas.contains(&id) {
        return None;
    }
    let (leads, is_out) = (own.leader == Some(id), !own.isr.contains(&id));
    let all = [
        is_eligible,
        !leads && own.adding_replicas.contains(&id),
        is_out,
        leads,
        own.removing_replicas.contains(&id),
        true,
    ];
    all.iter().position(|holds| *holds)
}

/// What is wrong with a partition, the worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Trouble {
    NoLeader,
    LeaderAway,
    TooFew(i64, i64),
    /// With a member of the ISR that holds up the high watermark.
    Stalled(NodeId),
    Outage,
    Moving,
}

impl Drawer<'_> {
    pub(super) fn grid_row(
        &mut self,
        grid: &Grid,
        row: &[PartitionId],
        line: Rect,
        columns: &mut Columns,
    ) {
        let (words, names, y) = (self.flow.words(), self.names(), middle(line) + 3.8);
        let all: Vec<_> =
            row.iter().filter_map(|id| Some((*id, self.registration(*id)?))).collect();
        let Some((_, first)) = all.first() else { return };
        let troubles: Vec<_> =
            all.iter().filter_map(|(id, own)| Some((self.trouble(grid, *id, own)?, *id))).collect();
        let (worst, is_chosen) = (troubles.iter().min(), row.contains(&self.flow.partition));
        let opened =
            if is_chosen { self.flow.partition } else { worst.map_or(row[0], |own| own.1) };
        let name = self.row_name(row);
        if is_chosen && self.shows(Part::Details) {
            self.sketch.add(Layer::Links, rounded("f-chosen", line, 3.0));
        }
        self.sketch.text(
            Pen { size: 11.0, ..Pen::new("f-ink") },
            (line.x + 2.0, y),
            columns.left - line.x - 4.0,
            &name,
        );
        let mut target = Target {
            node: Node::Partition(opened),
            name: name.clone(),
            ..self.new_target(Node::Partition(row[0]), line)
        };
        for index in 0..columns.brokers.len() {
            let (broker, mut counts, mut example) =
                (columns.brokers[index].1, [0_u32; ROLES.len()], None);
            for (id, role) in all.iter().filter_map(|(id, own)| Some((*id, role(own, broker)?))) {
                (counts[role], columns.roles[role]) = (counts[role] + 1, true);
                example.get_or_insert((id, ROLES[role].0));
            }
            columns.leads[index] += counts[LEADER];
            let Some((id, state)) = example else { continue };
            let (mark, rect) =
                (format!("{}@{broker}", names.partition(id)), columns.cell(index, line));
            let part = Target { mark, state, ..self.new_target(Node::Partition(id), rect) };
            self.grid_cell((broker, &part), rect, counts, row.len() > 1);
            target.parts.push(part);
        }
        self.scene.targets.push(target);
        let lost = self
            .flow
            .losses
            .count_at(self.run, self.now.time, &|_, id| row.binary_search(&id).is_ok());
        let mut notes = Vec::from_iter(
            (lost > 0)
                .then(|| Note::new(Rank::Harm, "f-bad", words.lost(&count(lost))).of(Part::Lost)),
        );
        if let Some((worst, _)) = worst {
            let alike = troubles.iter().filter(|own| own.0 == *worst).count();
            notes.push(
                self.trouble_note(*worst, (alike < row.len()).then_some(alike)).of(Part::Roles),
            );
        }
        let notes = self.chosen(notes);
        let clients = self.shows_clients().then(|| clients(self.run, row, self.now.time));
        let (left, clients) = (columns.right() + 6.0, clients.unwrap_or_default());
        let right = self.notes_in_line(&notes, (left, line.right() - 2.0), y);
        let pen = Pen { size: 11.0, ..Pen::new("f-muted") };
        if notes.is_empty() || pen.least_width(&clients) <= right - left {
            self.sketch.text(pen, (left, y), right - left, &clients);
        }
        let mut said = vec![clients];
        if let ([id], Some(leader)) = (row, first.leader) {
            self.leader_arrow(*id, leader, line, columns);
            let isr: Vec<String> = first.isr.iter().map(NodeId::to_string).collect();
            said.push(format!("{} {leader}, ISR [{}]", names.words.leader, isr.join(",")));
        }
        said.extend(notes.iter().map(|note| note.longest().to_owned()));
        self.say(&name, &said);
    }

    pub(super) fn row_name(&self, row: &[PartitionId]) -> String {
        let names = self.names();
        let topic = |id: &PartitionId| names.history.partitions[usize::from(id.0)].topic;
        match row {
            [only] => names.partition(*only),
            [first, .., last] if topic(first) == topic(last) => {
                self.flow.words().grid_folded(names.topic(topic(first)), &count(row.len()))
            }
            _ => names.words.partitions(&count(row.len())),
        }
    }

    /// `counts` has the number of replicas in each of the [`ROLES`].
    fn grid_cell(
        &mut self,
        (broker, part): (NodeId, &Target),
        rect: Rect,
        counts: [u32; ROLES.len()],
        is_folded: bool,
    ) {
        let present = || ROLES.iter().zip(counts).filter(|(_, replicas)| *replicas > 0);
        let Some(((_, letter, look), _)) = present().next() else { return };
        let colour = slot(broker);
        let (look, ink) = match *look {
            "f-pill" if !self.serves(broker) => {
                ("f-pill f-bad".to_owned(), "f-on f-bad".to_owned())
            }
            "f-pale" if !self.serves(broker) => ("f-box f-down".to_owned(), "f-bad".to_owned()),
            "f-pill" => (format!("f-pill r{colour}"), format!("f-on r{colour}")),
            _ => (format!("{look} r{colour}"), "f-ink".to_owned()),
        };
        let mut cell = rounded(&look, rect, 3.0);
        if self.layout.has_caption {
            let marks =
                format!(" data-replica=\"{}\" data-role=\"{}\"/>", Escaped(&part.mark), part.state);
            cell = cell.replacen("/>", &marks, 1);
        }
        self.sketch.add(Layer::Boxes, cell);
        let pen = Pen::new(&ink).bold(10.0).anchored(Anchor::Middle);
        let counted: Vec<String> =
            present().map(|(role, replicas)| format!("{replicas}{}", role.1)).collect();
        let texts = [&counted.join(" "), &counted[0]];
        let text = texts.iter().find(|text| is_folded && pen.least_width(text) <= rect.width);
        self.sketch.text(
            pen,
            (rect.x + rect.width / 2.0, middle(rect) + 3.5),
            rect.width,
            text.map_or(letter, |text| text),
        );
    }

    fn leader_arrow(
        &mut self,
        id: PartitionId,
        leader: NodeId,
        line: Rect,
        columns: &Columns,
    ) -> Option<()> {
        let changes = self.run.history().partition(id)?.changes_until(self.now.time);
        let last = changes.iter().rposition(|own| own.2.registration.leader != Some(leader))?;
        let before = changes[..=last].iter().rev().find_map(|own| own.2.registration.leader)?;
        let cell =
            |id| Some(columns.cell(columns.brokers.iter().position(|own| own.1 == id)?, line));
        let (from, to) = (cell(before)?, cell(leader)?);
        if before != leader && self.now.time.since(changes[last + 1].0) < RECENT {
            let (start, end, head) = if from.x < to.x {
                (from.right(), to.x, "m-5-4l5 4-5 4")
            } else {
                (from.x, to.right(), "m5-4l-5 4 5 4")
            };
            self.sketch.add(
                Layer::Trails,
                path(
                    "f-sign f-ink f-moved",
                    (start, middle(line)),
                    &format!("H{}{head}", Num(end)),
                ),
            );
        }
        Some(())
    }

    fn trouble(
        &self,
        grid: &Grid,
        id: PartitionId,
        own: &PartitionRegistration,
    ) -> Option<Trouble> {
        let (time, size) = (self.now.time, own.isr.len() as i64);
        let history = self.run.history().partition(id)?;
        let end = |id: NodeId, time| history.replica(id)?.log_end_offset.at(time);
        let earlier = Time(time.0.saturating_sub(DELAY.0));
        let minimum = history.min_insync_replicas.at(time).unwrap_or(0);
        let mut outages = grid.outages[usize::from(id.0)].iter();
        Some(match own.leader {
            None => Trouble::NoLeader,
            Some(leader) if !self.serves(leader) => Trouble::LeaderAway,
            _ if size < minimum => Trouble::TooFew(size, minimum),
            Some(leader) if outages.any(|(from, to)| *from < time && time <= *to) => own
                .isr
                .iter()
                .find(|id| {
                    !self.serves(**id)
                        || end(**id, time) < end(leader, earlier).min(end(leader, time))
                })
                .map_or(Trouble::Outage, |id| Trouble::Stalled(*id)),
            _ if own.adding_replicas.len() + own.removing_replicas.len() > 0 => Trouble::Moving,
            _ => return None,
        })
    }

    /// `some` is the number of partitions with the trouble, unless all of the row have it.
    fn trouble_note(&self, trouble: Trouble, some: Option<usize>) -> Note {
        let words = self.flow.words();
        let (class, texts) = match trouble {
            Trouble::NoLeader => ("f-bad", self.names().words.no_leader.to_owned()),
            Trouble::LeaderAway => ("f-bad", words.no_working_leader.to_owned()),
            Trouble::TooFew(size, minimum) => (
                "f-bad",
                format!("{}|ISR {size} < {minimum}", words.too_few(&count(size), &count(minimum))),
            ),
            Trouble::Stalled(id) => (
                "f-warn",
                format!(
                    "{}|{}",
                    words.waits_for(&self.flow.name_of(self.run, Node::Broker(id))),
                    words.grid_waits
                ),
            ),
            Trouble::Outage => ("f-warn", words.grid_waits.to_owned()),
            Trouble::Moving => ("f-accent", words.grid_moving.to_owned()),
        };
        let before = some.map_or_else(String::new, |some| format!("{some}: "));
        Note::new(Rank::Cause, class, before.clone() + &texts.replace('|', &format!("|{before}")))
    }
}
