//! Records that consumers and their groups skipped or repeated.

use highwater_protocol::group::GroupId;

use highwater_sim::ledger::harms::Kind;

use highwater_words::count;

use super::Words;
use crate::diagnosis::RootCause;
use crate::message::story::StoryWriter;
use crate::message::why::value;
use crate::pace::Pace;
use crate::why::{Because, FaultKind, InGroup, Reason};

pub(super) fn reset(writer: &StoryWriter, cause: &RootCause) -> Words {
    let t = writer.reasons();
    let evidence = &cause.evidence;
    let subject = evidence.subject.as_ref()?;
    let who = &writer.names().node(subject.what.client()?);
    let settings = evidence.reasons.iter().flat_map(|reason| &reason.settings);
    let policy = settings.clone().find(|setting| setting.key == "auto.offset.reset").map(value);
    let Some(limit) = settings.clone().find(|setting| setting.key.starts_with("retention.")) else {
        let is_missing = evidence.find(|because| {
            matches!(because, Because::Group(InGroup::NoCommittedOffset { .. })).then_some(())
        });
        let text = if is_missing.is_some() {
            t.no_offset(who, &policy?)
        } else {
            t.out_of_range(who, &policy?)
        };
        return Some(emptied(writer, cause).into_iter().chain([text]).collect());
    };
    let pace = subject.what.group().and_then(|group| too_slow(writer, group));
    let rest = (policy.as_deref() == Some("latest")).then(|| t.latest.to_owned());
    Some([t.retention(&writer.setting(limit), who)].into_iter().chain(pace.or(rest)).collect())
}

fn emptied(writer: &StoryWriter, cause: &RootCause) -> Option<String> {
    let [only] = &writer.run().history().partition(cause.partition?)?.replicas[..] else {
        return None;
    };
    let is_empty = |reason: &Reason| {
        matches!(reason.because, Because::Group(InGroup::ShorterLog { end: 0, .. }))
    };
    let is_emptied = cause.evidence.reasons.iter().any(is_empty);
    is_emptied.then(|| writer.reasons().emptied(&writer.names().node(only.broker)))
}

pub(super) fn member_removed(writer: &StoryWriter, cause: &RootCause) -> Words {
    let t = writer.reasons();
    let reason = cause.reason.as_ref()?;
    let timer = &writer.setting(reason.settings.first()?);
    let text = match reason.because {
        Because::Group(InGroup::SessionTimedOut { member }) => {
            let is_paused = cause.evidence.fault(|it| it == FaultKind::Paused(member)).is_some();
            let who = &writer.names().node(member);
            if is_paused { t.member_paused(who, timer) } else { t.member_silent(who, timer) }
        }
        Because::Group(InGroup::PollTimedOut { member } | InGroup::MissedRebalance { member }) => {
            t.member_slow(&writer.names().node(member), timer)
        }
        _ => return None,
    };
    Some(vec![text])
}

pub(super) fn commits(writer: &StoryWriter, cause: &RootCause) -> Words {
    let is_consumer = |node| writer.run().consumer_index(node).is_some();
    let crash =
        cause.evidence.fault(|it| matches!(it, FaultKind::Crashed(node) if is_consumer(node)));
    let crashed = crash.map(|_| match cause.kind {
        Some(Kind::Repeated) => writer.reasons().crashed_before_commit.to_owned(),
        _ => writer.reasons().crashed_between.to_owned(),
    });
    Some([writer.sentences.reason(cause.reason.as_ref()?)].into_iter().chain(crashed).collect())
}

pub(super) fn pace(writer: &StoryWriter, cause: &RootCause) -> Words {
    let group = cause.evidence.subject.as_ref()?.what.group()?;
    let slowed = cause.evidence.fault(|kind| matches!(kind, FaultKind::SlowConsumer(..)));
    // Its usual pace isn't to blame for what has piled up in a stall.
    let usual = cause.reason.clone().filter(|_| writer.harms().get(Kind::Idle).is_none());
    let reason = slowed.map(Reason::from).or(usual);
    let reason = too_slow(writer, group).or_else(|| Some(writer.sentences.reason(&reason?)))?;
    Some([reason].into_iter().chain(writer.idle_members(group)).collect())
}

fn too_slow(writer: &StoryWriter, group: GroupId) -> Option<String> {
    let pace = Pace::if_too_slow(writer.run().schedule(), group)?;
    Some(writer.reasons().too_slow(&count(pace.capacity), &count(pace.rate)))
}
