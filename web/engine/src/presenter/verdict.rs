//! The verdict on the run, the search for failures that lose data, and from which moment on the
//! harm was certain.

use super::Snapshot;
use super::headline::Lines;
use crate::engine::{self, Advised, Odds, SCHEDULES, has_failures, join};
use crate::i18n::Texts;
use crate::state::{self, LossSearch, State};
use crate::text::count;
use crate::text::figures::{runs, short_instant};
use crate::view::{
    Advice, Decided, Expectation, Fate, GroupRow, Losses, LossesFound, LossesStage, Moment, Next,
    Prevention, Remedy, VerdictPart, VerdictView, View,
};
use highwater_explain::contrast::PRODUCERS_MAX;
use highwater_explain::figures::rough_duration;
use highwater_explain::headline::Tone;
use highwater_explain::message::{groups, headline};
use highwater_explain::verdict::RemarkKind;
use highwater_explain::{Part, Unfinished};
use highwater_report::ExpectReport;
use highwater_search::Moment as Repeated;
use highwater_sim::ProducerOutcome;
use highwater_sim::ledger::harms::Owner;
use highwater_words::texts;

/// What a verdict takes from the page's state.
#[derive(Clone, PartialEq)]
pub(super) struct Offered {
    lines: Lines,
    no_effect: Option<String>,
    next: Next,
    /// Whether the script is an example that was changed: its expectations may no longer apply.
    edited: bool,
    /// A lesson shows the expectations itself.
    in_lesson: bool,
    has_story: bool,
    is_opening: bool,
}

impl Snapshot<'_> {
    /// What would have helped, if someone has looked.
    pub(crate) fn advice(&self, found: Option<&Advised>) -> View {
        found.map_or(View::Nothing, |found| {
            let harms = self.done.harms(found, self.lang);
            let mut first = self.done.first_advice(found, self.lang);
            if self.done.slowed_copies().is_some() {
                first = first.map(|words| join(&words, self.x.wait_exaggerated));
            }
            View::Advice(Advice { tried: found.tried, finished: found.finished, first, harms })
        })
    }

    /// What happened to the records, and what to do next.
    pub(crate) fn verdict(&self, offered: Offered) -> View {
        let Offered { lines, no_effect, next, edited, in_lesson, has_story, is_opening } = offered;
        let Snapshot { x, done, .. } = *self;
        let cards = done.assessment.scorecards();
        let lost = |(i, own): (usize, &ProducerOutcome)| {
            let name = done.names(self.lang).producer(i as u16);
            let acks = done.plan.schedule.producers[i].config.acks;
            type Text = fn(&Texts, &str, &str, &str) -> String;
            let all: [(Text, _, _); 2] = [
                (Texts::lost_values, own.lost, &own.lost_values),
                (Texts::at_risk_values, own.at_risk, &own.at_risk_values),
            ];
            let any = all.into_iter().filter(|(_, records, _)| *records > 0);
            let words = any.map(|(text, records, values)| {
                format!("{} (acks={acks})", text(x, &name, &runs(values, 8), &count(records)))
            });
            words.collect::<Vec<String>>()
        };
        let expectation = |checked: &ExpectReport| Expectation {
            line: checked.line,
            text: checked.text.to_string(),
            observed: (!checked.held).then(|| checked.found.clone()),
        };
        let run_on = |open: &Unfinished| {
            let words = if open.is_stuck { x.repair_and_run_on } else { x.run_on };
            [words.to_owned(), open.lines(&done.plan.schedule).join("\n")]
        };
        let open = done.assessment.unfinished.as_ref().filter(|_| !in_lesson);
        let warning =
            open.filter(|it| it.is_stuck && it.can_lose).map(|_| x.repair_can_lose.into());
        let mut remarks = done.remarks(self.lang);
        let lucky = remarks.extract_if(.., |own| own.kind == RemarkKind::Luck).next();
        let is_limited = remarks.iter().any(|own| own.kind == RemarkKind::NotSimulated);
        let can_follow_story = done.assessment.tone() == Tone::Bad
            || remarks.len() == 1 && done.assessment.ends_with_only_faults();
        let applies =
            |part: &Part| *part != Part::Reads || !done.plan.schedule.consumers.is_empty();
        View::Verdict(Box::new(VerdictView {
            tone: done.assessment.tone().word().into(),
            sentence: lines.first,
            settings: (!is_opening).then(|| self.settings_in(lines.second.as_deref().into_iter())),
            second: lines.second,
            no_effect,
            next,
            acknowledged: cards.sum(|card| card.sent.acknowledged),
            figures: vec![
                (Fate::Lost, cards.sum(|card| card.sent.lost)),
                (Fate::AtRisk, cards.sum(|card| card.sent.at_risk)),
                (Fate::Refused, cards.sum(|card| card.sent.refused)),
                (Fate::InDoubt, cards.sum(|card| card.sent.timed_out)),
                (Fate::Duplicated, cards.sum(|card| card.sent.duplicated)),
            ],
            shares: self.shares(),
            parts: Part::ALL.into_iter().filter(applies).map(|part| self.part(part)).collect(),
            remarks: remarks.into_iter().map(|own| own.text).chain(warning).collect(),
            needs_remarks: is_limited || !has_story || !can_follow_story,
            run_on: open.map(run_on),
            luck: lucky.filter(|_| !in_lesson).and_then(|remark| self.luck(remark.text)),
            restarts: done.restarts(self.lang),
            groups: groups::lines(done, self.lang),
            violated: done.violated(),
            lost: done.outcome.producers.iter().enumerate().flat_map(lost).collect(),
            expectations: match in_lesson {
                true => Vec::new(),
                false => done.verdicts.iter().map(expectation).collect(),
            },
            edited,
        }))
    }

    fn luck(&self, remark: String) -> Option<[String; 3]> {
        let lines = &self.done.diagnosed()?.luck.as_ref()?.lines;
        let lines = Vec::from_iter(lines.iter().map(|(_, line)| line.as_str()));
        Some([remark, texts(self.lang).luck.button.to_owned(), lines.join("\n")])
    }

    fn shares(&self) -> Vec<(String, u64)> {
        let t = texts(self.lang);
        let producers = self.done.assessment.scorecards().of(Owner::Producer);
        let losers = producers.clone().filter(|card| card.sent.lost > 0);
        let all = Vec::from_iter(
            losers.map(|card| (t.story.setting(t.harm.lost, &card.name), card.sent.lost)),
        );
        if producers.count() > 1 && all.len() <= PRODUCERS_MAX { all } else { Vec::new() }
    }

    /// What each consumer group skipped and repeated, and how long it stalled.
    pub(crate) fn groups(&self) -> View {
        let records = |records: u64| (count(records), records > 0);
        let rows = self.done.assessment.scorecards().of(Owner::Group).map(|card| {
            let stalled = (rough_duration(card.outages.time), card.outages.time.0 > 0);
            let cells =
                [records(card.processed.skipped), records(card.processed.repeated), stalled];
            GroupRow { name: card.name.clone(), cells }
        });
        View::Groups(rows.collect())
    }

    fn part(&self, part: Part) -> VerdictPart {
        let (lang, assessment) = (self.lang, &self.done.assessment);
        let name = match part {
            Part::Data => "data",
            Part::Writes => "writes",
            Part::Reads => "reads",
        };
        let (mut whole, tone) = (headline::part(assessment, part, lang), assessment.tone_of(part));
        if part == Part::Writes
            && tone == Tone::Good
            && let Some(late) = headline::late(assessment, lang)
        {
            whole = join(&whole, &format!("({late})"));
        }
        VerdictPart { name: name.into(), tone: tone.word().into(), whole }
    }

    /// What is known so far; nothing if the run did no harm.
    pub(crate) fn decided(&self, open: bool, known: Option<&Option<Odds>>, finished: bool) -> View {
        if !self.done.is_harmful() {
            return View::Nothing;
        }
        let mut view = Decided { open, ..Decided::default() };
        let Some(known) = known else { return View::Decided(view) };
        view.finished = finished;
        let Some(odds) = known else {
            view.result = finished.then(|| self.x.decided_open.to_owned());
            return View::Decided(view);
        };
        let t = texts(self.lang).search;
        view.varied = t.odds(&odds.futures.to_string());
        let decided = odds.decided().map(|time| t.odds_decided(&short_instant(time)));
        view.result = decided;
        let moment = |moment: &Repeated| Moment {
            time: moment.time,
            percent: odds.percent(moment),
            actions: moment.faults.join(", "),
        };
        view.moments = odds.moments.iter().map(moment).collect();
        View::Decided(view)
    }
}

impl State {
    pub(super) fn offered(&self, done: &engine::Done) -> Offered {
        Offered {
            lines: self.lines(done),
            no_effect: self.no_effect(),
            next: self.next_step(),
            edited: self.edited && self.preset.is_some(),
            in_lesson: self.lessons.place.is_some(),
            has_story: !self.embed,
            is_opening: self.is_opening(),
        }
    }

    pub(super) fn losses(&self, stage: &LossSearch, prevention: &state::Prevention) -> View {
        let found = |sentences| LossesFound {
            sentences,
            added: Vec::new(),
            opens: false,
            prevention: Prevention::Nothing,
        };
        let stage = match stage {
            LossSearch::Idle => LossesStage::Idle,
            LossSearch::Running(tried) => LossesStage::Running(*tried, SCHEDULES),
            LossSearch::Stopped(tried) => {
                let stopped = self.texts().losses_stopped(&count(*tried));
                LossesStage::Done(found(vec![stopped]))
            }
            LossSearch::Done(searched) => LossesStage::Done(LossesFound {
                added: engine::added(searched, &self.script),
                opens: engine::is_new(searched, &self.script),
                prevention: match searched.script() {
                    Some(_) => self.remedies(prevention),
                    None => Prevention::Nothing,
                },
                ..found(searched.sentences(self.lang))
            }),
        };
        View::Losses(Losses {
            is_ready: self.can_search_losses(),
            has_failures: has_failures(&self.script),
            has_racks: self.script.plan().is_some_and(|it| it.schedule.racks().next().is_some()),
            stage,
        })
    }

    fn remedies(&self, prevention: &state::Prevention) -> Prevention {
        let found = match prevention {
            state::Prevention::Idle => return Prevention::Offered,
            state::Prevention::Running(tried, all) => return Prevention::Running(*tried, *all),
            state::Prevention::Done(found) => found,
        };
        let Some(remedies) = &**found else {
            let nothing = texts(self.lang).advice.nothing_to_try;
            return Prevention::Done(Vec::new(), Some(nothing.to_owned()));
        };
        let writer = remedies.writer(self.lang);
        let sentences = remedies.sentences(self.lang).into_iter();
        let told =
            sentences.zip(&remedies.tried).map(|([words, result], (trial, report))| Remedy {
                label: writer.label(&trial.changes),
                words: join(&words, &result),
                is_enough: report.findings.is_empty(),
            });
        Prevention::Done(told.collect(), remedies.conclusion(self.lang).map(str::to_owned))
    }
}
