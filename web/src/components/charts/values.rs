//! The values at the instant shown, beside the charts' titles.

use crate::store::use_view;
use crate::view::{Bounds, Query, Size, View};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ValuesProps {
    pub size: Size,
}

#[component]
pub(crate) fn Values(props: &ValuesProps) -> Html {
    let view = use_view(Query::Values(props.size));
    let View::Values(values) = &*view else { return Html::default() };
    let value = |([left, top, ..], words): &(Bounds, String)| {
        html! { <span style={format!("left:{left}px;top:{top}px")}>{ words }</span> }
    };
    html! { <p class="values" data-testid="values">{ for values.iter().map(value) }</p> }
}
