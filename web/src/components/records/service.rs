//! How well partitions served, and how long producers waited.

use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::Ui;
use crate::text::count;
use crate::view::{Availability, Latency, Records, Served};
use highwater_protocol::Time;
use yew::prelude::*;

/// The part of its time in which each partition had a leader, could take acks=all, and took
/// the producers' writes.
pub(crate) fn availability(ui: &Ui, records: &Records, x: &'static Texts) -> Html {
    if records.availability.is_empty() && records.always == 0 {
        return Html::default();
    }
    let row = |Availability { partition, name, led, progress, writes }: &Availability| {
        let show = ui.say(Msg::Partition(*partition));
        html! {
            <tr data-partition={partition.0.to_string()}>
                <th scope="row"><button class="link" onclick={show}>{ name }</button></th>
                { cell(ui, led, x) }{ cell(ui, progress, x) }{ cell(ui, writes, x) }
            </tr>
        }
    };
    html! {
        <section aria-label={x.availability} data-testid="availability">
            <h2>{ x.availability }</h2>
            if !records.availability.is_empty() {
                <table>
                    <thead><tr>
                        <td></td>
                        <th scope="col">{ x.availability_led }</th>
                        <th scope="col" title={x.availability_progress_help}>
                            { x.availability_progress }
                        </th>
                        <th scope="col" title={x.availability_writes_help}>
                            { x.availability_writes }
                        </th>
                    </tr></thead>
                    <tbody>{ for records.availability.iter().map(row) }</tbody>
                </table>
            }
            if records.always > 0 {
                <p class="muted">{ x.availability_full(&count(records.always)) }</p>
            }
        </section>
    }
}

/// A share, and the stretches that are missing; each leads to its start.
fn cell(ui: &Ui, served: &Served, x: &'static Texts) -> Html {
    let Some([share, without]) = &served.words else {
        return html! {
            <td class="figures" data-ppm={served.ppm.to_string()}>{ x.availability_always }</td>
        };
    };
    let stretch = |(from, words): &(Time, String)| {
        html! { <button class="link" onclick={ui.say(Msg::Seek(*from))}>{ words }</button> }
    };
    html! {
        <td class="figures" data-ppm={served.ppm.to_string()}>
            <b>{ share }</b>{ " " }
            <small>
                { without }
                { for served.without.iter().map(stretch) }
                if served.more { { " …" } }
            </small>
        </td>
    }
}

/// How long acknowledgements took, a producer a row.
pub(crate) fn latencies(records: &Records, x: &'static Texts) -> Html {
    let of = |percent: &str| x.latency_of(percent);
    let row = |Latency { producer, records, within }: &Latency| {
        html! {
            <tr>
                <th scope="row">{ producer }</th>
                <td class="figures">{ count(*records) }</td>
                if within.is_empty() { <td colspan="4">{ "–" }</td> }
                { for within.iter().map(|length| html! { <td class="figures">{ length }</td> }) }
            </tr>
        }
    };
    html! {
        <section aria-label={x.latency} data-testid="latency">
            <h2>{ x.latency }</h2>
            <table>
                <thead><tr>
                    <td></td><th scope="col">{ x.acknowledged }</th>
                    <th scope="col">{ x.latency_half }</th><th scope="col">{ of("95") }</th>
                    <th scope="col">{ of("99") }</th><th scope="col">{ x.latency_all }</th>
                </tr></thead>
                <tbody>{ for records.latencies.iter().map(row) }</tbody>
            </table>
        </section>
    }
}
