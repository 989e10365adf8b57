//! What a fact says at a node's line, in a few words.

use super::caption::registered;
use super::subject::Subject;
use crate::names::Names;
use crate::shapes::Class;
use highwater_protocol::{ErrorCode, Event, FactId};
use highwater_sim::{Fact, TraceEvent, WorldEvent};
use highwater_words::ChartTexts;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct NodeAction {
    pub class: Class,
    pub text: String,
}

/// The caption of a fact; `None` if it isn't about `subject`, or if the picture already shows it.
pub(crate) fn node_action(
    names: Names<'_>,
    subject: &Subject,
    id: FactId,
    fact: &Fact,
) -> Option<NodeAction> {
    let event = match fact.event {
        TraceEvent::Node(event) => event,
        TraceEvent::World(event) => return of_the_world(names.words, subject, event),
    };
    if let Event::PartitionChanged { partition, .. } = event {
        let history = names.history.partition(partition)?;
        let change = history.changes.iter().find(|(_, other, _)| *other == id);
        let text = change.map_or(String::new(), |(_, _, change)| registered(&change.registration));
        let describe = || NodeAction { class: Class::Dot, text: subject.tagged(partition, text) };
        return subject.contains(partition).then(describe);
    }
    let about = event.partition();
    if about.is_some_and(|partition| !subject.contains(partition)) {
        return None;
    }
    let (class, text) = describe(names.words, event)?;
    let text = match about {
        Some(partition) => subject.tagged(partition, text),
        None => text,
    };
    Some(NodeAction { class, text })
}

fn describe(words: &ChartTexts, event: Event) -> Option<(Class, String)> {
    use Class::{Dot, DotFaint, DotGrave};
    let grave = |error: ErrorCode| (DotGrave, error.name().to_string());
    Some(match event {
        Event::Appended { end, count, .. } | Event::Replicated { end, count, .. } => {
            (DotFaint, format!("+{count} @{end}"))
        }
        Event::HighWatermark { high_watermark, .. } => (DotFaint, format!("hw={high_watermark}")),
        Event::Acknowledged { first, count, .. } => (DotFaint, format!("ack {first} +{count}")),
        Event::Consumed { position, count, .. } => (DotFaint, format!("+{count} @{position}")),
        Event::Truncated { to, .. } => (DotGrave, words.cut_to(&to.to_string())),
        Event::LogLoaded { end, .. } => (Dot, words.log_loaded(&end.to_string())),
        Event::BecameLeader { leader_epoch, .. } => (Dot, words.leads(&leader_epoch.to_string())),
        Event::BecameFollower { leader_epoch, .. } => {
            (Dot, words.follows(&leader_epoch.to_string()))
        }
        Event::IsrShrinkProposed { replica, .. } => (Dot, words.shrinks(&replica.to_string())),
        Event::IsrExpandProposed { replica, .. } => (Dot, words.expands(&replica.to_string())),
        Event::Diverged { end, .. } => (Dot, words.diverges(&end.to_string())),
        Event::BrokerRegistered { broker } => (Dot, words.registers(&broker.to_string())),
        Event::BrokerFenced { broker } => (DotGrave, words.is_fenced(&broker.to_string())),
        Event::BrokerUnfenced { broker } => (Dot, words.is_unfenced(&broker.to_string())),
        Event::SessionExpired { broker, .. } => (DotGrave, words.session_over(&broker.to_string())),
        Event::BrokerRunning => (Dot, words.serves.to_string()),
        Event::Disconnected { peer } => (Dot, words.lost_peer(&peer.to_string())),
        Event::RequestTimedOut { peer } => (DotGrave, words.gave_up_on(&peer.to_string())),
        Event::FetchFailed { error, .. }
        | Event::Retried { error, .. }
        | Event::Refused { error, .. }
        | Event::ProduceRefused { error, .. }
        | Event::AppendUnconfirmed { error, .. }
        | Event::IsrProposalRefused { error, .. }
        | Event::RegistrationRefused { error, .. }
        | Event::OffsetRefused { error, .. }
        | Event::ConsumerFailed { error, .. } => grave(error),
        Event::PositionReset { to, .. } => (Dot, format!("@{to}")),
        _ => return None,
    })
}

fn of_the_world(words: &ChartTexts, subject: &Subject, event: WorldEvent) -> Option<NodeAction> {
    match event {
        WorldEvent::ProcessDown => {
            Some(NodeAction { class: Class::DotGrave, text: words.process_down.to_string() })
        }
        WorldEvent::ProcessUp => {
            Some(NodeAction { class: Class::Dot, text: words.process_up.to_string() })
        }
        WorldEvent::LogLost { partition, removed }
        | WorldEvent::PowerLost { partition, removed } => {
            let text = subject.tagged(partition, words.power_took(&removed.to_string()));
            subject.contains(partition).then_some(NodeAction { class: Class::DotGrave, text })
        }
        // Actions have signs of their own above the lines.
        WorldEvent::Action(_) | WorldEvent::ActionIgnored(_) | WorldEvent::ActionWaits(_) => None,
    }
}
