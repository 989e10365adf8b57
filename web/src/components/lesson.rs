//! A lesson: what there is to learn, questions to guess at, a goal, hints and the solution.

use super::icon::icon;
use super::options;
use crate::browser::dom;
use crate::i18n::Texts;
use crate::msg::{Learn, Msg};
use crate::store::{Ui, use_ui, use_view};
use crate::view::{Bet, Block, Goal, Icon, Inline, Lesson, Query, Style, View};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Where the lessons and what they link to stand.
const LESSONS: &str = concat!(env!("CARGO_PKG_REPOSITORY"), "/blob/main/docs/lessons/");

/// The lesson that the reader is in; nothing otherwise.
#[component]
pub(crate) fn LessonPanel() -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Lesson);
    let panel = use_node_ref();
    let (step, answered, hints, is_reached) = match &*view {
        View::Lesson(lesson) => {
            let answered = lesson.bets.iter().filter(|(_, guess)| guess.is_some()).count();
            let is_reached = Goal::are_reached(&lesson.goals);
            ((lesson.number, lesson.step.0), answered, lesson.hints.len(), is_reached)
        }
        _ => Default::default(),
    };
    let shown = panel.clone();
    use_effect_with(step, move |_| {
        // The focus moves from the button to the new heading: a second Enter would skip this step.
        if dom::has_focus(shown.cast()) {
            dom::focus("[data-testid=lesson] h2");
        }
    });
    // Where the lesson scrolls, what is new would be below what can be seen.
    let shown = panel.clone();
    use_effect_with((answered, is_reached), move |(answered, is_reached)| {
        let news = if *is_reached { ".result" } else { "[data-testid=bet]" };
        scroll_to(&shown, news, if *is_reached { Some(0) } else { answered.checked_sub(1) });
    });
    use_effect_with(hints, |_| dom::bring_into_sight(".lesson .hints li:last-child"));
    let View::Lesson(lesson) = &*view else { return Html::default() };
    let goal = |goal: &Goal| goal_line(goal, x);
    let bets = lesson.bets.iter().enumerate();
    let bets = bets.map(|(place, bet)| question(&ui, place, bet, x));
    let hints = lesson.hints.iter().map(|hint| item(hint));
    let has_goal = !lesson.goals.is_empty();
    let (number, steps) = lesson.step;
    let is_over = lesson.finished
        && (lesson.number + 1, number) == (lesson.all.len(), steps)
        && lesson.bets.iter().all(|(_, guess)| guess.is_some());
    html! {
        <section class="panel lesson" aria-label={x.lessons} data-testid="lesson"
            data-finished={lesson.finished.to_string()} ref={panel}>
            { head(&ui, lesson, x) }
            if steps > 1 {
                <small>{ x.lesson_step(&number.to_string(), &steps.to_string()) }</small>
            }
            <h2 tabindex="-1">{ &lesson.title }</h2>
            { blocks(&lesson.text) }
            { for bets }
            if lesson.asks_about_other { <p class="muted">{ x.lesson_other_script }</p> }
            if lesson.is_linked { <p class="muted">{ x.lesson_linked }</p> }
            if has_goal {
                <ul class="goals">{ for lesson.goals.iter().map(goal) }</ul>
                { code(&lesson.goals, x) }
            }
            <div role="status">
                if !lesson.hints.is_empty() { <ul class="hints">{ for hints }</ul> }
            </div>
            <div role="status" class="result">
                if is_reached { <p class="right">{ x.lesson_reached }</p> }
                { blocks(&lesson.after) }
                if is_over { <p>{ x.lesson_over }</p> }
            </div>
            { buttons(&ui, lesson, x) }
        </section>
    }
}

/// Scrolls only the panel, since the reader may be typing below it.
fn scroll_to(panel: &NodeRef, selector: &str, index: Option<usize>) -> Option<()> {
    let panel = panel.cast::<HtmlElement>()?;
    let part = panel.query_selector_all(selector).ok()?.get(index? as u32)?;
    panel.set_scroll_top(part.dyn_into::<HtmlElement>().ok()?.offset_top() - panel.offset_top());
    Some(())
}

/// Each button keeps its place, so that a repeated click never reaches "Show me".
fn buttons(ui: &Ui, lesson: &Lesson, x: &'static Texts) -> Html {
    let say = |msg: Learn| ui.say(Msg::Learn(msg));
    let has_goal = !lesson.goals.is_empty();
    html! {
        <div class="steps">
            if has_goal {
                <button onclick={say(Learn::Hint)} data-testid="hint"
                    aria-disabled={(!lesson.has_more_hints).then_some("true")}>
                    { x.lesson_hint }
                </button>
                <button onclick={say(Learn::Solve)} data-testid="solve">{ x.lesson_solve }</button>
            }
            if has_goal || lesson.asks_about_other {
                <button onclick={say(Learn::Reset)} title={x.lesson_reset_help}
                    data-testid="reset">{ x.lesson_reset }</button>
            }
            if let Some(is_other) = lesson.next {
                <button class={classes!("next", lesson.finished.then_some("primary"))}
                    onclick={say(Learn::Next)} data-testid="next-step">
                    { if is_other { x.lesson_next } else { x.lesson_continue } }
                </button>
            }
        </div>
    }
}

/// The list of lessons, and the way out.
fn head(ui: &Ui, lesson: &Lesson, x: &'static Texts) -> Html {
    let choose =
        ui.value(|number| Msg::Learn(Learn::Open(Some(number.parse().unwrap_or_default()))));
    let close = ui.say(Msg::Learn(Learn::Close));
    let title = |(number, (title, finished)): (usize, &(AttrValue, bool))| {
        let mark = if *finished { "✓ " } else { "" };
        (number, format!("{mark}{}. {title}", number + 1))
    };
    html! {
        <div class="head">
            <select onchange={choose} aria-label={x.lessons} data-testid="lessons">
                { options(&lesson.number, lesson.all.iter().enumerate().map(title)) }
            </select>
            <button class="icon" onclick={close} title={x.lesson_close}
                aria-label={x.lesson_close} data-testid="close-lesson">
                { icon(Icon::Close) }
            </button>
        </div>
    }
}

/// A question with its answers. The first click counts.
fn question(ui: &Ui, place: usize, (bet, guess): &(Bet, Option<usize>), x: &'static Texts) -> Html {
    let choice = |(number, text): (usize, &String)| {
        let pressed = *guess == Some(number);
        let class = guess.and_then(|_| match number == bet.right {
            true => Some("right"),
            false => pressed.then_some("wrong"),
        });
        html! {
            <button onclick={ui.say(Msg::Learn(Learn::Guess(place, number)))} {class}
                disabled={guess.is_some()} aria-pressed={pressed.to_string()}>{ text }</button>
        }
    };
    let answer = guess.map(|guess| match guess == bet.right {
        true => x.lesson_right.to_owned(),
        false => x.lesson_wrong(&bet.choices[bet.right]),
    });
    html! {
        <fieldset class="bet" data-testid="bet">
            <legend>{ &bet.question }</legend>
            { for bet.choices.iter().enumerate().map(choice) }
            <p role="status">{ for answer }</p>
        </fieldset>
    }
}

fn goal_line(goal: &Goal, x: &'static Texts) -> Html {
    let (class, sign) = if goal.is_met { ("right", "✓") } else { ("open", "○") };
    html! {
        <li {class}>
            <span aria-hidden="true">{ sign }</span>
            <span>{ &goal.sentence }</span>
            if !goal.found.is_empty() {
                <small>{ x.lesson_found(&goal.found) }</small>
            }
        </li>
    }
}

/// The goals in the script language, folded at first.
fn code(goals: &[Goal], x: &'static Texts) -> Html {
    let lines = goals.iter().filter(|goal| !goal.code.is_empty());
    let lines = lines.map(|goal| format!("{}\n", goal.code));
    html! {
        <details>
            <summary>{ x.lesson_code }</summary>
            <pre>{ for lines }</pre>
        </details>
    }
}

fn blocks(blocks: &[Block]) -> Html {
    let block = |block: &Block| match block {
        Block::Paragraph(line) => html! { <p>{ inlines(line) }</p> },
        Block::List(items) => html! { <ul>{ for items.iter().map(|line| item(line)) }</ul> },
    };
    blocks.iter().map(block).collect()
}

fn item(line: &[Inline]) -> Html {
    html! { <li>{ inlines(line) }</li> }
}

fn inlines(line: &[Inline]) -> Html {
    let inline = |Inline { text, style, link }: &Inline| {
        let styled = match style {
            Style::Plain => html! { text },
            Style::Emphasis => html! { <em>{ text }</em> },
            Style::Strong => html! { <strong>{ text }</strong> },
            Style::Code => html! { <code>{ text }</code> },
        };
        let Some(link) = link else { return styled };
        // It leads to a web page or to another document.
        let before = if link.starts_with("https://") { "" } else { LESSONS };
        html! {
            <a href={format!("{before}{link}")} target="_blank" rel="noopener">{ styled }</a>
        }
    };
    line.iter().map(inline).collect()
}
