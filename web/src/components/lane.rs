//! One broker's row: who it is, what it is, what can be done to it, and its log.

use super::icon::icon;
use super::stage::left;
use super::tree::TreeMenu;
use crate::i18n::Texts;
use crate::msg::{Msg, Node, Overlay};
use crate::store::{Ui, use_ui};
use crate::text::count;
use crate::view::{Icon, Lane, Log, MenuOf, Segment};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct LaneProps {
    pub lane: Lane,
    /// Without a replica, only the broker's actions are shown.
    pub bare: bool,
}

/// The row.
#[component]
pub fn LaneRow(props: &LaneProps) -> Html {
    let (ui, x) = use_ui();
    let (lane, bare) = (&props.lane, props.bare);
    let log_end = lane.log.as_ref().map_or_else(String::new, |log| log.end.to_string());
    let shape = if bare { "bare" } else { "lane" };
    html! {
        <div class={shape}
            data-testid={format!("broker-{}", lane.broker)} data-status={lane.status.clone()}
            data-process={lane.process.clone()} data-log-end={log_end}
            data-hw={lane.high_watermark.to_string()}>
            { who(&ui, lane, bare, x) }
            if !bare { { strip(lane, x) } }
        </div>
    }
}

fn who(ui: &Ui, lane: &Lane, bare: bool, x: &'static Texts) -> Html {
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
            if !bare { <span class="status">{ &lane.words }</span> }
            <button class="quick icon" onclick={ui.say(quick.msg.clone())}
                title={quick.words.clone()} aria-label={quick.words.clone()}
                data-testid={format!("quick-{broker}")}>
                { icon(quick.icon) }
            </button>
            if !bare { <small class="remark">{ &lane.remark }</small> }
            if lane.is_menu_open {
                <TreeMenu of={MenuOf::Node(Node::Broker(broker))}
                    opener={format!("[data-testid=menu-{broker}]")} />
            }
        </div>
    }
}

/// The log as a strip of segments on the common scale of offsets. It includes the partition's high
/// watermark, for screens on which no line can cross all rows.
fn strip(lane: &Lane, x: &'static Texts) -> Html {
    let Some(Log { label, end, end_at, committed_at, own_committed_at, segments }) = &lane.log
    else {
        return html! { <div class="strip"><span class="none">{ x.role_none }</span></div> };
    };
    html! {
        <div class="strip" role="img" aria-label={label.clone()}
            data-process={lane.process.clone()}>
            { for segments.iter().map(segment) }
            <i class="part-hw" style={left(committed_at)}></i>
            if let Some(at) = own_committed_at { <i class="own-hw" style={left(at)}></i> }
            <span class="end" style={left(end_at)}>{ count(*end) }</span>
        </div>
    }
}

fn segment(segment: &Segment) -> Html {
    let Segment { part, next, at: (from, width), epoch: [full, short], title } = segment;
    html! {
        <span class={classes!("seg", part.clone(), next.then_some("next"))}
            style={format!("left:{from};width:{width}")} title={title.clone()}>
            <b class="full">{ full }</b>
            <b class="short">{ short }</b>
        </span>
    }
}
