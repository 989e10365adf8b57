//! Why: what happened last up to the instant shown, its reason, and its rows with their evidence.

use super::icon::icon;
use super::story::{evidence, steps};
use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::text::figures::short_instant;
use crate::view::{Icon, Query, View, WhyTarget};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct WhyProps {
    /// Whether the story is open.
    pub story: bool,
}

#[component]
pub(crate) fn WhyCard(props: &WhyProps) -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Why);
    let story = props.story;
    let toggle = ui.on.reform(move |event: MouseEvent| {
        event.prevent_default();
        Msg::ShowStory(!story)
    });
    let View::Why(why) = &*view else {
        return html! {
            <section class="panel why" aria-label={x.why} data-testid="why">
                <p class="muted">{ x.why_nothing }</p>
            </section>
        };
    };

    let page = |(url, title): &(String, String)| {
        html! { <a href={url.clone()} target="_blank" rel="noopener">{ title }</a> }
    };
    html! {
        <section class="panel why" aria-label={x.why} data-testid="why"
            data-time-us={why.time.0.to_string()}>
            <div class="phead">
                { step(&ui, why.before, x.why_before, Icon::Previous) }
                <span class="muted figures">{ format!("{} / {}", why.place.0, why.place.1) }</span>
                { step(&ui, why.after, x.why_after, Icon::Next) }
            </div>
            <p class={classes!("subject", why.later.then_some("future"))}>
                <time>{ short_instant(why.time) }</time>{ " " }{ &why.subject }
            </p>
            <p class="reason" data-testid="why-reason">{ &why.reason }</p>
            <details open={story} data-testid="why-story">
                <summary onclick={toggle}>{ x.why_story }</summary>
                { for why.error.iter().map(|error| html! { <p class="error">{ error }</p> }) }
                { evidence(&ui, &why.evidence) }
                { for why.steps.iter().map(|harm| steps(&ui, harm, "why-steps")) }
                <p class="sources muted">{ for why.sources.iter().map(page) }</p>
            </details>
        </section>
    }
}

fn ask(ui: &Ui, (time, asked): WhyTarget) -> Callback<MouseEvent> {
    ui.say(Msg::Why(time, asked))
}

fn step(ui: &Ui, to: Option<WhyTarget>, words: &'static str, picture: Icon) -> Html {
    let go = to.map(|way| ask(ui, way));
    html! {
        <button class="icon" disabled={to.is_none()} onclick={go} title={words} aria-label={words}>
            { icon(picture) }
        </button>
    }
}
