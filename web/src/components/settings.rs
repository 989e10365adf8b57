//! Settings as controls, in the place of the story. Each writes the script.

mod row;

use super::release::Release;
use super::{ITEMS_MAX, unlisted};
use crate::browser::dom;
use crate::i18n::Texts;
use crate::msg::{Msg, Owner};
use crate::store::{use_ui, use_view};
use crate::view::{Query, Refused, SettingGroup, View};
use row::Row;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct SettingsProps {
    /// Whether the script has errors, apart from a word that is being typed.
    pub errors: bool,
    /// Why the last choice changed nothing.
    pub refused: Option<Refused>,
}

#[component]
pub(crate) fn Settings(props: &SettingsProps) -> Html {
    let (ui, x) = use_ui();
    let (words, typed) = (use_state_eq(String::new), use_state_eq(String::new));
    let view = use_view(Query::Settings((*words).clone()));
    use_effect_with((*typed).clone(), |_| dom::focus(".setting .other"));
    let asked = if let View::Settings(shown) = &*view { shown.asked.clone() } else { None };
    let (cleared, value) = (words.clone(), (*words).clone());
    use_effect_with(asked, move |_| {
        cleared.set(String::new());
        dom::query(".settings").iter().for_each(|it| it.set_scroll_top(0));
    });
    let View::Settings(shown) = &*view else { return Html::default() };
    let search = Callback::from(move |event: InputEvent| words.set(dom::value(&event)));
    let close = || {
        dom::focus("[data-testid=settings-toggle]");
        Msg::ShowSettings(false)
    };
    let escape = ui.maybe(move |event: KeyboardEvent| {
        (event.key() == "Escape" && !dom::is_within(&event, "select, .other")).then(close)
    });
    let group = |group: &SettingGroup| {
        let refused = props.refused.as_ref();
        let row = |setting| Row { ui: &ui, x, group, setting, refused, typed: &typed }.draw();
        let (id, more) = match group.owner {
            Owner::Cluster => ("set-cluster", "more-settings"),
            Owner::Topic(_) => ("set-topic", "more-of-topic"),
            Owner::Producer(_) => ("set-producer", "more-of-producer"),
            Owner::Consumer(_) => ("set-consumer", "more-of-consumer"),
            Owner::Link(..) => ("set-ends", ""),
        };
        html! {
            <div key={&*group.title} data-testid={id}>
                <h3>{ &group.title }</h3>
                // It stays usable, since a version that doesn't fit the script can be the error.
                if group.has_release { <Release /> }
                <fieldset disabled={shown.is_broken} aria-label={group.title.clone()}>
                    { for group.settings.iter().map(row) }
                </fieldset>
                if !group.more.is_empty() {
                    <button class="link" onclick={ui.say(Msg::MoreSettings(group.owner.clone()))}
                        aria-expanded={group.is_open.to_string()} data-testid={more}>
                        { &group.more }
                    </button>
                }
            </div>
        }
    };
    let status = match shown.groups[..] {
        _ if props.errors => x.settings_broken,
        [] => x.reference_empty,
        _ => "",
    };
    html! {
        <section class="settings" aria-label={x.settings} tabindex="-1" onkeydown={escape}
            data-testid="settings">
            <header>
                <h2>{ x.settings }</h2>
                <button onclick={ui.on.reform(move |_| close())} data-testid="settings-done">
                    { x.settings_done }
                </button>
            </header>
            <input type="search" {value} oninput={search} aria-label={x.settings_find}
                placeholder={x.settings_find} data-testid="find-setting" />
            <p class="muted" role="status">{ status }</p>
            if shown.is_broken && shown.groups.is_empty() { <Release /> }
            { first_groups(&shown.groups, &group, x) }
        </section>
    }
}

/// The first parts and the cluster itself, and the number of the others.
fn first_groups(all: &[SettingGroup], draw: &dyn Fn(&SettingGroup) -> Html, x: &Texts) -> Html {
    let is_listed = |it: &(usize, &SettingGroup)| it.0 < ITEMS_MAX || it.1.owner == Owner::Cluster;
    let listed = Vec::from_iter(all.iter().enumerate().filter(is_listed).map(|it| draw(it.1)));
    let rest = all.len() - listed.len();
    html! {
        <>
            <div>{ for listed }</div>
            if rest > 0 { <ul>{ unlisted(rest, x) }</ul> }
        </>
    }
}
