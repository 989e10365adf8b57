//! `highwater sweep`: a table of runs, on every core.

use crate::failure::Failure;
use crate::paint::Paint;
use crate::{Answer, json, run, source, table};
use clap::{Args, ValueEnum};
use highwater_chart::grid::{self, Grid, Shade};
use highwater_scenario::link::PLAYGROUND;
use highwater_scenario::{Lang, title};
use highwater_sim::pause::at_once;
use highwater_sweep::{Cell, FAILURE, Sweep, Table};
use std::io::{self, Write};
use std::path::Path;

#[derive(Args, Debug)]
pub(crate) struct Arguments {
    /// Script to read
    pub file: String,
    /// One or two things to vary: `failure`, a setting (`acks`, `min.insync.replicas=1..3`,
    /// `web:acks=1,all`), the length of a fault (`for=1s..20s:2s`, or `for@LINE=...`), `seed` or
    /// `kafka`
    #[arg(required = true, num_args = 1..=2, value_name = "NAME[=VALUES]")]
    varied: Vec<String>,
    /// Another design, as a further column
    #[arg(long, value_name = "FILE")]
    with: Vec<String>,
    /// A file with the actions of another failure, as a further row
    #[arg(long, value_name = "FILE")]
    failure: Vec<String>,
    /// Format of the result (docs/reference/before-after-json.md describes JSON and CSV)
    #[arg(long, value_enum, default_value_t = Format::Table, conflicts_with = "json")]
    format: Format,
    /// The same as --format json
    #[arg(long)]
    json: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
enum Format {
    Table,
    Markdown,
    Csv,
    Json,
    Svg,
    Link,
}

pub(crate) fn run(options: &Arguments, lang: Lang, out: &mut impl Write) -> Answer {
    let mut table = Table::new(read(options, lang)?, lang)?;
    if !options.failure.is_empty() && !table.has_failures() {
        let help = format!("write `{FAILURE}` after the script's name");
        return Err(Failure::new("--failure adds a row to the table of failures", help));
    }
    if options.format == Format::Link {
        writeln!(out, "{PLAYGROUND}{}", table.fragment().map_err(|it| it.message(lang))?)?;
        return Ok(true);
    }
    let cell = |number| Some(at_once(table.job(number).run(lang)));
    table.cells =
        crate::progress::map(highwater_words::sweep(lang).running, table.cells.len(), cell);
    let mut cells = table.cells.iter().flatten();
    if let Some(Some(Cell::CannotRun(reason))) = table.cells.first()
        && cells.all(|cell| matches!(cell, Cell::CannotRun(_)))
    {
        return Err(Failure::new("the script can't run with any of these values", reason.clone()));
    }
    match if options.json { Format::Json } else { options.format } {
        Format::Json => json::write(&table.report(), out)?,
        Format::Csv => write!(out, "{}", table.csv())?,
        Format::Markdown => write!(out, "{}", table.markdown(highwater_scenario::link::public()))?,
        Format::Svg => write!(out, "{}", table.picture(false))?,
        Format::Table | Format::Link => write_table(&table, out)?,
    }
    match table.untested().filter(|_| !table.breaks_limits()) {
        Some(number) => {
            let message = format!("the limits weren't tested in `{}`", table.cell_name(number));
            let why = table.cells[number].iter().map(|cell| cell.sentence(lang));
            Err(Failure::new(message, String::from_iter(why)))
        }
        None => Ok(!table.breaks_limits()),
    }
}

/// A link to a table brings its designs and failures along.
fn read(options: &Arguments, lang: Lang) -> Result<Sweep, Failure> {
    let mut sweep = Sweep { asked: options.varied.clone(), ..Sweep::default() };
    let is_named =
        options.varied.iter().any(|it| it.starts_with(FAILURE)) || !options.with.is_empty();
    for argument in [&options.file].into_iter().chain(&options.with) {
        // A setup gets a failure to show, unless the table brings its own.
        let read = if is_named { source::read_for_search } else { source::read };
        let source = read(argument, lang)?;
        run::planned(&source)?;
        let linked = source.sweep.clone().unwrap_or_default();
        sweep.failures.extend(linked.failures);
        if !linked.designs.is_empty() {
            sweep.designs.extend(linked.designs);
            continue;
        }
        let path = source.file.as_ref().map(|_| argument).or(source.imported_from.as_ref());
        let name = path.and_then(|path| Path::new(path).file_name()?.to_str());
        // A title would move the lines that `for@LINE` names.
        let keeps_lines = options.varied.iter().any(|it| it.starts_with("for@"));
        sweep.designs.push(match name.filter(|_| is_named && !keeps_lines) {
            Some(name) if title::own(&source.text).is_none() => title::set(&source.text, name),
            _ => source.text,
        });
    }
    for argument in &options.failure {
        let source = source::read_as_written(argument, lang)?;
        if let Some(problem) = highwater_sweep::Failure::of_user(&source.text).problem(lang) {
            return Err(format!("{}: {problem}", source.name).into());
        }
        sweep.failures.push(source.text);
    }
    Ok(sweep)
}

fn write_table(table: &Table, out: &mut impl Write) -> io::Result<()> {
    let (grid, paint) = (table.grid(), Paint::of_stdout());
    let [good, bad] = &grid.headline;
    let headline = [paint.bold(good), paint.red(bad)].into_iter().zip(&grid.headline);
    for (painted, _) in headline.filter(|(_, text)| !text.is_empty()) {
        writeln!(out, "{painted}")?;
    }
    let detailed = grid.columns.iter().filter(|column| !column.detail.is_empty());
    for column in detailed.clone() {
        writeln!(out, "  {}: {}", column.name, column.detail)?;
    }
    if detailed.count() > 0 {
        writeln!(out)?;
    }
    let (rows, shades): (Vec<_>, Vec<_>) = lines(table, &grid).into_iter().unzip();
    let painted = |row: usize, column: usize, text: &str| match column.checked_sub(1) {
        _ if row == 0 => paint.bold(text),
        None => paint.bold(text),
        Some(column) => match shades[row].get(column) {
            Some(Shade::Bad) => paint.red(text),
            Some(Shade::Fair | Shade::Serious) => paint.yellow(text),
            Some(Shade::Good) => paint.green(text),
            _ => text.to_owned(),
        },
    };
    table::write(&rows, painted, out)?;
    // These cells have no room for their reasons.
    let t = highwater_words::sweep(table.lang);
    let numbered = table.reading_order().into_iter().zip(grid.cells.iter().flatten());
    for (number, _) in numbered.filter(|(_, cell)| [t.invalid, t.other].contains(&&*cell.lines[0]))
    {
        let cell = table.cells[number].iter().filter(|_| !has_verdicts(table, &grid));
        for cell in cell {
            writeln!(out, "  {}: {}", table.cell_name(number), cell.sentence(table.lang))?;
        }
    }
    if !grid.notes.is_empty() {
        writeln!(out, "\n{}", grid.notes.join("\n"))?;
    }
    Ok(())
}

/// A single column of single runs leaves room for them.
fn has_verdicts(table: &Table, grid: &Grid) -> bool {
    grid.columns.len() == 1 && !table.has_failures()
}

/// The lines of the terminal, each with the shades of its cells. A cell can take several lines.
fn lines(table: &Table, grid: &Grid) -> Vec<(Vec<String>, Vec<Shade>)> {
    let first_row = table.reading_order().into_iter().take(grid.columns.len());
    let names = first_row.map(|number| table.short_name(number));
    let mut all = vec![([grid.corner.clone()].into_iter().chain(names).collect(), Vec::new())];
    let shown = |cell: &grid::Cell| if cell.shade == Shade::Void { 1 } else { cell.lines.len() };
    for (row, (name, cells)) in grid.by_rows().enumerate() {
        let cells = Vec::from_iter(cells.iter().flatten());
        for line in 0..cells.iter().map(|cell| shown(cell)).max().unwrap_or(0) {
            let words = cells.iter().map(|cell| cell.lines[..shown(cell)].get(line));
            let verdict = table.cells[row].as_ref().filter(|_| has_verdicts(table, grid));
            let verdict = verdict.filter(|_| line == 0).map(|cell| cell.sentence(table.lang));
            let words = [(line == 0).then_some(name)].into_iter().chain(words);
            let words = words.map(|it| it.cloned().unwrap_or_default()).chain(verdict);
            all.push((words.collect(), cells.iter().map(|cell| cell.shade).collect()));
        }
    }
    all
}
