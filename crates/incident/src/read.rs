//! From the bytes of files to facts, a line at a time.

mod activity;
mod decode;
mod json;
mod layout;
mod metadata;
pub(crate) mod table;
mod values;

pub(crate) use activity::Activity;

use crate::fact::{Fact, File, Kind, Logs, Place, Stream, Values, Writer};
use crate::time::{Millis, SECOND};
use decode::Decoder;
use layout::{Context, Entry};
use std::collections::HashSet;
use std::hash::BuildHasher;

/// The rest of a longer line is skipped: the start of a line says what it is.
const LINE_MAX: usize = 64 * 1024;
/// A larger file holds no settings.
const TEXT_MAX: usize = 4_000_000;
/// What a node repeats within this time is one fact.
const REPEATS_WITHIN: Millis = 15 * SECOND;
/// How many facts are searched for the one that a line repeats.
const REPEATS_BACK: usize = 32;
const CONFIG_HEADING: &str = "KafkaConfig values:";

/// Reads files piece by piece. Its memory grows with the known lines, not with the bytes.
#[derive(Default)]
pub struct Reader {
    decoder: Option<Decoder>,
    lines: Lines,
}

impl Reader {
    /// Starts the next file. Logs in one folder are taken to be from one node.
    pub fn open(&mut self, name: &str) {
        self.close();
        self.decoder = Some(Decoder::default());
        self.lines.file = Open { text: Some(Vec::new()), ..Open::default() };
        self.lines.logs.files.push(File { name: name.to_owned(), ..File::default() });
    }

    /// Reads the next bytes of the open file, which may be gzipped or in UTF-16.
    pub fn push(&mut self, bytes: &[u8]) {
        if let Some(decoder) = &mut self.decoder {
            decoder.push(bytes, &mut |text| self.lines.push(text));
        }
    }

    pub fn finish(mut self) -> Logs {
        self.close();
        self.lines.logs
    }

    fn close(&mut self) {
        let Some(decoder) = self.decoder.take() else { return };
        let is_whole = decoder.finish(&mut |text| self.lines.push(text));
        // The last line of a file that breaks off can end in the middle of a list.
        let last = std::mem::take(&mut self.lines.file.unfinished);
        if is_whole {
            self.lines.line(&last);
        }
        let text = self.lines.file.text.take();
        let file = self.lines.file();
        file.is_damaged = !is_whole;
        file.text = text.filter(|_| file.entries == 0).map(|it| highwater_import::decode(&it));
    }
}

/// Whether a file of this name is read when its whole folder is given.
pub fn is_wanted(name: &str) -> bool {
    const MARKS: [&str; 8] =
        ["log", ".txt", ".out", ".json", ".gz", ".properties", ".yml", ".yaml"];
    // Kafka's segments are called `00000000000000000000.log`, and hold records.
    let is_segment = name.bytes().take_while(u8::is_ascii_digit).count() == 20;
    let is_named = MARKS.iter().any(|mark| name.contains(mark)) || !name.contains('.');
    is_named && !name.ends_with(".jar") && (!is_segment || name.ends_with(".txt"))
}

/// How many bytes of a file [`looks_like_log`] looks at.
pub const START_MAX: usize = 256 * 1024;

/// Whether a file that starts with these bytes is a log, or a dump of the metadata log.
pub fn looks_like_log(start: &[u8]) -> bool {
    let mut reader = Reader::default();
    reader.open("");
    reader.push(&start[..start.len().min(START_MAX)]);
    reader.finish().files[0].entries > 0
}

#[derive(Default)]
struct Lines {
    logs: Logs,
    file: Open,
    /// Hashes of the known lines so far, since a log can hold the same stretch twice.
    seen: HashSet<u64>,
    metadata: metadata::Dump,
}

/// The file that is being read.
#[derive(Default)]
struct Open {
    number: u32,
    unfinished: Vec<u8>,
    ended_with_cr: bool,
    text: Option<Vec<u8>>,
    /// Indices of its streams.
    streams: Vec<usize>,
    /// The streams whose last entry goes on in the next lines.
    continued: Vec<(usize, Continued)>,
}

#[derive(Clone, Copy)]
enum Continued {
    Settings,
    Error(Millis, Option<u32>),
}

impl Lines {
    fn file(&mut self) -> &mut File {
        self.logs.files.last_mut().expect("a file is open")
    }

    fn push(&mut self, text: &[u8]) {
        let is_log = self.file().entries > 0;
        self.file.text.take_if(|kept| is_log || kept.len() + text.len() > TEXT_MAX);
        self.file.text.iter_mut().for_each(|kept| kept.extend_from_slice(text));
        let mut start = 0;
        for end in memchr::memchr2_iter(b'\n', b'\r', text) {
            let follows_cr = std::mem::replace(&mut self.file.ended_with_cr, text[end] == b'\r');
            if follows_cr && start == end && self.file.unfinished.is_empty() {
                // The rest of `\r\n`, or of the `\r\r\n` that a terminal makes of it.
            } else if self.file.unfinished.is_empty() {
                self.line(&text[start..end.min(start + LINE_MAX)]);
            } else {
                self.keep(&text[start..end]);
                let line = std::mem::take(&mut self.file.unfinished);
                self.line(&line);
            }
            start = end + 1;
        }
        self.keep(&text[start..]);
    }

    fn keep(&mut self, mut part: &[u8]) {
        // A log that was truncated while it was open starts with zeros.
        while let ([0, rest @ ..], true) = (part, self.file.unfinished.is_empty()) {
            part = rest;
        }
        let room = LINE_MAX - self.file.unfinished.len();
        self.file.unfinished.extend_from_slice(&part[..part.len().min(room)]);
    }

    fn line(&mut self, line: &[u8]) {
        self.file.number = self.file.number.saturating_add(1);
        let line = layout::with_plain_spaces(line);
        let line = line.trim_ascii_end();
        if let Some(entry) = layout::plain(line) {
            return self.entry(b"", &entry);
        }
        if line.starts_with(b"\tat ") {
            return;
        }
        let line = layout::without_colours(line);
        let (label, rest) = layout::split_prefix(&line);
        match json::read(rest) {
            Some(object) => {
                let label = if label.is_empty() { object.label.as_bytes() } else { label };
                let mut lines = object.text.lines().map(str::as_bytes);
                let first = lines.next().unwrap_or_default();
                match layout::find(first).or(object.entry(first)) {
                    Some(entry) => self.entry(label, &entry),
                    None => self.other(label, first),
                }
                lines.for_each(|line| self.other(label, line));
            }
            None => match layout::find(rest) {
                Some(entry) => self.entry(label, &entry),
                None => self.other(label, rest),
            },
        }
    }

    fn stream(&mut self, label: &[u8]) -> usize {
        let streams = &mut self.logs.streams;
        let own = &mut self.file.streams;
        // Labels with a process id come and go, so the latest is the likeliest.
        if let Some(found) = own.iter().rev().take(1_000).find(|it| streams[**it].label == label) {
            return *found;
        }
        let file = self.logs.files.len() - 1;
        streams.push(Stream { file, label: label.to_vec(), ..Stream::default() });
        own.push(streams.len() - 1);
        streams.len() - 1
    }

    fn note_activity(&mut self, stream: usize, node: Option<u32>, time: Millis) {
        self.file().entries += 1;
        let all = &mut self.logs.streams[stream].activity;
        match all.iter_mut().find(|(own, _)| *own == node) {
            Some((_, activity)) => activity.note(time),
            None => all.push((node, Activity::at(time))),
        }
    }

    fn entry(&mut self, label: &[u8], entry: &Entry) {
        let stream = self.stream(label);
        let (context, message) = Context::split(entry.message);
        let found = table::find(message, &context);
        let node = found.as_ref().and_then(|found| found.node).or(context.node);
        self.note_activity(stream, node, entry.time);
        self.file.continued.retain(|(own, _)| *own != stream);
        let config = &mut self.logs.streams[stream].config;
        if entry.is_error {
            self.file.continued.push((stream, Continued::Error(entry.time, node)));
        } else if config.is_none() && message.starts_with(CONFIG_HEADING.as_bytes()) {
            *config = Some((self.file.number, format!("{CONFIG_HEADING}\n")));
            self.file.continued.push((stream, Continued::Settings));
        }
        if let Some(found) = found {
            self.known(stream, node, entry.time, entry.message, found);
        }
    }

    /// A line without a time of its own.
    fn other(&mut self, label: &[u8], line: &[u8]) {
        if let Some((time, said)) = self.metadata.read(line) {
            let stream = self.stream(label);
            self.note_activity(stream, None, time);
            for (kind, values) in said {
                self.file().known += 1;
                self.add(kind, time, stream, Writer::MetadataLog, values);
            }
            return;
        }
        let is_own = |(stream, _): &&(usize, Continued)| self.logs.streams[*stream].label == label;
        match self.file.continued.iter().find(is_own).copied() {
            Some((stream, Continued::Settings)) => {
                let config = self.logs.streams[stream].config.as_mut();
                if let Some((_, text)) = config.filter(|(_, text)| text.len() < LINE_MAX) {
                    text.extend([&*String::from_utf8_lossy(line), "\n"]);
                }
            }
            Some((stream, Continued::Error(time, node))) => {
                if let Some(found) = table::find_exception(line) {
                    self.known(stream, node, time, line, found);
                }
            }
            None => {}
        }
    }

    fn known(
        &mut self,
        stream: usize,
        node: Option<u32>,
        time: Millis,
        message: &[u8],
        found: table::Found,
    ) {
        self.file().known += 1;
        self.logs.rows.insert(found.row);
        let table::Found { kind, values, more, .. } = found;
        let writer = node.map_or(Writer::Unknown, Writer::Node);
        if matches!(kind, Kind::Unreachable | Kind::Seeks | Kind::Obeys | Kind::TooFew) {
            let mut earlier = self.logs.facts.iter_mut().rev().take(REPEATS_BACK);
            let same = earlier.find(|it| {
                (it.kind, it.stream, it.writer) == (kind, stream, writer) && it.values == values
            });
            let is_near = |it: &&mut Fact| (it.time..=it.until + REPEATS_WITHIN).contains(&time);
            if let Some(same) = same.filter(is_near) {
                same.until = same.until.max(time);
                return;
            }
        }
        // The metadata log is a partition too, but its replicas are the controllers.
        let is_metadata = values.topic.as_deref() == Some("__cluster_metadata");
        let hash = self.seen.hasher().hash_one((stream, time, message));
        if !is_metadata && self.seen.insert(hash) {
            for values in more.into_iter().chain([values]) {
                self.add(kind, time, stream, writer, values);
            }
        }
    }

    fn add(&mut self, kind: Kind, time: Millis, stream: usize, writer: Writer, values: Values) {
        let place = Place { file: self.logs.files.len() - 1, line: self.file.number };
        let (until, is_old) = (time, false);
        self.logs.facts.push(Fact { kind, time, until, place, stream, writer, is_old, values });
    }
}
