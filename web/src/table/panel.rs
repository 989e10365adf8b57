//! The table's heading and buttons, and where its other parts stand.

use super::{Table, ask, change, editor, files, form, grid, now, reason};
use crate::browser::{address, dom, picture};
use crate::components::dropdown::{Dropdown, Item, Row};
use crate::components::prose;
use crate::i18n::Lang;
use crate::msg::{Desk, Msg, Overlay, Share, Theme};
use crate::store::Ui;
use crate::text::count;
use highwater_web_messages::sweep::Frame;
use highwater_web_sweeps::view::{Ask, Form, Sheet};
use yew::prelude::*;

/// Selects the whole table's element.
const PANEL: &str = ".sweep";

#[component]
pub(super) fn Root() -> Html {
    let (redraw, table) = (use_force_update(), now());
    use_effect_with((), move |()| {
        change(|it| it.redraw = Callback::from(move |()| redraw.force_update()));
    });
    let on = use_callback((), |msg, ()| match msg {
        Msg::AddDesign(index) => ask(Ask::AddDesign(index)),
        Msg::Export(index) => files::export(forms(now().lang)[index].2.clone()),
        msg => now().page.emit(msg),
    });
    use_effect_with(table.frame.as_ref().is_some_and(|it| !it.embed), |is_shown| {
        if *is_shown {
            dom::focus(PANEL);
            dom::focus(".sweep [aria-current]");
        }
    });
    let (Some(frame), sheet) = (&table.frame, &*table.sheet) else { return Html::default() };
    let ui = Ui { lang: table.lang, embed: frame.embed, stale: false, on };
    let is_finished = sheet.grid.is_some() && !sheet.is_running;
    html! {
        <ContextProvider<Ui> context={ui.clone()}>
            <main class="sweep" tabindex="-1" onkeydown={keys(&ui, sheet, frame.overlay.is_some())}
                data-testid="sweep" data-finished={is_finished.to_string()}>
                { whole(&ui, &table, frame) }
            </main>
        </ContextProvider<Ui>>
    }
}

pub(super) fn say<E: 'static>(what: Ask) -> Callback<E> {
    Callback::from(move |_| ask(what.clone()))
}

/// For a button that goes with its click. The focus stays in the table.
pub(super) fn say_and_go(what: Ask) -> Callback<MouseEvent> {
    say(what).reform(|_| dom::focus(PANEL))
}

/// Escape closes what is open, one thing at a time.
fn keys(ui: &Ui, sheet: &Sheet, has_menu: bool) -> Callback<KeyboardEvent> {
    let (on, is_editing, embed) = (ui.on.clone(), sheet.editor.is_some(), ui.embed);
    Callback::from(move |event: KeyboardEvent| {
        let is_undo = (event.ctrl_key() || event.meta_key()) && !event.shift_key();
        match event.key().as_str() {
            "Escape" if has_menu || embed => {}
            "Escape" if is_editing => {
                dom::focus(PANEL);
                ask(Ask::Edit(None));
            }
            "Escape" => leave(&on),
            "z" | "Z" if is_undo && !dom::takes_keys(&event) => ask(Ask::Undo),
            _ => {}
        }
    })
}

fn leave(on: &Callback<Msg>) {
    ask(Ask::Run(false));
    on.emit(Msg::Desk(Desk::Script));
}

fn close(ui: &Ui) -> Html {
    let on = ui.on.clone();
    html! {
        if !ui.embed {
            <button class="quiet" onclick={move |_| leave(&on)} data-testid="sweep-close">
                { highwater_words::page(ui.lang).close }
            </button>
        }
    }
}

fn whole(ui: &Ui, now: &Table, frame: &Frame) -> Html {
    let overlay = frame.overlay.as_ref();
    let (t, sheet) = (highwater_words::sweep(ui.lang), &*now.sheet);
    let title = if sheet.is_against_failures { t.against } else { t.title };
    let headline = sheet.grid.as_ref().map(|grid| &grid.headline);
    let headline = headline.filter(|both| both.iter().any(|news| !news.is_empty()));
    html! {
        <>
            <header>
                <h2 aria-live="polite" data-testid="sweep-headline">
                    if let Some([good, bad]) = headline {
                        { good }{ " " }<span class="bad">{ bad }</span>
                    } else {
                        { title }
                    }
                </h2>
                if !ui.embed {
                    <div class="buttons">{ buttons(ui, sheet, overlay) }{ close(ui) }</div>
                }
            </header>
            <div class="state">
                { progress(ui, sheet) }
                if !ui.embed { <form::Variables key={sheet.number} sheet={now.sheet.clone()} /> }
                <span role="status">{ &now.status }</span>
                if let Some(problem) = &sheet.problem { <p role="alert">{ prose(problem) }</p> }
            </div>
            <div class="both">
                if let Some(grid) = &sheet.grid { { grid::grid(ui, sheet, grid) } }
                if let Some(editor) = &sheet.editor { <editor::Editor own={editor.clone()} /> }
            </div>
            if let Some(chosen) = sheet.chosen.as_ref().filter(|_| sheet.editor.is_none()) {
                <reason::Reason chosen={chosen.clone()} is_alone={sheet.is_against_failures}
                    reason={frame.reason.clone()} />
            }
        </>
    }
}

fn progress(ui: &Ui, sheet: &Sheet) -> Html {
    let (t, x) = (highwater_words::sweep(ui.lang), highwater_words::page(ui.lang));
    let Some(grid) = &sheet.grid else { return Html::default() };
    let (done, all) = (grid.cells.iter().flatten().count(), grid.cells.len());
    html! {
        if done < all {
            <progress max={all.to_string()} value={done.to_string()}
                aria-label={t.running}></progress>
            <span data-testid="sweep-progress">{ t.progress(&count(done), &count(all)) }</span>
            <button onclick={say(Ask::Run(!sheet.is_running))} data-testid="sweep-stop">
                { if sheet.is_running { x.compare_stop } else { t.go_on } }
            </button>
        } else {
            <span class="muted">{ grid.notes.first().map_or(t.choose, String::as_str) }</span>
        }
    }
}

fn buttons(ui: &Ui, sheet: &Sheet, overlay: Option<&Overlay>) -> Html {
    let (t, x) = (highwater_words::sweep(ui.lang), highwater_words::page(ui.lang));
    let menu = |id, class, label, opens: Overlay, rows: &dyn Fn() -> Vec<Row>| {
        let rows = (overlay == Some(&opens)).then(rows);
        Dropdown { id, class, label, title: label, opens, rows }.draw(ui)
    };
    let offer = |(index, name): (usize, &String)| {
        Row::Item(Item::worded("offer", name.clone(), Msg::AddDesign(index)))
    };
    let offers = || sheet.offers.iter().enumerate().map(offer).collect();
    html! {
        <>
            if sheet.can_undo {
                <button class="quiet" onclick={say_and_go(Ask::Undo)} data-testid="sweep-undo">
                    { x.undo }
                </button>
            }
            if sheet.grid.is_some() {
                { menu("sweep-export", "opens", t.export, Overlay::Exports, &|| exports(ui)) }
                <button onclick={ui.say(Msg::Share(Share::Link))} disabled={sheet.link.is_empty()}
                    data-testid="sweep-share">{ x.share }</button>
            }
            if !sheet.offers.is_empty() {
                { menu("add-design", "primary", t.add_design, Overlay::Designs, &offers) }
            }
        </>
    }
}

/// Each with its name for tests, and its words.
fn forms(lang: Lang) -> [(&'static str, String, Form); 5] {
    let (t, is_dark) = (highwater_words::sweep(lang), picture::theme() == Theme::Dark);
    [
        ("markdown", t.as_markdown.to_owned(), Form::Markdown(address::base())),
        ("csv", t.save_as("CSV"), Form::Csv),
        ("json", t.save_as("JSON"), Form::Json),
        ("png", t.save_as("PNG"), Form::Picture { is_png: true, is_dark }),
        ("svg", t.save_as("SVG"), Form::Picture { is_png: false, is_dark }),
    ]
}

fn exports(ui: &Ui) -> Vec<Row> {
    let own = forms(ui.lang).into_iter().enumerate();
    let own = own.map(|(index, (id, words, _))| Item::worded(id, words, Msg::Export(index)));
    let words = [highwater_words::sweep(ui.lang).as_embed, ""];
    own.chain([Item::new("embed", words, Msg::Share(Share::Html))]).map(Row::Item).collect()
}
