//! What stands behind the verdict: its figures and parts, each consumer group's account, the
//! script's own expectations and Kafka's guarantees.

use super::groups::GroupTable;
use super::verdict::sign;
use super::{ITEMS_MAX, first_items, prose};
use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::text::count;
use crate::view::{Expectation, Fate, Guarantee, Query, VerdictPart, VerdictView, View};
use highwater_protocol::order;
use yew::prelude::*;

#[component]
pub(crate) fn Details() -> Html {
    let ((ui, x), view) = (use_ui(), use_view(Query::Verdict));
    let View::Verdict(verdict) = &*view else { return Html::default() };
    let (expected, of_expected) =
        (verdict.expectations.len(), verdict.expectations.len().to_string());
    let failed = verdict.expectations.iter().filter(|e| e.observed.is_some()).count();
    let held = (expected - failed).to_string();
    let rolling = highwater_words::verdict(ui.lang).roll;
    let item = |words: &String| html! { <li>{ prose(words) }</li> };
    // A list that is cut begins with those that fail.
    let mut expectations = Vec::from_iter(&verdict.expectations);
    if expected > ITEMS_MAX {
        order::sort_by_key(&mut expectations, |it| it.observed.is_none());
    }
    let mut expectations = expectations.into_iter().map(|it| expectation(&ui, it, x));
    html! {
        <section class="details" tabindex="0" aria-label={x.details} data-testid="details"
            data-finished="true">
            { figures(&ui, verdict, x) }
            <ul class="parts">{ for verdict.parts.iter().map(part) }</ul>
            <ul>{ for verdict.remarks.iter().chain(&verdict.lost).map(item) }</ul>
            if !verdict.groups.is_empty() {
                <h2>{ x.groups_account }</h2>
                <GroupTable />
                <ul data-testid="groups">{ for verdict.groups.iter().map(item) }</ul>
            }
            if !verdict.restarts.is_empty() {
                <h2 data-testid="restarts">{ rolling }</h2>
                <ul>{ first_items(&mut verdict.restarts.iter().map(item), x) }</ul>
            }
            if expected > 0 {
                <h2 data-testid="expectations" data-held={held.clone()}
                    data-expected={of_expected.clone()}>
                    { x.expect_summary(&held, &of_expected) }
                </h2>
                <ul>{ first_items(&mut expectations, x) }</ul>
            }
            <Guarantees />
        </section>
    }
}

fn figures(ui: &Ui, verdict: &VerdictView, x: &'static Texts) -> Html {
    let share = |(name, lost): &(String, u64)| {
        html! {
            <div class="hot" data-testid="lost-by"><dt>{ name }</dt><dd>{ count(*lost) }</dd></div>
        }
    };
    html! {
        <dl class="figures" title={x.whole_run}>
            { number(ui, None, verdict.acknowledged, x) }
            { for verdict.figures.iter().map(|(fate, value)| number(ui, Some(*fate), *value, x)) }
            { for verdict.shares.iter().map(share) }
        </dl>
    }
}

/// The number of records with a fate, which a click lists, or the number of those acknowledged.
fn number(ui: &Ui, fate: Option<Fate>, value: u64, x: &'static Texts) -> Html {
    let name = fate.map_or(x.acknowledged, |fate| fate.texts(x)[0]);
    let key = fate.map_or("acknowledged", Fate::word);
    let (shown, fate) = (count(value), fate.filter(|_| value > 0));
    let words = match fate {
        None => html! { shown },
        Some(fate) => {
            let label = format!("{shown} {name}{}{}", x.colon, x.fate_show);
            let find = ui.say(Msg::FindRecords(fate));
            html! { <button class="quiet" onclick={find} aria-label={label}>{ shown }</button> }
        }
    };
    html! {
        <div class={fate.map(|_| "hot")} title={fate.map(|fate: Fate| fate.texts(x)[1])}
            data-number={key} data-value={value.to_string()}>
            <dt>{ name }</dt><dd>{ words }</dd>
        </div>
    }
}

fn part(VerdictPart { name, tone, whole }: &VerdictPart) -> Html {
    html! {
        <li data-part={name.clone()} data-tone={tone.clone()}>
            <span class="sign" aria-hidden="true">{ sign(tone) }</span>{ " " }{ whole }
        </li>
    }
}

fn expectation(ui: &Ui, expectation: &Expectation, x: &'static Texts) -> Html {
    let Expectation { line, text, observed } = expectation;
    let (class, sign, word) = match observed {
        None => ("holds", "✔", x.expect_held),
        Some(_) => ("fails", "✖", x.expect_not_held),
    };
    html! {
        <li class={class}>
            <span class="sign" aria-hidden="true">{ sign }</span>{ " " }{ word }{ x.colon }
            <button class="link" onclick={ui.say(Msg::Jump(*line, 1))}>
                <code>{ text }</code>
            </button>
            if let Some(observed) = observed { <span>{ format!(" ({observed})") }</span> }
        </li>
    }
}

#[component]
fn Guarantees() -> Html {
    let (_, x) = use_ui();
    let view = use_view(Query::Guarantees);
    let View::Guarantees(guarantees) = &*view else { return Html::default() };
    let count = |kept| guarantees.iter().filter(|p| p.kept == Some(kept)).count().to_string();
    let (held, violated) = (count(true), count(false));
    html! {
        <details open={violated != "0"}>
            <summary data-testid="promises" data-kept={held.clone()} data-broken={violated.clone()}>
                { x.promises_kept(&held) }
            </summary>
            <ul class="guarantees" aria-label={x.promises}>
                { for guarantees.iter().map(|guarantee| item(guarantee, x)) }
            </ul>
        </details>
    }
}

fn item(guarantee: &Guarantee, x: &'static Texts) -> Html {
    let (class, sign, word) = match guarantee.kept {
        Some(true) => ("holds", "✔", x.promise_kept),
        Some(false) => ("fails", "✖", x.promise_broken),
        None => ("open", "–", x.promise_not_given),
    };
    html! {
        <li class={class} data-promise={guarantee.id.clone()}>
            <span class="sign" role="img" aria-label={word} title={word}>{ sign }</span>
            <span>
                if guarantee.kept.is_some() { <b>{ &guarantee.name }</b>{ " " } }
                <span class="muted">{ &guarantee.says }</span>
                if let Some(counted) = &guarantee.counted { { format!(" ({counted})") } }
            </span>
        </li>
    }
}
