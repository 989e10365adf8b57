//! The answer for a setup, for logs and for an error: a sentence, one action, and the rest in
//! lists.

use super::changing;
use crate::brought::{Action, Answer, Item, Moment, Place, Section};
use crate::browser::dom;
use crate::components::prose;
use crate::components::verdict::sign;
use crate::i18n::{self, Lang};
use crate::msg::Msg;
use crate::workspace::Workspace;
use yew::prelude::*;

pub(crate) fn verdict(own: &Workspace, answer: &Answer, lang: Lang) -> Html {
    let stale = (!own.is_current()).then_some("stale");
    let is_long = answer.sentence.chars().count() > 90;
    let cited = |index: usize| -> Html {
        let all = answer.evidence.get(index).map_or(&[][..], Vec::as_slice);
        let is_named = |at: usize| at > 0 && all[at - 1].file == all[at].file;
        all.iter().enumerate().map(|(at, it)| place(own, it, is_named(at), lang)).collect()
    };
    let line = |(text, index): (&String, usize)| html! { <li>{ prose(text) }{ cited(index) }</li> };
    html! {
        <section class={classes!("panel", "verdict", &answer.tone, stale)} data-testid="answer"
            aria-label={i18n::texts(lang).verdict} data-tone={answer.tone.clone()}>
            <p class={classes!("sentence", is_long.then_some("long"))} role="status">
                <span class="sign" aria-hidden="true">{ sign(&answer.tone) }</span>
                <span>{ prose(&answer.sentence) }{ cited(0) }</span>
            </p>
            <div class="next">
                if own.applied.is_none() {
                    { for answer.next.iter().map(|it| button(it, "primary")) }
                }
            </div>
            <ul class="said">{ for answer.details.iter().zip(1..).map(line) }</ul>
            { for answer.errors.iter().map(|it| html! {
                <p class="remarks" role="alert">{ prose(it) }</p>
            }) }
            <p class="remarks" role="status">{ &own.status }</p>
        </section>
    }
}

fn button(Action { id, words, does }: &Action, class: &'static str) -> Html {
    let does = does.clone();
    let act = changing(move |it| {
        // This button is about to go.
        dom::focus("#cluster");
        it.act(&does);
    });
    html! { <button {class} onclick={act} data-testid={id.clone()}>{ words }</button> }
}

/// One is open, and the picture shows that one.
pub(crate) fn findings(own: &Workspace, answer: &Answer, lang: Lang) -> Html {
    let finding = |(index, finding): (usize, &Item)| {
        let is_open = index == own.chosen;
        html! {
            <li class={finding.is_grave.then_some("grave")}>
                <button class="link title" onclick={changing(move |it| it.chosen = index)}
                    aria-expanded={is_open.to_string()} data-testid="finding">
                    <span aria-hidden="true">{ if is_open { "▾" } else { "▸" } }</span>
                    <span>{ prose(&finding.text) }</span>
                </button>
                { for finding.place.iter().map(|it| place(own, it, false, lang)) }
                if is_open {
                    { for finding.action.iter().map(|it| button(it, "link")) }
                    { items(own, &finding.more, lang) }
                }
            </li>
        }
    };
    html! {
        if !answer.findings.is_empty() {
            <ol class="panel lists findings">
                { for answer.findings.iter().enumerate().map(finding) }
            </ol>
        }
    }
}

pub(crate) fn sections(own: &Workspace, sections: &[Section], lang: Lang) -> Html {
    let section = |section: &Section| match section.heading.is_empty() {
        true => items(own, &section.items, lang),
        false => html! {
            <details open={section.is_open}>
                <summary>
                    { &section.heading }
                    if !section.is_open {
                        <span class="muted">{ format!(" ({})", section.items.len()) }</span>
                    }
                </summary>
                { items(own, &section.items, lang) }
            </details>
        },
    };
    html! {
        if !sections.is_empty() {
            <div class="panel lists">{ for sections.iter().map(section) }</div>
        }
    }
}

fn items(own: &Workspace, all: &[Item], lang: Lang) -> Html {
    let item = |item: &Item| {
        html! {
            <li>
                { for item.moment.iter().map(|it| moment(own, it, lang)) }
                { prose(&item.text) }
                { for item.place.iter().map(|it| place(own, it, false, lang)) }
                { for item.action.iter().map(|it| button(it, "link")) }
                if let Some(code) = &item.code { <pre>{ code }</pre> }
                { items(own, &item.more, lang) }
            </li>
        }
    };
    html! { if !all.is_empty() { <ul>{ for all.iter().map(item) }</ul> } }
}

/// `is_named` if its file stands right before it.
fn place(own: &Workspace, place: &Place, is_named: bool, lang: Lang) -> Html {
    let is_pasted = place.file.starts_with(highwater_words::bring(lang).pasted);
    let words = match is_named || is_pasted && own.files.len() == 1 {
        true => i18n::texts(lang).log_line(&place.line.to_string()),
        false => format!("{}:{}", place.file, place.line),
    };
    let place = place.clone();
    html! {
        <button class="link place" onclick={changing(move |it| it.visit(place.clone()))}
            title={i18n::texts(lang).show_line} data-testid="show-line">{ words }</button>
    }
}

fn moment(own: &Workspace, Moment { words, time, partition }: &Moment, lang: Lang) -> Html {
    let (store, msg) = (own.charts.1.clone(), Msg::Moment(*time, partition.clone()));
    let show = move |_| {
        store.send(msg.clone());
        dom::bring_into_sight(".workspace .run");
    };
    html! {
        <button class="link moment" onclick={show}
            title={i18n::texts(lang).log_moment}
            data-testid="show-moment">{ words }</button>
    }
}
