//! YAML and JSON as a tree in which every node knows its line. Aliases share their nodes.

use super::Entry;
use crate::note::Problem;
use crate::setup::Place;
use saphyr_parser::{Event, Parser, ScalarStyle, Tag};
use std::collections::BTreeMap;
use std::rc::Rc;

/// What aliases may add to a file, in bytes.
const EXPANSION_MAX: usize = 10_000_000;
/// What a node counts for besides its text.
const NODE_BYTES: usize = 16;
const DEPTH_MAX: usize = 100;
/// Lines that are skipped before the rest of a file is given up. Each costs parsing it again.
const SKIPS_MAX: usize = 40;
const INDENTS_MAX: usize = 400;
const REPARSED_BYTES_MAX: usize = 4_000_000;

#[derive(Clone, Debug)]
pub(crate) struct Yaml {
    /// Of a list or a map under a key: the key's line.
    pub place: Place,
    value: Rc<Value>,
    /// With every alias written out, in bytes.
    size: usize,
    depth: usize,
    /// Whether it has Compose's tag `!override` or `!reset`.
    pub replaces: bool,
    /// Whether it has no value, which is not the same as an empty text in quotes.
    pub is_null: bool,
}

#[derive(Debug)]
enum Value {
    Text(String),
    List(Vec<Yaml>),
    Map(Vec<(String, Yaml)>),
}

impl Yaml {
    fn new(value: Value, place: Place) -> Yaml {
        let value = Rc::new(value);
        Yaml { place, value, size: NODE_BYTES, depth: 0, replaces: false, is_null: false }
    }

    pub(crate) fn of_text(text: &str, place: Place) -> Yaml {
        Yaml::new(Value::Text(text.to_owned()), place)
    }

    pub(crate) fn of_list(items: Vec<Yaml>, place: Place) -> Yaml {
        Yaml::new(Value::List(items), place)
    }

    pub(crate) fn of_map(pairs: Vec<(String, Yaml)>, place: Place) -> Yaml {
        Yaml::new(Value::Map(pairs), place)
    }

    /// Whether it is a map with a map or a list in it, which no properties file is.
    pub(crate) fn is_nested(&self) -> bool {
        self.pairs().iter().any(|(_, value)| value.depth > 0)
    }

    pub(crate) fn get(&self, key: &str) -> Option<&Yaml> {
        self.pairs().iter().find(|(name, _)| name == key).map(|(_, value)| value)
    }

    /// `spec.kafka.version`
    pub(crate) fn at(&self, path: &str) -> Option<&Yaml> {
        path.split('.').try_fold(self, Yaml::get)
    }

    /// Empty for `null`.
    pub(crate) fn text(&self) -> Option<&str> {
        if let Value::Text(text) = &*self.value { Some(text) } else { None }
    }

    pub(crate) fn text_at(&self, path: &str) -> Option<&str> {
        self.at(path)?.text()
    }

    pub(crate) fn items(&self) -> &[Yaml] {
        if let Value::List(items) = &*self.value { items } else { &[] }
    }

    pub(crate) fn pairs(&self) -> &[(String, Yaml)] {
        if let Value::Map(pairs) = &*self.value { pairs } else { &[] }
    }

    pub(crate) fn items_at(&self, path: &str) -> &[Yaml] {
        self.at(path).map_or(&[], Yaml::items)
    }

    /// The items of a list, or else the node itself.
    pub(crate) fn one_or_more(&self) -> &[Yaml] {
        if let Value::List(items) = &*self.value { items } else { std::slice::from_ref(self) }
    }

    /// A map where a value belongs is a template, such as `{{ .Values.replicas }}`.
    pub(crate) fn entry(&self, key: &str) -> Entry {
        // CloudFormation's `{ "Ref": "Name" }`
        let variable = self.text_at("Ref").map(|name| format!("${{{name}}}"));
        Entry::new(key, self.text().or(variable.as_deref()).unwrap_or("{{}}"), self.place)
    }

    pub(crate) fn entry_at(&self, path: &str) -> Option<Entry> {
        Some(self.at(path)?.entry(path))
    }

    /// The pairs of the map at `path`.
    pub(crate) fn entries_at(&self, path: &str) -> Vec<Entry> {
        let pairs = self.at(path).map_or(&[][..], Yaml::pairs);
        pairs.iter().map(|(key, value)| value.entry(key)).collect()
    }

    /// Every text below this node, under keys such as `topics[0].name`.
    pub(crate) fn flatten(&self) -> Vec<Entry> {
        let mut entries = Vec::new();
        self.flatten_into("", &mut entries);
        entries
    }

    fn flatten_into(&self, path: &str, entries: &mut Vec<Entry>) {
        match &*self.value {
            // No setting has such a name, and each child would repeat it.
            _ if path.len() > 200 => {}
            Value::Text(text) => entries.push(Entry::new(path, text, self.place)),
            Value::List(items) => {
                for (index, item) in items.iter().enumerate() {
                    item.flatten_into(&format!("{path}[{index}]"), entries);
                }
            }
            Value::Map(pairs) => {
                let dot = if path.is_empty() { "" } else { "." };
                for (key, value) in pairs {
                    value.flatten_into(&format!("{path}{dot}{key}"), entries);
                }
            }
        }
    }
}

/// The documents of a text, and what had to be left out.
#[derive(Default)]
pub(crate) struct Parsed {
    pub documents: Vec<Yaml>,
    pub problems: Vec<(Place, Problem)>,
}

/// The text nests or repeats itself without bound.
pub(crate) struct Expands;

/// Parses a text that begins at `start`. A line with an error is skipped.
pub(crate) fn parse(text: &str, start: Place) -> Result<Parsed, Expands> {
    let mut lines = prepared(super::shell::here_documents(text).as_deref().unwrap_or(text));
    let place = |index: usize| Place { line: start.line + index as u32, ..start };
    let mut problems = Vec::new();
    let mut attempt = Attempt::new(&lines, start)?;
    let tries = REPARSED_BYTES_MAX / text.len().max(1);
    // Compose and Kubernetes accept such lines, although YAML's specification doesn't.
    for _ in 0..tries.min(INDENTS_MAX) {
        let Some(error) = attempt.error.filter(|_| attempt.lacks_indent) else { break };
        let indented = " ".repeat(DEPTH_MAX) + &lines[error];
        let line = std::mem::replace(&mut lines[error], indented);
        let next = Attempt::new(&lines, start)?;
        if next.reach() <= error {
            lines[error] = line;
            break;
        }
        attempt = next;
    }
    let skips = SKIPS_MAX.min(tries);
    while let Some(error) = attempt.error.filter(|_| problems.len() < skips) {
        // The parser notices some errors only on the next line.
        let written = (0..lines.len().min(error + 1)).rev().filter(|at| !is_blank(&lines[*at]));
        let mut best: Option<(usize, Attempt)> = None;
        for suspect in written.take(2).collect::<Vec<_>>() {
            let line = std::mem::take(&mut lines[suspect]);
            let next = Attempt::new(&lines, start)?;
            lines[suspect] = line;
            if best.as_ref().is_none_or(|(_, best)| next.reach() > best.reach()) {
                best = Some((suspect, next));
            }
        }
        let Some((skipped, next)) = best else { break };
        lines[skipped].clear();
        problems.push((place(skipped), Problem::UnreadableLine));
        attempt = next;
    }
    problems.extend(attempt.error.map(|error| (place(error), Problem::UnreadableRest)));
    Ok(Parsed { documents: attempt.documents, problems })
}

fn is_blank(line: &str) -> bool {
    line.trim().is_empty() || line.trim_start().starts_with('#')
}

/// The lines without a title or a prompt above them, and indented with spaces.
fn prepared(text: &str) -> Vec<String> {
    let is_start = |line: &str| {
        let pair = line.trim().split_once(':');
        let key = pair.filter(|(_, it)| it.is_empty() || it.starts_with([' ', '\t']));
        let is_key = key.is_some_and(|(key, _)| !key.trim_end().contains([' ', '$']));
        is_key || line.trim_start().starts_with(['{', '-']) || line.trim() == "["
    };
    let title = text.lines().position(is_start).unwrap_or(usize::MAX);
    let line = |(index, line): (usize, &str)| {
        let content = line.trim_start_matches([' ', '\t']);
        let step = |column: usize, c| if c == b'\t' { column / 8 * 8 + 8 } else { column + 1 };
        let indent = line[..line.len() - content.len()].bytes().fold(0, step);
        if index < title { String::new() } else { " ".repeat(indent) + &content.replace('\t', " ") }
    };
    text.lines().enumerate().map(line).collect()
}

/// What one run of the parser has built.
#[derive(Default)]
struct Attempt {
    documents: Vec<Yaml>,
    /// The index of the line at which it stopped.
    error: Option<usize>,
    /// Whether that line continues a quote or a bracket, with too little indentation.
    lacks_indent: bool,
    open: Vec<Open>,
    anchors: BTreeMap<usize, Yaml>,
    expansion: usize,
}

/// A list or a map whose end hasn't come yet.
struct Open {
    is_map: bool,
    anchor: usize,
    place: Place,
    replaces: bool,
    children: Vec<Yaml>,
}

impl Attempt {
    fn new(lines: &[String], start: Place) -> Result<Attempt, Expands> {
        let (text, mut attempt) = (lines.join("\n") + "\n", Attempt::default());
        for event in Parser::new_from_str(&text) {
            let (event, span) = match event {
                Ok(event) => event,
                Err(error) => {
                    attempt.error = Some(error.marker().line().clamp(1, lines.len().max(1)) - 1);
                    attempt.lacks_indent = error.info().starts_with("invalid indentation");
                    break;
                }
            };
            let line = start.line + span.start.line().saturating_sub(1) as u32;
            attempt.take(event, Place { line, ..start })?;
        }
        while !attempt.open.is_empty() {
            attempt.close()?;
        }
        Ok(attempt)
    }

    fn reach(&self) -> usize {
        self.error.unwrap_or(usize::MAX)
    }

    fn take(&mut self, event: Event, place: Place) -> Result<(), Expands> {
        let text = |text: String| {
            let size = text.len() + NODE_BYTES;
            Yaml { size, ..Yaml::new(Value::Text(text), place) }
        };
        let replaces =
            |tag: Option<&Tag>| tag.is_some_and(|it| ["override", "reset"].contains(&&*it.suffix));
        let open = |is_map, anchor, tag: Option<&Tag>| Open {
            is_map,
            anchor,
            place,
            replaces: replaces(tag),
            children: Vec::new(),
        };
        match event {
            Event::Scalar(value, style, anchor, tag) => {
                let is_null = style == ScalarStyle::Plain && ["", "~", "null"].contains(&&*value);
                let replaces = replaces(tag.as_deref());
                // CloudFormation's `!Ref Name` is a variable.
                let is_variable = tag.is_some_and(|tag| tag.suffix == "Ref");
                let value = if is_variable { format!("${{{value}}}") } else { value.into_owned() };
                // The text of a block starts below its `|` or `>`.
                let is_block = matches!(style, ScalarStyle::Literal | ScalarStyle::Folded);
                let blank = value.lines().take_while(|line| line.trim().is_empty()).count();
                let line = place.line + if is_block { 1 + blank as u32 } else { 0 };
                let node = text(if is_null { String::new() } else { value });
                self.add(
                    Yaml { place: Place { line, ..place }, replaces, is_null, ..node },
                    anchor,
                );
            }
            Event::Alias(anchor) => {
                // Only an alias inside its own anchor is unknown here.
                let mut node = self.anchors.get(&anchor).ok_or(Expands)?.clone();
                // A single value is changed here, since its anchor may have other uses.
                if node.text().is_some_and(|text| !text.contains(['\n', '=', ' '])) {
                    node.place = place;
                }
                self.expansion += node.size;
                self.add(node, 0);
            }
            Event::SequenceStart(anchor, tag) => {
                self.open.push(open(false, anchor, tag.as_deref()))
            }
            Event::MappingStart(anchor, tag) => self.open.push(open(true, anchor, tag.as_deref())),
            Event::SequenceEnd | Event::MappingEnd => self.close()?,
            _ => {}
        }
        let is_bounded = self.expansion <= EXPANSION_MAX && self.open.len() <= DEPTH_MAX;
        if is_bounded { Ok(()) } else { Err(Expands) }
    }

    fn close(&mut self) -> Result<(), Expands> {
        let Some(open) = self.open.pop() else { return Ok(()) };
        let Open { is_map, anchor, place, replaces, children } = open;
        let size = children.iter().map(|child| child.size).sum::<usize>() + NODE_BYTES;
        let depth = children.iter().map(|child| child.depth + 1).max().unwrap_or(0);
        let value = if is_map { Value::Map(merged(&children)) } else { Value::List(children) };
        self.add(Yaml { size, depth, replaces, ..Yaml::new(value, place) }, anchor);
        if depth <= DEPTH_MAX { Ok(()) } else { Err(Expands) }
    }

    fn add(&mut self, node: Yaml, anchor: usize) {
        if anchor != 0 {
            self.anchors.insert(anchor, node.clone());
        }
        self.open.last_mut().map_or(&mut self.documents, |open| &mut open.children).push(node);
    }
}

/// The pairs of a map whose keys and values alternate in `children`. Its own keys come before
/// those of `<<`, and of two equal ones the later counts.
fn merged(children: &[Yaml]) -> Vec<(String, Yaml)> {
    let (mut pairs, mut inherited) = (Vec::<(String, Yaml)>::new(), Vec::new());
    let mut indices = BTreeMap::new();
    for [key, value] in children.as_chunks::<2>().0 {
        match key.text() {
            Some("<<") => inherited.extend(value.one_or_more().iter().flat_map(Yaml::pairs)),
            Some(name) => {
                let has_own_line = value.text().is_some_and(|text| !text.is_empty());
                let place = if has_own_line { value.place } else { key.place };
                let pair = (name.to_owned(), Yaml { place, ..value.clone() });
                match *indices.entry(name).or_insert(pairs.len()) {
                    index if index < pairs.len() => pairs[index] = pair,
                    _ => pairs.push(pair),
                }
            }
            None => {}
        }
    }
    let new = inherited.into_iter().filter(|(name, _)| indices.insert(name, 0).is_none());
    pairs.extend(new.cloned());
    pairs
}
