//! The words around the cells: headings, and what was tried.

use crate::cell::Ran;
use crate::design::{self, letter, planned};
use crate::job::SHIFTS;
use crate::table::{FAILURE, Table};
use highwater_chart::grid::{Grid, Heading};
use highwater_protocol::order;
use highwater_scenario::Plan;
use highwater_words::count;

impl Table {
    pub fn grid(&self) -> Grid {
        self.filled(&self.frame())
    }

    /// The grid without anything that depends on a run. It takes the longest to make.
    pub fn frame(&self) -> Grid {
        let (numbers, rows) = (self.reading_order(), &self.axes[self.row_axis()]);
        let first_row = &numbers[..numbers.len() / rows.values.len()];
        let names = self.failures.iter().map(|failure| failure.name(self.lang).to_owned());
        Grid {
            notes: self.caveats(),
            corner: rows.label.clone(),
            columns: first_row.iter().map(|number| self.heading(*number)).collect(),
            rows: if self.has_failures() { names.collect() } else { rows.values.clone() },
            ..Grid::default()
        }
    }

    /// A [`Table::frame`] with the cells that are known now.
    pub fn filled(&self, frame: &Grid) -> Grid {
        let shown = |number: usize| Some(self.cells[number].as_ref()?.shown(self.lang));
        let cells = self.reading_order().into_iter().map(shown).collect();
        let mut grid = Grid { cells, ..frame.clone() };
        if self.has_failures() && self.cells.iter().all(Option::is_some) {
            let t = highwater_words::sweep(self.lang);
            grid.notes.push(t.runs(&count(self.ran().map(|it| it.tried.runs).sum::<u32>())));
            // The recording `ts1` lost more records than any seed.
            if self.ran().any(Ran::has_loss_within_limits) {
                grid.notes.push(t.loss_within_limits.to_owned());
            }
            grid.headline = self.headline();
        }
        grid
    }

    /// The settings of a cell's column, as `acks=1`.
    fn settings(&self, number: usize) -> Option<String> {
        let mut pairs = self.axes.iter().zip(self.indices(number)).enumerate();
        let last = self.axes.len() - 1;
        let (_, (axis, index)) =
            pairs.find(|(place, _)| ![self.row_axis(), last].contains(place))?;
        Some(format!("{}={}", axis.name, axis.values[index]))
    }

    fn names_designs(&self) -> bool {
        self.has_failures() || self.sweep.designs.len() > 1
    }

    /// What sentences call a cell's column.
    pub fn short_name(&self, number: usize) -> String {
        match (self.settings(number), letter(self.design_of(number))) {
            (Some(settings), letter) if self.sweep.designs.len() > 1 => {
                format!("{letter} ({settings})")
            }
            (Some(settings), _) => settings,
            (None, letter) if self.names_designs() => letter,
            (None, _) => String::new(),
        }
    }

    /// Its column and its row.
    pub fn cell_name(&self, number: usize) -> String {
        let (axis, index) = (&self.axes[self.row_axis()], self.indices(number)[self.row_axis()]);
        let row = match &*axis.name {
            FAILURE => self.failures[index].name(self.lang).to_owned(),
            _ => format!("{}={}", axis.label, axis.values[index]),
        };
        let column = self.short_name(number);
        if column.is_empty() { row } else { format!("{column} · {row}") }
    }

    fn heading(&self, number: usize) -> Heading {
        let (designs, index) = (&self.sweep.designs, self.design_of(number));
        let settings = self.settings(number);
        if !self.names_designs() {
            return Heading { name: settings.unwrap_or_default(), detail: String::new() };
        }
        // A value of the column is a part of its design.
        let text_of = |number| {
            let job = self.job(number);
            let own = Vec::from_iter(self.settings(number));
            highwater_scenario::vary::with_values(&job.design, &own, self.lang)
                .unwrap_or(job.design)
        };
        // That is the first design with the same value.
        let first = number % (self.cells.len() / designs.len());
        let first = (index > 0).then(|| (letter(0), text_of(first)));
        let first = first.as_ref().map(|(name, text)| (&**name, &**text));
        let name = design::name(index, &designs[index]);
        Heading {
            name: settings.map_or(name.clone(), |settings| format!("{name} · {settings}")),
            detail: design::summary(&text_of(number), first, self.lang),
        }
    }

    /// How the cells were found, and what they can't show.
    fn caveats(&self) -> Vec<String> {
        if !self.has_failures() {
            return Vec::new();
        }
        let t = highwater_words::sweep(self.lang);
        let plans = Vec::from_iter(self.sweep.designs.iter().map(|it| planned(it, self.lang).ok()));
        let plans = || plans.iter().enumerate().filter_map(|(at, plan)| Some((at, plan.as_ref()?)));
        let those = |has_it: fn(&Plan) -> bool| {
            let letters = plans().filter(|(_, plan)| has_it(plan)).map(|(at, _)| letter(at));
            Some(self.listed(letters.collect())).filter(|names| !names.is_empty())
        };
        let mut notes = vec![t.method(&count(SHIFTS.len()))];
        notes.extend(those(design::has_breaks).map(|names| t.steady(&names)));
        notes.extend(those(|plan| plan.schedule.consumers.is_empty()).map(|it| t.no_consumer(&it)));
        notes.extend(those(has_zoneless_controllers).map(|it| t.zoneless_controllers(&it)));
        let limits = Vec::from_iter(self.designs.iter().map(|text| design::limits(text)));
        for lines in order::each_once(limits.iter().filter(|lines| !lines.is_empty())) {
            let owners = (0..limits.len()).filter(|at| limits[*at] == *lines).map(letter);
            let each = Vec::from_iter(lines.lines().map(|it| it.trim_start_matches("expect ")));
            notes.push(t.limits_of(&self.listed(owners.collect()), &each.join(t.between)));
        }
        for (index, plan) in plans() {
            let omitted = &plan.schedule.environment.omitted.not_simulated;
            notes.extend(
                (!omitted.is_empty()).then(|| t.not_simulated(&letter(index), &omitted.join(", "))),
            );
        }
        notes
    }

    pub(crate) fn listed(&self, mut names: Vec<String>) -> String {
        let comma = highwater_words::page(self.lang).list_separator;
        match names.pop() {
            Some(last) if !names.is_empty() => {
                highwater_words::sweep(self.lang).and(&names.join(comma), &last)
            }
            last => last.unwrap_or_default(),
        }
    }
}

/// Whether the brokers have zones, and a controller or ZooKeeper has none.
fn has_zoneless_controllers(plan: &Plan) -> bool {
    let schedule = &plan.schedule;
    let is_placed = |id| schedule.racks().any(|(_, rack)| rack.nodes.contains(id));
    schedule.racks().count() > 0 && !schedule.controller_ids().iter().all(is_placed)
}
