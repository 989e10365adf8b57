//! One file, piece by piece. Its first bytes say whether it is text, compressed or an archive.

use super::entries::Entries;
use super::tar::Tar;
use super::text::Text;
use super::zip::{self, Zip};
use crate::fact::Flaw;
use flate2::write::MultiGzDecoder;
use std::io::Write as _;

/// Enough for the header of a tar archive.
const HEAD: usize = 512;
/// Bytes to inflate at once. They can become a thousand times as many.
const PIECE: usize = 8 * 1024;
/// Layers of archives and compression. An archive can contain itself.
const DEPTH_MAX: u8 = 8;

/// The forms that can't be read, by their first bytes.
const CLOSED: [(&[u8], &str); 7] = [
    (b"\xfd7zXZ\0", "xz"),
    (b"\x28\xb5\x2f\xfd", "zstd"),
    (b"BZh", "bzip2"),
    (b"\x04\x22\x4d\x18", "lz4"),
    (b"7z\xbc\xaf\x27\x1c", "7-Zip"),
    (b"Rar!\x1a\x07", "RAR"),
    (b"\x1f\x9d", "compress"),
];

/// A file's index, and how many layers are around it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Layer {
    file: usize,
    depth: u8,
}

pub(crate) struct Source {
    layer: Layer,
    form: Form,
}

enum Form {
    Unknown(Vec<u8>),
    Text(Box<Text>),
    Gzip(Box<(MultiGzDecoder<Vec<u8>>, Source)>),
    Tar(Box<Tar>),
    Zip(Box<Zip>),
    Skipped,
}

/// Moves bytes to `head` until it has `length`, and says whether it has.
pub(crate) fn fill(head: &mut Vec<u8>, length: usize, bytes: &mut &[u8]) -> bool {
    head.extend_from_slice(take(length.saturating_sub(head.len()) as u64, bytes));
    head.len() >= length
}

/// Cuts off the first bytes, at most `count`.
pub(crate) fn take<'a>(count: u64, bytes: &mut &'a [u8]) -> &'a [u8] {
    bytes.split_off(..count.min(bytes.len() as u64) as usize).unwrap_or_default()
}

impl Layer {
    pub(crate) fn mark(self, flaw: Flaw, entries: &mut Entries) {
        entries.logs.files[self.file].flaw.get_or_insert(flaw);
    }

    /// A file of this archive, if it would be read in a folder.
    pub(crate) fn member(self, path: &[u8], entries: &mut Entries) -> Option<Source> {
        let path = String::from_utf8_lossy(path);
        let name = path.rsplit(['/', '\\']).next().unwrap_or_default();
        let archive = &entries.logs.files[self.file].name;
        // A library's classes, settings and licences say nothing about the cluster.
        let is_log = name.ends_with(".log") || name.contains(".log.") || name.ends_with(".out");
        let is_read = !name.is_empty()
            && !name.starts_with('.')
            && super::is_wanted(name)
            && (is_log || !archive.ends_with(".jar"));
        let path = format!("{archive}/{path}");
        is_read.then(|| Source::new(entries.open(&path), self.depth + 1))
    }
}

impl Source {
    pub(crate) fn new(file: usize, depth: u8) -> Source {
        Source { layer: Layer { file, depth }, form: Form::Unknown(Vec::new()) }
    }

    pub(crate) fn push(&mut self, mut bytes: &[u8], entries: &mut Entries) {
        match &mut self.form {
            Form::Unknown(head) => {
                if fill(head, HEAD, &mut bytes) {
                    self.begin(entries);
                    self.push(bytes, entries);
                }
            }
            Form::Text(text) => text.push(bytes, entries),
            Form::Gzip(both) => {
                let (gzip, inner) = &mut **both;
                for piece in bytes.chunks(PIECE) {
                    if gzip.write_all(piece).is_err() {
                        return self.finish(false, entries);
                    }
                    inner.push(gzip.get_ref(), entries);
                    gzip.get_mut().clear();
                }
            }
            Form::Tar(tar) => tar.push(bytes, self.layer, entries),
            Form::Zip(zip) => zip.push(bytes, self.layer, entries),
            Form::Skipped => {}
        }
    }

    fn begin(&mut self, entries: &mut Entries) {
        let Form::Unknown(head) = &mut self.form else { return };
        let (head, Layer { file, depth }) = (std::mem::take(head), self.layer);
        let closed = CLOSED.iter().find(|(mark, _)| head.starts_with(mark));
        let flaw = closed.map(|(_, program)| Flaw::Compressed(program));
        self.form = if let Some(flaw) = flaw.or((depth > DEPTH_MAX).then_some(Flaw::Unreadable)) {
            self.layer.mark(flaw, entries);
            Form::Skipped
        } else if head.starts_with(&[0x1f, 0x8b]) {
            Form::Gzip(Box::new((MultiGzDecoder::new(Vec::new()), Source::new(file, depth + 1))))
        } else if head.starts_with(zip::MEMBER) {
            Form::Zip(Box::default())
        } else if super::tar::header(&head).is_some() {
            Form::Tar(Box::default())
        } else {
            Form::Text(Box::new(Text::new(&head)))
        };
        self.push(&head, entries);
    }

    /// `is_whole` is false if the layer around it breaks off.
    pub(crate) fn finish(&mut self, is_whole: bool, entries: &mut Entries) {
        self.begin(entries);
        let ends = match std::mem::replace(&mut self.form, Form::Skipped) {
            Form::Text(text) => text.finish(is_whole, entries),
            Form::Gzip(both) => {
                let (mut gzip, mut inner) = *both;
                let ends = gzip.try_finish().is_ok();
                inner.push(gzip.get_ref(), entries);
                return inner.finish(is_whole && ends, entries);
            }
            Form::Tar(tar) => tar.finish(entries),
            Form::Zip(zip) => zip.finish(entries),
            Form::Unknown(_) | Form::Skipped => true,
        };
        if !(is_whole && ends) {
            self.layer.mark(Flaw::BreaksOff, entries);
        }
    }
}
