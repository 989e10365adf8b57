//! Records that were lost, are at risk, came twice or out of order, and logs that differ.

use crate::why::{Detail, Harmed};
use highwater_protocol::order::each_once;
use highwater_protocol::{Acks, NodeId, order};
use highwater_sim::ledger::harms::Kind;
use highwater_words::count;

use super::Words;
use crate::diagnosis::{Loss, RootCause, Rule, Sequel};
use crate::figures::list;
use crate::message::story::StoryWriter;
use crate::message::why::value;
use crate::why::{Because, Bug, InGroup, InTransaction, Reason, Source, StageKind};
use crate::why::{Unclean, What};

/// For the choice between "it" and "them".
fn records(writer: &StoryWriter, cause: &RootCause) -> String {
    let harm = writer.harms().iter().find(|harm| Some(harm.kind) == cause.kind);
    count(harm.map_or(0, |harm| harm.amount()))
}

fn producers_with(writer: &StoryWriter, kind: Option<Kind>) -> Vec<usize> {
    let parts = writer.harms().iter().filter(|it| Some(it.kind) == kind).flat_map(|it| &it.parts);
    order::distinct(parts.map(|part| usize::from(part.of)))
}

/// `acks=1 and acks=0`, and how many those are.
fn acks(writer: &StoryWriter, cause: &RootCause) -> (String, String) {
    let specs = &writer.run().schedule().producers;
    let all = producers_with(writer, cause.kind).into_iter().map(|it| specs[it].config.acks);
    let weak = each_once(all.filter(|acks| *acks != Acks::All));
    let words = weak.iter().map(|acks| format!("acks={acks}")).collect();
    (writer.names().list(words), count(weak.len()))
}

/// The reason of records at risk, whichever rule they have.
pub(super) fn at_risk(writer: &StoryWriter, cause: &RootCause) -> Words {
    let risk = cause.evidence.reasons.iter().find(|it| matches!(it.because, Because::DependsOn(_)));
    let (acks, many) = acks(writer, cause);
    let weak = (!acks.is_empty()).then(|| writer.closed(writer.reasons().no_wait(&acks, &many)));
    Some([writer.sentences.reason(risk?)].into_iter().chain(weak).collect())
}

pub(super) fn unclean(writer: &StoryWriter, cause: &RootCause) -> Words {
    let t = writer.reasons();
    let names = writer.names();
    let evidence = &cause.evidence;
    let &Because::UncleanAllowed { by, leader } = cause.because()? else { return None };
    let internal = evidence.find(|because| match because {
        Because::Group(InGroup::CommitsLost { offsets, .. }) => Some((*offsets, t.the_commits)),
        Because::Transaction(InTransaction::StateLost { state, .. }) => Some((*state, t.the_state)),
        _ => None,
    });
    let (id, what) = match (internal, cause.kind?) {
        (Some((id, what)), _) => (id, what.to_owned()),
        (_, Kind::Hanging | Kind::Exposed) => (cause.partition?, t.the_marker.to_owned()),
        (_, Kind::Lost) if evidence.stages.is_empty() => {
            (cause.partition?, t.the_marker.to_owned())
        }
        (_, Kind::Lost) => (cause.partition?, t.them(&records(writer, cause))),
        _ => (cause.partition?, t.what_was_read.to_owned()),
    };
    let topic = names.topic(writer.run().history().partition(id)?.topic);
    let leader = names.node(leader);
    let setting = cause.reason.as_ref()?.settings.first();
    let first = match by {
        Unclean::Administrator => t.unclean_by_hand(&leader, &what),
        _ if setting.is_some_and(|setting| setting.source == Source::Default) => {
            t.unclean_by_default(&leader, &what)
        }
        _ => t.unclean(topic, &leader, &what),
    };
    let longer = evidence.passed_over.map(|node| t.longer_log(&names.node(node)));
    let is_bare = |reason: &Reason| {
        matches!(reason.because, Because::Group(InGroup::CommitWithoutEpoch { .. }))
    };
    let bare = evidence.reasons.iter().any(is_bare).then(|| t.no_epoch.to_owned());
    let was_reset =
        evidence.reasons.iter().any(|it| Rule::of_reason(&it.because) == Some(Rule::Reset));
    let passed =
        (cause.kind == Some(Kind::Missed) && !was_reset).then(|| t.same_offsets.to_owned());
    Some([first].into_iter().chain(bare.or(passed).or(longer)).collect())
}

pub(super) fn bug(writer: &StoryWriter, cause: &RootCause) -> Option<String> {
    use Because::*;
    let t = writer.reasons();
    let node = |node: &NodeId| writer.names().node(*node);
    let replicas = match cause.evidence.subject.as_ref().and_then(|subject| subject.what.harm()) {
        Some(Harmed { detail: Detail::Replicas { replicas, .. }, .. }) => {
            writer.names().nodes(&replicas)
        }
        _ => String::new(),
    };
    let Some(bug) = cause.bug else { return Some(t.diverged(&replicas)) };
    let issue = bug.issue();
    let who = &match cause.because() {
        Some(
            CutAtHighWatermark { replica, .. }
            | BelowEpochStart { replica, .. }
            | NotCounted { replica, .. }
            | FencedJoins { replica, .. }
            | StaleProposal { replica, .. }
            | ProposalForgotten { replica, .. }
            | TooFarBehind { replica, .. }
            | OnlyTheEndCounts { replica }
            | OldMinimum { leader: replica },
        ) => node(replica),
        Some(RemovedInElr { .. } | NoElr) => node(&cause.evidence.elected()?),
        _ => replicas,
    };
    Some(match bug {
        Bug::LagInRecords => {
            t.lag_in_records(who, &writer.setting(cause.reason.as_ref()?.settings.first()?), issue)
        }
        Bug::OnlyTheEndCounts => t.only_the_end(who, issue),
        Bug::NoLeaderEpochs if cause.reason.is_some() => t.truncated_first(who, issue),
        Bug::NoLeaderEpochs => t.only_offsets(who, issue),
        Bug::OffsetWithoutEpoch => t.offset_without_epoch(who, issue),
        Bug::EarlyJoin => t.early_join(who, issue),
        Bug::LateEpochEntry => t.late_epoch_entry(who, issue),
        Bug::UnfencedFetch => t.unfenced_fetch(who, issue),
        Bug::ProposedNotCounted => t.proposed_not_counted(who, issue),
        Bug::FencedJoin => t.fenced_join(who, issue),
        Bug::StaleProposal => t.stale_proposal(who, issue),
        Bug::NewerBatches => t.newer_batches(who, issue),
        Bug::SharedProducerEpoch => t.shared_epoch(issue),
        Bug::NoEligibleReplicas => t.no_elr(who, issue),
        Bug::SkippedMarker => t.skipped_marker(writer.names().partition(cause.partition?), issue),
        Bug::ForgottenProposal => t.forgotten_proposal(who),
        Bug::OldMinimum => t.old_minimum(who),
        Bug::RemovedInElr => t.removed_in_elr(who),
    })
}

pub(super) fn loss(writer: &StoryWriter, cause: &RootCause) -> Words {
    let (t, names) = (writer.reasons(), writer.names());
    let them = &t.them(&records(writer, cause));
    let (acks, many) = acks(writer, cause);
    let rule = &t.no_wait(&acks, &many);
    let node = |node| names.node(node);
    Some(vec![match writer.diagnosis.common_loss(cause) {
        Loss::NeverWritten(_) => t.never_sent.to_owned(),
        Loss::Crashed { holders } => t.only_had_at_crash(&names.nodes(&holders), them, rule),
        Loss::HandedOver { holders, leader } => {
            t.only_had_at_handover(&names.nodes(&holders), them, &node(leader), rule)
        }
        Loss::Replaced { holders, leader } => {
            t.only_had(&names.nodes(&holders), them, &node(leader), rule)
        }
        Loss::PartlyCopied { copiers, leader } if copiers.is_empty() => {
            t.led_without(&node(leader), them, rule)
        }
        Loss::PartlyCopied { copiers, leader } => {
            t.led_without_copies(&node(leader), them, &names.nodes(&copiers), rule)
        }
        Loss::PassedOver { replica, had_all, leader } => {
            let what = if had_all { them } else { t.some_of_them };
            t.passed_over(&node(replica), what, &acks, &node(leader))
        }
        Loss::Copies { how, nodes, then } => {
            let first = match how {
                StageKind::Unflushed => t.unflushed(&names.nodes(&nodes), them),
                _ => t.disk_lost(&names.nodes(&nodes), them, &count(nodes.len())),
            };
            let second = match then {
                Sequel::OnlyReplica => Some(t.only_replica.to_owned()),
                Sequel::Elected(leader) => Some(t.then_elected(&node(leader))),
                Sequel::SmallIsr(isr) => Some(t.isr_was(&list(&isr))),
                Sequel::None => None,
            };
            return Some([first].into_iter().chain(second).collect());
        }
        Loss::Other { rule: Rule::WeakAcks, .. } => writer.closed(rule.clone()),
        Loss::Other { .. } => return None,
    }])
}

pub(super) fn deposed(writer: &StoryWriter, cause: &RootCause) -> Option<String> {
    let stage = cause.stage.as_ref()?;
    let acks = format!("acks={}", value(&stage.setting?));
    Some(writer.reasons().deposed(&writer.names().node(stage.node), &acks))
}

pub(super) fn small_isr(writer: &StoryWriter, cause: &RootCause) -> Option<String> {
    let t = writer.reasons();
    let stage = cause.stage.as_ref()?;
    let leader = writer.names().node(cause.evidence.elected()?);
    let them = t.them(&records(writer, cause));
    let minimum = stage.setting.filter(|it| it.key != "acks")?;
    Some(t.small_isr(&value(&minimum), &list(&stage.others), &leader, &them))
}

pub(super) fn no_idempotence(writer: &StoryWriter, cause: &RootCause) -> Option<String> {
    let t = writer.reasons();
    let run = writer.run();
    let is_copied = cause.evidence.subject.as_ref()?.what.is(Kind::Duplicated);
    let kind = if is_copied { Kind::Duplicated } else { Kind::Reordered };
    let mut producers = producers_with(writer, Some(kind));
    producers.retain(|it| !run.schedule().producers[*it].config.enable_idempotence);
    let nodes: Vec<NodeId> = producers.iter().map(|it| run.producer_node(*it)).collect();
    let who = match (&nodes[..], writer.names().library(*nodes.first()?)) {
        ([only], Some(library)) => {
            writer.sentences.story().setting(&writer.names().writer(*only), library)
        }
        _ => writer.names().list(nodes.iter().map(|node| writer.names().writer(*node)).collect()),
    };
    Some(match kind {
        Kind::Reordered => t.overtaken(&who),
        _ if cause.evidence.stage(StageKind::Unanswered).is_some() => t.sent_again_unanswered(&who),
        _ => match cause.evidence.stage(StageKind::Unreplicated).and_then(|stage| stage.setting) {
            Some(timer) => t.sent_again_after(&who, &writer.setting(&timer)),
            None => t.sent_again(&who),
        },
    })
}

pub(super) fn handover(writer: &StoryWriter, cause: &RootCause) -> Option<String> {
    let t = writer.reasons();
    let names = writer.names();
    let leader = match cause.evidence.subject.as_ref()?.what {
        What::Elected { leader, .. } => Some(names.node(leader)),
        _ => None,
    };
    Some(match (cause.because()?, leader) {
        (Because::Preferred { asked: true, .. }, Some(leader)) => t.asked_for(&leader),
        (Because::Preferred { .. }, Some(leader)) => {
            t.periodic_check(&leader, &writer.setting(cause.reason.as_ref()?.settings.first()?))
        }
        (Because::ReassignmentComplete { added }, _) if !added.is_empty() => {
            t.moved(&names.nodes(added))
        }
        _ => return unlisted(writer, cause),
    })
}

/// The reason's own sentence, or else the nearest reason of its subject.
pub(super) fn unlisted(writer: &StoryWriter, cause: &RootCause) -> Option<String> {
    if let Some(reason) = cause.reason.as_ref().filter(|_| cause.rule != Rule::Handover) {
        return Some(writer.sentences.because(reason));
    }
    let explanation = writer.why().explain(cause.evidence.subject.as_ref()?);
    (!explanation.reasons.is_empty()).then(|| writer.sentences.nearest(&explanation))
}
