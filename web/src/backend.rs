//! The engine's side of the page: keeps the state, handles the page's messages, and answers its
//! queries. It knows no browser.

use crate::i18n;
use crate::presenter::Memo;
use crate::state::{Opening, State};
use crate::view::{Query, View};
use crate::wire::{Request, Response};

/// The number of no query: the page counts from 1.
const NOBODY: u32 = 0;

pub struct Backend {
    state: State,
    watched: Vec<Watched>,
    response: Response,
}

/// A query, and its last answer.
struct Watched {
    number: u32,
    query: Query,
    memo: Memo,
    view: Option<View>,
}

impl Backend {
    pub fn open(opening: Opening) -> Backend {
        let (state, effects) = State::open(opening);
        let response = Response { effects, ..Response::default() };
        Backend { state, watched: Vec::new(), response }
    }

    /// Handles a request of the page.
    pub fn handle(&mut self, request: Request) {
        match request {
            Request::Msg(msg) => {
                self.response.handled += 1;
                self.response.effects.extend(self.state.update(msg));
            }
            Request::Texts(lang, file) => {
                i18n::load(lang, file.leak());
            }
            Request::Watch(number, query) => {
                let memo = Memo::default();
                self.watched.push(Watched { number, query, memo, view: None });
            }
            Request::Unwatch(number) => self.watched.retain(|watched| watched.number != number),
        }
    }

    /// Carries on with what there is to do; `spare` tells whether there is time left in this slice.
    /// Returns whether there is more.
    pub fn work(&mut self, spare: &mut dyn FnMut() -> bool) -> bool {
        self.response.effects.extend(self.state.work(spare));
        self.state.is_busy()
    }

    /// Does the work of moving the slider to this percentage of the run, and changes nothing: the
    /// views of the response are for no part of the page. Call it only after a response. `None` if
    /// there is no run.
    pub fn rehearse(&mut self, percent: u8) -> Option<Response> {
        let Backend { state, watched, response } = self;
        let mut answer = |state: &State| -> Vec<(u32, View)> {
            let views = watched.iter_mut().filter_map(|it| state.answer(&it.query, &mut it.memo));
            views.map(|view| (NOBODY, view)).collect()
        };
        let views = state.peek(percent, &mut answer)?;
        // The memos must again be those of the views that the page has.
        answer(state);
        Some(Response { handled: response.handled, views, effects: Vec::new() })
    }

    /// What has come about since the last response.
    pub fn respond(&mut self) -> Response {
        for watched in &mut self.watched {
            let view = self.state.answer(&watched.query, &mut watched.memo);
            if let Some(view) = view.filter(|view| watched.view.as_ref() != Some(view)) {
                watched.view = Some(view.clone());
                self.response.views.push((watched.number, view));
            }
        }
        let next = Response { handled: self.response.handled, ..Response::default() };
        std::mem::replace(&mut self.response, next)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::msg::Msg;
    use highwater_protocol::Time;
    use wasm_bindgen_test::wasm_bindgen_test;

    /// The views that a backend sends after this request.
    fn views(backend: &mut Backend, request: Request) -> Vec<(u32, View)> {
        backend.handle(request);
        while backend.work(&mut || true) {}
        backend.respond().views
    }

    #[wasm_bindgen_test(unsupported = test)]
    fn a_rehearsal_changes_no_view() {
        let [plain, rehearsed] = [false, true].map(|rehearses| {
            let fragment = "#p:topic%20a%0Aproducer%20p%20rate=9/s%0Arun%2020s&t=2s".to_owned();
            let mut backend = Backend::open(Opening { fragment, ..Opening::default() });
            assert!(backend.rehearse(50).is_none(), "there is no run yet");
            views(&mut backend, Request::Watch(1, Query::State));
            views(&mut backend, Request::Watch(2, Query::Page));
            if rehearses {
                let views = backend.rehearse(50).expect("a run").views;
                assert!(matches!(views[..], [(NOBODY, _), (NOBODY, _)]));
            }
            views(&mut backend, Request::Msg(Msg::Seek(Time(10_000_000))))
        });
        assert_eq!((plain.len(), plain), (2, rehearsed));
    }
}
