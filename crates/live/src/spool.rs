//! The journal's entries that the run has taken. Even an idle consumer keeps asking, so they are
//! compressed and put into a temporary file without a name. They hold no contents of records.

use highwater_sim::journal::Entry;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec;
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};

/// Bytes of JSON that are compressed at once. The brokers wait meanwhile.
const CHUNK_BYTES: usize = 256 << 10;
const FASTEST: u8 = 1;

/// Entries are kept as JSON, each after a comma.
#[derive(Default)]
pub(crate) struct Spool {
    file: Option<File>,
    /// Each with the number of entries up to its end.
    chunks: Vec<(usize, Chunk)>,
    /// The entries after the chunks.
    open: Vec<u8>,
    count: usize,
}

enum Chunk {
    InFile {
        start: u64,
        length: usize,
    },
    /// The temporary folder is full, or can't be written.
    InMemory(Box<[u8]>),
}

/// A copy of a chunk. Its reader does the work of unpacking it.
pub(crate) struct Packed {
    bytes: Vec<u8>,
    /// How many of its first entries the reader has already.
    known: usize,
    /// The number of entries up to its end.
    pub end: usize,
    /// The last chunk is still open, and not compressed.
    pub is_last: bool,
}

impl Packed {
    fn json(self) -> io::Result<Vec<u8>> {
        if self.is_last {
            return Ok(self.bytes);
        }
        decompress_to_vec(&self.bytes).map_err(|error| io::Error::other(error.to_string()))
    }

    pub(crate) fn entries(self) -> io::Result<Vec<Entry>> {
        let (known, json) = (self.known, self.json()?);
        let list = [&b"["[..], json.get(1..).unwrap_or_default(), b"]"].concat();
        let all: Vec<Entry> = serde_json::from_slice(&list)?;
        Ok(all.into_iter().skip(known).collect())
    }
}

impl Spool {
    pub(crate) fn extend(&mut self, entries: &[Entry]) {
        for entry in entries {
            self.open.push(b',');
            serde_json::to_writer(&mut self.open, entry).expect("an entry has no maps");
            self.count += 1;
            if self.open.len() >= CHUNK_BYTES {
                let bytes = compress_to_vec(&self.open, FASTEST);
                let chunk =
                    self.store(&bytes).unwrap_or_else(|_| Chunk::InMemory(bytes[..].into()));
                self.chunks.push((self.count, chunk));
                self.open.clear();
            }
        }
    }

    fn store(&mut self, bytes: &[u8]) -> io::Result<Chunk> {
        let file = match &mut self.file {
            Some(file) => file,
            none => none.insert(tempfile::tempfile()?),
        };
        let start = file.seek(SeekFrom::End(0))?;
        file.write_all(bytes)?;
        Ok(Chunk::InFile { start, length: bytes.len() })
    }

    /// The entries after the `known` ones, up to the end of their chunk.
    pub(crate) fn after(&self, known: usize) -> io::Result<Packed> {
        let index = self.chunks.partition_point(|(end, _)| *end <= known);
        let chunk = self.chunks.get(index);
        let bytes = match chunk {
            None => self.open.clone(),
            Some((_, Chunk::InMemory(bytes))) => bytes.to_vec(),
            Some(&(_, Chunk::InFile { start, length })) => {
                let (mut file, mut bytes) =
                    (self.file.as_ref().expect("it has chunks"), vec![0; length]);
                file.seek(SeekFrom::Start(start))?;
                file.read_exact(&mut bytes)?;
                bytes
            }
        };
        let first = self.chunks[..index].last().map_or(0, |(end, _)| *end);
        let end = chunk.map_or(self.count, |(end, _)| *end);
        Ok(Packed { bytes, known: known - first, end, is_last: chunk.is_none() })
    }

    /// Hands over all entries as a list of JSON, part by part.
    pub(crate) fn list(&self, take: &mut dyn FnMut(&[u8]) -> io::Result<()>) -> io::Result<()> {
        take(b"[")?;
        for first in [0].into_iter().chain(self.chunks.iter().map(|(end, _)| *end)) {
            take(self.after(first)?.json()?.get(usize::from(first == 0)..).unwrap_or_default())?;
        }
        take(b"]")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use highwater_protocol::Time;
    use highwater_sim::journal::Outside;
    use tempfile::NamedTempFile;

    #[test]
    fn entries_come_back_even_if_the_file_takes_none() {
        let entry = |at| Entry { at: Time(at), input: Outside::Group("g".repeat(100_000)) };
        let named = NamedTempFile::new().unwrap();
        for (count, is_writable) in [(0, true), (3, true), (7, true), (7, false)] {
            let file = (!is_writable).then(|| File::open(named.path()).unwrap());
            let (mut spool, all) =
                (Spool { file, ..Spool::default() }, Vec::from_iter((0..count).map(entry)));
            spool.extend(&all);
            let in_file = spool.chunks.iter().filter(|it| matches!(it.1, Chunk::InFile { .. }));
            assert_eq!(in_file.count(), if is_writable { all.len() / 3 } else { 0 });

            let mut json = Vec::new();
            spool.list(&mut |part| json.write_all(part)).unwrap();
            assert!(json == serde_json::to_vec(&all).unwrap());

            let (mut read, mut has_more) = (Vec::from_iter(all.first().cloned()), true);
            while has_more {
                let packed = spool.after(read.len()).unwrap();
                has_more = !packed.is_last;
                read.extend(packed.entries().unwrap());
            }
            assert!(read == all);
        }
    }
}
