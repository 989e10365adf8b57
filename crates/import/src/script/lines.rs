//! The lines of a script, each with the origin of what it says.

use crate::note::{Note, Problem};
use crate::setup::{Format, Origin, Place, Setting, Setup};
use highwater_scenario::keys;
use highwater_words::{ImportTexts, Lang, texts};
use std::collections::BTreeSet;

/// Further lines of a file are left out of a comment.
const PLACES_MAX: usize = 5;

pub(crate) struct Lines<'a> {
    pub setup: &'a Setup,
    pub texts: &'static ImportTexts,
    pub notes: Vec<Note>,
    pub is_for_program: bool,
    left_out: &'a [Setting],
    file_names: Vec<String>,
    /// Each line with the settings on it.
    lines: Vec<(String, Vec<Setting>)>,
}

impl<'a> Lines<'a> {
    /// Starts with the title.
    pub(crate) fn new(setup: &'a Setup, left_out: &'a [Setting], lang: Lang) -> Lines<'a> {
        let (texts, file_names) = (texts(lang).import, file_names(setup));
        let read = setup.files.iter().zip(&file_names).filter(|(file, _)| file.format.is_some());
        let title = texts.title(&shortened(read.map(|(_, name)| name.clone()), PLACES_MAX));
        let lines = vec![(format!("# {title}"), Vec::new())];
        let is_for_program = false;
        Lines { setup, texts, notes: Vec::new(), left_out, file_names, lines, is_for_program }
    }

    pub(crate) fn retitle(&mut self, title: &str) {
        self.lines[0].0 = format!("# {title}");
    }

    pub(crate) fn text(&self) -> String {
        self.lines.iter().flat_map(|(line, _)| [line, "\n"]).collect()
    }

    /// `line` counts from 1.
    pub(crate) fn settings_on(&self, line: u32) -> &[Setting] {
        self.lines.get(line as usize - 1).map_or(&[], |(_, settings)| settings)
    }

    pub(crate) fn note(&mut self, origin: Origin, problem: Problem) {
        self.notes.push(Note { place: origin.place(), problem });
    }

    pub(crate) fn blank(&mut self) {
        self.lines.push((String::new(), Vec::new()));
    }

    pub(crate) fn comment(&mut self, text: &str) {
        self.lines.push((format!("# {text}"), Vec::new()));
    }

    pub(crate) fn line(&mut self, text: &str, origins: impl IntoIterator<Item = Origin>) {
        self.lines.push((format!("{text} # {}", self.label(origins)), Vec::new()));
    }

    /// A line that no file asks for, with a comment unless that is empty.
    pub(crate) fn plain(&mut self, text: &str, comment: &str) {
        let mark = if comment.is_empty() { "" } else { " # " };
        self.lines.push((format!("{text}{mark}{comment}"), Vec::new()));
    }

    /// A line for one setting. `same` are the settings that it stands for, which have one value.
    pub(crate) fn setting(&mut self, start: &str, same: &[&Setting]) {
        let Some(setting) = same.first().filter(|setting| self.is_shown(setting)) else { return };
        let label = self.label(same.iter().map(|setting| setting.origin));
        let line = format!("{start} {}={} # {label}", setting.name, setting.value);
        self.lines.push((line, vec![(*setting).clone()]));
    }

    /// A statement with its settings. Those from elsewhere are accounted for above it.
    pub(crate) fn statement(&mut self, start: &str, origin: Origin, mut settings: Vec<Setting>) {
        settings.retain(|setting| self.is_shown(setting));
        self.account_for(&settings, origin);
        let written = settings.iter().map(|setting| format!(" {}={}", setting.name, setting.value));
        let line = format!("{start}{} # {}", written.collect::<String>(), self.label([origin]));
        self.lines.push((line, settings));
    }

    /// A comment with a value that the next line has in another form.
    pub(crate) fn explain(&mut self, setting: &Setting) {
        let label = self.label([setting.origin]);
        self.comment(&format!("{}={}: {label}", setting.name, setting.value));
    }

    /// A comment for each origin of the settings, except for `known`.
    fn account_for(&mut self, settings: &[Setting], known: Origin) {
        let mut seen = BTreeSet::from([known]);
        for origin in settings.iter().map(|setting| setting.origin).filter(|it| seen.insert(*it)) {
            let names = settings.iter().filter(|it| it.origin == origin).map(|it| it.name);
            let names = names.collect::<Vec<_>>().join(", ");
            self.comment(&format!("{names}: {}", self.label([origin])));
        }
    }

    fn is_shown(&self, setting: &Setting) -> bool {
        let (kafka, key) = (self.setup.kafka.value, keys::find(setting.name));
        let is_told = match setting.origin {
            // A log has every setting, chosen or not.
            Origin::File(place) if self.setup.files[place.file].format == Some(Format::Log) => {
                let is_default = key.is_some_and(|key| kafka.default_of(key) == setting.value);
                key.is_none_or(|key| kafka.has(key)) && (!is_default || setting.name == "acks")
            }
            Origin::File(_) => true,
            _ => key.is_none_or(|key| kafka.has(key)),
        };
        is_told && !self.left_out.contains(setting)
    }

    /// `compose.yml:4, 19; assumed`
    fn label(&self, origins: impl IntoIterator<Item = Origin>) -> String {
        let origins: Vec<Origin> = BTreeSet::from_iter(origins).into_iter().collect();
        let is_alike = |one: &Origin, other: &Origin| match (one, other) {
            (Origin::File(a), Origin::File(b)) | (Origin::Inferred(a), Origin::Inferred(b)) => {
                a.file == b.file
            }
            _ => false,
        };
        let part = |alike: &[Origin]| {
            let places: Vec<Place> = alike.iter().filter_map(|origin| origin.place()).collect();
            let lines = shortened(places.iter().map(|place| place.line.to_string()), PLACES_MAX);
            match alike[0] {
                Origin::File(place) => format!("{}:{lines}", self.file_names[place.file]),
                Origin::Inferred(at) => {
                    self.texts.inferred(&format!("{}:{lines}", self.file_names[at.file]))
                }
                Origin::Default(name) => self.texts.default_of(name),
                Origin::Assumed => self.texts.assumed.to_owned(),
                Origin::Chosen => self.texts.chosen.to_owned(),
            }
        };
        origins.chunk_by(is_alike).map(part).collect::<Vec<_>>().join("; ")
    }
}

/// The files' names without their folders, which are often named after a host or a user. Equal
/// names get the number of their argument.
fn file_names(setup: &Setup) -> Vec<String> {
    let base = |name: &str| -> String {
        let name = name.rsplit(['/', '\\']).next().unwrap_or(name).chars().take(80);
        name.map(|c| if c.is_alphanumeric() || "._-<> ".contains(c) { c } else { '_' }).collect()
    };
    let names: Vec<String> = setup.files.iter().map(|file| base(&file.name)).collect();
    let numbered = |(name, end): (&String, usize)| {
        let count = |names: &[String]| names.iter().filter(|other| *other == name).count();
        if count(&names) == 1 { name.clone() } else { format!("{name}({})", count(&names[..end])) }
    };
    names.iter().zip(1..).map(numbered).collect()
}

pub(crate) fn shortened(items: impl Iterator<Item = String>, most: usize) -> String {
    let mut items: Vec<String> = items.take(most + 1).collect();
    if let Some(last) = items.get_mut(most) {
        "…".clone_into(last);
    }
    items.join(", ")
}

/// `1..3,7`
pub(crate) fn ranges(ids: impl IntoIterator<Item = u32>) -> String {
    let ids: Vec<u32> = BTreeSet::from_iter(ids).into_iter().collect();
    let range = |run: &[u32]| match run {
        [first, .., last] => format!("{first}..{last}"),
        _ => run[0].to_string(),
    };
    ids.chunk_by(|a, b| a + 1 == *b).map(range).collect::<Vec<_>>().join(",")
}
