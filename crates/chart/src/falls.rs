//! Where a partition's committed line falls, and why.

use crate::claims::{Fall, FallCause};
use highwater_protocol::{Time, order};
use highwater_series::committed::{Tenure, floors, point_before, raised, tenure};
use highwater_sim::{PartitionHistory, Process};

/// In order of time.
pub(crate) fn of(partition: &PartitionHistory) -> Vec<Fall> {
    let marks = &partition.high_watermark;
    let floors = floors(partition, marks);
    let fall = |time: Time| {
        let (reached, from) = point_before(marks, time)?;
        let from = raised(from, &floors, Time(time.0 - 1));
        let to = Some(raised(marks.at(time)?, &floors, time)).filter(|to| *to < from)?;
        let Tenure { replica, since, is_unclean } = tenure(partition, time)?;
        let was_down = |from: Time| {
            let mut states = replica.states.iter().filter(|own| (from..time).contains(&own.0));
            states.any(|own| own.1.process == Process::Down)
        };
        let cause = match replica.log_end_offset.at(time) >= Some(from) {
            true if was_down(reached) => FallCause::Checkpoint,
            true => FallCause::EarlierMark,
            false if was_down(since) => FallCause::Restart,
            false if is_unclean => FallCause::UncleanElection,
            false => FallCause::ShorterLog,
        };
        Some(Fall { time, from, to, leader: replica.broker, cause })
    };
    let times = marks.falls().chain(floors.iter().map(|own| own.0));
    order::distinct(times).into_iter().filter_map(fall).collect()
}
