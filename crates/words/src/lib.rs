//! Every text that readers see, in each language.
//!
//! The texts are data: `texts/en.ftl` and a file beside it for each other language. The build makes
//! a struct of them with a field for each, and fails where a language lacks one, has one too many,
//! or shows other values than English.
//!
//! Programs contain every language. The page contains none (the feature `files`), and [`load`]s
//! the one that its reader chooses.

#![allow(clippy::too_many_lines)] // the build makes a table of all texts

mod fill;
mod lang;
mod text;
mod words;

pub use fill::{count, fill, is_ideograph};
pub use lang::Lang;
pub use text::Text;

use std::str::Lines;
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

/// Takes the texts of a language from its file. False if that was made for another program.
pub fn load(lang: Lang, text: &'static str) -> bool {
    let fits = text.lines().next() == Some(EDITION);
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

/// One part's texts in a language. In its file, `before` texts stand before them.
fn table<T>(
    lang: Lang,
    tables: &'static ByLang<T>,
    before: usize,
    read: fn(&mut Lines<'static>) -> T,
) -> &'static T {
    let (lang, file) = available(lang);
    tables[lang as usize].get_or_init(|| {
        let mut lines = file.lines();
        // The first line says which texts they are.
        lines.nth(before);
        read(&mut lines)
    })
}

/// Reads one text into its place. There is a call for each text, and the page loads them all before
/// its first picture: they are as short as calls can be.
#[inline(never)]
fn next(lines: &mut Lines<'static>, text: &mut &'static str) {
    *text = lines.next().unwrap_or_default();
}
