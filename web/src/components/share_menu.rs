//! The menu "Share": a title, a note, and the ways in which what is shown leaves the page.

use super::dialogs::Dialog;
use crate::browser::dom;
use crate::i18n::Texts;
use crate::msg::{Field, Msg, Overlay, Share};
use crate::store::{Ui, use_popup, use_ui, use_view};
use crate::view::{NOTE_MAX, Query, Sharing, TITLE_MAX, View};
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The rarer forms: a row for each kind, and a button for each of its formats.
pub(crate) fn other_formats(ui: &Ui, x: &'static Texts) -> Html {
    let rows: [(_, &[_]); 5] = [
        (x.format_picture, &[("png", "PNG", Share::Png), ("svg", "SVG", Share::Svg)]),
        (x.format_slide, &[("slide-png", "PNG", Share::SlidePng), ("slide", "SVG", Share::Slide)]),
        (x.format_animation, &[("animation", "SVG", Share::Animation)]),
        (x.format_page, &[("page", "HTML", Share::Page)]),
        (x.format_docs, &[("markdown", "Markdown", Share::Markdown), ("mdx", "MDX", Share::Mdx)]),
    ];
    let row = |(kind, formats): (&'static str, &[(&'static str, &'static str, Share)])| {
        let button = |&(id, name, form): &(&'static str, &'static str, Share)| {
            html! { <button onclick={ui.say(Msg::Share(form))} data-act={id}>{ name }</button> }
        };
        html! {
            <div role="group" aria-label={kind}>
                <span>{ kind }</span>{ for formats.iter().map(button) }
            </div>
        }
    };
    html! {
        <Dialog class="formats" title={x.other_formats} id="formats">
            { for rows.map(row) }
            <p class="muted">{ x.pictures_carry }</p>
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct SharePanelProps {
    /// The `data-testid` of the button that has opened it.
    pub opener: &'static str,
}

#[component]
pub(crate) fn SharePanel(props: &SharePanelProps) -> Html {
    let ((ui, x), view, title) = (use_ui(), use_view(Query::Sharing), use_view(Query::Title));
    let caveats = use_view(Query::SharingCaveats);
    let opener = format!("#app [data-testid={}]", props.opener);
    let node = use_popup(&opener);
    let (shown, beside) = (node.clone(), opener.clone());
    use_effect_with((), move |()| {
        shown.cast::<HtmlElement>().inspect(|popup| dom::float(popup, &beside));
        dom::focus(".share .primary");
    });
    let link = |id: &'static str, words, msg| {
        html! { <button class="link" onclick={ui.say(msg)} data-act={id}>{ words }</button> }
    };
    // The dialog gives the focus back to where it was.
    let sharer = opener.clone();
    let formats = ui.on.reform(move |_| {
        dom::focus(&sharer);
        Msg::Open(Some(Overlay::Formats))
    });
    let title = if let View::Title(title) = &*title { title.as_str() } else { "" };
    let caveats = if let View::SharingCaveats(words) = &*caveats { words.as_str() } else { "" };
    html! {
        <div class="popup share" role="dialog" aria-label={x.share} tabindex="-1" ref={node}
            data-opener={opener}>
            <h2>{ x.share }</h2>
            if let View::Sharing(sharing) = &*view { { fields(sharing, title, x) } }
            <div class="both">
                <button class="primary" onclick={ui.say(Msg::Share(Share::Link))} data-act="link"
                    data-testid="share">{ x.copy_link }</button>
                <button onclick={ui.say(Msg::Share(Share::Picture))} data-act="picture">
                    { x.copy_picture }
                </button>
            </div>
            <p data-testid="share-caveats">{ caveats }</p>
            <div class="further">
                { link("gif", x.save_gif, Msg::Share(Share::Gif)) }
                { link("html", x.embed, Msg::Share(Share::Html)) }
                <button class="link" onclick={formats} data-act="formats">
                    { x.other_formats }
                </button>
            </div>
        </div>
    }
}

fn fields(sharing: &Sharing, title: &str, x: &'static Texts) -> Html {
    let field = |field, label: &str, start: &str, placeholder: &str| {
        let (label, start, placeholder) =
            (label.to_owned(), start.to_owned(), placeholder.to_owned());
        html! { <TextField {field} {label} {start} {placeholder} /> }
    };
    html! {
        <>
            { field(Field::Title, x.share_title, &sharing.title, title) }
            if let Some((time, note)) = &sharing.note {
                { field(Field::Note, &x.share_note(time), note, x.share_note_help) }
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct TextFieldProps {
    field: Field,
    label: String,
    /// Its text until the sender changes that.
    start: String,
    placeholder: String,
}

/// It grows with its text, which is one line all the same.
#[component]
fn TextField(props: &TextFieldProps) -> Html {
    let ((ui, x), node, is_cut) = (use_ui(), use_node_ref(), use_state_eq(|| false));
    let field = props.field;
    let (id, most) = match field {
        Field::Title => ("share-title", TITLE_MAX),
        Field::Note => ("share-note", NOTE_MAX),
    };
    let own = node.clone();
    use_effect_with(props.start.clone(), move |start| {
        own.cast::<HtmlTextAreaElement>().inspect(|area| area.set_value(start));
        // On a phone, the keyboard would cover the buttons.
        if field == Field::Note && dom::matches_media("(pointer: fine)") {
            dom::focus_on(own.cast());
        }
    });
    let set_cut = is_cut.setter();
    let oninput = ui.on.reform(move |event: InputEvent| {
        let typed = dom::value(&event);
        let kept: String = typed.chars().take(most).collect();
        set_cut.set(kept != typed);
        if kept != typed && !event.is_composing() {
            event.target_unchecked_into::<HtmlTextAreaElement>().set_value(&kept);
        }
        Msg::Write(field, kept)
    });
    let onkeydown = ui.maybe(|event: KeyboardEvent| {
        let is_done = event.key() == "Enter";
        is_done.then(|| event.prevent_default()).map(|()| Msg::Open(None))
    });
    html! {
        <label>
            <span>{ &props.label }</span>
            <textarea ref={node} rows="1" placeholder={props.placeholder.clone()}
                enterkeyhint="done" {oninput} {onkeydown} data-testid={id} />
            if *is_cut {
                <span class="warning" role="alert">{ x.share_cut(&most.to_string()) }</span>
            }
        </label>
    }
}
