//! Decompression, within a limit.

use bytes::Buf;
use highwater_protocol::log::Defect;
use std::borrow::Cow;
use std::io::Read;

/// Java's clients cut Snappy into blocks, after this and two versions. librdkafka sends one block.
const XERIAL: &[u8] = b"\x82SNAPPY\0";

/// Takes what it decompresses from `room`, also if it then fails.
pub(super) fn decompress<'a>(
    codec: u8,
    packed: &'a [u8],
    room: &mut usize,
) -> Result<Cow<'a, [u8]>, Defect> {
    let mut plain = Plain { bytes: Vec::new(), limit: *room };
    let result = match codec {
        0 => return Ok(Cow::Borrowed(packed)),
        1 => plain.read(flate2::bufread::MultiGzDecoder::new(packed)),
        2 => plain.snappy(packed),
        3 => plain.read(lz4_flex::frame::FrameDecoder::new(packed)),
        4 => plain.zstd(packed),
        _ => Err(Defect::Undecodable),
    };
    *room = room.saturating_sub(plain.bytes.len());
    result.map(|()| Cow::Owned(plain.bytes))
}

struct Plain {
    bytes: Vec<u8>,
    limit: usize,
}

impl Plain {
    fn read(&mut self, decoder: impl Read) -> Result<(), Defect> {
        let mut limited = decoder.take((self.limit - self.bytes.len()) as u64 + 1);
        limited.read_to_end(&mut self.bytes).map_err(|_| Defect::Undecodable)?;
        if self.bytes.len() > self.limit { Err(Defect::TooLarge) } else { Ok(()) }
    }

    fn zstd(&mut self, mut frames: &[u8]) -> Result<(), Defect> {
        while !frames.is_empty() {
            let decoder = ruzstd::decoding::StreamingDecoder::new(&mut frames);
            self.read(decoder.map_err(|_| Defect::Undecodable)?)?;
        }
        Ok(())
    }

    fn snappy(&mut self, packed: &[u8]) -> Result<(), Defect> {
        let Some(mut blocks) = packed.strip_prefix(XERIAL).and_then(|rest| rest.get(8..)) else {
            return self.snappy_block(packed);
        };
        while !blocks.is_empty() {
            let length = blocks.try_get_u32().map_err(|_| Defect::Undecodable)?;
            self.snappy_block(blocks.split_off(..length as usize).ok_or(Defect::Undecodable)?)?;
        }
        Ok(())
    }

    fn snappy_block(&mut self, block: &[u8]) -> Result<(), Defect> {
        let length = snap::raw::decompress_len(block).map_err(|_| Defect::Undecodable)?;
        let start = self.bytes.len();
        if length > self.limit - start {
            return Err(Defect::TooLarge);
        }
        self.bytes.resize(start + length, 0);
        let written = snap::raw::Decoder::new().decompress(block, &mut self.bytes[start..]);
        written.map(drop).map_err(|_| Defect::Undecodable)
    }
}
