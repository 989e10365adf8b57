//! The drill's sentences.

use super::cluster::Cluster;
use super::report::{DrillActivity as Activity, DrillCause as Cause, DrillWhen as When};
use super::report::{DrillFinding, DrillRestart, DrillTopic, DrillTrial};
use super::restart::Groups;
use super::subject::{Role, Subject};
use super::trials::{Effect, Key, Trial};
use crate::note::Problem;
use crate::script::{ranges, shortened};
use crate::setup::{Origin, Roles, Sourced};
use highwater_words::{DrillTexts, Lang, count, texts};
use std::collections::BTreeSet;

/// Further topics, racks and runs of ids are left out of a sentence.
const NAMED_MAX: usize = 8;

pub(crate) struct Wording<'a> {
    cluster: &'a Cluster<'a>,
    pub texts: &'static DrillTexts,
    pub lang: Lang,
    /// What the files say enough about.
    judged: Vec<Activity>,
}

impl<'a> Wording<'a> {
    pub(crate) fn new(cluster: &'a Cluster<'a>, lang: Lang) -> Wording<'a> {
        let has = |role| cluster.subjects.iter().any(|subject| subject.role == role);
        let all = [
            (Activity::Writes, has(Role::Data)),
            (Activity::Reads, has(Role::Data)),
            (Activity::Groups, has(Role::Offsets)),
            (Activity::Transactions, has(Role::Transactions)),
            (Activity::Elections, !cluster.voters.is_empty()),
        ];
        let judged = all.into_iter().filter(|(_, is)| *is).map(|(activity, _)| activity).collect();
        Wording { cluster, texts: texts(lang).drill, lang, judged }
    }

    pub(crate) fn headline(
        &self,
        findings: &[DrillFinding],
        trials: &[Trial],
        has_baseline: bool,
    ) -> String {
        let (t, all) = (self.texts, count(findings.len()));
        let given = trials.iter().find(|trial| trial.when == When::Down);
        match (findings.iter().filter(|finding| finding.new).count(), given) {
            (0, _) if !findings.is_empty() => t.none_new(&all),
            (0, Some(trial)) => t.safe_down(&self.who(&[trial])),
            (0, None) if self.cluster.setup.notes.is_empty() => t.safe.to_owned(),
            (0, None) => t.safe_so_far.to_owned(),
            (new, _) if has_baseline => t.some_new(&all, &count(new)),
            _ => t.found(&all),
        }
    }

    /// `Kafka 4.1: 3 brokers, 3 controllers, 12 partitions`
    pub(crate) fn setup(&self, has_open_nodes: bool) -> String {
        let (t, cluster) = (self.texts, self.cluster);
        let Sourced { value, origin } = cluster.setup.kafka;
        let version = match origin {
            Origin::Assumed | Origin::Inferred(_) => t.assumed_version(&value.to_string()),
            _ => value.to_string(),
        };
        let is_unknown = cluster.setup.has_note(|it| *it == Problem::UnknownImage);
        if has_open_nodes || is_unknown && cluster.setup.home.is_none() {
            return t.setup(&version, t.open_nodes);
        }
        if super::part::is_part(cluster.setup) {
            return t.setup(&version, t.part_of_cluster);
        }
        if cluster.setup.has_note(|it| *it == Problem::NoCluster)
            && cluster.setup.cluster.iter().next().is_some()
        {
            return t.setup(&version, t.assumed_cluster);
        }
        let unplaced = cluster.subjects.iter().filter(|it| it.topic.origin.place().is_some());
        let partitions =
            cluster.partitions.len() as u64 + unplaced.map(|it| it.unplaced).sum::<u64>();
        let mut parts = vec![texts(self.lang).page.broker_count(&count(cluster.brokers.len()))];
        parts.extend(
            (!cluster.voters.is_empty()).then(|| t.controllers(&count(cluster.voters.len()))),
        );
        parts.extend((!cluster.racks.is_empty()).then(|| t.racks(&count(cluster.racks.len()))));
        parts.extend((partitions > 0).then(|| t.partitions(&count(partitions))));
        t.setup(&version, &parts.join(self.separator()))
    }

    fn separator(&self) -> &'static str {
        texts(self.lang).page.list_separator
    }

    /// `a, b and c`
    fn list(&self, items: &[&str]) -> String {
        match items {
            [first @ .., last] if !first.is_empty() => {
                self.texts.and(&first.join(self.separator()), last)
            }
            _ => items.concat(),
        }
    }

    fn activities(
        &self,
        activities: impl IntoIterator<Item = Activity>,
        only_acks_all: bool,
    ) -> String {
        let t = self.texts;
        let word = |activity| match activity {
            Activity::Writes if only_acks_all => t.writes_with_all,
            Activity::Writes => t.writes,
            Activity::Reads => t.reads,
            Activity::Groups => t.groups,
            Activity::Transactions => t.transactions,
            Activity::Elections => t.elections,
        };
        self.list(&activities.into_iter().map(word).collect::<Vec<_>>())
    }

    fn stopped(&self, effect: &Effect) -> String {
        let only_acks_all = !effect.stops.contains(&Activity::Reads);
        self.activities(effect.stops.iter().copied(), only_acks_all)
    }

    /// `1..3, 7`
    fn ids(&self, nodes: &[usize]) -> String {
        shortened(ranges(self.cluster.ids(nodes)).split(',').map(str::to_owned), NAMED_MAX)
    }

    /// What fails in trials of one kind: `any one of brokers 1..3`.
    fn who(&self, trials: &[&Trial]) -> String {
        let (t, cluster) = (self.texts, self.cluster);
        if trials[0].when == When::Rack {
            let racks =
                trials.iter().filter_map(|trial| Some(cluster.racks[trial.rack?].0.to_owned()));
            let racks = shortened(racks, NAMED_MAX);
            return if trials.len() == 1 { t.rack(&racks) } else { t.any_rack(&racks) };
        }
        let nodes: Vec<usize> = trials.iter().flat_map(|trial| trial.nodes.clone()).collect();
        let is_controller = |node: &usize| cluster.node(*node).roles.value == Roles::Controller;
        let (ids, number) = (self.ids(&nodes), nodes.len().to_string());
        let named = match nodes.iter().filter(|node| is_controller(node)).count() {
            0 => t.brokers_named(&number, &ids),
            all if all == nodes.len() => t.controllers_named(&number, &ids),
            _ => t.nodes_named(&ids),
        };
        if trials.len() == 1 { named } else { t.any_of(&named) }
    }

    /// A sentence that says what happens in these trials.
    fn sentence(&self, trials: &[&Trial], effect: &str) -> String {
        let (t, down) = (self.texts, self.cluster.down_now());
        match trials[0].when {
            When::Now if down.is_empty() => t.now(effect),
            When::Now => {
                let trial = Trial { nodes: down, ..trials[0].clone() };
                t.now_with(&self.who(&[&trial]), effect)
            }
            When::Plan => t.after_plan(effect),
            _ if self.cluster.setup.moves.is_empty() => t.with_down(&self.who(trials), effect),
            _ => t.with_down_after_plan(&self.who(trials), effect),
        }
    }

    pub(crate) fn title(&self, key: &Key, effect: &Effect, trials: &[&Trial]) -> String {
        let t = self.texts;
        match key.cause {
            Cause::StuckPlan => t.plan_is_stuck.to_owned(),
            _ if effect.loses => self.sentence(trials, t.can_be_lost),
            _ => self.sentence(trials, &t.stop(&self.stopped(effect))),
        }
    }

    pub(crate) fn reason(&self, key: &Key) -> String {
        let (t, voters) = (self.texts, self.cluster.voters.len());
        let shape = [key.shape.0, key.shape.1].map(count);
        match key.cause {
            Cause::WeakAcks => t.weak_acks.to_owned(),
            Cause::UncleanElection => t.unclean_election.to_owned(),
            Cause::OnlyBroker => t.only_broker.to_owned(),
            Cause::NoMajority => t.no_majority(&count(voters / 2 + 1), &count(voters)),
            Cause::TooFewBrokers => t.too_few_brokers(&shape[0], &shape[1]),
            Cause::OneReplica => t.one_replica.to_owned(),
            Cause::HighMinimum => t.high_minimum(&shape[0], &shape[1]),
            Cause::OutOfSync => t.out_of_sync.to_owned(),
            Cause::SameRack => t.same_rack.to_owned(),
            Cause::TooManyDown => t.too_many_down.to_owned(),
            Cause::StuckPlan => t.stuck_plan.to_owned(),
            Cause::UnknownVoters | Cause::OutsideVolume => String::new(),
        }
    }

    pub(crate) fn affected(&self, topics: &[DrillTopic]) -> Option<String> {
        let t = self.texts;
        let topic = |topic: &DrillTopic| match &*topic.name {
            "" => t.new_topics.to_owned(),
            name => t.topic(name, &t.partitions(&count(topic.partitions))),
        };
        (!topics.is_empty()).then(|| t.affected(&self.topics(topics.iter().map(topic))))
    }

    /// What a pass covers and assumes. The last sentence holds for every setup.
    pub(crate) fn covers(&self) -> Vec<String> {
        let (t, setup) = (self.texts, self.cluster.setup);
        let all = setup.topics.iter().map(|topic| &topic.settings).chain([&setup.cluster]);
        let tools: BTreeSet<_> = all.flat_map(|it| &it.deployment().tools).collect();
        let assumed = tools.into_iter().filter_map(|tool| tool.assumption(t));
        [self.covered()].into_iter().chain(assumed).chain([t.code_can_differ.to_owned()]).collect()
    }

    /// The topics that were judged, as a sentence.
    fn covered(&self) -> String {
        let name = |it: &Subject| match it.is_default() {
            true => self.texts.default_topics.to_owned(),
            false => format!("`{}`", it.topic.name),
        };
        self.texts.covers(&self.topics(self.cluster.subjects.iter().map(name)))
    }

    fn topics(&self, all: impl ExactSizeIterator<Item = String>) -> String {
        let more = all.len().saturating_sub(NAMED_MAX);
        let more = (more > 0).then(|| self.texts.more_topics(&count(more)));
        let named: Vec<String> = all.take(NAMED_MAX).chain(more).collect();
        self.list(&Vec::from_iter(named.iter().map(String::as_str)))
    }

    pub(crate) fn groups(&self, groups: &BTreeSet<&str>) -> Option<String> {
        let names = shortened(groups.iter().map(|name| format!("`{name}`")), NAMED_MAX);
        (!groups.is_empty()).then(|| self.texts.affected_groups(&names))
    }

    fn goes_on(&self, effect: &Effect) -> Vec<Activity> {
        self.judged.iter().copied().filter(|activity| !effect.stops.contains(activity)).collect()
    }

    /// One sentence for the trials of a kind that stop and lose the same.
    pub(crate) fn outcomes(&self, trials: &[Trial]) -> Vec<String> {
        let mut alike: Vec<Vec<&Trial>> = Vec::new();
        let result =
            |trial: &'_ Trial| (trial.when, trial.effect.loses, trial.effect.stops.clone());
        for trial in trials {
            match alike.iter_mut().find(|others| result(others[0]) == result(trial)) {
                Some(others) => others.push(trial),
                None => alike.push(vec![trial]),
            }
        }
        let outcome = |trials: &Vec<&Trial>| {
            let (t, effect) = (self.texts, &trials[0].effect);
            let goes_on = self.goes_on(effect);
            let mut clauses = Vec::new();
            clauses.extend(effect.loses.then(|| t.can_be_lost.to_owned()));
            clauses.extend((!effect.stops.is_empty()).then(|| t.stop(&self.stopped(effect))));
            clauses
                .extend((!goes_on.is_empty()).then(|| t.go_on(&self.activities(goes_on, false))));
            self.sentence(trials, &clauses.join(t.clause_separator))
        };
        alike.iter().map(outcome).collect()
    }

    pub(crate) fn trial(&self, trial: &Trial) -> DrillTrial {
        let (cluster, effect) = (self.cluster, &trial.effect);
        let nodes = if trial.nodes.is_empty() { &cluster.down_now() } else { &trial.nodes };
        DrillTrial {
            setup: String::new(),
            when: trial.when,
            nodes: cluster.ids(nodes),
            rack: trial.rack.map(|rack| cluster.racks[rack].0.to_owned()),
            stops: effect.stops.iter().copied().collect(),
            goes_on: self.goes_on(effect),
            loses: effect.loses,
            without_writes: effect.without_writes,
            without_leader: effect.without_leader,
        }
    }

    pub(crate) fn restart(
        &self,
        Groups { together, never }: Groups,
        trials: &[Trial],
    ) -> DrillRestart {
        let (t, cluster) = (self.texts, self.cluster);
        let named = |nodes: &[usize]| t.brokers_named(&nodes.len().to_string(), &self.ids(nodes));
        let mut sentences = Vec::new();
        let who = if never.len() == 1 { named(&never) } else { t.any_of(&named(&never)) };
        let stops = |node: &usize, activity: &Activity| {
            trials.iter().any(|it| it.nodes == [*node] && it.effect.stops.contains(activity))
        };
        let mut common = self.judged.clone();
        common.retain(|activity| never.iter().all(|node| stops(node, activity)));
        sentences.extend((!never.is_empty()).then(|| match common.contains(&Activity::Reads) {
            _ if common.is_empty() => t.restart_stops(&who),
            reads => t.restart_stops_these(&who, &self.activities(common.iter().copied(), !reads)),
        }));
        if together.iter().any(|group| group.len() > 1) {
            let groups = together.iter().map(|group| format!("[{}]", ranges(cluster.ids(group))));
            sentences.push(t.restart_groups(&groups.collect::<Vec<_>>().join(self.separator())));
        } else if let [only] = &together[..] {
            sentences.push(t.restart_one(&named(only)));
        } else if !together.is_empty() {
            sentences.push(t.restart_singly(&named(&together.concat())));
        }
        let together = together.iter().map(|group| cluster.ids(group)).collect();
        DrillRestart { together, never: cluster.ids(&never), sentences }
    }
}
