//! What the page draws doesn't grow with the script.

use super::reader::{Reader, outline, rows};
use crate::msg::{Msg, TourMove};
use crate::view::{MenuOf, Picks, Problems, Query, Tour, View};
use highwater_protocol::Time;

const CLUSTER: &str = "topic orders replicas=[1,2,3]\nproducer web rate=2/s\nrun 10s\n";

fn with_lines(count: usize, line: impl Fn(usize) -> String) -> String {
    (1..=count).fold(CLUSTER.to_owned(), |text, number| text + &line(number) + "\n")
}

fn problems(text: String) -> (Reader, Problems) {
    let mut reader = Reader::at(CLUSTER, 0);
    reader.send(Msg::Text(text));
    let View::Problems(found) = reader.view(Query::Problems) else { panic!("no problems") };
    (reader, found)
}

fn tour(reader: &Reader) -> Tour {
    let View::Tour(tour) = reader.view(Query::Tour) else { panic!("no tour") };
    tour
}

#[test]
fn the_first_problems_are_listed_and_the_rest_counted() {
    let (reader, found) = problems(with_lines(3_000, |_| "at 5s crsh broker 1".into()));
    assert_eq!((found.list.len(), found.count(), found.list[0].line), (100, 3_000, 4));
    let View::Outline(outline) = reader.view(Query::Outline) else { panic!("no outline") };
    assert_eq!(outline.plain.expect("no editor has come").0.matches("<div>").count(), 201);
}

#[test]
fn an_error_is_listed_behind_any_number_of_warnings() {
    let late = with_lines(1_500, |number| format!("at {}s note \"Late\"", 10 + number));
    let (reader, found) = problems(late + "at 1s note \"A\"\nat 1s note \"B\"\n");
    assert!(!reader.0.script.runs());
    assert_eq!((found.list.len(), found.count()), (100, 1_501));
    assert_eq!(found.list.iter().find(|it| it.error).map(|it| it.line), Some(1_505));
}

#[test]
fn only_nearby_notes_are_laid_out_and_each_can_be_reached() {
    let mut reader = Reader::at(&with_lines(2_000, |it| format!("at {it}ms note \"N\"")), 1);
    let label = |reader: &Reader| {
        let tour = tour(reader);
        assert_eq!(tour.stops.len(), 50);
        tour.stops[tour.shown.expect("it is at a note")].label.clone()
    };
    assert_eq!(label(&reader), "Note 1,000 of 2,000, at 1.0 s");
    (0..60).for_each(|_| reader.send(Msg::Tour(TourMove::Back)));
    assert!(label(&reader).starts_with("Note 940 of 2,000"));

    let mut reader = Reader::at(&reader.0.text, 5);
    assert!(tour(&reader).hint.ends_with("Only the nearest 50 of 2,000 notes are marked."));
    reader.send(Msg::Tour(TourMove::Go));
    assert_eq!(reader.0.watching.until.unwrap_or(reader.0.time), Time(1_000));
}

#[test]
fn the_list_of_faults_in_one_place_counts_the_rest() {
    let reader = Reader::at(&with_lines(300, |it| format!("at {it}ms elect preferred")), 1);
    let listed = outline(&rows(&reader.0, MenuOf::Bundle((4..304).collect()), Picks::new()), "");
    assert_eq!((listed.len(), &*listed[51]), (52, "250 more not shown"));
}
