//! The tool reads files as people's editors save them, and skips nothing silently.

use crate::folder::{FAILING, Folder, SCRIPT, fenced};

const GBK: &[u8] = b"# \xb6\xa9\xb5\xa5\n";

fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

/// A text in UTF-8, and in each encoding with a byte order mark, with every line end.
fn forms(text: &str) -> Vec<Vec<u8>> {
    let encoded = |text: String| {
        let marked = format!("\u{feff}{text}");
        let little = utf16(&marked, u16::to_le_bytes);
        let big = utf16(&marked, u16::to_be_bytes);
        [text.into_bytes(), marked.into_bytes(), little, big]
    };
    ["\n", "\r\n", "\r"].map(|end| text.replace('\n', end)).into_iter().flat_map(encoded).collect()
}

#[test]
fn utf16_without_its_mark_is_named_by_every_reader() {
    let folder = Folder::with("producer.properties", "acks=all\nbootstrap.servers=a:9092\n");
    folder.put("compose.yml", "services:\n  kafka:\n    image: apache/kafka:${TAG:-4.1.1}\n");
    for order in [u16::to_le_bytes, u16::to_be_bytes] {
        folder.put(".env", utf16("TAG=3.9.0\n", order));
        folder.put("known.json", utf16("{}", order));
        folder.put("server.log", utf16("[2024-05-01 03:10:57,000] INFO started\n", order));
        folder.put("a.hw", utf16(SCRIPT, order));
        folder.put("server.properties", utf16("min.insync.replicas=1\n", order));
        for call in [
            "run a.hw",
            "import server.properties",
            "import compose.yml",
            "drill server.properties",
            "drill .",
            "drill producer.properties --baseline known.json",
            "lookup server.properties",
            "incident server.log",
        ] {
            let output = folder.call(&Vec::from_iter(call.split(' ')), 2);
            let said = output.stdout + &output.stderr;
            assert!(said.contains("UTF-16 without a byte order mark"), "{call:?}: {said}");
        }
    }
}

#[test]
fn every_form_of_a_file_gives_the_same_result() {
    let lesson = format!("# 课程\n\n{}", fenced("topic a\nask \"Lost?\" records lost = 0\n"));
    for (command, name, text, status) in [
        ("run", "a.hw", FAILING.to_owned(), 1),
        ("run", "a.hw", fenced(FAILING), 1),
        ("docs", "a.md", fenced(FAILING).repeat(2), 1),
        ("lesson", "a.md", lesson, 0),
    ] {
        let folder = Folder::with(name, &text);
        let expected = folder.call(&[command, name], status).stdout;
        for form in forms(&text) {
            folder.put(name, &form);
            assert_eq!(folder.call(&[command, name], status).stdout, expected, "{form:?}");
        }
    }
}

#[test]
fn docs_finds_a_fence_wherever_a_tool_shows_one() {
    let block = fenced(FAILING);
    let under = |first: &str, rest: &str| {
        format!("{first}{}\n", block.trim_end().replace('\n', &format!("\n{rest}")))
    };
    for (name, first) in [
        ("a.md", under("- ", "  ")),
        ("a.md", under("10. ", "    ")),
        ("a.md", under("> - ", ">   ")),
        ("a.md", under("!!! note\n\n    ", "    ")),
        ("a.md", under("=== \"Tab\"\n    ", "    ")),
        ("a.md", format!("<details>\n{block}</details>\n")),
        ("a.md", format!("````{{note}}\n{block}````\n")),
        ("a.md", format!("- ```sh\n  ls\n  ```\n\n{block}")),
        ("a.md", block.replace("hw", "HW\u{200b}")),
        ("A.MD", block.clone()),
        ("a.mdx", under("<Tabs>\n  <TabItem>\n\n    ", "    ")),
    ] {
        let folder = Folder::with(name, format!("{first}\n{block}"));
        let told = folder.call(&["docs", "--check", "."], 1).stdout;
        assert!(told.contains("Scripts checked: 2. Problems: 2."), "{first}\n{told}");
    }
}

#[test]
fn docs_names_what_only_looks_like_a_fence() {
    let indented = format!("Write:\n\n    {}", fenced(FAILING).replace('\n', "\n    "));
    let told = Folder::with("a.md", indented).call(&["docs", "a.md"], 2).stdout;
    assert!(told.starts_with("a.md:3: not checked"), "{told}");
    for mark in ["｀", "·", "\u{200b}`"] {
        let told =
            Folder::with("a.md", fenced(SCRIPT).replace('`', mark)).call(&["docs", "a.md"], 1);
        assert!(told.stdout.starts_with("a.md:1: error: this looks like"), "{}", told.stdout);
    }
}

#[test]
fn an_unreadable_file_is_named_and_the_others_are_done() {
    let folder = Folder::with("a.md", GBK);
    folder.put("b.md", "https://example.org/\n");
    folder.put("c.md", fenced(FAILING));
    let told = folder.call(&["docs", "."], 2);
    assert!(told.stderr.starts_with("error: can't read ./a.md: line 1 is not"), "{}", told.stderr);
    assert_eq!(told.stderr.matches("error").count(), 1);
    assert!(told.stdout.contains("Scripts checked: 1. Problems: 1."), "{}", told.stdout);

    folder.put("a.hw", "topic   orders\n");
    for command in ["run", "check", "fmt"] {
        let alone = folder.call(&[command, "a.hw"], 0).stdout;
        assert!(folder.call(&[command, "a.md", "a.hw"], 2).stdout.ends_with(&alone), "{command}");
    }
}

#[test]
fn a_link_is_read_as_a_mail_brings_it() {
    let folder = Folder::with("a.hw", SCRIPT);
    let link = folder.call(&["link", "a.hw"], 0).stdout;
    let (start, end) = link.trim().split_at(30);
    for link in [format!("{start}{end})."), format!("{start}\n{end}"), link.replace('#', "%23")] {
        folder.put("link.txt", &link);
        for argument in [&link, "link.txt"] {
            assert_eq!(folder.call(&["fmt", argument], 0).stdout, SCRIPT);
        }
    }
}

#[test]
fn what_is_too_large_is_refused_with_its_limit() {
    let manual = include_str!("../../../../docs/language.md");
    let limit = highwater_lesson::LESSON_MAX;
    assert!(manual.contains(&format!("| bytes of a lesson | {limit} |")));
    let folder = Folder::with("a.md", "#".repeat(limit + 1));
    let script = fenced(&format!("topic a\n# {}\n", "x".repeat(limit / 10)));
    folder.put("b.md", format!("# Steps\n{script}{}", "## Next\n".repeat(10)));
    for name in ["a.md", "b.md"] {
        assert!(folder.call(&["lesson", name], 1).stdout.contains(&format!("limit is {limit}")));
    }
    folder.put("a.hw", "#".repeat((16 << 20) + 1));
    assert!(folder.call(&["run", "a.hw"], 2).stderr.contains("limit of 16 MiB"));
}

/// If the work for each block, word or action grew with what comes before it, these would not end.
#[test]
fn long_files_are_no_burden() {
    let folder = Folder::with("a.md", "\n".repeat(2_000_000) + &fenced(SCRIPT).repeat(200));
    assert!(folder.call(&["docs", "a.md"], 0).stdout.starts_with("Scripts checked: 200."));
    folder.put("a.md", format!("# Long\n\n{}\n\n{}", "*a* ".repeat(200_000), fenced(SCRIPT)));
    assert!(folder.call(&["lesson", "a.md"], 0).stdout.ends_with("0 errors\n"));
    folder.put("a.hw", format!("topic a\n{}", "at 1s cut broker 1 -> broker 2\n".repeat(50_000)));
    assert!(folder.call(&["run", "a.hw"], 0).stdout.starts_with("No records were sent."));
}
