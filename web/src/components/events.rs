//! The list of events: facts as sentences, filtered; a click goes to the instant.

use super::options;
use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::text::figures::{count, instant};
use crate::view::{EventRow, Filter, Present, Query, View};
use highwater_protocol::Time;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct EventsProps {
    pub filter: Filter,
    pub search: AttrValue,
}

/// Tools, and the rows around the instant shown.
#[component]
pub(crate) fn Events(props: &EventsProps) -> Html {
    let (ui, x) = use_ui();
    let (view, present) = (use_view(Query::Events), use_view(Query::Present));
    let list = use_node_ref();
    let Present { past, time: now } = match *present {
        View::Present(present) => present,
        _ => Present { past: 0, time: None },
    };
    use_keep_in_sight(&list, past);
    let View::Events(events) = &*view else { return Html::default() };
    let [listed, all] = events.count;
    let row = |(place, event): (usize, &Rc<EventRow>)| {
        // All rows at the instant shown are marked, not only the last.
        let now = Some(event.time) == now;
        html! { <Row key={place} event={Rc::clone(event)} {now} future={place >= past} /> }
    };
    let rows = (events.first..).zip(&events.rows);
    html! {
        <section class="panel events" aria-label={x.events} data-testid="events"
            data-count={listed.to_string()}>
            <div class="phead">
                <h2>{ x.events }</h2>
                <span class="muted">{ x.events_count(&count(listed), &count(all)) }</span>
            </div>
            { tools(&ui, props, x) }
            <ol ref={list} tabindex="-1">
                if let Some((hidden, time)) = events.earlier {
                    { more(&ui, time, x.events_earlier(&count(hidden))) }
                }
                { for rows.map(row) }
                if let Some((hidden, time)) = events.later {
                    { more(&ui, time, x.events_later(&count(hidden))) }
                }
                if listed == 0 { <li class="muted">{ x.events_none }</li> }
            </ol>
        </section>
    }
}

/// Scrolls the list (not the page) so that the present stays in sight.
#[hook]
fn use_keep_in_sight(list: &NodeRef, past: usize) {
    let list = list.clone();
    use_effect_with(past, move |_| {
        let Some(list) = list.cast::<web_sys::HtmlElement>() else { return };
        let Ok(Some(row)) = list.query_selector(".now:last-of-type, .now") else { return };
        let (outer, inner) = (list.get_bounding_client_rect(), row.get_bounding_client_rect());
        let above = inner.top() < outer.top();
        if above || inner.bottom() > outer.bottom() {
            let middle = inner.top() - outer.top() - outer.height() / 2.0;
            list.set_scroll_top(list.scroll_top() + middle as i32);
        }
    });
}

fn tools(ui: &Ui, props: &EventsProps, x: &'static Texts) -> Html {
    let choose = ui.value(|name| Msg::Filter(Filter::from_word(&name).unwrap_or_default()));
    let all = Filter::ALL.iter().map(|&(filter, name)| match filter {
        Filter::Key => (name, x.filter_key),
        Filter::All => (name, x.filter_all),
        kind => (name, name_of(kind, x).2),
    });
    html! {
        <div class="tools">
            <select onchange={choose} aria-label={x.filter} data-testid="filter">
                { options(&props.filter.word(), all) }
            </select>
            <input type="search" value={props.search.clone()} oninput={ui.value(Msg::Search)}
                placeholder={x.search_events} aria-label={x.search_events} data-testid="search" />
        </div>
    }
}

/// A row for the events that are not drawn: how many there are, and a click shows the next.
fn more(ui: &Ui, time: Time, words: String) -> Html {
    let go = ui.say(Msg::Seek(time));
    html! { <li><button class="more" onclick={go}>{ words }</button></li> }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    event: Rc<EventRow>,
    /// It is at the instant shown, or the last before it.
    now: bool,
    /// It comes after the instant shown.
    future: bool,
}

/// Time, kind, sentence, reason.
#[component]
fn Row(props: &RowProps) -> Html {
    let (ui, x) = use_ui();
    let &EventRow { time, asked, kind, is_recovery, ref sentence, ref cause } = &*props.event;
    let (class, sign, words) = match name_of(kind, x) {
        (_, _, words) if is_recovery => ("recovery", "▲", words),
        known => known,
    };
    let when = match (props.now, props.future) {
        (true, _) => "now",
        (_, true) => "future",
        _ => "past",
    };
    html! {
        <li class={when} aria-current={props.now.then_some("time")}>
            <button onclick={ui.say(Msg::Why(time, asked))} data-time-us={time.0.to_string()}>
                <time>{ instant(time) }</time>
                <span class={classes!("kind", class)} role="img" aria-label={words}>{ sign }</span>
                <span>{ sentence }</span>
                if let Some(cause) = cause {
                    <small>{ x.because }{ x.colon }{ cause }</small>
                }
            </button>
        </li>
    }
}

/// A kind of events: its class, its sign and its name.
fn name_of(kind: Filter, x: &'static Texts) -> (&'static str, &'static str, &'static str) {
    match kind {
        Filter::Isr => ("isr", "◆", x.filter_isr),
        Filter::Logs => ("log", "▬", x.filter_logs),
        Filter::Clients => ("client", "○", x.filter_clients),
        _ => ("fault", "▼", x.filter_faults),
    }
}
