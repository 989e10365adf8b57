//! Makes the views of the page from its state, with one function per part.

mod before;
mod cards;
mod charts;
mod compare;
mod editor;
mod events;
mod examples;
mod faults;
mod flow;
mod headline;
mod label;
mod lessons;
mod marks;
mod menus;
mod messages;
mod page;
mod records;
mod script;
mod stage;
mod stories;
mod tour;
mod verdict;

use crate::engine::{self, Audience, Contrasted, Done};
use crate::i18n::{self, Lang, Texts};
use crate::msg::{FlowShown, Overlay};
use crate::state::State;
use crate::view::{Query, View};
use highwater_protocol::{PartitionId, Time};
use highwater_series::GraphKind;
use highwater_sim::ClusterView;
use std::any::Any;

/// The data that a view was made from. The view is only made again if that has changed.
#[derive(Default)]
pub(crate) struct Memo(Option<Box<dyn Any>>);

impl Memo {
    /// Makes a view from `sources`; `None` if they are the same as last time.
    #[inline(never)] // one function for all views takes the browser 350 ms to optimise
    fn view<S: PartialEq + 'static>(
        &mut self,
        sources: S,
        make: impl FnOnce() -> View,
    ) -> Option<View> {
        let last = self.0.as_ref().and_then(|last| last.downcast_ref::<S>());
        if last == Some(&sources) {
            return None;
        }
        self.0 = Some(Box::new(sources));
        Some(make())
    }
}

/// The data for parts that show a run.
struct Snapshot<'a> {
    done: &'a Done,
    /// An earlier run to compare it with.
    beside: Option<&'a Contrasted>,
    /// The cluster shown.
    view: &'a ClusterView,
    partition: PartitionId,
    /// Whether the picture has all partitions.
    is_whole: bool,
    audience: Audience,
    /// The script, if a text may offer to change its settings.
    editable: Option<&'a engine::Script>,
    /// The instant to show. While the replay continues, `view` can be at another one.
    time: Time,
    /// The first and the last instant that the charts show.
    window: (Time, Time),
    graphs: &'a [GraphKind],
    lang: Lang,
    x: &'static Texts,
}

impl State {
    /// The view of a part of the page; `None` if it hasn't changed since the last call with `memo`.
    pub(crate) fn answer(&self, query: &Query, memo: &mut Memo) -> Option<View> {
        let (lang, script) = (self.lang, &self.script);
        let read = (script.clone(), lang);
        match query {
            Query::About => {
                let sources = (self.preset, self.edited, self.lessons.place.is_some(), lang);
                memo.view(sources, || self.about())
            }
            Query::ChartsSoFar(size) => self.charts_so_far(*size, memo),
            Query::Checklist => Some(View::Checklist(self.checklist())),
            Query::Completions(text, at) => memo.view(lang, || {
                let found = engine::complete(text, *at, lang);
                found.map_or(View::Nothing, View::Completions)
            }),
            Query::Faults => memo.view(read, || faults::faults(script, lang)),
            Query::Hover(text, at) => memo
                .view(lang, || engine::hover(text, *at, lang).map_or(View::Nothing, View::Hover)),
            Query::Legend => {
                let (partition, window) = (self.partition, self.window());
                let explain = || marks::explained(self.done.as_deref(), partition, window, lang);
                memo.view((self.done.clone(), partition, window, lang), explain)
            }
            Query::Lesson => {
                let run = (self.done.clone(), self.is_stale());
                memo.view((self.lessons.version, run, lang), || self.lesson())
            }
            Query::Losses => {
                let (stage, prevention) = (&self.losses.stage, &self.losses.prevention);
                let found = (stage.clone(), prevention.clone());
                let sources = (read, self.can_search_losses(), found);
                memo.view(sources, || self.losses(stage, prevention))
            }
            Query::Page => Some(self.page()),
            Query::Problems => {
                let figures = (self.link_length(), self.typing());
                memo.view((read, figures), || self.problems())
            }
            Query::Reference(words) => {
                memo.view(read, || View::Reference(engine::reference(script, words, lang)))
            }
            Query::Release => memo.view(read, || script::release(script, lang)),
            Query::Scripts(words) => {
                let sources =
                    (self.library.clone(), self.deleted.clone(), self.preset, self.edited, lang);
                memo.view(sources, || self.scripts(words))
            }
            Query::Settings(words) => self.listed_settings(words, memo),
            Query::Outline => self.outline(memo),
            Query::Value(place) => memo.view(read, || {
                engine::value_menu(script, *place, lang).map_or(View::Nothing, View::Value)
            }),
            Query::Sweep => {
                memo.view(self.sweep.opening.number, || View::Sweep(self.sweep.opening.clone()))
            }
            Query::Tokens(text) => memo.view((), || View::Tokens(engine::highlight(text))),
            Query::Start => memo.view(lang, || script::start(lang)),
            query => self.answer_for_others(query, memo),
        }
    }

    /// The views of what leaves the page, and of how it arrives.
    fn answer_for_others(&self, query: &Query, memo: &mut Memo) -> Option<View> {
        let name = || self.given_name().map(str::to_owned);
        match query {
            Query::Film(theme) => {
                memo.view((), || self.film(*theme).map_or(View::Nothing, View::Film))
            }
            Query::Picture(form, theme) => {
                let svg = self.picture(*form, *theme);
                Some(svg.map_or(View::Nothing, |svg| View::Picture(svg.into())))
            }
            Query::Sharing => memo.view((self.script.clone(), self.time), || self.sharing()),
            Query::SharingCaveats => Some(View::SharingCaveats(self.caveats())),
            Query::Title => memo.view((self.script.clone(), name(), self.lang), || {
                View::Title(self.title_for_others())
            }),
            Query::Tour => Some(self.told()),
            Query::Slide => Some(self.slide()),
            query => self.answer_by_run(query, memo),
        }
    }

    fn charts_so_far(&self, size: crate::view::Size, memo: &mut Memo) -> Option<View> {
        let control = self.job.as_ref().map(|job| &job.shared).filter(|_| size.0 > 0);
        let stage = control.map_or(Some(0), |control| control.stage());
        // During the analysis, the last picture stays.
        if stage.is_none() && memo.0.is_some() {
            return None;
        }
        memo.view((stage, self.script.clone(), self.lang), || {
            let svg =
                control.filter(|_| stage > Some(0)).and_then(|own| own.charts(size, self.lang));
            svg.map_or(View::Nothing, |svg| View::Picture(svg.into()))
        })
    }

    /// The views of parts that show a run.
    #[expect(clippy::too_many_lines, reason = "a flat match over all queries")]
    fn answer_by_run(&self, query: &Query, memo: &mut Memo) -> Option<View> {
        let Some((done, view)) = self.done.as_ref().zip(self.view.as_ref()) else {
            return memo.view((), || View::Nothing);
        };
        let (partition, time, lang) = (self.partition, self.time, self.lang);
        let window = self.window();
        let beside = self.before.contrasted.as_deref().filter(|_| !self.is_presenting());
        let ghost = beside.map(|it| it.number);
        let graphs = self.graphs();
        let now = Snapshot {
            done,
            beside,
            view,
            partition,
            is_whole: self.pictured().is_whole,
            audience: self.audience(),
            editable: (self.has_controls() && !self.embed).then_some(&*self.script),
            time,
            window,
            graphs: &graphs,
            lang,
            x: i18n::texts(lang),
        };
        let run = (done.clone(), partition, lang);
        let cluster = (run.clone(), view.clone());
        let shape = (now.is_whole, now.audience, ghost);
        let charted = (window, shape, graphs.clone(), self.is_presenting().then_some(time));
        let with_causes = (run.clone(), done.has_causes());
        // These texts offer the settings that the script has.
        let told = (with_causes.clone(), now.editable.map(|_| self.script.clone()));
        let (compared, stage) = (&self.comparison, &self.comparison.stage);
        match query {
            Query::Advice => {
                let found = self.advised();
                memo.view((run, found.clone()), || now.advice(found.as_deref()))
            }
            Query::Caption => Some(self.caption()),
            Query::BeforeAfter => {
                memo.view((ghost, self.before.is_pinned, lang), || self.before_after())
            }
            Query::Charts(size) => memo.view((with_causes, charted), || now.charts(*size)),
            Query::ChartsTable => memo.view(run, || now.charts_table()),
            Query::Clients => memo.view(cluster, || now.clients()),
            Query::Comparison => memo.view((run, compared.shown()), || self.comparison(&now)),
            Query::ComparisonChart(width) => {
                memo.view((stage.clone(), lang), || now.comparison_chart(stage, *width))
            }
            Query::Controller => memo.view(cluster, || now.controller()),
            Query::Decided => {
                let (open, known) = (self.decision.open, &self.decision.known);
                let finished = self.decision.work.is_none();
                let sources = (run, open, known.clone());
                memo.view(sources, || now.decided(open, known.as_deref(), finished))
            }
            Query::Events => {
                let past = self.listing.count_until(done.facts(), time);
                let first = events::first_row(past);
                memo.view((self.listing.clone(), first), || now.events(&self.listing, first))
            }
            Query::Flow(size) => {
                let (motion, is_still) =
                    (self.motion(), self.flow != FlowShown::Moving && self.step_shown().is_none());
                memo.view((cluster, shape, motion.clone(), is_still), || {
                    now.flow(*size, &motion, is_still)
                })
            }
            Query::FlowHeights(width) => memo.view((run, shape), || now.flow_heights(*width)),
            Query::Groups => memo.view(run, || now.groups()),
            Query::Menu(of, picks) => {
                memo.view((cluster, time, self.script.clone()), || now.menu(self, of, picks))
            }
            Query::MessageNote(options, at) => {
                memo.view((run, time), || now.message_note(options, *at))
            }
            Query::Marks(width) => memo.view((run, window), || now.marks(*width)),
            Query::Messages(options) => memo.view((run, time), || now.messages(options)),
            Query::Network => memo.view(cluster, || now.network()),
            Query::Overview(words, turned) => memo.view(cluster, || now.overview(words, *turned)),
            Query::Partitions(words) => memo.view(run, || now.partitions(words)),
            Query::Story => {
                let current = done
                    .answer(lang)
                    .into_iter()
                    .flat_map(|story| stories::current(&story.table.steps, time));
                let offers = (self.next_step(), self.is_opening().then(|| self.suggestions()));
                memo.view((told, Vec::from_iter(current), offers), || self.narration(&now))
            }
            Query::Present => {
                let past = self.listing.count_until(done.facts(), time);
                memo.view((self.listing.clone(), past), || now.present(&self.listing, past))
            }
            Query::Guarantees => memo.view(run, || View::Guarantees(done.guarantees(lang))),
            Query::Readout(size, at) => {
                memo.view((with_causes, time, charted), || now.readout(*size, *at))
            }
            Query::Records => memo.view((run, self.records), || now.records(self.records)),
            Query::Stage(width) => {
                let menu = match &self.overlay {
                    Some(Overlay::Actions(broker)) => Some(*broker),
                    _ => None,
                };
                let motion = self.motion();
                memo.view((cluster, self.zoom, menu, motion.clone()), || {
                    now.stage((*width, &motion), self.zoom, menu)
                })
            }
            Query::State => memo.view((run, time), || now.state()),
            Query::Values(size) => memo.view((with_causes, time, charted), || now.values(*size)),
            Query::Verdict => {
                let offered = self.offered(done);
                memo.view((told, offered.clone()), || now.verdict(offered))
            }
            Query::Why => memo.view((told, time, self.asked()), || now.why(self.asked())),
            Query::ZooKeeper => memo.view(cluster, || now.zookeeper()),
            _ => memo.view((), || View::Nothing),
        }
    }
}
