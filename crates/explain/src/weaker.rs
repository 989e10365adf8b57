//! In a large cluster: whether the topic that fared worst is set up more weakly than most others.

use crate::assessment::Assessment;
use crate::message::{Names, join};
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{PartitionId, order};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{DELAY, Ledger};
use highwater_sim::{Action, Run};
use highwater_words::count;

/// With fewer partitions, readers see the difference themselves.
const PARTITIONS_LEAST: usize = 12;
/// More topics are only counted.
const NAMES_MAX: usize = 3;

/// A topic at its weakest partition.
struct Topic<'a> {
    name: &'a str,
    replicas: i64,
    racks: i64,
    minimum: i64,
    is_unclean: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Weakness {
    Replicas,
    Unclean,
    LowMinimum,
    HighMinimum,
    Racks,
}

impl Weakness {
    /// More is stronger.
    fn strength(self, topic: &Topic) -> i64 {
        match self {
            Weakness::Replicas => topic.replicas,
            Weakness::Unclean => -i64::from(topic.is_unclean),
            Weakness::LowMinimum => topic.minimum,
            Weakness::HighMinimum => -topic.minimum,
            Weakness::Racks => topic.racks,
        }
    }
}

/// The partition in which writes with acks=all stood still for longest.
pub(crate) fn most_stalled(run: &Run, ledger: &Ledger) -> Option<PartitionId> {
    let all = ledger.partitions.iter().filter(|own| !run.history().is_internal(own.partition));
    let (time, partition) = all.map(|own| (own.time_stalled(), own.partition)).max()?;
    (time > DELAY).then_some(partition)
}

/// By topic id. `None` for internal topics, and for those that the script changes on the way.
fn topics(run: &Run) -> Vec<Option<Topic<'_>>> {
    let schedule = run.schedule();
    let topic = |(id, spec): (u16, _)| {
        let is_changed = schedule.actions.iter().any(|timed| match timed.action {
            Action::SetTopicConfig { topic, .. } | Action::Reassign { topic, .. } => topic == id,
            Action::SetClusterConfig { .. } => true,
            _ => false,
        });
        let own = run.history().partitions.iter().filter(|own| {
            own.topic.0 == id && !is_changed && !run.history().is_internal(own.partition)
        });
        let lists = own.filter_map(|own| Some(&own.changes.first()?.2.registration.replicas));
        let rack = |id: &_| schedule.broker(*id)?.config.broker_rack;
        Some(Topic {
            replicas: lists.clone().map(Vec::len).min()? as i64,
            racks: lists.map(|list| order::distinct(list.iter().filter_map(rack)).len()).min()?
                as i64,
            minimum: schedule.min_insync_replicas(spec),
            is_unclean: crate::counterfactual::value(
                schedule,
                spec,
                ConfigKey::UncleanLeaderElectionEnable,
            ) != 0,
            name: &spec.name,
        })
    };
    (0..).zip(schedule.topic_specs()).map(topic).collect()
}

pub(crate) fn sentence(run: &Run, assessment: &Assessment, names: &Names) -> Option<String> {
    use Weakness::*;
    (run.history().partitions.len() >= PARTITIONS_LEAST).then_some(())?;
    let loss =
        assessment.harms.iter().find(|(_, harm)| matches!(harm.kind, Kind::Lost | Kind::AtRisk));
    let (worst, weaknesses): (_, &[Weakness]) = match loss {
        Some((_, harm)) => (
            harm.parts.iter().max_by_key(|part| part.amount)?.partition,
            &[Unclean, Replicas, LowMinimum, Racks],
        ),
        None => (assessment.most_stalled, &[Replicas, HighMinimum, Racks]),
    };
    let topics = topics(run);
    let own = topics[usize::from(run.history().partition(worst?)?.topic.0)].as_ref()?;
    weaknesses.iter().find_map(|&weakness| {
        let spare = |topic: &Topic| topic.replicas - topic.minimum;
        let is_stronger = |other: &&Topic| {
            weakness.strength(other) > weakness.strength(own)
                && (weakness != HighMinimum || spare(other) > spare(own))
        };
        let stronger: Vec<&Topic> = topics.iter().flatten().filter(is_stronger).collect();
        let is_most =
            !stronger.is_empty() && 2 * stronger.len() + 1 >= topics.iter().flatten().count();
        let t = highwater_words::texts(names.lang).cause;
        is_most.then(|| compared(weakness, own, &stronger, names)).map(|said| {
            match loss.is_none() && spare(own) <= 0 && weakness == Replicas {
                true => join(&said, &t.no_spare(&own.minimum.to_string())),
                false => said,
            }
        })
    })
}

fn compared(weakness: Weakness, own: &Topic, stronger: &[&Topic], names: &Names) -> String {
    let t = highwater_words::texts(names.lang).cause;
    let others = match stronger.len() > NAMES_MAX {
        true => t.other_topics(&count(stronger.len())),
        false => names.list(stronger.iter().map(|topic| topic.name.to_owned()).collect()),
    };
    let value = |topic: &Topic| weakness.strength(topic).unsigned_abs();
    let theirs = match order::distinct(stronger.iter().map(|topic| value(topic)))[..] {
        [least, .., most] => format!("{least}–{most}"),
        _ => value(stronger[0]).to_string(),
    };
    let key = match weakness {
        Weakness::Racks => {
            return t.weaker_racks(own.name, &others, &value(own).to_string(), &theirs);
        }
        Weakness::Unclean => {
            return t.weaker_topic(
                own.name,
                &others,
                "unclean.leader.election.enable=true",
                "false",
            );
        }
        Weakness::Replicas => "replication.factor",
        Weakness::LowMinimum | Weakness::HighMinimum => "min.insync.replicas",
    };
    t.weaker_topic(own.name, &others, &format!("{key}={}", value(own)), &theirs)
}
