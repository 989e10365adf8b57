//! Enums whose variants correspond to keywords.

/// Declares enums with a word for each variant: `ALL` lists both.
#[macro_export]
macro_rules! words {
    ($(
        $(#[$about:meta])*
        pub enum $Name:ident { $($(#[$note:meta])* $Variant:ident = $word:literal),* $(,)? }
    )*) => {$(
        $(#[$about])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub enum $Name { $($(#[$note])* $Variant),* }

        impl $Name {
            pub const ALL: &'static [($Name, &'static str)] = &[$(($Name::$Variant, $word)),*];

            pub fn word(self) -> &'static str {
                Self::ALL[self as usize].1
            }

            pub fn from_word(word: &str) -> Option<$Name> {
                Self::ALL.iter().find(|(_, known)| *known == word).map(|(own, _)| *own)
            }
        }
    )*};
}
