//! What would have helped: changes that were tried, each to be made with a click. The list lies
//! over what is below the verdict.

use super::drop::Popup;
use super::verdict::once;
use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::view::{Advice, Harm, Helps, Query, Suggestion, View};
use yew::prelude::*;

/// What was tried against each harm.
#[component]
pub(crate) fn AdviceList() -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Advice);
    let View::Advice(Advice { tried, finished, first, harms }) = &*view else {
        return Html::default();
    };
    let tried = tried.to_string();
    let status = if *finished { x.advice_done(&tried) } else { x.advice_trying(&tried) };
    html! {
        <Popup id="advice" title={x.advice} {status} finished={*finished}>
            if !finished { <progress aria-label={x.advice}></progress> }
            if let Some(first) = first { <p data-testid="first-advice">{ first }</p> }
            { for harms.iter().map(|harm| html! {
                <div class="harm">
                    <h3>{ &harm.words }</h3>
                    { tried_against(&ui, harm, x) }
                </div>
            }) }
        </Popup>
    }
}

/// What helps, and behind a click what does not.
fn tried_against(ui: &Ui, harm: &Harm, x: &'static Texts) -> Html {
    let (useless, useful): (Vec<_>, Vec<_>) =
        harm.tried.iter().partition(|suggestion| suggestion.helps == Helps::Not);
    html! {
        <>
            <ul>
                { for useful.into_iter().map(|suggestion| item(ui, suggestion, x)) }
                if let Some(conclusion) = &harm.conclusion { <li class="none">{ conclusion }</li> }
            </ul>
            if !useless.is_empty() {
                <details>
                    <summary>{ x.advice_useless(&useless.len().to_string()) }</summary>
                    <ul>{ for useless.into_iter().map(|tried| item(ui, tried, x)) }</ul>
                </details>
            }
        </>
    }
}

fn item(ui: &Ui, suggestion: &Suggestion, x: &'static Texts) -> Html {
    let (class, sign) = match (suggestion.weakens_durability, suggestion.helps) {
        (true, _) => ("weaker", "⚠"),
        (_, Helps::Fully) => ("fully", "✔"),
        (_, Helps::Partly) => ("partly", "◐"),
        (_, Helps::Not) => ("not", "✖"),
    };
    let make = once(ui, Msg::Try(suggestion.harm, suggestion.script.clone()));
    offer((class, sign), &suggestion.label, &suggestion.words, make, x)
}

/// A change, and the button that makes it. `label` is the change in short form.
pub(crate) fn offer(
    (class, sign): (&'static str, &str),
    label: &str,
    words: &str,
    make: Callback<MouseEvent>,
    x: &Texts,
) -> Html {
    let label = format!("{}{}{label}", x.advice_try, x.colon);
    html! {
        <li {class}>
            <span class="sign" aria-hidden="true">{ sign }</span>
            <span>{ words }</span>
            <button class="link" onclick={make} title={x.advice_try_help} aria-label={label}>
                { x.advice_try }
            </button>
        </li>
    }
}
