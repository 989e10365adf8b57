//! What became of records, in sentences.

use super::Names;
use super::figures::{rough_duration, short_instant};
use crate::fates::Listed;
use crate::i18n::Texts;
use highwater_explain::message::Sentences;
use highwater_explain::why::{StageKind, Why};
use highwater_protocol::{Offset, Time, order};
use highwater_sim::ledger::{Answer, Presence, RecordRun, Span, TransactionFate};

pub(crate) struct FateWriter<'a> {
    pub why: Why<'a>,
    pub sentences: Sentences,
    pub names: Names,
    pub texts: &'static Texts,
}

pub(crate) fn span((from, to): Span) -> String {
    let (first, last) = (short_instant(from), short_instant(to));
    match first == last {
        true => first,
        false => format!("{}–{last}", first.trim_end_matches(" s")),
    }
}

impl FateWriter<'_> {
    /// Where records are or were: partition and offsets.
    pub(crate) fn place(&self, listed: &Listed) -> String {
        let records = &listed.records;
        let partition = records.partition.map(|id| self.names.partition(id).to_owned());
        let places = records.place.zip(listed.last_offset);
        let offsets = places.map(|(place, last)| {
            let without_gaps = last - place.offset < records.count as Offset;
            let between = if without_gaps { "–" } else { " … " };
            match last == place.offset {
                true => self.texts.fate_offsets(&last.to_string()),
                false => {
                    let offsets = format!("{}{between}{last}", place.offset);
                    self.texts.fate_offsets(&offsets)
                }
            }
        });
        let parts: Vec<String> = partition.into_iter().chain(offsets).collect();
        parts.join(" · ")
    }

    pub(crate) fn story(&self, producer: usize, records: &RecordRun) -> String {
        let parts = self.stages(producer, records, Vec::new()).into_iter().map(|stage| stage.1);
        parts.collect::<Vec<_>>().join(self.texts.fate_separator)
    }

    /// The parts of the story with their instants, among those that are given. What has to do with
    /// a harm comes from the stages that `why` tells.
    pub(crate) fn stages(
        &self,
        producer: usize,
        records: &RecordRun,
        mut then: Vec<(Time, String)>,
    ) -> Vec<(Time, String)> {
        let (x, mut life) = (self.texts, self.why.life_of_records(producer, records));
        life.retain(|stage| stage.kind != StageKind::Sent);
        then.insert(0, (records.produced.0, x.fate_sent(&span(records.produced))));
        let is_followed = records.is_lost() || records.risk.is_some();
        if !is_followed {
            let answered = records.answered.map_or(Time::NEVER, |(first, _)| first);
            then.extend(self.answer(records).map(|words| (answered, words)));
            then.extend(records.read.iter().map(|(consumer, read)| {
                (read.0, x.fate_read(&self.names.consumer(*consumer), &span(*read)))
            }));
        }
        then.extend(life.iter().map(|stage| {
            let text = self.sentences.stage(stage);
            let text = text.strip_suffix(['.', '。']).unwrap_or(&text);
            (stage.when.0, [&span(stage.when), x.colon, text].concat())
        }));
        order::sort_by_key(&mut then, |(time, _)| *time);
        let mut sentences = Vec::new();
        sentences.extend(records.transaction.map(|fate| {
            let said = match fate {
                TransactionFate::Committed => x.fate_in_committed,
                TransactionFate::Aborted | TransactionFate::Failed => x.fate_in_aborted,
                TransactionFate::Open => x.fate_in_open,
                TransactionFate::Hanging => x.fate_in_hanging,
                TransactionFate::Hidden => x.fate_in_hidden,
                TransactionFate::Exposed => x.fate_in_exposed,
            };
            said.to_owned()
        }));
        sentences.extend(self.presence(records));
        let decided = records.lost_at().or(records.stable).unwrap_or(Time::NEVER);
        then.extend(sentences.into_iter().map(|words| (decided, words)));
        then
    }

    /// `None` for a failure.
    fn answer(&self, records: &RecordRun) -> Option<String> {
        let (x, at) = (self.texts, records.answered.map(span).unwrap_or_default());
        match (records.answer, records.late) {
            (Answer::Acknowledged, Some(late)) => {
                Some(x.fate_acknowledged_late(&at, &rough_duration(late.latency())))
            }
            (Answer::Acknowledged, None) => Some(x.fate_acknowledged(&at)),
            (Answer::Pending, _) => Some(x.fate_unanswered.to_owned()),
            (Answer::Refused(_) | Answer::TimedOut, _) => None,
        }
    }

    /// Where they are in the end, if that is worth a word and no stage has said it.
    fn presence(&self, records: &RecordRun) -> Option<String> {
        let (x, expected) = (self.texts, records.answer == Answer::Acknowledged);
        let said = match records.presence {
            _ if records.risk.is_some() => x.fate_at_risk,
            _ if records.is_lost() || records.answer.is_failure() => return None,
            Presence::InLog if expected => return None,
            Presence::InLog => x.fate_in_log,
            Presence::Possible if expected => x.fate_kept,
            Presence::Possible => x.fate_possible,
            Presence::NeverAppended => x.fate_never_appended,
            Presence::Expired => x.fate_expired,
            Presence::Gone => x.fate_gone,
        };
        Some(said.to_owned())
    }
}
