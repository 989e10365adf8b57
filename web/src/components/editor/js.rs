//! The editor module (`web/js/src/editor.js`), loaded when it is wanted.

use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    /// From `web/js/src/start.js`: imports the module once the script is on screen.
    #[wasm_bindgen(catch, js_namespace = highwaterStart, js_name = editor)]
    fn import() -> Result<js_sys::Promise, JsValue>;

    pub type Module;

    #[wasm_bindgen(method, catch, js_name = makeEditor)]
    pub fn make_editor(
        this: &Module,
        parent: &web_sys::Element,
        text: &str,
        label: &str,
        ask: &js_sys::Object,
    ) -> Result<Editor, JsValue>;

    pub type Editor;

    #[wasm_bindgen(method, js_name = setText)]
    pub fn set_text(this: &Editor, text: &str);

    #[wasm_bindgen(method)]
    pub fn replace(this: &Editor, from: u32, to: u32, insert: &str, joins: bool);

    #[wasm_bindgen(method)]
    pub fn point(this: &Editor, places: &[u32]);

    #[wasm_bindgen(method, js_name = setHistory)]
    pub fn set_history(this: &Editor, earlier: &js_sys::Array);

    #[wasm_bindgen(method)]
    pub fn undo(this: &Editor);

    #[wasm_bindgen(method)]
    pub fn redo(this: &Editor);

    #[wasm_bindgen(method, js_name = setDiagnostics)]
    pub fn set_diagnostics(this: &Editor, found: &js_sys::Array);

    #[wasm_bindgen(method, js_name = setNow)]
    pub fn set_now(this: &Editor, line: u32);

    #[wasm_bindgen(method, js_name = setRoles)]
    pub fn set_roles(this: &Editor, roles: Option<&js_sys::Array>);

    #[wasm_bindgen(method, js_name = setFolds)]
    pub fn set_folds(this: &Editor, folds: &js_sys::Array);

    #[wasm_bindgen(method)]
    pub fn jump(this: &Editor, from: u32, to: u32);
}

/// Loads the module; fails where there is no network, or no permission.
pub(crate) async fn load() -> Result<Module, JsValue> {
    let module = JsFuture::from(import()?).await?;
    Ok(module.unchecked_into())
}
