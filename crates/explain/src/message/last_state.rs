//! The last state of a run in one line, and what to do about it.

use std::rc::Rc;

use highwater_protocol::NodeId;
use highwater_sim::schedule::LinkSpec;
use highwater_words::{Lang, count, texts};

use super::waits::paragraph;
use super::{Names, capital, headline};
use crate::assessment::LastState;
use crate::assessment::last_state::{Copies, Shortage};
use crate::figures::list;
use crate::unfinished::Unfinished;

/// A clause from some names and their number.
type Clause<'a> = &'a dyn Fn(&str, &str) -> String;

fn of_nodes(nodes: &[NodeId], names: &Names, text: Clause) -> Option<String> {
    (!nodes.is_empty()).then(|| text(&names.nodes(nodes), &count(nodes.len())))
}

impl LastState {
    fn names(&self, lang: Lang) -> Option<Names> {
        Some(Names::of(Rc::new(self.roster.as_deref()?.clone()), lang))
    }

    /// `None` if all is well. In the middle of a failure, the line begins by saying so.
    pub(crate) fn line(&self, unfinished: Option<&Unfinished>, lang: Lang) -> Option<String> {
        let names = &self.names(lang)?;
        let words = texts(lang);
        let copies = self.copies.as_ref().map(|copies| self.clause_on(copies, names));
        let mut sentences = match unfinished {
            Some(unfinished) => {
                let copies = copies.map(|clause| clause + words.why.full_stop);
                [headline::unfinished(unfinished, self, names)].into_iter().chain(copies).collect()
            }
            None => {
                let isr = self.isr.as_ref().map(|isr| words.last.isr(&list(isr)));
                let faults = Some(names.clauses(self.faults(names))).filter(|it| !it.is_empty());
                let states = faults
                    .into_iter()
                    .chain(copies)
                    .chain(isr)
                    .reduce(|all, it| words.step.and(&all, &it));
                Vec::from_iter(states.map(|states| words.last.at_the_end(&states)))
            }
        };
        sentences.extend(self.unread.map(|unread| match unread.is_deleted {
            true => words.last.deleted(names.group(unread.group), &count(unread.records)),
            false => words.last.too_late(names.group(unread.group), &count(unread.records)),
        }));
        Some(paragraph(sentences))
    }

    fn faults(&self, names: &Names) -> Vec<String> {
        let t = texts(names.lang).verdict;
        let down = of_nodes(&self.faults.down, names, &|nodes, many| t.is_down(nodes, many));
        let paused = of_nodes(&self.faults.paused, names, &|nodes, many| t.is_paused(nodes, many));
        [down, paused].into_iter().chain(self.defects(names)).flatten().collect()
    }

    /// The faults that stop no process.
    pub(super) fn defects(&self, names: &Names) -> [Option<String>; 4] {
        let t = texts(names.lang).last;
        let of_links = |links: &[LinkSpec], text: Clause| {
            (!links.is_empty()).then(|| text(&names.links(links), &count(links.len())))
        };
        [
            of_nodes(&self.faults.slow, names, &|nodes, many| t.slow(nodes, many)),
            of_nodes(&self.faults.bad_disks, names, &|nodes, many| t.bad_disk(nodes, many)),
            of_links(&self.faults.cut, &|links, many| t.cut(links, many)),
            of_links(&self.faults.slow_links, &|links, many| t.slow_link(links, many)),
        ]
    }

    fn clause_on(&self, copies: &Copies, names: &Names) -> String {
        let t = texts(names.lang).last;
        let partitions = &names.partitions(&copies.partitions);
        let many = &count(copies.partitions.len());
        let is_named =
            |node: &NodeId| self.faults.down.contains(node) || self.faults.paused.contains(node);
        let state = match copies.shortage {
            Shortage::NoLeader => t.no_leader(partitions, many),
            Shortage::OneReplica => t.one_replica(partitions, many),
            Shortage::OneInSync if copies.single_records > 0 && copies.minimum.is_none() => {
                t.one_copy(partitions, &count(copies.single_records))
            }
            Shortage::OutOfSync
                if copies.minimum.is_none() && !copies.missing.iter().any(is_named) =>
            {
                let brokers = names.nodes(&copies.missing);
                t.out_of_isr(&brokers, partitions, &count(copies.missing.len()))
            }
            Shortage::OneInSync | Shortage::OutOfSync => {
                t.in_sync(partitions, &count(copies.in_sync), &count(copies.replicas), many)
            }
        };
        copies.minimum.map_or(state.clone(), |minimum| t.below(&state, &count(minimum)))
    }

    /// What would leave nothing open. It is not tried, so it promises no effect.
    pub(crate) fn advice(&self, lang: Lang) -> Option<String> {
        let names = &self.names(lang)?;
        let words = texts(lang);
        let faults = &self.faults;
        let away = [&faults.down[..], &faults.paused].concat();
        let broken = [&faults.slow[..], &faults.bad_disks].concat();
        let mut steps = Vec::new();
        steps.extend((!broken.is_empty()).then(|| words.last.repair(&names.nodes(&broken))));
        steps.extend((!away.is_empty()).then(|| words.last.bring_back(&names.nodes(&away))));
        if !faults.cut.is_empty() || !faults.slow_links.is_empty() {
            steps.push(words.remedy.repair_link.to_owned());
        }
        match &self.copies {
            Some(copies) if copies.shortage == Shortage::OneReplica => {
                let partitions = names.partitions(&copies.partitions);
                steps.push(words.last.add_replicas(&partitions, &count(copies.replicas)));
            }
            // Without a leader, nobody can catch up.
            Some(copies) if steps.is_empty() && copies.shortage != Shortage::NoLeader => {
                steps.push(words.last.let_catch_up(&names.nodes(&copies.missing)));
            }
            _ => {}
        }
        steps.extend(self.unread.map(|unread| match unread.is_deleted {
            true => words.last.keep_longer(names.group(unread.group)),
            false => words.last.start_earliest(names.group(unread.group)),
        }));
        let all = steps.into_iter().reduce(|all, next| words.remedy.and(&all, &next))?;
        Some(capital(all + words.why.full_stop))
    }
}
