//! The table of known lines, `lines.txt`, and how a message is matched against it.

use super::layout::{self, Context};
use super::values;
use crate::fact::{Kind, Leader, Values};
use highwater_scenario::generation::Version;
use memchr::memmem;
use std::sync::LazyLock;

/// What `{name}` stands for in a row.
#[derive(Clone, Copy)]
enum Field {
    /// Any text up to what follows.
    Any,
    /// A partition's state as `name=value` pairs, in any order and spelling.
    State,
    /// A topic's settings.
    Settings,
    /// `orders-0` or `[orders,0]`.
    Partition,
    /// Several partitions, each with the leader epoch in which a follower fetches it.
    Fetches,
    /// The path of a file in a partition's folder.
    Path,
    Topic,
    TopicId,
    Group,
    Cluster,
    Release,
    Leader,
    Index,
    Count,
    /// These name where the value goes.
    Id(fn(&mut Found) -> &mut Option<u32>),
    Epoch(fn(&mut Values) -> &mut Option<i32>),
    Offset(fn(&mut Values) -> &mut Option<i64>),
    List(fn(&mut Values, Vec<u32>)),
}

pub(crate) struct Row {
    kind: Kind,
    /// The last release that can write it.
    pub last: Option<Version>,
    start: &'static str,
    /// Each value with the text after it.
    parts: Vec<(Field, &'static str)>,
    is_whole: bool,
}

pub(crate) struct Found {
    pub row: usize,
    pub kind: Kind,
    pub node: Option<u32>,
    pub values: Values,
    /// The values of the other partitions, if the line is about several.
    pub more: Vec<Values>,
}

pub(crate) static ROWS: LazyLock<Vec<Row>> = LazyLock::new(|| {
    let lines = include_str!("../../lines.txt").lines();
    lines.filter(|line| !line.is_empty() && !line.starts_with('#')).map(row).collect()
});

/// For each byte, the rows whose messages can start with it. Last, those that start with a
/// partition.
static BY_START: LazyLock<Vec<Vec<usize>>> = LazyLock::new(|| {
    let mut all = vec![Vec::new(); 257];
    for (index, row) in ROWS.iter().enumerate() {
        let starts = match row.start.bytes().next() {
            Some(byte) => usize::from(byte)..=usize::from(byte),
            None if matches!(row.parts[0].0, Field::Partition) => 256..=256,
            None => usize::from(b'0')..=usize::from(b'9'),
        };
        all[starts].iter_mut().for_each(|rows| rows.push(index));
    }
    all
});

fn row(line: &'static str) -> Row {
    let word = |text: &'static str| text.trim_start().split_once(' ').expect("three columns");
    let (name, rest) = word(line);
    let (last, template) = word(rest);
    let template = template.trim_start();
    let mut pieces = template.trim_end_matches('$').split('{');
    let start = pieces.next().unwrap_or_default();
    let part = |piece: &'static str| {
        let (name, after) = piece.split_once('}').expect("a value's name is closed");
        (field(name), after)
    };
    let last = values::release(last).map(|(major, minor, _)| (major, minor, u16::MAX));
    let is_whole = template.ends_with('$');
    let kind = serde_json::from_value(name.into()).expect("lines.txt names a kind");
    Row { kind, last, start, parts: pieces.map(part).collect(), is_whole }
}

fn field(name: &str) -> Field {
    match name {
        "*" => Field::Any,
        "state" => Field::State,
        "settings" => Field::Settings,
        "partition" => Field::Partition,
        "fetches" => Field::Fetches,
        "path" => Field::Path,
        "topic" => Field::Topic,
        "topic_id" => Field::TopicId,
        "cluster" => Field::Cluster,
        "group" => Field::Group,
        "release" => Field::Release,
        "leader" => Field::Leader,
        "node" => Field::Id(|it| &mut it.node),
        "broker" => Field::Id(|it| &mut it.values.broker),
        "index" => Field::Index,
        "leader_epoch" => Field::Epoch(|it| &mut it.leader_epoch),
        "version" => Field::Epoch(|it| &mut it.version),
        "epoch" | "count" | "log_start" => Field::Count,
        "offset" | "size" => Field::Offset(|it| &mut it.offset),
        "high_watermark" => Field::Offset(|it| &mut it.high_watermark),
        "isr" => Field::List(|it, ids| it.isr = Some(ids)),
        "before" => Field::List(|it, ids| it.before = Some(ids)),
        "replicas" | "brokers" => Field::List(|it, ids| it.replicas = Some(ids)),
        "adding" => Field::List(|it, ids| it.adding = ids),
        "removing" => Field::List(|it, ids| it.removing = ids),
        _ => panic!("lines.txt has no value {name}"),
    }
}

/// The node that a text names, and the first row that fits, wherever the message starts.
pub(crate) fn search(text: &[u8]) -> (Option<u32>, Option<Found>) {
    // With the logger's name at the end, a plain word is the start of the message.
    let last = memchr::memrchr(b' ', text).map_or(text, |at| &text[at + 1..]);
    let is_shipped = last.starts_with(b"(") && last.ends_with(b")") && last.contains(&b'.');
    let mut node = None;
    for at in layout::words(text) {
        let (context, message) = Context::split(&text[at..]);
        node = node.or(context.node);
        // Only a layout's own words come before a message as short as `started`.
        let last = text[..at].trim_ascii_end().rsplit(|byte| *byte == b' ').next();
        let follows_prose = text[at] != b'['
            && last.is_some_and(|it| !it.is_empty() && it.iter().all(u8::is_ascii_lowercase));
        let found = find(message, &context).filter(|it| !follows_prose || !ROWS[it.row].is_whole);
        if let Some(found) = found {
            return (found.node.or(node), Some(found));
        }
        let first_word = || message.iter().take_while(|byte| **byte != b' ');
        if is_shipped && at == 0 && first_word().all(u8::is_ascii_alphabetic) {
            break;
        }
    }
    (node, None)
}

/// The first row that fits a message.
fn find(message: &[u8], context: &Context) -> Option<Found> {
    let of_partition = if context.partition.is_some() { &BY_START[256][..] } else { &[] };
    let rows = BY_START[usize::from(*message.first()?)].iter().chain(of_partition);
    let mut rows = rows.filter(|row| message.starts_with(ROWS[**row].start.as_bytes())).peekable();
    rows.peek()?;
    let message =
        str::from_utf8(message).map_or_else(|_| String::from_utf8_lossy(message), Into::into);
    let mut found = rows.find_map(|row| read(*row, &message))?;
    // A broker that moves a log to another of its disks fetches from itself.
    if found.kind == Kind::Follows && context.node.map(Leader::Node) == Some(found.values.leader) {
        return None;
    }
    if found.kind == Kind::FetchFails {
        found.values.broker = found.values.broker.or(context.leader);
    }
    if found.kind == Kind::Missed && found.values.group.is_none() {
        found.values.group = context.group.map(|it| String::from_utf8_lossy(it).into_owned());
    }
    if let Some(partition) = context.partition.filter(|_| found.values.topic.is_none()) {
        values::partition(&String::from_utf8_lossy(partition), &mut found.values);
    }
    Some(found)
}

/// Whether a row is an exception's message, which continues an entry.
pub(crate) fn is_exception(found: &Found) -> bool {
    ROWS[found.row].start.contains("Exception: ")
}

/// The same for a line of a stack trace, which names an exception with its package.
pub(crate) fn find_exception(line: &[u8]) -> Option<Found> {
    let end = memmem::find(line, b"Exception: ")?;
    let start = memchr::memrchr(b'.', &line[..end])? + 1;
    find(&line[start..], &Context::default())
}

fn read(index: usize, message: &str) -> Option<Found> {
    let row = &ROWS[index];
    let mut found = Found {
        row: index,
        kind: row.kind,
        node: None,
        values: Values::default(),
        more: Vec::new(),
    };
    let mut rest = &message[row.start.len()..];
    for (field, after) in &row.parts {
        rest = take(*field, rest, after, &mut found)?.strip_prefix(after)?;
    }
    // The logger's name may follow.
    (!row.is_whole
        || rest.is_empty()
        || [" (", " [", " |", "\"", "\t"].iter().any(|it| rest.starts_with(it)))
    .then_some(found)
}

/// Reads a value at the start of `text`, and returns the rest.
fn take<'a>(field: Field, text: &'a str, after: &str, found: &mut Found) -> Option<&'a str> {
    let into = &mut found.values;
    let up_to_next = || match after {
        "" => Some((text, "")),
        _ => memmem::find(text.as_bytes(), after.as_bytes()).map(|end| text.split_at(end)),
    };
    match field {
        Field::Any => up_to_next().map(|(_, rest)| rest),
        Field::State => {
            let (pairs, rest) = up_to_next()?;
            values::state(pairs, into).then_some(rest)
        }
        Field::Settings => {
            values::settings(text, into);
            Some("")
        }
        Field::Partition => values::partition(text, into),
        Field::Fetches => {
            found.more = values::fetches(text, into.leader);
            *into = found.more.pop()?;
            Some("")
        }
        Field::Path => {
            text.rsplit(['/', '\\']).nth(1).and_then(|folder| values::partition(folder, into));
            Some("")
        }
        Field::Topic | Field::Cluster => {
            let (name, rest) = values::name(text)?;
            let own = if let Field::Topic = field { &mut into.topic } else { &mut into.cluster };
            *own = Some(name.to_owned());
            Some(rest)
        }
        Field::TopicId => {
            let (id, rest) = up_to_next()?;
            into.topic_id = values::topic_id(id);
            Some(rest)
        }
        Field::Group => {
            let (name, rest) = up_to_next().filter(|(name, _)| name.len() <= 255)?;
            into.group = Some(name.chars().filter(|it| !it.is_control()).collect());
            Some(rest)
        }
        Field::Release => {
            into.release = Some(values::release(text)?);
            Some("")
        }
        Field::List(set) => {
            let (ids, rest) = values::list(text)?;
            set(into, ids);
            Some(rest)
        }
        _ => {
            let (number, rest) = values::number(text)?;
            match field {
                Field::Id(own) => *own(found) = Some(number.try_into().ok()?),
                Field::Epoch(own) => *own(into) = values::epoch(number),
                Field::Offset(own) => *own(into) = (0..1 << 60).contains(&number).then_some(number),
                Field::Index => into.index = Some(number.try_into().ok()?),
                Field::Leader => into.leader = Leader::of(number),
                _ => into.epoch = Some(number),
            }
            Some(rest)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Reader;
    use std::fs;
    use std::path::Path;

    fn read_all(path: &Path, reader: &mut Reader) {
        let Ok(entries) = fs::read_dir(path) else {
            reader.open("log");
            return reader.push(&fs::read(path).expect("it can be read"));
        };
        entries.for_each(|entry| read_all(&entry.expect("it is there").path(), reader));
    }

    #[test]
    fn every_row_fits_a_line_of_the_cases() {
        let mut reader = Reader::default();
        read_all(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases"), &mut reader);
        let used = reader.finish().rows;
        let unused = (0..ROWS.len()).filter(|row| !used.contains(row));
        let unused: Vec<_> = unused.map(|row| (ROWS[row].kind, ROWS[row].start)).collect();
        assert_eq!(unused, []);
    }
}
