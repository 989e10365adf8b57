//! A zip archive as its bytes arrive, by the header before each file (APPNOTE.TXT, 4.3.7 and
//! 4.3.9). Libraries begin with the directory at an archive's end, and so need all of it.

use super::entries::Entries;
use super::source::{Layer, Source, take};
use crate::fact::Flaw;
use flate2::{Crc, write::DeflateDecoder};
use std::io::Write as _;

pub(crate) const MEMBER: &[u8] = b"PK\x03\x04";
const DESCRIPTOR: &[u8] = b"PK\x07\x08";
const DIRECTORY: &[u8] = b"PK\x01\x02";
const HEADER: usize = 30;
/// A descriptor up to the end of its compressed size.
const SIZE_END: usize = 12;
const PIECE: u64 = 8 * 1024;

#[derive(Default)]
pub(crate) struct Zip {
    /// The bytes that have come and can't be placed yet.
    held: Vec<u8>,
    member: Option<Member>,
    /// Whether `held` starts with a descriptor.
    has_descriptor: bool,
    /// After the last file: whether the directory follows it.
    is_whole: Option<bool>,
}

struct Member {
    source: Option<Source>,
    inflater: Option<DeflateDecoder<Vec<u8>>>,
    /// Its compressed size and its checksum, unless they follow it in a descriptor.
    announced: Option<(u64, u64)>,
    passed: u64,
    checksum: Crc,
}

fn number(bytes: &[u8], at: usize, length: usize) -> u64 {
    let own = bytes.get(at..at + length).unwrap_or_default();
    own.iter().rfold(0, |number, byte| number << 8 | u64::from(*byte))
}

/// The compressed size in the extra field of Zip64.
fn large_size(mut extra: &[u8]) -> Option<u64> {
    while number(extra, 0, 2) != 1 {
        extra = extra.get(4 + number(extra, 2, 2) as usize..)?;
    }
    Some(number(extra, 12, 8))
}

impl Zip {
    pub(crate) fn push(&mut self, mut bytes: &[u8], layer: Layer, entries: &mut Entries) {
        while !bytes.is_empty() && self.is_whole.is_none() {
            self.held.extend_from_slice(take(PIECE, &mut bytes));
            while self.step(layer, entries).is_some() {}
        }
    }

    /// `None` if it needs more bytes.
    fn step(&mut self, layer: Layer, entries: &mut Entries) -> Option<()> {
        if let Some(member) = &mut self.member {
            let (length, checksum) = member.extent(&self.held);
            member.push(self.held.drain(..length).as_slice(), entries);
            let is_whole = checksum? == u64::from(member.checksum.sum());
            member.source.iter_mut().for_each(|source| source.finish(is_whole, entries));
            self.has_descriptor = self.member.take()?.announced.is_none();
            return Some(());
        }
        let head = self.held.get(..HEADER)?;
        if std::mem::take(&mut self.has_descriptor) {
            // The sizes of Zip64 have eight bytes.
            let is_short = [MEMBER, DIRECTORY].contains(&&head[16..20]);
            self.held.drain(..if is_short { 16 } else { 24 });
            return Some(());
        }
        if !head.starts_with(MEMBER) {
            self.is_whole = Some(head.starts_with(DIRECTORY));
            return None;
        }
        let [flags, method, name, extra] = [6, 8, 26, 28].map(|at| number(head, at, 2) as usize);
        let length = HEADER + name + extra;
        let (name, extra) = self.held.get(HEADER..length)?.split_at(name);
        let size = Some(number(head, 18, 4)).filter(|size| *size != u64::from(u32::MAX));
        let size = size.or_else(|| large_size(extra)).filter(|_| flags & 8 == 0);
        let flaw = match method {
            _ if flags & 1 == 1 => Some(Flaw::Password),
            0 | 8 => None,
            _ => Some(Flaw::Unreadable),
        };
        flaw.into_iter().for_each(|flaw| layer.mark(flaw, entries));
        self.member = Some(Member {
            source: flaw.is_none().then(|| layer.member(name, entries)).flatten(),
            inflater: (method == 8).then(|| DeflateDecoder::new(Vec::new())),
            announced: size.map(|size| (size, number(head, 14, 4))),
            passed: 0,
            checksum: Crc::new(),
        });
        self.held.drain(..length);
        Some(())
    }

    /// Returns whether the archive is whole.
    pub(crate) fn finish(self, entries: &mut Entries) -> bool {
        if let Some(mut source) = self.member.and_then(|member| member.source) {
            source.finish(false, entries);
        }
        self.is_whole == Some(true)
    }
}

impl Member {
    /// How many of the bytes are its own, and its checksum if it ends there.
    fn extent(&self, bytes: &[u8]) -> (usize, Option<u64>) {
        if let Some((size, checksum)) = self.announced {
            let length = (size - self.passed).min(bytes.len() as u64);
            return (length as usize, (self.passed + length == size).then_some(checksum));
        }
        let sure = bytes.len().saturating_sub(SIZE_END);
        let has_size =
            |at: &usize| number(bytes, at + 8, 4) as u32 == (self.passed + *at as u64) as u32;
        let mut marks = memchr::memmem::find_iter(bytes, DESCRIPTOR).filter(|at| *at < sure);
        marks.find(has_size).map_or((sure, None), |at| (at, Some(number(bytes, at + 4, 4))))
    }

    fn push(&mut self, bytes: &[u8], entries: &mut Entries) {
        self.passed += bytes.len() as u64;
        let Some(source) = &mut self.source else { return };
        let inflated = self.inflater.as_mut().map(|inflater| {
            // The checksum shows a failure.
            let _ = inflater.write_all(bytes).and_then(|()| inflater.flush());
            std::mem::take(inflater.get_mut())
        });
        let plain = inflated.as_deref().unwrap_or(bytes);
        self.checksum.update(plain);
        source.push(plain, entries);
    }
}
