//! Settings to take to work, and what can still go wrong with them.

use super::dialogs::Dialog;
use super::prose;
use crate::browser::clipboard;
use crate::msg::{Harden, Msg};
use crate::store::{use_ui, use_view};
use crate::view::{ChecklistLine, Query, Shown, View};
use yew::prelude::*;

#[component]
pub(crate) fn ChecklistDialog() -> Html {
    let ((ui, x), view, copied) = (use_ui(), use_view(Query::Checklist), use_state(|| None));
    let t = highwater_words::safety(ui.lang);
    let View::Checklist(list) = &*view else { return Html::default() };
    let shown = |Shown { words, script }: &Shown| {
        let watch = ui.say(Msg::Harden(Harden::Watch(script.clone())));
        html! {
            <p class="shown">
                { prose(words) }{ " " }<button class="link" onclick={watch}>{ t.watch }</button>
            </p>
        }
    };
    let line = |line: &ChecklistLine| {
        html! {
            <>
                <dt><code>{ &line.setting }</code></dt>
                <dd>{ &line.why }{ for line.without.iter().map(shown) }</dd>
            </>
        }
    };
    let group = |(place, (name, lines)): (usize, &(String, Vec<ChecklistLine>))| {
        let text = String::from_iter(lines.iter().flat_map(|line| [&line.setting, "\n"]));
        let set_copied = copied.setter();
        let copy = move |_| {
            clipboard::reserve(clipboard::TEXT);
            let (text, set_copied) = (text.clone(), set_copied.clone());
            wasm_bindgen_futures::spawn_local(async move {
                set_copied.set(clipboard::copy(&text).await.then_some(place));
            });
        };
        let words = if *copied == Some(place) { x.lesson_copied } else { x.copy };
        html! {
            <>
                <h3>
                    { name }
                    <button class="link" onclick={copy} aria-live="polite">{ words }</button>
                </h3>
                <dl>{ for lines.iter().map(line) }</dl>
            </>
        }
    };
    html! {
        <Dialog class="checklist" title={t.title} id="checklist">
            <div>{ for list.groups.iter().enumerate().map(group) }</div>
            if !list.risks.is_empty() {
                <h3>{ t.risks }</h3>
                <div data-testid="risks">{ for list.risks.iter().map(shown) }</div>
            }
            <p class="muted" role="status" data-finished={list.is_finished.to_string()}>
                { prose(&list.status) }
                if !list.is_finished { <progress aria-label={t.testing}></progress> }
            </p>
        </Dialog>
    }
}
