//! The reader's files: a field for more, their list, and the text of one.

use super::changing;
use crate::brought::Place;
use crate::browser::brought::{Brought, choose};
use crate::browser::{clipboard, dom, picture};
use crate::components::icon::icon;
use crate::components::options;
use crate::i18n::{self, Lang};
use crate::msg::{Desk, Msg};
use crate::store::Ui;
use crate::view::Icon;
use crate::workspace::{self, Workspace};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

pub(crate) fn source(ui: &Ui, own: &Workspace) -> Html {
    let (x, t) = (i18n::texts(ui.lang), highwater_words::bring(ui.lang));
    let back = ui.on.reform(|_: MouseEvent| {
        dom::focus("[data-testid=presets]");
        Msg::Desk(Desk::Script)
    });
    html! {
        <section class="panel source" aria-label={x.your_files}>
            <div class="phead">
                <h2>{ x.your_files }</h2>
                <span class="grow"></span>
                <button class="link" onclick={back} data-testid="close-setup">
                    { x.back_to_script }
                </button>
            </div>
            { field(own, ui.lang) }
            <div class="choices">
                <button onclick={|_| choose(false)} data-testid="choose-files">
                    { t.choose_files }
                </button>
                <button onclick={|_| choose(true)} data-testid="choose-folder">
                    { t.choose_folder }
                </button>
                { for origins(own).into_iter().map(|origin| chip(origin, ui.lang)) }
                if own.search.is_some() && !own.files.is_empty() {
                    <button onclick={changing(Workspace::check)}>{ x.back_to_files }</button>
                }
            </div>
            { shown_file(own, ui.lang) }
        </section>
    }
}

/// A paste never gets here (`start/brought.js`), but typed text does.
fn field(own: &Workspace, lang: Lang) -> Html {
    let (t, is_lookup) = (highwater_words::bring(lang), own.search.is_some());
    let hint = match own.files.is_empty() {
        _ if is_lookup => i18n::texts(lang).look_up_more,
        true => t.paste_here,
        false => i18n::texts(lang).paste_another,
    };
    let take = |event: &Event| {
        let text = dom::value(event);
        event.target_unchecked_into::<HtmlTextAreaElement>().set_value("");
        if !text.trim().is_empty() {
            workspace::change(|it| it.take(Brought::Text(text)));
        }
    };
    // Enter ends a question. In a file, it begins the next line.
    let keys = move |event: KeyboardEvent| {
        let is_question = is_lookup || dom::value(&event).ends_with(['?', '？']);
        if event.key() == "Enter" && is_question {
            event.prevent_default();
            take(&event);
        }
    };
    html! {
        <textarea class="more" rows={if own.files.is_empty() { "6" } else { "1" }}
            placeholder={hint}
            aria-label={hint} spellcheck="false" autocomplete="off"
            onchange={move |event| take(&event)} onkeydown={keys} />
    }
}

/// What the reader brought: files, and the names of folders.
fn origins(own: &Workspace) -> Vec<String> {
    let origin = |name: String| name.split_inclusive('/').next().unwrap_or_default().to_owned();
    let mut all: Vec<String> = own.files.iter().map(|file| origin(file.name())).collect();
    all.dedup();
    all
}

fn chip(origin: String, lang: Lang) -> Html {
    let (words, label) =
        (origin.clone(), format!("{} {origin}", highwater_words::bring(lang).remove));
    let remove = changing(move |it| {
        dom::focus(".source .more");
        it.remove(&origin);
    });
    html! {
        <button class="chip" onclick={remove} title={label.clone()} aria-label={label}
            data-testid="remove-file">
            <span>{ words }</span>{ icon(Icon::Close) }
        </button>
    }
}

/// A setup's file to edit, or the lines around one of a log.
fn shown_file(own: &Workspace, lang: Lang) -> Html {
    let x = i18n::texts(lang);
    let names: Vec<&String> =
        own.answer.iter().flat_map(|it| &it.files).map(|(name, _)| name).collect();
    let first = names.first().map(|name| Place { file: (*name).clone(), line: 0 });
    let Some(Place { file, line }) = own.place.clone().or(first) else {
        let has_logs = own.answer.as_ref().is_some_and(|it| !it.partitions.is_empty());
        return html! { if has_logs { <p>{ x.choose_line }</p> } };
    };
    let Some(text) = own.text(&file) else {
        let row = |(number, text): &(u32, String)| {
            let class = (*number == line).then_some("marked");
            html! { <li value={number.to_string()} {class}>{ text }</li> }
        };
        return html! {
            <>
                <h3>{ &file }</h3>
                <ol class="quote" tabindex="0" aria-label={file.clone()} data-testid="quote">
                    { for own.quote.iter().map(row) }
                </ol>
            </>
        };
    };
    let count = text.split('\n').count();
    let number = |number: usize| {
        html! { <div class={(number == line as usize).then_some("marked")}>{ number }</div> }
    };
    let name = file.clone();
    let edit =
        move |event: InputEvent| workspace::change(|it| it.edit(name.clone(), dom::value(&event)));
    let show = |event: Event| {
        workspace::change(|it| it.visit(Place { file: dom::value(&event), line: 0 }))
    };
    html! {
        <>
            <div class="choices file">
                <select onchange={show} aria-label={x.file_shown}>
                    { options(&&file, names.iter().map(|name| (*name, *name))) }
                </select>
                <button onclick={copy(&file, text, lang)} data-testid="copy-file">
                    { x.copy }
                </button>
                <button onclick={save(&file, text, lang)} data-testid="save-file">
                    { x.save }
                </button>
            </div>
            <div class="lines">
                <div class="numbers" aria-hidden="true">{ for (1..=count).map(number) }</div>
                <textarea value={text.replace("\r\n", "\n")} oninput={edit}
                    rows={(count + 1).to_string()}
                    wrap="off" spellcheck="false" autocomplete="off" autocapitalize="off"
                    aria-label={file.clone()} data-testid="file-text" />
            </div>
        </>
    }
}

pub(crate) fn copy(name: &str, text: &str, lang: Lang) -> Callback<MouseEvent> {
    let (x, text) = (i18n::texts(lang), text.to_owned());
    let copied = x.file_copied(name);
    Callback::from(move |_| {
        clipboard::reserve(clipboard::TEXT);
        let (text, copied) = (text.clone(), copied.clone());
        wasm_bindgen_futures::spawn_local(async move {
            let status =
                if clipboard::copy(&text).await { copied } else { x.file_by_hand.to_owned() };
            workspace::change(|it| it.status = status);
        });
    })
}

pub(crate) fn save(name: &str, text: &str, lang: Lang) -> Callback<MouseEvent> {
    let (name, text) = (name.to_owned(), text.to_owned());
    changing(move |it| {
        let pasted = it.answer.iter().flat_map(|it| &it.saved_names).find(|it| it.0 == name);
        let name = pasted.map_or(name.rsplit('/').next().unwrap_or(&name), |it| &it.1);
        // With a type for text, browsers would add `.txt` to the name.
        let address =
            format!("data:application/octet-stream,{}", js_sys::encode_uri_component(&text));
        if !picture::save(&address, name) {
            it.status = i18n::texts(lang).file_by_hand.to_owned();
        }
    })
}
