//! What went wrong in a plot's partition: first the verdict's harm, then what else there is.

use crate::account::{Outage, PartitionAccount, Records};
use crate::charts::model::{Gap, Marks, Plot, Subject, overlap, split};
use crate::harm::{self, Label, Point};
use crate::look::Tone;
use crate::scale::length_label;
use crate::shapes::Class;
use crate::words::says;
use highwater_protocol::order;
use highwater_sim::ledger::harms::{Kind, Owner};
use highwater_sim::ledger::{DELAY, Interval, merged};
use highwater_words::{Lang, count};
use std::cmp::Reverse;

pub(super) fn add(plot: &mut Plot, lang: Lang) {
    let subject = plot.subject.clone();
    let (words, own) = (subject.names.words, subject.own_account());
    if let Some(own) = own {
        let point = subject.account.and_then(|it| it.point.as_ref());
        let point = point.and_then(|it| Some((it, it.label(Some(subject.id()), lang)?)));
        let kind = point.as_ref().map(|(point, _)| point.harm.kind);
        match point {
            Some((point, label)) if own.point.is_empty() => add_lasting(plot, own, point, label),
            Some((point, label)) => add_point(plot, own, point.harm.kind, label),
            None => {}
        }
        add_others(plot, own, kind);
        add_gaps(plot, own);
    }
    // Beside a harm, truncations only distract.
    if own.is_none_or(|own| own.lost.is_empty())
        && subject.account.is_none_or(|it| it.point.is_none())
    {
        let cuts = truncations(&subject);
        plot.marks.extend(marks(
            &subject,
            (Class::Cut, Class::CutMark),
            Tone::Muted,
            &cuts,
            &|n| words.truncated(n),
        ));
    }
    // So that every mark is within the scale.
    let highest =
        plot.marks.iter().flat_map(|it| &it.records).filter(|it| it.written.1 <= subject.window.1);
    plot.extent.1 =
        highest.filter_map(|it| it.offsets).fold(plot.extent.1, |high, it| high.max(it.1));
}

/// Says "0 lost" where the earlier run lost records, if the later one lost none.
pub(super) fn add_cure(before: &Plot, after: &mut Plot) {
    let lost =
        before.marks.iter().find(|it| before.subject.is_earlier && it.classes.0 == Class::Lost);
    let is_cured = after
        .subject
        .own_account()
        .is_some_and(|own| own.lost.is_empty() && own.at_risk.is_empty());
    let Some(lost) = lost.filter(|_| is_cured) else { return };
    let time = lost.records[0].until.min(after.subject.window.1);
    let (records, texts) =
        (vec![Records::at(time, 0, None)], vec![after.subject.names.words.mark_lost("0")]);
    // It is the point of the comparison, so it gets its place before an outage's label.
    after.gaps.iter_mut().for_each(|gap| gap.is_point = false);
    let place = after.marks.iter().filter(|it| it.is_point).count();
    let classes = (Class::Track, Class::Track);
    after.marks.insert(place, Marks { classes, records, texts, tone: Tone::Ink, is_point: true });
}

/// The classes of the records with a harm, and of their label's box.
fn classes(kind: Kind) -> (Class, Class) {
    match kind {
        Kind::Lost => (Class::Lost, Class::LostMark),
        Kind::AtRisk => (Class::AtRisk, Class::AtRiskMark),
        Kind::Failed => (Class::Failed, Class::FailedMark),
        Kind::Skipped | Kind::Unwritten => (Class::Skipped, Class::SkippedMark),
        Kind::Repeated | Kind::WrittenAgain => (Class::Repeated, Class::RepeatedMark),
        Kind::Aborted => (Class::Aborted, Class::AbortedMark),
        Kind::Hanging | Kind::Exposed => (Class::Misdecided, Class::MisdecidedMark),
        Kind::Reordered | Kind::ProcessedOutOfOrder => (Class::Reordered, Class::ReorderedMark),
        Kind::Behind => (Class::Lag, Class::HarmMark),
        _ if harm::tone(kind) == Tone::Reader => (Class::Misread, Class::HarmMark),
        _ => (Class::Harmed, Class::HarmMark),
    }
}

/// Those of `all` that are in the window, named after their number.
fn marks(
    subject: &Subject,
    classes: (Class, Class),
    tone: Tone,
    all: &[Records],
    name: &dyn Fn(&str) -> String,
) -> Option<Marks> {
    let mut records = all.to_vec();
    records.retain(|it| it.until >= subject.window.0 && it.written.0 <= subject.window.1);
    let texts = vec![name(&count(records.iter().map(|it| it.count).sum::<u64>()))];
    (!records.is_empty()).then_some(Marks { classes, records, texts, tone, is_point: false })
}

fn add_point(plot: &mut Plot, own: &PartitionAccount, kind: Kind, label: Label) {
    let names = plot.subject.names;
    let name = |figure: &str| harm::name(kind, figure, names.words);
    let Some(mut marks) = marks(&plot.subject, classes(kind), label.tone, &own.point, &name) else {
        return;
    };
    if marks.records.len() == own.point.len() {
        marks.texts = label.texts;
    }
    if own.groups.len() > 1 && kind.owner() == Owner::Group {
        marks.texts.insert(0, says(names.words, names.group(own.groups[0].group), &marks.texts[0]));
    }
    plot.marks.push(Marks { is_point: true, ..marks });
}

/// A harm that consists of times. The longest has the label.
fn add_lasting(plot: &mut Plot, own: &PartitionAccount, point: &Point, mut label: Label) {
    let (subject, names) = (&plot.subject, plot.subject.names);
    let mut spans = merged(point.parts(Some(subject.id())).map(|(part, _)| part.when).collect());
    spans.retain(|span| span.0 <= subject.window.1 && subject.window.0 < span.1);
    order::sort_by_key(&mut spans, |span| Reverse(span.1.since(span.0)));
    let Some((longest, others)) = spans.split_first() else { return };
    let only = |all: &[Outage]| {
        all.iter()
            .find(|it| overlap(it.interval, *longest) && it.only.len() == 1)
            .map(|it| it.only[0])
    };
    let client = match point.harm.kind {
        Kind::Writes => only(&own.no_writes).map(|index| names.producer(index)),
        Kind::Reads | Kind::Idle => only(&own.no_reads).map(|index| names.reader(index)),
        _ => None,
    };
    if let Some(client) = client {
        label.texts.insert(0, says(names.words, client, &label.texts[0]));
    }
    plot.gaps.push(Gap { span: *longest, texts: label.texts, is_point: true });
    plot.gaps.extend(others.iter().map(|span| Gap {
        span: *span,
        texts: vec![length(*span)],
        is_point: false,
    }));
}

fn length((from, to): Interval) -> String {
    length_label(to.since(from))
}

/// The harms to records, other than the verdict's.
fn add_others(plot: &mut Plot, own: &PartitionAccount, point: Option<Kind>) {
    let names = plot.subject.names;
    let mut add = |kind, all: &[Records], group: Option<&str>| {
        let name = |figure: &str| {
            let text = harm::name(kind, figure, names.words);
            group.map_or(text.clone(), |group| says(names.words, group, text))
        };
        let tone = if kind == Kind::Aborted { Tone::Muted } else { harm::tone(kind) };
        plot.marks.extend(marks(&plot.subject, classes(kind), tone, all, &name));
    };
    let kinds = own.by_kind().into_iter().filter(|(kind, _)| Some(*kind) != point);
    let (grave, lesser): (Vec<_>, Vec<_>) = kinds.partition(|(kind, _)| *kind <= Kind::Missed);
    grave.into_iter().for_each(|(kind, all)| add(kind, all, None));
    for (rank, group) in own.groups.iter().enumerate().take(2) {
        let name = (own.groups.len() > 1).then(|| names.group(group.group));
        let kinds =
            group.by_kind().into_iter().filter(|(kind, _)| rank > 0 || Some(*kind) != point);
        kinds.for_each(|(kind, all)| add(kind, all, name));
    }
    lesser.into_iter().for_each(|(kind, all)| add(kind, all, None));
}

/// Outages of writes, and then those of reads at other times.
fn add_gaps(plot: &mut Plot, own: &PartitionAccount) {
    let (names, window) = (plot.subject.names, plot.subject.window);
    for (kind, all) in [(Kind::Writes, &own.no_writes), (Kind::Reads, &own.no_reads)] {
        let before = plot.gaps.len();
        for Outage { interval: span, only } in all.iter().filter(|it| overlap(it.interval, window))
        {
            if plot.gaps[..before].iter().any(|gap| overlap(gap.span, *span)) {
                continue;
            }
            let mut text = harm::name(kind, &length(*span), names.words);
            if let Some((first, more)) = only.split_first() {
                let name = if kind == Kind::Writes {
                    names.producer(*first)
                } else {
                    names.reader(*first)
                };
                let who = if more.is_empty() {
                    name.to_owned()
                } else {
                    format!("{name} +{}", more.len())
                };
                text = says(names.words, who, text);
            }
            plot.gaps.push(Gap { span: *span, texts: vec![text, length(*span)], is_point: false });
        }
        order::sort_by_key(&mut plot.gaps[before..], |it| Reverse(it.span.1.since(it.span.0)));
    }
    if plot.gaps.is_empty() && plot.marks.is_empty() {
        let stuck = own.stuck.iter().filter(|it| overlap(**it, window) && it.1.since(it.0) > DELAY);
        plot.gaps.extend(stuck.map(|span| Gap {
            span: *span,
            texts: split(names.words.nothing_commits),
            is_point: false,
        }));
    }
}

/// What was cut from the replicas' logs, in the order of time.
fn truncations(subject: &Subject) -> Vec<Records> {
    let cuts = subject.partition.replicas.iter().flat_map(|replica| {
        // A log that went with its disk was not truncated, and its lane says so.
        let is_offline = |time| {
            replica.states.iter().rfind(|own| own.0 <= time).is_some_and(|own| own.1.offline)
        };
        replica.truncations.iter().filter(move |own| !is_offline(own.0))
    });
    let cuts = cuts.filter(|(.., count)| *count > 0).map(|(time, to, count)| {
        Records::at(*time, u64::from(*count), Some((*to, to + i64::from(*count))))
    });
    let mut cuts: Vec<Records> = cuts.collect();
    order::sort_by_key(&mut cuts, |cut| cut.until);
    // Replicas that drop the same records at about the same time drop them once.
    cuts.dedup_by(|next, kept| {
        next.offsets == kept.offsets && next.until.since(kept.until) <= DELAY
    });
    cuts
}
