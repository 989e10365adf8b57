//! Every label of the cluster's picture explains itself.

use crate::examples::labels;
use crate::fitted::hard_cases;
use crate::{LANGUAGES, Ran, run};
use highwater_chart::{
    ClusterPicture, Focus, Lang, Motion, Node, Rect, RenderedCluster, Term, first_partition,
};
use highwater_protocol::Time;
use highwater_scenario::presets;

fn scenes(run: &Ran, times: &[Time]) -> Vec<RenderedCluster> {
    let partition = run.charts().worst().unwrap_or(first_partition(run.history()));
    let views = [false, true].into_iter().filter(|it| !it || ClusterPicture::has_overview(run));
    let show =
        |is_whole| ClusterPicture::new(&run.analysis, Focus { partition, is_whole }, Lang::En);
    let pictures = Vec::from_iter(views.filter_map(show).map(|it| it.with_controls(true)));
    let mut all = Vec::new();
    for time in times {
        for picture in &pictures {
            let render = |size| picture.render(run, *time, size, &Motion::Paused, false);
            all.extend([(918, 340), (366, 260)].map(render));
        }
    }
    all
}

/// Each text with what a page says when its middle is pointed at. Buttons are left out.
fn explained(scene: &RenderedCluster) -> Vec<(String, Option<Term>)> {
    let is_button = |at: &Rect| {
        let mut under = scene.targets.iter().filter(|it| it.rect.contains(at));
        under.any(|it| matches!(it.node, Node::Crash(_) | Node::Start(_) | Node::Send(_)))
    };
    let mut parts = scene.svg.split("<g class=\"f-trip\" transform=\"translate(");
    let mut all = labels(parts.next().unwrap());
    for trip in parts {
        let (x, y) = trip.split_once(')').unwrap().0.split_once(' ').unwrap();
        let (x, y): (f64, f64) = (x.parse().unwrap(), y.parse().unwrap());
        let moved = |own: Rect| Rect { x: own.x + x, y: own.y + y, ..own };
        all.extend(labels(trip).into_iter().map(|it| (it.0, moved(it.1), it.2)));
    }
    let each = all.into_iter().filter_map(|label| {
        let (x, y) = (label.1.x + label.1.width / 2.0, label.1.y + label.1.height / 2.0);
        let at = Rect { x, y, ..Rect::default() };
        let term = scene.terms.iter().rfind(|it| it.1.contains(&at)).map(|it| it.0);
        (!is_button(&at)).then_some((label.0, term))
    });
    each.collect()
}

#[test]
fn no_label_lacks_an_explanation() {
    let (mut lacking, mut terms) = (Vec::new(), Vec::new());
    for (name, script) in presets::all().iter().map(|it| (it.id, it.script())).chain(hard_cases()) {
        let run = run(script);
        let times = [1, 2, 3, 4, 5].map(|part| Time(run.now().0 * part / 5));
        for (text, term) in scenes(&run, &times).iter().flat_map(explained) {
            lacking.extend(term.is_none().then(|| format!("{name}: {text}")));
            terms.extend(term.filter(|term| !terms.contains(term)));
        }
    }
    assert_eq!(lacking, [""; 0]);
    assert!(terms.len() > 45, "{terms:?}");
}

#[test]
fn each_term_has_a_meaning_of_its_own() {
    for lang in LANGUAGES {
        let all =
            std::collections::BTreeSet::from_iter(Term::ALL.iter().map(|it| it.meaning(lang).0));
        assert_eq!(all.len(), Term::ALL.len());
    }
}

#[test]
fn the_two_committed_offsets_are_explained_apart() {
    let run = run("topic orders replicas=[1,2,3]\nproducer web acks=1 rate=2/s\n\
        consumer a group.id=app\nat 12s crash broker 1\nrun 23s");
    let all = explained(&scenes(&run, &[Time(15_000_000)])[0]);
    for (words, term) in [
        ("committed offset", Term::CommittedOffset),
        ("high watermark", Term::HighWatermark),
        ("lag ", Term::Lag),
        ("still the leader", Term::NoLeader),
        ("session ends", Term::Session),
        ("acks=1", Term::Acks),
        ("Group app", Term::Group),
    ] {
        let found = all.iter().find(|it| it.0.contains(words));
        assert_eq!(found.and_then(|it| it.1), Some(term), "{words} in {all:?}");
    }
}
