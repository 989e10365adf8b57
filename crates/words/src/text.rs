//! A reference to a text, for data that is later shown in the reader's language.

use crate::{Lang, Texts, texts};
use std::fmt;

#[derive(Clone, Copy)]
pub struct Text(pub fn(&Texts) -> &'static str);

impl Text {
    pub fn get(self, lang: Lang) -> &'static str {
        self.0(texts(lang))
    }
}

impl fmt::Debug for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.get(Lang::En))
    }
}
