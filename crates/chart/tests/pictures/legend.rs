//! The legend explains every mark that a picture can hold.

use crate::{Example, FIRST_LOSS, LANGUAGES};
use highwater_chart::{
    Class, Item, Lang, LegendEntry, Options, SAMPLE_HEIGHT, SAMPLE_WIDTH, Shape, legend, legend_of,
    svg,
};
use highwater_scenario::presets;

/// What needs no explanation: the ground, axes and grids; and texts, which say what they mean.
const PLAIN: [Class; 18] = [
    Class::OverviewRow,
    Class::IsrPlot,
    Class::OffsetsPlot,
    Class::Stem,
    Class::Ground,
    Class::Axis,
    Class::Grid,
    Class::Track,
    // The line of a client, with its name beside it.
    Class::Lane,
    // The lines of a further chart, which names them itself.
    Class::Graph1,
    Class::Graph2,
    Class::Graph3,
    Class::Graph4,
    Class::Graph5,
    Class::GraphLoss,
    // Pointed at, never drawn.
    Class::DotFaint,
    Class::FallMark,
    Class::RowName,
];

fn entries(language: Lang) -> Vec<LegendEntry> {
    legend(language).into_iter().flat_map(|section| section.entries).collect()
}

fn is_text(item: &Item) -> bool {
    matches!(item.shape, Shape::Text { .. })
}

#[test]
fn every_mark_with_a_look_has_an_entry() {
    let entries = entries(Lang::En);
    let samples = || entries.iter().flat_map(|entry| &entry.sample);
    let explained = |class: Class| samples().any(|item| item.class == class);
    // A class of texts is one that only texts have: their names in the SVG end in t, or stand here.
    let texts = ["hd", "cap", "tick", "ft", "at", "t-on", "t-b", "en", "ens", "time"];
    let is_label = |class: Class| {
        let name = class.word();
        class.mark().is_some()
            || texts.contains(&name)
            || name.starts_with("t-")
            || name.ends_with('t') && !["cut", "out"].contains(&name)
    };
    let style = include_str!("../../src/svg/style.css");
    let has_look = |name: &str| style.split(['.', ',', '{']).any(|word| word == name);
    // The signs of actions are for other programs' time lines.
    let is_sign = |name: &str| ["fg", "mg", "ag"].contains(&name);
    for (class, name) in Class::ALL.iter().filter(|it| has_look(it.1) && !is_sign(it.1)) {
        assert!(explained(*class) || PLAIN.contains(class) || is_label(*class), "{name}");
    }
}

#[test]
fn every_shape_and_letter_of_a_picture_has_an_entry() {
    let presets = presets::all().iter().map(|preset| Example::of(preset.id, preset.script()));
    let examples: Vec<_> = Example::all().into_iter().chain(presets).collect();
    for language in LANGUAGES {
        let entries = entries(language);
        let samples: Vec<&Item> = entries.iter().flat_map(|entry| &entry.sample).collect();
        for (example, width) in examples.iter().flat_map(|e| [(e, 360), (e, 1440)]) {
            let picture = example.draw(&Options { width, language, ..Options::default() });
            for item in &picture.items {
                let same = |sample: &&Item| match (&item.shape, &sample.shape) {
                    (Shape::Text { text, .. }, Shape::Text { text: other, .. }) => text == other,
                    (Shape::Glyph(glyph, ..), Shape::Glyph(other, ..)) => {
                        glyph == other && item.class == sample.class
                    }
                    _ => item.class == sample.class && !is_text(sample),
                };
                let on_band = matches!(item.class, Class::OnBand | Class::OnTint | Class::OnLeader);
                let letter = |text: &str| {
                    on_band && text.chars().count() == 1 && text.starts_with(char::is_alphabetic)
                };
                let needed = match &item.shape {
                    Shape::Text { text, .. } => letter(text),
                    _ => !PLAIN.contains(&item.class) && item.class.mark().is_none(),
                };
                assert!(!needed || samples.iter().any(same), "{}: {item:?}", example.name);
            }
        }
    }
}

#[test]
fn samples_stay_within_their_field() {
    let entries = entries(Lang::ZhHant);
    let samples: Vec<Vec<Item>> = entries.iter().map(|entry| entry.sample.clone()).collect();
    let (shared, each) = svg::parts("marks", &samples, (SAMPLE_WIDTH, SAMPLE_HEIGHT));
    assert_eq!(each.len(), entries.len());
    assert!(shared.contains("#marks .b-l"));
    for (entry, svg) in entries.iter().zip(each) {
        assert!(!entry.text.is_empty());
        assert!(svg.contains(" fill=\"#") || svg.contains(" stroke=\"#"), "{svg}");
    }
}

#[test]
fn the_legend_of_a_picture_has_only_its_marks() {
    let picture = Example::of("loss", FIRST_LOSS).draw(&Options::default());
    let lines = legend_of(&[&picture], Lang::En).into_iter().map(|section| {
        let texts = section.entries.iter().map(|entry| format!("  {}\n", entry.text));
        format!("{}\n{}", section.title, texts.collect::<String>())
    });
    expect_test::expect![[r#"
        Replicas
          takes writes and serves reads
          a follower that keeps up with the leader
          the controller has not noticed yet, so nobody can write
          the broker's process is not running
        Faults and other actions
          a fault
        Offsets
          high watermark (HW): all records below it are committed
          written: the end of the leader's log (LEO)
          acknowledged records that are lost
          a client tried to write or read, and nothing got through
    "#]]
    .assert_eq(&lines.collect::<String>());
}
