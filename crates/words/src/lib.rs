//! Every text that readers see, in each language.
//!
//! The texts are data: `texts/en.ftl`, and one file for each other language. The build generates a
//! struct for each id prefix. A text without variables is a field, and a text with variables is a
//! method with one parameter per variable: `page(lang).close`, `page(lang).broker_count("3")`.
//! So a missing argument is a compile error.
//!
//! The build fails if a translation lacks a text, has an extra one, or prints different variables.
//!
//! Programs contain every language. The page contains none (the feature `files`), and [`load`]s
//! the one that its reader chooses.

pub mod by_kind;
mod fill;
mod lang;
mod text;
mod wordings;
mod words;

pub use fill::{bytes, count, is_ideograph};
pub use generated::*;
pub use lang::Lang;
pub use text::Text;
pub use wordings::Wordings;

use std::sync::OnceLock;

#[allow(clippy::too_many_lines, clippy::too_many_arguments, clippy::wrong_self_convention)]
mod generated {
    use super::fill::fill;
    use super::{ByLang, Lang, OnceLock, Wordings, table};

    include!(concat!(env!("OUT_DIR"), "/texts.rs"));
}

/// The generated language files, in the order of [`Lang`].
pub const FILES: [&str; 3] = [
    include_str!(concat!(env!("OUT_DIR"), "/en.txt")),
    include_str!(concat!(env!("OUT_DIR"), "/zh-Hans.txt")),
    include_str!(concat!(env!("OUT_DIR"), "/zh-Hant.txt")),
];

/// The same without the texts that only the readers and the command line tool show.
pub const PAGE_FILES: [&str; 3] = [
    include_str!(concat!(env!("OUT_DIR"), "/page-en.txt")),
    include_str!(concat!(env!("OUT_DIR"), "/page-zh-Hans.txt")),
    include_str!(concat!(env!("OUT_DIR"), "/page-zh-Hant.txt")),
];

/// Whether the program contains the texts, instead of loading them.
const IS_EMBEDDED: bool = cfg!(any(feature = "all-languages", not(feature = "files")));

/// One lazily initialised value per language, indexed by [`Lang`].
type ByLang<T> = [OnceLock<T>; 3];

static LOADED: ByLang<&'static str> = [const { OnceLock::new() }; 3];

/// All texts in `lang`. Falls back to a loaded language until `lang` is loaded.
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

/// Loads a language from its file. Returns false if the file is truncated or from another build.
pub fn load(lang: Lang, text: &'static str) -> bool {
    let mut lines = text.lines();
    let fits = lines.next() == Some(EDITION) && lines.count() == COUNT;
    if fits {
        LOADED[lang as usize].get_or_init(|| text);
    }
    fits
}

fn file(lang: Lang) -> Option<&'static str> {
    if IS_EMBEDDED { Some(FILES[lang as usize]) } else { LOADED[lang as usize].get().copied() }
}

/// `lang` if it is loaded, otherwise the first loaded language, with its file.
fn available(lang: Lang) -> (Lang, &'static str) {
    let mut choice = std::iter::once(lang).chain(Lang::ALL.map(|(lang, _)| lang));
    choice.find_map(|lang| Some((lang, file(lang)?))).expect("a language is loaded")
}

/// Returns a table from `cache`, building it on first use from the texts at index `start` of
/// the language file. Tables are boxed to keep the empty caches out of the program's data.
fn table<T>(
    cache: &'static ByLang<Box<T>>,
    lang: Lang,
    start: usize,
    build: impl FnOnce(&mut Lines) -> Box<T>,
) -> &'static T {
    let (lang, file) = available(lang);
    cache[lang as usize].get_or_init(|| build(&mut Lines(lines(lang, file)[start..].iter())))
}

/// The templates that a table has yet to read.
struct Lines(std::slice::Iter<'static, &'static str>);

impl Lines {
    #[inline(never)]
    fn read(&mut self, field: &mut &'static str) {
        *field = self.0.next().expect("a language file has a line for every text");
    }
}

/// The templates in a language's file, without the edition on its first line.
fn lines(lang: Lang, file: &'static str) -> &'static [&'static str] {
    static LINES: ByLang<Vec<&str>> = [const { OnceLock::new() }; 3];
    LINES[lang as usize].get_or_init(|| file.lines().skip(1).collect())
}
