//! A dead letter in JSON often has the original record in base64.

use base64::Engine;
use base64::engine::general_purpose::{STANDARD_NO_PAD, URL_SAFE_NO_PAD};

/// A shorter text can't hold an id.
const LENGTH_MIN: usize = 12;

/// The contents of each stretch of these bytes that is valid base64.
pub(crate) fn decoded(bytes: &[u8]) -> impl Iterator<Item = Vec<u8>> {
    let texts = bytes.split(|byte| !byte.is_ascii_alphanumeric() && !b"+/-_".contains(byte));
    texts
        .filter(|text| text.len() >= LENGTH_MIN)
        .filter_map(|text| STANDARD_NO_PAD.decode(text).or(URL_SAFE_NO_PAD.decode(text)).ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_is_decoded_in_either_alphabet() {
        let letter =
            br#"{"error":"no database", "a":"aHc0ODIxOTMwMDE3eA==", "b":"Pz8_Pz8_aHc3eA"}"#;
        assert_eq!(Vec::from_iter(decoded(letter)), [&b"hw4821930017x"[..], b"??????hw7x"]);
    }
}
