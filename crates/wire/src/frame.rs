//! Frames: their lengths, their headers, and a guard for the codec.

use bytes::{Buf, BufMut, Bytes, BytesMut};
use highwater_sim::schedule::RequestKind;
use kafka_protocol::messages::{ApiKey, RequestHeader, ResponseHeader};
use kafka_protocol::protocol::buf::{ByteBuf, NotEnoughBytesError};
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion};
use std::ops::Range;

/// Kafka's `socket.request.max.bytes`.
const PRODUCE_MAX: usize = 100 << 20;
/// Any other request. Its names and subscriptions are kept for the whole run.
const OTHERS_MAX: usize = 4 << 20;
/// Bytes of numbers and lengths in one request. A fetch of 2,000 partitions has half as many.
const NUMBERS_MAX: usize = 128 << 10;

/// Why a connection is closed.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Closing {
    Tls,
    Sasl,
    TooLarge { size: usize, limit: usize },
    Unreadable,
    NotServed { request: String },
    VersionNotServed { request: String, version: i16, min: i16, max: i16 },
}

/// The length of the frame that begins with these bytes, without them.
///
/// # Errors
/// If no request begins like this.
pub fn frame_length(prefix: [u8; 4]) -> Result<usize, Closing> {
    match (prefix, u32::from_be_bytes(prefix) as usize) {
        ([0x16, 0x03, ..], _) => Err(Closing::Tls),
        (_, size) if size <= PRODUCE_MAX => Ok(size),
        // Text, as of HTTP, or a negative length.
        ([first, ..], _) if first.is_ascii_alphabetic() || first >= 0x80 => {
            Err(Closing::Unreadable)
        }
        (_, size) => Err(Closing::TooLarge { size, limit: PRODUCE_MAX }),
    }
}

/// `None` for a request that no script can name.
pub fn request_kind(frame: &[u8]) -> Option<RequestKind> {
    match ApiKey::try_from(i16::from_be_bytes(*frame.first_chunk()?)).ok()? {
        ApiKey::Produce => Some(RequestKind::Produce),
        ApiKey::OffsetCommit | ApiKey::TxnOffsetCommit => Some(RequestKind::Commit),
        ApiKey::Fetch => Some(RequestKind::Fetch),
        _ => None,
    }
}

/// A request that is read as far as its version.
pub(crate) struct Frame {
    pub key: ApiKey,
    pub version: i16,
    pub correlation: i32,
    rest: Guarded,
}

impl Frame {
    pub(crate) fn new(bytes: Bytes) -> Result<Frame, Closing> {
        let mut start = bytes.get(..8).ok_or(Closing::Unreadable)?;
        let key = ApiKey::try_from(start.get_i16()).map_err(|()| Closing::Unreadable)?;
        let (version, correlation) = (start.get_i16(), start.get_i32());
        if key != ApiKey::Produce && bytes.len() > OTHERS_MAX {
            return Err(Closing::TooLarge { size: bytes.len(), limit: OTHERS_MAX });
        }
        Ok(Frame { key, version, correlation, rest: Guarded { bytes, left: NUMBERS_MAX } })
    }

    /// The client's id and the request.
    pub(crate) fn decode<R: Decodable + HeaderVersion>(&mut self) -> Result<(String, R), Closing> {
        let header = RequestHeader::decode(&mut self.rest, R::header_version(self.version));
        let client = header.map_err(|_| Closing::Unreadable)?.client_id.unwrap_or_default();
        let request = R::decode(&mut self.rest, self.version).map_err(|_| Closing::Unreadable)?;
        Ok((client.to_string(), request))
    }
}

/// A response with its length and its header.
pub(crate) fn encode<R: Encodable + HeaderVersion>(
    response: &R,
    (correlation, version): (i32, i16),
) -> Result<Bytes, Closing> {
    let mut frame = BytesMut::with_capacity(16 + response.compute_size(version).unwrap_or(0));
    frame.put_u32(0);
    let header = ResponseHeader::default().with_correlation_id(correlation);
    let written = header.encode(&mut frame, R::header_version(version));
    // It fails where it would repeat a name that is too long for this version.
    written.and_then(|()| response.encode(&mut frame, version)).map_err(|_| Closing::Unreadable)?;
    let length = (frame.len() - 4) as u32;
    frame[..4].copy_from_slice(&length.to_be_bytes());
    Ok(frame.freeze())
}

/// The codec reserves memory for a list if the frame has a byte left for each element, though an
/// element takes a hundred. This shows it only [`NUMBERS_MAX`] bytes. Strings and records don't
/// count, because the codec only takes slices of them.
struct Guarded {
    bytes: Bytes,
    left: usize,
}

impl Buf for Guarded {
    fn remaining(&self) -> usize {
        self.bytes.len().min(self.left)
    }

    fn chunk(&self) -> &[u8] {
        &self.bytes[..self.remaining()]
    }

    fn advance(&mut self, count: usize) {
        self.left -= count;
        self.bytes.advance(count);
    }
}

impl ByteBuf for Guarded {
    fn peek_bytes(&mut self, range: Range<usize>) -> Bytes {
        self.bytes.slice(range)
    }

    fn get_bytes(&mut self, size: usize) -> Bytes {
        self.bytes.split_to(size)
    }

    fn try_get_bytes(&mut self, size: usize) -> Result<Bytes, NotEnoughBytesError> {
        self.bytes.try_get_bytes(size)
    }
}
