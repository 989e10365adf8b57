//! A teacher presents a run.

use super::telling::{LOSS, fragment, open, opened, send};
use crate::msg::{Effect, FlowShown, Msg, Scenario, TourMove};
use crate::presenter::Memo;
use crate::state::State;
use crate::view::{Query, Slide, View};
use crate::wire::Opening;
use highwater_protocol::{NodeId, Time};

const NOTES: &str = "at 5.5s note \"Paused\"\nat 15s note \"Who leads?\"\nat 30s note \"Over\"\n";

fn presented(view: &str) -> State {
    let mut state = opened(&format!("# A class\n{LOSS}{NOTES}"), view);
    send(&mut state, [Msg::ShowFlow(FlowShown::Still)]);
    state
}

fn slide(state: &State) -> Slide {
    let Some(View::Slide(slide)) = state.answer(&Query::Slide, &mut Memo::default()) else {
        panic!("no slide")
    };
    slide
}

/// The heading after each move.
fn headings(state: &mut State, moves: &[TourMove]) -> Vec<String> {
    let heading = |step: &TourMove| {
        send(state, [Msg::Tour(*step)]);
        slide(state).heading
    };
    moves.iter().map(heading).collect()
}

#[test]
fn the_title_comes_first_and_the_verdict_last() {
    let mut state = presented("&present");
    assert_eq!([slide(&state).heading, slide(&state).place], ["A class", "0 of 4"]);
    let verdict = state.done.as_ref().unwrap().assessment.first_line(state.lang);
    let forwards = headings(&mut state, &[TourMove::Go; 5]);
    assert_eq!(forwards, ["Paused", "Who leads?", "Over", &verdict, &verdict]);
    assert_eq!(slide(&state).place, "4 of 4");
    let back = headings(&mut state, &[TourMove::Back; 5]);
    assert_eq!(back, ["Over", "Who leads?", "Paused", "A class", "A class"]);
}

#[test]
fn a_second_press_skips_the_way_to_a_note() {
    let mut state = presented("&present");
    send(&mut state, [Msg::ShowFlow(FlowShown::Moving), Msg::Tour(TourMove::Go)]);
    assert!(state.playing.is_some());
    assert_eq!(headings(&mut state, &[TourMove::Go]), ["Paused"]);
    assert!(state.playing.is_none());
}

#[test]
fn a_crash_on_the_spot_changes_nothing_that_lasts() {
    let mut state = presented("&charts=editor");
    let prepared = format!("{}# mine\n", state.text);
    send(&mut state, [Msg::Text(prepared.clone()), Msg::Tour(TourMove::Present)]);
    headings(&mut state, &[TourMove::Go; 2]);
    let mut effects = send(&mut state, [Msg::Tour(TourMove::Toggle(NodeId(2)))]);
    assert_eq!(slide(&state).heading, "At 15.1 s: broker 2 crashed");
    let later = headings(&mut state, &[TourMove::Go]);
    assert!(later[0].contains("broker 3 became leader"), "{later:?}");
    let leader = state.view.as_ref().unwrap().metadata.partition(state.partition).unwrap().leader;
    assert_eq!(leader, Some(NodeId(3)));
    assert!(!headings(&mut state, &[TourMove::Go; 12]).contains(&"Over".to_owned()));
    effects.extend(send(&mut state, [Msg::Remember]));
    let is_lasting = |it: &&Effect| it.edits_text() || matches!(it, Effect::Store(_));
    assert_eq!(effects.iter().find(is_lasting), None);
    assert!(state.unsaved().is_none());

    assert_eq!(headings(&mut state, &[TourMove::Escape]), ["Who leads?"]);
    send(&mut state, [Msg::Tour(TourMove::Toggle(NodeId(9)))]);
    assert!(!slide(&state).is_improvised);
    send(&mut state, [Msg::Tour(TourMove::Toggle(NodeId(3)))]);
    send(&mut state, [Msg::Tour(TourMove::Stop)]);
    assert!(!state.is_presenting() && !state.is_receiving());
    assert_eq!((&*state.text, &*state.library.scripts()[0].text), (&*prepared, &*prepared));
    assert_eq!(headings(&mut state, &[TourMove::Present]), ["Who leads?"]);
}

#[test]
fn a_reload_and_a_saved_page_present_too() {
    let mut state = presented("&present");
    headings(&mut state, &[TourMove::Go; 2]);
    let Some(Effect::SetFragment(address)) = send(&mut state, [Msg::Remember]).pop() else {
        panic!()
    };
    let again = open(Opening { fragment: address, ..Opening::default() });
    assert_eq!((again.is_presenting(), again.time), (true, Time(15_000_000)));

    let scenario = Scenario { text: format!("{LOSS}{NOTES}"), view: "&t=15s".to_owned() };
    assert!(
        open(Opening { fragment: "#present".into(), scenario, ..Opening::default() })
            .is_presenting()
    );

    let broken = open(Opening { fragment: fragment("topic", "&present"), ..Opening::default() });
    assert!(!broken.is_presenting() && broken.editing);
}
