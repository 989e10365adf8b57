//! A small crate is changed in ways that break its users, and in ways that don't.

use super::check;
use std::fs;

const MANIFEST: &str =
    "[package]\nname = 'a'\nversion = '1.0.0'\nedition = '2024'\n[lib]\npath = 'lib.rs'\n";
const RELEASED: &str = "pub struct Literal { pub a: u8 }\n\
    #[derive(Default)] pub struct Options { pub b: u8 }\n\
    pub struct Handle(Box<u8>);\n\
    pub fn run(count: u8) {}\n";

#[test]
fn a_break_fails_even_if_new_items_are_offered() {
    let folder = tempfile::tempdir().expect("there is room for temporary files");
    let write = |name, text: &str| fs::write(folder.path().join(name), text).expect("it is ours");
    write("Cargo.toml", MANIFEST);
    let problems = |old, new, offers| {
        write("lib.rs", &RELEASED.replace(old, new));
        check(folder.path(), offers).expect("it compiles").join("\n")
    };
    assert_eq!(problems("", "", true), "");
    for (old, new, item) in [
        ("pub fn run", "fn run", "pub fn run(u8)"),
        ("count: u8", "count: u16", "pub fn run(u8)"),
        ("a: u8", "a: u8, pub c: u8", "pub struct Literal has only { a }"),
        ("a: u8", "a: u8, #[doc(hidden)] pub c: u8", "pub struct Literal has only { a }"),
        ("Box", "std::rc::Rc", "impl Send for Handle"),
    ] {
        let found = problems(old, new, true);
        assert!(found.contains(&format!("gone or changed: {item}")), "{new}: {found}");
    }
    assert!(problems("struct Handle", "struct Grip", false).contains("gone or changed"));
    let alias = problems("struct Handle", "type Handle = Grip;\npub struct Grip", false);
    assert_eq!(alias, "a: new: pub type Handle = Grip");
    assert_eq!(problems("count", "number", false), "");
    assert_eq!(problems("pub fn", "#[doc(hidden)] pub fn help() {}\npub fn", false), "");
    assert_eq!(problems("b: u8", "b: u8, pub c: u8", false), "a: new: pub Options::c: u8");
    assert_eq!(problems("b: u8", "b: u8, pub c: u8", true), "");
}
