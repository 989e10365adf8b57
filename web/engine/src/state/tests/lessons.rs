//! A lesson keeps a reader's work, and a link hands it in.

use super::LESSONS;
use super::telling::{open, send};
use crate::msg::{Effect, Learn, Markdown, Msg, Share};
use crate::state::State;
use crate::view::Goal;
use crate::wire::Opening;
use highwater_scenario::link;

/// A page with an author's lesson, at what follows the lesson in a link.
fn opened(rest: &str, progress: &str) -> State {
    let fragment = link::encode_exact(LESSONS[1]).unwrap() + rest;
    let mut state = open(Opening { fragment, lessons: progress.to_owned(), ..Opening::default() });
    let text = state.lessons.unparsed.clone().unwrap().0;
    let markdown = Some(Markdown::parse(&text));
    send(&mut state, [Msg::Learn(Learn::Parsed(text, markdown))]);
    state
}

/// Replaces the whole script by the solution. Returns the stored progress.
fn solve(state: &mut State) -> String {
    let solution = state.lessons.step().unwrap().solution.text.clone();
    let stored = send(state, [Msg::Text(solution)]).into_iter().filter_map(|effect| match effect {
        Effect::SaveChoice(_, progress) => Some(progress),
        _ => None,
    });
    stored.into_iter().next_back().unwrap()
}

#[test]
fn an_authors_lesson_keeps_its_progress() {
    let mut state = opened("&step=2", "");
    assert!(!state.text.contains("expect"));
    let progress = solve(&mut state);
    assert!(Goal::are_reached(&state.goals()));
    let again = opened("", &progress);
    assert!(again.lessons.is_finished((0, 1)) && !again.lessons.is_finished((0, 0)));
    assert_eq!(opened("&step=2", &progress).text, state.text);
    assert_eq!(opened("&step=1&answers=2", "").lessons.guesses, [Some(1)]);
}

#[test]
fn a_link_hands_in_a_script_and_leaves_the_teachers_work_alone() {
    let mut student = opened("&step=2", "");
    solve(&mut student);
    let copy = |effect| if let Effect::Copy(text) = effect { Some(text) } else { None };
    let link = send(&mut student, [Msg::Share(Share::Link)]).into_iter().find_map(copy).unwrap();
    let rest = &link[link.find('&').unwrap()..];

    let mut teacher = opened(rest, "");
    assert_eq!((&teacher.text, teacher.lessons.place), (&student.text, Some((0, 1))));
    assert!(Goal::are_reached(&teacher.goals()) && !teacher.lessons.is_finished((0, 1)));
    assert!(teacher.lesson_address().unwrap().ends_with(rest));
    send(&mut teacher, [Msg::Undo]);
    assert_eq!(teacher.text, opened("&step=2", "").text);

    let cut_off = opened(&rest[..rest.len() - 9], "");
    assert!(cut_off.bad_link.is_some() && cut_off.lessons.place == Some((0, 1)));
}
