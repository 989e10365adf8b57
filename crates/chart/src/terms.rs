//! Kafka's words that a page explains where they stand.

use highwater_words::{Lang, Wordings};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Term {
    UncleanElection,
    Isr,
    HighWatermark,
    CommittedOffset,
    Leader,
    Follower,
    Controller,
    Session,
    Truncation,
    Partition,
    Replica,
}

impl Term {
    /// One that contains another's word comes first.
    pub const ALL: [Term; 11] = {
        use Term::*;
        [
            UncleanElection,
            Isr,
            HighWatermark,
            CommittedOffset,
            Leader,
            Follower,
            Controller,
            Session,
            Truncation,
            Partition,
            Replica,
        ]
    };

    /// How a text spells it.
    pub fn spellings(self, lang: Lang) -> Wordings {
        let texts = highwater_words::term(lang);
        match self {
            Term::UncleanElection => texts.unclean.into(),
            Term::Isr => texts.isr_wordings(),
            Term::HighWatermark => texts.high_watermark.into(),
            Term::CommittedOffset => texts.committed_offset.into(),
            Term::Leader => "leader".into(),
            Term::Follower => "follower".into(),
            Term::Controller => texts.controller.into(),
            Term::Session => texts.session.into(),
            Term::Truncation => texts.truncation.into(),
            Term::Partition => texts.partition.into(),
            Term::Replica => texts.replica.into(),
        }
    }

    /// Its one sentence, and the anchor of the article's section about it.
    pub fn meaning(self, lang: Lang) -> (&'static str, &'static str) {
        let texts = highwater_words::term(lang);
        match self {
            Term::UncleanElection => (texts.unclean_meaning, texts.unclean_anchor),
            Term::Isr => (texts.isr_meaning, texts.isr_anchor),
            Term::HighWatermark => (texts.high_watermark_meaning, texts.high_watermark_anchor),
            Term::CommittedOffset => {
                (texts.committed_offset_meaning, texts.committed_offset_anchor)
            }
            Term::Leader => (texts.leader_meaning, texts.leader_anchor),
            Term::Follower => (texts.follower_meaning, texts.follower_anchor),
            Term::Controller => (texts.controller_meaning, texts.controller_anchor),
            Term::Session => (texts.session_meaning, texts.session_anchor),
            Term::Truncation => (texts.truncation_meaning, texts.truncation_anchor),
            Term::Partition => (texts.partition_meaning, texts.partition_anchor),
            Term::Replica => (texts.replica_meaning, texts.replica_anchor),
        }
    }
}
