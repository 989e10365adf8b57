//! The script of one design, or of one failure.

use super::ask;
use super::panel::say_and_go;
use crate::browser::{clock, dom};
use crate::components::{options, prose};
use crate::store::use_ui;
use highwater_web_messages::secrets::is_for_editor;
use highwater_web_sweeps::view::{self, Ask, Part, Variable};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The table follows after this long without a key.
const REST_MS: i32 = 500;

#[derive(Properties, PartialEq)]
pub(super) struct EditorProps {
    pub own: view::Editor,
}

fn write(part: Part, text: String) {
    match part {
        Part::Design(_) if !is_for_editor(&text) => super::files::import(part, &text),
        _ => ask(Ask::Write(part, text)),
    }
}

#[component]
pub(super) fn Editor(props: &EditorProps) -> Html {
    let (ui, _) = use_ui();
    let (t, own, field) = (highwater_words::sweep(ui.lang), &props.own, use_node_ref());
    let (part, text, shown) = (own.part, own.text.clone(), field.clone());
    // What the reader types is ahead of the table's text.
    use_effect_with(own.version, move |_| {
        let field = shown.cast::<HtmlTextAreaElement>();
        field.into_iter().filter(|it| it.value() != text).for_each(|it| it.set_value(&text));
    });
    use_effect_with(part, |_| dom::focus(".sweep textarea"));
    let rest = use_mut_ref(|| None);
    let typed = move |event: &Event, delay: Option<i32>| {
        let text = dom::value(event);
        rest.take().into_iter().for_each(clock::cancel);
        match delay {
            Some(delay) => drop(rest.replace(Some(clock::after(delay, move || write(part, text))))),
            None => write(part, text),
        }
    };
    let left = typed.clone();
    let help = if matches!(part, Part::Design(_)) { t.design_help } else { t.failure_help };
    html! {
        <section class="part" aria-label={t.edit_of(&own.name)} data-testid="sweep-editor">
            <h3>{ t.edit_of(&own.name) }</h3>
            { for own.controls.iter().map(|(variable, value)| control(variable, value)) }
            <textarea ref={field} aria-label={t.edit_of(&own.name)} spellcheck="false" wrap="off"
                autocapitalize="off" oninput={move |event: InputEvent| typed(&event, Some(REST_MS))}
                onchange={move |event: Event| left(&event, None)} data-testid="sweep-text" />
            <p role="alert">{ for own.problem.iter().map(|problem| prose(problem)) }</p>
            <p class="muted">{ prose(help) }</p>
            <div class="buttons">
                if own.can_remove {
                    <button onclick={say_and_go(Ask::Remove(part))} data-testid="sweep-remove">
                        { t.remove }
                    </button>
                }
                <button class="primary" onclick={say_and_go(Ask::Edit(None))}
                    data-testid="sweep-done">{ t.done }</button>
            </div>
        </section>
    }
}

fn control(variable: &Variable, value: &String) -> Html {
    let key = variable.name.clone();
    let choose = move |event: Event| ask(Ask::Set(key.clone(), dom::value(&event)));
    html! {
        <label>
            <code>{ &variable.label }</code>
            <select onchange={choose} data-testid={format!("sweep-set-{}", variable.name)}>
                { options(value, variable.values.iter().map(|it| (it.clone(), it))) }
            </select>
        </label>
    }
}
