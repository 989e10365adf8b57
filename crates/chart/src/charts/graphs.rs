//! The further charts of a run: each graph is made once, and knows which of its lines are drawn.

use crate::pyramid::Pyramid;
use crate::shapes::Rect;
use highwater_explain::Analysis;
use highwater_explain::message::figures::rough_duration;
use highwater_protocol::{Micros, PartitionId, Time, order};
use highwater_series::{Graph, GraphKind, Line, Monitor, Unit};
use highwater_words::{Lang, count};
use std::cell::RefCell;
use std::cmp::Reverse;
use std::rc::Rc;

/// More can't be told apart.
pub(super) const LINES_MAX: usize = 5;
/// The graph of records begins with so many sums, one for each outcome.
const OUTCOMES: usize = 4;

type Key = (GraphKind, Option<PartitionId>, Lang);

#[derive(Debug)]
pub struct Graphs {
    pub monitor: Monitor,
    made: RefCell<Vec<(Key, Rc<Prepared>)>>,
}

#[derive(Debug)]
pub(crate) struct Prepared {
    pub graph: Graph,
    /// The lines that are drawn, by their index.
    pub drawn: Vec<(usize, Pyramid)>,
}

/// Where a graph is in the charts.
#[derive(Clone, Debug)]
pub struct PlacedGraph {
    pub kind: GraphKind,
    /// From its title to the end of its plot.
    pub rect: Rect,
    /// Whether it has the title. That of a later run stands below the earlier run's.
    pub has_title: bool,
    /// That of its run.
    pub(super) end: Time,
    pub(super) prepared: Rc<Prepared>,
    /// For each line that is drawn, the place of its value beside its name.
    pub(super) slots: Vec<Rect>,
}

impl Graphs {
    pub(super) fn new(analysis: &Rc<Analysis>) -> Graphs {
        Graphs { monitor: Monitor::new(analysis), made: RefCell::default() }
    }

    pub(super) fn get(&self, kind: GraphKind, partition: PartitionId, lang: Lang) -> Rc<Prepared> {
        let key = (kind, kind.is_of_partition().then_some(partition), lang);
        let mut made = self.made.borrow_mut();
        if let Some((_, known)) = made.iter().find(|(known, _)| *known == key) {
            return Rc::clone(known);
        }
        made.retain(|((known, ..), _)| *known != kind);
        let prepared = Rc::new(Prepared::new(self.monitor.graph(kind, partition, lang)));
        made.push((key, Rc::clone(&prepared)));
        prepared
    }
}

impl Prepared {
    /// Of too many lines it draws those that move most, and then those with a gap.
    fn new(graph: Graph) -> Prepared {
        let mut chosen = Vec::from_iter(0..graph.lines.len());
        if graph.kind == GraphKind::Records {
            chosen.truncate(OUTCOMES);
        }
        let interest = Vec::from_iter(graph.lines.iter().map(|line| {
            let lowest = line.values.iter().map(|(_, value)| value).min().unwrap_or(0);
            Reverse((line.values.highest() - lowest, line.known != [(Time::ZERO, Time::NEVER)]))
        }));
        order::sort_by_key(&mut chosen, |index| interest[*index]);
        chosen.truncate(LINES_MAX);
        order::sort(&mut chosen);
        let with_pyramid = |index: usize| (index, Pyramid::new(&graph.lines[index].values));
        Prepared { drawn: chosen.into_iter().map(with_pyramid).collect(), graph }
    }

    pub(super) fn lines(&self) -> impl Iterator<Item = (&Line, &Pyramid)> {
        self.drawn.iter().map(|(index, pyramid)| (&self.graph.lines[*index], pyramid))
    }
}

impl PlacedGraph {
    /// The name of each line that is drawn, and its value at an instant.
    pub fn read(&self, time: Time) -> Vec<(String, String)> {
        let text = |value| value_text(self.kind.unit(), value);
        let value = |line: &Line| {
            line.at(time).filter(|_| time <= self.end).map_or_else(|| "–".to_owned(), text)
        };
        self.prepared.lines().map(|(line, _)| (line.name.clone(), value(line))).collect()
    }
}

pub(super) fn value_text(unit: Unit, value: i64) -> String {
    match unit {
        Unit::Time => rough_duration(Micros(value.unsigned_abs())),
        Unit::PerSecond => count(value) + "/s",
        Unit::Percent => count(value) + "%",
        Unit::Count => count(value),
    }
}
