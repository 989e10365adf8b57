//! The story of the run, below the script. It follows the clock.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::view::{Query, Steps, StoryStep, View};

#[component]
pub fn Story() -> Html {
    let (ui, _) = use_ui();
    let (view, panel) = (use_view(Query::Story), use_node_ref());
    use_effect_with((view.clone(), panel.clone()), |(_, panel)| {
        reveal_current(panel);
    });
    let View::Story(story) = &*view else { return Html::default() };
    html! {
        <details class={classes!("stories", ui.stale.then_some("stale"))} open=true ref={panel}
            data-testid="stories">
            <summary>{ highwater_words::story(ui.lang).heading }</summary>
            { steps(&ui, story, "story") }
        </details>
    }
}

/// Scrolls the panel, and nothing around it, unless the reader is at work there.
fn reveal_current(panel: &NodeRef) -> Option<()> {
    let panel = panel.cast::<HtmlElement>().filter(|own| own.matches(":hover") == Ok(false))?;
    let step: HtmlElement = panel.query_selector("[aria-current]").ok()??.dyn_into().ok()?;
    let lowest = step.offset_top() + step.offset_height() - panel.client_height();
    panel.set_scroll_top(panel.scroll_top().max(lowest).min(step.offset_top()));
    Some(())
}

pub fn steps(ui: &Ui, story: &Steps, id: &'static str) -> Html {
    let step = |step: &StoryStep| {
        html! {
            <li aria-current={step.is_now.then_some("step")}>
                <button class="quiet" onclick={ui.say(Msg::Seek(step.time))}>
                    <time>{ &step.label }</time>{ " " }<span>{ &step.text }</span>
                </button>
            </li>
        }
    };
    html! {
        <div class="harm" data-testid={id}>
            <p>{ &story.title }</p>
            <p class="second" data-testid="reason">{ &story.reason }</p>
            <ol class="steps">{ for story.steps.iter().map(step) }</ol>
            { for story.notes.iter().map(|note| html! { <p>{ note }</p> }) }
        </div>
    }
}
