//! A line that can't be read is no sign that a broker is down or missing.

use crate::{one_file, setup_of};
use highwater_import::{Problem, Setup};

const COMPOSE: &str = "\
x-node: &node
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@a:9093,2@b:9093,3@c:9093
services:
  a: { image: apache/kafka:4.1.1, environment: { <<: *node, KAFKA_NODE_ID: 1 } }
  b:
    image: apache/kafka:4.1.1
    environment:
      <<: *node
      KAFKA_NODE_ID: 2
";
const THIRD: &str =
    "  c: { image: apache/kafka:4.1.1, environment: { <<: *node, KAFKA_NODE_ID: 3 } }\n";

fn down(setup: &Setup) -> Vec<u32> {
    setup.nodes.iter().filter(|node| node.down.is_some()).map(|node| node.id.value).collect()
}

#[test]
fn no_broker_is_missing_whichever_line_is_skipped() {
    let whole = [COMPOSE, THIRD].concat();
    for damaged in 0..whole.lines().count() {
        let mut lines: Vec<String> = whole.lines().map(str::to_owned).collect();
        lines[damaged] = lines[damaged].replacen(':', ": ]", 1);
        let setup = one_file(&lines.join("\n"));
        assert!(down(&setup).is_empty(), "{}", lines[damaged]);
        let mut problems = setup.notes.iter().map(|note| &note.problem);
        assert!(!problems.any(|it| matches!(it, Problem::NoCoordinator { .. })), "{damaged}");
    }
}

#[test]
fn a_voter_is_down_only_if_its_service_is_known_not_to_start() {
    let stopped = [COMPOSE, &THIRD.replace("image", "scale: 0, image")].concat();
    assert_eq!(down(&one_file(&stopped)), [3]);
    for third in ["", &THIRD[..60], "  c: { extends: { file: other.yml, service: kafka } }\n"] {
        let setup = one_file(&[COMPOSE, third].concat());
        assert_eq!((setup.nodes.len(), down(&setup)), (3, vec![]), "{third}");
    }
    let spring = "spring.kafka.producer.acks: all\nother: ]\n";
    let files = vec![("a.yml".into(), stopped), ("b.yml".into(), spring.into())];
    assert_eq!(down(&setup_of(&files)), [3]);
}

#[test]
fn a_broker_in_sync_is_not_down_if_its_line_of_a_listing_is_skipped() {
    let listing = "Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\n\
        a:9092 (id: 1 rack: null) -> (\n";
    assert_eq!(down(&one_file(listing)), [2]);
    assert!(down(&one_file(&format!("{listing}b:9092 (id: ? rack: null) -> (\n"))).is_empty());
}
