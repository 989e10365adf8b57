//! The kinds of harm that advice is about, by their names in the JSON.

use highwater_sim::ledger::harms::Kind;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum HarmKind {
    /// Records that were acknowledged are gone.
    Lost,
    /// Records are in the log more than once.
    Duplicated,
    /// Records were refused or timed out, or had no response until the run ended.
    Failed,
    /// Writes stopped for a while, or were slow.
    Waited,
    /// A partition had no working leader for a while.
    Leaderless,
    /// Acknowledged records are neither safe nor lost at the end.
    AtRisk,
    /// A consumer got nothing for a while, although there were committed records.
    Unread,
    /// A group went past committed records without processing them.
    Skipped,
    /// A group processed records again.
    Repeated,
    /// A group processed nothing for a while, although there were committed records.
    Idle,
    /// A group's committed offset stood still for a while, because commits failed.
    CommitsStuck,
    /// Records are in the log after a later one.
    Reordered,
    /// Records hang in a transaction, or are visible although it wasn't committed.
    Misdecided,
    /// Inputs of a group are missing from its output.
    Unwritten,
    /// Inputs of a group are in its output more than once.
    WrittenAgain,
    /// A group doesn't keep up.
    Behind,
    /// Acknowledged records were aborted against their application's will.
    Aborted,
    /// Throttled replicas lack records at the end. It is the harm of the first such partition.
    Throttled,
    // The others are the ledger's kinds of the same names.
    Diverged,
    Missed,
    NeverRead,
    MemberFailed,
    ProducerFailed,
    ProcessedOutOfOrder,
    ReadAborted,
    OffsetWentBack,
    OffsetBeyondEnd,
    ReadAndGone,
    ProcessedAndGone,
    Unfinished,
}

macro_rules! conversions {
    ($($same:ident)*) => {
        impl HarmKind {
            /// The advice against a kind of the ledger's.
            pub fn against(kind: Kind) -> HarmKind {
                match kind {
                    Kind::Writes | Kind::Slow => HarmKind::Waited,
                    Kind::Reads => HarmKind::Unread,
                    Kind::Loop => HarmKind::Repeated,
                    Kind::Exposed | Kind::Hanging => HarmKind::Misdecided,
                    $(Kind::$same => HarmKind::$same,)*
                }
            }

            /// The first of the ledger's kinds that it stands for.
            pub(crate) fn kind(self) -> Kind {
                match self {
                    HarmKind::Waited => Kind::Writes,
                    HarmKind::Unread => Kind::Reads,
                    HarmKind::Misdecided => Kind::Exposed,
                    HarmKind::Throttled => Kind::Unfinished,
                    $(HarmKind::$same => Kind::$same,)*
                }
            }
        }
    };
}

conversions! {
    Lost Duplicated Failed Leaderless AtRisk Skipped Repeated Idle CommitsStuck Reordered Unwritten
    WrittenAgain Behind Aborted Diverged Missed NeverRead MemberFailed ProducerFailed
    ProcessedOutOfOrder ReadAborted OffsetWentBack OffsetBeyondEnd ReadAndGone ProcessedAndGone
    Unfinished
}

impl HarmKind {
    /// Whether it is measured in time, not in records.
    pub(crate) fn is_time(self) -> bool {
        self.kind().is_time()
    }
}
