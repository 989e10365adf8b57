//! Scripts that come with Highwater: what the articles state, and the failures that changed Kafka.

mod comments;
mod fingerprint;
pub mod menu;
pub mod search;
mod sources;

use crate::literal::Duration;
use highwater_protocol::Time;
use highwater_words::{Lang, Text};

pub use highwater_words::Group;

pub use fingerprint::fingerprint;
pub use search::search;
pub use sources::source_url;

#[derive(Clone, Copy, Debug)]
pub struct Preset {
    /// Its name in links and on the command line.
    pub id: &'static str,
    /// Its heading: what goes wrong.
    pub group: Group,
    /// The instant at which it shows the answer, as in a script: `12500ms`.
    moment: Option<&'static str>,
    /// Its number among the scenarios of Kafka's history: `S9`.
    pub scenario: Option<&'static str>,
    pub title: Text,
    pub summary: Text,
    /// The statements of the articles that it shows, by their ids.
    pub statements: &'static [&'static str],
    /// The releases between which the outcome changes, oldest first; empty if it is about one
    /// release.
    pub releases: &'static [&'static str],
    /// Where to read on: `KIP-903`, `KAFKA-7128`, `apache/kafka#19973`.
    pub sources: &'static [&'static str],
    /// The comments of its script in the reader's language, in order, separated by ` | `.
    pub comments: Option<Text>,
    /// The [`fingerprint`] of its script.
    pub fingerprint: u32,
    /// That of its script in `presets/earlier`, which old links hold.
    pub(crate) earlier: Option<u32>,
    /// A function, because the page loads a constant with the code that refers to it.
    script: fn() -> &'static str,
}

impl PartialEq for Preset {
    fn eq(&self, other: &Preset) -> bool {
        self.id == other.id
    }
}

impl Preset {
    pub fn script(&self) -> &'static str {
        (self.script)()
    }

    /// The instant at which it shows the answer; by default that of the first change of leaders.
    pub fn moment(&self) -> Option<Time> {
        self.moment.and_then(Duration::parse).map(|time| Time(time.micros))
    }

    /// The script with its comments in the reader's language.
    pub fn script_in(&self, lang: Lang) -> String {
        let Some(comments) = self.comments.filter(|_| lang != Lang::En) else {
            return self.script().to_owned();
        };
        comments::replaced(self.script(), comments.get(lang).split(" | "))
    }
}

/// From `presets/presets.txt`. The page opens with the first: a healthy cluster whose
/// leader is one click from losing records.
static PRESETS: &[Preset] = include!(concat!(env!("OUT_DIR"), "/presets.rs"));

pub fn all() -> &'static [Preset] {
    PRESETS
}

/// Where `highwater site` puts a page of `examples` or `errors`, without `.html`.
pub fn site_path(section: &str, id: &str, lang: Lang) -> String {
    match lang {
        Lang::En => format!("{section}/{id}"),
        _ => format!("{}/{section}/{id}", lang.tag()),
    }
}

/// The preset of this id, or of this scenario's number, in whatever case.
pub fn find(name: &str) -> Option<&'static Preset> {
    let selected = |preset: &&Preset| {
        let numbered = preset.scenario.is_some_and(|number| number.eq_ignore_ascii_case(name));
        preset.id == name || numbered
    };
    PRESETS.iter().find(selected)
}
