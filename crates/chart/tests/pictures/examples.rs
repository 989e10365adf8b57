//! Every example can be read on a laptop, on a phone and in a frame, in English and in Chinese.

use crate::flow::values;
use crate::{Example, run, sized, texts};
use highwater_chart::{Account, Cache, Flow, Lang, Motion, Options, Picture, Rect, text_width};
use highwater_protocol::Time;
use highwater_scenario::presets;
use highwater_sim::Run;

/// What the page gives the cluster and the charts on each screen.
const SCREENS: [[(u32, u32); 2]; 3] =
    [[(924, 172), (924, 380)], [(376, 340), (376, 330)], [(634, 190), (634, 200)]];
/// Besides the instant that an example opens at.
const INSTANTS: u64 = 12;

type Label = (String, Rect);

/// The texts of the cluster's picture with the room that they take, and the room that there is.
fn labels_of(svg: &str) -> (Vec<Label>, Rect) {
    let number = |text: &str| text.parse::<f64>().unwrap();
    let label = |element: &str| {
        let (tag, text) = element.split_once("</text>").unwrap().0.split_once('>').unwrap();
        let text = text.replace("&lt;", "<").replace("&gt;", ">").replace("&#39;", "'");
        let size = values(tag, "font-size").first().map_or(12.0, |size| number(size));
        let width = text_width(&text, size, tag.contains(" f-b\""));
        let before = match values(tag, "text-anchor")[..] {
            ["middle"] => width / 2.0,
            ["end"] => width,
            _ => 0.0,
        };
        let (x, y) = (number(values(tag, " x")[0]), number(values(tag, " y")[0]));
        (text, Rect { x: x - before, y: y - size * 0.72, width, height: size * 0.72 })
    };
    let view: Vec<f64> = values(svg, "viewBox")[0].split(' ').map(number).collect();
    let ground = Rect { width: view[2], height: view[3], ..Rect::default() };
    (svg.split("<text").skip(1).map(label).collect(), ground)
}

fn flaws((labels, ground): (Vec<Label>, Rect)) -> Vec<String> {
    let mut flaws = Vec::new();
    for (index, (text, rect)) in labels.iter().enumerate() {
        if !ground.contains(rect) || text.ends_with('…') {
            flaws.push(format!("{text:?} is clipped"));
        }
        if let Some((other, _)) = labels[..index].iter().find(|other| rect.overlaps(&other.1)) {
            flaws.push(format!("{text:?} covers {other:?}"));
        }
    }
    flaws
}

fn flaws_of_charts(picture: &Picture) -> Vec<String> {
    let labels: Vec<Label> = texts(picture).map(|(_, rect, text)| (text.into(), rect)).collect();
    let is_letter = |text: &str| text.len() == 1 && text.starts_with(char::is_uppercase);
    let letters = labels.iter().filter(|(text, _)| is_letter(text));
    let letters: Vec<_> = letters.map(|(text, _)| format!("{text} is a bare letter")).collect();
    let ground = Rect { width: picture.width, height: picture.height, ..Rect::default() };
    [letters, flaws((labels, ground))].concat()
}

fn flaws_of(run: &Run, opens_at: Option<Time>) -> Vec<String> {
    let (history, schedule) = (run.history().clone(), run.schedule().clone());
    let example = Example { name: "", history, schedule, account: Account::of(run), lost: 0 };
    let partition = example.account.worst().unwrap_or_default();
    let (ledger, mut cache, mut found) = (run.ledger(), Cache::default(), Vec::new());
    let flows = [Lang::En, Lang::ZhHans].map(|language| {
        for [_, size] in SCREENS {
            let options = Options { language, partition, ..sized(size) };
            let extras = highwater_chart::Extras { has_clock: true, ..Default::default() };
            let picture =
                Picture::with_extras((run, &example.account), &options, &mut cache, extras);
            found.extend(flaws_of_charts(&picture).iter().map(|it| format!("{size:?}: {it}")));
        }
        [false, Flow::has_several(run)].map(|is_whole| {
            Flow::showing(run, &ledger, (partition, is_whole), language).expect("it has a topic")
        })
    });
    for time in (1..=INSTANTS).map(|part| Time(run.now().0 / INSTANTS * part)).chain(opens_at) {
        for (flow, [size, _]) in flows
            .iter()
            .flat_map(|both| &both[..=Flow::has_several(run).into()])
            .flat_map(|flow| SCREENS.map(|it| (flow, it)))
        {
            let svg = flow.scene(run, time, size, &Motion::Paused, true).svg;
            found.extend(flaws(labels_of(&svg)).iter().map(|it| format!("{size:?} {time}: {it}")));
        }
    }
    found
}

#[test]
fn no_label_is_clipped_or_covers_another() {
    let found = presets::all().iter().flat_map(|preset| {
        let flaws = flaws_of(&run(preset.script()), preset.moment());
        flaws.into_iter().map(|flaw| format!("{} {flaw}\n", preset.id))
    });
    let found: String = found.collect();
    assert!(found.is_empty(), "\n{found}");
}

#[test]
fn such_flaws_would_be_found() {
    let svg = "<svg viewBox=\"0 0 100 40\"><text x=\"5\" y=\"15\">one</text>\
        <text x=\"30\" y=\"18\" text-anchor=\"end\">two</text>\
        <text x=\"90\" y=\"35\">three</text><text x=\"5\" y=\"35\">fo…</text></svg>";
    let expected = ["\"two\" covers \"one\"", "\"three\" is clipped", "\"fo…\" is clipped"];
    assert_eq!(flaws(labels_of(svg)), expected);
}
