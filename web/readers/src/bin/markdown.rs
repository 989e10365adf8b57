//! The parser of lessons as a small program of its own: `web/js/src/start/markdown.js` loads it.

use highwater_web_messages::msg::Markdown;
use highwater_web_messages::wire::encode;
use wasm_bindgen::prelude::*;

/// Returns the bytes of a [`Markdown`].
#[wasm_bindgen]
pub fn parse(text: &str) -> Vec<u8> {
    encode(&Markdown::parse(text))
}

fn main() {
    std::panic::set_hook(Box::new(|info| wasm_bindgen::throw_str(&info.to_string())));
}
