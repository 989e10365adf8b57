//! From the first screen to settings to take to work.

use super::telling::{self, open, opened};
use crate::msg::{Effect, Harden, Msg, Overlay};
use crate::presenter::Memo;
use crate::state::State;
use crate::view::{Checklist, Next, Query, View};
use crate::wire::Opening;
use highwater_protocol::Time;
use highwater_sim::pause::Task;
use highwater_web_sweeps::safety;

/// Answers the page's questions, as the program of tables does.
fn send(state: &mut State, messages: [Msg; 1]) {
    for effect in telling::send(state, messages) {
        let Effect::Ask(question) = effect else { continue };
        let mut task = Task::new(question.clone(), async |it| safety::answer(&it).await);
        let answer = task.carry_on(&mut || true);
        send(state, [Msg::Harden(Harden::Answered(question, answer))]);
    }
}

/// Presses the verdict's main button, and returns its words.
fn press(state: &mut State) -> String {
    let (words, msg) = match state.next_step() {
        Next::Crash(msg) => ("Crash".to_owned(), msg),
        Next::Prevent(fix) => (fix.label, Msg::Try(fix.harm, fix.script)),
        Next::Decide { keep, .. } => (keep, Msg::Pin(false)),
        Next::Harden { words, msg, .. } => (words, msg),
        other => panic!("{other:?} for:\n{}", state.text),
    };
    send(state, [msg]);
    words
}

fn checklist(state: &mut State) -> Checklist {
    send(state, [Msg::Open(Some(Overlay::Checklist))]);
    let Some(View::Checklist(list)) = state.answer(&Query::Checklist, &mut Memo::default()) else {
        panic!("no checklist")
    };
    list
}

#[test]
fn the_main_button_leads_through_the_three_settings() {
    let mut state = open(Opening::default());
    send(&mut state, [Msg::Seek(Time(5_000_000))]);
    let pressed = [(); 10].map(|()| press(&mut state));
    let expected = [
        "Crash",
        "acks=all",
        "Keep acks=all",
        "Try the next failure",
        "Try it with min.insync.replicas=2",
        "Keep min.insync.replicas=2",
        "Try the next failure",
        "Try it with unclean.leader.election.enable=false",
        "Keep the change",
        "Settings to take to work",
    ];
    assert_eq!(pressed, expected);
    assert!(checklist(&mut state).is_finished);
}

#[test]
fn each_sentence_of_the_checklist_is_the_verdict_of_its_run() {
    let small = "broker 1\ntopic t\nproducer p acks=0 rate=2/s\n";
    let large = "brokers 1..5\ntopic t replication.factor=5 min.insync.replicas=3\nproducer p\n";
    for (script, replicas, is_own) in [(small, 3, false), (large, 5, true)] {
        let mut state = opened(script, "");
        let list = checklist(&mut state);
        assert_eq!(list.status.starts_with("Your script was run"), is_own, "{}", list.status);
        let lines = Vec::from_iter(list.groups.iter().flat_map(|group| &group.1));
        assert_eq!(lines[0].setting, format!("replication.factor={replicas}"));
        let reasons = Vec::from_iter(lines.iter().filter_map(|line| line.without.as_ref()));
        assert_eq!(reasons.len(), 3, "{lines:#?}");
        assert!(list.risks[0].words.starts_with("All replicas lose power"), "{:#?}", list.risks);
        for shown in reasons.into_iter().chain(&list.risks) {
            send(&mut state, [Msg::Harden(Harden::Watch(shown.script.clone()))]);
            let verdict = state.done.as_ref().unwrap().assessment.first_line(state.lang);
            assert!(shown.words.ends_with(&verdict), "{}: {verdict}", shown.words);
        }
    }
}

#[test]
fn nothing_is_offered_for_a_script_that_was_changed_since() {
    let mut state = open(Opening::default());
    send(&mut state, [Msg::Seek(Time(5_000_000))]);
    (0..3).for_each(|_| drop(press(&mut state)));
    let changed = state.text.replace("acks=all", "acks=0");
    send(&mut state, [Msg::Text(changed)]);
    assert!(!matches!(state.next_step(), Next::Harden { .. }));
}

#[test]
fn a_checklist_that_did_not_load_is_asked_for_again() {
    let mut state = open(Opening::default());
    let effects = telling::send(&mut state, [Msg::Open(Some(Overlay::Checklist))]);
    let Some(Effect::Ask(question)) = effects.last().cloned() else { panic!("{effects:?}") };
    send(&mut state, [Msg::Harden(Harden::Answered(question, None))]);
    assert!(checklist(&mut state).status.contains("Check your connection"));
    send(&mut state, [Msg::Open(None)]);
    assert_eq!(checklist(&mut state).groups.len(), 3);
}

#[test]
fn a_reload_goes_on_from_any_step() {
    let mut state = open(Opening::default());
    send(&mut state, [Msg::Seek(Time(5_000_000))]);
    press(&mut state);
    for _ in 1..10 {
        let Some(Effect::SetFragment(address)) = state.update(Msg::Remember).pop() else {
            panic!()
        };
        let mut again = open(Opening::default());
        send(&mut again, [Msg::Fragment(address.clone())]);
        assert!(!again.is_receiving(), "{address}");
        assert!((0..10).any(|_| press(&mut again) == "Settings to take to work"), "{address}");
        press(&mut state);
    }
}
