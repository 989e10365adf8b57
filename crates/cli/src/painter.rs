//! Turns an SVG into pixels. The letters come from the fonts of this machine.

use crate::failure::Failure;
use highwater_scenario::Lang;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::fontdb::{Database, FaceInfo, Style};
use resvg::usvg::{FontdbResolver, Options, Resolvers, Tree};

/// Fonts without serifs that systems have. Pictures expect Arial, and the last two are wider.
const LATIN: [&str; 7] =
    ["Arial", "Liberation Sans", "Arimo", "Helvetica", "Roboto", "Noto Sans", "DejaVu Sans"];
/// Likewise with Chinese characters.
const HAN: [&str; 5] = [
    "Noto Sans CJK SC",
    "PingFang SC",
    "Microsoft YaHei",
    "Source Han Sans SC",
    "WenQuanYi Micro Hei",
];
/// These have signs that the others can lack, such as arrows.
const SIGNS: [&str; 3] = ["DejaVu Sans", "Segoe UI Symbol", "Apple Symbols"];

/// Makes up for a wide font.
const NARROWER: &str = "text{letter-spacing:-0.02em}.f-b,[font-weight]{letter-spacing:-0.05em}";

pub(crate) struct Painter {
    /// For English pictures, and for Chinese ones.
    fonts: [FontdbResolver; 2],
    has_latin: bool,
    has_han: bool,
    /// Whether the Latin font is wider than the one that pictures are laid out for.
    is_wide: bool,
}

impl Painter {
    pub(crate) fn new() -> Painter {
        let mut all = Database::new();
        all.load_system_fonts();
        Painter::with(&all)
    }

    fn with(all: &Database) -> Painter {
        let [latin, han, signs] = [&LATIN[..], &HAN, &SIGNS].map(|names| first_of(all, names));
        let fonts = [[&latin[..], &han, &signs].concat(), [&han[..], &signs].concat()];
        Painter {
            fonts: fonts.map(resolver),
            has_latin: !latin.is_empty(),
            has_han: !han.is_empty(),
            is_wide: first_of(all, &LATIN[..5]).is_empty(),
        }
    }

    /// Whether it has a font for the language.
    pub(crate) fn can_write(&self, lang: Lang) -> bool {
        self.has_han || self.has_latin && lang == Lang::En
    }

    /// Fails if the text of a picture would be missing.
    pub(crate) fn check(&self, svg: &str) -> Result<(), Failure> {
        let (lang, font) = match svg.contains(highwater_words::is_ideograph) {
            true => (Lang::ZhHans, "Noto Sans CJK"),
            false => (Lang::En, "Liberation Sans"),
        };
        if self.can_write(lang) {
            return Ok(());
        }
        let help = format!("install {font}, or write an SVG");
        Err(Failure::new("no font for the picture's text is installed", help))
    }

    /// Says so if texts will be longer than their places.
    pub(crate) fn warn_if_wide(&self) {
        if self.is_wide {
            crate::import::warn("texts may overlap: install Liberation Sans or Arial");
        }
    }

    /// The picture in this width; without one, in twice its own.
    pub(crate) fn pixels(&self, svg: &str, width: Option<u32>) -> Result<Pixmap, Failure> {
        let font = &self.fonts[usize::from(self.has_han && svg.contains(" lang=\"zh"))];
        let resolvers = Resolvers { font, ..Resolvers::default() };
        let style_sheet = self.is_wide.then(|| NARROWER.to_owned());
        let options = Options { style_sheet, ..Options::default() };
        let tree = Tree::from_str(svg, &options, &resolvers).map_err(failed)?;
        let size = tree.size();
        let scale = width.map_or(2.0, |width| width as f32 / size.width());
        // A last row that is only partly covered would be transparent.
        let (width, height) = ((size.width() * scale).round(), (size.height() * scale + 0.01));
        let mut pixels =
            Pixmap::new(width as u32, height as u32).ok_or_else(|| failed("no size"))?;
        resvg::render(&tree, Transform::from_scale(scale, scale), &mut pixels.as_mut());
        Ok(pixels)
    }

    pub(crate) fn png(&self, svg: &str, width: Option<u32>) -> Result<Vec<u8>, Failure> {
        self.pixels(svg, width)?.encode_png().map_err(failed)
    }
}

pub(crate) fn failed(error: impl std::fmt::Display) -> Failure {
    format!("can't draw the picture: {error}").into()
}

/// The first face stands for every family that a picture names. The others fill in what it lacks.
fn resolver(faces: Vec<FaceInfo>) -> FontdbResolver {
    let mut fonts = Database::new();
    if let Some((family, _)) = faces.first().and_then(|face| face.families.first()) {
        fonts.set_sans_serif_family(family);
        fonts.set_serif_family(family);
        fonts.set_monospace_family(family);
    }
    for face in faces {
        fonts.push_face_info(face);
    }
    FontdbResolver::new(|| fonts)
}

/// The faces of the first of these families that is installed, the regular one first.
fn first_of(all: &Database, families: &[&str]) -> Vec<FaceInfo> {
    let faces = |name: &&str| -> Vec<_> {
        all.faces().filter(|face| face.families.iter().any(|own| own.0 == *name)).cloned().collect()
    };
    let mut found = families.iter().map(faces).find(|faces| !faces.is_empty()).unwrap_or_default();
    // Of a wide font, the condensed form is nearest to Arial.
    let is_condensed = |face: &FaceInfo| face.post_script_name.starts_with("DejaVuSansCondensed");
    if found.iter().any(is_condensed) {
        found.retain(is_condensed);
    }
    found.sort_by_key(|face| (face.style != Style::Normal, face.weight.0.abs_diff(400)));
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn without_fonts_the_shapes_are_drawn_and_the_check_says_what_to_install() {
        let painter = Painter::with(&Database::new());
        let svg = "<svg xmlns='http://www.w3.org/2000/svg' width='16' height='9'>\
                   <rect width='16' height='9' fill='#0b63b6'/><text>订单</text></svg>";
        let pixels = Pixmap::decode_png(&painter.png(svg, Some(1200)).unwrap()).unwrap();
        assert_eq!((pixels.width(), pixels.height()), (1200, 675));
        assert_eq!(pixels.pixel(1199, 674).unwrap().blue(), 0xb6);
        assert!(format!("{:?}", painter.check(svg)).contains("install Noto Sans CJK"));
    }
}
