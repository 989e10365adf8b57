//! The output of `kafka-topics --describe` since 0.8, and of `kafka-broker-api-versions`.

use crate::allowed::{Level, is_legal_topic, node_id};
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{Origin, Partition, PartitionState, Place, Setting};
use crate::syntax::{Entry, lines};
use std::borrow::Cow;

/// More replicas than this are an error in the listing.
const REPLICAS_MAX: usize = 100;

/// A label comes before any other that it ends with.
const LABELS: [&str; 20] = [
    "topicid",
    "topic",
    "partitioncount",
    "partition",
    "replicationfactor",
    "leader",
    "adding replicas",
    "removing replicas",
    "replicas",
    "isr",
    "lastknownelr",
    "elr",
    "offline",
    "liveobservers",
    "observers",
    "markedfordeletion",
    "configs",
    "isfenced",
    "rack",
    "(id",
];

/// The labels of a line with their values. Copying turns tabs into spaces, so neither counts.
struct Fields<'a>(Vec<(&'static str, &'a str)>);

impl<'a> Fields<'a> {
    fn of(line: &'a str) -> Fields<'a> {
        let (mut fields, mut value_starts) = (Vec::<(&str, &str)>::new(), 0);
        for (colon, _) in line.match_indices(':') {
            let before = &line.as_bytes()[value_starts..colon];
            let ends = |label: &&str| {
                let start = before.len().checked_sub(label.len());
                start.is_some_and(|start| before[start..].eq_ignore_ascii_case(label.as_bytes()))
            };
            let Some(label) = LABELS.into_iter().find(ends) else { continue };
            if let Some(last) = fields.last_mut() {
                last.1 = line[value_starts..colon - label.len()].trim();
            }
            value_starts = colon + 1;
            fields.push((label, line[value_starts..].trim()));
            if label == "configs" {
                break;
            }
        }
        Fields(fields)
    }

    fn get(&self, label: &str) -> Option<&'a str> {
        self.0.iter().find(|(own, _)| *own == label).map(|(_, value)| *value)
    }

    /// No ids if the label is missing.
    fn ids(&self, label: &str) -> Option<Vec<u32>> {
        match self.get(label).unwrap_or_default().trim_matches(['[', ']']) {
            "" => Some(Vec::new()),
            text if text.eq_ignore_ascii_case("n/a") => Some(Vec::new()),
            text => text.split(',').map(node_id).collect(),
        }
    }
}

/// False if no line of the text is part of a listing.
pub(crate) fn read(text: &str, start: Place, reader: &mut Reader) -> bool {
    let (mut found, mut unreadable, mut form) = (false, Vec::new(), None);
    let text = &unwrapped(text);
    let lines = lines(text, start).filter(|(_, line)| !line.trim_start().starts_with('#'));
    for (place, line) in lines.flat_map(|(place, line)| rows(line).map(move |row| (place, row))) {
        let fields = Fields::of(line);
        let read = match (fields.get("topic"), fields.get("partitioncount")) {
            (Some(_), Some(_)) => topic(&fields, place, reader),
            (Some(_), None) => partition(&fields, place, reader),
            _ if fields.get("(id").is_some() => broker(line, &fields, place, reader),
            // The rest of a line that a terminal has wrapped.
            _ if fields.get("isr").or(fields.get("replicas")).is_some() => None,
            _ => continue,
        };
        found |= read.is_some();
        match read {
            Some(()) => {
                form = form.max(version_of(line, &fields).map(|it| (it, std::cmp::Reverse(place))))
            }
            None => unreadable.push(place),
        }
    }
    if let Some((version, place)) = form {
        reader.version(version, Origin::Inferred(place.0));
    }
    for place in unreadable.into_iter().filter(|_| found) {
        reader.note(place, Problem::UnreadableLine);
    }
    found
}

/// Joins the lines that a terminal has wrapped: they all have its width. Empty lines keep the
/// others where they are.
fn unwrapped(text: &str) -> Cow<'_, str> {
    let width = text.lines().map(str::len).max().unwrap_or(0);
    let is_rest = |line: &str| {
        !line.is_empty() && !line.trim_start().starts_with("Topic:") && !line.contains("(id:")
    };
    let is_cut = |(line, next): (&str, &str)| {
        line.len() == width && line.contains("Topic:") && is_rest(next)
    };
    if !(60..=300).contains(&width) || !text.lines().zip(text.lines().skip(1)).any(is_cut) {
        return Cow::Borrowed(text);
    }
    let (mut joined, mut owed, mut is_open) = (String::new(), 0, false);
    for line in text.lines() {
        let goes_on = is_open && is_rest(line) && !line.starts_with(['$', '#']);
        if !goes_on {
            joined += &"\n".repeat(std::mem::take(&mut owed));
        }
        is_open = line.len() == width && (goes_on || line.contains("Topic:"));
        (joined, owed) = (joined + line, owed + 1);
    }
    Cow::Owned(joined)
}

/// A chat or a web page can join the lines of a listing. Each began with ` Topic:`.
fn rows(line: &str) -> impl Iterator<Item = &str> {
    let starts = line.match_indices("Topic:").map(|(at, _)| at);
    let starts = starts.filter(|at| line[..*at].ends_with([' ', '\t']));
    let mut start = 0;
    starts.chain([line.len()]).map(move |end| &line[std::mem::replace(&mut start, end)..end])
}

/// The newest Kafka whose tools print a line of this form.
fn version_of(line: &str, fields: &Fields) -> Option<&'static str> {
    let is_heading = fields.get("partitioncount").is_some();
    match fields.get("elr") {
        Some(elr) if elr.eq_ignore_ascii_case("n/a") => Some("3.9"),
        Some(_) => Some("latest"),
        None if fields.get("topicid").is_some() => Some("3.7"),
        None if is_heading && line.to_ascii_lowercase().contains("count: ") => Some("2.7"),
        None => is_heading.then_some("2.3"),
    }
}

fn topic(fields: &Fields, place: Place, reader: &mut Reader) -> Option<()> {
    let name = fields.get("topic").filter(|name| is_legal_topic(name))?;
    let count = |label| fields.get(label)?.parse().ok().filter(|count| *count > 0);
    let (partitions, factor) = (count("partitioncount")?, count("replicationfactor")?);
    // Values can have commas, too. What follows one has no `=`, or no name that is read here.
    let mut entries: Vec<Entry> = Vec::new();
    let configs = fields.get("configs").unwrap_or_default();
    for part in configs.split_whitespace().flat_map(|word| word.split(',')) {
        match (Entry::split(part, place), entries.last_mut()) {
            (Some(entry), _) => entries.push(entry),
            (None, Some(last)) if ["compact", "delete"].contains(&part) => {
                last.value += &format!(",{part}")
            }
            _ => {}
        }
    }
    // Kafka printed these names, so none is misspelt.
    entries.iter_mut().for_each(|entry| entry.key.make_ascii_lowercase());
    entries.retain(|entry| Level::Topic.find(&entry.key).is_some());
    let settings = reader.settings(Level::Topic, &entries, &str::to_owned);
    let origin = Origin::File(place);
    let topic = reader.topic(name, origin);
    (topic.partition_count, topic.replication_factor) = (origin.of(partitions), origin.of(factor));
    topic.settings.set_all(settings);
    Some(())
}

fn partition(fields: &Fields, place: Place, reader: &mut Reader) -> Option<()> {
    let name = fields.get("topic").filter(|name| is_legal_topic(name))?;
    let number = node_id(fields.get("partition")?)?;
    let leader = match fields.get("leader")? {
        none if none == "-1" || none.eq_ignore_ascii_case("none") => None,
        id => Some(node_id(id)?),
    };
    let replicas = fields.ids("replicas").filter(|ids| is_assignment(ids))?;
    let state = PartitionState {
        leader,
        isr: fields.get("isr").and(fields.ids("isr"))?,
        elr: fields.ids("elr")?,
        adding: fields.ids("adding replicas")?,
        removing: fields.ids("removing replicas")?,
        observers: fields.ids("observers")?,
    };
    for id in &replicas {
        reader.mention_broker(*id, place);
    }
    let partition = Partition { number, place, replicas, state: Some(state) };
    reader.topic(name, Origin::File(place)).partitions.push(partition);
    Some(())
}

pub(crate) fn is_assignment(ids: &[u32]) -> bool {
    (1..=REPLICAS_MAX).contains(&ids.len())
        && (1..ids.len()).all(|at| !ids[..at].contains(&ids[at]))
}

/// `host:9092 (id: 11 rack: a isFenced: false) -> (`
fn broker(line: &str, fields: &Fields, place: Place, reader: &mut Reader) -> Option<()> {
    let value = |label| fields.get(label)?.split(')').next().map(str::trim);
    let (id, rack) = (node_id(value("(id")?)?, value("rack")?);
    // A client's warnings name brokers in the same way, in the middle of a sentence.
    let address = line.split('(').next()?.trim();
    let rest = line.split_once(')').map_or("", |(_, rest)| rest.trim());
    if !rest.is_empty() && !rest.starts_with("->") {
        return None;
    }
    reader.add_hosts(address);
    if !value("isfenced").is_some_and(|fenced| fenced.eq_ignore_ascii_case("true")) {
        reader.running.insert(id);
    }
    let node = reader.mention_broker(id, place);
    if !rack.eq_ignore_ascii_case("null") && !rack.is_empty() {
        node.settings.set(Setting::new("broker.rack", rack, Origin::File(place)));
    }
    Some(())
}
