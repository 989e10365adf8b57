//! What things are called: the script's names, found by the history's numbers.

use highwater_protocol::group::GroupId;
use highwater_protocol::message::ElectionType;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::throttle::{Throttle, written};
use highwater_protocol::{Micros, NodeId, PartitionId, Period, TopicId};
use highwater_sim::schedule::{
    self, ACTIVE_CONTROLLER, Action, Client, ClientVerb, Endpoint, LinkSpec, ProgramAction, Rack,
    Role,
};
use highwater_sim::{History, Run, Schedule};
use highwater_words::{ChartTexts, Lang};

#[derive(Clone, Copy)]
pub(crate) struct Names<'a> {
    pub history: &'a History,
    pub schedule: &'a Schedule,
    pub words: &'static ChartTexts,
}

impl<'a> Names<'a> {
    pub(crate) fn of(run: &'a Run, lang: Lang) -> Names<'a> {
        Names {
            history: run.history(),
            schedule: run.schedule(),
            words: highwater_words::chart(lang),
        }
    }

    /// Whether the run has consumer groups. "Committed" alone could then mean records or offsets.
    pub(crate) fn has_groups(&self) -> bool {
        !self.history.groups.is_empty() || !self.history.program.commits.is_empty()
    }

    /// A topic's name: those of the start come first, then those created, in order.
    pub(crate) fn topic(&self, topic: TopicId) -> &'a str {
        self.schedule.topic_name(topic)
    }

    /// `orders/0`.
    pub(crate) fn partition(&self, partition: PartitionId) -> String {
        let found = self.history.partition(partition);
        found.map_or_else(|| "?".to_string(), |p| format!("{}/{}", self.topic(p.topic), p.index))
    }

    /// A real program has the index after the producers'.
    pub(crate) fn producer(&self, index: usize) -> &'a str {
        self.schedule.producers.get(index).map_or(self.program(), |p| &p.name)
    }

    pub(crate) fn role(&self, role: &Role) -> &'static str {
        match role {
            Role::Leader { .. } => self.words.name_leader,
            Role::Follower { .. } => self.words.name_follower,
            Role::Coordinator(_) => self.words.name_coordinator,
        }
    }

    pub(crate) fn consumer(&self, index: usize) -> &'a str {
        self.schedule.consumers.get(index).map_or("?", |c| &c.name)
    }

    pub(crate) fn group(&self, index: usize) -> &'a str {
        self.schedule.group_name(GroupId(index as u16))
    }

    /// A consumer by its index, or a group by its index after the consumers'.
    pub(crate) fn reader(&self, index: usize) -> &'a str {
        let group = index.checked_sub(self.schedule.consumers.len());
        group.map_or_else(|| self.consumer(index), |group| self.group(group))
    }

    /// An action as a short sentence without full stop, and in as few words as possible. `more` are
    /// brokers that the same is done to.
    pub(crate) fn action(&self, action: &Action, more: &[NodeId]) -> [String; 2] {
        use Action::*;
        let words = self.words;
        type Text = fn(&ChartTexts, &str) -> String;
        let named = |text: Text, name: String| [text(words, &name), name];
        let node = |text: Text, node: &NodeId| named(text, self.nodes(*node, more));
        let with = |text: fn(&ChartTexts, &str, &str) -> String, node: &NodeId, value: String| {
            let name = self.nodes(*node, &[]);
            [text(words, &name, &value), name]
        };
        match action {
            Crash(id) => node(ChartTexts::crash, id),
            PowerLoss(id) => node(ChartTexts::power_loss, id),
            LoseTail { node: id, .. } => node(ChartTexts::lose_tail, id),
            DeleteShutdownFile(id) => node(ChartTexts::delete_shutdown_file, id),
            Stop(id) => node(ChartTexts::stop, id),
            Start(id) => node(ChartTexts::start, id),
            Restart { node: id, .. } => node(ChartTexts::restart, id),
            Pause(id) => node(ChartTexts::pause, id),
            Resume(id) => node(ChartTexts::resume, id),
            Wipe(id) => node(ChartTexts::wipe, id),
            FailLogDir { node, dir } => {
                with(ChartTexts::fail, node, self.log_dir(*node, *dir).to_string())
            }
            ReplaceLogDir { node, dir } => {
                with(ChartTexts::replace, node, self.log_dir(*node, *dir).to_string())
            }
            FillDisk { node: id, .. } => node(ChartTexts::fill_disk, id),
            FreeDisk { node: id, .. } => node(ChartTexts::free_disk, id),
            Throttle(change) => named(ChartTexts::set, throttle(change, words)),
            Cut(link) => named(ChartTexts::cut, self.link(link)),
            Heal(link) => named(ChartTexts::heal, self.link(link)),
            CutConnections(connections) => named(ChartTexts::cut, self.link(&connections.link())),
            HealConnections(connections) => named(ChartTexts::heal, self.link(&connections.link())),
            HealAll => [words.heal_all, words.everyone].map(str::to_string),
            Slow(link, by) => [words.slow(&self.link(link), &by.to_string()), self.link(link)],
            SlowDisk(id, Micros::ZERO) => node(ChartTexts::usual_disk, id),
            SlowDisk(id, latency) => with(ChartTexts::slow_disk, id, latency.to_string()),
            SlowBroker(id, 1) => node(ChartTexts::usual_pace, id),
            SlowBroker(id, factor) => with(ChartTexts::slow_broker, id, factor.to_string()),
            SlowConsumer(index, each) => self.slow_consumer(usize::from(*index), *each),
            Aimed(aimed) => self.aimed(aimed),
            ElectLeaders { election_type, .. } => self.election(*election_type),
            SetTopicConfig { key, value, .. } | SetClusterConfig { key, value } => {
                named(ChartTexts::set, setting(*key, *value, words))
            }
            Produce { producer, count, .. } => {
                let name = self.producer(usize::from(*producer)).to_string();
                [words.produce(&name, &count.to_string()), format!("+{count}")]
            }
            SetRate { producer, interval, fraction } => {
                let period = interval.map(|whole| Period { whole, fraction: *fraction });
                self.rate(usize::from(*producer), period)
            }
            SetConsuming { consumer, on } => {
                let name = self.consumer(usize::from(*consumer)).to_string();
                named(if *on { ChartTexts::resume } else { ChartTexts::pause }, name)
            }
            Reassign { topic, partition, .. } => {
                named(ChartTexts::reassign, format!("{}/{partition}", self.topic(TopicId(*topic))))
            }
            CreateTopic(spec) => named(ChartTexts::create, spec.name.clone()),
            DeleteTopic(id) => named(ChartTexts::delete_topic, self.topic(TopicId(*id)).into()),
            GrowTopic { topic, .. } => named(ChartTexts::grow, self.topic(TopicId(*topic)).into()),
            Client(client, verb) => named(of_client(*verb), self.client(*client)),
            Program(own) => self.program_action(*own),
        }
    }

    fn slow_consumer(&self, consumer: usize, each: Option<Micros>) -> [String; 2] {
        let name = self.consumer(consumer);
        let slow = each.map(|each| self.words.slow_consumer(name, &each.to_string()));
        [slow.unwrap_or_else(|| self.words.usual_pace(name)), name.to_owned()]
    }

    fn aimed(&self, aimed: &schedule::Aimed) -> [String; 2] {
        let placeholder = self.nodes(schedule::Aimed::PLACEHOLDER, &[]);
        let reword = |text| aimed.reworded(text, &placeholder, |it| self.role(it).into());
        self.action(&aimed.action, &[]).map(reword)
    }

    fn election(&self, election_type: ElectionType) -> [String; 2] {
        let kind = match election_type {
            ElectionType::Preferred => self.words.elect_preferred,
            ElectionType::Unclean => self.words.elect_unclean,
        };
        [kind, self.words.election].map(str::to_string)
    }

    /// What only a program has keeps the script's words.
    fn program_action(&self, action: ProgramAction) -> [String; 2] {
        let (words, name) = (self.words, self.program().to_string());
        let said = match action {
            ProgramAction::Crash => words.crash(&name),
            ProgramAction::Stop => words.stop(&name),
            ProgramAction::Start => words.start(&name),
            ProgramAction::Pause => words.pause(&name),
            ProgramAction::Resume => words.resume(&name),
            other => other.to_string(),
        };
        [said, name]
    }

    fn rate(&self, producer: usize, period: Option<Period>) -> [String; 2] {
        let name = self.producer(producer).to_string();
        let thousandths = period.map_or(0, Period::thousandths_per_second);
        let rate = format!("{}.{:03}", thousandths / 1_000, thousandths % 1_000);
        let rate = rate.trim_end_matches('0').trim_end_matches('.');
        [self.words.rate(&name, rate), format!("{rate}/s")]
    }

    /// A client's name with its kind.
    fn client(&self, client: Client) -> String {
        let name = self.endpoint(client.into());
        match client {
            Client::Producer(_) => self.words.named_producer(&name),
            Client::Consumer(_) => self.words.named_consumer(&name),
        }
    }

    /// The broker of `other`, if that does the same as `first` to another broker.
    pub(crate) fn same_on(&self, first: &Action, other: &Action) -> Option<NodeId> {
        let (a, b) = match (first, other) {
            (Action::Crash(a), Action::Crash(b))
            | (Action::PowerLoss(a), Action::PowerLoss(b))
            | (Action::Stop(a), Action::Stop(b))
            | (Action::Start(a), Action::Start(b))
            | (Action::Restart { node: a, .. }, Action::Restart { node: b, .. })
            | (Action::Pause(a), Action::Pause(b))
            | (Action::Resume(a), Action::Resume(b))
            | (Action::FillDisk { node: a, dir: None }, Action::FillDisk { node: b, dir: None })
            | (Action::FreeDisk { node: a, dir: None }, Action::FreeDisk { node: b, dir: None })
            | (Action::Wipe(a), Action::Wipe(b)) => (*a, *b),
            _ => return None,
        };
        (self.is_broker(a) && self.is_broker(b)).then_some(b)
    }

    /// `broker 1`; `brokers 2, 3`; `controller`; `rack a`.
    fn nodes(&self, node: NodeId, more: &[NodeId]) -> String {
        let racks = &self.schedule.environment.racks;
        if let Some(racks) = Rack::made_of(racks, &[&[node], more].concat()) {
            let names: Vec<&str> = racks.iter().map(|rack| &*rack.name).collect();
            return self.words.named_racks(&names.join(", "), &names.len().to_string());
        }
        if self.is_broker(node) {
            let all: Vec<String> = [node].iter().chain(more).map(NodeId::to_string).collect();
            return self.words.named_brokers(&all.join(", "), &all.len().to_string());
        }
        match self.schedule.voters.contains(&node) {
            true => self.words.named_controller(&node.to_string()),
            false => self.endpoint(Endpoint::Node(node)),
        }
    }

    fn is_broker(&self, node: NodeId) -> bool {
        let Schedule { controller, voters, .. } = self.schedule;
        node != *controller && node != ACTIVE_CONTROLLER && !voters.contains(&node)
    }

    fn log_dir(&self, broker: NodeId, dir: u8) -> &'a str {
        self.schedule.broker(broker).map_or("?", |spec| spec.log_dir(dir))
    }

    fn link(&self, link: &LinkSpec) -> String {
        let arrow = if link.both { "↔" } else { "→" };
        format!("{}{arrow}{}", self.endpoint(link.from), self.endpoint(link.to))
    }

    pub(crate) fn program(&self) -> &'a str {
        self.schedule.program().map_or("?", |program| &program.name)
    }

    pub(crate) fn endpoint(&self, end: Endpoint) -> String {
        match end {
            Endpoint::Node(id) if id == self.schedule.controller || id == ACTIVE_CONTROLLER => {
                self.words.controller.to_string()
            }
            Endpoint::Node(id) => id.to_string(),
            Endpoint::Producer(index) => self.producer(usize::from(index)).to_string(),
            Endpoint::Consumer(index) => self.consumer(usize::from(index)).to_string(),
            Endpoint::Program => self.program().to_string(),
            Endpoint::Everyone => self.words.everyone.to_string(),
            Endpoint::Rack(rack) => self.words.named_racks(self.schedule.rack_name(rack), "1"),
        }
    }
}

fn of_client(verb: ClientVerb) -> fn(&ChartTexts, &str) -> String {
    match verb {
        ClientVerb::Crash => ChartTexts::crash,
        ClientVerb::Pause => ChartTexts::pause,
        ClientVerb::Resume => ChartTexts::resume,
        ClientVerb::Start => ChartTexts::start,
        ClientVerb::Stop => ChartTexts::stop,
        ClientVerb::Commit => ChartTexts::commit,
        ClientVerb::BeginTransaction => ChartTexts::begin_transaction,
        ClientVerb::CommitTransaction => ChartTexts::commit_transaction,
        ClientVerb::AbortTransaction => ChartTexts::abort_transaction,
    }
}

fn throttle(change: &Throttle, words: &ChartTexts) -> String {
    match change {
        Throttle::Move { rate, .. } => {
            format!("throttle={}/s", highwater_words::bytes(rate.unsigned_abs()))
        }
        Throttle::Set { key, values, .. } if values.is_empty() => setting(*key, None, words),
        Throttle::Set { key, values, .. } => format!("{}={}", key.name(), written(*key, values)),
    }
}

fn setting(key: ConfigKey, value: Option<i64>, words: &ChartTexts) -> String {
    let name = match key {
        ConfigKey::UncleanLeaderElectionEnable => "unclean.leader.election",
        _ => key.name(),
    };
    match value {
        None => format!("{name}={}", words.default),
        Some(value) => format!("{name}={}", key.kind().write(value)),
    }
}
