//! The card, still and playing.

use crate::Ran;
use crate::examples::{labels, number};
use crate::flow::LOSS;
use crate::run;
use highwater_chart::Focus;
use highwater_chart::{Card, CardTexts, ClusterPicture, Extras, Lang, Theme, Viewpoint};
use highwater_explain::tour::Stop;
use highwater_protocol::{Micros, PartitionId, Time};

fn stop(millis: u64, text: &str) -> Stop {
    Stop { time: Time(millis * 1_000), label: format!("Label {millis}"), text: text.to_owned() }
}

pub(crate) fn card(run: &Ran, notes: Vec<Stop>) -> Card<'_> {
    let mut texts = CardTexts {
        title: "<script> & more".to_owned(),
        headline: "10 were lost.".to_owned(),
        reason: Some("Because of `acks=1`.".to_owned()),
        remarks: Vec::new(),
        address: "https://docs.example.org/highwater/index.html".to_owned(),
        notes,
        ..CardTexts::new(run.diagnosed(), PartitionId(0), Lang::En)
    };
    texts.setup.settings.clear();
    let focus = Focus { partition: PartitionId(0), is_whole: ClusterPicture::has_overview(run) };
    let viewpoint = Viewpoint { focus, window: None, theme: Theme::Light, language: Lang::En };
    Card { charts: run.charts(), texts, viewpoint, extras: Extras::default() }
}

#[test]
fn a_card_has_its_words_as_plain_text_and_its_origin() {
    let run = run(LOSS);
    let card = card(&run, vec![stop(1_000, "Early"), stop(15_000, "<b>Look</b> & `see`")]);
    assert_eq!(card.poster().telling(), Time(15_000_000));
    let svg = card.poster().still(card.poster().telling());
    for text in [
        "&lt;script&gt; &amp; more",
        "Because of acks=1.",
        "Label 15000",
        "&lt;b&gt;Look&lt;/b&gt; &amp; `see`",
        " · Kafka 4.3 · 3 brokers · at 15.0 s",
        "docs.example.org/highwater",
        "10 lost",
    ] {
        assert!(svg.contains(&format!(">{text}</text>")), "{text}");
    }
    assert!(svg.contains(">Simulated with <") && !svg.contains("Early") && !svg.contains("var("));
    assert!(!card.poster().still(Time(14_000_000)).contains("Label"));
}

#[test]
fn a_title_is_whole_as_far_as_the_card_has_room() {
    let title =
        "The consumer's database is slow for a minute, and it stays in its group all the while";
    let run = run(&format!("# {title}\n{LOSS}"));
    let texts = CardTexts::new(run.diagnosed(), PartitionId(0), Lang::En);
    let svg = Card { texts, ..card(&run, Vec::new()) }.poster().still(Time::ZERO);
    assert!(svg.contains(&format!(">{title}</text>")));
}

#[test]
fn the_longest_notes_stay_whole_and_on_the_card() {
    let run = run(LOSS);
    for text in ["W".repeat(200), "字".repeat(200), "あ".repeat(200), "word ".repeat(40)] {
        let svg = card(&run, vec![stop(0, &text)]).poster().still(Time::ZERO);
        let below = svg.split_once("Label 0</text>").unwrap().1.split_once("<rect").unwrap().0;
        let lines = labels(below);
        let whole: String = lines.iter().map(|line| line.0.replace(' ', "")).collect();
        assert_eq!(whole, text.replace(' ', ""));
        let footer = number(&svg, " height") - 28.0;
        assert!(lines.iter().all(|it| it.1.right() <= 1_004.0 && it.1.bottom() <= footer));
    }
}

#[test]
fn a_film_begins_with_the_senders_instant_and_waits_at_each_stop() {
    let run = run(LOSS);
    let stops = vec![stop(0, "At once"), stop(4_020, &"long ".repeat(40)), stop(15_000, "Last")];
    let steps = [stop(7_000, "A step")];
    let waits = |notes| {
        let frames = card(&run, notes).poster().film(Time(15_000_000), &steps);
        let height = number(&frames[0].svg, " height");
        assert!(frames.iter().all(|frame| number(&frame.svg, " height") == height));
        assert!(frames[0].svg.contains("at 15.0 s<") && frames[1].svg.contains("at 0.0 s<"));
        assert!((20..=100).contains(&frames.len()));
        let long = frames.into_iter().filter(|frame| frame.stays > Micros::from_secs(1));
        let label = |svg: &str| Some(svg.split_once(">Label ")?.1.split_once('<')?.0.to_owned());
        Vec::from_iter(long.map(|it| (label(&it.svg).unwrap_or_default(), it.stays.0 / 1_000_000)))
    };
    let owned = |all: &[(&str, u64)]| Vec::from_iter(all.iter().map(|it| (it.0.to_owned(), it.1)));
    assert_eq!(waits(stops), owned(&[("15000", 2), ("0", 2), ("4020", 11), ("15000", 2), ("", 2)]));
    assert_eq!(waits(Vec::new()), owned(&[("", 2), ("7000", 2), ("", 2)]));
}

#[test]
fn every_hard_case_has_a_card_that_is_wider_than_high() {
    for (name, script) in crate::fitted::hard_cases() {
        let run = run(script);
        let card = card(&run, Vec::new());
        assert!(
            number(&card.poster().still(card.poster().telling()), " height") < 1_024.0,
            "{name}"
        );
    }
}
