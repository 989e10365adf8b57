//! The one table of the kinds of harm.

/// Whose harm a kind is. A part's `of` is an index among these.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Owner {
    Producer,
    /// One without a group.
    Consumer,
    Group,
    /// The harm is no client's, and `of` is 0.
    Partition,
}

/// What the amount of a harm counts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    Records,
    /// The microseconds of stretches in which nothing got through.
    Outages,
    /// The microseconds of the longest wait.
    Latency,
    /// Waits that had not ended when the run did.
    OpenWaits,
    /// Events or states, such as errors.
    Occurrences,
}

/// The worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Severity {
    /// Records are missing for good, or are there although they must not be.
    Damage,
    /// That may still happen.
    Danger,
    /// Records are in a topic more than once.
    Repeat,
    Disruption,
}

/// The part of a verdict that states a harm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Aspect {
    Data,
    Writes,
    Reads,
}

/// The file of `highwater-explain` that has a harm's words.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Family {
    Records,
    Writes,
    Groups,
    Transactions,
}

macro_rules! kinds {
    ($($(#[$doc:meta])* $kind:ident = $name:literal,
        $owner:ident, $unit:ident, $severity:ident, $aspect:ident, $family:ident;)*) => {
        /// The kinds of harm. This order breaks the ties of their ranks.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub enum Kind { $($(#[$doc])* $kind,)* }

        impl Kind {
            pub const ALL: &[Kind] = &[$(Kind::$kind),*];

            /// Its name in the JSON and in the texts.
            pub fn name(self) -> &'static str {
                match self { $(Kind::$kind => $name,)* }
            }

            pub fn owner(self) -> Owner {
                match self { $(Kind::$kind => Owner::$owner,)* }
            }

            pub fn unit(self) -> Unit {
                match self { $(Kind::$kind => Unit::$unit,)* }
            }

            pub fn severity(self) -> Severity {
                match self { $(Kind::$kind => Severity::$severity,)* }
            }

            pub fn aspect(self) -> Aspect {
                match self { $(Kind::$kind => Aspect::$aspect,)* }
            }

            pub fn family(self) -> Family {
                match self { $(Kind::$kind => Family::$family,)* }
            }
        }
    };
}

kinds! {
    // Name, owner, unit, severity, aspect, family
    Lost = "lost", Producer, Records, Damage, Data, Records;
    /// A group went past records without processing them.
    Skipped = "skipped", Group, Records, Damage, Reads, Groups;
    /// A group committed past inputs that aren't in its output.
    Unwritten = "unwritten", Group, Records, Damage, Data, Transactions;
    /// Records are visible although their transaction wasn't committed.
    Exposed = "exposed", Producer, Records, Damage, Data, Transactions;
    AtRisk = "at_risk", Producer, Records, Danger, Data, Records;
    /// A transaction will never get its marker.
    Hanging = "hanging", Producer, Records, Danger, Data, Transactions;
    /// No member of a group got as far as reading.
    NeverRead = "never_read", Group, OpenWaits, Disruption, Reads, Groups;
    Diverged = "diverged", Partition, Occurrences, Damage, Data, Records;
    Duplicated = "duplicated", Producer, Records, Repeat, Data, Records;
    /// Inputs are in a group's output more than once.
    WrittenAgain = "written_again", Group, Records, Repeat, Data, Transactions;
    Reordered = "reordered", Producer, Records, Disruption, Data, Records;
    /// A consumer without a group went past records.
    Missed = "missed", Consumer, Records, Damage, Reads, Groups;
    MemberFailed = "member_failed", Group, Occurrences, Disruption, Reads, Groups;
    /// A group starts over at the same offset again and again.
    Loop = "looping", Group, Occurrences, Disruption, Reads, Groups;
    /// A transactional producer got an error after which it can't go on.
    ProducerFailed = "producer_failed", Producer, Occurrences, Disruption, Writes, Transactions;
    Repeated = "repeated", Group, Records, Disruption, Reads, Groups;
    /// A group processed records after later ones.
    ProcessedOutOfOrder = "processed_out_of_order", Group, Records, Disruption, Reads, Transactions;
    /// Records were refused or timed out.
    Failed = "failed", Producer, Records, Disruption, Writes, Writes;
    Writes = "writes", Producer, Outages, Disruption, Writes, Writes;
    Reads = "reads", Consumer, Outages, Disruption, Reads, Groups;
    Idle = "idle", Group, Outages, Disruption, Reads, Groups;
    /// A consumer read records of aborted transactions.
    ReadAborted = "read_aborted", Producer, Records, Disruption, Reads, Transactions;
    /// Acknowledged records were aborted against their application's will.
    Aborted = "aborted", Producer, Records, Disruption, Writes, Transactions;
    OffsetWentBack = "offset_went_back", Group, Occurrences, Disruption, Reads, Groups;
    OffsetBeyondEnd = "offset_beyond_end", Group, Occurrences, Disruption, Reads, Groups;
    /// Writes never stopped, but took far too long.
    Slow = "slow", Producer, Latency, Disruption, Writes, Writes;
    CommitsStuck = "commits_stuck", Group, Outages, Disruption, Reads, Groups;
    /// A group doesn't keep up.
    Behind = "behind", Group, Records, Disruption, Reads, Groups;
    Leaderless = "leaderless", Partition, Outages, Disruption, Writes, Writes;
    /// A consumer without a group read records that no longer exist.
    ReadAndGone = "read_and_gone", Producer, Records, Disruption, Reads, Records;
    ProcessedAndGone = "processed_and_gone", Group, Records, Disruption, Reads, Groups;
    /// A rolling restart or a reassignment had not finished when the run ended.
    Unfinished = "unfinished", Partition, OpenWaits, Disruption, Writes, Writes;
}

impl Kind {
    /// Whether it consists of stretches of time.
    pub fn is_time(self) -> bool {
        self.unit() == Unit::Outages
    }

    /// Whether somebody waited, so that phases explain it.
    pub fn is_wait(self) -> bool {
        matches!(self.unit(), Unit::Outages | Unit::Latency | Unit::OpenWaits)
    }

    /// Whether it goes before all other harms, however few records it has.
    pub fn is_grave(self) -> bool {
        matches!(self.severity(), Severity::Damage | Severity::Danger)
    }

    /// Whether it is about a group's output, or about the order in which the group wrote that.
    pub fn is_of_output(self) -> bool {
        self.family() == Family::Transactions && self.owner() == Owner::Group
    }

    /// The harms that are a part of this one.
    pub fn includes(self) -> &'static [Kind] {
        match self {
            Kind::Loop => &[Kind::Repeated, Kind::Idle, Kind::Behind, Kind::CommitsStuck],
            Kind::NeverRead | Kind::MemberFailed => &[Kind::Idle],
            Kind::ProducerFailed => &[Kind::Failed, Kind::Aborted],
            _ => &[],
        }
    }
}
