//! The manual is the record of the command line: whatever it shows, the tool still accepts.

mod mentions;

use crate::help;
use clap::error::{ContextKind, ErrorKind};
use mentions::Mention;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Flags that the manual names on their own, and the other programs to which they belong.
const FOREIGN_FLAGS: &[(&str, &str)] = &[
    ("--bootstrap-controller", "Kafka's tools"),
    ("--network", "docker run"),
    ("--override", "kafka-server-start"),
    ("--previous", "kubectl logs"),
    ("--publish", "cargo xtask binary"),
    ("--set", "helm install"),
    ("--target", "cargo xtask package"),
];

/// Flags that the manual names on their own although several commands have them, and the commands
/// that it means. Without this list, one command's flag would hide that another has lost it.
const SHARED_FLAGS: &[(&str, &[&str])] = &[
    ("--all", &["incident"]),
    ("--all-partitions", &["run", "render"]),
    ("--at", &["run", "link", "why"]),
    ("--base", &["site"]),
    ("--before", &["test"]),
    ("--break", &["test", "cluster"]),
    ("--check", &["fmt"]),
    ("--diff", &["conform"]),
    ("--faults", &["search"]),
    ("--format", &["run", "drill"]),
    ("--from", &["incident", "search"]),
    ("--json", &["compare", "drill", "incident", "lookup"]),
    ("--kafka", &["drill", "import", "presets"]),
    ("--kill", &["test", "cluster"]),
    ("--mend", &["test", "cluster"]),
    ("--only", &["site", "test"]),
    ("--partition", &["compare", "diff", "render", "why"]),
    ("--port", &["test", "cluster"]),
    ("--report", &["test", "cluster"]),
    ("--schedules", &["advise", "search"]),
    ("--script", &["drill", "incident", "lookup", "site"]),
    ("--seed", &["advise", "compare", "diff", "render", "run", "search", "why"]),
    ("--setup", &["test", "cluster"]),
    ("--strict", &["cluster", "conform"]),
    ("--svg", &["compare", "diff"]),
    ("--theme", &["compare", "diff", "render"]),
    ("--to", &["incident"]),
    ("--width", &["compare", "docs", "render"]),
];

/// The READMEs and all of `docs`, in every language.
fn user_documents(root: &Path) -> Vec<PathBuf> {
    let top = fs::read_dir(root).expect("it is a folder").flatten();
    let readmes = top.filter(|entry| entry.file_name().to_string_lossy().starts_with("README"));
    let docs = ignore::Walk::new(root.join("docs")).flatten().map(ignore::DirEntry::into_path);
    let paths = readmes.map(|entry| entry.path()).chain(docs);
    paths.filter(|path| path.extension().is_some_and(|extension| extension == "md")).collect()
}

/// A value for a placeholder or a shell's variable, where the tool would refuse the word itself.
fn filled_in(word: &str) -> String {
    match word {
        "TIME" => "5s".to_owned(),
        "N" => "1".to_owned(),
        _ if word.starts_with('$') || word.starts_with("{}") => {
            format!("1{}", word.find('/').map_or("", |slash| &word[slash..]))
        }
        _ => word.to_owned(),
    }
}

fn parse(tool: &clap::Command, arguments: &[String]) -> Result<(), clap::Error> {
    let arguments = arguments.iter().map(|word| filled_in(word));
    match tool.clone().no_binary_name(true).try_get_matches_from(arguments) {
        Err(error) if error.use_stderr() => Err(error),
        // That includes `--help` and `--version`.
        _ => Ok(()),
    }
}

/// A sentence may leave out what is required, and the value of its last flag.
fn parse_part(tool: &clap::Command, arguments: &[String]) -> Result<(), clap::Error> {
    let Err(error) = parse(tool, arguments) else { return Ok(()) };
    let value = error.get(ContextKind::InvalidValue).map(ToString::to_string);
    match error.kind() {
        ErrorKind::MissingRequiredArgument | ErrorKind::MissingSubcommand => Ok(()),
        ErrorKind::InvalidValue if value.as_deref() == Some("") => Ok(()),
        _ => Err(error),
    }
}

/// Checks flags that stand without their command, such as `--only figures`.
fn check_flags(tool: &clap::Command, words: &[String]) -> Result<(), String> {
    let flag = words[0].split('=').next().unwrap_or_default();
    if FOREIGN_FLAGS.iter().any(|(foreign, _)| *foreign == flag) || parse_part(tool, words).is_ok()
    {
        return Ok(());
    }
    let accepts = |command: &str, words: &[String]| {
        parse_part(tool, &[&[command.to_owned()], words].concat()).is_ok()
    };
    let commands = tool.get_subcommands().map(clap::Command::get_name);
    let owners = Vec::from_iter(commands.filter(|command| accepts(command, &[flag.to_owned()])));
    if !owners.iter().any(|command| accepts(command, words)) {
        return Err("no command takes this. Another program's flag goes into FOREIGN_FLAGS".into());
    }
    match SHARED_FLAGS.iter().find(|(shared, _)| *shared == flag) {
        Some((_, listed)) => match listed.iter().find(|command| !owners.contains(command)) {
            Some(command) => Err(format!("`highwater {command}` no longer has {flag}")),
            None => Ok(()),
        },
        None if owners.len() > 1 => {
            Err(format!("say in SHARED_FLAGS which of {owners:?} are meant"))
        }
        None => Ok(()),
    }
}

fn check(tool: &clap::Command, mention: &Mention) -> Result<(), String> {
    let first_line =
        |error: clap::Error| error.to_string().lines().next().unwrap_or_default().to_owned();
    match mention {
        Mention::Call(arguments) => parse(tool, arguments).map_err(first_line),
        Mention::Part(arguments) => parse_part(tool, arguments).map_err(first_line),
        Mention::Flags(words) => check_flags(tool, words),
        Mention::Unreadable(_) => Err("a quote isn't closed".to_owned()),
    }
}

#[test]
fn every_command_of_the_manual_parses() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).expect("it has a root");
    let tool = help::command();
    let commands = Vec::from_iter(tool.get_subcommands().map(clap::Command::get_name));
    let (mut checked, mut problems) = (BTreeSet::new(), Vec::new());
    for path in user_documents(root) {
        let text = fs::read_to_string(&path).expect("it is text");
        for mention in mentions::in_document(&text, &commands) {
            if checked.insert(mention.clone())
                && let Err(problem) = check(&tool, &mention)
            {
                problems.push(format!("{}: {mention:?}: {problem}", path.display()));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    assert!(checked.len() >= 150, "only {} commands and flags were found", checked.len());
}
