//! One of Kafka's words. Pointing or tapping gives its sentence and a link into the article.

use crate::browser::{dom, single};
use crate::i18n;
use crate::msg::Term;
use crate::store::{Ui, use_ui};
use crate::view::Bounds;
use std::sync::atomic::{AtomicU32, Ordering};
use web_sys::HtmlElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ExplainedProps {
    pub term: Term,
    /// The word in a text.
    #[prop_or_default]
    pub word: Option<AttrValue>,
    /// Otherwise its place in a picture, where it is a shortcut for a pointer.
    #[prop_or_default]
    pub place: Option<Bounds>,
}

#[component]
pub(crate) fn Explained(props: &ExplainedProps) -> Html {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    let (ui, _) = use_ui();
    let id = *use_state(|| COUNT.fetch_add(1, Ordering::Relaxed));
    let (is_open, tip) = (use_state_eq(|| false), use_node_ref());
    let selector = format!("[data-term='{id}']");
    use_effect_with((*is_open, tip.clone(), selector.clone()), |(_, tip, selector)| {
        tip.cast::<HtmlElement>().inspect(|tip| dom::float(tip, selector));
    });
    // A finger leaves with every tap, so a tap takes the focus instead.
    let hover = |open: bool| {
        let is_open = is_open.setter();
        move |event: PointerEvent| {
            if event.pointer_type() != "touch" && event.buttons() == 0 {
                is_open.set(open);
            }
        }
    };
    let (opener, closer, escaper) = (is_open.setter(), is_open.setter(), is_open.clone());
    let within = selector.clone();
    let onclick = move |event: MouseEvent| {
        event.stop_propagation();
        if !dom::has_focus(dom::query(&selector).map(Into::into)) {
            dom::focus(&selector);
        }
        opener.set(true);
    };
    let onfocusout = move |event: FocusEvent| {
        let next =
            event.related_target().map(wasm_bindgen::JsCast::unchecked_into::<web_sys::Element>);
        if next.is_none_or(|next| !matches!(next.closest(&within), Ok(Some(_)))) {
            closer.set(false);
        }
    };
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" && *escaper {
            event.stop_propagation();
            escaper.set(false);
        }
    };
    let keep = |event: PointerEvent| event.stop_propagation();
    let style = props.place.map(placed);
    html! {
        <span class={classes!("term", props.place.map(|_| "over"))} {style} tabindex="-1"
            data-term={id.to_string()} {onclick} {onfocusout} {onkeydown} onpointerdown={keep}
            onpointerenter={hover(true)} onpointerleave={hover(false)}>
            if let Some(word) = &props.word {
                <button class="word" aria-expanded={is_open.to_string()}>{ word }</button>
            }
            if *is_open {
                { meaning(&ui, props.term, tip, true) }
            }
        </span>
    }
}

pub(super) fn placed([left, top, width, height]: Bounds) -> String {
    format!("left:{left}px;top:{top}px;width:{width}px;height:{height}px")
}

pub(super) fn meaning(ui: &Ui, term: Term, tip: NodeRef, has_link: bool) -> Html {
    let ((meaning, anchor), x) = (term.meaning(ui.lang), i18n::texts(ui.lang));
    html! {
        <span class="popup meaning" role="note" ref={tip} data-testid="meaning">
            { meaning }{ " " }
            if let Some(anchor) = anchor.filter(|_| has_link && !single::is_open()) {
                <a href={format!("{}#{anchor}", x.article_address)} target="_blank">
                    { highwater_words::term(ui.lang).read_more }
                </a>
            }
        </span>
    }
}

/// The terms of the charts.
pub(crate) fn over(terms: &[(Term, Bounds)]) -> Html {
    terms.iter().map(|(term, place)| html! { <Explained term={*term} place={*place} /> }).collect()
}
