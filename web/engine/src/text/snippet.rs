//! What readers paste into pages of their own.

/// A frame with the playground at `address`, for HTML, or for MDX and other JSX, which take styles
/// as an object. `height` is in CSS pixels.
pub fn frame(address: &str, title: &str, height: u32, is_jsx: bool) -> String {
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

fn attribute(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('"', "&quot;");
    text.replace('<', "&lt;").replace('>', "&gt;")
}

pub fn markdown(picture: &str, words: &str, address: &str) -> String {
    let mut plain = String::new();
    for c in words.chars() {
        if matches!(c, '\\' | '[' | ']' | '`' | '*' | '_' | '<') {
            plain.push('\\');
        }
        plain.push(c);
    }
    // A closing bracket would end the address.
    let address = address.replace('(', "%28").replace(')', "%29");
    format!("[![{plain}]({picture})]({address})\n")
}

/// The name of a file for what has this title, without its ending: letters, digits and hyphens.
pub fn file_name(title: &str) -> String {
    let plain = title.to_ascii_lowercase().replace(|c: char| !c.is_ascii_alphanumeric(), " ");
    let words = plain.split_whitespace().collect::<Vec<_>>().join("-");
    if words.is_empty() { "highwater".to_owned() } else { words }
}
