//! The stages of a life add up to its harm, and agree with the history.

use highwater_explain::why::{Stage, StageKind};
use highwater_protocol::{Event, Time};
use highwater_sim::ledger::harms;
use highwater_sim::waits::Outage;
use highwater_sim::{Action, Run};

use super::for_generated;
use super::phases::{any_script, reported};

#[expect(clippy::too_many_lines, reason = "a flat match over all stages")]
fn agrees(run: &Run, stage: &Stage) -> bool {
    use StageKind::*;
    let (history, node, (from, to)) = (run.history(), stage.node, stage.when);
    let said = |is_it: &dyn Fn(Event) -> bool| {
        reported(run, stage.when, |who, event| who == node && is_it(event))
    };
    let anyone_said = |is_it: &dyn Fn(Event) -> bool| reported(run, stage.when, |_, it| is_it(it));
    let states = |time| {
        history
            .partitions
            .iter()
            .flat_map(move |own| {
                // One instant can have several changes.
                let changes = own.changes_until(time);
                changes.iter().filter(|change| change.0 == changes[changes.len() - 1].0)
            })
            .map(|own| &own.2.registration)
    };
    let past = || {
        history
            .partitions
            .iter()
            .flat_map(|own| own.changes_until(to))
            .map(|own| &own.2.registration)
    };
    let led = || past().filter(|state| state.leader == Some(node));
    let producer = || &history.producers[run.producer_index(node).unwrap()];
    let grew = |series: &highwater_sim::Series| {
        series.at(to).unwrap_or(0)
            - from.0.checked_sub(1).and_then(|before| series.at(Time(before))).unwrap_or(0)
            >= stage.records as i64
    };
    let did = |is_it: &dyn Fn(&Action) -> bool| {
        run.schedule().actions.iter().any(|timed| timed.at <= to && is_it(&timed.action))
    };
    match stage.kind {
        Acked | AckedAlone | AckedByIsr | Unasked | Written | FirstWritten | WrittenAgain
        | WrittenLate | Lacked => led().next().is_some(),
        AckedByOnlyReplica => led().any(|state| state.replicas == [node]),
        AckedByFewer => {
            led().any(|state| state.isr == stage.others && state.isr.len() < state.replicas.len())
        }
        AckedUnaware => {
            led().next().is_some() && states(to).any(|state| state.leader != Some(node))
        }
        NeverWritten => {
            run.schedule().producers[run.producer_index(node).unwrap()].config.acks
                == highwater_protocol::Acks::None
        }
        TooLarge => reported(run, (Time::ZERO, Time::NEVER), |who, event| {
            let (Event::Refused { error, .. } | Event::ProduceRefused { error, .. }) = event else {
                return false;
            };
            who == node && error == highwater_protocol::ErrorCode::MessageTooLarge
        }),
        Sent => grew(&producer().produced),
        Expired | Blocked | UnknownTopic | OutOfRetries | Refused | Died => {
            grew(&producer().refused)
                && said(&|event| {
                    matches!(event, Event::Refused { error, .. }
                    if stage.error.is_none_or(|own| own == error))
                })
        }
        InLog | NotInLog => producer().refused.last() >= Some(stage.records as i64),
        Unanswered => said(&|event| matches!(event, Event::RequestTimedOut { .. })),
        Unreplicated => {
            said(&|event| {
                matches!(event, Event::Retried { error, .. }
                    if error.name() == "REQUEST_TIMED_OUT")
            }) && !said(&|event| matches!(event, Event::RequestTimedOut { .. }))
        }
        Retried => said(
            &|event| matches!(event, Event::Retried { error, .. } if Some(error) == stage.error),
        ),
        Read => grew(&history.consumers[run.consumer_index(node).unwrap()].read),
        Truncated => said(&|event| matches!(event, Event::Truncated { .. })),
        Unflushed => did(&|action| matches!(action, Action::PowerLoss(_))),
        DiskLost => did(&|action| {
            action.loses_log_dir()
                || matches!(
                    action,
                    Action::Reassign { .. } | Action::LoseTail { .. } | Action::FailLogDir { .. }
                )
        }),
        Copied => history
            .partitions
            .iter()
            .filter_map(|own| own.replica(node)?.log_end_offset.at(to))
            .any(|end| end > 0),
        Stranded => {
            history
                .partitions
                .iter()
                .filter_map(|own| own.replica(node)?.log_end_offset.last())
                .map(|end| end.max(0))
                .sum::<i64>()
                >= stage.records as i64
        }
        Committed | Aborted => producer().transactions.iter().any(|span| {
            span.ended.is_some_and(|(time, ending)| {
                time == to
                    && (ending == highwater_protocol::transaction::Ending::Committed)
                        == (stage.kind == Committed)
            })
        }),
        Left | Expelled => anyone_said(
            &|event| matches!(event, Event::MemberRemoved { member, .. } if member == node),
        ),
        Joined => anyone_said(
            &|event| matches!(event, Event::MemberJoined { member, .. } if member == node),
        ),
        Cancelled => said(&|event| {
            matches!(event, Event::TransactionFenced { .. } | Event::TransactionTimedOut { .. })
        }),
        Loaded => said(&|event| matches!(event, Event::CoordinatorLoaded { .. })),
    }
}

#[test]
fn stages_add_up_and_are_true() {
    for_generated(any_script, 2, |case, claims| {
        let (run, ledger) = (&case.run, &case.ledger);
        let why = case.why();
        let mut stages: Vec<Stage> = Vec::new();
        for harm in harms::of(run, ledger) {
            let life = why.life(harm.kind);
            let records: u64 = life
                .iter()
                .filter(|stage| stage.kind.counts_records())
                .map(|stage| stage.records)
                .sum();
            claims.check("sum", life.is_empty() || records == harm.amount(), &(harm.kind, &life));
            stages.extend(life);
        }
        for outage in Outage::all(ledger) {
            let phases = run.phases(outage).into_iter();
            stages.extend(phases.flat_map(|phase| why.told(outage, phase).origins));
        }
        stages.iter().for_each(|stage| claims.check(stage.kind.word(), agrees(run, stage), stage));
    });
}
