//! `highwater docs`: checks the scripts in documents, and draws their pictures.

mod blocks;
mod document;
mod draft;
mod element;
mod figure;
mod gallery;
mod markdown;

use crate::arguments::Docs;
use crate::failure::Failure;
use crate::paint::Paint;
use crate::progress::{self, Stage};
use crate::run::{self, Checks};
use crate::source::Source;
use crate::style::Style;
use crate::{Answer, files, for_each, pictures, render, terminal};
use blocks::{Block, Skipped};
use document::Document;
use element::{Element, Mistake};
use gallery::{Found, Gallery};
use highwater_chart::{Cache, Charts, Extras, Options, first_partition, svg};
use highwater_explain::Diagnosed;
use highwater_explain::Verdict;
use highwater_explain::message::figures::count;
use highwater_report::Report;
use highwater_scenario::Lang;
use highwater_sim::Recording;
use std::io::Write;
use std::path::{Path, PathBuf};

/// Checks every script. No if one has errors or doesn't hold; with `--check` also if a picture is
/// out of date.
pub(crate) fn run(options: &Docs, lang: Lang, out: &mut impl Write) -> Answer {
    render::width(options.width)?;
    progress::start(lang);
    let mut documents = Vec::new();
    let found = for_each(&options.paths, lang, |path| document::find(path, lang, &mut documents));
    let style = Style { lang, paint: Paint::of_stdout() };
    let mut gallery = Gallery::new(&options.paths);
    if options.adds_pictures() {
        // Errors are reported below, when it is the document's turn.
        let readable = documents.iter().filter_map(|path| Document::read(path, lang).ok());
        readable.for_each(|document| gallery.reserve(&document));
    }
    let mut work = Work { options, out, style, gallery, counts: Counts::default() };
    let checked = for_each(&documents, lang, |path| work.check(path).map(|()| true));
    let (x, done) = (style.texts().docs, found.and(checked));
    let Counts { scripts, problems, drawn, plain } = work.counts;
    if done.is_ok() || scripts > 0 {
        writeln!(out, "{}", x.summary(&count(scripts), &count(problems), &count(drawn)))?;
    }
    if plain > 0 && !options.check {
        writeln!(out, "{}", x.plain(&count(plain)))?;
    }
    if done.is_ok() && scripts + problems == 0 {
        out.flush()?;
        return Err(Failure::new(x.none, x.none_help));
    }
    done.map(|_| problems == 0)
}

#[derive(Default)]
struct Counts {
    scripts: usize,
    problems: usize,
    drawn: usize,
    /// Scripts without a picture.
    plain: usize,
}

/// The picture of a script.
struct Drawing {
    svg: String,
    /// The first sentence of the verdict.
    sentence: String,
    /// The script's document and line.
    place: String,
}

struct Work<'a, W> {
    options: &'a Docs,
    out: &'a mut W,
    style: Style,
    gallery: Gallery,
    counts: Counts,
}

impl<W: Write> Work<'_, W> {
    fn check(&mut self, path: &Path) -> Result<(), Failure> {
        let (x, name) = (self.style.texts().docs, terminal::name(path));
        let document = Document::read(path, self.style.lang)?;
        let lines = document.lines();
        let (blocks, skipped) = document.blocks(&lines);
        for (line, reason) in skipped {
            let place = format!("{name}:{}", line + 1);
            match reason {
                Skipped::Indented => writeln!(self.out, "{place}: {}", x.indented)?,
                Skipped::NoScript => self.problem(&place, x.no_script, x.no_script_help)?,
                Skipped::NoFence => self.problem(&place, x.no_fence, x.no_fence_help)?,
                Skipped::NoFenceInMkDocs => {
                    self.problem(&place, x.no_mkdocs_fence, x.no_mkdocs_fence_help)?
                }
            }
        }
        let stage = Stage::new(self.style.texts().progress.checking, blocks.len() as u64);
        let mut added: Vec<(&Block, PathBuf, Drawing)> = Vec::new();
        for (done, block) in (0..).zip(&blocks) {
            stage.set(done);
            self.counts.scripts += 1;
            let Some(drawing) = self.run(block, &name)? else { continue };
            match block.picture() {
                Some(picture) => {
                    let file = gallery::beside(path, &picture);
                    if self.renew(&file, &drawing)? && !block.is_described_by(&drawing.sentence) {
                        writeln!(self.out, "  {}", x.describe(&drawing.sentence))?;
                    }
                }
                None if block.is_in_element() => {}
                None if self.options.adds_pictures() => {
                    let file = self.gallery.new_file(path, block.name(), &drawing.svg);
                    added.push((block, file, drawing));
                }
                None => self.counts.plain += 1,
            }
        }
        // A figure knows its picture by the name.
        let is_own = |block: &&Block| block.picture().is_some_and(|name| name.contains(".hw."));
        let (mut draft, waits) = (document.draft(), self.options.click);
        let shown = blocks.iter().filter(|block| waits && is_own(block));
        let changed = shown.filter_map(|block| draft.make_wait(block)).count();
        for (block, file, drawing) in &added {
            draft.add_image(block, file, &drawing.sentence, waits);
        }
        // The document comes first. If the tool stops in between, the next call draws what is
        // missing, and no picture is left over.
        document.save(&draft)?;
        if changed > 0 {
            writeln!(self.out, "{name}: {}", x.waiting(&count(changed)))?;
        }
        added.iter().try_for_each(|(_, file, drawing)| self.renew(file, drawing).map(drop))
    }

    /// Runs a script. Gives its picture, unless it has errors.
    fn run(&mut self, block: &Block, document: &str) -> Result<Option<Drawing>, Failure> {
        let Style { lang, .. } = self.style;
        let (x, first_line) = (self.style.texts().docs, block.line() as u32);
        let place = format!("{document}:{first_line}");
        let element = Element::new(&block.element().unwrap_or_default().1);
        let script = match element.pictured(&block.script(), lang) {
            Ok(script) => script,
            Err(error) => return self.problem(&place, &error, "").map(|()| None),
        };
        let source = Source { first_line, ..Source::new(document, script, lang) };
        if source.text.lines().map(str::trim).all(|line| line.is_empty() || line.starts_with('#')) {
            return self.problem(&place, x.empty, x.empty_help).map(|()| None);
        }
        let analysis = match run::analysed(&source, None, Recording::History, Checks::Read) {
            Ok(analysis) => analysis,
            Err(Failure::Script { rendered, .. }) => {
                self.counts.problems += 1;
                writeln!(self.out, "{rendered}")?;
                return Ok(None);
            }
            Err(failure) => {
                self.problem(&place, failure.message(), "")?;
                return Ok(None);
            }
        };
        let plan = &analysis.plan;
        let diagnosed = run::diagnosed(&analysis, lang);
        let verdict = Verdict::new(&diagnosed, lang);
        let report = Report::new(&verdict);
        let failed: Vec<_> = report.expects.iter().filter(|expect| !expect.held).collect();
        if block.fails() && failed.is_empty() {
            self.problem(&place, x.holds, "")?;
        }
        let untested = run::untested::reason(plan, &report, lang);
        if let Some((reason, help)) = untested.filter(|_| !plan.expectations.is_empty()) {
            self.problem(&place, &reason, help)?;
        }
        for expect in failed.into_iter().filter(|_| !block.fails()) {
            let place = format!("{document}:{}", expect.line);
            let what = x.unmet(&expect.text, &expect.found);
            let (first, reasons) = run::reasons(&verdict, expect);
            self.problem(&place, &what, &format!("{first}\n{}", reasons.join("\n")))?;
        }
        let drawn = self.draw(block, document, &diagnosed)?;
        Ok(drawn.map(|(svg, sentence)| Drawing { svg, sentence, place }))
    }

    /// Gives a script's picture and what describes it, unless its element has errors.
    fn draw(
        &mut self,
        block: &Block,
        document: &str,
        diagnosed: &Diagnosed,
    ) -> Result<Option<(String, String)>, Failure> {
        let (line, tag) = block.element().unwrap_or_default();
        let (element, place) = (Element::new(&tag), format!("{document}:{}", line + 1));
        let (lang, width, path) = (self.style.lang, self.options.width, Path::new(document));
        let mistakes = element.mistakes(lang);
        for Mistake { what, help, is_certain } in &mistakes {
            match is_certain {
                true => self.problem(&place, what, help)?,
                false => writeln!(self.out, "{place}: {what}\n  {help}\n")?,
            }
        }
        if mistakes.iter().any(|it| it.is_certain) {
            return Ok(None);
        }
        let run = &diagnosed.run;
        let language = language(path).unwrap_or(lang);
        // A picture of the charts alone stays one: `highwater render` may be drawing it too.
        let is_charts = run.history().partitions.is_empty()
            || block.picture().is_some_and(|it| gallery::has_charts(&gallery::beside(path, &it)));
        let drawn =
            element.check(run.now(), lang).and_then(|()| match is_charts && element.is_plain() {
                true => Ok(charts(diagnosed, width, language)),
                false => element.draw(diagnosed, width, [language, lang]),
            });
        drawn.map(Some).or_else(|error| self.problem(&place, &error, "").map(|()| None))
    }

    /// Draws a picture again if it shows something else, and returns whether it did.
    fn renew(&mut self, file: &Path, drawing: &Drawing) -> Result<bool, Failure> {
        let (x, name, place) = (self.style.texts().docs, terminal::name(file), &drawing.place);
        let found = gallery::compare(file, &drawing.svg);
        if found == Found::Foreign {
            writeln!(self.out, "{place}: {}", x.foreign(&name))?;
            return Ok(false);
        }
        let earlier = self.gallery.claim(file, place);
        let (what, help) = match (found, earlier) {
            (Found::Same, _) => return Ok(false),
            _ if !self.gallery.contains(file) => (x.outside(&name), x.outside_help),
            (Found::Outdated, Some(earlier)) => (x.shared(&name, &earlier), x.shared_help),
            (Found::Outdated, _) if self.options.check => (x.outdated(&name), x.renew),
            _ if self.options.check => (x.missing(&name), x.renew),
            _ => {
                files::output(file, &drawing.svg, pictures::is_usual)
                    .map_err(|it| it.about(file))?;
                self.counts.drawn += 1;
                writeln!(self.out, "{place}: {}", x.drew(&name))?;
                return Ok(true);
            }
        };
        self.problem(place, &what, help).map(|()| false)
    }

    /// Tells what is wrong, with more lines about it.
    fn problem(&mut self, place: &str, what: &str, more: &str) -> Result<(), Failure> {
        self.counts.problems += 1;
        let paint = self.style.paint;
        let (place, error) = (paint.bold(place), paint.red("error"));
        writeln!(self.out, "{place}: {error}: {what}")?;
        for line in more.lines() {
            writeln!(self.out, "  {line}")?;
        }
        Ok(writeln!(self.out)?)
    }
}

/// The charts of a whole run, and the first sentence of its verdict.
fn charts(diagnosed: &Diagnosed, width: u32, language: Lang) -> (String, String) {
    let partition = first_partition(diagnosed.run.history());
    let options = Options { width, partition, language, ..Options::default() };
    let charts = Charts::diagnosed(diagnosed);
    let extras =
        Extras { is_whole: true, graphs: &charts.graphs.monitor.telling(), ..Extras::default() };
    let picture = charts.draw(&options, &mut Cache::default(), extras);
    let sentence = diagnosed.assessment.first_line(language);
    (svg::render(&picture, svg::Theme::Auto), sentence)
}

/// The language that a document's path names, as in `guide.zh-CN.md` or `zh/guide.md`.
fn language(path: &Path) -> Option<Lang> {
    let path = path.to_string_lossy();
    path.rsplit(['/', '\\', '.']).find_map(Lang::from_tag)
}
