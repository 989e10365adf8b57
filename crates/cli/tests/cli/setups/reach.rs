//! No setup in a folder goes unread, and a drill that read none doesn't pass.

use super::with_copies;
use crate::folder::Folder;
use std::process::Command;

fn git(folder: &Folder, arguments: &[&str]) {
    let output = Command::new("git").args(arguments).current_dir(folder.path("")).output().unwrap();
    assert!(output.status.success(), "{output:?}");
}

#[test]
fn no_rule_and_no_name_hides_a_committed_setup() {
    for path in [
        "prod/compose.yml",
        ".deploy/compose.yml",
        ".compose.yml",
        "build/compose.yml",
        "vendor/bus/compose.yml",
        "node_modules/bus/compose.yml",
        "prod/COMPOSE.YML",
    ] {
        let folder = Folder::with("dev/compose.yml", with_copies("3"));
        folder.put(path, with_copies("1"));
        let rules = path.split('/').next().unwrap();
        [".gitignore", ".ignore"].iter().for_each(|name| folder.put(name, rules));
        let is_found = || folder.call(&["drill", "."], 1).stdout.contains(path);
        assert!(is_found(), "in an export: {path}");
        git(&folder, &["init"]);
        git(&folder, &["add", "--force", "."]);
        assert!(is_found(), "{path}");
        let without_git = folder.command(&["drill", "."]).env("PATH", "").output().unwrap();
        assert_eq!(without_git.status.code(), Some(1), "{path}");
    }
}

#[test]
fn only_a_generated_folder_that_git_ignores_and_lacks_is_skipped() {
    let folder = Folder::with("compose.yml", with_copies("3"));
    folder.put("target/compose.yml", with_copies("1"));
    git(&folder, &["init"]);
    git(&folder, &["add", "compose.yml"]);
    folder.call(&["drill", "."], 1);
    folder.put(".gitignore", "target\nlocal\n");
    folder.call(&["drill", "."], 0);
    for path in ["local/compose.yml", "export/target/compose.yml"] {
        folder.put(path, with_copies("1"));
        assert!(folder.call(&["drill", "."], 1).stdout.contains(path));
    }
}

#[test]
fn no_format_passes_if_a_file_cannot_be_opened() {
    let folder = Folder::with("compose.yml", with_copies("3"));
    for format in ["text", "json", "junit", "markdown"] {
        let said = folder.call(&["drill", "compose.yml", "gone.yml", "--format", format], 2).stdout;
        assert!(said.contains("Can't tell") && !said.contains("This covers"), "{said}");
    }
    #[cfg(unix)]
    {
        std::os::unix::fs::symlink("gone", folder.path("notes")).unwrap();
        std::os::unix::fs::symlink(".", folder.path("loop")).unwrap();
        folder.call(&["drill", "."], 0);
        std::os::unix::fs::symlink("gone", folder.path("prod.yml")).unwrap();
        assert!(folder.call(&["drill", "."], 2).stderr.contains("prod.yml"));
    }
}

#[test]
fn nothing_to_check_is_no_pass() {
    for text in ["", "# Kafka\n", "kind: ConfigMap\ndata: { a: kafka }\n"] {
        let folder = Folder::with("a.txt", text);
        folder.call(&["drill", "a.txt"], 2);
        folder.call(&["drill", "."], 2);
    }
    let folder = Folder::with("compose.yml", with_copies("3"));
    folder.call(&["drill", ".", "--exclude", "*.yml"], 2);
    let folder = Folder::with("kafka.toml", "acks = 1\n");
    folder.put("known.json", folder.call(&["drill", ".", "--json"], 2).stdout);
    folder.call(&["drill", ".", "--baseline", "known.json"], 2);
}
