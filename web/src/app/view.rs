//! Where the parts of the page stand.

use crate::browser::dom;
use crate::components::presentation::Presentation;
use crate::components::tour::{Title, TourPanel};
use crate::components::tree::TreeMenu;
use crate::components::{
    cards::*, charts::Charts, charts::ChartsSoFar, charts::TablePanel, compare::ComparePanel,
    details::Details, dialogs::*, editor::Editor, editor::Port, empty::Empty, events::Events,
    flow::Flow, header::*, lesson::LessonPanel, messages::MessagesPanel, more,
    overview_card::OverviewCard, problems::*, records::RecordsPanel, reference::Reference,
    settings::Settings, splitter::Pane, splitter::Splitter, stage::Stage, story::Story,
    sweep::SweepPanel, transport::Transport, verdict::VerdictPanel, views, why_card::WhyCard,
    workspace::WorkspacePanel,
};
use crate::i18n::{self, Texts};
use crate::msg::{Desk, Msg, Overlay, Tab};
use crate::shared::Shared;
use crate::store::{Store, Ui, use_measure, use_page, use_root};
use crate::text::figures::coarse_instant;
use crate::view::MenuOf;
use crate::view::{Appearance, Instead, Page, ShownRun};
use highwater_protocol::Time;
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub(crate) struct AppProps {
    pub store: Store,
    /// The way to the editor.
    pub port: Shared<Port>,
    pub on: Callback<Msg>,
    /// Until the engine has answered.
    pub appearance: Appearance,
}

#[component]
pub(crate) fn App(props: &AppProps) -> Html {
    use_root(&props.store);
    html! {
        <ContextProvider<Store> context={props.store.clone()}>
            <Whole ..props.clone() />
        </ContextProvider<Store>>
    }
}

/// The whole page, or what a frame of another page shows of it.
#[component]
fn Whole(props: &AppProps) -> Html {
    let keep_revealed = use_callback((), |(), ()| dom::keep_revealed());
    use_measure(keep_revealed);
    // What doesn't depend on the engine is drawn while that loads, behind the first picture.
    let mut page = use_page().unwrap_or(Page { appearance: props.appearance, ..Page::default() });
    if let Some((run, sought)) = page.run.as_mut().zip(props.store.sought()) {
        // The page goes there at once, the cluster follows.
        run.time = sought.min(run.end);
    }
    let (lang, embed) = (page.appearance.lang, page.appearance.embed);
    let ui = Ui { lang, embed, stale: page.stale, on: props.on.clone() };
    let reading = use_state_eq(|| false);
    let stop = reading.setter();
    // The story gives way to whatever the reader opens next.
    let opens_other = page.tab.has_pane() || page.editing || page.overlay.is_some();
    use_effect_with(opens_other, move |opens_other| {
        if *opens_other {
            stop.set(false);
        }
    });
    let layout = Layout {
        port: &props.port,
        store: &props.store,
        reading,
        page: &page,
        ui: &ui,
        x: i18n::texts(lang),
    };
    html! { <ContextProvider<Ui> context={ui.clone()}>{ layout.draw() }</ContextProvider<Ui>> }
}

struct Layout<'a> {
    port: &'a Shared<Port>,
    store: &'a Store,
    /// Whether a narrow screen shows the story in place of the run.
    reading: UseStateHandle<bool>,
    page: &'a Page,
    ui: &'a Ui,
    x: &'static Texts,
}

impl Layout<'_> {
    fn draw(&self) -> Html {
        let (page, ui, x) = (self.page, self.ui, self.x);
        let has_script = page.desk.has_script();
        let head = if ui.embed { frame_header(ui, page, x) } else { header(ui, page, x) };
        let side = if *self.reading { Some("reading") } else { page.editing.then_some("editing") };
        let learning = page.learning.then_some("learning");
        let told = page.is_told.then_some(if ui.embed { "told" } else { "receiving" });
        let class = if has_script { classes!(side, learning, told) } else { classes!("brought") };
        // The story's buttons act on the run, so that comes back into sight.
        let reading = self.reading.setter();
        let onclick = move |event: MouseEvent| {
            if dom::is_within(&event, ".stories button") {
                reading.set(false);
            }
        };
        let lesson = page.lesson.filter(|_| has_script);
        html! {
            <>
                if page.is_presenting { <Presentation run={page.run.clone()} /> } else { { head } }
                <main data-tab={if has_script { page.tab } else { Tab::Charts }.word()} {class}
                    {onclick} hidden={page.is_presenting}
                    data-lesson={lesson.map(|goal| if goal { "goal" } else { "watch" })}>
                    if !ui.embed {
                        if has_script { { self.intro() } }
                        // It stays behind the reader's files, with its history.
                        { self.script() }
                        <Splitter pane={Pane::Script} label={x.resize_script} />
                        if page.reference && has_script { <Reference word={&page.looked_up} /> }
                    }
                    { self.desk() }
                    if ui.embed && page.settings { { self.settings() } }
                </main>
                if !ui.embed && has_script && !page.is_told {
                    { views::pages(ui, page, &self.reading, x) }
                }
                if let Some(Overlay::Setting(key, place)) = &page.overlay {
                    <div class="of-setting">
                        <TreeMenu of={MenuOf::Setting(key.clone())}
                            opener={format!("[data-setting='{place}']")} />
                    </div>
                }
                { note_bar(ui, page, x) }
                <Dialogs overlay={page.overlay.clone()}
                    shortcuts={page.appearance.shortcuts} />
            </>
        }
    }

    fn desk(&self) -> Html {
        match self.page.desk {
            Desk::Brought => html! { <WorkspacePanel /> },
            Desk::Sweep => html! {
                <SweepPanel store={self.store.clone()} ui={self.ui.clone()}
                    overlay={self.page.overlay.clone()} />
            },
            _ if self.page.is_presenting => Html::default(),
            Desk::Script | Desk::Replay => self.center(),
        }
    }

    fn intro(&self) -> Html {
        let (page, x) = (self.page, self.x);
        let is_lookup = crate::workspace::read(|it| it.search.is_some());
        html! {
            <>
                <LessonPanel />
                <div class="intro">
                    if page.desk == Desk::Replay {
                        <button class="back" onclick={self.ui.say(Msg::Desk(Desk::Brought))}
                            data-testid="back-to-files">
                            { "← " }{ if is_lookup { x.back_to_answer } else { x.back_to_files } }
                        </button>
                    }
                </div>
            </>
        }
    }

    fn settings(&self) -> Html {
        html! { <Settings errors={self.page.errors} refused={self.page.refused.clone()} /> }
    }

    fn script(&self) -> Html {
        let (page, port) = (self.page, self.port.clone());
        html! {
            <section class="panel script" aria-label={self.x.tab_script}>
                <Editor {port} settings={page.settings} />
                if page.settings { { self.settings() } }
                if !page.guessing { <Story /> }
            </section>
        }
    }

    fn center(&self) -> Html {
        let (page, embed) = (self.page, self.ui.embed);
        // While the reader of a lesson has to guess, all but the cluster would give the answers
        // away.
        let run = page.run.as_ref().filter(|_| !page.guessing);
        let has_pane = page.tab.has_pane() && run.is_some();
        let class =
            classes!("run", page.run.as_ref().map(|_| "panel"), has_pane.then_some("viewing"));
        let is_receiving = page.is_told && !embed;
        let is_plain =
            is_receiving || page.guessing || (page.lesson == Some(false) && !page.editing);
        let open = match page.overlay {
            Some(Overlay::Node(node)) => Some(node),
            _ => None,
        };
        html! {
            <div class="center" id="cluster" tabindex="-1">
                if page.is_from_table {
                    <button class="link to-table" onclick={self.ui.say(Msg::Desk(Desk::Sweep))}
                        data-testid="back-to-table">
                        { "← " }{ highwater_words::sweep(self.ui.lang).back }
                    </button>
                }
                { self.banners() }
                if page.empty && page.lesson.is_none() { <Empty /> }
                if page.errors && (embed || page.run.is_none()) { <NoRun /> }
                if page.is_told { <Title /> }
                if run.is_some() {
                    <VerdictPanel offers_table={!embed && !page.learning && !page.is_told} />
                }
                if !embed { { more::experiment(page.overlay.as_ref()) } }
                <div {class}>
                    if let Some(run) = &page.run {
                        if has_pane || (embed && page.tab == Tab::Charts) {
                            { views::head(self.ui, page, self.x) }
                        }
                        if has_pane {
                            <div class="pane" role="group" tabindex="-1" data-testid="pane"
                                aria-label={views::words(page.tab, self.x)[0]}>
                                { self.pane(run) }
                            </div>
                        }
                        <Flow {open} is_editable={!is_plain} />
                        <TourPanel {is_receiving} />
                        if !is_receiving { { self.transport(run, is_plain) } }
                    }
                    if let Some(run) = run {
                        <Charts time={run.time} end={run.end} overlay={page.overlay.clone()}
                            clock={run.clock.clone()} is_fixed={is_receiving}
                            asks_when={page.tab == Tab::Why && !embed && page.lesson.is_none()} />
                    }
                </div>
            </div>
        }
    }

    fn transport(&self, run: &ShownRun, is_plain: bool) -> Html {
        html! {
            <>
                if !self.ui.embed {
                    <Splitter pane={Pane::Cluster} label={self.x.resize_cluster} />
                }
                <Transport run={run.clone()} tab={self.page.tab} {is_plain}
                    overlay={self.page.overlay.clone()} />
            </>
        }
    }

    /// The view in place of the picture.
    fn pane(&self, run: &ShownRun) -> Html {
        match self.page.tab {
            Tab::Charts | Tab::Flow => Html::default(),
            Tab::Why => html! { <WhyCard story={run.story} /> },
            Tab::Logs => html! { <Stage /> },
            Tab::Requests => html! { <><MessagesPanel /><NetworkCard /></> },
            Tab::Controller => html! {
                <>
                    <ZooKeeperCard />
                    <ControllerCard />
                    <ClientsCard />
                    <OverviewCard />
                </>
            },
            Tab::Events => html! {
                <>
                    <Events filter={run.filter} search={run.search.clone()} />
                    <WhyCard story={run.story} />
                    <TablePanel time={run.time} />
                </>
            },
            Tab::Records => html! { <RecordsPanel fate={run.fate} /> },
            Tab::Details => html! { <Details /> },
            Tab::Compare => html! { <ComparePanel /> },
        }
    }

    fn banners(&self) -> Html {
        let (page, x) = (self.page, self.x);
        let bad_link =
            page.bad_link.as_ref().zip(page.instead).map(|(why, instead)| match instead {
                Instead::Example => (x.link_bad(why), x.link_bad_help),
                Instead::Unchanged => (x.link_bad(why), x.link_bad_kept),
                Instead::Lesson => (x.link_bad(why), x.link_bad_lesson),
                Instead::ScriptAlone => (x.link_no_earlier(why), x.link_no_earlier_help),
            });
        html! {
            <>
                if let Some((what, help)) = bad_link {
                    <div class="panel banner" role="alert" data-testid="bad-link">
                        <span>{ what }{ " " }<span class="muted">{ help }</span></span>
                    </div>
                }
                if page.stale {
                    <div class="panel banner" role="status" data-testid="stale">{ x.stale }</div>
                }
                { for page.progress.map(|(now, end)| self.running(now, end)) }
                { for page.cut_short.as_ref().map(|(words, again)| self.cut_short(words, *again)) }
            </>
        }
    }

    /// How far the run in progress has come, over what was shown before it.
    fn running(&self, now: Time, end: Time) -> Html {
        let x = self.x;
        let stop = self.ui.say(Msg::StopRun);
        html! {
            <div class={classes!("running", self.page.run.is_some().then_some("covers"))}>
                <div class="panel banner" data-testid="progress">
                    <span>{ x.running(&coarse_instant(now), &coarse_instant(end)) }</span>
                    <progress max={end.0.to_string()} value={now.0.to_string()}></progress>
                    <button onclick={stop} data-testid="stop-run">{ x.compare_stop }</button>
                </div>
                if !self.page.guessing { <ChartsSoFar /> }
            </div>
        }
    }

    fn cut_short(&self, words: &str, again: bool) -> Html {
        let run = self.ui.say(Msg::RunAgain);
        html! {
            <div class="panel banner" role="status" data-testid="cut-short">
                <span>{ words.to_owned() }</span>
                if again {
                    <button onclick={run} data-testid="run-again">{ self.x.run_again }</button>
                }
            </div>
        }
    }
}
