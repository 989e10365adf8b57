//! Types of JSON schemas and of TypeScript, and whether a program for the old one fits the new one.

use std::collections::BTreeMap;
use std::mem::discriminant;

#[derive(Clone, PartialEq, Debug)]
pub enum Shape {
    /// `string`, `number`, `null` and the like, or the name of a declared type.
    Named(String),
    /// One value as JSON, such as `"all"` or `1`.
    Literal(String),
    List(Box<Shape>),
    Tuple(Vec<Shape>),
    /// An object with any keys.
    Map(Box<Shape>),
    Object(BTreeMap<String, Member>),
    Function(Vec<Member>, Box<Shape>),
    Either(Vec<Shape>),
}

/// A field or a parameter.
#[derive(Clone, PartialEq, Debug)]
pub struct Member {
    pub shape: Shape,
    pub is_optional: bool,
}

pub type Declarations = BTreeMap<String, Shape>;

/// Whether a program gets a value or passes it in.
#[derive(Clone, Copy, PartialEq)]
pub enum Flow {
    Out,
    In,
}

pub struct Comparison<'a> {
    pub old: &'a Declarations,
    pub new: &'a Declarations,
    pub problems: Vec<String>,
}

impl Comparison<'_> {
    /// New fields, new optional parameters and new words in a list of words are no problem.
    pub fn compare(&mut self, path: &str, old: &Shape, new: &Shape, flow: Flow) {
        // A declared type is compared once, under its own name.
        if old == new && matches!(old, Shape::Named(_)) {
            return;
        }
        let (old, new) = (choices(old, self.old), choices(new, self.new));
        for was in &old {
            match new.iter().find(|is| is_like(was, is)) {
                Some(is) => self.compare_inside(path, was, is, flow),
                None if flow == Flow::In && new.iter().any(|is| is_value_of(was, is)) => {}
                // A program copes with fewer values, unless it names the one that is missing.
                None if flow == Flow::Out && matches!(was, Shape::Named(_)) => {}
                None => self.problems.push(format!("{path} is no longer {}", name(was))),
            }
        }
        for is in new.iter().filter(|_| flow == Flow::Out) {
            let is_word =
                |shape: &Shape| matches!(shape, Shape::Literal(it) if it.starts_with('"'));
            let fits = |was: &&Shape| {
                is_like(was, is) || is_value_of(is, was) || is_word(was) && is_word(is)
            };
            if !old.iter().any(fits) {
                self.problems.push(format!("{path} can now be {}", name(is)));
            }
        }
    }

    fn compare_inside(&mut self, path: &str, old: &Shape, new: &Shape, flow: Flow) {
        match (old, new) {
            (Shape::List(old), Shape::List(new)) | (Shape::Map(old), Shape::Map(new)) => {
                self.compare(&format!("{path}[]"), old, new, flow);
            }
            (Shape::Tuple(old), Shape::Tuple(new)) => {
                for (index, (old, new)) in old.iter().zip(new).enumerate() {
                    self.compare(&format!("{path}[{index}]"), old, new, flow);
                }
            }
            (Shape::Object(old), Shape::Object(new)) => {
                for key in old.keys().chain(new.keys().filter(|key| !old.contains_key(*key))) {
                    self.compare_members(
                        &format!("{path}.{key}"),
                        old.get(key),
                        new.get(key),
                        flow,
                    );
                }
            }
            (Shape::Function(old, old_result), Shape::Function(new, new_result)) => {
                for index in 0..old.len().max(new.len()) {
                    let path = format!("{path}(argument {})", index + 1);
                    self.compare_members(&path, old.get(index), new.get(index), Flow::In);
                }
                self.compare(&format!("{path}()"), old_result, new_result, Flow::Out);
            }
            _ => {}
        }
    }

    fn compare_members(
        &mut self,
        path: &str,
        old: Option<&Member>,
        new: Option<&Member>,
        flow: Flow,
    ) {
        let Some(new) = new else { return self.problems.push(format!("{path} is gone")) };
        match (flow, old.is_none_or(|old| old.is_optional), new.is_optional) {
            (Flow::In, true, false) => self.problems.push(format!("{path} is now required")),
            (Flow::Out, false, true) => self.problems.push(format!("{path} can now be missing")),
            _ => {}
        }
        if let Some(old) = old {
            self.compare(path, &old.shape, &new.shape, flow);
        }
    }
}

/// The alternatives of a type, with declared names replaced by what they stand for.
fn choices<'a>(shape: &'a Shape, declared: &'a Declarations) -> Vec<&'a Shape> {
    match shape {
        Shape::Either(all) => all.iter().flat_map(|one| choices(one, declared)).collect(),
        Shape::Named(name) if declared.contains_key(name) => choices(&declared[name], declared),
        _ => vec![shape],
    }
}

fn is_like(old: &Shape, new: &Shape) -> bool {
    match (old, new) {
        (Shape::Named(_) | Shape::Literal(_), _) => old == new,
        (Shape::Tuple(old), Shape::Tuple(new)) => old.len() == new.len(),
        _ => discriminant(old) == discriminant(new),
    }
}

fn is_value_of(value: &Shape, of: &Shape) -> bool {
    let (Shape::Literal(value), Shape::Named(of)) = (value, of) else { return false };
    of == if value.starts_with('"') { "string" } else { "number" }
}

fn name(shape: &Shape) -> &str {
    match shape {
        Shape::Named(name) | Shape::Literal(name) => name,
        Shape::List(_) => "a list",
        Shape::Tuple(_) => "a tuple",
        Shape::Map(_) | Shape::Object(_) => "an object",
        Shape::Function(..) => "a function",
        Shape::Either(_) => "a union",
    }
}
