//! The engine's side of the page: keeps the state, handles the page's messages, and answers its
//! queries. It knows no browser.

use crate::i18n;
use crate::msg::Msg;
use crate::presenter::Memo;
use crate::state::State;
use crate::view::Query;
use crate::wire::{Opening, Request, Response};

pub struct Backend {
    state: State,
    watched: Vec<Watched>,
    response: Response,
    guest: Option<(u32, Box<Backend>)>,
}

/// A query, and its last answer.
struct Watched {
    number: u32,
    query: Query,
    memo: Memo,
    /// Encoded: comparing bytes takes much less code than cloning and comparing views.
    view: Vec<u8>,
}

impl Backend {
    pub fn open(opening: Opening) -> Backend {
        let (state, effects) = State::open(opening);
        let response = Response { effects, ..Response::default() };
        Backend { state, watched: Vec::new(), response, guest: None }
    }

    /// Handles a request of the page.
    pub fn handle(&mut self, request: Request) {
        match request {
            Request::Msg(msg) => {
                self.response.handled += u32::from(msg.is_awaited());
                // The reader typed this without having seen the edits that haven't been sent yet.
                if matches!(msg, Msg::Text(_) | Msg::Stepped(_)) {
                    self.response.effects.retain(|effect| !effect.edits_text());
                }
                // The addresses that haven't been sent yet are for the entry that the reader left.
                if matches!(msg, Msg::Fragment(_)) {
                    self.response.effects.retain(|effect| !effect.edits_history());
                }
                self.response.effects.extend(self.state.update(msg));
            }
            Request::Texts(lang, file) => {
                i18n::load(lang, file.leak());
            }
            Request::Watch(number, query) => {
                let memo = Memo::default();
                self.watched.push(Watched { number, query, memo, view: Vec::new() });
            }
            Request::Unwatch(number) => self.watched.retain(|watched| watched.number != number),
            Request::Invite(number, fragment) => {
                let opening =
                    Opening { embed: true, fragment, lang: self.state.lang, ..Opening::default() };
                let mut guest = Box::new(Backend::open(opening));
                guest.state.is_guest = true;
                self.guest = Some((number, guest));
            }
            Request::Dismiss(number) => drop(self.guest.take_if(|(own, _)| *own == number)),
            Request::Guest(number, request) => {
                if let Some((_, guest)) = self.guest.as_mut().filter(|(own, _)| *own == number) {
                    guest.handle(*request);
                }
            }
        }
    }

    /// Carries on with what there is to do; `spare` tells whether there is time left in this slice.
    /// Returns whether there is more.
    pub fn work(&mut self, spare: &mut dyn FnMut() -> bool) -> bool {
        let is_guest_busy = self.guest.as_mut().is_some_and(|(_, guest)| guest.work(spare));
        self.response.effects.extend(self.state.work(spare));
        is_guest_busy || self.state.is_busy()
    }

    /// What has come about since the last response.
    pub fn respond(&mut self) -> Response {
        for watched in &mut self.watched {
            let Some(view) = self.state.answer(&watched.query, &mut watched.memo) else { continue };
            if std::mem::replace(&mut watched.view, crate::wire::encode(&view)) != watched.view {
                self.response.views.push((watched.number, view));
            }
        }
        self.response.guest =
            self.guest.as_mut().map(|(number, it)| (*number, Box::new(it.respond())));
        let next = Response { handled: self.response.handled, ..Response::default() };
        std::mem::replace(&mut self.response, next)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::msg::{Effect, Own};
    use crate::view::View;

    #[test]
    fn a_guest_runs_its_own_script_and_is_neither_stored_nor_linked() {
        let mut backend = Backend::open(Opening::default());
        backend.handle(Request::Invite(7, "#p:topic%20guest%0Arun%202s".to_owned()));
        for request in [Request::Watch(1, Query::Page), Request::Msg(Msg::Remember)] {
            backend.handle(Request::Guest(7, Box::new(request)));
        }
        while backend.work(&mut || true) {}
        let (number, guest) = backend.respond().guest.unwrap();
        let [(1, View::Page(page))] = &guest.views[..] else { panic!("{:?}", guest.views) };
        assert_eq!((number, page.run.as_ref().unwrap().end.0), (7, 2_000_000));
        let keeps = |it: &Effect| matches!(it, Effect::Store(_) | Effect::SetFragment(_));
        assert!(!guest.effects.iter().any(keeps) && !backend.state.text.contains("guest"));
    }

    #[test]
    fn what_the_reader_typed_last_is_not_replaced_by_an_earlier_edit() {
        let edits = |messages: &[Msg]| {
            let mut backend = Backend::open(Opening::default());
            backend.respond();
            messages.iter().for_each(|msg| backend.handle(Request::Msg(msg.clone())));
            backend.respond().effects.into_iter().filter(Effect::edits_text).count()
        };
        let (import, typed) = (Msg::Own(Own::Import("run 1s".into())), Msg::Text("run 2s".into()));
        assert_eq!(edits(&[typed.clone(), import.clone()]), 1);
        assert_eq!(edits(&[import, typed]), 0);
    }

    #[test]
    fn an_address_is_not_sent_after_the_reader_has_left_its_entry() {
        let edits = |messages: [Msg; 2]| {
            let mut backend = Backend::open(Opening::default());
            messages.into_iter().for_each(|msg| backend.handle(Request::Msg(msg)));
            backend.respond().effects.into_iter().filter(Effect::edits_history).count()
        };
        let back = || Msg::Fragment("#p:run%202s".to_owned());
        assert_eq!(edits([back(), Msg::Remember]), 1);
        assert_eq!(edits([Msg::Remember, back()]), 0);
    }
}
