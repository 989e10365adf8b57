//! A sender writes a title and notes, and a receiver is told the run.

use crate::msg::{Effect, Field, FlowShown, Msg, Overlay, Own, Share, Theme, TourMove};
use crate::presenter::Memo;
use crate::state::State;
use crate::view::{Query, Tour, View};
use crate::wire::Opening;
use highwater_protocol::Time;
use highwater_scenario::{edit, link, presets};

pub(super) const LOSS: &str = "topic orders replicas=[1,2,3]\nproducer web acks=1 rate=20/s\n\
                    at 5s pause brokers 2..3 for 2s\nat 6s crash broker 1\nrun 30s\n";
const NOTES: &str = "at 5.5s note \"Paused\"\nat 15s note \"Lost\"\n";

fn settle(state: &mut State) -> Vec<Effect> {
    let mut effects = Vec::new();
    while state.is_busy() {
        effects.extend(state.work(&mut || false));
    }
    effects
}

pub(super) fn send(state: &mut State, messages: impl IntoIterator<Item = Msg>) -> Vec<Effect> {
    let mut effects = Vec::from_iter(messages.into_iter().flat_map(|msg| state.update(msg)));
    effects.extend(settle(state));
    effects
}

pub(super) fn open(opening: Opening) -> State {
    let address = "https://example.org/hw/".to_owned();
    let mut state = State::open(Opening { address, ..opening }).0;
    send(&mut state, [Msg::ShowFlow(FlowShown::Moving), Msg::Revealed]);
    state
}

pub(super) fn fragment(text: &str, view: &str) -> String {
    link::encode(text, &link::View::default()).unwrap() + view
}

pub(super) fn opened(text: &str, view: &str) -> State {
    open(Opening { fragment: fragment(text, view), has_pages: true, ..Opening::default() })
}

fn copied(state: &mut State) -> String {
    let copy = |effect| if let Effect::Copy(text) = effect { Some(text) } else { None };
    send(state, [Msg::Share(Share::Link)]).into_iter().find_map(copy).unwrap()
}

fn tour(state: &State) -> Tour {
    match state.answer(&Query::Tour, &mut Memo::default()) {
        Some(View::Tour(tour)) => tour,
        other => panic!("{other:?}"),
    }
}

/// Presses the button, and lets the page play until it waits. Returns the stop and the next button.
fn go(state: &mut State) -> String {
    send(state, [Msg::Tour(TourMove::Go)]);
    for frame in 0..=125 {
        send(state, [Msg::Frame(f64::from(frame) * 100.0)]);
    }
    let tour = tour(state);
    let stop = tour.shown.map(|index| &tour.stops[index]);
    format!("{} | {}", stop.map_or("", |stop| &stop.label), tour.go)
}

fn writing(fields: &[(Field, &str)]) -> Vec<Msg> {
    let typed = fields.iter().map(|(field, text)| Msg::Write(*field, (*text).to_owned()));
    [Msg::Open(Some(Overlay::Share))].into_iter().chain(typed).collect()
}

#[test]
fn what_a_sender_writes_is_one_step_however_the_menu_closes() {
    for close in [Msg::Open(None), Msg::Open(Some(Overlay::Formats)), Msg::Share(Share::Link)] {
        let mut state = opened(LOSS, "&t=14.96321s");
        send(
            &mut state,
            writing(&[(Field::Title, "Mine"), (Field::Note, "L"), (Field::Note, "Look")]),
        );
        assert_eq!(state.text, LOSS);
        send(&mut state, [close]);
        assert_eq!(
            state.text,
            format!("# Mine\n{}", LOSS.replace("run", "at 15s note \"Look\"\nrun"))
        );
        assert_eq!((state.time, tour(&state).shown), (Time(15_000_000), Some(0)));
        send(&mut state, [Msg::Undo]);
        assert_eq!(state.text, LOSS);
    }
}

#[test]
fn a_note_is_not_rounded_past_an_event() {
    let mut state = opened(LOSS, "&t=5.9512s");
    send(
        &mut state,
        [writing(&[(Field::Note, "Before the crash")]), vec![Msg::Open(None)]].concat(),
    );
    assert!(state.text.contains("at 5.952s note"), "{}", state.text);
}

#[test]
fn a_picture_waits_for_the_note_that_was_just_written_and_opens_as_its_script() {
    let mut state = opened(LOSS, "&t=15s");
    let effects = send(
        &mut state,
        [writing(&[(Field::Note, "Look")]), vec![Msg::Share(Share::Svg)]].concat(),
    );
    assert!(effects.iter().any(|effect| matches!(effect, Effect::SavePicture(Share::Svg, _))));
    let svg = state.picture(Share::Svg, None).unwrap();
    assert!(svg.contains(">Look<") && svg.contains(">Only broker 1 had them"));

    let file = |text: &str| Msg::Own(Own::ImportFile { bytes: text.into(), text: text.into() });
    let mut other = open(Opening::default());
    send(&mut other, [file(&svg)]);
    assert_eq!((other.time, other.is_receiving()), (state.time, false));
    assert_eq!(*other.text, highwater_scenario::format(&state.text));
    send(&mut other, [file("GIF89a")]);
    assert!(other.note.unwrap().text.contains("a picture without a script"));
    assert!(other.text.contains("Look"));
}

#[test]
fn a_receiver_goes_from_note_to_note() {
    let link = copied(&mut opened(&[LOSS, NOTES].concat(), "&t=15s&charts=editor"));
    let mut state = open(Opening { fragment: link, ..Opening::default() });
    assert!(state.is_receiving() && state.playing.is_none());
    assert_eq!((tour(&state).shown, &*tour(&state).go), (Some(1), "Play from the start"));
    assert_eq!(go(&mut state), "Note 1 of 2, at 5.5 s | Next note");
    assert_eq!(go(&mut state), "Note 2 of 2, at 15.0 s | Play to the end");
    assert_eq!(go(&mut state), " | Play from the start");
    send(&mut state, [Msg::Tour(TourMove::Back), Msg::Tour(TourMove::Back)]);
    assert_eq!((tour(&state).shown, tour(&state).can_go_back), (Some(0), false));
    send(&mut state, [Msg::Tour(TourMove::Leave)]);
    assert_eq!((state.is_receiving(), state.time), (false, Time(5_500_000)));
}

#[test]
fn without_notes_a_receiver_goes_through_the_steps_when_their_words_are_true() {
    let mut state = opened(LOSS, "&t=15s&charts=shared");
    assert_eq!(go(&mut state), "Step 1 of 5, at 5.1–6 s | Next step");
    assert!(
        (5_950_000..6_000_000).contains(&state.time.0),
        "after the last record, before the crash"
    );
    assert!(go(&mut state).starts_with("Step 2 of 5"));
}

#[test]
fn a_step_is_shown_at_its_end_also_if_another_begins_meanwhile() {
    let script = "topic pay replicas=[2,3,1]\nproducer app acks=1 rate=10/s\n\
                  at 3s pause broker 3 for 6s\nat 6s pause broker 1 for 3s\n\
                  at 8s crash broker 2\nrun 30s\n";
    let first = &tour(&opened(script, "&t=1s&charts=shared")).stops[0];
    assert!(first.text.contains("accepted 49 records"), "{}", first.text);
    assert!((7_900_000..8_000_000).contains(&first.time.0), "{}", first.time);
}

#[test]
fn only_a_script_that_was_written_for_others_opens_without_the_editor() {
    let example = presets::find("zombie-leader").unwrap().script();
    let (noted, titled) = ([LOSS, NOTES].concat(), format!("# Mine\n{LOSS}"));
    for (text, view, is_told) in [
        (LOSS, "&t=3s", false),
        (example, "&t=3s", false),
        (&format!("# A comment that\n# goes on.\n{LOSS}"), "", false),
        (&noted, "&charts=editor", false),
        (&noted, "", true),
        (&titled, "", true),
        (example, "&t=3s&charts=shared", true),
    ] {
        assert_eq!(opened(text, view).is_receiving(), is_told, "{text}{view}");
    }
    assert_eq!(opened(&noted, "").time, Time(15_000_000));
    let (crash, example) = (Msg::Act("crash broker 2".into()), Msg::Preset("keys".into()));
    for leave in [Msg::EditScript, Msg::ShowSettings(true), crash, example] {
        let mut state = opened(&noted, "");
        send(&mut state, [leave]);
        assert!(!state.is_receiving());
    }
}

#[test]
fn a_link_has_an_examples_preview_only_if_that_has_its_result() {
    let script = |id| presets::find(id).unwrap().script();
    let has_page = |text: &str| copied(&mut opened(text, "&t=1s")).contains("/examples/");
    assert!(has_page(script("zombie-leader")) && has_page(script("last-replica-standing")));
    assert!(!has_page(&script("zombie-leader").replace("acks=1", "acks=all")));
    assert!(!has_page(&edit::set_release(script("last-replica-standing"), "4.1")));
    assert!(!has_page(script("crash-the-leader")));
}

#[test]
fn a_zoom_leaves_no_note_out_of_the_gif() {
    let has = |view: &str, words: &str| {
        let frames = opened(&[LOSS, NOTES].concat(), view).film(Theme::Light).unwrap();
        frames.iter().any(|(svg, _)| svg.contains(words))
    };
    assert!(has("&t=15s&w=10s-16s", ">Paused<"));
    assert!(!has("&t=15s&w=4s-16s", "at 30.0 s<"));
}

#[test]
fn after_a_fix_the_card_has_both_clusters_and_the_notes_say_that_they_are_older() {
    let script = [LOSS, NOTES].concat();
    let mut state = opened(&script, "&t=15s&charts=editor");
    let doubts = |state: &State| tour(state).stops[1].label.ends_with("the script was changed");
    assert!(!doubts(&state));
    send(&mut state, [Msg::Pin(true), Msg::Text(script.replace("acks=1", "acks=all"))]);
    assert!(doubts(&state));
    let svg = state.picture(Share::Svg, None).unwrap();
    assert_eq!([">Before: acks=1<", ">Broker 1<"].map(|text| svg.matches(text).count()), [2, 2]);
}

#[test]
fn a_note_from_the_menu_add_is_at_the_instant_of_that_menu() {
    let mut state = opened(LOSS, "&t=15s");
    let add = Msg::Open(Some(Overlay::AddFault(Some(Time(2_000_000)))));
    send(
        &mut state,
        [vec![add], writing(&[(Field::Note, "Calm")]), vec![Msg::Open(None)]].concat(),
    );
    assert!(state.text.contains("at 2s note \"Calm\""), "{}", state.text);
}
