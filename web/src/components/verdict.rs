//! The verdict: one sentence with one action and a menu beside it, and below it the figures and the
//! parts for data, writes and reads. Only remarks and long parts make it taller.

mod details;
mod more;

use super::advice::fix_button;
use crate::i18n::Texts;
use crate::msg::{Msg, Overlay};
use crate::store::{Ui, use_ui, use_view};
use crate::text::count;
use crate::view::{Fate, Next, Query, VerdictPart, View};
use more::More;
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
pub fn VerdictPanel(props: &VerdictProps) -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Verdict);
    let View::Verdict(verdict) = &*view else { return Html::default() };
    let tone = &verdict.tone;
    let is_long = verdict.sentence.chars().count() > 60;
    let figure = |(fate, value): &(Fate, u64)| {
        number(&ui, Some(*fate), *value, verdict.stated == Some(*fate), x)
    };
    let share = |(name, lost): &(String, u64)| {
        html! {
            <div class="hot" data-testid="lost-by"><dt>{ name }</dt><dd>{ count(*lost) }</dd></div>
        }
    };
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
                if !ui.embed {
                    <More verdict={view.clone()} overlay={props.overlay.clone()}
                        has_harms={props.has_harms} is_learning={props.is_learning} />
                }
            </div>
            <div class="account">
                <ul class="parts">{ for verdict.parts.iter().map(part) }</ul>
                <div class="figures">
                    <dl title={x.whole_run}>
                        { number(&ui, None, verdict.acknowledged, false, x) }
                        { for verdict.shares.iter().map(share) }
                        { for verdict.figures.iter().map(figure) }
                    </dl>
                    if let Some(odds) = &props.odds { <span data-testid="odds">{ odds }</span> }
                    if !ui.embed { { details::failures(&ui, verdict, x) } }
                </div>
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

/// Screen readers get the whole text, which says what the sign shows.
fn part(VerdictPart { name, tone, short, whole }: &VerdictPart) -> Html {
    html! {
        <li class={classes!(tone.to_string(), short.is_empty().then_some("visually-hidden"))}
            data-part={name.clone()} data-tone={tone.clone()} title={whole.clone()}>
            <span class="sign" role="img" aria-label={whole.clone()}>{ sign(tone) }</span>
            <span aria-hidden="true">{ short }</span>
        </li>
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

/// The number of records with a fate, or of those acknowledged. A click on a number above 0 lists
/// those with a fate. A number that the sentence has stated leaves only that button.
fn number(ui: &Ui, fate: Option<Fate>, value: u64, is_stated: bool, x: &'static Texts) -> Html {
    let name = fate.map_or(x.acknowledged, |fate| fate.texts(x)[0]);
    let key = fate.map_or("acknowledged", Fate::word);
    let class = match (value, fate) {
        (0, _) => "nil",
        _ if is_stated && ui.embed => "nil",
        (_, Some(_)) => "hot",
        _ => "",
    };
    let (shown, fate) = (count(value), fate.filter(|_| value > 0));
    let words = match fate.filter(|_| !ui.embed) {
        None => html! { shown },
        Some(fate) => {
            let list = if fate == Fate::Lost { x.list_lost } else { x.fate_show };
            let label = format!("{shown} {name}{}{list}", x.colon);
            let shown = if is_stated { list } else { &shown };
            let find = ui.say(Msg::FindRecords(fate));
            html! { <button class="quiet" onclick={find} aria-label={label}>{ shown }</button> }
        }
    };
    html! {
        <div class={class} title={fate.map(|fate: Fate| fate.texts(x)[1])} data-number={key}
            data-value={value.to_string()}>
            <dt class={is_stated.then_some("visually-hidden")}>{ name }</dt><dd>{ words }</dd>
        </div>
    }
}
