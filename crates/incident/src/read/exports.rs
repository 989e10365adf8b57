//! Logs as collectors export them: JSON, as lines or as one document, and CSV with a header.

use super::layout::Level;
use crate::time::{self, Millis, SECOND};
use serde_json::{Map, Value};

/// A dot stands for a level of nesting too.
const MESSAGES: [&str; 9] =
    ["message", "Message", "MESSAGE", "log", "msg", "line", "@message", "textPayload", "_raw"];
const EXCEPTIONS: [&str; 3] = ["exception.stacktrace", "stack_trace", "error.stack_trace"];
const TIMES: [&str; 7] = ["@timestamp", "timestamp", "time", "timeMillis", "ts", "Date", "_time"];
const LEVELS: [&str; 6] = ["level", "log.level", "severity", "status", "Level", "Status"];
const SOURCES: [&str; 17] = [
    "kubernetes.pod_name",
    "kubernetes.pod.name",
    "resource.labels.pod_name",
    "fields.pod",
    "labels.pod",
    "pod",
    "logStreamName",
    "@logStream",
    "CONTAINER_NAME",
    "container_name",
    "container.name",
    "_HOSTNAME",
    "source_host",
    "hostname",
    "host.name",
    "host",
    "Host",
];

/// One entry of a log.
pub(crate) struct Record {
    /// The message, or a whole line in Kafka's layout. It may have several lines.
    pub text: String,
    pub label: String,
    pub time: Option<Millis>,
    pub level: Option<Level>,
}

/// Whether a line may be the first of a document.
pub(crate) fn opens(line: &[u8]) -> bool {
    let inner = line.strip_prefix(b"[").map_or(line, <[u8]>::trim_ascii_start);
    line == b"[" || inner.starts_with(b"{")
}

/// `None` if the text is no JSON, or has no message.
pub(crate) fn read(text: &[u8]) -> Option<Vec<Record>> {
    // `kubectl logs --timestamps` puts its own time first.
    let text = time::parse(text).map_or(text, |(_, rest)| rest.trim_ascii_start());
    let document: Value = opens(text).then(|| serde_json::from_slice(text).ok())??;
    Some(records(&document)).filter(|all| !all.is_empty())
}

/// Cuts a text before and after each whole record of a list. A document that was cut off, or an
/// excerpt of one, is no JSON, but those pieces are.
pub(crate) fn pieces(text: &[u8]) -> Vec<&[u8]> {
    let (mut pieces, mut start, mut read_to) = (Vec::new(), 0, 0);
    for open in memchr::memchr_iter(b'{', text) {
        if open < read_to || !matches!(text[..open].trim_ascii_end(), [] | [.., b'[' | b',']) {
            continue;
        }
        let mut values = serde_json::Deserializer::from_slice(&text[open..]).into_iter();
        let Some(Ok(value)) = values.next() else { continue };
        read_to = open + values.byte_offset();
        if !records(&value).is_empty() {
            pieces.extend([&text[start..open], &text[open..read_to]]);
            start = read_to;
        }
    }
    pieces.push(&text[start..]);
    pieces
}

/// Whether a text is JSON as far as it goes, but lacks its end.
pub(crate) fn breaks_off(text: &[u8]) -> bool {
    let read = serde_json::from_slice::<serde::de::IgnoredAny>(text.trim_ascii_end());
    read.is_err_and(|error| error.is_eof())
}

/// Exports wrap their records, as in `hits.hits[]._source`.
fn records(value: &Value) -> Vec<Record> {
    match (record(value), value) {
        (Some(record), _) => vec![record],
        (None, Value::Array(all)) => all.iter().flat_map(records).collect(),
        (None, Value::Object(all)) => all.values().flat_map(records).collect(),
        _ => Vec::new(),
    }
}

fn field<'a>(object: &'a Value, name: &str) -> Option<&'a Value> {
    object.get(name).or_else(|| name.split('.').try_fold(object, |inner, key| inner.get(key)))
}

fn record(object: &Value) -> Option<Record> {
    let text = |names: &[&str]| names.iter().find_map(|name| field(object, name)?.as_str());
    let number = |name: &str| field(object, name)?.as_i64();
    let message = text(&MESSAGES)?.trim_end();
    let word = |names: &[&str]| text(names).map(str::trim);
    let written = word(&TIMES).and_then(|it| time::parse_any(it.as_bytes())).map(|(time, _)| time);
    let instant = || {
        let millis = number("instant.nanoOfSecond")? / 1_000_000;
        number("instant.epochSecond")?.checked_mul(SECOND)?.checked_add(millis)
    };
    let time = written.or_else(|| TIMES.into_iter().find_map(number)).or_else(instant);
    let level = word(&LEVELS).map(str::to_ascii_uppercase);
    Some(Record {
        text: [message, text(&EXCEPTIONS).unwrap_or_default()].join("\n"),
        label: word(&SOURCES).unwrap_or_default().to_owned(),
        time: time.and_then(time::plausible),
        level: level.and_then(|level| Some(Level::at_start(level.as_bytes())?.0)),
    })
}

/// A title or a query can stand above a table's header, which is in one of so many lines.
const HEADER_LINES: u32 = 5;

/// The columns of a table.
pub(crate) struct Header {
    /// The name of each column in the lists above, if it has one.
    names: Vec<Option<&'static str>>,
    delimiter: u8,
}

fn cells(line: &[u8], delimiter: u8) -> Vec<String> {
    let mut builder = csv::ReaderBuilder::new();
    builder.has_headers(false).delimiter(delimiter).buffer_capacity(512);
    let row = builder.from_reader(line).byte_records().next().and_then(Result::ok);
    row.iter().flatten().map(|cell| String::from_utf8_lossy(cell).into_owned()).collect()
}

fn known_name(cell: &str) -> Option<&'static str> {
    let all = || [&MESSAGES[..], &EXCEPTIONS, &TIMES, &LEVELS, &SOURCES].into_iter().flatten();
    let exact = all().find(|name| **name == cell.trim());
    exact.or_else(|| all().find(|name| name.eq_ignore_ascii_case(cell.trim()))).copied()
}

impl Header {
    /// `None` if no column has the message. Below the first line, it takes a second known column.
    pub(crate) fn of(number: u32, line: &[u8]) -> Option<Header> {
        // A reader of CSV costs as much to build as a thousand lines do to read.
        let is_message = |word: &[u8]| {
            MESSAGES.iter().any(|it| word.trim_ascii().eq_ignore_ascii_case(it.as_bytes()))
        };
        if number > HEADER_LINES || !line.split(|byte| b",;\t\"".contains(byte)).any(is_message) {
            return None;
        }
        b",;\t".iter().find_map(|&delimiter| {
            let names: Vec<_> = cells(line, delimiter).iter().map(|it| known_name(it)).collect();
            let columns = if number == 1 { names.len() } else { names.iter().flatten().count() };
            let has_message = names.iter().flatten().any(|name| MESSAGES.contains(name));
            (columns > 1 && has_message).then_some(Header { names, delimiter })
        })
    }

    /// `None` too if the row has more cells than the header, since its message may be cut.
    pub(crate) fn read(&self, row: &[u8]) -> Option<Record> {
        let cells = cells(row, self.delimiter);
        if cells.iter().skip(self.names.len()).any(|cell| !cell.is_empty()) {
            return None;
        }
        let value = |cell: String| cell.parse::<i64>().map_or(Value::String(cell), Value::from);
        let pairs = self.names.iter().zip(cells);
        let pairs = pairs.filter_map(|(name, cell)| Some(((*name)?.to_owned(), value(cell))));
        record(&Value::Object(pairs.collect::<Map<_, _>>()))
    }
}
