//! The messages around the instant shown: a space-time diagram.

use super::charts::size::use_size;
use super::options;
use crate::browser::dom;
use crate::i18n::Texts;
use crate::shared::Shared;
use crate::store::{Store, Ui, use_store, use_switch, use_ui, use_view};
use crate::text::{Num, count};
use crate::view::{MessageNote, MessageOptions, Messages, Query, View};
use highwater_protocol::PartitionId;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[component]
pub(crate) fn MessagesPanel() -> Html {
    let (_, x) = use_ui();
    html! {
        <section class="panel messages" aria-label={x.messages} data-testid="messages">
            <div class="phead"><h2>{ x.messages }</h2></div>
            <Diagram />
        </section>
    }
}

/// The window, its length, and what a pointer reads off it.
#[component]
fn Diagram() -> Html {
    let (ui, x) = use_ui();
    let canvas = use_node_ref();
    let (width, _) = use_size(&canvas);
    let (length, (routine, switch)) = (use_state(|| 2_usize), use_switch());
    let others = use_state(Vec::new);
    let drawn = MessageOptions { length: *length, routine, others: (*others).clone(), width };
    let view = use_view(Query::Messages(drawn.clone()));
    let note = use_state(String::new);
    let (point, choose) = pointers(&ui, &use_store(), &canvas, (&view, drawn), &note);
    let drawn = match &*view {
        View::Messages(drawn) => Some(drawn),
        _ => None,
    };
    let set_length = {
        let (length, last) = (length.clone(), drawn.map_or(0, |drawn| drawn.lengths.len() - 1));
        Callback::from(move |event: Event| {
            length.set(dom::value(&event).parse().unwrap_or(2).min(last));
        })
    };
    let partition = |choice| partitions(choice, &others);
    html! {
        <>
            if let Some(drawn) = drawn {
                <div class="tools">
                    <label class="pick">
                        <span>{ x.messages_window }</span>
                        <select onchange={set_length}>
                            { options(&*length, drawn.lengths.iter().enumerate()) }
                        </select>
                    </label>
                    <label>
                        <input type="checkbox" checked={routine} onchange={switch} />
                        { x.messages_routine }
                    </label>
                    if !drawn.partitions.is_empty() {
                        <span class="tools" role="group" aria-label={x.partition}
                            data-testid="messages-partitions">
                            { for drawn.partitions.iter().map(partition) }
                        </span>
                    }
                    <span class="muted said" role="status">{ (*note).clone() }</span>
                </div>
            }
            // There from the start: its width is part of the query.
            <div class="canvas" ref={canvas} onpointermove={point} onclick={choose}>
                { for drawn.map(|drawn| picture(drawn, width, x)) }
            </div>
        </>
    }
}

fn picture(drawn: &Messages, width: u32, x: &'static Texts) -> Html {
    match &drawn.svg {
        Some(svg) => html! {
            <>
                { Html::from_html_unchecked(Rc::clone(svg).into()) }
                <div class="cursor" style={format!("left:{:.3}%", Num(drawn.now))}></div>
            </>
        },
        None if width > 0 => {
            html! { <p class="muted">{ x.messages_many(&count(drawn.count)) }</p> }
        }
        None => Html::default(),
    }
}

/// A switch for drawing other partitions besides the one that the page shows.
fn partitions(
    (name, ids, checked): &(String, Vec<PartitionId>, bool),
    others: &UseStateHandle<Vec<PartitionId>>,
) -> Html {
    let (others, ids, checked) = (others.clone(), ids.clone(), *checked);
    // The partition shown on the page is always drawn.
    let fixed = ids.is_empty();
    let change = Callback::from(move |_: Event| {
        let mut chosen = (*others).clone();
        chosen.retain(|id| !ids.contains(id));
        if !checked {
            chosen.extend(&ids);
        }
        others.set(chosen);
    });
    html! {
        <label>
            <input type="checkbox" {checked} disabled={fixed} onchange={change} />
            { name }
        </label>
    }
}

/// What moving and clicking over the picture do.
fn pointers(
    ui: &Ui,
    store: &Store,
    canvas: &NodeRef,
    (view, options): (&Shared<View>, MessageOptions),
    note: &UseStateHandle<String>,
) -> (Callback<PointerEvent>, Callback<MouseEvent>) {
    let at = {
        let (canvas, view) = (canvas.clone(), view.clone());
        move |event: &MouseEvent| {
            let View::Messages(drawn) = &*view else { return Query::Nothing };
            let Some(canvas) = canvas.cast::<Element>() else { return Query::Nothing };
            Query::MessageNote(options.clone(), dom::place_in(&canvas, drawn.width, event))
        }
    };
    let point = {
        let (store, note, at) = (store.clone(), note.clone(), at.clone());
        Callback::from(move |event: PointerEvent| {
            let note = note.clone();
            store.ask(at(&event), move |view| {
                let words = match view {
                    View::MessageNote(found) => &found.words,
                    _ => "",
                };
                if *note != words {
                    note.set(words.to_owned());
                }
            });
        })
    };
    let (store, on) = (store.clone(), ui.on.clone());
    let choose = Callback::from(move |event: MouseEvent| {
        let on = on.clone();
        store.ask(at(&event), move |view| {
            if let View::MessageNote(MessageNote { why: Some(why), .. }) = view {
                on.emit(why.clone());
            }
        });
    });
    (point, choose)
}
