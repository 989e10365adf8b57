//! From the files of texts to Rust: a struct of texts for each part of the program, and all of
//! them for each language.

use super::template::{Template, template, variables};
use fluent_syntax::ast::{Entry, Message};
use fluent_syntax::parser;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};

pub struct Source {
    pub name: &'static str,
    pub text: String,
}

type Messages<'a> = BTreeMap<&'a str, (usize, Message<&'a str>)>;

/// By part of the program and name there, the templates in the order of the languages.
pub type Tables = BTreeMap<String, BTreeMap<String, Vec<String>>>;

/// The texts of `languages`, English first, or everything that is wrong with them.
pub fn tables(languages: &[Source]) -> Result<Tables, Vec<String>> {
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
        let (mut texts, mut shown) = (Vec::new(), None);
        for (source, messages) in languages.iter().zip(&read) {
            let Some((line, message)) = messages.get(id) else {
                problems.push(format!("{}: {id} is missing", source.name));
                continue;
            };
            match text(message, &variables) {
                Ok(template) if *shown.get_or_insert(template.shown.clone()) == template.shown => {
                    texts.push(template.text);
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
        names.insert(name.replace('-', "_"), texts);
    }
    if problems.is_empty() { Ok(tables) } else { Err(problems) }
}

fn read<'a>(source: &'a Source, problems: &mut Vec<String>) -> Messages<'a> {
    let line = |at: usize| 1 + source.text[..at].matches('\n').count();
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

/// The variables of an English text, in the order in which the program gives their values: that of
/// the comment where there are several, since the words may change theirs.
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
    match &message.value {
        Some(pattern) if message.attributes.is_empty() => template(pattern, variables),
        _ => Err("a text has a value and no attributes".to_owned()),
    }
}

/// `broker_id` as the name of a type or variant: `BrokerId`.
fn camel_case(name: &str) -> String {
    let words = name.split('_').filter(|word| !word.is_empty());
    words.map(|word| word[..1].to_ascii_uppercase() + &word[1..]).collect()
}

/// The type for the texts of `why`: `WhyTexts`.
fn type_name(table: &str) -> String {
    camel_case(table) + "Texts"
}

const DERIVED: &str = "#[derive(Clone, Copy, Debug)]";

/// Parts of the program that also look their texts up by name.
const BY_NAME: [&str; 4] = ["error", "goal", "guarantee", "word"];

/// Parts whose texts the program picks as values: each has an enum with a variant for each text.
const AS_ENUM: [&str; 3] = ["group", "thing", "wanted"];

/// The code for `tables`: for each a struct, and a function that returns it in a language.
pub fn code(tables: &Tables) -> String {
    let (mut out, mut all, mut each) = (String::new(), String::new(), String::new());
    let mut before = 0;
    for (table, texts) in tables {
        let name = type_name(table);
        let _ = writeln!(out, "/// The texts `{table}-...`.\n{DERIVED}\n#[repr(C)]");
        let _ = writeln!(out, "pub struct {name} {{");
        let _ = writeln!(all, "/// The texts `{table}-...`.\npub {table}: &'static {name},");
        let _ = writeln!(each, "{table}: {table}(lang),");
        for (field, texts) in texts {
            let _ = writeln!(out, "#[doc = {:?}]\npub {field}: &'static str,", texts[0]);
        }
        let _ = writeln!(
            out,
            "}}\n\n/// The texts `{table}-...` in a language.\n\
             pub fn {table}(lang: Lang) -> &'static {name} {{\n\
             unsafe {{ table(lang, {before}) }}\n}}\n",
        );
        before += texts.len();
        if BY_NAME.contains(&&**table) {
            out.push_str(&by_name(&name, texts.keys()));
        }
        if AS_ENUM.contains(&&**table) {
            out.push_str(&as_enum(table, texts));
        }
    }
    format!(
        "{out}/// All texts in one language.\n{DERIVED}\npub struct Texts {{\n{all}}}\n\n\
         fn all(lang: Lang) -> Texts {{\nTexts {{\n{each}}}\n}}\n\n\
         /// Which texts these are: the files of languages begin with it.\n\
         const EDITION: &str = {:?};\nconst COUNT: usize = {before};\n",
        edition(tables),
    )
}

/// The code that finds texts of the struct `name` by their names.
fn by_name<'a>(name: &str, fields: impl Iterator<Item = &'a String>) -> String {
    let arms: String = fields.map(|field| format!("{field:?} => self.{field},\n")).collect();
    format!(
        "impl {name} {{\n/// The text of this name.\n\
         pub fn get(&self, name: &str) -> Option<&'static str> {{\n\
         Some(match name {{\n{arms}_ => return None,\n}})\n}}\n}}\n\n"
    )
}

/// The code of an enum that stands for the texts of a table.
fn as_enum(table: &str, texts: &BTreeMap<String, Vec<String>>) -> String {
    let (name, struct_name) = (camel_case(table), type_name(table));
    let (mut variants, mut arms) = (String::new(), String::new());
    for (field, texts) in texts {
        let variant = camel_case(field);
        let _ = writeln!(variants, "#[doc = {:?}]\n{variant},", texts[0]);
        let _ = writeln!(arms, "{name}::{variant} => self.{field},");
    }
    format!(
        "/// One of the texts `{table}-...`.\n#[derive(Clone, Copy, PartialEq, Eq, Debug)]\n\
         pub enum {name} {{\n{variants}}}\n\nimpl {struct_name} {{\n\
         pub fn get(&self, text: {name}) -> &'static str {{\nmatch text {{\n{arms}}}\n}}\n}}\n\n"
    )
}

/// A language as a file for the program: what texts it is made for, then a line for each.
pub fn file(tables: &Tables, language: usize) -> String {
    let texts = tables.values().flat_map(BTreeMap::values);
    let lines = texts.flat_map(|texts| [&texts[language], "\n"]);
    format!("{}\n", edition(tables)) + &lines.collect::<String>()
}

/// Changes with the texts: a file fits only the program that was built with it.
fn edition(tables: &Tables) -> String {
    let mut hasher = DefaultHasher::new();
    tables.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}
