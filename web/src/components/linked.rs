//! A text whose words lead somewhere: a term to its meaning, and a setting to its other values.

use super::term::Explained;
use crate::msg::{Msg, Overlay, Term};
use crate::store::Ui;
use std::ops::Range;
use yew::prelude::*;

/// Links the texts of one panel. Each term is explained where it first stands.
pub struct Linker<'a> {
    ui: &'a Ui,
    /// Tells this panel's buttons from those of others.
    id: &'static str,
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
    pub fn new(ui: &'a Ui, id: &'static str, settings: &'a [String]) -> Linker<'a> {
        Linker { ui, id, settings, terms: Term::ALL.into(), buttons: 0 }
    }

    /// Code stands between backticks, as in [`super::prose`].
    pub fn prose(&mut self, text: &str) -> Html {
        let mut parts = Vec::new();
        for (place, mut rest) in text.split('`').enumerate() {
            if place % 2 == 1 {
                parts.push(html! { <code>{ rest.to_owned() }</code> });
                continue;
            }
            while let Some((range, link)) = self.first_link(rest) {
                parts.push(html! { rest[..range.start].to_owned() });
                parts.push(self.draw(link, &rest[range.clone()]));
                rest = &rest[range.end..];
            }
            parts.push(html! { rest.to_owned() });
        }
        parts.into_iter().collect()
    }

    fn first_link(&self, text: &str) -> Option<(Range<usize>, Link<'a>)> {
        let settings =
            self.settings.iter().filter_map(|key| Some((find(text, key)?, Link::Setting(key))));
        let terms = self.terms.iter().filter_map(|term| {
            let range = term.spellings(self.ui.lang).iter().find_map(|word| find(text, word))?;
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
                    <button class="word setting" {onclick} aria-haspopup="dialog" data-setting={place}>
                        { word.to_owned() }
                    </button>
                }
            }
        }
    }
}

/// Where a word first stands by itself, perhaps in the plural, and not as a part of a name.
fn find(text: &str, word: &str) -> Option<Range<usize>> {
    let joins = |c: char| c.is_ascii_alphanumeric() || "_-/".contains(c);
    text.match_indices(word).find_map(|(start, _)| {
        let end = start
            + word.len()
            + usize::from(word.is_ascii() && text[start + word.len()..].starts_with('s'));
        let (before, after) = (&text[..start], &text[end..]);
        let is_part = before.ends_with(joins)
            || before.ends_with('.')
            || after.strip_prefix('.').unwrap_or(after).starts_with(joins);
        (!is_part || !word.is_ascii()).then_some(start..end)
    })
}

#[cfg(test)]
mod tests {
    use super::find;

    #[test]
    fn a_word_is_found_alone_and_not_in_a_name() {
        assert_eq!(find("its session (broker.session.timeout.ms)", "session"), Some(4..11));
        assert_eq!(find("broker.session.timeout.ms, leaderless", "session"), None);
        assert_eq!(find("leaderless", "leader"), None);
        assert_eq!(find("Two replicas. Then", "replica"), Some(4..12));
        assert_eq!(find("3 个副本", "副本"), Some(5..11));
    }
}
