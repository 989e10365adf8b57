//! The tool can be trusted with a folder.

use crate::folder::{Folder, SCRIPT, fenced};
use std::fs;

const UNTIDY: &str = "topic   orders replicas=[1,2,3]\nrun 1s\n";

fn with_image(address: &str) -> String {
    format!("{}\n![A picture]({address})\n", fenced(SCRIPT))
}

#[test]
fn docs_leaves_pictures_from_elsewhere_alone() {
    let folder = Folder::with("a.md", with_image("mine.svg"));
    folder.put("a.hw", SCRIPT);
    let drawn = |call: &[&str]| folder.call(call, 0).stdout.into_bytes();
    for picture in [
        b"<?xml encoding=\"ISO-8859-1\"?><svg><text>caf\xe9</text></svg>".to_vec(),
        drawn(&["render", "a.hw", "-o", "-", "--view", "messages"]),
        drawn(&["render", "a.hw", "-o", "-", "--from", "500ms"]),
        drawn(&["compare", "a.hw", "--svg", "-"]),
    ] {
        folder.put("mine.svg", &picture);
        folder.call(&["docs", "--check", "a.md"], 0);
        assert!(folder.call(&["docs", "a.md"], 0).stdout.contains("left mine.svg alone"));
        assert_eq!(folder.bytes("mine.svg"), picture);
    }
}

#[test]
fn docs_writes_only_inside_the_named_folders() {
    let folder = Folder::with("site/docs/a.md", with_image("../../outside.svg"));
    assert!(folder.call(&["docs", "site/docs"], 1).stdout.contains("is outside the folders"));
    #[cfg(unix)]
    {
        let link = folder.path("site/docs/inside.svg");
        std::os::unix::fs::symlink("../../outside.svg", link).expect("links can be made");
        folder.put("site/docs/b.md", with_image("inside.svg"));
        folder.call(&["docs", "site/docs/b.md"], 1);
    }
    assert_eq!(folder.names(), ["site"]);
    folder.call(&["docs", "."], 0);
    assert_eq!(folder.names(), ["outside.svg", "site"]);
}

/// The tool can't finish before its output is read, so the edit comes while it runs.
#[test]
fn docs_keeps_an_edit_that_was_made_while_it_ran() {
    use std::io::Read;
    use std::process::Stdio;
    let noisy = format!("```hw\n{}```\n", format!("{}\n", "crush ".repeat(25)).repeat(50));
    let document = fenced(SCRIPT) + &noisy.repeat(40);
    let folder = Folder::with("a.md", &document);
    let mut call = folder.command(&["docs", "--add-pictures", "a.md"]);
    let mut tool = call.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("it starts");
    tool.stdout.as_mut().expect("it is piped").read_exact(&mut [0]).expect("it prints");
    let edited = document + "\nA new paragraph.\n";
    folder.put("a.md", &edited);
    let output = tool.wait_with_output().expect("it ends");
    assert!(folder.text("a.md") == edited, "the edit is lost");
    assert!(String::from_utf8_lossy(&output.stderr).contains("another program has changed it"));
    assert_eq!(folder.names(), ["a.md"]);
}

#[test]
fn a_picture_gets_a_name_that_markdown_can_hold() {
    let folder = Folder::with("My Guide (new).md", fenced(SCRIPT));
    folder.call(&["docs", "--add-pictures", "My Guide (new).md"], 0);
    assert!(folder.text("My Guide (new).md").contains("](My-Guide--new-.hw.svg)"));
    folder.call(&["docs", "--check", "."], 0);
    for address in ["my%20chart.svg", "<my chart.svg>", "my chart.svg"] {
        let folder = Folder::with("a.md", with_image(address));
        folder.call(&["docs", "."], 0);
        assert_eq!(folder.names(), ["a.md", "my chart.svg"]);
    }
}

#[test]
fn a_picture_that_was_left_over_is_used_again() {
    let document = fenced(SCRIPT).repeat(2);
    let folder = Folder::with("a.md", &document);
    folder.call(&["docs", "--add-pictures", "."], 0);
    let finished = folder.text("a.md");
    folder.put("a.md", &document);
    folder.call(&["docs", "--add-pictures", "."], 0);
    assert_eq!(folder.text("a.md"), finished);
    assert_eq!(folder.names(), ["a-2.hw.svg", "a.hw.svg", "a.md"]);
}

#[test]
fn two_scripts_cannot_share_a_picture() {
    let other = with_image("a.svg").replace("run 1s", "run 2s");
    let folder = Folder::with("a.md", with_image("a.svg") + "\n" + &other);
    assert!(folder.call(&["docs", "."], 1).stdout.contains("already shows the script at ./a.md:2"));
}

#[test]
fn an_image_stays_in_the_list_or_quotation_of_its_script() {
    for (first, rest) in [("1. ", "   "), ("> ", "> "), ("> - ", ">   ")] {
        let lines = fenced(SCRIPT).trim_end().replace('\n', &format!("\n{rest}"));
        let folder = Folder::with("a.md", format!("{first}{lines}\n"));
        folder.call(&["docs", "--add-pictures", "."], 0);
        let image = format!("\n{}\n{rest}![No records were sent.](a.hw.svg)\n", rest.trim_end());
        assert_eq!(folder.text("a.md"), format!("{first}{lines}{image}"));
    }
}

#[test]
fn line_ends_do_not_count_and_are_kept() {
    let windows = |text: &str| text.replace('\n', "\r\n");
    let folder = Folder::with("a.hw", windows(SCRIPT));
    folder.put("a.md", with_image("a.svg"));
    folder.call(&["docs", "."], 0);
    folder.put("a.svg", windows(&folder.text("a.svg")));
    folder.call(&["docs", "--check", "."], 0);
    folder.call(&["fmt", "--check", "a.hw"], 0);

    folder.put("a.md", with_image("a.svg").replace("run 1s", "run 2s"));
    folder.call(&["docs", "."], 0);
    assert!(!folder.text("a.svg").replace("\r\n", "").contains('\n'));
    let utf16 = |text: &str| -> Vec<u8> {
        format!("\u{feff}{}", windows(text)).encode_utf16().flat_map(u16::to_le_bytes).collect()
    };
    folder.put("a.hw", utf16(UNTIDY));
    folder.call(&["fmt", "--write", "a.hw"], 0);
    assert_eq!(folder.bytes("a.hw"), utf16(SCRIPT));
}

#[test]
fn a_read_only_file_stays() {
    for (name, text, call) in [
        ("a.hw", UNTIDY.to_owned(), ["fmt", "--write"]),
        ("a.md", fenced(SCRIPT), ["docs", "--add-pictures"]),
    ] {
        let folder = Folder::with(name, &text);
        let mut permissions = fs::metadata(folder.path(name)).expect("it is there").permissions();
        permissions.set_readonly(true);
        fs::set_permissions(folder.path(name), permissions).expect("it is ours");
        assert!(folder.call(&[call[0], call[1], name], 2).stderr.contains("it is read-only"));
        assert_eq!((folder.text(name), folder.names()), (text, vec![name.to_owned()]));
    }
}

#[cfg(unix)]
#[test]
fn a_file_keeps_its_mode_owner_and_links() {
    use std::os::unix::fs::{MetadataExt, PermissionsExt, chown, symlink};
    let folder = Folder::with("a.hw", UNTIDY);
    let path = folder.path("a.hw");
    fs::set_permissions(&path, PermissionsExt::from_mode(0o640)).expect("it is ours");
    // Only root can give it away. For other users it stays their own, which must be kept too.
    let _ = chown(&path, Some(4_321), Some(4_321));
    let form =
        || fs::metadata(&path).map(|it| (it.mode(), it.uid(), it.gid())).expect("it is there");
    let before = form();
    symlink("a.hw", folder.path("soft.hw")).expect("links can be made");
    folder.call(&["fmt", "--write", "soft.hw"], 0);
    assert!(folder.path("soft.hw").is_symlink());
    assert_eq!((folder.text("a.hw"), form()), (SCRIPT.to_owned(), before));

    folder.put("a.hw", UNTIDY);
    fs::hard_link(&path, folder.path("hard.hw")).expect("links can be made");
    folder.call(&["fmt", "--write", "a.hw"], 0);
    assert_eq!((folder.text("hard.hw"), form()), (SCRIPT.to_owned(), before));
    assert_eq!(folder.names(), ["a.hw", "hard.hw", "soft.hw"]);
}

#[test]
fn a_result_replaces_only_an_earlier_result() {
    let folder = Folder::with("a.hw", SCRIPT);
    folder.put("logo.svg", "Mine\n");
    folder.put("parts/1-of-2.json", "Mine\n");
    folder.put("empty.svg", "");
    for (command, flag) in [("render", "-o"), ("compare", "--svg")] {
        assert!(
            folder.call(&[command, "a.hw", flag, "./a.hw"], 2).stderr.contains("is the script")
        );
        assert!(
            folder.call(&[command, "a.hw", flag, "logo.svg"], 2).stderr.contains("didn't make")
        );
        folder.call(&[command, "a.hw", flag, "empty.svg"], 0);
    }
    for (shard, status) in [("1/2", 2), ("2/2", 0), ("2/2", 0)] {
        folder.call(&["search", "a.hw", "--schedules=2", "--out=parts", "--shard", shard], status);
    }
    let texts = ["a.hw", "logo.svg", "parts/1-of-2.json"].map(|name| folder.text(name));
    assert_eq!(texts, [SCRIPT, "Mine\n", "Mine\n"]);
}
