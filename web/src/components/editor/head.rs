//! The row above the script.

use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::Ui;
use crate::view::Problem;
use yew::prelude::*;

/// `steps` says whether there is something to undo, and to redo.
pub fn head(ui: &Ui, problems: &[Problem], steps: [bool; 2], settings: bool, x: &Texts) -> Html {
    let step = |id: &'static str, act: &'static str, words: &'static str, msg| {
        html! {
            <button class="link" onclick={ui.say(msg)} data-testid={id} data-act={act}>
                { words }
            </button>
        }
    };
    // Its line can be out of sight.
    let worst = problems.iter().find(|it| it.error).or(problems.first());
    html! {
        <header class="script-head">
            <h2>{ x.tab_script }</h2>
            <span role="status">
                if let Some(worst) = worst {
                    <button class={if worst.error { "link error" } else { "link warning" }}
                        onclick={ui.say(Msg::Jump(worst.line, worst.column))}
                        data-testid="problem-count">
                        { x.problem_count(&problems.len().to_string()) }
                    </button>
                }
            </span>
            if steps[0] { { step("undo", "Undo", x.undo, Msg::Undo) } }
            if steps[1] { { step("redo", "Redo", x.redo, Msg::Redo) } }
            <button class="link" onclick={ui.say(Msg::ShowSettings(!settings))}
                aria-expanded={settings.to_string()} data-testid="settings-toggle">
                { x.settings }
            </button>
        </header>
    }
}
