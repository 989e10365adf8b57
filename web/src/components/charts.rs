//! The charts: a picture of the whole run, a cursor over it, what a pointer reads off it, and the
//! same as a table.

mod gesture;
mod readout;
pub(super) mod size;
mod table;

use super::decided::DecidedRow;
use crate::browser::dom;
use crate::i18n::Texts;
use crate::msg::{Msg, Overlay};
use crate::shared::Shared;
use crate::store::{Ui, use_switch, use_ui, use_view};
use crate::text::Num;
use crate::view::{ChartPoint, Drawing, Query, View};
use gesture::{Finger, GestureAction, Step, mouse};
use highwater_protocol::Time;
use readout::readout;
use size::use_size;
use std::cell::RefCell;
use std::rc::Rc;
use table::Table;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct ChartsProps {
    pub time: Time,
}

/// The picture, drawn anew only when run, partition, size or language change.
#[component]
pub fn Charts(props: &ChartsProps) -> Html {
    let (ui, x) = use_ui();
    let canvas = use_node_ref();
    let size = use_size(&canvas);
    let view = use_view(Query::Charts(size));
    let (as_table, switch) = use_switch();
    let reading = use_state_eq(|| None::<ChartPoint>);
    let read = use_view(reading.map_or(Query::Nothing, |pointed| Query::Readout(size, pointed)));
    let finger = use_mut_ref(Finger::default);
    let field = Field { canvas, view, reading, on: ui.on.clone() };
    let pointer = |step| field.pointer(step, &finger);
    let leave = {
        let reading = field.reading.clone();
        Callback::from(move |event: PointerEvent| {
            // A finger leaves with every tap; what it has tapped stays explained.
            if event.pointer_type() != "touch" {
                reading.set(None);
            }
        })
    };
    let stale = ui.stale.then_some("stale");
    let drawing = drawing(&field.view);
    // A picture that does not get small enough makes the panel higher.
    let least = drawing.filter(|_| size.1.is_some() && !ui.embed);
    let least = least.map(|drawing| format!("min-height:{}px", Num(drawing.height.ceil())));
    let read = match &*read {
        View::Readout(read) => Some(read),
        _ => None,
    };
    // The note for readers who move through the charts by keyboard.
    let said = read.filter(|_| matches!(*field.reading, Some(ChartPoint::Shown(_))));
    let said = said.and_then(|read| read.note.clone());
    let y = field.reading.and_then(ChartPoint::y);
    html! {
        <section class={classes!("panel", "charts", stale)} aria-label={x.charts}
            data-testid="charts">
            { head(&ui, as_table, switch, x) }
            <div class="canvas" ref={&field.canvas} style={least} hidden={as_table}
                tabindex="0" role="group" aria-label={x.charts_keys}
                onpointerdown={pointer(Step::Down)} onpointermove={pointer(Step::Move(false))}
                onpointerup={pointer(Step::Up)} onpointercancel={pointer(Step::Cancel)}
                onpointerleave={leave} onkeydown={field.keys()} onfocusin={field.focus()}
                onfocusout={field.blur()}>
                if let Some(drawing) = drawing {
                    <Drawn svg={drawing.svg.clone()} />
                    <div class="cursor" style={drawing.cursor(props.time)}></div>
                    if let Some(read) = read { { readout(drawing, read, y, x) } }
                }
            </div>
            <p class="visually-hidden" role="status">{ said }</p>
            if as_table { <Table time={props.time} /> }
            if !ui.embed {
                <DecidedRow axis={drawing.map(|drawn| (drawn.axis, drawn.width))} />
            }
        </section>
    }
}

fn drawing(view: &View) -> Option<&Drawing> {
    match view {
        View::Charts(drawing) => Some(drawing),
        _ => None,
    }
}

/// The heading; in a frame only what the keyboard brings into sight.
fn head(ui: &Ui, as_table: bool, switch: Callback<MouseEvent>, x: &'static Texts) -> Html {
    let legend = ui.say(Msg::Open(Some(Overlay::Legend)));
    let tools = html! {
        <>
            <button class="quiet" onclick={legend} aria-haspopup="dialog"
                data-testid="legend">{ x.legend_title }</button>
            <button class="quiet" onclick={switch} aria-pressed={as_table.to_string()}
                data-testid="charts-table">{ x.charts_table }</button>
        </>
    };
    if ui.embed {
        return html! { <div class="tools">{ tools }</div> };
    }
    html! {
        <div class="phead">
            <h2>{ x.charts }</h2><span class="muted">{ x.charts_help }</span>
            <span class="grow"></span>{ tools }
        </div>
    }
}

/// The field with the picture, as its handlers know it.
struct Field {
    canvas: NodeRef,
    /// The picture, once there is one.
    view: Shared<View>,
    reading: UseStateHandle<Option<ChartPoint>>,
    on: Callback<Msg>,
}

impl Field {
    /// What a pointer does: read, move time, or nothing.
    fn pointer(&self, step: Step, finger: &Rc<RefCell<Finger>>) -> Callback<PointerEvent> {
        let (canvas, view) = (self.canvas.clone(), self.view.clone());
        let (reading, on, finger) = (self.reading.clone(), self.on.clone(), Rc::clone(finger));
        Callback::from(move |event: PointerEvent| {
            let Some(drawing) = drawing(&view) else { return };
            let Some(canvas) = canvas.cast::<Element>() else { return };
            let touches = event.pointer_type() == "touch";
            let step = match step {
                Step::Move(_) => Step::Move(event.buttons() & 1 == 1),
                other => other,
            };
            let wish = match touches {
                true => finger.borrow_mut().step(step, event.client_x(), event.client_y()),
                false => mouse(step),
            };
            let (x, y) = dom::place_in(&canvas, drawing.width, &event);
            match wish {
                GestureAction::Nothing => {}
                GestureAction::Read => reading.set(Some(ChartPoint::Under(x, y))),
                GestureAction::Seek => {
                    // The drag goes on outside the picture too.
                    let _ = canvas.set_pointer_capture(event.pointer_id());
                    let read =
                        if touches { ChartPoint::Shown(Some(y)) } else { ChartPoint::Under(x, y) };
                    reading.set(Some(read));
                    on.emit(Msg::Seek(drawing.axis.time_at(x)));
                }
            }
        })
    }

    /// Up and down choose a replica, Escape puts the box away; the other keys are the page's.
    fn keys(&self) -> Callback<KeyboardEvent> {
        let (view, reading) = (self.view.clone(), self.reading.clone());
        Callback::from(move |event: KeyboardEvent| {
            let from = match *reading {
                Some(ChartPoint::Shown(y)) => y,
                _ => None,
            };
            let next = match (event.key().as_str(), drawing(&view)) {
                ("Escape", _) if reading.is_some() => None,
                ("ArrowUp", Some(drawing)) => Some(ChartPoint::Shown(drawing.band_near(from, -1))),
                ("ArrowDown", Some(drawing)) => Some(ChartPoint::Shown(drawing.band_near(from, 1))),
                _ => return,
            };
            event.prevent_default();
            reading.set(next);
        })
    }

    /// Who comes by keyboard reads the instant shown.
    fn focus(&self) -> Callback<FocusEvent> {
        let reading = self.reading.clone();
        Callback::from(move |event: FocusEvent| {
            if dom::is_focus_visible(&event) {
                reading.set(Some(ChartPoint::Shown(None)));
            }
        })
    }

    fn blur(&self) -> Callback<FocusEvent> {
        let reading = self.reading.clone();
        Callback::from(move |_: FocusEvent| reading.set(None))
    }
}

#[derive(Properties, PartialEq)]
struct DrawnProps {
    svg: Rc<str>,
}

/// The picture itself, apart so that a moving cursor leaves it alone.
#[component]
fn Drawn(props: &DrawnProps) -> Html {
    Html::from_html_unchecked(Rc::clone(&props.svg).into())
}
