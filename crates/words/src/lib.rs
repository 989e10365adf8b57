//! Every text that readers see, in each language.
//!
//! The texts are data: `texts/en.ftl` and a file beside it for each other language. The build makes
//! a struct of them with a field for each, and fails where a language lacks one, has one too many,
//! or shows other values than English.
//!
//! Programs contain every language. The page contains none (the feature `files`), and [`load`]s
//! the one that its reader chooses.

#![allow(clippy::too_many_lines)] // the build makes a table of all texts
#![expect(unsafe_code, reason = "`table` takes a list of texts for a struct of them")]

mod fill;
mod lang;
mod text;
mod words;

pub use fill::{count, fill, is_ideograph};
pub use lang::Lang;
pub use text::Text;

use std::sync::OnceLock;

include!(concat!(env!("OUT_DIR"), "/texts.rs"));

/// The languages as the build writes them, in the order of [`Lang`].
pub const FILES: [&str; 3] = [
    include_str!(concat!(env!("OUT_DIR"), "/en.txt")),
    include_str!(concat!(env!("OUT_DIR"), "/zh-Hans.txt")),
    include_str!(concat!(env!("OUT_DIR"), "/zh-Hant.txt")),
];

/// Something for each language, once it is needed, in the order of [`Lang`].
type ByLang<T> = [OnceLock<T>; 3];

static LOADED: ByLang<&'static str> = [const { OnceLock::new() }; 3];

/// All texts in a language; in another one while that is not loaded.
///
/// # Panics
/// If no language is loaded.
pub fn texts(lang: Lang) -> &'static Texts {
    static ALL: ByLang<Texts> = [const { OnceLock::new() }; 3];
    let (lang, _) = available(lang);
    ALL[lang as usize].get_or_init(|| all(lang))
}

pub fn is_loaded(lang: Lang) -> bool {
    file(lang).is_some()
}

/// Takes the texts of a language from its file. False if that is cut short, or was made for
/// another program.
pub fn load(lang: Lang, text: &'static str) -> bool {
    let mut lines = text.lines();
    let fits = lines.next() == Some(EDITION) && lines.count() == COUNT;
    if fits {
        LOADED[lang as usize].get_or_init(|| text);
    }
    fits
}

fn file(lang: Lang) -> Option<&'static str> {
    if cfg!(all(feature = "files", not(feature = "all-languages"))) {
        LOADED[lang as usize].get().copied()
    } else {
        Some(FILES[lang as usize])
    }
}

/// This language, or else the first that is loaded, with its file.
fn available(lang: Lang) -> (Lang, &'static str) {
    let mut choice = std::iter::once(lang).chain(Lang::ALL.map(|(lang, _)| lang));
    choice.find_map(|lang| Some((lang, file(lang)?))).expect("a language is loaded")
}

/// One part's texts in a language. In its file, `before` texts stand before them. Code that filled
/// each field by itself would add 6 kB to what the page loads first.
///
/// # Safety
/// `T` is a `#[repr(C)]` struct whose fields are all `&'static str`.
unsafe fn table<T>(lang: Lang, before: usize) -> &'static T {
    let texts = &lines(lang)[before..][..size_of::<T>() / size_of::<&str>()];
    // SAFETY: such a struct is laid out like an array, and there is a text for each field.
    unsafe { &*texts.as_ptr().cast() }
}

fn lines(lang: Lang) -> &'static [&'static str] {
    static LINES: ByLang<Vec<&str>> = [const { OnceLock::new() }; 3];
    let (lang, file) = available(lang);
    // The first line says which texts they are.
    LINES[lang as usize].get_or_init(|| file.lines().skip(1).collect())
}
