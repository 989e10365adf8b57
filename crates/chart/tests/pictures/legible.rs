//! What the charts of any run promise, at any size.

use crate::Ran;
use highwater_chart::{
    Anchor, Cache, Chart, Class, Extras, Item, Lang, Options, Rect, Shape, first_partition,
    text_width,
};
use highwater_sim::ledger::harms::Kind;

/// On a laptop, on a phone, in a frame, and the least that there is.
pub(crate) const SIZES: [(u32, u32); 4] = [(918, 340), (366, 260), (564, 120), (260, 104)];

/// The charts as the page asks for them on arrival.
pub(crate) fn on_arrival(
    run: &Ran,
    (width, height): (u32, u32),
    language: Lang,
    cache: &mut Cache,
) -> Chart {
    let partition = run.charts().worst().unwrap_or(first_partition(run.history()));
    let options =
        Options { width, height_wanted: Some(height), partition, language, ..Options::default() };
    let extras = Extras { has_clock: true, fits: true, is_whole: true, ..Extras::default() };
    run.charts().draw(&options, cache, extras)
}

/// A text with its whole square, which Chinese fills.
fn label(item: &Item) -> Option<(&str, Rect, Class)> {
    let Shape::Text { x, y, anchor, text } = &item.shape else { return None };
    let height = item.class.text_size();
    let width = text_width(text, height, item.class.is_bold());
    let x = match anchor {
        Anchor::Start => *x,
        Anchor::Middle => x - width / 2.0,
        Anchor::End => x - width,
    };
    Some((text, Rect { x, y: y - height * 0.85, width, height }, item.class))
}

pub(crate) fn flaws_of_texts(picture: &Chart) -> Vec<String> {
    let labels: Vec<_> = picture.items.iter().filter_map(label).collect();
    let ground = Rect { width: picture.width, height: picture.height, ..Rect::default() };
    let mut flaws = Vec::new();
    for (index, (text, rect, _)) in labels.iter().enumerate() {
        if rect.height < 12.0 || !ground.contains(rect) || text.contains('…') {
            flaws.push(format!("{text:?} is small or cut"));
        }
        if let Some((other, ..)) = labels[..index].iter().find(|other| rect.overlaps(&other.1)) {
            flaws.push(format!("{text:?} covers {other:?}"));
        }
    }
    for item in &picture.items {
        let Shape::Line(points) = &item.shape else { continue };
        let around = |points: &[(f64, f64)]| {
            let edges =
                points.iter().fold([f64::MAX, f64::MAX, 0.0, 0.0], |[a, b, c, d], (x, y)| {
                    [x.min(a), y.min(b), x.max(c), y.max(d)]
                });
            Rect::from_edges(edges[0], edges[1], edges[2], edges[3])
        };
        let whole = around(points);
        for (text, rect, _) in labels.iter().filter(|it| it.1.overlaps(&whole)) {
            if points.windows(2).any(|pair| around(pair).overlaps(rect)) {
                flaws.push(format!("{:?} crosses {text:?}", item.class));
            }
        }
    }
    flaws
}

pub(crate) fn said(picture: &Chart, classes: &[Class]) -> Vec<String> {
    let labels = picture.items.iter().filter_map(label).filter(|it| classes.contains(&it.2));
    labels.map(|it| it.0.to_owned()).collect()
}

/// The labels of the verdict's harm.
pub(crate) fn harms(picture: &Chart) -> Vec<String> {
    said(picture, &[Class::LostLabel, Class::HarmLabel, Class::RepeatedLabel])
}

pub(crate) fn figures(text: &str) -> Vec<&str> {
    let parts = text.split(|c: char| !c.is_ascii_alphanumeric() && !".,".contains(c));
    let parts = parts.map(|it| it.trim_end_matches(['.', ',']));
    parts.filter(|it| it.starts_with(|c: char| c.is_ascii_digit())).collect()
}

pub(crate) fn flaws_of(run: &Ran) -> Vec<String> {
    let (mut cache, mut all) = (Cache::default(), Vec::new());
    let verdict = &run.analysis.assessment;
    for (size, language) in SIZES.iter().flat_map(|it| [(*it, Lang::En), (*it, Lang::ZhHans)]) {
        let picture = on_arrival(run, size, language, &mut cache);
        let (mut flaws, words) = (flaws_of_texts(&picture), highwater_words::chart(language));
        let titles = said(&picture, &[Class::Heading, Class::SideTitle]).join(" ");
        let offsets = [words.offsets_title, words.offsets_title_both];
        if !titles.contains(words.isr_title) || !offsets.iter().any(|it| titles.contains(it)) {
            flaws.push(format!("the titles are {titles:?}"));
        }
        if picture.height != f64::from(size.1) {
            flaws.push(format!("the height is {}", picture.height));
        }
        let (line, harms) = (verdict.first_line(language), harms(&picture));
        let agrees = |harm: &String| {
            let without_client = harm.rsplit(": ").next().and_then(|it| it.rsplit('：').next());
            figures(without_client.unwrap()).first().is_none_or(|it| figures(&line).contains(it))
        };
        let is_stated = verdict.harms().impacts.iter().any(|it| it.kind != Kind::Unfinished);
        let is_missing = is_stated && !harms.iter().any(agrees);
        if is_missing || !verdict.tone().is_harmful() && !harms.is_empty() {
            flaws.push(format!("{harms:?} for {line:?}"));
        }
        all.extend(flaws.iter().map(|flaw| format!("{size:?}: {flaw}")));
    }
    all
}
