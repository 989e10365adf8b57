//! What trials have found about the harms of a run: its story, and the part that
//! each fault plays.

use super::run::{CutShort, Done};
use super::script::Script;
use crate::i18n::Lang;
use crate::view::LineRole;
use highwater_explain::causes::Role;
use highwater_explain::message::story::{Story, StoryWriter};
use highwater_explain::{Diagnosed, Inquiry};
use highwater_sim::pause::Task;
use std::rc::Rc;

/// The trials of a page get at most so many events: a few seconds of work. They get fewer in a
/// frame, and if the reader has stopped the run itself.
const EVENTS_MAX: u64 = 10_000_000;
const FEW_EVENTS_MAX: u64 = 1_000_000;

pub(crate) type Inquiring = Task<Diagnosed, ()>;

impl Script {
    pub(crate) fn is_run_by(&self, done: &Done) -> bool {
        self.plan().is_some_and(|plan| Rc::ptr_eq(plan, &done.plan))
    }
}

impl Done {
    pub(crate) fn inquire(&self, in_frame: bool) -> Inquiring {
        let is_brief = in_frame || self.cut_short == Some(CutShort::Reader);
        let inquiry = Inquiry::new(&self.analysis);
        let inquiry = inquiry.limited(if is_brief { FEW_EVENTS_MAX } else { EVENTS_MAX });
        Task::new((), |_| inquiry.diagnose())
    }

    /// `None` until the trials are done.
    pub(crate) fn diagnosed(&self) -> Option<&Diagnosed> {
        self.diagnosed.get().map(|(diagnosed, _)| diagnosed)
    }

    pub(crate) fn has_causes(&self) -> bool {
        self.diagnosed().is_some()
    }

    pub(crate) fn show_diagnosis(&self, diagnosed: Diagnosed) {
        let charts = self.all_charts().clone().with_diagnosis(&diagnosed);
        self.diagnosed.get_or_init(|| (diagnosed, charts));
        self.drawn.take();
    }

    /// The run's story, once the trials are done.
    pub(crate) fn answer(&self, lang: Lang) -> Option<&Story> {
        let diagnosed = self.diagnosed()?;
        Some(
            self.reasons.stories[lang as usize]
                .get_or_init(|| StoryWriter::new(diagnosed, &self.sentences(lang)).story()),
        )
    }

    pub(crate) fn deciding_setting(&self) -> Option<&'static str> {
        self.answer(Lang::En)?.setting
    }

    pub(crate) fn roles(&self, lang: Lang) -> Vec<LineRole> {
        let t = highwater_words::texts(lang).cause;
        let marked = |(line, role)| {
            let (name, label) = match role {
                Role::Needed => ("needed", t.mark_needed),
                Role::Either => ("either", t.mark_either),
                Role::Bystander => ("bystander", t.mark_bystander),
            };
            LineRole { line, name: name.to_owned(), label: label.to_owned() }
        };
        let Some(diagnosed) = self.diagnosed() else { return Vec::new() };
        let roles = StoryWriter::new(diagnosed, &self.sentences(lang)).roles();
        roles.into_iter().map(marked).collect()
    }
}
