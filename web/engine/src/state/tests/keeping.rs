//! Nothing that the reader wrote is lost.

use super::{Browser, Library, Msg, Own};
use crate::msg::Effect;

const A: &str = "brokers 1..3\ntopic first\nproducer web rate=2/s\nrun 9s\n";
const B: &str = "brokers 1..2\ntopic second\nrun 2s\n";

impl Browser {
    fn with_editor() -> Browser {
        let mut browser = Browser::default();
        browser.all(&["open", "Editor true"]);
        browser
    }

    fn all(&mut self, commands: &[&str]) -> Vec<String> {
        commands.iter().flat_map(|command| self.run(command, String::new())).collect()
    }

    fn send(&mut self, msg: Msg) {
        self.page().due.push_back(msg);
        self.all(&["rest", "Remember"]);
    }

    /// Types a new script, a line a step.
    fn begin(&mut self, text: &str) {
        self.all(&["Own New"]);
        text.match_indices('\n').for_each(|(end, _)| self.send(Msg::Text(text[..=end].into())));
    }

    fn stored(&self) -> Vec<String> {
        self.scripts.scripts().iter().map(|it| format!("{}{}", it.name, it.text)).collect()
    }
}

#[test]
fn hundreds_of_scripts_stay_and_are_found() {
    let lines = (1..=300).map(|number| format!("9.{number:x}\t\t\ttopic t{number}x\\nrun 1s\n"));
    let mut browser =
        Browser { scripts: Library::read(&lines.collect::<String>()), ..Browser::default() };
    browser.all(&["open", r#"Preset "defaults""#, r#"Act "crash broker 1""#]);
    let long = format!("{B}{}", "# A comment.\n".repeat(20_000));
    browser.send(Msg::Own(Own::Import(long.clone())));
    assert_eq!((browser.stored().len(), &browser.stored()[0]), (302, &long));
    let found = r#"ask Scripts "t299x" / own.0.title own.1 deleted.0"#;
    assert_eq!(browser.all(&["quietly open", found]), [r#"own.0.title "t299x""#]);
    // A script that is deleted among the results can be restored there.
    browser.all(&[r#"Own Delete {"page": 9, "number": 299}"#]);
    assert_eq!(browser.all(&[found]), ["deleted.0 0"]);
}

#[test]
fn undo_and_redo_stay_within_the_script_that_is_open() {
    let open = r#"Own Open {"page": 1, "number": 1}"#;
    let link = r##"Fragment "#p:topic%20linked""##;
    for has_editor in ["Editor true", "Editor false"] {
        for other in [open, link, r#"Preset "defaults""#, "Own New", r#"Own Import "run 1s""#] {
            let mut browser = Browser::default();
            browser.all(&["open", has_editor]);
            browser.begin(A);
            browser.begin(B);
            browser.all(&["Act \"crash broker 2\"", "Undo", other, "Remember"]);
            let before = (browser.page().text.clone(), browser.stored());
            for step in ["Redo", "Undo", "Undo", "Undo", "Undo"] {
                browser.all(&[step, "Remember"]);
                assert_eq!((browser.page().text.clone(), browser.stored()), before, "{other}");
            }
            assert!([A, B].iter().all(|text| before.1.contains(&text.to_string())), "{other}");
        }
    }
}

#[test]
fn undo_stays_within_the_step_of_a_lesson() {
    let mut browser = Browser::with_editor();
    browser.begin(A);
    browser.all(&["Learn Open 0", "lessons", "Learn Next"]);
    let start = browser.page().text.clone();
    browser.all(&["Undo", "Undo"]);
    assert_eq!(browser.page().text, start);
    browser.send(Msg::Text(B.into()));
    browser.all(&["Learn Reset", "Undo"]);
    assert_eq!((browser.page().text.clone(), browser.stored()), (B.into(), vec![A.into()]));
}

#[test]
fn an_emptied_script_keeps_its_name() {
    let by_keys: Vec<usize> = (0..A.len()).rev().collect();
    for lengths in [&by_keys[..], &[0], &[A.len() - 1, 0]] {
        let mut browser = Browser::with_editor();
        browser.begin(A);
        browser.all(&[r#"Own Rename [{"page": 1, "number": 1}, "Mine"]"#]);
        lengths.iter().for_each(|length| browser.send(Msg::Text(A[..*length].into())));
        assert_eq!(browser.scripts.scripts()[0].name, "Mine");
        // The editor joins quick keys to one step.
        browser.page().past = vec![A.into()];
        browser.all(&["Undo", "Remember"]);
        assert_eq!(browser.stored(), [format!("Mine{A}")]);
        assert_eq!(browser.page().state.name, "Mine");
    }
}

#[test]
fn what_is_typed_after_deleting_everything_is_another_script() {
    let mut browser = Browser::with_editor();
    browser.begin(A);
    ["", "b", B].into_iter().for_each(|text| browser.send(Msg::Text(text.into())));
    assert_eq!(browser.stored(), [B, A]);
}

#[test]
fn undoing_a_paste_over_a_script_keeps_both() {
    let mut browser = Browser::with_editor();
    browser.begin(A);
    browser.send(Msg::Text("run 1s".into()));
    browser.all(&["Undo", "Remember"]);
    assert_eq!(browser.stored(), [A, "run 1s"]);
}

#[test]
fn undoing_a_long_paste_begins_no_other_script() {
    let mut browser = Browser::with_editor();
    browser.begin(A);
    browser.send(Msg::Text(format!("{A}{}", "# A comment.\n".repeat(50))));
    browser.all(&["Undo", "Remember"]);
    assert_eq!(browser.stored(), [A]);
}

#[test]
fn what_is_typed_in_share_is_stored_at_once() {
    let write = [r#"Open "Share""#, r#"Write ["Title", "Mine"]"#, r#"Write ["Note", "Look"]"#];
    for is_own in [true, false] {
        let mut browser = Browser::with_editor();
        if is_own {
            browser.begin(A);
        }
        let effects = browser.all(&[&write[..], &["Remember"]].concat());
        assert!(effects.contains(&"OutdateFragment".to_owned()));
        assert!(!effects.iter().any(|effect| effect.starts_with("SetFragment")));
        let stored = browser.stored();
        assert!(stored[0].starts_with("# Mine\n") && stored[0].contains(" note \"Look\"\n"));
        browser.all(&["Open null", "Remember"]);
        assert_eq!((browser.stored(), vec![browser.page().text.clone()]), (stored.clone(), stored));
    }
}

#[test]
fn a_note_that_is_erased_again_leaves_no_copy_of_an_example() {
    let mut browser = Browser::with_editor();
    let write = [r#"Write ["Note", "L"]"#, r#"Write ["Note", ""]"#];
    browser.all(&[r#"Open "Share""#, write[0], write[1], "Open null", "Remember"]);
    assert!(browser.stored().is_empty());
}

#[test]
fn the_same_fault_is_not_added_twice_at_one_instant() {
    let mut browser = Browser::with_editor();
    browser.all(&[r#"slowly Act "crash broker 1""#, r#"slowly Act "crash broker 1""#, "rest"]);
    assert_eq!(browser.page().text.matches("crash broker 1").count(), 1);
}

#[test]
fn work_that_is_not_stored_is_offered_as_a_file_every_time() {
    let failed = |number| format!(r#"Own Stored [{{"page": 1, "number": {number}}}, false]"#);
    let notice = |browser: &mut Browser| browser.page().state.unstored_notice().unwrap_or_default();
    let mut browser = Browser::with_editor();
    for (number, text) in [(1, A), (2, B)] {
        browser.begin(text);
        browser.all(&[&failed(number)]);
    }
    for (text, name) in [(B, "second-2-brokers.hw"), (A, "first-3-brokers.hw")] {
        assert!(notice(&mut browser).contains("isn't saved"));
        let effects = browser.page().state.update(Msg::Own(Own::Settle(true)));
        assert_eq!(effects, [Effect::SaveText(text.into(), name.into())]);
    }
    assert_eq!(notice(&mut browser), "");
    browser.all(&[&failed(2)]);
    assert!(notice(&mut browser).starts_with("“second, 2 brokers”"));
    browser.all(&[&failed(2).replace("false", "true")]);
    assert_eq!(notice(&mut browser), "");

    browser.all(&["Learn Open 0", "lessons"]);
    browser.send(Msg::Text(B.into()));
    browser.all(&["Own Stored [null, false]", "Learn Close"]);
    let effects = browser.page().state.update(Msg::Own(Own::Settle(true)));
    assert!(matches!(&effects[..], [Effect::SaveText(text, _)] if text == B));
}

#[test]
fn a_file_has_the_title_of_its_script() {
    let mut browser = Browser::default();
    browser.run("file o.hw", format!("# Orders\n{A}"));
    browser.all(&["open", "Share Link"]);
    assert_eq!(browser.page().state.name, "Orders");
    browser.scripts = Library::default();
    browser.all(&["visit"]);
    assert_eq!(browser.page().text, format!("# Orders\n{A}"));
}

#[test]
fn a_script_that_is_pasted_over_a_file_leaves_its_old_text_in_the_list() {
    let mut browser = Browser::default();
    browser.run("file o.hw", A.to_owned());
    browser.all(&["open", "Editor true"]);
    browser.send(Msg::Text("run 1s\n".into()));
    assert_eq!(browser.page().state.own_id().map(|id| id.is_file()), Some(true));
    assert!(browser.stored().contains(&A.to_owned()), "{:?}", browser.stored());
}
