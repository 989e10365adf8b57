//! The page's side of the engine: sends the reader's messages, and redraws the parts of the page
//! whose answers have changed.

use crate::browser::{clipboard, dom};
use crate::i18n::{self, Lang, Texts};
use crate::msg::{Effect, Msg};
use crate::shared::Shared;
use crate::view::{Page, Query, View};
use crate::wire::{Request, Response};
use highwater_protocol::Time;
use std::cell::{Cell, OnceCell, RefCell};
use yew::prelude::*;

/// The connection to the engine, and the parts that have queries.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Store(Shared<Held>);

/// Takes the number of a query, and its answer.
type Part = Callback<(u32, Shared<View>)>;

#[derive(Default)]
struct Held {
    /// Takes requests to the engine.
    connection: OnceCell<Callback<Vec<Request>>>,
    /// Requests that leave together.
    outbox: RefCell<Vec<Request>>,
    /// The number of the last query.
    queries: Cell<u32>,
    /// The parts by the numbers of their queries.
    parts: RefCell<Vec<(u32, Part)>>,
    /// Queries without an answer so far.
    open: RefCell<Vec<u32>>,
    /// The answer to [`Query::Page`], and the number of that query.
    page: RefCell<Option<(u32, Shared<View>)>>,
    /// How many messages were sent, and how many of them the engine has handled.
    sent: Cell<u32>,
    handled: Cell<u32>,
    /// How many messages are not ready to be sent yet.
    coming: Cell<u32>,
    /// The number of the last message about a change of the address.
    navigated: Cell<u32>,
    /// Whether Yew has drawn every answer. It can take some frames for that.
    drawn: Cell<bool>,
    /// Has the root of the page drawn again: see [`use_root`].
    root: OnceCell<UseForceUpdateHandle>,
    /// The callbacks of [`use_measure`].
    measures: RefCell<Vec<Callback<()>>>,
    busy: Cell<bool>,
    /// Whether it serves only a part of the page, and so never marks the page as busy.
    is_aside: bool,
    /// The engine's guest: its number, and what takes its responses.
    guest: RefCell<(u32, Callback<Response>)>,
    /// The number of the last message that went to another instant, until the engine is there.
    sought: Cell<Option<(u32, Time)>>,
}

impl Store {
    /// A store for a part of the page that has another source than the reader's script.
    pub(crate) fn aside() -> Store {
        Store(Shared::new(Held { is_aside: true, ..Held::default() }))
    }

    /// Has the engine run the script of a fragment for the store `guest`. Returns the way to end
    /// that.
    pub(crate) fn invite(
        &self,
        guest: &Store,
        fragment: String,
        hear: Callback<Response>,
    ) -> Request {
        let (number, host) = (self.0.guest.borrow().0 + 1, self.clone());
        self.0.guest.replace((number, hear));
        self.request(Request::Invite(number, fragment));
        guest.connect(Callback::from(move |requests: Vec<Request>| {
            requests.into_iter().for_each(|it| host.request(Request::Guest(number, Box::new(it))));
        }));
        Request::Dismiss(number)
    }

    /// Sends all requests to the engine this way, those made before too.
    pub(crate) fn connect(&self, connection: Callback<Vec<Request>>) {
        if self.0.connection.set(connection).is_ok() {
            self.flush();
        }
    }

    pub(crate) fn send(&self, msg: Msg) {
        if msg.is_once() && dom::is_repeated_click() {
            return;
        }
        let held = &self.0;
        let number = held.sent.get() + u32::from(msg.is_awaited());
        held.sent.set(number);
        if matches!(msg, Msg::Fragment(_)) {
            held.navigated.set(number);
        }
        if let Msg::Share(form) = msg {
            clipboard::reserve_for(form);
        }
        let sought = match msg {
            Msg::Seek(time) => Some((number, time)),
            _ => None,
        };
        self.request(Request::Msg(msg));
        if sought.is_some() {
            held.sought.set(sought);
            self.redraw_page();
        }
    }

    /// Keeps the page busy from now on, until the engine has handled the message.
    pub(crate) fn send_when_ready(&self, msg: impl Future<Output = Msg> + 'static) {
        self.0.coming.update(|count| count + 1);
        self.tell_whether_settled();
        let store = self.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let msg = msg.await;
            store.0.coming.update(|count| count - 1);
            store.send(msg);
        });
    }

    /// Requests of the same moment leave together.
    pub(crate) fn request(&self, request: Request) {
        self.0.outbox.borrow_mut().push(request);
        self.tell_whether_settled();
        if self.0.outbox.borrow().len() == 1 {
            let store = self.clone();
            wasm_bindgen_futures::spawn_local(async move { store.flush() });
        }
    }

    fn flush(&self) {
        if let Some(connection) = self.0.connection.get() {
            let requests = self.0.outbox.take();
            if !requests.is_empty() {
                connection.emit(requests);
            }
        }
    }

    /// Has a query answered, and again whenever the answer has changed. Returns its number.
    pub(crate) fn watch(&self, query: Query, then: impl Fn((u32, Shared<View>)) + 'static) -> u32 {
        let number = self.0.queries.get() + 1;
        self.0.queries.set(number);
        self.0.parts.borrow_mut().push((number, Callback::from(then)));
        self.0.open.borrow_mut().push(number);
        self.request(Request::Watch(number, query));
        number
    }

    pub(crate) fn unwatch(&self, number: u32) {
        self.0.parts.borrow_mut().retain(|(own, _)| *own != number);
        self.0.open.borrow_mut().retain(|own| *own != number);
        self.request(Request::Unwatch(number));
    }

    /// Has a query answered once.
    pub(crate) fn ask(&self, query: Query, then: impl Fn(&View) + 'static) {
        let store = self.clone();
        self.watch(query, move |(number, view)| {
            store.unwatch(number);
            then(&view);
        });
    }

    /// How many messages were sent to the engine.
    pub(crate) fn sent(&self) -> u32 {
        self.0.sent.get()
    }

    /// How many messages the engine has handled.
    pub(crate) fn handled(&self) -> u32 {
        self.0.handled.get()
    }

    /// Whether the reader has gone to an address that the engine has not read yet.
    pub(crate) fn has_unread_address(&self) -> bool {
        self.0.navigated.get() > self.handled()
    }

    /// The instant to which the reader has moved, as long as the engine has not followed.
    pub(crate) fn sought(&self) -> Option<Time> {
        self.0.sought.get().map(|(_, time)| time)
    }

    /// The page as a whole, once the engine has said what it is.
    pub(crate) fn page(&self) -> Option<Page> {
        self.0.page.borrow().as_ref().and_then(|(_, view)| page(view))
    }

    /// Whether the engine has handled every message, and every part shows the answer to its query.
    pub(crate) fn is_settled(&self) -> bool {
        let is_handled = self.handled() == self.sent() && self.0.coming.get() == 0;
        self.0.drawn.get() && self.0.open.borrow().is_empty() && is_handled
    }

    /// Marks the page as busy until it shows the engine's answers. Tests wait for that.
    fn tell_whether_settled(&self) {
        if self.0.busy.get() && self.is_settled() {
            let measures = self.0.measures.borrow().clone();
            measures.iter().for_each(|measure| measure.emit(()));
        }
        let busy = !self.is_settled();
        if self.0.busy.replace(busy) != busy && !self.0.is_aside {
            dom::set_root("data-busy", busy.then_some(""));
        }
    }

    /// Takes over the answers of the engine. Returns what the browser has to do next.
    pub(crate) fn hear(&self, response: Response) -> Vec<Effect> {
        let held = &self.0;
        held.handled.set(response.handled);
        for (number, view) in response.views {
            held.open.borrow_mut().retain(|own| *own != number);
            self.answer(number, Shared::new(view));
        }
        if held.sought.get().is_some_and(|(number, _)| number <= response.handled) {
            held.sought.set(None);
            self.redraw_page();
        }
        self.tell_whether_settled();
        let (number, hear) = held.guest.borrow().clone();
        response.guest.into_iter().filter(|it| it.0 == number).for_each(|(_, own)| hear.emit(*own));
        response.effects
    }

    fn answer(&self, number: u32, view: Shared<View>) {
        let part = self.0.parts.borrow().iter().find(|(own, _)| *own == number).cloned();
        let Some((_, part)) = part else { return };
        if matches!(*view, View::Page(_)) {
            self.0.page.replace(Some((number, view.clone())));
        }
        part.emit((number, view));
        self.redraw();
    }

    /// Keeps the page busy until Yew has drawn the parts whose state was just set.
    pub(crate) fn redraw(&self) {
        self.0.drawn.set(false);
        self.0.root.get().into_iter().for_each(UseForceUpdateHandle::force_update);
    }

    fn redraw_page(&self) {
        let page = self.0.page.borrow().clone();
        page.into_iter().for_each(|(number, view)| self.answer(number, view));
    }
}

fn page(view: &View) -> Option<Page> {
    match view {
        View::Page(page) => Some((**page).clone()),
        _ => None,
    }
}

/// Tells the store when its answers are drawn. Yew runs the effect of the root after it has drawn
/// all parts, and after their effects, which make their queries.
#[hook]
pub(crate) fn use_root(store: &Store) {
    let (store, redraw) = (store.clone(), use_force_update());
    use_effect(move || {
        store.0.root.get_or_init(|| redraw);
        store.0.drawn.set(true);
        store.tell_whether_settled();
    });
}

/// Calls `measure` before the page stops being busy. An answer can resize another part, as a longer
/// verdict does the charts, and a `ResizeObserver` only reports that with the next frame.
#[hook]
pub(crate) fn use_measure(measure: Callback<()>) {
    let store = use_store();
    use_effect_with(measure, move |measure| {
        let measure = measure.clone();
        store.0.measures.borrow_mut().push(measure.clone());
        move || store.0.measures.borrow_mut().retain(|other| *other != measure)
    });
}

/// The store of the page.
#[hook]
pub(crate) fn use_store() -> Store {
    use_context().expect("every part is on a page with a store")
}

/// What every part of the page knows, and how it says what the reader does.
#[derive(Clone, PartialEq)]
pub(crate) struct Ui {
    pub lang: Lang,
    /// In a frame of another page there are no lists and no editor.
    pub embed: bool,
    /// What is shown comes from an earlier text.
    pub stale: bool,
    pub on: Callback<Msg>,
}

impl Ui {
    /// A handler that says this.
    pub(crate) fn say<E: 'static>(&self, msg: Msg) -> Callback<E> {
        self.on.reform(move |_| msg.clone())
    }

    /// A handler that says what was chosen or written in a field.
    pub(crate) fn value<E: AsRef<Event> + 'static>(
        &self,
        msg: impl Fn(String) -> Msg + 'static,
    ) -> Callback<E> {
        self.on.reform(move |event: E| msg(dom::value(event.as_ref())))
    }

    /// A handler that may, or may not, ask for something.
    pub(crate) fn maybe<E: 'static>(
        &self,
        asks: impl Fn(E) -> Option<Msg> + 'static,
    ) -> Callback<E> {
        let on = self.on.clone();
        Callback::from(move |event| asks(event).into_iter().for_each(|msg| on.emit(msg)))
    }
}

/// What the part knows, and the texts in the reader's language.
#[hook]
pub(crate) fn use_ui() -> (Ui, &'static Texts) {
    let ui: Ui = use_context().expect("every part is on a page");
    let x = i18n::texts(ui.lang);
    (ui, x)
}

/// Whether something is on, at first not, and a handler that switches it.
#[hook]
pub(crate) fn use_switch<E: 'static>() -> (bool, Callback<E>) {
    let on = use_state(|| false);
    (*on, Callback::from(move |_| on.set(!*on)))
}

/// The element of something that a button opens over the page. It stands beside the button, in the
/// same element, and names it as `data-opener`: see [`dom::opener`]. If it has the focus when it
/// goes, the focus returns to the button; it can be closed before it has opened.
#[hook]
pub(crate) fn use_popup(opener: &str) -> NodeRef {
    let node = use_node_ref();
    let (popup, opener) = (node.clone(), opener.to_owned());
    use_effect_with((), move |()| {
        move || {
            if dom::has_focus(popup.cast()) {
                dom::focus(&opener);
            }
        }
    });
    node
}

/// The answer to a part's query; [`View::Nothing`] at first. The part is drawn again when it
/// changes. If it asks something else, it goes on showing the last answer until that is answered.
#[hook]
pub(crate) fn use_view(query: Query) -> Shared<View> {
    let store = use_store();
    let view = use_state(Shared::<View>::default);
    let shown = view.setter();
    use_effect_with(query, move |query| {
        let number = match query {
            Query::Nothing => {
                shown.set(Shared::default());
                None
            }
            query => Some(store.watch(query.clone(), move |(_, view)| shown.set(view))),
        };
        move || number.into_iter().for_each(|number| store.unwatch(number))
    });
    (*view).clone()
}

/// The page as a whole, once the engine has said what it is.
#[hook]
pub(crate) fn use_page() -> Option<Page> {
    page(&use_view(Query::Page))
}
