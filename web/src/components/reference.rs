//! The language in short, beside the script. It is made of the page's own texts, so it needs no
//! connection.

use super::icon::icon;
use super::prose;
use crate::browser::dom;
use crate::msg::Msg;
use crate::store::{use_ui, use_view};
use crate::view::{Icon, Query, Section, View};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ReferenceProps {
    /// What to search for at first.
    pub word: AttrValue,
}

#[component]
pub(crate) fn Reference(props: &ReferenceProps) -> Html {
    let (ui, x) = use_ui();
    let words = use_state_eq(String::new);
    let view = use_view(Query::Reference((*words).clone()));
    let (asked, value) = (words.clone(), (*words).clone());
    use_effect_with(props.word.clone(), move |word| {
        asked.set(word.to_string());
        dom::focus("[data-testid=reference] input");
    });
    let search = Callback::from(move |event: InputEvent| words.set(dom::value(&event)));
    let close = ui.on.reform(|_: MouseEvent| {
        // This button is about to go.
        dom::focus("[data-testid=settings-toggle]");
        Msg::ShowReference(false)
    });
    let entry = |[word, text, values]: &[String; 3]| {
        html! {
            <>
                <dt><code>{ word }</code></dt>
                <dd>{ prose(text) }if !values.is_empty() { <small>{ prose(values) }</small> }</dd>
            </>
        }
    };
    let section = |section: &Section| {
        let entries = section.entries.iter().map(entry);
        html! { <><h2>{ prose(&section.title) }</h2><dl>{ for entries }</dl></> }
    };
    html! {
        <section class="panel reference" aria-label={x.reference} data-testid="reference">
            <header>
                <input type="search" {value} oninput={search} aria-label={x.reference_search}
                    placeholder={x.reference_search} />
                <button class="icon" onclick={close} aria-label={x.close}>
                    { icon(Icon::Close) }
                </button>
            </header>
            <div class="entries" tabindex="0">
                if let View::Reference(sections) = &*view {
                    { for sections.iter().map(section) }
                    if sections.is_empty() { <p role="status">{ x.reference_empty }</p> }
                }
            </div>
        </section>
    }
}
