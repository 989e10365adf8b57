//! One or two settings with all their values, as a strip or a grid of runs.

use super::drop::Popup;
use super::verdict::sign;
use super::{options, prose};
use crate::browser::dom;
use crate::msg::Msg;
use crate::shared::Shared;
use crate::store::{Ui, use_ui, use_view};
use crate::text::count;
use crate::view::{Grid, Query, Sweep, Variable, View};
use yew::prelude::*;

/// The name of each of the two variables, and its values as they are typed.
type Asked = [(String, String); 2];

#[component]
pub(crate) fn SweepPanel() -> Html {
    let view = use_view(Query::Sweep);
    html! { if matches!(*view, View::Sweep(_)) { <Form {view} /> } }
}

#[derive(Properties, PartialEq)]
struct FormProps {
    view: Shared<View>,
}

fn written(variable: Option<&Variable>) -> (String, String) {
    variable.map(|it| (it.name.clone(), it.values.join(","))).unwrap_or_default()
}

#[component]
fn Form(props: &FormProps) -> Html {
    let (ui, x) = use_ui();
    let sweep = if let View::Sweep(sweep) = &*props.view { Some(&**sweep) } else { None };
    let asked = use_state(|| match sweep.and_then(|sweep| sweep.grid.as_ref()) {
        Some(grid) => [0, 1].map(|index| written(grid.variables.get(index))),
        None => [written(sweep.and_then(|sweep| sweep.offered.first())), written(None)],
    });
    let (Some(sweep), t) = (sweep, highwater_words::sweep(ui.lang)) else { return Html::default() };
    let grid = sweep.grid.as_ref();
    let is_running = grid.is_some_and(|grid| grid.is_running);
    let named = asked.iter().filter(|(name, _)| !name.is_empty());
    let start = Msg::Sweep(named.map(|(name, values)| format!("{name}={values}")).collect());
    let msg = if is_running { Msg::StopSweep } else { start };
    let submit = ui.on.reform(move |event: SubmitEvent| {
        event.prevent_default();
        msg.clone()
    });
    let status =
        grid.map(|it| t.progress(&count(it.cells.len()), &count(it.runs))).unwrap_or_default();
    html! {
        <Popup id="sweep" title={t.title} {status} finished={grid.is_some() && !is_running}>
            <form class="sweep" onsubmit={submit}>
                { for [0, 1].map(|index| variable(&ui, sweep, &asked, index)) }
                <button class={(!is_running).then_some("primary")} data-testid="sweep-start">
                    { if is_running { x.compare_stop } else { t.start } }
                </button>
                if let Some(problem) = &sweep.problem { <p role="alert">{ prose(problem) }</p> }
            </form>
            if let Some(grid) = grid {
                if is_running {
                    <progress max={grid.runs.to_string()} value={grid.cells.len().to_string()}
                        aria-label={t.running}></progress>
                }
                <div class="swept">{ table(&ui, grid) }<p class="muted">{ t.open }</p></div>
            }
        </Popup>
    }
}

fn variable(ui: &Ui, sweep: &Sweep, asked: &UseStateHandle<Asked>, index: usize) -> Html {
    let t = highwater_words::sweep(ui.lang);
    let set = |new: Box<dyn Fn(String) -> (String, String)>| {
        let asked = asked.clone();
        move |event: &Event| {
            let mut both = (*asked).clone();
            both[index] = new(dom::value(event));
            asked.set(both);
        }
    };
    let (offered, (name, values)) = (sweep.offered.clone(), asked[index].clone());
    let choose = set(Box::new(move |name| written(offered.iter().find(|it| it.name == name))));
    let own = name.clone();
    let write = set(Box::new(move |values| (own.clone(), values)));
    let label = sweep.offered.iter().find(|it| it.name == name).map_or(&name, |it| &it.label);
    let nothing = (index > 0).then(|| (String::new(), t.nothing.to_owned()));
    let all = sweep.offered.iter().map(|it| (it.name.clone(), it.label.clone()));
    html! {
        <div>
            <label>
                <span>{ [t.columns, t.rows][index] }</span>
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

fn table(ui: &Ui, grid: &Grid) -> Html {
    let (columns, rows) = (&grid.variables[0], grid.variables.get(1));
    let cell = |number: usize| {
        let Some(cell) = grid.cells.get(number) else { return html! { <td></td> } };
        let open = ui.on.reform(move |_: MouseEvent| {
            dom::focus("#cluster");
            Msg::OpenSwept(number)
        });
        html! {
            <td><button class={&cell.tone} onclick={open} title={cell.sentence.clone()}
                disabled={!cell.can_run}
                aria-current={(grid.opened == Some(number)).then_some("true")}>
                <span class="sign" aria-hidden="true">{ sign(&cell.tone) }</span>{ &cell.words }
            </button></td>
        }
    };
    let width = columns.values.len();
    let row = |index: usize| {
        html! {
            <tr>
                if let Some(rows) = rows {
                    <th scope="row">{ format!("{} = {}", rows.label, rows.values[index]) }</th>
                }
                { for (index * width..(index + 1) * width).map(cell) }
            </tr>
        }
    };
    html! {
        <table>
            <caption>{ &columns.label }</caption>
            <thead><tr>
                if rows.is_some() { <td></td> }
                { for columns.values.iter().map(|value| html! { <th scope="col">{ value }</th> }) }
            </tr></thead>
            <tbody>{ for (0..grid.runs / width).map(row) }</tbody>
        </table>
    }
}
