//! Passwords stay in the editor: what is stored or linked has a mask in their place.

use super::State;
use crate::AttrValue;
use highwater_scenario::secrets::{find, mask};

/// The whole texts of what was stored with masks, for as long as the page is open.
pub(super) struct Wholes<K>(Vec<(K, AttrValue)>);

impl<K> Default for Wholes<K> {
    fn default() -> Self {
        Wholes(Vec::new())
    }
}

impl<K: PartialEq> Wholes<K> {
    /// What to store of a text.
    pub(crate) fn masked(&mut self, key: K, text: &AttrValue) -> AttrValue {
        self.0.retain(|(of, _)| *of != key);
        let masked = mask(text);
        if *masked == **text {
            return text.clone();
        }
        self.0.push((key, text.clone()));
        masked.into_owned().into()
    }

    /// What to show of a stored text, which another page may have changed since.
    pub(crate) fn whole(&self, key: &K, stored: &str) -> String {
        let own = self.0.iter().find(|(of, whole)| of == key && mask(whole) == stored);
        own.map_or(stored, |(_, whole)| whole).to_owned()
    }
}

impl State {
    /// Whether the link to what is shown leaves something out.
    pub(super) fn has_secret(&self) -> bool {
        let texts = [Some(&*self.text), self.lessons.authors_text()];
        texts.into_iter().flatten().any(|text| !find(text).is_empty())
    }

    /// Says so the first time.
    pub(super) fn tell_of_secret(&mut self) {
        if !self.knows_of_masks && self.has_secret() {
            self.knows_of_masks = true;
            self.say(self.texts().secret_masked.to_owned(), false);
        }
    }
}
