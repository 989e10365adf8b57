//! The cluster at the instant shown, in the box that the style sheet gives it. The picture is
//! replaced with each frame, so the buttons of its nodes lie over it and stay.

mod caption;
mod nodes;

pub(crate) use caption::Caption;

use super::charts::size::use_size;
use super::labels::Labels;
use crate::browser::dom;
use crate::msg::{FlowShown, Msg, Node, Overlay};
use crate::store::{use_ui, use_view};
use crate::view::{Query, View};
use nodes::Nodes;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct FlowProps {
    /// The node whose menu is open.
    pub open: Option<Node>,
    /// Whether the reader may change the script.
    pub is_editable: bool,
}

#[component]
pub(crate) fn Flow(props: &FlowProps) -> Html {
    let (ui, x) = use_ui();
    let canvas = use_node_ref();
    let (width, height) = use_size(&canvas);
    let view = use_view(Query::Flow((width, height.unwrap_or(0))));
    let heights = use_view(Query::FlowHeights(width));
    use_effect_with((heights, canvas.clone()), |(heights, canvas)| {
        ask_for_room(heights, canvas);
    });
    // Asked with every picture, since the reader can change it at any time.
    let shown = match dom::matches_media("(prefers-reduced-motion: reduce)") {
        _ if width == 0 => FlowShown::No,
        true => FlowShown::Still,
        false => FlowShown::Moving,
    };
    let on = ui.on.clone();
    use_effect_with(shown, move |shown| {
        let is_shown = *shown != FlowShown::No;
        if is_shown {
            on.emit(Msg::ShowFlow(*shown));
        }
        move || {
            if is_shown {
                on.emit(Msg::ShowFlow(FlowShown::No));
            }
        }
    });
    let cluster = match &*view {
        View::Flow(cluster) => Some(cluster),
        _ => None,
    };
    let scrolled = cluster.map(|it| it.height).filter(|own| Some(*own) > height);
    // An open menu covers labels.
    let terms = cluster.filter(|_| props.open.is_none()).map(|it| Rc::clone(&it.terms));
    // The cells change with each frame, and the buttons don't.
    let latest = use_mut_ref(|| view.clone());
    latest.replace(view.clone());
    let pick = use_callback(ui.on.clone(), move |(broker, share), on| {
        let record = nodes::offset_at(&latest.borrow(), broker, share)
            .map(|offset| Node::Record(broker, offset));
        on.emit(Msg::Open(Some(Overlay::Node(record.unwrap_or(Node::Broker(broker))))));
    });
    html! {
        <section class={classes!("flow", ui.stale.then_some("stale"))} aria-label={x.flow}
            ref={canvas} tabindex={scrolled.map(|_| "0")} data-testid="flow">
            <Labels terms={terms.unwrap_or_default()}>
                <div class="drawn" style={scrolled.map(|height| format!("height:{height}px"))}>
                    if let Some(cluster) = cluster {
                        { Html::from_html_unchecked(Rc::clone(&cluster.svg).into()) }
                    }
                </div>
                if let Some(cluster) = cluster {
                    <Nodes targets={Rc::clone(&cluster.targets)} open={props.open}
                        is_editable={props.is_editable} {pick} />
                }
            </Labels>
        </section>
    }
}

/// Tells the style sheet which heights suit the picture. It shares the room with the charts.
fn ask_for_room(heights: &View, canvas: &NodeRef) -> Option<()> {
    let View::FlowHeights(least, natural) = heights else { return None };
    let style = canvas.get()?.parent_element()?.unchecked_into::<HtmlElement>().style();
    style.set_property("--least", &format!("{least}px")).ok()?;
    style.set_property("--natural", &format!("{natural}px")).ok()
}
