//! What Highwater only writes: today's format still has each stored field, with the same type.

use super::Stored;
use crate::tool::root;
use serde_json::Value;
use std::fs;

/// Each output with its schema. `schemas_are_those_of_the_structs` keeps the schemas true.
const OUTPUTS: [(&str, &str); 12] = [
    ("outputs/run.json", "report"),
    ("outputs/why.json", "why"),
    ("outputs/advise.json", "advise"),
    ("outputs/compare.json", "compare"),
    ("outputs/incident.json", "incident"),
    ("outputs/diff.json", "diff"),
    ("outputs/sweep.json", "sweep"),
    ("outputs/test.json", "test"),
    ("drill/baseline-0.2.0.json", "drill"),
    ("drill/doubts-0.4.0.json", "drill"),
    ("journals/loss-0.4.0.json", "cluster"),
    ("journals/loss-0.5.0.json", "cluster"),
];

pub(crate) fn open(stored: &mut Stored) {
    for (file, schema) in OUTPUTS {
        let schema = fs::read(root().join(format!("docs/{schema}.schema.json")));
        let schema = serde_json::from_slice(&schema.expect("it is there")).expect("it is JSON");
        assert_eq!(fit(&stored.json(file), &schema, &schema), Ok(()), "{file}");
    }

    let today = stored.call("sweep scripts/loss.hw acks=1,all --format csv", 0);
    let table = stored.text("outputs/sweep.csv");
    let columns = table.lines().next().expect("it has a header");
    assert!(today.starts_with(columns), "the columns were {columns}");
}

/// Unlike a validator, this allows a value to lack newer fields, and refuses a field that the
/// schema lacks. The error has the path of the field.
fn fit(value: &Value, schema: &Value, whole_schema: &Value) -> Result<(), String> {
    if let Some(reference) = schema["$ref"].as_str() {
        let defined = whole_schema.pointer(&reference[1..]).expect("the schema defines it");
        return fit(value, defined, whole_schema);
    }
    if let Some(choices) = schema["anyOf"].as_array().or(schema["oneOf"].as_array()) {
        let mut fits = Vec::from_iter(choices.iter().map(|one| fit(value, one, whole_schema)));
        return if fits.contains(&Ok(())) { Ok(()) } else { fits.swap_remove(0) };
    }
    let allows = |keyword: &str, wanted: &Value| match schema.get(keyword) {
        Some(Value::Array(all)) => all.contains(wanted),
        Some(only) => only == wanted,
        None => true,
    };
    let has_type = types_of(value).iter().any(|name| allows("type", &Value::from(*name)));
    if !has_type || !allows("enum", value) || !allows("const", value) {
        return Err(format!(" can no longer be {value}"));
    }
    for item in value.as_array().into_iter().flatten() {
        fit(item, &schema["items"], whole_schema).map_err(|path| format!("[]{path}"))?;
    }
    for (name, field) in value.as_object().into_iter().flatten() {
        let described = schema["properties"].get(name).unwrap_or(&schema["additionalProperties"]);
        if !described.is_object() {
            return Err(format!(".{name} is gone"));
        }
        fit(field, described, whole_schema).map_err(|path| format!(".{name}{path}"))?;
    }
    Ok(())
}

fn types_of(value: &Value) -> &'static [&'static str] {
    match value {
        Value::Null => &["null"],
        Value::Bool(_) => &["boolean"],
        Value::Number(number) if number.is_f64() => &["number"],
        Value::Number(_) => &["integer", "number"],
        Value::String(_) => &["string"],
        Value::Array(_) => &["array"],
        Value::Object(_) => &["object"],
    }
}
