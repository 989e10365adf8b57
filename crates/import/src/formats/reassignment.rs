//! The JSON of `kafka-reassign-partitions`, alone or in that tool's output.

use super::listing::is_assignment;
use crate::allowed::{is_legal_topic, node_id};
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{Move, Place};
use crate::syntax::yaml::{self, Yaml};

/// False if the text has no such JSON.
pub(crate) fn read(text: &str, start: Place, reader: &mut Reader) -> bool {
    if !text.contains("\"partitions\"") {
        return false;
    }
    let before = reader.assignments.len();
    for (json, line) in objects(text).filter(|(json, _)| json.contains("\"partitions\"")) {
        let Ok(parsed) = yaml::parse(json, Place { line, ..start }) else { continue };
        let lists = parsed.documents.iter().filter_map(|document| document.get("partitions"));
        let partitions: Vec<&Yaml> = lists.flat_map(Yaml::items).collect();
        for partition in &partitions {
            match assignment(partition) {
                Some(assignment) => reader.assignments.push(assignment),
                None => reader.note(partition.place, Problem::UnreadableLine),
            }
        }
        if !partitions.is_empty() {
            parsed.problems.into_iter().for_each(|(place, problem)| reader.note(place, problem));
        }
    }
    reader.assignments.len() > before
}

/// Each object that starts a line, with the number of that line. The last may lack its end.
fn objects(text: &str) -> impl Iterator<Item = (&str, u32)> {
    let (mut lines, mut at) = ((1..).zip(text.split_inclusive('\n')), 0);
    std::iter::from_fn(move || {
        let (mut first, mut open) = (None, 0);
        for (number, line) in lines.by_ref() {
            if first.is_none() && line.trim_start().starts_with('{') {
                first = Some((at, number));
            }
            at += line.len();
            if first.is_some() {
                open += line.matches('{').count() as i64 - line.matches('}').count() as i64;
                if open <= 0 {
                    break;
                }
            }
        }
        first.map(|(start, number)| (&text[start..at], number))
    })
}

fn assignment(json: &Yaml) -> Option<Move> {
    let ids = json.get("replicas")?.items().iter().map(|id| node_id(id.text()?));
    Some(Move {
        topic: json.text_at("topic").filter(|name| is_legal_topic(name))?.to_owned(),
        partition: node_id(json.text_at("partition")?)?,
        replicas: ids.collect::<Option<Vec<u32>>>().filter(|ids| is_assignment(ids))?,
        place: json.place,
    })
}
