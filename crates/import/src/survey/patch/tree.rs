//! Insertions into YAML that keep its comments and its layout.

use super::Splice;
use crate::drill::edit::{Edit, Kind, Leaf};
use saphyr_parser::{Event, Marker, Parser, ScalarStyle};
use std::collections::BTreeMap;

const STEP: &str = "  ";

#[derive(Clone, Copy, PartialEq)]
enum Shape {
    Text(ScalarStyle),
    Map,
    List,
    /// The index of the node with its anchor.
    Alias(usize),
}

struct Node {
    shape: Shape,
    value: String,
    /// In bytes.
    start: usize,
    line: u32,
    /// Indices of nodes. In a map, keys and values alternate.
    children: Vec<usize>,
}

struct Tree<'a> {
    text: &'a str,
    nodes: Vec<Node>,
    documents: Vec<usize>,
}

pub(crate) fn splice(text: &str, edit: &Edit) -> Option<Splice> {
    let (tree, line) = (Tree::parse(text)?, edit.place.line);
    let (map, path, leaf) = match &edit.kind {
        Kind::Insert(path, leaf) => (tree.map_on(line)?, path, leaf),
        Kind::InsertInDocument(path, leaf) => {
            let document = *tree.documents.iter().rfind(|it| tree.nodes[**it].line <= line)?;
            let is_values =
                !["spec", "spring", "kafka"].contains(&path.first().map_or("", String::as_str));
            let inner = tree
                .get(document, "kafka")
                .filter(|(key, _)| is_values && tree.nodes[*key].line <= line);
            (inner.map_or(document, |(_, inner)| inner), path, leaf)
        }
        _ => return None,
    };
    tree.insert(map, path, leaf)
}

impl<'a> Tree<'a> {
    fn parse(text: &'a str) -> Option<Tree<'a>> {
        let starts: Vec<usize> =
            [0].into_iter().chain(text.match_indices('\n').map(|it| it.0 + 1)).collect();
        let offset = |mark: Marker| {
            let start = starts.get(mark.line() - 1).map_or(text.len(), |start| *start);
            text[start..].char_indices().nth(mark.col()).map_or(text.len(), |(at, _)| start + at)
        };
        let mut tree = Tree { text, nodes: Vec::new(), documents: Vec::new() };
        let (mut open, mut anchors) = (Vec::<usize>::new(), BTreeMap::new());
        for event in Parser::new_from_str(text) {
            let (event, span) = event.ok()?;
            let (shape, value, anchor) = match event {
                Event::Scalar(value, style, anchor, _) => {
                    (Shape::Text(style), value.into_owned(), anchor)
                }
                Event::MappingStart(anchor, _) => (Shape::Map, String::new(), anchor),
                Event::SequenceStart(anchor, _) => (Shape::List, String::new(), anchor),
                Event::Alias(anchor) => (Shape::Alias(*anchors.get(&anchor)?), String::new(), 0),
                Event::MappingEnd | Event::SequenceEnd => {
                    open.pop();
                    continue;
                }
                _ => continue,
            };
            let (index, start, line) =
                (tree.nodes.len(), offset(span.start), span.start.line() as u32);
            tree.nodes.push(Node { shape, value, start, line, children: Vec::new() });
            anchors.insert(anchor, index);
            open.last().map_or(&mut tree.documents, |it| &mut tree.nodes[*it].children).push(index);
            open.extend(matches!(shape, Shape::Map | Shape::List).then_some(index));
        }
        Some(tree)
    }

    fn real(&self, node: usize) -> usize {
        if let Shape::Alias(anchor) = self.nodes[node].shape { anchor } else { node }
    }

    fn pairs(&self, map: usize) -> impl Iterator<Item = (usize, usize)> {
        let own = &self.nodes[map];
        let children = if own.shape == Shape::Map { &own.children[..] } else { &[] };
        children.as_chunks::<2>().0.iter().map(|[key, value]| (*key, self.real(*value)))
    }

    /// The maps that `<<` brings into a map. An anchor comes before its alias, so this ends.
    fn merged(&self, map: usize) -> Vec<usize> {
        let merges = self.pairs(map).filter(|(key, _)| self.nodes[*key].value == "<<");
        let each = merges.flat_map(|(_, it)| match self.nodes[it].shape {
            Shape::List => self.nodes[it].children.iter().map(|item| self.real(*item)).collect(),
            _ => vec![it],
        });
        each.filter(|other| *other < map).collect()
    }

    /// A key and its value, also among those that are merged in.
    fn get(&self, map: usize, name: &str) -> Option<(usize, usize)> {
        let own = self.pairs(map).find(|(key, _)| self.nodes[*key].value == name);
        own.or_else(|| self.merged(map).into_iter().find_map(|other| self.get(other, name)))
    }

    /// The outermost map that begins on a line, or whose key is there.
    fn map_on(&self, line: u32) -> Option<usize> {
        (0..self.nodes.len()).find_map(|index| {
            let node = &self.nodes[index];
            let items = node.children.iter().filter(|_| node.shape == Shape::List);
            let mut all = items.map(|it| (self.real(*it), self.real(*it))).chain(self.pairs(index));
            let (_, map) = all.find(|(key, it)| {
                self.nodes[*key].line == line && self.nodes[*it].shape == Shape::Map
            })?;
            Some(map)
        })
    }

    fn insert(&self, map: usize, path: &[String], leaf: &Leaf) -> Option<Splice> {
        // A key may have dots of its own, as in Spring's files.
        let found = (1..=path.len())
            .rev()
            .find_map(|count| Some((count, self.get(map, &path[..count].join("."))?)));
        let Some((count, (key, value))) = found else { return self.add(map, path, leaf) };
        let (rest, node) = (&path[count..], &self.nodes[value]);
        match (node.shape, leaf) {
            (Shape::Text(ScalarStyle::Literal), Leaf::Line(line)) if !node.value.is_empty() => {
                let first = self.line_end(self.nodes[key].start) + 1;
                let first = self.text.len() - self.text.get(first..)?.trim_start().len();
                Some((first..first, format!("{line}\n{}", self.indent(first))))
            }
            (Shape::Text(_), _) if ["", "~"].contains(&&*node.value) => {
                self.renew(key, path, leaf, count)
            }
            (Shape::Text(_), _) => None,
            _ if node.children.is_empty() && !self.is_flow(map) => {
                self.renew(key, path, leaf, count)
            }
            (Shape::List, _) => self.add(value, rest, leaf),
            _ => self.insert(value, rest, leaf),
        }
    }

    /// Writes a key anew that has nothing in it.
    fn renew(&self, key: usize, path: &[String], leaf: &Leaf, count: usize) -> Option<Splice> {
        let start = self.nodes[key].start;
        let old = self.text[start..self.line_end(start)].split(" #").next()?.trim_end();
        let path = [&[path[..count].join(".")], &path[count..]].concat();
        Some((start..start + old.len(), block(&path, leaf, &self.indent(start), false)))
    }

    /// Adds to a map or a list itself.
    fn add(&self, to: usize, path: &[String], leaf: &Leaf) -> Option<Splice> {
        let node = &self.nodes[to];
        // What all nodes share belongs to their anchor.
        if let (Leaf::Variable(..), [], Some(shared)) = (leaf, path, self.merged(to).first()) {
            return self.add(*shared, path, leaf);
        }
        let is_list = node.shape == Shape::List;
        if self.is_flow(to) {
            let (new, first) = (flow(path, leaf, is_list)?, node.children.first());
            let at = first.map_or(node.start + 1, |it| self.nodes[*it].start);
            return Some((at..at, if first.is_some() { new + ", " } else { new }));
        }
        let first = self.nodes[*node.children.first()?].start;
        let start = if is_list { self.text[..first].rfind('-')? } else { first };
        let (indent, last) = (self.indent(start), &self.nodes[*node.children.last()?]);
        let new = block(path, leaf, &indent, is_list);
        let end = self.line_end(last.start);
        let is_short = matches!(last.shape, Shape::Text(_))
            && !last.value.is_empty()
            && self.text[last.start..end].contains(&last.value);
        Some(if is_short {
            (end..end, format!("\n{indent}{new}"))
        } else {
            (start..start, format!("{new}\n{indent}"))
        })
    }

    fn is_flow(&self, node: usize) -> bool {
        self.text[self.nodes[node].start..].starts_with(['{', '['])
    }

    fn line_end(&self, at: usize) -> usize {
        at + self.text[at..].find(['\r', '\n']).unwrap_or(self.text.len() - at)
    }

    /// Spaces up to a place's column.
    fn indent(&self, at: usize) -> String {
        " ".repeat(self.text[..at].chars().rev().take_while(|c| *c != '\n').count())
    }
}

/// Older versions of Compose take no plain `false`.
fn variable(name: &str, value: &str, is_list: bool) -> String {
    match is_list {
        true => format!("{name}={value}"),
        false if value.parse::<u32>().is_ok() => format!("{name}: {value}"),
        false => format!("{name}: \"{value}\""),
    }
}

/// Lines that begin at `indent`, without that before the first.
fn block(path: &[String], leaf: &Leaf, indent: &str, is_list: bool) -> String {
    let deeper = format!("{indent}{STEP}");
    match (path, leaf) {
        ([key], Leaf::Line(line)) => format!("{key}: |\n{deeper}{line}"),
        ([key, rest @ ..], _) => format!("{key}:\n{deeper}{}", block(rest, leaf, &deeper, false)),
        (_, Leaf::Pair(key, value)) => format!("{key}: {value}"),
        (_, Leaf::Variable(name, value)) => {
            if is_list { "- " } else { "" }.to_owned() + &variable(name, value, is_list)
        }
        (_, Leaf::Named(name, value)) => format!("- name: {name}\n{deeper}value: \"{value}\""),
        (_, Leaf::Line(line)) => line.clone(),
    }
}

fn flow(path: &[String], leaf: &Leaf, is_list: bool) -> Option<String> {
    Some(match (path, leaf) {
        (_, Leaf::Line(_)) => return None,
        ([key], Leaf::Named(..)) => format!("{key}: [{}]", flow(&[], leaf, true)?),
        ([key, rest @ ..], _) => format!("{key}: {{{}}}", flow(rest, leaf, false)?),
        (_, Leaf::Pair(key, value)) => format!("{key}: {value}"),
        (_, Leaf::Variable(name, value)) => variable(name, value, is_list),
        (_, Leaf::Named(name, value)) => format!("{{name: {name}, value: \"{value}\"}}"),
    })
}
