//! The transport: play, step, speed, the slider over all of time, and the faults above it.

use super::faults::{FaultPanel, FaultTrack};
use super::icon::icon;
use super::options;
use super::scrub::Scrub;
use crate::browser::{clock, dom};
use crate::i18n::Texts;
use crate::msg::{Msg, Overlay, SPEEDS, Step};
use crate::store::{Ui, use_ui, use_view};
use crate::text::instant;
use crate::view::{Icon, Query, View};
use highwater_protocol::Time;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct TransportProps {
    pub time: Time,
    pub end: Time,
    pub playing: bool,
    pub speed: usize,
    /// What lies over the page: a fault may be about to be added or changed.
    pub overlay: Option<Overlay>,
}

#[component]
pub fn Transport(props: &TransportProps) -> Html {
    let (ui, x) = use_ui();
    let step = |picture, words, step: Step, class: &'static str, id: &'static str| {
        html! {
            <button class={classes!("icon", class)} onclick={ui.say(Msg::Step(step))} title={words}
                aria-label={words} data-testid={id}>{ icon(picture) }</button>
        }
    };
    let (picture, words) = match props.playing {
        true => (Icon::Pause, x.pause),
        false => (Icon::Play, x.play),
    };
    let full = x.time_of(&instant(props.time), &instant(props.end));
    html! {
        <section class="panel transport" aria-label={x.transport}>
            { step(Icon::Start, x.to_start, Step::Start, "far", "to-start") }
            { step(Icon::Previous, x.previous_event, Step::PreviousEvent, "", "previous") }
            <button class="icon play" onclick={ui.say(Msg::TogglePlay)} title={words}
                aria-label={words} data-testid="play" data-playing={props.playing.to_string()}>
                { icon(picture) }
            </button>
            { step(Icon::Next, x.next_event, Step::NextEvent, "", "next") }
            { step(Icon::End, x.to_end, Step::End, "far", "to-end") }
            { speed(&ui, props.speed, x) }
            <output aria-live="off" title={full} data-testid="time"
                data-time-us={props.time.0.to_string()}>
                { instant(props.time) }
            </output>
            <Announcer playing={props.playing} />
            if !ui.embed { { add_fault(&ui, props, x) } }
            <div class="timeline">
                <FaultTrack end={props.end} overlay={props.overlay.clone()} />
                <Scrub time={props.time} end={props.end} />
            </div>
        </section>
    }
}

/// The button that offers everything that can happen, at the instant shown or pointed at.
fn add_fault(ui: &Ui, props: &TransportProps, x: &'static Texts) -> Html {
    const BUTTON: &str = "[data-testid=add-fault]";
    let open = match &props.overlay {
        Some(Overlay::AddFault(time)) => Some(*time),
        _ => None,
    };
    let other = open.is_none().then_some(Overlay::AddFault(None));
    let panel = |pointed: Option<Time>| {
        let time = pointed.unwrap_or(props.time);
        html! { <FaultPanel key={time.0} {time} opener={BUTTON} /> }
    };
    html! {
        <span class="add-fault">
            <button onclick={ui.say(Msg::Open(other))} aria-haspopup="dialog"
                aria-label={x.add_fault} title={x.add_fault}
                aria-expanded={open.is_some().to_string()} data-testid="add-fault">
                { icon(Icon::Crash) }<span>{ x.add_fault }</span>
            </button>
            // With `for`, the button would be made anew, and lose the focus.
            if let Some(pointed) = open { { panel(pointed) } }
        </span>
    }
}

fn speed(ui: &Ui, now: usize, x: &'static Texts) -> Html {
    let change = ui.maybe(|event: Event| dom::value(&event).parse().ok().map(Msg::Speed));
    let all = SPEEDS.map(|quarters| match quarters {
        1 => "0.25×".to_owned(),
        2 => "0.5×".to_owned(),
        _ => format!("{}×", quarters / 4),
    });
    html! {
        <label class="pick" title={x.speed}>
            <span class="visually-hidden">{ x.speed }</span>
            <select onchange={change} data-testid="speed">
                { options(&now, all.iter().enumerate()) }
            </select>
        </label>
    }
}

/// Milliseconds without a change after which the text is read out.
const REST_MS: i32 = 500;

#[derive(Properties, PartialEq)]
pub struct AnnouncerProps {
    pub playing: bool,
}

/// Silent when the page opens, and while it plays.
#[component]
pub fn Announcer(props: &AnnouncerProps) -> Html {
    let said = use_state_eq(String::new);
    let opened = use_mut_ref(|| true);
    let view = use_view(if props.playing { Query::Nothing } else { Query::State });
    let now = match &*view {
        View::State(now) => Some(now.clone()),
        _ => None,
    };
    let set = said.setter();
    use_effect_with(now, move |now| {
        let news = now.clone().filter(|_| !opened.replace(false));
        let timer = news.map(|news| clock::after(REST_MS, move || set.set(news)));
        move || timer.into_iter().for_each(clock::cancel)
    });
    html! { <p class="visually-hidden" role="status" data-testid="state">{ (*said).clone() }</p> }
}
