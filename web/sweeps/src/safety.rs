//! Answers the page's questions on safe settings, in words.

use highwater_sweep::safety::{self, Finding, Needed, Step};
use highwater_web_messages::sweep::{Answer, NextFailure, Question};
use highwater_web_messages::view::{Checklist, ChecklistLine, Shown};
use highwater_words::{SafetyTexts, count};

pub async fn answer(Question { script, lang, is_checklist }: &Question) -> Answer {
    let t = highwater_words::safety(*lang);
    if *is_checklist {
        let status = t.untested.to_owned();
        let untested = Checklist { is_finished: true, status, ..Checklist::default() };
        let found = safety::checklist(script, *lang).await;
        return Answer::Checklist(found.map_or(untested, |found| checklist(&found, t)));
    }
    let Some(Step { loss, supposed, fix, fixed }) = safety::next_step(script, *lang).await else {
        return Answer::NoFailure;
    };
    let remark = match supposed {
        Some(setting) => t.would_lose(&setting, &loss.failure),
        None => t.still_loses(&loss.failure),
    };
    Answer::NextFailure(NextFailure { remark, script: loss.script, fix, fixed })
}

fn checklist(found: &safety::Checklist, t: &SafetyTexts) -> Checklist {
    let shown = |words, finding: &Finding| Shown { words, script: finding.script.clone() };
    let measured = |Needed { key, value, without }: &Needed, why: &str| ChecklistLine {
        setting: format!("{key}={value}"),
        why: why.to_owned(),
        without: without
            .as_ref()
            .map(|(weak, loss)| shown(t.without(weak, &loss.failure, &loss.verdict), loss)),
    };
    // No failure of the table strikes a client, so these have no run to show.
    let usual = |setting: &str, why: &str| ChecklistLine {
        setting: setting.to_owned(),
        why: why.to_owned(),
        without: None,
    };
    let [replicas, acks, minimum, unclean] = &found.settings;
    let topic = vec![
        measured(replicas, t.why_replicas),
        measured(minimum, t.why_minimum),
        measured(unclean, t.why_unclean),
    ];
    let producer =
        vec![measured(acks, t.why_acks), usual("enable.idempotence=true", t.why_idempotence)];
    let consumer = vec![
        usual("enable.auto.commit=false", t.why_commit),
        usual("auto.offset.reset=earliest", t.why_reset),
    ];
    let groups = [(t.topic, topic), (t.producer, producer), (t.consumer, consumer)];
    let risk = |finding: &Finding| shown(t.risk(&finding.failure, &finding.verdict), finding);
    let failures = count(found.failures);
    Checklist {
        is_finished: true,
        status: if found.is_own { t.tested(&failures) } else { t.tested_other(&failures) },
        groups: groups.map(|(name, lines)| (name.to_owned(), lines)).into(),
        risks: found.risks.iter().map(risk).collect(),
    }
}
