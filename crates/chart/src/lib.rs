//! From a run's [`History`](highwater_sim::History) to a [`Chart`], and from there to SVG.
//!
//! [`Charts::draw`] lays out plain data: rectangles, lines, glyphs and texts, each with a
//! class that says what it means. [`svg::render`] writes them down. The page, `highwater render`,
//! print and the static fallback of an embed show the same picture.
//!
//! **Architecture invariant:** this crate reads a history and never runs anything; it knows no
//! browser and no file. Coordinates come from additions, products and quotients alone, so that
//! the same history gives the same bytes on every machine.
//!
//! # Decisions
//!
//! - In the picture and in the charts, `content` decides what to show, `layout` reserves the
//!   places, and `draw` fills them. A label takes its longest wording that fits, or is left out.
//!   Widths are Arial's, from a table.
//! - A label that is more than a name is a claim (`claims.rs`), which a test holds against the run.
//!   Captions and the names of faults only repeat an event or a line of the script.
//! - Phases, their numbers and the harmful faults are those of the diagnosis in `explain`.
//! - Both mark the first harm of the verdict, with its figure (`harm.rs`).
//! - Each note and caption of the cluster's picture belongs to a part (`picture/parts.rs`). One
//!   without a part is only in the whole picture. A figure's small chart follows the same parts
//!   (`charts/timeline.rs`).
//! - The element and `highwater docs` draw one `Figure`, and the element fits it into the height of
//!   that still picture.

mod account;
mod card;
mod charts;
pub mod claims;
mod columns;
mod comparison;
mod falls;
mod figure;
mod frame;
pub mod grid;
mod harm;
mod hit;
mod legend;
mod linked;
mod links;
mod look;
mod messages;
mod names;
mod observed;
mod options;
mod palette;
mod picture;
mod program;
mod pyramid;
mod readout;
mod scale;
mod severity;
mod shapes;
mod signs;
pub mod svg;
mod terms;
mod topics;
mod words;

pub use card::{Card, CardTexts, FilmFrame, Poster, SLIDE_WIDTH, Setup, Viewpoint};
pub use charts::graphs::{Graphs, PlacedGraph};
pub use charts::overlay::OverviewRow;
pub use charts::{Charts, Extras, Ghost};
pub use charts::{overlay::Overlay, zoom::Zoom};
pub use comparison::SchemeRow;
pub use figure::{Figure, FigureOptions, sandbox::SandboxPicture};
pub use legend::{LegendEntry, LegendSection, SAMPLE_HEIGHT, SAMPLE_WIDTH, legend, legend_of};
pub use linked::linked;
pub use look::text::text_width;
pub use messages::{Mark, Selection, SpaceTime};
pub use observed::Observed;
pub use observed::time_of_day;
pub use options::{Options, PanelKind};
pub use picture::parts::Parts;
pub use picture::promise::Promise;
pub use picture::rendered::{Caption, Node, Party, RenderedCluster, Target};
pub use picture::steps::Step;
pub use picture::{ClusterPicture, Focus, Motion, Pace, Player};
pub use pyramid::Cache;
pub use readout::{GroupReadout, Readout, ReplicaReadout, readout};
pub use scale::TimeAxis;
pub use severity::Severity;
pub use shapes::{Anchor, Chart, Class, Glyph, Item, Panel, Rect, Shape};
pub use signs::{ActionSign, action_signs, is_recovery};
pub use svg::Theme;
pub use terms::Term;
pub use topics::first_partition;
pub use words::band_name;

pub use highwater_words::Lang;
