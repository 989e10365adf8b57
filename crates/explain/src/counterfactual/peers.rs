//! An added broker shares the faults of its peers. Otherwise it would help only by being spared.

use super::measures::with_statement;
use super::settings::written;
use highwater_protocol::{NodeId, order};
use highwater_scenario::{Names, compile, edit};
use highwater_sim::schedule::{LinkSettings, TimedAction};
use highwater_sim::{Action, ActionKind};

/// `after` is the script `before` with one more broker, `added`. Whatever happens to several
/// brokers at once then happens to that one too. In a new site, only what happens to all of them.
pub(super) fn share_faults(before: &str, after: String, added: u16, is_new_site: bool) -> String {
    let Some(plan) = compile(before).plan else { return after };
    let (schedule, names) = (&plan.schedule, Names::new(&plan.schedule));
    let least = if is_new_site { schedule.brokers.len() } else { 2 };
    let for_added = |action: Action| {
        schedule.brokers.iter().filter_map(move |peer| action.on_other(peer.id, NodeId(added)))
    };
    let faults = schedule.actions.iter().filter(|it| it.action.kind() != ActionKind::Restart);
    let faults = faults.flat_map(|timed| {
        for_added(timed.action.clone()).map(|action| TimedAction { at: timed.at, action })
    });
    let links = schedule.environment.links.iter().flat_map(|own| {
        for_added(Action::Cut(own.link)).filter_map(|action| match action {
            Action::Cut(link) => Some(LinkSettings { link, ..*own }),
            _ => None,
        })
    });
    let after = shared(links.collect(), least).into_iter().fold(after, |text, own| {
        let latency = own.latency.map(|it| format!(" latency={}", written(it)));
        let bandwidth = own.bandwidth.map(|it| format!(" bandwidth={it}B/s"));
        let settings = latency.into_iter().chain(bandwidth).collect::<String>();
        let line = format!("link {}{settings}", names.link(&own.link));
        if settings.is_empty() { text } else { with_statement(&text, &line) }
    });
    let insert = |text: String, it: TimedAction| {
        edit::insert_action(&text, it.at, &names.action(&it.action)).0
    };
    shared(faults.collect(), least).into_iter().fold(after, insert)
}

/// Those that are there at least so often, each once.
fn shared<T: Clone + PartialEq>(all: Vec<T>, least: usize) -> Vec<T> {
    let is_shared = |one: &&T| all.iter().filter(|other| other == one).count() >= least;
    order::each_once(all.iter().filter(is_shared).cloned())
}
