//! How classes look: a stylesheet over a handful of colours.

use super::Theme;
use crate::palette::colours;
use crate::shapes::Item;
use std::fmt::Write;

pub(super) fn stylesheet(id: &str, theme: Theme, items: &[Item]) -> String {
    let declared = if theme == Theme::Auto { properties(id, colours) } else { String::new() };
    format!(
        "<style>\n{declared}{}</style>\n",
        rules(theme, items).replace("ROOT", &format!("#{id}"))
    )
}

/// Declares each of the `colours`, light or dark, as a property that a page can override.
pub(super) fn properties(
    id: &str,
    colours: impl Fn(bool) -> Vec<(&'static str, &'static str)>,
) -> String {
    let [light, dark] = [false, true].map(|dark| {
        let mut all = String::new();
        for (name, value) in colours(dark) {
            let _ = write!(all, "--c-{name}:var(--hw-{name},{value});");
        }
        all
    });
    format!("#{id}{{{light}}}\n@media (prefers-color-scheme:dark){{#{id}{{{dark}}}}}\n")
}

/// The rules that these items need, with their colours; `ROOT` stands for the picture.
pub(super) fn rules(theme: Theme, items: &[Item]) -> String {
    let (mut used, mut rules) = (Vec::new(), String::new());
    for item in items {
        if !used.contains(&item.class) {
            used.push(item.class);
        }
    }
    let is_used = |selector: &&str| {
        selector.split('.').nth(1).is_none_or(|word| used.iter().any(|it| it.word() == word))
    };
    for (selectors, body) in include_str!("style.css").lines().filter_map(|it| it.split_once('{')) {
        let selectors = Vec::from_iter(selectors.split(',').filter(is_used));
        if !selectors.is_empty() {
            let _ = writeln!(rules, "ROOT {}{{{body}", selectors.join(",ROOT "));
        }
    }
    with_colours(&rules, theme, &colours(theme == Theme::Dark))
}

/// Puts colours, or properties that hold them, in the places of `@name`.
fn with_colours(rules: &str, theme: Theme, values: &[(&str, &str)]) -> String {
    let mut parts = rules.split('@');
    let mut out = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let end = part.find(|c: char| !c.is_ascii_alphanumeric() && c != '-').unwrap_or(part.len());
        let (name, rest) = part.split_at(end);
        let value = values.iter().find(|token| token.0 == name);
        let value = value.expect("the stylesheet names only tokens that exist").1;
        let _ = match theme {
            Theme::Auto => write!(out, "var(--c-{name}){rest}"),
            _ => write!(out, "{value}{rest}"),
        };
    }
    out
}
