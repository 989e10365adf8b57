//! What a browser must do as every other machine does. `calls.md` has the tests of the interface.

use highwater_wasm::{all_presets, trace_hash_of};
use js_sys::Reflect;
use wasm_bindgen::JsValue;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_dedicated_worker);

/// Written by the native test `crates/scenario/tests/trace_hashes.rs`.
const HASHES: &str = include_str!("../../scenario/tests/goldens/trace-hashes.txt");

/// Every preset runs in wasm to the very hash that it has natively.
#[wasm_bindgen_test]
fn runs_are_as_they_are_natively() {
    highwater_wasm::load_languages();
    let text = |value: &JsValue, key: &str| {
        Reflect::get(value, &key.into()).ok().and_then(|text| text.as_string()).expect("a text")
    };
    let presets =
        js_sys::Array::from(&all_presets(None).expect("no argument is wrong")).to_vec().into_iter();
    let hash = |preset: JsValue| {
        let hash = trace_hash_of(text(&preset, "script").into()).expect("it runs");
        format!("{} {hash}\n", text(&preset, "id"))
    };
    assert_eq!(presets.map(hash).collect::<String>(), HASHES);
}
