//! What to look at, beside the script: `&t=12.5s&r=orders/0@2&why=3&lang=zh-Hans`.

use crate::diagnostic::Lang;
use crate::literal::Duration;
use highwater_protocol::Time;
use std::fmt;

highwater_words::words! {
    #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
    pub enum Theme { Light = "light", Dark = "dark" }
}

/// A partition, and one of its replicas if need be.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Selection {
    pub topic: String,
    pub partition: u16,
    pub broker: Option<u16>,
}

/// What to look at. Everything may be left open.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct View {
    pub time: Option<Time>,
    pub selection: Option<Selection>,
    /// The event to explain, by its place among all that can be explained.
    pub why: Option<usize>,
    pub theme: Option<Theme>,
    pub lang: Option<Lang>,
    /// Names of the charts shown; letters, digits and `-`. Empty for the usual ones.
    pub charts: Vec<String>,
}

impl View {
    /// Reads what stands after the first `&`. Parts that are not understood are left out: a link
    /// of a newer version still opens.
    pub(crate) fn parse(text: &str) -> View {
        let mut view = View::default();
        for (key, value) in fields(text) {
            match key {
                "t" => view.time = instant(value),
                "r" => view.selection = Selection::parse(value),
                "why" => view.why = value.parse().ok(),
                "theme" => view.theme = Theme::from_word(value),
                "lang" => view.lang = Lang::from_tag(value),
                "charts" => {
                    let names = value.split(',').filter(|name| is_name(name));
                    view.charts = names.map(str::to_owned).collect();
                }
                _ => {}
            }
        }
        view
    }
}

/// The stretch of time that the charts show, both ends included: `&w=3s-12.5s`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Window {
    pub from: Time,
    pub to: Time,
}

impl Window {
    /// The window that a link names, if it names one that isn't empty.
    pub fn of_link(link: &str) -> Option<Window> {
        let (_, view) = link.split_once('&')?;
        let (_, value) = fields(view).filter(|(key, _)| *key == "w").last()?;
        let (from, to) = value.split_once('-')?;
        Some(Window { from: instant(from)?, to: instant(to)? }).filter(|it| it.from < it.to)
    }
}

impl fmt::Display for Window {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [from, to] = [self.from, self.to].map(|time| Duration::from_micros(time.0));
        write!(f, "&w={from}-{to}")
    }
}

/// Keys and their values. A link may be followed by a sentence, and escaped as HTML.
fn fields(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.split('&').filter_map(|part| part.split_once('=')).map(|(key, value)| {
        let is_legal = |c: char| c.is_ascii_alphanumeric() || "._-/@,".contains(c);
        let value = value.split(|c| !is_legal(c)).next().unwrap_or_default();
        let value = value.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
        (key.trim_start_matches("amp;"), value)
    })
}

/// `12.5s`; a number alone is in seconds.
fn instant(text: &str) -> Option<Time> {
    let seconds = text.ends_with(|last: char| last.is_ascii_digit()).then(|| format!("{text}s"));
    Duration::parse(seconds.as_deref().unwrap_or(text)).map(|time| Time(time.micros))
}

impl Selection {
    /// Reads `orders/0` or `orders/0@2`.
    fn parse(text: &str) -> Option<Selection> {
        let (partition, broker) = match text.split_once('@') {
            Some((partition, broker)) => (partition, Some(broker.parse().ok()?)),
            None => (text, None),
        };
        let (topic, partition) = partition.split_once('/')?;
        let legal = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
        let partition = partition.parse().ok()?;
        let named = !topic.is_empty() && topic.chars().all(legal);
        named.then(|| Selection { topic: topic.to_owned(), partition, broker })
    }
}

fn is_name(name: &str) -> bool {
    !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
}

/// `&t=12.5s&...`; nothing if everything is left open.
impl fmt::Display for View {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(time) = self.time {
            write!(f, "&t={}", Duration::from_micros(time.0))?;
        }
        if let Some(Selection { topic, partition, broker }) = &self.selection {
            write!(f, "&r={topic}/{partition}")?;
            broker.map_or(Ok(()), |broker| write!(f, "@{broker}"))?;
        }
        if let Some(why) = self.why {
            write!(f, "&why={why}")?;
        }
        if let Some(theme) = self.theme {
            write!(f, "&theme={}", theme.word())?;
        }
        if let Some(lang) = self.lang {
            write!(f, "&lang={}", lang.tag())?;
        }
        if !self.charts.is_empty() {
            write!(f, "&charts={}", self.charts.join(","))?;
        }
        Ok(())
    }
}
