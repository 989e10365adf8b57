//! What the page shows of a session.

use crate::view::{Chosen, Editor, Part, Sheet, Variable};
use crate::{Session, is_against_failures};
use highwater_scenario::vary::{self, Axis, Variations};
use highwater_scenario::{Severity, compile, link};
use highwater_sweep::{FAILURE, Failure, Table, design};
use highwater_words::{Lang, count};

impl Session {
    pub fn sheet(&self) -> Sheet {
        let table = self.table.as_ref();
        Sheet {
            number: self.opening.number,
            problem: self.problem.clone(),
            grid: table.zip(self.frame.grid.as_ref()).map(|(table, frame)| table.filled(frame)),
            is_running: self.queue.is_running(),
            editor: self.editing.and_then(|part| self.editor(part)),
            chosen: table.zip(self.chosen).and_then(|(table, place)| chosen(table, place)),
            can_undo: !self.undo.is_empty(),
            ..self.frame.clone()
        }
    }

    pub(crate) fn new_frame(&self) -> Sheet {
        let is_against_failures = is_against_failures(&self.sweep);
        let (offered, varied) = self.variables(is_against_failures);
        let mut frame = Sheet { is_against_failures, offered, varied, ..Sheet::default() };
        let Some(table) = &self.table else { return frame };
        let grid = table.frame();
        let first_row = table.reading_order().into_iter().take(grid.columns.len());
        let design = |number| is_against_failures.then(|| Part::Design(table.design_of(number)));
        let usual = grid.rows.len().saturating_sub(self.sweep.failures.len());
        let failure = |row: usize| row.checked_sub(usual).filter(|_| is_against_failures);
        frame.column_parts = first_row.map(design).collect();
        frame.row_parts = (0..grid.rows.len()).map(|row| failure(row).map(Part::Failure)).collect();
        if is_against_failures {
            frame.offers = self.offers().into_iter().map(|(name, ..)| name).collect();
        }
        Sheet { grid: Some(grid), link: table.fragment().unwrap_or_default(), ..frame }
    }

    /// What can be varied besides the failure, and what is.
    fn variables(&self, is_against_failures: bool) -> (Vec<Variable>, Vec<Variable>) {
        let Some(script) = self.sweep.designs.first() else { return Default::default() };
        let variable = |axis: Axis| Variable {
            label: axis.label(self.lang),
            name: axis.name,
            values: axis.values,
        };
        let asked = self.sweep.asked.iter().filter(|it| !it.starts_with(FAILURE)).cloned();
        let axes = Variations::new(script, &Vec::from_iter(asked)).map(|all| all.axes);
        let varied = Vec::from_iter(axes.unwrap_or_default().into_iter().map(variable));
        let mut offered = Vec::from_iter(vary::offered(script).into_iter().map(variable));
        offered.retain(|it| !is_against_failures || it.name != "seed" && !it.name.contains('@'));
        // The form begins with the first one, so that should make a difference.
        let deciding =
            offered.iter().position(|it| Some(&it.name) == self.opening.deciding.as_ref());
        if let Some(place) = deciding {
            offered[..=place].rotate_right(1);
        }
        for own in &varied {
            if offered.iter().all(|it| it.name != own.name) {
                offered.push(own.clone());
            }
        }
        (offered, varied)
    }

    fn editor(&self, part: Part) -> Option<Editor> {
        let (text, lang) = (self.text(part)?.clone(), self.lang);
        let (name, problem, controls) = match part {
            Part::Design(index) => {
                let plan = design::planned(&text, lang);
                let controls = plan.iter().flat_map(|plan| {
                    design::CONTROLS
                        .map(|(key, values)| control(key, values, design::value_of(plan, key)))
                });
                let controls = controls.collect();
                (
                    design::name(index, &text),
                    plan.err().and_then(|_| first_error(&text, lang)),
                    controls,
                )
            }
            Part::Failure(_) => {
                let name = highwater_words::sweep(lang).failure.to_owned();
                (name, Failure::of_user(&text).problem(lang), Vec::new())
            }
        };
        let can_remove = matches!(part, Part::Failure(_)) || self.sweep.designs.len() > 1;
        let problem = problem.filter(|_| !text.trim().is_empty());
        Some(Editor { part, name, text, version: self.version, problem, controls, can_remove })
    }
}

/// With its line.
fn first_error(text: &str, lang: Lang) -> Option<String> {
    let mut all = compile(text).diagnostics.into_iter();
    let error = all.find(|found| found.severity() == Severity::Error)?;
    let line = text[..error.span.range().start].matches('\n').count() + 1;
    Some(highwater_words::page(lang).lesson_fault(&count(line), &error.message(lang)))
}

fn control(key: &str, values: &[&str], value: String) -> (Variable, String) {
    let mut values = Vec::from_iter(values.iter().map(|it| (*it).to_owned()));
    if !values.contains(&value) {
        values.push(value.clone());
    }
    (Variable { name: key.to_owned(), label: key.to_owned(), values }, value)
}

fn chosen(table: &Table, place: usize) -> Option<Chosen> {
    let number = *table.reading_order().get(place)?;
    let cell = table.cells[number].as_ref()?;
    let tried = cell.ran().filter(|_| table.has_failures()).map(|ran| {
        let actions = ran.tried.script.lines().filter(|line| line.starts_with("at "));
        let actions = actions.map(|line| Vec::from_iter(line.split_whitespace()).join(" "));
        let lines = Vec::from_iter(actions.take(3).map(|line| format!("`{line}`")));
        let runs = highwater_words::sweep(table.lang).worst_of(&count(ran.tried.runs));
        format!("{runs} {}", lines.join("; "))
    });
    Some(Chosen {
        place,
        name: table.cell_name(number),
        sentence: cell.sentence(table.lang),
        is_bad: cell.ran().is_some_and(|ran| ran.result.tone == "bad"),
        tried: tried.unwrap_or_default(),
        run: table.script(number).and_then(|script| link::encode_exact(&script).ok()),
    })
}
