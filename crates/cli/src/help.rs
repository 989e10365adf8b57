//! The tool's help, with the commands in groups.

use crate::arguments::Arguments;
use clap::CommandFactory;
use std::fmt::Write as _;

/// The commands, by what people bring.
const GROUPS: [(&str, &[&str]); 7] = [
    ("To begin", &["open", "presets"]),
    (
        "With a script",
        &["run", "why", "advise", "diff", "sweep", "search", "compare", "check", "fmt"],
    ),
    ("With your setup", &["drill", "import"]),
    ("With your program", &["test", "cluster"]),
    ("With logs or an error", &["incident", "lookup"]),
    ("For documents and courses", &["link", "render", "docs", "lesson", "site"]),
    ("Other", &["conform", "completions", "help"]),
];

/// The command line's definition. clap has no headings for commands, so the list is written here.
pub(crate) fn command() -> clap::Command {
    let (mut command, mut list) = (Arguments::command(), String::new());
    command.build();
    for (heading, names) in GROUPS {
        let _ = writeln!(list, "  {heading}:");
        for own in names.iter().filter_map(|name| command.find_subcommand(name)) {
            let about = own.get_about().unwrap_or_default();
            let aliases: String =
                own.get_visible_aliases().map(|it| format!(" [alias: {it}]")).collect();
            let _ = writeln!(list, "    {:<12} {about}{aliases}", own.get_name());
        }
    }
    command.help_template(format!(
        "{{about}}\n\nUsage: {{usage}}\n\nCommands:\n{list}\nOptions:\n{{options}}{{after-help}}"
    ))
}

#[test]
fn each_command_is_in_one_group() {
    let command = command();
    let shown = command.get_subcommands().filter(|own| !own.is_hide_set());
    let mut all = Vec::from_iter(shown.map(clap::Command::get_name));
    let mut grouped = GROUPS.map(|(_, names)| names).concat();
    all.sort_unstable();
    grouped.sort_unstable();
    assert_eq!(grouped, all);
}
