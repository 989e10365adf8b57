//! A crate's public items, one in each line, from rustdoc's JSON.

use anyhow::Result;
use public_api::PublicItem;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// Auto traits that we don't promise. `Send` and `Sync` are listed.
const NOT_PROMISED: [&str; 6] =
    ["Freeze", "RefUnwindSafe", "StructuralPartialEq", "Unpin", "UnsafeUnpin", "UnwindSafe"];

pub fn of(json: &Path, name: &str) -> Result<BTreeSet<String>> {
    let api = public_api::Builder::from_rustdoc_json(json).omit_blanket_impls(true).build()?;
    let document: Value = serde_json::from_slice(&fs::read(json)?)?;
    let index = Index(&document["index"]);
    let mut all = BTreeSet::new();
    for item in api.items().filter(|item| index.is_promised(item)) {
        let line = shortened(&item.to_string(), name);
        // Programs get the tables of texts from functions.
        let may_grow = line.contains("#[non_exhaustive]") || name == "highwater_words";
        let fields = index.literal(item.id().0).filter(|_| !may_grow);
        all.extend(fields.map(|fields| format!("{line} has only {{ {fields} }}")));
        all.insert(line);
    }
    Ok(all)
}

struct Index<'a>(&'a Value);

impl Index<'_> {
    fn get(&self, id: impl ToString) -> &Value {
        &self.0[id.to_string()]
    }

    fn implemented_trait(&self, id: impl ToString) -> Option<&str> {
        self.get(id)["inner"]["impl"]["trait"]["path"].as_str()?.rsplit("::").next()
    }

    /// The line of a trait's implementation stands for its methods.
    fn is_promised(&self, item: &PublicItem) -> bool {
        let inner = &self.get(item.id().0)["inner"];
        let is_of_trait = item.parent_id().is_some_and(|id| self.implemented_trait(id.0).is_some());
        match self.implemented_trait(item.id().0) {
            Some(name) => !NOT_PROMISED.contains(&name) && inner["impl"]["is_negative"] == false,
            None => inner["impl"].is_null() && !(is_of_trait && inner["function"].is_object()),
        }
    }

    /// The fields of a struct without a default, or of a variant, if all of them are public. Any
    /// further field breaks a program's literal, even a hidden or a private one.
    fn literal(&self, id: u32) -> Option<String> {
        let inner = &self.get(id)["inner"];
        let mut implementations = inner["struct"]["impls"].as_array().into_iter().flatten();
        let has_default = implementations.any(|id| self.implemented_trait(id) == Some("Default"));
        let bodies = [&inner["struct"]["kind"]["plain"], &inner["variant"]["kind"]["struct"]];
        let body = bodies.into_iter().find(|body| body["has_stripped_fields"] == false)?;
        let fields = body["fields"].as_array()?.iter();
        let names: BTreeSet<&str> = fields.filter_map(|id| self.get(id)["name"].as_str()).collect();
        (!has_default).then(|| Vec::from_iter(names).join(", "))
    }
}

/// Leaves out the crate's own name, and the modules of other crates: rustdoc names their private
/// modules too, which may change.
fn shortened(line: &str, own: &str) -> String {
    let is_end = |c: char| !c.is_alphanumeric() && !"_:".contains(c);
    let short = |piece: &str| match piece.split_once("::").zip(piece.rsplit_once("::")) {
        Some(((first, rest), _)) if first == own => rest.to_owned(),
        Some((("alloc" | "core" | "std", _), (_, last))) => last.to_owned(),
        Some(((first, _), (_, last))) => format!("{first}::{last}"),
        None => piece.to_owned(),
    };
    line.split_inclusive(is_end).map(short).collect()
}
