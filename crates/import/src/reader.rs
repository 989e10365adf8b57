//! What has been read so far. Each format adds to it, and `complete` makes a setup of it.

use crate::allowed::{Level, is_legal_topic};
use crate::complete::Servers;
use crate::deployment::Tool;
use crate::formats::deciding;
use crate::note::{Doubt, Note, Problem, doubt_of};
use crate::setup::*;
use crate::spelling;
use crate::syntax::Entry;
use crate::syntax::variables::Shared;
use std::collections::{BTreeMap, BTreeSet};

/// Further notes about a file are only counted.
const NOTES_OF_FILE_MAX: usize = 30;
/// A file with more unknown names than this isn't a configuration with a few slips.
const SPELLING_CHECKS_MAX: usize = 2_000;
/// The most nodes that one number in a file can ask for.
pub(crate) const NODES_MAX: u32 = 1_000;

/// Writes Kafka's name of a setting as the file would.
pub(crate) type Spell<'a> = &'a dyn Fn(&str) -> String;

/// Which of several setups in the same files is read.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(crate) struct Choice {
    /// Compose's profile, besides those that are always on.
    pub profile: Option<String>,
    /// An index into [`Reader::clusters`]. With `None`, it is the first, and the others are noted.
    pub cluster: Option<usize>,
    /// The folder of the nearest chart that includes Kafka's, and the version that it asks for.
    pub parent_chart: Option<(String, String)>,
}

#[derive(Default)]
pub(crate) struct Reader {
    pub choice: Choice,
    pub shared: Shared,
    /// The names of the clusters that the files describe, and Compose's profiles with nodes.
    pub clusters: Vec<(String, Place)>,
    pub profiles: Vec<String>,
    /// The names of the containers that run a node or ZooKeeper.
    pub servers: BTreeSet<String>,
    /// The command that renders the values of Bitnami's chart.
    pub helm: Option<String>,
    /// The addresses of the nodes' ZooKeeper or controllers.
    pub peers: BTreeSet<String>,
    /// The deciding values that are part of the setup, by where they stand.
    taken: BTreeMap<(Place, deciding::Kind), Vec<String>>,
    pub files: Vec<File>,
    /// As it is written, such as `3.6.1`.
    pub kafka: Option<Sourced<String>>,
    pub metadata: Option<Sourced<Metadata>>,
    pub home: Option<Home>,
    pub nodes: BTreeMap<u32, Node>,
    /// Nodes that get their id when they start.
    pub unnumbered: Vec<Node>,
    /// Whether the files describe every node, as a Compose file does.
    pub has_all_nodes: bool,
    /// Whether every topic gets the cluster's replicas and settings, whatever it asks for.
    pub has_fixed_topics: bool,
    /// The ids in `controller.quorum.voters`.
    pub voters: BTreeMap<u32, Place>,
    pub voter_lists: Vec<Setting>,
    /// The number of addresses in `controller.quorum.bootstrap.servers`.
    pub voter_count: Option<(usize, Place)>,
    pub named: Servers,
    /// Whether the cluster itself printed its settings.
    pub is_printed: bool,
    /// The brokers that a listing shows to be running.
    pub running: BTreeSet<u32>,
    /// How many racks a file asks for without naming them.
    pub unnamed_racks: Option<(usize, Place)>,
    pub cluster: Settings,
    /// The servers' settings whose value is a variable that nothing sets, or can't be used.
    pub unresolved: BTreeMap<&'static str, Place>,
    pub topics: Vec<Topic>,
    pub clients: Vec<Client>,
    /// The partitions of reassignment files.
    pub assignments: Vec<Move>,
    pub offsets: Vec<GroupOffset>,
    /// In lower case. They are kept only to keep them out of the setup.
    pub hosts: BTreeSet<String>,
    topic_indices: BTreeMap<String, usize>,
    notes: Vec<Note>,
    notes_of_file: BTreeMap<usize, usize>,
    /// The files of which a line was skipped.
    damaged: BTreeSet<usize>,
    spelling_checks: usize,
}

impl Reader {
    pub(crate) fn note(&mut self, place: impl Into<Option<Place>>, problem: Problem) {
        let note = Note { place: place.into(), problem };
        // Each service of a file would repeat these.
        let is_general = matches!(note.problem, Problem::UnknownImage | Problem::NeedsFile { .. });
        let file = |note: &Note| note.place.map(|place| place.file);
        let repeats = |old: &Note| old.problem == note.problem && file(old) == file(&note);
        if self.notes.contains(&note) || is_general && self.notes.iter().any(repeats) {
            return;
        }
        if let Some(place) = note.place.filter(|_| !note.is_error()) {
            if matches!(note.problem, Problem::UnreadableLine | Problem::UnreadableRest) {
                self.damaged.insert(place.file);
            }
            let count = self.notes_of_file.entry(place.file).or_default();
            *count += 1;
            // A doubt must not drown among other notes.
            let is_first_doubt = || note.doubt() > self.notes.iter().filter_map(Note::doubt).max();
            let decides = matches!(
                note.problem,
                Problem::OneZooKeeper
                    | Problem::OutsideVolume
                    | Problem::UnknownVoters { .. }
                    | Problem::PartOfCluster { .. }
                    | Problem::EphemeralMetadata
            );
            if *count > NOTES_OF_FILE_MAX && !decides && !is_first_doubt() {
                return;
            }
        }
        self.notes.push(note);
    }

    /// Takes back the notes that turned out to be wrong.
    pub(crate) fn forget(&mut self, is_wrong: impl Fn(&Problem) -> bool) {
        self.notes.retain(|note| !is_wrong(&note.problem));
    }

    /// Notes that ZooKeeper has fewer than three servers, if the nodes use it.
    pub(crate) fn note_zookeeper(&mut self, place: Place) {
        if self.metadata.is_some_and(|metadata| metadata.value == Metadata::ZooKeeper) {
            self.note(place, Problem::OneZooKeeper);
        }
    }

    /// Adds a cluster to those of the files, and says whether it is the one to read.
    pub(crate) fn is_chosen(&mut self, name: &str, place: Place) -> bool {
        let is_chosen = self.clusters.len() == self.choice.cluster.unwrap_or(0);
        self.clusters.push((name.to_owned(), place));
        if !is_chosen {
            self.leave_out(place);
        }
        is_chosen
    }

    /// Notes a part of another cluster, unless that is read separately.
    pub(crate) fn leave_out(&mut self, place: Place) {
        if self.choice.cluster.is_none() {
            self.note(place, Problem::OtherCluster);
        }
    }

    /// Notes that nothing of a file is read.
    pub(crate) fn refuse(&mut self, file: usize, problem: Problem) {
        self.files[file].format = None;
        self.note(Place { file, line: 0 }, problem);
    }

    pub(crate) fn has_skipped_lines(&self, format: Format) -> bool {
        self.damaged.iter().any(|file| self.files[*file].format == Some(format))
    }

    /// Whether a node that wasn't read doesn't exist. It could be in a line that was skipped, or
    /// in a file that the others name.
    pub(crate) fn knows_all_nodes(&self) -> bool {
        let needs_file = |note: &Note| matches!(note.problem, Problem::NeedsFile { .. });
        self.has_all_nodes && !self.has_unread_nodes() && !self.notes.iter().any(needs_file)
    }

    /// Whether a note says already that the nodes aren't known.
    pub(crate) fn has_unread_nodes(&self) -> bool {
        use Format::{Compose, HelmValues, Kubernetes, Msk, Strimzi};
        let with_nodes = [Compose, Strimzi, HelmValues, Msk, Kubernetes];
        with_nodes.into_iter().any(|format| self.has_skipped_lines(format))
            || self.notes.iter().any(|note| match note.problem {
                Problem::UnreadableLine | Problem::UnreadableRest => false,
                _ => note.doubt() == Some(Doubt::Nodes),
            })
    }

    pub(crate) fn has_note(&self, is: impl Fn(&Note) -> bool) -> bool {
        self.notes.iter().any(is)
    }

    /// Whether a note says that the files show only a part of a cluster.
    pub(crate) fn is_part(&self) -> bool {
        self.has_note(|note| matches!(note.problem, Problem::PartOfCluster { .. }))
    }

    /// Whether a note says that there may be nodes which weren't read.
    pub(crate) fn may_have_nodes(&self) -> bool {
        let is_open = |note: &Note| match &note.problem {
            Problem::UnknownImage => true,
            Problem::NotFollowed { name } => name == "command",
            Problem::NeedsFile { .. } => note.doubt() == Some(Doubt::Nodes),
            Problem::Unresolved { name } => name == "image",
            _ => false,
        };
        self.notes.iter().any(is_open)
    }

    pub(crate) fn take_notes(&mut self) -> Vec<Note> {
        let mut notes = std::mem::take(&mut self.notes);
        // With one node, no value is safer than another.
        notes.retain(|it| self.nodes.len() != 1 || !matches!(it.problem, Problem::Unsafe { .. }));
        notes.sort_by_key(|note| (note.place.is_none(), note.place));
        for (file, count) in self.notes_of_file.iter().filter(|it| *it.1 > NOTES_OF_FILE_MAX) {
            let is_of_file = |note: &Note| note.place.is_some_and(|place| place.file == *file);
            let Some(last) = notes.iter().rposition(is_of_file) else { continue };
            let problem = Problem::More { count: count - NOTES_OF_FILE_MAX };
            notes.insert(last + 1, Note { place: notes[last].place, problem });
        }
        notes
    }

    /// The allowed settings among `entries`. Bad values and misspelt names are noted.
    pub(crate) fn settings(&mut self, level: Level, entries: &[Entry], spell: Spell) -> Settings {
        let mut settings = Settings::default();
        for entry in entries {
            let Some(allowed) = level.find(&entry.key) else {
                self.check_spelling(level, entry, spell);
                continue;
            };
            self.take(entry, deciding::kind(allowed.name));
            self.note_default(entry);
            if entry.value.is_empty() || allowed.harmless.contains(&&*entry.value) {
                settings.retain(|setting| setting.name != allowed.name);
                continue;
            }
            let entry = &self.where_to_change(entry);
            match allowed.value(&entry.value).filter(|_| !entry.is_unresolved()) {
                Some(value) => settings.set(Setting {
                    written: entry.written.clone(),
                    ..Setting::new(allowed.name, value, Origin::File(entry.place))
                }),
                None => {
                    self.unusable(entry);
                    self.unresolved
                        .extend((level == Level::Server).then_some((allowed.name, entry.place)));
                }
            }
        }
        settings
    }

    /// The entry at the place where a change affects nothing else: before the first variable that
    /// has another use.
    fn where_to_change(&self, entry: &Entry) -> Entry {
        let mut references = entry.references.iter();
        match references
            .find(|it| self.shared.contains(&self.files[it.place.file].name, &it.variable))
        {
            Some(own) => Entry::new(&own.key, &entry.value, own.place).renamed(&entry.key),
            None => entry.clone(),
        }
    }

    fn take(&mut self, entry: &Entry, kind: Option<deciding::Kind>) {
        for key in entry.places().filter_map(|place| Some((place, kind?))) {
            self.taken.entry(key).or_default().push(entry.value.clone());
        }
    }

    /// A reader ends with this, on the entries that count after all overrides. One that can do harm
    /// and didn't become part of the setup is noted, also inside a longer text.
    pub(crate) fn account_for(&mut self, entries: &[Entry]) {
        let inner: Vec<Entry> =
            entries.iter().flat_map(|it| deciding::find(&it.value, it.place)).collect();
        for entry in entries.iter().chain(&inner).filter(|it| deciding::is_open(it)) {
            let taken =
                deciding::kind(&entry.key).and_then(|it| self.taken.get(&(entry.place, it)));
            let is_taken =
                taken.is_some_and(|all| entry.is_unresolved() || all.contains(&entry.value));
            let explains = |note: &Note| {
                note.place == Some(entry.place)
                    && (note.doubt().is_some() || matches!(note.problem, Problem::Ignored { .. }))
            };
            if !is_taken && !self.notes.iter().any(explains) {
                self.note(entry.place, Problem::Unsafe { name: entry.name() });
            }
        }
        let known = entries.iter().filter(|it| deciding::kind(&it.key).is_some());
        known.for_each(|entry| self.note_default(entry));
    }

    /// Notes a deciding value that is only a variable's default.
    pub(crate) fn note_default(&mut self, entry: &Entry) {
        if let Some(name) = entry.default_of.as_ref().filter(|_| doubt_of(&entry.key).is_some()) {
            let name = Entry::new(name, "", entry.place).name();
            self.note(entry.place, Problem::OnlyDefault { name });
        }
    }

    /// Notes a construct that can change any setting.
    pub(crate) fn not_followed(&mut self, place: Place, name: &str) {
        self.note(place, Problem::NotFollowed { name: Entry::new(name, "", place).name() });
    }

    fn check_spelling(&mut self, level: Level, entry: &Entry, spell: Spell) {
        if spelling::known(level).contains(&*entry.key) {
            return;
        }
        self.spelling_checks += 1;
        let checks = self.spelling_checks <= SPELLING_CHECKS_MAX;
        if let Some(meant) = checks.then(|| spelling::meant(&entry.key, level)).flatten() {
            self.ignored(entry, spell(meant));
        }
    }

    pub(crate) fn ignored(&mut self, entry: &Entry, meant: String) {
        self.note(entry.place, Problem::Ignored { name: entry.name(), meant });
    }

    /// Notes that the value of an entry is left out.
    pub(crate) fn unusable(&mut self, entry: &Entry) {
        let problem = match entry.is_unresolved() {
            true => Problem::Unresolved { name: entry.name() },
            false => Problem::BadValue { name: entry.name() },
        };
        self.note(entry.place, problem);
    }

    /// A number within `range`; anything else is noted.
    pub(crate) fn count(
        &mut self,
        entry: Option<&Entry>,
        range: impl std::ops::RangeBounds<u32>,
    ) -> Option<Sourced<u32>> {
        let entry = entry.filter(|entry| !entry.value.is_empty())?;
        self.note_default(entry);
        let count = entry.value.parse().ok().filter(|count| range.contains(count));
        if count.is_none() {
            self.unusable(entry);
        }
        Some(Origin::File(entry.place).of(count?))
    }

    /// Takes the version, unless a surer one is known.
    pub(crate) fn version(&mut self, version: &str, origin: Origin) {
        let is_sure = |origin| matches!(origin, Origin::File(_) | Origin::Default(_));
        if self.kafka.as_ref().is_none_or(|old| is_sure(origin) && !is_sure(old.origin)) {
            self.kafka = Some(origin.of(version.to_owned()));
        }
    }

    /// Adds a node, or what another file says of it.
    pub(crate) fn add_node(&mut self, node: Node) {
        let Some(old) = self.nodes.get_mut(&node.id.value) else {
            self.nodes.insert(node.id.value, node);
            return;
        };
        let mut settings = std::mem::take(&mut old.settings);
        settings.set_all(node.settings.clone());
        if node.is_described {
            let roles = if node.roles.origin == Origin::Assumed { old.roles } else { node.roles };
            *old = Node { roles, ..node };
        }
        old.settings = settings;
    }

    /// Adds a broker that a line mentions, if it is new.
    pub(crate) fn mention_broker(&mut self, id: u32, place: Place) -> &mut Node {
        let new = || Node::new(Origin::File(place).of(id), Origin::Assumed.of(Roles::Broker));
        self.nodes.entry(id).or_insert_with(new)
    }

    /// Notes where the servers' settings are, unless another file has them too.
    pub(crate) fn settings_are_at(&mut self, place: Place, notation: Notation) {
        self.home.get_or_insert(Home { place, notation });
    }

    /// The topic of this name, which is added if it is new. Its counts are 0 until they are known.
    pub(crate) fn topic(&mut self, name: &str, origin: Origin) -> &mut Topic {
        if !self.topic_indices.contains_key(name) {
            self.topic_indices.insert(name.to_owned(), self.topics.len());
            self.topics.push(Topic::new(name, origin, [Origin::Assumed.of(0); 2]));
        }
        &mut self.topics[self.topic_indices[name]]
    }

    /// The value of an entry as a topic's name; anything else is noted.
    pub(crate) fn topic_name(&mut self, entry: &Entry) -> Option<Sourced<String>> {
        if !is_legal_topic(&entry.value) {
            self.unusable(entry);
            return None;
        }
        Some(Origin::File(entry.place).of(entry.value.clone()))
    }

    /// Adds a topic that a file asks for. -1 stands for the cluster's default.
    pub(crate) fn create_topic(
        &mut self,
        name: &Entry,
        counts: [Option<&Entry>; 2],
        config: &[Entry],
        tool: Tool,
    ) -> Option<&mut Topic> {
        // The replicas count even if the name is a variable.
        let stand_in = || {
            let own = format!("{UNNAMED}-{}", name.place.line);
            let other = self.topic_indices.get(&own).map(|index| self.topics[*index].origin);
            match other.is_some_and(|it| it != Origin::File(name.place)) {
                true => name.with_value(&format!("{own}-{}", name.place.file)),
                false => name.with_value(&own),
            }
        };
        let name =
            self.topic_name(&if name.is_unresolved() { stand_in() } else { name.clone() })?;
        counts[1].into_iter().for_each(|factor| self.note_default(factor));
        let [partitions, factor] = counts.map(|count| count.filter(|count| count.value != "-1"));
        let open =
            factor.filter(|it| !it.value.is_empty()).map(|it| Origin::Inferred(it.place).of(0));
        factor.into_iter().for_each(|it| self.take(it, Some(deciding::Kind::Replicas)));
        let partitions = self.count(partitions, 1..);
        let factor = factor.map(|factor| self.where_to_change(factor));
        let factor = self.count(factor.as_ref(), 1..=32_767).or(open);
        let settings = self.settings(Level::Topic, config, &str::to_owned);
        let topic = self.topic(&name.value, name.origin);
        topic.partition_count = partitions.unwrap_or(topic.partition_count);
        // If one file creates a topic twice, either may be the one that runs.
        let (old, file) = (topic.replication_factor, |it: Origin| it.place().map(|at| at.file));
        let counts =
            |new: &Sourced<u32>| file(new.origin) != file(old.origin) || new.value <= old.value;
        topic.replication_factor = factor.filter(counts).unwrap_or(old);
        topic.settings.set_all(settings);
        topic.settings.deployed_by(tool);
        Some(topic)
    }

    /// Remembers the host names in a list of addresses.
    pub(crate) fn add_hosts(&mut self, addresses: &str) {
        let words = addresses.split(|c: char| !c.is_ascii_alphanumeric() && !"-_".contains(c));
        let names = words.filter(|word| word.contains(|c: char| c.is_ascii_alphabetic()));
        self.hosts.extend(names.map(str::to_ascii_lowercase));
    }
}
