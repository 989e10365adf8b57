//! Writes PNG and GIF files, as a program of its own: `web/js/src/start/pictures.js` loads it.

use highwater_image::{GIF_WIDTH, png_with};
use highwater_scenario::link::picture::fragment_in;
use wasm_bindgen::prelude::*;

/// A PNG with the script that an SVG carries.
#[wasm_bindgen(js_name = withScript)]
pub fn with_script(png: &[u8], svg: &str) -> Vec<u8> {
    png_with(png, &fragment_in(svg.as_bytes(), svg).and_then(Result::ok).unwrap_or_default())
}

#[wasm_bindgen]
pub struct Gif(highwater_image::Gif);

#[wasm_bindgen]
impl Gif {
    pub fn width() -> u16 {
        GIF_WIDTH
    }

    #[wasm_bindgen(constructor)]
    pub fn new(height: u16) -> Result<Gif, JsError> {
        Ok(Gif(highwater_image::Gif::new(GIF_WIDTH, height)?))
    }

    pub fn add(&mut self, rgba: &[u8], millis: u32) -> Result<(), JsError> {
        Ok(self.0.add(rgba, millis)?)
    }

    pub fn finish(self) -> Result<Vec<u8>, JsError> {
        Ok(self.0.finish()?)
    }
}

fn main() {
    std::panic::set_hook(Box::new(|info| wasm_bindgen::throw_str(&info.to_string())));
}
