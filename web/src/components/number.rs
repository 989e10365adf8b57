//! A field for a number, with buttons beside it that change it by one.

use crate::browser::dom;
use crate::i18n::Texts;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(crate) struct Number<'a> {
    /// The field's id, and its name for tests.
    pub id: &'a str,
    pub label: &'a str,
    pub value: Option<u64>,
    pub range: (u64, u64),
    pub disabled: bool,
}

impl Number<'_> {
    pub(crate) fn draw(&self, set: &Callback<String>, x: &'static Texts) -> Html {
        let Number { id, label, value, range: (min, max), disabled } = *self;
        let field = NodeRef::default();
        let button = |sign: i64, help: String, words: &'static str| {
            let next = value.and_then(|now| now.checked_add_signed(sign));
            let next = next.filter(|next| (min..=max).contains(next));
            let (field, set) = (field.clone(), set.clone());
            let step = Callback::from(move |_: MouseEvent| {
                field.cast().iter().for_each(|field| step(field, sign as f64, &set));
            });
            html! {
                <button onclick={step} disabled={disabled || next.is_none()} tabindex="-1"
                    aria-label={help}>{ words }</button>
            }
        };
        let change = set.reform(|event: Event| dom::value(&event));
        html! {
            <span class="count">
                { button(-1, x.set_less(label), "−") }
                <input id={id.to_owned()} ref={&field} type="number"
                    min={min.to_string()} max={max.to_string()}
                    value={value.map(|value| value.to_string())} onchange={change}
                    onkeydown={stepped_by_key(set)} {disabled} data-testid={id.to_owned()} />
                { button(1, x.set_more(label), "+") }
            </span>
        }
    }
}

/// Arrow keys write at once; browsers differ in when they report such a change.
pub(crate) fn stepped_by_key(set: &Callback<String>) -> Callback<KeyboardEvent> {
    let set = set.clone();
    Callback::from(move |event: KeyboardEvent| {
        let by = match event.key().as_str() {
            "ArrowUp" => 1.0,
            "ArrowDown" => -1.0,
            _ => return,
        };
        event.prevent_default();
        step(&event.target_unchecked_into(), by, &set);
    })
}

/// Starts from the field's value, so that a second step counts even before the engine has answered
/// the first. The browser parses and formats the number, which keeps the page smaller.
fn step(field: &HtmlInputElement, by: f64, set: &Callback<String>) {
    let next = field.value_as_number() + by;
    if next >= 0.0 {
        field.set_value_as_number(next);
        set.emit(field.value());
    }
}
