//! The messages around the instant shown.

use super::Snapshot;
use crate::engine::{WINDOWS, Wanted, window};
use crate::msg::{Asked, Msg};
use crate::text::figures::rough_duration;
use crate::view::{MessageNote, MessageOptions, Messages, View};
use highwater_chart::{Theme, svg};
use highwater_protocol::{PartitionId, order};

const NAMED_MAX: usize = 12;

impl Snapshot<'_> {
    fn wanted(&self, options: &MessageOptions) -> Wanted {
        let known = self.done.run.history().partitions.len();
        let mut partitions = options.others.clone();
        partitions.retain(|id| *id != self.partition && usize::from(id.0) < known);
        order::sort(&mut partitions);
        partitions.insert(0, self.partition);
        let window = window(self.time, WINDOWS[options.length], self.done.end());
        (partitions, window, options.routine, options.width, self.lang)
    }

    /// The messages drawn, and the choices.
    pub(crate) fn messages(&self, options: &MessageOptions) -> View {
        let drawn = (options.width > 0).then(|| self.done.messages(self.wanted(options)));
        let picture = drawn.as_ref().and_then(|drawn| drawn.1.as_ref()).map(|d| &d.picture);
        View::Messages(Messages {
            svg: picture.map(|picture| svg::render(picture, Theme::Auto).into()),
            count: drawn.as_ref().map_or(0, |drawn| drawn.0),
            width: picture.map_or(1.0, |picture| picture.width),
            now: picture.map_or(0.0, |p| p.axis.x_of(self.time) / p.width * 100.0),
            lengths: WINDOWS.map(rough_duration).into(),
            partitions: self.partitions_to_draw(&options.others),
        })
    }

    /// Whole topics, and single partitions if there are few.
    fn partitions_to_draw(&self, others: &[PartitionId]) -> Vec<(String, Vec<PartitionId>, bool)> {
        let all = &self.done.run.history().partitions;
        if all.len() < 2 {
            return Vec::new();
        }
        let option = |name: String, mut ids: Vec<PartitionId>| {
            let checked = ids.iter().all(|id| *id == self.partition || others.contains(id));
            ids.retain(|id| *id != self.partition);
            (name, ids, checked)
        };
        let name = |id: PartitionId| self.done.roster.partition(id);
        let topics = all.chunk_by(|a, b| a.topic == b.topic).filter(|topic| topic.len() > 1);
        let topics = topics.map(|topic| {
            let name = name(topic[0].partition);
            let name = name.rsplit_once('/').map_or(name, |(topic, _)| topic);
            option(format!("{name}/*"), topic.iter().map(|p| p.partition).collect())
        });
        let named = all.iter().filter(|_| all.len() <= NAMED_MAX);
        let named = named.map(|p| option(name(p.partition).to_owned(), vec![p.partition]));
        topics.chain(named).collect()
    }

    /// The message at a point of the picture.
    pub(crate) fn message_note(&self, options: &MessageOptions, (x, y): (f64, f64)) -> View {
        let drawn = self.done.messages(self.wanted(options));
        let Some(mark) = drawn.1.as_ref().and_then(|diagram| diagram.hit(x, y)) else {
            return View::Nothing;
        };
        let why = |fact| Some(Msg::Why(self.done.instant_of(fact)?, Asked::Fact(fact)));
        let why = mark.fact_at(x, y).and_then(why);
        View::MessageNote(MessageNote { words: mark.note.clone(), why })
    }
}
