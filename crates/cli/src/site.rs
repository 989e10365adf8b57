//! `highwater site`: writes everything that has to be hosted.

mod folder;
mod html;
mod outcome;
mod pages;
mod preview;

use crate::failure::Failure;
use crate::{Answer, page, progress, terminal};
use clap::Args;
use folder::{Files, Folder};
use highwater_explain::message::figures::count;
use highwater_scenario::{Lang, link};
use highwater_words::texts;
use preview::Painter;
use std::io::Write;
use std::path::PathBuf;

#[derive(Args, Debug)]
pub struct Arguments {
    /// The folder to write into; its other files stay as they are
    #[arg(value_name = "DIR")]
    folder: PathBuf,
    /// The address at which the folder will be; previews in chats and the sitemap need it
    #[arg(long, value_name = "URL", value_parser = base)]
    base: Option<String>,
}

/// The address of a folder, with a slash at its end.
fn base(text: &str) -> Result<String, String> {
    let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
    let is_odd = |c: char| c.is_whitespace() || c.is_control() || "?#\"<>".contains(c);
    match rest {
        Some(rest) if !rest.is_empty() && !rest.starts_with('/') && !rest.contains(is_odd) => {
            Ok(format!("{}/", text.trim_end_matches('/')))
        }
        _ => Err("write the folder's whole address, such as https://example.org/highwater/".into()),
    }
}

pub fn run(options: &Arguments, lang: Lang, out: &mut impl Write) -> Answer {
    let (x, base) = (texts(lang).site, options.base.as_deref().or(link::public()));
    let folder = Folder::open(&options.folder)?;
    let mut files = playground(base)?;
    // Drawing takes a while, so the likeliest reason to refuse is looked for first.
    folder.check(&files)?;
    progress::start(lang);
    let painter = base.map(|_| Painter::new());
    let pages = pages::add(&mut files, base, painter.as_ref(), lang)?;
    let removed = folder.write(&files)?;
    progress::end();
    let name = options.folder.display().to_string();
    writeln!(out, "{}", x.written(&name, &count(pages)))?;
    if removed > 0 {
        writeln!(out, "{}", x.removed(&count(removed)))?;
    }
    match painter {
        None => writeln!(out, "{}", x.no_base)?,
        Some(it) if !it.can_write(Lang::En) => terminal::complain(&format!("{}\n", x.no_font)),
        Some(it) if !it.can_write(Lang::ZhHans) => {
            terminal::complain(&format!("{}\n", x.no_han_font))
        }
        Some(_) => {}
    }
    Ok(true)
}

/// The playground and the figure's script. The document says that the pages are beside it.
fn playground(base: Option<&str>) -> Result<Files, Failure> {
    let named = |file: &include_dir::File| {
        (file.path().to_string_lossy().into_owned(), file.contents().to_vec())
    };
    let mut files: Files = page::files()?.files().map(named).collect();
    if let Some(document) = files.get_mut("index.html") {
        let head = format!("</title>{}", html::playground_head(base));
        *document = String::from_utf8_lossy(document).replacen("</title>", &head, 1).into_bytes();
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::base;

    #[test]
    fn a_base_is_the_whole_address_of_a_folder() {
        for text in ["https://example.org/hw", "https://example.org/hw/"] {
            assert_eq!(base(text).as_deref(), Ok("https://example.org/hw/"));
        }
        for text in [
            "",
            "example.org",
            "/hw/",
            "https://",
            "https:///hw",
            "https://a.org/?x",
            "https://a b",
        ] {
            assert!(base(text).is_err(), "{text}");
        }
    }
}
