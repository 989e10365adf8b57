//! What is wrong with the files or missing from them. A note may quote a name, but never a value.

use crate::setup::{File, Place};
use crate::spelling::letters;
use highwater_scenario::Diagnostic;
use highwater_scenario::text::TextError;
use highwater_words::{Lang, texts};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Note {
    /// `None` if it is about the whole setup. Line 0 stands for a whole file.
    pub place: Option<Place>,
    pub problem: Problem,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[rustfmt::skip]
pub enum Problem {
    // Files of which nothing is read
    Unrecognised,
    TooLarge,
    ZeroBytes,
    Expands,
    NoKafkaService,
    SourceCode { library: &'static str, line: String },
    InScript(Box<Diagnostic>),
    // Lines
    UnreadableLine,
    UnreadableRest,
    More { count: usize },
    BadValue { name: String },
    Unresolved { name: String },
    Ignored { name: String, meant: String },
    IgnoredByChart { name: String, chart: &'static str },
    Refused { name: &'static str, reason: String },
    Differs { name: &'static str },
    ForControllers { name: &'static str },
    OtherCluster,
    UnknownImage,
    Ephemeral,
    // Listings
    CutShort { topic: String, listed: usize, count: u32 },
    ListedTwice { topic: String },
    NotListed { topic: String },
    OutOfSync { count: usize },
    NoOffsetsTopic,
    NoMinIsr,
    // What is missing, or doesn't fit together
    NeedsFile { name: String },
    NeedsResource { kind: &'static str },
    NoCluster,
    BrokersAssumed { count: usize },
    PerhapsMsk,
    OtherVersion { found: String, used: String },
    NoZooKeeper,
    TooFewBrokers { topic: String, factor: u32, brokers: usize },
    NoCoordinator { factor: u64, brokers: usize },
    Groups,
    OtherFormat { name: &'static str },
    OwnKeys,
    Template,
    NotTaken { name: String },
    IgnoredByStrimzi { name: String },
    ChartGuessed,
    Profiles { left_out: String },
    OneZooKeeper,
    Provisioned,
    Unsafe { name: String },
    FixedByExpress { name: String },
    Layer,
    NoVoter { node: u32 },
    BadHcl { line: u32 },
    DeepHcl,
    NotFollowed { name: String },
    NoVariables { name: String },
    Standalone,
    Unattached,
    UnknownVoters { count: usize, all: usize },
    OutsideVolume,
    UnusableVolume,
    OtherClusterId,
    RemovesData,
    Unrendered { commands: String },
    OtherChart { name: String, command: String },
    Overridden { name: String, place: String, command: Option<String> },
    Unpaired { clusters: String },
    PoolTwice { name: String },
    NoSuchKafka { file: String, name: String },
    PartOfCluster { name: &'static str, lacks_only_ensemble: bool },
    EphemeralMetadata,
    OtherBrokers { ids: String },
    NoEnsemble,
    SameAddress { name: String },
    OnlyDefault { name: String },
    ZonesAssumed,
    NotApplied { name: String },
    HiddenMinIsr,
    FewKnownBrokers { factor: u64 },
}

/// What a note leaves open that can decide a drill. Each includes those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Doubt {
    /// Something beside what was judged. It prevents a pass, and no finding.
    Beside,
    /// A value, or a part of a listing.
    Value,
    /// Whether anything sets what the files leave at its default.
    Defaults,
    /// Which nodes there are.
    Nodes,
}

/// What the names of deciding values have in them, in letters alone.
const OF_NODES: [&str; 7] =
    ["replicacount", "brokernodes", "brokerperzone", "role", "voters", "image", "scale"];
const OF_VALUES: [&str; 6] =
    ["subnets", "replicationfactor", "insync", "minisr", "unclean", "acks"];

/// What is open if the value with this name isn't known.
pub(crate) fn doubt_of(name: &str) -> Option<Doubt> {
    match letters(name) {
        name if OF_VALUES.iter().any(|part| name.contains(part)) => Some(Doubt::Value),
        name if name.ends_with("replicas") => Some(Doubt::Nodes),
        name if OF_NODES.iter().any(|part| name.contains(part)) => Some(Doubt::Nodes),
        name if name.contains("serverproperties") => Some(Doubt::Defaults),
        _ => None,
    }
}

impl Note {
    pub(crate) fn doubt(&self) -> Option<Doubt> {
        use Problem::*;
        match &self.problem {
            Unresolved { name } | BadValue { name } => doubt_of(name),
            Unsafe { .. } | NoCluster | BrokersAssumed { .. } => Some(Doubt::Beside),
            UnusableVolume | OtherClusterId | RemovesData => Some(Doubt::Beside),
            OtherChart { .. } | Overridden { .. } | NoSuchKafka { .. } => Some(Doubt::Beside),
            PartOfCluster { .. } | NoEnsemble | SameAddress { .. } => Some(Doubt::Beside),
            OnlyDefault { .. } | NotApplied { .. } | ZonesAssumed => Some(Doubt::Beside),
            HiddenMinIsr | FewKnownBrokers { .. } => Some(Doubt::Beside),
            OtherBrokers { .. } => Some(Doubt::Nodes),
            CutShort { .. } => Some(Doubt::Value),
            UnknownImage | NotFollowed { .. } => Some(Doubt::Defaults),
            NeedsFile { name } if !name.contains(".y") => Some(Doubt::Defaults),
            NeedsResource { kind } if *kind != "KafkaNodePool" => Some(Doubt::Defaults),
            NeedsFile { .. } | NeedsResource { .. } | PoolTwice { .. } => Some(Doubt::Nodes),
            UnreadableLine | UnreadableRest | NoVoter { .. } | Standalone => Some(Doubt::Nodes),
            _ => None,
        }
    }

    /// Whether nothing of its file was read.
    pub fn is_error(&self) -> bool {
        self.place.is_some_and(|place| place.line == 0)
    }

    /// Whether a drill says this itself, as a finding or as something that it doesn't judge.
    pub(crate) fn is_in_drill(&self) -> bool {
        use Problem::{Groups, NoCoordinator, OneZooKeeper, TooFewBrokers};
        matches!(self.problem, NoCoordinator { .. } | TooFewBrokers { .. } | Groups | OneZooKeeper)
            || matches!(self.problem, Problem::UnknownVoters { .. } | Problem::OutsideVolume)
            || self.problem == Problem::EphemeralMetadata
    }

    /// `compose.yml:12: ...`
    pub fn message(&self, files: &[File], lang: Lang) -> String {
        let message = self.problem.message(lang);
        match self.place {
            Some(Place { file, line: 0 }) => format!("{}: {message}", files[file].name),
            Some(Place { file, line }) => format!("{}:{line}: {message}", files[file].name),
            None => message,
        }
    }
}

impl Problem {
    /// Of the storage of brokers, or else of controllers or ZooKeeper.
    pub(crate) fn ephemeral(is_broker: bool) -> Problem {
        if is_broker { Problem::Ephemeral } else { Problem::EphemeralMetadata }
    }

    /// Its kind and the name that it is about, in no language. Baselines store this.
    pub(crate) fn id(&self) -> String {
        let is_label = matches!(self, Problem::NoSuchKafka { .. });
        let written = format!("{:?}", if is_label { &Problem::NoCluster } else { self });
        let parts = written.split([' ', '(']).take(1).chain(written.split('"').nth(1));
        parts.collect::<Vec<_>>().join(" ")
    }

    #[expect(clippy::too_many_lines, reason = "a flat match over all problems")]
    pub fn message(&self, lang: Lang) -> String {
        let t = texts(lang).import;
        let n = |number: &dyn ToString| number.to_string();
        match self {
            Problem::Unrecognised => t.unrecognised.into(),
            Problem::TooLarge => t.too_large(&n(&(crate::FILE_MAX / 1_000_000))),
            Problem::ZeroBytes => t.undecoded(&TextError::ZeroBytes.message(lang)),
            Problem::Expands => t.expands.into(),
            Problem::NoKafkaService => t.no_kafka_service.into(),
            Problem::SourceCode { library, line } => t.source_code(library, line),
            Problem::InScript(error) => t.in_script(&n(&error.start.line), &error.message(lang)),
            Problem::UnreadableLine => t.unreadable_line.into(),
            Problem::UnreadableRest => t.unreadable_rest.into(),
            Problem::More { count } => t.more_notes(&n(count)),
            Problem::BadValue { name } => t.bad_value(name),
            Problem::Unresolved { name } => t.unresolved(name),
            Problem::Ignored { name, meant } => t.ignored(name, meant),
            Problem::IgnoredByChart { name, chart } => t.ignored_by_chart(name, chart),
            Problem::Refused { name, reason } => t.refused(name, reason),
            Problem::Differs { name } => t.differs(name),
            Problem::ForControllers { name } => t.for_controllers(name),
            Problem::OtherCluster => t.other_cluster.into(),
            Problem::UnknownImage => t.unknown_image.into(),
            Problem::Ephemeral => t.ephemeral.into(),
            Problem::CutShort { topic, listed, count } => t.cut_short(topic, &n(listed), &n(count)),
            Problem::ListedTwice { topic } => t.listed_twice(topic),
            Problem::NotListed { topic } => t.not_listed(topic),
            Problem::OutOfSync { count } => t.out_of_sync(&n(count)),
            Problem::NoOffsetsTopic => t.no_offsets_topic.into(),
            Problem::NoMinIsr => t.no_min_isr.into(),
            Problem::NeedsFile { name } => t.needs_file(&name.replace('`', "'")),
            Problem::NeedsResource { kind } => t.needs_resource(kind),
            Problem::NoCluster => t.no_cluster.into(),
            Problem::BrokersAssumed { count } => t.brokers_assumed(&n(count)),
            Problem::PerhapsMsk => t.perhaps_msk.into(),
            Problem::OtherVersion { found, used } => t.other_version(found, used),
            Problem::NoZooKeeper => t.no_zookeeper.into(),
            Problem::TooFewBrokers { topic, factor, brokers } => {
                t.too_few_brokers(topic, &n(factor), &n(brokers))
            }
            Problem::NoCoordinator { factor, brokers } => t.no_coordinator(&n(factor), &n(brokers)),
            Problem::Groups => t.groups.into(),
            Problem::BadHcl { line } => t.bad_hcl(&n(line)),
            Problem::DeepHcl => t.deep_hcl.to_owned(),
            Problem::OtherFormat { name } => t.other_format(name),
            Problem::OwnKeys => t.own_keys.into(),
            Problem::Template => t.template.into(),
            Problem::NotTaken { name } => t.not_taken(name),
            Problem::IgnoredByStrimzi { name } => t.ignored_by_strimzi(name),
            Problem::ChartGuessed => t.chart_guessed.into(),
            Problem::Profiles { left_out } => t.profiles(left_out),
            Problem::OneZooKeeper => t.one_zookeeper.into(),
            Problem::Provisioned => t.provisioned.into(),
            Problem::Unsafe { name } => t.unsafe_value(name),
            Problem::NotFollowed { name } => t.not_followed(name),
            Problem::NoVariables { name } => t.no_variables(name),
            Problem::Unattached => t.unattached.into(),
            Problem::Standalone => t.standalone.into(),
            Problem::UnknownVoters { count, all } => t.unknown_voters(&n(count), &n(all)),
            Problem::OutsideVolume => t.outside_volume.into(),
            Problem::UnusableVolume => t.unusable_volume.into(),
            Problem::OtherClusterId => t.other_cluster_id.into(),
            Problem::RemovesData => t.removes_data.into(),
            Problem::Layer => t.layer.into(),
            Problem::NoVoter { node } => t.no_voter(&n(node)),
            Problem::FixedByExpress { name } => t.fixed_by_express(name),
            Problem::Unrendered { commands } => t.unrendered(commands),
            Problem::OtherChart { name, command } => t.other_chart(name, command),
            Problem::Overridden { name, place, command: None } => t.overridden(name, place),
            Problem::Overridden { name, place, command: Some(command) } => {
                t.with_command(&t.overridden(name, place), command)
            }
            Problem::Unpaired { clusters } => t.unpaired(clusters),
            Problem::PoolTwice { name } => t.pool_twice(name),
            Problem::NoSuchKafka { file, name } => t.no_such_kafka(file, name),
            Problem::PartOfCluster { name, lacks_only_ensemble: true } => t.outside_zookeeper(name),
            Problem::PartOfCluster { name, .. } => t.part_of_cluster(name),
            Problem::OtherBrokers { ids } => t.other_brokers(ids),
            Problem::NoEnsemble => t.no_ensemble.into(),
            Problem::SameAddress { name } => t.same_address(name),
            Problem::OnlyDefault { name } => t.only_default(name),
            Problem::ZonesAssumed => t.zones_assumed.into(),
            Problem::NotApplied { name } => t.not_applied(name),
            Problem::HiddenMinIsr => t.hidden_min_isr.into(),
            Problem::FewKnownBrokers { factor } => t.few_known_brokers(&n(factor)),
            Problem::EphemeralMetadata => t.ephemeral_metadata.into(),
        }
    }
}
