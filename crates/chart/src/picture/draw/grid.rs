//! The whole cluster: a row for each broker, rack by rack, and a column for each partition.

use super::cells::look;
use super::labels::{Line, Side, fit, pen};
use super::{Canvas, around, new_target};
use crate::look::{LABELS, SMALL, Tone};
use crate::picture::content::grid::Column;
use crate::picture::content::{Instant, Note, Rank};
use crate::picture::facts::grid::Grid;
use crate::picture::facts::rack_of;
use crate::picture::layout::Table;
use crate::picture::parts::Part;
use crate::picture::rendered::{Node, Target};
use crate::picture::sketch::{Layer, Pen, rounded};
use crate::shapes::{Anchor, Rect};
use crate::terms::Term;
use highwater_protocol::{NodeId, PartitionId};

impl Table {
    /// Some columns, from their heads to their troubles.
    fn columns(&self, first: usize, count: usize) -> Rect {
        let x = self.cells.x + first as f64 * self.column;
        Rect::from_edges(
            x + 1.0,
            self.cells.y - LABELS,
            x + count as f64 * self.column - 1.0,
            self.troubles + 5.0,
        )
    }

    fn middle(&self, row: usize) -> f64 {
        self.cells.y + (row as f64 + 0.5) * self.row
    }
}

impl Canvas<'_> {
    pub(crate) fn grid(&mut self, instant: &Instant, grid: &Grid, table: &Table) {
        let (rows, ids) = (&grid.rows[table.row_merging], &grid.columns[table.column_merging]);
        let harm = instant.harm(None);
        if let Some(harm) = &harm {
            let worst = instant.flow.point.as_ref().and_then(|point| point.worst);
            let index =
                ids.iter().position(|own| worst.is_some_and(|id| own.contains(&id))).unwrap_or(0);
            let line = Line { y: table.harm, from: table.names[0], to: table.end };
            let strip = self.layout.cards.lines.first().filter(|_| table.harm == table.troubles);
            let lines = [strip.map_or(line, |own| Line::within(own.1)), line];
            self.harm(harm, &lines, table.columns(index, 1).x + table.column / 2.0);
        }
        for (block, rows) in rows.chunks(table.block.0).enumerate() {
            let table = &table.of_block(block);
            self.grid_rows(instant, table, rows, ids);
            let columns = Vec::from_iter(ids.iter().map(|ids| instant.column(grid, ids, rows)));
            for (index, (column, ids)) in columns.iter().zip(ids).enumerate() {
                self.column(instant, (table, block), (column, ids), table.columns(index, 1));
            }
            self.grid_names(instant, table, ids);
            // The columns are the same in each block, and so are their troubles.
            self.troubles(table, &columns);
        }
        if let Some(harm) = harm {
            self.say(instant, &instant.name(Node::Cluster), &[], &[harm]);
        }
    }

    /// The topics above the columns, and what the lines above and below the cells are.
    fn grid_names(&mut self, instant: &Instant, table: &Table, ids: &[Vec<PartitionId>]) {
        let (words, mut first) = (instant.words(), 0);
        for alike in ids.chunk_by(|one, next| instant.topic_of(one) == instant.topic_of(next)) {
            let (rect, name) = (table.columns(first, alike.len()), instant.topic_of(&alike[0]));
            let name = Note::name(
                Term::Topic,
                Tone::Ink,
                name.map(|name| words.topic_wordings(name)).unwrap_or_default(),
            );
            if let Some(width) = self.name(&name, (rect.x + 2.0, table.topics), rect.width - 6.0)
                && let Some(note) = instant.replication(&alike.concat())
            {
                self.note(&note, (rect.x + width + 12.0, table.topics), rect.width - width - 20.0);
            }
            first += alike.len();
        }
        for (text, term, y) in [
            (words.row_partition, Term::Partition, Some(table.heads)),
            (words.row_readers, Term::Group, table.readers),
            (words.row_in_sync, Term::Isr, table.in_sync),
        ] {
            let (pen, x) =
                (Pen::new("f-muted").about(term).anchored(Anchor::End), table.cells.x - 6.0);
            y.and_then(|y| self.text(pen, &[text.into()], (x, y), x - table.names[0] + 2.0));
        }
    }

    /// Columns side by side with the same trouble share a frame and its words.
    fn troubles(&mut self, table: &Table, columns: &[Column]) {
        let text = |own: &Column| own.trouble.as_ref().map(|note| note.wordings.clone());
        let mut first = 0;
        for alike in columns.chunk_by(|one, next| text(one) == text(next) && !one.is_counted) {
            let rect = table.columns(first, alike.len());
            first += alike.len();
            let Some(note) = &alike[0].trouble else { continue };
            let bottom =
                if table.harm == table.troubles { rect.bottom() - LABELS } else { rect.bottom() };
            self.add(
                Layer::Boxes,
                rounded("f-troubled", Rect { height: bottom - rect.y, ..rect }, 8.0),
            );
            if table.harm == table.troubles {
                let line = Line { y: table.troubles, from: rect.x, to: rect.right() };
                self.label(note, line, rect.x + rect.width / 2.0, &[Side::Over]);
            } else {
                self.centred(
                    pen(note),
                    &note.wordings,
                    around(rect.x, table.troubles - 4.0, rect.width, LABELS),
                );
            }
        }
    }

    fn grid_rows(
        &mut self,
        instant: &Instant,
        table: &Table,
        rows: &[Vec<NodeId>],
        columns: &[Vec<PartitionId>],
    ) {
        let [racks, x, end] = table.names;
        let rack = |ids: &Vec<NodeId>| {
            rack_of(instant.run, ids[0])
                .filter(|own| rack_of(instant.run, ids[ids.len() - 1]) == Some(*own))
        };
        let first = Rect { x: racks, y: table.cells.y, width: x - racks, height: table.row };
        self.racks(instant, &Vec::from_iter(rows.iter().map(rack)), first);
        for (index, ids) in rows.iter().enumerate() {
            let ((name, notes), y) = (instant.brokers(ids, columns), table.middle(index));
            self.name(&name, (x, y + 5.0), end - x - 2.0);
            let own = if let [id] = ids[..] {
                instant.name(Node::Broker(id))
            } else {
                name.longest().to_owned()
            };
            let hint = self.say(instant, &own, &[], &notes);
            let mut left = table.cells.right() + 8.0;
            for note in notes.iter().filter(|note| note.rank < Rank::Detail).take(2) {
                if fit(note, table.end - left).is_none()
                    && matches!(note.rank, Rank::Timer | Rank::Cause)
                {
                    self.remarks
                        .push(note.reworded(&|text| instant.names().words.says(&own, text)));
                }
                left += self
                    .note(note, (left, y + 4.0), table.end - left)
                    .map_or(0.0, |width| width + 8.0);
            }
            if let [id] = ids[..] {
                self.target(
                    instant,
                    Node::Broker(id),
                    around(x - 2.0, y, end - x, table.row),
                    &hint,
                );
                if table.has_menus {
                    self.more(instant, id, (table.end, y));
                }
            }
        }
    }

    fn column(
        &mut self,
        instant: &Instant,
        (table, block): (&Table, usize),
        (column, ids): (&Column, &[PartitionId]),
        rect: Rect,
    ) {
        self.add(
            Layer::Band,
            rounded("f-track", Rect { height: rect.height - LABELS, ..rect }, 8.0),
        );
        let line = |y: f64| around(rect.x, y - 4.0, rect.width, LABELS - 3.0);
        let is_chosen = ids.contains(&instant.flow.partition) && instant.shows(Part::Details);
        let head =
            Pen::new(if is_chosen { "f-on" } else { "f-ink" }).bold(SMALL).about(column.head.term);
        if let Some(width) =
            self.centred(head, &column.head.wordings, line(table.heads)).filter(|_| is_chosen)
        {
            let width = (width + 18.0).min(rect.width).floor();
            let pill = Rect { x: rect.x + (rect.width - width) / 2.0, width, ..line(table.heads) };
            self.add(Layer::Records, rounded("f-solid f-ink", pill, 8.0));
        }
        for (note, y) in [(&column.readers, table.readers), (&column.in_sync, table.in_sync)] {
            y.and_then(|y| self.centred(pen(note), &note.wordings, line(y)));
        }
        let hint = self.say(
            instant,
            &column.name,
            &[&column.state, column.readers.longest()],
            column.trouble.as_slice(),
        );
        let (node, name) = (Node::Partition(column.opens), column.name.clone());
        let mut target =
            Target { node, name, ..new_target(instant, Node::Partition(ids[0]), rect, &hint) };
        if block > 0 {
            self.drawing.said.pop();
            target.mark += &format!("-block-{block}");
        }
        for (index, cell) in
            column.cells.iter().enumerate().filter_map(|(index, own)| Some((index, own.as_ref()?)))
        {
            let ((fill, ink), (id, broker, state)) = (look(cell.look), cell.example);
            let inset = if table.column > 50.0 { 3.0 } else { 1.0 };
            let rect = around(
                rect.x + inset,
                table.middle(index),
                rect.width - 2.0 * inset,
                table.row - 3.0,
            );
            self.add(Layer::Records, rounded(fill, rect, 5.0));
            self.centred(Pen::new(ink).about(cell.text.term), &cell.text.wordings, rect);
            let mark = format!("{}@{broker}", instant.names().partition(id));
            target.parts.push(Target {
                mark,
                state,
                ..new_target(instant, Node::Partition(id), rect, "")
            });
        }
        self.offer(target);
    }
}
