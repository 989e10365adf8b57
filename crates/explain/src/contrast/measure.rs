//! The figures by which runs are set side by side: in `diff`, in a sweep, and in advice.

use std::cmp::Ordering;

use highwater_protocol::{Micros, order};
use highwater_sim::ledger::harms::{Kind, Owner, Scorecard, Scorecards};
use highwater_words::{Lang, count};

use super::Row;
use crate::figures::rough_duration;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Measure {
    Harm(Kind),
    /// The median wait for an acknowledgement, of the slowest producer.
    Latency,
    /// The longest time from `send` until a consumer had the record.
    Delay,
}

const WRITES: Measure = Measure::Harm(Kind::Writes);
const READS: Measure = Measure::Harm(Kind::Reads);

impl Measure {
    /// Consumers and groups share their measures.
    pub fn of(kind: Kind) -> Measure {
        Measure::Harm(match kind {
            Kind::Idle => Kind::Reads,
            Kind::Lagging => Kind::Behind,
            Kind::IdleLimit => Kind::ReadLimit,
            other => other,
        })
    }

    /// The harms that any of these runs states, the worst first.
    pub fn stated(runs: &[&Scorecards]) -> Vec<Measure> {
        let totals = runs.iter().flat_map(|cards| &cards.totals).filter(|total| total.is_stated);
        let mut ranks = Vec::from_iter(totals.map(|total| total.rank));
        order::sort(&mut ranks);
        order::each_once(ranks.into_iter().map(|rank| Measure::of(rank.kind)))
    }

    pub fn worst(cards: &Scorecards) -> Option<Measure> {
        Measure::stated(&[cards]).first().copied()
    }

    pub fn name(self, lang: Lang) -> &'static str {
        match self {
            Measure::Harm(kind) => crate::message::harms::name(kind, lang),
            Measure::Latency => highwater_words::diff(lang).latency,
            Measure::Delay => highwater_words::diff(lang).delay,
        }
    }

    pub fn is_time(self) -> bool {
        !matches!(self, Measure::Harm(kind) if !kind.is_time())
    }

    pub fn is_limit(self) -> bool {
        matches!(self, Measure::Harm(kind) if kind.is_limit())
    }

    /// Times that differ by less than a twentieth, or than a millisecond, are equal.
    pub(crate) fn trend(self, before: u64, after: u64) -> Ordering {
        let is_near = self.is_time() && before.abs_diff(after) <= (before / 20).max(1_000);
        // Without an acknowledgement there is no latency.
        if is_near || self == Measure::Latency && before.min(after) == 0 {
            Ordering::Equal
        } else {
            after.cmp(&before)
        }
    }

    fn of_client(self, card: &Scorecard) -> u64 {
        let harms = card.harms.iter().filter(|(kind, _)| Measure::of(*kind) == self);
        match self {
            Measure::Harm(_) => harms.map(|(_, amount)| amount).sum(),
            Measure::Latency => card.latency.p50.0,
            Measure::Delay => card.end_to_end.highest(),
        }
    }

    /// The records of all clients, or the microseconds of the worst one.
    pub fn amount(self, cards: &Scorecards) -> u64 {
        let each = cards.cards.iter().map(|card| self.of_client(card));
        if self.is_time() { each.max().unwrap_or(0) } else { each.sum() }
    }

    pub fn written(self, cards: &Scorecards) -> String {
        let amount = self.amount(cards);
        let mut open = cards.totals.iter().filter(|total| total.is_open && total.amount == amount);
        match self.is_time() {
            // The value within a limit isn't zero.
            _ if self.is_limit() && amount == 0 => "–".to_owned(),
            true if open.any(|total| Measure::of(total.rank.kind) == self) => {
                format!("≥ {}", rough_duration(Micros(amount)))
            }
            true => rough_duration(Micros(amount)),
            false => count(amount),
        }
    }
}

/// The scorecards of two runs.
#[derive(Clone, Copy)]
pub(crate) struct Pair<'a> {
    pub before: &'a Scorecards,
    pub after: &'a Scorecards,
}

/// A measure that differs between two runs.
pub(crate) struct Shift {
    pub measure: Measure,
    /// If it is only that one's.
    pub client: Option<String>,
    pub cells: [String; 2],
    /// Whether the earlier run had none of it.
    pub is_new: bool,
}

impl Shift {
    pub(crate) fn row(self, lang: Lang) -> Row {
        let name = self.measure.name(lang);
        let name = match &self.client {
            Some(client) => highwater_words::story(lang).setting(name, client),
            None => name.to_owned(),
        };
        Row { name, cells: self.cells, trend: Ordering::Greater }
    }
}

impl Pair<'_> {
    pub(crate) fn trend(self, measure: Measure) -> Ordering {
        measure.trend(measure.amount(self.before), measure.amount(self.after))
    }

    pub(crate) fn cells(self, measure: Measure) -> [String; 2] {
        [self.before, self.after].map(|cards| measure.written(cards))
    }

    /// The harms of either run, the worst first. While writes stop, consumers have nothing to miss,
    /// so their shorter outage is no gain. The delay says what they went through.
    pub(crate) fn measures(self) -> Vec<Measure> {
        let is_hidden = self.trend(READS).is_lt() && WRITES.amount(self.after) > 0;
        let stated = Measure::stated(&[self.before, self.after]).into_iter();
        stated.map(|harm| if harm == READS && is_hidden { Measure::Delay } else { harm }).collect()
    }

    pub(crate) fn row(self, measure: Measure, lang: Lang) -> Row {
        let name = measure.name(lang).to_owned();
        // Green would read as a limit that holds.
        let is_still_over = measure.is_limit() && measure.amount(self.after) > 0;
        let best = if is_still_over { Ordering::Equal } else { Ordering::Less };
        Row { name, cells: self.cells(measure), trend: self.trend(measure).max(best) }
    }

    /// The times that have grown for one client, although they haven't for the worst.
    fn grown_for_clients(self) -> Vec<Shift> {
        let mut grown = Vec::new();
        for before in self.before.cards.iter().filter(|card| card.owner != Owner::Partition) {
            let Some(after) = self.after.of(before.owner).find(|card| card.name == before.name)
            else {
                continue;
            };
            for measure in [WRITES, Measure::Latency, READS] {
                let times = [before, after].map(|card| measure.of_client(card));
                if measure.trend(times[0], times[1]).is_gt() && self.trend(measure).is_le() {
                    let cells = times.map(|time| rough_duration(Micros(time)));
                    let client = Some(before.name.clone());
                    grown.push(Shift { measure, client, cells, is_new: times[0] == 0 });
                }
            }
        }
        grown
    }

    pub(crate) fn client_rows(self, lang: Lang) -> Vec<Row> {
        self.grown_for_clients().into_iter().map(|shift| shift.row(lang)).collect()
    }

    /// What has grown, the worst first.
    pub(crate) fn prices(self) -> Vec<Shift> {
        let measures = self.measures().into_iter().chain([Measure::Latency]);
        let grown = measures.filter(|measure| self.trend(*measure).is_gt()).map(|measure| Shift {
            measure,
            client: None,
            cells: self.cells(measure),
            is_new: measure.amount(self.before) == 0,
        });
        let mut all = Vec::from_iter(grown.chain(self.grown_for_clients()));
        order::sort_by_key(&mut all, |shift| match shift.measure {
            Measure::Latency => 2,
            Measure::Harm(Kind::Behind | Kind::Lagging) => 1,
            _ => 0,
        });
        all
    }

    /// The losses of each producer that has any in either run, if there are several producers.
    pub(crate) fn loss_rows(self, lang: Lang) -> Vec<Row> {
        let sides = [self.before, self.after].map(|cards| cards.of(Owner::Producer));
        let losers = sides.clone().into_iter().flatten().filter(|card| card.sent.lost > 0);
        let names = order::each_once(losers.map(|card| &card.name));
        let row = |name: &String| {
            let lost = sides.clone().map(|mut cards| {
                cards.find(|card| card.name == *name).map_or(0, |card| card.sent.lost)
            });
            let name =
                highwater_words::story(lang).setting(Measure::Harm(Kind::Lost).name(lang), name);
            Row { name, cells: lost.map(count), trend: lost[1].cmp(&lost[0]) }
        };
        let has_several = sides.iter().any(|cards| cards.clone().count() > 1);
        let is_shown = has_several && names.len() <= super::PRODUCERS_MAX;
        names.into_iter().filter(|_| is_shown).map(row).collect()
    }
}
