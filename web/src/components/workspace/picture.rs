//! The picture and the charts below an answer. They are those of a script, with another store.

use crate::app::{effects, keys};
use crate::brought::Answer;
use crate::browser::picture;
use crate::components::before_after::Compared;
use crate::components::charts::Charts;
use crate::components::flow::Flow;
use crate::components::options;
use crate::components::transport::Transport;
use crate::msg::{Msg, Share, Tab};
use crate::shared::Shared;
use crate::store::{Store, Ui, use_page, use_root, use_store, use_ui, use_view};
use crate::view::{Query, View};
use yew::prelude::*;

fn sender(store: &Store) -> Callback<Msg> {
    let store = store.clone();
    Callback::from(move |msg| store.send(msg))
}

#[derive(Properties, PartialEq)]
pub(crate) struct GuestProps {
    pub fragment: String,
}

/// A script that the engine runs beside the reader's.
#[component]
pub(crate) fn Guest(props: &GuestProps) -> Html {
    let (host, store) = (use_store(), (*use_state(Store::aside)).clone());
    let (guest, fragment) = (store.clone(), props.fragment.clone());
    use_effect_with((), move |()| {
        let own = guest.clone();
        let hear = move |response| {
            own.hear(response)
                .into_iter()
                .for_each(|effect| effects::keep_time(effect, sender(&own)));
        };
        let dismiss = host.invite(&guest, fragment, hear.into());
        guest.send(Msg::Revealed);
        move || host.request(dismiss)
    });
    html! { <Aside {store}><Simulated /></Aside> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct LoggedProps {
    pub store: Store,
    pub answer: Shared<Answer>,
}

/// The charts of logs, which the readers draw.
#[component]
pub(crate) fn Logged(props: &LoggedProps) -> Html {
    html! { <Aside store={props.store.clone()}><Observed answer={props.answer.clone()} /></Aside> }
}

#[derive(Properties, PartialEq)]
struct AsideProps {
    store: Store,
    children: Html,
}

/// Its children ask this store, and so do the page's keys.
#[component]
fn Aside(props: &AsideProps) -> Html {
    let (ui, _) = use_ui();
    use_root(&props.store);
    let on = (*use_memo(props.store.clone(), sender)).clone();
    use_effect_with(on.clone(), |on| keys::send_aside(on.clone()));
    html! {
        <ContextProvider<Store> context={props.store.clone()}>
            <ContextProvider<Ui> context={Ui { on, stale: false, ..ui }}>
                { props.children.clone() }
            </ContextProvider<Ui>>
        </ContextProvider<Store>>
    }
}

#[component]
fn Simulated() -> Html {
    let (_, x) = use_ui();
    let (page, verdict) = (use_page().unwrap_or_default(), use_view(Query::Verdict));
    let (Some(run), View::Verdict(verdict)) = (page.run, &*verdict) else { return Html::default() };
    html! {
        <>
            <p class="simulated" data-testid="simulated">{ x.simulated(&verdict.sentence) }</p>
            <Compared id="runs-compared" shows_script=false />
            <div class="run panel">
                <Flow open={None} is_editable=false />
                <Transport run={run.clone()} tab={Tab::Charts} is_plain=true
                    overlay={page.overlay.clone()} />
                <Charts time={run.time} end={run.end} overlay={None} asks_when=false
                    clock={run.clock} is_fixed=true />
            </div>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct ObservedProps {
    answer: Shared<Answer>,
}

#[component]
fn Observed(props: &ObservedProps) -> Html {
    let ((ui, x), store) = (use_ui(), use_store());
    let page = use_page().unwrap_or_default();
    let Some(run) = page.run else { return Html::default() };
    let save = move |_| {
        store.ask(Query::Picture(Share::Svg, None), |view| {
            if let View::Picture(svg) = view {
                picture::save(&picture::svg(svg), "incident.svg");
            }
        });
    };
    let names = props.answer.partitions.iter().map(|name| (&**name, name));
    html! {
        <div class="run panel logged">
            <Transport run={run.clone()} tab={Tab::Charts} is_plain=true is_logged=true
                overlay={None}>
                <label class="pick">
                    <span>{ x.partition }</span>
                    <select onchange={ui.value(Msg::PartitionNamed)}>
                        { options(&&*page.name, names) }
                    </select>
                </label>
                <button onclick={save} data-testid="incident-save">{ x.save_svg }</button>
            </Transport>
            <Charts time={run.time} end={run.end} overlay={None} asks_when=false is_fixed=true
                clock={run.clock} />
        </div>
    }
}
