//! A text whose words lead somewhere: a term to its meaning, and a setting to its other values.

use super::term::Explained;
use crate::msg::{Msg, Overlay, Term};
use crate::store::Ui;
use crate::text::find_word;
use std::ops::Range;
use yew::prelude::*;

/// Links the texts of one panel. Each term is explained where it first stands.
pub(crate) struct Linker<'a> {
    ui: &'a Ui,
    /// Tells this panel's buttons from those of others.
    id: &'a str,
    settings: &'a [String],
    terms: Vec<Term>,
    buttons: usize,
}

#[derive(Clone, Copy)]
enum Link<'a> {
    Setting(&'a str),
    Term(Term),
}

impl<'a> Linker<'a> {
    pub(crate) fn new(ui: &'a Ui, id: &'a str, settings: &'a [String]) -> Linker<'a> {
        Linker { ui, id, settings, terms: Term::SPELLED.into(), buttons: 0 }
    }

    /// Code stands between backticks, as in [`super::prose`].
    pub(crate) fn prose(&mut self, text: &str) -> Html {
        let mut parts = Vec::new();
        for (place, mut rest) in text.split('`').enumerate() {
            if place % 2 == 1 {
                parts.push(html! { <code>{ rest.to_owned() }</code> });
                continue;
            }
            while let Some((range, link)) = self.first_link(rest) {
                // A line can break at a button, so that takes its punctuation along.
                let start = rest[..range.start].trim_end_matches(['(', '（']).len();
                let after = rest[range.end..].trim_start_matches(|c| ").,:;），。：；".contains(c));
                let end = rest.len() - after.len();
                parts.push(html! { rest[..start].to_owned() });
                parts.push(html! {
                    <span class="unbroken">
                        { rest[start..range.start].to_owned() }
                        { self.draw(link, &rest[range.clone()]) }
                        { rest[range.end..end].to_owned() }
                    </span>
                });
                rest = after;
            }
            parts.push(html! { rest.to_owned() });
        }
        parts.into_iter().collect()
    }

    fn first_link(&self, text: &str) -> Option<(Range<usize>, Link<'a>)> {
        let settings = self
            .settings
            .iter()
            .filter_map(|key| Some((find_setting(text, key)?, Link::Setting(key))));
        let terms = self.terms.iter().filter_map(|term| {
            let range =
                term.spellings(self.ui.lang).iter().find_map(|word| find_word(text, word))?;
            Some((range, Link::Term(*term)))
        });
        settings.chain(terms).min_by_key(|(range, _)| range.start)
    }

    fn draw(&mut self, link: Link, word: &str) -> Html {
        match link {
            Link::Term(term) => {
                self.terms.retain(|other| *other != term);
                html! { <Explained {term} word={word.to_owned()} /> }
            }
            Link::Setting(key) => {
                self.buttons += 1;
                let place = format!("{}-{}", self.id, self.buttons);
                let open = Msg::Open(Some(Overlay::Setting(key.to_owned(), place.clone())));
                let onclick = self.ui.on.reform(move |event: MouseEvent| {
                    event.stop_propagation();
                    open.clone()
                });
                html! {
                    <button class="word setting" {onclick} aria-haspopup="dialog"
                        data-setting={place}>
                        { word.to_owned() }
                    </button>
                }
            }
        }
    }
}

/// Where a setting stands, with its value if that follows as in `acks=all`.
fn find_setting(text: &str, key: &str) -> Option<Range<usize>> {
    let name = find_word(text, key)?;
    let Some(value) = text[name.end..].strip_prefix('=') else { return Some(name) };
    let after = value.trim_start_matches(|c: char| c.is_ascii_alphanumeric());
    Some(name.start..text.len() - after.len())
}
