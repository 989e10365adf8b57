//! Explanations as sentences.

mod faults;
mod reasons;

use super::figures::{count, duration, rough_duration, runs, short_instant};
use super::waits::paragraph;
use super::{Names, Texts, capital};

use crate::names::Say;
use crate::why::{Because, Explanation, Fault, Reason, Setting, Source, Subject, Value, What};
use highwater_protocol::config::Features;
use highwater_protocol::{ErrorCode, Micros, NodeId};
use highwater_scenario::Lang;
use highwater_sim::Run;

/// Makes sentences of explanations, in one language.
#[derive(Clone, Debug)]
pub struct Sentences {
    names: Names,
    features: Features,
}

impl Sentences {
    pub fn new(run: &Run, lang: Lang) -> Sentences {
        Sentences { names: Names::new(run, lang), features: run.schedule().features }
    }

    pub fn names(&self) -> &Names {
        &self.names
    }

    /// What to say where there is nothing to explain, without full stop.
    pub fn nothing(&self) -> &'static str {
        self.texts().nothing
    }

    fn texts(&self) -> &'static Texts {
        self.names.texts
    }

    /// The reason of an event that is no harm: its last faults, and its nearest reason.
    pub fn nearest(&self, explanation: &Explanation) -> String {
        paragraph(explanation.nearest().iter().map(|reasons| self.together(reasons)))
    }

    pub(crate) fn full_stop(&self) -> &'static str {
        self.texts().full_stop
    }

    pub(crate) fn lang(&self) -> Lang {
        self.names.lang
    }

    pub fn subject(&self, subject: &Subject) -> String {
        self.subject_with(subject, &[])
    }

    /// `values` are the numbers of its records, if they have gaps.
    #[expect(clippy::too_many_lines, reason = "a flat match over all subjects")]
    pub(super) fn subject_with(&self, subject: &Subject, values: &[(u64, u64)]) -> String {
        let t = self.texts();
        let say = |value: &dyn Say| value.say(&self.names);
        let partition = &subject.partition;
        let sentence = match &subject.what {
            What::Elected { leader, before, epoch, unclean, .. } => {
                let text = match before {
                    _ if *unclean => Texts::elected_unclean,
                    Some(_) => Texts::elected,
                    None => Texts::elected_first,
                };
                text(t, &say(partition), &say(leader), &say(before), &epoch.to_string())
            }
            What::NoController { down, of } => {
                let text = match down[..] {
                    [] => Texts::no_active_controller,
                    [_] if *of == 1 => Texts::no_controller,
                    _ => Texts::no_majority,
                };
                text(t, &self.names.nodes(down), &say(&subject.time), &interval(subject))
            }
            What::StoppedItself { broker } => t.stopped_itself(&say(broker), &say(&subject.time)),
            What::Harm(harmed) => super::harms::event(subject, *harmed, values, &self.names),
            What::ProposalRefused { leader, .. } if !self.features.alter_partition => {
                t.isr_write_failed(&say(partition), &say(leader))
            }
            What::LeaderLost { before, epoch, .. } => {
                t.leader_lost(&say(partition), &say(before), &epoch.to_string())
            }
            What::IsrShrunk { left, isr } => {
                t.isr_shrunk(&say(partition), &self.names.nodes(left), &say(&isr.0), &say(&isr.1))
            }
            What::IsrExpanded { joined, isr } => t.isr_expanded(
                &say(partition),
                &self.names.nodes(joined),
                &say(&isr.0),
                &say(&isr.1),
            ),
            What::ElrShrunk { left, elr } => {
                t.elr_shrunk(&say(partition), &self.names.nodes(left), &say(&elr.0), &say(&elr.1))
            }
            What::NodeDeleted { broker } => t.node_deleted(&say(broker)),
            What::NodeCreated { broker } => t.node_created(&say(broker)),
            What::Reassigned { replicas, .. } => {
                t.reassigned(&say(partition), &say(&replicas.0), &say(&replicas.1))
            }
            What::ProposalRefused { leader, error: error @ ErrorCode::NewLeaderElected } => {
                t.proposal_answered(&say(partition), &say(leader), &say(error))
            }
            What::ProposalRefused { leader, error } => {
                t.proposal_refused(&say(partition), &say(leader), &say(error))
            }
            What::Fenced { broker } => t.fenced(&say(broker)),
            What::Unfenced { broker } => t.unfenced(&say(broker)),
            What::ShuttingDown { broker } => t.shutting_down(&say(broker)),
            What::RegistrationRefused { broker, error, times } => {
                t.registration_refused(&say(broker), &say(error), &times.to_string())
            }
            What::HighWatermarkHeld { leader, high_watermark, end } => t.held(
                &say(partition),
                &say(high_watermark),
                &interval(subject),
                &say(leader),
                &say(end),
            ),
            What::Truncated { replica, to, removed } => {
                t.truncated(&say(partition), &say(replica), &say(to), &say(removed))
            }
            What::PowerLost { replica, to: None, removed } => {
                t.power_lost(&say(partition), &say(replica), &say(removed))
            }
            What::PowerLost { replica, to, removed } => {
                t.power_lost_to(&say(partition), &say(replica), &say(removed), &say(to))
            }
            What::Refused { producer, error, records } => {
                t.refused(&say(partition), &say(producer), &say(records), &say(error))
            }
            What::Retried { producer, error, batches } => {
                t.retried(&say(partition), &say(producer), &say(batches), &say(error))
            }
            What::PositionReset { consumer, from, to } => {
                let from = from.map_or_else(|| "?".to_owned(), count);
                t.position_reset(&say(partition), &say(consumer), &say(to), &from)
            }
            What::ConsumerFailed { consumer, error } => {
                t.consumer_failed(&say(partition), &say(consumer), &say(error))
            }
            What::Late { producer, values, longest } => {
                let (many, longest) = (many(values), rough_duration(*longest));
                t.late(&say(partition), &say(producer), &say(&many), &runs(values, 3), &longest)
            }
            What::Pending { producer, values } => {
                t.pending(&say(producer), &say(&many(values)), &runs(values, 3), &say(partition))
            }
        };
        let isr = match &subject.what {
            What::Elected { isr, .. }
            | What::LeaderLost { isr, .. }
            | What::Reassigned { isr, .. } => isr.as_ref(),
            _ => None,
        };
        capital(match isr {
            Some((before, after)) => t.with_isr(&sentence, &say(before), &say(after)),
            None => sentence,
        })
    }

    /// One sentence for reasons that [`crate::why::in_order`] puts together, with their time.
    pub fn together(&self, reasons: &[&Reason]) -> String {
        let t = self.texts();
        let faults: Vec<Fault> = reasons.iter().filter_map(|reason| reason.fault()).collect();
        let links = Vec::from_iter(reasons.iter().filter_map(|reason| match reason.because {
            Because::SlowLink { link, .. } => Some(link),
            _ => None,
        }));
        let first = reasons[0];
        capital(match (&first.because, first.time) {
            (Because::Fault(_), _) => self.faults(&faults) + t.full_stop,
            (Because::SlowLink { latency, .. }, _) => {
                t.slow_link(&self.names.links(&links), &duration(*latency), &count(links.len()))
                    + t.full_stop
            }
            (because, Some(time)) if because.is_decision() => {
                self.story().at(&short_instant(time), &capital(self.because(first)))
            }
            _ => self.because(first),
        })
    }

    pub fn reason(&self, reason: &Reason) -> String {
        self.together(&[reason])
    }

    pub(super) fn node(&self, node: NodeId) -> String {
        self.names.node(node)
    }

    /// Where a setting's value comes from: `topic orders`, `broker 1`, `default`.
    pub fn source(&self, setting: &Setting) -> String {
        let t = self.texts();
        match setting.source {
            Source::Default => t.source_default.to_owned(),
            Source::Topic(topic) => t.source_topic(self.names.topic(topic)),
            Source::Cluster => t.source_cluster.to_owned(),
            Source::Controller => t.controller.to_owned(),
            Source::Broker(node) | Source::Client(node) => self.node(node),
        }
    }
}

pub fn value(setting: &Setting) -> String {
    match setting.value {
        Value::Duration(length) if length == Micros::FOREVER => "∞".to_owned(),
        Value::Duration(length) => duration(length),
        Value::Number(number) if number >= i64::MAX as u64 => "∞".to_owned(),
        Value::Number(number) => count(number),
        Value::Flag(flag) => flag.to_string(),
        Value::Word(word) => word.to_owned(),
    }
}

fn many(runs: &[(u64, u64)]) -> u64 {
    runs.iter().map(|(_, many)| many).sum()
}

/// A stretch of time in as many digits as matter.
fn interval(subject: &Subject) -> String {
    rough_duration(subject.length())
}
