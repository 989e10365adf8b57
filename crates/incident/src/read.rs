//! From the bytes of files to facts, a line at a time.

mod activity;
mod clock;
mod endings;
mod entries;
mod exports;
mod layout;
mod lines;
mod metadata;
mod notices;
mod quote;
mod source;
pub(crate) mod table;
mod tar;
mod text;
mod values;
mod zip;

pub(crate) use activity::Activity;
pub(crate) use clock::Clock;
pub(crate) use endings::{is_ending, is_error};
pub(crate) use layout::Level;
pub(crate) use notices::{Notice, Notices};
pub use quote::Quote;

use crate::fact::{Flaw, Logs};
use entries::Entries;
use source::Source;

/// Reads files piece by piece. Its memory grows with the known lines, not with the bytes. Only a
/// document of JSON is held whole.
#[derive(Default)]
pub struct Reader {
    open: Option<Source>,
    entries: Entries,
}

impl Reader {
    /// Starts the next file. A folder of Kafka's own files is taken to be from one machine.
    pub fn open(&mut self, name: &str) {
        self.close();
        self.open = Some(Source::new(self.entries.open(name), 0));
    }

    /// Reads the next bytes of the open file, which may be an archive, gzipped or in UTF-16.
    pub fn push(&mut self, bytes: &[u8]) {
        self.open.iter_mut().for_each(|source| source.push(bytes, &mut self.entries));
    }

    /// Notes a file or a folder that the system didn't give.
    pub fn miss(&mut self, name: &str) {
        self.close();
        self.entries.open(name);
        self.entries.file().flaw = Some(Flaw::Unreadable);
    }

    pub fn finish(mut self) -> Logs {
        self.close();
        clock::align(&mut self.entries.logs);
        self.entries.logs
    }

    fn close(&mut self) {
        if let Some(mut source) = self.open.take() {
            source.finish(true, &mut self.entries);
        }
    }
}

/// Whether a file of this name is read when its whole folder is given.
pub fn is_wanted(name: &str) -> bool {
    const MARKS: &str = "log .txt .out .json .csv .properties .yml .yaml \
        .gz .zip .jar .tar .tgz .xz .txz .zst .bz2 .tbz .lz4 .7z .rar";
    // Kafka's segments are called `00000000000000000000.log`, and hold records.
    let is_segment = name.bytes().take_while(u8::is_ascii_digit).count() == 20;
    let is_named = MARKS.split(' ').any(|mark| name.contains(mark)) || !name.contains('.');
    is_named && !name.contains("-gc.log") && (!is_segment || name.ends_with(".txt"))
}

/// How many bytes of a file [`looks_like_log`] looks at.
pub const START_MAX: usize = 256 * 1024;

/// Whether a file that starts with these bytes is a log, an archive with one, or a dump of the
/// metadata log.
pub fn looks_like_log(start: &[u8]) -> bool {
    let start = &start[..start.len().min(START_MAX)];
    if start.starts_with(zip::MEMBER) {
        return memchr::memmem::find(start, b".log").is_some();
    }
    let mut reader = Reader::default();
    reader.open("");
    reader.push(start);
    reader.finish().files.iter().any(|file| file.entries > 0)
}
