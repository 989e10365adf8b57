//! `highwater site --single`: puts a script into the template that the page's build has made
//! (`web/js/single.mjs`). `web/js/src/start/single.js` does the same for the page.
//!
//! The file's last line has the checksum of the rest. Only a file that still has it is replaced:
//! one that was saved from a browser, or edited, can hold the only copy of a script.

use super::folder::{checksum, read};
use crate::failure::Failure;
use crate::open::TEXT_MAX;
use crate::source::{self, Source};
use crate::{Answer, files, import, page, progress, terminal};
use highwater_lesson::{is_lesson, play};
use highwater_scenario::link::{self, Window};
use highwater_scenario::secrets::mask;
use highwater_words::{Lang, texts};
use std::io::Write;
use std::path::Path;

const TEMPLATE: &str = "single.txt";
/// The start of the element that holds the script.
const PLACE: &str = "<pre id=\"scenario\"";
const STAMP: &str = "<!-- Written by `highwater site`, checksum ";

pub fn run(path: &Path, script: Option<&str>, lang: Lang, out: &mut impl Write) -> Answer {
    let (x, name) = (texts(lang).site, path.display().to_string());
    if ![".html", ".htm"].iter().any(|ending| name.to_lowercase().ends_with(ending)) {
        let help = "give the file to write a name that ends with .html, and a script with --script";
        return Err(Failure::new(format!("browsers won't open {name} as a web page"), help));
    }
    let (text, view) = script.map(|it| scenario(it, lang)).transpose()?.unwrap_or_default();
    let template = page::files()?.get_file(TEMPLATE).and_then(|file| file.contents_utf8());
    let template = template.ok_or_else(|| {
        let message = "this `highwater` was built with an older playground";
        Failure::new(message, "build it again with `cargo xtask binary`")
    })?;
    let has_replaced = write(path, &fill(template, &text, &view))?;
    progress::end();
    writeln!(out, "{}", x.single(&name))?;
    if has_replaced {
        writeln!(out, "{}", x.single_replaced)?;
    }
    Ok(true)
}

/// The text that an argument names, and what follows that text in its link, if it is one.
fn scenario(argument: &str, lang: Lang) -> Result<(String, String), Failure> {
    let source = source::read(argument, lang)?;
    check(&source)?;
    let text = mask(&source.text);
    if text != source.text {
        import::warn(&texts(lang).site.single_masked(&source.name));
    }
    let link = if source.name == "<link>" { argument } else { "" };
    let others = [
        Window::of_link(link).map(|window| window.to_string()),
        source.before.as_ref().map(|before| link::encode_before(&mask(before))),
        link::decode_sweep(link).map(|axes| link::encode_sweep(&axes)),
    ];
    let others: String = others.into_iter().flatten().collect();
    Ok((text.into_owned(), format!("{}{others}", source.view)))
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
    let file = source.file.as_ref().map_or("FILE".to_owned(), |_| terminal::quoted(name));
    let help = format!("`highwater lesson {file}` shows them");
    Err(Failure::new(format!("{name} has errors, so no web page was made"), help))
}

/// HTML has no way to write a zero character, so an element stands for it.
fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('\r', "&#13;").replace('\0', "<wbr>")
}

fn fill(template: &str, text: &str, view: &str) -> String {
    let view = escape(view).replace('"', "&quot;");
    // Browsers drop the first line break of the element.
    let filled = format!("{PLACE} data-view=\"{view}\">\n{}", escape(text));
    template.replacen(&format!("{PLACE}>"), &filled, 1)
}

/// The script in a file, as it is written there.
fn script_in(page: &str) -> Option<String> {
    let (_, rest) = page.split_once(PLACE)?.1.split_once('\n')?;
    Some(rest.split_once("</pre>")?.0.replace('\r', "")).filter(|script| !script.is_empty())
}

fn stamp(page: &str) -> String {
    format!("{STAMP}{:08x} -->", checksum(page.as_bytes()))
}

/// Returns whether the file had another script.
fn write(path: &Path, page: &str) -> Result<bool, Failure> {
    let new = format!("{page}{}\n", stamp(page));
    let Some(old) = read(path)? else {
        return files::create(path, new.as_bytes()).map(|()| false).map_err(|it| it.about(path));
    };
    let text = String::from_utf8_lossy(&old);
    let is_stamped = |at: usize| text[at..].trim_end() == stamp(&text[..at]);
    if !old.is_empty() && !text.rfind(STAMP).is_some_and(is_stamped) {
        let reason = "`highwater site` didn't make this file, or it was changed";
        let message = format!("can't write {}: {reason}", path.display());
        return Err(Failure::new(message, "choose another name, or delete it"));
    }
    files::replace(path, new.as_bytes(), &old).map_err(|error| error.about(path))?;
    Ok(script_in(&text).is_some_and(|script| Some(script) != script_in(page)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    fn page(script: &str) -> String {
        fill("<pre id=\"scenario\"></pre>\n", script, "")
    }

    #[test]
    fn no_text_ends_the_element_that_holds_it() {
        assert_eq!(
            fill("<pre id=\"scenario\"></pre>", "\n# </pre><!-- &lt; $& \0\r", "&t=1s\">"),
            "<pre id=\"scenario\" data-view=\"&amp;t=1s&quot;>\">\n\
             \n# &lt;/pre>&lt;!-- &amp;lt; $&amp; <wbr>&#13;</pre>"
        );
    }

    #[test]
    fn its_own_file_is_replaced_and_another_script_is_reported() {
        let folder = tempfile::tempdir().unwrap();
        let path = &folder.path().join("a.html");
        let replaces = |script| write(path, &page(script)).unwrap();
        assert_eq!(["", "run 1s\n", "run 1s\n"].map(replaces), [false; 3]);
        // As Git checks it out on Windows.
        fs::write(path, fs::read_to_string(path).unwrap().replace('\n', "\r\n")).unwrap();
        assert_eq!(["run 1s\n", "run 2s\n", ""].map(replaces), [false, true, true]);
    }

    #[test]
    fn files_of_releases_are_known_with_their_scripts() {
        const FILES: [&str; 2] = [
            include_str!("../../../../releases/0.4.0/stored/single.html"),
            include_str!("../../../../releases/0.5.0/stored/single.html"),
        ];
        let script = include_str!("../../../../releases/files/single.hw");
        let folder = tempfile::tempdir().unwrap();
        let path = &folder.path().join("a.html");
        for old in FILES {
            for (new, is_another) in [(script, false), ("run 1s\n", true)] {
                fs::write(path, old).unwrap();
                assert_eq!(write(path, &page(new)).unwrap(), is_another);
            }
        }
    }

    #[test]
    fn a_file_stays_if_it_is_foreign_edited_or_saved_from_a_browser() {
        let folder = tempfile::tempdir().unwrap();
        let path = &folder.path().join("a.html");
        write(path, &page("run 1s\n")).unwrap();
        let own = fs::read_to_string(path).unwrap();
        let changed = [own.replace("run 1s", "run 9s"), format!("{own}mine"), page("run 9s\n")];
        for old in changed.iter().map(String::as_str).chain(["<p>Mine"]) {
            fs::write(path, old).unwrap();
            assert!(write(path, &page("run 2s\n")).is_err(), "{old}");
            assert_eq!(fs::read_to_string(path).unwrap(), old);
        }
    }
}
