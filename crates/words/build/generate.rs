//! Generates the Rust code and the language files from validated tables.

use super::tables::{SHORTER, Table, Tables, Text};
use std::fmt::Write as _;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};

const DERIVED: &str = "#[derive(Clone, Copy, Debug)]";

/// Tables whose texts can also be looked up by name at run time.
const BY_NAME: [&str; 5] = ["error", "failure", "guarantee", "harm", "word"];

/// Tables whose raw templates `by_kind.rs` looks up by name.
const BY_KIND: [&str; 4] = ["awaited", "life", "saw", "wait"];

/// Tables that also get an enum with one variant per text.
const AS_ENUM: [&str; 3] = ["group", "thing", "wanted"];

/// The code for all tables, and for the struct `Texts` that holds them.
pub(crate) fn code(tables: &Tables) -> String {
    let (mut out, mut fields, mut values) = (String::new(), String::new(), String::new());
    let mut count = 0;
    for (prefix, table) in tables {
        let name = type_name(prefix);
        let _ = writeln!(fields, "{}pub {prefix}: &'static {name},", table_doc(prefix));
        let _ = writeln!(values, "{prefix}: {prefix}(lang),");
        out += &structure(prefix, table);
        out += &constructor(prefix, table, count);
        out += &methods(prefix, table);
        if BY_NAME.contains(&prefix.as_str()) {
            let plain = table.iter().filter(|(_, text)| text.variables.is_empty());
            out += &by_name(prefix, "pub fn get", plain.map(|(field, _)| field));
        }
        if BY_KIND.contains(&prefix.as_str()) {
            out += &by_name(prefix, "pub(crate) fn template", table.keys());
        }
        if AS_ENUM.contains(&prefix.as_str()) {
            out += &as_enum(prefix, table);
        }
        count += table.len();
    }
    format!(
        "{out}/// All texts in one language.\n{DERIVED}\npub struct Texts {{\n{fields}}}\n\n\
         pub(crate) fn all(lang: Lang) -> Texts {{\nTexts {{\n{values}}}\n}}\n\n\
         /// A hash of all texts. It is the first line of every language file.\n\
         pub(crate) const EDITION: &str = {:?};\npub(crate) const COUNT: usize = {count};\n",
        edition(tables),
    )
}

/// A table's struct. The field of a text with variables is private: it has a method.
fn structure(prefix: &str, table: &Table) -> String {
    let mut fields = String::new();
    for (field, text) in table {
        fields += &doc(text);
        let visibility = if text.variables.is_empty() { "pub " } else { "" };
        let _ = writeln!(fields, "{visibility}{field}: &'static str,");
    }
    let name = type_name(prefix);
    format!("{}{DERIVED}\npub struct {name} {{\n{fields}}}\n\n", table_doc(prefix))
}

/// The function that returns a table in a language. `start` is the index of the table's first text
/// in a language file. Filling an empty table takes far less code than a literal with its texts.
fn constructor(prefix: &str, table: &Table, start: usize) -> String {
    let (name, doc) = (type_name(prefix), table_doc(prefix));
    let empty: String = table.keys().map(|field| format!("{field}: \"\",")).collect();
    let mut fields = String::new();
    for field in table.keys() {
        let _ = writeln!(fields, "lines.read(&mut texts.{field});");
    }
    format!(
        "{doc}pub fn {prefix}(lang: Lang) -> &'static {name} {{\n\
         static CACHE: ByLang<Box<{name}>> = [const {{ OnceLock::new() }}; 3];\n\
         table(&CACHE, lang, {start}, |lines| {{\n\
         let mut texts = Box::new(const {{ {name} {{ {empty} }} }});\n{fields}texts\n}})\n}}\n\n"
    )
}

/// One method per text with variables, with one parameter per variable. A label with shorter
/// wordings also gets a method that lists them all.
fn methods(prefix: &str, table: &Table) -> String {
    let mut methods = String::new();
    for (field, text) in table {
        // Raw identifiers let a variable be named after a keyword, such as `$type`.
        let names: Vec<String> =
            text.variables.iter().map(|name| format!("r#{}", name.replace('-', "_"))).collect();
        let parameters: String = names.iter().map(|name| format!(", {name}: &str")).collect();
        if table.contains_key(&format!("{field}{SHORTER}")) {
            let _ = writeln!(
                methods,
                "#[inline]\n#[must_use]\n\
                 pub fn {field}_wordings(&self{parameters}) -> Wordings {{\n\
                 Wordings::filled(self.{field}, self.{field}{SHORTER}, &[{}])\n}}",
                names.join(", "),
            );
        }
        if names.is_empty() {
            continue;
        }
        let _ = writeln!(
            methods,
            "{}#[inline]\n#[must_use]\npub fn {field}(&self{parameters}) -> String {{\n\
             fill(self.{field}, &[{}])\n}}",
            doc(text),
            names.join(", "),
        );
    }
    format!("impl {} {{\n{methods}}}\n\n", type_name(prefix))
}

/// A method that looks one of `fields` up by name. `head` has its visibility and its name.
fn by_name<'a>(prefix: &str, head: &str, fields: impl Iterator<Item = &'a String>) -> String {
    let arms: String = fields.map(|field| format!("{field:?} => self.{field},\n")).collect();
    format!(
        "impl {} {{\n{head}(&self, name: &str) -> Option<&'static str> {{\n\
         Some(match name {{\n{arms}_ => return None,\n}})\n}}\n}}\n\n",
        type_name(prefix),
    )
}

/// An enum with one variant per text, and the method that returns a variant's text.
fn as_enum(prefix: &str, table: &Table) -> String {
    let (name, struct_name) = (camel_case(prefix), type_name(prefix));
    let (mut variants, mut arms) = (String::new(), String::new());
    for (field, text) in table {
        let variant = camel_case(field);
        let _ = writeln!(variants, "{}{variant},", doc(text));
        let _ = writeln!(arms, "{name}::{variant} => self.{field},");
    }
    format!(
        "/// One of the texts `{prefix}-...`.\n#[derive(Clone, Copy, PartialEq, Eq, Debug)]\n\
         pub enum {name} {{\n{variants}}}\n\nimpl {struct_name} {{\n\
         pub fn get(&self, text: {name}) -> &'static str {{\nmatch text {{\n{arms}}}\n}}\n}}\n\n",
    )
}

/// The English template as a doc attribute.
fn doc(text: &Text) -> String {
    format!("#[doc = {:?}]\n", format!("“{}”", text.templates[0]))
}

fn table_doc(prefix: &str) -> String {
    format!("/// The texts `{prefix}-...`.\n")
}

/// Turns `broker_id` into `BrokerId`.
fn camel_case(name: &str) -> String {
    let words = name.split('_').filter(|word| !word.is_empty());
    words.map(|word| word[..1].to_ascii_uppercase() + &word[1..]).collect()
}

/// The name of a table's struct: `WhyTexts` for `why`.
fn type_name(prefix: &str) -> String {
    camel_case(prefix) + "Texts"
}

/// A language file: the edition, then one template per line.
/// The lines of the tables `left_out` are empty.
pub(crate) fn file(tables: &Tables, language: usize, left_out: &[&str]) -> String {
    let lines = tables.iter().flat_map(|(prefix, table)| {
        let is_left_out = left_out.contains(&prefix.as_str());
        table
            .values()
            .flat_map(move |text| [if is_left_out { "" } else { &text.templates[language] }, "\n"])
    });
    format!("{}\n", edition(tables)) + &lines.collect::<String>()
}

/// A hash of all texts, so that a program can reject a language file from another build.
fn edition(tables: &Tables) -> String {
    let mut hasher = DefaultHasher::new();
    tables.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}
