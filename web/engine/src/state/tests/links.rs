//! Links that were cut, or that another version made.

use crate::msg::Msg;
use crate::state::State;
use crate::view::{Asked, Instead};
use crate::wire::Opening;
use highwater_protocol::PartitionId;

const LOSS: &str = "#p:topic%20orders%20replicas=[1,2,3]%0Aproducer%20web%20acks=1%20rate=20/s%0A\
                    at%205s%20pause%20brokers%202..3%20for%202s%0Aat%206s%20crash%20broker%201%0A\
                    at%2016s%20start%20broker%201%0Aat%2022s%20stop%20broker%202%0Arun%2030s";
const FIRST: PartitionId = PartitionId(0);

fn opened(fragment: &str) -> State {
    let (mut state, _) = State::open(Opening { fragment: fragment.into(), ..Opening::default() });
    while state.is_busy() {
        state.work(&mut || false);
    }
    state
}

#[test]
fn a_cut_link_says_what_is_shown_instead() {
    let instead = |state: &State| state.bad_link.as_ref().map(|(_, instead)| *instead);
    let whole = "#d1:Qw59_EGGP3CAYQNyNih7AACMBZg";
    let mut state = opened(&format!("{whole}&b=Qw59_EGGJ"));
    assert_eq!((instead(&state), &state.text), (Some(Instead::ScriptAlone), &opened(whole).text));
    state.update(Msg::Fragment("#d1:Qw59_EGGJ".to_owned()));
    assert_eq!(instead(&state), Some(Instead::Unchanged));
    assert_eq!(instead(&opened("#d1:Qw59_EGGJ")), Some(Instead::Example));
    assert_eq!(instead(&opened(whole)), None);
}

#[test]
fn a_link_whose_number_has_shifted_opens_the_event_at_its_instant() {
    let done = opened(LOSS).done.expect("it has run");
    let event = |asked| done.why(done.end(), FIRST, asked).expect("it exists").explanation;
    let stop = (0..).map_while(|number| Some((number, done.asked_at(number, None, FIRST)?)));
    let stop = stop
        .filter(|(_, asked)| event(Some(*asked)).subject.time.0 >= 22_000_000)
        .min_by_key(|(number, _)| *number);
    let (number, asked) = stop.expect("the stop moves the leader");
    let time = event(Some(asked)).subject.time;
    assert!(number > 0);
    for shifted in [0, number - 1, number, number + 1_000] {
        let state = opened(&format!("{LOSS}&t={}us&why={shifted}", time.0));
        assert_eq!(event(state.asked()).subject.time, time, "why={shifted}");
    }
}

#[test]
fn a_link_of_this_version_opens_the_event_that_its_sender_saw() {
    let done = opened(LOSS).done.expect("it has run");
    let of_facts = done.facts().iter().map(|(id, fact)| (fact.time, Asked::Fact(*id)));
    let places = (0..).map_while(|number| done.asked_at(number, None, FIRST));
    let moments = places.filter_map(|asked| done.moment(done.end(), FIRST, Some(asked)));
    let all = Vec::from_iter(of_facts.chain(moments.map(|it| (it.time, it.asked))));
    assert!(all.len() > 20);
    for (time, asked) in all {
        let number = done.place_asked(time, FIRST, asked).expect("it has a number");
        let linked = done.asked_at(number, Some(time), FIRST);
        assert_eq!(linked, done.asked_at(number, None, FIRST), "{asked:?} at {time}");
    }
}
