//! The verdict: two lines and one button. Only what limits its truth makes it taller.

use super::held::use_held;
use super::linked::Linker;
use super::prose;
use crate::browser::dom;
use crate::i18n::Texts;
use crate::msg::{Msg, Tab};
use crate::store::{Ui, use_ui, use_view};
use crate::view::{Next, Query, VerdictView, View};
use yew::prelude::*;

/// So many Latin letters of the large type fit beside the button on a laptop, and in a frame.
const LARGE_MAX: usize = 66;
const SHORT_MAX: usize = 34;
/// So many more fit without the button.
const BUTTON: usize = 18;

#[derive(Properties, PartialEq)]
pub(crate) struct VerdictProps {
    pub offers_table: bool,
}

#[component]
pub(crate) fn VerdictPanel(props: &VerdictProps) -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Verdict);
    let verdict = if let View::Verdict(verdict) = &*view { Some(verdict) } else { None };
    let (second, outdated) = use_held(verdict.and_then(|it| it.second.clone()));
    let Some(verdict) = verdict else { return Html::default() };
    let tone = &verdict.tone;
    let second = second.as_deref().map(|text| match &verdict.settings {
        Some(settings) => Linker::new(&ui, "reason", settings).prose(text),
        None => prose(text),
    });
    // Without a harm, line two would only say the same.
    let is_replaced = verdict.no_effect.is_some() && matches!(&**tone, "good" | "neutral");
    let held = verdict.expectations.iter().filter(|it| it.observed.is_none()).count();
    html! {
        <section class={classes!("verdict", tone.to_string(), ui.stale.then_some("stale"))}
            aria-label={x.verdict} data-testid="verdict" data-tone={tone.clone()}
            data-held={held.to_string()} data-expected={verdict.expectations.len().to_string()}>
            { first_line(&verdict.sentence, verdict.next != Next::Nothing) }
            if !is_replaced {
                <p class={classes!("second", outdated)} data-testid="reason">
                    { second }
                </p>
            }
            <div class={classes!("next", is_long(&verdict.next).then_some("long"))} tabindex="-1">
                { next(&ui, &verdict.next, x) }
            </div>
            if props.offers_table { { against_failures(&ui) } }
            if let Some(why) = &verdict.no_effect {
                <p class={if is_replaced { "second" } else { "remarks" }} role="status"
                    data-testid="no-effect">{ why }</p>
            }
            if let Next::Harden { remark, .. } = &verdict.next && !remark.is_empty() {
                <p class="remarks next-failure" role="status">{ prose(remark) }</p>
            }
            if verdict.needs_remarks { { remarks(&ui, verdict) } }
            if !ui.embed { { failures(&ui, verdict, x) } }
        </section>
    }
}

/// Whether a phone has no room beside its buttons.
fn is_long(next: &Next) -> bool {
    const BESIDE_MAX: usize = 24;
    matches!(next, Next::Harden { words, .. } | Next::Decide { keep: words, .. }
        if words.chars().count() > BESIDE_MAX)
}

fn against_failures(ui: &Ui) -> Html {
    let open = ui.say(Msg::Sweep(vec!["failure".to_owned()]));
    button("link against", "against-failures", highwater_words::sweep(ui.lang).against, open)
}

/// Of a long line, only the first sentence is large.
fn first_line(text: &str, has_button: bool) -> Html {
    let room = if has_button { LARGE_MAX } else { LARGE_MAX + BUTTON };
    // A Chinese character has three bytes, and the width of two letters.
    let width = |text: &str| text.len().midpoint(text.chars().count());
    let mut sentences = text.split_inclusive(". ").flat_map(|own| own.split_inclusive('。'));
    let lead = sentences.next().filter(|_| width(text) > room).unwrap_or(text);
    let long = (width(lead) > room).then_some("long");
    let short = (width(text) <= SHORT_MAX).then_some("short");
    html! {
        <p class={classes!("sentence", long, short)} role="status">
            <span>{ lead }<small>{ &text[lead.len()..] }</small></span>
        </p>
    }
}

pub(super) fn sign(tone: &str) -> &'static str {
    match tone {
        "good" => "✔",
        "fair" => "!",
        "bad" => "✖",
        _ => "–",
    }
}

pub(crate) fn remarks(ui: &Ui, verdict: &VerdictView) -> Html {
    let others = html! {
        if !verdict.remarks.is_empty() {
            <p class="remarks" data-testid="remarks">
                { prose(&verdict.remarks.join(" ")) }{ " " }
                if let Some([words, lines]) = &verdict.run_on {
                    <button class="link" onclick={ui.say(Msg::RunOn)} title={lines.clone()}
                        data-testid="run-on">{ words }</button>
                }
            </p>
        }
    };
    html! {
        <>
            { others }
            if let Some([remark, words, lines]) = &verdict.luck {
                <p class="remarks" data-testid="luck">
                    { prose(remark) }{ " " }
                    <button class="link" onclick={once(ui, Msg::TryUnlucky)}
                        title={format!("`{lines}`")} data-testid="try-unlucky">{ words }</button>
                </p>
            }
        </>
    }
}

/// A broken guarantee or expectation doesn't hide in a menu.
fn failures(ui: &Ui, verdict: &VerdictView, x: &'static Texts) -> Html {
    let failed = verdict.expectations.iter().filter(|e| e.observed.is_some()).count();
    let words = if verdict.violated > 0 {
        x.promises_broken(&verdict.violated.to_string())
    } else if failed > 0 && !verdict.edited {
        x.expect_failed(&failed.to_string(), &verdict.expectations.len().to_string())
    } else {
        return Html::default();
    };
    button("link fails", "failures", &words, ui.say(Msg::GoToTab(Tab::Details)))
}

pub(crate) fn button(
    class: &'static str,
    id: &str,
    words: &str,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! { <button {class} {onclick} data-testid={id.to_owned()}>{ words }</button> }
}

/// For a button that gives way to another one: the focus stays near, and the second half of a
/// double click doesn't count.
pub(crate) fn once(ui: &Ui, msg: Msg) -> Callback<MouseEvent> {
    once_with_focus(ui, msg, "#cluster")
}

fn once_with_focus(ui: &Ui, msg: Msg, focused: &'static str) -> Callback<MouseEvent> {
    ui.maybe(move |event: MouseEvent| {
        (event.detail() < 2).then(|| {
            dom::focus(focused);
            msg.clone()
        })
    })
}

fn next(ui: &Ui, next: &Next, x: &'static Texts) -> Html {
    // Tab then leads to the next button, past the terms of the reason.
    let once = |msg| once_with_focus(ui, msg, ".verdict .next");
    let primary = |id, words: &str, msg| button("primary", id, words, once(msg));
    let why = |words| button("", "why-worst", words, ui.say(Msg::WhyWorst));
    match next {
        Next::Nothing => Html::default(),
        Next::Crash(msg) => primary("crash-leader", x.crash_leader, msg.clone()),
        // A bare "Why?" would seem to ask why nothing was lost.
        Next::Late => why(x.why_late),
        Next::Learn | Next::Normal => why(x.why_ask),
        Next::Wait => html! { <span class="muted finding">{ x.finding_fix }</span> },
        Next::Testing => {
            let words = highwater_words::safety(ui.lang).testing;
            html! { <span class="muted finding">{ words }</span> }
        }
        Next::Harden { words, msg, .. } => primary("harden", words, msg.clone()),
        Next::Ask => primary("cure-ask", x.advice_ask, Msg::Advise),
        Next::Prevent(fix) => {
            let words = fix.short().map_or(x.try_fix.to_owned(), |it| x.try_with(it));
            primary("cure", &words, Msg::Try(fix.harm, fix.script.clone()))
        }
        Next::Decide { back, keep } => Html::from_iter([
            button("link", "revert", back, once(Msg::Revert)),
            primary("unpin", keep, Msg::Pin(false)),
        ]),
    }
}
