//! The page's searches, in slices: for failures that do harm, for settings that prevent it, and for
//! the moment from which it was certain.

use crate::options::{
    DecidingProgress, Moment, PreventOptions, Remedy, SearchOptions, SearchProgress, SearchResult,
};
use crate::refusal::Refusal;
use crate::{argument, to_js};
use highwater_scenario::Lang;
use highwater_search::{Odds, Remedies, Searched};
use highwater_sim::pause::Task;
use js_sys::Number;
use std::cell::{Cell, RefCell};
use wasm_bindgen::prelude::*;

/// A task, and its result once it is over.
struct Work<T, S> {
    task: Task<T, S>,
    result: Option<T>,
}

impl<T, S> Work<T, S> {
    fn new(task: Task<T, S>) -> Work<T, S> {
        Work { task, result: None }
    }

    fn advance(&mut self, steps: Number) -> Result<bool, JsValue> {
        Ok(self.take(argument::read("steps", steps)?))
    }

    /// Takes at most this many steps. Returns whether there is more to do.
    fn take(&mut self, mut steps: u32) -> bool {
        if self.result.is_none() && steps > 0 {
            self.result = self.task.carry_on(&mut || {
                steps -= 1;
                steps > 0
            });
        }
        self.result.is_none()
    }

    fn finish(&mut self) {
        while self.take(u32::MAX) {}
    }

    fn result(&self) -> Result<&T, Refusal> {
        self.result.as_ref().ok_or_else(|| Refusal::not_finished("search"))
    }
}

/// The search for failures that do harm.
#[wasm_bindgen]
pub struct Searching {
    work: Work<Searched, Cell<u64>>,
    schedules: u64,
    text: String,
    lang: Lang,
}

#[wasm_bindgen]
impl Searching {
    /// Takes at most this many steps. Whether there is more to do.
    pub fn advance(&mut self, steps: Number) -> Result<bool, JsValue> {
        self.work.advance(steps)
    }

    /// How far it has come.
    #[wasm_bindgen(getter, unchecked_return_type = "SearchProgress")]
    pub fn progress(&self) -> JsValue {
        to_js(&SearchProgress { tried: self.work.task.shared.get(), schedules: self.schedules })
    }

    /// What it has found.
    ///
    /// # Errors
    /// If it hasn't finished.
    #[wasm_bindgen(unchecked_return_type = "SearchResult")]
    pub fn report(&self) -> Result<JsValue, JsValue> {
        Ok(to_js(&SearchResult::new(self.work.result()?, self.lang)))
    }

    /// Begins to look for settings that prevent what it has found; `undefined` without a finding.
    ///
    /// # Errors
    /// If it hasn't finished, or an option is invalid.
    pub fn prevent(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "PreventOptions")] options: JsValue,
    ) -> Result<Option<Preventing>, JsValue> {
        let schedules = argument::options::<PreventOptions>(options)?.schedules()?;
        let (text, lang) = (self.text.clone(), self.lang);
        let task = self.work.result()?.prevent(schedules);
        Ok(task.map(|task| Preventing { work: Work::new(task), text, lang }))
    }
}

impl Searching {
    pub(crate) fn new(text: &str, options: &SearchOptions) -> Result<Searching, Refusal> {
        let search = options.resolve(text)?;
        let schedules = search.numbers.end - search.numbers.start;
        let (work, lang) = (Work::new(search.begin()), options.lang());
        Ok(Searching { work, schedules, text: text.to_owned(), lang })
    }

    pub(crate) fn finish(&mut self) {
        self.work.finish();
    }
}

/// The search for single settings that prevent the loss that was found.
#[wasm_bindgen]
pub struct Preventing {
    work: Work<Option<Remedies>, Cell<(u64, u64)>>,
    text: String,
    lang: Lang,
}

#[wasm_bindgen]
impl Preventing {
    /// Takes at most this many steps. Whether there is more to do.
    pub fn advance(&mut self, steps: Number) -> Result<bool, JsValue> {
        self.work.advance(steps)
    }

    /// How far it has come.
    #[wasm_bindgen(getter, unchecked_return_type = "SearchProgress")]
    pub fn progress(&self) -> JsValue {
        let (tried, schedules) = self.work.task.shared.get();
        to_js(&SearchProgress { tried, schedules })
    }

    /// The settings, the best first. There are none if the harm found is not a loss.
    ///
    /// # Errors
    /// If it hasn't finished.
    #[wasm_bindgen(unchecked_return_type = "Remedy[]")]
    pub fn report(&self) -> Result<JsValue, JsValue> {
        let all = |remedies| Remedy::all(remedies, &self.text, self.lang);
        Ok(to_js(&self.work.result()?.as_ref().map_or_else(Vec::new, all)))
    }
}

/// The search for the moment from which the harm of a run was certain.
#[wasm_bindgen]
pub struct Deciding(Work<Option<Odds>, RefCell<Option<Odds>>>);

#[wasm_bindgen]
impl Deciding {
    /// Takes at most this many steps. Whether there is more to do.
    pub fn advance(&mut self, steps: Number) -> Result<bool, JsValue> {
        self.0.advance(steps)
    }

    /// How far it has come.
    #[wasm_bindgen(getter, unchecked_return_type = "DecidingProgress")]
    pub fn progress(&self) -> JsValue {
        let odds = self.0.task.shared.borrow();
        let (known, moments) =
            odds.as_ref().map_or((0, 0), |it| (it.moments.len(), it.moments_max));
        to_js(&DecidingProgress { known, moments })
    }

    /// The moments known so far; none if the run does no harm.
    #[wasm_bindgen(unchecked_return_type = "Moment[]")]
    pub fn report(&self) -> JsValue {
        to_js(&Moment::all(self.0.task.shared.borrow().as_ref()))
    }
}

impl Deciding {
    pub(crate) fn new(text: &str) -> Deciding {
        Deciding(Work::new(highwater_search::decide(text)))
    }

    pub(crate) fn finish(&mut self) {
        self.0.finish();
    }
}
