//! Before and after: what changed in the script and in the result.

use super::verdict::{button, once};
use crate::i18n::Lang;
use crate::msg::Msg;
use crate::store::{use_ui, use_view};
use crate::view::{BeforeAfter, Pair, Query, View};
use yew::prelude::*;

/// Two cells with more letters get smaller type.
const CELLS_MAX: usize = 30;

#[derive(Properties, PartialEq)]
pub(crate) struct ComparedProps {
    /// Its name for tests.
    pub id: &'static str,
    /// Whether it belongs to the reader's script, and not to a simulation of their files.
    #[prop_or(true)]
    pub shows_script: bool,
}

/// The run shown beside the earlier one, if there is one.
#[component]
pub(crate) fn Compared(props: &ComparedProps) -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::BeforeAfter);
    let View::BeforeAfter(compared) = &*view else { return Html::default() };
    let t = highwater_words::diff(ui.lang);
    let script = compared.script.clone().filter(|_| props.shows_script);
    let compared = &BeforeAfter { script, ..BeforeAfter::clone(compared) };
    html! {
        <section class="before-after" aria-label={t.title}>
            if props.shows_script { <h2>{ x.what_changed }</h2> }
            { table(compared, props.id, ui.lang) }
            <p role="status" data-testid="fate">
                { &compared.sentence }{ " " }
                if let Some((time, words)) = &compared.parting {
                    { button("link", "parting", words, ui.say(Msg::Seek(*time))) }
                }
            </p>
            if props.shows_script && compared.is_pinned {
                { button("link", "unpin", t.unpin, once(&ui, Msg::Pin(false))) }
            }
        </section>
    }
}

/// A row for each measure. Colour is not the only sign of a change: its figure is bold too.
pub(crate) fn table(compared: &BeforeAfter, id: &'static str, lang: Lang) -> Html {
    if compared.results.is_empty() {
        return Html::default();
    }
    let t = highwater_words::diff(lang);
    let row = |pair: &Pair| {
        let class = pair.is_better.map(|is_better| if is_better { "better" } else { "worse" });
        let [before, after] = pair.cells.each_ref().map(|it| if it.is_empty() { "–" } else { it });
        html! {
            <tr class={(before.len() + after.len() > CELLS_MAX).then_some("long")}>
                <th scope="row">{ &pair.name }</th><td>{ before }</td><td {class}>{ after }</td>
            </tr>
        }
    };
    html! {
        <table data-testid={id}>
            <thead><tr>
                <td></td><th scope="col">{ t.before }</th><th scope="col">{ t.after }</th>
            </tr></thead>
            <tbody>{ for compared.script.iter().chain(&compared.results).map(row) }</tbody>
        </table>
    }
}
