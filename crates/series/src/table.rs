//! Graphs at regular times, and as CSV.

use crate::{GraphKind, Monitor, Unit};
use highwater_protocol::{Micros, PartitionId};
use highwater_sim::ledger::{Timeline, steps};
use highwater_words::Lang;
use std::fmt::{self, Write};

pub const ROWS_MAX: u64 = 100_000;

/// Row `n` is about the time from `n * every` until the next row.
#[derive(Clone, Debug)]
pub struct Table {
    pub every: Micros,
    pub columns: Vec<Column>,
    lang: Lang,
}

#[derive(Clone, Debug)]
pub struct Column {
    pub kind: GraphKind,
    pub partition: Option<String>,
    /// That of its line.
    pub name: String,
    pub values: Vec<Option<Thousandths>>,
}

/// A number with three decimals.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Thousandths(pub i64);

impl fmt::Display for Thousandths {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (sign, size) = (if self.0 < 0 { "-" } else { "" }, self.0.unsigned_abs());
        let text = format!("{sign}{}.{:03}", size / 1_000, size % 1_000);
        f.write_str(text.trim_end_matches('0').trim_end_matches('.'))
    }
}

impl Monitor {
    /// The table of those of the `kinds` that the run has. By default a row is a second, or longer
    /// in a run of more than an hour.
    ///
    /// # Errors
    /// The shortest step, if `every` is shorter or no whole number of milliseconds.
    pub fn table(
        &self,
        kinds: &[GraphKind],
        partition: PartitionId,
        every: Option<Micros>,
        lang: Lang,
    ) -> Result<Table, Micros> {
        let end = self.analysis.run.now();
        let every = every.unwrap_or(Timeline::step_until(end));
        let least = Micros::from_millis(end.0.div_ceil(1_000 * ROWS_MAX).max(1));
        if every < least || !every.0.is_multiple_of(1_000) {
            return Err(least);
        }
        let mut columns = Vec::new();
        for &kind in kinds.iter().filter(|kind| self.has(**kind)) {
            let graph = self.graph(kind, partition, lang);
            let divisor = if kind.unit() == Unit::Time { 1_000 } else { 1 };
            for line in graph.lines {
                let value = |step| Some(Thousandths(line.summarise(step)? / divisor));
                let values = steps(end, every).map(value).collect();
                columns.push(Column {
                    kind,
                    partition: graph.partition.clone(),
                    name: line.name,
                    values,
                });
            }
        }
        Ok(Table { every, columns, lang })
    }
}

impl Table {
    /// It begins with a byte order mark if it needs one: without, spreadsheets misread UTF-8.
    pub fn csv(&self) -> String {
        let mut text = format!("{} (s)", highwater_words::graph(self.lang).time);
        for column in &self.columns {
            let _ = write!(text, ",\"{}\"", column.heading(self.lang).replace('"', "\"\""));
        }
        if !text.is_ascii() {
            text.insert(0, '\u{feff}');
        }
        for row in 0..self.columns.first().map_or(0, |column| column.values.len()) {
            let _ = write!(text, "\n{}", Thousandths((self.every.as_millis() * row as u64) as i64));
            for column in &self.columns {
                text.push(',');
                column.values[row].inspect(|value| _ = write!(text, "{value}"));
            }
        }
        text + "\n"
    }
}

impl Column {
    /// `Write latency: web (ms)`
    fn heading(&self, lang: Lang) -> String {
        let (kind, words) = (self.kind, highwater_words::chart(lang));
        let mut title = if kind.is_metric() { kind.word() } else { kind.title(lang) }.to_owned();
        if let Some(partition) = &self.partition {
            title = words.listed(&title, partition);
        }
        let heading = words.says(&title, &self.name);
        match kind.unit().symbol() {
            "" => heading,
            unit => format!("{heading} ({unit})"),
        }
    }
}
