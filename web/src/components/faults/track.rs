//! The faults of the script as handles along the time axis: to drag, stretch, add, change and
//! delete. Every move changes the fault's line.

use super::handles::selector;
use crate::browser::dom;
use crate::i18n;
use crate::msg::{DragHandle, FaultChange, Msg, Overlay};
use crate::shared::Shared;
use crate::store::{Ui, use_ui, use_view};
use crate::text::Num;
use crate::view::{Fault, Query, TimeAxis, View};
use highwater_protocol::{Time, order};
use highwater_web_messages::track::{Axis, Item, Spot, stops};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, Node};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct FaultTrackProps {
    pub axis: TimeAxis,
    /// The middle of its row in the charts.
    pub y: f64,
    /// The edges of the names that the charts have there.
    pub names: Rc<[(f64, f64)]>,
    /// The end of the run.
    pub end: Time,
    pub overlay: Option<Overlay>,
}

#[component]
pub(crate) fn FaultTrack(props: &FaultTrackProps) -> Html {
    let (ui, _) = use_ui();
    let TimeAxis { from, to, x0, x1 } = props.axis;
    let axis = Axis { width: x1 - x0, from, to };
    let faults = use_view(Query::Faults);
    html! {
        <div class="faults" style={format!("top:{}px", Num(props.y))}>
            <Track {ui} {faults} {axis} names={Rc::clone(&props.names)} end={props.end}
                overlay={props.overlay.clone()} />
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct TrackProps {
    pub ui: Ui,
    /// The faults in the script.
    pub faults: Shared<View>,
    pub axis: Axis,
    pub names: Rc<[(f64, f64)]>,
    pub end: Time,
    pub overlay: Option<Overlay>,
}

/// A pointer that moves less than this, in CSS pixels, clicks.
const STILL: f64 = 3.0;

pub(super) enum Event {
    /// A pointer goes down on a handle, moves, and goes up; `false` if the browser takes it away.
    Press(DragHandle, PointerEvent),
    Drag(PointerEvent),
    Drop(bool),
    Click(DragHandle),
    Key(DragHandle, KeyboardEvent),
    Focus(DragHandle),
    Blur(FocusEvent),
    /// A click on the track, perhaps beside every handle.
    Add(MouseEvent),
    Choice(Msg),
}

/// A fault that is being moved, or was until a moment ago.
#[derive(Clone, Copy)]
pub(super) struct Held {
    pub grip: DragHandle,
    pub time: Time,
    /// The axis as it was: a run without a length of its own ends later with its last fault.
    axis: Axis,
    /// Let go, and the script not read yet.
    pub free: bool,
}

/// A pointer that is down on a handle.
struct Press {
    x: f64,
    grip: DragHandle,
    time: Time,
    moved: bool,
}

pub(super) struct Track {
    faults: Shared<View>,
    press: Option<Press>,
    pub held: Option<Held>,
    /// The handle that was used last: Tab leads there.
    active: Option<DragHandle>,
    /// A fault chosen among several in one place: it has a handle of its own while it is used.
    pub picked: Option<u32>,
    /// The handle with the focus is about to go.
    removing: bool,
    place: NodeRef,
}

impl Component for Track {
    type Message = Event;
    type Properties = TrackProps;

    fn create(ctx: &Context<Track>) -> Track {
        Track {
            faults: ctx.props().faults.clone(),
            press: None,
            held: None,
            active: None,
            picked: None,
            removing: false,
            place: NodeRef::default(),
        }
    }

    fn changed(&mut self, ctx: &Context<Track>, old: &TrackProps) -> bool {
        let props = ctx.props();
        if props.faults != old.faults {
            self.held.take_if(|held| held.free);
            self.faults = props.faults.clone();
        }
        if let Some(Overlay::Fault(line)) = props.overlay {
            self.picked = Some(line);
            self.active = Some(DragHandle { line, end: false });
        }
        true
    }

    fn update(&mut self, ctx: &Context<Track>, event: Event) -> bool {
        let props = ctx.props();
        match event {
            Event::Press(grip, event) => self.press(grip, &event),
            Event::Drag(event) => return self.drag(props, &event),
            Event::Drop(keep) => {
                let moved = self.press.as_ref().is_some_and(|press| press.moved);
                return moved && self.let_go(keep, &props.ui.on);
            }
            Event::Click(grip) => {
                // The click at the end of a drag is none.
                let moved = self.press.take().is_some_and(|press| press.moved);
                if !moved {
                    self.open(props, grip);
                }
            }
            Event::Key(grip, event) => self.key(props, grip, &event),
            Event::Focus(grip) => {
                if self.held.is_some_and(|held| held.grip != grip) {
                    self.let_go(true, &props.ui.on);
                }
                self.active = Some(grip);
            }
            Event::Blur(event) => {
                if !dom::is_left(self.place.get(), &event) {
                    return false;
                }
                self.picked = None;
                self.let_go(true, &props.ui.on);
            }
            Event::Add(event) => self.add(props, &event),
            Event::Choice(msg) => {
                self.removing |= matches!(msg, Msg::ChangeFault(_, FaultChange::Remove));
                props.ui.on.emit(msg);
            }
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Track>, _first: bool) {
        let gone = self.active.is_none_or(|grip| self.fault(grip.line).is_none());
        if self.removing && gone {
            self.removing = false;
            focus(stops(&self.spots(ctx.props()).1).first().copied());
        }
    }

    fn view(&self, ctx: &Context<Track>) -> Html {
        let props = ctx.props();
        let x = i18n::texts(props.ui.lang);
        let (axis, spots) = self.spots(props);
        let stops = stops(&spots);
        let tab = self.active.filter(|grip| stops.contains(grip)).or(stops.first().copied());
        let add = ctx.link().callback(Event::Add);
        html! {
            <div class="track" ref={self.place.clone()} role="group" aria-label={x.faults}
                aria-describedby="faults-help"
                onfocusout={ctx.link().callback(Event::Blur)}
                // In a frame there is no room for all that can happen.
                onclick={(!props.ui.embed).then_some(add)}
                title={(spots.is_empty() && !props.ui.embed).then_some(x.faults_none)}
                data-testid="faults">
                <span id="faults-help" class="visually-hidden">{ x.faults_keys }</span>
                <>{ for spots.iter().filter_map(|spot| self.spot(ctx, axis, spot, tab)) }</>
                if let Some(Overlay::AddFault(Some(time))) = props.overlay {
                    <span class="here" style={axis.left(axis.x_of(time))}
                        data-testid="fault-here">{ "+" }</span>
                }
                { self.menu(ctx, &spots).unwrap_or_default() }
            </div>
        }
    }
}

impl Track {
    fn faults(&self) -> &[Fault] {
        match &*self.faults {
            View::Faults(faults) => faults,
            _ => &[],
        }
    }

    pub(crate) fn fault(&self, line: u32) -> Option<&Fault> {
        self.faults().iter().find(|fault| fault.line == line)
    }

    /// When one end of a fault is now.
    pub(crate) fn time_of(&self, grip: DragHandle) -> Option<Time> {
        let held = self.held.filter(|held| held.grip == grip).map(|held| held.time);
        let fault = self.fault(grip.line)?;
        held.or(if grip.end { fault.end() } else { Some(fault.time) })
    }

    /// Where everything stands, by line. What is held or picked shares no handle.
    fn spots(&self, props: &TrackProps) -> (Axis, Vec<Spot>) {
        let held = self.held.filter(|held| !held.free);
        let axis = held.map_or(props.axis, |held| held.axis);
        let mut items: Vec<Item> = self.faults().iter().map(|fault| self.item(fault)).collect();
        items.retain(|item| axis.shows(item, props.end));
        let apart = held.map(|held| held.grip.line).or(self.picked);
        let apart = items.iter().copied().find(|item| Some(item.line) == apart);
        items.retain(|item| Some(*item) != apart);
        let mut spots = axis.place(&items, &props.names);
        let names = if held.is_some() { &[] } else { &*props.names };
        spots.extend(apart.iter().flat_map(|item| axis.alone(item, names)));
        order::sort_by_key(&mut spots, |spot| (spot.grips[0].line, spot.grips[0].end));
        (axis, spots)
    }

    /// A fault as it is to be placed, where the hand has it.
    fn item(&self, fault: &Fault) -> Item {
        let (mut time, mut end) = (fault.time, fault.end());
        match self.held.filter(|held| held.grip.line == fault.line) {
            Some(held) if held.grip.end => end = Some(held.time),
            Some(held) => {
                time = held.time;
                end = fault.length.map(|length| time + length);
            }
            None => {}
        }
        Item { line: fault.line, time, end }
    }

    fn press(&mut self, grip: DragHandle, event: &PointerEvent) {
        let Some(time) = self.time_of(grip).filter(|_| event.button() == 0) else { return };
        let handle = dom::query(&selector(grip));
        // The drag goes on beside the handle too.
        let _ = handle.map(|handle| handle.set_pointer_capture(event.pointer_id()));
        self.press = Some(Press { x: f64::from(event.client_x()), grip, time, moved: false });
    }

    fn drag(&mut self, props: &TrackProps, event: &PointerEvent) -> bool {
        let Some(press) = self.press.as_mut().filter(|_| event.buttons() & 1 == 1) else {
            return false;
        };
        let pixels = f64::from(event.client_x()) - press.x;
        if !press.moved && pixels.abs() < STILL {
            return false;
        }
        press.moved = true;
        let (grip, from) = (press.grip, press.time);
        let axis = self.held.filter(|held| !held.free).map_or(props.axis, |held| held.axis);
        let step = axis.steps()[usize::from(event.shift_key())];
        self.hold(props, grip, axis.shifted(from, pixels, step))
    }

    /// Moves one end of a fault; the script follows.
    fn hold(&mut self, props: &TrackProps, grip: DragHandle, time: Time) -> bool {
        if self.time_of(grip).is_none_or(|now| now == time) {
            return false;
        }
        match self.held.as_mut().filter(|held| held.grip == grip && !held.free) {
            Some(held) => held.time = time,
            None => self.held = Some(Held { grip, time, axis: props.axis, free: false }),
        }
        self.active = Some(grip);
        props.ui.on.emit(Msg::Move(grip, time));
        true
    }

    fn let_go(&mut self, keep: bool, on: &Callback<Msg>) -> bool {
        let Some(held) = self.held.as_mut().filter(|held| !held.free) else { return false };
        held.free = true;
        if !keep {
            self.held = None;
        }
        on.emit(Msg::LetGo(keep));
        true
    }

    /// Opens the menu of a fault, or the list of those that stand together; or closes it.
    fn open(&mut self, props: &TrackProps, grip: DragHandle) {
        self.let_go(true, &props.ui.on);
        let spots = self.spots(props).1;
        let spot = spots.into_iter().find(|spot| spot.grips[0] == grip);
        let overlay = spot.map(|spot| match spot.lines()[..] {
            [line] => Overlay::Fault(line),
            _ => Overlay::Bundle(spot.lines()),
        });
        let again = overlay == props.overlay;
        props.ui.on.emit(Msg::Open(overlay.filter(|_| !again)));
    }

    fn key(&mut self, props: &TrackProps, grip: DragHandle, event: &KeyboardEvent) {
        let (axis, spots) = self.spots(props);
        let stops = stops(&spots);
        let at = stops.iter().position(|stop| *stop == grip).unwrap_or(0);
        let together = spots.iter().any(|s| s.grips[0] == grip && s.grips.len() > 1);
        match event.key().as_str() {
            arrow @ ("ArrowLeft" | "ArrowRight") if !together => {
                let sign = if arrow == "ArrowLeft" { -1 } else { 1 };
                let step = sign * axis.steps()[0] as i64 * if event.shift_key() { 10 } else { 1 };
                if let Some(old) = self.time_of(grip) {
                    let time = Time(old.0.saturating_add_signed(step)).clamp(axis.from, axis.to);
                    self.hold(props, grip, time);
                }
            }
            "ArrowDown" => focus(stops.get(at + 1).copied()),
            "ArrowUp" => focus(at.checked_sub(1).map(|before| stops[before])),
            "Home" => focus(stops.first().copied()),
            "End" => focus(stops.last().copied()),
            "Enter" | " " => self.open(props, grip),
            "Delete" | "Backspace" if !together => {
                self.let_go(true, &props.ui.on);
                self.removing = true;
                props.ui.on.emit(Msg::ChangeFault(grip.line, FaultChange::Remove));
            }
            "Escape" => {
                self.let_go(false, &props.ui.on);
            }
            _ => {}
        }
    }

    /// A click where nothing stands: something is to happen then.
    fn add(&mut self, props: &TrackProps, event: &MouseEvent) {
        let target = event.target().and_then(|target| target.dyn_into::<Node>().ok());
        let Some(track) = self.place.cast::<Element>().filter(|_| target == self.place.get())
        else {
            return;
        };
        let across = f64::from(event.client_x()) - track.get_bounding_client_rect().left();
        let axis = props.axis;
        let time = axis.shifted(axis.from, across, axis.steps()[0]);
        props.ui.on.emit(Msg::Open(Some(Overlay::AddFault(Some(time)))));
    }
}

fn focus(grip: Option<DragHandle>) {
    if let Some(grip) = grip {
        dom::focus(&selector(grip));
    }
}
