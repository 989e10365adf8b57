//! What leaves the table, and the setups that come into it.

use super::{SESSION, ask, change, now};
use crate::app::effects::save_text;
use crate::brought::Heard;
use crate::browser::brought::{self, Readers};
use crate::browser::{clipboard, picture};
use crate::msg::{Msg, Overlay, Share};
use highwater_web_sweeps::view::{Ask, Form, Part};

pub(super) fn export(form: Form) {
    if let Form::Markdown(_) = form {
        clipboard::reserve(clipboard::TEXT);
    }
    if let Some(text) = SESSION.with_borrow(|session| session.export(&form)) {
        wasm_bindgen_futures::spawn_local(hand_out(form, text));
    }
}

async fn hand_out(form: Form, text: String) {
    let (engine, lang) = (now().page, now().lang);
    let (share, address, name) = match form {
        Form::Markdown(_) if clipboard::copy(&text).await => {
            return change(|it| it.status = highwater_words::sweep(lang).copied.to_owned());
        }
        Form::Markdown(_) => return engine.emit(Msg::Open(Some(Overlay::Copy(Share::Page, text)))),
        Form::Csv => return save_text(text, "table.csv", &engine),
        Form::Json => return save_text(text, "table.json", &engine),
        Form::Picture { is_png: true, .. } => (Share::Png, picture::png(&text).await, "table.png"),
        Form::Picture { .. } => (Share::Svg, Some(picture::svg(&text)), "table.svg"),
    };
    match picture::save_if_made(address, name) {
        crate::msg::Saved::File => {}
        other => engine.emit(Msg::Saved(share, other)),
    }
}

/// A setup can hold passwords and host names. So only its script gets into the table.
pub(super) fn import(part: Part, text: &str) {
    let lang = now().lang;
    let readers = Readers::start(lang, hear_readers);
    readers.ask(
        [brought::file(highwater_words::bring(lang).pasted, text)].into_iter(),
        false,
        None,
    );
    change(|it| {
        it.status = highwater_words::bring(lang).reading.to_owned();
        it.importing.replace((readers, part)).into_iter().for_each(|(earlier, _)| earlier.stop());
    });
}

fn hear_readers(reply: brought::Reply) {
    let lang = now().lang;
    let no_setup = highwater_words::sweep(lang).no_setup;
    let fragment = match reply {
        brought::Reply::Progress(_) => return,
        brought::Reply::Failed => Err(highwater_words::bring(lang).not_loaded),
        brought::Reply::Heard(Heard::Script(fragment)) => Ok(fragment),
        brought::Reply::Heard(Heard::Answer(answer))
            if answer.subject == crate::brought::Subject::Setup =>
        {
            answer.script.ok_or(no_setup)
        }
        brought::Reply::Heard(_) => Err(no_setup),
    };
    let Some((readers, part)) = super::TABLE.with_borrow_mut(|it| it.importing.take()) else {
        return;
    };
    readers.stop();
    match fragment {
        Ok(fragment) => ask(Ask::Take(part, fragment)),
        Err(why) => change(|it| it.status = why.to_owned()),
    }
}
