//! The labels of the cluster's picture. Pointing at one shows what it means. A click or a tap keeps
//! that, with a link into the article. Labels are many, and move with each frame, so they have no
//! elements of their own.

use super::term::{meaning, placed};
use crate::browser::dom;
use crate::msg::Term;
use crate::store::use_ui;
use crate::view::Bounds;
use std::rc::Rc;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

type Label = (Term, Bounds);

const SHOWN: &str = ".labels > .term";

#[derive(Properties, PartialEq)]
pub(crate) struct LabelsProps {
    /// A later one lies over an earlier one.
    pub terms: Rc<[Label]>,
    /// The picture, and the buttons over it.
    pub children: Html,
}

fn label_at(within: &NodeRef, terms: &[Label], event: &PointerEvent) -> Option<Label> {
    let origin = within.cast::<Element>()?.query_selector("svg").ok()??.get_bounding_client_rect();
    let (x, y) = (event.client_x() - origin.left() as i32, event.client_y() - origin.top() as i32);
    let has = |[left, top, width, height]: Bounds| {
        (left..left + width).contains(&x) && (top..top + height).contains(&y)
    };
    terms.iter().rfind(|label| has(label.1)).copied()
}

#[component]
pub(crate) fn Labels(props: &LabelsProps) -> Html {
    let (ui, _) = use_ui();
    let (within, tip, is_spent) = (use_node_ref(), use_node_ref(), use_mut_ref(|| false));
    // A label, and whether it is kept.
    let state = use_state_eq(|| None::<(Label, bool)>);
    let shown = state.filter(|(label, _)| props.terms.contains(label));
    let kept = shown.filter(|own| own.1).map(|own| own.0);
    use_effect_with((shown, tip.clone()), |(shown, tip)| {
        tip.cast::<HtmlElement>().inspect(|tip| dom::float(tip, SHOWN));
        if matches!(shown, Some((_, true))) {
            dom::focus(SHOWN);
        }
    });
    let (set, place, terms) = (state.setter(), within.clone(), Rc::clone(&props.terms));
    let point = Callback::from(move |event: PointerEvent| {
        if kept.is_none() && event.pointer_type() != "touch" {
            let is_over = event.buttons() == 0 && event.type_() == "pointermove";
            set.set(label_at(&place, &terms, &event).filter(|_| is_over).map(|own| (own, false)));
        }
    });
    let (set, place, terms) = (state.setter(), within.clone(), Rc::clone(&props.terms));
    let spends = Rc::clone(&is_spent);
    let onpointerup = move |event: PointerEvent| {
        // On a button, only a finger's first tap explains. Names and records open their menus.
        let is_tap = event.pointer_type() == "touch" && !dom::is_within(&event, ".nodes .cells");
        let explains = |label: &Label| {
            !dom::is_within(&event, ".nodes")
                || is_tap && !label.0.is_name() && kept != Some(*label)
        };
        let is_on_meaning = dom::is_within(&event, SHOWN);
        let label = label_at(&place, &terms, &event).filter(|own| explains(own) && !is_on_meaning);
        spends.replace(label.is_some());
        if !is_on_meaning {
            set.set(label.map(|label| (label, true)));
        }
    };
    let ontouchend = move |event: TouchEvent| {
        if is_spent.replace(false) {
            event.prevent_default();
        }
    };
    let (closer, escaper) = (state.setter(), state.setter());
    let onfocusout = move |event: FocusEvent| {
        if dom::is_left(dom::query(SHOWN).map(Into::into), &event) {
            closer.set(None);
        }
    };
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.stop_propagation();
            escaper.set(None);
        }
    };
    html! {
        <div class="labels" ref={within} onpointermove={&point} onpointerleave={&point}
            {onpointerup} {ontouchend}>
            { props.children.clone() }
            if let Some(((term, place), is_kept)) = shown {
                <span key={placed(place)} class="term over" style={placed(place)} tabindex="-1"
                    {onfocusout} {onkeydown}>
                    { meaning(&ui, term, tip, is_kept) }
                </span>
            }
        </div>
    }
}
