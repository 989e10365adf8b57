//! Explanations as sentences.

mod faults;
mod reasons;

use super::figures::{count, duration, rough_duration, runs};
use super::names::Say;
use super::{Names, Texts, capital, fill};
use crate::why::{
    Because, Explanation, Fault, Reason, Setting, Slow, Source, Subject, Value, What,
};
use highwater_protocol::config::Features;
use highwater_protocol::{Micros, NodeId};
use highwater_scenario::Lang;
use highwater_sim::Run;

/// Makes sentences of explanations, in one language.
#[derive(Clone, Debug)]
pub struct Sentences {
    names: Names,
    features: Features,
    /// Settings that the release doesn't have.
    pub(super) missing: Vec<&'static str>,
}

impl Sentences {
    pub fn new(run: &Run, lang: Lang) -> Sentences {
        let (features, omitted) = (run.schedule().features, &run.schedule().environment.omitted);
        Sentences {
            names: Names::new(run, lang),
            features,
            missing: omitted.not_in_release.clone(),
        }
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

    /// The whole explanation, a sentence each: what happened, the reason, then how it came
    /// about.
    pub fn explanation(&self, explanation: &Explanation) -> Vec<String> {
        let what = self.subject(&explanation.subject) + self.full_stop();
        let gist = self.gist(explanation);
        let story = explanation.story();
        let story = story.iter().map(|reasons| self.together(reasons));
        let story: Vec<String> = story.filter(|reason| *reason != gist).collect();
        [what, gist].into_iter().chain(story).collect()
    }

    pub(crate) fn full_stop(&self) -> &'static str {
        self.texts().full_stop
    }

    pub(crate) fn lang(&self) -> Lang {
        self.names.lang
    }

    #[expect(clippy::too_many_lines, reason = "a flat match over all subjects")]
    pub fn subject(&self, subject: &Subject) -> String {
        let t = self.texts();
        let say = |template: &str, values: &[&dyn Say]| self.names.say(template, values);
        let partition = &subject.partition;
        let sentence = match &subject.what {
            What::Elected { leader, before, epoch, unclean, .. } => {
                let template = match before {
                    _ if *unclean => t.elected_unclean,
                    Some(_) => t.elected,
                    None => t.elected_first,
                };
                say(template, &[partition, leader, before, &epoch.to_string()])
            }
            What::AtRisk { producer, first, count } => {
                say(t.at_risk, &[partition, producer, count, &runs(&[(*first, *count)], 1)])
            }
            What::NoController { down, of } => {
                let template = match down[..] {
                    [] => t.no_active_controller,
                    [_] if *of == 1 => t.no_controller,
                    _ => t.no_majority,
                };
                say(template, &[&self.names.nodes(down), &subject.time, &interval(subject)])
            }
            What::StoppedItself { broker } => say(t.stopped_itself, &[broker, &subject.time]),
            What::Diverged { replicas, offsets: (first, last) } => {
                let replicas = self.names.nodes(replicas);
                let (first, last) = (first.to_string(), last.to_string());
                match first == last {
                    true => say(t.log_differs, &[partition, &replicas, &first]),
                    false => say(t.logs_differ, &[partition, &replicas, &first, &last]),
                }
            }
            What::ReadsStopped { consumer } => {
                say(t.reads_stopped, &[partition, consumer, &interval(subject)])
            }
            What::Missed { consumer, records } => say(t.missed, &[partition, consumer, records]),
            What::Unavailable => say(t.unavailable, &[partition, &interval(subject)]),
            What::ProposalRefused { leader, .. } if !self.features.alter_partition => {
                say(t.isr_write_failed, &[partition, leader])
            }
            What::LeaderLost { before, epoch, .. } => {
                say(t.leader_lost, &[partition, before, &epoch.to_string()])
            }
            What::IsrShrunk { left, isr } => {
                say(t.isr_shrunk, &[partition, &self.names.nodes(left), &isr.0, &isr.1])
            }
            What::IsrExpanded { joined, isr } => {
                say(t.isr_expanded, &[partition, &self.names.nodes(joined), &isr.0, &isr.1])
            }
            What::ElrShrunk { left, elr } => {
                say(t.elr_shrunk, &[partition, &self.names.nodes(left), &elr.0, &elr.1])
            }
            What::NodeDeleted { broker } => say(t.node_deleted, &[broker]),
            What::NodeCreated { broker } => say(t.node_created, &[broker]),
            What::Reassigned { replicas, .. } => {
                say(t.reassigned, &[partition, &replicas.0, &replicas.1])
            }
            What::ProposalRefused { leader, error } => {
                say(t.proposal_refused, &[partition, leader, error])
            }
            What::Fenced { broker } => say(t.fenced, &[broker]),
            What::Unfenced { broker } => say(t.unfenced, &[broker]),
            What::ShuttingDown { broker } => say(t.shutting_down, &[broker]),
            What::RegistrationRefused { broker, error, times } => {
                say(t.registration_refused, &[broker, error, &times.to_string()])
            }
            What::HighWatermarkHeld { leader, high_watermark, end } => {
                say(t.held, &[partition, high_watermark, &interval(subject), leader, end])
            }
            What::Truncated { replica, to, removed } => {
                say(t.truncated, &[partition, replica, to, removed])
            }
            What::PowerLost { replica, to, removed } => {
                let template = if to.is_some() { t.power_lost_to } else { t.power_lost };
                say(template, &[partition, replica, removed, to])
            }
            What::Refused { producer, error, records } => {
                say(t.refused, &[partition, producer, records, error])
            }
            What::Retried { producer, error, batches } => {
                say(t.retried, &[partition, producer, batches, error])
            }
            What::PositionReset { consumer, from, to } => {
                let from = from.map_or_else(|| "?".to_owned(), count);
                say(t.position_reset, &[partition, consumer, to, &from])
            }
            What::ConsumerFailed { consumer, error } => {
                say(t.consumer_failed, &[partition, consumer, error])
            }
            What::Lost { producer, first, count } => {
                say(t.lost, &[partition, producer, count, &runs(&[(*first, *count)], 1)])
            }
            What::Duplicated { producer, first, count } => {
                say(t.duplicated, &[partition, producer, count, &runs(&[(*first, *count)], 1)])
            }
            What::Late { producer, values, longest } => {
                let (many, longest) = (many(values), rough_duration(*longest));
                say(t.late, &[partition, producer, &many, &runs(values, 3), &longest])
            }
            What::Pending { producer, values } => {
                say(t.pending, &[producer, &many(values), &runs(values, 3), partition])
            }
        };
        let isr = match &subject.what {
            What::Elected { isr, .. }
            | What::LeaderLost { isr, .. }
            | What::Reassigned { isr, .. } => isr.as_ref(),
            _ => None,
        };
        capital(match isr {
            Some((before, after)) => say(t.with_isr, &[&sentence, before, after]),
            None => sentence,
        })
    }

    /// One sentence for reasons that [`Explanation::story`] puts together.
    pub fn together(&self, reasons: &[&Reason]) -> String {
        let faults = reasons.iter().filter_map(|reason| match &reason.because {
            Because::Fault(fault) => Some(*fault),
            _ => None,
        });
        let slow = reasons.iter().filter_map(|reason| Slow::of(reason));
        let (faults, slow): (Vec<Fault>, Vec<Slow>) = (faults.collect(), slow.collect());
        let clause = match (&faults[..], &slow[..], reasons) {
            ([], [], [reason, ..]) => return self.reason(reason),
            ([], ..) => self.names.clauses(self.slow(&slow)),
            _ => self.faults(&faults, None),
        };
        capital(clause + self.texts().full_stop)
    }

    pub fn reason(&self, reason: &Reason) -> String {
        capital(self.because(reason))
    }

    pub(super) fn node(&self, node: NodeId) -> String {
        self.names.node(node)
    }

    /// Where a setting's value comes from: `topic orders`, `broker 1`, `default`.
    pub fn source(&self, setting: &Setting) -> String {
        let t = self.texts();
        match setting.source {
            Source::Default => t.source_default.to_owned(),
            Source::Topic(topic) => fill(t.source_topic, &[self.names.topic(topic)]),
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
