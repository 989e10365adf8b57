//! Phases cover every outage, and what the nodes say in them agrees with the history.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

use highwater_protocol::{Event, Micros, NodeId, PartitionId, Time};
use highwater_sim::pause::at_once;
use highwater_sim::schedule::{Client, ClientVerb};
use highwater_sim::waits::{Ending, Outage, Phase, Replay, Timeout, Wait, WaitKind};
use highwater_sim::{Action, ActionKind, Process, Run, Schedule, TraceEvent};

use super::{Case, Claims, Exception, finished, for_generated, scripts, with_exceptions};

/// KRaft and ZooKeeper; with groups, transactions, an administrator or racks.
pub(crate) fn any_script(seed: u64) -> String {
    match seed % 6 {
        0 => scripts::with_group(seed),
        1 => crate::transactions::script(seed, ""),
        2 => scripts::with_administrator(seed),
        3 => scripts::with_racks(seed),
        _ => scripts::script(seed),
    }
}

fn phases(run: &Run) -> Vec<(Outage, Vec<Phase>)> {
    at_once(Replay::new(run, Outage::all(&run.ledger())).phases())
}

/// Whether a node has reported such an event by a time.
pub(crate) fn reported(
    run: &Run,
    (from, to): (Time, Time),
    is_it: impl Fn(NodeId, Event) -> bool,
) -> bool {
    let mut then = run.trace().facts.iter().filter(|(_, fact)| (from..=to).contains(&fact.time));
    then.any(|(_, fact)| matches!(fact.event, TraceEvent::Node(event) if is_it(fact.node, event)))
}

/// What the history and the script show of a wait. They don't have a node's private state, so some
/// checks are only necessary conditions.
#[expect(clippy::too_many_lines, reason = "a flat match over all waits")]
pub(crate) fn agrees(run: &Run, partition: PartitionId, time: Time, wait: &Wait) -> bool {
    use WaitKind::*;
    let (history, schedule, node, peers) = (run.history(), run.schedule(), wait.node, &wait.peers);
    let id = wait.partition.unwrap_or(partition);
    let changes = history.partition(id).unwrap().changes_until(time);
    let Some(state) = changes.last().map(|own| &own.2.registration) else {
        return wait.kind.is_attempt();
    };
    let did = |is_it: &dyn Fn(&Action) -> bool| {
        schedule.actions.iter().any(|timed| timed.at <= time && is_it(&timed.action))
    };
    let process = |node| match history.broker(node) {
        Some(own) => own.states.iter().rfind(|own| own.0 <= time).unwrap().1,
        None => run.probe(time, |probe| probe.process(node)),
    };
    let end = |broker| {
        history.partition(id).unwrap().replica(broker).and_then(|own| own.log_end_offset.at(time))
    };
    let has_led = changes.iter().any(|own| own.2.registration.leader == Some(node));
    let was_replica =
        |peer: &NodeId| changes.iter().any(|own| own.2.registration.replicas.contains(peer));
    let said = |is_it: &dyn Fn(NodeId, Event) -> bool| reported(run, (Time::ZERO, time), is_it);
    let config = run.consumer_index(node).map(|index| &schedule.consumers[index].config);
    let writer = || &schedule.producers[run.producer_index(node).unwrap()].config;
    let has_joined = || {
        said(&|_, event| matches!(event, Event::MemberJoined { member, .. } if member == peers[0]))
    };
    let is_cut = || run.probe(time, |probe| probe.link(node, peers[0]).is_cut);
    let runs = !matches!(process(node), Process::Down | Process::Paused);
    match wait.kind {
        Response | Retry | Sending | Backoff | Metadata | MetadataAge => {
            runs && peers.iter().all(|peer| schedule.broker(*peer).is_some())
        }
        EarlierRecords | EarlierRequest => runs && (id != partition || schedule.has_transactions()),
        Keys => state.leader.is_none() && (1..=writer().keys.into()).contains(&wait.number),
        Sequence => {
            writer().enable_idempotence
                && said(&|who, event| {
                    who == node
                        && matches!(
                            event,
                            Event::Retried {
                                error: highwater_protocol::ErrorCode::OutOfOrderSequenceNumber,
                                ..
                            }
                        )
                })
        }
        RecordSize => u64::from(writer().record_size) + 82 > wait.number,
        BatchSize => {
            has_led
                && schedule.producers.iter().any(|own| {
                    u64::from(own.config.batch_size.max(own.config.record_size + 61)) > wait.number
                })
        }
        TopicDeleted => state.replicas.is_empty(),
        ClientFailed => said(&|who, event| {
            who == node
                && matches!(
                    event,
                    Event::ConsumerFailed { .. } | Event::TransactionFailed { is_fatal: true, .. }
                )
        }),
        ReadReplica => config.unwrap().client_rack.is_some() && was_replica(&peers[0]),
        LogEnd => end(node) < Some(wait.number as i64),
        Followers | RecentFollowers | HighWatermarkCheck => {
            let committed =
                history.partition(id).unwrap().replica(node).unwrap().high_watermark.at(time);
            runs && has_led && committed < end(node) && peers.iter().all(was_replica)
        }
        MinIsr | Acks => {
            has_led
                && (peers.len() as u64) < wait.number
                && changes.iter().any(|own| own.2.registration.isr == *peers)
        }
        IsrChange | IsrWrite => said(&|who, event| {
            who == node
                && matches!(
                    event,
                    Event::IsrShrinkProposed { .. } | Event::IsrExpandProposed { .. }
                )
        }),
        MetadataUpdate => {
            runs && (changes.len() > 1
                || changes[0].0 > Time::ZERO
                || history.broker(node).unwrap().states.len() > 1)
        }
        CatchUp => end(node) < end(peers[0]) || end(node) <= Some(0),
        IsrJoin => end(node) >= end(peers[0]) && !state.isr.contains(&node),
        InSync => {
            peers.iter().all(|peer| state.replicas.contains(peer) && !state.isr.contains(peer))
        }
        Registration | LogRecovery | Starting => process(node) == Process::Starting,
        UncleanRecovery | RepeatedRecovery => {
            let begun = history.holdups.iter().filter(|own| own.0 <= time && own.1 == node);
            let mut begun = begun.filter(|own| matches!(own.2, Event::RecoveryStarted { .. }));
            process(node) == Process::Starting
                && begun.next_back().is_some_and(|own| {
                    own.2 == Event::RecoveryStarted { bytes: wait.number }
                        && !reported(run, (own.0, time), |who, event| {
                            who == node && matches!(event, Event::LogLoaded { .. })
                        })
                })
                && (wait.kind == UncleanRecovery || begun.next().is_some())
        }
        LeaderThrottle | FollowerThrottle => {
            let by = if wait.kind == LeaderThrottle { peers[0] } else { node };
            let held = Event::Throttled { partition: id, replica: node, rate: wait.number };
            runs && said(&|who, event| (who, event) == (by, held))
        }
        Shutdown => process(node) == Process::Stopping,
        BrokerSession | NewBrokerSession => {
            let since = wait.timeout.unwrap().since;
            runs && !said(&|_, event| {
                event == Event::SessionExpired { broker: peers[0], last_contact: since }
            })
        }
        EligibleReplica => state.leader.is_none() && peers.iter().all(was_replica),
        UncleanElection => history.partitions.iter().any(|own| {
            own.changes_until(time).last().is_some_and(|own| own.2.registration.leader.is_none())
        }),
        OutOfSync => peers.iter().all(|peer| {
            !state.isr.contains(peer)
                && !state.elr.contains(peer)
                && process(*peer) != Process::Down
        }),
        NewLeader => state.leader == wait.peer(),
        Controller => {
            process(node) != Process::Running
                || did(&|action| matches!(action.kind(), ActionKind::Cut | ActionKind::Slowdown))
        }
        NoController => {
            !schedule.features.kraft
                && history
                    .controllers
                    .iter()
                    .rfind(|own| own.0 <= time)
                    .is_none_or(|own| own.1.is_none())
        }
        Quorum => {
            2 * schedule.voters.iter().filter(|voter| process(**voter) == Process::Running).count()
                <= schedule.voters.len()
                || did(&|action| action.kind() == ActionKind::Cut)
        }
        ControllerElection => peers
            .iter()
            .all(|voter| schedule.voters.contains(voter) && process(*voter) != Process::Down),
        GroupCoordinator | Commit => {
            history.groups.iter().any(|group| group.offsets_partition == Some(id))
        }
        TransactionCoordinator => history.transactions.iter().any(|own| own.partition == Some(id)),
        InternalTopic => {
            history.groups.iter().any(|own| own.offsets_partition.is_none())
                || history.transactions.iter().any(|own| own.partition.is_none())
        }
        MemberSession => has_joined() && (process(peers[0]) != Process::Running || is_cut()),
        OldMemberSession => {
            has_joined()
                && did(&|action| {
                    *action
                        == Action::Client(
                            Client::Consumer(run.consumer_index(peers[0]).unwrap() as u16),
                            ClientVerb::Start,
                        )
                })
        }
        Rebalance | InitialRebalance => {
            said(&|who, event| who == node && matches!(event, Event::RebalanceStarted { .. }))
        }
        Heartbeat | NextCommit => runs && config.is_some(),
        Processing => {
            let member = run.consumer_index(node).unwrap() as u16;
            schedule.longest_process_time(member, (Time::ZERO, time)) > Micros::ZERO
                && wait.number <= config.unwrap().max_poll_records.into()
        }
        Takeover => {
            let id = |node| {
                schedule.producers[run.producer_index(node).unwrap()].config.transactional_id
            };
            node != peers[0] && id(node) == id(peers[0])
        }
        RepeatedCall => {
            said(&|who, event| who == node && matches!(event, Event::TransactionCallFailed { .. }))
        }
        Abort => said(&|who, event| {
            who == node && matches!(event, Event::TransactionFailed { .. } | Event::Refused { .. })
        }),
        Output => run.producer_index(node).is_some(),
        NoMember => process(node) != Process::Running,
        OpenTransaction | LostMarker => {
            history.is_internal(id) || history.last_stable(id).unwrap().at(time) < end(node)
        }
        TransactionEnd | Marker => {
            runs && said(&|who, event| {
                who == node && matches!(event, Event::TransactionsLoaded { .. })
            })
        }
        Down => process(node) == Process::Down,
        PowerOff => {
            process(node) == Process::Down && did(&|action| matches!(action, Action::PowerLoss(_)))
        }
        DeadConnection => did(&|action| matches!(action, Action::PowerLoss(_))),
        Paused => process(node) == Process::Paused,
        LogDirFailed => {
            did(&|action| matches!(action, Action::FailLogDir { node: own, .. } if *own == node))
        }
        DiskFull => {
            did(&|action| action.kind() == ActionKind::DiskFull && action.node() == Some(node))
                || said(&|who, event| who == node && matches!(event, Event::DiskFull { .. }))
        }
        LogDirOffline => {
            runs && said(&|who, event| {
                (who, event) == (node, Event::ReplicaStranded { partition: id })
            }) && did(
                &|action| matches!(action, Action::FreeDisk { node: own, .. } if *own == node),
            )
        }
        SlowDisk => did(&|action| *action == Action::SlowDisk(node, Micros(wait.number))),
        SlowBroker | Backlog => {
            did(&|action| action.kind() == ActionKind::Slowdown && action.node() == Some(node))
        }
        Cut | RequestsCut | ResponsesCut => is_cut(),
        SlowLink => {
            did(&|action| matches!(action, Action::Slow(..)))
                || run.probe(time, |probe| probe.link(node, peers[0]).latency.0) >= wait.number
        }
        Bandwidth => run
            .probe(time, |probe| probe.link(node, peers[0]).bandwidth)
            .is_some_and(|least| least <= wait.number),
    }
}

/// Every moment of an outage belongs to a phase, and no wait lasts beyond its deadline.
#[test]
fn phases_cover_every_outage_and_are_true() {
    static TIME: [AtomicU64; 2] = [AtomicU64::new(0), AtomicU64::new(0)];
    let check = |case: &Case, claims: &mut Claims| {
        let (run, all) = (&case.run, phases(&case.run));
        claims.check("every outage", all.len() == Outage::all(&run.ledger()).len(), &all.len());
        for (outage, phases) in all {
            let end = phases.iter().try_fold(outage.when.0, |from, phase| {
                (phase.from == from && from < phase.to).then_some(phase.to)
            });
            claims.check("no gap", end == Some(outage.when.1), &(outage, &phases));
            for phase in &phases {
                TIME[usize::from(phase.chain.is_empty())].fetch_add(phase.length().0, Relaxed);
                for wait in &phase.chain {
                    let detail = &(outage, phase.seen, wait);
                    claims.check(
                        wait.kind.name(),
                        agrees(run, outage.partition, phase.seen, wait),
                        detail,
                    );
                    claims.check(
                        "deadline",
                        wait.timeout.is_none_or(|timeout| timeout.due >= phase.seen),
                        detail,
                    );
                }
            }
        }
    };
    for_generated(any_script, 1, check);
    for_generated(scripts::with_limits, 3, check);
    for_generated(scripts::with_keys, 5, check);
    for_generated(scripts::with_roles, 5, check);
    for_generated(scripts::with_zones, 10, check);
    let [known, unknown] = TIME.each_ref().map(|time| time.load(Relaxed) / 1_000_000);
    assert!(unknown * 50 <= known + unknown, "{unknown} s unknown beside {known} s");
    #[expect(clippy::print_stderr, reason = "the figure of a long run, with `--nocapture`")]
    {
        eprintln!("{unknown} s unknown beside {known} s");
    }
}

/// Makes a timer longer, wherever it is set: by about a third, and by `extra`.
fn lengthen(schedule: &mut Schedule, setting: &str, extra: Micros) {
    let mut all: Vec<&mut Micros> = Vec::new();
    macro_rules! of {
        ($configs:expr, $($field:ident)*) => {
            for config in $configs {
                $(if setting.replace('.', "_") == stringify!($field) {
                    all.push(&mut config.$field);
                })*
            }
        };
    }
    of!([&mut schedule.controller_config], broker_session_timeout_ms
        controller_quorum_fetch_timeout_ms unclean_leader_election_interval_ms);
    of!(schedule.brokers.iter_mut().map(|spec| &mut spec.config),
        replica_lag_time_max_ms zookeeper_session_timeout_ms request_timeout_ms log_load_time
        replica_fetch_backoff_ms group_initial_rebalance_delay_ms group_consumer_session_timeout_ms
        group_consumer_heartbeat_interval_ms);
    of!(schedule.producers.iter_mut().map(|spec| &mut spec.config),
        request_timeout_ms transaction_timeout_ms metadata_max_age_ms retry_backoff_ms
        retry_backoff_max_ms reconnect_backoff_ms reconnect_backoff_max_ms);
    of!(schedule.consumers.iter_mut().map(|spec| &mut spec.config),
        request_timeout_ms session_timeout_ms max_poll_interval_ms heartbeat_interval_ms
        default_api_timeout_ms metadata_max_age_ms reconnect_backoff_ms reconnect_backoff_max_ms);
    assert!(!all.is_empty(), "{setting}");
    // Transactions are checked only every 10 s, and ZooKeeper's sessions every 2 s.
    let more = match setting {
        "transaction.timeout.ms" => 10,
        "zookeeper.session.timeout.ms" => 4,
        _ => 0,
    };
    for length in all {
        *length = *length * 137 / 100 + Micros::from_secs(more) + extra;
    }
}

/// The phases of a run that ended before the run did.
struct Endings(Vec<(Outage, Phase)>);

impl Endings {
    fn of(run: &Run) -> Endings {
        let each = phases(run)
            .into_iter()
            .flat_map(|(outage, own)| own.into_iter().map(move |phase| (outage, phase)));
        Endings(each.filter(|(_, phase)| phase.ending != Ending::Open).collect())
    }

    fn with_longer(run: &Run, settings: &[&str], extra: Micros) -> Endings {
        let mut schedule = run.schedule().clone();
        settings.iter().for_each(|setting| lengthen(&mut schedule, setting, extra));
        Endings::of(&finished(schedule))
    }

    /// The phase that has the obstacles and the end of one from another run.
    fn twin(&self, outage: &Outage, phase: &Phase) -> Option<&Phase> {
        let found = self.0.iter().find(|(own, other)| {
            (own.waiter, own.partition, other.to) == (outage.waiter, outage.partition, phase.to)
                && other.has_same_obstacles(phase)
        });
        found.map(|(_, twin)| twin)
    }
}

fn timer(phase: &Phase) -> Option<Timeout> {
    let Ending::Timeout(wait) = &phase.ending else { return None };
    wait.timeout.filter(|_| wait.setting().is_some())
}

/// Whether a phase's timer has ended it, although its `twin` has a longer one.
fn moves_after_all(run: &Run, outage: &Outage, phase: &Phase, twin: &Phase) -> bool {
    let (Some(own), Some(other)) = (timer(phase), timer(twin)) else { return false };
    let twin_with = |settings: &[&str], extra| {
        Endings::with_longer(run, settings, extra).twin(outage, phase).cloned()
    };
    if own.setting == other.setting {
        // The timer was so overdue that the longer one ran out at the same check.
        return own.due == other.due
            && twin_with(&[own.setting], own.due.since(own.since)).is_none();
    }
    // A second timer stands in. The first must be enough without it, and the end must need one.
    twin_with(&[other.setting], Micros::ZERO).is_some_and(|alone| timer(&alone) == Some(own))
        && twin_with(&[own.setting, other.setting], Micros::ZERO).is_none()
}

fn timers_move_ends(case: &Case, claims: &mut Claims) {
    let Endings(all) = Endings::of(&case.run);
    for setting in BTreeSet::from_iter(all.iter().filter_map(|(_, phase)| phase.setting())) {
        let others = Endings::with_longer(&case.run, &[setting], Micros::ZERO);
        for (outage, phase) in all.iter().filter(|(_, phase)| phase.setting() == Some(setting)) {
            let moves = others
                .twin(outage, phase)
                .is_none_or(|twin| moves_after_all(&case.run, outage, phase, twin));
            claims.check(setting, moves, &(outage, phase));
        }
    }
}

/// KNOWN TO BE WRONG: a phase of these scripts names a timer, and ends at the same instant when
/// that timer is longer. All but the first are from the manual's 2,000 scripts.
const UNMOVED: &[Exception] = &[
    // With `acks=0`, the outage ends when the starting broker accepts a connection. That doesn't
    // need the registration, for which the chain waits.
    (282, "zookeeper.session.timeout.ms"),
    (820114, "zookeeper.session.timeout.ms"),
    // The consumer finds the new leader just after its fetch times out, but also without that.
    (821048, "request.timeout.ms"),
    // The session expires while the leader's smaller ISR is on its way. The controller commits
    // both at once, and no chain says which has removed the follower.
    (821504, "broker.session.timeout.ms"),
];

#[test]
fn a_named_timer_moves_the_end_of_its_phase() {
    with_exceptions(any_script, 2, timers_move_ends, UNMOVED);
}

#[test]
fn every_wait_and_stage_has_a_sentence() {
    use highwater_words::{Lang, by_kind};
    let waits = WaitKind::ALL.iter().map(|kind| by_kind::wait(Lang::En, kind.name(), ["1"; 5]));
    let stages = highwater_explain::why::StageKind::ALL
        .iter()
        .map(|(_, name)| by_kind::stage(Lang::En, name, ["1"; 4]));
    waits.chain(stages).for_each(|text| assert!(text.ends_with('.'), "{text}"));
}
