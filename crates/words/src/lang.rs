//! The languages.

/// A language that the texts are available in.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Lang {
    #[default]
    En,
    ZhHans,
    ZhHant,
}

impl Lang {
    /// Every language and its tag (BCP 47).
    pub const ALL: [(Lang, &'static str); 3] =
        [(Lang::En, "en"), (Lang::ZhHans, "zh-Hans"), (Lang::ZhHant, "zh-Hant")];

    pub fn tag(self) -> &'static str {
        Self::ALL[self as usize].1
    }

    /// Parses a language tag. Regional tags such as `zh-CN` and `zh-TW` are accepted too.
    pub fn from_tag(tag: &str) -> Option<Lang> {
        let tag = tag.to_ascii_lowercase();
        let traditional = ["hant", "-tw", "-hk", "-mo"].iter().any(|part| tag.contains(part));
        match tag.split('-').next() {
            Some("en") => Some(Lang::En),
            Some("zh") if traditional => Some(Lang::ZhHant),
            Some("zh") => Some(Lang::ZhHans),
            _ => None,
        }
    }
}
