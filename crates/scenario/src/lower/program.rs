//! The real program of `highwater cluster`.

use super::Lowering;
use super::actions::{Doing, with_undo};
use super::settings::{Read, given};
use crate::ast::{Expect, Measure, ProcessVerb, Setting, Statement};
use crate::diagnostic::{Problem, Thing};
use crate::span::{Span, Spanned};
use highwater_protocol::Time;
use highwater_protocol::config::ProducerConfig;
use highwater_sim::Action;
use highwater_sim::schedule::{ProgramAction, ProgramSpec, Values};

/// A run with a program stops after a day.
pub(super) const LIVE_END: Time = Time(24 * 3_600 * 1_000_000);

/// The counts of records that brokers can see.
const SEEN: [Measure; 8] = {
    use Measure::*;
    [Acknowledged, Lost, AtRisk, Aborted, Hanging, Hidden, Exposed, Skipped]
};

pub(super) const AUTO_CREATE: &str = "auto.create.topics.enable";

impl Lowering<'_> {
    pub(super) fn name_program(&mut self, is_live: bool) {
        let named = self.statements.iter().find_map(|(_, statement)| match statement {
            Statement::Program(name) => Some(name),
            _ => None,
        });
        if let Some(name) = named.filter(|_| !is_live) {
            self.report(name.span, Problem::ProgramDoesNotRun { name: name.value.clone() });
        }
        let name = named.map(|name| name.value.clone()).or(is_live.then(|| "app".to_owned()));
        let (major, minor, _) = self.generation.version();
        self.environment.program = name.map(|name| ProgramSpec {
            name,
            release: (major, minor),
            properties: Default::default(),
            default_partitions: 1,
            creates_topics: true,
            topics: Vec::new(),
            topic_names: Vec::new(),
            groups: Vec::new(),
            expected_groups: Vec::new(),
            values: Vec::new(),
        });
    }

    /// Takes the settings of the cluster that only a program feels.
    pub(super) fn serve_program(&mut self, is_live: bool) {
        let (Some(program), Some(broker), true) =
            (&mut self.environment.program, self.brokers.first(), is_live)
        else {
            return;
        };
        program.default_partitions = self.num_partitions;
        let (groups, transactions) =
            (&mut self.environment.groups, &mut self.environment.transactions);
        (groups.is_open, transactions.is_open) = (true, true);
        groups.partitions = broker.config.offsets_topic_num_partitions;
        transactions.partitions = broker.config.transaction_state_log_num_partitions;
        for (_, statement) in &self.statements {
            if let Statement::Cluster(settings) | Statement::Brokers { settings, .. } = statement {
                let value =
                    Setting::find(settings, AUTO_CREATE).and_then(|it| it.value.value.word());
                value.inspect(|it| program.creates_topics = !it.eq_ignore_ascii_case("false"));
            }
        }
    }

    pub(super) fn is_program(&self, name: &str) -> bool {
        self.environment.program.as_ref().is_some_and(|program| program.name == name)
    }

    /// Whether the program has this name; reports if not.
    pub(super) fn check_program(&mut self, name: &str, span: Span) -> bool {
        if !self.is_program(name) {
            let known = self.environment.program.as_ref().map(|program| program.name.clone());
            self.unknown_name(Thing::Program, name, span, known);
        }
        self.is_program(name)
    }

    /// Where the program doesn't run, nothing happens to it. A warning has said so.
    pub(super) fn program_action(
        &mut self,
        action: Spanned<ProgramAction>,
        name: Option<(&str, Span)>,
    ) -> Vec<Doing> {
        let is_known = match name {
            Some((name, span)) => self.check_program(name, span),
            None => self.environment.program.is_some() || self.check_program("app", action.span),
        };
        let is_done = is_known && self.is_live();
        Vec::from_iter(is_done.then(|| with_undo(Action::Program(action.value))))
    }

    /// Notes what a program reads from a producer. Samples go to the `partitions` in turn.
    pub(super) fn note_values(
        &mut self,
        config: &mut ProducerConfig,
        reads: &[Read],
        partitions: u16,
    ) {
        let sample = given(reads, "sample").map(|read| read.value.text().to_owned());
        if sample.is_some() && config.keys == 0 {
            (config.keys, config.places_in_turn) = (partitions.into(), true);
        }
        let size = given(reads, "record.size").map_or(0, |_| config.record_size);
        if let Some(program) = &mut self.environment.program {
            program.values.push(match sample {
                None => Values::Numbered(size),
                Some(name) if name == "<malformed>" => Values::Malformed,
                Some(file) => Values::Sample(file),
            });
        }
    }

    /// The index that stands for a group which only the program can have. Brokers see its offsets,
    /// and nothing else.
    pub(super) fn program_group(&mut self, name: &str, measure: Measure) -> Option<u16> {
        let is_seen = matches!(measure, Measure::Lag | Measure::CommittedOffset);
        let is_scripted = self.environment.groups.names.iter().any(|known| known == name);
        let program = self.environment.program.as_mut().filter(|_| is_seen && !is_scripted)?;
        program.expected_groups.push(name.to_owned());
        u16::try_from(program.expected_groups.len() - 1).ok()
    }

    /// Reports a count of records that would seem to cover the program, though brokers can't see
    /// it. `None` if the script has no client that it could be about.
    pub(super) fn check_seen(&mut self, expect: &Expect, about: Thing) -> Option<()> {
        let (measure, span) = (expect.measure.value, expect.measure.span);
        let is_sum = measure == Measure::Acknowledged && expect.subject.is_none();
        if let Some(program) = self.environment.program.as_ref().filter(|_| is_sum)
            && !self.producers.is_empty()
        {
            self.report(span, Problem::CountsScriptToo { name: program.name.clone() });
        }
        let has_others = match (&expect.subject, about) {
            _ if SEEN.contains(&measure) => return Some(()),
            (None, Thing::Producer) => !self.producers.is_empty(),
            (None, Thing::Group) => !self.environment.groups.names.is_empty(),
            (Some(subject), Thing::Producer) if self.means_program(&subject.value.topic) => false,
            _ => return Some(()),
        };
        if self.environment.program.is_none() {
            return Some(());
        }
        let words = measure.word().to_owned();
        let problem = match has_others {
            true => Problem::OnlyOfScript { words },
            false => Problem::NotSeenOfProgram { words },
        };
        self.report(span, problem);
        has_others.then_some(())
    }

    /// A producer of the same name comes first: it was there before the program.
    pub(super) fn means_program(&self, name: &str) -> bool {
        self.is_program(name) && self.producers.iter().all(|producer| producer.name != name)
    }
}

/// `None` if a program's host would have to take part.
pub(super) fn process_action(verb: ProcessVerb) -> Option<ProgramAction> {
    Some(match verb {
        ProcessVerb::Crash => ProgramAction::Crash,
        ProcessVerb::Stop => ProgramAction::Stop,
        ProcessVerb::Start => ProgramAction::Start,
        ProcessVerb::Pause => ProgramAction::Pause,
        ProcessVerb::Resume => ProgramAction::Resume,
        ProcessVerb::PowerLoss | ProcessVerb::Wipe => return None,
    })
}
