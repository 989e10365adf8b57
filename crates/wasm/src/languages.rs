//! The package contains every language. The module of a figure contains English, and
//! `element/languages.js` gives it the others.

use highwater_words::Lang;
use std::sync::Once;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = console)]
    fn warn(message: &str);
}

/// Loads the texts that the module contains. It shares its crates with the page, which has none.
#[wasm_bindgen(start, private)]
pub fn load_languages() {
    #[cfg(feature = "tools")]
    for ((lang, _), file) in Lang::ALL.into_iter().zip(highwater_words::FILES) {
        highwater_words::load(lang, file);
    }
    #[cfg(not(feature = "tools"))]
    highwater_words::load(Lang::En, const { highwater_words::PAGE_FILES[Lang::En as usize] });
}

/// Loads the file of a language, unless that is from another build.
#[cfg(not(feature = "tools"))]
#[wasm_bindgen(js_name = figureLanguage, skip_typescript)]
pub fn load(tag: &str, texts: Option<String>) {
    if let Some((lang, texts)) = Lang::from_tag(tag).zip(texts) {
        highwater_words::load(lang, texts.leak());
    }
}

/// The language if its texts are there. Otherwise English, and the console says what is missing.
pub(crate) fn available(lang: Lang) -> Lang {
    static WARNED: [Once; Lang::ALL.len()] = [const { Once::new() }; Lang::ALL.len()];
    if highwater_words::is_loaded(lang) {
        return lang;
    }
    WARNED[lang as usize].call_once(|| {
        warn(&format!(
            "<high-water> is in English, because highwater_figure_{}.js didn't load. \
             Put that file beside high-water.js, both from the same release as the engine.",
            lang.tag()
        ));
    });
    Lang::En
}
