//! A script about one partition and one failure.

use super::actions::take_down;
use super::cluster::{self, named};
use super::lines::Lines;
use super::selection::Selection;
use super::topics::list;
use crate::setup::{Node, Origin, Roles, Setting, Setup};
use highwater_protocol::internal::TopicRole;
use highwater_scenario::ast::Value;
use highwater_scenario::keys::{self, Typed};
use highwater_words::{Lang, texts};

/// What a failover or an ISR's shrinking may take beyond its timeout, in seconds.
const MARGIN: u64 = 11;

/// Nodes have their real ids here.
pub(crate) struct Story<'a> {
    pub title: &'a str,
    /// Stands above the topic.
    pub comment: Option<String>,
    pub topic: (&'a str, Origin),
    /// The leader first.
    pub replicas: (Vec<u32>, Origin),
    pub settings: Vec<Setting>,
    pub producer: (Vec<Setting>, Origin),
    /// If the topic is an internal one, the replicas of a topic that a group reads, or that
    /// transactions write to. They stay up.
    pub clients_use: Vec<u32>,
    /// Brokers that run, but are out of sync.
    pub lagging: Vec<u32>,
    /// Nodes that are down before the failure.
    pub down: Vec<u32>,
    /// Followers that lack the last records when the leader fails.
    pub behind: Vec<u32>,
    pub failing: Vec<u32>,
    /// Whether ZooKeeper fails with them.
    pub zookeeper_fails: bool,
    /// Where the partition is reassigned to, if anywhere.
    pub target: Vec<u32>,
}

/// `setup` has only nodes.
pub(crate) fn story(setup: &Setup, story: &Story, lang: Lang) -> String {
    let selection = Selection::of(setup);
    let write = |lines: &mut Lines| {
        lines.retitle(story.title);
        cluster::write(&selection, lines);
        lines.blank();
        story.comment.iter().for_each(|comment| lines.comment(comment));
        let ((name, origin), (ids, placed)) = (story.topic, &story.replicas);
        let replicas = Setting::new("replicas", list(&selection, ids), *placed);
        let settings = [&[replicas], &story.settings[..]].concat();
        lines.statement(&format!("topic {name}"), origin, settings);
        let role = TopicRole::of_name(name).filter(|_| !story.clients_use.is_empty());
        if role.is_some() {
            let replicas = list(&selection, &story.clients_use);
            lines.line(&format!("topic events replicas={replicas}"), [Origin::Assumed]);
        }
        let (settings, origin) = &story.producer;
        let rate = Setting::new("rate", "100/s", *origin);
        let (id, reader) = match role {
            Some(TopicRole::Offsets) => (None, " group.id=app commit=after"),
            Some(TopicRole::Transactions) => (Some("app"), " isolation.level=read_committed"),
            None => (None, ""),
        };
        let id = id.map(|id| Setting::new("transactional.id", id, Origin::Assumed));
        lines.statement("producer app", *origin, [settings, id.as_slice(), &[rate]].concat());
        lines.line(&format!("consumer reader{reader}"), [Origin::Assumed]);
        lines.blank();
        write_actions(story, &selection, lines, lang);
    };
    super::compose(setup, lang, &write).text
}

fn write_actions(story: &Story, selection: &Selection, lines: &mut Lines, lang: Lang) {
    let (t, setup) = (texts(lang).drill, lines.setup);
    let nodes =
        |ids: &[u32]| -> Vec<&Node> { ids.iter().filter_map(|id| setup.node(*id)).collect() };
    let brokers = |ids: &[u32]| named("broker", ids.iter().map(|id| selection.ids[id]));
    let sessions = ["broker.session.timeout.ms", "zookeeper.session.timeout.ms"];
    let has_zookeeper = !setup.is_kraft();
    let failover = seconds(setup, sessions[usize::from(has_zookeeper)]) + MARGIN;
    let mut now = 1;
    for (index, id) in story.lagging.iter().enumerate() {
        let others = story.replicas.0.iter().copied().filter(|other| other != id);
        let others = brokers(&others.collect::<Vec<u32>>());
        lines.plain(&format!("at {now}s cut {} <-> {others}", brokers(&[*id])), t.is_out_of_sync);
        // The first one misses records that the others still get.
        if index == 0 || index + 1 == story.lagging.len() {
            now += seconds(setup, "replica.lag.time.max.ms") * 3 / 2 + MARGIN;
        }
    }
    if !story.down.is_empty() {
        // A controlled shutdown causes no outage of its own, but needs the controllers.
        let down = nodes(&story.down);
        let verb = if down.iter().all(|node| node.roles.value == Roles::Broker) {
            "stop"
        } else {
            "crash"
        };
        for line in take_down(&format!("at {now}s {verb}"), &down, selection) {
            lines.plain(&line, t.is_down_already);
        }
        now += failover;
    }
    now = now.max(10);
    if !story.behind.is_empty() {
        let link = format!("{} -> {}", brokers(&story.behind), brokers(&story.replicas.0[..1]));
        lines.plain(&format!("at {}s slow {link} latency=1s for 1s", now - 1), t.is_behind);
    }
    if !story.target.is_empty() {
        let target = list(selection, &story.target);
        lines.plain(&format!("at {now}s reassign {}/0 {target}", story.topic.0), "");
    }
    let zookeeper = story.zookeeper_fails.then(|| format!("at {now}s crash zookeeper"));
    let crashes = take_down(&format!("at {now}s crash"), &nodes(&story.failing), selection);
    for line in zookeeper.into_iter().chain(crashes) {
        lines.plain(&format!("{line} for {}s", 2 * failover), "");
    }
    lines.plain(&format!("run {}s", now + 3 * failover), "");
}

/// The longest value of a timeout in the cluster, rounded up.
fn seconds(setup: &Setup, name: &str) -> u64 {
    let Some(key) = keys::find(name) else { return 0 };
    let value =
        |node| setup.setting(node, name).map_or(setup.kafka.value.default_of(key), |it| &it.value);
    let seconds = |value: &str| match keys::read_value(key.kind, &Value::Word(value.to_owned())) {
        Some(Typed::Time(time)) => time.0.div_ceil(1_000_000).min(3_600),
        _ => 0,
    };
    setup.nodes.iter().map(value).map(seconds).max().unwrap_or(0)
}
