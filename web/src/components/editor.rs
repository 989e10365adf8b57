//! The script editor: a plain field at once, the full editor (CodeMirror) when it has come. If it
//! does not come, the plain field stays and does.

mod answers;
mod head;
mod js;

use super::problems::problem;
use crate::browser::{address, document, dom};
use crate::i18n::{self, Lang};
use crate::msg::Msg;
use crate::shared::Shared;
use crate::store::{Store, Ui, use_store, use_ui, use_view};
use crate::text::count;
use crate::view::{Fold, LineRole, Problem, Problems, Query, View};
use answers::{answers, message, object, strings};
use std::cell::{Cell, RefCell};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

/// A browser lays out every line of a field, so a script of more bytes waits for the full editor.
const PLAIN_FIELD_MAX: usize = 50_000;

/// The page's way to the script in the editor: the full one, or the plain field.
#[derive(Default)]
pub(crate) struct Port {
    editor: RefCell<Option<js::Editor>>,
    /// The script as it stands.
    text: RefCell<String>,
    /// The number of the message with what the reader typed last.
    typed: Cell<u32>,
    folds: RefCell<[Fold; 2]>,
}

impl Port {
    pub(crate) fn text(&self) -> String {
        self.text.borrow().clone()
    }

    /// The reader has typed, and the last message tells the engine.
    fn typed(&self, text: &str, store: &Store) {
        self.typed.set(store.sent());
        self.changed(text, store);
    }

    /// The reader has changed the script, by typing or by a control. Until the address follows, a
    /// reload opens the stored script.
    fn changed(&self, text: &str, store: &Store) {
        self.know(text);
        if store.page().is_some_and(|page| !page.learning && !page.appearance.embed) {
            address::outdate();
        }
    }

    /// Whether the engine has not read yet what the reader typed last.
    pub(crate) fn is_ahead(&self, store: &Store) -> bool {
        self.typed.get() > store.handled()
    }

    /// The plain field holds the script also while the full editor hides it.
    fn know(&self, text: &str) {
        self.text.replace(text.to_owned());
        if let Some(field) = plain_field().filter(|field| field.value() != text) {
            field.set_hidden(text.len() > PLAIN_FIELD_MAX);
            field.set_value(text);
        }
    }

    /// Does something with the editor, if it is there.
    fn with(&self, act: impl FnOnce(&js::Editor)) {
        if let Some(editor) = &*self.editor.borrow() {
            act(editor);
        }
    }

    /// Replaces everything, as one step.
    pub(crate) fn set_text(&self, text: &str) {
        self.know(text);
        self.with(|editor| editor.set_text(text));
    }

    /// Replaces a stretch, as one step or as part of the last.
    pub(crate) fn replace(&self, from: u32, to: u32, insert: &str, joins: bool, store: &Store) {
        if let Some(field) = plain_field() {
            let _ = field.set_range_text_with_start_and_end(insert, from, to);
            self.changed(&field.value(), store);
        }
        self.with(|editor| editor.replace(from, to, insert, joins));
    }

    /// Shows words that a control has written, without taking the focus: the control keeps it. The
    /// plain field selects the first of them.
    pub(crate) fn point(&self, words: &[(u32, u32)]) {
        if self.editor.borrow().is_some() {
            let places: Vec<u32> = words.iter().flat_map(|(from, to)| [*from, *to]).collect();
            return self.with(|editor| editor.point(&places));
        }
        if let (Some(field), Some((from, to))) = (plain_field(), words.first()) {
            let _ = field.set_selection_range(*from, *to);
        }
    }

    /// Has undo lead back through these texts only, the oldest first.
    pub(crate) fn set_history(&self, earlier: &[String]) {
        self.with(|editor| editor.set_history(&strings(earlier)));
    }

    /// Takes back the last step.
    pub(crate) fn undo(&self) {
        self.with(js::Editor::undo);
    }

    pub(crate) fn redo(&self) {
        self.with(js::Editor::redo);
    }

    /// Marks problems.
    pub(crate) fn mark(&self, problems: &[Problem]) {
        let list = js_sys::Array::new();
        for it in problems {
            let correct = it.has_repair.then(|| message(&Msg::Correct(it.from)));
            list.push(&object(&[
                ("from", it.from.into()),
                ("to", it.to.into()),
                ("line", it.line.into()),
                ("column", it.column.into()),
                ("code", (*it.code).into()),
                ("severity", if it.error { "error" } else { "warning" }.into()),
                ("message", (&it.message).into()),
                ("help", it.help.as_deref().into()),
                ("correct", correct.into()),
            ]));
        }
        self.with(|editor| editor.set_diagnostics(&list));
    }

    fn fold(&self) {
        let fold = |Fold { label, parts }: &Fold| {
            object(&[("label", label.into()), ("parts", strings(parts).into())])
        };
        let folds = self.folds.borrow().iter().map(fold).collect();
        self.with(|editor| editor.set_folds(&folds));
    }

    /// Highlights a line as the present; 0 for none.
    pub(crate) fn now(&self, line: u32) {
        self.with(|editor| editor.set_now(line));
    }

    /// Says beside each fault's line what part it plays.
    pub(crate) fn roles(&self, roles: Option<&[LineRole]>) {
        let entry = |role: &LineRole| {
            js_sys::Array::of3(&role.line.into(), &(&role.name).into(), &(&role.label).into())
        };
        let roles = roles.map(|roles| roles.iter().map(entry).collect());
        self.with(|editor| editor.set_roles(roles.as_ref()));
    }

    /// Selects a stretch and takes the focus; in the plain field if that is all there is.
    pub(crate) fn select(&self, from: u32, to: u32) {
        if self.editor.borrow().is_some() {
            return self.with(|editor| editor.jump(from, to));
        }
        if let Some(field) = plain_field() {
            let _ = field.focus();
            let _ = field.set_selection_range(from, to);
        }
    }
}

/// Not the one in the picture that is shown until the page has started.
fn plain_field() -> Option<HtmlTextAreaElement> {
    dom::query(".editor textarea:not(#placeholder *)")?.dyn_into().ok()
}

#[derive(Properties, PartialEq)]
pub(crate) struct EditorProps {
    pub port: Shared<Port>,
    /// Whether the settings are open.
    pub settings: bool,
}

#[component]
pub(crate) fn Editor(props: &EditorProps) -> Html {
    let (ui, x) = use_ui();
    let (host, field, store) = (use_node_ref(), use_node_ref(), use_store());
    let typed = {
        let (port, on, store) = (props.port.clone(), ui.on.clone(), store.clone());
        Callback::from(move |event: InputEvent| {
            let text = dom::value(&event);
            on.emit(Msg::Text(text.clone()));
            port.typed(&text, &store);
        })
    };
    let leave = ui.maybe(|event: KeyboardEvent| {
        (event.key() == "Escape").then(|| {
            dom::focus("#cluster");
            Msg::Open(None)
        })
    });
    let mut steps = use_full_editor(&ui, props, &store, &host, &field);
    let (outline, problems) = (use_view(Query::Outline), use_view(Query::Problems));
    let mut plain = None;
    if let View::Outline(outline) = &*outline {
        plain = outline.plain.as_ref();
        steps[1] |= outline.can_redo;
        if props.port.folds.replace(outline.folds.clone()) != outline.folds {
            props.port.fold();
        }
    }
    let none = Problems::default();
    let found = if let View::Problems(found) = &*problems { found } else { &none };
    let status = head::status(&ui, found, x);
    let html = plain.map(|(html, _)| Html::from_html_unchecked(html.clone().into()));
    html! {
        <div class="writing" data-testid="problems" data-count={found.count().to_string()}>
            { head::head(&ui, status, plain.map_or(steps, |it| it.1), props.settings, x) }
            <div class="editor">
                <textarea ref={field} aria-label={x.script_label}
                    spellcheck="false" autocapitalize="off" autocomplete="off" oninput={typed}
                    onkeydown={leave} data-testid="plain-editor" />
                <div class="plain" aria-hidden="true">{ html }</div>
                <div class="host" ref={host} data-testid="editor"></div>
            </div>
            if plain.is_some() {
                <ol class="problems">{ for found.list.iter().map(|it| problem(&ui, it, x)) }</ol>
            }
            if let Some(rest) = found.unlisted {
                <small>{ x.problems_unlisted(&count(rest as u64)) }</small>
            }
            if let Some(length) = found.link_length {
                <small>{ x.link_length(&length.to_string()) }</small>
            }
        </div>
    }
}

/// Brings the full editor. Returns whether that has something to undo, and to redo.
#[hook]
fn use_full_editor(
    ui: &Ui,
    props: &EditorProps,
    store: &Store,
    host: &NodeRef,
    field: &NodeRef,
) -> [bool; 2] {
    let steps = use_state_eq(|| [false; 2]);
    let (host, field) = (host.clone(), field.clone());
    let (port, on, lang) = (props.port.clone(), ui.on.clone(), ui.lang);
    let (store, set_steps) = (store.clone(), steps.setter());
    use_effect_with((), move |()| {
        port.know(&port.text());
        let answers = answers(&store, &port, on.clone(), set_steps);
        wasm_bindgen_futures::spawn_local(async move {
            let module = js::load().await;
            // Whoever types in the plain field sees no marks, and needn't wait for them.
            if document().active_element() != field.cast() {
                answers::add_tokens(&answers, &store, &port).await;
            }
            let there = module.and_then(|m| install(&m, &port, &host, &field, lang, &answers));
            on.emit(Msg::Editor(there.is_ok()));
        });
    });
    *steps
}

/// Puts the full editor in the place of the plain field.
fn install(
    module: &js::Module,
    port: &Shared<Port>,
    host: &NodeRef,
    field: &NodeRef,
    lang: Lang,
    answers: &js_sys::Object,
) -> Result<(), JsValue> {
    let host: Element = host.cast().ok_or(JsValue::NULL)?;
    let label = i18n::texts(lang).script_label;
    let text = port.text();
    let editor = module.make_editor(&host, &text, label, answers)?;
    // Whoever is typing goes on typing where they were.
    let field: Option<HtmlTextAreaElement> = field.cast();
    let active = document().active_element();
    let place = field.filter(|f| active.as_ref() == Some(f)).and_then(|f| {
        let start = f.selection_start().ok().flatten()?;
        Some((start, f.selection_end().ok().flatten().unwrap_or(start)))
    });
    port.editor.replace(Some(editor));
    port.fold();
    // Only what is shown can take the focus.
    host.parent_element().ok_or(JsValue::NULL)?.set_attribute("data-full", "true")?;
    if let Some((from, to)) = place {
        port.select(from, to);
    }
    Ok(())
}
