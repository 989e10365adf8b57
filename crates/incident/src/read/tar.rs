//! A tar archive as its bytes arrive. The library's reader asks for bytes, which a page can't give.

use super::entries::Entries;
use super::source::{Layer, Source, fill, take};
use tar::{EntryType, Header, PaxExtensions};

const BLOCK: usize = 512;
/// Of an entry that has the next one's name.
const EXTENSION_MAX: u64 = 1 << 20;

#[derive(Default)]
pub(crate) struct Tar {
    /// A header, and the data of an extension after it.
    head: Vec<u8>,
    /// What an extension has said of the next file.
    path: Option<Vec<u8>>,
    size: Option<u64>,
    member: Option<Source>,
    /// The bytes that are left of a file, and those up to the next block.
    left: u64,
    padding: u64,
    has_ended: bool,
    is_broken: bool,
}

/// `None` if the checksum is wrong.
pub(crate) fn header(bytes: &[u8]) -> Option<Header> {
    let mut header = Header::from_byte_slice(bytes.get(..BLOCK)?).clone();
    let written = header.cksum().ok()?;
    header.set_cksum();
    (header.cksum().ok()? == written).then_some(header)
}

impl Tar {
    pub(crate) fn push(&mut self, mut bytes: &[u8], layer: Layer, entries: &mut Entries) {
        while !bytes.is_empty() && !self.is_broken {
            let data = take(self.left, &mut bytes);
            self.left -= data.len() as u64;
            self.member.iter_mut().for_each(|member| member.push(data, entries));
            if let Some(mut member) = self.member.take_if(|_| self.left == 0) {
                member.finish(true, entries);
            }
            self.padding -= take(self.padding, &mut bytes).len() as u64;
            if fill(&mut self.head, BLOCK, &mut bytes) {
                self.has_ended = self.head.iter().all(|byte| *byte == 0);
                match self.has_ended {
                    true => self.head.clear(),
                    false => self.is_broken = self.begin(&mut bytes, layer, entries).is_none(),
                }
            }
        }
    }

    fn begin(&mut self, bytes: &mut &[u8], layer: Layer, entries: &mut Entries) -> Option<()> {
        let header = header(&self.head)?;
        let (kind, mut size) = (header.entry_type(), header.entry_size().ok()?);
        if matches!(kind, EntryType::GNULongName | EntryType::XHeader) {
            let length = (size <= EXTENSION_MAX).then(|| BLOCK + size as usize)?;
            if !fill(&mut self.head, length, bytes) {
                return Some(());
            }
            let data = &self.head[BLOCK..];
            let pax = |key| PaxExtensions::new(data).flatten().find(|it| it.key() == Ok(key));
            let path = match kind {
                EntryType::XHeader => pax("path").map(|it| it.value_bytes()),
                _ => data.split(|byte| *byte == 0).next(),
            };
            self.path = path.map(<[u8]>::to_vec);
            self.size = pax("size").and_then(|it| it.value().ok()?.parse().ok());
        } else {
            let path = self.path.take().unwrap_or_else(|| header.path_bytes().to_vec());
            size = self.size.take().unwrap_or(size);
            if kind.is_symlink()
                && memchr::memmem::find(&path, b".log").is_some()
                && layer.member(&path, entries).is_some()
            {
                entries.file().flaw = Some(crate::fact::Flaw::Unreadable);
            }
            let has_data = kind.is_file() || kind.is_gnu_sparse();
            (self.left, self.member) =
                (size, has_data.then(|| layer.member(&path, entries)).flatten());
        }
        self.padding = size.wrapping_neg() % BLOCK as u64;
        self.head.clear();
        Some(())
    }

    /// Returns whether the archive is whole.
    pub(crate) fn finish(mut self, entries: &mut Entries) -> bool {
        self.member.iter_mut().for_each(|member| member.finish(false, entries));
        self.has_ended
    }
}
