//! The charts, the values at the pointer, and the same data as a table.

use super::Snapshot;
use crate::engine::{Audience, Done, Overlaid};
use crate::i18n::Lang;
use crate::text::figures::{count, instant, list};
use crate::text::state_name;
use crate::view::{
    ChartPoint, ChartsRow, ChartsTable, Drawing, GraphButtons, Readout, Size, View, ZoomButton,
    bounds,
};
use highwater_chart::{Class, GroupReadout, PanelKind, Rect, ReplicaReadout, readout};
use highwater_protocol::{Offset, Time};
use std::rc::Rc;

const ROWS_MAX: usize = 300;
/// More groups than these would make the values at the pointer higher than the charts.
const GROUPS_MAX: usize = 3;

impl Snapshot<'_> {
    pub(super) fn drawn(&self, size: Size) -> Rc<Overlaid> {
        if self.audience == Audience::Class {
            return Rc::new(self.done.chart_so_far(self.partition, self.time, size, self.lang));
        }
        let subject = (self.focus(), self.window, size, self.lang, self.graphs.to_vec());
        self.done.charts(subject, self.beside)
    }

    /// The window as a picture; nothing if the size is 0.
    pub(crate) fn charts(&self, size: Size) -> View {
        if size.0 == 0 {
            return View::Nothing;
        }
        let (picture, overlay) = &*self.drawn(size);
        let name = |partition| self.done.roster.partition(partition).to_owned();
        let zooms = overlay.zooms.iter().map(|own| ZoomButton {
            name: [self.x.zoom_loss, self.x.colon, &own.name].concat(),
            window: own.window,
            place: bounds(own.rect),
        });
        let start = picture.axis.x0;
        let names = overlay.faults.iter().map(|own| (own.rect.x - start, own.rect.right() - start));
        let graphs = overlay.graphs.iter().filter(|own| own.has_title).map(|own| GraphButtons {
            name: own.kind.word().to_owned(),
            title: own.kind.title(self.lang).to_owned(),
            place: bounds(own.rect),
        });
        View::Charts(Drawing {
            graphs: graphs.collect(),
            zooms: zooms.collect(),
            fault_names: names.collect(),
            terms: overlay.terms.iter().map(|(term, rect)| (*term, bounds(*rect))).collect(),
            ..Drawing::of(picture, name(self.partition), name)
        })
    }

    /// The values at the pointer.
    pub(crate) fn readout(&self, size: Size, pointed: ChartPoint) -> View {
        let x = self.x;
        let (picture, overlay) = &*self.drawn(size);
        let (time, across) = match pointed {
            ChartPoint::Under(x, _) => (picture.axis.time_at(x), x),
            ChartPoint::Shown(_) => (self.time, picture.axis.x_of(self.time)),
        };
        let is_pointed =
            |rect: &Rect| pointed.y().is_some_and(|y| (rect.y..rect.bottom()).contains(&y));
        let earlier = self.beside.filter(|_| overlay.earlier.iter().any(is_pointed));
        let done = earlier.map_or(self.done, |beside| &beside.earlier);
        let (words, diff) = (highwater_words::chart(self.lang), highwater_words::diff(self.lang));
        let mut when = done.wall_time(time).unwrap_or_else(|| instant(time));
        if self.beside.is_some() {
            when = words.says(if earlier.is_some() { diff.before } else { diff.after }, &when);
        }
        if let Some(graph) = overlay.graphs.iter().find(|own| is_pointed(&own.rect)) {
            let more = graph.read(time).into_iter().map(|(name, value)| (name, vec![value]));
            let (note, more) = (Some(graph.kind.title(self.lang).to_owned()), more.collect());
            return View::Readout(Readout { time, when, note, more, ..Readout::default() });
        }
        let partition = done.roster.find_partition(self.done.roster.partition(self.partition));
        let read = partition.and_then(|id| readout(done.run.history(), id, time.min(done.end())));
        let Some(read) = read else { return View::Nothing };
        let note = pointed.y().and_then(|y| picture.note_at(across, y)).map(str::to_owned);
        let broker = |id: &dyn ToString| x.broker(&id.to_string());
        let replica = |replica: &ReplicaReadout| {
            let band = replica.band.map_or("", |band| state_name(band, self.lang));
            (replica.broker, band.to_owned(), offset(replica.log_end_offset))
        };
        let offsets = [
            (words.last_stable, read.last_stable_offset),
            (words.log_start, read.log_start_offset),
        ];
        let offsets =
            offsets.into_iter().filter_map(|(name, it)| Some((name.to_owned(), vec![count(it?)])));
        // The groups that have a row in the picture come first.
        let rows = picture.panel(PanelKind::Groups).map_or(&[][..], |panel| &panel.rows);
        let mut groups = read.groups.clone();
        highwater_protocol::order::sort_by_key(&mut groups, |own| {
            rows.iter().position(|row| row.0 == own.group.0).unwrap_or(rows.len())
        });
        let groups =
            groups.iter().take(GROUPS_MAX).map(|group| group_words(done, group, self.lang));
        View::Readout(Readout {
            time,
            when,
            note,
            leader: read.leader.map_or_else(|| x.no_leader.to_owned(), |leader| broker(&leader)),
            isr: list(&read.isr),
            committed: offset(read.high_watermark),
            replicas: read.replicas.iter().map(replica).collect(),
            more: offsets.chain(groups).collect(),
        })
    }

    /// What stands beside the charts' titles at the instant shown.
    pub(crate) fn values(&self, size: Size) -> View {
        if size.0 == 0 {
            return View::Nothing;
        }
        let values = self.drawn(size).1.values(&self.done.run, self.time);
        View::Values(values.into_iter().map(|(rect, words)| (bounds(rect), words)).collect())
    }

    /// A row for each instant at which something happened, with the state after it.
    pub(crate) fn charts_table(&self) -> View {
        let story = self.done.story(self.partition, self.lang);
        let hidden = story.get(ROWS_MAX).map(|(time, _)| (story.len() - ROWS_MAX, *time));
        let row = |(time, said)| {
            let read = readout(self.done.run.history(), self.partition, time);
            let leader = read.as_ref().and_then(|read| read.leader);
            let leader = leader.map_or_else(|| self.x.no_leader.to_owned(), |id| id.to_string());
            let isr = read.as_ref().map_or_else(String::new, |read| list(&read.isr));
            let committed = offset(read.as_ref().and_then(|read| read.high_watermark));
            let groups = read.iter().flat_map(|read| &read.groups);
            let offsets = groups.map(|group| offset(group.committed_offset));
            ChartsRow {
                time,
                said,
                state: [leader, isr, committed].into_iter().chain(offsets).collect(),
            }
        };
        let (run, words) = (&self.done.run, highwater_words::chart(self.lang));
        let groups = readout(run.history(), self.partition, Time::ZERO).map(|read| read.groups);
        let heading = |own: &GroupReadout| words.group_offset(run.schedule().group_name(own.group));
        View::ChartsTable(ChartsTable {
            partition: self.done.roster.partition(self.partition).to_owned(),
            more: groups.iter().flatten().map(heading).collect(),
            rows: story.into_iter().take(ROWS_MAX).map(row).collect(),
            hidden,
        })
    }

    /// Leader, ISR and high watermark in a sentence, the replicas with a problem, and the groups.
    pub(crate) fn state(&self) -> View {
        let (x, time) = (self.x, self.time);
        let Some(read) = readout(self.done.run.history(), self.partition, time) else {
            return View::State(instant(time));
        };
        let leader =
            read.leader.map_or_else(|| x.no_leader.to_owned(), |id| format!("{} {id}", x.leader));
        let committed = count(read.high_watermark.unwrap_or(0));
        let partition = x.state_said(&instant(time), &leader, &list(&read.isr), &committed);
        let troubled = read.replicas.iter().filter_map(|replica| {
            let fine = |band: &Class| matches!(band, Class::Leader | Class::InSync);
            let band = replica.band.filter(|band| !fine(band))?;
            let broker = x.broker(&replica.broker.to_string());
            Some(x.state_said_of(&broker, state_name(band, self.lang)))
        });
        let groups = read.groups.iter().take(GROUPS_MAX).map(|group| {
            let (name, lines) = group_words(self.done, group, self.lang);
            x.state_said_of(&name, &lines[0])
        });
        let all = [partition].into_iter().chain(troubled).chain(groups);
        View::State(all.collect::<Vec<_>>().join(" "))
    }
}

fn offset(offset: Option<Offset>) -> String {
    offset.map_or_else(|| "–".to_owned(), count)
}

fn group_words(done: &Done, group: &GroupReadout, lang: Lang) -> (String, Vec<String>) {
    let (name, lines) = group.words(done.run.history(), done.run.schedule(), lang);
    (name, lines.into())
}
