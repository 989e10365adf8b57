//! The one table of the kinds of harm.

/// Whose harm a kind is. A part's `of` is an index among these.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum Owner {
    #[default]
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
    /// The microseconds of stretches in which nothing got through, or only slowly.
    Time,
    /// Records that waited far too long.
    Backlog,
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

macro_rules! kinds {
    ($($(#[$doc:meta])* $kind:ident = $name:literal,
        $owner:ident, $unit:ident, $severity:ident, $aspect:ident;)*) => {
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
        }
    };
}

kinds! {
    // Name, owner, unit, severity, aspect
    Lost = "lost", Producer, Records, Damage, Data;
    /// A group went past records without processing them.
    Skipped = "skipped", Group, Records, Damage, Reads;
    /// A group committed past inputs that aren't in its output.
    Unwritten = "unwritten", Group, Records, Damage, Data;
    /// Records are visible although their transaction wasn't committed.
    Exposed = "exposed", Producer, Records, Damage, Data;
    AtRisk = "at_risk", Producer, Records, Danger, Data;
    /// A transaction will never get its marker.
    Hanging = "hanging", Producer, Records, Danger, Data;
    /// No member of a group got as far as reading.
    NeverRead = "never_read", Group, OpenWaits, Disruption, Reads;
    Diverged = "diverged", Partition, Occurrences, Damage, Data;
    Duplicated = "duplicated", Producer, Records, Repeat, Data;
    /// Inputs are in a group's output more than once.
    WrittenAgain = "written_again", Group, Records, Repeat, Data;
    Reordered = "reordered", Producer, Records, Disruption, Data;
    /// A consumer without a group went past records.
    Missed = "missed", Consumer, Records, Damage, Reads;
    MemberFailed = "member_failed", Group, Occurrences, Disruption, Reads;
    /// A group starts over at the same offset again and again.
    Loop = "looping", Group, Occurrences, Disruption, Reads;
    /// A transactional producer got an error after which it can't go on.
    ProducerFailed = "producer_failed", Producer, Occurrences, Disruption, Writes;
    Repeated = "repeated", Group, Records, Disruption, Reads;
    /// A group processed records after later ones.
    ProcessedOutOfOrder = "processed_out_of_order", Group, Records, Disruption, Reads;
    /// These exceed a limit of the script. Their parts are the times in which they did, and their
    /// amount is the value that was measured.
    WriteLimit = "write_limit", Producer, Time, Disruption, Writes;
    ReadLimit = "read_limit", Consumer, Time, Disruption, Reads;
    IdleLimit = "idle_limit", Group, Time, Disruption, Reads;
    P99Limit = "p99_limit", Producer, Time, Disruption, Writes;
    LatencyLimit = "latency_limit", Producer, Time, Disruption, Writes;
    LagLimit = "lag_limit", Group, Backlog, Disruption, Reads;
    /// Records were refused or timed out.
    Failed = "failed", Producer, Records, Disruption, Writes;
    Writes = "writes", Producer, Time, Disruption, Writes;
    Reads = "reads", Consumer, Time, Disruption, Reads;
    Idle = "idle", Group, Time, Disruption, Reads;
    /// A consumer read records of aborted transactions.
    ReadAborted = "read_aborted", Producer, Records, Disruption, Reads;
    /// Acknowledged records were aborted against their application's will.
    Aborted = "aborted", Producer, Records, Disruption, Writes;
    OffsetWentBack = "offset_went_back", Group, Occurrences, Disruption, Reads;
    OffsetBeyondEnd = "offset_beyond_end", Group, Occurrences, Disruption, Reads;
    /// Writes went on, but took far too long.
    Slow = "slow", Producer, Time, Disruption, Writes;
    CommitsStuck = "commits_stuck", Group, Time, Disruption, Reads;
    /// A group doesn't keep up.
    Behind = "behind", Group, Backlog, Disruption, Reads;
    /// Nor does a consumer without a group.
    Lagging = "lagging", Consumer, Backlog, Disruption, Reads;
    Leaderless = "leaderless", Partition, Time, Disruption, Writes;
    /// A consumer without a group read records that no longer exist.
    ReadAndGone = "read_and_gone", Producer, Records, Disruption, Reads;
    ProcessedAndGone = "processed_and_gone", Group, Records, Disruption, Reads;
    /// A rolling restart or a reassignment had not finished when the run ended.
    Unfinished = "unfinished", Partition, OpenWaits, Disruption, Writes;
}

impl Kind {
    /// Whether a client exceeded a limit of the script.
    pub fn is_limit(self) -> bool {
        (Kind::WriteLimit..=Kind::LagLimit).contains(&self)
    }

    /// Whether it consists of stretches of time.
    pub fn is_time(self) -> bool {
        self.unit() == Unit::Time
    }

    /// Whether its parts are stretches of time, whatever they count.
    pub fn lasts(self) -> bool {
        matches!(self.unit(), Unit::Time | Unit::Backlog)
    }

    /// Whether somebody waited, so that phases explain it.
    pub fn is_wait(self) -> bool {
        matches!(self.unit(), Unit::Time | Unit::Backlog | Unit::OpenWaits)
    }

    /// Whether it goes before all other harms, however few records it has.
    pub fn is_grave(self) -> bool {
        matches!(self.severity(), Severity::Damage | Severity::Danger)
    }

    /// Whether it is about a group's output, or about the order in which the group wrote that.
    pub fn is_of_output(self) -> bool {
        matches!(self, Kind::Unwritten | Kind::WrittenAgain | Kind::ProcessedOutOfOrder)
    }

    /// The harm that a change can bring about instead. That change hasn't cured this one.
    pub fn turns_into(self) -> Option<Kind> {
        Some(match self {
            Kind::Lost => Kind::AtRisk,
            Kind::AtRisk => Kind::Lost,
            Kind::Exposed => Kind::Hanging,
            Kind::Hanging => Kind::Exposed,
            Kind::Writes => Kind::Slow,
            Kind::Slow => Kind::Writes,
            Kind::CommitsStuck => Kind::Idle,
            _ => return None,
        })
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
