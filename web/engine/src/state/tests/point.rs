//! The page leads to the point of a run: by playing, by zooming, and by its notes and settings.

use super::reader::{Reader, outline, rows};
use crate::engine::first_preset;
use crate::msg::{FlowShown, Msg, Tab};
use crate::view::{ChartPoint, MenuOf, Query, View};
use highwater_protocol::Time;

const TWO_DOWN: &str = "topic orders replicas=[1,2,3] min.insync.replicas=2\n\
    producer web acks=all rate=2/s\nat 5s stop brokers 2..3\nrun 40s\n";

fn watching(shown: FlowShown) -> Reader {
    let mut reader = Reader::at(first_preset().script(), 5);
    [Msg::Revealed, Msg::ShowFlow(shown)].into_iter().for_each(|msg| reader.send(msg));
    reader.send(Msg::Seek(Time(5_200_000)));
    reader
}

impl Reader {
    /// Returns how many seconds the reader waits until playing rests.
    fn play_on(&mut self) -> f64 {
        let mut frames = 0;
        while self.0.playing.is_some() {
            frames += 1;
            self.send(Msg::Frame(f64::from(frames) * 50.0));
        }
        f64::from(frames) / 20.0
    }

    fn picture(&self) -> String {
        let View::Flow(cluster) = self.view(Query::Flow((920, 300))) else { panic!("no picture") };
        cluster.svg.to_string()
    }

    fn suggest(&mut self, index: usize) {
        self.send(self.0.suggestions().remove(index).msg);
    }
}

#[test]
fn playing_hurries_through_waits_and_rests_at_what_was_promised() {
    type Click = fn(&mut Reader);
    let clicks: [(Click, &str); 3] = [
        (|it| it.send(Msg::Act("crash broker 1".into())), ">2 lost<"),
        (|it| it.suggest(0), "out of sync"),
        (|it| it.suggest(1), "NOT_ENOUGH_"),
    ];
    for (click, promised) in clicks {
        let mut reader = watching(FlowShown::Moving);
        click(&mut reader);
        let seconds = reader.play_on();
        assert!(0.0 < seconds && seconds < 10.0, "{seconds} s until {promised}");
        assert!(
            reader.0.time < reader.0.end() && reader.picture().contains(promised),
            "{promised}"
        );
    }
}

#[test]
fn a_suggestion_plays_when_the_picture_comes_back_into_sight() {
    for shown in [FlowShown::Moving, FlowShown::Still] {
        let mut reader = watching(shown);
        reader.send(Msg::Tab(Tab::Flow));
        reader.send(Msg::ShowFlow(FlowShown::No));
        reader.suggest(0);
        reader.send(Msg::ShowFlow(shown));
        reader.play_on();
        assert!(reader.picture().contains("out of sync"), "{shown:?}");
    }
}

#[test]
fn without_motion_a_suggestion_goes_straight_to_its_point() {
    let mut reader = watching(FlowShown::Still);
    reader.suggest(0);
    assert!(reader.0.playing.is_none() && reader.picture().contains("out of sync"));
}

#[test]
fn only_failures_in_a_small_part_of_a_long_run_offer_a_zoom() {
    let failures = |length: &str| {
        let script = format!(
            "topic t partitions=3 replication.factor=3\nproducer p rate=1/s\n\
             at 60s crash broker 1 for 15s\nrun {length}\n"
        );
        let View::Page(page) = Reader::at(&script, 0).view(Query::Page) else { panic!("no page") };
        page.run.as_ref().and_then(|run| run.failures)
    };
    // Leaders go back at five minutes.
    let (from, to) = failures("10m").expect("a window");
    assert!(from < Time(60_000_000) && Time(75_000_000) < to && to < Time(120_000_000));
    assert_eq!(failures("62s").and(failures("50s")), None);
}

#[test]
fn a_setting_of_the_verdict_can_be_changed_from_there() {
    let mut reader = Reader::at(first_preset().script(), 0);
    reader.send_without(Msg::Text(TWO_DOWN.into()), &[]);
    let View::Verdict(verdict) = reader.view(Query::Verdict) else { panic!("no verdict") };
    assert_eq!(verdict.settings.as_deref().unwrap(), ["acks", "min.insync.replicas"]);
    let menu = || MenuOf::Setting("min.insync.replicas".into());
    let offered = outline(&rows(&reader.0, menu(), Vec::new()), "");
    assert!(offered[0].contains("orders"), "{offered:?}");
    reader.click(menu(), &[], "Value1");
    assert!(reader.0.text.contains("min.insync.replicas=1"), "{}", reader.0.text);
}

#[test]
fn the_readout_is_of_the_chart_that_is_pointed_at() {
    let mut reader = Reader::at(first_preset().script(), 5);
    reader.send(Msg::Act("crash broker 1".into()));
    reader.send(Msg::Pin(true));
    reader.send(Msg::Text(reader.0.text.replace("acks=1", "acks=all")));
    let each = (0..33).filter_map(|step| {
        let pointed = ChartPoint::Under(250.0, f64::from(step) * 10.0);
        match reader.view(Query::Readout((918, Some(330)), pointed)) {
            View::Readout(read) => Some((read.when.starts_with("Before"), read.committed)),
            _ => None,
        }
    });
    let found = std::collections::BTreeMap::from_iter(each);
    assert!(found.len() == 2 && found[&true] != found[&false], "{found:?}");
}
