//! The charts, and what lies over them: the handles of faults, the clock and its slider.

mod clock;
mod graphs;
mod overview;
mod readout;
pub(super) mod size;
mod table;
mod values;

pub(crate) use table::TablePanel;

use super::decided::DecidedRow;
use super::faults::FaultTrack;
use super::scrub::Scrub;
use super::tour::NoteMarks;
use super::tree::TreeMenu;
use crate::browser::dom;
use crate::msg::{Msg, Overlay, WindowChange};
use crate::shared::Shared;
use crate::store::{Ui, use_ui, use_view};
use crate::text::Num;
use crate::view::{ChartPoint, Drawing, MenuOf, Query, View, ZoomButton};
use clock::Pill;
use highwater_protocol::Time;
use highwater_web_messages::gesture::{Gesture, Pointer, Step, Wish};
use readout::readout;
use size::use_size;
use std::cell::RefCell;
use std::rc::Rc;
use values::Values;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// Charts that are lower than this have no room for the values under the pointer.
const COMPACT: u32 = 170;
/// What handles pointers by itself.
const CONTROLS: &str = "button, input, select, .fault, .note-mark, .popup";

#[derive(Properties, PartialEq)]
pub(crate) struct ChartsProps {
    pub time: Time,
    /// The same by the wall clock.
    pub clock: Option<String>,
    /// The end of the run.
    pub end: Time,
    pub overlay: Option<Overlay>,
    /// Whether to offer the row that tells when a loss became unavoidable.
    pub asks_when: bool,
    /// Whether there is no script of the reader's to add faults to.
    #[prop_or_default]
    pub is_fixed: bool,
}

/// The picture is drawn anew only when run, partition, window, size or language change.
#[component]
pub(crate) fn Charts(props: &ChartsProps) -> Html {
    let (ui, x) = use_ui();
    let canvas = use_node_ref();
    let size = use_size(&canvas);
    let view = use_view(Query::Charts(size));
    let reading = use_state_eq(|| None::<ChartPoint>);
    let read = use_view(reading.map_or(Query::Nothing, |pointed| Query::Readout(size, pointed)));
    let gesture = use_mut_ref(Gesture::default);
    let is_compact = size.1.is_some_and(|height| height < COMPACT);
    let field = Field { canvas, view, reading, gesture, is_compact, on: ui.on.clone() };
    let drawing = drawing(&field.view);
    let read = match &*read {
        View::Readout(read) => Some(read),
        _ => None,
    };
    // The note for readers who move through the charts by keyboard.
    let said = read.filter(|_| matches!(*field.reading, Some(ChartPoint::Shown(_))));
    let said = said.and_then(|read| read.note.clone());
    let y = field.reading.and_then(ChartPoint::y);
    let window = drawing.map(|it| (it.axis.from, it.axis.to));
    let whole = ui.maybe(|event: MouseEvent| {
        (!takes_gestures(&event)).then_some(Msg::Window(WindowChange::Whole))
    });
    let pill = drawing.map(|it| Pill::new(it, props.time, props.clock.as_deref()));
    let clock = drawing.zip(pill.as_ref()).map(|(it, pill)| pill.draw(it, props.time));
    let further = drawing.map_or(&[][..], |it| &it.graphs);
    let scrolls = (!further.is_empty()).then_some("scrolls");
    let class = classes!("charts", ui.stale.then_some("stale"), scrolls);
    let canvas = field.canvas.clone();
    use_effect(move || {
        pill.and_then(|pill| pill.make_room(&canvas));
    });
    html! {
        <section {class} aria-label={x.charts}
            style={drawing.map(axis_style)} data-testid="charts"
            data-partition={drawing.map(|it| it.partition.clone())}
            data-from-us={window.map(|it| it.0.0.to_string())}
            data-to-us={window.map(|it| it.1.0.to_string())}>
            if !props.is_fixed && !ui.embed {
                { graphs::add(&ui, props.overlay == Some(Overlay::Graphs), further.len()) }
            }
            <div class="plot" onpointerdown={field.pointer(Step::Down)}
                onpointermove={field.pointer(Step::Move)} onpointerup={field.pointer(Step::Up)}
                onpointercancel={field.pointer(Step::Cancel)} onpointerleave={field.leave()}
                onwheel={field.wheel()} ondblclick={whole} onkeydown={field.keys()}
                onfocusout={field.blur()}>
                <div class="timeline">{ drawing.map(|it| timeline(props, it)) }</div>
                <div class="canvas" ref={&field.canvas} tabindex="-1">
                    if let Some(drawing) = drawing {
                        <Drawn svg={drawing.svg.clone()} />
                        { overview::rows(&ui, drawing, x) }
                        <div>{ for drawing.zooms.iter().map(|zoom| loss(&ui, props, zoom)) }</div>
                        <div>{ super::term::over(&drawing.terms) }</div>
                        <div>{ for further.iter().map(|it| graphs::buttons(&ui, it)) }</div>
                        <Values {size} />
                        { clock }
                        if let Some(read) = read { { readout(drawing, read, y, x) } }
                    }
                </div>
            </div>
            if let Some(Overlay::Lost(from, to)) = props.overlay {
                <div>
                    <TreeMenu of={MenuOf::Lost(from, to)}
                        opener={format!("[data-loss='{}']", from.0)} />
                </div>
            }
            <p class="visually-hidden" role="status">{ said }</p>
            if props.asks_when {
                <DecidedRow axis={drawing.map(|drawn| (drawn.axis, drawn.width))} />
            }
        </section>
    }
}

/// The label of a loss is a pointer's shortcut to the menu that the picture has. Where the picture
/// has none, it is a button that zooms.
fn loss(ui: &Ui, props: &ChartsProps, zoom: &ZoomButton) -> Html {
    let ((from, to), [left, top, width, height]) = (zoom.window, zoom.place);
    let style = format!("left:{left}px;top:{top}px;width:{width}px;height:{height}px");
    let has_menu = !props.is_fixed && !ui.embed;
    let onclick = ui.say(match has_menu {
        true => Msg::Open(Some(Overlay::Lost(from, to))),
        false => Msg::Window(WindowChange::Range(from, to)),
    });
    html! {
        <@{if has_menu { "span" } else { "button" }} class="loss" {style} {onclick}
            title={zoom.name.clone()} tabindex={has_menu.then_some("-1")}
            data-loss={from.0.to_string()} data-testid="zoom-loss" />
    }
}

/// The controls along the time axis.
fn timeline(props: &ChartsProps, drawing: &Drawing) -> Html {
    let (from, to) = (drawing.axis.from, drawing.axis.to);
    html! {
        <>
            if let Some(y) = drawing.faults_y.filter(|_| !props.is_fixed) {
                <FaultTrack axis={drawing.axis} {y} names={Rc::clone(&drawing.fault_names)}
                    end={props.end} overlay={props.overlay.clone()} />
            }
            <Scrub time={props.time} {from} {to} />
            <NoteMarks window={(from, to)} />
        </>
    }
}

/// Whether a control takes drags and double clicks too. The label of a loss only takes a click.
fn takes_gestures(event: &Event) -> bool {
    dom::is_within(event, CONTROLS) && !dom::is_within(event, ".canvas")
        || dom::is_within(event, ".graph")
}

fn drawing(view: &View) -> Option<&Drawing> {
    match view {
        View::Charts(drawing) => Some(drawing),
        _ => None,
    }
}

/// Tells the style sheet where the picture has its time axis.
fn axis_style(drawing: &Drawing) -> String {
    let percent = |pixels: f64| Num(pixels / drawing.width * 100.0);
    let (left, right) = (percent(drawing.axis.x0), percent(drawing.width - drawing.axis.x1));
    let main = drawing.graphs.first().map_or(drawing.height, |first| first.place[1].into());
    let (axis, more) = (Num(drawing.axis_y), Num(drawing.height - main));
    format!("--left:{left:.3}%;--right:{right:.3}%;--axis:{axis}px;--more:{more}px")
}

/// The field with the picture, as its handlers know it.
#[derive(Clone)]
struct Field {
    canvas: NodeRef,
    /// The picture, once there is one.
    view: Shared<View>,
    reading: UseStateHandle<Option<ChartPoint>>,
    gesture: Rc<RefCell<Gesture>>,
    is_compact: bool,
    on: Callback<Msg>,
}

impl Field {
    fn pointer(&self, step: Step) -> Callback<PointerEvent> {
        let field = self.clone();
        Callback::from(move |event: PointerEvent| field.follow(step, &event))
    }

    /// The picture, and where in it a pointer is.
    fn place(&self, event: &MouseEvent) -> Option<(&Drawing, (f64, f64))> {
        let (drawing, canvas) = (drawing(&self.view)?, self.canvas.cast::<Element>()?);
        Some((drawing, dom::place_in(&canvas, drawing.width, event)))
    }

    fn follow(&self, step: Step, event: &PointerEvent) {
        let Some((drawing, (x, y))) = self.place(event) else { return };
        let step = match step {
            Step::Down if takes_gestures(event) || event.button() != 0 => Step::Cancel,
            // The button was released elsewhere.
            Step::Move if event.buttons() == 0 && *self.gesture.borrow() != Gesture::Idle => {
                Step::Cancel
            }
            step => step,
        };
        let (id, is_finger) = (event.pointer_id(), event.pointer_type() == "touch");
        let pointer = Pointer { id, x, y, is_finger, shift: event.shift_key() };
        let wish = self.gesture.borrow_mut().step(step, pointer);
        if matches!(wish, Wish::Scrub | Wish::Move { .. }) {
            // The drag goes on outside the picture too, and ends without a click on the track.
            let _ = self.canvas.cast::<Element>().map(|it| it.set_pointer_capture(id));
        }
        let (time, is_over) =
            (drawing.axis.time_at(x), !dom::is_within(event, "button, .loss, .term, .timeline"));
        match wish {
            Wish::Nothing => {}
            Wish::Read => {
                self.reading.set((is_over && !self.is_compact).then_some(ChartPoint::Under(x, y)))
            }
            // A click on the track adds a fault.
            Wish::Click if !is_over => {}
            Wish::Click | Wish::Scrub => {
                let read =
                    if is_finger { ChartPoint::Shown(Some(y)) } else { ChartPoint::Under(x, y) };
                // During a drag, the picture tells the instant.
                self.reading.set((wish == Wish::Click && !self.is_compact).then_some(read));
                // A click on a partition's name leaves the time alone.
                if x >= drawing.axis.x0 || wish == Wish::Scrub {
                    self.on.emit(Msg::Seek(time));
                }
                let row = drawing.row_at(y).filter(|row| wish == Wish::Click && !row.is_chosen);
                if let Some(row) = row {
                    self.on.emit(Msg::PartitionNamed(row.partition.clone()));
                }
            }
            Wish::Move { factor, from, to } => {
                let (from, to) = (drawing.share(from), drawing.share(to));
                self.zoom(WindowChange::Move { factor, from, to });
            }
        }
    }

    fn zoom(&self, change: WindowChange) {
        self.reading.set(None);
        self.on.emit(Msg::Window(change));
    }

    /// With Ctrl, the wheel zooms; that is also how browsers report a pinch on a touchpad.
    /// Sideways, it moves the window. Otherwise it scrolls the page.
    fn wheel(&self) -> Callback<WheelEvent> {
        /// A turn of this many pixels doubles or halves the window.
        const DOUBLING: f64 = 150.0;
        const LINE: f64 = 30.0;
        let field = self.clone();
        Callback::from(move |event: WheelEvent| {
            let Some((drawing, (x, _))) = field.place(&event) else { return };
            let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 1.0 } else { LINE };
            let (across, down) = (event.delta_x() * unit, event.delta_y() * unit);
            let from = drawing.share(x).clamp(0.0, 1.0);
            let change = if event.ctrl_key() || event.meta_key() {
                // `f64::exp2` would bring a table of 4 kB.
                let factor = js_sys::Math::pow(2.0, down / DOUBLING);
                WindowChange::Move { factor, from, to: from }
            } else if across.abs() > down.abs() {
                let to = from - across / (drawing.axis.x1 - drawing.axis.x0);
                WindowChange::Move { factor: 1.0, from, to }
            } else {
                return;
            };
            event.prevent_default();
            field.zoom(change);
        })
    }

    fn leave(&self) -> Callback<PointerEvent> {
        let reading = self.reading.clone();
        Callback::from(move |event: PointerEvent| {
            // A finger leaves with every tap; what it has tapped stays explained.
            if event.pointer_type() != "touch" {
                reading.set(None);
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
                _ if dom::is_within(&event, ".faults, .popup") => return,
                ("Escape", _) if reading.is_some() => None,
                ("ArrowUp", Some(drawing)) => Some(ChartPoint::Shown(drawing.band_near(from, -1))),
                ("ArrowDown", Some(drawing)) => Some(ChartPoint::Shown(drawing.band_near(from, 1))),
                _ => return,
            };
            event.prevent_default();
            reading.set(next);
        })
    }

    fn blur(&self) -> Callback<FocusEvent> {
        let reading = self.reading.clone();
        Callback::from(move |event: FocusEvent| {
            // A tap moves the focus from the slider to the charts, and its values stay.
            let to = event.related_target().map(JsCast::unchecked_into::<Element>);
            if to.is_none_or(|to| to.matches(".canvas") != Ok(true)) {
                reading.set(None);
            }
        })
    }
}

/// The charts of a long run that is under way.
#[component]
pub(crate) fn ChartsSoFar() -> Html {
    let node = use_node_ref();
    let size = use_size(&node);
    let view = use_view(Query::ChartsSoFar(size));
    html! {
        <div class="so-far" ref={node} data-testid="charts-so-far">
            if let View::Picture(svg) = &*view { <Drawn svg={svg.clone()} /> }
        </div>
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
