//! Writes a setting as the user's file would, and says where.
//!
//! The files are looked at only to learn their style. Nothing of their text is copied.

use super::edit::{Edit, Kind, Leaf};
use super::report::DrillChange;
use super::subject::default_setting;
use crate::Input;
use crate::deployment::{Risk, Tool};
use crate::note::{Note, Problem};
use crate::script::shortened;
use crate::setup::*;
use crate::spelling::{forms, letters, variable};
use highwater_words::{DrillTexts, Lang, texts};

/// Further lines are left out of a message.
const LINES_MAX: usize = 8;

pub(crate) struct Files<'a> {
    setup: &'a Setup,
    inputs: &'a [Input<'a>],
    pub texts: &'static DrillTexts,
    lang: Lang,
}

/// A step that changes none of the files.
pub(crate) fn step(message: impl Into<String>, text: Option<String>) -> DrillChange {
    DrillChange {
        message: message.into(),
        text,
        file: None,
        lines: Vec::new(),
        edits: Vec::new(),
        needs_replicas: false,
        risk: None,
    }
}

/// The new text for a line, and the edit that writes it.
pub(crate) type Rewrite = (Edit, String);

impl<'a> Files<'a> {
    pub(crate) fn new(setup: &'a Setup, inputs: &'a [Input<'a>], lang: Lang) -> Files<'a> {
        Files { setup, inputs, texts: texts(lang).drill, lang }
    }

    pub(crate) fn format(&self, place: Place) -> Option<Format> {
        self.setup.files[place.file].format
    }

    fn name(&self, place: Place) -> &'a str {
        &self.setup.files[place.file].name
    }

    fn text(&self, place: Place) -> &'a str {
        self.inputs.get(place.file).map_or("", |input| input.text)
    }

    pub(crate) fn line(&self, place: Place) -> &'a str {
        self.lines(place).nth((place.line as usize).saturating_sub(1)).unwrap_or_default()
    }

    fn lines(&self, place: Place) -> impl Iterator<Item = &'a str> {
        self.text(place).lines().flat_map(|line| line.split('\r'))
    }

    /// Where a value is written, if that is a file that people edit.
    pub(crate) fn editable(&self, origin: Origin) -> Option<Place> {
        let Origin::File(place) = origin else { return None };
        (!matches!(self.format(place), Some(Format::Listing | Format::Log))).then_some(place)
    }

    /// `` `acks=1`: default of Java ``
    pub(crate) fn source(&self, setting: &Setting) -> String {
        let t = texts(self.lang).import;
        let at = |place: Place| format!("{}:{}", self.name(place), place.line);
        let origin = match setting.origin {
            Origin::File(place) => at(place),
            Origin::Inferred(place) => t.inferred(&at(place)),
            Origin::Default("Java") if self.is_of_old_client(setting) => {
                self.texts.default_of_old_client.to_owned()
            }
            Origin::Default(name) => t.default_of(name),
            Origin::Assumed | Origin::Chosen => t.assumed.to_owned(),
        };
        self.texts.source(&format!("{}={}", setting.name, setting.value), &origin)
    }

    /// Whether a client's default is weak only for its version. A script chooses that itself.
    fn is_of_old_client(&self, setting: &Setting) -> bool {
        let is_script = self.setup.home.is_some_and(|home| home.notation == Notation::Script);
        setting.name == "acks" && setting.value != "all" && !is_script
    }

    /// Gives the key on a line another value.
    pub(crate) fn rewritten(&self, place: Place, key: &str, value: &str) -> Option<String> {
        let line = self.line(place);
        forms(key).find_map(|key| {
            let mut rests = line.match_indices(&key).map(|(at, _)| &line[at + key.len()..]);
            rests.find_map(|rest| {
                match rest.trim_start_matches(['"', '\'', ']', ' ']).chars().next()? {
                    '=' => Some(format!("{key}={value}")),
                    ':' => Some(format!("{key}: {value}")),
                    _ => None,
                }
            })
        })
    }

    /// The key on a line that has a topic's number of replicas: the one that says so, or else the
    /// one before that number, as where a variable is set.
    pub(crate) fn factor_key(&self, place: Place, factor: &str) -> String {
        let is_part = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
        let words = self.line(place).split(|c| !is_part(c));
        let mut words =
            words.filter(|word| word.starts_with(char::is_alphabetic) && *word != "export");
        let is_factor = |word: &&str| {
            ["replicationfactor", "replicas"]
                .iter()
                .any(|it| letters(word).ends_with(it) && !word.contains("sync"))
        };
        let line = self.line(place);
        let has_factor = |word: &&str| {
            let rest = line.split_once(*word).unwrap_or_default().1;
            rest.trim_start_matches([' ', '"', '=', ':']).split(|c| !is_part(c)).next()
                == Some(factor)
        };
        let key = words.clone().find(is_factor).or(words.clone().find(has_factor));
        key.or(words.next()).unwrap_or("replicas").to_owned()
    }

    /// The new text for the line of a setting, if people edit its file.
    pub(crate) fn edit(&self, setting: &Setting, value: &str) -> Option<Rewrite> {
        let place = self.editable(setting.origin)?;
        let key = setting.written.as_deref().unwrap_or(setting.name);
        // Kubernetes refuses a number where it expects a string.
        let quoted = format!("\"{value}\"");
        let is_string =
            self.format(place) == Some(Format::Kubernetes) && !self.line(place).contains('=');
        let own = self.rewritten(place, key, if is_string { &quoted } else { value });
        let text = own.or_else(|| self.rewritten(place, "value", &quoted));
        Some((Edit::value(place, key, value), text.unwrap_or(format!("{key}={value}"))))
    }

    /// One change for the lines of a file that get the same text.
    pub(crate) fn replace(&self, edits: impl IntoIterator<Item = Rewrite>) -> Vec<DrillChange> {
        let mut edits: Vec<Rewrite> = edits.into_iter().collect();
        edits.sort_by_key(|(edit, text)| (edit.place.file, text.clone(), edit.place.line));
        edits.dedup();
        let change = |same: &[Rewrite]| {
            let (file, lines) = (self.name(same[0].0.place), same.iter().map(|it| it.0.place.line));
            let named = shortened(lines.clone().map(|line| line.to_string()), LINES_MAX);
            let message = self.texts.change_lines(file, &same.len().to_string(), &named);
            let (text, file) = (Some(same[0].1.clone()), Some(file.to_owned()));
            let edits = same.iter().map(|(edit, _)| edit.clone()).collect();
            DrillChange { file, lines: lines.collect(), edits, ..step(message, text) }
        };
        let alike = edits.chunk_by(|a, b| (a.0.place.file, &a.1) == (b.0.place.file, &b.1));
        alike.map(change).collect()
    }

    /// A text to add to the file of `place`. `message` gets that file's name.
    pub(crate) fn add(
        &self,
        place: Place,
        message: impl Fn(&str) -> String,
        text: String,
    ) -> DrillChange {
        let file = self.name(place);
        DrillChange { file: Some(file.to_owned()), ..step(message(file), Some(text)) }
    }

    /// With a risk, the changes of files become steps that begin with that risk.
    pub(crate) fn with_risk(
        &self,
        risk: Option<Risk>,
        changes: Vec<DrillChange>,
    ) -> Vec<DrillChange> {
        let held = |mut change: DrillChange| match risk {
            Some(own) if change.file.is_some() || own == Risk::Acks => {
                let message = own.before(&change.message, self.texts);
                // These edits still show whether the step would harm another setup.
                change.edits.retain(|_| own == Risk::Of(Tool::WithoutVolume));
                DrillChange { message, risk, ..change }
            }
            _ => change,
        };
        changes.into_iter().map(held).collect()
    }

    /// Gives every node another value for a setting.
    pub(crate) fn set_on_servers(&self, name: &'static str, value: &str) -> Vec<DrillChange> {
        self.replace_on_servers(name, value, &|old| old.value != value)
    }

    /// The same for the nodes that have a lower one.
    pub(crate) fn raise_on_servers(&self, name: &'static str, value: usize) -> Vec<DrillChange> {
        self.replace_on_servers(name, &value.to_string(), &|old| old.number() < Some(value as u64))
    }

    /// The same for the nodes that have a higher one.
    pub(crate) fn lower_on_servers(&self, name: &'static str, value: usize) -> Vec<DrillChange> {
        self.replace_on_servers(name, &value.to_string(), &|old| old.number() > Some(value as u64))
    }

    fn replace_on_servers(
        &self,
        name: &'static str,
        value: &str,
        is_wrong: &dyn Fn(&Setting) -> bool,
    ) -> Vec<DrillChange> {
        let setup = self.setup;
        let all = setup.nodes.iter().map(|node| &node.settings).chain([&setup.cluster]);
        let written = all.filter_map(|settings| settings.get(name)).filter(|it| is_wrong(it));
        let mut changes = self.replace(written.filter_map(|setting| self.edit(setting, value)));
        let lacks_it = |node: &Node| match setup.setting(node, name) {
            Some(own) => self.editable(own.origin).is_none() && is_wrong(own),
            None => is_wrong(&default_setting(setup, name)),
        };
        if changes.is_empty() || setup.brokers().filter(|node| node.is_described).any(lacks_it) {
            changes.extend(self.add_to_servers(name, value));
        }
        self.with_risk(setup.cluster.deployment().risk(name), changes)
    }

    /// The service at `place` has its variables in a list or in a map.
    fn sign_of_variables(&self, place: Place, prefix: &str) -> &'static str {
        let mut lines = self.lines(place).skip(place.line as usize).map(str::trim);
        let first = lines.find(|it| it.trim_start_matches(['-', ' ', '"']).starts_with(prefix));
        if first.is_some_and(|line| line.starts_with('-')) { "=" } else { ": " }
    }

    fn has_msk_configuration(&self, place: Place) -> bool {
        ["properties", "ServerProperties"].iter().any(|key| self.text(place).contains(key))
            && !self.setup.has_note(|it| *it == Problem::Unattached)
    }

    fn add_to_servers(&self, name: &str, value: &str) -> Vec<DrillChange> {
        let (t, property) = (self.texts, format!("{name}={value}"));
        let home = self.setup.home.filter(|home| self.editable(Origin::File(home.place)).is_some());
        let Some(Home { place, notation }) = home else {
            return vec![step(t.add_to_servers, Some(property))];
        };
        let variable = |prefix| variable(prefix, name);
        let under = |key: &str, text: String| self.add(place, |file| t.add_under(file, key), text);
        let is_command = self.format(place) == Some(Format::Commands);
        let set = |pair: String| {
            self.add(place, |file| t.add_to_command(file), format!("--set '{pair}'"))
        };
        // A second `--set` of a text or a list would replace the first.
        let in_values = |key: &str, text: String| match is_command {
            true => step(t.add_to_values(key), Some(text)),
            false => under(key, text),
        };

        let (key, text) = match notation {
            Notation::Variables(prefix) => {
                (variable(prefix), variable(prefix) + self.sign_of_variables(place, prefix) + value)
            }
            _ => (name.to_owned(), property.clone()),
        };
        let corrections = self.misspelt(&key, value, &text);
        let change = match notation {
            Notation::Variables(_) | Notation::Properties if !corrections.is_empty() => {
                return corrections;
            }
            Notation::Variables(_) => self.add(place, |file| t.add_variable(file), text),
            Notation::Properties => self.add(place, |file| t.add_property(file), text),
            Notation::Script => {
                self.add(place, |file| t.add_line(file), format!("cluster {property}"))
            }
            Notation::Kubernetes(prefix) => {
                under("env", format!("- {{ name: {}, value: \"{value}\" }}", variable(prefix)))
            }
            Notation::Msk | Notation::Terraform if !self.has_msk_configuration(place) => {
                self.add(place, |file| t.add_msk_configuration(file), property)
            }
            Notation::Overrides => {
                self.add(place, |file| t.add_to_command(file), format!("--override {property}"))
            }
            Notation::Msk => under("ServerProperties", property),
            Notation::Terraform => under("server_properties", property),
            Notation::Strimzi => under("spec.kafka.config", format!("{name}: {value}")),
            Notation::HelmUntil23 => match crate::formats::value_until_23(name) {
                Some(key) if is_command => set(format!("{key}={value}")),
                Some(key) => self.add(place, |file| t.add_line(file), format!("{key}: {value}")),
                None => {
                    let name = variable("KAFKA_CFG_");
                    in_values("extraEnvVars", format!("- {{ name: {name}, value: \"{value}\" }}"))
                }
            },
            Notation::HelmUntil29 => in_values("extraConfig: |", property),
            Notation::HelmUntil31 | Notation::HelmSince32 => {
                let is_new = notation == Notation::HelmSince32;
                let key = if is_new { "overrideConfiguration" } else { "extraConfigYaml" };
                match is_command {
                    true => set(format!("{key}.{}={value}", name.replace('.', "\\."))),
                    false if is_new => under(key, format!("{name}: {value}")),
                    false => under("extraConfig: |", property),
                }
            }
        };
        let edits =
            if is_command { Vec::new() } else { self.additions(place, notation, name, value) };
        vec![DrillChange { edits, ..change }]
    }

    /// The edits that give a setting to the nodes that lack it. `place` is that of their settings.
    fn additions(&self, place: Place, notation: Notation, name: &str, value: &str) -> Vec<Edit> {
        let (setup, property) = (self.setup, format!("{name}={value}"));
        let pair = || Leaf::Pair(name.to_owned(), value.to_owned());
        let is_written = |it: &Setting| self.editable(it.origin).is_some();
        let nodes =
            setup.nodes.iter().filter(|node| !node.settings.get(name).is_some_and(is_written));
        let for_node = |node: &Node| {
            let (place, value) =
                (self.editable(node.origin).filter(|_| node.is_described)?, value.to_owned());
            Some(match (notation, node.variable_prefix) {
                (Notation::Variables(_), Some(own)) => {
                    Edit::insert(place, "environment", Leaf::Variable(variable(own, name), value))
                }
                (Notation::Kubernetes(_), Some(own)) => {
                    Edit::insert(place, "env", Leaf::Named(variable(own, name), value))
                }
                _ => Edit::line(
                    Some(place).filter(|it| self.format(*it) == Some(Format::Properties))?,
                    property.clone(),
                ),
            })
        };
        let (path, leaf) = match notation {
            Notation::Variables(_) | Notation::Kubernetes(_) | Notation::Properties => {
                let edits: Vec<Edit> = nodes.filter_map(for_node).collect();
                let is_shared = edits.is_empty() && notation == Notation::Properties;
                return if is_shared { vec![Edit::line(place, property)] } else { edits };
            }
            Notation::Msk | Notation::Terraform => {
                let line = self.line(place).trim();
                let text = match line.split_once('=') {
                    Some((_, rest)) if rest.trim() == "{" => format!("  \"{name}\" = {value}"),
                    Some((key, _)) if key.contains('.') && !key.contains([':', '"']) => property,
                    _ => return Vec::new(),
                };
                return vec![Edit::line(place, text)];
            }
            Notation::Overrides => return Vec::new(),
            Notation::Script => return vec![Edit::line(place, format!("cluster {property}"))],
            Notation::Strimzi => ("spec.kafka.config", pair()),
            Notation::HelmUntil23 => match crate::formats::value_until_23(name) {
                Some(key) => ("", Leaf::Pair(key.to_owned(), value.to_owned())),
                None => {
                    ("extraEnvVars", Leaf::Named(variable("KAFKA_CFG_", name), value.to_owned()))
                }
            },
            Notation::HelmUntil29 | Notation::HelmUntil31 => ("extraConfig", Leaf::Line(property)),
            Notation::HelmSince32 => ("overrideConfiguration", pair()),
        };
        vec![Edit::in_document(place, path, leaf)]
    }

    /// Corrects the lines that were meant to set `meant`.
    fn misspelt(&self, meant: &str, value: &str, text: &str) -> Vec<DrillChange> {
        let rewrite = |note: &Note| match &note.problem {
            Problem::Ignored { name, meant: key } if key == meant => {
                let kind =
                    Kind::Pair { old: name.clone(), key: key.clone(), value: value.to_owned() };
                Some((Edit { place: note.place?, kind }, text.to_owned()))
            }
            _ => None,
        };
        self.replace(self.setup.notes.iter().filter_map(rewrite))
    }

    /// Gives a producer another value for one of its settings.
    pub(crate) fn set_on_producer(
        &self,
        client: &Client,
        name: &str,
        value: &str,
    ) -> Vec<DrillChange> {
        if let Some(edit) = client.settings.get(name).and_then(|it| self.edit(it, value)) {
            return self.replace([edit]);
        }
        let (t, property) = (self.texts, format!("{name}={value}"));
        let Some(place) = self.editable(client.origin) else {
            return vec![step(t.add_to_producer, Some(property))];
        };
        let at_line = |file: &str| t.add_at_line(file, &place.line.to_string());
        let below = |text: String| {
            let change = self.add(place, |file| t.add_line(file), text.clone());
            DrillChange { edits: vec![Edit::line(place, text)], ..change }
        };
        let under = |path: &str| {
            let change =
                self.add(place, |file| t.add_under(file, path), format!("{name}: {value}"));
            let leaf = Leaf::Pair(name.to_owned(), value.to_owned());
            DrillChange { edits: vec![Edit::in_document(place, path, leaf)], ..change }
        };
        let is_yaml = self.name(place).contains(".y");
        vec![match self.format(place) {
            Some(Format::Commands) => self.add(place, at_line, format!("-X {property}")),
            Some(Format::Script) => self.add(place, at_line, property),
            Some(Format::SpringYaml) => under("spring.kafka.producer"),
            Some(Format::SpringProperties) => below(format!("spring.kafka.producer.{property}")),
            Some(Format::Quarkus) if is_yaml => under("kafka"),
            Some(Format::Quarkus) => below(format!("kafka.{property}")),
            _ => below(property),
        }]
    }
}
