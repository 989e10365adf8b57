//! "Can this lose data?": looks for failures that do, within the reader's limits.

use super::advice::offer;
use super::drop::Popup;
use super::number::Number;
use super::prose;
use crate::browser::dom;
use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::{Ui, use_switch, use_ui, use_view};
use crate::text::count;
use crate::view::{Losses, LossesFound, LossesStage, Prevention, Query, Remedy, View};
use yew::prelude::*;

/// How many failures of each kind there can be.
type Budget = [u64; 7];

/// A kind's name in `highwater search --faults`, its field and that field's label.
type Kind = (&'static str, &'static str, fn(&Texts) -> &'static str);

const KINDS: [Kind; 7] = [
    ("crash", "losses-crash", |x| x.losses_crash),
    ("power-loss", "losses-power-loss", |x| x.losses_power_loss),
    ("restart", "losses-restart", |x| x.losses_restart),
    ("pause", "losses-pause", |x| x.losses_pause),
    ("cut", "losses-cut", |x| x.losses_cut),
    ("slow", "losses-slow", |x| x.losses_slow),
    ("rack", "losses-rack", |x| x.losses_rack),
];
/// What `highwater search` adds by default, and the failure of a rack.
const USUAL: Budget = [1, 0, 0, 1, 0, 0, 1];
const MOST: u64 = 9;

const RESULT: &str = "losses-result";

/// What has the focus when another script is opened: the list goes.
const AFTERWARDS: &str = "#cluster";

#[derive(Properties, PartialEq)]
pub(crate) struct LossesProps {
    pub open: bool,
}

/// The question under the verdict.
#[component]
pub(crate) fn LossesPanel(props: &LossesProps) -> Html {
    // Kept while the list is closed.
    let budget = use_state(|| USUAL);
    let (alone, switch) = use_switch();
    html! { if props.open { <Search {budget} {alone} {switch} /> } }
}

#[derive(Properties, PartialEq)]
struct SearchProps {
    budget: UseStateHandle<Budget>,
    /// Whether to leave out the script's own failures.
    alone: bool,
    switch: Callback<Event>,
}

#[component]
fn Search(props: &SearchProps) -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Losses);
    let is_done = matches!(&*view, View::Losses(Losses { stage: LossesStage::Done(_), .. }));
    // On a phone the result begins below what can be seen of the list.
    use_effect_with(is_done, |is_done| {
        if *is_done {
            dom::reveal(RESULT);
        }
    });
    let View::Losses(losses) = &*view else { return Html::default() };
    let running = match losses.stage {
        LossesStage::Running(tried, all) => Some((tried, all)),
        _ => None,
    };
    let fields = (0..kinds(losses).len()).map(|kind| field(props, kind, running.is_some(), x));
    html! {
        <Popup id="losses-list" title={x.losses} finished={is_done}>
            <div class="losses">
                <p>{ x.losses_intro }</p>
                <div class="budget">
                    { for fields }
                </div>
                if losses.has_failures {
                    <label>
                        <input type="checkbox" checked={props.alone} onchange={&props.switch}
                            disabled={running.is_some()} data-testid="losses-alone" />
                        { x.losses_alone }
                    </label>
                }
                <div class="row">
                    { button(&ui, props, losses, x) }
                    { for running.map(|running| progress(running, x.losses, x)) }
                </div>
                <div role="status" data-testid={RESULT}>{ result(&ui, &losses.stage, x) }</div>
                if let LossesStage::Done(found) = &losses.stage {
                    { prevention(&ui, &found.prevention, x) }
                }
            </div>
        </Popup>
    }
}

/// The kinds of failures that can happen in this cluster.
fn kinds(losses: &Losses) -> &'static [Kind] {
    &KINDS[..KINDS.len() - usize::from(!losses.has_racks)]
}

/// The field for the number of failures of a kind.
fn field(props: &SearchProps, kind: usize, disabled: bool, x: &'static Texts) -> Html {
    let (_, id, label) = KINDS[kind];
    let (label, budget) = (label(x), props.budget.clone());
    let value = Some(budget[kind]);
    let set = Callback::from(move |value: String| {
        let mut next = *budget;
        next[kind] = value.parse().unwrap_or(0).min(MOST);
        budget.set(next);
    });
    let number = Number { id, label, value, range: (0, MOST), disabled };
    html! {
        <div class="setting half">
            <label for={id}>{ label }</label>
            { number.draw(&set, x) }
        </div>
    }
}

/// One button that starts and stops the search: so it keeps the focus.
fn button(ui: &Ui, props: &SearchProps, losses: &Losses, x: &'static Texts) -> Html {
    let is_running = matches!(losses.stage, LossesStage::Running(..));
    let wanted = kinds(losses).iter().zip(*props.budget).filter(|(_, most)| *most > 0);
    let wanted: Vec<String> = wanted.map(|((kind, ..), most)| format!("{kind}={most}")).collect();
    let is_possible = is_running || (losses.is_ready && !wanted.is_empty());
    let alone = losses.has_failures && props.alone;
    let click = ui.say(match is_running {
        true => Msg::StopFindingLosses,
        false => Msg::FindLosses(wanted.join(","), alone),
    });
    html! {
        <button class={(!is_running).then_some("primary")} onclick={click} disabled={!is_possible}
            data-testid="losses-search">
            { if is_running { x.compare_stop } else { x.losses_search } }
        </button>
    }
}

/// How many schedules were tried.
fn progress((tried, all): (u64, u64), of: &'static str, x: &'static Texts) -> Html {
    html! {
        <>
            <progress max={all.to_string()} value={tried.to_string()} aria-label={of}></progress>
            <span>{ x.losses_tried(&count(tried), &count(all)) }</span>
        </>
    }
}

/// What prevents the loss, or the button that looks for it, which also stops that.
fn prevention(ui: &Ui, prevention: &Prevention, x: &'static Texts) -> Html {
    let running = match prevention {
        Prevention::Nothing => return Html::default(),
        Prevention::Done(remedies, conclusion) => {
            return html! {
                <div role="status" data-testid="losses-prevented">
                    <ul>{ for remedies.iter().enumerate().map(|known| remedy(ui, known, x)) }</ul>
                    { for conclusion.iter().map(|words| html! { <p>{ words }</p> }) }
                </div>
            };
        }
        Prevention::Running(tried, all) => Some((*tried, *all)),
        Prevention::Offered => None,
    };
    let (words, click) = match running {
        Some(_) => (x.compare_stop, Msg::StopFindingLosses),
        None => (x.losses_prevent, Msg::PreventLosses),
    };
    html! {
        <div class="row">
            <button onclick={ui.say(click)} data-testid="losses-prevent">{ words }</button>
            { for running.map(|running| progress(running, x.losses_prevent, x)) }
        </div>
    }
}

fn remedy(ui: &Ui, (place, known): (usize, &Remedy), x: &Texts) -> Html {
    let sign = if known.is_enough { ("fully", "✔") } else { ("partly", "◐") };
    let take = ui.on.reform(move |_| {
        dom::focus(AFTERWARDS);
        Msg::UseRemedy(place)
    });
    offer(sign, &known.label, &known.words, take, x)
}

/// What was found, with a button that opens it as a script.
fn result(ui: &Ui, stage: &LossesStage, x: &'static Texts) -> Html {
    let LossesStage::Done(LossesFound { sentences, added, opens, .. }) = stage else {
        return Html::default();
    };
    let open = ui.on.reform(|_: MouseEvent| {
        dom::focus(AFTERWARDS);
        Msg::OpenLoss
    });
    html! {
        <>
            if !added.is_empty() {
                <p>{ x.losses_when }</p>
                <pre>{ added.join("\n") }</pre>
            }
            { for sentences.iter().map(|sentence| html! { <p>{ prose(sentence) }</p> }) }
            if *opens {
                <button class="primary" onclick={open} data-testid="losses-open">
                    { x.losses_open }
                </button>
            }
        </>
    }
}
