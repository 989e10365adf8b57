//! The verdict's sentences about the fate of records.

use super::Writer;
use super::rows::{Row, Weight};
use super::verdict::{Statement, first_sentence, said};
use crate::fact::{Kind, Leader};
use crate::history::events::{Event, What};
use crate::history::faults::Cause;
use crate::history::partitions::Partition;
use crate::read::{Level, Notice};
use crate::time::{Millis, SECOND};
use highwater_words::{IncidentTexts, count};
use std::collections::BTreeSet;

impl Writer<'_> {
    /// The fate of committed records, as the JSON has it and in words.
    pub(super) fn fate(&self, rows: &[Row]) -> (&'static str, Statement) {
        let (incident, t) = (self.incident, self.t);
        let risk = |it: &Partition| {
            let errors =
                it.errors.iter().filter(|fact| matches!(fact.kind, Kind::Backwards | Kind::Ahead));
            let elections =
                [incident.unclean_elections(it), incident.elections_after_crash(it)].concat();
            let resets = it.continuity.resets.iter().map(|it| (it.time, it.reached.place));
            let elections = elections.iter().map(|it| (it.time, it.place));
            errors.map(|it| (it.time, it.place)).chain(elections).chain(resets).max()
        };
        if let Some(names) = self.those(Partition::loses_committed) {
            ("lost", said(t.lost(&names), []))
        } else if let Some(names) = self.those(|it| risk(it).is_some()) {
            let (failed, place) = self.by_name().filter_map(risk).max().unzip();
            ("possible", Statement { failed, ..said(t.may_be_lost(&names), place) })
        } else {
            self.lack(rows).map_or(("none", said(t.no_loss, [])), |lack| ("cannot_tell", lack))
        }
    }

    /// Why the logs may miss a loss; `None` if they show that there was none.
    fn lack(&self, rows: &[Row]) -> Option<Statement> {
        let (incident, coverage, t) = (self.incident, &self.incident.coverage, self.t);
        let nodes = |ids: &BTreeSet<u32>| {
            (!ids.is_empty()).then(|| self.list(ids.iter().map(|it| self.node(Some(*it)))))
        };
        let is_grave = |it: &&Notice| {
            let is_open = it.level == Level::Error && it.kind.is_none() && it.program.is_none();
            // A broker answers requests with these.
            let is_refusal = it.cause().starts_with("org.apache.kafka.common.errors.");
            it.is_ominous() || is_open && !(it.error.is_some() && is_refusal)
        };
        let has_gaps = |it: &Partition| {
            it.stretches(incident.span.1).any(|(state, _, has_gap)| {
                has_gap || state.whole().is_none() && state.leader != Leader::None
            })
        };
        let has_elections = coverage.has_elections || coverage.has_metadata;
        let servers = nodes(&(&incident.cluster.brokers - &coverage.servers));
        // The partitions that it had before need not be in these logs.
        let is_emptied = |it: &&Event| it.era > 0 || it.what == What::Empty && incident.had_run(it);
        let emptied = incident.events.iter().find(is_emptied);
        let unknown = incident.faults.iter().find(|it| it.cause == Cause::Unknown);
        let all = [
            incident.files.iter().any(|it| it.flaw.is_some()).then(|| said(t.lacks_file, [])),
            nodes(&incident.sharing).map(|names| said(t.lacks_own_files(&names), [])),
            servers.map(|names| said(t.lacks_servers(&names), [])),
            (!has_elections || !incident.has_states()).then(|| said(t.lacks_elections, [])),
            self.by_name().find_map(|it| self.unseen_offsets(it, rows)),
            emptied.map(|it| said(t.lacks_earlier(&self.time(it.time)), [it.place])),
            incident.holes.first().map(|it| said(t.lacks_time(&self.time(it.span.0)), [it.place])),
            incident.partitions.iter().any(has_gaps).then(|| said(t.lacks_changes, [])),
            incident.notices.iter().find(is_grave).map(|it| said(t.lacks_lines, [it.place])),
            (incident.unordered > 0 || coverage.lacks_levels).then(|| said(t.lacks_lines, [])),
            unknown.map(|it| said(t.lacks_failure(&self.node(Some(it.node))), [])),
        ];
        all.into_iter().flatten().next()
    }

    fn unseen_offsets(&self, partition: &Partition, rows: &[Row]) -> Option<Statement> {
        // Its last leader has failed, and nobody has shown its records since.
        let led = partition.states.iter().rfind(|state| state.leader != Leader::None);
        let is_last = |row: &&Row| {
            let is_clean = row.kind == "stopping" && row.weight < Weight::Fatal;
            (row.is_down && !is_clean || row.kind == "disk_failed")
                && led.is_some_and(|it| it.leader.node() == row.node && it.time <= row.time)
        };
        let failed = rows.iter().filter(is_last).map(|it| (it.time, it.head.places[0]));
        let (time, place) = partition.continuity.unseen.iter().copied().chain(failed).max()?;
        Some(said(self.t.lacks_offsets(&partition.name(), &self.time(time)), [place]))
    }

    /// How records were lost, or may have been.
    pub(super) fn losses(&self) -> impl Iterator<Item = Statement> {
        let all = [self.unclean_election(), self.largest_loss(), self.reset(), self.after_crash()];
        all.into_iter().flatten()
    }

    /// The latest one, in a partition that has lost records if there is one.
    fn unclean_election(&self) -> Option<Statement> {
        let all = self.incident.partitions.iter().filter_map(|partition| {
            Some((partition, *self.incident.unclean_elections(partition).last()?))
        });
        let (partition, last) = all.max_by_key(|(it, state)| (it.loses_committed(), state.time))?;
        let (time, node) = (self.time(last.time), self.node(last.leader.node()));
        let text = self.t.unclean(&time, &node, &partition.name());
        Some(said(first_sentence(&text).to_owned(), [last.place]))
    }

    fn largest_loss(&self) -> Option<Statement> {
        let all = self.incident.partitions.iter().flat_map(|partition| {
            let cuts = partition.truncations.iter().map(|cut| (cut, None));
            let short =
                partition.continuity.short_leaders.iter().map(|(cut, proof)| (cut, Some(*proof)));
            cuts.chain(short).filter_map(move |(cut, proof)| {
                Some((cut.committed? - cut.to, proof, partition, cut))
            })
        });
        let (lost, proof, partition, cut) =
            all.max_by_key(|(lost, proof, ..)| (*lost, proof.is_none()))?;
        let (time, node) = (self.time(cut.time), self.node(cut.broker));
        let sentence =
            if proof.is_none() { IncidentTexts::lost_offsets } else { IncidentTexts::short_leader };
        let text = sentence(self.t, &time, &node, &partition.name(), &count(cut.to), &count(lost));
        let loss = said(text, [cut.place].into_iter().chain(proof.map(|it| it.place)));
        Some(self.with_emptying(loss, proof.map_or(cut.time, |it| it.time), cut.time))
    }

    /// The largest of the partitions that began again last.
    fn reset(&self) -> Option<Statement> {
        let all =
            self.by_name().flat_map(|it| it.continuity.resets.iter().map(move |own| (it, own)));
        let (partition, reset) = all.max_by_key(|(it, own)| {
            (!it.topic.starts_with("__"), own.reached.era, own.reached.offset)
        })?;
        let (name, reached) = (partition.name(), reset.reached);
        let (end, time) = (count(reached.offset), self.time(reached.time));
        // A later cluster's offsets say nothing about these records.
        let again = reset.again.filter(|it| it.era <= reached.era + 1);
        let text = match again {
            Some(it) => {
                self.t.began_again(&name, &end, &time, &count(it.offset), &self.time(it.time))
            }
            None => self.t.not_seen_again(&name, &end, &time),
        };
        let told = said(text, [reached].into_iter().chain(again).map(|it| it.place));
        Some(self.with_emptying(told, reached.time, reset.time))
    }

    /// Adds the start with an empty directory that lies between two offsets.
    fn with_emptying(&self, told: Statement, from: Millis, to: Millis) -> Statement {
        let mut events = self.incident.events.iter();
        match events.rfind(|it| it.what == What::Empty && from < it.time && it.time <= to) {
            Some(event) => told.and(self.happened(event).text, [event.place]),
            None => told,
        }
    }

    fn after_crash(&self) -> Option<Statement> {
        let incident = self.incident;
        let all = incident.partitions.iter().flat_map(|it| incident.elections_after_crash(it));
        let last = all.max_by_key(|state| state.time)?;
        let names = self.those(|partition| {
            let own = incident.elections_after_crash(partition);
            own.iter().any(|it| it.leader == last.leader && last.time - it.time < 2 * SECOND)
        })?;
        let (time, node) = (self.time(last.time), self.node(last.leader.node()));
        Some(said(self.t.after_crash(&time, &node, &names), [last.place]))
    }

    /// Truncations of records that weren't committed. In a few pasted lines, even one without
    /// effect looks worse than it is.
    pub(super) fn truncations(&self) -> Option<Statement> {
        let cut = |it: &Partition| {
            it.truncations.first().filter(|_| !it.loses_committed()).map(|it| it.place)
        };
        if let Some(names) = self.those(|it| cut(it).is_some()) {
            return Some(said(self.t.uncommitted_cut(&names), self.by_name().find_map(cut)));
        }
        let kept = self.incident.remarks.iter().find(|fact| fact.kind == Kind::Keeps)?;
        let (topic, index) = kept.values.partition().filter(|_| !self.incident.has_states())?;
        Some(said(self.t.removed_nothing(&format!("{topic}/{index}")), [kept.place]))
    }
}
