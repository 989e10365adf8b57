//! One value over time, with gaps.

use highwater_protocol::{Micros, Time, order};
use highwater_sim::Series;
use highwater_sim::ledger::{Interval, clipped, steps};

/// What stands for a stretch of a line in a table.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Summary {
    Highest,
    Lowest,
    Mean,
    /// The value at its start.
    First,
}

#[derive(Clone, Debug)]
pub struct Line {
    pub name: String,
    /// In a gap, it keeps the value from before.
    pub values: Series,
    /// The times between the gaps, ascending and without their ends.
    pub known: Vec<Interval>,
    pub(crate) summary: Summary,
}

impl Line {
    /// `points` ascend, and the last of one instant counts. `None` begins a gap.
    pub(crate) fn new(name: &str, points: &mut dyn Iterator<Item = (Time, Option<i64>)>) -> Line {
        let (mut values, mut known) = (Series::default(), Vec::<Interval>::new());
        let mut points = points.peekable();
        while let Some((time, value)) = points.next() {
            if points.peek().is_some_and(|next| next.0 == time) {
                continue;
            }
            match (known.last_mut().filter(|last| last.1 == Time::NEVER), value) {
                (Some(open), None) => open.1 = time,
                (None, Some(_)) => known.push((time, Time::NEVER)),
                _ => {}
            }
            value.inspect(|value| values.push(time, *value));
        }
        Line { name: name.to_owned(), values, known, summary: Summary::Highest }
    }

    /// A value that can change only at these times, which may be in any order.
    pub(crate) fn sampled(
        name: &str,
        mut times: Vec<Time>,
        value_at: &dyn Fn(Time) -> Option<i64>,
    ) -> Line {
        order::sort(&mut times);
        times.dedup();
        Line::new(name, &mut times.into_iter().map(|time| (time, value_at(time))))
    }

    /// By how much a count rose in each second of a run. `count_at` is the count at an instant.
    pub(crate) fn rate(name: &str, end: Time, count_at: &dyn Fn(Time) -> i64) -> Line {
        let mut before = 0;
        let mut rises = steps(end, Micros::from_secs(1)).map(|(from, to)| {
            // The run's last instant belongs to a second that it doesn't have.
            let count = count_at(Time(to.min(end).0.saturating_sub(1)));
            (from, Some(count - std::mem::replace(&mut before, count)))
        });
        Line::new(name, &mut rises).with(Summary::Mean)
    }

    /// The sum of those lines that have a value.
    pub(crate) fn sum(name: &str, lines: &[Line]) -> Line {
        let mut times = Vec::new();
        lines.iter().for_each(|line| times.extend(line.changes()));
        let sum = |time| lines.iter().filter_map(|line| line.at(time)).reduce(|a, b| a + b);
        Line::sampled(name, times, &sum).with(lines[0].summary)
    }

    pub(crate) fn with(self, summary: Summary) -> Line {
        Line { summary, ..self }
    }

    /// When its value changes, and when its gaps begin and end.
    pub(crate) fn changes(&self) -> Vec<Time> {
        let mut times = times(&self.values);
        times.extend(self.known.iter().flat_map(|(from, to)| [*from, *to]));
        times.retain(|time| *time != Time::NEVER);
        times
    }

    pub fn at(&self, time: Time) -> Option<i64> {
        clipped(&self.known, (time, time + Micros(1))).next()?;
        self.values.at(time)
    }

    /// A thousand times the value that stands for a stretch. `None` if all of that is a gap.
    pub(crate) fn summarise(&self, stretch: Interval) -> Option<i64> {
        let (mut found, mut area, mut length) = (None::<i64>, 0.0, 0.0);
        for (from, mut to) in clipped(&self.known, stretch) {
            let last = self.values.count_until(Time(to.0 - 1));
            for index in (self.values.count_until(from) - 1..last).rev() {
                let (since, value) = self.values.get(index);
                let held = to.since(since.max(from)).0 as f64;
                area += value as f64 * held;
                length += held;
                to = since;
                found = found.or(Some(value)).map(|known| match self.summary {
                    Summary::Lowest => known.min(value),
                    _ => known.max(value),
                });
            }
        }
        match self.summary {
            Summary::First => self.at(stretch.0).map(|value| value * 1_000),
            Summary::Mean => found.map(|_| (area * 1e3 / length).round() as i64),
            _ => found.map(|value| value * 1_000),
        }
    }
}

pub(crate) fn times(series: &Series) -> Vec<Time> {
    series.iter().map(|(time, _)| time).collect()
}
