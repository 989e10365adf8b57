//! The size of an element, as it changes.

use crate::browser::window;
use crate::store::{use_measure, use_store};
use wasm_bindgen::prelude::*;
use web_sys::{HtmlElement, ResizeObserver};
use yew::prelude::*;

/// Width of the element in CSS pixels, 0 until it is there; and its height, where the style sheet
/// wants it filled (`--fit: 1`) rather than to grow with its content.
#[hook]
pub(crate) fn use_size(node: &NodeRef) -> (u32, Option<u32>) {
    let size = use_mut_ref(|| (0, None));
    let (known, redraw, store) = (size.clone(), use_force_update(), use_store());
    let measure = use_callback(node.clone(), move |(), node| {
        let Some(size) = node.cast().as_ref().map(dimensions) else { return };
        if known.replace(size) != size {
            redraw.force_update();
            store.redraw();
        }
    });
    use_measure(measure.clone());
    use_effect_with(node.clone(), move |node| {
        let watched = node.cast().and_then(|element| watch(&element, measure));
        move || {
            if let Some((observer, _measure)) = watched {
                observer.disconnect();
            }
        }
    });
    *size.borrow()
}

type Measure = Closure<dyn FnMut()>;

fn watch(element: &HtmlElement, measure: Callback<()>) -> Option<(ResizeObserver, Measure)> {
    let measure: Measure = Closure::new(move || measure.emit(()));
    let observer = ResizeObserver::new(measure.as_ref().unchecked_ref()).ok()?;
    observer.observe(element);
    Some((observer, measure))
}

fn dimensions(element: &HtmlElement) -> (u32, Option<u32>) {
    let size = |pixels: i32| u32::try_from(pixels).unwrap_or(0);
    (size(element.client_width()), fits(element).then(|| size(element.client_height())))
}

fn fits(element: &HtmlElement) -> bool {
    let style = window().get_computed_style(element).ok().flatten();
    let fit = style.and_then(|style| style.get_property_value("--fit").ok());
    fit.is_some_and(|fit| fit.trim() == "1")
}
