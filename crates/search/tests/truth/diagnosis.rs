//! A harm has one reason wherever it is asked for, and the last state is that of the nodes.

use highwater_explain::headline::Tone;
use highwater_explain::message::story::Section;
use highwater_scenario::presets;
use highwater_sim::Action;

use super::story::script;
use super::{Case, for_generated};

/// The verdict is not green if the run ends with a link cut, or with a replica of a user's topic
/// down or out of sync.
#[test]
fn a_run_that_ends_without_all_its_copies_is_not_green() {
    for_generated(script, 2, |case, claims| {
        let verdict = case.verdict();
        let history = case.run.history();
        let partitions = history.partitions.iter().filter(|it| !history.is_internal(it.partition));
        let mut states =
            partitions.map(|partition| &partition.changes.last().unwrap().2.registration);
        let repairs = case.run.repairs();
        let lacks_copy = states.any(|state| {
            state
                .replicas
                .iter()
                .any(|it| !state.isr.contains(it) || repairs.contains(&Action::Start(*it)))
        });
        if lacks_copy || repairs.contains(&Action::HealAll) {
            let is_green =
                verdict.assessment.tone() == Tone::Good || verdict.assessment.is_all_well();
            claims.check("not green", !is_green, &verdict.lines());
        }
    });
}

/// The page's "Why", `why --all` and the JSON have the rows and the reasons of the short answer.
#[test]
fn each_harm_of_each_example_has_one_explanation() {
    let mut harms = 0;
    for preset in presets::all() {
        let case = Case::new(preset.script().to_owned());
        let verdict = case.verdict();
        let (story, sections) = (verdict.story(), verdict.writer().in_full());
        let further = story.further.iter().map(|it| (Some(it.kind), &it.table));
        for (kind, table) in [(story.kind, &story.table)].into_iter().chain(further) {
            let Some(reason) = kind.and_then(|kind| verdict.writer().reason_for(kind)) else {
                continue;
            };
            let has_rows = |section: &Section| {
                table.steps.iter().all(|step| section.rows.iter().any(|(own, _)| own == step))
            };
            let mut own = sections.iter().filter(|it| it.lines.first() == Some(&reason));
            assert!(own.any(has_rows), "{}: {reason}\n{table:#?}", preset.id);
            harms += 1;
        }
    }
    assert!(harms > 80, "{harms}");
}
