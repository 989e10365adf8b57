//! The files of pictures that are pixels. The tool and the page draw the pixels in their own ways,
//! and both write them with this crate. The page loads it when it is first needed.

mod gif;

pub use gif::{GIF_WIDTH, Gif};

use highwater_scenario::link::picture::PNG_KEYWORD;

/// The length of a PNG's signature and of its header, which must be the first chunk.
const PNG_HEAD: usize = 33;

/// A PNG that carries the fragment of a link.
pub fn png_with(png: &[u8], fragment: &str) -> Vec<u8> {
    let (head, rest) = png.split_at(PNG_HEAD.min(png.len()));
    let chunk = [b"tEXt", PNG_KEYWORD, fragment.as_bytes()].concat();
    let length = (PNG_KEYWORD.len() + fragment.len()) as u32;
    [head, &length.to_be_bytes(), &chunk, &crc32fast::hash(&chunk).to_be_bytes(), rest].concat()
}
