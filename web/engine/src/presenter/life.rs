//! The life of the record in a cell of the picture. Each of its stages leads to its instant.

use super::Snapshot;
use super::building::entry;
use crate::msg::{Msg, Node, Overlay};
use crate::text::fates::span;
use crate::view::{Entry, Icon, NodeMenu};
use highwater_protocol::{BatchKind, NodeId, Offset, RecordBatch, Time};
use highwater_words::count;

impl Snapshot<'_> {
    fn record(&self, broker: NodeId, offset: Offset, time: Time) -> Option<RecordBatch> {
        self.done.run.probe(time, |probe| probe.record(broker, self.partition, offset))
    }

    pub(super) fn life(&self, broker: NodeId, offset: Offset) -> Option<NodeMenu> {
        let (x, record) = (self.x, self.record(broker, offset, self.view.time));
        let open = |id, icon, words: &str, node| {
            entry(id, icon, (words, ""), Msg::Open(Some(Overlay::Node(node))))
        };
        let mut ways = Vec::new();
        for (id, icon, words, other) in [
            ("Previous", Icon::Previous, x.previous_record, offset - 1),
            ("Next", Icon::Next, x.next_record, offset + 1),
        ] {
            ways.extend(
                self.record(broker, other, self.view.time)
                    .map(|_| open(id, icon, words, Node::Record(broker, other))),
            );
        }
        ways.push(open(
            "Broker",
            Icon::Crash,
            &x.broker_menu(&x.broker(&broker.to_string())),
            Node::Broker(broker),
        ));
        let stages = record.and_then(|own| self.stages(own)).into_iter().flatten();
        let entries =
            stages.map(|(time, words)| entry("Stage", Icon::Down, (&words, ""), Msg::Seek(time)));
        let name = self.flowing()?.flow.record_name(&self.done.run, record, offset);
        Some(NodeMenu {
            title: x.life_title(&name),
            entries: entries.collect(),
            further: ways,
            fields: Vec::new(),
        })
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
    pub(super) fn last_record(&self, broker: NodeId) -> Option<Entry> {
        let log =
            &self.done.run.history().partition(self.partition)?.replica(broker)?.log_end_offset;
        let last = Node::Record(
            broker,
            log.at(self.view.time).filter(|end| *end > 0 && !self.is_whole)? - 1,
        );
        Some(entry(
            "LastRecord",
            Icon::Help,
            (self.x.last_record, ""),
            Msg::Open(Some(Overlay::Node(last))),
        ))
    }
}
