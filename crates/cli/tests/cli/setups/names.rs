//! The names of files, topics and clusters stay text in each format of a drill.

use super::with_copies;
use crate::folder::Folder;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};

fn events(markdown: &str) -> Vec<Event<'_>> {
    Parser::new_ext(markdown, Options::all()).collect()
}

/// The structure of a report, without its texts.
fn markup(markdown: &str) -> Vec<String> {
    let is_markup = |it: &Event| !matches!(it, Event::Text(_) | Event::Code(_));
    events(markdown).into_iter().filter(is_markup).map(|it| format!("{it:?}")).collect()
}

const NAMES: &[&str] = &[
    "a`b",
    "`a``",
    "~old~",
    "# notes",
    "1. kafka",
    "- kafka",
    "R&amp;D",
    "@shop",
    "__a__",
    "[a](b)",
    "$a$ {b} ^c^",
    #[cfg(unix)]
    "a|b*c*",
    #[cfg(unix)]
    "<img src=x>",
    #[cfg(unix)]
    "a\n~~~\n\n# b\n::error::c",
];

/// Each name in a table, a finding, a diff, a step, a doubt and a command.
fn folder(name: &str) -> Folder {
    let folder = Folder::with("!/compose.yml", with_copies("3"));
    folder.put(&format!("{name}/compose.yml"), with_copies("1"));
    folder.put(&format!("{name}/k.toml"), "kafka_acks = 1");
    folder.put(&format!("{name}/m/templates/a.yaml"), "kind: Kafka\nspec: {{ .Values.spec }}\n");
    folder
}

#[test]
fn a_files_name_adds_no_markup() {
    let markdown = |name| folder(name).call(&["drill", ".", "--format", "markdown"], 1).stdout;
    let plain = markup(&markdown("plain"));
    for name in NAMES {
        let (said, shown) = (markdown(name), name.replace('\n', "\\n"));
        assert_eq!(markup(&said), plain, "{said}");
        let command = format!(
            "{} --dependency-update | highwater drill -",
            shlex::try_quote(&format!("{name}/m")).unwrap()
        );
        let command = format!("helm template {}", command.replace('\n', "\\n"));
        for code in [format!("{shown}/compose.yml"), format!("{shown}/k.toml"), command] {
            assert!(events(&said).contains(&Event::Code(code.as_str().into())), "{code}: {said}");
        }
    }
}

#[test]
fn a_clusters_name_adds_no_markup() {
    let markdown = |name: &str| {
        let kafka = |name: &str| {
            let name = serde_json::to_string(name).unwrap();
            let spec = "{ kafka: { replicas: 3 }, zookeeper: { replicas: 3 } }";
            format!("---\nkind: Kafka\nmetadata: {{ name: {name} }}\nspec: {spec}\n")
        };
        let folder = Folder::with("k.yaml", kafka("first") + &kafka(name));
        folder.call(&["drill", ".", "--format", "markdown"], 1).stdout
    };
    let plain = markup(&markdown("plain"));
    for name in NAMES.iter().chain(&["a\\|b"]) {
        let (said, shown) = (markdown(name), format!("k.yaml ({})", name.replace('\n', "\\n")));
        assert_eq!(markup(&said), plain, "{said}");
        assert!(events(&said).contains(&Event::Code(shown.as_str().into())), "{said}");
    }
}

#[test]
fn commands_are_fenced_in_their_steps() {
    let topic = |name| {
        format!(
            "Topic: {name} PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=3\n\
             Topic: {name} Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n"
        )
    };
    let folder = Folder::with("a.txt", topic("__orders__") + &topic("pay"));
    let said = folder.call(&["drill", "a.txt", "--format", "markdown"], 1).stdout;
    let all = events(&said);
    let fence = Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced("".into())));
    let start = all.iter().position(|it| *it == fence).expect("a step has commands");
    let texts = all[start + 1..].iter().map_while(|it| match it {
        Event::Text(text) => Some(&**text),
        _ => None,
    });
    let block: String = texts.collect();
    let topics = block.lines().map(|line| line.split("--topic ").nth(1)?.split(' ').next());
    assert_eq!(Vec::from_iter(topics), [Some("__orders__"), Some("pay")], "{said}");
    assert!(block.starts_with("kafka-configs.sh") && !all.contains(&Event::Start(Tag::Strong)));
}

#[cfg(unix)]
#[test]
fn a_files_name_starts_no_line_and_its_patch_applies() {
    for name in ["a\n::error::b", "::error::b", "a\"b"] {
        let folder = folder(name);
        for more in ["--format=text", "--format=junit", "--format=markdown", "--diff"] {
            let said = folder.call(&["drill", ".", more], 1);
            let all = said.stdout + &said.stderr;
            assert!(all.lines().all(|line| !line.trim_start().starts_with("::")), "{all}");
        }
        super::apply(&folder, "", folder.call(&["drill", ".", "--diff"], 1).stdout.as_bytes());
        assert_eq!(folder.text(&format!("{name}/compose.yml")), with_copies("3"));
    }
}
