//! Terraform's modules, once for each call, and the values of their variables.
//!
//! References are followed, also into objects and through `for_each`. Conditions and most
//! functions are not evaluated, so their value stays unknown.

use crate::paths;
use crate::setup::{File, Place};
use crate::syntax::Entry;
use crate::syntax::yaml::Yaml;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The most references that are followed for one value.
const STEPS_MAX: usize = 40;
/// The most modules that are read, and the longest chain of calls.
const CALLS_MAX: usize = 2_000;
const DEPTH_MAX: usize = 8;
/// Functions that leave a value as it is.
const CONVERSIONS: [&str; 5] = ["toset", "tomap", "tolist", "tostring", "tonumber"];

/// One use of a module's folder.
#[derive(Clone)]
pub(crate) struct Scope<'a> {
    /// The names of the calls that lead here, each with a dot after it.
    pub path: String,
    folder: String,
    call: Option<Value<'a>>,
    /// The element of `for_each`.
    each: Option<Value<'a>>,
    /// The root module's variable whose default this is. A deployment can set it instead.
    pub default_of: Option<&'a str>,
}

/// A block or an expression, with its name and the scope of its references.
#[derive(Clone)]
pub(crate) struct Value<'a> {
    pub key: &'a str,
    pub node: &'a Yaml,
    pub scope: Rc<Scope<'a>>,
}

impl<'a> Value<'a> {
    fn with(&self, key: &'a str, node: &'a Yaml) -> Value<'a> {
        Value { key, node, scope: self.scope.clone() }
    }

    fn at(&self, path: &'a str) -> Option<Value<'a>> {
        Some(self.with(path.rsplit('.').next()?, self.node.at(path)?))
    }

    /// The values of a map, or the items of a list. A text in a list is its own key.
    pub(crate) fn children(&self) -> impl Iterator<Item = Value<'a>> {
        let items = self.node.items().iter().map(|it| self.with(it.text().unwrap_or(""), it));
        self.node.pairs().iter().map(|(key, it)| self.with(key, it)).chain(items)
    }

    /// A block's name among all uses of its module.
    pub(crate) fn label(&self) -> String {
        let each = self.scope.each.iter().map(|it| format!(".{}", it.key));
        format!("{}{}{}", self.scope.path, self.key, each.collect::<String>())
    }
}

pub(crate) fn blocks<'a>(file: &'a Yaml, start: &str) -> impl Iterator<Item = (&'a str, &'a Yaml)> {
    file.pairs().iter().filter_map(move |(key, block)| Some((key.strip_prefix(start)?, block)))
}

/// The expression in a value that is nothing else.
fn expression(value: &str) -> Option<&str> {
    let inner = value.strip_prefix("${")?.strip_suffix('}')?;
    Some(CONVERSIONS.iter().find_map(|name| argument(inner, name)).unwrap_or(inner))
}

fn argument<'t>(call: &'t str, function: &str) -> Option<&'t str> {
    call.strip_prefix(function)?.strip_prefix('(')?.strip_suffix(')')
}

pub(crate) struct Modules<'a> {
    /// Each file with its folder.
    documents: Vec<(String, &'a Yaml)>,
    files: &'a [File],
    /// The texts of the files that the documents load.
    loaded: &'a [(usize, String)],
    scopes: Vec<Rc<Scope<'a>>>,
    /// The first call beyond the limits.
    pub skipped: Option<Place>,
}

impl<'a> Modules<'a> {
    pub(crate) fn new(
        documents: &'a [Yaml],
        loaded: &'a [(usize, String)],
        files: &'a [File],
    ) -> Modules<'a> {
        let folder = |it: &'a Yaml| (paths::folder(&files[it.place.file].name), it);
        let with_folders = documents.iter().map(folder).collect();
        let mut all =
            Modules { documents: with_folders, files, loaded, scopes: Vec::new(), skipped: None };
        let calls = documents.iter().flat_map(|file| blocks(file, "module."));
        let called: BTreeSet<String> = calls.filter_map(|(_, call)| all.source(call)).collect();
        let folders: BTreeSet<String> = all.documents.iter().map(|it| it.0.clone()).collect();
        for folder in folders.difference(&called).cloned() {
            let path = String::new();
            all.enter(Scope { path, folder, call: None, each: None, default_of: None }, 0);
        }
        all
    }

    fn enter(&mut self, scope: Scope<'a>, depth: usize) {
        let scope = Rc::new(scope);
        self.scopes.push(scope.clone());
        for call in self.instances(&scope, "module.") {
            let Some(folder) = self.source(call.node) else { continue };
            if depth == DEPTH_MAX || self.scopes.len() >= CALLS_MAX {
                self.skipped.get_or_insert(call.node.place);
                return;
            }
            let path = call.label() + ".";
            let inner = Scope { path, folder, call: Some(call), each: None, default_of: None };
            self.enter(inner, depth + 1);
        }
    }

    pub(crate) fn name(&self, node: &Yaml) -> &'a str {
        &self.files[node.place.file].name
    }

    /// The text of a file that `from` names.
    pub(crate) fn load(&self, from: &Yaml, path: &str) -> Option<Yaml> {
        let path = paths::beside(self.name(from), path);
        let (file, text) =
            self.loaded.iter().find(|it| paths::normal(&self.files[it.0].name) == path)?;
        Some(Yaml::of_text(text, Place { file: *file, line: 1 }))
    }

    /// The folder of a call's module, if that is among the files.
    pub(crate) fn source(&self, call: &Yaml) -> Option<String> {
        let source = call.text_at("source").filter(|source| source.starts_with('.'))?;
        let folder = paths::beside(self.name(call), source);
        self.documents.iter().any(|it| it.0 == folder).then_some(folder)
    }

    fn declared(&self, scope: &Scope, start: &str) -> impl Iterator<Item = (&'a str, &'a Yaml)> {
        let own = self.documents.iter().filter(|(folder, _)| *folder == scope.folder);
        own.flat_map(move |(_, file)| blocks(file, start))
    }

    /// The blocks whose keys have this start, as often as Terraform creates them.
    pub(crate) fn blocks(&self, start: &str) -> Vec<Value<'a>> {
        self.scopes.iter().flat_map(|scope| self.instances(scope, start)).collect()
    }

    /// The `for_each` of each such block, with the block.
    pub(crate) fn repeated(&self, start: &str) -> Vec<(&'a Yaml, Value<'a>)> {
        let of_scope = |scope: &Rc<Scope<'a>>| {
            let each = |(key, node)| {
                Some((node, self.at(&Value { key, node, scope: scope.clone() }, "for_each")?))
            };
            Vec::from_iter(self.declared(scope, start).filter_map(each))
        };
        self.scopes.iter().flat_map(of_scope).collect()
    }

    fn instances(&self, scope: &Rc<Scope<'a>>, start: &str) -> Vec<Value<'a>> {
        let mut all = Vec::new();
        for (key, node) in self.declared(scope, start) {
            let block = Value { key, node, scope: scope.clone() };
            match self.at(&block, "for_each").filter(|it| it.node.text().is_none()) {
                Some(elements) => all.extend(elements.children().map(|each| {
                    let scope = Rc::new(Scope { each: Some(each), ..Scope::clone(scope) });
                    Value { key, node, scope }
                })),
                None if node.text_at("count") == Some("0") => {}
                None => all.push(block),
            }
        }
        all
    }

    /// The caller's value or that of the last `.tfvars` in Terraform's order, or else the default.
    fn variable(&self, name: &str, scope: &Rc<Scope<'a>>) -> Option<Value<'a>> {
        let here = |key, node| Value { key, node, scope: scope.clone() };
        let inside = |block: &Value<'a>| block.children().find(|it| it.key == name);
        let of_file = |(folder, file): &(String, &'a Yaml)| {
            let rank = match paths::base(self.name(file)) {
                "terraform.tfvars" => (0, ""),
                name if name.ends_with(".auto.tfvars") => (1, name),
                name if name.ends_with(".tfvars") => (2, ""),
                _ => return None,
            };
            let is_loaded = rank.0 == 2 || *folder == scope.folder || !self.has_code(folder);
            Some((rank, inside(&here("", *file)).filter(|_| is_loaded)?))
        };
        let given = match &scope.call {
            Some(call) => inside(call),
            None => self.documents.iter().filter_map(of_file).max_by_key(|it| it.0).map(|it| it.1),
        };
        given.or_else(|| {
            let (name, declared) = self.declared(scope, "variable.").find(|it| it.0 == name)?;
            let default_of = scope.call.is_none().then_some(name);
            let scope = Rc::new(Scope { default_of, ..Scope::clone(scope) });
            Some(Value { key: "default", node: declared.get("default")?, scope })
        })
    }

    fn has_code(&self, folder: &str) -> bool {
        self.documents.iter().any(|it| it.0 == folder && self.name(it.1).ends_with(".tf"))
    }

    /// What a reference such as `var.kafka.brokers` or `local.sizes["live"]` stands for.
    fn lookup(&self, text: &str, scope: &Rc<Scope<'a>>, steps: &mut usize) -> Option<Value<'a>> {
        *steps = steps.checked_sub(1)?;
        let path = text.replace("[\"", ".").replace("\"]", "");
        let mut parts = path.split('.');
        let start = match (parts.next()?, parts.next()?) {
            ("var", name) => self.variable(name, scope)?,
            ("each", "value") => scope.each.clone()?,
            ("local", name) => {
                let mut all = self.declared(scope, "locals").flat_map(|(_, it)| it.pairs());
                let (key, node) = all.find(|(key, _)| key == name)?;
                Value { key, node, scope: scope.clone() }
            }
            _ => return None,
        };
        parts
            .try_fold(start, |map, key| self.follow(map, steps).children().find(|it| it.key == key))
    }

    fn follow(&self, value: Value<'a>, steps: &mut usize) -> Value<'a> {
        let reference = value.node.text().and_then(expression);
        match reference.and_then(|it| self.lookup(it, &value.scope, steps)) {
            Some(next) => self.follow(next, steps),
            None => value,
        }
    }

    pub(crate) fn named(&self, reference: &str, scope: &Rc<Scope<'a>>) -> Option<Value<'a>> {
        Some(self.resolved(self.lookup(reference, scope, &mut { STEPS_MAX })?))
    }

    /// The value at the end of the references.
    pub(crate) fn resolved(&self, value: Value<'a>) -> Value<'a> {
        self.follow(value, &mut { STEPS_MAX })
    }

    pub(crate) fn at(&self, block: &Value<'a>, path: &'a str) -> Option<Value<'a>> {
        Some(self.resolved(block.at(path)?))
    }

    /// A value that is one reference stands where that is set.
    pub(crate) fn filled(&self, entry: Entry, scope: &Rc<Scope<'a>>) -> Entry {
        let (mut found, mut scope, steps) = (entry.clone(), scope.clone(), &mut { STEPS_MAX });
        while let Some(text) = expression(&found.value) {
            if let Some(each) = scope.each.as_ref().filter(|_| text == "each.key") {
                return found.with_value(each.key);
            }
            if let Some(list) = argument(text, "length") {
                let list = self.named(list, &scope);
                found.default_of = list.as_ref().and_then(|it| it.scope.default_of).map(Into::into);
                let count = list.map(|it| it.node.items().len()).filter(|count| *count > 0);
                // A patch can't write into an expression, and never changes the brokers.
                let count = count.filter(|_| entry.key == "number_of_broker_nodes");
                return count.map_or(entry, |count| found.with_value(&count.to_string()));
            }
            let Some(next) = self.lookup(text, &scope, steps) else { break };
            (found, scope) = (found.following(text, &next.node.entry(next.key)), next.scope);
        }
        found.default_of = scope.default_of.map(Into::into);
        if found.is_unresolved() { entry } else { found }
    }

    pub(crate) fn entry(&self, block: &Value<'a>, path: &'a str) -> Option<Entry> {
        let value = block.at(path)?;
        let entry = self.filled(value.node.entry(value.key), &value.scope);
        // What is missing has the name that the reader looks for.
        Some(if entry.is_unresolved() {
            self.resolved(value).node.entry(&entry.key)
        } else {
            entry
        })
    }
}
