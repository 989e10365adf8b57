//! What stands below the script: an example's summary, what a change has changed, and the story of
//! the run, which follows the clock.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::about::{About, Related};
use super::before_after::Compared;
use super::held::use_held;
use super::linked::Linker;
use super::verdict::{button, once, remarks};
use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::view::{Entry, Evidence, Narration, Query, Steps, StoryStep, View, WhyTarget};

#[component]
pub(crate) fn Story() -> Html {
    let (ui, _) = use_ui();
    let (view, verdict, panel) = (use_view(Query::Story), use_view(Query::Verdict), use_node_ref());
    use_effect_with((view.clone(), panel.clone()), |(_, panel)| {
        reveal_current(panel);
    });
    let (view, outdated) = use_held(Some(view).filter(|it| matches!(**it, View::Story(_))));
    let View::Verdict(verdict) = &*verdict else { return Html::default() };
    let rest = if verdict.needs_remarks { Html::default() } else { remarks(&ui, verdict) };
    html! {
        <div class={classes!("stories", ui.stale.then_some("stale"))} ref={panel}>
            <About />
            <Compared id="before-after" />
            if let Some(View::Story(own)) = view.as_deref() {
                <div class={outdated} data-testid={own.story.as_ref().map(|_| "stories")}>
                    { narration(&ui, own, rest) }
                </div>
            }
            <Related />
        </div>
    }
}

fn narration(ui: &Ui, own: &Narration, remarks: Html) -> Html {
    let x = highwater_words::page(ui.lang);
    let suggestion = |it: &Entry| button("link", &it.id, &it.words, once(ui, it.msg.clone()));
    let client = |[name, saw]: &[String; 2]| html! { <><dt>{ name }</dt><dd>{ saw }</dd></> };
    let fold = |((heading, rows), place): (&(String, Steps), usize)| {
        html! {
            <details key={heading.clone()} data-testid="fold">
                <summary>{ heading }</summary>
                { steps(ui, rows, &format!("fold-{place}")) }
            </details>
        }
    };
    html! {
        <>
            if !own.suggestions.is_empty() { <h2>{ x.or_try }</h2> }
            { for own.suggestions.iter().map(suggestion) }
            if !own.clients.is_empty() {
                if own.clients.len() > 1 { <h2>{ highwater_words::row(ui.lang).clients }</h2> }
                <dl class="clients" data-testid="clients-saw">
                    { for own.clients.iter().map(client) }
                </dl>
            }
            if let Some(story) = &own.story {
                if !story.steps.is_empty() { <h2>{ highwater_words::story(ui.lang).heading }</h2> }
                { steps(ui, story, "story") }
            }
            { remarks }
            if let Some((id, words)) = &own.closing { <p data-testid={id}>{ words }</p> }
            { for own.folds.iter().zip(1..).map(fold) }
            if own.story.is_some() {
                { button("link", "every-step", x.every_step, ui.say(Msg::WhyWorst)) }
            }
        </>
    }
}

/// Scrolls the panel, and nothing around it, unless the reader is at work there or it begins with
/// a summary or a table.
fn reveal_current(panel: &NodeRef) -> Option<()> {
    let panel = panel
        .cast::<HtmlElement>()
        .filter(|own| own.matches(":hover, :has(.about, table)") == Ok(false))?;
    let step: HtmlElement = panel.query_selector("[aria-current]").ok()??.dyn_into().ok()?;
    let lowest = step.offset_top() + step.offset_height() - panel.client_height();
    panel.set_scroll_top(panel.scroll_top().max(lowest).min(step.offset_top()));
    Some(())
}

pub(crate) fn steps(ui: &Ui, story: &Steps, id: &str) -> Html {
    let mut linker = Linker::new(ui, id, &story.settings);
    let number = |number: &usize| html! { <><b class="phase">{ number }</b>{ " " }</> };
    // A click anywhere in a step goes to its time. The button is for the keyboard.
    let step = |step: &StoryStep| {
        html! {
            <li aria-current={step.is_now.then_some("step")} onclick={ui.say(Msg::Seek(step.time))}>
                <button class="quiet">
                    { for step.number.iter().map(number) }<time>{ &step.label }</time>
                </button>
                { " " }<span>{ linker.prose(&step.text) }</span>
                if !step.ending.is_empty() {
                    { " " }<span class="ending">{ linker.prose(&step.ending) }</span>
                }
                { evidence(ui, &step.evidence) }
            </li>
        }
    };
    let steps: Html = story.steps.iter().map(step).collect();
    html! {
        <div class="harm" data-testid={id.to_owned()}>
            <ol class="steps">{ steps }</ol>
            { for story.notes.iter().map(|note| html! { <p>{ linker.prose(note) }</p> }) }
        </div>
    }
}

pub(crate) fn evidence(ui: &Ui, reasons: &Evidence) -> Html {
    let line = |(words, way): &(String, Option<WhyTarget>)| match *way {
        Some((time, asked)) => {
            // The row around it would go to its own time.
            let go = ui.on.reform(move |event: MouseEvent| {
                event.stop_propagation();
                Msg::Why(time, asked)
            });
            html! { <li><button class="link" onclick={go}>{ words }</button></li> }
        }
        None => html! { <li>{ words }</li> },
    };
    html! {
        if !reasons.is_empty() {
            <ol class="evidence">{ for reasons.iter().map(line) }</ol>
        }
    }
}
