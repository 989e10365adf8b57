//! The table of runs in the page: what the reader has asked for, and which cells are still to run.
//!
//! It uses no browser, so its tests run natively. `web/src/table` draws the [`Session`], and
//! workers run its jobs (`web/js/src/sweeping.js`).

mod queue;
pub mod safety;
mod sheet;
#[cfg(test)]
mod tests;
pub mod view;

use highwater_scenario::link;
use highwater_scenario::text::normalize;
use highwater_scenario::title;
pub use highwater_sim::pause::Task;
pub use highwater_sweep::{Cell, Job};
use highwater_sweep::{DESIGNS_MAX, FAILURE, Sweep, Table, design};
use highwater_web_messages::sweep::Opening;
use highwater_words::Lang;
use queue::Queue;
use view::{Ask, Form, Part, Sheet};

/// What "+ Failure" begins with.
const NEW_FAILURE: &str = "at 0s pause follower for 30s\n";

#[derive(Default)]
pub struct Session {
    lang: Lang,
    opening: Opening,
    sweep: Sweep,
    table: Option<Table>,
    problem: Option<String>,
    queue: Queue,
    /// The last table against failures, and the script that it was opened with.
    kept: Option<(Sweep, String)>,
    /// Earlier states of `sweep`, the latest last.
    undo: Vec<Sweep>,
    editing: Option<Part>,
    /// Whether the last change was typed. All typing in a row is one step.
    is_typing: bool,
    version: u32,
    /// A place in the reading order.
    chosen: Option<usize>,
    /// The parts of the sheet that no run changes.
    frame: Sheet,
}

fn is_against_failures(sweep: &Sweep) -> bool {
    sweep.asked.iter().any(|asked| asked.starts_with(FAILURE))
}

impl Session {
    pub fn hear(&mut self, ask: Ask, lang: Lang) {
        let (before, was_typing) = (self.sweep.clone(), self.is_typing);
        let is_translated = std::mem::replace(&mut self.lang, lang) != lang;
        if is_translated {
            self.queue.forget();
        }
        let ask = match ask {
            Ask::Write(part @ Part::Design(_), text) if link::is_link(&text) => {
                Ask::Take(part, text)
            }
            other => other,
        };
        let is_step = !matches!(ask, Ask::Undo | Ask::Open(_));
        self.is_typing = matches!(ask, Ask::Write(..));
        self.problem = None;
        match ask {
            Ask::Open(opening) => self.open(opening),
            Ask::Refresh => {}
            Ask::Vary(asked) => (self.sweep.asked, self.chosen) = (asked, None),
            Ask::Run(goes_on) => self.queue.is_stopped = !goes_on,
            Ask::AddDesign(index) => self.add_design(index),
            Ask::AddFailure => {
                self.edit(None);
                self.editing = Some(Part::Failure(self.sweep.failures.len()));
                self.sweep.failures.push(NEW_FAILURE.to_owned());
            }
            Ask::Edit(part) => self.edit(part),
            Ask::Write(part, text) => self.write(part, normalize(&text)),
            Ask::Take(part, fragment) => match link::decode(&fragment) {
                // Its design was still empty when the editor closed.
                Ok(link) if self.text(part).is_none() => self.sweep.designs.push(link.text),
                Ok(link) => self.write(part, link.text),
                Err(error) => self.problem = Some(error.message(lang)),
            },
            Ask::Set(key, value) => self.set(&key, &value),
            Ask::Remove(part) => self.remove(part),
            Ask::Undo => {
                self.sweep = self.undo.pop().unwrap_or(before.clone());
                self.editing = self.editing.filter(|part| self.text(*part).is_some());
            }
            Ask::Choose(place) => {
                self.edit(None);
                self.chosen = place;
            }
        }
        self.version += u32::from(!self.is_typing);
        let has_changed = self.sweep != before;
        if has_changed || is_translated || self.table.is_none() {
            self.queue.is_stopped &= !has_changed;
            self.rebuild(before, is_step && has_changed && !(was_typing && self.is_typing));
        }
    }

    fn open(&mut self, opening: Opening) {
        if is_against_failures(&self.sweep) {
            self.kept = Some((self.sweep.clone(), self.opening.script.clone()));
        }
        let (script, asked) = (opening.script.clone(), opening.asked.clone());
        let mut sweep = Sweep { asked, designs: vec![script.clone()], failures: Vec::new() };
        let mut undo = Vec::new();
        match (Sweep::decode(&opening.link), &self.kept) {
            (Some(Ok(linked)), _) if linked.designs.is_empty() => {
                sweep = Sweep { designs: sweep.designs, ..linked };
            }
            (Some(Ok(linked)), _) => sweep = linked,
            (Some(Err(error)), _) => self.problem = Some(error.message(self.lang)),
            // A new script replaces only the earlier one. What the reader has changed stays.
            (None, Some((kept, earlier))) if is_against_failures(&sweep) => {
                sweep = kept.clone();
                if script != *earlier && !sweep.designs.contains(&script) && !self.is_run(&script) {
                    let is_full = sweep.designs.len() == DESIGNS_MAX;
                    let replaced = usize::from(is_full || sweep.designs[0] == *earlier);
                    sweep.designs.splice(..replaced, [script]);
                    undo.push(kept.clone());
                }
            }
            (None, _) => {}
        }
        if sweep != self.sweep {
            (self.undo, self.chosen, self.table) = (undo, None, None);
        }
        (self.sweep, self.opening, self.editing) = (sweep, opening, None);
        self.queue.is_stopped = false;
    }

    /// Whether it is the script of the cell that the reader chose last.
    fn is_run(&self, script: &str) -> bool {
        let chosen = self.table.as_ref().zip(self.chosen);
        let own =
            chosen.and_then(|(table, place)| table.script(*table.reading_order().get(place)?));
        own.is_some_and(|own| {
            highwater_scenario::format(&own) == highwater_scenario::format(script)
        })
    }

    /// A change that would leave no table is refused, unless it is being typed.
    fn rebuild(&mut self, before: Sweep, is_step: bool) {
        let is_asked = !self.sweep.asked.is_empty();
        let table = is_asked.then(|| Table::new(self.sweep.clone(), self.lang)).transpose();
        let width = self.frame.column_parts.len();
        match table {
            Err(problem) if is_step && self.table.is_some() && !self.is_typing => {
                (self.sweep, self.problem) = (before, Some(problem));
                self.editing = self.editing.filter(|part| self.text(*part).is_some());
                return;
            }
            Err(problem) => (self.table, self.problem) = (None, Some(problem)),
            Ok(table) => self.table = table,
        }
        self.undo.extend((is_step && is_against_failures(&before)).then_some(before));
        self.queue.plan(self.table.as_mut());
        self.frame = self.new_frame();
        self.chosen = self.chosen.filter(|_| width == self.frame.column_parts.len());
    }

    /// The designs that can be added, each with its name in the menu, and whether to edit it.
    fn offers(&self) -> Vec<(String, String, bool)> {
        let (t, designs) = (highwater_words::sweep(self.lang), &self.sweep.designs);
        let usual =
            designs.iter().map(|text| design::usual(text, self.lang)).find(|all| !all.is_empty());
        let usual = usual.into_iter().flatten().filter(|text| !designs.contains(text));
        let usual = usual.map(|text| (title::own(&text).unwrap_or_default(), text, false));
        let copy = |(index, text): (usize, &String)| {
            (t.copy_of(&design::name(index, text)), title::set(text, ""), true)
        };
        let pasted = (t.paste.to_owned(), String::new(), true);
        usual.chain(designs.iter().enumerate().map(copy)).chain([pasted]).collect()
    }

    fn add_design(&mut self, index: usize) {
        let Some((_, text, is_edited)) = self.offers().into_iter().nth(index) else { return };
        self.edit(None);
        self.editing = is_edited.then_some(Part::Design(self.sweep.designs.len()));
        self.sweep.designs.push(text);
    }

    fn text(&self, part: Part) -> Option<&String> {
        match part {
            Part::Design(index) => self.sweep.designs.get(index),
            Part::Failure(index) => self.sweep.failures.get(index),
        }
    }

    fn write(&mut self, part: Part, text: String) {
        let own = match part {
            Part::Design(index) => self.sweep.designs.get_mut(index),
            Part::Failure(index) => self.sweep.failures.get_mut(index),
        };
        if let Some(own) = own {
            *own = text;
        }
    }

    /// A text that was left empty goes, and then the parts have other indices.
    fn edit(&mut self, part: Option<Part>) {
        let is_blank = |own: &Part| self.text(*own).is_some_and(|text| text.trim().is_empty());
        match self.editing.filter(|own| is_blank(own) && Some(*own) != part) {
            Some(blank) => self.remove(blank),
            None => self.editing = part,
        }
    }

    fn set(&mut self, key: &str, value: &str) {
        let Some((part, text)) = self.editing.and_then(|it| Some((it, self.text(it)?))) else {
            return;
        };
        match design::with_value(text, key, value, self.lang) {
            Ok(text) => self.write(part, text),
            Err(problem) => self.problem = Some(problem),
        }
    }

    fn remove(&mut self, part: Part) {
        match part {
            _ if self.text(part).is_none() => {}
            Part::Design(_) if self.sweep.designs.len() == 1 => {}
            Part::Design(index) => drop(self.sweep.designs.remove(index)),
            Part::Failure(index) => drop(self.sweep.failures.remove(index)),
        }
        (self.editing, self.chosen) = (None, None);
    }

    pub fn export(&self, form: &Form) -> Option<String> {
        let table = self.table.as_ref()?;
        Some(match form {
            Form::Markdown(address) => table.markdown(Some(address)),
            Form::Csv => table.csv(),
            Form::Json => serde_json::to_string_pretty(&table.report()).expect("plain data") + "\n",
            Form::Picture { is_dark, .. } => table.picture(*is_dark),
        })
    }

    /// The next job to run, with a number for it.
    pub fn next_job(&mut self) -> Option<(u32, Job)> {
        self.queue.next()
    }

    /// Whether a job that is under way is still of use. If not, it counts as ended.
    pub fn keeps(&mut self, number: u32) -> bool {
        self.queue.keeps(number)
    }

    /// Without a cell, the job has crashed.
    pub fn finish(&mut self, number: u32, cell: Option<Cell>) {
        let crashed = || Cell::CannotRun(highwater_words::sweep(self.lang).crashed.to_owned());
        self.queue.finish(number, cell.unwrap_or_else(crashed), self.table.as_mut());
    }
}
