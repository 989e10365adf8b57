//! What the charts say at one instant: the thing pointed at, the partition, each broker, each
//! consumer group.

use crate::i18n::Texts;
use crate::view::{Drawing, Readout};
use highwater_protocol::NodeId;
use yew::prelude::*;

/// A line, and a box beside it that stays within the picture. `y` is the height of the pointer.
pub(crate) fn readout(
    drawing: &Drawing,
    read: &Readout,
    y: Option<f64>,
    x: &'static Texts,
) -> Html {
    let Readout { time, when, note, leader, isr, committed, replicas, more } = read;
    let row = |(name, value): (&'static str, &String)| {
        html! { <tr><th scope="row">{ name }</th><td colspan="2">{ value }</td></tr> }
    };
    let replica = |(broker, state, end): &(NodeId, String, String)| {
        html! {
            <tr>
                <th scope="row">{ x.broker(&broker.to_string()) }</th>
                <td>{ state }</td>
                <td>{ end }</td>
            </tr>
        }
    };
    let further = |(name, lines): &(String, Vec<String>)| {
        let lines = lines.iter().map(|line| html! { <div>{ line }</div> });
        html! { <tr><th scope="row">{ name }</th><td colspan="2">{ for lines }</td></tr> }
    };
    let rows = [(x.leader, leader), (x.isr, isr), (x.high_watermark, committed)];
    html! {
        <>
            <div class="ghost" style={drawing.cursor(*time)}></div>
            <div class="readout" style={drawing.beside(*time, y)} data-testid="readout">
                <b>{ when }</b>
                if let Some(note) = note { <p>{ note }</p> }
                <table>
                    if !leader.is_empty() { { for rows.map(row) } }
                    if !replicas.is_empty() {
                        <tr><td colspan="2"></td><th scope="col">{ x.log_end }</th></tr>
                    }
                    { for replicas.iter().map(replica) }
                    { for more.iter().map(further) }
                </table>
            </div>
        </>
    }
}
