//! What the script asked for and didn't get, whatever became of data, writes and reads, and what
//! else keeps a verdict from being an all-clear.

mod limits;

use crate::figures::{count, short_instant};
use crate::unfinished::last_recovery;
use highwater_protocol::transaction::Ending;
use highwater_protocol::{Event, Micros, NodeId, Time};
use highwater_scenario::{Lang, Names};
use highwater_sim::ledger::harms::{Operation, Throttled};
use highwater_sim::ledger::{Answer, Ledger, LimitResult, Measured};
use highwater_sim::waits::Waiter;
use highwater_sim::{ActionTarget, Run, TraceEvent, WorldEvent};
use highwater_trials::Fault;
use highwater_words::{CauseTexts, bytes};

/// Further full disks are not listed.
const DISKS_MAX: usize = 5;
/// In per cent.
const NEARLY_FULL: u64 = 80;
/// A commit or a record that has been on its way for this long at the end may never arrive.
const OVERDUE: Micros = Micros::from_secs(5);

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Notice {
    /// A rolling restart had not finished at the end.
    Restart,
    /// Nor had the reassignment of this partition, and of so many others.
    Reassignment {
        partition: String,
        others: usize,
    },
    /// Nor had a producer's commit.
    Commit {
        producer: String,
        since: Time,
    },
    /// The first transactional call that outlasted `max.block.ms`, and when it committed anyway.
    TimedOut {
        producer: String,
        call: &'static str,
        time: Time,
        committed: Option<Time>,
    },
    /// The first limit of the script that neither held nor was exceeded, and its client's name.
    Undecided(Measured, String),
    /// A throttle keeps a replica of this partition out of the ISR.
    Throttled {
        partition: String,
        held: Throttled,
    },
    /// When each of these brokers first found a disk full.
    DisksFull(Vec<(NodeId, Time)>),
    /// The disk that came nearest to being full, if it came near.
    DiskFills {
        broker: NodeId,
        percent: u64,
    },
    /// A broker that is still recovering at the end, and when it will be done.
    Recovering {
        broker: NodeId,
        until: Time,
    },
    /// The first fault without effect, in the words of the script, and how many more there were.
    NoEffect {
        action: String,
        time: Time,
        is_of_disk: bool,
        /// The role that nobody had, in each language.
        vacant: Option<[String; 3]>,
        others: usize,
    },
    /// So many records with `acks=0` are in no log at the end, some of them for long.
    OnTheirWay {
        records: u64,
    },
    /// A power loss took records that the operating system would have flushed.
    OldPages,
    /// Requests may have waited behind the records of another connection.
    SharedLink,
    /// A broker checked large logs in no time.
    InstantRecovery {
        broker: NodeId,
    },
    /// A coordinator had a slow disk, which not all of its writes wait for.
    SlowCoordinator {
        broker: NodeId,
    },
    /// The first topic with clients that was deleted, and the first that grew.
    Deleted {
        topic: String,
    },
    Grown {
        topic: String,
    },
}

impl Notice {
    pub(crate) fn all(run: &Run, ledger: &Ledger, operations: &[Operation]) -> Vec<Notice> {
        let more = [
            open_commit(run),
            timed_out(run),
            undecided(run, ledger),
            full_disks(run),
            filling(run),
            recovering(run),
            no_effect(run),
            limits::deleted(run),
            limits::grown(run),
            limits::old_pages(run, ledger),
            limits::shared_link(run, ledger),
            limits::instant_recovery(run),
            limits::slow_coordinator(run),
        ];
        let operations = operations.iter().filter_map(|it| Notice::of_operation(run, *it));
        operations.chain(more.into_iter().flatten()).collect()
    }

    pub(crate) fn is_harm(&self) -> bool {
        !self.is_limit()
            && !matches!(
                self,
                Notice::NoEffect { .. }
                    | Notice::Undecided(..)
                    | Notice::OnTheirWay { .. }
                    | Notice::DisksFull(_)
                    | Notice::DiskFills { .. }
                    | Notice::Recovering { .. }
            )
    }

    /// Whether it is about the model, and so no news of the run.
    pub(crate) fn is_limit(&self) -> bool {
        matches!(
            self,
            Notice::OldPages
                | Notice::SharedLink
                | Notice::Deleted { .. }
                | Notice::Grown { .. }
                | Notice::InstantRecovery { .. }
                | Notice::SlowCoordinator { .. }
        )
    }

    /// Whether a story of a harm can do without it. A line that found nobody in its role may be
    /// the one that the script is about.
    pub(crate) fn is_minor(&self) -> bool {
        let is_vacant = matches!(self, Notice::NoEffect { vacant: Some(_), .. });
        !self.is_harm() && !self.is_limit() && !is_vacant && !matches!(self, Notice::Undecided(..))
    }

    pub(crate) fn clause(&self, lang: Lang) -> String {
        let words = highwater_words::texts(lang);
        let t = words.cause;
        match self {
            Notice::Restart => t.restart_unfinished.to_owned(),
            Notice::Reassignment { partition, others: 0 } => t.move_unfinished(partition),
            Notice::Reassignment { others, .. } => {
                t.move_unfinished(&words.verdict.partitions(&count(others + 1)))
            }
            Notice::Commit { producer, since } => {
                words.txn.commit_waits(producer, &short_instant(*since))
            }
            Notice::TimedOut { producer, call, time, committed } => {
                let clause = words.txn.call_timed_out(producer, call, &short_instant(*time));
                committed
                    .map(|at| words.txn.committed_anyway(&clause, &short_instant(at)))
                    .unwrap_or(clause)
            }
            Notice::Throttled { partition, held } => {
                let text = if held.falls_behind {
                    CauseTexts::never_catches_up
                } else {
                    CauseTexts::still_throttled
                };
                let head = match held.is_added {
                    true => t.move_unfinished(partition),
                    false => t.under_replicated(partition),
                };
                text(t, &head, &held.replica.to_string(), &bytes(held.rate), &count(held.behind))
            }
            Notice::DiskFills { broker, percent } => {
                t.disk_fills(&broker.to_string(), &count(*percent))
            }
            Notice::OnTheirWay { records } => t.on_their_way(&count(*records)),
            Notice::Undecided(measured, name) => crate::limits::clause(measured, name, lang),
            Notice::SharedLink => t.shared_link.to_owned(),
            Notice::Deleted { topic } => t.topic_deleted(topic),
            Notice::Grown { topic } => t.topic_grown(topic),
            Notice::OldPages => t.old_pages.to_owned(),
            Notice::InstantRecovery { broker } => t.instant_recovery(&broker.to_string()),
            Notice::SlowCoordinator { broker } => t.slow_coordinator(&broker.to_string()),
            Notice::Recovering { broker, until } => {
                t.recovering(&broker.to_string(), &short_instant(*until))
            }
            Notice::DisksFull(all) => {
                let each = all
                    .iter()
                    .take(DISKS_MAX)
                    .map(|(id, at)| t.on_broker_at(&id.to_string(), &short_instant(*at)));
                let each: Vec<String> =
                    each.chain((all.len() > DISKS_MAX).then(|| "…".to_owned())).collect();
                t.disks_full(&each.join(words.why.list))
            }
            Notice::NoEffect { action, time, is_of_disk, vacant, others } => {
                let clause = t.no_effect(action, &short_instant(*time));
                let clause = if *is_of_disk { t.no_effect_running(&clause) } else { clause };
                let vacant =
                    vacant.as_ref().map(|role| t.no_effect_vacant(&clause, &role[lang as usize]));
                let clause = vacant.unwrap_or(clause);
                if *others == 0 { clause } else { t.no_effect_more(&clause, &count(*others)) }
            }
        }
    }

    fn of_operation(run: &Run, operation: Operation) -> Option<Notice> {
        let name = |id| Some(Names::new(run.schedule()).partition(run.history().partition(id)?));
        Some(match operation {
            Operation::Restart => Notice::Restart,
            Operation::Reassignment { partition, others } => {
                Notice::Reassignment { partition: name(partition)?, others }
            }
            Operation::Throttled(held) => {
                Notice::Throttled { partition: name(held.partition)?, held }
            }
        })
    }
}

pub(crate) fn on_their_way(run: &Run, ledger: &Ledger) -> Option<Notice> {
    let all = ledger.producers.iter().flat_map(|producer| &producer.runs).filter(|records| {
        records.answer == Answer::Acknowledged && records.place.is_none() && !records.is_aborted()
    });
    let (oldest, _) = all.clone().filter_map(|records| records.answered).min()?;
    let records = all.map(|records| records.count).sum();
    (run.now().since(oldest) > OVERDUE).then_some(Notice::OnTheirWay { records })
}

fn undecided(run: &Run, ledger: &Ledger) -> Option<Notice> {
    let mut all = ledger.limits.iter().map(|it| it.measured);
    let first = all.find(|it| it.result == LimitResult::Undecided && !run.is_partial())?;
    let name = run.schedule().waiter_name(Waiter::of(first.limit.kind(), first.limit.of)?)?;
    Some(Notice::Undecided(first, name.to_owned()))
}

fn full_disks(run: &Run) -> Option<Notice> {
    let mut all: Vec<(NodeId, Time)> = Vec::new();
    for (time, node, event) in &run.history().holdups {
        if matches!(event, Event::DiskFull { .. }) && all.iter().all(|known| known.0 != *node) {
            all.push((*node, *time));
        }
    }
    (!all.is_empty()).then_some(Notice::DisksFull(all))
}

fn filling(run: &Run) -> Option<Notice> {
    let limited = run.schedule().brokers.iter().filter(|spec| spec.config.disk_size > 0);
    let used = limited.filter_map(|spec| {
        Some((run.probe(run.now(), |probe| probe.peak_disk_use(spec.id))?, spec.id))
    });
    let (percent, broker) =
        used.filter(|(percent, _)| (NEARLY_FULL..100).contains(percent)).max()?;
    Some(Notice::DiskFills { broker, percent })
}

fn recovering(run: &Run) -> Option<Notice> {
    last_recovery(run).map(|(until, broker)| Notice::Recovering { broker, until })
}

fn open_commit(run: &Run) -> Option<Notice> {
    run.history().producers.iter().zip(&run.schedule().producers).find_map(|(own, spec)| {
        let &(since, until) = own.commit_waits.last()?;
        (until == Time::NEVER
            && run.now() >= run.schedule().end
            && run.now().since(since) > OVERDUE)
            .then(|| Notice::Commit { producer: spec.name.clone(), since })
    })
}

fn timed_out(run: &Run) -> Option<Notice> {
    run.trace().facts.iter().find_map(|(_, fact)| {
        let TraceEvent::Node(Event::TransactionCallFailed { call, .. }) = fact.event else {
            return None;
        };
        let index = run.producer_index(fact.node)?;
        let open =
            run.history().producers[index].transactions.iter().rfind(|it| it.began <= fact.time);
        let ended = open
            .and_then(|it| it.ended)
            .filter(|it| it.0 >= fact.time && it.1 == Ending::Committed);
        let (producer, committed) =
            (run.schedule().producers[index].name.clone(), ended.map(|it| it.0));
        Some(Notice::TimedOut { producer, call: call.name(), time: fact.time, committed })
    })
}

/// A repair without effect is no news: what it should have ended was over.
fn no_effect(run: &Run) -> Option<Notice> {
    let mut ignored = run.history().actions.iter().filter_map(|(time, index, fact)| {
        let action = &run.schedule().actions[*index as usize].action;
        let event = run.trace().get(*fact)?.event;
        let is_ignored = event == TraceEvent::World(WorldEvent::ActionIgnored(*index));
        (is_ignored && Fault::can_harm(action)).then_some((*time, *index, action))
    });
    let vacant = ignored.clone().find(|(_, index, _)| run.vacant_role(*index).is_some());
    let (time, index, action) = ignored.next().map(|first| vacant.unwrap_or(first))?;
    let named = |role| Lang::ALL.map(|(lang, _)| crate::names::Names::new(run, lang).role(role));
    let vacant = run.vacant_role(index).map(named);
    let is_of_disk = matches!(action.target(), ActionTarget::Disk(_)) && action.undo().is_none();
    let written = run.schedule().as_written();
    let action = Names::new(&written).action(&written.actions[index as usize].action);
    Some(Notice::NoEffect { action, time, is_of_disk, vacant, others: ignored.count() })
}
