//! The one or two settings that a table varies. Against failures, the failure is the first.

use super::ask;
use crate::browser::dom;
use crate::components::options;
use crate::shared::Shared;
use crate::store::{Ui, use_ui};
use highwater_web_sweeps::view::{Ask, Sheet, Variable};
use yew::prelude::*;

/// The name of each variable, and its values as they are typed.
type Asked = [(String, String); 2];

#[derive(Properties, PartialEq)]
pub(super) struct VariablesProps {
    pub sheet: Shared<Sheet>,
}

fn written(variable: Option<&Variable>) -> (String, String) {
    variable.map(|it| (it.name.clone(), it.values.join(","))).unwrap_or_default()
}

fn run(asked: &Asked) {
    let named = asked.iter().filter(|(name, _)| !name.is_empty());
    ask(Ask::Vary(named.map(|(name, values)| format!("{name}={values}")).collect()));
    ask(Ask::Run(true));
}

#[component]
pub(super) fn Variables(props: &VariablesProps) -> Html {
    let (ui, _) = use_ui();
    let (sheet, is_against_failures) = (&*props.sheet, props.sheet.is_against_failures);
    let varied = |varied: &[Variable]| match is_against_failures {
        true => [("failure".to_owned(), String::new()), written(varied.first())],
        false => [written(varied.first().or(sheet.offered.first())), written(varied.get(1))],
    };
    let (asked, shown) = (use_state(|| varied(&sheet.varied)), varied(&sheet.varied));
    let set = asked.setter();
    // Undo can change them.
    use_effect_with(shown, move |shown| set.set(shown.clone()));
    let own = asked.clone();
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        run(&own);
    };
    html! {
        <form onsubmit={submit}>
            if !is_against_failures { { variable(&ui, sheet, &asked, 0) } }
            { variable(&ui, sheet, &asked, 1) }
            if !is_against_failures || !asked[1].0.is_empty() {
                <button class={(!is_against_failures).then_some("primary")}
                    data-testid="sweep-start">
                    { highwater_words::sweep(ui.lang).start }
                </button>
            }
        </form>
    }
}

fn variable(ui: &Ui, sheet: &Sheet, asked: &UseStateHandle<Asked>, index: usize) -> Html {
    let (t, is_against_failures) = (highwater_words::sweep(ui.lang), sheet.is_against_failures);
    let set = |new: Box<dyn Fn(String) -> (String, String)>| {
        let asked = asked.clone();
        move |event: &Event| {
            let mut both = (*asked).clone();
            both[index] = new(dom::value(event));
            // Without a second name, there is no button.
            if is_against_failures && both[index].0.is_empty() {
                run(&both);
            }
            asked.set(both);
        }
    };
    let (offered, (name, values)) = (sheet.offered.clone(), asked[index].clone());
    let choose = set(Box::new(move |name| written(offered.iter().find(|it| it.name == name))));
    let own = name.clone();
    let write = set(Box::new(move |values| (own.clone(), values)));
    let label = sheet.offered.iter().find(|it| it.name == name).map_or(&name, |it| &it.label);
    let nothing = (index > 0).then(|| (String::new(), t.nothing.to_owned()));
    let all = sheet.offered.iter().map(|it| (it.name.clone(), it.label.clone()));
    html! {
        <div>
            <label>
                <span>{ if index == 0 || is_against_failures { t.columns } else { t.rows } }</span>
                <select onchange={move |event| choose(&event)}
                    data-testid={format!("sweep-name-{index}")}>
                    { options(&name, nothing.into_iter().chain(all)) }
                </select>
            </label>
            if !name.is_empty() {
                <input value={values} oninput={move |event: InputEvent| write(&event)}
                    aria-label={t.values(label)} spellcheck="false" autocapitalize="off"
                    data-testid={format!("sweep-values-{index}")} />
            }
        </div>
    }
}
