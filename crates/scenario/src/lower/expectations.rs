//! Expectations: what is looked at decides what may be asked of it.

use super::Lowering;
use crate::ast::{Comparison, Expect, Expected, Measure, Statement};
use crate::diagnostic::{Problem, Thing};
use crate::literal::Duration;
use crate::span::Spanned;
use highwater_protocol::{ErrorCode, NodeId, Time};
use highwater_sim::schedule::ClientLimit;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Subject {
    Everything,
    /// A producer, by its index in the schedule.
    Producer(u16),
    /// A consumer, by its index in the schedule.
    Consumer(u16),
    /// Every partition of a topic, by its index.
    Topic(u16),
    /// One partition: the topic's index and the partition's number.
    Partition(u16, u16),
    /// A consumer group, by its id.
    Group(u16),
    Program,
    /// By its index in the program's expected groups.
    ProgramGroup(u16),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Expectation {
    /// Its line in the script, from 1.
    pub line: u32,
    /// Its canonical text, without the word `expect`.
    pub text: String,
    pub measure: Measure,
    pub subject: Subject,
    /// A position or an offset in this partition only: topic's index and partition's number.
    pub within: Option<(u16, u16)>,
    pub broker: Option<NodeId>,
    pub comparison: Comparison,
    pub value: Expected,
    /// `None` for the end of the run.
    pub at: Option<Time>,
    /// If the measure takes a limit: the value as a bound, for each client that it is about.
    pub(crate) bounds: Vec<ClientLimit>,
}

impl Expectation {
    /// Empty unless it sets an upper bound on a measure that takes one.
    pub fn limits(&self) -> &[ClientLimit] {
        let is_upper = |first: &ClientLimit| match self.comparison {
            Comparison::Equal => first.bound == 0,
            other => matches!(other, Comparison::Less | Comparison::AtMost),
        };
        if self.bounds.first().is_some_and(is_upper) { &self.bounds } else { &[] }
    }

    /// Whether it needs the history of the run, not only the outcome.
    pub fn reads_history(&self) -> bool {
        self.at.is_some()
            || self.measure > Measure::DuplicatedValues
                && !self.measure.counts_records_of_groups()
                && !(Measure::Reordered..=Measure::Exposed).contains(&self.measure)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ResultKind {
    Number,
    Broker,
    Set,
    Errors,
    Duration,
    Acks,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum BrokerArgument {
    Never,
    Perhaps,
    Always,
}

/// What may be asked of a measure: whom it is about, whether it needs to be said whom, what it
/// gives, whether on a broker, and whether at a time other than the end.
struct MeasureForm {
    about: Thing,
    needs_subject: bool,
    gives: ResultKind,
    on: BrokerArgument,
    any_time: bool,
}

fn form(measure: Measure) -> MeasureForm {
    use Measure as M;
    let (about, needs_subject) = match measure {
        M::Position | M::Read => (Thing::Consumer, true),
        M::Errors | M::Acks => (Thing::Producer, true),
        M::WriteOutage | M::P99Latency | M::MaxLatency => (Thing::Producer, false),
        M::ReadOutage => (Thing::Consumer, false),
        M::MaxLag => (Thing::Group, false),
        m if m.is_about_groups() => (Thing::Group, !m.counts_records_of_groups()),
        M::Leaders | M::UncleanElections | M::Truncated => (Thing::Topic, false),
        m if m.counts_records() => (Thing::Producer, false),
        M::LostValues | M::DuplicatedValues => (Thing::Producer, false),
        _ => (Thing::Topic, true),
    };
    let gives = match measure {
        M::Leader | M::LastKnownLeader => ResultKind::Broker,
        M::LostValues | M::DuplicatedValues => ResultKind::Set,
        M::Isr | M::Elr | M::Replicas | M::Diverged => ResultKind::Set,
        M::Errors => ResultKind::Errors,
        M::Leaderless => ResultKind::Duration,
        m if m.takes_limit() && m != M::MaxLag => ResultKind::Duration,
        M::Acks => ResultKind::Acks,
        _ => ResultKind::Number,
    };
    let on = match measure {
        M::Leaders => BrokerArgument::Always,
        M::HighWatermark | M::LogEnd | M::Truncated => BrokerArgument::Perhaps,
        _ => BrokerArgument::Never,
    };
    let any_time = match about {
        _ if measure.takes_limit() => false,
        Thing::Producer => matches!(measure, M::Produced | M::Acknowledged),
        _ => !matches!(
            measure,
            M::Diverged | M::Skipped | M::Repeated | M::Written | M::WrittenAgain | M::Unwritten
        ),
    };
    MeasureForm { about, needs_subject, gives, on, any_time }
}

/// What a measure's subject is.
pub(crate) fn about(measure: Measure) -> Thing {
    form(measure).about
}

impl ResultKind {
    fn fits(self, comparison: Comparison) -> bool {
        use Comparison::{Equal, Exclude, Include, NotEqual};
        match comparison {
            Equal | NotEqual => true,
            Include | Exclude => matches!(self, Self::Set | Self::Errors),
            _ => matches!(self, Self::Number | Self::Duration),
        }
    }

    fn accepts(self, value: &Expected) -> bool {
        match value {
            _ if self == Self::Acks => matches!(value, Expected::Number(0 | 1) | Expected::All),
            Expected::All => false,
            Expected::Number(_) => matches!(self, Self::Number | Self::Broker | Self::Set),
            // A high watermark or a log end of a broker may be unknown.
            Expected::None => self != Self::Duration,
            Expected::Set(_) => self == Self::Set,
            Expected::Duration(_) => self == Self::Duration,
            Expected::Error(_) => self == Self::Errors,
        }
    }
}

impl Lowering<'_> {
    pub(super) fn expectations(&mut self, end: Time) -> Vec<Expectation> {
        let mut expectations = Vec::new();
        for (line, statement) in self.statements.clone() {
            if let Statement::Expect(expect) = statement {
                expectations.extend(self.expectation(line, expect, end));
            }
        }
        expectations
    }

    pub(super) fn expectation(
        &mut self,
        line: u32,
        expect: &Expect,
        end: Time,
    ) -> Option<Expectation> {
        let measure = expect.measure.value;
        let form = form(measure);
        self.check_seen(expect, form.about)?;
        let (subject, bounds) = match measure.takes_limit() {
            true => self.bounds(expect, form.about)?,
            false => (self.subject(expect, &form)?, Vec::new()),
        };
        let within = match &expect.within {
            Some(within)
                if matches!(
                    measure,
                    Measure::Position | Measure::CommittedOffset | Measure::Lag
                ) =>
            {
                Some(self.one_partition(within)?)
            }
            Some(within) => {
                let found = "in".to_owned();
                self.report(within.span, Problem::Unexpected { found });
                return None;
            }
            None => None,
        };
        let broker = self.expected_broker(expect, form.on)?;
        if !form.gives.fits(expect.comparison) || !form.gives.accepts(&expect.value.value) {
            self.report(expect.value.span, Problem::WrongComparison);
            return None;
        }
        if let (Some(at), false) = (&expect.at, form.any_time) {
            self.report(at.span, Problem::NoTimeHere);
            return None;
        }
        if let Some(at) = expect.at.as_ref().filter(|at| at.value.micros > end.0) {
            let (time, end) = (at.value.to_string(), Duration::from_micros(end.0).to_string());
            self.report(at.span, Problem::CheckedAfterEnd { time, end });
            return None;
        }
        self.check_error_name(expect)?;
        Some(Expectation {
            line,
            text: expect.to_string(),
            measure,
            subject,
            within,
            broker,
            comparison: expect.comparison,
            value: expect.value.value.clone(),
            at: expect.at.as_ref().map(|at| Time(at.value.micros)),
            bounds,
        })
    }

    /// No run has an error that Highwater doesn't know, so excluding one would always hold.
    fn check_error_name(&mut self, expect: &Expect) -> Option<()> {
        let Expected::Error(name) = &expect.value.value else { return Some(()) };
        let known = || ErrorCode::ALL.iter().map(|error| error.name());
        let excludes = matches!(expect.comparison, Comparison::Exclude | Comparison::NotEqual);
        if !excludes || known().any(|known| known == name) {
            return Some(());
        }
        let suggestion = self.sink.nearest(name, known());
        self.report(expect.value.span, Problem::UnknownError { name: name.clone(), suggestion });
        None
    }

    fn subject(&mut self, expect: &Expect, form: &MeasureForm) -> Option<Subject> {
        let Some(subject) = &expect.subject else {
            if form.needs_subject {
                let wanted = form.about;
                self.report(expect.measure.span, Problem::NeedsSubject { wanted });
                return None;
            }
            return Some(Subject::Everything);
        };
        if form.about != Thing::Topic && subject.value.partition.is_some() {
            self.report(subject.span, Problem::WrongSubject { wanted: form.about });
            return None;
        }
        let (name, span) = (&subject.value.topic, subject.span);
        let is_consumer = || self.consumers.iter().any(|consumer| consumer.name == *name);
        let about = match expect.measure.value {
            Measure::Errors if is_consumer() => Thing::Consumer,
            _ => form.about,
        };
        match about {
            Thing::Producer if self.means_program(name) => Some(Subject::Program),
            Thing::Producer => self.index_of(about, name, span).map(Subject::Producer),
            Thing::Consumer => self.index_of(about, name, span).map(Subject::Consumer),
            Thing::Group => match self.program_group(name, expect.measure.value) {
                Some(index) => Some(Subject::ProgramGroup(index)),
                None => self.index_of(about, name, span).map(Subject::Group),
            },
            _ if form.needs_subject => {
                self.one_partition(subject).map(|(topic, index)| Subject::Partition(topic, index))
            }
            _ => self.place_of(subject).map(|found| match found {
                (topic, Some(index)) => Subject::Partition(topic, index),
                (topic, None) => Subject::Topic(topic),
            }),
        }
    }

    /// The broker named; the outer `None` if there is an error.
    fn expected_broker(&mut self, expect: &Expect, on: BrokerArgument) -> Option<Option<NodeId>> {
        match (&expect.broker, on) {
            (Some(Spanned { span, .. }), BrokerArgument::Never) => {
                self.report(*span, Problem::NoBrokerHere);
                None
            }
            (None, BrokerArgument::Always) => {
                self.report(expect.measure.span, Problem::NeedsBroker);
                None
            }
            (Some(broker), _) => {
                let known = self.check_broker(broker.value, broker.span);
                known.then_some(Some(NodeId(broker.value)))
            }
            (None, _) => Some(None),
        }
    }
}
