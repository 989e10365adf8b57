//! After a fix is kept: the next failure that still loses records, and at last a checklist. The
//! program of tables finds both.

use super::keeping::Origin;
use super::{Arrival, State};
use crate::msg::{Effect, Harden, Msg, Overlay};
use crate::view::{Checklist, Next};
use highwater_web_messages::sweep::{Answer, NextFailure, Question};

/// In a link's `charts`, it says that the reader is on this way.
pub(super) const SAFER: &str = "safer";

#[derive(Default)]
pub(super) struct Hardening {
    /// The script whose fix the reader has kept.
    kept: Option<String>,
    /// The question under way.
    asked: Option<Question>,
    /// The last answer of each kind. It is `None` if the program didn't load.
    answers: Vec<(Question, Option<Answer>)>,
    /// The failure that was opened last.
    opened: Option<NextFailure>,
}

impl State {
    /// Whether the change that the reader is trying has prevented a loss.
    fn has_prevented_loss(&self) -> bool {
        let compared = self.before.contrasted.as_ref().filter(|_| !self.before.is_pinned);
        let lost = compared.map(|it| {
            it.contrast.assessments.each_ref().map(|it| it.scorecards().sum(|card| card.sent.lost))
        });
        lost.is_some_and(|[before, after]| before > 0 && after == 0)
    }

    /// The reader keeps a change.
    pub(super) fn harden_after_fix(&mut self) {
        if self.has_prevented_loss() {
            self.resume_hardening();
        }
    }

    pub(super) fn resume_hardening(&mut self) {
        self.hardening.kept = Some(self.text.to_string());
    }

    fn has_kept(&self) -> bool {
        self.hardening.kept.as_deref() == Some(&*self.text)
    }

    /// Whether the address must say so, for a reload to offer the next failure too.
    pub(super) fn is_on_way_to_safety(&self) -> bool {
        self.has_kept() || self.has_prevented_loss() || self.opened_failure().is_some()
    }

    fn is_hardening(&self) -> bool {
        let is_offered = !self.embed && !self.is_receiving() && self.lessons.place.is_none();
        is_offered && self.has_kept()
    }

    /// The outer `None` while the answer isn't there.
    fn answer_on_safety(&self, is_checklist: bool) -> Option<Option<&Answer>> {
        let is_current = |asked: &Question| {
            (asked.is_checklist, asked.lang, &*asked.script)
                == (is_checklist, self.lang, &*self.text)
        };
        Some(self.hardening.answers.iter().find(|it| is_current(&it.0))?.1.as_ref())
    }

    /// Asks what the open dialog or the verdict needs. Of a long run, the reader has to ask.
    pub(super) fn ask_about_safety(&mut self) {
        let is_checklist = self.overlay == Some(Overlay::Checklist);
        if !is_checklist {
            // Opening the dialog tries again.
            self.hardening
                .answers
                .retain(|(asked, answer)| !asked.is_checklist || answer.is_some());
        }
        if (is_checklist || self.seeks_next_failure())
            && self.answer_on_safety(is_checklist).is_none()
        {
            let question =
                Question { script: self.text.to_string(), lang: self.lang, is_checklist };
            if self.hardening.asked.replace(question.clone()).as_ref() != Some(&question) {
                self.effects.push(Effect::Ask(question));
            }
        }
    }

    fn seeks_next_failure(&self) -> bool {
        self.is_hardening() && self.done.as_ref().is_some_and(|done| done.is_short())
    }

    fn next_failure(&self) -> Option<&NextFailure> {
        if let Answer::NextFailure(next) = self.answer_on_safety(false)?? {
            Some(next)
        } else {
            None
        }
    }

    fn opened_failure(&self) -> Option<&NextFailure> {
        // After a reload, the failure shown is found anew.
        let mut known = self.hardening.opened.iter().chain(self.next_failure());
        known.find(|failure| failure.script == *self.text)
    }

    /// The verdict's button, while the reader is on that way.
    pub(super) fn hardening_step(&self) -> Option<Next> {
        let t = highwater_words::safety(self.lang);
        let (words, msg, remark) = match (self.opened_failure(), self.next_failure()) {
            (Some(opened), _) => (self.texts().try_with(&opened.fix), Msg::Harden(Harden::Fix), ""),
            _ if !self.is_hardening() => return None,
            (_, Some(next)) => {
                (t.next_failure.to_owned(), Msg::Harden(Harden::Next), &*next.remark)
            }
            _ if self.seeks_next_failure() && self.answer_on_safety(false).is_none() => {
                return Some(Next::Testing);
            }
            _ => (t.title.to_owned(), Msg::Open(Some(Overlay::Checklist)), ""),
        };
        Some(Next::Harden { words, msg, remark: remark.to_owned() })
    }

    pub(crate) fn checklist(&self) -> Checklist {
        let t = highwater_words::safety(self.lang);
        let (status, is_finished) = match self.answer_on_safety(true) {
            Some(Some(Answer::Checklist(list))) => return list.clone(),
            Some(_) => (t.not_loaded, true),
            None => (t.testing, false),
        };
        Checklist { is_finished, status: status.to_owned(), ..Checklist::default() }
    }

    pub(super) fn harden(&mut self, msg: Harden) {
        match msg {
            Harden::Next => {
                if let Some(next) = self.next_failure().cloned() {
                    self.open_failure(next.script.clone());
                    self.hardening.opened = Some(next);
                    self.remember();
                }
            }
            Harden::Fix => {
                if let Some(fixed) = self.opened_failure().map(|opened| opened.fixed.clone()) {
                    self.keep_as_earlier();
                    self.change_to(&fixed);
                    // The instant of the loss may mean nothing in this run.
                    self.arrival = Some(Arrival { is_linked: true, ..Arrival::default() });
                }
            }
            Harden::Watch(script) => {
                self.open_failure(script);
                self.remember();
            }
            Harden::Answered(question, answer) => {
                let Hardening { asked, answers, .. } = &mut self.hardening;
                if asked.take_if(|asked| *asked == question).is_some() {
                    answers.retain(|it| it.0.is_checklist != question.is_checklist);
                    answers.push((question, answer));
                }
            }
        }
    }

    /// It opens beside the reader's script, to which the browser leads back. It opens at its harm,
    /// since playing would take minutes to get there.
    fn open_failure(&mut self, script: String) {
        self.begin_entry();
        self.arrival = Some(Arrival { is_linked: true, ..Arrival::default() });
        self.tab = self.first_tab();
        self.bring(script, Origin::Link);
    }
}
