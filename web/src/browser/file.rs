//! The file that `highwater open` was called with (`crates/cli/src/open/file.js`). The way to it
//! doesn't lead through the browser's storage.

use super::storage;
use crate::library::{Change, OwnScript, ScriptId};
use crate::msg::{Msg, Own};
use highwater_web_messages::secrets::mask;
use wasm_bindgen::prelude::*;
use yew::Callback;

#[wasm_bindgen]
extern "C" {
    type ScriptFile;

    #[wasm_bindgen(method, getter)]
    fn page(this: &ScriptFile) -> u32;

    #[wasm_bindgen(method, getter)]
    fn name(this: &ScriptFile) -> String;

    #[wasm_bindgen(method, getter)]
    fn text(this: &ScriptFile) -> String;

    #[wasm_bindgen(method)]
    fn keep(this: &ScriptFile, text: &str);

    #[wasm_bindgen(method, setter)]
    fn set_tell(this: &ScriptFile, tell: &JsValue);
}

fn file() -> Option<ScriptFile> {
    let file = js_sys::Reflect::get(&super::window(), &"highwaterFile".into()).ok()?;
    file.is_object().then(|| file.unchecked_into())
}

/// The file as one of the reader's scripts.
pub(crate) fn script() -> Option<OwnScript> {
    let file = file()?;
    let id = ScriptId { page: file.page(), number: 0 };
    Some(OwnScript { id, name: file.name(), example: String::new(), text: file.text().into() })
}

/// Begins to save a text. [`listen`] hears whether that worked.
pub(crate) fn keep(text: &str) {
    file().inspect(|file| file.keep(text));
}

/// Tells the engine what becomes of the file.
pub(crate) fn listen(on: &Callback<Msg>) {
    let (Some(file), on) = (file(), on.clone()) else { return };
    let tell = Closure::<dyn Fn(String)>::new(move |news: String| {
        let Some(script) = script() else { return };
        let id = script.id;
        on.emit(Msg::Own(match &*news {
            "changed" => Own::Changed(vec![Change::Keep(script)]),
            "copied" => Own::Changed(vec![Change::Rename(id, script.name)]),
            _ => {
                back_up(script, news == "saved");
                Own::Stored(Some(id), news == "saved")
            }
        }));
    });
    file.set_tell(&tell.into_js_value());
}

/// While the file isn't saved, the browser keeps a copy if it can.
fn back_up(script: OwnScript, is_saved: bool) {
    let id = ScriptId { number: u32::MAX, ..script.id };
    storage::store(match is_saved {
        true => Change::Delete(id),
        false => {
            Change::Keep(OwnScript { id, text: mask(&script.text).into_owned().into(), ..script })
        }
    });
}
