//! The JSON schemas. They also have the fields that no recorded call prints.

use super::shape::{Comparison, Declarations, Flow, Member, Shape};
use super::{hold_in, read, records};
use crate::enums;
use crate::tool::root;
use serde_json::Value;

pub const FILES: [&str; 10] = [
    "report.schema.json",
    "why.schema.json",
    "advise.schema.json",
    "compare.schema.json",
    "drill.schema.json",
    "incident.schema.json",
    "diff.schema.json",
    "sweep.schema.json",
    "cluster.schema.json",
    "test.schema.json",
];

fn shape(schema: &Value, whole: &Value) -> Shape {
    if let Some(path) = schema["$ref"].as_str() {
        return shape(whole.pointer(&path[1..]).expect("the schema defines it"), whole);
    }
    if let Some(all) = schema["anyOf"].as_array().or(schema["oneOf"].as_array()) {
        return Shape::Either(all.iter().map(|one| shape(one, whole)).collect());
    }
    let values = [&schema["enum"], &schema["const"]].into_iter().find(|it| !it.is_null());
    let one = |value: &Value| match value.as_str() {
        _ if value.is_null() => Shape::Named("null".to_owned()),
        _ if values.is_some() => Shape::Literal(value.to_string()),
        Some("array") => Shape::List(Box::new(shape(&schema["items"], whole))),
        Some("object") => object(schema, whole),
        name => Shape::Named(name.expect("a type has a name").replace("integer", "number")),
    };
    match values.unwrap_or(&schema["type"]) {
        Value::Array(all) => Shape::Either(all.iter().map(one).collect()),
        Value::Null => panic!("no type in {schema}"),
        single => one(single),
    }
}

fn object(schema: &Value, whole: &Value) -> Shape {
    let Some(fields) = schema["properties"].as_object() else {
        return Shape::Map(Box::new(shape(&schema["additionalProperties"], whole)));
    };
    let member = |(key, field): (&String, &Value)| {
        let mut required = schema["required"].as_array().into_iter().flatten();
        let is_optional = !required.any(|name| name == key);
        let shape = match shape(field, whole) {
            // A missing value is left out, never `null`.
            Shape::Either(mut all) if is_optional => {
                all.retain(|one| *one != Shape::Named("null".to_owned()));
                Shape::Either(all)
            }
            shape => shape,
        };
        (key.clone(), Member { shape, is_optional })
    };
    Shape::Object(fields.iter().map(member).collect())
}

/// The values that a recorded schema lacks, of enums that are said never to grow.
fn grown(recorded: &Value, today: &Value) -> Vec<String> {
    let mut problems = Vec::new();
    for (name, now) in enums::all(today) {
        let known = enums::values(&recorded["$defs"][name]);
        if now[enums::CAN_GROW] == false && !known.is_empty() {
            let new = enums::values(now).into_iter().filter(|value| !known.contains(value));
            problems.extend(new.map(|value| format!("{name} can now be {value}")));
        }
    }
    problems
}

/// Today's schemas are those in `docs`: `schemas_are_those_of_the_structs` keeps them true.
#[test]
fn schemas_have_the_same_fields_and_types() {
    let parse = |text: &str| serde_json::from_str::<Value>(text).expect("a schema is JSON");
    for file in FILES {
        let (today, none) = (parse(&read(root().join("docs").join(file))), Declarations::new());
        // Only the first four were in every release.
        let is_new = !FILES[..4].contains(&file);
        let mut records = records();
        records.retain(|record| !is_new || record.join(file).exists());
        hold_in(&records, file, |recorded, _| {
            let recorded = parse(recorded);
            let mut comparison = Comparison { old: &none, new: &none, problems: Vec::new() };
            comparison.compare("", &shape(&recorded, &recorded), &shape(&today, &today), Flow::Out);
            [comparison.problems, grown(&recorded, &today)].concat()
        });
    }
}
