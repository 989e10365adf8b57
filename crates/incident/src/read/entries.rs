//! What each line is: an entry of a log, a line that continues one, or a record of a dump.

use super::exports::{self, Header, Record};
use super::layout::{self, Entry, Level};
use super::lines::LINE_MAX;
use super::notices::Notice;
use super::table::{self, Found};
use super::{Activity, Quote, endings, metadata};
use crate::fact::{Fact, File, Flaw, Kind, Logs, Place, Stream, Values, Writer};
use crate::history::notices;
use crate::time::{DAY, Millis, SECOND};
use memchr::memmem::Finder;
use std::collections::{HashMap, HashSet};
use std::hash::BuildHasher;
use std::sync::LazyLock;

/// What a node repeats within this time is one fact.
const REPEATS_WITHIN: Millis = 15 * SECOND;
/// How many facts are searched for the one that a line repeats.
const REPEATS_BACK: usize = 32;
/// How Java begins to report the end of a thread, or its own.
const FATAL: [&str; 3] =
    ["Exception in thread ", "# A fatal error has been detected", "# There is insufficient memory"];
/// Known lines that are listed as errors too, whatever their level.
const QUOTED: [Kind; 3] = [Kind::NoZooKeeper, Kind::Unreachable, Kind::NoOffsets];
const CONFIG_HEADING: &str = "KafkaConfig values:";
static HEADING: LazyLock<Finder> = LazyLock::new(|| Finder::new(CONFIG_HEADING));

#[derive(Default)]
pub(crate) struct Entries {
    pub logs: Logs,
    /// With it, no line is read for its meaning.
    pub quote: Option<Quote>,
    /// Of the line that is being read.
    number: u32,
    /// Of the last entry.
    time: Millis,
    /// How often the file has had each warning at that time, by its hash.
    repeats: HashMap<u64, u64>,
    /// The program whose file this is, if not a broker's.
    program: Option<&'static str>,
    header: Option<Header>,
    /// Indices of the open file's streams.
    streams: Vec<usize>,
    /// The streams whose last entry goes on in the next lines.
    continued: Vec<(usize, Continued)>,
    /// Hashes of the known lines and the warnings so far: a log can hold a stretch twice.
    seen: HashSet<u64>,
    metadata: metadata::Dump,
}

enum Continued {
    Settings,
    /// A warning or an error of a node, with its notice if it is to be shown.
    Problem(Millis, Option<u32>, Option<Box<Notice>>),
}

impl Entries {
    /// Returns the file's index.
    pub(crate) fn open(&mut self, name: &str) -> usize {
        (self.header, self.streams, self.time) = (None, Vec::new(), 0);
        self.program = name.contains("connect.log").then_some("Kafka Connect");
        self.logs.files.push(File { name: name.to_owned(), ..File::default() });
        self.logs.files.len() - 1
    }

    pub(crate) fn close(&mut self) {
        self.end_entries(|_| true);
        self.streams.clone().into_iter().for_each(|stream| self.keep_ending(stream, true));
    }

    pub(crate) fn file(&mut self) -> &mut File {
        self.logs.files.last_mut().expect("a file is open")
    }

    fn place(&self) -> Place {
        let file = self.logs.files.len() - 1;
        Place { file, line: self.number, entry: self.logs.files[file].entries as u32 }
    }

    fn end_entries(&mut self, is_meant: impl Fn(usize) -> bool) {
        for (_, ended) in self.continued.extract_if(.., |(stream, _)| is_meant(*stream)) {
            if let Continued::Problem(.., Some(notice)) = ended {
                notice.add_to(&mut self.logs.notices);
            }
        }
    }

    pub(crate) fn line(&mut self, number: u32, line: &[u8]) {
        if let Some((quote, file)) = self.quote.as_mut().zip(self.logs.files.last()) {
            return quote.take(&file.name, number, line);
        }
        self.number = number;
        let line = layout::with_plain_spaces(line);
        if let Some(entry) = layout::plain(&line) {
            return self.entry_or_other(b"", &entry, &line);
        }
        if line.starts_with(b"\tat ") {
            return;
        }
        if let Some(record) = self.header.as_ref().and_then(|header| header.read(&line)) {
            return self.record(b"", &record);
        }
        if self.header.is_none() {
            self.header = Header::of(number, &line);
        }
        let line = layout::without_colours(&line);
        let (label, rest) = layout::split_prefix(&line);
        match exports::read(rest) {
            Some(records) => records.iter().for_each(|record| self.record(label, record)),
            None if exports::opens(rest) => self.broken_document(label, rest),
            None => self.entry_or_other(label, &layout::any(rest), rest),
        }
    }

    fn broken_document(&mut self, label: &[u8], text: &[u8]) {
        let pieces = exports::pieces(text);
        if pieces.len() > 1 && exports::breaks_off(text) {
            self.file().flaw = Some(Flaw::BreaksOff);
        }
        for piece in pieces {
            match exports::read(piece) {
                Some(records) => records.iter().for_each(|record| self.record(label, record)),
                None => self.entry_or_other(label, &layout::any(piece), piece),
            }
        }
    }

    fn record(&mut self, label: &[u8], record: &Record) {
        let label = if label.is_empty() { record.label.as_bytes() } else { label };
        let mut lines = record.text.lines().map(str::as_bytes);
        let first = lines.next().unwrap_or_default();
        let entry = match (layout::any(first), record.level) {
            (own @ Entry { time: Some(_), level: Some(_), .. }, _) => own,
            (_, Some(level)) => Entry { time: record.time, level: Some(level), text: first },
            (own, None) => Entry { time: own.time.or(record.time), ..own },
        };
        self.entry_or_other(label, &entry, first);
        lines.for_each(|line| self.other(label, line));
    }

    /// With a time and a level, a line is an entry. With only one of them it may continue another,
    /// or be no log at all, so it needs a known message or a level as its first word.
    fn entry_or_other(&mut self, label: &[u8], entry: &Entry, line: &[u8]) {
        let is_timed = |it: &usize| {
            self.logs.streams[*it].label == label && self.logs.streams[*it].clock.has_run()
        };
        let is_open = entry.time.is_some() || !self.streams.iter().any(is_timed);
        let is_quoted = line.trim_ascii_start().starts_with(b"#");
        if !is_open || is_quoted || self.is_settings(label) && entry.level.is_none() {
            return self.other(label, line);
        }
        let (node, found) = table::search(entry.text.trim_ascii());
        let first = line.trim_ascii_start();
        let first = Level::at_start(first.strip_prefix(b"[").unwrap_or(first));
        let is_entry = match found {
            _ if entry.time.is_some() && entry.level.is_some() => true,
            _ if first.is_some_and(|(_, rest)| rest.split(|it| *it == b' ').count() > 3) => true,
            Some(ref found) if table::is_exception(found) => false,
            Some(_) => entry.time.is_some() || entry.level.is_some() || node.is_some(),
            None => entry.time.is_some() && node.is_some(),
        };
        if is_entry { self.entry(label, entry, node, found) } else { self.other(label, line) }
    }

    fn is_settings(&self, label: &[u8]) -> bool {
        let is_own = |it: &usize| self.logs.streams[*it].label == label;
        self.continued.iter().any(|(it, what)| matches!(what, Continued::Settings) && is_own(it))
    }

    fn stream(&mut self, label: &[u8]) -> usize {
        let streams = &mut self.logs.streams;
        let own = &mut self.streams;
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
        self.logs.streams[stream].entries += 1;
        self.logs.streams[stream].last = time;
        let all = &mut self.logs.streams[stream].activity;
        match all.iter_mut().find(|(own, _)| *own == node) {
            Some((_, activity)) => activity.note(time),
            None => all.push((node, Activity::at(time))),
        }
    }

    fn entry(&mut self, label: &[u8], entry: &Entry, node: Option<u32>, found: Option<Found>) {
        let stream = self.stream(label);
        let time = match entry.time {
            Some(time) => self.logs.streams[stream].clock.read(time),
            None => Millis::from(self.number).min(DAY - 1),
        };
        let program = self.program.or_else(|| layout::other_program(entry.text));
        let (found, text) = (found.filter(|_| program.is_none()), entry.text.trim_ascii());
        let kind = found.as_ref().map(|found| found.kind);
        let is_foreign = program.is_some() || self.logs.streams[stream].launches(time, text);
        if is_foreign {
            self.file().entries += 1;
        } else {
            self.keep_ending(stream, kind.is_some_and(Kind::is_start));
            self.note_activity(stream, node, time);
        }
        if std::mem::replace(&mut self.time, time) != time {
            self.repeats.clear();
        }
        self.file().without_level += u64::from(entry.level.is_none());
        self.end_entries(|own| own == stream);
        let has_heading = || HEADING.find(&text[..text.len().min(200)]);
        let level = entry.level.unwrap_or(Level::Info);
        let is_told = level == Level::Error || kind.is_none_or(|it| QUOTED.contains(&it));
        if level > Level::Info || is_told && endings::has_error(text) {
            let is_new = is_told && self.is_new(text);
            let notice = is_new.then(|| {
                Box::new(Notice { kind, program, ..Notice::new(level, time, self.place(), text) })
            });
            self.continued.push((stream, Continued::Problem(time, node, notice)));
        } else if self.logs.streams[stream].config.is_none() && has_heading().is_some() {
            self.logs.streams[stream].config = Some((self.number, format!("{CONFIG_HEADING}\n")));
            self.continued.push((stream, Continued::Settings));
        }
        if let Some(found) = found.filter(|_| !is_foreign) {
            self.known(stream, node, time, text, found);
        }
    }

    /// A line that is no entry of its own.
    fn other(&mut self, label: &[u8], line: &[u8]) {
        if let Some((time, said)) = self.metadata.read(line) {
            let stream = self.stream(label);
            self.note_activity(stream, None, time);
            for (kind, values) in said {
                self.file().known += 1;
                let fact = Fact::new(kind, time, self.place(), stream, values);
                self.logs.facts.push(Fact { writer: Writer::MetadataLog, ..fact });
            }
            return;
        }
        self.outside(label, line);
        let (place, streams) = (self.place(), &mut self.logs.streams);
        match self.continued.iter_mut().find(|(stream, _)| streams[*stream].label == label) {
            Some((stream, Continued::Settings)) => {
                let config = streams[*stream].config.as_mut();
                if let Some((_, text)) = config.filter(|(_, text)| text.len() < LINE_MAX) {
                    text.extend([&*String::from_utf8_lossy(line), "\n"]);
                }
            }
            Some((stream, Continued::Problem(time, node, notice))) => {
                let (stream, time, node) = (*stream, *time, *node);
                let found = table::find_exception(line);
                if let Some(notice) = notice {
                    notice.add_line(line, place);
                    notice.kind = notice.kind.or(found.as_ref().map(|it| it.kind));
                }
                found.into_iter().for_each(|found| self.known(stream, node, time, line, found));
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
        found: Found,
    ) {
        self.file().known += 1;
        self.logs.streams[stream].is_kafka = true;
        self.logs.rows.insert(found.row);
        let Found { kind, values, more, .. } = found;
        let writer = node.map_or(Writer::Unknown, Writer::Node);
        if kind.is_repeated() {
            let mut earlier = self.logs.facts.iter_mut().rev().take(REPEATS_BACK);
            let same = earlier.find(|it| {
                (it.kind, it.stream, it.writer) == (kind, stream, writer) && it.values == values
            });
            let is_near = |it: &&mut Fact| (it.time..=it.until + REPEATS_WITHIN).contains(&time);
            if let Some(same) = same.filter(is_near) {
                (same.until, same.count) = (same.until.max(time), same.count.saturating_add(1));
                return;
            }
        }
        // The metadata log is a partition too, but its replicas are the controllers.
        let is_metadata = values.topic.as_deref() == Some("__cluster_metadata");
        let hash = self.seen.hasher().hash_one((stream, time, message));
        if !is_metadata && kind != Kind::Routine && self.seen.insert(hash) {
            for values in more.into_iter().chain([values]) {
                let fact = Fact::new(kind, time, self.place(), stream, values);
                self.logs.facts.push(Fact { writer, ..fact });
            }
        }
    }

    /// A line without a time or a level can have an error, or follow the last one of a process.
    fn outside(&mut self, label: &[u8], bytes: &[u8]) {
        let line = String::from_utf8_lossy(bytes);
        if line.contains("===> ") {
            let stream = self.stream(label);
            self.logs.streams[stream].is_launching = true;
        }
        let mut all =
            self.streams.iter().rev().take(1_000).map(|it| (*it, &self.logs.streams[*it]));
        let own = all.clone().find(|(_, it)| it.label == label);
        let own = own.or_else(|| all.find(|(_, it)| it.is_named_by(label, bytes)));
        // A collector may have put its time before the line.
        let line =
            crate::time::parse(bytes).and_then(|_| line.split_once("Z ")).map_or(&*line, |it| it.1);
        let Some((stream, _)) = own.filter(|_| !endings::continues(line)) else { return };
        let is_open = self
            .continued
            .iter()
            .any(|(it, what)| *it == stream && matches!(what, Continued::Problem(..)));
        let is_grave = || notices::entry(line).is_some_and(|it| it.is_grave());
        let is_fatal = FATAL.iter().any(|start| line.starts_with(start)) || !is_open && is_grave();
        let place = self.place();
        // An exception at the start of a line is that of the entry before it.
        if is_fatal || highwater_lookup::exception(line) != Some(line.trim()) {
            self.logs.streams[stream].follow(line, place);
        }
        if self.file().entries > 0 && (is_fatal || !is_open && endings::is_error(line)) {
            self.end_entries(|own| own == stream);
            let level = if is_fatal { Level::Error } else { Level::Info };
            let notice = Box::new(Notice::new(level, self.time, place, line.as_bytes()));
            self.continued.push((stream, Continued::Problem(self.time, None, Some(notice))));
        }
    }

    /// Makes facts of the lines since a stream's last entry, if that may have been the last of its
    /// process.
    fn keep_ending(&mut self, stream: usize, is_last: bool) {
        for (is_plain, place, text) in std::mem::take(&mut self.logs.streams[stream].after) {
            if is_last || !is_plain {
                let values = Values { text: text.into(), ..Values::default() };
                let time = self.logs.streams[stream].last;
                self.logs.facts.push(Fact::new(Kind::After, time, place, stream, values));
            }
        }
    }

    /// False for a warning that another file, or another stretch of this one, has had.
    fn is_new(&mut self, text: &[u8]) -> bool {
        let hash = self.seen.hasher().hash_one((self.time, text));
        let count = self.repeats.entry(hash).and_modify(|count| *count += 1).or_default();
        self.seen.insert(hash.wrapping_add(*count))
    }
}
