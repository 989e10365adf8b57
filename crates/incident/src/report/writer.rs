//! Names, times and lists as a report writes them, and what it says about the logs themselves.

use super::LineReport;
use crate::fact::{self, Place};
use crate::history::Incident;
use crate::history::partitions::Partition;
use crate::read::Notice;
use crate::time::{self, Millis};
use highwater_explain::message::figures::{coarse_instant, rough_duration};
use highwater_protocol::{Micros, Time};
use highwater_words::{IncidentTexts, Lang, count, texts};
use std::collections::BTreeSet;

/// A longer list ends with a count.
const NAMES_MAX: usize = 3;

pub(crate) struct Writer<'a> {
    pub incident: &'a Incident,
    pub t: &'static IncidentTexts,
    pub lang: Lang,
    /// The errors that can be the cause of a stop, by their last time.
    pub stops: Vec<&'a Notice>,
}

impl<'a> Writer<'a> {
    pub(crate) fn new(incident: &'a Incident, lang: Lang) -> Writer<'a> {
        let may_stop = |it: &&Notice| it.ends_a_process() || it.is_about_a_disk();
        let mut stops: Vec<&Notice> = incident.logged.values().filter(may_stop).collect();
        stops.sort_by_key(|it| it.until);
        Writer { incident, t: texts(lang).incident, lang, stops }
    }

    /// `broker 2`
    pub(crate) fn node(&self, id: Option<u32>) -> String {
        let cluster = &self.incident.cluster;
        match id {
            Some(id) if cluster.controllers.contains(&id) && !cluster.brokers.contains(&id) => {
                self.t.controller(&id.to_string())
            }
            Some(id) => self.t.broker(&id.to_string()),
            None => self.t.some_broker.to_owned(),
        }
    }

    /// `a, b and c`, or `a, b and 7 more`.
    pub(crate) fn list(&self, names: impl IntoIterator<Item = String>) -> String {
        self.list_with(names.into_iter().collect(), IncidentTexts::and_more)
    }

    fn list_with(
        &self,
        names: Vec<String>,
        more: fn(&IncidentTexts, &str, &str) -> String,
    ) -> String {
        let comma = if self.lang == Lang::En { ", " } else { "、" };
        match &names[..] {
            [first, second, rest @ ..] if names.len() > NAMES_MAX => {
                more(self.t, &format!("{first}{comma}{second}"), &count(rest.len()))
            }
            [most @ .., last] if !most.is_empty() => {
                texts(self.lang).why.and(&most.join(comma), last)
            }
            _ => names.concat(),
        }
    }

    pub(crate) fn partitions<'p>(&self, all: impl IntoIterator<Item = &'p Partition>) -> String {
        // Missing lines can be about others.
        self.list_with(all.into_iter().map(Partition::name).collect(), IncidentTexts::and_at_least)
    }

    /// Kafka's own topics come last.
    pub(crate) fn by_name(&self) -> impl Iterator<Item = &'a Partition> {
        let all = &self.incident.partitions;
        [false, true]
            .into_iter()
            .flat_map(|is_own| all.iter().filter(move |it| it.topic.starts_with("__") == is_own))
    }

    /// The names of some partitions, if there are any.
    pub(crate) fn those(&self, is: impl Fn(&Partition) -> bool) -> Option<String> {
        let names = self.partitions(self.by_name().filter(|it| is(it)));
        (!names.is_empty()).then_some(names)
    }

    /// The first file that wasn't read in full, and the names of the others.
    pub(crate) fn flaws(&self) -> Vec<String> {
        let mut all = self.incident.files.iter().filter(|file| file.flaw.is_some());
        let first = all.next().and_then(|file| flaw(file, self.lang));
        let others = self.list(all.map(|file| file.name.clone()));
        first.into_iter().chain((!others.is_empty()).then(|| self.t.more_unread(&others))).collect()
    }

    pub(crate) fn has_times(&self) -> bool {
        self.incident.has_times()
    }

    /// To the second, with its date if the logs span several.
    pub(crate) fn time(&self, time: Millis) -> String {
        let (from, to) = self.incident.span;
        match [to, time].iter().all(|it| it / time::DAY == from / time::DAY)
            || !time::has_date(from)
        {
            _ if !self.has_times() => texts(self.lang).page.log_line(&time.to_string()),
            true => time::clock(time),
            false => format!("{} {}", time::date(time), time::clock(time)),
        }
    }

    pub(crate) fn since_start(&self, time: Millis) -> u64 {
        (time - self.incident.span.0).max(0) as u64 * 1_000
    }

    pub(crate) fn source(&self, place: Place) -> LineReport {
        LineReport { file: self.incident.files[place.file].name.clone(), line: place.line }
    }

    pub(crate) fn scope(&self) -> String {
        let Incident { files, span, .. } = self.incident;
        let known: u64 = files.iter().map(|file| file.known).sum();
        let all: u64 = files.iter().map(|file| file.entries).sum();
        let (from, to) = (time::exact(span.0), self.time(span.1));
        let from = &from[if time::has_date(span.0) { 0 } else { 11 }..19];
        match self.has_times() {
            true => self.t.scope(from, &to, &count(known), &count(all.max(known))),
            false => self.t.scope_without_times(&count(known), &count(all.max(known))),
        }
    }

    /// What the logs lack, and what had to be corrected.
    pub(crate) fn unknown(&self) -> Vec<String> {
        let (incident, t) = (self.incident, self.t);
        let ids = incident.small_ids();
        let mut all = Vec::new();
        let mut tell = |names: String, sentence: fn(&IncidentTexts, &str) -> String| {
            all.extend((!names.is_empty()).then(|| sentence(t, &names)));
        };
        let missing = ids.keys().filter(|id| !incident.activity.contains_key(id));
        tell(self.list(missing.map(|id| self.node(Some(*id)))), IncidentTexts::missing_node);
        let unset = incident.partitions.iter().filter(|it| it.min_isr.is_empty());
        let topics: BTreeSet<String> =
            unset.filter(|it| !it.states.is_empty()).map(|it| it.topic.clone()).collect();
        tell(self.list(topics), IncidentTexts::no_minimum);
        let explained: BTreeSet<usize> = incident.notices.iter().map(|it| it.place.file).collect();
        let files = incident.files.iter().zip(&incident.cluster.setup.files).enumerate();
        let unused = files.filter(|(index, (file, read))| {
            file.is_other
                && file.flaw.is_none()
                && read.format.is_none()
                && !explained.contains(index)
        });
        tell(self.list(unused.map(|(_, (file, _))| file.name.clone())), IncidentTexts::unused);
        all.extend(incident.files.iter().filter_map(|file| flaw(file, self.lang)));
        all.extend(incident.holes.first().map(|hole| t.holes(&self.time(hole.span.0))));
        all.extend(self.gaps());
        all.extend((incident.unordered > 0).then(|| t.unordered(&count(incident.unordered))));
        all.extend(incident.repeated.map(|hour| t.hour_repeats(&self.time(hour + time::HOUR))));
        all.extend(incident.skews.iter().map(|(writer, skew)| self.skew(*writer, *skew)));
        all.extend((incident.anonymous > 0).then(|| t.anonymous(&count(incident.anonymous))));
        let large = ids.iter().filter(|(real, id)| **real != u32::from(id.0));
        all.extend(large.map(|(real, id)| t.renumbered(&real.to_string(), &id.to_string())));
        all
    }

    fn gaps(&self) -> Option<String> {
        let Incident { partitions, span, .. } = self.incident;
        let first = |partition: &Partition| partition.gaps(span.1).first().map(|gap| gap.0);
        let time = partitions.iter().filter_map(first).min()?;
        let names = self.partitions(partitions.iter().filter(|it| first(it).is_some()));
        Some(self.t.gaps(&names, &self.time(time)))
    }

    fn skew(&self, writer: fact::Writer, skew: Millis) -> String {
        let node = writer.node().map_or(self.t.metadata_log.to_owned(), |id| self.node(Some(id)));
        // A difference of zones is a round number, whatever the nodes' delays.
        let unit = if skew.abs() > time::HOUR / 6 { time::HOUR / 60 } else { 1 };
        let rounded = length((skew.abs() + unit / 2) / unit * unit);
        match skew > 0 {
            true => self.t.clock_ahead(&node, &rounded),
            false => self.t.clock_behind(&node, &rounded),
        }
    }
}

/// `6.2 s` or `14.5 min`
pub(crate) fn length(millis: Millis) -> String {
    match millis.max(0) as u64 * 1_000 {
        short @ ..600_000_000 => rough_duration(Micros(short)),
        long => coarse_instant(Time(long)),
    }
}

pub(crate) fn flaw(file: &fact::File, lang: Lang) -> Option<String> {
    let t = texts(lang).incident;
    Some(match file.flaw? {
        fact::Flaw::BreaksOff => t.damaged(&file.name),
        fact::Flaw::Compressed(program) => t.compressed(&file.name, program),
        fact::Flaw::Password => t.has_password(&file.name),
        fact::Flaw::ZeroBytes => {
            format!("{}: {}", file.name, highwater_import::Problem::ZeroBytes.message(lang))
        }
        fact::Flaw::Unreadable => t.not_read(&file.name),
    })
}
