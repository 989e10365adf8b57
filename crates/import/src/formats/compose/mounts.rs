//! The volumes of a Compose service, and the files in them that Kafka's start can depend on.

use crate::formats::containers::Volume;
use crate::paths;
use crate::syntax::yaml::Yaml;
use crate::syntax::{Entry, shell};

/// The folders in which the images look for a `server.properties`.
const OF_SETTINGS: [&str; 3] = ["/mnt/shared/config", "/kafka/config", "/kafka/config/kraft"];

/// A volume with its source as the key, and its path in the container as the value.
pub(crate) fn parse(volume: &Yaml, fill: &dyn Fn(&Entry) -> Entry) -> Option<Entry> {
    let long = || {
        Some(format!("{}:{}", volume.text_at("source").unwrap_or(""), volume.text_at("target")?))
    };
    let text = volume.text().map(str::to_owned).or_else(long)?;
    let text = fill(&Entry::new("", &text, volume.place)).value;
    // A source can begin with the letter of a drive.
    let at = text.rfind(":/").or(text.find(':'));
    let (source, target) = at.map_or(("", &*text), |at| (&text[..at], &text[at + 1..]));
    let source = source.replace("${PWD}", ".").replace("$PWD", ".");
    Some(Entry::new(&source, &paths::normal(target.split(':').next()?), volume.place))
}

pub(crate) fn volume(item: &Yaml, fill: &dyn Fn(&Entry) -> Entry) -> Option<Volume> {
    let Entry { key, value: path, place, .. } = parse(item, fill)?;
    let is_read_only = item.text_at("read_only") == Some("true")
        || item.text().is_some_and(|it| it.split([':', ',']).skip(2).any(|it| it == "ro"));
    let lasts = !key.is_empty();
    let is_persistent = lasts && !key.starts_with("/dev/shm");
    Some(Volume { path, place, lasts, is_persistent, is_read_only, source: Some(key) })
}

/// The path of a volume of the type `tmpfs`, or of an item of the key `tmpfs`.
pub(crate) fn in_memory(item: &Yaml) -> Option<String> {
    Some(paths::normal(item.text_at("target").or(item.text())?.split(':').next()?))
}

/// The properties and the scripts that the commands name, and those that an image reads by itself.
/// They have the form of [`parse`]. A named volume starts empty, so it has none.
pub(crate) fn files(mounts: &[Entry], commands: &str) -> Vec<Entry> {
    let mut files = Vec::new();
    for mount in mounts.iter().filter(|it| it.key.contains(['/', '$']) || it.key.starts_with('.')) {
        let target = &*mount.value;
        let inside = |rest: &str| {
            Entry::new(&(mount.key.clone() + rest), &(target.to_owned() + rest), mount.place)
        };
        if target.ends_with(".properties") || shell::paths(commands).any(|it| target.ends_with(it))
        {
            files.push(mount.clone());
            continue;
        }
        let named = shell::paths(commands).filter_map(|path| path.strip_prefix(target));
        let before = files.len();
        files.extend(named.filter(|rest| rest.starts_with('/')).map(inside));
        if files.len() == before && OF_SETTINGS.iter().any(|it| target.ends_with(it)) {
            files.push(inside("/server.properties"));
        }
    }
    files
}
