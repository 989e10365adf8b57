//! `highwater site --single`: puts a script into the template that the page's build has made
//! (`web/js/single.mjs`). `web/js/src/start/single.js` does the same for the page.
//!
//! The file's last line has the checksum of the rest. Only a file that still has it is replaced:
//! one that was saved from a browser, or edited, can hold the only copy of a script.

use super::folder::{checksum, read};
use crate::failure::Failure;
use crate::source::{self, Source};
use crate::{Answer, files, import, page, progress, terminal};
use highwater_lesson::{is_lesson, play};
use highwater_scenario::link::{self, Window};
use highwater_scenario::secrets::mask;
use highwater_words::{Lang, texts};
use std::io::Write;
use std::path::Path;

const TEMPLATE: &str = "single.txt";
/// The longest script of a saved page, in bytes (web/engine/src/state/single.rs).
const TEXT_MAX: usize = 200_000;
/// The start of the element that holds the script.
const PLACE: &str = "<pre id=\"scenario\"";
const STAMP: &str = "<!-- Written by `highwater site`, checksum ";

/// What a page opens with.
#[derive(Clone, PartialEq, Debug, Default)]
struct Scenario {
    text: String,
    /// What follows the text in a link to it.
    view: String,
}

pub(crate) fn run(path: &Path, script: Option<&str>, lang: Lang, out: &mut impl Write) -> Answer {
    let (x, name) = (texts(lang).site, terminal::name(path));
    if ![".html", ".htm"].iter().any(|ending| name.to_lowercase().ends_with(ending)) {
        let help = "give the file to write a name that ends with .html, and a script with --script";
        return Err(Failure::new(format!("browsers won't open {name} as a web page"), help));
    }
    let given = script.map(|it| scenario(it, lang)).transpose()?;
    let template = page::files()?.get_file(TEMPLATE).and_then(|file| file.contents_utf8());
    let template = template.ok_or_else(|| {
        let message = "this `highwater` was built with an older playground";
        Failure::new(message, "build it again with `cargo xtask binary`")
    })?;
    let earlier = write(path, template, given.as_ref())?;
    progress::end();
    writeln!(out, "{}", x.single(&name))?;
    match (earlier, given) {
        (Some(_), None) => writeln!(out, "{}", x.single_kept)?,
        (Some(old), Some(new)) if old.text != new.text => writeln!(out, "{}", x.single_replaced)?,
        _ => {}
    }
    Ok(true)
}

fn scenario(argument: &str, lang: Lang) -> Result<Scenario, Failure> {
    let source = source::read(argument, lang)?;
    check(&source)?;
    let text = mask(&source.text);
    if text != source.text {
        import::warn(&texts(lang).site.single_masked(&source.name));
    }
    let link = if source.name == "<link>" { argument } else { "" };
    let others = [
        Window::of_link(link).map(|window| window.to_string()),
        source.before.as_ref().map(|before| link::encode_before(before)),
        source.sweep.as_ref().map(link::Sweep::encode),
    ];
    let others: String = others.into_iter().flatten().collect();
    Ok(Scenario { text: text.into_owned(), view: format!("{}{others}", source.view) })
}

fn check(source: &Source) -> Result<(), Failure> {
    let name = &source.name;
    if source.text.len() > TEXT_MAX {
        let help = format!("shorten it to {} kB", TEXT_MAX / 1000);
        return Err(Failure::new(format!("{name} is too long for a web page"), help));
    }
    if source.text.trim().is_empty() {
        let help = "write a script, or leave out --script";
        return Err(Failure::new(format!("{name} is empty, so no web page was made"), help));
    }
    if !is_lesson(&source.text) {
        return crate::link::check(source, None, "web page");
    }
    if play(&source.text).1.is_empty() {
        return Ok(());
    }
    let help = format!("`highwater lesson {}` shows them", source.argument());
    Err(Failure::new(format!("{name} has errors, so no web page was made"), help))
}

/// HTML has no way to write a zero character, so an element stands for it.
fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('\r', "&#13;").replace('\0', "<wbr>")
}

fn unescape(html: &str) -> String {
    let signs = [("\r", ""), ("<wbr>", "\0"), ("&#13;", "\r"), ("&lt;", "<"), ("&quot;", "\"")];
    let text = signs.iter().fold(html.to_owned(), |text, (code, sign)| text.replace(code, sign));
    text.replace("&amp;", "&")
}

fn fill(template: &str, Scenario { text, view }: &Scenario) -> String {
    let view = escape(view).replace('"', "&quot;");
    // Browsers drop the first line break of the element.
    let filled = format!("{PLACE} data-view=\"{view}\">\n{}", escape(text));
    template.replacen(&format!("{PLACE}>"), &filled, 1)
}

fn scenario_in(page: &str) -> Option<Scenario> {
    let (tag, rest) = page.split_once(PLACE)?.1.split_once('\n')?;
    let text = mask(&unescape(rest.split_once("</pre>")?.0)).into_owned();
    let view = unescape(tag.split('"').nth(1)?);
    (!text.is_empty()).then_some(Scenario { text, view })
}

fn stamp(page: &str) -> String {
    format!("{STAMP}{:08x} -->", checksum(page.as_bytes()))
}

/// Without a new scenario, the file keeps its own. Returns the one that it had.
fn write(path: &Path, template: &str, new: Option<&Scenario>) -> Result<Option<Scenario>, Failure> {
    let old = read(path)?;
    let text = String::from_utf8_lossy(old.as_deref().unwrap_or_default());
    let is_stamped = |at: usize| text[at..].trim_end() == stamp(&text[..at]);
    if !text.is_empty() && !text.rfind(STAMP).is_some_and(is_stamped) {
        let reason = "`highwater site` didn't make this file, or it was changed";
        let message = format!("can't write {}: {reason}", terminal::name(path));
        return Err(Failure::new(message, "choose another name, or delete it"));
    }
    let earlier = scenario_in(&text);
    let page = fill(template, new.or(earlier.as_ref()).unwrap_or(&Scenario::default()));
    let page = format!("{page}{}\n", stamp(&page));
    let written = match &old {
        Some(old) => files::replace(path, page.as_bytes(), old),
        None => files::create(path, page.as_bytes()),
    };
    written.map(|()| earlier).map_err(|error| error.about(path))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    const EMPTY: &str = "<pre id=\"scenario\"></pre>\n";

    fn of(text: &str) -> Scenario {
        Scenario { text: text.to_owned(), view: String::new() }
    }

    fn odd() -> Scenario {
        Scenario { view: "&t=1s\">".to_owned(), ..of("\n# </pre><!-- &lt; $& \0\r") }
    }

    #[test]
    fn no_text_ends_the_element_that_holds_it() {
        assert_eq!(
            fill(EMPTY, &odd()),
            "<pre id=\"scenario\" data-view=\"&amp;t=1s&quot;>\">\n\
             \n# &lt;/pre>&lt;!-- &amp;lt; $&amp; <wbr>&#13;</pre>\n"
        );
    }

    #[test]
    fn a_file_keeps_its_script_until_it_gets_another() {
        let folder = tempfile::tempdir().unwrap();
        let path = &folder.path().join("a.html");
        let had = |new: Option<Scenario>| write(path, EMPTY, new.as_ref()).unwrap();
        assert_eq!([None, Some(odd()), None].map(had), [None, None, Some(odd())]);
        // As Git checks it out on Windows.
        fs::write(path, fs::read_to_string(path).unwrap().replace('\n', "\r\n")).unwrap();
        let other = Some(of("run 2s\n"));
        assert_eq!([None, other.clone(), None].map(had), [Some(odd()), Some(odd()), other]);
    }

    #[test]
    fn a_stored_file_is_known_with_its_script() {
        let script = include_str!("../../../../stored/scripts/single.hw");
        let folder = tempfile::tempdir().unwrap();
        let path = &folder.path().join("a.html");
        fs::write(path, include_str!("../../../../stored/site/single.html")).unwrap();
        assert_eq!(write(path, EMPTY, None).unwrap().unwrap().text, script);
    }

    #[test]
    fn a_file_stays_if_it_is_foreign_edited_or_saved_from_a_browser() {
        let folder = tempfile::tempdir().unwrap();
        let path = &folder.path().join("a.html");
        write(path, EMPTY, Some(&of("run 1s\n"))).unwrap();
        let own = fs::read_to_string(path).unwrap();
        let changed =
            [own.replace("run 1s", "run 9s"), format!("{own}mine"), fill(EMPTY, &of("run 9s\n"))];
        for old in changed.iter().map(String::as_str).chain(["<p>Mine"]) {
            fs::write(path, old).unwrap();
            assert!(write(path, EMPTY, None).is_err(), "{old}");
            assert_eq!(fs::read_to_string(path).unwrap(), old);
        }
    }
}
