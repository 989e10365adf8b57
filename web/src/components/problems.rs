//! What is wrong with the script, as a list. The full editor shows each under its line instead.

use super::{prose, unlisted};
use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::view::{Problem, Query, View};
use yew::prelude::*;

/// A problem with a link to its place in the editor, and a button that corrects it.
pub(crate) fn problem(ui: &Ui, problem: &Problem, x: &'static Texts) -> Html {
    let jump = ui.say(Msg::Jump(problem.line, problem.column));
    let place = x.problem_at(&problem.line.to_string(), &problem.column.to_string());
    let correct = ui.say(Msg::Correct(problem.from));
    let help = match &problem.help {
        Some(help) if problem.has_repair => html! {
            <button class="link help" onclick={correct} data-testid="correct">
                { prose(help) }
            </button>
        },
        _ => advice(problem),
    };
    let hold = |words| html! { <button onclick={jump} title={place}>{ words }</button> };
    item(problem, hold, help, x)
}

/// What stands in the place of a run if the script cannot run: why, and where to correct it.
#[component]
pub(crate) fn NoRun() -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Problems);
    let View::Problems(found) = &*view else { return Html::default() };
    let one = |one: &Problem| match ui.embed {
        true => item(one, |words| html! { <div>{ words }</div> }, advice(one), x),
        false => problem(&ui, one, x),
    };
    html! {
        <section class="panel problems" data-testid="no-run">
            <p class="summary" role="alert">{ x.no_run }</p>
            if ui.embed { <p class="summary">{ x.no_run_here }</p> }
            <ol>
                { for found.list.iter().map(one) }{ unlisted(found.unlisted.unwrap_or(0), x) }
            </ol>
        </section>
    }
}

fn advice(problem: &Problem) -> Html {
    problem.help.iter().map(|help| html! { <p class="help">{ prose(help) }</p> }).collect()
}

/// A problem in the list. `hold` wraps its text in an element; `help` is shown below.
fn item(problem: &Problem, hold: impl FnOnce(Html) -> Html, help: Html, x: &'static Texts) -> Html {
    let (line, column) = (problem.line, problem.column);
    let (class, sign, severity) = match problem.error {
        true => ("error", "✖", x.severity_error),
        false => ("warning", "▲", x.severity_warning),
    };
    let words = html! {
        <>
            <span class="sign" role="img" aria-label={severity}>{ sign }</span>
            <span class="figures muted">{ format!("{line}:{column}") }</span>
            <span>{ prose(&problem.message) }</span>
        </>
    };
    html! {
        <li class={class} data-line={line.to_string()} data-column={column.to_string()}
            data-code={problem.code.clone()}>{ hold(words) }{ help }</li>
    }
}
