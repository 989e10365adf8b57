//! The bar at the top.

use super::dropdown::Dropdown;
use super::icon::icon;
use super::more;
use super::preset_menu::PresetMenu;
use super::share_menu::SharePanel;
use crate::browser::{address, dom, single};
use crate::i18n::{self, Lang, Texts};
use crate::msg::{Desk, Msg, Overlay};
use crate::store::Ui;
use crate::view::{Icon, Page};
use yew::prelude::*;

pub(crate) const DOCS: &str = concat!(env!("CARGO_PKG_REPOSITORY"), "/blob/main/docs/README.md");

pub(crate) const FIDELITY: &str =
    concat!(env!("CARGO_PKG_REPOSITORY"), "/blob/main/docs/fidelity.md");

/// Where the style sheet leaves only the examples, the language and More in the header.
const NARROW: &str = "(max-width: 959px)";

pub(crate) fn header(ui: &Ui, page: &Page, x: &'static Texts) -> Html {
    let (open, is_brought) = (page.overlay.as_ref(), page.desk == Desk::Brought);
    let is_narrow = open.is_some() && dom::matches_media(NARROW);
    let rows = (open == Some(&Overlay::More)).then(|| more::rows(page, is_narrow));
    let sharer = if is_narrow { "more" } else { "share-menu" };
    let menu = |id, class, label, opens, rows| {
        let is_sharing = open == Some(&Overlay::Share) && id == sharer;
        let panel = is_sharing.then(|| html! { <SharePanel opener={id} /> });
        Dropdown { id, class, label, title: label, opens, rows }.draw_with(ui, panel)
    };
    let skip = Callback::from(|_: MouseEvent| dom::focus("#cluster"));
    let name = if is_brought { x.presets.into() } else { page.name.clone() };
    html! {
        <header class="bar">
            <button class="skip" onclick={skip}>{ x.skip_to_cluster }</button>
            <h1 class="brand" title={x.tagline}>{ x.app_name }</h1>
            if page.is_told {
                <span class="what">{ x.simulator }</span>
            } else {
                <PresetMenu {name} open={open == Some(&Overlay::Presets)} />
            }
            <span class="grow"></span>
            if !single::is_open() {
                <a class="button quiet wide" href={x.article_address} title={x.article_help}
                    data-testid="article">{ x.article }</a>
            }
            if !page.is_told {
                <button class="quiet wide" onclick={ui.say(Msg::Desk(Desk::Brought))}
                    data-testid="check-setup">{ x.check_setup }</button>
            }
            { language(ui, x) }
            // No link holds the reader's files, and a table has its own button.
            if page.desk.has_script() {
                { menu("share-menu", "wide", x.share, Overlay::Share, None) }
            }
            { menu("more", "quiet opens", x.more, Overlay::More, rows) }
        </header>
    }
}

/// The list lies unseen over its label, which readers of each language can recognise.
fn language(ui: &Ui, x: &'static Texts) -> Html {
    let change = ui.value(|tag| Msg::Lang(Lang::from_tag(&tag).unwrap_or_default()));
    let option = |lang: Lang| {
        html! {
            <option value={lang.tag()} lang={lang.tag()} selected={lang == ui.lang}>
                { i18n::name(lang) }
            </option>
        }
    };
    let wide = |is_own: bool| is_own.then_some("wide");
    html! {
        <div class="pick language opens">
            { icon(Icon::Language) }
            <span class={wide(ui.lang == Lang::En)}>{ "EN" }</span>
            <span class="wide">{ "/" }</span>
            <span class={wide(ui.lang != Lang::En)} lang="zh">{ "中文" }</span>
            <select onchange={change} aria-label={x.language} data-testid="language">
                { for i18n::LANGS.map(option) }
            </select>
        </div>
    }
}

/// In a frame of another page: the way to the full page, and the language.
pub(crate) fn frame_header(ui: &Ui, page: &Page, x: &'static Texts) -> Html {
    html! {
        <header class="bar">
            <h1 class="visually-hidden">{ &page.name }</h1>
            <a href={format!("{}?{}{}", address::base(), page.appearance.query(), page.link)}
                target="_blank" rel="noopener"
                title={x.open_playground} data-testid="open-playground">
                { x.open_short }{ icon(Icon::Open) }
            </a>
            { language(ui, x) }
        </header>
    }
}
