//! The cells of a table, and the job behind each.

use crate::cell::{Cell, Ran};
use crate::design;
use crate::failure::Failure;
use crate::job::Job;
use highwater_protocol::order;
use highwater_scenario::link::{self, LinkError, Sweep, View};
use highwater_scenario::title;
use highwater_scenario::vary::{Problem, RUNS_MAX, Variations};
use highwater_words::{Lang, count};

/// The name that asks for the failures.
pub const FAILURE: &str = "failure";
const DESIGN: &str = "design";
pub const DESIGNS_MAX: usize = 26;
/// With failures, each cell takes several long runs.
const CELLS_MAX: u64 = 1_000;

/// Something that is varied.
#[derive(Clone, Debug)]
pub(crate) struct Axis {
    /// As it was asked for.
    pub name: String,
    pub label: String,
    pub values: Vec<String>,
}

#[derive(Clone, Debug)]
pub struct Table {
    pub sweep: Sweep,
    pub lang: Lang,
    /// The designs as their jobs have them.
    pub(crate) designs: Vec<String>,
    /// As they were asked for, and then the designs. The first changes fastest.
    pub(crate) axes: Vec<Axis>,
    /// The values of the axis [`FAILURE`], if there is one.
    pub(crate) failures: Vec<Failure>,
    /// `None` until its job is done.
    pub cells: Vec<Option<Cell>>,
}

fn is_failure(asked: &str) -> bool {
    asked.split('=').next().is_some_and(|name| name.trim() == FAILURE)
}

/// The failures that it lists.
fn ids(asked: &str) -> Vec<&str> {
    let list = asked.split_once('=').map_or("", |(_, list)| list);
    list.split([',', '，', ' ']).filter(|id| !id.is_empty()).collect()
}

impl Table {
    /// `sweep` has at least one design.
    ///
    /// # Errors
    /// Why there is no such table, as a sentence without full stop.
    pub fn new(sweep: Sweep, lang: Lang) -> Result<Table, String> {
        let t = highwater_words::sweep(lang);
        let (of_failures, others): (Vec<String>, Vec<String>) =
            sweep.asked.iter().cloned().partition(|asked| is_failure(asked));
        if !(1..=2).contains(&sweep.asked.len()) || of_failures.len() > 1 {
            return Err(Problem::Axes.message(lang));
        }
        if sweep.designs.len() > DESIGNS_MAX {
            return Err(t.too_many_designs(&count(DESIGNS_MAX)));
        }
        let mut axes = Vec::new();
        if !others.is_empty() {
            let varied =
                Variations::new(&sweep.designs[0], &others).map_err(|it| it.message(lang))?;
            axes.extend(varied.axes.into_iter().map(|axis| Axis {
                label: axis.label(lang),
                name: axis.name,
                values: axis.values,
            }));
        }
        let mut failures = Vec::new();
        if let Some(place) = sweep.asked.iter().position(|asked| is_failure(asked)) {
            failures = chosen_failures(&sweep, &of_failures[0], lang)?;
            let values = failures.iter().map(|failure| failure.id.clone()).collect();
            axes.insert(place, Axis { name: FAILURE.into(), label: t.failure.into(), values });
        }
        let values = (0..sweep.designs.len()).map(design::letter).collect();
        axes.push(Axis { name: DESIGN.into(), label: t.design.into(), values });
        let cells: u64 = axes.iter().map(|axis| axis.values.len() as u64).product();
        if !failures.is_empty() && cells > CELLS_MAX {
            return Err(t.too_many_cells(&count(cells), &count(CELLS_MAX)));
        }
        if cells > RUNS_MAX {
            return Err(Problem::TooMany(cells).message(lang));
        }
        // A new title changes no run, unless a fault is known by its line.
        let has_line = axes.iter().any(|axis| axis.name.contains('@'));
        let tested = |text: &String| {
            let text = design::with_limits_of(text, &sweep.designs[0]);
            if has_line { text } else { title::set(&text, "") }
        };
        let designs = match failures.is_empty() {
            true => sweep.designs.clone(),
            false => sweep.designs.iter().map(tested).collect(),
        };
        Ok(Table { sweep, lang, designs, axes, failures, cells: vec![None; cells as usize] })
    }

    pub fn has_failures(&self) -> bool {
        !self.failures.is_empty()
    }

    /// The axes that reports name. A single design is none.
    pub(crate) fn named_axes(&self) -> &[Axis] {
        &self.axes[..self.axes.len() - usize::from(self.sweep.designs.len() == 1)]
    }

    /// The index of a cell's value on each axis.
    pub(crate) fn indices(&self, mut number: usize) -> Vec<usize> {
        let index = |axis: &Axis| {
            let index = number % axis.values.len();
            number /= axis.values.len();
            index
        };
        self.axes.iter().map(index).collect()
    }

    pub(crate) fn values(&self, number: usize) -> Vec<String> {
        let pairs = self.named_axes().iter().zip(self.indices(number));
        pairs.map(|(axis, index)| axis.values[index].clone()).collect()
    }

    /// The failures if there are any, or else the first that was asked for.
    pub(crate) fn row_axis(&self) -> usize {
        self.axes.iter().position(|axis| axis.name == FAILURE).unwrap_or(0)
    }

    /// The numbers of the cells, row by row.
    pub fn reading_order(&self) -> Vec<usize> {
        let (mut all, rows) = (Vec::from_iter(0..self.cells.len()), self.row_axis());
        let step: usize = self.axes[..rows].iter().map(|axis| axis.values.len()).product();
        order::sort_by_key(&mut all, |number| number / step % self.axes[rows].values.len());
        all
    }

    /// The index of a cell's design.
    pub fn design_of(&self, number: usize) -> usize {
        number * self.sweep.designs.len() / self.cells.len()
    }

    pub fn job(&self, number: usize) -> Job {
        let design = self.designs[self.design_of(number)].clone();
        let mut job = Job { design, values: Vec::new(), failure: None };
        for (axis, index) in self.axes.iter().zip(self.indices(number)) {
            match &*axis.name {
                DESIGN => {}
                FAILURE => job.failure = Some(self.failures[index].clone()),
                name => job.values.push(format!("{name}={}", axis.values[index])),
            }
        }
        job
    }

    /// The script of a cell's run. Against a failure, its title says which cell it is.
    pub fn script(&self, number: usize) -> Option<String> {
        let script = &self.cells.get(number)?.as_ref()?.ran()?.tried.script;
        Some(if self.has_failures() {
            title::set(script, &self.cell_name(number))
        } else {
            script.clone()
        })
    }

    /// The cells that have a run.
    pub(crate) fn ran(&self) -> impl Iterator<Item = &Ran> + Clone {
        self.cells.iter().flatten().filter_map(Cell::ran)
    }

    /// Whether a limit fails in some cell.
    pub fn breaks_limits(&self) -> bool {
        self.ran().any(|ran| !ran.tried.failed_limits.is_empty())
    }

    pub(crate) fn has_limits(&self, design: usize) -> bool {
        !design::limits(&self.designs[design]).is_empty()
    }

    /// The first cell that leaves a design's limits unchecked. A failure that doesn't apply does
    /// that only if it was asked for by its name.
    pub fn untested(&self) -> Option<usize> {
        let names_failures =
            self.sweep.asked.iter().any(|it| is_failure(it) && !ids(it).is_empty());
        (0..self.cells.len()).find(|number| {
            let is_tested = match self.cells[*number] {
                Some(Cell::Ran(_)) => true,
                Some(Cell::DoesNotApply(_)) => !names_failures,
                Some(Cell::CannotRun(_)) | None => false,
            };
            self.has_failures() && !is_tested && self.has_limits(self.design_of(*number))
        })
    }

    /// The fragment of a link that opens the table.
    ///
    /// # Errors
    /// If the first design is too long for a link.
    pub fn fragment(&self) -> Result<String, LinkError> {
        let mut sweep = self.sweep.clone();
        if sweep.designs.len() == 1 {
            sweep.designs.clear();
        }
        Ok(link::encode(&self.sweep.designs[0], &View::default())? + &sweep.encode())
    }
}

/// `asked` can list some of the usual ones. The designs' own faults are a row if any has some.
fn chosen_failures(sweep: &Sweep, asked: &str, lang: Lang) -> Result<Vec<Failure>, String> {
    let usual = Failure::usual();
    let named = |id: &str| {
        usual.iter().find(|failure| failure.id == id).cloned().ok_or_else(|| {
            let ids = Vec::from_iter(usual.iter().map(|failure| &*failure.id));
            highwater_words::sweep(lang).unknown_failure(id, &ids.join(", "))
        })
    };
    let mut chosen: Vec<_> = ids(asked).into_iter().map(named).collect::<Result<_, _>>()?;
    if chosen.is_empty() {
        let mut plans = sweep.designs.iter().filter_map(|text| design::planned(text, lang).ok());
        let has_faults = plans.any(|plan| design::has_faults(&plan));
        chosen.extend(usual.into_iter().filter(|failure| has_faults || !failure.is_own()));
    }
    chosen.extend(sweep.failures.iter().map(|lines| Failure::of_user(lines)));
    Ok(chosen)
}
