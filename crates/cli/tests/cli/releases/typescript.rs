//! The exports and types of the package for JavaScript, read from its `.d.ts` file.

use super::shape::{Comparison, Declarations, Flow, Member, Shape};
use super::{hold, read};
use crate::tool::root;
use std::collections::BTreeMap;
use std::path::Path;

/// The declarations without comments, and without the raw exports of the WebAssembly module.
pub fn plain(text: &str) -> String {
    let without = |text: &str, start: &str, end: &str| -> String {
        let mut parts = text.split(start);
        let first = parts.next().unwrap_or_default().to_owned();
        parts.fold(first, |all, part| all + part.split_once(end).expect("it ends").1)
    };
    let text = without(&without(text, "/*", "*/"), "export interface InitOutput {", "\n}");
    let is_code = |line: &&str| !line.trim().is_empty() && !line.starts_with("//");
    text.lines().filter(is_code).map(|line| format!("{line}\n")).collect()
}

/// Reads the part of TypeScript that the package uses, and panics at anything else.
struct Parser<'a> {
    rest: &'a str,
}

impl Parser<'_> {
    fn eat(&mut self, token: &str) -> bool {
        let rest = self.rest.trim_start().strip_prefix(token);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }

    fn expect(&mut self, token: &str) {
        assert!(self.eat(token), "no `{token}` at {:.60}", self.rest);
    }

    fn word(&mut self) -> String {
        let rest = self.rest.trim_start();
        let end = rest.find(|c: char| !c.is_alphanumeric() && !"_.".contains(c));
        let (word, rest) = rest.split_at(end.unwrap_or(rest.len()));
        assert!(!word.is_empty(), "no name at {rest:.60}");
        self.rest = rest;
        word.to_owned()
    }

    /// Items with commas or semicolons between them.
    fn until<T>(&mut self, end: &str, item: impl Fn(&mut Self) -> T) -> Vec<T> {
        let mut items = Vec::new();
        while !self.eat(end) {
            items.push(item(self));
            let _ = self.eat(",") || self.eat(";");
        }
        items
    }

    fn declaration(&mut self, earlier: &Declarations) -> (String, Shape) {
        self.expect("export ");
        let is_default = self.eat("default ");
        let (kind, name) = (self.word(), self.word());
        let shape = match &*kind {
            "function" => self.function(),
            "type" if self.eat("=") => self.union(),
            _ => {
                let base = self.eat("extends ").then(|| self.word());
                let mut members = match base.and_then(|base| earlier.get(&base)) {
                    Some(Shape::Object(inherited)) => inherited.clone(),
                    _ => BTreeMap::new(),
                };
                self.expect("{");
                members.extend(self.until("}", Self::member));
                Shape::Object(members)
            }
        };
        self.eat(";");
        (if is_default { "default".to_owned() } else { name }, shape)
    }

    fn member(&mut self) -> (String, Member) {
        let _ = self.eat("readonly ") || self.eat("private ");
        self.eat("[");
        let name = self.word();
        self.eat("]");
        let is_optional = self.eat("?");
        let shape = if self.eat(":") { self.union() } else { self.function() };
        (name, Member { shape, is_optional })
    }

    fn function(&mut self) -> Shape {
        self.expect("(");
        let parameters = self.until(")", |parser| parser.member().1);
        let result = if self.eat(":") { self.union() } else { Shape::Named("void".to_owned()) };
        Shape::Function(parameters, Box::new(result))
    }

    fn union(&mut self) -> Shape {
        self.eat("|");
        let mut all = Vec::new();
        while all.is_empty() || self.eat("|") {
            let mut shape = self.single();
            while self.eat("[]") {
                shape = Shape::List(Box::new(shape));
            }
            all.push(shape);
        }
        if all.len() == 1 { all.remove(0) } else { Shape::Either(all) }
    }

    fn single(&mut self) -> Shape {
        if self.eat("{") {
            Shape::Object(self.until("}", Self::member).into_iter().collect())
        } else if self.eat("(") {
            Shape::Either(self.until(")", Self::union))
        } else if self.eat("[") {
            Shape::Tuple(self.until("]", |parser| {
                // What stands before a colon is only a label.
                let first = parser.union();
                if parser.eat(":") { parser.union() } else { first }
            }))
        } else if self.eat("\"") {
            let (word, rest) = self.rest.split_once('"').expect("a string ends");
            self.rest = rest;
            Shape::Literal(format!("\"{word}\""))
        } else if self.eat("Record<") {
            Shape::Map(Box::new(self.until(">", Self::union).remove(1)))
        } else {
            match self.word() {
                word if word.parse::<u32>().is_ok() => Shape::Literal(word),
                word if self.eat("<") => {
                    Shape::Named(format!("{word}<{:?}>", self.until(">", Self::union)))
                }
                word => Shape::Named(word),
            }
        }
    }
}

fn parse(text: &str) -> Declarations {
    let text = plain(text);
    let (mut parser, mut all) = (Parser { rest: &text }, Declarations::new());
    while !parser.rest.trim().is_empty() {
        let (name, shape) = parser.declaration(&all);
        all.insert(name, shape);
    }
    all
}

/// What is broken among the old declarations that `is_wanted` chooses.
fn broken(old: &str, new: &str, is_wanted: fn(&str, &Shape) -> bool) -> Vec<String> {
    let (old, new) = (&parse(old), &parse(new));
    let mut comparison = Comparison { old, new, problems: Vec::new() };
    for (name, was) in old.iter().filter(|(name, shape)| is_wanted(name, shape)) {
        let flow = if name.ends_with("Options") { Flow::In } else { Flow::Out };
        match new.get(name) {
            Some(is) => comparison.compare(name, was, is, flow),
            None => comparison.problems.push(format!("{name} is gone")),
        }
    }
    comparison.problems
}

/// The types alone, which need no build of the package.
#[test]
fn the_package_has_the_same_types() {
    let files = ["types.ts", "error.ts", "aliases.ts"];
    let today = files.map(|file| read(root().join("crates/wasm/src").join(file))).concat();
    let is_type = |name: &str, shape: &Shape| match shape {
        Shape::Function(..) => false,
        // Every class has this method.
        Shape::Object(members) => !members.contains_key("free"),
        _ => !name.ends_with("InitInput"),
    };
    hold("package.d.ts", |recorded, _| broken(recorded, &today, is_type));
}

#[test]
#[ignore = "needs the package in HIGHWATER_PACKAGE: `cargo xtask test wasm` runs it"]
fn the_package_has_the_same_exports() {
    let folder = std::env::var("HIGHWATER_PACKAGE").expect("it names the package's folder");
    let today = read(Path::new(&folder).join("highwater_wasm.d.ts"));
    hold("package.d.ts", |recorded, _| broken(recorded, &today, |_, _| true));
}

#[test]
fn additions_pass_and_other_changes_are_found() {
    let old = r#"export interface A { a: "x" | "y"; b: number; c: number[]; d: string }
        export function f(text: string, lang?: string): A;"#;
    let added = r#"export type W = "x" | "y" | "z";
        export interface A { a: W; b: 1; c: number[]; d: string; e: string }
        export function f(text: string | null, lang?: string, more?: number): A;"#;
    assert_eq!(broken(old, added, |_, _| true), [""; 0]);
    let changed = r#"export interface A { a: "x"; b?: number | null; c: string[] }
        export function f(text: number, lang: string): A;"#;
    let expected = [
        "A.a is no longer \"y\"",
        "A.b can now be missing",
        "A.b can now be null",
        "A.c[] can now be string",
        "A.d is gone",
        "f(argument 1) is no longer string",
        "f(argument 2) is now required",
    ];
    assert_eq!(broken(old, changed, |_, _| true), expected);
}
