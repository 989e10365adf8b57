//! A patch that was applied: before and after, its lines, and the files to take away.

use super::changing;
use super::source::{copy, save};
use crate::brought::{Answer, Item};
use crate::browser::dom;
use crate::components::before_after::table;
use crate::components::prose;
use crate::i18n::{self, Lang};
use crate::view::{BeforeAfter, Pair};
use crate::workspace::Applied;
use yew::prelude::*;

pub(crate) fn applied(Applied { patch, counts, .. }: &Applied, now: &Answer, lang: Lang) -> Html {
    let x = i18n::texts(lang);
    let pair = |((name, before), (_, after)): (&(String, usize), &(String, usize))| Pair {
        name: name.clone(),
        cells: [before, after].map(usize::to_string),
        is_better: (before != after).then_some(after < before),
    };
    let results = counts.iter().zip(&now.counts).map(pair).collect();
    let file = |(index, (name, text)): (usize, &(String, String))| {
        html! {
            <>
                <button class={(index == 0).then_some("primary")} onclick={copy(name, text, lang)}
                    data-testid="copy-fixed">{ x.copy_file(name) }</button>
                <button onclick={save(name, text, lang)} data-testid="save-fixed">
                    { x.save_file(name) }
                </button>
            </>
        }
    };
    let line = |line: &str| {
        let class =
            [("+", "better"), ("-", "worse")].into_iter().find(|(sign, _)| line.starts_with(sign));
        html! { <span class={class.map(|(_, class)| class)}>{ line }{ "\n" }</span> }
    };
    let is_shown = |line: &&str| !line.starts_with("@@") && !line.starts_with("--- ");
    let lines =
        patch.diff.lines().filter(is_shown).map(|it| it.strip_prefix("+++ b/").unwrap_or(it));
    let step = |step: &Item| {
        html! {
            <li>{ prose(&step.text) }if let Some(code) = &step.code { <pre>{ code }</pre> }</li>
        }
    };
    let undo = changing(|it| {
        dom::focus("#cluster");
        it.undo_patch();
    });
    html! {
        <section class="panel before-after applied" aria-label={x.applied}>
            { table(&BeforeAfter { results, ..BeforeAfter::default() }, "before-after", lang) }
            <p>{ x.applied }</p>
            <div class="choices">
                { for patch.files.iter().enumerate().map(file) }
                <button onclick={undo} data-testid="undo-fix">{ x.undo }</button>
            </div>
            <div class="lists">
                <pre data-testid="patch">{ for lines.map(line) }</pre>
                if !patch.steps.items.is_empty() {
                    <h2>{ &patch.steps.heading }</h2>
                    <ul>{ for patch.steps.items.iter().map(step) }</ul>
                }
            </div>
        </section>
    }
}
