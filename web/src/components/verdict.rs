//! The verdict: one sentence with one action and a menu beside it, and below it the figures and the
//! parts for data, writes and reads. Only remarks and long parts make it taller.

use super::advice::fix_button;
use crate::i18n::Texts;
use crate::msg::{Msg, Overlay};
use crate::store::{Ui, use_ui, use_view};
use crate::view::{Next, Query, View};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct VerdictProps {
    pub overlay: Option<Overlay>,
    /// Whether a change of the script could prevent anything.
    pub has_harms: bool,
    /// Whether a lesson's answers are to be kept back.
    pub is_learning: bool,
    pub odds: Option<String>,
}

#[component]
pub fn VerdictPanel(_props: &VerdictProps) -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Verdict);
    let View::Verdict(verdict) = &*view else { return Html::default() };
    let tone = &verdict.tone;
    let is_long = verdict.sentence.chars().count() > 60;
    let held = verdict.expectations.iter().filter(|it| it.observed.is_none()).count();
    let stale = ui.stale.then_some("stale");
    html! {
        <section class={classes!("panel", "verdict", tone.to_string(), stale)}
            aria-label={x.verdict} data-testid="verdict" data-tone={tone.clone()}
            data-held={held.to_string()} data-expected={verdict.expectations.len().to_string()}>
            <p class={classes!("sentence", is_long.then_some("long"))} role="status">
                <span class="sign" aria-hidden="true">{ sign(tone) }</span>
                <span>{ &verdict.sentence }</span>
            </p>
            <div class="next">
                { next(&ui, &verdict.next, x) }
            </div>
            if !verdict.remarks.is_empty() {
                <p class="remarks" data-testid="remarks">
                    { for verdict.remarks.iter().map(|text| html! {
                        <span>{ text }{ " " }</span>
                    }) }
                    if let Some([words, lines]) = &verdict.run_on {
                        <button class="quiet" onclick={ui.say(Msg::RunOn)} title={lines.clone()}
                            data-testid="run-on">{ words }</button>
                    }
                </p>
            }
        </section>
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

/// The next step. A frame has no menu, so "Why?" stands beside it there.
fn next(ui: &Ui, next: &Next, x: &'static Texts) -> Html {
    match next {
        Next::Nothing => Html::default(),
        Next::Crash(msg) => {
            let crash = ui.say(msg.clone());
            html! {
                <button class="primary" onclick={crash} data-testid="crash-leader">
                    { x.crash_leader }
                </button>
            }
        }
        Next::Late | Next::Learn | Next::Normal | Next::Wait | Next::Ask | Next::Prevent(_) => {
            // A bare "Why?" would seem to ask why nothing was lost.
            let why = if matches!(next, Next::Late) { x.why_late } else { x.why_ask };
            let ask = ui.say(Msg::WhyWorst);
            html! {
                <>
                    // What is found later comes at the left: nothing moves under the pointer.
                    { fix_button(ui, next, x) }
                    if ui.embed || matches!(next, Next::Late | Next::Learn | Next::Normal) {
                        <button onclick={ask} data-testid="why-worst">{ why }</button>
                    }
                </>
            }
        }
    }
}
