//! The picture of every example can be read on a laptop, on a phone and in a frame, in English and
//! in Chinese, at each step of its story.

use crate::Ran;
use crate::fitted::hard_cases;
use crate::flow::values;
use crate::legible::figures;
use crate::run;
use highwater_chart::Focus;
use highwater_chart::{
    ClusterPicture, Lang, Motion, Node, Rect, RenderedCluster, first_partition, text_width,
};
use highwater_explain::Verdict;
use highwater_protocol::Time;
use highwater_scenario::presets;

type Sizes = [(u32, u32); 3];

/// What the page gives the picture, and the extremes of each layout.
const PAGE: Sizes = [(902, 260), (368, 240), (626, 153)];
const EXTREMES: Sizes = [(1450, 420), (260, 300), (570, 250)];

pub(crate) fn number(tag: &str, attribute: &str) -> f64 {
    values(tag, attribute)[0].parse().unwrap()
}

/// Each text with its whole square, which Chinese fills, and its size.
pub(crate) fn labels(svg: &str) -> Vec<(String, Rect, f64)> {
    let label = |element: &str| {
        let (tag, text) = element.split_once("</text>").unwrap().0.split_once('>').unwrap();
        let text = text.replace("&lt;", "<").replace("&gt;", ">").replace("&#39;", "'");
        let size = if tag.contains("font-size") { number(tag, "font-size") } else { 12.0 };
        let width = text_width(&text, size, tag.contains(" f-b\""));
        let before = match values(tag, "text-anchor")[..] {
            ["middle"] => width / 2.0,
            ["end"] => width,
            _ => 0.0,
        };
        let (x, y) = (number(tag, " x"), number(tag, " y"));
        let rect = match tag.contains("rotate(-90") {
            true => Rect { x: x - size * 0.85, y: y - before, width: size, height: width },
            false => Rect { x: x - before, y: y - size * 0.85, width, height: size },
        };
        (text, rect, size)
    };
    svg.split("<text").skip(1).map(label).collect()
}

/// The rectangles whose classes begin so.
pub(crate) fn boxes(svg: &str, class: &str) -> Vec<Rect> {
    let rect = |tag: &str| {
        let [x, y, width, height] = [" x", " y", " width", " height"].map(|it| number(tag, it));
        Rect { x, y, width, height }
    };
    let start = format!("<rect class=\"{class}");
    svg.lines().filter(|line| line.starts_with(&start)).map(rect).collect()
}

pub(crate) fn flaws(svg: &str) -> Vec<String> {
    let root = svg.lines().next().unwrap();
    let ground =
        Rect { width: number(root, " width"), height: number(root, " height"), ..Rect::default() };
    assert_eq!(values(root, "viewBox"), [format!("0 0 {} {}", ground.width, ground.height)]);
    let (labels, mut flaws) = (labels(svg), Vec::new());
    let cells = ["f-solid", "f-hollow", "f-box"].map(|class| boxes(svg, class)).concat();
    for (index, (text, rect, size)) in labels.iter().enumerate() {
        if *size < 12.0 || !ground.contains(rect) || text.ends_with('…') {
            flaws.push(format!("{text:?} is small or cut"));
        }
        if let Some((other, ..)) = labels[..index].iter().find(|other| rect.overlaps(&other.1)) {
            flaws.push(format!("{text:?} covers {other:?}"));
        }
        if cells.iter().any(|cell| cell.overlaps(rect) && !cell.contains(rect)) {
            flaws.push(format!("{text:?} crosses an edge"));
        }
    }
    flaws
}

/// What may not move while the run plays.
fn frame(scene: &RenderedCluster) -> (u32, Vec<Rect>) {
    let fixed = scene.targets.iter().filter(|own| !matches!(own.node, Node::Link(..) | Node::Lost));
    (scene.height, fixed.map(|own| own.rect).collect())
}

fn flaws_of(run: &Ran, opens_at: Option<Time>, sizes: Sizes) -> Vec<String> {
    let (verdict, mut found) = (Verdict::new(run.diagnosed(), Lang::En), Vec::new());
    let story = verdict.story();
    let partition = run.charts().worst().unwrap_or(first_partition(run.history()));
    let steps = story.table.steps.iter().flat_map(|step| <[Time; 2]>::from(step.when()));
    let others = (0..=4).map(|part| Time(run.now().0 * part / 4)).chain(opens_at);
    let times = std::collections::BTreeSet::from_iter(steps.chain(others));
    let has_overview = ClusterPicture::has_overview(run);
    let views = [false, true].into_iter().filter(|is_whole| has_overview || !is_whole);
    let flows = views.flat_map(|is_whole| {
        [Lang::En, Lang::ZhHans].map(|lang| {
            (
                ClusterPicture::new(&run.analysis, Focus { partition, is_whole }, lang)
                    .unwrap()
                    .with_controls(true),
                is_whole,
            )
        })
    });
    let (flows, mut frames) = (Vec::from_iter(flows), Vec::new());
    for time in times {
        for (index, ((flow, is_whole), size)) in
            flows.iter().flat_map(|own| sizes.map(|it| (own, it))).enumerate()
        {
            let scene = flow.render(run, time, size, &Motion::Paused, true);
            let mut flaws = flaws(&scene.svg);
            frames.extend((frames.len() == index).then(|| frame(&scene)));
            flaws.extend((frames[index] != frame(&scene)).then(|| "the layout jumps".to_owned()));
            let labels = labels(&scene.svg);
            let is_mark = |text: &str| {
                ["high watermark", "committed (high", "高水位", "已提交（"]
                    .iter()
                    .any(|own| text.starts_with(own))
                    || text == "committed"
            };
            let names: String = scene.svg.lines().filter(|own| own.contains("f-ink f-b")).collect();
            if self::labels(&names).iter().filter(|own| is_mark(&own.0)).count()
                != scene.svg.matches("f-mark f-ink").count()
            {
                flaws.push("a high watermark has no name".to_owned());
            }
            if time == run.now() && *is_whole == has_overview && index % 6 < 3 {
                flaws.extend(missing_harm(run, &story.headline, &labels));
            }
            found.extend(flaws.iter().map(|flaw| format!("{size:?} {time}: {flaw}")));
        }
    }
    found
}

/// If the charts name the harm with a figure of the verdict, so does the picture.
fn missing_harm(run: &Ran, verdict: &str, labels: &[(String, Rect, f64)]) -> Option<String> {
    let charts = crate::legible::on_arrival(run, (918, 340), Lang::En, &mut <_>::default());
    let harms = crate::legible::harms(&charts);
    let figure =
        harms.iter().flat_map(|own| figures(own)).find(|own| figures(verdict).contains(own))?;
    let is_other =
        |text: &str| ["Broker", "watermark", "acknowledged"].iter().any(|own| text.contains(own));
    let is_named = labels
        .iter()
        .any(|own| own.0.contains(' ') && !is_other(&own.0) && figures(&own.0).contains(&figure));
    (!is_named).then(|| format!("no {harms:?}"))
}

/// No label is smaller than 12 pixels, cut off, or covered by another. The layout doesn't change
/// while a run plays. `fitted.rs` checks the charts.
#[test]
fn no_label_is_small_cut_or_covered_and_nothing_jumps() {
    let examples = presets::all().iter().map(|own| (own.id, own.script(), own.moment(), PAGE));
    let fast = highwater_testing::examples::all_earlier();
    let all = examples.chain(fast.map(|(id, script)| (id, script, None, PAGE))).chain(
        hard_cases()
            .flat_map(|(name, script)| [PAGE, EXTREMES].map(|sizes| (name, script, None, sizes))),
    );
    let found = all.flat_map(|(name, script, opens_at, sizes)| {
        flaws_of(&run(script), opens_at, sizes)
            .into_iter()
            .map(move |flaw| format!("{name} {flaw}\n"))
    });
    let found: String = found.collect();
    assert!(found.is_empty(), "\n{found}");
}

#[test]
fn such_flaws_would_be_found() {
    let svg = "<svg width=\"100\" height=\"60\" viewBox=\"0 0 100 60\">\n\
        <rect class=\"f-solid\" x=\"50\" y=\"40\" width=\"15\" height=\"20\"/>\n\
        <text x=\"5\" y=\"15\">one</text><text x=\"30\" y=\"18\" text-anchor=\"end\">two</text>\
        <text x=\"90\" y=\"35\">three</text><text x=\"5\" y=\"35\">fo…</text>\
        <text x=\"5\" y=\"55\" font-size=\"11\">five</text>\
        <text x=\"55\" y=\"55\">six</text></svg>";
    let expected = [
        "\"two\" covers \"one\"",
        "\"three\" is small or cut",
        "\"fo…\" is small or cut",
        "\"five\" is small or cut",
        "\"six\" crosses an edge",
    ];
    assert_eq!(flaws(svg), expected);
}
