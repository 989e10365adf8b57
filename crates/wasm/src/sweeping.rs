//! A table of runs: at once for the call `sweep`, and in steps for `<high-water sweep>`.

use crate::options::{SweepOptions, language};
use crate::refusal::Refusal;
use crate::{argument, to_js};
use highwater_chart::svg;
use highwater_scenario::{compile, link};
use highwater_sim::pause::resume;
use highwater_sweep::{Cell, FAILURE, Failure, Grid, Shown, Sweep, Table};
use highwater_words::count;
use js_sys::JsString;
use serde::Serialize;
use std::pin::Pin;
use wasm_bindgen::prelude::*;

/// Runs a table of values, or of designs against failures, as `highwater sweep --json` does.
///
/// # Errors
/// If a design has errors, or an option is invalid.
#[cfg(feature = "tools")]
#[wasm_bindgen(unchecked_return_type = "Sweep")]
pub fn sweep(
    text: JsString,
    #[wasm_bindgen(unchecked_param_type = "SweepOptions")] options: JsValue,
) -> Result<JsValue, JsValue> {
    let mut sweeping = FigureSweep::new(text, options)?;
    while sweeping.step() {}
    Ok(to_js(&sweeping.table.report()))
}

/// What no run changes.
#[derive(Serialize)]
struct Frame<'a> {
    corner: &'a str,
    /// The name and the detail of each.
    columns: Vec<[&'a str; 2]>,
    rows: &'a [String],
    link: Option<String>,
    /// The CSS that declares the colours of pictures.
    colours: String,
    words: Words,
}

#[derive(Serialize)]
struct Words {
    running: &'static str,
    stop: &'static str,
    go_on: &'static str,
    not_run: &'static str,
    open: &'static str,
}

#[derive(Serialize)]
struct News {
    headline: [String; 2],
    notes: Vec<String>,
    progress: String,
    cells: Vec<LinkedCell>,
}

#[derive(Serialize)]
struct LinkedCell {
    shade: &'static str,
    lines: Vec<String>,
    verdict: String,
    link: Option<String>,
}

#[wasm_bindgen(skip_typescript)]
pub struct FigureSweep {
    table: Table,
    frame: Grid,
    /// The numbers of the cells, in the order in which they run and are shown.
    order: Vec<usize>,
    done: usize,
    work: Option<Pin<Box<dyn Future<Output = Cell>>>>,
}

#[wasm_bindgen]
impl FigureSweep {
    #[wasm_bindgen(constructor, skip_typescript)]
    pub fn new(text: JsString, options: JsValue) -> Result<FigureSweep, JsValue> {
        let table = table(argument::text(text)?, argument::options(options)?)?;
        let (frame, order) = (table.frame(), table.reading_order());
        Ok(FigureSweep { table, frame, order, done: 0, work: None })
    }

    /// Does a moment of work. Whether there is more to do.
    #[wasm_bindgen(skip_typescript)]
    pub fn step(&mut self) -> bool {
        let Some(&number) = self.order.get(self.done) else { return false };
        let work = self.work.get_or_insert_with(|| {
            let (job, lang) = (self.table.job(number), self.table.lang);
            Box::pin(async move { job.run(lang).await })
        });
        if let Some(cell) = resume(work.as_mut()) {
            self.table.cells[number] = Some(cell);
            self.work = None;
            self.done += 1;
        }
        self.done < self.order.len()
    }

    /// How many cells have run.
    #[wasm_bindgen(skip_typescript)]
    pub fn done(&self) -> usize {
        self.done
    }

    #[wasm_bindgen(skip_typescript)]
    pub fn frame(&self) -> JsValue {
        let (grid, t) = (&self.frame, highwater_words::sweep(self.table.lang));
        to_js(&Frame {
            corner: &grid.corner,
            columns: grid.columns.iter().map(|it| [&*it.name, &*it.detail]).collect(),
            rows: &grid.rows,
            link: self.table.fragment().ok(),
            colours: svg::parts("hw", &[], (0.0, 0.0)).0,
            words: Words {
                running: t.running,
                stop: highwater_words::page(self.table.lang).compare_stop,
                go_on: t.go_on,
                not_run: t.not_run,
                open: t.open_table,
            },
        })
    }

    /// What the runs have changed, without the first `known` cells.
    #[wasm_bindgen(skip_typescript)]
    pub fn news(&self, known: usize) -> JsValue {
        let (table, lang) = (&self.table, self.table.lang);
        let Grid { headline, notes, cells, .. } = table.filled(&self.frame);
        let linked = |(shown, &number): (Option<Shown>, &usize)| {
            let Shown { shade, lines } = shown?;
            let verdict = table.cells[number].as_ref()?.sentence(lang);
            let encode = |script: String| link::encode(&script, &link::View::default()).ok();
            let link = table.script(number).and_then(encode);
            Some(LinkedCell { shade: shade.word(), lines, verdict, link })
        };
        let cells = cells.into_iter().zip(&self.order).skip(known).map_while(linked).collect();
        let (done, all) = (count(self.done), count(self.order.len()));
        let progress = highwater_words::sweep(lang).progress(&done, &all);
        to_js(&News { headline, notes, progress, cells })
    }
}

fn table(first: String, options: SweepOptions) -> Result<Table, Refusal> {
    let SweepOptions { vary, with, failures, lang } = options;
    let lang = language(lang.as_deref());
    let designs = Vec::from_iter([first].into_iter().chain(with));
    for design in &designs {
        let compiled = compile(design);
        if compiled.plan.is_none() {
            return Err(Refusal::design(&compiled.diagnostics, design, lang));
        }
    }
    if let Some(problem) = failures.iter().find_map(|it| Failure::of_user(it).problem(lang)) {
        return Err(Refusal::option(problem));
    }
    let sweep = Sweep { asked: vary, designs, failures };
    let table = Table::new(sweep, lang).map_err(Refusal::option)?;
    if !table.sweep.failures.is_empty() && !table.has_failures() {
        return Err(Refusal::option(format!("to test further failures, also vary `{FAILURE}`")));
    }
    Ok(table)
}
