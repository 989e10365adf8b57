//! What can be asked of a run, beyond what a figure shows.

use super::Simulation;
use crate::advising::Advising;
use crate::options::{
    AdviseOptions, FactsOptions, PartitionOptions, SearchOptions, SeriesOptions, WhyOptions,
    language, partition, window,
};
use crate::refusal::Refusal;
use crate::searching::{Deciding, Searching};
use crate::{argument, to_js};
use highwater_chart::{Charts, first_partition};
use highwater_compare::Comparison;
use highwater_explain::why::{Subject, concerns};
use highwater_protocol::{FactId, Micros, PartitionId, Time};
use highwater_report::{
    ComparisonReport, FactReport, SeriesReport, StateReport, WhyReport, trace_hash,
};
use highwater_scenario::Lang;
use highwater_series::{GraphKind, Monitor};
use highwater_sim::Run;
use js_sys::{JsString, Number};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
impl Simulation {
    /// The cluster at an instant that the run has reached.
    ///
    /// # Errors
    /// If it has not reached it.
    #[wasm_bindgen(js_name = stateAt, unchecked_return_type = "State")]
    pub fn state_at(
        &self,
        #[wasm_bindgen(js_name = timeUs)] time_us: Number,
    ) -> Result<JsValue, JsValue> {
        let state = StateReport::new(&self.run, argument::time(time_us)?);
        Ok(to_js(&state.ok_or_else(|| Refusal::not_reached(&self.run))?))
    }

    /// Every fact in a time window; by default all facts so far.
    ///
    /// # Errors
    /// If an option is invalid.
    #[wasm_bindgen(unchecked_return_type = "Fact[]")]
    pub fn facts(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "FactsOptions")] options: JsValue,
    ) -> Result<JsValue, JsValue> {
        let FactsOptions { from_us, to_us } = argument::options(options)?;
        let (from, to) = window(&self.run, from_us, to_us)?;
        Ok(to_js(&FactReport::between(&self.run, from, to)))
    }

    /// The lines of all charts, at regular times.
    ///
    /// # Errors
    /// If an option is invalid.
    #[wasm_bindgen(unchecked_return_type = "Series[]")]
    pub fn series(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "SeriesOptions")] options: JsValue,
    ) -> Result<JsValue, JsValue> {
        let (monitor, partition, every) = self.monitored(&argument::options(options)?)?;
        Ok(to_js(&SeriesReport::all(&monitor, partition, every).map_err(too_short)?))
    }

    /// The same as CSV.
    ///
    /// # Errors
    /// If an option is invalid.
    pub fn csv(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "SeriesOptions")] options: JsValue,
    ) -> Result<String, JsValue> {
        let options = argument::options(options)?;
        let (monitor, partition, every) = self.monitored(&options)?;
        let (kinds, lang) = (Vec::from_iter(GraphKind::all()), language(options.lang.as_deref()));
        Ok(monitor.table(&kinds, partition, every, lang).map_err(too_short)?.csv())
    }

    /// Why what happened so far happened.
    ///
    /// # Errors
    /// If an option is invalid.
    #[wasm_bindgen(unchecked_return_type = "WhyReport")]
    pub fn why(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "WhyOptions")] options: JsValue,
    ) -> Result<JsValue, JsValue> {
        Ok(self.explained(argument::options(options)?)?)
    }

    /// Begins to find out what would have helped; its own `advance` does the work.
    ///
    /// # Errors
    /// If the run has not come to its end, or an option is invalid.
    #[wasm_bindgen(unchecked_return_type = "Advising")]
    pub fn advise(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "AdviseOptions")] options: JsValue,
    ) -> Result<Advising, JsValue> {
        let options: AdviseOptions = argument::options(options)?;
        Ok(self.advising(language(options.lang.as_deref()))?)
    }

    /// Begins to look for failures that do harm to this cluster, as `highwater search` does.
    ///
    /// # Errors
    /// If the run has not come to its end, or an option is invalid.
    pub fn search(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "SearchOptions")] options: JsValue,
    ) -> Result<Searching, JsValue> {
        Ok(self.searching(&argument::options(options)?)?)
    }

    /// Begins to find out from which moment on the harm was certain, as `highwater why --odds`
    /// does.
    ///
    /// # Errors
    /// If the run has not come to its end.
    pub fn odds(&self) -> Result<Deciding, JsValue> {
        self.complete()?;
        Ok(Deciding::new(&self.text))
    }

    /// The run beside other replication schemes under the same schedule.
    ///
    /// # Errors
    /// If the run has not come to its end, or an option is invalid.
    #[wasm_bindgen(unchecked_return_type = "ComparisonReport")]
    pub fn compare(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "PartitionOptions")] options: JsValue,
    ) -> Result<JsValue, JsValue> {
        let options: PartitionOptions = argument::options(options)?;
        self.ended()?;
        Ok(self.compared(options)?)
    }

    /// The hash over every fact so far.
    #[wasm_bindgen(js_name = traceHash)]
    pub fn trace_hash(&self) -> String {
        trace_hash(&self.run)
    }
}

fn too_short(Micros(least): Micros) -> Refusal {
    Refusal::option(format!("`every_us` must be a multiple of 1000, and at least {least}"))
}

impl Simulation {
    fn monitored(
        &self,
        options: &SeriesOptions,
    ) -> Result<(Monitor, PartitionId, Option<Micros>), Refusal> {
        let named = partition(&self.run, options.partition.as_deref())?;
        let partition = named.or_else(|| Charts::new(self.analysis()).worst());
        let partition = partition.unwrap_or_else(|| first_partition(self.run.history()));
        Ok((Monitor::new(self.analysis()), partition, options.every_us.map(Micros)))
    }

    /// A finished run whose guarantees aren't checked: only a report shows them. Errors of the
    /// script are reported in this language.
    pub(crate) fn finished(text: JsString, lang: Lang) -> Result<Simulation, Refusal> {
        let mut simulation = Simulation::staged(text, lang, Run::new)?;
        simulation.finish();
        Ok(simulation)
    }

    pub(crate) fn finish(&mut self) {
        while self.run_on(u64::MAX) {}
    }

    fn ended(&self) -> Result<(), Refusal> {
        let over = self.run.now() == self.run.schedule().end || self.run.is_cut_short();
        if over { Ok(()) } else { Err(Refusal::not_finished("run")) }
    }

    /// A search or advice would find nothing in a script whose runs are cut short.
    fn complete(&self) -> Result<(), Refusal> {
        if self.run.is_cut_short() { Err(Refusal::cut_short()) } else { self.ended() }
    }

    /// Explanations of everything, of what lies nearest to an instant, or of one fact.
    pub(crate) fn explained(&self, options: WhyOptions) -> Result<JsValue, Refusal> {
        let lang = language(options.lang.as_deref());
        let partition = partition(&self.run, options.partition.as_deref())?;
        let at = options.at_us.map(Time);
        if at.is_some_and(|at| at > self.run.now()) {
            return Err(Refusal::not_reached(&self.run));
        }
        let why = self.diagnosed().why();
        let all = why.subjects().iter();
        let subjects: Vec<&Subject> = match (options.fact.map(FactId), at) {
            (Some(_), Some(_)) => {
                return Err(Refusal::option("use either `fact` or `at_us`, not both"));
            }
            (Some(fact), None) => {
                if u64::from(fact.0) >= self.run.trace().count {
                    return Err(Refusal::not_reached(&self.run));
                }
                why.of_fact(fact).into_iter().collect()
            }
            (None, Some(at)) => why.around(at, partition).into_iter().collect(),
            (None, None) => all.filter(|subject| concerns(subject, partition)).collect(),
        };
        Ok(to_js(&WhyReport::new(self.diagnosed(), &subjects, lang)))
    }

    pub(crate) fn searching(&self, options: &SearchOptions) -> Result<Searching, Refusal> {
        self.complete()?;
        Searching::new(&self.text, options)
    }

    pub(crate) fn advising(&self, lang: Lang) -> Result<Advising, Refusal> {
        self.complete()?;
        Ok(Advising::new(self.diagnosed(), lang))
    }

    pub(crate) fn compared(&self, options: PartitionOptions) -> Result<JsValue, Refusal> {
        let lang = language(options.lang.as_deref());
        let wanted = partition(&self.run, options.partition.as_deref())?;
        let partition = wanted.unwrap_or_else(|| first_partition(self.run.history()));
        let none = || Refusal::option("there is no such partition at any time of the run");
        let comparison = Comparison::new(&self.run, partition).ok_or_else(none)?;
        Ok(to_js(&ComparisonReport::new(&comparison, self.run.schedule(), lang)))
    }
}
