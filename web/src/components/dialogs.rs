//! What lies over the page: help, a link to copy, notes.

use super::checklist::ChecklistDialog;
use super::gif::GifDialog;
use super::header::{DOCS, FIDELITY};
use super::icon::icon;
use super::legend::LegendDialog;
use super::prose;
use crate::browser::{clock, document, dom};
use crate::i18n::Texts;
use crate::msg::{Learn, Msg, Overlay, Own, Share};
use crate::store::{Ui, use_ui};
use crate::view::{Icon, Page};
use std::cell::Cell;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

thread_local! {
    /// What gets the focus back from a dialog that has just gone.
    static BEFORE: Cell<Option<HtmlElement>> = Cell::default();
}

#[derive(Properties, PartialEq)]
pub(crate) struct DialogProps {
    pub class: &'static str,
    pub title: &'static str,
    /// Its name for tests.
    #[prop_or_default]
    pub id: Option<&'static str>,
    pub children: Html,
}

/// A modal `<dialog>`: the browser keeps the focus in it and closes it on Escape. When it is gone,
/// the focus is where it was before.
#[component]
pub(crate) fn Dialog(props: &DialogProps) -> Html {
    let (ui, x) = use_ui();
    let node = use_node_ref();
    let shown = node.clone();
    use_effect_with((), move |()| {
        // One that takes the place of another dialog returns it to the same place.
        let before = BEFORE.take().or_else(|| document().active_element()?.dyn_into().ok());
        if let Some(dialog) = shown.cast::<HtmlElement>()
            && let Ok(show) = js_sys::Reflect::get(&dialog, &"showModal".into())
            && let Some(show) = show.dyn_ref::<js_sys::Function>()
        {
            let _ = show.call0(&dialog);
        }
        // As long as the dialog is there, nothing beside it takes the focus.
        move || {
            BEFORE.set(before);
            clock::next_frame(|_| dom::focus_on(BEFORE.take()));
        }
    });
    html! {
        <dialog class={props.class} ref={node} onclose={ui.say(Msg::Open(None))}
            aria-label={props.title} data-testid={props.id}>
            <header>
                <h2>{ props.title }</h2>
                <button class="icon" onclick={ui.say(Msg::Open(None))} aria-label={x.close}>
                    { icon(Icon::Close) }
                </button>
            </header>
            { props.children.clone() }
        </dialog>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct DialogsProps {
    pub overlay: Option<Overlay>,
    pub shortcuts: bool,
}

/// The dialog that is open, if any.
#[component]
pub(crate) fn Dialogs(props: &DialogsProps) -> Html {
    let (ui, x) = use_ui();
    match &props.overlay {
        Some(Overlay::Help) => help(&ui, props.shortcuts, x),
        Some(Overlay::Legend) => html! { <LegendDialog /> },
        Some(Overlay::Checklist) => html! { <ChecklistDialog /> },
        Some(Overlay::Formats) => super::share_menu::other_formats(&ui, x),
        Some(Overlay::Copy(form, text)) => text_to_copy(*form, text, x),
        Some(Overlay::Gif(name)) => html! { <GifDialog name={name.clone()} /> },
        Some(Overlay::Picture(address)) => picture_to_save(address, x),
        _ => Html::default(),
    }
}

/// How to use the page: what it is, keys, what the picture shows.
fn help(ui: &Ui, shortcuts: bool, x: &'static Texts) -> Html {
    html! {
        <Dialog class="help" title={x.help_title}>
            <p>{ x.help_script }</p>
            <p>{ x.help_picture }</p>
            <p>{ x.help_stage }</p>
            <p>{ x.help_time }</p>
            <p><a class="docs" href={DOCS} target="_blank" rel="noopener">{ x.docs }</a></p>
            <p>
                <a href={FIDELITY} target="_blank" rel="noopener" data-testid="fidelity">
                    { x.fidelity }
                </a>
            </p>
            <p>
                <button onclick={ui.say(Msg::Open(Some(Overlay::Legend)))} aria-haspopup="dialog"
                    data-testid="legend">
                    { x.legend_title }
                </button>
            </p>
            <section class="keys">
                <h3>{ x.help_keys }</h3>
                { keys(x) }
                <label>
                    <input type="checkbox" checked={shortcuts}
                        onchange={ui.say(Msg::Shortcuts(!shortcuts))} data-testid="shortcuts" />
                    { " " }{ x.shortcuts }
                </label>
            </section>
        </Dialog>
    }
}

fn keys(x: &'static Texts) -> Html {
    let rows: [(&[&str], &str); 17] = [
        (&["Space"], x.key_play),
        (&[",", "."], x.key_message),
        (&["←", "→"], x.key_step),
        (&["Shift", "←", "→"], x.key_second),
        (&["Home", "End"], x.key_ends),
        (&["PgUp", "PgDn"], x.key_marks),
        (&["[", "]"], x.key_speed),
        (&["+", "-", "0"], x.key_window),
        (&["Z"], x.key_zoom),
        (&["E"], x.key_edit),
        (&["Alt", "Enter"], x.value_keys),
        (&["Ctrl", "Z"], x.key_undo),
        (&["R"], x.key_records),
        (&["C"], x.key_compare),
        (&["S"], x.key_share),
        (&["P"], x.key_present),
        (&["?"], x.key_help),
    ];
    let row = |(keys, words): (&[&str], &'static str)| {
        let keys: Html = keys.iter().map(|key| html! { <><kbd>{ *key }</kbd>{ " " }</> }).collect();
        html! { <><dt>{ keys }</dt><dd>{ words }</dd></> }
    };
    html! { <dl>{ for rows.map(row) }</dl> }
}

/// A text to copy by hand, where the page may not write to the clipboard.
fn text_to_copy(form: Share, text: &str, x: &'static Texts) -> Html {
    let select = |event: FocusEvent| {
        event.target_unchecked_into::<web_sys::HtmlTextAreaElement>().select();
    };
    let (words, rows) = match form {
        Share::Html | Share::Mdx => (x.embed_by_hand, "8"),
        Share::Markdown => (x.markdown_by_hand, "4"),
        Share::Page => (x.file_by_hand, "8"),
        _ => (x.link_by_hand, "3"),
    };
    html! {
        <Dialog class="copy" title={x.share}>
            <label>
                <p>{ words }</p>
                <textarea readonly={true} value={text.to_owned()} onfocus={select} {rows}
                    data-testid="copy-text" />
            </label>
        </Dialog>
    }
}

/// A picture to copy or save by hand, where the page may not do that.
fn picture_to_save(address: &str, x: &'static Texts) -> Html {
    html! {
        <Dialog class="copy" title={x.share}>
            <p>{ x.picture_by_hand }</p>
            <img src={address.to_owned()} alt={x.charts} data-testid="picture" />
        </Dialog>
    }
}

/// A short note; read out by screen readers when it comes.
pub(crate) fn note_bar(ui: &Ui, page: &Page, x: &'static Texts) -> Html {
    let (undo, way_out) = (ui.say(Msg::Undo), ui.say(Msg::TakeWayOut));
    let next = ui.say(Msg::Learn(Learn::Next));
    let note = page.note.as_ref().map(|note| {
        if note.is_echo {
            return html! { <p class="visually-hidden" data-testid="note">{ &note.text }</p> };
        }
        let close = ui.say(Msg::NoteOver(note.number));
        html! {
            <div class="note" data-testid="note">
                <span>{ prose(&note.text) }</span>
                if note.undo {
                    <button onclick={undo} data-testid="note-undo">{ x.undo }</button>
                }
                if let Some(words) = &note.way_out {
                    <button class="way-out" onclick={way_out} data-testid="way-out">
                        { words }
                    </button>
                }
                if note.next {
                    <button onclick={next} data-testid="note-next">{ x.lesson_continue }</button>
                }
                <button class="icon" onclick={close} aria-label={x.close}>
                    { icon(Icon::Close) }
                </button>
            </div>
        }
    });
    let unstored = page.unstored.as_ref().map(|words| unstored(ui, words, x));
    html! { <div class="notes" role="status">{ for unstored }{ for note }</div> }
}

/// It stays until the work is stored, or the reader has answered.
fn unstored(ui: &Ui, words: &str, x: &'static Texts) -> Html {
    let settle = |as_file| ui.say(Msg::Own(Own::Settle(as_file)));
    html! {
        <div class="note unstored" data-testid="unstored">
            <span>{ words }</span>
            <button class="way-out" onclick={settle(true)} data-testid="save-script">
                { x.save_script }
            </button>
            <button class="icon" onclick={settle(false)} aria-label={x.close}>
                { icon(Icon::Close) }
            </button>
        </div>
    }
}
