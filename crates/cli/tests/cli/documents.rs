//! The project's documents: what they show is what happens.
//!
//! A block ```` ```hw first.hw ```` is a file of that name. A block ```` ```console ```` or
//! ```` ```json ```` that begins with `$ ` and calls `highwater` is run in a shell, in a folder
//! that holds the document's files, and shows what is printed.

use crate::generated::renewed;
use crate::tool::root;
use expect_test::expect_file;
use highwater_lesson::sandbox::Sandbox;
use highwater_protocol::Time;
use highwater_scenario::Lang;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Every document: at the top, in `docs/`, and beside the recorded clusters. Lessons and stories
/// have tests of their own in `crates/lesson`.
pub(crate) fn documents() -> Vec<PathBuf> {
    markdown(&[
        "",
        "docs",
        "docs/protocol",
        "docs/reference",
        "docs/zh-CN",
        "docs/zh-CN/reference",
        "crates/conformance/cases",
        "stored",
    ])
}

pub(crate) fn markdown(folders: &[impl AsRef<Path>]) -> Vec<PathBuf> {
    let folders = folders.iter().map(|folder| root().join(folder));
    let files = folders.flat_map(|folder| fs::read_dir(folder).expect("it is a folder"));
    let mut found: Vec<PathBuf> = files.map(|file| file.expect("it can be read").path()).collect();
    found.retain(|path| path.extension().is_some_and(|extension| extension == "md"));
    found.sort();
    found
}

/// A fenced block: its first line after the fence, and its text.
struct Block<'a> {
    info: &'a str,
    text: &'a str,
}

fn blocks(text: &str) -> Vec<Block<'_>> {
    let mut blocks = Vec::new();
    let mut rest = text;
    while let Some((_, after)) = rest.split_once("\n```") {
        // A longer fence is around text that has blocks itself.
        let info = after.trim_start_matches('`');
        let fence = "`".repeat(3 + after.len() - info.len());
        let (info, after) = info.split_once('\n').expect("a fence ends its line");
        let end = after.find(&fence).expect("a fence is closed");
        blocks.push(Block { info, text: &after[..end] });
        rest = &after[end + fence.len()..];
    }
    blocks
}

/// What a shell shows of `command` in `folder`: what the tool complains about, then the answer.
fn shown(command: &str, folder: &Path) -> String {
    let (call, asks_status) = match command.strip_suffix("; echo $?") {
        Some(call) => (call, true),
        None => (command, false),
    };
    let tool = Path::new(env!("CARGO_BIN_EXE_highwater")).parent().expect("it is in a folder");
    let path = std::env::var("PATH").expect("the shell's programs are somewhere");
    let mut shell = Command::new("sh");
    shell.args(["-c", call]).current_dir(folder).env("PATH", format!("{}:{path}", tool.display()));
    // Where recorded clusters are, for `highwater conform $CASES/NAME`.
    shell.env("CASES", root().join("crates/conformance/cases"));
    let output = shell.output().expect("there is a shell");
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("it writes text");
    let (answer, complaint) = (text(output.stdout), text(output.stderr));
    let status = output.status.code().expect("nothing has killed it");
    assert!(status != 2 || answer.is_empty(), "{command}: where it can't run, it only complains");
    complaint + &answer + &if asks_status { format!("{status}\n") } else { String::new() }
}

/// A `console` block as it should be: each call with what it prints.
fn redone(block: &str, folder: &Path) -> String {
    let calls = block.lines().filter_map(|line| line.strip_prefix("$ "));
    calls.map(|call| format!("$ {call}\n{}", shown(call, folder))).collect()
}

/// A document with what its calls print now, and their number.
fn with_calls(path: &Path) -> (String, usize) {
    let name = path.to_string_lossy().replace(|c: char| !c.is_alphanumeric(), "-");
    let folder = std::env::temp_dir().join(format!("highwater-{}{name}", std::process::id()));
    fs::create_dir_all(&folder).expect("there is room for temporary files");
    let text = fs::read_to_string(path).expect("it is text");
    let (mut updated, mut rest, mut calls) = (String::new(), &*text, 0);
    for Block { info, text: block } in blocks(&text) {
        if let Some(("hw" | "markdown" | "yaml" | "text", name)) = info.split_once(' ') {
            let path = folder.join(name);
            fs::create_dir_all(path.parent().expect("it is in the folder"))
                .expect("it can be made");
            fs::write(path, block).expect("a file can be written");
        }
        if block.starts_with("$ ") && block.contains(" highwater ") {
            let (before, after) = rest.split_once(block).expect("blocks come in their order");
            updated = updated + before + &redone(block, &folder);
            rest = after;
            calls += 1;
        }
    }
    fs::remove_dir_all(&folder).expect("it was made here");
    (updated + rest, calls)
}

/// What comes of a script's only producer: records lost, and the longest wait in milliseconds.
fn outcome(script: &str) -> (u64, u64) {
    let report = crate::tool::highwater("run --json -", script).stdout;
    let report: serde_json::Value = serde_json::from_str(&report).expect("it writes JSON");
    let web = &report["producers"][0];
    let number = |value: &serde_json::Value| value.as_u64().expect("it counts");
    (number(&web["lost"]), number(&web["latency"]["max_us"]) / 1000)
}

/// A row that begins with settings, such as `acks=1`, with the outcome of the script with them.
fn measured_row(row: &str, script: &str) -> String {
    let Some(settings) = row.strip_prefix("| `").and_then(|row| row.split(" |").next()) else {
        return row.to_owned();
    };
    let (acks, topic): (Vec<&str>, Vec<&str>) =
        settings.split('`').filter(|word| word.contains('=')).partition(|s| s.starts_with("acks="));
    let line = |line: &str| match line.split(' ').next() {
        Some("topic") => format!("{line} {}\n", topic.join(" ")),
        Some("producer") => format!("{line} {}\n", acks.join(" ")),
        _ => format!("{line}\n"),
    };
    let (lost, wait) = outcome(&script.lines().map(line).collect::<String>());
    format!("| `{settings} | {lost} | {}.{} s |", wait / 1000, wait % 1000 / 100)
}

/// A table whose rows begin with settings, with what comes of the document's script with them.
pub(crate) fn measured(name: &str, table: &str, text: &str) -> String {
    let script = script_named(name, text);
    table.lines().map(|row| measured_row(row, script)).collect::<Vec<_>>().join("\n")
}

fn script_named<'a>(name: &str, text: &'a str) -> &'a str {
    let script = blocks(text).into_iter().find(|it| it.info.strip_prefix("hw ") == Some(name));
    script.expect("the document has the script").text
}

/// The same for a consumer's settings, with how many records its group skips and repeats.
pub(crate) fn consumed(name: &str, table: &str, text: &str) -> String {
    let row = |row: &str| {
        let Some(settings) = row.strip_prefix("| `").and_then(|row| row.split(" |").next()) else {
            return row.to_owned();
        };
        let line = |line: &str| match line.starts_with("consumer ") {
            true => format!("{line} {}\n", settings.replace('`', "")),
            false => format!("{line}\n"),
        };
        let script: String = script_named(name, text).lines().map(line).collect();
        let plan = highwater_scenario::compile(&script).plan.expect("the settings are known");
        let mut run = highwater_sim::Run::new(plan.schedule);
        run.finish();
        let group = &run.outcome().groups[0];
        format!("| `{settings} | {} | {} |", group.skipped, group.repeated)
    };
    table.lines().map(row).collect::<Vec<_>>().join("\n")
}

/// Calls print what the documents show, and what is made from the code is up to date.
/// `UPDATE_EXPECT=1` writes the documents anew.
#[test]
fn calls_print_what_is_shown() {
    let mut calls = 0;
    for path in documents().into_iter().chain(markdown(&["docs/lessons", "docs/stories"])) {
        let (updated, count) = with_calls(&path);
        expect_file![&path].assert_eq(&renewed(&updated, &path));
        calls += count;
    }
    assert!(calls >= 3, "README and docs/reference/json.md show calls");
}

/// Each error in a script is reported with its position, and the first error doesn't hide the
/// others. A panic is always a bug.
///
/// The same for the documents of `tests/calls`, which are tests of the tool's commands.
#[test]
fn commands_do_what_their_tests_show() {
    highwater_trials::pool::map(markdown(&["crates/cli/tests/calls"]), |path| {
        expect_file![path.clone()].assert_eq(&with_calls(&path).0)
    });
}

/// Every `expect` line of a script holds, unless the document shows its output with the failure.
#[test]
fn scripts_hold() {
    let mut checked = 0;
    for path in documents() {
        let text = fs::read_to_string(&path).expect("it is text");
        for Block { info, text: script } in blocks(&text) {
            let Some(name) = info.strip_prefix("hw") else { continue };
            let is_called = !name.is_empty() && text.contains(&format!("$ highwater run{name}"));
            let after = text.split_once(script).map_or("", |(_, after)| after);
            if let Some(rest) = after.strip_prefix("```\n\n```html\n<high-water sandbox=\"") {
                // Its goals are for the reader to reach.
                let settings = rest.split('"').next().unwrap_or_default();
                let sandbox = Sandbox::new(script, settings, Time::ZERO, Lang::En);
                assert_eq!(sandbox.and_then(Sandbox::check), Ok(()), "{}", path.display());
            } else if script.contains("\nexpect ") && !is_called {
                let done = crate::tool::highwater("run -", script);
                assert_eq!(done.status, 0, "{}:{name}\n{}", path.display(), done.stdout);
                checked += 1;
            }
        }
    }
    assert!(checked >= 12, "{checked} scripts");
}

/// What a reader copies or looks up: blocks, and in each row of a table the code and the numbers.
/// Calls print in the reader's language, so only the call counts.
fn facts(text: &str) -> Vec<Vec<&str>> {
    let fact = |Block { info, text }| match text.lines().next() {
        Some(call) if call.starts_with("$ ") => {
            call.split(' ').take_while(|word| !["|", "--lang"].contains(word)).collect()
        }
        _ => vec![info, text],
    };
    let mut facts: Vec<Vec<&str>> = blocks(text).into_iter().map(fact).collect();
    for row in text.lines().filter(|line| line.starts_with('|')) {
        let cells = row.split('|').map(str::trim);
        let numbers = cells.filter(|cell| cell.parse::<u64>().is_ok());
        let mut found: Vec<&str> = row.split('`').skip(1).step_by(2).chain(numbers).collect();
        found.sort_unstable();
        facts.push(found);
    }
    facts
}

/// Translated documents have the scripts, output and tables of the English ones.
#[test]
fn translations_are_in_step() {
    let mut compared = 0;
    for path in documents() {
        let file = path.to_string_lossy();
        let english = file.replace("/zh-CN/", "/");
        // READMEs show Chinese output: `the_readme_tells_the_truth`.
        if english == file || english.ends_with("README.md") {
            continue;
        }
        let [ours, theirs] = [&*file, &english]
            .map(|file| fs::read_to_string(file).expect("a translation has an original"));
        for (ours, theirs) in facts(&ours).iter().zip(facts(&theirs)) {
            assert_eq!(*ours, theirs, "{file}");
        }
        assert_eq!(facts(&ours).len(), facts(&theirs).len(), "{file} lacks something");
        compared += 1;
    }
    assert!(compared >= 10, "{compared} documents");
}

/// What the README says in words of its script is so: what is lost, and that acks=all saves it.
#[test]
fn the_readme_tells_the_truth() {
    for (file, words) in [
        ("README.md", "{} acknowledged records are lost"),
        ("README.zh-CN.md", "{} 条已确认的消息丢失"),
        ("README.zh-TW.md", "{} 筆已確認的訊息遺失"),
    ] {
        let readme = fs::read_to_string(root().join(file)).expect("it is there");
        let script = blocks(&readme).into_iter().find(|block| block.info.starts_with("hw "));
        let script = script.expect("it shows a script").text;
        assert_eq!(script.lines().count(), 6);
        let said = words.replace("{}", &outcome(script).0.to_string());
        assert!(readme.contains(&said), "{file} does not say: {said}");
        assert!(script.contains("acks=1"));
        assert_eq!(outcome(&script.replace("acks=1", "acks=all")).0, 0);
    }
}

fn prose(text: &str) -> String {
    text.split("\n```").step_by(2).collect()
}

/// The anchors that GitHub gives to the headings of a document, and those of its `<a id="...">`.
pub(crate) fn anchors(text: &str) -> Vec<String> {
    let mut seen: Vec<String> = Vec::new();
    let prose = prose(text);
    let ids = prose.split("<a id=\"").skip(1).filter_map(|rest| rest.split('"').next());
    let headings = prose.lines().filter(|line| line.starts_with('#'));
    let anchor = |heading: &str| {
        let title = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        let title: String =
            title.chars().filter(|c| c.is_alphanumeric() || "-_".contains(*c)).collect();
        let before = seen.iter().filter(|known| **known == title).count();
        seen.push(title.clone());
        if before == 0 { title } else { format!("{title}-{before}") }
    };
    headings.map(anchor).chain(ids.map(str::to_owned)).collect()
}

/// Links between the project's files lead to a file and a heading. No link leads to the reader's
/// own machine; the address is named only where the documents tell how to serve the page.
#[test]
fn links_lead_somewhere() {
    let others = markdown(&["docs/learn", "docs/lessons", "docs/stories"]);
    for path in documents().into_iter().chain(others) {
        let text = fs::read_to_string(&path).expect("it is text");
        let own =
            text.lines().filter(|line| line.contains("127.0.0.1") || line.contains("localhost"));
        for line in own {
            assert!(line.contains("cargo xtask serve"), "{}: {line}", path.display());
        }
        let prose = prose(&text);
        let targets = prose.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        // `[name]: target`, a line of its own.
        let defined = prose.lines().filter_map(|line| line.strip_prefix('[')?.split_once("]: "));
        let targets = targets.chain(defined.map(|(_, target)| target));
        for target in targets.filter(|target| !target.contains("://")) {
            let (file, anchor) = target.split_once('#').unwrap_or((target, ""));
            let folder = path.parent().expect("a file is in a folder");
            let file = if file.is_empty() { path.clone() } else { folder.join(file) };
            assert!(file.exists(), "{}: {target} leads nowhere", path.display());
            if !anchor.is_empty() {
                let text = fs::read_to_string(&file).expect("anchors are in documents");
                let found = anchors(&text).iter().any(|known| known == anchor);
                assert!(found, "{}: no heading for {target}", path.display());
            }
        }
    }
}

/// `cargo xtask` has every command that the documents name.
#[test]
fn workshop_commands_exist() {
    let source = fs::read_to_string(root().join("xtask/src/main.rs")).expect("it is there");
    for path in documents() {
        let text = fs::read_to_string(&path).expect("it is text");
        for rest in text.split("cargo xtask ").skip(1) {
            let word: String = rest.chars().take_while(char::is_ascii_lowercase).collect();
            // `cargo xtask ...` names none.
            let Some((first, others)) = word.split_at_checked(1) else { continue };
            let variant = format!("    {}{others}", first.to_uppercase());
            let defined = |line: &&str| {
                line.strip_prefix(&variant).is_some_and(|rest| rest == "," || rest == " {")
            };
            let found = source.lines().any(|line| defined(&line));
            assert!(found, "{}: there is no `cargo xtask {word}`", path.display());
        }
    }
}

/// Each invariant of the architecture names a test, and the test is there:
/// `Kept by crates/sim/tests/travel.rs, a_fork_shares_its_past.`
#[test]
fn invariants_have_tests() {
    let text = fs::read_to_string(root().join("ARCHITECTURE.md")).expect("it is there");
    let invariants: Vec<&str> = text.split("**Architecture invariant:**").skip(1).collect();
    assert!(invariants.len() >= 8, "there are invariants");
    for invariant in invariants {
        let paragraph = invariant.split("\n\n").next().unwrap_or_default().replace('\n', " ");
        let (_, kept) =
            paragraph.split_once("Kept by `").unwrap_or_else(|| panic!("no test: {paragraph}"));
        let mut parts = kept.split('`');
        let (file, name) = (parts.next().unwrap_or_default(), parts.nth(1).unwrap_or_default());
        let source = fs::read_to_string(root().join(file));
        let source = source.unwrap_or_else(|error| panic!("{file}: {error}"));
        assert!(source.contains(&format!("fn {name}(")), "{file} has no test `{name}`");
    }
}
