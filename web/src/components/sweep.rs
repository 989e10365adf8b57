//! Shows the table of runs, which is another program (`crate::table`), and waits for that to load.

use crate::browser::{clock, dom};
use crate::msg::{Desk, Msg, Overlay};
use crate::shared::Shared;
use crate::store::{Store, Ui};
use crate::view::{Query, View};
use crate::wire::{Request, decode, encode};
use highwater_web_messages::sweep::Frame;
use js_sys::{Function, Uint8Array};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// From `web/js/src/start/sweeps.js`. Takes the bytes of an `Option<Frame>`.
    #[wasm_bindgen(js_namespace = highwaterStart, js_name = showTable)]
    fn show_table(frame: &[u8], lang: &str, hear: &Function);
}

#[derive(Properties, PartialEq)]
pub(crate) struct SweepProps {
    pub store: Store,
    pub ui: Ui,
    pub overlay: Option<Overlay>,
}

pub(crate) enum Heard {
    /// `None` if the table's program hasn't loaded.
    Table(Option<Msg>),
    /// The answer to a query of the page, or of the guest with this fragment.
    View(String, Shared<View>),
    Again,
}

pub(crate) struct SweepPanel {
    frame: Frame,
    has_failed: bool,
    /// The number of its query, and the request that ends its guest.
    query: u32,
    dismiss: Option<Request>,
}

thread_local! {
    /// The table can speak after its panel has gone.
    static HEAR: RefCell<Callback<Option<Msg>>> = RefCell::default();
    static LISTENER: Function = {
        let hear = |bytes: Option<Uint8Array>| {
            HEAR.with_borrow(Clone::clone).emit(bytes.map(|it| decode(&it.to_vec())));
        };
        Closure::<dyn Fn(_)>::new(hear).into_js_value().unchecked_into()
    };
}

fn show(frame: Option<&Frame>, ui: &Ui) {
    LISTENER.with(|hear| show_table(&encode(&frame), ui.lang.tag(), hear));
}

impl SweepPanel {
    /// The engine runs the cell's script as its guest.
    fn explain(&mut self, context: &Context<Self>, fragment: String) {
        let (guest, link) = (Store::aside(), context.link().clone());
        let own = guest.clone();
        let hear = Callback::from(move |response| drop(own.hear(response)));
        self.dismiss = Some(context.props().store.invite(&guest, fragment.clone(), hear));
        guest.watch(Query::Verdict, move |(_, view)| {
            link.send_message(Heard::View(fragment.clone(), view));
        });
    }
}

impl Component for SweepPanel {
    type Message = Heard;
    type Properties = SweepProps;

    fn create(context: &Context<Self>) -> SweepPanel {
        HEAR.set(context.link().callback(Heard::Table));
        let link = context.link().clone();
        let query = context.props().store.watch(Query::Sweep, move |(_, view)| {
            link.send_message(Heard::View(String::new(), view));
        });
        SweepPanel { frame: Frame::default(), has_failed: false, query, dismiss: None }
    }

    fn update(&mut self, context: &Context<Self>, heard: Heard) -> bool {
        match heard {
            Heard::Table(None) => self.has_failed = true,
            Heard::Again => self.has_failed = false,
            Heard::Table(Some(Msg::ExplainSwept(fragment))) => self.explain(context, fragment),
            Heard::Table(Some(msg)) => context.props().ui.on.emit(msg),
            Heard::View(fragment, view) => match &*view {
                View::Sweep(opening) => self.frame.opening.clone_from(opening),
                View::Verdict(own) => self.frame.reason = Some(fragment).zip(own.second.clone()),
                _ => {}
            },
        }
        true
    }

    fn rendered(&mut self, context: &Context<Self>, _: bool) {
        let SweepProps { ui, overlay, .. } = context.props();
        (self.frame.lang, self.frame.embed) = (ui.lang, ui.embed);
        self.frame.overlay.clone_from(overlay);
        if self.frame.opening.number > 0 && !self.has_failed {
            show(Some(&self.frame), ui);
        }
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let ui = &context.props().ui;
        // `highwater_words::texts` would put the code for every table of texts into the first load.
        let (t, bring) = (highwater_words::sweep(ui.lang), highwater_words::bring(ui.lang));
        html! {
            <div class="panel banner before-table" role="status">
                if self.has_failed {
                    { t.not_loaded }
                    <button onclick={context.link().callback(|_| Heard::Again)} data-testid="again">
                        { bring.try_again }
                    </button>
                } else {
                    <progress aria-label={t.running}></progress>
                }
                <button onclick={ui.say(Msg::Desk(Desk::Script))}>
                    { highwater_words::page(ui.lang).close }
                </button>
            </div>
        }
    }

    fn destroy(&mut self, context: &Context<Self>) {
        let SweepProps { store, ui, .. } = context.props();
        store.unwatch(self.query);
        self.dismiss.take().into_iter().for_each(|dismiss| store.request(dismiss));
        show(None, ui);
        if dom::has_focus(dom::query("#table").map(Into::into)) {
            clock::next_frame(|_| dom::focus("#cluster"));
        }
    }
}
