//! Cards beside the stage: the controller or ZooKeeper, and the clients.

use crate::store::{use_ui, use_view};
use crate::text::count;
use crate::view::{Message, Producer, Query, Row, Session, View};
use yew::prelude::*;

/// Leader, ISR, ELR, epochs, `min.insync.replicas` of the partition shown.
#[component]
pub(crate) fn ControllerCard() -> Html {
    let (_, x) = use_ui();
    let view = use_view(Query::Controller);
    let View::Controller(card) = &*view else { return Html::default() };
    html! {
        <section class="panel card" aria-label={x.controller_card} data-testid="controller">
            <div class="phead">
                <h2>{ x.controller_card }</h2>
                <code class="muted">{ &card.partition }</code>
                { down(&card.down) }
            </div>
            <dl>{ for card.rows.iter().map(row) }</dl>
        </section>
    }
}

fn down(words: &Option<String>) -> Html {
    words.iter().map(|words| html! { <span class="chip bad">{ words }</span> }).collect()
}

fn row(row: &Row) -> Html {
    let class = row.alert.then_some("alert");
    html! { <><dt>{ &row.name }</dt><dd {class}>{ &row.value }</dd></> }
}

/// The controller and the sessions; nothing with KRaft.
#[component]
pub(crate) fn ZooKeeperCard() -> Html {
    let (_, x) = use_ui();
    let view = use_view(Query::ZooKeeper);
    let View::ZooKeeper(card) = &*view else { return Html::default() };
    html! {
        <section class="panel card zookeeper" aria-label="ZooKeeper" data-testid="zookeeper">
            <div class="phead"><h2>{ "ZooKeeper" }</h2>{ down(&card.down) }</div>
            <dl>{ for card.rows.iter().map(row) }</dl>
            <ul class="sessions" aria-label={x.zookeeper_sessions}>
                { for card.sessions.iter().map(session) }
            </ul>
        </section>
    }
}

/// One session. The bar fills while the broker is silent; when it is full, the session expires.
fn session(session: &Session) -> Html {
    let Session { broker, name, silent, timeout, words, state } = session;
    html! {
        <li class={(silent * 2 > *timeout).then_some("late")} data-session={broker.to_string()}>
            <span>{ name }</span>
            <meter min="0" max={timeout.to_string()} value={silent.to_string()}
                title={words.clone()} aria-label={words.clone()}></meter>
            <span class="muted figures">{ words }</span>
            if !state.is_empty() { <span class="state">{ state }</span> }
        </li>
    }
}

/// The counts of every producer and the positions of the partition's consumers.
#[component]
pub(crate) fn ClientsCard() -> Html {
    let (_, x) = use_ui();
    let view = use_view(Query::Clients);
    let View::Clients(card) = &*view else { return Html::default() };
    let producer = |producer: &Producer| {
        let Producer { name, title, acks, counts } = producer;
        html! {
            <tr data-producer={name.clone()} data-acknowledged={counts[1].to_string()}>
                <th scope="row" title={title.clone()}>
                    { name }{ " " }<small>{ format!("acks={acks}") }</small>
                </th>
                { for counts.map(|n| html! { <td>{ count(n) }</td> }) }
            </tr>
        }
    };
    let consumer = |(name, position): &(String, String)| {
        html! { <><dt>{ name }</dt><dd>{ position }</dd></> }
    };
    let heads = [x.producer_name, x.produced, x.acknowledged, x.refused];
    html! {
        <section class="panel card" aria-label={x.clients_card} data-testid="clients">
            <div class="phead">
                <h2>{ x.clients_card }</h2><span class="muted">{ &card.until }</span>
            </div>
            if !card.producers.is_empty() {
                <table>
                    <thead><tr>
                        { for heads.map(|head| html! { <th scope="col">{ head }</th> }) }
                    </tr></thead>
                    <tbody>{ for card.producers.iter().map(producer) }</tbody>
                </table>
            }
            <dl>{ for card.consumers.iter().map(consumer) }</dl>
        </section>
    }
}

/// Requests and responses on their way.
#[component]
pub(crate) fn NetworkCard() -> Html {
    let (_, x) = use_ui();
    let view = use_view(Query::Network);
    let View::Network(card) = &*view else { return Html::default() };
    let more = card.count - card.told.len();
    let told = |Message { name, way }: &Message| {
        html! { <li><span>{ name }</span><span class="muted">{ way }</span></li> }
    };
    html! {
        <section class="panel card" aria-label={x.network_card} data-testid="network">
            <div class="phead">
                <h2>{ x.network_card }</h2>
                <span class="muted figures">{ card.count.to_string() }</span>
            </div>
            <div class="body">
                <ul class="flight">
                    { for card.told.iter().map(told) }
                    if more > 0 {
                        <li class="muted">{ x.network_more(&more.to_string()) }</li>
                    }
                    if card.count == 0 { <li class="muted">{ x.network_quiet }</li> }
                </ul>
            </div>
        </section>
    }
}
