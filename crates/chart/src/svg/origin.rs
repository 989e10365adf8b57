//! The line below a saved picture, which says where it comes from.

use super::{Escaped, Num, Theme};
use crate::palette::colours;
use highwater_words::Lang;

const HEIGHT: f64 = 22.0;

/// The charts or the cluster as a document, with a line below that says it is simulated.
pub fn with_origin(svg: &str, theme: Theme, lang: Lang) -> String {
    with_line(svg, theme, &highwater_words::tour(lang).simulated("Highwater"))
}

/// The same with any short line.
pub fn with_line(svg: &str, theme: Theme, line: &str) -> String {
    lengthened(svg, theme, line).unwrap_or_else(|| svg.to_owned())
}

fn lengthened(svg: &str, theme: Theme, line: &str) -> Option<String> {
    let written = svg.split_once(" height=\"")?.1.split_once('"')?.0;
    let top: f64 = written.parse().ok()?;
    let (root, body) = svg.strip_suffix("</svg>\n")?.split_once('>')?;
    // Both `height` and `viewBox` end with the height.
    let height = Num(top + HEIGHT);
    let root = root.replacen(&format!(" height=\"{written}"), &format!(" height=\"{height}"), 1);
    let root = root.replacen(&format!(" {written}\""), &format!(" {height}\""), 1);
    let fill = |name: &str| {
        let (_, plain) = colours(theme == Theme::Dark).into_iter().find(|own| own.0 == name)?;
        let own = if theme == Theme::Auto { &format!("var(--c-{name})") } else { plain };
        Some(format!("fill=\"{plain}\" style=\"fill:{own}\""))
    };
    Some(format!(
        "{root}>{body}<rect y=\"{written}\" width=\"100%\" height=\"{}\" {}/>\n\
         <text x=\"8\" y=\"{}\" {}>{}</text>\n</svg>\n",
        Num(HEIGHT),
        fill("panel")?,
        Num(top + 15.0),
        fill("muted")?,
        Escaped(line),
    ))
}
