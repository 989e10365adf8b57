//! The topics that are judged, each with the settings that hold for it.

use crate::allowed::AUTO_CREATE;
use crate::note::Problem;
use crate::paths;
use crate::setup::*;
use highwater_protocol::group::OFFSETS_TOPIC;
use highwater_scenario::keys;
use std::borrow::Cow;

const TRANSACTIONS: &str = "__transaction_state";
const TRANSACTION_MIN_ISR: &str = "transaction.state.log.min.isr";
/// Kafka's default for both of its own topics.
const INTERNAL_PARTITIONS: u32 = 50;

/// What a topic is for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Role {
    Data,
    Offsets,
    Transactions,
}

impl Role {
    /// The setting that gives a new topic its number of replicas.
    pub(crate) fn factor_setting(self) -> &'static str {
        match self {
            Role::Data => "default.replication.factor",
            Role::Offsets => "offsets.topic.replication.factor",
            Role::Transactions => "transaction.state.log.replication.factor",
        }
    }

    /// The same for its `min.insync.replicas`.
    pub(crate) fn minimum_setting(self) -> &'static str {
        if self == Role::Transactions { TRANSACTION_MIN_ISR } else { MIN_ISR }
    }
}

pub(crate) struct Subject<'a> {
    pub topic: Cow<'a, Topic>,
    pub role: Role,
    /// Its `min.insync.replicas`.
    pub minimum: Setting,
    pub unclean: Setting,
    /// The producers that write to it with `acks=0` or `acks=1`.
    pub weak: Vec<&'a Client>,
    /// How many of its partitions the files don't place.
    pub unplaced: u64,
    /// Whether Kafka refuses to create it, for lack of brokers.
    pub is_impossible: bool,
}

impl Subject<'_> {
    pub(crate) fn minimum(&self) -> usize {
        self.minimum.number().map_or(1, |minimum| minimum as usize)
    }

    pub(crate) fn is_unclean(&self) -> bool {
        self.unclean.value.eq_ignore_ascii_case("true")
    }

    /// Whether it stands for the topics that will be created with the cluster's defaults.
    pub(crate) fn is_default(&self) -> bool {
        self.role == Role::Data && self.topic.origin == Origin::Assumed
    }
}

pub(crate) fn all(setup: &Setup) -> Vec<Subject<'_>> {
    let defaults = [MIN_ISR, UNCLEAN].map(|name| server_setting(setup, name));
    let weak: Vec<&Client> = setup.clients.iter().filter(|client| is_weak(client)).collect();
    let internal = [Role::Offsets, Role::Transactions].map(|role| internal(setup, role));
    let topics = setup.topics.iter().map(Cow::Borrowed);
    let others = future(setup).into_iter().chain(internal.into_iter().flatten());
    let topics = topics.chain(others.map(Cow::Owned));
    let brokers = setup.brokers().count();
    topics.map(|topic| subject(setup, topic, &defaults, &weak, brokers)).collect()
}

/// What a broker makes of a topic that the files don't have, as soon as a client asks for it.
fn future(setup: &Setup) -> Option<Topic> {
    let home = setup.home.filter(|home| home.notation != Notation::Script)?;
    let folder = |place: Place| paths::folder(&setup.files[place.file].name);
    let is_near = |place: Place| paths::is_within(&folder(place), &folder(home.place));
    let is_off = setup.brokers().all(|it| setup.setting(it, AUTO_CREATE).is_some());
    let stands_in = |topic: &Topic| match topic.origin.place() {
        None => true,
        Some(place) => is_off && !topic.is_internal() && is_near(place),
    };
    let factor = server_setting(setup, Role::Data.factor_setting());
    // A topic that a client names is such a topic already.
    let has_default =
        |it: &Topic| it.partitions.is_empty() && it.replication_factor.origin == factor.origin;
    if setup.topics.iter().any(|topic| {
        stands_in(topic) || has_default(topic) && topic.settings.iter().next().is_none()
    }) {
        return None;
    }
    let factor = factor.origin.of(u32::try_from(factor.number()?).ok()?.max(1));
    Some(Topic::new("events", Origin::Assumed, [Origin::Default("Kafka").of(1), factor]))
}

fn subject<'a>(
    setup: &Setup,
    topic: Cow<'a, Topic>,
    defaults: &[Setting; 2],
    weak: &[&'a Client],
    brokers: usize,
) -> Subject<'a> {
    let role = match &*topic.name {
        OFFSETS_TOPIC => Role::Offsets,
        TRANSACTIONS => Role::Transactions,
        _ => Role::Data,
    };
    let own = |name| topic.settings.get(name).filter(|_| is_in_release(setup, name));
    let [minimum, unclean] = defaults.each_ref().map(|it| own(it.name).unwrap_or(it).clone());
    let writes = |client: &&Client| match &client.topic {
        Some(named) => named.value == topic.name,
        None => !topic.is_internal(),
    };
    let weak = weak.iter().copied().filter(writes).collect();
    // Of a listing that was cut short, only the lines that are there count.
    let counted = topic.partition_count.origin.place();
    let is_listed = counted.is_some_and(|at| setup.files[at.file].format == Some(Format::Listing));
    let unplaced = match topic.partitions.len() as u64 {
        1.. if is_listed => 0,
        placed => u64::from(topic.partition_count.value).saturating_sub(placed),
    };
    let is_too_wide = unplaced > 0 && topic.replication_factor.value as usize > brokers;
    let is_impossible = is_too_wide
        && match role {
            Role::Data => !is_listed,
            Role::Offsets => has_no_coordinator(setup),
            Role::Transactions => true,
        };
    Subject { topic, role, minimum, unclean, weak, unplaced, is_impossible }
}

fn has_no_coordinator(setup: &Setup) -> bool {
    setup.has_note(|it| matches!(it, Problem::NoCoordinator { .. }))
}

/// The brokers that `__consumer_offsets` needs, if the files show fewer but there may be more.
pub(crate) fn brokers_for_groups(setup: &Setup) -> Option<u64> {
    let factor = server_setting(setup, Role::Offsets.factor_setting()).number()?;
    let is_open = setup.home.is_some() && !has_no_coordinator(setup);
    let is_strict = setup.kafka.value.features().offsets_topic_needs_its_replicas;
    (is_open && is_strict && factor > setup.brokers().count() as u64).then_some(factor)
}

pub(crate) fn is_weak(client: &Client) -> bool {
    client.settings.get("acks").is_some_and(|it| ["0", "1"].contains(&&*it.value))
}

/// The value that counts for the cluster. If the nodes differ, it is the worst: the highest, but
/// the lowest of replication factors that are all possible, since any node may create the topic.
pub(crate) fn server_setting(setup: &Setup, name: &'static str) -> Setting {
    let kafka = setup.kafka.value;
    // R6.14, R6.29
    let is_controllers =
        name == UNCLEAN || name == MIN_ISR && kafka.features().eligible_leader_replicas;
    let described = |node: &&Node| node.is_described;
    let mut nodes: Vec<&Node> = setup.controllers().filter(described).collect();
    if nodes.is_empty() || !is_controllers {
        nodes = setup.brokers().filter(described).collect();
    }
    let values = nodes.iter().filter_map(|node| setup.setting(node, name));
    let highest =
        values.rev().max_by_key(|it| (it.number(), it.value.eq_ignore_ascii_case("true")));
    let default = || default_setting(setup, name);
    let set = highest.or(setup.cluster.get(name)).filter(|_| is_in_release(setup, name));
    let Some(set) = set else { return default() };
    let is_possible = set.number().is_some_and(|it| it <= setup.brokers().count() as u64);
    if name.ends_with("replication.factor") && is_possible {
        let each = nodes.iter().map(|node| setup.setting(node, name).cloned());
        let each = each.map(|own| own.unwrap_or_else(default));
        if let Some(lowest) =
            each.filter(|it| it.number() < set.number()).min_by_key(Setting::number)
        {
            return lowest;
        }
    }
    set.clone()
}

/// Kafka's own value for a server's factor, minimum or unclean elections.
pub(crate) fn default_setting(setup: &Setup, name: &'static str) -> Setting {
    let value = match name {
        MIN_ISR | UNCLEAN => keys::find(name).map_or("", |key| setup.kafka.value.default_of(key)),
        TRANSACTION_MIN_ISR => "2",
        _ if name == Role::Data.factor_setting() => "1",
        _ => "3",
    };
    let origin = if setup.home.is_some() { Origin::Default("Kafka") } else { Origin::Assumed };
    Setting::new(name, value, origin)
}

fn is_in_release(setup: &Setup, name: &str) -> bool {
    keys::find(name).is_none_or(|key| setup.kafka.value.has(key))
}

/// One of Kafka's own topics as the brokers' settings would create it, unless the files have the
/// topic itself or lack those settings.
fn internal(setup: &Setup, role: Role) -> Option<Topic> {
    let (name, of_client) = match role {
        Role::Offsets => (OFFSETS_TOPIC, "group.id"),
        _ => (TRANSACTIONS, "transactional.id"),
    };
    let factor = server_setting(setup, role.factor_setting());
    let value = u32::try_from(factor.number()?).unwrap_or(u32::MAX).max(1);
    let is_used = setup.clients.iter().any(|client| client.settings.get(of_client).is_some());
    let is_meant = match (setup.home?.notation, role) {
        (_, Role::Offsets) if brokers_for_groups(setup).is_some() => false,
        _ if is_used => true,
        (Notation::Script, _) => factor.origin.place().is_some(),
        (_, Role::Offsets) => true,
        // Without transactions, nobody misses a topic that can't be created.
        _ => value as usize <= setup.brokers().count(),
    };
    let since = if role == Role::Offsets { (0, 8, 2) } else { (0, 11, 0) };
    let is_there = setup.topics.iter().any(|topic| topic.name == name);
    if !is_meant || is_there || setup.kafka.value.version() < since {
        return None;
    }
    let mut settings = Settings::default();
    if role == Role::Transactions {
        // `TransactionStateManager.transactionTopicConfigs`
        let minimum = server_setting(setup, TRANSACTION_MIN_ISR);
        settings.set(Setting { name: MIN_ISR, ..minimum });
        settings.set(Setting::new(UNCLEAN, false, Origin::Default("Kafka")));
    }
    let given = setup.brokers().find_map(|it| setup.setting(it, "offsets.topic.num.partitions"));
    let given = given.filter(|_| role == Role::Offsets);
    let count = given.and_then(|it| u32::try_from(it.number()?).ok());
    let origin = Origin::Default("Kafka");
    let counts = [origin.of(count.unwrap_or(INTERNAL_PARTITIONS)), factor.origin.of(value)];
    Some(Topic { settings, ..Topic::new(name, origin, counts) })
}
