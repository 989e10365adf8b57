//! Generates the tables of settings, of releases and of worked examples from `settings.txt`,
//! `releases.txt`, `presets/presets.txt` and `presets/terms.txt`.
#![allow(clippy::print_stdout)] // Cargo reads a build script's output

#[path = "src/presets/fingerprint.rs"]
#[expect(unreachable_pub, reason = "the library exports it")]
mod fingerprint;

use std::path::Path;
use std::{env, fs};

fn main() {
    table("settings.txt", setting);
    table("releases.txt", release);
    table("presets/presets.txt", preset);
    terms("presets/terms.txt");
    println!("cargo::rerun-if-changed=presets/earlier");
}

/// Writes a slice with one `item` for each line, made from the line's columns. An indented line has
/// one more column for the line above it, and then says why.
fn table(file: &str, item: fn(&[&str]) -> String) {
    println!("cargo::rerun-if-changed={file}");
    let text = fs::read_to_string(file).unwrap_or_else(|error| panic!("{file}: {error}"));
    let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let mut rows: Vec<Vec<&str>> = Vec::new();
    for line in lines {
        match rows.last_mut().filter(|_| line.starts_with(' ')) {
            Some(row) => row.extend(line.split_whitespace().next()),
            None => rows.push(line.split_whitespace().collect()),
        }
    }
    write(file, &rows.iter().map(|row| item(row)).collect::<String>());
}

/// Writes a slice with the examples and the terms of each row.
fn terms(file: &str) {
    println!("cargo::rerun-if-changed={file}");
    let text = fs::read_to_string(file).unwrap_or_else(|error| panic!("{file}: {error}"));
    let text = text.replace("\r\n", "\n").replace("\n    |", " |").replace(" | ", "|");
    let rows = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let item = |row: &str| {
        let columns = row.split_once(": ").unwrap_or_else(|| panic!("{file}: no colon: {row}"));
        format!("{columns:?},\n")
    };
    write(file, &rows.map(item).collect::<String>());
}

fn write(file: &str, items: &str) {
    let folder = env::var_os("OUT_DIR").expect("Cargo sets it");
    let name = Path::new(file).with_extension("rs");
    let path = Path::new(&folder).join(name.file_name().expect("it names a file"));
    fs::write(path, format!("&[\n{items}]\n")).expect("Cargo has made the folder");
}

fn setting(columns: &[&str]) -> String {
    let [name, levels, kind, default, marks @ ..] = columns else {
        panic!("settings.txt: columns are missing: {columns:?}")
    };
    let levels = levels.split(',').map(|level| format!(".and(Levels::{})", level.to_uppercase()));
    let (kind, values) = kind.trim_end_matches(')').split_once('(').unwrap_or((kind, ""));
    let (kind, may_be_none) = kind.strip_suffix("-or-none").map_or((kind, false), |it| (it, true));
    let kind = match (kind, values.split_once("..")) {
        ("count" | "bytes", Some((min, max))) => {
            format!("{} {{ min: {min}, max: {max} }}", capital(kind))
        }
        ("millis", _) => format!("Millis {{ min: {values} }}"),
        ("names", _) => format!("Names {{ max: {values} }}"),
        ("choice", _) => format!("Choice(&{:?})", values.split('|').collect::<Vec<_>>()),
        _ => capital(kind),
    };
    let kind = if may_be_none { format!("OrNone(&Kind::{kind})") } else { kind };
    let value = |name: &str| marks.iter().find_map(|mark| mark.strip_prefix(name));
    let release = |name| value(name).map(version);
    format!(
        "Key {{ name: {name:?}, levels: Levels(0){}, kind: Kind::{kind}, default: {default:?}, \
         doc: Text(|t| t.setting.{}), own: {}, dynamic: {}, \
         since: {}, until: {}, instead: {:?} }},\n",
        levels.collect::<String>(),
        field(name),
        marks.contains(&"own"),
        marks.contains(&"dynamic"),
        some(release("since=")),
        some(release("until=")),
        value("instead="),
    )
}

fn some(code: Option<String>) -> String {
    code.map_or("None".to_owned(), |code| format!("Some({code})"))
}

/// `(4, 0, 1)` for `4.0.1`; a line of releases, such as `3.9`, stands for its last one.
fn version(written: &str) -> String {
    let numbers = written.replace('.', ", ");
    if written.matches('.').count() == 2 {
        format!("({numbers})")
    } else {
        format!("({numbers}, LAST_PATCH)")
    }
}

fn release(columns: &[&str]) -> String {
    let [since, quorum, changes @ ..] = columns else {
        panic!("releases.txt: a release and a quorum are wanted: {columns:?}")
    };
    let rules = |mark| changes.iter().filter_map(|it| it.strip_prefix(mark)).collect::<Vec<_>>();
    let defaults: Vec<_> = changes.iter().filter_map(|change| change.split_once('=')).collect();
    let (since, off, on) = (version(since), rules('-'), rules('+'));
    format!(
        "Release {{ since: {since}, quorum: Quorum::{quorum}, off: &{off:?}, on: &{on:?}, \
         defaults: &{defaults:?} }},\n"
    )
}

fn preset(columns: &[&str]) -> String {
    let [group, id, moment, scenario, statements, releases, sources] = columns else {
        panic!("presets.txt: seven columns are wanted: {columns:?}")
    };
    let file = format!("presets/{id}.hw");
    println!("cargo::rerun-if-changed={file}");
    let script = fs::read_to_string(&file).unwrap_or_else(|error| panic!("{file}: {error}"));
    let earlier = fs::read_to_string(format!("presets/earlier/{id}.hw")).ok();
    let comments = match script.contains('#') {
        true => format!("Some(Text(|t| t.preset.{}_comments))", field(id)),
        false => "None".to_owned(),
    };
    format!(
        "Preset {{ id: {id:?}, group: Group::{}, moment: {:?}, scenario: {:?}, \
         title: Text(|t| t.preset.{field}_title), summary: Text(|t| t.preset.{field}_summary), \
         comments: {comments}, \
         statements: &{:?}, releases: &{:?}, sources: &{:?}, \
         fingerprint: {}, earlier: {:?}, script: || {script:?} }},\n",
        capital(group),
        Some(*moment).filter(|moment| *moment != "-"),
        Some(*scenario).filter(|scenario| *scenario != "-"),
        list(statements),
        list(releases),
        list(sources),
        fingerprint::fingerprint(&script),
        earlier.as_deref().map(fingerprint::fingerprint),
        field = field(id),
    )
}

/// `a,b`, or `-` for nothing.
fn list(column: &str) -> Vec<&str> {
    column.split(',').filter(|name| *name != "-").collect()
}

fn capital(word: &str) -> String {
    word[..1].to_uppercase() + &word[1..]
}

/// The name of a text: `min_insync_replicas` for `min.insync.replicas`, `tick_time` for `tickTime`.
fn field(name: &str) -> String {
    let mut field = String::new();
    for c in name.chars() {
        match c {
            '.' | '-' => field.push('_'),
            _ if c.is_uppercase() => field.extend(['_', c.to_ascii_lowercase()]),
            _ => field.push(c),
        }
    }
    field
}
