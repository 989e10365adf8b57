//! What a page explains where it stands: Kafka's words in a text, and every label of the picture.

use highwater_words::{Lang, Wordings};

/// Declares each term with the text of its meaning, and that of its section's anchor, if any.
macro_rules! terms {
    ($($Term:ident: .$meaning:ident $(, .$anchor:ident)?;)*) => {
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
        pub enum Term { $($Term),* }

        impl Term {
            pub const ALL: &[Term] = &[$(Term::$Term),*];

            /// What it means, and the anchor of the article's section about it.
            pub fn meaning(self, lang: Lang) -> (&'static str, Option<&'static str>) {
                let texts = highwater_words::term(lang);
                let meaning = match self { $(Term::$Term => &texts.$meaning),* };
                let anchor = match self { $(Term::$Term => None$(.or(Some(&texts.$anchor)))?),* };
                (meaning, anchor.copied())
            }
        }
    };
}

terms! {
    UncleanElection: .unclean_meaning, .unclean_anchor;
    Isr: .isr_meaning, .isr_anchor;
    HighWatermark: .high_watermark_meaning, .high_watermark_anchor;
    CommittedOffset: .committed_offset_meaning, .committed_offset_anchor;
    Leader: .leader_meaning, .leader_anchor;
    Follower: .follower_meaning, .follower_anchor;
    Controller: .controller_meaning, .controller_anchor;
    Session: .session_meaning, .session_anchor;
    Truncation: .truncation_meaning, .truncation_anchor;
    Partition: .partition_meaning, .partition_anchor;
    Replica: .replica_meaning, .replica_anchor;
    Broker: .broker_meaning, .replica_anchor;
    Topic: .topic_meaning, .partition_anchor;
    Producer: .producer_meaning, .log_anchor;
    Consumer: .consumer_meaning, .log_anchor;
    Group: .group_meaning, .committed_offset_anchor;
    Rack: .rack_meaning;
    Program: .program_meaning;
    Record: .record_meaning, .log_anchor;
    Uncommitted: .uncommitted_meaning, .high_watermark_anchor;
    Message: .message_meaning, .follower_anchor;
    Down: .down_meaning, .session_anchor;
    Paused: .paused_meaning, .session_anchor;
    Restart: .restart_meaning;
    Slow: .slow_meaning;
    Disk: .disk_meaning;
    Cut: .cut_meaning;
    Wait: .wait_meaning;
    Coordinator: .coordinator_meaning, .committed_offset_anchor;
    OutOfSync: .out_of_sync_meaning, .isr_anchor;
    Behind: .behind_meaning, .isr_anchor;
    Awaited: .awaited_meaning, .isr_anchor;
    OldLeader: .old_leader_meaning, .controller_anchor;
    NoLeader: .no_leader_meaning, .controller_anchor;
    Election: .election_meaning, .controller_anchor;
    Eligible: .eligible_meaning, .controller_anchor;
    Quorum: .quorum_meaning, .controller_anchor;
    Move: .move_meaning, .replica_anchor;
    Led: .led_meaning, .partition_anchor;
    Minimum: .minimum_meaning, .minimum_anchor;
    Acks: .acks_meaning, .acks_anchor;
    Waiting: .waiting_meaning, .acks_anchor;
    Failed: .failed_meaning, .acks_anchor;
    Keys: .keys_meaning, .partition_anchor;
    OneCopy: .one_copy_meaning, .acks_anchor;
    Lost: .lost_meaning, .acks_anchor;
    Unflushed: .unflushed_meaning;
    Diverged: .diverged_meaning, .truncation_anchor;
    Epoch: .epoch_meaning, .truncation_anchor;
    Retry: .retry_meaning;
    Retention: .retention_meaning;
    Transaction: .transaction_meaning;
    LastStable: .last_stable_meaning;
    Position: .position_meaning, .committed_offset_anchor;
    Lag: .lag_meaning, .committed_offset_anchor;
    Skipped: .skipped_meaning, .committed_offset_anchor;
    Repeated: .repeated_meaning, .committed_offset_anchor;
    Rebalance: .rebalance_meaning, .committed_offset_anchor;
    Outage: .outage_meaning;
    Harm: .harm_meaning;
    Hidden: .hidden_meaning;
    Run: .run_meaning;
}

impl Term {
    /// Those that are explained in texts. One that contains another's word comes first.
    pub const SPELLED: [Term; 11] = {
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
            _ => Wordings::default(),
        }
    }

    /// Whether its label only names a part of the picture, which can have a menu.
    pub fn is_name(self) -> bool {
        use Term::*;
        matches!(
            self,
            Broker | Controller | Partition | Producer | Consumer | Group | Rack | Program
        )
    }
}
