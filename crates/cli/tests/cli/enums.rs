//! Which enums of the JSON can get new values, for the schemas and for `docs/reference/json.md`.

use serde_json::Value;
use std::collections::BTreeMap;

/// These never get a new value within a format. `releases/schemas.rs` holds them to that.
const CLOSED: [&str; 7] = [
    "Answer",
    "GuaranteeState",
    "Helps",
    "LeaderRecoveryState",
    "MetricKind",
    "SessionEnd",
    "Tone",
];

/// The keyword by which a schema says so.
pub const CAN_GROW: &str = "x-can-grow";

/// The words of an enum. None for any other schema.
pub fn values(schema: &Value) -> Vec<&str> {
    let list = |key: &str| schema[key].as_array().into_iter().flatten();
    let own = list("enum").chain([&schema["const"]]).filter_map(Value::as_str);
    own.chain(list("oneOf").flat_map(values)).collect()
}

/// Says of every enum in a schema, which has this `name`, whether it can grow.
pub fn mark(name: &str, schema: &mut Value) {
    if !values(schema).is_empty() {
        let can_grow = !CLOSED.contains(&name);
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
pub fn all(schema: &Value) -> BTreeMap<&str, &Value> {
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
pub fn rows(schemas: &[Value]) -> String {
    let enums: BTreeMap<&str, &Value> = schemas.iter().flat_map(all).collect();
    let code = |words: Vec<&str>| format!("`{}`", words.join("`, `"));
    let closed = CLOSED.map(|name| format!("\n| `{name}` | no: {} |", code(values(enums[name]))));
    let open = enums.keys().copied().filter(|name| !CLOSED.contains(name));
    format!("{}\n| {} | yes |", closed.concat(), code(open.collect()))
}
