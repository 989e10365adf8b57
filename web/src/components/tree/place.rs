//! Where the panels of a menu lie: the first at its button, and each further one beside its row.

use crate::browser::dom;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

const GAP: f64 = 6.0;
/// From the edge of a panel to its rows.
const INSET: f64 = 9.0;

/// Places the panels that the style sheet shows, all within the window. Returns the last one.
pub(crate) fn panels(tree: &Element, opener: &str) -> Option<HtmlElement> {
    let (root, all) = (dom::query("html")?, tree.query_selector_all(".popup").ok()?);
    let (right, bottom) =
        (f64::from(root.client_width()) - GAP, f64::from(root.client_height()) - GAP);
    let button = dom::query(opener)?.get_bounding_client_rect();
    let (mut last, mut goes_left) = (None::<HtmlElement>, false);
    for panel in (0..all.length()).filter_map(|index| all.get(index)) {
        let panel: HtmlElement = panel.unchecked_into();
        let (width, height) = (f64::from(panel.offset_width()), f64::from(panel.offset_height()));
        let mut beside = |from: f64, to: f64| {
            goes_left |= to + GAP + width > right;
            if goes_left { from - GAP - width } else { to + GAP }
        };
        let aligned =
            if button.left() + width > right { button.right() - width } else { button.left() };
        let (left, top) = match last.filter(|parent| parent.offset_width() > 0) {
            Some(parent) => {
                let row = parent.query_selector("[aria-expanded=true]").ok()??;
                let row = row.get_bounding_client_rect();
                (beside(row.left() - INSET, row.right() + INSET), row.top() - INSET)
            }
            None if button.bottom() + GAP + height <= bottom => (aligned, button.bottom() + GAP),
            None if button.top() - GAP - height >= GAP => (aligned, button.top() - GAP - height),
            None => (beside(button.left(), button.right()), button.top()),
        };
        for (side, place) in [("left", left.min(right - width)), ("top", top.min(bottom - height))]
        {
            panel.style().set_property(side, &format!("{}px", place.max(GAP) as i32)).ok()?;
        }
        last = Some(panel);
    }
    last
}
