//! The words of a card: above its picture, below it, and at its foot.

use super::poster::{MARGIN, ROOM, WIDTH};
use super::{Setup, fitted};
use crate::look::text::shortened;
use crate::look::{LARGE, LINE};
use crate::picture::sketch::{Pen, rounded};
use crate::severity::Severity;
use crate::shapes::{Anchor, Rect};
use crate::svg::{Escaped, Num};
use highwater_explain::message::story::Step;
use highwater_explain::tour::{self, Stop, reading};
use highwater_explain::{Diagnosed, Verdict};
use highwater_protocol::PartitionId;
use highwater_protocol::Time;
use highwater_scenario::{notes, title};
use highwater_words::Lang;

/// From one line to the next.
const PITCH: f64 = 20.0;
/// Between a note's bar and its words.
const INDENT: f64 = 13.0;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CardTexts {
    pub title: String,
    pub headline: String,
    /// `None` where the reader is to find it.
    pub reason: Option<String>,
    /// What differs from an earlier run.
    pub compared: Option<String>,
    /// What each client saw, and the remarks that limit the truth of the headline.
    pub remarks: Vec<String>,
    /// The rows of the largest harm, each after its number and its time.
    pub rows: Vec<[String; 2]>,
    pub severity: Severity,
    pub setup: Setup,
    /// The address of the playground; empty if it has none.
    pub address: String,
    pub notes: Vec<Stop>,
}

impl CardTexts {
    /// With the script's own title, and without an address. The settings are those of `partition`.
    pub fn new(diagnosed: &Diagnosed, partition: PartitionId, lang: Lang) -> CardTexts {
        let verdict = Verdict::new(diagnosed, lang);
        let (mut answer, story) = (verdict.answer().into_iter(), verdict.story());
        let row = |step: &Step| match step.number {
            Some(number) => [format!("{number} · {}", step.time()), step.line()],
            None => [step.time(), step.line()],
        };
        let rest = story.table.rest.clone().map(|rest| [String::new(), rest]);
        let rows = story.table.steps.iter().map(row).chain(rest);
        CardTexts {
            title: title::for_others(&diagnosed.script, lang),
            headline: answer.next().unwrap_or_default(),
            reason: answer.next(),
            compared: None,
            remarks: answer.collect(),
            rows: rows.filter(|_| story.kind.is_some()).collect(),
            severity: Severity::of(diagnosed.assessment.tone()),
            setup: Setup::new(diagnosed, partition, lang),
            address: String::new(),
            notes: tour::of_notes(&notes::of(&diagnosed.script, &diagnosed.plan), lang),
        }
    }

    pub(super) fn lines(&self) -> impl Iterator<Item = &str> {
        let further = self.reason.iter().chain(&self.compared).chain(&self.remarks);
        [&self.headline].into_iter().chain(further).map(String::as_str)
    }

    /// The lines of a layout that has no room for remarks, each with its pen. All but the first
    /// have this `size`.
    pub(super) fn in_short(&self, size: f64) -> impl Iterator<Item = (&str, Pen<'static>)> {
        let first = (self.headline.as_str(), Pen::new(self.severity.class()).bold(20.0));
        let pen = Pen { size, ..Pen::new("f-ink") };
        // Beside a second run there is no room for the reason.
        let further = self.compared.as_ref().or(self.reason.as_ref()).into_iter();
        [first].into_iter().chain(further.map(move |line| (line.as_str(), pen)))
    }

    /// The title and the verdict, and where they end.
    pub(super) fn heading(&self) -> (String, f64) {
        let mut markup = fitted(Pen::new("f-ink").bold(20.0), (MARGIN, 36.0), ROOM, &self.title);
        let first = Pen::new(self.severity.class()).bold(LARGE);
        let further = Pen { size: LARGE, ..Pen::new("f-muted") };
        let (mut x, mut y) = (ROOM, 38.0);
        for (index, sentence) in self.lines().enumerate() {
            let (pen, sentence) =
                (if index == 0 { first } else { further }, sentence.replace('`', ""));
            for line in lines(pen, &sentence, ROOM) {
                if x + pen.width(line) > ROOM {
                    (x, y) = (0.0, y + PITCH);
                }
                markup += &pen.write((MARGIN + x, y), line);
                x += pen.width(line) + 4.0;
            }
        }
        (markup + "\n", y + 16.0)
    }

    /// The rows below `top`, and their height. They belong to the reason, and to one run.
    pub(super) fn table(&self, top: f64) -> (String, f64) {
        let rows = self.rows.iter().filter(|_| self.reason.is_some() && self.compared.is_none());
        let (time, words) = (Pen::new("f-muted"), Pen::new("f-ink"));
        let indent = rows.clone().map(|[label, _]| time.width(label)).fold(0.0, f64::max) + INDENT;
        let (mut markup, mut y) = (String::new(), top);
        for [label, text] in rows {
            if !label.is_empty() {
                markup += &time.write((MARGIN, y + LINE), label);
            }
            for line in lines(words, &text.replace('`', ""), ROOM - indent) {
                y += LINE;
                markup += &words.write((MARGIN + indent, y), line);
            }
            y += 4.0;
        }
        (markup, y - top)
    }

    pub(super) fn footer(&self, time: Time, y: f64, lang: Lang) -> String {
        let (x, pen) = (highwater_words::tour(lang), Pen::new("f-muted"));
        let address = self.address.split_once("://").map_or("", |(_, rest)| rest);
        let address = address.trim_end_matches("index.html").trim_end_matches('/');
        let address = shortened(address, pen.size, false, ROOM / 3.0);
        let rest = format!(" · {} · {}", self.setup.in_short(), x.at(&reading(time)));
        format!(
            "<text class=\"f-muted\" x=\"{}\" y=\"{}\">{}{}</text>\n{}\n",
            Num(MARGIN),
            Num(y),
            x.simulated("<tspan class=\"f-accent f-solid f-b\">Highwater</tspan>"),
            Escaped(&rest),
            pen.anchored(Anchor::End).write((WIDTH - MARGIN, y), &address),
        )
    }
}

/// The words of a stop below `top`, and their height. A label sets them apart from the verdict.
pub(super) fn told(stop: Option<&Stop>, top: f64) -> (String, f64) {
    let Some(Stop { label, text, .. }) = stop else { return (String::new(), 0.0) };
    let (pen, x) = (Pen { size: LARGE, ..Pen::new("f-ink") }, MARGIN + INDENT);
    let (mut markup, mut y) = (Pen::new("f-muted").write((x, top + 17.0), label), top + 17.0);
    for line in lines(pen, text, ROOM - INDENT) {
        y += PITCH;
        markup += &pen.write((x, y), line);
    }
    let bar = Rect::from_edges(MARGIN, top + 4.0, MARGIN + 3.0, y + 6.0);
    (markup + &rounded("f-solid f-ink", bar, 0.0) + "\n", bar.bottom() - top)
}

/// A word that is longer than a line, such as an address, breaks anywhere.
fn lines<'a>(pen: Pen, mut text: &'a str, room: f64) -> Vec<&'a str> {
    let mut all = Vec::new();
    loop {
        if let Some(rest) = pen.wrap(text, room, usize::MAX) {
            return [all, rest].concat();
        }
        let fitting = text.char_indices().take_while(|(at, _)| pen.width(&text[..*at]) <= room);
        let (line, rest) = text.split_at(fitting.last().map_or(text.len(), |(at, _)| at));
        all.push(line);
        text = rest;
    }
}
