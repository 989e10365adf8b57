//! What an action of the script is called: the same in menus and on the time axis.

use crate::engine::Fault;
use crate::i18n::{self, Lang};
use crate::text::duration;
use highwater_explain::message;
use highwater_protocol::Micros;
use highwater_scenario::ast::{Action, LinkRef, LinkVerb, LogDirVerb, NodeRef, ProcessVerb};
use highwater_scenario::span::Spanned;

pub(crate) fn label(action: &Action, length: Option<Micros>, lang: Lang) -> String {
    let x = i18n::texts(lang);
    let words = match action {
        Action::Process { verb, node } => {
            let who = &name(&node.value, lang);
            match verb {
                ProcessVerb::Crash => x.do_crash(who),
                ProcessVerb::PowerLoss => x.do_power_loss(who),
                ProcessVerb::Stop => x.do_stop(who),
                ProcessVerb::Start => x.do_start(who),
                ProcessVerb::Pause => x.do_pause(who),
                ProcessVerb::Resume => x.do_resume(who),
                ProcessVerb::Wipe => x.do_wipe(who),
            }
        }
        Action::Roll { node, .. } => x.do_roll(&name(&node.value, lang)),
        Action::Restart { node, .. } => x.do_restart(&name(&node.value, lang)),
        Action::LogDir { verb, dir, node } => {
            let who = &name(&node.value, lang);
            match verb {
                LogDirVerb::Fail => x.do_fail_dir(who, &dir.value),
                LogDirVerb::Replace => x.do_replace_dir(who, &dir.value),
            }
        }
        Action::Space { fills, dir: None, node } => {
            let who = &name(&node.value, lang);
            if *fills { x.do_fill(who) } else { x.do_free(who) }
        }
        Action::Space { .. }
        | Action::DeleteShutdownFile { .. }
        | Action::Truncate { .. }
        | Action::Program { .. } => action.to_string(),
        Action::Link { verb, link, .. } => {
            let link = &link_name(link, lang);
            match verb {
                LinkVerb::Cut => x.do_cut(link),
                LinkVerb::Slow => x.do_slow(link),
                LinkVerb::Heal => x.do_heal(link),
            }
        }
        Action::SlowDisk { node, .. } => x.do_slow_disk(&name(&node.value, lang)),
        Action::SlowBroker { node, .. } | Action::SlowConsumer { node, .. } => {
            x.do_slow_broker(&name(&node.value, lang))
        }
        Action::HealNode { disk, node } => {
            let who = &name(&node.value, lang);
            if *disk { x.do_heal_disk(who) } else { x.do_heal_broker(who) }
        }
        Action::HealAll => x.do_heal_all.to_owned(),
        // What is no fault speaks for itself.
        other => other.to_string(),
    };
    let lasting = length.map(|length| x.fault_for(&words, &duration(length)));
    lasting.unwrap_or(words)
}

/// A line's label, with its repeats.
pub(crate) fn fault_label(fault: &Fault, lang: Lang) -> String {
    let words = label(&fault.action, fault.length, lang);
    let repeated = fault.every.map(|every| i18n::texts(lang).fault_every(&words, &duration(every)));
    repeated.unwrap_or(words)
}

fn listed(names: &[Spanned<String>]) -> String {
    names.iter().map(|name| &*name.value).collect::<Vec<_>>().join(", ")
}

fn link_name(link: &LinkRef, lang: Lang) -> String {
    let arrow = if link.both { "↔" } else { "→" };
    let end = |node: &NodeRef| match node {
        NodeRef::Controller => message::texts(lang).controller_alone.to_owned(),
        node => name(node, lang),
    };
    format!("{} {arrow} {}", end(&link.from.value), end(&link.to.value))
}

fn name(node: &NodeRef, lang: Lang) -> String {
    let x = message::texts(lang);
    match node {
        NodeRef::Brokers(ids) if ids.is_single() => x.broker(&ids.to_string()),
        NodeRef::Brokers(ids) => i18n::texts(lang).brokers(&ids.to_string()),
        NodeRef::Controller => x.controller.to_owned(),
        NodeRef::Controllers(ids) => x.one_controller(&ids.to_string()),
        NodeRef::ZooKeeper => "ZooKeeper".to_owned(),
        NodeRef::Producer(name) => x.producer(name),
        NodeRef::Consumer(name) => x.consumer(name),
        NodeRef::Program(name) => x.program(name),
        NodeRef::Leader(partition) => x.leader_of(&partition.value.to_string()),
        NodeRef::Follower(partition) => x.follower_of(&partition.value.to_string()),
        NodeRef::Followers(_) | NodeRef::Replicas(_) | NodeRef::Relative(..) => node.to_string(),
        NodeRef::Coordinator(group) => x.coordinator_of(&group.value),
        NodeRef::AllBrokers => i18n::texts(lang).all_brokers.to_owned(),
        NodeRef::All => x.everyone.to_owned(),
        NodeRef::Racks(names) if names.len() == 1 => x.rack(&names[0].value),
        NodeRef::Racks(names) => x.racks(&listed(names)),
    }
}
