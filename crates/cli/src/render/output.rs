//! The file of a picture, in the format that its name asks for.

use crate::failure::Failure;
use crate::painter::{Painter, failed};
use crate::{files, pictures, progress, terminal};
use highwater_chart::FilmFrame;
use highwater_image::{Gif, png_with};
use highwater_scenario::Lang;
use highwater_scenario::link::picture::{PNG_KEYWORD, svg_with};
use std::io::Write;
use std::path::Path;

/// So many frames are in memory at once.
const BATCH: usize = 8;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Format {
    Svg,
    Png,
    Gif,
}

impl Format {
    /// A name without an ending, such as `-`, gets an SVG.
    pub(crate) fn of(file: &Path) -> Result<Format, Failure> {
        match file.extension().map(|it| it.to_string_lossy().to_lowercase()).as_deref() {
            None | Some("svg") => Ok(Format::Svg),
            Some("png") => Ok(Format::Png),
            Some("gif") => Ok(Format::Gif),
            Some(other) => Err(Failure::new(
                format!("can't write {}: `{other}` is no known format", terminal::name(file)),
                "end the name with .svg, .png or .gif",
            )),
        }
    }
}

/// Writes the picture of an option `--svg`. `input` is the argument that names its script.
pub(crate) fn save_svg(
    svg: &str,
    file: &Path,
    input: &str,
    out: &mut impl Write,
) -> Result<(), Failure> {
    if let Ok(Format::Png | Format::Gif) = Format::of(file) {
        let message = format!("can't write {}: --svg writes an SVG", terminal::name(file));
        return Err(Failure::new(message, "end the name with .svg, or use `highwater render`"));
    }
    if file.as_os_str() == "-" {
        return Ok(out.write_all(svg.as_bytes())?);
    }
    refuse_input(file, input)?;
    files::output(file, svg, pictures::is_rendered).map_err(|error| error.about(file))
}

/// A picture that doesn't play.
pub(crate) struct Still<'a> {
    pub svg: &'a str,
    /// Of the link to its script; empty for a picture of logs.
    pub fragment: &'a str,
    /// That of a PNG, if it isn't twice the SVG's.
    pub pixels: Option<u32>,
}

impl Still<'_> {
    /// Writes an SVG or a PNG.
    pub(crate) fn save(
        &self,
        file: &Path,
        input: &str,
        out: &mut impl Write,
    ) -> Result<(), Failure> {
        let Still { svg, fragment, pixels } = *self;
        match Format::of(file)? {
            Format::Svg if fragment.is_empty() => save_svg(svg, file, input, out),
            Format::Svg => save_svg(&svg_with(svg, fragment), file, input, out),
            _ => {
                let painter = Painter::new();
                painter.check(svg)?;
                painter.warn_if_wide();
                let png = png_with(&painter.png(svg, pixels)?, fragment);
                let is_ours =
                    |old: &[u8]| old.windows(PNG_KEYWORD.len()).any(|it| it == PNG_KEYWORD);
                files::output_bytes(file, &png, is_ours).map_err(|error| error.about(file))
            }
        }
    }
}

pub(crate) fn save_gif(
    frames: &[FilmFrame],
    width: u32,
    file: &Path,
    lang: Lang,
) -> Result<(), Failure> {
    let painter = Painter::new();
    frames.iter().try_for_each(|frame| painter.check(&frame.svg))?;
    painter.warn_if_wide();
    let draw = |frame: &FilmFrame| painter.pixels(&frame.svg, Some(width));
    let side = |pixels: u32| u16::try_from(pixels).map_err(failed);
    let mut gif = Gif::new(side(width)?, side(draw(&frames[0])?.height())?).map_err(failed)?;
    let stage = progress::Stage::new(highwater_words::progress(lang).frames, frames.len() as u64);
    for (done, batch) in (0..).step_by(BATCH).zip(frames.chunks(BATCH)) {
        stage.set(done);
        for (frame, pixels) in batch.iter().zip(highwater_trials::pool::map(batch, draw)) {
            gif.add(pixels?.data(), (frame.stays.0 / 1_000) as u32).map_err(failed)?;
        }
    }
    let bytes = gif.finish().map_err(failed)?;
    files::output_bytes(file, &bytes, Gif::is_ours).map_err(|error| error.about(file))
}

pub(crate) fn refuse_input(file: &Path, input: &str) -> Result<(), Failure> {
    if file.is_file() && same_file::is_same_file(file, input).unwrap_or(false) {
        let message = format!("can't write {}: it is the script", terminal::name(file));
        return Err(Failure::new(message, "name another file, such as chart.svg"));
    }
    Ok(())
}
