//! Colours as attributes of the elements themselves: where a page's policy forbids `<style>`, they
//! are all that is left. Where styles work, they win over attributes and change nothing.

use highwater_protocol::order;
use highwater_protocol::sorted::SortedMap;

/// What is written as an attribute. `opacity` only where the picture would be wrong without it.
const PROPERTIES: [&str; 6] =
    ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-dasharray", "opacity"];
/// More opaque than this looks well enough opaque. All opacities are written like this, so their
/// texts compare as their values do. Code that reads such numbers would add 10 kB to the page.
const OPAQUE: &str = ".5";

struct Rule<'a> {
    /// Name of the element, or nothing for any.
    element: &'a str,
    classes: Vec<&'a str>,
    declarations: Vec<(&'a str, &'a str)>,
}

/// The rules of a stylesheet in the order in which they win.
pub(super) struct Attributes<'a> {
    rules: Vec<Rule<'a>>,
    /// By element and classes.
    known: SortedMap<String, String>,
}

impl<'a> Attributes<'a> {
    /// From rules such as `ROOT .gap,ROOT path.cut{fill:#c2292e}`, a line each.
    pub(crate) fn new(rules: &'a str) -> Attributes<'a> {
        let mut found = Vec::new();
        for line in rules.lines() {
            let Some((selectors, body)) = line.strip_suffix('}').and_then(|l| l.split_once('{'))
            else {
                continue;
            };
            let declarations = body.split(';').filter_map(|one| one.split_once(':'));
            let declarations: Vec<_> =
                declarations.filter(|(name, _)| PROPERTIES.contains(name)).collect();
            for selector in selectors.split(',').filter_map(|s| s.strip_prefix("ROOT ")) {
                let mut parts = selector.split('.');
                let element = parts.next().unwrap_or_default();
                let declarations = declarations.clone();
                found.push(Rule { element, classes: parts.collect(), declarations });
            }
        }
        // As in CSS: more classes win, then the name of an element, then what comes later.
        order::sort_by_key(&mut found, |rule: &Rule| {
            (rule.classes.len(), !rule.element.is_empty())
        });
        Attributes { rules: found, known: SortedMap::new() }
    }

    pub(crate) fn of(&mut self, element: &str, classes: &str) -> &str {
        let rules = &self.rules;
        let key = format!("{element} {classes}");
        self.known.entry(key).or_insert_with(|| attributes(rules, element, classes))
    }
}

fn attributes(rules: &[Rule], element: &str, classes: &str) -> String {
    let classes: Vec<&str> = classes.split(' ').collect();
    let applies = |rule: &&Rule| {
        (rule.element.is_empty() || rule.element == element)
            && rule.classes.iter().all(|class| classes.contains(class))
    };
    let mut out = String::new();
    // The halo of a text would cover it.
    let count = if element == "text" { 1 } else { PROPERTIES.len() };
    for name in &PROPERTIES[..count] {
        let mut declared = rules.iter().filter(applies).flat_map(|rule| &rule.declarations);
        let Some((_, value)) = declared.rfind(|(own, _)| own == name) else { continue };
        // The root has no fill and no stroke.
        let usual = match *name {
            "fill" | "stroke" => *value == "none",
            "opacity" => *value > OPAQUE,
            _ => false,
        };
        if !usual {
            out += &format!(" {name}=\"{}\"", value.strip_suffix("px").unwrap_or(value));
        }
    }
    out
}
