//! One setting: its name, its control, and why it wasn't changed.

use crate::browser::dom;
use crate::components::number::{Number, stepped_by_key};
use crate::components::options;
use crate::i18n::Texts;
use crate::msg::{Control, Msg};
use crate::store::Ui;
use crate::view::{Input, Refused, Setting, SettingGroup};
use yew::prelude::*;

/// The entry of a list that asks for a field to type in.
const OTHER: &str = "…";

pub(crate) struct Row<'a> {
    pub ui: &'a Ui,
    pub x: &'static Texts,
    pub group: &'a SettingGroup,
    pub setting: &'a Setting,
    pub refused: Option<&'a Refused>,
    /// Names the setting that has such a field.
    pub typed: &'a UseStateHandle<String>,
}

impl Row<'_> {
    pub(crate) fn draw(&self) -> Html {
        let Setting { id, label, input, note, help, is_default, .. } = self.setting;
        let (owner, key) = (self.group.owner.clone(), label.clone());
        let put = self.ui.on.reform(move |value| Msg::Put(owner.clone(), key.clone(), value));
        let (control, refused) = match input {
            Input::Segments(values) => (self.segments(values, &put), None),
            Input::List { default, values, is_open } => {
                (self.list(default, values, *is_open, put), None)
            }
            Input::Number(control, of, range) => (
                self.number(*control, of.clone(), *range),
                self.refused.filter(|it| it.control == *control),
            ),
        };
        let is_key = !matches!(input, Input::Number(..));
        html! {
            <div key={&**id} class="setting" title={help.clone()}
                data-default={is_default.to_string()}
                data-testid={(self.group.is_asked && is_key).then(|| format!("node-{label}"))}>
                <label for={(!is_key).then(|| id.clone())} class={is_key.then_some("key")}>
                    { label }<small>{ note }</small>
                </label>
                { control }
                { for refused.map(|refused| self.refusal(refused)) }
            </div>
        }
    }

    fn segments(&self, values: &[String], put: &Callback<String>) -> Html {
        let Setting { id, label, value: now, help, .. } = self.setting;
        let button = |value: &String| {
            let own = value.clone();
            html! {
                <button onclick={put.reform(move |_| own.clone())} data-value={value.clone()}
                    aria-pressed={(value == now).to_string()}>{ value }</button>
            }
        };
        html! {
            <span class="segments" role="group" aria-label={label.clone()} title={help.clone()}
                data-testid={id.clone()}>{ for values.iter().map(button) }</span>
        }
    }

    fn list(&self, default: &str, values: &[String], is_open: bool, put: Callback<String>) -> Html {
        let Setting { id, label, value, help, .. } = self.setting;
        let (name, typed) = (format!("{} {id}", self.group.title), self.typed.clone());
        let is_typed = *typed == name;
        let change = Callback::from(move |event: Event| match dom::value(&event) {
            value if value == OTHER => typed.set(name.clone()),
            value => {
                typed.set(String::new());
                put.emit(value.replace(' ', ""));
            }
        });
        let all = [("", default)].into_iter().chain(values.iter().map(|it| (&**it, &**it)));
        let all = all.chain(is_open.then_some((OTHER, self.x.settings_other)));
        html! {
            <>
                <select onchange={&change} aria-label={label.clone()} title={help.clone()}
                    data-testid={id.clone()}>
                    { options(&if is_typed { OTHER } else { value }, all) }
                </select>
                if is_typed {
                    <input class="other" onchange={change} aria-label={label.clone()}
                        placeholder={values.first().cloned()} autocapitalize="off" />
                }
            </>
        }
    }

    fn number(&self, control: Control, of: String, range: (u64, u64)) -> Html {
        let Setting { id, label, value, .. } = self.setting;
        let set = self.ui.on.reform(move |value| Msg::Set(control, of.clone(), value));
        let is_link = control == Control::LinkLatency;
        if !is_link && control != Control::Length {
            let value = value.parse().ok();
            return Number { id, label, value, range, disabled: false }.draw(&set, self.x);
        }
        html! {
            <>
                <input id={id.clone()} type="number" min="0" step="any" value={value.clone()}
                    onchange={set.reform(|event: Event| dom::value(&event))}
                    onkeydown={stepped_by_key(&set)} data-testid={id.clone()} />
                { if is_link { "ms" } else { "s" } }
                if is_link {
                    <button class="link" onclick={set.reform(|_| "0".to_owned())}
                        data-testid="remove-link">{ self.x.set_link_remove }</button>
                }
            </>
        }
    }

    /// Why nothing was changed, and the way to the line that stands in the way.
    fn refusal(&self, refused: &Refused) -> Html {
        let jump = refused.line.map(|line| {
            let jump = self.ui.say(Msg::Jump(line, 1));
            let words = self.x.set_jump(&line.to_string());
            html! { <button class="link" onclick={jump}>{ words }</button> }
        });
        let way_out = refused.way_out.as_ref().map(|words| {
            let take = self.ui.say(Msg::TakeWayOut);
            html! { <button class="link" onclick={take} data-testid="way-out">{ words }</button> }
        });
        html! {
            <p class="refused" role="alert" data-testid="refused">
                { &refused.why }{ for jump }{ for way_out }
            </p>
        }
    }
}
