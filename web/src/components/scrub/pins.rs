//! The numbers of the steps to the worst harm, on the time axis. The Why pane lists the same steps
//! for the keyboard and for screen readers.

use crate::msg::Msg;
use crate::store::{use_ui, use_view};
use crate::text::Num;
use crate::view::{PhaseBand, Pin, Query, View};
use highwater_protocol::Time;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct PinsProps {
    /// The slider's width in CSS pixels.
    pub width: u32,
    /// The instant shown.
    pub time: Time,
}

#[component]
pub fn Pins(props: &PinsProps) -> Html {
    let (ui, _) = use_ui();
    let view = use_view(Query::Pins(props.width));
    let View::Pins(pins) = &*view else { return Html::default() };
    let draw = |pin: &Pin| {
        html! {
            <span class={classes!("pin", (pin.time == props.time).then_some("now"))}
                style={format!("left:{}px", Num(pin.x))} title={pin.said.clone()}
                onclick={ui.say(Msg::Seek(pin.time))} data-testid="pin">
                { &pin.numbers }
            </span>
        }
    };
    pins.iter().map(draw).collect()
}

/// The phases of outages, as bands along the axis.
#[component]
pub fn Phases(props: &PinsProps) -> Html {
    let view = use_view(Query::Phases(props.width));
    let View::Phases(bands) = &*view else { return Html::default() };
    let draw = |band: &PhaseBand| {
        let style = format!("left:{}px;width:{}px", Num(band.x), Num(band.width));
        html! { <span class="phase" {style} data-testid="phase" /> }
    };
    bands.iter().map(draw).collect()
}
