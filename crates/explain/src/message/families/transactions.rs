//! Transactions that were taken over, or timed out.

use highwater_protocol::NodeId;

use highwater_words::count;

use super::Words;
use crate::diagnosis::RootCause;
use crate::figures::rough_duration;
use crate::message::story::StoryWriter;
use crate::why::{Because, InTransaction, Source};

pub(super) fn taken_over(writer: &StoryWriter, cause: &RootCause) -> Option<String> {
    let producer = cause.evidence.subject.as_ref()?.what.client()?;
    let t = writer.reasons();
    let run = writer.run();
    let names = writer.names();
    let specs = &run.schedule().producers;
    let id = run.producer_index(producer).and_then(|it| specs[it].config.transactional_id);
    let rivals =
        (0..specs.len()).filter(|it| id.is_some() && specs[*it].config.transactional_id == id);
    let rivals: Vec<NodeId> =
        rivals.map(|it| run.producer_node(it)).filter(|it| *it != producer).collect();
    Some(match rivals[..] {
        [rival] => t.taken_over(&names.writer(rival), &names.writer(producer)),
        _ => t.taken_over(t.another_process, &names.writer(producer)),
    })
}

pub(super) fn timeout(writer: &StoryWriter, cause: &RootCause) -> Words {
    let t = writer.reasons();
    let run = writer.run();
    if let Because::Transaction(InTransaction::TransactionFailed { .. }) = cause.because()? {
        return Some(vec![t.timeout_refused.to_owned()]);
    }
    let setting = cause.reason.as_ref()?.settings.first()?;
    let Source::Client(node) = setting.source else {
        return Some(vec![t.transaction_timeout(&writer.setting(setting))]);
    };
    let spec = &run.schedule().producers[run.producer_index(node)?];
    let interval = spec
        .config
        .transaction_interval
        .filter(|length| spec.interval.is_some() && *length >= spec.config.transaction_timeout_ms);
    let poll = spec.config.input.and_then(|member| {
        let config = &run.schedule().consumers[usize::from(member)].config;
        let each = run.schedule().longest_process_time(member, (Default::default(), run.now()));
        (each * u64::from(config.max_poll_records) > spec.config.transaction_timeout_ms)
            .then_some(config)
    });
    let cause =
        poll.map(|config| t.whole_poll(&count(config.max_poll_records))).or(interval
            .map(|length| writer.sentences.story().long_transactions(&rough_duration(length))));
    Some([t.transaction_timeout(&writer.setting(setting))].into_iter().chain(cause).collect())
}
