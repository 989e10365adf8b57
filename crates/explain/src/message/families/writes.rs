//! Writes that failed.

use highwater_words::count;

use crate::diagnosis::RootCause;
use crate::message::story::StoryWriter;
use crate::why::StageKind;

pub(super) fn written_anyway(writer: &StoryWriter, cause: &RootCause) -> Option<String> {
    let stages = cause.evidence.stages.iter().filter(|it| it.kind == StageKind::InLog);
    let records = count(stages.map(|stage| stage.records).sum::<u64>());
    let error = cause.evidence.subject.as_ref()?.what.error()?;
    Some(writer.reasons().written_anyway(&records, error.name()))
}

pub(super) fn too_large(writer: &StoryWriter, cause: &RootCause) -> Option<String> {
    let stage = cause.stage.as_ref()?;
    let owner = match writer.names().is_broker(stage.node) {
        true => writer.reasons().the_leader.to_owned(),
        false => writer.names().writer(stage.node),
    };
    Some(writer.reasons().too_large(&writer.setting(&stage.setting?), &owner))
}
