//! A picture in words, for those who cannot see it.

use super::content::readers;
use super::graphs::value_text;
use crate::frame::Frame;
use crate::program::commits;
use crate::readout::{groups_at, leaderships};
use crate::scale::time_label;
use crate::shapes::{Class, Shape};
use crate::words::{listed, says};
use highwater_protocol::{NodeId, PartitionId, Time, order};
use highwater_words::{count as thousands, texts};

/// Most sentences about one kind of change.
const SENTENCES_MAX: usize = 12;

impl Frame<'_> {
    pub(crate) fn title(&self) -> String {
        match self.partition {
            Some(p) => self.words.title(&self.names.partition(p.partition)),
            None => self.words.nothing.to_string(),
        }
    }

    /// The picture in sentences: what a reader would take from it.
    pub(crate) fn description(&self) -> String {
        let (words, axis) = (self.words, self.picture.axis);
        let in_run = |time: Time| time_label(time.0, 1_000, axis.to.0.max(1_000_000));
        let at = |time: Time| self.wall_clock(time, 1_000).unwrap_or_else(|| in_run(time));
        let mut sentences = vec![words.desc_range(&at(axis.from), &at(self.end))];
        let Some(partition) = self.partition else { return sentences.remove(0) };
        let mut before = None;
        let mut more = 0;
        for (time, leader, epoch, isr) in leaderships(partition).filter(|r| r.0 <= self.end) {
            let now = Some((leader, epoch, isr.clone()));
            if now == std::mem::replace(&mut before, now.clone()) {
                continue;
            }
            if sentences.len() > SENTENCES_MAX {
                more += 1;
                continue;
            }
            let members: Vec<String> = isr.iter().map(NodeId::to_string).collect();
            let leader = leader.map_or(words.desc_none.to_string(), |l| l.to_string());
            let (time, members) = (at(time), members.join(", "));
            sentences.push(match epoch {
                0.. => words.desc_leader(&time, &leader, &epoch.to_string(), &members),
                _ => words.desc_leader_alone(&time, &leader, &members),
            });
        }
        if more > 0 {
            sentences.push(words.desc_more(&more.to_string()));
        }
        if let Some(value) = partition.high_watermark.at(self.end) {
            sentences.push(words.desc_high_watermark(&thousands(value)));
        }
        let marks = self
            .picture
            .items
            .iter()
            .filter(|item| item.class.mark().is_some() || item.class == Class::OverviewRow);
        let notes = marks.filter_map(|item| item.note.as_deref());
        sentences.extend(notes.map(|note| words.desc_mark(note)));
        let log_start = self.names.history.log_start(partition.partition);
        let log_start = log_start.and_then(|start| start.at(self.end));
        sentences.extend(log_start.map(|offset| words.desc_log_start(&thousands(offset))));
        sentences.extend(self.about_groups(partition.partition));
        for (index, producer) in self.names.history.producers.iter().enumerate() {
            let count =
                |series: &highwater_sim::Series| thousands(series.at(self.end).unwrap_or(0));
            let name = self.names.producer(index).to_string();
            let (acknowledged, refused) = (count(&producer.acknowledged), count(&producer.refused));
            sentences.push(words.desc_producer(&name, &acknowledged, &refused));
        }
        sentences.extend(self.about_program(partition.partition));
        for graph in &self.overlay.graphs {
            let title = graph.kind.title(self.options.language);
            for (line, pyramid) in graph.prepared.lines() {
                let Some((low, high)) = pyramid.extent(&line.values, self.window()) else {
                    continue;
                };
                let [low, high] = [low, high].map(|it| value_text(graph.kind.unit(), it));
                let graph = highwater_words::graph(self.options.language);
                sentences.push(graph.described(title, &line.name, &low, &high));
            }
        }
        sentences.join(" ")
    }

    /// What the brokers acknowledged to a real program, and what its groups committed.
    fn about_program(&self, partition: PartitionId) -> Vec<String> {
        let (words, names, all) = (self.words, self.names, texts(self.options.language));
        let acknowledged = names.history.program.acknowledged.at(self.end).map(|count| {
            says(words, all.why.program(names.program()), all.flow.acknowledged(&thousands(count)))
        });
        let offsets = commits(names.history, partition).into_iter().filter_map(|(group, own)| {
            Some(says(words, words.group_offset(names.group(group)), thousands(own.at(self.end)?)))
        });
        let told = acknowledged.into_iter().chain(offsets).take(SENTENCES_MAX);
        told.map(|text| words.desc_at_end(&text)).collect()
    }

    /// What stopped the groups or moved their partition, and how each stands at the end.
    fn about_groups(&self, partition: PartitionId) -> Vec<String> {
        let (words, names) = (self.words, self.names);
        let told = [Class::NoCoordinator, Class::CoordinatorStalled, Class::Rebalance];
        let items = self.picture.items.iter().filter(|item| told.contains(&item.class));
        let placed = items.filter_map(|item| match &item.shape {
            Shape::Rect(rect) => Some((rect.x as i64, item.note.as_deref()?)),
            _ => None,
        });
        let mut notes: Vec<(i64, &str)> = placed.collect();
        // From left to right.
        order::sort(&mut notes);
        notes.dedup();
        let first = notes.iter().take(SENTENCES_MAX);
        let mut sentences: Vec<String> = first.map(|(_, note)| words.desc_mark(note)).collect();
        if notes.len() > SENTENCES_MAX {
            sentences.push(words.desc_more(&(notes.len() - SENTENCES_MAX).to_string()));
        }
        let (shown, language) =
            (readers::of(names.history, self.account, partition), self.options.language);
        let mut all = groups_at(names.history, partition, self.end);
        all.retain(|own| shown.iter().take(4).any(|it| it.0 == usize::from(own.group.0)));
        for own in all {
            let (name, [offset, member, coordinator]) =
                own.words(names.history, names.schedule, language);
            let state = listed(words, listed(words, offset, member), coordinator);
            sentences.push(words.desc_at_end(&says(words, name, state)));
        }
        sentences
    }
}
