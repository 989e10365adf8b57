//! What readers paste into pages of their own.

use highwater_scenario::title::TITLE_MAX;

/// A frame with the playground at `address`, for HTML, or for MDX and other JSX, which take styles
/// as an object. `height` is in CSS pixels.
pub(crate) fn frame(address: &str, title: &str, height: u32, is_jsx: bool) -> String {
    let (address, title) = (attribute(address), attribute(title));
    let end = match is_jsx {
        true => "style={{ border: 0 }}\n/>",
        false => "style=\"border: 0\"\n></iframe>",
    };
    format!(
        "<iframe\n  src=\"{address}\"\n  title=\"{title}\"\n  width=\"100%\"\n  \
         height=\"{height}\"\n  loading=\"lazy\"\n  {end}\n"
    )
}

/// Site generators read `{{` and `{%` as their own code.
fn attribute(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('"', "&quot;");
    text.replace('<', "&lt;").replace('>', "&gt;").replace('{', "&#123;")
}

pub(crate) fn markdown(picture: &str, words: &str, address: &str) -> String {
    let mut plain = String::new();
    for c in words.chars() {
        if "\\[]`*_<>&~|${}".contains(c) {
            plain.push('\\');
        }
        plain.push(if c.is_control() { ' ' } else { c });
    }
    // A closing bracket would end the address.
    let address = address.replace('(', "%28").replace(')', "%29");
    format!("[![{plain}]({picture})]({address})\n")
}

/// The name of a file for what has this title, without its ending: letters and digits of any
/// script, and hyphens.
pub(crate) fn file_name(title: &str) -> String {
    let plain = |c: char| if c.is_alphanumeric() { c.to_ascii_lowercase() } else { ' ' };
    // Most file systems take 255 bytes.
    let plain: String = title.chars().take(TITLE_MAX).map(plain).collect();
    let words = plain.split_whitespace().collect::<Vec<_>>().join("-");
    if words.is_empty() { "highwater".to_owned() } else { words }
}
