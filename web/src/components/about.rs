//! What the chosen example shows, and where to read on.

use super::verdict::{button, once};
use crate::msg::Msg;
use crate::store::{use_ui, use_view};
use crate::view::{Query, View};
use yew::prelude::*;

#[component]
pub(crate) fn About() -> Html {
    let view = use_view(Query::About);
    let View::About(about) = &*view else { return Html::default() };
    let source = |(name, url): &(AttrValue, AttrValue)| {
        html! { <>{ " " }<a href={url} target="_blank" rel="noopener">{ name }</a></> }
    };
    html! {
        <p class="about" data-testid="about">
            { &about.summary }{ for about.sources.iter().map(source) }
        </p>
    }
}

#[component]
pub(crate) fn Related() -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::About);
    let View::About(about) = &*view else { return Html::default() };
    let link = |(id, title): &(AttrValue, AttrValue)| {
        button("link", "related", title, once(&ui, Msg::Preset(id.to_string())))
    };
    html! {
        if !about.related.is_empty() {
            <h2>{ x.related_examples }</h2>
            { for about.related.iter().map(link) }
        }
    }
}
