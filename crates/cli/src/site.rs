//! `highwater site`: writes everything that has to be hosted.

mod folder;
mod html;
mod outcome;
mod pages;
mod preview;
mod single;

use crate::failure::Failure;
use crate::painter::Painter;
use crate::{Answer, page, progress, terminal};
use clap::{Args, ValueEnum};
use folder::{Files, Folder};
use highwater_explain::message::figures::count;
use highwater_scenario::{Lang, link};
use highwater_words::texts;
use std::io::Write;
use std::path::{Path, PathBuf};

#[derive(Args, Debug)]
pub(crate) struct Arguments {
    /// The folder to write into; its other files stay as they are
    #[arg(value_name = "DIR", required_unless_present_any = ["single", "script"])]
    folder: Option<PathBuf>,
    /// The address at which the folder will be; previews in chats and the sitemap need it
    #[arg(long, value_name = "URL", value_parser = base)]
    base: Option<String>,
    /// Write only this part into the folder; what an earlier call wrote stays
    #[arg(long, value_name = "PART", value_enum)]
    only: Option<Part>,
    /// Write the playground as one HTML file that opens offline, instead of a folder
    #[arg(long, value_name = "FILE.html", conflicts_with_all = ["folder", "base", "only"])]
    single: Option<PathBuf>,
    /// The script or lesson that this file opens with: a path, `-`, `preset:NAME` or a link
    #[arg(long, value_name = "FILE", requires = "single", conflicts_with = "folder")]
    script: Option<String>,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Part {
    /// high-water.js and its engine
    Figures,
    /// The playground and high-water.js, without the pages about examples and errors
    Playground,
}

const FIGURE_SCRIPT: &str = "high-water.js";
/// What a figure needs. Only a release has the notices.
const FIGURE: [&str; 8] = [
    FIGURE_SCRIPT,
    "highwater_figure.js",
    "highwater_figure_bg.wasm",
    "highwater_figure_sandbox.js",
    "highwater_figure_sweep.js",
    "highwater_figure_zh-Hans.js",
    "highwater_figure_zh-Hant.js",
    "NOTICES.txt",
];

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

pub(crate) fn run(options: &Arguments, lang: Lang, out: &mut impl Write) -> Answer {
    if let Some(file) = &options.single {
        return single::run(file, options.script.as_deref(), lang, out);
    }
    let root = options.folder.as_deref().expect("clap requires it without --single");
    let base = options.base.as_deref().or(link::public());
    match options.only {
        Some(Part::Figures) if options.base.is_some() => {
            let help = "leave --base out, or use --only playground";
            Err(Failure::new("figures have no address of their own", help))
        }
        Some(Part::Figures) => figures(root, lang, out),
        Some(Part::Playground) => small(root, base, lang, out),
        None => whole(root, base, lang, out),
    }
}

fn small(root: &Path, base: Option<&str>, lang: Lang, out: &mut impl Write) -> Answer {
    let (x, folder) = (texts(lang).site, Folder::open(root)?);
    let painter = base.map(|_| Painter::new());
    // Links don't lead through earlier pages: their previews can be of another version's runs.
    folder.add(&playground(base, painter.as_ref(), false)?)?;
    writeln!(out, "{}", x.playground(&terminal::name(root)))?;
    if folder.has(&html::list_of_examples()) {
        writeln!(out, "{}", x.pages_stay)?;
    }
    if painter.is_some_and(|it| !it.can_write(Lang::En)) {
        terminal::complain(&format!("{}\n", x.no_font));
    }
    Ok(true)
}

fn figures(root: &Path, lang: Lang, out: &mut impl Write) -> Answer {
    let (x, folder, page) = (texts(lang).site, Folder::open(root)?, page::files()?);
    let named = |name: &str| Some((name.to_owned(), page.get_file(name)?.contents().to_vec()));
    let mut files: Files = FIGURE.into_iter().filter_map(named).collect();
    let has_playground = folder.has("index.html");
    if let Some(script) = files.get_mut(FIGURE_SCRIPT).filter(|_| !has_playground) {
        // A figure links to the playground beside its script's address, and to none without one.
        let address = link::public().map(|at| format!("{at}{FIGURE_SCRIPT}")).unwrap_or_default();
        let text = String::from_utf8_lossy(script);
        *script = text.replace("import.meta.url", &format!("{address:?}")).into_bytes();
    }
    folder.add(&files)?;
    writeln!(out, "{}", x.figures(&terminal::name(root)))?;
    if has_playground {
        writeln!(out, "{}", x.figures_beside)?;
    } else if link::public().is_none() {
        writeln!(out, "{}", x.figures_alone)?;
    }
    Ok(true)
}

fn whole(root: &Path, base: Option<&str>, lang: Lang, out: &mut impl Write) -> Answer {
    let (x, folder) = (texts(lang).site, Folder::open(root)?);
    let painter = base.map(|_| Painter::new());
    let mut files = playground(base, painter.as_ref(), true)?;
    // Drawing takes a while, so the likeliest reason to refuse is looked for first.
    folder.check(&files)?;
    progress::start(lang);
    let pages = pages::add(&mut files, base, painter.as_ref(), lang)?;
    let removed = folder.write(&files)?;
    progress::end();
    let name = terminal::name(root);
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

/// The files of the page, with the article. The document says whether the pages are beside it.
fn playground(
    base: Option<&str>,
    painter: Option<&Painter>,
    has_pages: bool,
) -> Result<Files, Failure> {
    let named = |file: &include_dir::File| {
        (file.path().to_string_lossy().into_owned(), file.contents().to_vec())
    };
    let mut files: Files = page::files()?.files().map(named).collect();
    let articles = Lang::ALL.map(|(lang, _)| texts(lang).page.article_address);
    let heads = articles.map(|name| (name, html::article_head(name, base)));
    let own = ("index.html", html::playground_head(base, has_pages));
    for (name, head) in heads.into_iter().chain([own]) {
        let Some(document) = files.get_mut(name) else { continue };
        let head = format!("</title>{head}");
        *document = String::from_utf8_lossy(document).replacen("</title>", &head, 1).into_bytes();
    }
    if let Some(painter) = painter {
        let card = preview::card("A Kafka simulator", texts(Lang::En).site.preview, Lang::En);
        files.insert(preview::GENERAL.to_owned(), painter.png(&card, Some(preview::SIZE.0))?);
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
