//! The edge between two panes, which a pointer or the arrow keys move. A double click puts it back.

use crate::browser::{dom, storage, window};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// How far an arrow key moves it, in CSS pixels.
const STEP: i32 = 24;

/// The pane before the edge.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Pane {
    Script,
    Cluster,
}

impl Pane {
    /// Its length in the style sheet, and where the browser keeps that.
    fn names(self) -> (&'static str, &'static str) {
        match self {
            Pane::Script => ("--script-set", storage::SCRIPT_WIDTH),
            Pane::Cluster => ("--cluster-set", storage::CLUSTER_HEIGHT),
        }
    }

    /// Where it begins, and how long it is.
    fn extent(self) -> (i32, i32) {
        let pane = dom::query(if self == Pane::Script {
            "#app :is(.lesson, main:not(.brought) > .script, .source)"
        } else {
            "#app .flow"
        });
        let Some(rect) = pane.map(|it| it.get_bounding_client_rect()) else { return (0, 0) };
        let (start, length) = if self == Pane::Script {
            (rect.left(), rect.width())
        } else {
            (rect.top(), rect.height())
        };
        (start as i32, length.round() as i32)
    }

    /// The style sheet keeps the length within bounds.
    fn resize(self, length: Option<i32>) -> i32 {
        let (property, key) = self.names();
        dom::set_length(property, length.map(|length| length.max(0)));
        let (_, real) = self.extent();
        match length {
            Some(_) => drop(storage::save(key, &real.to_string())),
            None => storage::forget(key),
        }
        real
    }
}

/// A handler that asks for a length if `wanted` gives one.
fn maybe<E: 'static>(
    resize: &Callback<Option<i32>>,
    wanted: impl Fn(E) -> Option<Option<i32>> + 'static,
) -> Callback<E> {
    let resize = resize.clone();
    Callback::from(move |event| wanted(event).into_iter().for_each(|length| resize.emit(length)))
}

#[derive(Properties, PartialEq)]
pub(crate) struct SplitterProps {
    pub pane: Pane,
    pub label: &'static str,
}

#[component]
pub(crate) fn Splitter(props: &SplitterProps) -> Html {
    let (pane, length) = (props.pane, use_state_eq(|| 0));
    let (known, resized) = (length.setter(), length.setter());
    let resize = Callback::from(move |length| resized.set(pane.resize(length)));
    use_effect_with((), move |()| {
        let (property, key) = pane.names();
        dom::set_length(property, storage::load(key).and_then(|it| it.parse().ok()));
    });
    let focus = Callback::from(move |_: FocusEvent| known.set(pane.extent().1));
    let down = Callback::from(|event: PointerEvent| {
        let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    });
    let drag = maybe(&resize, move |event: PointerEvent| {
        let is_held =
            event.target_unchecked_into::<HtmlElement>().has_pointer_capture(event.pointer_id());
        let place = if pane == Pane::Script { event.client_x() } else { event.client_y() };
        is_held.then(|| Some(place - pane.extent().0))
    });
    let keys = maybe(&resize, move |event: KeyboardEvent| {
        let length = match event.key().as_str() {
            "ArrowLeft" | "ArrowUp" => Some(pane.extent().1 - STEP),
            "ArrowRight" | "ArrowDown" => Some(pane.extent().1 + STEP),
            "Enter" => None,
            _ => return None,
        };
        event.prevent_default();
        Some(length)
    });
    let (id, orientation, most) = match pane {
        Pane::Script => ("split-script", "vertical", window().inner_width()),
        Pane::Cluster => ("split-cluster", "horizontal", window().inner_height()),
    };
    let most = most.ok().and_then(|it| it.as_f64()).unwrap_or_default() as i32;
    html! {
        <div class={classes!("splitter", id)} role="separator" tabindex="0" aria-label={props.label}
            aria-orientation={orientation} aria-valuenow={length.to_string()}
            aria-valuemax={most.to_string()} onfocus={focus} onpointerdown={down}
            onpointermove={drag} onkeydown={keys} ondblclick={resize.reform(|_| None)}
            data-testid={id} />
    }
}
