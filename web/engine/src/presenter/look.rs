//! What an action of the script is called, and its picture: the same in menus and on the time axis.

use crate::i18n::{self, Lang};
use crate::text::duration;
use crate::view::{Icon, Look};
use highwater_explain::message;
use highwater_protocol::Micros;
use highwater_scenario::ast::{
    Action, LinkRef, LinkVerb, LogDirVerb, NodeRef, ProcessVerb, TransactionVerb,
};
use highwater_scenario::span::Spanned;

/// How a fault of a node, a link or a disk is shown.
pub fn look(action: &Action, length: Option<Micros>, lang: Lang) -> Look {
    let x = i18n::texts(lang);
    let (icon, words) = match action {
        Action::Process { verb, node } => {
            let who = &name(&node.value, lang);
            match verb {
                ProcessVerb::Crash => (Icon::Crash, x.do_crash(who)),
                ProcessVerb::PowerLoss => (Icon::Power, x.do_power_loss(who)),
                ProcessVerb::Stop => (Icon::Stop, x.do_stop(who)),
                ProcessVerb::Start => (Icon::Play, x.do_start(who)),
                ProcessVerb::Pause => (Icon::Pause, x.do_pause(who)),
                ProcessVerb::Resume => (Icon::Play, x.do_resume(who)),
                ProcessVerb::Wipe => (Icon::Disk, x.do_wipe(who)),
            }
        }
        Action::Roll { node, .. } => {
            let words = x.do_roll(&name(&node.value, lang));
            (Icon::Restart, words)
        }
        Action::LogDir { verb, dir, node } => {
            let who = &name(&node.value, lang);
            let words = match verb {
                LogDirVerb::Fail => x.do_fail_dir(who, &dir.value),
                LogDirVerb::Replace => x.do_replace_dir(who, &dir.value),
            };
            (Icon::Disk, words)
        }
        Action::Space { fills, dir: None, node } => {
            let who = &name(&node.value, lang);
            (Icon::Disk, if *fills { x.do_fill(who) } else { x.do_free(who) })
        }
        Action::Space { .. } | Action::DeleteShutdownFile { .. } | Action::Truncate { .. } => {
            (Icon::Disk, action.to_string())
        }
        Action::Link { verb, link, .. } => {
            let link = &link_name(link, lang);
            match verb {
                LinkVerb::Cut => (Icon::Cut, x.do_cut(link)),
                LinkVerb::Slow => (Icon::Slow, x.do_slow(link)),
                LinkVerb::Heal => (Icon::Heal, x.do_heal(link)),
            }
        }
        Action::SlowDisk { node, .. } => (Icon::Slow, x.do_slow_disk(&name(&node.value, lang))),
        Action::SlowBroker { node, .. } => (Icon::Slow, x.do_slow_broker(&name(&node.value, lang))),
        Action::HealNode { disk, node } => {
            let who = &name(&node.value, lang);
            let words = if *disk { x.do_heal_disk(who) } else { x.do_heal_broker(who) };
            (Icon::Heal, words)
        }
        Action::HealAll => (Icon::Heal, x.do_heal_all.to_owned()),
        Action::Transaction { verb: TransactionVerb::Commit, producer } => {
            (Icon::Next, x.do_commit_transaction(&producer.value))
        }
        Action::Transaction { verb: TransactionVerb::Abort, producer } => {
            (Icon::Stop, x.do_abort_transaction(&producer.value))
        }
        // What is no fault speaks for itself.
        other => (Icon::Next, other.to_string()),
    };
    let lasting = length.map(|length| x.fault_for(&words, &duration(length)));
    Look { icon, words: lasting.unwrap_or(words) }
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
        NodeRef::All => x.everyone.to_owned(),
        NodeRef::Racks(names) if names.len() == 1 => x.rack(&names[0].value),
        NodeRef::Racks(names) => x.racks(&listed(names)),
    }
}
