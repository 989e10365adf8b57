//! Shows how far a GIF has come. Closing the dialog cancels it.

use super::dialogs::Dialog;
use crate::browser::picture;
use crate::msg::{Msg, Share};
use crate::store::{use_store, use_ui};
use crate::view::{Query, View};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct GifProps {
    /// Of the file.
    pub name: String,
}

#[component]
pub(crate) fn GifDialog(props: &GifProps) -> Html {
    let ((ui, x), store) = (use_ui(), use_store());
    let percent = use_state_eq(|| None::<u32>);
    let (show, on, name) = (percent.setter(), ui.on.clone(), props.name.clone());
    use_effect_with((), move |()| {
        let is_wanted = Rc::new(Cell::new(true));
        let is_open = Rc::clone(&is_wanted);
        store.ask(Query::Film(picture::theme()), move |view| {
            let frames = if let View::Film(frames) = view { frames.clone() } else { Vec::new() };
            let (show, on, name) = (show.clone(), on.clone(), name.clone());
            let (goes_on, is_wanted) = (Rc::clone(&is_wanted), Rc::clone(&is_wanted));
            let progress = move |percent| {
                show.set(Some(percent));
                goes_on.get()
            };
            wasm_bindgen_futures::spawn_local(async move {
                let address = picture::gif(&frames, progress).await;
                if is_wanted.get() {
                    on.emit(Msg::Saved(Share::Gif, picture::save_if_made(address, &name)));
                }
            });
        });
        move || is_open.set(false)
    });
    html! {
        <Dialog class="copy gif" title={x.gif_drawing} id="gif">
            <progress max="100" value={percent.map(|it| it.to_string())} aria-label={x.gif_drawing}>
            </progress>
            <button onclick={ui.say(Msg::Open(None))} data-testid="cancel-gif">
                { x.gif_cancel }
            </button>
        </Dialog>
    }
}
