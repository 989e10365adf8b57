//! The slider on the time axis, with marks where something happens.

mod marks;
mod pins;

use super::charts::size::use_size;
use crate::browser::dom;
use crate::msg::Msg;
use crate::shared::Shared;
use crate::store::{Ui, use_ui, use_view};
use crate::text::instant;
use crate::view::{Mark, Query, View};
use highwater_protocol::Time;
use marks::{at, draw, explain, near};
use pins::{Phases, Pins};
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct ScrubProps {
    pub time: Time,
    /// The instants at its ends.
    pub from: Time,
    pub to: Time,
}

/// The slider; its value is in milliseconds. Its marks are no stops for the keyboard: page up and
/// page down go from one to the next.
#[component]
pub fn Scrub(props: &ScrubProps) -> Html {
    let (ui, x) = use_ui();
    let (from, to) = (props.from, props.to);
    let field = use_node_ref();
    let (width, _) = use_size(&field);
    let view = use_view(Query::Marks(width));
    let marks = found(&view);
    let seek = ui.maybe(move |event: InputEvent| {
        let millis = js_sys::Number::parse_float(&dom::value(&event));
        Some(Msg::Seek(Time((millis * 1_000.0).round() as u64).clamp(from, to)))
    });
    let hovered = use_state_eq(|| None::<usize>);
    let focused = use_state_eq(|| false);
    let set_focused = |on: bool| {
        let focused = focused.clone();
        Callback::from(move |_: FocusEvent| focused.set(on))
    };
    let under = {
        let (field, view) = (field.clone(), view.clone());
        move |x: i32, y: i32, reach: f64| {
            let rect = field.cast::<Element>()?.get_bounding_client_rect();
            let above = f64::from(y) < rect.top() + rect.height() / 2.0;
            near(found(&view), f64::from(x) - rect.left(), above, reach)
        }
    };
    let point = {
        let (hovered, under) = (hovered.clone(), under.clone());
        Callback::from(move |event: PointerEvent| {
            hovered.set(under(event.client_x(), event.client_y(), MOUSE_REACH));
        })
    };
    let leave = {
        let hovered = hovered.clone();
        Callback::from(move |_: PointerEvent| hovered.set(None))
    };
    // A click beside a mark means the mark.
    let click = {
        let view = view.clone();
        ui.maybe(move |event: PointerEvent| {
            let reach = if event.pointer_type() == "touch" { TOUCH_REACH } else { MOUSE_REACH };
            let mark = under(event.client_x(), event.client_y(), reach)?;
            found(&view).get(mark).map(|mark| Msg::Seek(mark.time))
        })
    };
    let keys = paging(&ui, props.time, view.clone());
    let present = at(marks, props.time);
    let shown = hovered.or(present.filter(|_| *focused)).and_then(|mark| marks.get(mark));
    let value = match present {
        Some(mark) => {
            format!("{} {}", instant(props.time), marks[mark].said.join(x.list_separator))
        }
        None => instant(props.time),
    };
    // In microseconds. The ends are rounded outwards, so that they can be reached.
    let step = if to.0 - from.0 < 1_000_000 { 1 } else { 1_000 };
    let millis = |steps: u64| match step {
        1 => format!("{}.{:03}", steps / 1_000, steps % 1_000),
        _ => steps.to_string(),
    };
    html! {
        <div class="scrub" onpointermove={point} onpointerleave={leave}
            onfocusin={set_focused(true)} onfocusout={set_focused(false)}>
            <div class="marks" ref={field} aria-hidden="true">
                <Phases {width} time={props.time} />
                { for marks.iter().map(draw) }
                <Pins {width} time={props.time} />
                if let Some(mark) = shown { { explain(mark) } }
            </div>
            <input type="range" min={millis(from.0 / step)} max={millis(to.0.div_ceil(step))}
                step={millis(1)} value={millis(props.time.0 / step)} oninput={seek}
                onpointerup={click} onkeydown={keys}
                aria-label={x.time_slider} aria-valuetext={value} data-testid="scrub" />
        </div>
    }
}

fn found(view: &View) -> &[Mark] {
    match view {
        View::Marks(marks) => marks,
        _ => &[],
    }
}

/// How near to a mark a mouse must be to mean it, in CSS pixels; and a finger.
const MOUSE_REACH: f64 = 6.0;
const TOUCH_REACH: f64 = 14.0;

/// Page up and page down go to the next mark and to the one before.
fn paging(ui: &Ui, now: Time, view: Shared<View>) -> Callback<KeyboardEvent> {
    ui.maybe(move |event: KeyboardEvent| {
        let times = found(&view).iter().map(|mark| mark.time);
        let to = match event.key().as_str() {
            "PageUp" => times.filter(|time| *time > now).min(),
            "PageDown" => times.filter(|time| *time < now).max(),
            _ => return None,
        };
        event.prevent_default();
        to.map(Msg::Seek)
    })
}
