//! Saved pictures say that they are simulated, and carry their script. PNGs and GIFs need fonts, so
//! `e2e/tests/pictures.mjs` has those.

use crate::folder::Folder;

const LOSS: &str = "# Mine\ntopic orders replicas=[1,2,3]\n\
                    producer web acks=1 rate=20/s ssl.key.password=hunter2x\n\
                    at 5s pause brokers 2..3 for 2s\nat 6s crash broker 1\n\
                    at 15s note \"Look at broker 1.\"\nrun 20s\n";

fn report(folder: &Folder, arguments: &[&str]) -> serde_json::Value {
    serde_json::from_str(&folder.call(&[&["run", "--json"], arguments].concat(), 0).stdout).unwrap()
}

#[test]
fn every_view_says_that_it_is_simulated_and_opens_as_the_run_that_it_shows() {
    let folder = Folder::with("a.hw", LOSS);
    let wanted = report(&folder, &["a.hw", "--seed", "7"]);
    assert_ne!(wanted, report(&folder, &["a.hw"]));
    let views = ["charts", "cluster", "card", "slide", "animation"];
    let others: [&[&str]; 3] = [
        &["render", "a.hw", "--view", "messages", "--to", "100ms", "-o"],
        &["compare", "a.hw", "--svg"],
        &["diff", "preset:defaults", "a.hw", "--svg"],
    ];
    let calls = views.map(|view| vec!["render", "a.hw", "--view", view, "-o"]);
    for call in calls.into_iter().chain(others.map(<[_]>::to_vec)) {
        folder.call(&[&call[..], &["a.svg", "--seed", "7"]].concat(), 0);
        let svg = folder.text("a.svg");
        assert!(svg.contains("Simulated with ") && !svg.contains("hunter2x"), "{call:?}");
        assert_eq!(report(&folder, &["a.svg"]), wanted, "{call:?}");
    }
    let script = folder.call(&["fmt", "a.svg"], 0).stdout;
    assert!(script.contains("password=***") && folder.text("a.svg").starts_with("<svg"));
}

#[test]
fn a_card_shows_its_note_and_is_drawn_again_from_its_own_file() {
    let folder = Folder::with("a.hw", LOSS);
    let card = |arguments: &[&str]| {
        folder.call(&[&["render", "--view", "card", "-o", "-"], arguments].concat(), 0).stdout
    };
    let usual = card(&["a.hw"]);
    assert!(usual.contains(">Mine<") && usual.contains(">Note 1 of 1, at 15.0 s<"));
    let early = card(&["a.hw", "--at", "2s"]);
    assert!(early.contains("at 2.0 s<") && !early.contains("Look at broker"));
    folder.put("early.svg", &early);
    assert_eq!(card(&["early.svg"]), early);
}

#[test]
fn other_pictures_and_formats_are_refused_and_nothing_is_written() {
    let folder = Folder::with("a.hw", LOSS);
    folder.put("photo.png", b"\x89PNG\r\n\x1a\n\0\0\0\0IEND\0\0\0\0");
    folder.put("logo.svg", "<svg xmlns=\"http://www.w3.org/2000/svg\"/>");
    let names = folder.names();
    for (call, words) in [
        ("run photo.png", "can't read photo.png: it is a picture without a script"),
        ("check logo.svg", "can't read logo.svg: it is a picture without a script"),
        ("render logo.svg -o b.svg", "it is a picture without a script"),
        ("render a.hw -o a.jpg", "end the name with .svg, .png or .gif"),
        ("render a.hw --view slide -o a.gif", "only the card plays as a GIF"),
        ("render a.hw --view animation -o a.PNG", "a PNG can't play"),
        ("render a.hw --at 9s --to 5s -o a.png", "--at is outside the picture"),
        ("compare a.hw --svg a.png", "--svg writes an SVG"),
    ] {
        let said = folder.call(&Vec::from_iter(call.split(' ')), 2).stderr;
        assert!(said.contains(words), "{call}: {said}");
    }
    assert_eq!(folder.names(), names);
}
