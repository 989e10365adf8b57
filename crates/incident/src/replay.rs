//! A script that plays an incident again: the cluster, the inferred faults, and the observed
//! changes as `expect` lines.

mod actions;
mod clock;
mod matching;
mod stage;

use crate::history::Incident;
use crate::report::Writer;
use crate::time;
use actions::Actions;
use highwater_explain::message::join;
use highwater_scenario::{compile, format};
use highwater_sim::Run;
use highwater_words::{Lang, count};
use matching::Comparison;
use stage::Stage;

/// The order of changes that are close together is chance, so this many seeds are tried.
const SEEDS: u64 = 8;
/// No further seed is tried after this many events.
const EVENTS_MAX: u64 = 3_000_000;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Replay {
    /// It compiles without errors.
    pub script: String,
    /// How many changes of leader or ISR its partitions had, and how many of these the simulation
    /// has in the same order.
    pub observed: usize,
    pub reproduced: usize,
    /// Changes that only the simulation has.
    pub extra: usize,
    /// These figures as sentences.
    pub summary: String,
}

impl Incident {
    /// `None` if the logs have no partition's leader and ISR.
    pub fn replay(&self, lang: Lang) -> Option<Replay> {
        let writer = Writer::new(self, lang);
        let (t, stage) = (writer.t, Stage::of(self, lang)?);
        let actions = Actions::of(&stage, &writer);
        let body = format!("{}\n\n{}", stage.text, actions.text);
        let mut schedule = compile(&body).plan?.schedule;
        let mut best: Option<(u64, Comparison)> = None;
        let mut events = 0;
        for seed in 1..=SEEDS {
            schedule.seed = seed;
            let mut run = Run::new(schedule.clone());
            run.finish();
            let comparison = Comparison::of(&stage, &actions.clock, &run);
            let is_exact = comparison.differences() == (0, 0);
            if best.as_ref().is_none_or(|(_, best)| comparison.differences() < best.differences()) {
                best = Some((seed, comparison));
            }
            events += run.events();
            if is_exact || events > EVENTS_MAX {
                break;
            }
        }
        let (seed, comparison) = best?;
        let (observed, (missed, extra)) = (comparison.changes.len(), comparison.differences());
        let mut sentences = vec![t.reproduced(&count(observed - missed), &count(observed))];
        sentences.extend((extra > 0).then(|| t.extra(&count(extra))));
        let all = self.ranked().len();
        if stage.parts.len() < all || actions.clock.is_cut_short {
            sentences.push(t.replay_some(&count(stage.parts.len()), &count(all)));
        }
        let title = t.replay_title(&time::exact(actions.clock.start())[..16]);
        let comments: String =
            [&title].into_iter().chain(&sentences).map(|it| format!("# {it}\n")).collect();
        let expects = comparison.lines(&writer);
        let script = format(&format!("{comments}seed {seed}\n{body}{expects}"));
        let summary = sentences.into_iter().reduce(|all, next| join(&all, &next))?;
        Some(Replay { script, observed, reproduced: observed - missed, extra, summary })
    }
}
