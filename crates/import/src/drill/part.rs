//! What can be said of files that show only a part of a cluster.

use super::changes::USUAL;
use super::report::{DrillCause as Cause, DrillWhen as When};
use super::trials::Key;
use crate::note::Problem;
use crate::setup::{Node, Origin, Roles, Setup};
use std::borrow::Cow;

pub(crate) fn is_part(setup: &Setup) -> bool {
    setup.has_note(|it| matches!(it, Problem::PartOfCluster { .. }))
}

/// A part with the usual number of brokers, so that a weak setting shows and a sound one doesn't
/// look too high.
pub(crate) fn with_usual_brokers(setup: &Setup) -> Cow<'_, Setup> {
    if !is_part(setup) || setup.brokers().any(|node| !node.is_described) {
        return Cow::Borrowed(setup);
    }
    let mut whole = setup.clone();
    for _ in setup.brokers().count()..USUAL {
        let id = whole.nodes.last().map_or(1, |node| node.id.value + 1);
        whole.nodes.push(Node::new(Origin::Assumed.of(id), Origin::Assumed.of(Roles::Broker)));
    }
    Cow::Owned(whole)
}

/// Whether the rest of the cluster could undo a finding. `origins` are those of the values behind
/// it.
pub(crate) fn may_undo(
    setup: &Setup,
    key: &Key,
    mut origins: impl Iterator<Item = Origin>,
) -> bool {
    let shows_broker = setup.brokers().any(|node| node.is_described);
    is_part(setup)
        && match key.cause {
            Cause::WeakAcks => false,
            Cause::OnlyBroker | Cause::TooFewBrokers => true,
            _ if key.when == When::Rack => true,
            // Only a static quorum names all its members.
            Cause::NoMajority => setup.voter_lists.is_empty(),
            _ => !shows_broker && origins.any(|it| !matches!(it, Origin::File(_))),
        }
}
