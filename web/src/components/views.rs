//! The views that take the picture's place, and the three pages of a narrow screen.

use super::dropdown::{Dropdown, Item, Row};
use crate::i18n::Texts;
use crate::msg::{Msg, Overlay, Tab};
use crate::store::Ui;
use crate::view::Page;
use yew::prelude::*;

/// A view's name, and what it has.
pub(crate) fn words(tab: Tab, x: &'static Texts) -> [&'static str; 2] {
    match tab {
        Tab::Charts => [x.tab_charts, ""],
        Tab::Flow => [x.tab_flow, ""],
        Tab::Why => [x.why, x.tab_why_help],
        Tab::Logs => [x.tab_logs, x.tab_logs_help],
        Tab::Requests => [x.tab_requests, x.tab_requests_help],
        Tab::Controller => [x.controller_card, x.tab_controller_help],
        Tab::Events => [x.tab_events, x.tab_events_help],
        Tab::Records => [x.tab_records, x.tab_records_help],
        Tab::Details => [x.details, x.details_help],
        Tab::Compare => [x.tab_compare, x.tab_compare_help],
    }
}

/// The views that a menu offers now.
pub(crate) fn offered(page: &Page) -> Vec<Tab> {
    let Some(run) = page.run.as_ref().filter(|_| !page.guessing) else { return Vec::new() };
    let is_offered = |tab: &Tab| match tab {
        Tab::Why => run.has_reasons,
        _ if page.appearance.embed => tab.is_in_frames(),
        Tab::Charts | Tab::Flow => false,
        Tab::Details => true,
        _ => page.lesson.is_none(),
    };
    Tab::ALL.iter().map(|it| it.0).filter(is_offered).collect()
}

pub(crate) fn row(tab: Tab, shown: Tab, x: &'static Texts) -> Row {
    let id = format!("tab-{}", tab.word());
    let item = Item::new(id.clone(), words(tab, x), Msg::GoToTab(tab));
    Row::Item(item.marked(id).chosen(tab == shown))
}

/// Above a view: the way back to the picture, and to the other views.
pub(crate) fn head(ui: &Ui, page: &Page, x: &'static Texts) -> Html {
    let rows = || offered(page).into_iter().map(|tab| row(tab, page.tab, x)).collect();
    let others = Dropdown {
        id: "tab-more",
        class: "opens",
        label: words(page.tab, x)[0],
        title: x.views,
        opens: Overlay::Tabs,
        rows: (page.overlay == Some(Overlay::Tabs)).then(rows),
    };
    let has_fixes = !ui.embed && page.run.as_ref().is_some_and(|run| run.has_harms);
    let back = ui.say(Msg::Tab(if ui.embed { Tab::Flow } else { Tab::Charts }));
    html! {
        <div class="view-head">
            <button class="link" onclick={back} data-testid="close-tab">
                { "‹ " }{ x.tab_flow }
            </button>
            if page.tab == Tab::Why && has_fixes {
                <button class="link" onclick={ui.say(Msg::Advise)}>{ x.advice_more }</button>
            }
            { others.draw(ui) }
        </div>
    }
}

/// The bar at the bottom of a narrow screen. `reading` tells whether the story is shown.
pub(crate) fn pages(
    ui: &Ui,
    page: &Page,
    reading: &UseStateHandle<bool>,
    x: &'static Texts,
) -> Html {
    const STORY: usize = 1;
    let now = if **reading { STORY } else { 2 * usize::from(page.editing) };
    let all = [
        ("tab-animation", x.tab_flow, Msg::Tab(Tab::Flow)),
        ("tab-story", highwater_words::story(ui.lang).heading, Msg::Tab(Tab::Flow)),
        ("tab-script", x.tab_script, Msg::ShowScript),
    ];
    let button = |(place, (id, words, msg)): (usize, (&'static str, &'static str, Msg))| {
        let (reading, on) = (reading.setter(), ui.on.clone());
        let onclick = ui.on.reform(move |_: MouseEvent| {
            reading.set(place == STORY);
            // The settings would stand in the story's place.
            if place == STORY {
                on.emit(Msg::ShowSettings(false));
            }
            msg.clone()
        });
        html! {
            <button class="quiet" {onclick} aria-current={(place == now).then_some("true")}
                disabled={place == STORY && page.guessing} data-testid={id}>{ words }</button>
        }
    };
    let buttons = all.into_iter().enumerate().map(button);
    html! { <nav class="tabs" aria-label={x.views}>{ for buttons }</nav> }
}
