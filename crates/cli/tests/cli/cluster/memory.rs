//! Requests leave the memory, and the page and the journal still have them.

use super::Cluster;
use super::client::Client;
use crate::folder::Folder;
use serde_json::Value;

#[test]
fn the_page_and_a_replay_get_the_requests_that_were_put_away() {
    let folder = Folder::with("a.hw", "topic orders replicas=[1,2,3]\n");
    let cluster = Cluster::start(&folder, &["a.hw", "--journal", "a.journal"]);
    let mut client = Client::new(&cluster, "idle");
    for written in [3, 6] {
        assert!(client.write(-1, 3));
        (0..500).for_each(|_| assert!(!client.fetch(written)));
        let (_, view) = cluster.ask(("GET", "view/800/all"), "", "");
        let view: Value = serde_json::from_str(&view).expect("it is JSON");
        let picture = view["cluster"].as_str().expect("it is text");
        assert!(picture.contains(&format!("{written} acknowledged")), "{}", view["notice"]);
    }
    assert_eq!(cluster.end().0, 0);
    assert!(folder.text("a.journal").len() > 300_000, "more than one chunk");
    folder.call(&["cluster", "--replay", "a.journal"], 0);
}
