//! The causes of the worst harm in a run, in short: the leader, the faults, the next leader.

use super::names::Say;
use super::{Sentences, capital, join};
use crate::why::{Because, Explanation, Point, What};
use highwater_protocol::Acks;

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
        let acknowledged = match subject.what {
            What::Lost { count, .. } => self.acknowledged(explanation, count),
            _ => None,
        };
        acknowledged.into_iter().chain([self.gist(explanation)]).collect()
    }

    /// The leader that acknowledged the lost records, and the replicas that it waited for.
    fn acknowledged(&self, explanation: &Explanation, records: u64) -> Option<String> {
        let mut reasons = explanation.reasons.iter().map(|reason| &reason.because);
        // An empty leader loses every record, whoever acknowledged it and however.
        if reasons.clone().any(|because| matches!(because, Because::ReplicaDeleted { .. })) {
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
