//! Whose rules hold: a choice of releases, and one click between those that the script compares.

use super::options;
use crate::browser::dom;
use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::view::{self, Query, View};
use yew::prelude::*;

/// The control; nothing in a frame whose script is for one release.
#[component]
pub(crate) fn Release() -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Release);
    let View::Release(release) = &*view else { return Html::default() };
    let view::Release { now, compared, .. } = release;
    if ui.embed && compared.is_empty() {
        return Html::default();
    }
    let button = |version: &String| {
        html! {
            <button onclick={ui.say(Msg::Release(version.clone()))}
                aria-pressed={(version == now).to_string()} data-release={version.clone()}>
                { version }
            </button>
        }
    };
    html! {
        <div class="release" role="group" aria-label={x.release} data-testid="release"
            data-now={now.clone()}>
            <span class="muted">{ x.release }</span>
            if !compared.is_empty() {
                <span class="segments">{ for compared.iter().map(button) }</span>
            }
            if !ui.embed { { versions(&ui, release, x) } }
        </div>
    }
}

/// The list of all releases that can be played.
fn versions(ui: &Ui, release: &view::Release, x: &'static Texts) -> Html {
    let view::Release { now, offered, .. } = release;
    let other = (!offered.contains(now)).then_some(now);
    let all = other.into_iter().chain(offered).map(|version| (version, version));
    // The list follows the script, which can refuse a release.
    let before = now.clone();
    let onchange = ui.value(move |version| {
        dom::choose(".release select", &before);
        Msg::Release(version)
    });
    html! {
        <select {onchange} aria-label={x.release}
            title={release.help.clone()}>
            { options(&now, all) }
        </select>
    }
}
