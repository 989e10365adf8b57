//! The bar between the picture and the charts: play, step, speed and zoom, and adding.

use super::dropdown::{Dropdown, Item, Row, command};
use super::faults::AddMenu;
use super::flow::Caption;
use super::icon::icon;
use super::release::Release;
use super::stage::PartitionPicker;
use super::views;
use crate::browser::clock;
use crate::i18n::Texts;
use crate::msg::{FOLLOW, Msg, Overlay, SLOW_AT_FAULTS, SPEEDS, Step, Tab, WindowChange};
use crate::store::{Ui, use_ui, use_view};
use crate::text::instant;
use crate::view::{Icon, Query, ShownRun, View};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct TransportProps {
    pub run: ShownRun,
    pub tab: Tab,
    /// What lies over the page: a fault may be about to be added or changed.
    pub overlay: Option<Overlay>,
    /// Whether there is only something to watch, as in a lesson's step without a goal.
    pub is_plain: bool,
    /// Whether it is about logs, which can't be played.
    #[prop_or_default]
    pub is_logged: bool,
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub(crate) fn Transport(props: &TransportProps) -> Html {
    let (ui, x) = use_ui();
    let run = &props.run;
    let (picture, words) = match run.playing {
        true => (Icon::Pause, x.pause),
        false => (Icon::Play, x.play),
    };
    let zoom = |id: &'static str, words: &'static str, change| {
        let onclick = ui.say(Msg::Window(change));
        html! { <button class={classes!("link", id)} {onclick} data-testid={id}>{ words }</button> }
    };
    let full = x.time_of(&instant(run.time), &instant(run.end));
    html! {
        <section class="transport" aria-label={x.transport}>
            if !props.is_logged {
                <button class="icon play" onclick={ui.say(Msg::TogglePlay)} title={words}
                    aria-label={words} data-testid="play" data-playing={run.playing.to_string()}>
                    { icon(picture) }
                </button>
                <output aria-live="off" title={full} data-testid="time"
                    data-time-us={run.time.0.to_string()}>
                    { reading(run) }
                </output>
            }
            if let Some(clock) = &run.clock {
                <output aria-live="off" data-testid="clock">{ clock }</output>
            }
            { steps(&ui, props, x) }
            if props.is_logged {
                { zoom("zoom-in", x.zoom_in, WindowChange::In) }
                if run.zoomed { { zoom("zoom-out", x.zoom_out, WindowChange::Out) } }
            } else {
                { speed(&ui, props, x) }
            }
            if run.zoomed { { zoom("zoom-whole", x.zoom_run, WindowChange::Whole) } }
            if let Some((from, to)) = run.failures.filter(|_| !run.zoomed && !props.is_plain) {
                { zoom("zoom-failures", x.zoom_failures, WindowChange::Range(from, to)) }
            }
            <Announcer playing={run.playing} />
            if ui.embed { <Release /> } else if !props.is_plain { <PartitionPicker /> }
            if !props.is_logged && !props.tab.has_pane() { <Caption is_whole={run.is_whole} /> }
            <span class="grow"></span>
            { props.children.clone() }
            if !ui.embed && !props.is_plain { <AddMenu overlay={props.overlay.clone()} /> }
        </section>
    }
}

/// The time in tenths of a second. At rest between two of those, it has all its digits.
fn reading(run: &ShownRun) -> String {
    const TENTH: u64 = 100_000;
    let tenths = (run.time.0 + TENTH / 2) / TENTH;
    match run.playing || run.time.0.is_multiple_of(TENTH) {
        true => format!("{}.{} s", tenths / 10, tenths % 10),
        false => instant(run.time),
    }
}

/// Beside the picture, a step is a message. The other views go by events.
fn steps(ui: &Ui, props: &TransportProps, x: &'static Texts) -> Html {
    let [back, on] = match props.tab.has_pane() || props.is_logged {
        true => [
            ("previous", x.previous_event, Step::PreviousEvent),
            ("next", x.next_event, Step::NextEvent),
        ],
        false => [
            ("step-back", x.step_back, Step::Message(false)),
            ("step", x.step_help, Step::Message(true)),
        ],
    };
    let button =
        |(class, (id, title, step)): (&'static str, (&'static str, &'static str, Step))| {
            html! {
                <button {class} onclick={ui.say(Msg::Step(step))} {title} data-testid={id}
                    aria-label={[x.step, x.colon, title].concat()}><span>{ x.step }</span></button>
            }
        };
    [("backwards", back), ("forwards", on)].into_iter().map(button).collect()
}

/// The name of each of [`SPEEDS`].
const FACTORS: [&str; SPEEDS.len()] = ["¼×", "½×", "1×", "2×", "4×", "8×", "16×"];

fn speed(ui: &Ui, props: &TransportProps, x: &'static Texts) -> Html {
    let label = FACTORS.get(props.run.speed).unwrap_or(&x.speed_slow);
    let rows = (props.overlay == Some(Overlay::Speed)).then(|| speed_rows(ui, props, x));
    Dropdown {
        id: "speed",
        class: "opens",
        label,
        title: x.speed_menu,
        opens: Overlay::Speed,
        rows,
    }
    .draw(ui)
}

fn speed_rows(ui: &Ui, props: &TransportProps, x: &'static Texts) -> Vec<Row> {
    let speed = |(index, words)| {
        Item::new(format!("speed-{index}"), [words, ""], Msg::Speed(index))
            .chosen(index == props.run.speed)
    };
    let whole = Msg::Window(WindowChange::Whole);
    let mut rows = vec![
        Row::Choice("speeds", x.speed, FACTORS.into_iter().enumerate().map(speed).collect()),
        Row::Item(speed((SLOW_AT_FAULTS, x.speed_faults))),
        Row::Item(speed((FOLLOW, x.speed_follow))),
        Row::Line,
        command("zoom-in", [x.zoom_in, x.zoom_in_help], Msg::Window(WindowChange::In)),
        command("zoom-out", [x.zoom_out, ""], Msg::Window(WindowChange::Out)),
        Row::Item(Item::new("zoom-whole", [x.zoom_run, x.zoom_run_help], whole)),
    ];
    // This is a frame's only menu.
    if ui.embed {
        let why = props.run.has_reasons.then_some(Tab::Why);
        let tabs = [Tab::Flow, Tab::Charts, Tab::Logs].into_iter().chain(why);
        rows.push(Row::Line);
        rows.extend(tabs.map(|tab| views::row(tab, props.tab, x)));
        rows.extend([
            Row::Line,
            Row::Item(Item::new("Undo", [x.undo, ""], Msg::Undo).marked("undo")),
            command("keep-going", [x.keep_going, ""], Msg::KeepGoing),
            command("legend", [x.legend_title, ""], Msg::Open(Some(Overlay::Legend))),
        ]);
    }
    rows
}

/// Milliseconds without a change after which the text is read out.
const REST_MS: i32 = 500;

#[derive(Properties, PartialEq)]
pub(crate) struct AnnouncerProps {
    pub playing: bool,
}

/// Silent when the page opens, and while it plays.
#[component]
pub(crate) fn Announcer(props: &AnnouncerProps) -> Html {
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
