//! The receiver's screen on a projector: a note, the cluster and one chart, scaled to the screen.

use super::charts::Charts;
use super::charts::size::use_size;
use super::flow::Flow;
use super::icon::icon;
use super::prose;
use crate::browser::{clock, dom};
use crate::msg::{Msg, TourMove};
use crate::store::{Ui, use_ui, use_view};
use crate::text::Num;
use crate::view::{Icon, Query, ShownRun, Slide, View};
use yew::prelude::*;

/// The size in which it is laid out. At 1280×720, its smallest text then has 20 pixels.
const LAYOUT: (f64, f64) = (768.0, 432.0);
/// A longer heading, in Latin letters, gets smaller type.
const LARGE_MAX: usize = 140;

#[derive(Properties, PartialEq)]
pub(crate) struct PresentationProps {
    pub run: Option<ShownRun>,
}

#[component]
pub(crate) fn Presentation(props: &PresentationProps) -> Html {
    let ((ui, x), view, screen) = (use_ui(), use_view(Query::Slide), use_node_ref());
    let (width, height) = use_size(&screen);
    use_effect_with((), |()| {
        dom::focus(".presentation");
        dom::set_full_screen(true);
        || {
            dom::set_full_screen(false);
            clock::next_frame(|_| dom::focus("#cluster"));
        }
    });
    let scale = (f64::from(width) / LAYOUT.0).min(f64::from(height.unwrap_or(0)) / LAYOUT.1);
    let style = format!("--scale:{:.3}", Num(scale.max(1.0) + 0.0004));
    let slide = if let View::Slide(slide) = &*view { Some(slide) } else { None };
    html! {
        <section class="presentation" ref={screen} tabindex="-1" aria-label={x.present}
            data-testid="presentation">
            if let Some((slide, run)) = slide.zip(props.run.as_ref()).filter(|_| width > 0) {
                <div class="slide" {style} data-playing={run.playing.to_string()}>
                    { heading(slide) }
                    <Flow open={None} is_editable={true} />
                    <div class="past" inert={true}>
                        <Charts time={run.time} end={run.end} overlay={None}
                            clock={run.clock.clone()} is_fixed={true} asks_when={false} />
                    </div>
                    { footer(&ui, slide) }
                </div>
            }
        </section>
    }
}

fn heading(slide: &Slide) -> Html {
    let long = slide.heading.len().midpoint(slide.heading.chars().count()) > LARGE_MAX;
    html! {
        <div class="words" role="status" data-kind={slide.kind.clone()}>
            <h1 class={long.then_some("long")} dir="auto">{ prose(&slide.heading) }</h1>
            if !slide.reason.is_empty() { <p>{ prose(&slide.reason) }</p> }
        </div>
    }
}

fn footer(ui: &Ui, slide: &Slide) -> Html {
    let t = highwater_words::tour(ui.lang);
    let button = |id: &'static str, name: &'static str, content: Html, step| {
        html! {
            <button class="quiet" onclick={ui.say(Msg::Tour(step))} aria-label={name} title={name}
                data-testid={id}>{ content }</button>
        }
    };
    html! {
        <footer>
            <span dir="auto">
                if slide.is_improvised {
                    <button class="link" onclick={ui.say(Msg::Tour(TourMove::Return))}
                        data-testid="to-prepared">{ t.to_prepared }</button>
                } else {
                    { &slide.footer }
                }
            </span>
            { button("tour-back", t.back, html! { "‹" }, TourMove::Back) }
            <b data-testid="place">{ &slide.place }</b>
            { button("tour-go", t.next_note, html! { "›" }, TourMove::Go) }
            { button("stop-presenting", t.stop_presenting, icon(Icon::Close), TourMove::Stop) }
        </footer>
    }
}
