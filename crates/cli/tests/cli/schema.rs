//! The JSON schemas, the tables of `docs/reference/json.md` and the TypeScript types are made from
//! the structs of the reports.

use crate::enums;
use crate::tool::root;
use expect_test::expect_file;
use highwater_import::drill::DrillReport;
use highwater_report::diff::{DiffReport, SweepReport};
use highwater_report::program::ProgramReport;
use highwater_report::reference::{ErrorInfo, SettingInfo};
use highwater_report::{
    AdviceReport, ComparisonReport, DiagnosticReport, PresetReport, Report, WhyReport,
};
use highwater_wasm::options::{
    AdviseOptions, AdvisingProgress, DecidingProgress, DecodedLink, FactsOptions, LinkOptions,
    Moment, PartitionOptions, PreventOptions, ProgressReport, Reading, Remedy, SearchOptions,
    SearchProgress, SearchResult, SeriesOptions, SvgOptions, SweepOptions, WhyOptions, Words,
};
use highwater_wasm::options::{DrillOptions, ImportOptions, Imported, InputFile};
use highwater_wasm::{Completion, Hover, Lesson, Token};
use schemars::generate::{SchemaGenerator, SchemaSettings};
use schemars::transform::RecursiveTransform;
use schemars::{JsonSchema, Schema};
use serde_json::Value;
use std::fs;
use std::path::PathBuf;

/// Each schema's file with its schema and the page that explains it.
fn schemas() -> [(PathBuf, Value, PathBuf); 10] {
    let docs = root().join("docs");
    [
        ("report", schema::<Report>(), "reference/json.md"),
        ("why", schema::<WhyReport>(), "reference/why-json.md"),
        ("incident", schema::<highwater_incident::Account>(), "reference/incident-json.md"),
        ("advise", schema::<AdviceReport>(), "reference/why-json.md"),
        ("compare", schema::<ComparisonReport>(), "comparison.md"),
        ("diff", schema::<DiffReport>(), "reference/before-after-json.md"),
        ("sweep", schema::<SweepReport>(), "reference/before-after-json.md"),
        ("drill", schema::<DrillReport>(), "reference/drill-json.md"),
        ("cluster", schema::<ProgramReport>(), "reference/cluster-json.md"),
        ("test", schema::<highwater_report::service::ServiceReport>(), "reference/test-json.md"),
    ]
    .map(|(name, schema, page)| (docs.join(format!("{name}.schema.json")), schema, docs.join(page)))
}

fn schema<T: JsonSchema>() -> Value {
    let mut schema = generator().into_root_schema_for::<T>().into();
    enums::mark("", &mut schema);
    schema
}

/// Rows of a table: which enums of all schemas can grow.
pub(crate) fn enum_rows() -> String {
    enums::rows(&schemas().map(|(_, schema, _)| schema))
}

fn generator() -> SchemaGenerator {
    // Leave out the sizes of Rust's numbers and the line breaks of the source.
    let plain = |schema: &mut Schema| {
        schema.remove("format");
        schema.remove("maximum");
        if let Some(Value::String(text)) = schema.get_mut("description") {
            *text = text.replace('\n', " ");
        }
    };
    let settings = SchemaSettings::draft2020_12().for_serialize();
    settings.with_transform(RecursiveTransform(plain)).into_generator()
}

/// As the tool writes it.
#[path = "../../src/json.rs"]
mod json;

/// The fields of an object in the order of the struct, those that can be missing last.
fn fields(object: &Value) -> impl Iterator<Item = (&str, &Value, bool)> {
    let required = object["required"].as_array().into_iter().flatten().filter_map(Value::as_str);
    let required: Vec<&str> = required.collect();
    let all = object["properties"].as_object().expect("an object has fields");
    let mut fields: Vec<_> = all.iter().map(|(name, field)| (name.as_str(), field)).collect();
    let place = |name: &str| required.iter().position(|known| *known == name).unwrap_or(usize::MAX);
    fields.sort_by_key(|(name, _)| place(name));
    fields.into_iter().map(move |(name, field)| (name, field, required.contains(&name)))
}

#[test]
fn schemas_are_those_of_the_structs() {
    for (path, schema, _) in schemas() {
        let mut text = Vec::new();
        json::write(&schema, &mut text).expect("a vector takes everything");
        expect_file![path].assert_eq(&String::from_utf8(text).expect("JSON is text"));
    }
}

/// Rows of a table: the fields of an object in a schema, `report.schema.json PartitionReport`.
pub(crate) fn rows(place: &str) -> String {
    let (file, name) = place.split_once(' ').unwrap_or((place, ""));
    let schema = schemas().into_iter().find(|(path, ..)| path.ends_with(file));
    let (_, schema, _) = schema.expect("there is one");
    let row = |(field, told, _): (&str, &Value, bool)| {
        let meaning = told["description"].as_str().expect("the field has a doc comment");
        format!("\n| `{field}` | {} |", meaning.trim_end_matches('.'))
    };
    fields(if name.is_empty() { &schema } else { &schema["$defs"][name] }).map(row).collect()
}

#[test]
fn the_manual_describes_every_field() {
    for (_, schema, page) in schemas() {
        let text = fs::read_to_string(&page).expect("it is there");
        let others = schema["$defs"].as_object().into_iter().flatten().map(|(_, other)| other);
        let objects = others.filter(|other| other["properties"].is_object());
        for (name, ..) in objects.chain([&schema]).flat_map(fields) {
            assert!(text.contains(&format!("`{name}`")), "{} lacks {name}", page.display());
        }
    }
}

#[test]
fn typescript_types_are_those_of_the_structs() {
    let mut generator = generator();
    generator.subschema_for::<Report>();
    generator.subschema_for::<WhyReport>();
    generator.subschema_for::<AdviceReport>();
    generator.subschema_for::<ComparisonReport>();
    generator.subschema_for::<DrillReport>();
    generator.subschema_for::<DiffReport>();
    generator.subschema_for::<SweepReport>();
    generator.subschema_for::<Imported>();
    generator.subschema_for::<DiagnosticReport>();
    generator.subschema_for::<PresetReport>();
    generator.subschema_for::<AdvisingProgress>();
    generator.subschema_for::<DecodedLink>();
    generator.subschema_for::<ProgressReport>();
    generator.subschema_for::<Reading>();
    generator.subschema_for::<SearchProgress>();
    generator.subschema_for::<SearchResult>();
    generator.subschema_for::<Remedy>();
    generator.subschema_for::<Moment>();
    generator.subschema_for::<Words>();
    generator.subschema_for::<Token>();
    generator.subschema_for::<Completion>();
    generator.subschema_for::<Hover>();
    generator.subschema_for::<Lesson>();
    generator.subschema_for::<DecidingProgress>();
    generator.subschema_for::<SettingInfo>();
    generator.subschema_for::<ErrorInfo>();
    // Options can be left out, since there are defaults.
    let mut options = generator.settings().clone().for_deserialize().into_generator();
    options.subschema_for::<AdviseOptions>();
    options.subschema_for::<DrillOptions>();
    options.subschema_for::<ImportOptions>();
    options.subschema_for::<InputFile>();
    options.subschema_for::<FactsOptions>();
    options.subschema_for::<LinkOptions>();
    options.subschema_for::<PartitionOptions>();
    options.subschema_for::<PreventOptions>();
    options.subschema_for::<SearchOptions>();
    options.subschema_for::<SeriesOptions>();
    options.subschema_for::<SvgOptions>();
    options.subschema_for::<SweepOptions>();
    options.subschema_for::<WhyOptions>();
    let (results, mut options) = (generator.take_definitions(true), options.take_definitions(true));
    // A baseline has parts of a report.
    options.retain(|name, _| !results.contains_key(name));
    let others = [
        family::<highwater_incident::Account>("Incident"),
        family::<highwater_lookup::Reply>("Lookup"),
    ];
    let all = results.into_iter().chain(options).chain(others.into_iter().flatten());
    let all = all.map(|(name, schema)| declaration(&name, &schema));
    let text = format!(
        "// Made from the structs by `UPDATE_EXPECT=1 cargo test -p highwater-cli`.\n{}",
        all.collect::<String>()
    );
    expect_file![root().join("crates/wasm/src/types.ts")].assert_eq(&text);
}

/// The types of a result, with a prefix that keeps their names apart from those of a run.
fn family<T: JsonSchema>(prefix: &str) -> Vec<(String, Value)> {
    let mut generator = generator();
    generator.subschema_for::<T>();
    let all = generator.take_definitions(true);
    let renamed = |name: &str| format!("{prefix}{}", name.strip_prefix(prefix).unwrap_or(name));
    let each = all.iter().map(|(name, schema)| {
        let text = schema.to_string().replace(&format!("$defs/{prefix}"), "$defs/");
        let text = text.replace("$defs/", &format!("$defs/{prefix}"));
        (renamed(name), serde_json::from_str(&text).expect("only names have changed"))
    });
    each.collect()
}

/// The type of `Producer.acks` that programs rely on. The schema allows any string, because Kafka
/// 0.8 also takes higher numbers.
const ACKS: &str = r#""0" | "1" | "all""#;

fn declaration(name: &str, schema: &Value) -> String {
    let (name, about) = (type_name(name), comment(schema, ""));
    if schema["properties"].is_null() {
        return format!("\n{about}export type {name} = {};\n", type_of(schema));
    }
    let is_producer = name == "Producer";
    let field = |(name, field, always): (&str, &Value, bool)| {
        let type_of = if is_producer && name == "acks" { ACKS.to_owned() } else { type_of(field) };
        let comment = comment(field, "  ");
        match always {
            true => format!("{comment}  {name}: {type_of};\n"),
            // A missing value is left out, never `null`.
            false => format!("{comment}  {name}?: {};\n", type_of.trim_end_matches(" | null")),
        }
    };
    let fields: String = fields(schema).map(field).collect();
    format!("\n{about}export interface {name} {{\n{fields}}}\n")
}

fn comment(schema: &Value, indent: &str) -> String {
    let text = schema["description"].as_str();
    text.map_or_else(String::new, |text| format!("{indent}/** {text} */\n"))
}

/// The TypeScript name of a struct: `Partition` for `PartitionReport`.
fn type_name(name: &str) -> &str {
    match name {
        "Report" | "WhyReport" | "AdviceReport" | "ComparisonReport" | "DrillReport"
        | "IncidentReport" => name,
        _ => name.strip_suffix("Report").unwrap_or(name),
    }
}

/// The TypeScript type of a schema. It knows only what schemas of structs use.
fn type_of(schema: &Value) -> String {
    let any = |of: &Value, each: fn(&Value) -> String| {
        of.as_array().map(|all| all.iter().map(each).collect::<Vec<_>>().join(" | "))
    };
    if let Some(path) = schema["$ref"].as_str() {
        return type_name(path.trim_start_matches("#/$defs/")).to_owned();
    }
    let either = any(&schema["anyOf"], type_of).or_else(|| any(&schema["oneOf"], type_of));
    let words = any(&schema["enum"], Value::to_string);
    if let Some(union) = either.or(words) {
        return union;
    }
    if !schema["const"].is_null() {
        return schema["const"].to_string();
    }
    let one = |kind: &Value| match kind.as_str() {
        Some("integer" | "number") => "number".to_owned(),
        Some("array") => match type_of(&schema["items"]) {
            item if schema["maxItems"] == 2 => format!("[{item}, {item}]"),
            item if item.contains('|') => format!("({item})[]"),
            item => format!("{item}[]"),
        },
        Some("object") => format!("Record<string, {}>", type_of(&schema["additionalProperties"])),
        Some(same @ ("string" | "boolean" | "null")) => same.to_owned(),
        _ => panic!("no type for {schema}"),
    };
    let kinds = schema["type"].as_array().into_iter().flatten().map(one).collect::<Vec<_>>();
    if kinds.is_empty() { one(&schema["type"]) } else { kinds.join(" | ") }
}
