//! What is happening in the picture, and the way to the whole cluster. Both stand in the bar.

use crate::msg::Msg;
use crate::store::{use_ui, use_view};
use crate::view::{Query, View};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct CaptionProps {
    /// Whether the picture has all partitions; `None` if there is only one.
    pub is_whole: Option<bool>,
}

#[component]
pub(crate) fn Caption(props: &CaptionProps) -> Html {
    let ((ui, x), view) = (use_ui(), use_view(Query::Caption));
    let words = highwater_words::flow(ui.lang);
    let View::Caption(caption) = &*view else { return html! { <p class="caption" /> } };
    html! {
        <>
            if let Some(is_whole) = props.is_whole {
                <button class="link whole" onclick={ui.say(Msg::ShowWhole(!is_whole))}
                    data-testid="whole-cluster">
                    if is_whole {
                        { format!("{} {} ›", x.open_short, caption.partition) }
                    } else {
                        { "‹ " }{ words.whole }
                    }
                </button>
            }
            <p class="caption" data-testid="caption"
                aria-live={(caption.class == "step").then_some("polite")}>
                <span class={&caption.class} title={caption.text.clone()}>{ &caption.text }</span>
                { " " }<b>{ &caption.speed }</b>
            </p>
        </>
    }
}
