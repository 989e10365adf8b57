//! The slider on the time axis. It is transparent: the clock's pill is its handle.

use super::charts::size::use_size;
use crate::browser::dom;
use crate::msg::Msg;
use crate::shared::Shared;
use crate::store::{Ui, use_ui, use_view};
use crate::text::{Num, instant};
use crate::view::{Mark, Query, View};
use highwater_protocol::Time;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ScrubProps {
    pub time: Time,
    /// The instants at its ends.
    pub from: Time,
    pub to: Time,
}

/// The slider; its value is in milliseconds. Its marks are no stops for the keyboard: page up and
/// page down go from one to the next.
#[component]
pub(crate) fn Scrub(props: &ScrubProps) -> Html {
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
    let keys = paging(&ui, props.time, view.clone());
    let present = marks.iter().find(|mark| mark.time == props.time);
    let value = match present {
        Some(mark) => format!("{} {}", instant(props.time), mark.said.join(x.list_separator)),
        None => instant(props.time),
    };
    // In microseconds. The ends are rounded outwards, so that they can be reached.
    let step = if to.0 - from.0 < 1_000_000 { 1 } else { 1_000 };
    let millis = |steps: u64| match step {
        1 => format!("{}.{:03}", steps / 1_000, steps % 1_000),
        _ => steps.to_string(),
    };
    html! {
        <div class="scrub">
            <div class="marks" ref={field} aria-hidden="true">
                { for present.map(explain) }
            </div>
            <input type="range" min={millis(from.0 / step)} max={millis(to.0.div_ceil(step))}
                step={millis(1)} value={millis(props.time.0 / step)} oninput={seek}
                onkeydown={keys} aria-description={x.charts_keys}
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

/// What happens at a mark.
fn explain(mark: &Mark) -> Html {
    const LINES_MAX: usize = 8;
    let more = mark.said.len().saturating_sub(LINES_MAX);
    let style = match mark.late {
        true => format!("right:calc(100% - {}px)", Num(mark.x)),
        false => format!("left:{}px", Num(mark.x)),
    };
    html! {
        <span class="said" {style} data-testid="mark">
            { for mark.said.iter().take(LINES_MAX).map(|said| html! { <span>{ said }</span> }) }
            if more > 0 { <span>{ format!("+{more}") }</span> }
        </span>
    }
}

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
