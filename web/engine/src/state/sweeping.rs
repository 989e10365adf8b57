//! The script with all values of one or two settings, in slices beside everything else.

use super::{State, Work};
use crate::msg::Overlay;
use highwater_explain::sweep::Cell;
use highwater_scenario::link;
use highwater_scenario::vary::Variations;
use highwater_sim::pause::{Task, pause};
use std::cell::RefCell;
use std::rc::Rc;

#[derive(Default)]
pub struct Sweep {
    work: Option<Task<(), Swept>>,
    pub swept: Option<Rc<Swept>>,
    /// Why the last one didn't begin.
    pub problem: Option<String>,
    /// The run that the reader opened last, with its script.
    opened: Option<(usize, String)>,
    /// How many were asked for.
    count: u32,
    /// The part of a link that asks for it.
    link: String,
}

pub struct Swept {
    pub variations: Variations,
    pub cells: RefCell<Vec<Cell>>,
}

impl Sweep {
    pub(crate) fn stop(&mut self) {
        self.work = None;
    }

    pub(crate) fn is_running(&self) -> bool {
        self.work.is_some()
    }

    /// Changes when the page has to show it anew: at most once for each hundredth of the runs.
    pub(crate) fn version(&self) -> (u32, bool, Option<usize>) {
        let share = |it: &Rc<Swept>| it.cells.borrow().len() * 100 / it.variations.runs();
        (self.count, self.is_running(), self.swept.as_ref().map(share))
    }

    /// The number of the run that has this script.
    pub(crate) fn opened(&self, text: &str) -> Option<usize> {
        self.opened.as_ref().filter(|(_, script)| script == text).map(|(number, _)| *number)
    }
}

impl State {
    pub(super) fn begin_sweep(&mut self, asked: &[String]) {
        let (lang, count) = (self.lang, self.sweep.count + 1);
        self.sweep = Sweep { count, link: link::encode_sweep(asked), ..Sweep::default() };
        let variations = match Variations::new(&self.text, asked) {
            Ok(variations) => variations,
            Err(problem) => return self.sweep.problem = Some(problem.message(lang)),
        };
        let work = Task::new(Swept { variations, cells: RefCell::default() }, |swept| async move {
            for number in 0..swept.variations.runs() {
                let cell = Cell::of(&swept.variations, number, lang).await;
                swept.cells.borrow_mut().push(cell);
                pause().await;
            }
        });
        self.sweep.swept = Some(Rc::clone(&work.shared));
        self.sweep.work = Some(work);
        self.soon(Work::Sweep);
    }

    pub(super) fn try_all(&mut self, asked: String) {
        self.begin_sweep(&[asked]);
        (self.overlay, self.editing) = (Some(Overlay::Sweep), false);
    }

    pub(super) fn sweep_more(&mut self, spare: &mut dyn FnMut() -> bool) {
        match self.sweep.work.as_mut().map(|work| work.carry_on(spare)) {
            Some(None) => self.soon(Work::Sweep),
            _ => self.sweep.stop(),
        }
    }

    pub(super) fn open_swept(&mut self, number: usize) {
        let swept = self.sweep.swept.as_ref().filter(|it| number < it.variations.runs());
        let Some(Ok(script)) = swept.map(|it| it.variations.script(number, self.lang)) else {
            return;
        };
        self.overlay = None;
        self.pause();
        if script != *self.text {
            self.keep_as_earlier();
            self.change_to(&script);
        }
        self.sweep.opened = Some((number, script));
    }

    /// The script has changed. The sweep stays if the script is one of its own.
    pub(super) fn outdate_sweep(&mut self) {
        let is_own =
            self.sweep.swept.as_ref().is_some_and(|it| it.variations.text() == &*self.text);
        if !is_own && self.sweep.opened(&self.text).is_none() {
            self.sweep = Sweep { count: self.sweep.count + 1, ..Sweep::default() };
        }
    }

    /// Empty unless the sweep is open.
    pub(super) fn sweep_link(&self) -> &str {
        if self.overlay == Some(Overlay::Sweep) { &self.sweep.link } else { "" }
    }

    pub(super) fn open_linked_sweep(&mut self, fragment: &str) {
        if let Some(asked) = link::decode_sweep(fragment).filter(|_| !self.embed) {
            self.begin_sweep(&asked);
            self.overlay = Some(Overlay::Sweep);
        }
    }
}
