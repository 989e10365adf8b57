//! What each client saw: every harm of its scorecard.

use highwater_protocol::Micros;
use highwater_protocol::group::GroupId;
use highwater_sim::ledger::LimitResult;
use highwater_sim::ledger::harms::{Kind, Owner, Scorecard};
use highwater_words::{by_kind, count};

use super::StoryWriter;
use crate::figures::{rough_duration, rounded};
use crate::message::capital;

/// More clients with the same harms share a line.
const NAMES_MAX: usize = 3;

/// A client, or several that saw the same, or the partitions of a harm that is no client's.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Client {
    pub name: String,
    /// The worst first.
    pub saw: String,
}

/// One harm of one client.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Seen {
    kind: Kind,
    amount: u64,
    /// Whether the end of the run has cut it short.
    is_open: bool,
    /// How many partitions had outages, if the others went on meanwhile.
    partitions: Option<usize>,
    /// Whether it leaves out the records that waited in an outage.
    omits_outages: bool,
}

impl Seen {
    fn new(kind: Kind, amount: u64) -> Seen {
        Seen { kind, amount, is_open: false, partitions: None, omits_outages: false }
    }
}

impl StoryWriter<'_> {
    pub(super) fn what_clients_saw(&self) -> Vec<Client> {
        let harms = self.harms();
        let mut alike: Vec<(Vec<&Scorecard>, Vec<Seen>)> = Vec::new();
        for card in harms.scorecards.cards.iter().filter(|card| card.owner != Owner::Partition) {
            let stated = card.harms.iter().filter(|(kind, _)| harms.is_stated(*kind));
            let seen = Vec::from_iter(stated.filter_map(|(kind, it)| self.seen(card, *kind, *it)));
            match alike.iter_mut().find(|(_, known)| *known == seen) {
                Some((cards, _)) => cards.push(card),
                None if !seen.is_empty() => alike.push((vec![card], seen)),
                None => {}
            }
        }
        // No client has seen this yet. A missing leader counts only as far as clients waited.
        let diverged = harms.impacts.iter().filter(|impact| impact.kind == Kind::Diverged);
        let diverged = diverged.filter_map(|impact| {
            Some((
                self.names().partition(impact.partition?).to_owned(),
                vec![Seen::new(impact.kind, 0)],
            ))
        });
        let mut all: Vec<(String, Vec<Seen>)> = Vec::new();
        let is_one_client = alike.iter().map(|(cards, _)| cards.len()).sum::<usize>() <= 1;
        for (cards, seen) in alike {
            match cards.len() {
                ..=NAMES_MAX => {
                    all.extend(cards.iter().map(|card| (self.name_of(card), seen.clone())))
                }
                many => all.push((capital(self.texts().each_of(&count(many))), seen)),
            }
        }
        all.extend(diverged);
        let stated = self.diagnosis.assessment.conclusions.iter().filter_map(|it| it.kind());
        let count_of_harms = all.iter().map(|(_, seen)| seen.len()).sum::<usize>();
        // Writes that have stopped for good can have had earlier outages.
        let has_earlier = stated.filter(|kind| *kind == Kind::Writes).count() > 1;
        if is_one_client && count_of_harms <= 1 && !has_earlier {
            return Vec::new();
        }
        let semicolon = highwater_words::why(self.sentences.lang()).semicolon;
        let client = |(name, seen): (String, Vec<Seen>)| {
            let each = Vec::from_iter(seen.into_iter().map(|seen| self.saw(seen)));
            Client { name, saw: each.join(semicolon) }
        };
        all.into_iter().map(client).collect()
    }

    fn seen(&self, card: &Scorecard, kind: Kind, amount: u64) -> Option<Seen> {
        let mut seen = Seen::new(kind, amount);
        let parts = self.harms().get(kind)?.parts.iter().filter(|part| part.of == card.index);
        match kind {
            Kind::Writes | Kind::Reads | Kind::Idle => {
                let (outages, _) =
                    self.why.ledger().waits_of(card.owner).into_iter().nth(card.index.into())?;
                let (_, worst) = outages.worst().filter(|_| card.amount(Kind::NeverRead) == 0)?;
                seen.partitions = outages.exceed_whole(worst).then_some(outages.partitions.len());
                seen.is_open = card.outages.is_open;
            }
            Kind::Behind | Kind::Lagging => seen.omits_outages = card.outages.time > Micros::ZERO,
            _ if let Some(over) = card.limit(kind, LimitResult::Exceeded) => {
                seen.is_open = over.is_at_least();
            }
            // Repeats are no harm if the group's output has each input once.
            Kind::Repeated if card.processed.written > 0 && card.processed.written_again == 0 => {
                return None;
            }
            _ => {
                seen.is_open =
                    kind.is_time() && parts.clone().any(|it| it.when.1 == self.run().now())
            }
        }
        if kind.is_time() {
            // Clients whose times read the same share a line.
            seen.amount = rounded(Micros(amount)).0;
        }
        Some(seen)
    }

    fn saw(&self, Seen { kind, amount, is_open, partitions, omits_outages }: Seen) -> String {
        let t = self.texts();
        let amount = match kind.is_time() {
            true if is_open => t.at_least(&rough_duration(Micros(amount))),
            true => rough_duration(Micros(amount)),
            false => count(amount),
        };
        let said = by_kind::saw(self.sentences.lang(), kind.name(), &amount);
        let said = if omits_outages { t.outside_outages(&said) } else { said };
        partitions.map_or(said.clone(), |many| t.in_partitions(&said, &count(many)))
    }

    /// `Producer web`, `Group billing`
    fn name_of(&self, &Scorecard { owner, index, .. }: &Scorecard) -> String {
        capital(match owner {
            Owner::Producer => self.names().writer(self.run().producer_node(index.into())),
            Owner::Consumer => self.names().consumer(index),
            Owner::Group | Owner::Partition => highwater_words::step(self.sentences.lang())
                .group(self.names().group(GroupId(index))),
        })
    }

    /// `Producer web: no writes for 9 s.`
    pub(super) fn harm_of(&self, card: &Scorecard, kind: Kind) -> Option<String> {
        let amount = Some(card.amount(kind)).filter(|amount| *amount > 0)?;
        let client =
            Client { name: self.name_of(card), saw: self.saw(self.seen(card, kind, amount)?) };
        Some(client.line(self.sentences.lang()))
    }
}

impl Client {
    /// For a place that has no table.
    pub fn line(&self, lang: highwater_words::Lang) -> String {
        highwater_words::row(lang).client(&self.name, &self.saw)
    }
}
