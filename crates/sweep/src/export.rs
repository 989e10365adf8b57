//! A table as Markdown, CSV, JSON and a picture.

use crate::cell::Cell;
use crate::table::Table;
use highwater_chart::grid::Heading;
use highwater_explain::message::join;
use highwater_report::FORMAT;
use highwater_report::diff::{RunResultReport, SweepReport, SweepRunReport};
use highwater_scenario::link::picture::svg_with;

/// The columns of the CSV that only a table with failures has.
const TRIED: [&str; 4] = ["runs", "single_copy_us", "failed_limits", "other_runs"];

impl Table {
    /// Why a cell has no run, or its verdict.
    fn sentence(&self, cell: Option<&Cell>) -> String {
        let not_run = || highwater_words::sweep(self.lang).not_run.to_owned();
        cell.map_or_else(not_run, |cell| cell.sentence(self.lang))
    }

    pub fn report(&self) -> SweepReport {
        let run = |(number, cell): (usize, &Option<Cell>)| {
            let ran = cell.as_ref().and_then(Cell::ran);
            let tried = ran.filter(|_| self.has_failures()).map(|ran| {
                let script = highwater_scenario::secrets::mask(&ran.tried.script).into_owned();
                highwater_report::diff::TriedReport { script, ..ran.tried.clone() }
            });
            SweepRunReport {
                values: self.values(number),
                result: ran.map(|ran| ran.result.clone()),
                error: ran.is_none().then(|| self.sentence(cell.as_ref())),
                tried,
            }
        };
        SweepReport {
            format: FORMAT,
            varied: self.named_axes().iter().map(|axis| axis.name.clone()).collect(),
            runs: self.cells.iter().enumerate().map(run).collect(),
        }
    }

    pub fn csv(&self) -> String {
        let report = self.report();
        let tried_columns = if self.has_failures() { &TRIED[..] } else { &[] };
        let names = ["tone"].into_iter().chain(COLUMNS.map(|(name, _)| name)).chain(["verdict"]);
        let names = names.chain(tried_columns.iter().copied()).map(String::from);
        let mut rows = vec![Vec::from_iter(report.varied.into_iter().chain(names))];
        for SweepRunReport { mut values, result, error, tried } in report.runs {
            let figure = |(_, of): Column| result.as_ref().map(|it| of(it).to_string());
            values.push(result.as_ref().map(|it| it.tone.clone()).unwrap_or_default());
            values.extend(COLUMNS.map(figure).map(Option::unwrap_or_default));
            values.extend(result.map(|it| it.verdict).or(error));
            values.extend(tried.into_iter().flat_map(|it| {
                let (limits, others) = (it.failed_limits.join("; "), it.other_runs.join("; "));
                [it.runs.to_string(), it.single_copy_us.to_string(), limits, others]
            }));
            values.resize(rows[0].len(), String::new());
            rows.push(values);
        }
        let mut writer = csv::Writer::from_writer(Vec::new());
        for row in rows {
            writer.write_record(row.into_iter().map(as_text)).expect("the rows have one length");
        }
        let text =
            String::from_utf8_lossy(&writer.into_inner().expect("it is in memory")).into_owned();
        // Without a byte order mark, Excel reads such letters in the local code page.
        let needs_mark = text.chars().any(|c| !c.is_ascii() && c.is_alphabetic());
        if needs_mark { format!("\u{feff}{text}") } else { text }
    }

    /// `address` is that of the playground, if the text is to link to the table.
    pub fn markdown(&self, address: Option<&str>) -> String {
        let (t, grid) = (highwater_words::sweep(self.lang), self.grid());
        let line = |first: &str, rest: Vec<String>| {
            format!("| {} | {} |\n", escaped(first), rest.join(" | "))
        };
        let heading = |Heading { name, detail }: &Heading| match detail.is_empty() {
            true => escaped(name),
            false => format!("{}: {}", escaped(name), escaped(detail)),
        };
        let headline =
            grid.headline.iter().filter(|it| !it.is_empty()).cloned().reduce(|a, b| join(&a, &b));
        let mut text = headline.map(|it| format!("**{}**\n\n", escaped(&it))).unwrap_or_default();
        text += &line(&grid.corner, grid.columns.iter().map(heading).collect());
        text += &format!("|{}\n", "---|".repeat(grid.columns.len() + 1));
        for (name, cells) in grid.by_rows() {
            let cell = |cell: &Option<highwater_chart::grid::Cell>| {
                let Some(cell) = cell else { return t.not_run.to_owned() };
                let mut lines = Vec::from_iter(cell.lines.iter().map(|line| escaped(line)));
                if cell.shade >= highwater_chart::grid::Shade::Serious {
                    lines[0] = format!("**{}**", lines[0]);
                }
                lines.join(t.between)
            };
            text += &line(name, cells.iter().map(cell).collect());
        }
        let origin = highwater_words::tour(self.lang).simulated("Highwater");
        let link = address.zip(self.fragment().ok());
        let origin = link.map_or(origin.clone(), |(address, fragment)| {
            format!("[{origin}]({address}{fragment})")
        });
        for note in grid.notes.iter().map(|note| escaped(note)).chain([origin]) {
            text += &format!("\n{note}\n");
        }
        text
    }

    /// An SVG document that carries the table's link.
    pub fn picture(&self, is_dark: bool) -> String {
        let svg = self.grid().picture(self.lang, is_dark);
        self.fragment().map_or(svg.clone(), |fragment| svg_with(&svg, &fragment))
    }
}

type Column = (&'static str, fn(&RunResultReport) -> u64);

const COLUMNS: [Column; 10] = [
    ("lost", |it| it.lost),
    ("skipped", |it| it.skipped),
    ("at_risk", |it| it.at_risk),
    ("duplicated", |it| it.duplicated),
    ("repeated", |it| it.repeated),
    ("failed", |it| it.failed),
    ("reordered", |it| it.reordered),
    ("writes_stopped_us", |it| it.writes_stopped_us),
    ("reads_stopped_us", |it| it.reads_stopped_us),
    ("latency_us", |it| it.latency_us),
];

/// A cell that a spreadsheet doesn't take for a formula.
fn as_text(cell: String) -> String {
    let is_formula = cell.starts_with(['=', '+', '-', '@']) && cell.parse::<i64>().is_err();
    if is_formula { format!("'{cell}") } else { cell }
}

/// A text that Markdown shows as it is, also in a table.
fn escaped(text: &str) -> String {
    let sign = |c: char| "\\|*_[]<&".contains(c).then_some('\\').into_iter().chain([c]);
    text.chars().filter(|c| *c != '`').flat_map(sign).collect()
}
