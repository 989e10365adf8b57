//! Views and changes of the script as lines of text.

use super::Shown;
use serde_json::{Value, json};

/// Lists all values within a value by their names, but for empty ones and scripts. Of a picture it
/// lists the texts.
pub(crate) fn list(name: &str, value: Value, out: &mut Shown) {
    let within = |field: &str| format!("{name}{}{field}", if name.is_empty() { "" } else { "." });
    match value {
        Value::Null | Value::Bool(false) => {}
        Value::Object(fields) => {
            let fields = fields.into_iter().filter(|(field, _)| field != "script");
            fields.for_each(|(field, value)| list(&within(&field), value, out));
        }
        Value::Array(items) if items.iter().any(|item| item.is_object() || item.is_array()) => {
            let items = items.into_iter().enumerate();
            items.for_each(|(place, item)| list(&within(&place.to_string()), item, out));
        }
        value if [json!(""), json!([])].contains(&value) => {}
        Value::String(svg) if svg.starts_with("<svg") => {
            assert!(!svg.contains(" d=\"z\""), "{name} has a path that ends before it begins");
            let mut lines: Vec<String> = Vec::new();
            for text in svg_texts(&svg) {
                match lines.last_mut() {
                    Some(line) if line.len() + text.len() < 140 => *line += &format!(" | {text}"),
                    _ => lines.push(text.to_owned()),
                }
            }
            out.insert(name.to_owned(), lines.join("\n  "));
        }
        value => drop(out.insert(name.to_owned(), value.to_string())),
    }
}

pub(crate) fn svg_texts(svg: &str) -> impl Iterator<Item = &str> {
    let parts = svg.split('<').filter_map(|part| part.split_once('>'));
    let texts = parts.filter(|(tag, _)| !tag.starts_with("style")).map(|(_, text)| text.trim());
    texts.filter(|text| !text.is_empty())
}

/// The lines that are gone, and those that are new.
pub(crate) fn lines_changed(old: &str, new: &str) -> Vec<String> {
    let (old, new): (Vec<&str>, Vec<&str>) = (old.lines().collect(), new.lines().collect());
    let same = old.iter().zip(&new).take_while(|(a, b)| a == b).count();
    let (old, new) = (&old[same..], &new[same..]);
    let end = old.iter().rev().zip(new.iter().rev()).take_while(|(a, b)| a == b).count();
    let gone = old[..old.len() - end].iter().map(|line| format!("- {line}"));
    let new = new[..new.len() - end].iter().map(|line| format!("+ {line}"));
    gone.chain(new).map(|line| line.trim_end().to_owned()).collect()
}
