//! Parses and validates the Fluent files, and groups their texts into tables by id prefix.

use super::template::{Template, template, variables};
use fluent_syntax::ast::{Entry, Message};
use fluent_syntax::parser;
use std::collections::BTreeMap;

/// Ends the name of the field that has a label's shorter wordings, with tabs between them.
pub(crate) const SHORTER: &str = "_shorter";

pub(crate) struct Source {
    pub name: &'static str,
    pub text: String,
}

type Messages<'a> = BTreeMap<&'a str, (usize, Message<&'a str>)>;

/// One text in all languages.
#[derive(Debug, Hash)]
pub(crate) struct Text {
    /// The names of its variables, in parameter order.
    pub variables: Vec<String>,
    /// One template per language, English first.
    pub templates: Vec<String>,
}

/// The texts that share an id prefix, by field name.
pub(crate) type Table = BTreeMap<String, Text>;

/// All tables by prefix: `page-crash-leader` is `tables["page"]["crash_leader"]`.
pub(crate) type Tables = BTreeMap<String, Table>;

/// Returns the tables, or every error found. The first of `languages` must be English.
pub(crate) fn tables(languages: &[Source]) -> Result<Tables, Vec<String>> {
    let mut problems = Vec::new();
    let read: Vec<Messages> = languages.iter().map(|source| read(source, &mut problems)).collect();
    let (mut tables, english) = (Tables::new(), &read[0]);
    for (source, messages) in languages.iter().zip(&read).skip(1) {
        for (id, (line, _)) in messages.iter().filter(|(id, _)| !english.contains_key(*id)) {
            problems.push(format!("{}:{line}: {id} is not in {}", source.name, languages[0].name));
        }
    }
    for (id, (line, message)) in english {
        let about = |source: &Source, line: usize, what: &str| {
            format!("{}:{line}: {id}: {what}", source.name)
        };
        let variables = match arguments(message) {
            Ok(variables) => variables,
            Err(problem) => {
                problems.push(about(&languages[0], *line, &problem));
                continue;
            }
        };
        let (mut templates, mut shown, mut shorter) = (Vec::new(), None, Vec::new());
        for (source, messages) in languages.iter().zip(&read) {
            let Some((line, message)) = messages.get(id) else {
                problems.push(format!("{}: {id} is missing", source.name));
                continue;
            };
            match shorter_wordings(message, &variables) {
                Ok(wordings) => shorter.push(wordings),
                Err(problem) => problems.push(about(source, *line, &problem)),
            }
            match text(message, &variables) {
                Ok(template) if *shown.get_or_insert(template.shown.clone()) == template.shown => {
                    templates.push(template.text);
                }
                Ok(_) => {
                    problems.push(about(source, *line, "the English text shows other variables"))
                }
                Err(problem) => problems.push(about(source, *line, &problem)),
            }
        }
        let (table, name) = id.split_once('-').unwrap_or(("", id));
        if table.is_empty() {
            problems.push(about(
                &languages[0],
                *line,
                "an id begins with a part of the program: page-lost",
            ));
        }
        let names = tables.entry(table.to_owned()).or_default();
        let variables = variables.into_iter().map(str::to_owned).collect();
        let field = name.replace('-', "_");
        if shorter.iter().any(|wordings| !wordings.is_empty()) {
            let text = Text { variables: Vec::new(), templates: shorter };
            names.insert(format!("{field}{SHORTER}"), text);
        }
        names.insert(field, Text { variables, templates });
    }
    if problems.is_empty() { Ok(tables) } else { Err(problems) }
}

fn read<'a>(source: &'a Source, problems: &mut Vec<String>) -> Messages<'a> {
    let breaks = Vec::from_iter(source.text.match_indices('\n').map(|(place, _)| place));
    let line = |at: usize| 1 + breaks.partition_point(|place| *place < at);
    let resource = parser::parse(source.text.as_str()).unwrap_or_else(|(resource, errors)| {
        let said = |error: &parser::ParserError| {
            format!("{}:{}: {}", source.name, line(error.pos.start), error.kind)
        };
        problems.extend(errors.iter().map(said));
        resource
    });
    let mut messages = Messages::new();
    for entry in resource.body {
        let Entry::Message(message) = entry else { continue };
        let id = message.id.name;
        let line = line(id.as_ptr() as usize - source.text.as_ptr() as usize);
        if let Some((first, _)) = messages.insert(id, (line, message)) {
            problems.push(format!("{}:{line}: {id} is already on line {first}", source.name));
        }
    }
    messages
}

/// The variables of an English text, in parameter order. A text with several variables must list
/// them in its comment, so that rewording it can't reorder the parameters.
fn arguments<'a>(message: &Message<&'a str>) -> Result<Vec<&'a str>, String> {
    let mut used = message.value.as_ref().map(variables).unwrap_or_default();
    used.sort_unstable();
    used.dedup();
    let comment = message.comment.iter().flat_map(|comment| &comment.content);
    let named = comment.flat_map(|line| line.split('$').skip(1));
    let is_name = |c: char| c.is_ascii_alphanumeric() || c == '-';
    let named: Vec<&str> =
        named.map(|rest| &rest[..rest.find(|c| !is_name(c)).unwrap_or(rest.len())]).collect();
    match used.len() {
        _ if used.iter().all(|name| named.contains(name)) => Ok(named),
        1 if named.is_empty() => Ok(used),
        _ => {
            let example: Vec<String> = used.iter().map(|name| format!("${name}")).collect();
            let example = example.join(", ");
            Err(format!("a comment must name its variables in the program's order: # {example}"))
        }
    }
}

fn text(message: &Message<&str>, variables: &[&str]) -> Result<Template, String> {
    template(message.value.as_ref().ok_or("a text has a value")?, variables)
}

fn shorter_wordings(message: &Message<&str>, variables: &[&str]) -> Result<String, String> {
    let each = message.attributes.iter().map(|attribute| match attribute.id.name {
        "short" | "shorter" | "shortest" => Ok(template(&attribute.value, variables)?.text),
        _ => Err("a text's attributes are .short, .shorter and .shortest".to_owned()),
    });
    Ok(each.collect::<Result<Vec<_>, String>>()?.join("\t"))
}
