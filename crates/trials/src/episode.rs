//! One stretch of a harm, and how much of it a trial lacks.

use highwater_protocol::{Micros, order};
use highwater_sim::ledger::harms::{Harm, Kind, Part};
use highwater_sim::ledger::{DELAY, Interval};

/// A fault is needed if at least one part in this many of an episode goes with it.
const NEEDED_SHARE: u64 = 5;
/// Or if an outage gets this much shorter. Retries alone shift its end by up to a second.
const NEEDED_TIME: Micros = Micros::from_secs(2);
/// Less than one part in this many is a sliver, which chance can bring or take.
const SLIVER_SHARE: u64 = 20;

/// One client's parts of a harm that overlap in time or follow each other closely.
#[derive(Clone, Debug)]
pub(crate) struct Episode {
    pub(crate) kind: Kind,
    pub(crate) parts: Vec<Part>,
    pub(crate) when: Interval,
    pub(crate) amount: u64,
    /// The amount of the whole harm.
    total: u64,
}

/// What a trial lacks of an episode.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Missing {
    amount: u64,
    /// How much less the trial has of the whole harm. The rest has only moved.
    fall: u64,
    /// The longest stretch of time that is missing.
    longest: Option<Interval>,
    /// Whether an outage begins later. The fault that set it off is needed, whatever follows.
    begins_later: bool,
}

impl Missing {
    pub(crate) fn longest(&self) -> Option<Interval> {
        self.longest
    }

    fn add(&mut self, stretch: Interval) {
        self.amount += length(stretch);
        if length(stretch) > self.longest.map_or(0, length) {
            self.longest = Some(stretch);
        }
    }
}

fn length((from, to): Interval) -> u64 {
    to.since(from).0
}

fn is_near(one: Interval, other: Interval) -> bool {
    one.0.since(other.1) <= DELAY && other.0.since(one.1) <= DELAY
}

impl Episode {
    /// By client, and then in order of time.
    pub(crate) fn all(harm: &Harm) -> Vec<Episode> {
        let (mut parts, total) = (harm.parts.clone(), harm.amount());
        order::sort_by_key(&mut parts, |part| (part.of, part.when));
        let mut all: Vec<Episode> = Vec::new();
        for part in parts {
            let joins = |it: &&mut Episode| it.client() == part.of && is_near(it.when, part.when);
            match all.last_mut().filter(joins) {
                Some(last) => {
                    last.when.1 = last.when.1.max(part.when.1);
                    last.amount += part.amount;
                    last.parts.push(part);
                }
                None => {
                    let (kind, when, amount) = (harm.kind, part.when, part.amount);
                    all.push(Episode { kind, parts: vec![part], when, amount, total });
                }
            }
        }
        all
    }

    pub(crate) fn client(&self) -> u16 {
        self.parts[0].of
    }

    /// Its records, or how long it lasted.
    pub(crate) fn size(&self) -> u64 {
        if self.kind.is_time() { length(self.when) } else { self.amount }
    }

    pub(crate) fn is_sliver_beside(&self, largest: u64) -> bool {
        self.size() * SLIVER_SHARE < largest
    }

    pub(crate) fn missing_in(&self, trial: &[Harm]) -> Missing {
        let found = trial.iter().find(|harm| harm.kind == self.kind);
        let theirs = found.map_or(&[][..], |harm| &harm.parts);
        let fall = self.total.saturating_sub(found.map_or(0, Harm::amount));
        match self.kind.is_time() {
            true => Missing { fall, ..self.missing_time(theirs) },
            false => Missing { fall, ..self.missing_records(theirs) },
        }
    }

    /// Whether the trial doesn't have this episode, and not as much harm at another time either.
    pub(crate) fn lacks(&self, missing: Missing) -> bool {
        self.differs(missing) && missing.fall * NEEDED_SHARE >= missing.amount.max(1)
    }

    fn differs(&self, missing: Missing) -> bool {
        let longest = missing.longest.map_or(0, length);
        missing.amount * NEEDED_SHARE >= self.amount
            || missing.begins_later
            || longest >= NEEDED_TIME.0 && longest * SLIVER_SHARE >= self.size()
    }

    /// Whether a trial has all of it, as far as chance lets one tell.
    pub(crate) fn is_whole(&self, missing: Missing) -> bool {
        missing.amount * SLIVER_SHARE < self.amount && !self.differs(missing)
    }

    fn missing_time(&self, theirs: &[Part]) -> Missing {
        let mut missing = Missing::default();
        for own in &self.parts {
            let place = |part: &Part| (part.of, part.partition);
            let first =
                theirs.partition_point(|it| (place(it), it.when.1) <= (place(own), own.when.0));
            let within = |it: &&Part| place(it) == place(own) && it.when.0 < own.when.1;
            let mut from = own.when.0;
            for other in theirs[first..].iter().take_while(within) {
                missing.add((from, other.when.0));
                from = from.max(other.when.1);
            }
            missing.add((from, own.when.1));
        }
        let is_own = |it: &&Part| it.of == self.client();
        let start = (self.when.0, self.when.0 + DELAY);
        let is_early = |it: &Part| it.when.0 <= start.1 && it.when.1 > start.0;
        missing.begins_later = !theirs.iter().filter(is_own).any(is_early);
        missing
    }

    /// A client's records are the same in a trial if they are of about the same time, or have the
    /// same offsets. The partition can differ, since producers choose it by chance.
    fn missing_records(&self, theirs: &[Part]) -> Missing {
        let has_offsets = |other: &Part| {
            let Some((first, end)) = other.offsets else { return false };
            let own =
                self.parts.iter().filter(|it| (it.of, it.partition) == (other.of, other.partition));
            own.filter_map(|it| it.offsets).any(|own| own.0 < end && first < own.1)
        };
        let same = theirs.iter().filter(|it| it.of == self.client());
        let same = same.filter(|it| is_near(it.when, self.when) || has_offsets(it));
        let amount = self.amount.saturating_sub(same.map(|it| it.amount).sum());
        Missing { amount, ..Missing::default() }
    }
}
