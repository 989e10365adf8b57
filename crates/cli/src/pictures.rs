//! Tells Highwater's SVG files from other people's, and from each other.

use highwater_chart::{Theme, svg};
use highwater_words::{Lang, texts};

const OURS: &str = " class=\"hwc\"";
const FIGURE: &str = " id=\"hw-figure\"";
const CUSTOM: &str = " data-view=\"custom\"";

/// The attributes of the root element.
fn root(svg: &str) -> &str {
    let element = svg.strip_prefix("<svg").and_then(|rest| rest.split_once('>'));
    element.map_or("", |(attributes, _)| attributes)
}

/// Whether Highwater drew it.
pub(crate) fn is_ours(svg: &str) -> bool {
    root(svg).contains(OURS)
}

/// The same, or a card, or a picture of the cluster or of a figure.
pub(crate) fn is_rendered(svg: &str) -> bool {
    let others = [" id=\"hw-card\"", " id=\"hw-cluster\"", FIGURE];
    is_ours(svg) || others.iter().any(|id| root(svg).contains(id))
}

/// Whether a file has this drawing, with the line and the script that `highwater render` adds.
pub(crate) fn is_rendering_of(file: &str, drawing: &str) -> bool {
    Lang::ALL.iter().any(|(lang, _)| {
        let whole = svg::with_origin(drawing, Theme::Auto, *lang);
        let rest = whole.strip_suffix("</svg>\n").and_then(|start| file.strip_prefix(start));
        rest.is_some_and(|rest| rest.starts_with("<metadata ") && rest.lines().count() == 2)
    })
}

/// Marks a picture for which someone chose a time, a partition, a seed or a theme.
pub(crate) fn marked_as_custom(svg: &str) -> String {
    svg.replacen(OURS, &format!("{OURS}{CUSTOM}"), 1)
}

/// Whether `highwater docs` draws such pictures: the still picture of a figure, or the usual charts
/// of a whole run. Only the title tells those from messages and comparisons.
pub(crate) fn is_usual(svg: &str) -> bool {
    let title = svg.split_once("</title>").map_or("", |(before, _)| before);
    let is_charts = |(lang, _): &(Lang, &str)| {
        let x = texts(*lang).chart;
        title.ends_with(&x.title("")) || title.ends_with(x.nothing)
    };
    root(svg).contains(FIGURE)
        || is_ours(svg) && !root(svg).contains(CUSTOM) && Lang::ALL.iter().any(is_charts)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// If these titles change, users' pictures must still be recognised, or they silently age.
    #[test]
    fn pictures_of_earlier_releases_are_recognised() {
        for title in [
            "orders/0: replicas and offsets over time",
            "orders/0：副本与偏移量随时间的变化",
            "orders/0：副本與 offset 隨時間的變化",
        ] {
            assert!(is_usual(&format!("<svg id=\"a\" class=\"hwc\">\n<title>{title}</title>")));
        }
    }
}
