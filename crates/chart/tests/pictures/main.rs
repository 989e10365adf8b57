//! Pictures of runs: they are as they were found good, can be read in every size and language, and
//! say what happened.

mod card;
mod causes;
mod claims;
mod comparison;
mod examples;
mod falls;
mod figures;
mod fitted;
mod flow;
mod golden;
mod graphs;
mod groups;
mod lanes;
mod layout;
mod legend;
mod legible;
mod listing;
mod losses;
mod marks;
mod meanings;
mod messages;
mod overview;
mod parts;
mod presented;
mod program;
mod readout;
mod scenes;
mod sizes;
mod steps;
mod takeaways;
mod whole;

use expect_test::expect_file;
use highwater_chart::{
    Anchor, Cache, Chart, Charts, Extras, Item, Lang, Options, Rect, Shape, Theme, svg, text_width,
};
use highwater_explain::Analysis;
use highwater_explain::Diagnosed;
use highwater_sim::{History, Run, Schedule};
use std::cell::OnceCell;
use std::rc::Rc;

const LANGUAGES: [Lang; 3] = [Lang::En, Lang::ZhHans, Lang::ZhHant];

/// Ten records are lost, and writes stop for 7.4 s.
const FIRST_LOSS: &str = "brokers 1..3\nlink broker 1 <-> brokers 2..3 latency=200ms\n\
    topic orders replicas=[1,2,3]\nproducer web acks=1 rate=50/s\nat 4s crash broker 1\nrun 20s";

/// A history and its charts.
struct Example {
    name: &'static str,
    history: History,
    charts: Charts,
    lost: u64,
}

impl Example {
    /// The run of the script beside this file.
    fn named(name: &'static str) -> Example {
        Example::of(name, &script(name))
    }

    fn of(name: &'static str, script: &str) -> Example {
        let run = run(script);
        let history = run.history().clone();
        Example {
            name,
            history,
            charts: run.charts().clone(),
            lost: run.outcome().producers.iter().map(|own| own.lost).sum(),
        }
    }

    /// Each fills other parts of a picture.
    fn all() -> Vec<Example> {
        let names = ["worked-example", "asynchronous-loss", "lag-and-minimum"];
        names.into_iter().chain(["many-partitions", "large"]).map(Example::named).collect()
    }

    fn draw(&self, options: &Options) -> Chart {
        // Many partitions get an overview, and two aren't stacked.
        let is_whole = self
            .charts
            .analysis
            .run
            .schedule()
            .topic_specs()
            .map(|topic| topic.partitions)
            .sum::<u16>()
            > 2;
        self.charts.draw(options, &mut Cache::default(), Extras { is_whole, ..Extras::default() })
    }
}

fn script(name: &str) -> String {
    let path = format!("{}/tests/pictures/{name}.hw", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).expect("there is such a script")
}

fn schedule(script: &str) -> Schedule {
    let compiled = highwater_scenario::compile(script);
    compiled.plan.unwrap_or_else(|| panic!("{:?}", compiled.diagnostics)).schedule
}

/// A run with its analysis.
struct Ran {
    analysis: Rc<Analysis>,
    diagnosed: OnceCell<Diagnosed>,
    charts: OnceCell<Charts>,
}

impl Ran {
    fn new(analysis: Rc<Analysis>) -> Ran {
        Ran { analysis, diagnosed: OnceCell::new(), charts: OnceCell::new() }
    }

    fn diagnosed(&self) -> &Diagnosed {
        self.diagnosed.get_or_init(|| Diagnosed::new(&self.analysis))
    }

    fn charts(&self) -> &Charts {
        self.charts.get_or_init(|| Charts::diagnosed(self.diagnosed()))
    }
}

impl std::ops::Deref for Ran {
    type Target = Run;

    fn deref(&self) -> &Run {
        &self.analysis.run
    }
}

fn run(script: &str) -> Ran {
    let errors = || highwater_scenario::compile(script).diagnostics;
    Ran::new(Analysis::of_script(script).unwrap_or_else(|| panic!("{:?}", errors())))
}

/// Options of a picture whose document is compared.
fn options(width: u32, language: Lang) -> Options {
    Options { width, language, id: "hw".to_string(), ..Options::default() }
}

fn sized((width, height): (u32, u32)) -> Options {
    Options { width, height_wanted: Some(height), ..Options::default() }
}

/// The page's pictures on a laptop, on a phone and in a frame.
const SIZES: [(u32, u32); 3] = [(1040, 500), (358, 400), (630, 232)];

/// Holds a text against a file in `testdata`; `UPDATE_EXPECT=1` writes that.
fn check(name: &str, text: &str) {
    expect_file![format!("{}/testdata/{name}", env!("CARGO_MANIFEST_DIR"))].assert_eq(text);
}

/// The same for the list of a picture's shapes, whose name says how wide it is and in which
/// language. The picture itself goes to `target/tmp`, to look at.
fn check_picture(name: &str, picture: &Chart, theme: Theme) {
    let name = format!("{name}-{}-{}", picture.width, picture.language.tag());
    let svg = svg::render(picture, theme);
    std::fs::write(format!("{}/{name}.svg", env!("CARGO_TARGET_TMPDIR")), &svg).expect("room");
    check(&format!("{name}.txt"), &listing::of(picture, &svg));
}

/// The texts of a picture and the room they take, in the order in which they are drawn: from a
/// capital's top to the base line, since descenders may touch the next line's ascenders.
fn texts(picture: &Chart) -> impl Iterator<Item = (&Item, Rect, &str)> {
    picture.items.iter().filter_map(|item| {
        let Shape::Text { x, y, anchor, text } = &item.shape else { return None };
        let size = item.class.text_size();
        let width = text_width(text, size, item.class.is_bold());
        let left = match anchor {
            Anchor::Start => *x,
            Anchor::Middle => x - width / 2.0,
            Anchor::End => x - width,
        };
        let rect = Rect { x: left, y: y - size * 0.72, width, height: size * 0.72 };
        Some((item, rect, text.as_str()))
    })
}

/// No text covers another or leaves the picture.
fn assert_readable(picture: &Chart) {
    let (width, height) = (picture.width, picture.height);
    let ground = Rect { width, height, ..Rect::default() };
    let texts: Vec<_> = texts(picture).map(|(item, rect, text)| (text, item.class, rect)).collect();
    for (i, text) in texts.iter().enumerate() {
        assert!(ground.contains(&text.2), "{text:?} leaves the picture of {width} x {height}");
        let covered = texts[..i].iter().find(|other| text.2.overlaps(&other.2));
        assert!(
            covered.is_none(),
            "{text:?} covers {covered:?} in a picture of {width} x {height}"
        );
    }
}

/// The panels that need no account, no consumer groups and only one controller.
const PLAIN_PANELS: [highwater_chart::PanelKind; 6] = {
    use highwater_chart::PanelKind::*;
    [Actions, Leaders, LeaderCount, Replicas, Isr, Offsets]
};
