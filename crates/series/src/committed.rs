//! A partition's committed line, as clients can see it.
//!
//! A new leader often knows a lower high watermark than the old one did. Where clients aren't told
//! that one (R9.5), the line stays at the old one, as far as the new leader has the records.

use highwater_protocol::{Offset, Time, order};
use highwater_sim::{PartitionHistory, ReplicaHistory, Series};

/// The last leader up to an instant.
pub struct Tenure<'a> {
    pub replica: &'a ReplicaHistory,
    pub since: Time,
    pub is_unclean: bool,
}

pub fn tenure(partition: &PartitionHistory, time: Time) -> Option<Tenure<'_>> {
    let past = partition.changes_until(time);
    let leader = past.iter().rev().find_map(|own| own.2.registration.leader)?;
    let leads = |index: usize| past[index].2.registration.leader == Some(leader);
    let election = (1..past.len()).rfind(|index| leads(*index) && !leads(index - 1));
    let is_unclean = election.is_some_and(|index| {
        past[index].2.registration.is_elected_uncleanly(&past[index - 1].2.registration)
    });
    let since = past[election.unwrap_or(0)].0;
    Some(Tenure { replica: partition.replica(leader)?, since, is_unclean })
}

pub fn point_before(series: &Series, time: Time) -> Option<(Time, Offset)> {
    Some(series.get(series.count_until(Time(time.0.checked_sub(1)?)).checked_sub(1)?))
}

/// From when on the line of a series stays at least how high, in order of time. The series is the
/// partition's high watermark, or its last stable offset.
pub fn floors(partition: &PartitionHistory, series: &Series) -> Vec<(Time, Offset)> {
    let mut all: Vec<(Time, Offset)> = Vec::new();
    if !partition.hides_lower_mark || series.falls().next().is_none() {
        return all;
    }
    let cuts = partition.replicas.iter().flat_map(|own| &own.truncations).map(|own| own.0);
    let changes = partition.changes.iter().map(|own| own.0);
    // The last stable offset can stay lower for good if a marker was among the lost records.
    let marks = &partition.high_watermark;
    let above = (!std::ptr::eq(series, marks)).then(|| floors(partition, marks));
    let has_markers = |time: Time| {
        above.as_ref().is_none_or(|above| {
            let before = point_before(marks, time).map_or(0, |own| own.1);
            raised(0, above, time) >= raised(before, above, Time(time.0 - 1))
        })
    };
    for time in order::distinct(changes.chain(cuts).chain(series.falls())) {
        let held = all.last().map_or(0, |own| own.1);
        let floor = || {
            let ((reached, value), now) = (point_before(series, time)?, series.at(time)?);
            let told = Some(value.max(held)).filter(|told| *told > now && has_markers(time))?;
            let Tenure { replica, is_unclean, .. } = tenure(partition, time)?;
            // A replica from outside the ISR can have other records at the same offsets.
            let isr = &partition.change_at(reached)?.2.registration.isr;
            let has_same = !is_unclean || isr.contains(&replica.broker);
            Some(told.min(replica.log_end_offset.at(time)?)).filter(|own| has_same && *own > now)
        };
        all.extend(Some((time, floor().unwrap_or(0))).filter(|own| own.1 != held));
    }
    all
}

/// A value of a series as it is drawn, by the [`floors`] of that series.
pub fn raised(value: Offset, floors: &[(Time, Offset)], time: Time) -> Offset {
    floors.iter().rfind(|own| own.0 <= time).map_or(value, |own| own.1.max(value))
}

/// Where the line of a series is at an instant.
pub fn drawn(partition: &PartitionHistory, series: &Series, time: Time) -> Option<Offset> {
    Some(raised(series.at(time)?, &floors(partition, series), time))
}
