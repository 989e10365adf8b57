//! An author's notes and title, and the script that a picture carries.

use highwater_protocol::Time;
use highwater_scenario::link::picture::{NoScript, fragment_in, svg_with};
use highwater_scenario::link::{self, View};
use highwater_scenario::{Lang, Plan, compile, format, notes, presets, title};

const SCRIPT: &str = "topic orders\nproducer web rate=2/s\nat 5s crash broker 1\nrun 20s\n";

fn plan(text: &str) -> Plan {
    compile(text).plan.unwrap_or_else(|| panic!("{text}"))
}

fn said(text: &str) -> Vec<(u64, String)> {
    notes::of(text, &plan(text)).into_iter().map(|it| (it.time.0 / 1_000, it.text)).collect()
}

fn with_note(text: &str, seconds: u64, words: &str) -> String {
    notes::set(text, &plan(text), Time(seconds * 1_000_000), words)
}

/// A `note` line in a script never changes the run.
#[test]
fn notes_change_no_plan() {
    let without_end = SCRIPT.replace("run 20s\n", "");
    for text in presets::all().iter().map(|it| it.script()).chain([&*without_end]) {
        let noted = format!("{text}\nat 0s note \"crash broker 1\"\nat 9h note \"late\"\n");
        assert_eq!(plan(&noted), plan(text));
        let between = with_note(text, 1, "for 5s every 1s # acks=0");
        assert_eq!(plan(&between).schedule, plan(text).schedule);
        assert_eq!(notes::removed(&between), text);
    }
}

#[test]
fn a_note_is_written_changed_and_removed_at_its_instant() {
    let text = with_note(&with_note(SCRIPT, 9, "Later"), 2, "First");
    assert!(text.contains("at 2s note \"First\"\nat 5s crash broker 1\nat 9s note \"Later\"\nrun"));
    let changed = with_note(&text, 9, "Say \"lost\",\n\u{202e}<b>丢失</b> # `x`");
    assert_eq!(said(&changed)[1], (9_000, "Say “lost”, <b>丢失</b> # `x`".to_owned()));
    assert_eq!(format(&changed), changed);
    assert_eq!(with_note(&with_note(&changed, 9, " "), 2, ""), SCRIPT);
    assert_eq!(said(&with_note(SCRIPT, 1, &"字".repeat(300)))[0].1.chars().count(), 200);
}

#[test]
fn only_the_notes_of_this_run_are_told_in_order_of_time() {
    let lines = "at 9s note \"b\"\nat 1s note \"a\"\nat 21s note \"late\"\n\
                 at 1s note \"old\" before kafka 3.0\n";
    assert_eq!(said(&[SCRIPT, lines].concat()), [(1_000, "a".into()), (9_000, "b".into())]);
}

#[test]
fn a_faulty_note_says_what_to_do() {
    let long = format!("at 1s note \"{}\"", "x".repeat(201));
    for (line, code) in [
        ("at 1s note", "E0202"),
        ("at 1s note \" \"", "E0202"),
        ("at 1s note Look here", "E0203"),
        ("at 1s note \"Say \"lost\" now\"", "E0204"),
        ("at 1s note \"a\" for 2s", "E0204"),
        ("note \"a\"", "E0201"),
        (&long, "E0212"),
        ("at 1s note \"a\"\nat 1000ms note \"b\"", "E0303"),
        ("at 21s note \"a\"", "W0508"),
    ] {
        let found = compile(&[SCRIPT, line].concat()).diagnostics;
        assert_eq!(Vec::from_iter(found.iter().map(|it| it.problem.code())), [code], "{line}");
        assert!(found[0].help(Lang::En).is_some(), "{line}");
    }
    assert_eq!(compile(&format!("{SCRIPT}at 20s note \"{}\"", "字".repeat(200))).diagnostics, []);
}

#[test]
fn a_password_in_a_note_is_masked_and_other_words_are_not() {
    let text = with_note(&with_note(SCRIPT, 1, "ssl.key.password=hunter2x"), 2, "acks=1 lost it");
    let words = Vec::from_iter(said(&text).into_iter().map(|it| it.1));
    assert_eq!(words, ["ssl.key.password=***", "acks=1 lost it"]);
    let link = link::encode(&text, &View::default()).unwrap();
    assert_eq!(link::decode(&link).unwrap().text, text.replace("hunter2x", "***"));
}

#[test]
fn a_title_replaces_only_a_title() {
    let titled = title::set(SCRIPT, "First");
    assert_eq!(title::set(&titled, "Second\ntry"), format!("# Second try\n{SCRIPT}"));
    assert_eq!(title::set(&titled, ""), SCRIPT);
    let prose = format!("# A comment that goes\n# on and on.\n{SCRIPT}");
    for text in presets::all().iter().map(|it| it.script()).chain([&*prose]) {
        let titled = title::set(&title::set(text, "First"), "Mine");
        assert_eq!((title::own(text), titled.ends_with(text)), (None, true), "{titled}");
        assert_eq!(title::for_others(&titled, Lang::En), "Mine");
        assert_eq!(title::set(&titled, ""), text);
    }
}

#[test]
fn a_changed_example_does_not_pass_for_the_example() {
    let example = presets::find("zombie-leader").unwrap();
    let (text, own) = (example.script(), example.title.get(Lang::En));
    assert_eq!(title::for_others(&with_note(text, 1, "Look"), Lang::En), own);
    let changed = text.replace("acks=1", "acks=all");
    assert_eq!(title::for_others(&changed, Lang::En), format!("{own} (edited)"));

    let first = presets::all()[0].script();
    assert_eq!(title::for_others(first, Lang::En), "orders, 3 brokers, acks=1");
    let crashed = format!("{first}at 5s crash broker 1\n");
    assert_eq!(title::for_others(&crashed, Lang::En), "Crash the leader");

    let example = presets::find("last-replica-standing").unwrap().script();
    let newer = highwater_scenario::edit::set_release(example, "4.1");
    assert!(title::is_example_as_published(example) && !title::is_example_as_published(&newer));
}

#[test]
fn a_picture_carries_its_link_or_says_that_it_has_none() {
    let (svg, fragment) = ("<svg><svg></svg></svg>\n", "#d1:abc&t=2s");
    let carried = svg_with(svg, fragment);
    let fragment_in =
        |bytes: &[u8]| fragment_in(bytes, highwater_scenario::text::Text::decode(bytes).raw());
    let utf16 =
        Vec::from_iter(format!("\u{feff}{carried}").encode_utf16().flat_map(u16::to_le_bytes));
    assert_eq!(fragment_in(&utf16), Some(Ok(fragment.into())));
    for start in ["", "\u{feff}<?xml version=\"1.0\"?>\r\n"] {
        assert_eq!(fragment_in(format!("{start}{carried}").as_bytes()), Some(Ok(fragment.into())));
    }
    let cut_png = b"\x89PNG\r\n\x1a\n\xff\xff\xff\xfftEXtHighwater\0#";
    for picture in [svg.as_bytes(), cut_png, b"GIF89a", b"\xff\xd8\xff\xe0", b"RIFF0000WEBP"] {
        assert_eq!(fragment_in(picture), Some(Err(NoScript)));
    }
    for text in ["", SCRIPT, "# <svg> is a format\nrun 1s", "<?xml version=\"1.0\"?><project/>"] {
        assert_eq!(fragment_in(text.as_bytes()), None, "{text}");
    }
}
