//! The advice that an operator reads first: for each harm, the few changes that help most.

use super::{Advice, AdviceWriter, Change, HarmKind, Helps, Trial, grouped};
use highwater_words::texts;

/// So many changes are listed against the worst harm, and against each of the others.
const CURES_MAX: [usize; 2] = [4, 2];

impl AdviceWriter<'_> {
    /// For each harm its heading and then its best cures, as far as there are `lines` for them.
    #[doc(hidden)]
    pub fn summary(&self, all: &[Advice], mut lines: usize) -> Vec<Vec<String>> {
        let has_clients = all.iter().any(|advice| advice.harm.kind == HarmKind::Waited);
        let mut sections = Vec::new();
        for (index, others) in grouped(all) {
            let advice = &all[index];
            // The outage of the producers has said that.
            if lines < 2 || has_clients && advice.harm.kind == HarmKind::Leaderless {
                continue;
            }
            let most = CURES_MAX[sections.len().min(1)].min(lines - 1);
            let mut section = vec![self.heading(advice, others)];
            section.extend(best(advice, most).into_iter().map(|it| self.marked(advice, it)));
            if section.len() == 1 {
                let texts = texts(self.lang).advice;
                let is_untried = advice.singles.is_empty();
                section
                    .push(if is_untried { texts.nothing_to_try } else { texts.none_helps }.into());
            }
            lines -= section.len();
            sections.push(section);
        }
        sections
    }
}

/// A change that weakens durability is listed only if it saves records, or if no other one cures.
/// Giving up `acks=all` never is: it only hides an outage.
fn best(advice: &Advice, most: usize) -> Vec<&Trial> {
    let singles = advice.ranked().filter(|trial| trial.helps != Helps::Not);
    let (cures, rest): (Vec<&Trial>, Vec<&Trial>) = singles.partition(|it| it.cures(advice));
    let all = cures.into_iter().chain(advice.pairs.iter().take(1)).chain(rest);
    let (weaker, mut safe): (Vec<&Trial>, Vec<&Trial>) = all.partition(|it| it.weakens_durability);
    let is_needed = advice.harm.kind.is_of_data() || !safe.iter().any(|it| it.cures(advice));
    let waits_less = |it: &&Trial| it.changes.iter().any(|own| matches!(own, Change::Acks { .. }));
    let mut weaker = weaker.into_iter().filter(|it| !waits_less(it));
    let weaker = weaker.find(|it| is_needed && (safe.is_empty() || it.cures(advice)));
    safe.truncate(most - usize::from(weaker.is_some() && most > 1));
    safe.extend(weaker);
    safe.truncate(most);
    safe
}
