//! The texts of the page in its languages.

pub use highwater_words::{Lang, PageTexts as Texts, is_loaded, load};

pub fn texts(lang: Lang) -> &'static Texts {
    highwater_words::page(lang)
}

/// The languages, in the order of the menu.
pub const LANGS: [Lang; 3] = [Lang::En, Lang::ZhHans, Lang::ZhHant];

pub fn name(lang: Lang) -> &'static str {
    match lang {
        Lang::En => "English",
        Lang::ZhHans => "简体中文",
        Lang::ZhHant => "繁體中文",
    }
}
