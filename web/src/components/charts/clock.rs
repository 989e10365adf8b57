//! The instant shown: a line through the charts, and a pill on their axis.

use crate::text::Num;
use crate::view::Drawing;
use highwater_protocol::Time;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The width of a digit in CSS pixels, rounded up.
const LETTER: f64 = 7.0;

pub(crate) struct Pill {
    words: String,
    left: f64,
    width: f64,
}

impl Pill {
    /// `wall` is the instant by the wall clock, if the axis shows that.
    pub(crate) fn new(drawing: &Drawing, time: Time, wall: Option<&str>) -> Pill {
        let decimals = match drawing.axis.to.since(drawing.axis.from).0 {
            ..20_000 => 4,
            20_000..3_000_000 => 3,
            _ => 1,
        };
        let unit = 10_u64.pow(6 - decimals as u32);
        let rounded = time.0 + unit / 2;
        let (whole, fraction) = (rounded / 1_000_000, rounded % 1_000_000 / unit);
        let seconds = || format!("{whole}.{fraction:0decimals$} s");
        let words = wall.map_or_else(seconds, str::to_owned);
        let width = LETTER * (words.len() + 1) as f64;
        let left = (drawing.axis.x_of(time) - width / 2.0).min(drawing.width - width).max(0.0);
        Pill { words, left, width }
    }

    /// Hides the labels of the axis that it would touch, and shows the others.
    pub(crate) fn make_room(&self, canvas: &NodeRef) -> Option<()> {
        let labels = canvas.cast::<Element>()?.query_selector_all("text.time").ok()?;
        for index in 0..labels.length() {
            let label: Element = labels.get(index)?.unchecked_into();
            let middle = js_sys::Number::parse_float(&label.get_attribute("x")?);
            let reach = LETTER * label.text_content()?.len() as f64 / 2.0;
            let touches = (self.left - reach..self.left + self.width + reach).contains(&middle);
            label.toggle_attribute_with_force("data-covered", touches).ok()?;
        }
        Some(())
    }

    pub(crate) fn draw(&self, drawing: &Drawing, time: Time) -> Html {
        let x = drawing.axis.x_of(time) as i32;
        let piece = |(from, to): (i32, i32)| {
            html! { <i style={format!("top:{from}px;height:{}px", to - from)} /> }
        };
        let style = format!("translate:{:.0}px;width:{}px", Num(self.left), Num(self.width));
        html! {
            <>
                <div class="cursor" style={format!("translate:{x}px")}>
                    { for drawing.clock_line(x).into_iter().map(piece) }
                </div>
                if !drawing.graphs.is_empty() {
                    <b class="last-pill" style={format!("{style};--axis:{}px", Num(drawing.bottom))}
                        aria-hidden="true">{ &self.words }</b>
                }
                <b class="pill" {style} aria-hidden="true">{ &self.words }</b>
            </>
        }
    }
}
