//! The jobs that wait, those under way, and the results of earlier ones.

use highwater_sweep::{Cell, Job, Table};
use std::collections::{BTreeMap, VecDeque};

/// Beyond so many results, those of earlier tables are dropped.
const KNOWN_MAX: usize = 10_000;

#[derive(Default)]
pub(crate) struct Queue {
    pub is_stopped: bool,
    /// A job always has the same result, so an edit runs only the cells that it changes.
    known: BTreeMap<Job, Cell>,
    /// The cells that each unfinished job is for.
    missing: BTreeMap<Job, Vec<usize>>,
    waiting: VecDeque<Job>,
    running: BTreeMap<u32, Job>,
    begun: u32,
}

impl Queue {
    pub(crate) fn is_running(&self) -> bool {
        !self.is_stopped && !self.missing.is_empty()
    }

    /// For another language: results are in words.
    pub(crate) fn forget(&mut self) {
        self.known.clear();
        self.running.clear();
    }

    /// Fills the cells that are known, and queues the others.
    pub(crate) fn plan(&mut self, table: Option<&mut Table>) {
        self.missing.clear();
        self.waiting.clear();
        let Some(table) = table else { return };
        for number in table.reading_order() {
            let job = table.job(number);
            table.cells[number] = self.known.get(&job).cloned();
            if table.cells[number].is_some() {
                continue;
            }
            if !self.missing.contains_key(&job) && !self.running.values().any(|own| *own == job) {
                self.waiting.push_back(job.clone());
            }
            self.missing.entry(job).or_default().push(number);
        }
        if self.known.len() > KNOWN_MAX {
            self.known.clear();
        }
    }

    pub(crate) fn next(&mut self) -> Option<(u32, Job)> {
        let job = self.waiting.pop_front_if(|_| !self.is_stopped)?;
        self.begun += 1;
        self.running.insert(self.begun, job.clone());
        Some((self.begun, job))
    }

    pub(crate) fn keeps(&mut self, number: u32) -> bool {
        let is_missing = self.running.get(&number).is_some_and(|it| self.missing.contains_key(it));
        if is_missing && !self.is_stopped {
            return true;
        }
        if let Some(job) = self.running.remove(&number).filter(|_| is_missing) {
            self.waiting.push_front(job);
        }
        false
    }

    pub(crate) fn finish(&mut self, number: u32, cell: Cell, table: Option<&mut Table>) {
        let Some((job, table)) = self.running.remove(&number).zip(table) else { return };
        for number in self.missing.remove(&job).unwrap_or_default() {
            table.cells[number] = Some(cell.clone());
        }
        self.known.insert(job, cell);
    }
}
