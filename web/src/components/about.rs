//! What the chosen example shows, and where to read on.

use crate::store::use_view;
use crate::view::{Query, View};
use yew::prelude::*;

#[component]
pub fn About() -> Html {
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
