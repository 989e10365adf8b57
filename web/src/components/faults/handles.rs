//! The handles on the track, and the menus that they open.

use super::track::{Event, Track};
use crate::components::tree::TreeMenu;
use crate::i18n;
use crate::msg::{DragHandle, Overlay};
use crate::text::Num;
use crate::text::figures::short_instant;
use crate::view::MenuOf;
use highwater_protocol::Time;
use highwater_web_messages::track::{Axis, Spot};
use yew::prelude::*;

pub(super) fn selector(grip: DragHandle) -> String {
    format!("[data-grip=\"{}\"]", name(grip))
}

/// The name of a handle: its line, and `e` for the end.
fn name(grip: DragHandle) -> String {
    format!("{}{}", grip.line, if grip.end { "e" } else { "" })
}

fn tabindex(tab: Option<DragHandle>, grip: DragHandle) -> &'static str {
    if tab == Some(grip) { "0" } else { "-1" }
}

fn keys(ctx: &Context<Track>, grip: DragHandle) -> Callback<KeyboardEvent> {
    const OWN: &str = "ArrowLeft ArrowRight ArrowUp ArrowDown Home End Enter Delete Backspace";
    ctx.link().callback(move |event: KeyboardEvent| {
        let key = event.key();
        if key == " " || OWN.split(' ').any(|own| own == key) {
            // These neither scroll the page nor move its time.
            event.prevent_default();
        }
        Event::Key(grip, event)
    })
}

impl Track {
    /// `tab` is the handle that Tab leads to.
    pub(crate) fn spot(
        &self,
        ctx: &Context<Track>,
        axis: Axis,
        spot: &Spot,
        tab: Option<DragHandle>,
    ) -> Option<Html> {
        let (x, link, grip) = (i18n::texts(ctx.props().ui.lang), ctx.link(), spot.grips[0]);
        let (words, time) = (&self.fault(grip.line)?.words, self.time_of(grip)?);
        let style = format!("{};width:{}px", axis.left(spot.left), Num(spot.right - spot.left));
        let later = spot.is_later.then(|| x.faults_later(&spot.grips.len().to_string()));
        let look =
            if spot.is_later { Some("later") } else { (!spot.is_named).then_some("unnamed") };
        let class = classes!("fault", look);
        let (tabindex, onkeydown) = (tabindex(tab, grip), keys(ctx, grip));
        let onclick = link.callback(move |_| Event::Click(grip));
        let onfocusin = link.callback(move |_| Event::Focus(grip));
        if spot.grips.len() > 1 {
            let words = x.faults_together(&spot.grips.len().to_string(), &short_instant(time));
            return Some(html! {
                <button key={name(grip)} {class} {style} {tabindex} aria-haspopup="menu"
                    aria-label={words.clone()} title={words} data-grip={name(grip)} {onclick}
                    {onkeydown} {onfocusin}>{ later }</button>
            });
        }
        let when = x.fault_when(&short_instant(time));
        let whose = match grip.end {
            true => x.fault_end(words),
            false => words.clone(),
        };
        let said = x.fault_at(&whose, &short_instant(time));
        let held =
            self.held.filter(|held| !held.free && held.grip.line == grip.line).map(|_| "held");
        let kind = if grip.end { "end" } else { "start" };
        let millis = |time: Time| (time.0 / 1_000).to_string();
        let picked = (self.picked == Some(grip.line)).then_some("picked");
        Some(html! {
            <span key={name(grip)} class={classes!(class, kind, held, picked)} role="slider"
                {style} {tabindex} aria-label={whose} aria-haspopup="menu"
                aria-valuetext={when} aria-valuenow={millis(time)} aria-valuemin="0"
                aria-valuemax={millis(ctx.props().end)} data-grip={name(grip)}
                data-time-us={time.0.to_string()} {onclick} {onkeydown} {onfocusin}
                onpointerdown={link.callback(move |event| Event::Press(grip, event))}
                onpointermove={link.callback(Event::Drag)}
                onpointerup={link.callback(|_| Event::Drop(true))}
                onpointercancel={link.callback(|_| Event::Drop(false))}>
                { later }
                <span class="said" aria-hidden="true">{ said }</span>
            </span>
        })
    }

    /// The menu of a fault, or the list of those that stand together, if one is open.
    pub(crate) fn menu(&self, ctx: &Context<Track>, spots: &[Spot]) -> Option<Html> {
        let (grip, of) = match ctx.props().overlay.clone()? {
            Overlay::Fault(line) => (DragHandle { line, end: false }, MenuOf::Fault(line)),
            Overlay::Bundle(lines) => {
                (spots.iter().find(|it| it.lines() == lines)?.grips[0], MenuOf::Bundle(lines))
            }
            _ => return None,
        };
        let choose = ctx.link().callback(Event::Choice);
        Some(html! { <TreeMenu key={name(grip)} {of} opener={selector(grip)} {choose} /> })
    }
}
