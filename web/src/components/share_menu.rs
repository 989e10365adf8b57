//! The menu "Share": a title, a note, and the ways in which what is shown leaves the page.

use super::dropdown::{Item, Row};
use crate::browser::{dom, picture};
use crate::i18n::Texts;
use crate::msg::{Field, Msg, Overlay, Share};
use crate::store::{Ui, use_popup, use_ui, use_view};
use crate::view::{NOTE_MAX, Query, Sharing, TITLE_MAX, View};
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The rarer forms.
pub fn other_formats(x: &'static Texts) -> Vec<Row> {
    let form = |id: &'static str, words, form| Row::Item(Item::new(id, words, Msg::Share(form)));
    vec![
        form("png", [x.save_png, ""], Share::Png),
        form("svg", [x.save_svg, ""], Share::Svg),
        form("slide-png", [x.save_slide_png, x.save_slide_png_help], Share::SlidePng),
        form("slide", [x.save_slide, x.save_slide_help], Share::Slide),
        form("animation", [x.save_animation, ""], Share::Animation),
        Row::Remark(x.pictures_carry),
        Row::Line,
        form("page", [x.save_page, ""], Share::Page),
        form("markdown", [x.copy_markdown, x.copy_markdown_help], Share::Markdown),
        form("mdx", [x.copy_mdx, ""], Share::Mdx),
    ]
}

#[derive(Properties, PartialEq)]
pub struct SharePanelProps {
    /// The `data-testid` of the button that has opened it.
    pub opener: &'static str,
}

#[component]
pub fn SharePanel(props: &SharePanelProps) -> Html {
    let ((ui, x), view, title) = (use_ui(), use_view(Query::Sharing), use_view(Query::Title));
    let opener = format!("#app [data-testid={}]", props.opener);
    let node = use_popup(&opener);
    let (shown, beside) = (node.clone(), opener.clone());
    use_effect_with((), move |()| {
        shown.cast::<HtmlElement>().inspect(|popup| dom::float(popup, &beside));
        // A field would bring up a phone's keyboard.
        dom::focus(".share .primary");
    });
    let copy_picture = ui.maybe(|_: MouseEvent| {
        picture::reserve_clipboard();
        Some(Msg::Share(Share::Picture))
    });
    let link = |id: &'static str, words, msg| {
        html! { <button class="link" onclick={ui.say(msg)} data-act={id}>{ words }</button> }
    };
    let title = if let View::Title(title) = &*title { title.as_str() } else { "" };
    html! {
        <div class="popup share" role="dialog" aria-label={x.share} tabindex="-1" ref={node}
            data-opener={opener}>
            <h2>{ x.share }</h2>
            if let View::Sharing(sharing) = &*view { { fields(&ui, sharing, title, x) } }
            <div class="both">
                <button class="primary" onclick={ui.say(Msg::Share(Share::Link))} data-act="link"
                    data-testid="share">{ x.copy_link }</button>
                <button onclick={copy_picture} data-act="picture">{ x.copy_picture }</button>
            </div>
            <p>{ x.share_both }</p>
            <div class="further">
                { link("gif", x.save_gif, Msg::Share(Share::Gif)) }
                { link("html", x.embed, Msg::Share(Share::Html)) }
                { link("formats", x.other_formats, Msg::Open(Some(Overlay::Formats))) }
            </div>
        </div>
    }
}

fn fields(ui: &Ui, sharing: &Sharing, title: &str, x: &'static Texts) -> Html {
    let field = |field, label: &str, start: &str, placeholder: &str| {
        let (label, start, placeholder) =
            (label.to_owned(), start.to_owned(), placeholder.to_owned());
        html! { <TextField {field} {label} {start} {placeholder} on={ui.on.clone()} /> }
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
    on: Callback<Msg>,
}

#[component]
fn TextField(props: &TextFieldProps) -> Html {
    let (field, node) = (props.field, use_node_ref());
    let own = node.clone();
    use_effect_with(props.start.clone(), move |start| {
        own.cast::<HtmlInputElement>().inspect(|input| input.set_value(start));
    });
    let oninput = props.on.reform(move |event: InputEvent| Msg::Write(field, dom::value(&event)));
    let on = props.on.clone();
    let onkeydown = move |event: KeyboardEvent| {
        // While Chinese is being composed, Enter chooses characters.
        if event.key() == "Enter" && !event.is_composing() {
            event.prevent_default();
            on.emit(Msg::Open(None));
        }
    };
    let (id, most) = match field {
        Field::Title => ("share-title", TITLE_MAX),
        Field::Note => ("share-note", NOTE_MAX),
    };
    html! {
        <label>
            <span>{ &props.label }</span>
            <input ref={node} maxlength={most.to_string()} placeholder={props.placeholder.clone()}
                autocomplete="off" enterkeyhint="done" {oninput} {onkeydown} data-testid={id} />
        </label>
    }
}
