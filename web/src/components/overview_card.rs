//! All partitions with their leaders, if there are several.

use crate::browser::dom;
use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::text::figures::count;
use crate::view::{Overview, OverviewBroker, OverviewRow, Query, View};
use yew::prelude::*;

/// One row per partition, one column per broker; a click shows the partition. If there are many,
/// the card lists those around the one shown, or those that the reader searches for.
#[component]
pub(crate) fn OverviewCard() -> Html {
    let (ui, x) = use_ui();
    let words = use_state(String::new);
    // The page of rows that the reader has chosen. It is forgotten when another partition is shown.
    let turned = use_state(|| None);
    let view = use_view(Query::Overview((*words).clone(), *turned));
    let View::Overview(shown) = &*view else { return Html::default() };
    let turn = |to: Option<usize>, sign: &'static str, help: &'static str| {
        let (turned, partition) = (turned.clone(), shown.partition);
        let go = Callback::from(move |_: MouseEvent| turned.set(to.map(|to| (partition, to))));
        html! { <button onclick={go} disabled={to.is_none()} aria-label={help}>{ sign }</button> }
    };
    let search = {
        let (words, turned) = (words.clone(), turned.clone());
        Callback::from(move |event: InputEvent| {
            words.set(dom::value(&event));
            turned.set(None);
        })
    };
    let next = shown.more.then_some(shown.page + 1);
    let [first, last, all] = shown.range.map(|n| count(n as u64));
    html! {
        <section class="panel card" aria-label={x.all_partitions} data-testid="overview">
            <div class="phead">
                <h2>{ x.all_partitions }</h2>
                <span class="muted">{ &shown.legend }</span>
            </div>
            if shown.many {
                <div class="tools">
                    <input type="search" value={(*words).clone()} oninput={search}
                        placeholder={x.find_partition} aria-label={x.find_partition}
                        data-testid="find-partition" />
                    { turn(shown.page.checked_sub(1), "‹", x.partitions_before) }
                    <span class="muted" role="status">
                        if shown.rows.is_empty() { { x.partitions_none } }
                        else { { x.partitions_shown(&first, &last, &all) } }
                    </span>
                    { turn(next, "›", x.partitions_after) }
                </div>
            }
            <div class="overview">{ table(&ui, shown, x) }</div>
        </section>
    }
}

fn table(ui: &Ui, shown: &Overview, x: &'static Texts) -> Html {
    let columns = shown.brokers.is_some();
    let row = |row: &OverviewRow| {
        let choose = ui.say(Msg::Partition(row.partition));
        let cells = row.cells.iter().map(|sign| match columns {
            true => html! { <td class="r">{ sign }</td> },
            false => html! { <span class="r">{ sign }</span> },
        });
        let cells: Html = cells.collect();
        html! {
            <tr class={(row.partition == shown.partition).then_some("now")}>
                <th scope="row"><button onclick={choose}>{ &row.name }</button></th>
                if columns { { cells } } else { <td class="named">{ cells }</td> }
            </tr>
        }
    };
    html! {
        <table>
            <thead><tr>
                <th scope="col">{ x.partition }</th>
                if let Some(brokers) = &shown.brokers {
                    { for brokers.iter().map(|broker| head(broker, x)) }
                } else {
                    <th scope="col" class="named">{ x.replicas }</th>
                }
            </tr></thead>
            <tbody>{ for shown.rows.iter().map(row) }</tbody>
        </table>
    }
}

fn head(broker: &OverviewBroker, x: &'static Texts) -> Html {
    let OverviewBroker { id, down, leads } = broker;
    let title = x.leaders_per_broker(&leads.to_string());
    html! {
        <th scope="col" class="r" title={title}
            data-broker={id.to_string()} data-leads={leads.to_string()}>
            { down.then_some("✕ ") }{ id.to_string() }<br />{ format!("★{leads}") }
        </th>
    }
}
