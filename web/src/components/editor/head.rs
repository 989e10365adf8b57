//! The row above the script.

use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::Ui;
use crate::text::count;
use crate::view::Problems;
use yew::prelude::*;

/// Leads to the worst problem, whose line can be out of sight. If that is in an unfinished line,
/// it says that the run on screen is an earlier one.
pub(crate) fn status(ui: &Ui, found: &Problems, x: &Texts) -> Html {
    let count = || x.problem_count(&count(found.count() as u64));
    let error = found.list.iter().find(|it| it.error);
    let (class, id, words, (line, column)) = match (error, found.unfinished, found.list.first()) {
        (Some(it), ..) => ("error", "problem-count", count(), (it.line, it.column)),
        (_, Some(place), _) => ("unfinished", "unfinished", x.not_run_yet.to_owned(), place),
        (.., Some(it)) => ("warning", "problem-count", count(), (it.line, it.column)),
        _ => return Html::default(),
    };
    html! {
        <button class={classes!("link", class)} onclick={ui.say(Msg::Jump(line, column))}
            data-testid={id}>{ words }</button>
    }
}

/// `steps` says whether there is something to undo, and to redo.
pub(crate) fn head(ui: &Ui, status: Html, steps: [bool; 2], settings: bool, x: &Texts) -> Html {
    let step = |id: &'static str, act: &'static str, words: &'static str, msg| {
        html! {
            <button class="link" onclick={ui.say(msg)} data-testid={id} data-act={act}>
                { words }
            </button>
        }
    };
    html! {
        <header class="script-head">
            <h2>{ x.tab_script }</h2>
            <span role="status">{ status }</span>
            if steps[0] { { step("undo", "Undo", x.undo, Msg::Undo) } }
            if steps[1] { { step("redo", "Redo", x.redo, Msg::Redo) } }
            <button class="link" onclick={ui.say(Msg::ShowSettings(!settings))}
                aria-expanded={settings.to_string()} data-testid="settings-toggle">
                { x.settings }
            </button>
        </header>
    }
}
