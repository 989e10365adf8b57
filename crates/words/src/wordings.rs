//! The ways to say one thing in a label.

use std::ops::{Deref, DerefMut};

/// The longest first. A picture takes the first that fits.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Wordings(Vec<String>);

impl Wordings {
    /// `shorter` has tabs between its templates.
    pub(crate) fn filled(longest: &str, shorter: &str, values: &[&str]) -> Wordings {
        let templates = [longest].into_iter().chain(shorter.split_terminator('\t'));
        templates.map(|template| crate::fill::fill(template, values)).collect()
    }

    /// Empty if there are none.
    pub fn longest(&self) -> &str {
        self.first().map_or("", String::as_str)
    }

    pub fn shortest(&self) -> &str {
        self.last().map_or("", String::as_str)
    }

    /// The same with shorter wordings to fall back on.
    #[must_use]
    pub fn or(mut self, shorter: impl Into<Wordings>) -> Wordings {
        self.0.extend(shorter.into().0);
        self
    }

    /// The same with each wording changed.
    #[must_use]
    pub fn reworded(&self, change: &dyn Fn(&str) -> String) -> Wordings {
        self.iter().map(|text| change(text)).collect()
    }
}

impl Deref for Wordings {
    type Target = Vec<String>;

    fn deref(&self) -> &Vec<String> {
        &self.0
    }
}

impl DerefMut for Wordings {
    fn deref_mut(&mut self) -> &mut Vec<String> {
        &mut self.0
    }
}

impl From<String> for Wordings {
    fn from(only: String) -> Wordings {
        Wordings(vec![only])
    }
}

impl From<&str> for Wordings {
    fn from(only: &str) -> Wordings {
        only.to_owned().into()
    }
}

impl From<Vec<String>> for Wordings {
    fn from(all: Vec<String>) -> Wordings {
        Wordings(all)
    }
}

impl FromIterator<String> for Wordings {
    fn from_iter<T: IntoIterator<Item = String>>(all: T) -> Wordings {
        Wordings(all.into_iter().collect())
    }
}

#[cfg(test)]
mod tests {
    use crate::{Lang, flow};

    #[test]
    fn a_value_cannot_split_a_wording() {
        let wordings = flow(Lang::En).writes_to_wordings("a|b\tc");
        assert_eq!(wordings[..], ["writes to a|b\tc", "to a|b\tc"]);
    }
}
