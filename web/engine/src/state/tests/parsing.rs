//! What happens while the browser loads the parser for an author's lesson.

use crate::msg::{Effect, Learn, Markdown, Msg, Own};
use crate::state::State;
use crate::wire::Opening;

const LESSON: &str = "# Mine\n\n```hw\ntopic orders\nrun 2s\n```\n";

fn waiting() -> State {
    let (mut state, _) = State::open(Opening::default());
    let effects = state.update(Msg::Own(Own::Import(LESSON.to_owned())));
    assert!(effects.contains(&Effect::ParseLesson(LESSON.to_owned())));
    state
}

fn parsed(text: &str) -> Msg {
    Msg::Learn(Learn::Parsed(text.to_owned(), Some(Markdown::parse(text))))
}

fn writes_address(state: &mut State) -> bool {
    state.update(Msg::Remember).iter().any(|effect| matches!(effect, Effect::SetFragment(_)))
}

#[test]
fn the_address_stays_until_the_lesson_opens() {
    let mut state = waiting();
    assert!(!writes_address(&mut state));
    state.update(Msg::Learn(Learn::Parsed(LESSON.to_owned(), None)));
    assert!(!writes_address(&mut state));
    state.update(parsed(LESSON));
    assert!(state.lessons.place.is_some() && writes_address(&mut state));
}

#[test]
fn a_lesson_that_comes_late_replaces_nothing() {
    let later = LESSON.replace("Mine", "Later");
    let others = [
        Msg::Text("run 3s".to_owned()),
        Msg::Preset("article-example".to_owned()),
        Msg::Own(Own::Import("run 3s".to_owned())),
        Msg::Own(Own::Import(later)),
        Msg::Learn(Learn::Open(None)),
    ];
    for other in others {
        let mut state = waiting();
        state.update(other.clone());
        let text = state.text.clone();
        state.update(parsed(LESSON));
        assert_eq!((state.lessons.place, state.text), (None, text), "{other:?}");
    }
}
