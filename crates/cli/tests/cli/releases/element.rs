//! The attributes, methods and events of `<high-water>`, read from its source. What they do is
//! tested in a browser: `e2e/element`.

use super::{gone, hold};
use crate::tool::root;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// A line for each, such as `method seek`; none if the checkout has no element.
pub fn of(checkout: &Path) -> BTreeSet<String> {
    let read = |path| fs::read_to_string(checkout.join("crates").join(path)).unwrap_or_default();
    let [source, attributes, control, pictures, parts] = [
        "wasm/element/high-water.js",
        "wasm/element/attributes.js",
        "wasm/element/control.js",
        "cli/src/docs/figure.rs",
        "chart/src/picture/parts.rs",
    ]
    .map(read);
    let mut lines = BTreeSet::new();
    for (kind, text, start, end) in [
        ("element", &source, "customElements.define(", ","),
        ("attribute", &source, "observedAttributes = [", "]"),
        ("attribute", &source, "this.getAttribute(", ")"),
        ("attribute", &source, "this.hasAttribute(", ")"),
        ("attribute", &source, "const CONTROLS = [", "]"),
        ("attribute", &attributes, "figure.getAttribute(", ")"),
        ("attribute", &control, "figure.getAttribute(", ")"),
        // Only `highwater docs` reads `still`.
        ("attribute", &pictures, "self.time(", ")"),
        ("parts", &parts, "const NAMES:", "\n];"),
        ("event", &source, "this.#tell(", ")"),
    ] {
        for rest in text.split(start).skip(1) {
            let quoted = rest.split(end).next().unwrap_or_default().split('"').skip(1).step_by(2);
            lines.extend(quoted.map(|name| format!("{kind} {name}")));
        }
    }
    let shown = highwater_scenario::edit::figure::LISTS[0].1;
    lines.extend(shown.split(' ').map(|name| format!("show {name}")));
    let class = source.lines().skip_while(|line| !line.starts_with("class "));
    for line in class.take_while(|line| *line != "}").filter_map(|line| line.strip_prefix("  ")) {
        let Some((name, _)) = line.trim_start_matches("async ").split_once('(') else { continue };
        let is_for_the_browser = name == "constructor" || name.ends_with("Callback");
        if name.chars().all(char::is_alphanumeric) && !is_for_the_browser {
            lines.insert(format!("method {name}"));
        }
    }
    lines
}

#[test]
fn the_element_has_the_same_attributes_methods_and_events() {
    let today = of(root());
    hold("element.txt", |recorded, _| gone(recorded, &today));
}
