//! Small things with elements.

use crate::msg::Own;
use crate::text::Num;
use std::cell::Cell;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Element, Event, FocusOptions, HtmlElement, HtmlInputElement, HtmlSelectElement, MouseEvent,
    Node, ScrollIntoViewOptions, ScrollLogicalPosition,
};

fn target<T: JsCast>(event: &Event) -> Option<T> {
    event.target()?.dyn_into().ok()
}

/// Whether the event at hand is the second half of a double click.
pub(crate) fn is_repeated_click() -> bool {
    super::window().event().dyn_ref::<MouseEvent>().is_some_and(|click| click.detail() > 1)
}

/// The value of the field or list that an event comes from.
pub(crate) fn value(event: &Event) -> String {
    target::<HtmlInputElement>(event)
        .map(|input| input.value())
        .or_else(|| target::<HtmlSelectElement>(event).map(|select| select.value()))
        .or_else(|| target::<web_sys::HtmlTextAreaElement>(event).map(|area| area.value()))
        .unwrap_or_default()
}

/// Lets the reader choose a file of this device, and hands over a script, a lesson or a picture.
pub(crate) fn open_file(then: impl FnOnce(Own) + 'static) {
    // It belongs to no part of the page: a menu closes when the browser's window opens.
    let field = super::document().create_element("input").ok();
    let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) else {
        return;
    };
    field.set_type("file");
    let read = Closure::once_into_js(move |event: Event| {
        let field = target::<HtmlInputElement>(&event);
        let Some(file) = field.and_then(|field| field.files()?.get(0)) else { return };
        wasm_bindgen_futures::spawn_local(async move {
            if super::brought::take_if_foreign(&file).await {
                return;
            }
            if let Some(import) = super::brought::import(&file).await {
                then(import);
            }
        });
    });
    field.set_onchange(Some(read.unchecked_ref()));
    field.click();
}

/// Chooses `value` in the list that matches the selector, if it has that value.
pub(crate) fn choose(selector: &str, value: &str) {
    if let Some(list) = query(selector).and_then(|e| e.dyn_into::<HtmlSelectElement>().ok()) {
        list.set_value(value);
    }
}

/// Whether keys pressed there belong to the element itself, not to the page.
pub(crate) fn takes_keys(event: &Event) -> bool {
    let own = "input:not([type=range]), textarea, select, [contenteditable=true], [role=menu]";
    is_within(event, own)
}

/// Whether a key that presses buttons would press the element.
pub(crate) fn is_pressable(event: &Event) -> bool {
    is_within(event, "button, a, summary, [role=button]")
}

/// Whether the focus, as an event tells, leaves an element. The element must be able to take the
/// focus, for a click on it not to count as leaving.
pub(crate) fn is_left(within: Option<Node>, event: &web_sys::FocusEvent) -> bool {
    let to = event.related_target().and_then(|to| to.dyn_into::<Node>().ok());
    within.is_none_or(|within| to.is_none_or(|to| !within.contains(Some(&to))))
}

pub(crate) fn query(selector: &str) -> Option<Element> {
    super::document().query_selector(selector).ok().flatten()
}

/// Where a pointer is in a picture that fills the element, and may be drawn smaller or larger than
/// its own `width`.
pub(crate) fn place_in(element: &Element, width: f64, event: &MouseEvent) -> (f64, f64) {
    let rect = element.get_bounding_client_rect();
    let scale = width / rect.width().max(1.0);
    let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
    ((x - rect.left()) * scale, (y - rect.top()) * scale)
}

/// Removes the first element that matches.
pub(crate) fn remove(selector: &str) {
    if let Some(element) = query(selector) {
        element.remove();
    }
}

/// Gives the focus to the first element that matches.
pub(crate) fn focus(selector: &str) {
    if let Some(element) = query(selector).and_then(|e| e.dyn_into::<HtmlElement>().ok()) {
        let _ = element.focus();
    }
}

pub(crate) fn focus_on(element: Option<HtmlElement>) {
    if let Some(element) = element {
        let _ = element.focus();
    }
}

/// Whether an element, or something in it, has the focus.
pub(crate) fn has_focus(element: Option<Node>) -> bool {
    let active = super::document().active_element();
    element.is_some_and(|element| element.contains(active.as_deref()))
}

/// Gives the focus to a field, with all of its text selected.
pub(crate) fn select(field: Option<HtmlInputElement>) {
    if let Some(field) = field {
        let _ = field.focus();
        field.select();
    }
}

/// Clicks the first element that matches. False if there is none.
pub(crate) fn click(within: &Element, selector: &str) -> bool {
    let found = within.query_selector(selector).ok().flatten();
    let found = found.and_then(|element| element.dyn_into::<HtmlElement>().ok());
    found.inspect(HtmlElement::click).is_some()
}

/// Moves the focus through the elements that match, as arrow keys, Home and End ask. False if `key`
/// is another one.
pub(crate) fn walk(within: &Element, selector: &str, key: &str) -> bool {
    let Ok(items) = within.query_selector_all(selector) else { return false };
    let items: Vec<Node> = (0..items.length()).filter_map(|i| items.get(i)).collect();
    // A row may hold more than the item itself.
    let active = super::document().active_element();
    let row = active.as_ref().and_then(|active| active.closest("li").ok().flatten());
    let is_at = |item: &Node| {
        let active = active.as_deref();
        active == Some(item) || row.as_ref().is_some_and(|row| row.contains(Some(item)))
    };
    let place = items.iter().position(is_at);
    let to = match (key, place) {
        ("ArrowDown", Some(place)) => items.get(place + 1),
        ("ArrowUp", Some(place)) => place.checked_sub(1).and_then(|before| items.get(before)),
        ("ArrowDown", None) | ("Home", _) => items.first(),
        ("ArrowUp", None) | ("End", _) => items.last(),
        _ => return false,
    };
    focus_on(to.cloned().and_then(|item| item.dyn_into().ok()));
    true
}

pub(crate) fn matches_media(query: &str) -> bool {
    super::window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Puts an element of fixed position beside the first element that matches: above or below it,
/// wherever there is more room, and within the window.
pub(crate) fn float(element: &HtmlElement, beside: &str) {
    const GAP: f64 = 6.0;
    let root = super::document().document_element();
    let (Some(anchor), Some(root)) = (query(beside), root) else { return };
    let anchor = anchor.get_bounding_client_rect();
    let (width, height) = (f64::from(root.client_width()), f64::from(root.client_height()));
    let (above, below) = (anchor.top() - 2.0 * GAP, height - anchor.bottom() - 2.0 * GAP);
    let own = f64::from(element.offset_width());
    let left = (anchor.left() + anchor.width() / 2.0 - own / 2.0).min(width - own - GAP).max(GAP);
    let (side, place, room) = match above > below {
        true => ("bottom", height - anchor.top() + GAP, above),
        false => ("top", anchor.bottom() + GAP, below),
    };
    let set = |name: &str, pixels: f64| {
        let _ = element.style().set_property(name, &format!("{:.0}px", Num(pixels)));
    };
    set("left", left);
    set(side, place);
    set("max-height", room);
}

thread_local! {
    /// The part that was revealed last, and the place of its upper edge then.
    static REVEALED: Cell<Option<(HtmlElement, f64)>> = Cell::default();
}

/// Gives the focus to the part of this name, and scrolls as little as it takes to have it in sight.
/// Of a long part, the beginning is enough.
pub(crate) fn reveal(name: &str) {
    let element = query(&format!("[data-testid={name}]"));
    let Some(part) = element.and_then(|it| it.dyn_into::<HtmlElement>().ok()) else { return };
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = part.focus_with_options(&options);
    scroll_to(part);
}

/// Keeps the revealed part in sight while it grows, as a reason does when its causes are found.
/// Ends when the reader scrolls or moves the focus.
pub(crate) fn keep_revealed() {
    if let Some((part, top)) = REVEALED.take()
        && part.matches(":focus").unwrap_or_default()
        && (part.get_bounding_client_rect().top() - top).abs() < 1.0
    {
        scroll_to(part);
    }
}

fn scroll_to(part: HtmlElement) {
    let Some(root) = super::document().document_element() else { return };
    let (rect, half) = (part.get_bounding_client_rect(), f64::from(root.client_height()) / 2.0);
    if rect.height() < half || !(0.0..half).contains(&rect.top()) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        part.scroll_into_view_with_scroll_into_view_options(&options);
    }
    let top = part.get_bounding_client_rect().top();
    REVEALED.set(Some((part, top)));
}

/// Scrolls as little as it takes to have the first element that matches in sight.
pub(crate) fn bring_into_sight(selector: &str) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    query(selector).inspect(|it| it.scroll_into_view_with_scroll_into_view_options(&options));
}

/// Whether an event comes from within an element that matches.
pub(crate) fn is_within(event: &Event, selector: &str) -> bool {
    target::<Element>(event).is_some_and(|it| it.closest(selector).ok().flatten().is_some())
}

/// Selects the button that opened what lies over the page, if anything does.
pub(crate) fn opener() -> Option<String> {
    query("[data-opener]")?.get_attribute("data-opener")
}

/// Whether the reader turns to something beside it. The button itself closes it by a click.
pub(crate) fn leaves_popup(event: &Event) -> bool {
    let place = query("[data-opener]").and_then(|popup| popup.parent_element());
    place.is_some_and(|place| !place.contains(target::<Node>(event).as_ref()))
}

/// The root element's attribute that is there while single characters are no shortcuts.
pub(crate) const SHORTCUTS: &str = "data-no-shortcuts";

pub(crate) fn root(name: &str) -> Option<String> {
    super::document().document_element()?.get_attribute(name)
}

/// Sets a length of the style sheet for the whole page, or leaves it to the style sheet again.
pub(crate) fn set_length(name: &str, pixels: Option<i32>) {
    let root =
        super::document().document_element().and_then(|it| it.dyn_into::<HtmlElement>().ok());
    let value = pixels.map_or_else(String::new, |pixels| format!("{pixels}px"));
    let _ = root.map(|root| root.style().set_property(name, &value));
}

pub(crate) fn set_root(name: &str, value: Option<&str>) {
    let Some(root) = super::document().document_element() else { return };
    let _ = match value {
        // Setting the same value again would make the browser recalculate styles.
        _ if root.get_attribute(name).as_deref() == value => return,
        Some(value) => root.set_attribute(name, value),
        None => root.remove_attribute(name),
    };
}

pub(crate) fn is_presenting() -> bool {
    query(".presentation").is_some()
}

/// Browsers allow a full screen only just after a click or a key, and complain otherwise.
pub(crate) fn set_full_screen(is_full: bool) {
    let document = super::document();
    let get = |of: &JsValue, name: &str| js_sys::Reflect::get(of, &name.into()).unwrap_or_default();
    let is_asked =
        get(&get(&super::window().navigator(), "userActivation"), "isActive").is_truthy();
    match (is_full, document.fullscreen_element()) {
        (true, None) if is_asked && document.fullscreen_enabled() => {
            _ = document.document_element().map(|root| root.request_fullscreen());
        }
        (false, Some(_)) => document.exit_fullscreen(),
        _ => {}
    }
}
