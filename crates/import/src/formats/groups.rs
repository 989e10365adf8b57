//! The output of `kafka-consumer-groups --describe`.

use crate::allowed::is_legal_topic;
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{Client, ClientKind, GroupOffset, Origin, Place, Setting, Settings};
use crate::syntax::lines;
use std::collections::BTreeSet;

/// False if the text has no row of such a table.
pub(crate) fn read(text: &str, start: Place, reader: &mut Reader) -> bool {
    let (mut has_groups, mut consumers) = (None, BTreeSet::new());
    for (place, line) in lines(text, start) {
        let cells: Vec<&str> = line.split_whitespace().take(8).collect();
        let is =
            |at: usize, name| cells.get(at).is_some_and(|cell| cell.eq_ignore_ascii_case(name));
        if let Some(at) = (0..2).find(|at| is(*at, "TOPIC") && is(at + 1, "PARTITION")) {
            let columns = (at + 2..at + 4).find(|at| is(*at, "CURRENT-OFFSET"));
            has_groups = columns.map(|offsets| (at, offsets));
            continue;
        }
        let Some((topic, offsets)) = has_groups else { continue };
        let Some(offset) = row(&cells, topic, offsets, place) else {
            // Sentences stand between the tables.
            if cells.get(topic + 1).is_some_and(|cell| cell.parse::<u32>().is_ok()) {
                reader.note(place, Problem::UnreadableLine);
            }
            continue;
        };
        let origin = Origin::File(place);
        let count = &mut reader.topic(&offset.topic, origin).partition_count;
        if !matches!(count.origin, Origin::File(_)) && count.value <= offset.partition {
            *count = Origin::Inferred(place).of(offset.partition + 1);
        }
        if consumers.insert((offset.group.clone(), offset.topic.clone())) {
            let mut settings = Settings::default();
            settings.set(Setting::new("group.id", offset.group.as_deref().unwrap_or(""), origin));
            let topic = Some(origin.of(offset.topic.clone()));
            reader.clients.push(Client { kind: ClientKind::Consumer, origin, topic, settings });
        }
        reader.offsets.push(offset);
    }
    !consumers.is_empty()
}

/// `topic` and `offsets` are the indices of these columns.
fn row(cells: &[&str], topic: usize, offsets: usize, place: Place) -> Option<GroupOffset> {
    let offset = |at: usize| match *cells.get(at)? {
        "-" | "unknown" => Some(None),
        number => number.parse().ok().map(Some),
    };
    Some(GroupOffset {
        group: cells.first().filter(|_| topic > 0).map(|group| (*group).to_owned()),
        topic: (*cells.get(topic).filter(|name| is_legal_topic(name))?).to_owned(),
        partition: cells.get(topic + 1)?.parse::<i32>().ok()?.try_into().ok()?,
        committed: offset(offsets)?,
        log_end: offset(offsets + 1)?,
        place,
    })
}
