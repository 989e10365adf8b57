//! The statements about transactions, outputs and the order of processing.

use super::{Judge, Part};
use crate::headline::{Delivery, Headline};
use highwater_protocol::group::GroupId;
use highwater_protocol::{ErrorCode, Event};
use highwater_sim::TraceEvent;
use highwater_sim::ledger::harms::{Harm, Kind};

pub(super) fn part(kind: Kind) -> Part {
    match kind {
        Kind::ProducerFailed | Kind::Aborted => Part::Writes,
        Kind::ProcessedOutOfOrder | Kind::ReadAborted => Part::Reads,
        _ => Part::Data,
    }
}

impl Judge<'_> {
    pub(super) fn delivery(&self, harm: &Harm) -> Headline {
        let schedule = self.run.schedule();

        let (kind, records) = (harm.kind, harm.amount());
        let of = harm.parts.iter().rev().max_by_key(|part| part.amount).map_or(0, |it| it.of);
        let name = match kind.is_of_output() {
            true => schedule.group_name(GroupId(of)).to_owned(),
            false => schedule.producers[usize::from(of)].name.clone(),
        };
        let error = self.fatal_error(of).filter(|_| kind == Kind::ProducerFailed);
        Headline::Delivery(Delivery { kind, name, records, error })
    }

    fn fatal_error(&self, producer: u16) -> Option<ErrorCode> {
        self.run.trace().facts.iter().find_map(|(_, fact)| match fact.event {
            TraceEvent::Node(Event::TransactionFailed { error, is_fatal: true }) => {
                (self.run.producer_index(fact.node) == Some(producer.into())).then_some(error)
            }
            _ => None,
        })
    }

    /// Said of each group with an output, unless inputs or outputs are in doubt.
    pub(super) fn exactly_once(&self) -> Vec<Headline> {
        let mut records = self.ledger.producers.iter().flat_map(|own| &own.runs);
        let is_doubtful = records.any(|it| {
            let is_settled = it
                .transaction
                .is_none_or(|fate| !fate.is_broken() && (!fate.is_aborted() || it.read.is_empty()));
            it.is_lost() || it.risk.is_some() || !it.copies.is_empty() || !is_settled
        });
        let each = self.run.schedule().groups().zip(&self.ledger.groups);
        let statements = each.filter_map(|((_, name), own)| {
            let sums = own.sums();
            let (group, inputs, repeated) = (name.to_owned(), sums.written, sums.repeated);
            (!is_doubtful && inputs > 0 && sums.written_again + sums.unwritten + sums.gone == 0)
                .then_some(Headline::ExactlyOnce { group, inputs, repeated })
        });
        statements.collect()
    }
}
