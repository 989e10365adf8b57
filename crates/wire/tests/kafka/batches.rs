//! Batches that are written byte by byte, so that they can be wrong.

use bytes::{BufMut, Bytes};
use std::io::Write;

/// The time of day at which a probe begins, in milliseconds since 1970.
pub(crate) const TODAY: i64 = 1_800_000_000_000;

/// Equal records without headers.
#[derive(Clone, Copy)]
pub(crate) struct Records {
    pub count: i32,
    /// The count in the header.
    pub claimed: i32,
    pub has_key: bool,
    /// Bytes of a value.
    pub size: usize,
    /// The first timestamp, and the distance to each next one.
    pub at: i64,
    pub step: i64,
    /// Its id and epoch, and the first sequence.
    pub producer: (i64, i16, i32),
    pub attributes: i16,
    pub compress: fn(&[u8]) -> Vec<u8>,
}

fn varint(out: &mut Vec<u8>, number: i64) {
    let mut rest = ((number << 1) ^ (number >> 63)).cast_unsigned();
    while rest > 0x7f {
        out.push(rest as u8 | 0x80);
        rest >>= 7;
    }
    out.push(rest as u8);
}

fn field(out: &mut Vec<u8>, bytes: Option<&[u8]>) {
    varint(out, bytes.map_or(-1, |it| it.len() as i64));
    out.extend(bytes.unwrap_or_default());
}

impl Records {
    pub(crate) const fn of(count: i32) -> Records {
        Records {
            count,
            claimed: count,
            has_key: false,
            size: 1,
            at: TODAY,
            step: 0,
            producer: (-1, -1, -1),
            attributes: 0,
            compress: <[u8]>::to_vec,
        }
    }

    pub(crate) fn gzip(self) -> Records {
        let compress = |plain: &[u8]| {
            let mut encoder = flate2::write::GzEncoder::new(Vec::new(), Default::default());
            encoder.write_all(plain).and_then(|()| encoder.finish()).expect("it is in memory")
        };
        Records { attributes: 1, compress, ..self }
    }

    pub(crate) fn bytes(self) -> Bytes {
        let mut plain = Vec::new();
        for index in 0..i64::from(self.count) {
            let mut record = vec![0];
            varint(&mut record, index * self.step);
            varint(&mut record, index);
            field(&mut record, self.has_key.then_some(&b"key"[..]));
            field(&mut record, Some(&vec![b'x'; self.size]));
            record.push(0);
            field(&mut plain, Some(&record));
        }
        let (mut checked, mut header) = (Vec::new(), vec![0; 8]);
        checked.put_i16(self.attributes);
        checked.put_i32(self.claimed - 1);
        checked.put_i64(self.at);
        checked.put_i64(self.at + self.step * i64::from(self.claimed - 1));
        checked.put_i64(self.producer.0);
        checked.put_i16(self.producer.1);
        checked.put_i32(self.producer.2);
        checked.put_i32(self.claimed);
        checked.extend((self.compress)(&plain));
        header.put_u32(checked.len() as u32 + 9);
        header.put_i32(-1);
        header.put_u8(2);
        header.put_u32(crc_fast::crc32_iscsi(&checked));
        [header, checked].concat().into()
    }
}
