//! Why: what happened last up to the instant shown, the reason in one sentence, and the story of
//! faults and settings behind it.

use super::icon::icon;
use crate::browser::dom;
use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::text::figures::short_instant;
use crate::view::{Icon, Query, View, WhyTarget};
use yew::prelude::*;

#[component]
pub fn WhyCard() -> Html {
    let (ui, x) = use_ui();
    let (view, embed) = (use_view(Query::Why), ui.embed);
    // A frame scrolls down to the card. Once the card is closed, the logs must be in sight again.
    use_effect_with((), move |()| {
        move || {
            if let Some(center) = dom::query(".center").filter(|_| embed) {
                center.set_scroll_top(0);
            }
        }
    });
    let View::Why(why) = &*view else {
        return html! {
            <section class="panel why" aria-label={x.why} data-testid="why">
                <div class="phead"><h2>{ x.why }</h2></div>
                <p class="muted">{ x.why_nothing }</p>
            </section>
        };
    };
    let line = |(words, way): &(String, Option<WhyTarget>)| match way {
        Some(way) => {
            let go = ask(&ui, *way);
            html! { <li><button class="quiet" onclick={go}>{ words }</button></li> }
        }
        None => html! { <li>{ words }</li> },
    };
    let page = |(url, title): &(String, String)| {
        html! { <a href={url.clone()} target="_blank" rel="noopener">{ title }</a> }
    };
    html! {
        <section class="panel why" aria-label={x.why} data-testid="why"
            data-time-us={why.time.0.to_string()}>
            <div class="phead">
                <h2>{ x.why }</h2>
                <span class="grow"></span>
                { step(&ui, why.before, x.why_before, Icon::Previous) }
                <span class="muted figures">{ format!("{} / {}", why.place.0, why.place.1) }</span>
                { step(&ui, why.after, x.why_after, Icon::Next) }
                if ui.embed { { close(&ui, x) } }
            </div>
            <p class={classes!("subject", why.later.then_some("future"))}>
                <time>{ short_instant(why.time) }</time>{ " " }{ &why.subject }
            </p>
            <p class="reason" data-testid="why-reason">{ &why.gist }</p>
            // The browser keeps it open while one steps through.
            <details data-testid="why-story">
                <summary>{ x.why_story }</summary>
                { for why.error.iter().map(|error| html! { <p class="error">{ error }</p> }) }
                <ol>{ for why.story.iter().map(line) }</ol>
                <p class="sources muted">{ for why.sources.iter().map(page) }</p>
            </details>
        </section>
    }
}

fn ask(ui: &Ui, (time, asked): WhyTarget) -> Callback<MouseEvent> {
    ui.say(Msg::Why(time, asked))
}

fn close(ui: &Ui, x: &'static Texts) -> Html {
    let close = ui.on.reform(|_: MouseEvent| {
        dom::focus("[data-testid=why-worst]");
        Msg::Open(None)
    });
    html! {
        <button class="icon" onclick={close} title={x.close} aria-label={x.close}
            data-testid="why-toggle">{ icon(Icon::Close) }</button>
    }
}

fn step(ui: &Ui, to: Option<WhyTarget>, words: &'static str, picture: Icon) -> Html {
    let go = to.map(|way| ask(ui, way));
    html! {
        <button class="icon" disabled={to.is_none()} onclick={go} title={words} aria-label={words}>
            { icon(picture) }
        </button>
    }
}
