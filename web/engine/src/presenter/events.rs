//! The list of events, and explanations of them.

use super::Snapshot;
use crate::filter::{Listing, filter_of};
use crate::view::{Asked, EventRow, Events, Evidence, Present, View, Why};
use highwater_chart::is_recovery;
use highwater_explain::message::errors::meaning;
use highwater_explain::message::story::StoryWriter;
use highwater_explain::why::{Reason, Subject, in_order, references};
use highwater_protocol::{Event, Time};
use highwater_sim::{TraceEvent, WorldEvent};
use std::rc::Rc;

/// Most rows drawn at once, around the instant shown.
const ROWS_MAX: usize = 240;
/// The window of rows moves in steps of this many, so that rows stay where they are for a while.
const ROWS_STEP: usize = 80;

/// The index of the first row to draw, from the number of rows before the instant shown.
pub(crate) fn first_row(past: usize) -> usize {
    past.saturating_sub(ROWS_MAX / 2) / ROWS_STEP * ROWS_STEP
}

impl Snapshot<'_> {
    /// Some of the events listed, from the `first` on.
    pub(crate) fn events(&self, listing: &Listing, first: usize) -> View {
        let (facts, writer) = (self.done.facts(), self.done.fact_writer(self.lang));
        let end = listing.indices.len().min(first + ROWS_MAX);
        let row = |place| {
            let (id, fact) = &facts[listing.index(place)?];
            Some(Rc::new(EventRow {
                time: fact.time,
                asked: Asked::Fact(*id),
                kind: filter_of(&fact.event),
                is_recovery: self.is_recovery(&fact.event),
                sentence: writer.sentence(*id, fact),
                cause: writer.cause(*id, fact),
            }))
        };
        let time = |place: usize| listing.index(place).map(|fact| facts[fact].1.time);
        View::Events(Events {
            count: [listing.indices.len(), facts.len()],
            first,
            rows: (first..end).filter_map(row).collect(),
            earlier: first.checked_sub(1).and_then(time).map(|time| (first, time)),
            later: time(end).map(|time| (listing.indices.len() - end, time)),
        })
    }

    fn is_recovery(&self, event: &TraceEvent) -> bool {
        let actions = &self.done.run.schedule().actions;
        match event {
            TraceEvent::World(WorldEvent::Action(index)) => {
                is_recovery(&actions[*index as usize].action)
            }
            TraceEvent::World(WorldEvent::ProcessUp) => true,
            TraceEvent::Node(event) => matches!(event, Event::BrokerUnfenced { .. }),
            TraceEvent::World(_) => false,
        }
    }

    /// The place of the instant shown in the list.
    pub(crate) fn present(&self, listing: &Listing, past: usize) -> View {
        let last = past.checked_sub(1).and_then(|last| listing.index(last));
        View::Present(Present { past, time: last.map(|fact| self.done.facts()[fact].1.time) })
    }

    /// Explains what the reader asked about, or else the last event up to the instant shown.
    pub(crate) fn why(&self, asked: Option<Asked>) -> View {
        let Some(shown) = self.done.why(self.time, self.partition, asked) else {
            return View::Nothing;
        };
        let (explanation, sentences) = (shown.explanation, self.done.sentences(self.lang));
        let subject = &explanation.subject;
        let way = |(asked, subject): (Asked, &Subject)| (subject.time, asked);
        let evidence = |reasons: &[Reason], end: Time| -> Evidence {
            // A reason with a fact of its own links to it.
            let line = |similar: Vec<&Reason>| {
                let place = similar[0].time.zip(similar[0].fact);
                let place = place.filter(|(time, _)| *time != subject.time);
                (sentences.together(&similar), place.map(|(time, fact)| (time, Asked::Fact(fact))))
            };
            in_order(reasons, end).into_iter().map(line).collect()
        };
        let writer = self.done.diagnosed().map(|it| StoryWriter::new(it, &sentences));
        let section = writer.as_ref().map(|writer| writer.of_subject(subject));
        let steps = section.filter(|it| !it.heading.is_empty()).map(|section| {
            let (rows, reasons): (Vec<_>, Vec<_>) = section.rows.into_iter().unzip();
            let mut steps = self.steps(&rows, Vec::new());
            for ((step, row), reasons) in steps.steps.iter_mut().zip(&rows).zip(&reasons) {
                step.evidence = evidence(reasons, row.when().1);
            }
            steps
        });
        // The reason above has said these already, unless they lead somewhere.
        let nearest = explanation.nearest().concat();
        let mut others = explanation.reasons.clone();
        others.retain(|it| steps.is_none() && (it.fact.is_some() || !nearest.contains(&it)));
        let sources = references(&explanation.reasons, &explanation.features).into_iter();
        View::Why(Why {
            time: subject.time,
            later: subject.time > self.time,
            place: shown.place,
            before: shown.before.map(way),
            after: shown.after.map(way),
            subject: sentences.subject(subject),
            reason: match &writer {
                Some(writer) => writer.main_reason(explanation),
                None if subject.harms().is_empty() => sentences.nearest(explanation),
                None => highwater_words::texts(self.lang).cause.pending.to_owned(),
            },
            steps,
            error: subject.what.error().map(|error| meaning(error, self.lang).into()),
            evidence: evidence(&others, subject.time),
            sources: sources.map(|page| (page.url(), page.title())).collect(),
        })
    }
}
