//! The header's menu: the other views of a run, experiments with it, and help.

use super::advice::AdviceList;
use super::dropdown::{Item, Row, command};
use super::losses::LossesPanel;
use super::views;
use crate::browser::single;
use crate::i18n::{self, Texts};
use crate::msg::{Desk, Msg, Overlay, Tab, Theme, TourMove};
use crate::view::Page;
use yew::prelude::*;

fn open(overlay: Overlay) -> Msg {
    Msg::Open(Some(overlay))
}

/// On a narrow screen it also has what doesn't fit into the header.
pub(crate) fn rows(page: &Page, is_narrow: bool) -> Vec<Row> {
    let (x, has_script) = (i18n::texts(page.appearance.lang), page.desk.has_script());
    let mut rows = Vec::new();
    if is_narrow {
        if has_script {
            rows.push(command("share-forms", [x.share, "›"], open(Overlay::Share)));
            rows.push(Row::Item(Item::new("Undo", [x.undo, ""], Msg::Undo)));
        }
        let check = command("first-setup", [x.check_setup, ""], Msg::Desk(Desk::Brought));
        rows.extend((!single::is_open()).then_some(Row::Link(x.article, x.article_address)));
        rows.extend([check, Row::Line]);
    }
    let groups = [(x.more_look, looks(page, x)), (x.more_experiment, experiments(page, x))];
    for (heading, group) in groups {
        if has_script && !group.is_empty() {
            rows.push(Row::Heading(heading));
            rows.extend(group);
            rows.push(Row::Line);
        }
    }
    rows.push(command("help", [x.help, x.help_hint], open(Overlay::Help)));
    if has_script {
        rows.push(command("open-reference", [x.more_reference, ""], Msg::ShowReference(true)));
    }
    rows.push(themes(page.appearance.theme, x));
    rows
}

fn looks(page: &Page, x: &'static Texts) -> Vec<Row> {
    let tabs = views::offered(page).into_iter().filter(|tab| *tab != Tab::Compare);
    // A lesson's step without a goal hides the script.
    let script = (page.lesson == Some(false)).then(|| {
        let msg = if page.editing { Msg::Tab(page.tab) } else { Msg::ShowScript };
        Row::Item(Item::new("tab-script", [x.tab_script, ""], msg).chosen(page.editing))
    });
    let present = (page.lesson.is_none() && page.run.is_some())
        .then(|| command("present-row", [x.present, ""], Msg::Tour(TourMove::Present)));
    tabs.map(|tab| views::row(tab, page.tab, x)).chain(script).chain(present).collect()
}

fn experiments(page: &Page, x: &'static Texts) -> Vec<Row> {
    let Some(run) = page.run.as_ref().filter(|_| !page.guessing) else { return Vec::new() };
    let (lang, is_free) = (page.appearance.lang, !page.learning);
    let (diff, sweep) = (highwater_words::diff(lang), highwater_words::sweep(lang));
    let safety = highwater_words::safety(lang);
    let row = |id: &'static str, words, msg| Row::Item(Item::new(id, words, msg));
    let all = [
        (run.has_harms, row("advise", [x.advice_more, ""], Msg::Advise)),
        (is_free, row("pin", [diff.pin, diff.pin_help], Msg::Pin(true))),
        (is_free, row("sweep", [sweep.title, ""], Msg::Sweep(Vec::new()))),
        (is_free, row("losses", [x.losses, ""], open(Overlay::Losses))),
        (is_free, row("checklist", [safety.title, ""], open(Overlay::Checklist))),
        (page.lesson.is_none(), views::row(Tab::Compare, page.tab, x)),
    ];
    all.into_iter().filter_map(|(is_offered, row)| is_offered.then_some(row)).collect()
}

fn themes(now: Option<Theme>, x: &'static Texts) -> Row {
    let all = [("auto", x.theme_auto), ("light", x.theme_light), ("dark", x.theme_dark)];
    let item = |(id, words): (&'static str, _)| {
        let theme = Theme::from_word(id);
        Item::new(id, [words, ""], Msg::Theme(theme)).chosen(theme == now)
    };
    Row::Choice("theme", x.appearance, all.map(item).into())
}

/// The experiment that is open. It lies over the picture.
pub(crate) fn experiment(open: Option<&Overlay>) -> Html {
    html! {
        <div class="drop">
            if open == Some(&Overlay::Advice) { <AdviceList /> }
            <LossesPanel open={open == Some(&Overlay::Losses)} />
        </div>
    }
}
