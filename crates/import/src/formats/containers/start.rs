//! How a container starts Kafka, and so which of its variables, files and options Kafka gets.

use super::{Mounted, Service};
use crate::formats::image::{Defaults, Image};
use crate::formats::{deciding, server};
use crate::paths;
use crate::setup::Place;
use crate::syntax::shell::{self, Word};
use crate::syntax::{Entry, find, lines, properties};

/// The images' own scripts. They make settings of variables.
const OF_IMAGES: [&str; 7] = [
    "docker/run",
    "docker/configure",
    "docker/launch",
    "kafka/run.sh",
    " /run.sh",
    "kafka/setup.sh",
    "start-kafka.sh",
];
/// Where the images have the `server.properties` that Kafka ships.
const SHIPPED: [&str; 3] = ["config", "kraft", "kafka"];
/// Programs that can replace a file.
const COPYING: [&str; 7] = ["cp", "mv", "cat", "tee", "envsubst", "curl", "wget"];

pub(crate) struct Start {
    /// Kafka's settings. Of two with the same name, the later counts.
    pub entries: Vec<Entry>,
    /// Where those of a file begin.
    pub file: Option<Place>,
    pub defaults: Defaults,
    /// Whether a command calls Kafka's own script, which takes no settings from variables.
    pub is_direct: bool,
    /// Whether a command calls that script, or the image's.
    pub is_called: bool,
    /// A command whose effect on the settings is unknown.
    pub unknown: Option<Place>,
}

impl Start {
    pub(crate) fn of(service: &Service, image: &Image) -> Start {
        let call = service.calls(&["kafka-server-start"]).pop();
        let is_own = |name: &str| service.files.iter().any(|it| it.path.ends_with(name.trim()));
        let runs_image = OF_IMAGES.iter().any(|it| service.runs(it) && !is_own(it));
        let is_plain = service.commands.iter().all(|(text, _)| text == "start");
        let is_direct = call.is_some() && !runs_image;
        // An init container can copy the file to where the image looks.
        let is_copied = service.volumes.iter().any(|it| !it.lasts && image.takes_file(&it.path));
        let mounted = service.server_file();
        let file = mounted.filter(|it| is_direct || is_copied || image.takes_file(&it.path));
        let mut entries = file.map_or(Vec::new(), Mounted::entries);
        entries.extend(written(service).into_iter().filter(|_| is_direct));
        let has_file = file.is_some() || !server::peers(&entries).is_empty();
        let first = entries.first().map(|it| it.place).filter(|_| has_file);
        let variables = service.all_variables();
        if !is_direct {
            // With a file in this folder, Bitnami's script leaves the settings as they are.
            let is_final = file.is_some_and(|it| it.path.starts_with("/bitnami/"));
            let own = image.settings(&variables).into_iter();
            entries.extend(own.filter(|it| !is_final || it.key.ends_with(".id")));
            let named = service.image.iter().filter(|_| is_plain);
            entries.extend(named.flat_map(|it| image.own_settings(&service.variables, it)));
        }
        let overrides = call.iter().flat_map(|call| shell::pairs(call, "--override"));
        entries.extend(overrides.map(|it| shell::assigned(it, &variables)));
        let defaults = match image.defaults {
            _ if has_file || service.missing_properties.is_some() => Defaults::None,
            _ if is_direct && find(&entries, "zookeeper.connect").is_some() => Defaults::Shipped,
            _ if is_direct => Defaults::SingleNode,
            Defaults::SingleNodeIfUnset if entries.iter().all(is_for_java) => Defaults::SingleNode,
            Defaults::SingleNodeIfUnset => Defaults::None,
            defaults => defaults,
        };
        let is_known = match call.as_ref().filter(|_| is_direct) {
            Some(call) if has_open_options(call) => false,
            Some(_) if has_file => file.is_none_or(|it| service.uses(it)),
            Some(call) => is_shipped(service, call) && !server::peers(&entries).is_empty(),
            None if file.is_none()
                && mounted.is_some_and(|it| service.uses(it) || it.path.contains("/docker/")) =>
            {
                false
            }
            None => is_plain || runs_image,
        };
        let unknown = (!is_known).then(|| service.commands.last().map_or(service.place, |it| it.1));
        Start {
            unknown: unknown.or_else(|| other_change(service, &entries)),
            is_called: call.is_some() || runs_image,
            entries,
            file: first,
            defaults,
            is_direct,
        }
    }
}

impl Mounted {
    fn entries(&self) -> Vec<Entry> {
        properties::parse(&self.text, self.start).0
    }
}

impl Service {
    pub(super) fn calls(&self, programs: &[&str]) -> Vec<Vec<Word>> {
        self.commands.iter().flat_map(|(text, at)| shell::calls(text, *at, programs)).collect()
    }

    /// Whether a command names a file, perhaps from a folder above it.
    fn uses(&self, file: &Mounted) -> bool {
        let mut words = self.commands.iter().flat_map(|(text, _)| shell::paths(text));
        words.any(|word| file.path.ends_with(word))
    }

    /// The mounted file with a server's settings. One that a command names comes first.
    fn server_file(&self) -> Option<&Mounted> {
        let all = self.files.iter().filter(|it| server::is_file(&it.path, &it.text));
        all.rev().max_by_key(|it| (self.uses(it), it.path.ends_with("server.properties")))
    }
}

/// The settings that the commands write into a file, by a here-document or by `echo`.
fn written(service: &Service) -> Vec<Entry> {
    let variables = service.all_variables();
    let setting = |(place, line): (Place, &str)| {
        let echoed = line.trim().strip_prefix("echo ").and_then(|it| it.split_once(">>"));
        let pair = echoed.map_or(line, |(text, _)| text.trim().trim_matches(['"', '\'']));
        let entry = Entry::split(pair, place).filter(|it| it.key.contains('.'))?;
        let is_name = entry.key.chars().all(|c| c.is_ascii_lowercase() || c == '.');
        is_name.then(|| shell::assigned(entry, &variables))
    };
    service.commands.iter().flat_map(|(text, at)| lines(text, *at)).filter_map(setting).collect()
}

/// Whether a variable after the file's name can hold further settings.
fn has_open_options(call: &[Word]) -> bool {
    call.iter().skip(2).any(|word| word.text.starts_with('$'))
}

fn is_shipped(service: &Service, call: &[Word]) -> bool {
    let Some(path) = call.iter().find_map(|it| it.text.strip_suffix("/server.properties")) else {
        return false;
    };
    SHIPPED.contains(&paths::base(path))
        && !service.volumes.iter().any(|volume| paths::is_within(path, &volume.path))
        && service.calls(&COPYING).is_empty()
}

/// Where a command takes in other variables, or changes a deciding setting in an unread way.
fn other_change(service: &Service, entries: &[Entry]) -> Option<Place> {
    let is_read = |it: &Entry| {
        let stands = |own: &&Entry| own.places().any(|place| place == it.place);
        let counts = |own: &Entry| find(entries, &own.key).is_some_and(|it| it.value == own.value);
        let mut here = entries.iter().filter(stands);
        here.any(|own| counts(own) && deciding::kind(&own.key) == deciding::kind(&it.key))
    };
    let of_topics: Vec<Place> =
        service.calls(&["kafka-topics"]).concat().iter().map(|it| it.place).collect();
    let mut mentions = service.commands.iter().flat_map(|(text, at)| deciding::find(text, *at));
    let unread = mentions.find(|it| !is_read(it) && !of_topics.contains(&it.place));
    let changes = |(_, line): &(Place, &str)| {
        let words: Vec<&str> =
            line.split([' ', ';', '"', '\'']).filter(|it| !it.is_empty()).collect();
        let is_images = |path: &str| path.starts_with("/opt/bitnami/") || path.contains("/docker/");
        !line.trim_start().starts_with('#')
            && words.windows(2).any(|pair| match pair[0] {
                "source" | "." => pair[1].contains(['/', '$', '.']) && !is_images(pair[1]),
                "export" | "eval" => pair[1].starts_with(['$', '`']),
                "env" if ["-", "-i", "--ignore-environment"].contains(&pair[1]) => true,
                "-u" => deciding::kind(pair[1]).is_some(),
                _ => line.contains("unset") && deciding::kind(pair[1]).is_some(),
            })
    };
    let mut all = service.commands.iter().flat_map(|(text, at)| lines(text, *at));
    unread.map(|it| it.place).or_else(|| Some(all.find(changes)?.0))
}

/// Whether a variable is for the JVM, so that Apache's image makes no setting of it.
fn is_for_java(entry: &Entry) -> bool {
    entry.key.ends_with("opts")
        || entry.key.contains("log4j")
        || ["version", "jmx.hostname"].contains(&&*entry.key)
}
