//! Notes taken during a run, from which the fate of each record is worked out later: when records
//! were acknowledged, and when logs lost them.

use super::program::Witness;
use highwater_protocol::{Event, FactId, NodeId, PartitionId, RecordBatch, Time};

#[derive(Clone, Debug, Default)]
pub(crate) struct Notes {
    /// In the order of the schedule.
    pub(crate) acknowledgements: Vec<Acknowledgements>,
    /// What logs lost, in order.
    pub(crate) removals: Vec<Removal>,
    pub(crate) program: Option<Box<dyn Witness>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Removal {
    /// What tells it: a truncation, a power loss, a disk replaced, a replica deleted.
    pub(crate) fact: FactId,
    pub(crate) time: Time,
    pub(crate) node: NodeId,
    pub(crate) partition: PartitionId,
    pub(crate) batch: RecordBatch,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Acknowledgement {
    pub(crate) time: Time,
    pub(crate) partition: PartitionId,
    pub(crate) first: u64,
    pub(crate) count: u64,
}

/// Acknowledgements of one producer in order of time, each as four differences to what is usual,
/// of seven bits a byte: about five bytes a batch.
#[derive(Clone, Debug, Default)]
pub(crate) struct Acknowledgements {
    bytes: Vec<u8>,
    time: Time,
    /// What the next one begins with, if nothing is unusual.
    next: u64,
}

impl Notes {
    pub(crate) fn new(producers: usize) -> Notes {
        Notes { acknowledgements: vec![Acknowledgements::default(); producers], ..Notes::default() }
    }

    #[inline(always)]
    pub(crate) fn note(&mut self, time: Time, producer: usize, event: &Event) {
        if let Event::Acknowledged { partition, first, count, .. } = *event {
            self.acknowledgements[producer].push(time, partition, first, count);
        }
    }
}

impl Acknowledgements {
    fn push(&mut self, time: Time, partition: PartitionId, first: u64, count: u32) {
        debug_assert!(time >= self.time, "time runs forward");
        self.write((time - self.time).0);
        self.write(u64::from(partition.0));
        let skipped = first.wrapping_sub(self.next) as i64;
        self.write((skipped << 1 ^ skipped >> 63) as u64);
        self.write(u64::from(count));
        (self.time, self.next) = (time, first + u64::from(count));
    }

    fn write(&mut self, mut value: u64) {
        while value >= 0x80 {
            self.bytes.push(value as u8 | 0x80);
            value >>= 7;
        }
        self.bytes.push(value as u8);
    }

    /// In bytes.
    pub(crate) fn len(&self) -> usize {
        self.bytes.len()
    }

    pub(crate) fn iter(&self) -> Reader<'_> {
        self.iter_from(Bookmark::default())
    }

    /// The notes from a bookmark on, in order of time.
    pub(crate) fn iter_from(&self, at: Bookmark) -> Reader<'_> {
        Reader { bytes: &self.bytes, at }
    }
}

/// A place from which reading can start.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Bookmark {
    byte: usize,
    time: Time,
    next: u64,
}

pub(crate) struct Reader<'a> {
    bytes: &'a [u8],
    /// Where the next one begins.
    pub(crate) at: Bookmark,
}

impl Reader<'_> {
    fn read(&mut self) -> Option<u64> {
        let (mut value, mut shift) = (0, 0);
        loop {
            let byte = self.bytes.get(self.at.byte)?;
            self.at.byte += 1;
            value |= u64::from(byte & 0x7f) << shift;
            shift += 7;
            if byte & 0x80 == 0 {
                return Some(value);
            }
        }
    }
}

impl Iterator for Reader<'_> {
    type Item = Acknowledgement;

    fn next(&mut self) -> Option<Acknowledgement> {
        let time = Time(self.at.time.0 + self.read()?);
        let partition = PartitionId(self.read()? as u16);
        let skipped = self.read()?;
        let skipped = (skipped >> 1) as i64 ^ -((skipped & 1) as i64);
        let first = self.at.next.wrapping_add(skipped as u64);
        let count = self.read()?;
        (self.at.time, self.at.next) = (time, first + count);
        Some(Acknowledgement { time, partition, first, count })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        /// Goal: whatever is written is read back.
        #[test]
        fn nothing_is_lost(batches in prop::collection::vec(
            (0..1_u64 << 40, any::<u16>(), 0..1_u64 << 62, any::<u32>()), 0..50)
        ) {
            let mut acknowledgements = Acknowledgements::default();
            let mut expected = Vec::new();
            let mut time = Time::ZERO;
            for (later, partition, first, count) in batches {
                time = Time(time.0 + later);
                let partition = PartitionId(partition);
                acknowledgements.push(time, partition, first, count);
                let count = u64::from(count);
                expected.push(Acknowledgement { time, partition, first, count });
            }
            prop_assert_eq!(acknowledgements.iter().collect::<Vec<_>>(), expected);
        }
    }

    #[test]
    fn what_is_usual_takes_little() {
        let mut acknowledgements = Acknowledgements::default();
        for i in 0..1_000 {
            acknowledgements.push(Time(i * 10_000), PartitionId(0), i * 10, 10);
        }
        assert!(acknowledgements.bytes.len() <= 5_000);
    }
}
