//! What would have helped, for the worked examples and for one case of each kind.

use crate::common::diagnosed;
use expect_test::expect_file;
use highwater_explain::counterfactual::{Advice, AdviceWriter, Advisor, Change, Measure, Work};
use highwater_scenario::{Lang, Plan, presets};
use highwater_sim::Run;
use highwater_sim::ledger::harms::Scorecards;
use std::rc::Rc;

struct Advised {
    plan: Rc<Plan>,
    run: Rc<Run>,
    advice: Vec<Advice>,
}

fn advised(text: &str) -> Advised {
    let analysis = diagnosed(text);
    let run = Rc::clone(&analysis.run);
    let mut advisor = Advisor::new(&analysis);
    advisor.finish();
    let advice = advisor.advice().to_vec();
    Advised { plan: Rc::clone(&analysis.plan), run, advice }
}

impl Advised {
    fn writer(&self, lang: Lang) -> AdviceWriter<'_> {
        AdviceWriter { schedule: &self.plan.schedule, history: self.run.history(), lang }
    }

    fn output(&self, lang: Lang) -> String {
        let writer = self.writer(lang);
        let mut output = String::new();
        for advice in &self.advice {
            for (i, line) in writer.advice_for(advice, 0).iter().enumerate() {
                output += &format!("{}{line}\n", if i == 0 { "" } else { "  " });
            }
        }
        output
    }
}

/// The advice on every worked example, word for word; in every language on one of them.
#[test]
fn advice_on_presets() {
    let mut output = String::new();
    for preset in presets::all() {
        output += &format!("== {}\n", preset.id);
        output += &advised(preset.script()).output(Lang::En);
    }
    expect_file!["golden/advice.txt"].assert_eq(&output);
    let advised = advised(presets::find("sync-vs-async").expect("it is there").script());
    let output = [Lang::ZhHans, Lang::ZhHant].map(|lang| advised.output(lang));
    expect_file!["golden/advice-chinese.txt"].assert_eq(&output.join("\n"));
}

/// What weakens durability carries a warning and stands last, in every language and in the JSON;
/// it is never said to have no trade-off.
#[test]
fn weaker_durability_is_never_free() {
    let mut weaker = 0;
    for preset in presets::all() {
        let advised = advised(preset.script());
        for (lang, _) in Lang::ALL {
            let texts = highwater_words::texts(lang).advice;
            let writer = advised.writer(lang);
            for advice in &advised.advice {
                let output = writer.advice_for(advice, 0);
                let listed = output.iter().filter(|line| !is_remark(line, advice, texts));
                let marked: Vec<bool> = listed.map(|line| line.starts_with('⚠')).skip(1).collect();
                let singles = &marked[..advice.singles.len()];
                assert!(singles.is_sorted(), "{}: {output:#?}", preset.id);
                for trial in advice.singles.iter().chain(&advice.pairs) {
                    let words = writer.trial(advice, trial);
                    let lost = |it: &Scorecards| it.sum(|card| card.sent.lost);
                    let loses_more =
                        trial.after.as_ref().is_some_and(|it| lost(it) > lost(&advice.before));
                    let keeps_low_minimum = matches!(&trial.changes[..],
                        [Change::Measure(Measure::LeaveOut(line))] if line.ends_with("replicas=2"));
                    let is_weaker = loses_more
                        || trial.changes.iter().any(|it| is_weaker(it, preset.script()))
                        || keeps_low_minimum;
                    assert_eq!(words.contains(texts.weaker.trim()), is_weaker, "{words}");
                    assert!(!(is_weaker && words.contains(texts.at_no_price.trim())), "{words}");
                    assert_eq!(trial.weakens_durability, is_weaker, "{words}");
                    weaker += usize::from(is_weaker);
                }
            }
        }
    }
    assert!(weaker > 50, "{weaker}");
}

fn is_remark(line: &str, advice: &Advice, texts: &highwater_words::AdviceTexts) -> bool {
    let no_single = texts.no_single(&highwater_words::count(advice.singles.len()));
    [no_single.as_str(), texts.nothing_to_try, texts.incomplete].contains(&line)
}

/// The changes that the examples' advice tries and that weaken durability there.
fn is_weaker(change: &Change, script: &str) -> bool {
    match change {
        Change::Setting { key: "unclean.leader.election.enable", value, .. } => value == "true",
        Change::Setting { key: "min.insync.replicas", value, .. } => {
            let higher = value.parse::<u16>().unwrap() + 1;
            script.contains(&format!("min.insync.replicas={higher}")) || value == "1"
        }
        Change::Measure(_) => change.setting().0 == "elect unclean",
        _ => false,
    }
}

/// A change has a label, whatever the harm and the change.
#[test]
fn labels_of_changes() {
    let mut output = String::new();
    for (_, script) in cases() {
        let advised = advised(script);
        for advice in &advised.advice {
            for trial in advice.remedies() {
                for (lang, _) in Lang::ALL {
                    output += &format!("{}\n", advised.writer(lang).label(&trial.changes));
                }
            }
        }
    }
    expect_file!["golden/labels.txt"].assert_eq(&output);
}

/// The cases of `golden/advice-cases.txt`: what each shows, and its script, before the advice.
fn cases() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("golden/advice-cases.txt").split("\n\n").filter_map(|case| {
        let (what, rest) = case.strip_prefix("# ")?.split_once('\n')?;
        Some((what, rest.split_once("---\n")?.0))
    })
}

#[test]
fn advice_on_cases() {
    let mut output = String::new();
    for (what, script) in cases() {
        let advice = advised(script).output(Lang::En);
        output += &format!("# {what}\n{script}---\n{advice}\n");
    }
    expect_file!["golden/advice-cases.txt"].assert_eq(&output);
}

/// In slices of any size, the same is tried in the same order.
#[test]
fn slices_make_no_difference() {
    let script = presets::find("sync-vs-async").expect("it is there").script();
    let analysis = diagnosed(script);
    let advice = |events: u64| {
        let mut advisor = Advisor::new(&analysis);
        let mut slices = 0;
        while advisor.advance(events) == Work::More {
            slices += 1;
        }
        (advisor.advice().to_vec(), slices)
    };
    let (whole, _) = advice(u64::MAX);
    let (sliced, slices) = advice(1_001);
    assert_eq!(whole, sliced);
    assert!(slices > 10);
}

/// Every script in the advice has the result that the advice states, and differs from the original.
#[test]
fn scripts_offered_do_what_they_say() {
    for preset in presets::all() {
        let advised = advised(preset.script());
        for advice in &advised.advice {
            for trial in advice.remedies() {
                let analysis = crate::common::finished(&trial.script);
                let cards = analysis.assessment.scorecards();
                assert_eq!(advice.harm.amount(cards), 0, "{}: {:?}", preset.id, trial.changes);
                assert_eq!(Some(&cards.totals), trial.after.as_ref().map(|it| &it.totals));
            }
        }
    }
}
