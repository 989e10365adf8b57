//! Commands, their flags, and the values that flags take, as `--help` lists them.

use super::{TOOL, gone, hold};
use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

/// A line for each: `run`, `run --json`, `run --seed=VALUE`, `run --format=junit`.
pub fn of(tool: &Path) -> BTreeSet<String> {
    let mut lines = BTreeSet::new();
    add_command(tool, "highwater", &mut lines);
    lines
}

fn add_command(tool: &Path, command: &str, lines: &mut BTreeSet<String>) {
    let output = Command::new(tool).args(command.split(' ').skip(1)).arg("-h").output();
    let help = String::from_utf8(output.expect("the tool starts").stdout).expect("it is text");
    lines.insert(command.to_owned());
    let section = |title| {
        let rest = help.lines().skip_while(move |line| *line != title).skip(1);
        rest.take_while(|line| line.starts_with(' ')).map(str::trim)
    };
    for line in section("Commands:") {
        let name = line.split(' ').next().unwrap_or_default();
        if name != "help" && !line.ends_with(':') {
            add_command(tool, &format!("{command} {name}"), lines);
        }
    }
    let mut name = "";
    for line in section("Arguments:").chain(section("Options:")) {
        let head = line.split("  ").next().unwrap_or_default();
        if line.starts_with('-') {
            for flag in head.split([' ', ',', '[']).filter(|word| word.starts_with('-')) {
                name = flag;
                if head.contains('<') {
                    lines.insert(format!("{command} {flag}=VALUE"));
                }
                if !head.contains('<') || head.contains('[') {
                    lines.insert(format!("{command} {flag}"));
                }
            }
        }
        if let Some((_, values)) = line.split_once("[possible values: ") {
            let before = if name.is_empty() { String::new() } else { format!("{name}=") };
            let values = values.trim_end_matches(']').split(", ");
            lines.extend(values.map(|value| format!("{command} {before}{value}")));
        }
    }
}

#[test]
fn flags_are_still_there() {
    let today = of(Path::new(TOOL));
    hold("flags.txt", |recorded, _| gone(recorded, &today));
}
