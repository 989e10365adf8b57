//! The view "Logs": the cells of the cluster's picture, and each broker's figures.

use super::charts::size::use_size;
use super::icon::icon;
use super::labels::Labels;
use super::options;
use super::tree::TreeMenu;
use crate::browser::dom;
use crate::i18n::Texts;
use crate::msg::{Msg, Node, Overlay};
use crate::store::{Ui, use_ui, use_view};
use crate::text::count;
use crate::text::figures::instant;
use crate::view::{self, Icon, Lane, MenuOf, Partitions, Query, View, Zoom};
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub(crate) fn Stage() -> Html {
    let (ui, x) = use_ui();
    let node = use_node_ref();
    let (width, _) = use_size(&node);
    let view = use_view(Query::Stage(width));
    html! {
        <div class="logs" ref={node}>
            if let View::Stage(stage) = &*view { { panel(&ui, stage, x) } }
        </div>
    }
}

fn panel(ui: &Ui, stage: &view::Stage, x: &'static Texts) -> Html {
    let headings = [x.replica_state, x.log_end, x.own_high_watermark, x.leader_epochs];
    let headings = headings.map(|it| html! { <th scope="col">{ it }</th> });
    html! {
        <section class={classes!("stage", ui.stale.then_some("stale"))} aria-label={x.tab_logs}
            data-testid="stage" data-time-us={stage.time.0.to_string()}
            data-partition={stage.partition.clone()} data-leader={stage.leader.to_string()}
            data-isr={stage.isr.clone()} data-leader-epoch={stage.leader_epoch.to_string()}
            data-hw={stage.high_watermark.to_string()}>
            <div class="phead">
                <h2>{ x.cluster_at(&instant(stage.time)) }</h2>
                <span class="grow"></span>
                <code>{ &stage.partition }</code>
                { zoom(ui, stage.zoom, x) }
            </div>
            <table>
                <thead>
                    <tr><td></td>{ for headings }</tr>
                </thead>
                <tbody>{ for stage.lanes.iter().map(|lane| row(ui, lane, x)) }</tbody>
            </table>
            <div class="cells">
                <Labels terms={Rc::clone(&stage.terms)}>
                    { Html::from_html_unchecked(Rc::clone(&stage.svg).into()) }
                </Labels>
            </div>
        </section>
    }
}

fn row(ui: &Ui, lane: &Lane, x: &'static Texts) -> Html {
    let log = lane.log.as_ref();
    html! {
        <tr key={lane.broker.0} class={log.map(|_| "lane")}
            data-testid={format!("broker-{}", lane.broker)} data-status={lane.status.clone()}
            data-process={lane.process.clone()} data-log-end={log.map(|it| it.end.to_string())}
            data-hw={log.map(|it| it.high_watermark.to_string())}>
            <th scope="row">{ buttons(ui, lane, x) }</th>
            <td class="status">{ &lane.words }</td>
            <td>{ log.map(|it| count(it.end)) }</td>
            <td>{ log.map(|it| count(it.high_watermark)) }</td>
            <td>{ log.map(|it| &it.epochs) }</td>
        </tr>
    }
}

fn buttons(ui: &Ui, lane: &Lane, x: &'static Texts) -> Html {
    let (broker, quick) = (lane.broker, &lane.quick);
    let other = (!lane.is_menu_open).then_some(Overlay::Actions(broker));
    html! {
        <div class="who">
            <button class="broker" onclick={ui.say(Msg::Open(other))} aria-haspopup="dialog"
                aria-expanded={lane.is_menu_open.to_string()}
                data-testid={format!("menu-{broker}")}>
                <span class="sign" aria-hidden="true">{ &lane.sign }</span>
                { x.broker(&broker.to_string()) }
                if !lane.slow.is_empty() {
                    <span class="slow" role="img" title={lane.slow.clone()}
                        aria-label={lane.slow.clone()} data-testid={format!("slow-{broker}")}>
                        { icon(Icon::Slow) }
                    </span>
                }
                { icon(Icon::Down) }
            </button>
            <button class="quick icon" onclick={ui.say(quick.msg.clone())}
                title={quick.words.clone()} aria-label={quick.words.clone()}
                data-testid={format!("quick-{broker}")}>
                { icon(quick.icon) }
            </button>
            if lane.is_menu_open {
                <TreeMenu of={MenuOf::Node(Node::Broker(broker))}
                    opener={format!("[data-testid=menu-{broker}]")} />
            }
        </div>
    }
}

fn zoom(ui: &Ui, now: Zoom, x: &'static Texts) -> Html {
    let button = |(zoom, words): (Zoom, &'static str)| {
        let pressed = (now == zoom).to_string();
        let choose = ui.say(Msg::Zoom(zoom));
        html! { <button aria-pressed={pressed} onclick={choose}>{ words }</button> }
    };
    let choices = [(Zoom::Whole, x.zoom_whole), (Zoom::Tail, x.zoom_tail)];
    html! {
        <span class="segmented" role="group" aria-label={x.zoom_label}>
            { for choices.map(button) }
        </span>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct PickerProps {
    /// The partition to compare, if the reader chooses that one instead of the one shown.
    #[prop_or_default]
    pub compared: Option<String>,
}

/// A list of all partitions, or a field to type a name. Nothing if there is only one.
#[component]
pub(crate) fn PartitionPicker(props: &PickerProps) -> Html {
    let (ui, x) = use_ui();
    let typed = use_state(|| None::<String>);
    let view = use_view(Query::Partitions((*typed).clone().unwrap_or_default()));
    let View::Partitions(Partitions { shown, several, few, offered }) = &*view else {
        return Html::default();
    };
    if !several {
        return Html::default();
    }
    let (id, list, shown, choose): (_, _, _, fn(String) -> Msg) = match &props.compared {
        None => ("partition", "partitions", shown, Msg::PartitionNamed),
        Some(name) => ("compare-partition", "compare-partitions", name, Msg::ChooseCompared),
    };
    let change = {
        let (typed, on) = (typed.clone(), ui.on.clone());
        Callback::from(move |event: Event| {
            typed.set(None);
            on.emit(choose(dom::value(&event)));
        })
    };
    let options = options(shown, offered.iter().map(|name| (name.clone(), name)));
    let field = if *few {
        html! { <select onchange={change} data-testid={id}>{ options }</select> }
    } else {
        let value = (*typed).clone().unwrap_or_else(|| shown.clone());
        let input = Callback::from(move |event: InputEvent| typed.set(Some(dom::value(&event))));
        html! {
            <>
                <input type="text" {list} {value} oninput={input} onchange={change}
                    placeholder={x.find_partition} data-testid={id} />
                <datalist id={list}>{ options }</datalist>
            </>
        }
    };
    html! { <label class="pick" title={x.partition}><span>{ x.partition }</span>{ field }</label> }
}
