//! Phases and stages as sentences.

use highwater_protocol::{ErrorCode, Micros, NodeId, PartitionId, order};
use highwater_scenario::libraries::Library;
use highwater_sim::ledger::Interval;
use highwater_sim::waits::{Ending, Phase, Timeout, Wait, WaitKind, Waiter};
use highwater_words::{StoryTexts, by_kind, count};

use super::figures::{duration, list, rough_duration, rough_instant};
use super::why::value;
use super::{Sentences, capital, join};
use crate::why::{Stage, StageKind, ToldPhase};

pub(crate) fn paragraph(sentences: impl IntoIterator<Item = String>) -> String {
    sentences.into_iter().map(capital).reduce(|all, next| join(&all, &next)).unwrap_or_default()
}

impl Sentences {
    pub(crate) fn story(&self) -> &'static StoryTexts {
        highwater_words::story(self.lang())
    }

    /// `From 10 s to 18 s: …`
    pub(super) fn dated(&self, (from, to): Interval, text: &str) -> String {
        match [from, to].map(rough_instant) {
            [from, to] if from == to => self.story().at(&from, text),
            [from, to] => highwater_words::cause(self.lang()).from_to(&from, &to, text),
        }
    }

    /// Who waited for what in a phase, and how its timer ran.
    pub fn phase(&self, told: &ToldPhase) -> String {
        let t = self.story();
        let error = |error: &ErrorCode| match told
            .phase
            .chain
            .first()
            .filter(|_| told.has_timed_out && *error == ErrorCode::RequestTimedOut)
        {
            Some(wait @ Wait { timeout: Some(timeout), .. }) => self.timer(wait, timeout),
            _ => error.name().to_owned(),
        };
        let has_timed_out = told.has_timed_out && told.errors.contains(&ErrorCode::RequestTimedOut);
        let errors = told
            .errors
            .iter()
            .filter(|error| !has_timed_out || **error != ErrorCode::NetworkException);
        let retries = (!told.errors.is_empty())
            .then(|| t.retried(&self.names().list(errors.map(error).collect())));
        let origins = told.origins.iter().map(|stage| self.stage(stage));
        paragraph(origins.chain([self.chain(told)]).chain(retries).chain(self.clock(&told.phase)))
    }

    fn chain(&self, told: &ToldPhase) -> String {
        let (t, ToldPhase { phase, waiter, partition, .. }) = (self.story(), told);
        if phase.is_retry() {
            let leader = phase.chain.iter().find(|wait| wait.kind == WaitKind::NewLeader);
            let name = |wait| self.waiter(&phase.chain, *waiter, wait);
            return capital(match (leader, phase.chain.first()) {
                (Some(wait), _) => t.found_leader(&name(wait), &self.names().nodes(&wait.peers)),
                (None, Some(wait)) => t.tried_again(&name(wait)),
                (None, None) => t.unknown.to_owned(),
            });
        }
        // An attempt is worth a sentence only if its peer is out of reach.
        let is_told = |(place, wait): &(usize, &Wait)| {
            let next = phase.chain.get(place + 1);
            !matches!(wait.kind, WaitKind::Response | WaitKind::Retry)
                || *place == 0 && wait.kind == WaitKind::Response
                || next.is_some_and(|next| next.kind.is_fault() && Some(next.node) == wait.peer())
        };
        let waits = phase.chain.iter().enumerate().filter(is_told).map(|(_, wait)| wait);
        self.waits(&phase.chain, *waiter, *partition, &Vec::from_iter(waits))
    }

    /// Some waits of a phase, with one sentence for those that are alike.
    pub(super) fn waits(
        &self,
        chain: &[Wait],
        waiter: Waiter,
        id: PartitionId,
        all: &[&Wait],
    ) -> String {
        use WaitKind::*;
        paragraph(alike(all).into_iter().map(|(wait, nodes, peers)| {
            let whom = match wait.kind {
                MinIsr | Acks => list(&order::distinct(peers.clone())),
                EligibleReplica => self.names().any_of(&order::distinct(peers.clone())),
                OpenTransaction if peers.is_empty() => self.story().a_producer.to_owned(),
                OpenTransaction | Takeover => self.names().writer(peers[0]),
                _ => self.names().nodes(&order::distinct(peers.clone())),
            };
            let detail = match wait.kind {
                SlowDisk | SlowBroker | SlowLink | ControllerElection => {
                    rough_duration(Micros(wait.number))
                }
                LeaderThrottle | FollowerThrottle | UncleanRecovery | RepeatedRecovery
                | Bandwidth => highwater_words::bytes(wait.number),
                _ => count(wait.number),
            };
            let partition = self.names().partition(wait.partition.unwrap_or(id));
            let who = match nodes[..] {
                [_] => self.waiter(chain, waiter, wait),
                _ => self.names().nodes(&order::distinct(nodes.clone())),
            };
            let is_read = matches!(waiter, Waiter::Consumer(_) | Waiter::Group(_));
            let is_of_reader = chain.windows(2).any(|pair| {
                pair[0].kind == OpenTransaction
                    && pair[0].node == wait.node
                    && pair[1].is_same(wait)
            });
            // Some waits read differently by their place in a chain.
            let name = match wait.kind {
                MinIsr if self.names().has_transaction_state(wait.partition.unwrap_or(id)) => {
                    "state_min_isr"
                }
                MinIsr if is_read && wait.partition == Some(id) => "read_min_isr",
                TransactionCoordinator if is_of_reader => "only_coordinator",
                kind => kind.name(),
            };
            let many = &count(nodes.len().max(peers.len()));
            by_kind::wait(self.lang(), name, [&who, &whom, partition, &detail, many])
        }))
    }

    /// A setting by the name that a client's library has for it.
    pub(super) fn key(&self, owner: NodeId, key: &'static str) -> &'static str {
        self.names()
            .library(owner)
            .and_then(Library::find)
            .map_or(key, |library| library.name_of(key))
    }

    pub(super) fn timer(&self, wait: &Wait, timeout: &Timeout) -> String {
        self.story().setting(self.timer_key(wait), &duration(timeout.length))
    }

    pub(super) fn timer_key(&self, wait: &Wait) -> &'static str {
        let owner = wait.peer().filter(|_| self.names().is_broker(wait.node)).unwrap_or(wait.node);
        wait.setting().map_or(self.story().fixed_timeout, |key| self.key(owner, key))
    }

    /// When the timer that ended a phase ran out, or when one would have.
    fn clock(&self, phase: &Phase) -> Option<String> {
        use WaitKind::*;
        let t = self.story();
        let wait = match &phase.ending {
            Ending::Timeout(wait) if wait.kind != ControllerElection => wait,
            Ending::Open => {
                let (wait, timeout) = next_timer(phase)?;
                let due = rough_instant(timeout.due);
                return Some(t.open_before(&self.timer(wait, &timeout), &due));
            }
            _ => return None,
        };
        let timeout = wait.timeout?;
        let [since, end, due] =
            [timeout.since, timeout.since + timeout.length, timeout.due].map(rough_instant);
        let since = match wait.kind {
            BrokerSession => t.last_heartbeat(&since),
            Followers | RecentFollowers => t.last_caught_up(&since),
            _ => since,
        };
        let is_checked =
            matches!(wait.kind, BrokerSession | NewBrokerSession | Followers | TransactionEnd);
        Some(match self.timer(wait, &timeout) {
            timer if wait.kind == Backoff => t.pause_ended(&timer),
            timer if is_checked && end != due => t.checked(&timer, &since, &end, &due),
            timer => t.ran_out(&timer, &since, &due),
        })
    }

    /// A stage in the life of records, or a decision.
    pub fn stage(&self, stage: &Stage) -> String {
        self.stage_of(stage, &[stage.node])
    }

    /// The same for nodes whose copies fared alike.
    pub(super) fn stage_of(&self, stage: &Stage, nodes: &[NodeId]) -> String {
        use StageKind::*;
        let names = self.names();
        let writers = |nodes: &[NodeId]| match nodes.iter().all(|node| names.is_broker(*node)) {
            true => names.nodes(nodes),
            false => names.list(nodes.iter().map(|node| names.writer(*node)).collect()),
        };
        let whom = match (stage.kind, stage.error) {
            (_, Some(error)) => error.name().to_owned(),
            (AckedByFewer, _) => list(&stage.others),
            _ => writers(&stage.others),
        };
        let setting = stage.setting.map(|setting| match self.key(stage.node, setting.key) {
            key if matches!(setting.value, crate::why::Value::Duration(_)) => {
                self.story().setting(key, &value(&setting))
            }
            key => format!("{key}={}", value(&setting)),
        });
        let who = match stage.kind {
            Read | Joined | Left | Expelled => names.nodes(nodes),
            _ => writers(nodes),
        };
        let values = [who, whom, setting.unwrap_or_default(), count(stage.records)];
        capital(by_kind::stage(
            self.lang(),
            stage.kind.word(),
            values.each_ref().map(String::as_str),
        ))
    }

    /// A member and its output are one node, with two names.
    fn waiter(&self, chain: &[Wait], waiter: Waiter, wait: &Wait) -> String {
        let mut before = chain.iter().take_while(|own| !own.is_same(wait));
        let writes = matches!(waiter, Waiter::Producer(_))
            || before.any(|own| matches!(own.kind, WaitKind::Output | WaitKind::OpenTransaction));
        if writes && !wait.kind.is_fault() {
            self.names().writer(wait.node)
        } else {
            self.node(wait.node)
        }
    }
}

/// Each wait with the nodes and peers of all that are like it.
fn alike<'a>(waits: &[&'a Wait]) -> Vec<(&'a Wait, Vec<NodeId>, Vec<NodeId>)> {
    let mut alike: Vec<(&Wait, Vec<NodeId>, Vec<NodeId>)> = Vec::new();
    for wait in waits {
        let goes_with = |(own, nodes, peers): &&mut (&Wait, Vec<NodeId>, Vec<NodeId>)| {
            (own.kind, own.partition, own.number) == (wait.kind, wait.partition, wait.number)
                && (*peers == wait.peers || *nodes == [wait.node])
        };
        match alike.iter_mut().find(goes_with) {
            Some((_, nodes, peers)) if *peers == wait.peers => {
                nodes.extend(Some(wait.node).filter(|node| !nodes.contains(node)))
            }
            Some((_, _, peers)) => peers.extend(&wait.peers),
            None => alike.push((wait, vec![wait.node], wait.peers.clone())),
        }
    }
    alike
}

/// The timer that would have ended a phase first. Those of attempts come last.
fn next_timer(phase: &Phase) -> Option<(&Wait, Timeout)> {
    let timers = phase.chain.iter().filter_map(|wait| Some((wait, wait.timeout?)));
    // A refusal comes at once, so no request runs into its timeout.
    let is_refused = phase.chain.iter().any(|wait| wait.kind == WaitKind::BatchSize);
    timers
        .filter(|(_, timeout)| timeout.due >= phase.to && !is_refused)
        .min_by_key(|(wait, timeout)| (wait.kind.is_attempt() && !is_stale(phase), timeout.due))
}

/// Whether another attempt would go to another broker.
fn is_stale(phase: &Phase) -> bool {
    phase.obstacles().any(|wait| wait.kind == WaitKind::NewLeader)
}
