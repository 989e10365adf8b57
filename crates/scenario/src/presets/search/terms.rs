//! Finds the terms of `presets/terms.txt` in a search. That file describes their syntax.

use super::is_chinese;
use crate::presets::{Preset, find};
use highwater_protocol::order;
use std::cmp::Reverse;

/// The examples' ids and the terms of each row.
static ROWS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/terms.rs"));

/// From so many bytes on, a search can be the beginning of a term.
const BEGINNING_MIN: usize = 4;

pub(crate) struct Query {
    /// Its letters and digits, in lower case.
    letters: String,
    /// The places in `letters` where a word begins or ends, ascending.
    edges: Vec<usize>,
}

impl Query {
    pub(crate) fn new(text: &str) -> Query {
        let (mut letters, mut edges, mut before) = (String::new(), Vec::new(), ' ');
        for c in text.chars() {
            let goes_on = before.is_ascii_alphanumeric()
                && c.is_ascii_alphanumeric()
                && !(before.is_ascii_lowercase() && c.is_ascii_uppercase());
            if !goes_on {
                edges.push(letters.len());
            }
            letters.extend(is_letter(c).then(|| c.to_ascii_lowercase()));
            before = c;
        }
        edges.push(letters.len());
        Query { letters, edges }
    }

    /// The examples of the rows whose terms it has, those of the longest term first.
    pub(crate) fn examples(&self) -> Vec<&'static Preset> {
        let longest = |terms: &str| terms.split('|').filter_map(|term| self.covered(term)).max();
        let mut rows: Vec<(usize, &str)> =
            ROWS.iter().filter_map(|(ids, terms)| Some((longest(terms)?, *ids))).collect();
        order::sort_by_key(&mut rows, |(length, _)| Reverse(*length));
        // `replicas` within `NotEnoughReplicas` is no subject of its own.
        let best = rows.first().map_or(0, |(length, _)| *length);
        rows.retain(|(length, _)| length * 2 > best);
        rows.into_iter().flat_map(|(_, ids)| examples(ids)).collect()
    }

    /// The examples of the terms that the reader may be about to type.
    pub(crate) fn completions(&self) -> impl Iterator<Item = &'static Preset> {
        let begins = |term: &str| {
            self.letters.len() >= BEGINNING_MIN
                && !term.contains('+')
                && term.split('/').any(|phrase| letters(phrase).starts_with(&self.letters))
        };
        let rows = ROWS.iter().filter(move |(_, terms)| terms.split('|').any(begins));
        rows.flat_map(|(ids, _)| examples(ids))
    }

    /// How many bytes of it a term covers; `None` if it lacks a part of the term.
    fn covered(&self, term: &str) -> Option<usize> {
        term.split('+').map(|part| part.split('/').filter_map(|it| self.length(it)).max()).sum()
    }

    fn length(&self, phrase: &str) -> Option<usize> {
        let (wanted, is_stem) = (letters(phrase), phrase.trim_end().ends_with('*'));
        let is_edge = |at: usize| self.edges.binary_search(&at).is_ok();
        let mut starts = self.edges.iter().filter(|at| self.letters[**at..].starts_with(&wanted));
        starts.find_map(|start| {
            let least = start + wanted.len();
            let end = (least..=self.letters.len()).find(|at| is_edge(*at))?;
            (is_stem || ["", "s"].contains(&&self.letters[least..end])).then_some(end - start)
        })
    }
}

fn is_letter(c: char) -> bool {
    c.is_ascii_alphanumeric() || is_chinese(c)
}

fn letters(phrase: &str) -> String {
    phrase.chars().filter(|c| is_letter(*c)).collect()
}

fn examples(ids: &str) -> impl Iterator<Item = &'static Preset> {
    ids.split(' ').filter_map(find)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_name_examples_and_have_no_empty_term() {
        for (ids, terms) in ROWS {
            assert_eq!(examples(ids).count(), ids.split(' ').count(), "{ids}");
            assert!(terms.split(['|', '+', '/']).all(|it| !letters(it).is_empty()), "{terms}");
            assert_eq!(*terms, terms.to_ascii_lowercase());
        }
    }
}
