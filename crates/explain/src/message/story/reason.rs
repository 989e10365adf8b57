//! The reason of a harm or of one event: the sentence of its largest row, or of its rule.

use highwater_protocol::group::GroupId;
use highwater_protocol::{Micros, Time};
use highwater_sim::ledger::harms::{Figure, Kind};
use highwater_sim::waits::WaitKind;
use highwater_words::count;

use super::StoryWriter;
use super::blocks::Place;
use crate::diagnosis::rows::{Blocker, Row, Until, Waited, largest, main_wait};
use crate::diagnosis::{RootCause, Rule, leading_wait};
use crate::figures::rough_duration;
use crate::message::families;
use crate::message::waits::paragraph;
use crate::message::why::value;
use crate::why::{Explanation, Setting, Source, StageKind};

impl StoryWriter<'_> {
    /// The words of a rule that decided what became of records. `None` if it has none.
    pub(super) fn ruling(&self, cause: &RootCause) -> Option<String> {
        let is_of_records = cause.wait.is_none() || cause.bug.is_some();
        Some(paragraph(families::words(self, cause).filter(|_| is_of_records)?))
    }

    /// The reason of one harm.
    pub fn reason_for(&self, kind: Kind) -> Option<String> {
        let causes = self.diagnosis.causes(Some(kind));
        let reason = self.reason(kind, self.diagnosis.rows(Some(kind)), causes)?;
        Some(match self.diagnosis.share_of_reason(kind) {
            Some(share) => self.reasons().share(&count(share), &reason),
            None => reason,
        })
    }

    fn reason(&self, kind: Kind, rows: &[Row], causes: &[RootCause]) -> Option<String> {
        let t = self.reasons();
        if let Some(linger) = self.lingering(kind) {
            return Some(t.lingers(&rough_duration(linger)));
        }
        // Records that a producer gave up have their own row.
        let failure = largest(rows).filter(|_| kind == Kind::Failed).map(|row| self.claim(row));
        let Some(waited) = leading_wait(kind, rows, causes) else {
            let ruling = causes.iter().find_map(|cause| self.ruling(cause));
            let wait = || Some(self.block(main_wait(rows)?.waited()?, Place::LineTwo));
            return ruling.or(failure).or_else(wait);
        };
        let consequence = match kind {
            Kind::Failed => failure,
            Kind::Repeated => Some(t.not_committed.to_owned()),
            Kind::Lost => Some(t.never_sent.to_owned()),
            _ => None,
        };
        let sentence = self.block(
            waited,
            if consequence.is_some() { Place::BeforeConsequence } else { Place::LineTwo },
        );
        Some(paragraph([sentence].into_iter().chain(consequence)))
    }

    /// A producer's `linger.ms`, if that is most of a latency that exceeds its limit.
    fn lingering(&self, kind: Kind) -> Option<Micros> {
        let impact = self.harms().impacts.iter().find(|impact| impact.kind == kind)?;
        let Figure::Limit(measured) = impact.figure else { return None };
        matches!(kind, Kind::P99Limit | Kind::LatencyLimit).then_some(())?;
        let linger = self.run().schedule().producers[usize::from(impact.of)].config.linger_ms;
        (measured.is_too_high() && 2 * linger.0 > measured.amount()).then_some(linger)
    }

    /// The reason of a harm's part or of a wait is made as that of a whole harm. Any other event
    /// has its faults and its nearest reason.
    pub fn main_reason(&self, explanation: &Explanation) -> String {
        let subject = &explanation.subject;
        let rows = self.why.rows_of_subject(subject);
        let reason = match self.diagnosis.kind_of(subject) {
            Some(kind) => {
                self.reason(kind, &rows, &self.why.causes_for(self.diagnosis, kind, subject))
            }
            None => main_wait(&rows).and_then(Row::waited).map(|it| self.block(it, Place::LineTwo)),
        };
        reason.unwrap_or_else(|| self.sentences.nearest(explanation))
    }

    /// The sentence of the wait that held a client up at an instant.
    pub(crate) fn reason_at(&self, time: Time) -> Option<String> {
        let rows = self.diagnosis.harms.iter().flat_map(|harm| &harm.rows);
        let then = rows.filter(|row| row.times.iter().any(|it| (it.0..it.1).contains(&time)));
        Some(self.block(then.filter_map(Row::waited).find(|it| it.block.is_known())?, Place::Row))
    }

    /// The key of the setting that decided the first harm.
    pub(super) fn deciding_setting(&self) -> Option<&'static str> {
        let kind = self.diagnosis.first_kind();
        let (rows, causes) = (self.diagnosis.rows(kind), self.diagnosis.causes(kind));
        if kind.and_then(|kind| self.lingering(kind)).is_some() {
            return Some("linger.ms");
        }
        if let Some(waited) = kind.and_then(|kind| leading_wait(kind, rows, causes)) {
            let is_of_acks = kind == Some(Kind::Lost);
            return if is_of_acks { Some("acks") } else { setting_of(waited) };
        }
        let cause = causes.first()?;
        let of_reason = cause.reason.as_ref().and_then(|reason| reason.settings.first());
        let of_stage = cause.stage.as_ref().and_then(|stage| stage.setting.as_ref());
        match (cause.rule, cause.stage.as_ref().map(|stage| stage.kind)) {
            (Rule::NoIdempotence, _) => Some("enable.idempotence"),
            (Rule::Pace, _) => Some("process.time"),
            (_, Some(StageKind::NeverWritten)) => Some("acks"),
            _ => of_reason.or(of_stage).map(|setting| setting.key),
        }
    }

    /// That a group has more members than its topic has partitions.
    pub(crate) fn idle_members(&self, group: GroupId) -> Option<String> {
        let partitions = self.run().history().groups[usize::from(group.0)].partitions.len();
        let idle = self.run().schedule().members(group).count().saturating_sub(partitions);
        (idle > 0).then(|| self.reasons().idle_members(&count(idle), &count(partitions)))
    }

    /// `retention.ms (20 s)`
    pub(crate) fn setting(&self, setting: &Setting) -> String {
        let key = match setting.source {
            Source::Client(node) => self.sentences.key(node, setting.key),
            _ => setting.key,
        };
        self.sentences.story().setting(key, &value(setting))
    }

    /// A clause as a sentence.
    pub(crate) fn closed(&self, clause: String) -> String {
        clause + self.sentences.full_stop()
    }
}

fn setting_of(waited: &Waited) -> Option<&'static str> {
    let block = &waited.block;
    let mut waits = block.rule().into_iter().chain(&block.besides);
    let of_rule = waits.find_map(|wait| match wait.kind {
        WaitKind::MinIsr => Some("min.insync.replicas"),
        WaitKind::DiskFull => Some("disk.size"),
        WaitKind::Processing => Some("process.time"),
        _ => None,
    });
    match (&block.by, waited.until.first()) {
        (Blocker::Pace { .. }, _) => Some("process.time"),
        (_, Some(Until::Timer(wait))) => of_rule.or(wait.setting()),
        _ => of_rule,
    }
}
