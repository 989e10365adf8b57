//! The reader's files in the frame of a script: the source on the left, the answer on top, and the
//! picture and the charts below it.

mod answer;
mod applied;
mod picture;
mod source;

use super::prose;
use crate::brought::{Does, Subject};
use crate::browser::brought::{Brought, file};
use crate::browser::{dom, single};
use crate::i18n::Lang;
use crate::store::use_ui;
use crate::workspace::{self, Stage, Workspace};
use picture::{Guest, Logged};
use yew::prelude::*;

const EXAMPLE: &str = "\
x-node: &node
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  KAFKA_LOG_DIRS: /var/lib/kafka/data
services:
  kafka-1:
    image: apache/kafka:4.1.1
    volumes: [kafka-1:/var/lib/kafka/data]
    environment: { <<: *node, KAFKA_NODE_ID: 1 }
  kafka-2:
    image: apache/kafka:4.1.1
    volumes: [kafka-2:/var/lib/kafka/data]
    environment: { <<: *node, KAFKA_NODE_ID: 2 }
  kafka-3:
    image: apache/kafka:4.1.1
    volumes: [kafka-3:/var/lib/kafka/data]
    environment: { <<: *node, KAFKA_NODE_ID: 3 }
volumes: { kafka-1: {}, kafka-2: {}, kafka-3: {} }
";

/// A handler that changes the workspace.
fn changing<E>(change: impl Fn(&mut Workspace) + 'static) -> Callback<E> {
    Callback::from(move |_| workspace::change(&change))
}

#[component]
pub(crate) fn WorkspacePanel() -> Html {
    let (ui, _) = use_ui();
    let redraw = use_force_update();
    use_effect_with((), move |()| {
        workspace::change(|it| it.redraw = Callback::from(move |()| redraw.force_update()));
        let is_empty = workspace::read(|it| it.files.is_empty() && it.search.is_none());
        dom::focus(if is_empty && !single::is_open() { ".source .more" } else { "#cluster" });
    });
    use_effect_with(ui.lang, |lang| workspace::change(|it| it.speak(*lang)));
    let visits = workspace::read(|it| (it.visits, it.quote.is_empty()));
    use_effect_with(visits, |_| dom::bring_into_sight(".source .marked"));
    workspace::read(|own| {
        html! {
            <div class="workspace" data-testid="setup">
                { source::source(&ui, own) }
                <div class="center" id="cluster" tabindex="-1">
                    { stage(own, ui.lang) }
                    { result(own, ui.lang) }
                </div>
            </div>
        }
    })
}

fn stage(own: &Workspace, lang: Lang) -> Html {
    let (t, x) = (highwater_words::bring(lang), highwater_words::page(lang));
    let again = html! {
        <button onclick={changing(Workspace::ask)} data-testid="again">{ t.try_again }</button>
    };
    let example = changing(|it| it.take(Brought::Files(vec![file("compose.yml", EXAMPLE)])));
    match own.stage {
        Stage::Reading(share) => html! {
            <div class={classes!("running", own.answer.is_some().then_some("covers"))}>
                <div class="panel banner" role="status">
                    <span>{ t.reading }</span>
                    <progress value={share.map(|it| ((it * 100.0) as u32).to_string())} max="100"
                        aria-label={t.reading}></progress>
                    <button onclick={changing(|it| it.stop(Stage::Stopped))}
                        data-testid="stop-reading">
                        { x.compare_stop }
                    </button>
                </div>
            </div>
        },
        Stage::Stopped => {
            html! { <div class="panel banner" role="status">{ t.stopped_reading }{ again }</div> }
        }
        Stage::Failed => {
            html! { <div class="panel banner" role="alert">{ t.not_loaded }{ again }</div> }
        }
        Stage::Idle if single::is_open() => html! {
            <div class="panel empty" role="status" data-testid="no-readers">
                <p>{ x.no_readers }</p>
                <p>{ prose(x.no_readers_help) }</p>
            </div>
        },
        Stage::Idle if own.answer.is_some() => Html::default(),
        Stage::Idle => html! {
            <div class="panel empty">
                <p>{ prose(t.invitation) }</p>
                <button onclick={example} data-testid="setup-example">{ t.try_example }</button>
            </div>
        },
    }
}

fn result(own: &Workspace, lang: Lang) -> Html {
    let Some(answer) = &own.answer else { return Html::default() };
    let applied = own.applied.as_ref().filter(|_| own.is_current());
    let finding = answer.findings.get(own.chosen).map(|finding| match &finding.action {
        Some(crate::brought::Action { does: Does::Play(fragment), .. }) => Some(fragment.clone()),
        _ => None,
    });
    let script = finding.unwrap_or_else(|| {
        applied.and_then(|it| it.patch.script.clone()).or(answer.script.clone())
    });
    html! {
        <>
            { answer::verdict(own, answer, lang) }
            if let Some(applied) = applied { { applied::applied(applied, answer, lang) } }
            { answer::findings(own, answer, lang) }
            { answer::sections(own, &answer.sections, lang) }
            // A key is only heeded in a list.
            <>
                if answer.subject == Subject::Logs && !answer.partitions.is_empty() {
                    <Logged key={own.charts.0} store={own.charts.1.clone()}
                        answer={answer.clone()} />
                } else if let Some(fragment) = script {
                    <Guest key={format!("{} {fragment}", lang.tag())} fragment={fragment.clone()} />
                }
            </>
            { answer::sections(own, &answer.further, lang) }
        </>
    }
}
