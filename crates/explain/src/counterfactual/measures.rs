//! What people do against a harm, other than change a setting or add a replica.

use super::pace::Pace;
use super::{Burden, Change, HarmKind, groups};
use crate::headline::failover;
use crate::message::figures::short_instant;
use highwater_protocol::group::GroupId;
use highwater_protocol::{Micros, NodeId, Time, order};
use highwater_scenario::ast::Ids;
use highwater_scenario::literal::Duration;
use highwater_scenario::{Plan, compile, edit, generation};
use highwater_sim::schedule::{ACTIVE_CONTROLLER, Endpoint, TimedAction};
use highwater_sim::{Action, Schedule};
use highwater_words::AdviceTexts;

/// Internal, and no part of the released interface.
#[doc(hidden)]
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Measure {
    /// A rolling restart that waits for the ISR, in place of these brokers' stops and starts.
    OrderlyRestart {
        at: Time,
        brokers: Vec<u16>,
    },
    /// This controller stands in a rack of its own.
    ThirdSite(u16),
    /// The release that a script has by default.
    Upgrade,
    /// The last release that doesn't skip markers (R11.10).
    Downgrade,
    /// A broker that is cut off from the controller is killed, and started once the cut is over.
    StopIsolated {
        broker: u16,
        at: Time,
        until: Option<Time>,
    },
    ElectByHand(Time),
    Storage(super::storage::Remedy),
    /// The script without this line, a request of the administrator.
    LeaveOut(String),
    /// A broker that holds a client up is shut down.
    StopBlocking {
        broker: u16,
        at: Time,
    },
    /// Each of these members commits its offsets in the transaction of this producer.
    ExactlyOnce(Vec<(String, String)>),
    KeepUp {
        group: String,
        process_time: Micros,
    },
}

const BEFORE_SKIPPED_MARKERS: &str = "4.2";

/// The measures that are worth a try against a kind of harm. `of` is whose harm it is.
pub(super) fn all(plan: &Plan, kind: HarmKind, of: u16) -> Vec<Change> {
    let schedule = &plan.schedule;
    let keep_up = kind.is_of_group().then(|| Pace::if_too_slow(schedule, GroupId(of))).flatten();
    let slowest = schedule.members(GroupId(of)).map(|(_, spec)| spec.config.process_time).max();
    let half = slowest.filter(|time| kind == HarmKind::Behind && time.0 > 0).map(|time| time / 2);
    let keep_up = keep_up.map(|pace| pace.enough()).or(half).map(|process_time| Measure::KeepUp {
        group: schedule.group_name(GroupId(of)).to_owned(),
        process_time,
    });
    let is_old = plan.generation.version() < generation::DEFAULT.version();
    let cluster_fails = schedule.actions.iter().any(|timed| {
        use highwater_sim::ActionTarget::{Consumer, Producer};
        !matches!(timed.action.target(), Producer(_) | Consumer(_))
    });
    let all = [
        keep_up,
        orderly_restart(schedule),
        third_site(schedule),
        stop_isolated(schedule),
        elect_by_hand(schedule, kind),
        (is_old && cluster_fails).then_some(Measure::Upgrade),
    ];
    all.into_iter().flatten().map(Change::Measure).collect()
}

/// When a broker is next started after an action.
fn started_after(schedule: &Schedule, broker: NodeId, time: Time) -> Option<Time> {
    let is_it = |it: &&TimedAction| it.at >= time && it.action == Action::Start(broker);
    schedule.actions.iter().find(is_it).map(|timed| timed.at)
}

/// Restarts look planned if several brokers are asked to stop, or if each is killed in its turn.
fn orderly_restart(schedule: &Schedule) -> Option<Measure> {
    let down = schedule.actions.iter().filter_map(|timed| match timed.action {
        Action::Stop(node) | Action::Crash(node) if schedule.broker(node).is_some() => {
            Some((timed, node))
        }
        _ => None,
    });
    let down: Vec<(&TimedAction, NodeId)> = down.collect();
    let brokers: Vec<u16> = down.iter().map(|(_, node)| node.0).collect();
    let each_once = (1..brokers.len()).all(|place| !brokers[..place].contains(&brokers[place]));
    let return_all = down.iter().all(|(it, node)| started_after(schedule, *node, it.at).is_some());
    let are_asked = down.iter().all(|(timed, _)| matches!(timed.action, Action::Stop(_)));
    let in_turn = brokers.len() == schedule.brokers.len()
        && down.iter().all(|(timed, _)| matches!(timed.action, Action::Crash(_)))
        && down.windows(2).all(|pair| pair[0].0.at < pair[1].0.at);
    let is_planned = brokers.len() > 1 && each_once && return_all && (are_asked || in_turn);
    is_planned.then(|| Measure::OrderlyRestart { at: down[0].0.at, brokers })
}

/// Of two sites, one has the majority of the controllers.
fn third_site(schedule: &Schedule) -> Option<Measure> {
    let voters = schedule.controller_ids();
    let of_rack = |(_, rack): (u16, &highwater_sim::schedule::Rack)| -> Vec<NodeId> {
        rack.nodes.iter().copied().filter(|node| voters.contains(node)).collect()
    };
    let most = schedule.racks().map(of_rack).max_by_key(Vec::len)?;
    let is_apart = schedule.environment.combined.is_empty();
    let is_one_too_many = voters.len() >= 3 && most.len() == voters.len() / 2 + 1;
    (is_apart && is_one_too_many).then(|| Measure::ThirdSite(most[most.len() - 1].0))
}

/// Monitoring shows it once the broker's session has ended.
fn stop_isolated(schedule: &Schedule) -> Option<Measure> {
    let is_keeper = |end: Endpoint| match end {
        Endpoint::Node(node) => node == ACTIVE_CONTROLLER || node == schedule.controller,
        _ => end == Endpoint::Everyone,
    };
    schedule.actions.iter().find_map(|timed| {
        let Action::Cut(link) = timed.action else { return None };
        let broker = [(link.from, link.to), (link.to, link.from)].into_iter().find_map(|ends| {
            let Endpoint::Node(node) = ends.0 else { return None };
            (schedule.broker(node).is_some() && is_keeper(ends.1)).then_some(node.0)
        })?;
        let heals = |it: &&TimedAction| {
            it.at > timed.at && [Action::Heal(link), Action::HealAll].contains(&it.action)
        };
        let until = schedule.actions.iter().find(heals).map(|it| it.at);
        let at = timed.at + failover(schedule);
        (at < until.unwrap_or(schedule.end)).then_some(Measure::StopIsolated { broker, at, until })
    })
}

/// Against a loss, before a broker returns with an empty disk. Against an outage, once the cluster
/// has had time to react to the last action.
fn elect_by_hand(schedule: &Schedule, kind: HarmKind) -> Option<Measure> {
    let at = match kind {
        HarmKind::Lost => schedule.actions.iter().find_map(|timed| {
            let node = timed.action.node().filter(|_| timed.action.loses_log_dir())?;
            let started = started_after(schedule, node, timed.at)?;
            Some(Time(started.0.saturating_sub(1_000_000)))
        })?,
        HarmKind::Failed | HarmKind::Waited | HarmKind::Leaderless => {
            let returns = |it: &&TimedAction| matches!(it.action, Action::Start(_));
            schedule.actions.iter().find(returns)?.at + failover(schedule)
        }
        _ => return None,
    };
    (at < schedule.end).then_some(Measure::ElectByHand(at))
}

fn written(length: Micros) -> String {
    Duration::from_micros(length.0).to_string()
}

impl Measure {
    pub(super) fn apply(&self, text: &str) -> String {
        let insert =
            |text: &str, at: Time, action: String| edit::insert_action(text, at, &action).0;
        match self {
            Measure::OrderlyRestart { at, brokers } => {
                let order = Ids::of(brokers.iter().copied());
                insert(&without_restarts(text, brokers), *at, format!("roll brokers {order}"))
            }
            Measure::ThirdSite(controller) => {
                with_statement(text, &format!("controller {controller} broker.rack=third-site"))
            }
            Measure::Downgrade => edit::set_release(text, BEFORE_SKIPPED_MARKERS),
            Measure::Storage(remedy) => remedy.apply(text),
            Measure::Upgrade => super::upgrade::upgraded(text),
            Measure::StopIsolated { broker, at, until } => {
                let length = until.map(|until| format!(" for {}", written(until.since(*at))));
                insert(text, *at, format!("crash broker {broker}{}", length.unwrap_or_default()))
            }
            Measure::LeaveOut(line) => text
                .lines()
                .filter(|own| statement(own) != *line)
                .map(|own| format!("{own}\n"))
                .collect(),
            Measure::StopBlocking { broker, at } => {
                insert(text, *at, format!("stop broker {broker}"))
            }
            Measure::ElectByHand(at) => insert(text, *at, "elect unclean".to_owned()),
            Measure::ExactlyOnce(pairs) => pairs.iter().fold(text.to_owned(), in_transaction),
            Measure::KeepUp { group, process_time } => {
                groups::set_on_members(text, group, "process.time", &written(*process_time))
            }
        }
    }

    /// Its statement or setting in a script, and the value.
    pub(super) fn setting(&self) -> (&'static str, String) {
        match self {
            Measure::OrderlyRestart { .. } => ("roll", String::new()),
            Measure::ThirdSite(_) => ("broker.rack", "third-site".to_owned()),
            Measure::Downgrade => ("kafka", BEFORE_SKIPPED_MARKERS.to_owned()),
            Measure::Storage(remedy) => remedy.setting(),
            Measure::Upgrade => ("kafka", generation::DEFAULT.to_string()),
            Measure::StopIsolated { .. } => ("crash", String::new()),
            Measure::LeaveOut(line) => ("at", line.clone()),
            Measure::StopBlocking { .. } => ("stop", String::new()),
            Measure::ElectByHand(_) => ("elect unclean", "true".to_owned()),
            Measure::ExactlyOnce(_) => ("commit", "transaction".to_owned()),
            Measure::KeepUp { process_time, .. } => ("process.time", written(*process_time)),
        }
    }

    pub(super) fn words(&self, texts: &AdviceTexts) -> String {
        match self {
            Measure::OrderlyRestart { .. } => texts.orderly_restart.to_owned(),
            Measure::ThirdSite(controller) => texts.third_site(&controller.to_string()),
            Measure::Downgrade => texts.upgrade(BEFORE_SKIPPED_MARKERS),
            Measure::Storage(remedy) => remedy.words(texts),
            Measure::Upgrade => texts.upgrade(&generation::DEFAULT.to_string()),
            Measure::StopIsolated { broker, at, .. } => {
                texts.stop_isolated(&broker.to_string(), &short_instant(*at))
            }
            Measure::LeaveOut(line) => texts.leave_out(line),
            Measure::StopBlocking { broker, at } => {
                texts.stop_blocking(&broker.to_string(), &short_instant(*at))
            }
            Measure::ElectByHand(at) => texts.elect_by_hand(&short_instant(*at)),
            Measure::ExactlyOnce(_) => texts.exactly_once.to_owned(),
            Measure::KeepUp { group, process_time } => {
                texts.keep_up(group, &format!("process.time={}", written(*process_time)))
            }
        }
    }

    pub(super) fn burden(&self) -> Burden {
        match self {
            Measure::OrderlyRestart { .. }
            | Measure::KeepUp { .. }
            | Measure::ExactlyOnce(_)
            | Measure::LeaveOut(_) => Burden::Nothing,
            Measure::ThirdSite(_) | Measure::Upgrade | Measure::Downgrade => Burden::Machines,
            Measure::Storage(remedy) => remedy.burden(),
            Measure::StopIsolated { .. }
            | Measure::StopBlocking { .. }
            | Measure::ElectByHand(_) => Burden::Timing,
        }
    }

    pub(super) fn cost(&self, texts: &AdviceTexts) -> &'static str {
        match self {
            Measure::OrderlyRestart { .. } => texts.orderly_restart_cost,
            Measure::ThirdSite(_) => texts.third_site_cost,
            Measure::Downgrade => texts.downgrade_cost,
            Measure::Storage(remedy) => remedy.cost(texts),
            Measure::Upgrade => texts.upgrade_cost,
            Measure::StopIsolated { .. }
            | Measure::StopBlocking { .. }
            | Measure::ElectByHand(_) => texts.operator_cost,
            Measure::LeaveOut(_) => texts.leave_out_cost,
            Measure::KeepUp { .. } => texts.keep_up_cost,
            Measure::ExactlyOnce(_) => texts.exactly_once_cost,
        }
    }
}

/// The script in which a member commits its offsets in the transaction of its output.
fn in_transaction(text: String, (member, output): &(String, String)) -> String {
    let text = edit::set_on_producer(&text, output, "transactional.id", output);
    groups::set_on_member(text, member, "commit", "transaction")
}

/// The script without the lines that stop, kill or start these brokers, and as long as before.
fn without_restarts(text: &str, brokers: &[u16]) -> String {
    let Some(plan) = compile(text).plan else { return text.to_owned() };
    let restarts = |timed: &TimedAction| match timed.action {
        Action::Stop(node) | Action::Crash(node) | Action::Start(node) => brokers.contains(&node.0),
        _ => false,
    };
    let each = plan.schedule.actions.iter().zip(&plan.action_lines);
    let lines = order::distinct(each.filter(|(timed, _)| restarts(timed)).map(|(_, line)| *line));
    let text = lines.iter().rev().fold(text.to_owned(), |text, it| edit::remove_line(&text, *it));
    edit::set_end(&text, plan.schedule.end)
}

/// The script with one more statement, before its first action.
pub(super) fn with_statement(text: &str, statement: &str) -> String {
    let first = compile(text).plan.and_then(|plan| plan.action_lines.into_iter().min());
    let mut lines: Vec<&str> = text.lines().collect();
    lines.insert(first.map_or(lines.len(), |line| line as usize - 1), statement);
    lines.join("\n") + "\n"
}

/// A line without its comment and its padding.
fn statement(line: &str) -> String {
    line.split_whitespace().take_while(|word| !word.starts_with('#')).collect::<Vec<_>>().join(" ")
}

/// A change that leaves out each of the administrator's requests. `Change::NoElectUnclean` has the
/// unclean elections.
pub(super) fn without_requests(text: &str, plan: &Plan) -> Vec<Change> {
    let requests = plan.schedule.actions.iter().zip(&plan.action_lines).filter(|(timed, _)| {
        matches!(
            timed.action,
            Action::SetTopicConfig { .. }
                | Action::SetClusterConfig { .. }
                | Action::Reassign { .. }
                | Action::ElectLeaders {
                    election_type: highwater_protocol::message::ElectionType::Preferred,
                    ..
                }
        )
    });
    let lines =
        requests.filter_map(|(_, line)| text.lines().nth(*line as usize - 1)).map(statement);
    crate::why::each_once(lines)
        .into_iter()
        .take(REQUESTS_MAX)
        .map(|line| Change::Measure(Measure::LeaveOut(line)))
        .collect()
}

const REQUESTS_MAX: usize = 6;

/// A change together with the requests that it takes out of the script.
pub(super) fn whole_edit(change: &Change, text: &str, requests: &[Change]) -> Vec<Change> {
    let edited = change.apply(text);
    let is_gone = |request: &&Change| {
        *request != change
// Another throttle rewrites a request, and leaves it in.
&& change.setting().0 != "throttle"
            && matches!(request, Change::Measure(Measure::LeaveOut(line))
                if edited.lines().all(|own| statement(own) != *line))
    };
    [change].into_iter().chain(requests.iter().filter(is_gone)).cloned().collect()
}
