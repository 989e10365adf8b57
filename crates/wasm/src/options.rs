//! What JavaScript passes in, and what it gets that no report has.

#[cfg(feature = "tools")]
mod search;
#[cfg(feature = "tools")]
mod setup;

#[cfg(feature = "tools")]
pub use search::{
    DecidingProgress, Moment, PreventOptions, Remedy, SearchOptions, SearchProgress, SearchResult,
};
#[cfg(feature = "tools")]
pub use setup::{DrillOptions, ImportOptions, Imported, InputFile};

use crate::refusal::Refusal;
use highwater_chart::{Options, PanelKind, ReplicaReadout, Theme, band_name, first_partition};
use highwater_protocol::{PartitionId, Time};
use highwater_scenario::Lang;
use highwater_scenario::Names;
use highwater_series::GraphKind;
use highwater_sim::Run;
use highwater_words::texts;
use serde::{Deserialize, Serialize};

/// The time between two options; by default from the start of a run to its current end.
pub(crate) fn window(
    run: &Run,
    from_us: Option<u64>,
    to_us: Option<u64>,
) -> Result<(Time, Time), Refusal> {
    let (from, to) = (Time(from_us.unwrap_or(0)), to_us.map_or(Time(u64::MAX), Time));
    if from > to {
        return Err(Refusal::option("`from_us` must not be after `to_us`"));
    }
    if from > run.now() { Err(Refusal::not_reached(run)) } else { Ok((from, to.min(run.now()))) }
}

/// The partition that `orders/0` or `orders` names, if one is named.
pub(crate) fn partition(run: &Run, name: Option<&str>) -> Result<Option<PartitionId>, Refusal> {
    let Some(name) = name else { return Ok(None) };
    let found = Names::new(run.schedule()).find_partition(run.history(), name);
    found.map(Some).ok_or_else(|| Refusal::option(format!("there is no partition `{name}`")))
}

/// The language of a BCP 47 tag; English if it is none that is known.
pub(crate) fn language(tag: Option<&str>) -> Lang {
    crate::languages::available(tag.and_then(Lang::from_tag).unwrap_or_default())
}

/// Options of `why`. Without any, it explains everything.
#[derive(Default, Deserialize)]
#[serde(default)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct WhyOptions {
    /// Explain the events that this fact belongs to, caused, or resulted from.
    pub fact: Option<u32>,
    /// Explain the events nearest to this instant.
    pub at_us: Option<u64>,
    /// Explain only this partition and the brokers, such as `orders/0`.
    pub partition: Option<String>,
    /// BCP 47: `en`, `zh-Hans`, `zh-Hant`.
    pub lang: Option<String>,
}

/// Options of `advise`.
#[derive(Default, Deserialize)]
#[serde(default)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct AdviseOptions {
    /// BCP 47: `en`, `zh-Hans`, `zh-Hant`.
    pub lang: Option<String>,
}

/// Options of `sweep`.
#[derive(Default, Deserialize)]
#[serde(default)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SweepOptions {
    /// One or two things to vary, as for `highwater sweep`: `["failure", "acks=1,all"]`.
    pub(crate) vary: Vec<String>,
    /// The scripts of further designs.
    pub(crate) with: Vec<String>,
    /// The actions of further failures.
    pub(crate) failures: Vec<String>,
    /// BCP 47: `en`, `zh-Hans`, `zh-Hant`.
    pub(crate) lang: Option<String>,
}

/// Options of `compare` and of `Simulation.readings`.
#[derive(Default, Deserialize)]
#[serde(default)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PartitionOptions {
    /// Such as `orders/0`; by default the first partition.
    pub partition: Option<String>,
    /// BCP 47: `en`, `zh-Hans`, `zh-Hant`.
    pub lang: Option<String>,
}

/// Options of `Simulation.facts`.
#[derive(Default, Deserialize)]
#[serde(default)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FactsOptions {
    /// By default the start of the run.
    pub from_us: Option<u64>,
    /// By default the current end of the run.
    pub to_us: Option<u64>,
}

/// Options of `encodeLink`.
#[derive(Default, Deserialize)]
#[serde(default)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LinkOptions {
    /// By default `d1`, the shortest.
    pub codec: Option<Codec>,
    /// Open the page at this instant.
    pub time_us: Option<u64>,
    /// The script of an earlier run, to compare with.
    pub(crate) before: Option<String>,
}

/// How a link holds the script: compressed, or as readable text.
#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum Codec {
    D1,
    P,
}

/// The contents of a link.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DecodedLink {
    /// The script.
    pub text: String,
    /// The instant at which the page opens.
    pub time_us: Option<u64>,
}

/// The progress of the search for advice.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct AdvisingProgress {
    /// Harms that everything was tried against.
    pub harms_done: usize,
    /// Harms of the run.
    pub harms: usize,
    /// Changes tried so far that are in the advice.
    pub trials: usize,
}

/// The progress of a run.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ProgressReport {
    /// The instant that it has reached.
    pub now_us: u64,
    /// The end of the run.
    pub end_us: u64,
    /// Simulated events so far.
    pub events: u64,
}

/// One replica at one instant, as in the charts.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Reading {
    /// Id of the broker.
    broker: u16,
    /// `broker 1`
    name: String,
    /// Such as `leader`, `in the ISR` or `down, still in the ISR`; empty if it is not assigned.
    state: &'static str,
    /// -1 if it has no log.
    log_end_offset: i64,
    /// As this replica knows it; -1 if it has no log.
    high_watermark: i64,
}

impl Reading {
    /// Describes a replica in this language.
    pub(crate) fn new(replica: &ReplicaReadout, lang: Lang) -> Reading {
        let broker = replica.broker.0;
        let name = texts(lang).chart.broker(&broker.to_string());
        Reading {
            broker,
            name,
            state: replica.band.map_or("", |band| band_name(band, lang)),
            log_end_offset: replica.log_end_offset.unwrap_or(-1),
            high_watermark: replica.high_watermark.unwrap_or(-1),
        }
    }
}

/// The labels of a figure's controls.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Words {
    play: &'static str,
    pause: &'static str,
    time: &'static str,
    open: &'static str,
    /// The headings of the table that compares two runs.
    before: &'static str,
    /// Likewise.
    after: &'static str,
    /// What a figure says if it finds no script.
    empty: &'static str,
    /// The button that undoes all that the reader has done.
    again: &'static str,
}

impl Words {
    /// The same as on the page.
    pub(crate) fn new(lang: Lang) -> Words {
        let page = texts(lang).page;
        Words {
            play: page.play,
            pause: page.pause,
            time: page.time_slider,
            open: page.open_playground,
            before: texts(lang).diff.before,
            after: texts(lang).diff.after,
            empty: page.figure_empty,
            again: page.figure_again,
        }
    }
}

/// One of the charts, by its name.
#[derive(Deserialize)]
#[serde(transparent)]
pub struct Panel(String);

impl Panel {
    fn all() -> impl Iterator<Item = (&'static str, PanelKind)> {
        const MAIN: [(&str, PanelKind); 9] = [
            ("actions", PanelKind::Actions),
            ("overview", PanelKind::Overview),
            ("controllers", PanelKind::Controllers),
            ("leaders", PanelKind::Leaders),
            ("leader_count", PanelKind::LeaderCount),
            ("replicas", PanelKind::Replicas),
            ("isr", PanelKind::Isr),
            ("offsets", PanelKind::Offsets),
            ("groups", PanelKind::Groups),
        ];
        MAIN.into_iter().chain(GraphKind::further().map(|it| (it.word(), PanelKind::Graph(it))))
    }

    fn kind(Panel(name): &Panel) -> Result<PanelKind, Refusal> {
        let found = Panel::all().find(|(known, _)| known == name);
        found.map(|(_, kind)| kind).ok_or_else(|| {
            let all = Vec::from_iter(Panel::all().map(|(name, _)| name)).join("\", \"");
            Refusal::option(format!("`panels` must be one of \"{all}\", not \"{name}\""))
        })
    }
}

#[cfg(feature = "schema")]
impl schemars::JsonSchema for Panel {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        "Panel".into()
    }

    fn json_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
        let names = Vec::from_iter(Panel::all().map(|(name, _)| name));
        let about = "One of the charts.";
        schemars::json_schema!({ "description": about, "type": "string", "enum": names })
    }
}

/// Options of `Simulation.series` and `Simulation.csv`.
#[derive(Default, Deserialize)]
#[serde(default)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SeriesOptions {
    /// Time from one value to the next; by default a second.
    pub every_us: Option<u64>,
    /// Whose ISR, offsets and followers, such as `orders/0`; by default the one that fared worst.
    pub partition: Option<String>,
    /// Of the CSV's headings. BCP 47: `en`, `zh-Hans`, `zh-Hant`.
    pub lang: Option<String>,
}

/// The colours of a picture: `auto` follows the reader's system.
#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Theme"))]
pub enum Colours {
    Auto,
    Light,
    Dark,
}

/// What a picture shows: the charts, or the messages between nodes.
#[derive(Clone, Copy, Default, PartialEq, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum View {
    #[default]
    Charts,
    Messages,
    Cluster,
}

/// Options of `Simulation.svg`.
#[derive(Default, Deserialize)]
#[serde(default)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SvgOptions {
    /// By default `charts`.
    pub(crate) view: View,
    /// Among messages, leave out heartbeats and fetches without news.
    pub(crate) no_routine: bool,
    /// In the cluster, show brokers by partitions instead of the logs of one partition.
    pub(crate) all_partitions: bool,
    /// In the cluster, show only these parts, named as in the attribute `parts` of `<high-water>`.
    pub(crate) parts: Option<String>,
    /// The instant at which to draw the cluster; by default the current end of the run.
    pub(crate) at_us: Option<u64>,
    /// In the charts, leave out the values at the ends of the lines: the page shows an instant of
    /// its own.
    pub(crate) no_values: bool,
    /// In CSS pixels; by default 960.
    width: Option<u32>,
    /// By default `auto`.
    theme: Option<Colours>,
    /// Such as `orders/0`; by default the first partition.
    pub(crate) partition: Option<String>,
    /// BCP 47: `en`, `zh-Hans`, `zh-Hant`.
    lang: Option<String>,
    /// By default the start of the run.
    from_us: Option<u64>,
    /// By default the current end of the run.
    to_us: Option<u64>,
    /// Which charts; by default those that suit the run.
    panels: Vec<Panel>,
    /// Prefix of the ids in the picture. Each picture of a page needs its own.
    pub(crate) id: Option<String>,
}

impl SvgOptions {
    /// In the chart's own terms.
    pub(crate) fn resolve(self, run: &Run) -> Result<(Options, Theme), Refusal> {
        let defaults = Options::default();
        let theme = match self.theme {
            None | Some(Colours::Auto) => Theme::Auto,
            Some(Colours::Light) => Theme::Light,
            Some(Colours::Dark) => Theme::Dark,
        };
        let partition = partition(run, self.partition.as_deref())?;
        let partition = partition.unwrap_or_else(|| first_partition(run.history()));
        let (from, to) = window(run, self.from_us, self.to_us)?;
        let window = self.from_us.is_some() || self.to_us.is_some();
        if window && from == to {
            return Err(Refusal::option("there is no time to draw between `from_us` and `to_us`"));
        }
        // It stands in attributes and in CSS selectors.
        let is_plain = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
        let is_name = |id: &str| id.starts_with(char::is_alphabetic) && id.chars().all(is_plain);
        if !self.id.as_deref().is_none_or(is_name) {
            return Err(Refusal::option("`id` must be a letter, then letters, digits, `-` or `_`"));
        }
        let options = Options {
            width: self.width.unwrap_or(defaults.width),
            partition,
            window: window.then_some((from, to)),
            language: language(self.lang.as_deref()),
            panels: self.panels.iter().map(Panel::kind).collect::<Result<_, _>>()?,
            id: self.id.unwrap_or(defaults.id),
            ..Options::default()
        };
        Ok((options, theme))
    }
}
