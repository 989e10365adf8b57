//! What happened to nodes and links, in words that stand alone or within a longer sentence.

use super::Sentences;
use crate::message::Texts;
use crate::message::names::Say;
use crate::why::{Fault, FaultKind, Slow};
use highwater_protocol::NodeId;
use highwater_sim::schedule::LinkSpec;

impl Sentences {
    /// Faults that are alike, without full stop: `brokers 2 and 3 were paused from 5 s to 7 s`. A
    /// `pronoun` may stand for the nodes.
    pub(in crate::message) fn faults(&self, similar: &[Fault], pronoun: Option<&str>) -> String {
        let Some(first) = similar.first() else { return String::new() };
        let t = self.texts();
        let links = similar.iter().filter_map(|fault| match fault.kind {
            FaultKind::Cut(link) | FaultKind::Slowed(link, _) => Some(link),
            _ => None,
        });
        let nodes: Vec<NodeId> = similar.iter().filter_map(|fault| fault.kind.node()).collect();
        let racks = self.names.racks_hit(first.action, &nodes).unwrap_or_default();
        let in_racks: usize = racks.iter().map(|rack| rack.nodes.len()).sum();
        let (names, many) = match pronoun {
            _ if nodes.is_empty() => (self.names.links(&links.collect::<Vec<_>>()), similar.len()),
            Some(pronoun) => (pronoun.to_owned(), similar.len()),
            None if in_racks == nodes.len() => (self.names.whole_racks(&racks), racks.len()),
            None => (self.names.nodes(&nodes), similar.len()),
        };
        let ended = first.until.is_some();
        type Text = fn(&Texts, &str, &str, &str, &str, &str) -> String;
        let (text, how_slow): (Text, &dyn Say) = match &first.kind {
            FaultKind::Crashed(_) => (Texts::crashed, &""),
            FaultKind::LostPower(_) => (Texts::lost_power, &""),
            FaultKind::Wiped(_) => (Texts::wiped, &""),
            FaultKind::LogDirFailed(_) => (Texts::log_dir_failed, &""),
            FaultKind::DiskFilled(_) => (Texts::disk_filled, &""),
            FaultKind::LostTail(_) => (Texts::lost_tail, &""),
            FaultKind::Stopped(_) => (Texts::stopped, &""),
            FaultKind::Restarted(_) => (Texts::restarted, &""),
            FaultKind::Paused(_) if ended => (Texts::paused_until, &""),
            FaultKind::Paused(_) => (Texts::paused, &""),
            FaultKind::Cut(_) if ended => (Texts::cut_until, &""),
            FaultKind::Cut(_) => (Texts::cut, &""),
            FaultKind::SlowDisk(_, latency) if ended => (Texts::slow_disk_until, latency),
            FaultKind::SlowDisk(_, latency) => (Texts::slow_disk, latency),
            FaultKind::SlowBroker(_, factor) if ended => (Texts::slow_broker_until, factor),
            FaultKind::SlowBroker(_, factor) => (Texts::slow_broker, factor),
            FaultKind::Slowed(_, latency) if ended => (Texts::slowed_until, latency),
            FaultKind::Slowed(_, latency) => (Texts::slowed, latency),
        };
        let many = many.to_string();
        let say = |value: &dyn Say| value.say(&self.names);
        let said = text(t, &names, &say(&first.time), &say(&first.until), &say(how_slow), &many);
        if in_racks > nodes.len() {
            t.with_rack(&said, &self.names.whole_racks(&racks))
        } else {
            said
        }
    }

    /// What the script makes slow from the start: one clause per latency, without a full stop.
    pub(in crate::message) fn slow(&self, slow: &[Slow]) -> Vec<String> {
        let t = self.texts();
        let clause = |similar: &[Slow]| {
            let links = similar.iter().filter_map(Slow::link).collect::<Vec<LinkSpec>>();
            let many = links.len().to_string();
            match similar[0] {
                Slow::Link(_, latency) => {
                    t.slow_link(&self.names.links(&links), &latency.say(&self.names), &many)
                }
                Slow::Answers(leader, length) => {
                    t.slow_answers(&leader.say(&self.names), &length.say(&self.names))
                }
            }
        };
        slow.chunk_by(Slow::is_similar).map(clause).collect()
    }
}
