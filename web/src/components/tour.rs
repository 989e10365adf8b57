//! A narrated run: its title, the words at each stop, their buttons, and the notes' marks.

use super::icon::icon;
use crate::browser::dom;
use crate::msg::{Msg, Overlay, TourMove};
use crate::store::{use_ui, use_view};
use crate::text::Num;
use crate::view::{Icon, Query, TourStop, View};
use highwater_protocol::Time;
use yew::prelude::*;

#[component]
pub(crate) fn Title() -> Html {
    let view = use_view(Query::Title);
    let View::Title(title) = &*view else { return Html::default() };
    html! { <h2 class="told-title" dir="auto" data-testid="told-title">{ title }</h2> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct TourProps {
    /// Whether the page is the receiver's screen.
    pub is_receiving: bool,
}

#[component]
pub(crate) fn TourPanel(props: &TourProps) -> Html {
    let ((ui, x), view) = (use_ui(), use_view(Query::Tour));
    let View::Tour(tour) = &*view else { return Html::default() };
    // All stops lie in one place, so that the longest decides its height and nothing moves.
    let stop = |(index, stop): (usize, &TourStop)| {
        let is_shown = tour.shown == Some(index);
        html! {
            <p class={classes!("stop", is_shown.then_some("shown"))} aria-hidden="true"
                data-testid={is_shown.then_some("stop")}>
                <small>{ &stop.label }</small>
                <span dir="auto">{ &stop.text }</span>
            </p>
        }
    };
    let said = tour.shown.map(|index| &tour.stops[index]);
    let said = said.map(|stop| [&stop.label, x.colon, &stop.text].concat());
    let leave = ui.maybe(|_: MouseEvent| {
        dom::focus("#cluster");
        Some(Msg::Tour(TourMove::Change))
    });
    // The sender changes a note where it was written.
    let can_edit = tour.has_notes && tour.shown.is_some() && !props.is_receiving && !ui.embed;
    let edit = can_edit.then(|| ui.say(Msg::Open(Some(Overlay::Share))));
    html! {
        <div class="tour" data-testid="tour">
            <div class={classes!("stops", tour.has_notes.then_some("authors"))} onclick={edit}
                data-editable={can_edit.then_some("")}>
                { for tour.stops.iter().enumerate().map(stop) }
                if tour.shown.is_none() { <p class="hint">{ &tour.hint }</p> }
                <p class="visually-hidden" role="status">{ said }</p>
            </div>
            <div class="moves">
                <button onclick={ui.say(Msg::Tour(TourMove::Back))} data-testid="tour-back"
                    aria-disabled={(!tour.can_go_back).then_some("true")}>
                    { "‹ " }{ highwater_words::tour(ui.lang).back }
                </button>
                <button class={classes!("go", props.is_receiving.then_some("primary"))}
                    onclick={ui.say(Msg::Tour(TourMove::Go))} data-testid="tour-go"
                    data-playing={tour.is_playing.to_string()}>
                    { icon(if tour.is_playing { Icon::Pause } else { Icon::Play }) }{ &tour.go }
                </button>
                if !ui.embed {
                    <button onclick={ui.say(Msg::Tour(TourMove::Present))} class="present"
                        data-testid="present">{ x.present }</button>
                }
                if props.is_receiving {
                    <button onclick={leave} data-testid="change-it">{ x.change_it }</button>
                }
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct NoteMarksProps {
    /// The instants at the ends of the time axis.
    pub window: (Time, Time),
}

/// A pointer's way to each note. The keyboard has the buttons of [`TourPanel`].
#[component]
pub(crate) fn NoteMarks(props: &NoteMarksProps) -> Html {
    let ((ui, x), view) = (use_ui(), use_view(Query::Tour));
    let (from, to) = props.window;
    let notes = match &*view {
        View::Tour(tour) if tour.has_notes => &tour.stops[..],
        _ => &[],
    };
    let mark = |note: &TourStop| {
        let share = note.time.since(from).0 as f64 / to.since(from).0.max(1) as f64;
        html! {
            <span class="note-mark" style={format!("left:{:.2}%", Num(share * 100.0))}
                title={[&note.label, x.colon, &note.text].concat()}
                onclick={ui.say(Msg::Seek(note.time))} data-testid="note-mark" />
        }
    };
    notes.iter().filter(|note| (from..=to).contains(&note.time)).map(mark).collect()
}
