//! The further charts are chosen, travel in links and pictures, and give their data.

use super::telling::{opened, send};
use crate::i18n::Lang;
use crate::msg::{Effect, Msg, Share};
use crate::state::State;
use highwater_series::GraphKind::{Latency, UnderReplicated};

const STALL: &str = "topic orders replicas=[1,2,3]\nproducer web acks=all rate=20/s\n\
                     at 5s crash broker 3\nrun 30s\n";

fn toggle(state: &mut State, name: &str) {
    send(state, [Msg::ToggleGraph(name.to_owned())]);
}

#[test]
fn a_link_and_a_picture_have_the_charts_that_were_shown() {
    let mut state = opened(STALL, "");
    assert_eq!(state.graphs(), [Latency]);
    let choices = [
        ("UnderReplicatedPartitions", vec![Latency, UnderReplicated]),
        ("latency", vec![UnderReplicated]),
        ("UnderReplicatedPartitions", vec![]),
    ];
    for (name, wanted) in choices {
        toggle(&mut state, name);
        let picture = state.picture(Share::Svg, None).unwrap();
        for kind in [Latency, UnderReplicated] {
            assert_eq!(picture.contains(kind.title(Lang::En)), wanted.contains(&kind));
        }
        let mut receiver = opened("run 1s", "");
        send(&mut receiver, [Msg::Fragment(state.fragment_for_others(true))]);
        assert_eq!(receiver.graphs(), wanted);
    }
}

#[test]
fn a_csv_in_chinese_says_that_it_is_unicode() {
    let mut state = opened(STALL, "&lang=zh-Hans");
    let effects = send(&mut state, [Msg::SaveCsv("isr".to_owned())]);
    let saved = effects.iter().find(|effect| matches!(effect, Effect::SaveText(..)));
    let Some(Effect::SaveText(text, name)) = saved else { panic!("{effects:?}") };
    assert!(name.ends_with("-isr.csv") && text.starts_with("\u{feff}时间 (s),"), "{name} {text}");
    assert_eq!((text.lines().count(), text.lines().last()), (31, Some("29,2,1,1,1,0")));
}
