//! The life of the record in a cell of the picture. Each of its stages leads to its instant.

use super::rows::{button, heading, rule};
use super::{Menus, Rows};
use crate::msg::{Msg, Node, Overlay};
use crate::text::fates::span;
use crate::view::MenuRow;
use highwater_protocol::{BatchKind, NodeId, Offset, RecordBatch, Time};
use highwater_words::count;

fn open(id: &str, words: &str, node: Node) -> MenuRow {
    button(id, words, "", Msg::Open(Some(Overlay::Node(node))))
}

impl Menus<'_> {
    fn record(&self, broker: NodeId, offset: Offset, time: Time) -> Option<RecordBatch> {
        self.done.run.probe(time, |probe| probe.record(broker, self.partition, offset))
    }

    pub(super) fn life(&self, broker: NodeId, offset: Offset) -> Option<Rows> {
        let (x, record) = (self.x, self.record(broker, offset, self.view.time));
        let name = self.flowing()?.flow.record_name(&self.done.run, record, offset);
        let mut rows = vec![heading(&x.life_title(&name))];
        let stages = record.and_then(|own| self.stages(own)).into_iter().flatten();
        rows.extend(stages.map(|(time, words)| button("Stage", &words, "", Msg::Seek(time))));
        rows.push(rule());
        for (id, words, other) in
            [("Previous", x.previous_record, offset - 1), ("Next", x.next_record, offset + 1)]
        {
            let there = self.record(broker, other, self.view.time);
            rows.extend(there.map(|_| open(id, words, Node::Record(broker, other))));
        }
        let words = x.broker_menu(&x.broker(&broker.to_string()));
        rows.push(open("Broker", &words, Node::Broker(broker)));
        Some(rows)
    }

    /// `None` for a record that no application wrote.
    fn stages(&self, cell: RecordBatch) -> Option<Vec<(Time, String)>> {
        let (x, run) = (self.x, &self.done.run);
        let producer = run
            .producer_index(cell.producer)
            .filter(|_| matches!(cell.kind, BatchKind::Data | BatchKind::Transactional))?;
        let record = self.done.ledger.record(run, producer, cell.first_value)?;
        let (place, mut known) = (record.place?, Vec::new());
        for replica in &run.history().partition(self.partition)?.replicas {
            let (name, Some(appended)) = (x.broker(&replica.broker.to_string()), place.appended)
            else {
                break;
            };
            if place.leader == Some(replica.broker) {
                known.push((
                    appended.0,
                    x.life_appended(&name, &span(appended), &count(place.offset)),
                ));
                continue;
            }
            // Until it is truncated, a log can have another record at that offset.
            let cuts = replica
                .truncations
                .iter()
                .filter(|cut| cut.0 > appended.0 && cut.1 <= place.offset)
                .map(|cut| cut.0);
            let mut grown = [appended.0]
                .into_iter()
                .chain(cuts)
                .filter_map(|from| replica.log_end_offset.reached(place.offset + 1, from));
            let is_same = |own: RecordBatch| {
                (own.producer, own.first_value) == (cell.producer, cell.first_value)
            };
            let copied = grown
                .find(|time| self.record(replica.broker, place.offset, *time).is_some_and(is_same));
            // The stages of a lost record have its copies.
            let copied = copied.filter(|_| !record.is_lost());
            known.extend(copied.map(|time| (time, x.life_copied(&name, &span((time, time))))));
        }
        known.extend(record.committed.map(|when| (when.0, x.life_committed(&span(when)))));
        let mut stages = self.done.fates(self.lang).stages(producer, &record, known);
        let mut places = record.copies.iter().map(|copy| copy.place).chain([place]);
        if !places
            .any(|own| (own.offset, own.leader_epoch) == (cell.base_offset, cell.leader_epoch))
        {
            stages.push((self.time, x.life_other.to_owned()));
        }
        Some(stages)
    }

    /// The way to a broker's cells for those who can't point at one.
    pub(super) fn last_record(&self, broker: NodeId) -> Option<MenuRow> {
        let has_cells = !self.is_whole && self.state.overlay != Some(Overlay::Actions(broker));
        let last = self.log_end(broker).filter(|_| has_cells)? - 1;
        Some(open("LastRecord", self.x.last_record, Node::Record(broker, last)))
    }

    /// `None` if the broker has no record of the partition shown.
    pub(super) fn log_end(&self, broker: NodeId) -> Option<Offset> {
        let replica = self.done.run.history().partition(self.partition)?.replica(broker)?;
        replica.log_end_offset.at(self.view.time).filter(|end| *end > 0)
    }
}
