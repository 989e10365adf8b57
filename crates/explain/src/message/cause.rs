//! The causes of the worst harm in a run, in short: the leader, the faults, the next leader.

use super::names::Say;
use super::{Sentences, capital, join};
use crate::why::{Because, Explanation, Point, Reason, What};
use highwater_protocol::{Acks, Time};
use highwater_words::GistTexts;

impl Sentences {
    /// The most important reason; before it, who acknowledged records that are lost.
    pub fn reason_in_full(&self, explanation: &Explanation) -> String {
        let gist = self.gist(explanation);
        let acknowledged = match (&explanation.subject.what, &explanation.gist.point) {
            (What::Lost { count, .. }, Point::OnlyHad { .. } | Point::LedWithout { .. }) => {
                self.acknowledged(explanation, *count)
            }
            _ => None,
        };
        acknowledged.map_or_else(|| gist.clone(), |sentence| join(&sentence, &gist))
    }

    /// The causes in order of time, one sentence each.
    pub fn cause(&self, explanation: &Explanation) -> Vec<String> {
        let Explanation { subject, .. } = explanation;
        if matches!(subject.what, What::Diverged { .. }) {
            return vec![self.subject(subject) + self.full_stop(), self.gist(explanation)];
        }
        match self.course_of_loss(explanation) {
            Some(steps) => steps.into_iter().map(|(_, sentence)| sentence).collect(),
            None => vec![self.gist(explanation)],
        }
    }

    /// How an election lost records, each sentence with its time. `None` for anything else.
    pub(super) fn course_of_loss(&self, explanation: &Explanation) -> Option<Vec<(Time, String)>> {
        let Explanation { subject, gist, .. } = explanation;
        let What::Lost { count, .. } = subject.what else { return None };
        let is_unclean = match gist.point {
            Point::OnlyHad { unclean, .. } => unclean.is_some(),
            Point::LedWithout { unclean, .. } => unclean,
            _ => return None,
        };
        let acknowledged = explanation.reasons.iter().find_map(|reason| match reason.because {
            Because::AcknowledgedBy { time, .. } => Some(time),
            _ => None,
        });
        let first = acknowledged.zip(self.acknowledged(explanation, count));
        let (mut steps, mut is_decided) = (Vec::from_iter(first), false);
        let mut had_them = false;
        for reasons in explanation.story() {
            let sentence = match reasons[0].because {
                Because::Fault(_) | Because::SlowLink { .. } => self.together(&reasons),
                // If the next leader once had the records, replication was not at fault.
                Because::HadOnce { .. } => {
                    had_them = true;
                    self.reason(reasons[0])
                }
                Because::CutAt { .. } if had_them => self.together(&reasons),
                _ if is_decided => continue,
                Because::Preferred { .. }
                | Because::MoveAsked { .. }
                | Because::ReplicaDeleted { .. }
                | Because::RemovedInElr { .. }
                | Because::MinimumRaised
                | Because::OldMinimum { .. } => self.reason(reasons[0]),
                Because::ElectedWithout { leader, time, .. } => {
                    is_decided = true;
                    let text =
                        if is_unclean { GistTexts::led_unclean } else { GistTexts::led_without };
                    let (leader, time) = (leader.say(self.names()), time.say(self.names()));
                    capital(
                        text(self.gists(), &leader, &time, &count.to_string()) + self.full_stop(),
                    )
                }
                _ => continue,
            };
            steps.push((reasons[0].time.unwrap_or(Time::ZERO), sentence));
        }
        Some(steps)
    }

    /// The leader that acknowledged the lost records, and the replicas that it waited for.
    fn acknowledged(&self, explanation: &Explanation, records: u64) -> Option<String> {
        let mut reasons = explanation.reasons.iter().map(|reason| &reason.because);
        // An empty leader loses every record, whoever acknowledged it and however.
        if reasons.clone().any(|because| matches!(because, Because::ReplicaDeleted { .. })) {
            return None;
        }
        // A trial has shown that `acks` plays no part.
        let is_refuted = |it: &Reason| {
            matches!(it.because, Because::AcknowledgedBy { .. }) && it.settings.is_empty()
        };
        if explanation.reasons.iter().any(is_refuted) {
            return None;
        }
        let leader = reasons.clone().find_map(|because| match because {
            Because::AppendedBy { leader, .. } => Some(leader),
            _ => None,
        })?;
        let (t, names) = (self.gists(), self.names());
        let sentence = reasons.find_map(|because| match because {
            Because::AcknowledgedBy { acks: Acks::None, .. } => {
                Some(t.acknowledged_unasked(&leader.say(names)))
            }
            Because::AcknowledgedBy { acks: Acks::All, isr, .. } => {
                Some(t.acknowledged_by_isr(&leader.say(names), &isr.say(names)))
            }
            Because::AcknowledgedBy { acks: Acks::Leader, .. } => {
                Some(t.acknowledged_alone(&leader.say(names), &records.to_string()))
            }
            _ => None,
        });
        sentence.map(capital)
    }
}
