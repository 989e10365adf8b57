//! An added broker shares the faults of its peers. Otherwise it would help only by being spared.

use super::measures::with_statement;
use highwater_protocol::{NodeId, Time};
use highwater_scenario::literal::Duration;
use highwater_scenario::{Names, compile, edit};
use highwater_sim::{Action, ActionKind};
use std::collections::{BTreeMap, BTreeSet};

/// Stands for a broker in the text of an action.
const PEER: &str = "\u{0}";

/// `after` is the script `before` with one more broker, `added`. Whatever happens to several
/// brokers at once then happens to that one too. In a new site, only what happens to all of them.
pub(super) fn share_faults(before: &str, after: String, added: u16, is_new_site: bool) -> String {
    let Some(plan) = compile(before).plan else { return after };
    let (schedule, names) = (&plan.schedule, Names::new(&plan.schedule));
    let mut peers: BTreeMap<(Option<Time>, String), BTreeSet<NodeId>> = BTreeMap::new();
    let mut add = |at: Option<Time>, words: String| {
        for broker in &schedule.brokers {
            let (padded, own) = (format!("{words} "), format!("broker {} ", broker.id));
            if padded.contains(&own) {
                let pattern = padded.replace(&own, &format!("broker {PEER} "));
                peers.entry((at, pattern)).or_default().insert(broker.id);
            }
        }
    };
    for timed in schedule.actions.iter().filter(|it| it.action.kind() != ActionKind::Restart) {
        add(Some(timed.at), names.action(&timed.action));
    }
    for own in &schedule.environment.links {
        let link = names.action(&Action::Cut(own.link)).replacen("cut", "link", 1);
        let latency = own.latency.map(|it| format!(" latency={}", Duration::from_micros(it.0)));
        let bandwidth = own.bandwidth.map(|it| format!(" bandwidth={it}B/s"));
        let settings = latency.into_iter().chain(bandwidth).collect::<String>();
        if !settings.is_empty() {
            add(None, link + &settings);
        }
    }
    let least = if is_new_site { schedule.brokers.len() } else { 2 };
    let shared = peers.into_iter().filter(|(_, brokers)| brokers.len() >= least);
    shared.fold(after, |text, ((at, pattern), _)| {
        let words = pattern.trim_end().replace(PEER, &added.to_string());
        match at {
            Some(at) => edit::insert_action(&text, at, &words).0,
            None => with_statement(&text, &words),
        }
    })
}
