//! The forms in which a run can be shared.

use super::dropdown::{Item, Row};
use crate::i18n::Texts;
use crate::msg::{Msg, Overlay, Share};

/// The usual forms or the rarer ones, whichever list is open.
pub fn rows(open: Option<&Overlay>, x: &'static Texts) -> Option<Vec<Row>> {
    let form = |id: &'static str, words, form| Item::new(id, words, Msg::Share(form));
    let items = match open? {
        Overlay::Share => vec![
            form("link", [x.copy_link, x.copy_link_help], Share::Link).marked("share"),
            form("html", [x.copy_html, ""], Share::Html),
            form("png", [x.save_png, ""], Share::Png),
            form("animation", [x.save_animation, ""], Share::Animation),
            form("page", [x.save_page, ""], Share::Page),
            Item::new("formats", [x.other_formats, ""], Msg::Open(Some(Overlay::Formats))),
        ],
        Overlay::Formats => vec![
            form("mdx", [x.copy_mdx, ""], Share::Mdx),
            form("markdown", [x.copy_markdown, x.copy_markdown_help], Share::Markdown),
            form("svg", [x.save_svg, ""], Share::Svg),
            form("slide", [x.save_slide, x.save_slide_help], Share::Slide),
            form("slide-png", [x.save_slide_png, x.save_slide_png_help], Share::SlidePng),
        ],
        _ => return None,
    };
    Some(items.into_iter().map(Row::Item).collect())
}
