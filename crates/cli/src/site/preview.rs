//! Pictures for previews in chats, which take PNG and no SVG.

use highwater_words::Lang;

/// In pixels. A slide has the same proportions.
pub(crate) const SIZE: (u32, u32) = (1200, 675);

/// The preview of pages that can't know which run they will show, or that show several.
pub(crate) const GENERAL: &str = "preview.png";

/// A picture of a name and a line below it, for a page that has no run to show.
pub(crate) fn card(name: &str, line: &str, lang: Lang) -> String {
    // No letter is wider than three quarters of its size.
    let size = (1120 / name.chars().count().max(1)).min(64);
    let card = maud::html! {
        svg xmlns="http://www.w3.org/2000/svg" width="960" height="540" font-family="sans-serif"
            lang=(lang.tag()) {
            rect width="960" height="540" fill="#0b63b6" {}
            text x="60" y="250" font-size=(size) font-weight="bold" fill="#fff" { (name) }
            text x="60" y="320" font-size="30" fill="#fff" { (line) }
            text x="60" y="480" font-size="26" fill="#cfe3f7" { "Highwater" }
        }
    };
    card.into_string()
}
