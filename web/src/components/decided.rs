//! The row below the charts: from which moment on the harm of the run was certain.

use super::fold;
use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::text::{Num, instant};
use crate::view::{Decided, Moment, Query, TimeAxis, View};
use highwater_protocol::Time;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct DecidedProps {
    /// The time axis of the charts above, and their width.
    pub axis: Option<(TimeAxis, f64)>,
}

/// Nothing if the run did no harm. Closed at first: the rest of the run is repeated many times.
#[component]
pub(crate) fn DecidedRow(props: &DecidedProps) -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Decided);
    let View::Decided(decided) = &*view else { return Html::default() };
    let open = decided.open;
    let toggle = ui.say(Msg::ShowDecision(!open));
    html! {
        <div class="decided folding" data-testid="decided"
            data-finished={decided.finished.to_string()}>
            { fold("decided-toggle", open, toggle, [x.decided, x.decided_help]) }
            if open {
                if let Some(axis) = props.axis { { strip(&ui, decided, axis) } }
                <div class="said">
                    if !decided.finished { <progress aria-label={x.decided}></progress> }
                    <p class="muted">{ &decided.varied }</p>
                    <ol>{ for decided.moments.iter().map(|moment| item(&ui, moment)) }</ol>
                    <p role="status">{ decided.result.clone().unwrap_or_default() }</p>
                </div>
            }
        </div>
    }
}

/// A bar for each moment until the next one, in line with the charts. The list below says the same,
/// so this is for pointers only.
fn strip(ui: &Ui, decided: &Decided, (axis, width): (TimeAxis, f64)) -> Html {
    let bar = |(place, moment): (usize, &Moment)| {
        let end = decided.moments.get(place + 1).map_or(axis.to, |next| next.time);
        let (left, right) = (axis.x_clamped(moment.time), axis.x_clamped(end));
        let [left, wide] = [left, right - left].map(|pixels| pixels / width * 100.0);
        let (left, wide) = (Num(left), Num(wide));
        let style = format!("left:{left:.3}%;width:{wide:.3}%;--share:{}%", moment.percent);
        let class = (moment.percent == 100).then_some("certain");
        html! { <span {class} {style} onclick={go(ui, moment.time)}></span> }
    };
    html! {
        <div class="strip" aria-hidden="true">
            { for decided.moments.iter().enumerate().map(bar) }
        </div>
    }
}

fn item(ui: &Ui, moment: &Moment) -> Html {
    html! {
        <li>
            <button class="link" onclick={go(ui, moment.time)}
                data-percent={moment.percent.to_string()}>
                <span>{ instant(moment.time) }</span>
                <b>{ format!("{}%", moment.percent) }</b>
                <code>{ &moment.actions }</code>
            </button>
        </li>
    }
}

fn go(ui: &Ui, time: Time) -> Callback<MouseEvent> {
    ui.say(Msg::Seek(time))
}
