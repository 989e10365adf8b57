//! Log directories: names into places, and what happens to them (R8.10).

use super::Lowering;
use super::actions::{Doing, with_undo};
use super::settings::Read;
use crate::ast::{LogDirVerb, NodeRef, TopicRef};
use crate::diagnostic::{Problem, Thing};
use crate::keys::Typed;
use crate::span::{Span, Spanned};
use highwater_protocol::NodeId;
use highwater_protocol::sorted::SortedMap;
use highwater_sim::schedule::{Action, Aimed};
use std::ops::Range;

/// What the script says of `log.dirs` and `metadata.log.dir`, by the brokers' places; what is said
/// later holds.
#[derive(Default)]
pub(super) struct LogDirs {
    logs: SortedMap<usize, (Vec<String>, Span)>,
    metadata: SortedMap<usize, String>,
}

impl LogDirs {
    pub(crate) fn note(&mut self, reads: &[Read], brokers: Range<usize>) {
        for read in reads {
            match (&read.value, read.key.name) {
                (Typed::Names(names), "log.dirs") => {
                    let said = || (names.clone(), read.span);
                    self.logs.extend(brokers.clone().map(|broker| (broker, said())));
                }
                (Typed::Text(name), "metadata.log.dir") => {
                    self.metadata.extend(brokers.clone().map(|broker| (broker, name.clone())));
                }
                _ => {}
            }
        }
    }
}

impl Lowering<'_> {
    /// Gives the brokers their directories. Several there are only where the controller knows of
    /// them: in ZooKeeper mode and before 3.7 what becomes of a failed one is not modelled.
    pub(super) fn log_dirs(&mut self, said: LogDirs) {
        let several = self.features.kraft && self.features.replicas_have_directories;
        let mut refused = Vec::new();
        for (broker, (names, span)) in said.logs {
            if names.len() > 1 && !several {
                refused.push(span);
                continue;
            }
            let spec = &mut self.brokers[broker];
            spec.config.log_dirs = names.len() as u8;
            spec.log_dirs = names;
        }
        refused.dedup();
        for span in refused {
            let kafka = self.generation.to_string();
            self.report(span, Problem::OneLogDirHere { kafka });
        }
        for (broker, name) in said.metadata {
            let spec = &mut self.brokers[broker];
            if spec.log_dirs.is_empty() {
                spec.log_dirs.push(spec.log_dir(0).to_owned());
            }
            let known = spec.log_dirs.iter().position(|known| *known == name);
            spec.config.metadata_log_dir = known.unwrap_or(spec.log_dirs.len()) as u8;
            if known.is_none() {
                spec.log_dirs.push(name);
            }
        }
    }

    /// `fail log dir d1 of broker 2` and its like; what has failed is replaced after `for`.
    pub(super) fn log_dir(
        &mut self,
        verb: LogDirVerb,
        dir: &Spanned<String>,
        node: &Spanned<NodeRef>,
    ) -> Vec<Doing> {
        let mut doings = Vec::new();
        for node in self.brokers_of(verb.word(), node) {
            let Some(dir) = self.log_dir_place(node, dir) else { break };
            doings.push(with_undo(match verb {
                LogDirVerb::Fail => Action::FailLogDir { node, dir },
                LogDirVerb::Replace => Action::ReplaceLogDir { node, dir },
            }));
        }
        doings
    }

    /// `fill disk of broker 2`, `free log dir d1 of broker 2` and their like (R8.14).
    pub(super) fn space(
        &mut self,
        fills: bool,
        name: Option<&Spanned<String>>,
        node: &Spanned<NodeRef>,
    ) -> Vec<Doing> {
        let brokers = self.brokers_of(if fills { "fill" } else { "free" }, node).into_iter();
        let action = |node| {
            let dir = match name {
                Some(name) => Some(self.log_dir_place(node, name)?),
                None => None,
            };
            Some(if fills {
                Action::FillDisk { node, dir }
            } else {
                Action::FreeDisk { node, dir }
            })
        };
        brokers.map_while(action).map(with_undo).collect()
    }

    pub(super) fn delete_shutdown_file(&mut self, node: &Spanned<NodeRef>) -> Vec<Doing> {
        let brokers = self.brokers_of("delete", node).into_iter();
        brokers.map(Action::DeleteShutdownFile).map(with_undo).collect()
    }

    pub(super) fn truncate(
        &mut self,
        partition: &Spanned<TopicRef>,
        to: u64,
        node: &Spanned<NodeRef>,
    ) -> Vec<Doing> {
        let brokers = self.brokers_of("truncate", node).into_iter();
        let Some((topic, partition)) = self.one_partition(partition) else { return Vec::new() };
        let to = i64::try_from(to).unwrap_or(i64::MAX);
        brokers.map(|node| with_undo(Action::LoseTail { node, topic, partition, to })).collect()
    }

    /// Any broker can get a role, so each must have the directory, at the same place.
    fn common_place(&mut self, dir: &Spanned<String>) -> Option<u8> {
        let brokers = Vec::from_iter(self.brokers.iter().map(|spec| spec.id));
        let places = brokers.into_iter().map(|id| self.log_dir_place(id, dir));
        let places = places.collect::<Option<Vec<u8>>>()?;
        if places.iter().any(|place| *place != places[0]) {
            self.report(dir.span, Problem::UnevenLogDirs);
        }
        places.first().copied()
    }

    fn log_dir_place(&mut self, node: NodeId, dir: &Spanned<String>) -> Option<u8> {
        if node == Aimed::PLACEHOLDER && self.brokers.iter().all(|spec| spec.id != node) {
            return self.common_place(dir);
        }
        let spec = self.brokers.iter().find(|spec| spec.id == node)?;
        let names = match spec.log_dirs.as_slice() {
            [] => vec![spec.log_dir(0).to_owned()],
            names => names.to_vec(),
        };
        let place = names.iter().position(|name| *name == dir.value);
        if place.is_none() {
            let nearest = self.sink.nearest(&dir.value, names.iter().map(String::as_str));
            self.unknown_name(Thing::LogDir, &dir.value, dir.span, nearest);
        }
        place.and_then(|place| u8::try_from(place).ok())
    }
}
