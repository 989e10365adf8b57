//! Where `<high-water>` stops in a run.

use super::Simulation;
use crate::{argument, to_js};
use highwater_explain::tour::{self, Stop};
use highwater_protocol::{Micros, Time};
use highwater_scenario::notes;
use js_sys::JsString;
use serde::Serialize;
use wasm_bindgen::prelude::*;

/// Times are in microseconds.
#[derive(Serialize)]
struct Told {
    time: u64,
    label: String,
    text: String,
    /// How long it takes to read.
    stays: u64,
}

#[derive(Serialize)]
struct Tour {
    stops: Vec<Told>,
    from_start: &'static str,
    next: &'static str,
    to_end: &'static str,
    back: &'static str,
    hint: String,
    /// The most stops to lay out at a time.
    nearby: usize,
}

#[wasm_bindgen]
impl Simulation {
    /// The stops at the script's notes, or else at the steps of the story, and the buttons' words.
    #[wasm_bindgen(js_name = figureTour, skip_typescript)]
    pub fn figure_tour(&self, of_story: bool, lang: Option<JsString>) -> Result<JsValue, JsValue> {
        let lang = argument::lang(lang)?;
        let x = highwater_words::tour(lang);
        let (stops, next, hint) = match of_story {
            true => {
                (tour::of_story(self.verdict(lang).story(), lang), x.next_step, x.steps.to_owned())
            }
            false => {
                let notes = notes::of(&self.text, &self.plan);
                (tour::of_notes(&notes, lang), x.next_note, tour::hint(notes.len(), lang))
            }
        };
        let told = |Stop { time, label, text }| Told {
            time: time.0,
            stays: tour::reading_time(&text).0,
            label,
            text,
        };
        let stops = stops.into_iter().map(told).collect();
        let (from_start, to_end, back) = (x.from_start, x.to_end, x.back);
        Ok(to_js(&Tour { stops, from_start, next, to_end, back, hint, nearby: tour::NEARBY }))
    }

    /// See [`tour::rate`].
    #[wasm_bindgen(js_name = figureRate, skip_typescript)]
    pub fn figure_rate(&self, way: f64, stops: usize) -> f64 {
        tour::rate(Micros(way as u64), stops) as f64
    }

    /// The note that is nearest to an instant; that instant if there is none.
    #[wasm_bindgen(js_name = figureNearest, skip_typescript)]
    pub fn figure_nearest(&self, best: f64) -> f64 {
        let notes = notes::of(&self.text, &self.plan);
        tour::nearest(notes.iter().map(|note| note.time), Time(best as u64)).0 as f64
    }
}
