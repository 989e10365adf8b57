//! The two lines of one cell. The engine finds its reason, as that of any other script.

use crate::browser::dom;
use crate::components::prose;
use crate::msg::Msg;
use crate::store::use_ui;
use highwater_web_sweeps::view::Chosen;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct ReasonProps {
    pub chosen: Chosen,
    /// Whether its run opens as a script of its own.
    pub is_alone: bool,
    /// The last reason that was found, after the fragment of its run.
    pub reason: Option<(String, String)>,
}

#[component]
pub(super) fn Reason(props: &ReasonProps) -> Html {
    let (ui, _) = use_ui();
    let (chosen, is_alone) = (&props.chosen, props.is_alone);
    let on = ui.on.clone();
    use_effect_with(chosen.run.clone(), move |run| {
        run.iter().for_each(|fragment| on.emit(Msg::ExplainSwept(fragment.clone())));
    });
    // It takes room from the cells, and more once the reason is there.
    use_effect_with((chosen.place, props.reason.clone()), |_| {
        dom::bring_into_sight(".sweep td > [aria-current]");
    });
    let watch = |fragment: &String| {
        let onclick = ui.say(Msg::OpenSwept(fragment.clone(), is_alone));
        let words = highwater_words::sweep(ui.lang).watch;
        html! { <button {onclick} data-testid="sweep-watch">{ words }</button> }
    };
    let second = |fragment: &String| {
        let reason = props.reason.as_ref().filter(|(of, _)| of == fragment);
        html! {
            <p class="muted" aria-busy={reason.is_none().to_string()} data-testid="sweep-second">
                { prose(reason.map_or("…", |(_, reason)| reason)) }
            </p>
        }
    };
    html! {
        <div class="reason" data-testid="sweep-reason">
            <div role="status">
                <p>
                    <b>{ &chosen.name }{ " · " }</b>
                    <b class={chosen.is_bad.then_some("bad")}>{ prose(&chosen.sentence) }</b>
                </p>
                { for chosen.run.iter().map(second) }
                <p class="muted"><small>{ prose(&chosen.tried) }</small></p>
            </div>
            { for chosen.run.iter().map(watch) }
        </div>
    }
}
