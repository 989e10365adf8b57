//! A presentation doesn't tell what comes next.

use crate::flow::flow;
use crate::{Ran, run, texts};
use highwater_chart::{Cache, Chart, ClusterPicture, Lang, Motion, Options, PanelKind};
use highwater_protocol::Time;
use highwater_scenario::{edit, presets};

/// The texts of the chart at an instant, on an axis up to `end`.
fn chart(run: &Ran, time: Time, end: Time) -> Vec<String> {
    let options = Options {
        width: 736,
        height_wanted: Some(120),
        window: Some((Time::ZERO, end)),
        panels: vec![PanelKind::Actions, PanelKind::Offsets],
        ..Options::default()
    };
    let chart = Chart::presented(run, time, &options, &mut Cache::default()).0;
    texts(&chart).map(|(.., text)| text.to_owned()).collect()
}

fn instants(run: &Ran) -> [Time; 3] {
    [3, 5, 7].map(|eighths| Time(run.now().0 * eighths / 8_000_000 * 1_000_000 + 777_000))
}

#[test]
fn the_chart_is_that_of_a_run_that_ends_at_the_instant_shown() {
    for preset in presets::all() {
        let lines = preset.script().lines().filter(|line| !line.contains("expect "));
        let script = &Vec::from_iter(lines).join("\n");
        let whole = run(script);
        for time in instants(&whole) {
            let so_far = run(&edit::figure::until(script, time));
            let [one, other] = [&whole, &so_far].map(|run| chart(run, time, whole.now()));
            assert_eq!(one, other, "{} at {time:?}", preset.id);
        }
    }
}

#[test]
fn the_cluster_has_none_of_the_page_s_words_about_the_future() {
    let mut unseen = vec!["lost so far,", "by the end", "heals in", "starts in", "resumes in"];
    let phrases = unseen.clone();
    for preset in presets::all() {
        let run = run(preset.script());
        let (usual, presented) = (flow(&run, Lang::En), flow(&run, Lang::En).presented());
        for time in instants(&run) {
            let svg =
                |it: &ClusterPicture| it.render(&run, time, (736, 230), &Motion::Paused, true).svg;
            let (usual, presented) = (svg(&usual), svg(&presented));
            unseen.retain(|phrase| !usual.contains(phrase));
            let told = phrases.iter().find(|phrase| presented.contains(**phrase));
            assert_eq!(told, None, "{} at {time:?}", preset.id);
        }
    }
    assert_eq!(unseen, [""; 0]);
}
