//! Which enums of the JSON can get new values, for the schemas and for `docs/reference/json.md`.

use serde_json::Value;
use std::collections::BTreeMap;

/// These never get a new value within a format, so `UPDATE_EXPECT` doesn't renew this list.
const CLOSED: [(&str, &str); 7] = [
    ("Answer", "acknowledged refused timed_out pending"),
    ("GuaranteeState", "kept broken not_promised"),
    ("Helps", "fully partly not"),
    ("LeaderRecoveryState", "recovered recovering"),
    ("MetricKind", "gauge count"),
    ("SessionEnd", "expired closed"),
    ("Tone", "good fair bad neutral"),
];

fn is_closed(name: &str) -> bool {
    CLOSED.iter().any(|(closed, _)| *closed == name)
}

/// The keyword by which a schema says so.
const CAN_GROW: &str = "x-can-grow";

/// The words of an enum. None for any other schema.
fn values(schema: &Value) -> Vec<&str> {
    let list = |key: &str| schema[key].as_array().into_iter().flatten();
    let own = list("enum").chain([&schema["const"]]).filter_map(Value::as_str);
    own.chain(list("oneOf").flat_map(values)).collect()
}

/// Says of every enum in a schema, which has this `name`, whether it can grow.
pub(crate) fn mark(name: &str, schema: &mut Value) {
    if !values(schema).is_empty() {
        let can_grow = !is_closed(name);
        let rule = match can_grow {
            true => "A later release may add values.",
            false => "No release of this format adds a value.",
        };
        let description = format!("{} {rule}", schema["description"].as_str().unwrap_or_default());
        schema["description"] = description.trim_start().into();
        schema[CAN_GROW] = can_grow.into();
    } else if let Some(parts) = schema.as_object_mut() {
        parts.iter_mut().for_each(|(name, part)| mark(name, part));
    }
}

/// The enums within a marked schema, by their names or those of their fields.
fn all(schema: &Value) -> BTreeMap<&str, &Value> {
    let mut found = BTreeMap::new();
    for (name, part) in schema.as_object().into_iter().flatten() {
        match part[CAN_GROW].is_boolean() {
            true => found.extend([(name.as_str(), part)]),
            false => found.extend(all(part)),
        }
    }
    found
}

/// Rows of a table: the closed enums with their values, then the names of the others.
pub(crate) fn rows(schemas: &[Value]) -> String {
    let enums: BTreeMap<&str, &Value> = schemas.iter().flat_map(all).collect();
    let code = |words: Vec<&str>| format!("`{}`", words.join("`, `"));
    let closed = CLOSED.map(|(name, promised)| {
        assert_eq!(values(enums[name]).join(" "), promised, "{name} needs a new format to change");
        format!("\n| `{name}` | no: {} |", code(values(enums[name])))
    });
    let open = enums.keys().copied().filter(|name| !is_closed(name));
    format!("{}\n| {} | yes |", closed.concat(), code(open.collect()))
}
