//! What the page shows, as plain data. Each part of the page has a [`Query`], and draws the
//! [`View`] that answers it. This module doesn't depend on the code that makes the views.

mod before;
mod cards;
mod charts;
mod cluster;
mod events;
mod lessons;
mod menu;
mod page;
mod panels;
mod records;
mod script;
mod stage;
mod tour;
mod tree;
mod verdict;

pub use before::*;
pub use cards::*;
pub use charts::*;
pub use cluster::*;
pub use events::*;
pub use lessons::*;
pub use menu::*;
pub use page::*;
pub use panels::*;
pub use records::*;
pub use script::*;
pub use stage::*;
pub use tour::*;
pub use tree::*;
pub use verdict::*;

use crate::msg::{Share, Theme};
use highwater_protocol::PartitionId;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The data that a part of the page needs.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub enum Query {
    #[default]
    Nothing,
    About,
    Advice,
    BeforeAfter,
    Caption,
    /// The charts in this size.
    Charts(Size),
    /// The charts of a long run that is under way.
    ChartsSoFar(Size),
    ChartsTable,
    Checklist,
    Clients,
    Comparison,
    /// The comparison as a picture of this width.
    ComparisonChart(u32),
    /// Completions at a place of a text.
    Completions(String, u32),
    Controller,
    Decided,
    Events,
    Faults,
    /// The frames of a GIF, in these colours.
    Film(Theme),
    /// The cluster, in this width and height.
    Flow((u32, u32)),
    /// The heights that suit the cluster at this width.
    FlowHeights(u32),
    Groups,
    /// Help on the word at a place of a text.
    Hover(String, u32),
    Legend,
    Lesson,
    Losses,
    Menu(MenuOf, Picks),
    /// The message at a point of the picture.
    MessageNote(MessageOptions, (f64, f64)),
    /// The marks of a slider of this width.
    Marks(u32),
    /// The story of each harm.
    Story,
    /// The messages around the instant shown.
    Messages(MessageOptions),
    Network,
    /// The partitions with these words in their names. The reader can have chosen a page of the
    /// list; it counts only while the same partition is shown.
    Overview(String, Option<(PartitionId, usize)>),
    Outline,
    Page,
    /// The partitions to choose from after typing these words.
    Partitions(String),
    /// The SVG document of a form, with these colours; `None` for those of the reader's system.
    Picture(Share, Option<Theme>),
    Present,
    Problems,
    Guarantees,
    /// The values at a point of charts of this size.
    Readout(Size, ChartPoint),
    Records,
    /// The entries of the language's reference that have these words.
    Reference(String),
    Release,
    /// The fragment of a script that plays logs again.
    Replay,
    /// The scripts that contain these words.
    Scripts(String),
    /// The settings that have these words.
    Settings(String),
    /// The fields of the menu "Share".
    Sharing,
    /// What that menu says about its link and its pictures.
    SharingCaveats,
    /// The words of a presentation.
    Slide,
    /// In a width.
    Stage(u32),
    Start,
    State,
    Sweep,
    /// The script's title for others.
    Title,
    /// The tokens of a text.
    Tokens(String),
    Tour,
    /// The menu of the script's value that begins at this place.
    Value(u32),
    /// The values at the instant shown, for charts of this size.
    Values(Size),
    Verdict,
    Why,
    ZooKeeper,
}

/// The answer to the [`Query`] of the same name.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub enum View {
    #[default]
    Nothing,
    About(About),
    Advice(Advice),
    BeforeAfter(BeforeAfter),
    Caption(Caption),
    Charts(Drawing),
    ChartsTable(ChartsTable),
    Clients(Clients),
    Comparison(Comparison),
    /// A picture as SVG.
    Picture(Rc<str>),
    Completions(Completions),
    Controller(Controller),
    Decided(Decided),
    Events(Events),
    Faults(Vec<Fault>),
    /// Each frame as SVG, and how many milliseconds it stays.
    Film(Vec<(String, u32)>),
    Flow(Cluster),
    /// The least without scrolling, and the one at which nothing gives way.
    FlowHeights(u32, u32),
    Groups(Vec<GroupRow>),
    Hover(Hover),
    Legend(Legend),
    Lesson(Box<Lesson>),
    Losses(Losses),
    Menu(Vec<MenuRow>),
    MessageNote(MessageNote),
    Marks(Vec<Mark>),
    Story(Narration),
    Messages(Messages),
    Network(Network),
    Overview(Overview),
    Outline(Outline),
    Page(Box<Page>),
    Partitions(Partitions),
    Present(Present),
    Problems(Problems),
    Guarantees(Vec<Guarantee>),
    Readout(Readout),
    Records(Records),
    Reference(Vec<Section>),
    Release(Release),
    Replay(String),
    Scripts(Scripts),
    Settings(Settings),
    Sharing(Sharing),
    SharingCaveats(String),
    Stage(Stage),
    Start(Start),
    State(String),
    Sweep(crate::sweep::Opening),
    Title(String),
    /// Start, end and kind of each token, in one flat list.
    Tokens(Vec<u32>),
    Tour(Tour),
    Slide(Slide),
    Checklist(Checklist),
    Value(ValueMenu),
    /// The place of each value, and its words.
    Values(Vec<(Bounds, String)>),
    Verdict(Box<VerdictView>),
    Why(Why),
    ZooKeeper(ZooKeeper),
}

/// A short note about what just happened.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Note {
    pub number: u32,
    pub text: String,
    pub undo: bool,
    /// Whether it leads to the next step of a lesson.
    pub next: bool,
    /// For a refusal, the words of the button that removes the lines in the way.
    pub way_out: Option<String>,
    /// Whether it repeats what the page shows, so that only screen readers get it.
    pub is_echo: bool,
}
