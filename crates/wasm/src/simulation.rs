//! A run in slices, with its report and its pictures.

mod figure;
#[cfg(feature = "tools")]
mod questions;
mod tour;

use crate::options::{
    PartitionOptions, ProgressReport, Reading, SvgOptions, View, language, partition,
};
use crate::refusal::Refusal;
use crate::{argument, to_js};
use highwater_chart::{
    Cache, Charts, ClusterPicture, Extras, Figure, Focus, Ghost, Options, PanelKind, Parts,
    Selection, SpaceTime, Theme, first_partition, readout, svg,
};
use highwater_explain::Diagnosed;
use highwater_explain::contrast::Contrast;
use highwater_explain::message::figures::coarse_instant;
use highwater_explain::{Analysis, Verdict};
use highwater_protocol::Time;
use highwater_report::Report;
use highwater_report::diff::DiffReport;
use highwater_scenario::{Lang, Plan, compile};
use highwater_sim::pause::Task;
use highwater_sim::{Progress, Recording, Run, Schedule};
use js_sys::{JsString, Number};
use std::cell::OnceCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;

/// The id that `<high-water>` gives its pictures.
const ELEMENT_ID: &str = "hw";

/// A run, carried out in slices so that a page stays responsive.
#[wasm_bindgen]
pub struct Simulation {
    text: String,
    plan: Rc<Plan>,
    run: Rc<Run>,
    is_over: bool,
    cache: Cache,
    known: Known,
    /// An earlier run for the charts, and the headings of both.
    earlier: Option<(Charts, [String; 2])>,
}

/// What has been worked out of a run as far as it has come.
#[derive(Default)]
struct Known {
    analysis: OnceCell<Rc<Analysis>>,
    diagnosed: OnceCell<Diagnosed>,
    /// The work on those two, if a figure does it in slices.
    analysing: Option<Task<Rc<Analysis>, ()>>,
    diagnosing: Option<Task<Diagnosed, ()>>,
    /// How many steps that diagnosis has taken.
    steps: u32,
    charts: Option<Charts>,
    cluster: Option<((Focus, Parts, Lang), ClusterPicture)>,
    figure: Option<Figure>,
}

#[wasm_bindgen]
impl Simulation {
    /// Sets the stage for a script; nothing has happened yet.
    ///
    /// # Errors
    /// If the script has errors. The message is about the first.
    #[wasm_bindgen(constructor)]
    pub fn new(text: JsString) -> Result<Simulation, JsValue> {
        let checking = |schedule| Run::checking(schedule, Recording::default());
        Ok(Simulation::staged(text, Lang::En, checking)?)
    }

    /// Carries out at most `max_events` events. Whether there is more to do.
    pub fn advance(
        &mut self,
        #[wasm_bindgen(js_name = maxEvents)] max_events: Number,
    ) -> Result<bool, JsValue> {
        Ok(self.run_on(argument::max_events(max_events)?))
    }

    /// How far it has come.
    #[wasm_bindgen(getter, unchecked_return_type = "Progress")]
    pub fn progress(&self) -> JsValue {
        let (now_us, end_us) = (self.run.now().0, self.run.schedule().end.0);
        to_js(&ProgressReport { now_us, end_us, events: self.run.events() })
    }

    /// The results so far, with the verdict in the language of a BCP 47 tag.
    #[wasm_bindgen(unchecked_return_type = "Report")]
    pub fn report(&self, lang: Option<JsString>) -> Result<JsValue, JsValue> {
        let verdict = self.verdict(argument::lang(lang)?);
        Ok(to_js(&Report::new(&verdict)))
    }

    /// Describes each replica of a partition at an instant, as in the charts.
    ///
    /// # Errors
    /// If an option is invalid.
    #[wasm_bindgen(unchecked_return_type = "Reading[]")]
    pub fn readings(
        &self,
        #[wasm_bindgen(js_name = timeUs)] time_us: Number,
        #[wasm_bindgen(unchecked_optional_param_type = "PartitionOptions")] options: JsValue,
    ) -> Result<JsValue, JsValue> {
        let PartitionOptions { partition: name, lang } = argument::options(options)?;
        let partition = partition(&self.run, name.as_deref())?;
        let partition = partition.unwrap_or_else(|| first_partition(self.run.history()));
        let readout = readout(self.run.history(), partition, argument::time(time_us)?);
        let replicas = readout.map_or_else(Vec::new, |readout| readout.replicas);
        let lang = language(lang.as_deref());
        let readings = replicas.iter().map(|replica| Reading::new(replica, lang));
        Ok(to_js(&readings.collect::<Vec<_>>()))
    }

    /// Compares the run so far with an earlier one, as `highwater diff --json` does. From now on,
    /// the charts show that run too.
    #[wasm_bindgen(js_name = compareWith, unchecked_return_type = "Diff")]
    pub fn compare_with(
        &mut self,
        earlier: &Simulation,
        lang: Option<JsString>,
    ) -> Result<JsValue, JsValue> {
        let lang = argument::lang(lang)?;
        let contrast = Contrast::new(earlier.analysis(), self.analysis());
        self.earlier = Some((earlier.charts(), contrast.headings(lang)));
        Ok(to_js(&DiffReport::new(&contrast, lang)))
    }

    /// The run so far as an SVG document. If a limit has stopped the run, its last line says so.
    ///
    /// # Errors
    /// If an option is invalid.
    pub fn svg(
        &mut self,
        #[wasm_bindgen(unchecked_optional_param_type = "SvgOptions")] options: JsValue,
    ) -> Result<String, JsValue> {
        Ok(self.drawn(argument::options(options)?)?)
    }
}

impl Simulation {
    fn drawn(&mut self, options: SvgOptions) -> Result<String, Refusal> {
        let (view, routine) = (options.view, !options.no_routine);
        let (time, has_clock) = (options.at_us.map(Time), options.no_values);
        let parts =
            options.parts.as_deref().map_or(Ok(Parts::ALL), |it| Parts::parse(it, Lang::En));
        let (is_whole, parts) = (options.all_partitions, parts.map_err(Refusal::option)?);
        let charts_all = is_whole || options.partition.is_none();
        let is_for_element = options.id.as_deref() == Some(ELEMENT_ID);
        let (picture_options, theme) = options.resolve(&self.run)?;
        // The element says it in its verdict.
        let stop = (self.run.is_cut_short() && !is_for_element).then(|| {
            let [now, end] = [self.run.now(), self.run.schedule().end].map(coarse_instant);
            highwater_words::reason(picture_options.language).stopped(&now, &end)
        });
        let with_stop = |drawn: String| match &stop {
            Some(stop) => svg::with_line(&drawn, theme, stop),
            None => drawn,
        };
        if view == View::Cluster {
            let focus = Focus { partition: picture_options.partition, is_whole };
            return self.cluster(time, focus, parts, &picture_options, theme).map(with_stop);
        }
        if view == View::Messages {
            let most = SpaceTime::MESSAGES_MAX;
            let selection = Selection { partitions: &[], routine, most };
            let (count, drawn) = SpaceTime::new(&self.run, selection, &picture_options);
            let help = format!("use `from_us` and `to_us` to choose a time with at most {most}");
            let too_many = || Refusal::option(format!("{count} messages are too many: {help}"));
            return Ok(with_stop(svg::render(&drawn.ok_or_else(too_many)?.picture, theme)));
        }
        let charts = self.known.charts.take().unwrap_or_else(|| self.charts());
        let charts = self.known.charts.insert(charts);
        let earlier = self.earlier.as_ref();
        let ghost =
            earlier.map(|(charts, [before, after])| Ghost { charts, headings: [before, after] });
        let graphs = &Vec::from_iter(picture_options.panels.iter().filter_map(PanelKind::graph));
        let extras = Extras { has_clock, ghost, graphs, is_whole: charts_all, ..Extras::default() };
        let picture = charts.draw(&picture_options, &mut self.cache, extras);
        let drawn = svg::render(&picture, theme);
        Ok(with_stop(drawn))
    }

    fn cluster(
        &mut self,
        time: Option<Time>,
        focus: Focus,
        parts: Parts,
        options: &Options,
        theme: Theme,
    ) -> Result<String, Refusal> {
        let (run, time) = (&self.run, time.unwrap_or(self.run.now()));
        if time > run.now() {
            return Err(Refusal::option(format!(
                "`at_us` is after {}, where the run has come",
                run.now()
            )));
        }
        let of = (focus, parts, options.language);
        let known = self.known.cluster.take().filter(|(known, _)| *known == of);
        let flow = known.map(|(_, flow)| flow).or_else(|| {
            Some(ClusterPicture::new(self.analysis(), focus, options.language)?.with_parts(parts))
        });
        let flow = flow.ok_or_else(|| Refusal::option("the run has no partition to draw"))?;
        Ok(svg::cluster((&self.known.cluster.insert((of, flow)).1, run), time, options, theme))
    }

    fn staged(
        text: JsString,
        lang: Lang,
        start: fn(Schedule) -> Run,
    ) -> Result<Simulation, Refusal> {
        let text = argument::text(text)?;
        let compiled = compile(&text);
        let Some(plan) = compiled.plan else {
            return Err(Refusal::script(&compiled.diagnostics, &text, lang));
        };
        Ok(Simulation {
            text,
            run: Rc::new(start(plan.schedule.clone())),
            plan: Rc::new(plan),
            is_over: false,
            cache: Cache::default(),
            known: Known::default(),
            earlier: None,
        })
    }

    /// Returns whether there is more to do.
    pub(crate) fn run_on(&mut self, events: u64) -> bool {
        if !self.is_over {
            self.known = Known::default();
            self.is_over = Rc::make_mut(&mut self.run).advance(events) != Progress::More;
        }
        !self.is_over
    }

    fn analysis(&self) -> &Rc<Analysis> {
        let analyse = || Analysis::new(&self.text, Rc::clone(&self.plan), Rc::clone(&self.run));
        self.known.analysis.get_or_init(analyse)
    }

    fn diagnosed(&self) -> &Diagnosed {
        self.known.diagnosed.get_or_init(|| Diagnosed::new(self.analysis()))
    }

    fn verdict(&self, lang: Lang) -> Verdict<'_> {
        Verdict::new(self.diagnosed(), lang)
    }

    /// Trials would be too slow for each picture of a run that goes on, and a figure doesn't wait
    /// for them.
    fn charts(&self) -> Charts {
        if self.is_over && self.known.diagnosing.is_none() {
            Charts::diagnosed(self.diagnosed())
        } else {
            Charts::new(self.analysis())
        }
    }
}
