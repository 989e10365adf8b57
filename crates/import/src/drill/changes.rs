//! What prevents a finding.

use super::cluster::{Cluster, Placed};
use super::edit::{Edit, Kind, Leaf};
use super::notation::{Files, step};
use super::report::{DrillCause as Cause, DrillChange, DrillWhen as When};
use super::subject::{Role, Subject, server_setting};
use super::trials::{Key, Member, Tally};
use crate::deployment::{self, Risk};
use crate::script::ranges;
use crate::setup::{Format, MIN_ISR, Notation, Origin, Place, Roles, Topic, UNCLEAN};
use std::collections::BTreeSet;

/// The usual number of replicas, and of controllers.
pub(crate) const USUAL: usize = 3;
/// A report has changes for this many topics of a finding, and for this many of its partitions.
const TOPICS_MAX: usize = 5;
const PARTITIONS_MAX: usize = 3;
/// The steps of a patch have a whole plan up to this many partitions.
const PLAN_MAX: usize = 1_000;
const ALTER: &str = "kafka-configs.sh --bootstrap-server $B --alter";

type Members = BTreeSet<Member>;

pub(crate) struct Changes<'a> {
    pub cluster: &'a Cluster<'a>,
    pub files: Files<'a>,
    /// A patch needs the changes for all topics.
    pub is_for_patch: bool,
}

impl Changes<'_> {
    pub(crate) fn against(&self, key: &Key, tally: &Tally) -> Vec<DrillChange> {
        let (cluster, t) = (self.cluster, self.files.texts);
        let brokers = cluster.brokers.len();
        let advice = |message: &str| vec![step(message, None)];
        let subjects: BTreeSet<usize> =
            tally.members.iter().map(|it| it.subject(cluster)).collect();
        let subjects: Vec<&Subject> = subjects.iter().map(|at| &cluster.subjects[*at]).collect();
        let (replicas, minimum) = key.shape;
        let changes = distinct(match key.cause {
            Cause::WeakAcks => self.use_acks_all(&subjects),
            Cause::UncleanElection => self.set_on_topics(&subjects, UNCLEAN, "false"),
            Cause::OnlyBroker => {
                [advice(t.add_brokers), self.more_nodes(cluster.brokers[0])].concat()
            }
            Cause::NoMajority => self.keep_majority(key.when),
            Cause::TooFewBrokers => self.set_replicas(&tally.members, brokers, false),
            Cause::OneReplica => {
                let needed =
                    subjects.iter().map(|it| it.minimum() + 1).max().unwrap_or(0).max(USUAL);
                match brokers {
                    1 => advice(t.add_brokers),
                    _ => self.set_replicas(&tally.members, needed.min(brokers), true),
                }
            }
            Cause::HighMinimum if replicas < USUAL && minimum < brokers => {
                self.set_replicas(&tally.members, (minimum + 1).max(USUAL).min(brokers), true)
            }
            Cause::HighMinimum if replicas < USUAL && brokers >= USUAL => {
                let lower = self.set_on_topics(&subjects, MIN_ISR, "2");
                [lower, self.set_replicas(&tally.members, USUAL, true)].concat()
            }
            Cause::HighMinimum => {
                let lower = (replicas - 1).max(1);
                let mut changes = self.set_on_topics(&subjects, MIN_ISR, &lower.to_string());
                changes.extend((lower == 1).then(|| step(t.rather_add_brokers, None)));
                changes
            }
            Cause::OutOfSync => advice(&self.catch_up(tally)),
            Cause::SameRack => self.spread(tally),
            Cause::TooManyDown => advice(t.fewer_down),
            Cause::StuckPlan => advice(t.change_plan),
            Cause::UnknownVoters | Cause::OutsideVolume => Vec::new(),
        });
        self.start_first(key, tally).into_iter().chain(changes).collect()
    }

    fn topics_max(&self) -> usize {
        if self.is_for_patch { usize::MAX } else { TOPICS_MAX }
    }

    /// A topic with too few replicas refuses writes afterwards. So this is an edit only if the
    /// files show every topic.
    pub(crate) fn raise_minimum(&self, subjects: &[&Subject]) -> Vec<DrillChange> {
        let (cluster, mut changes) = (self.cluster, self.set_on_topics(subjects, MIN_ISR, "2"));
        let first = by_hand(self.add_replicas_for_minimum(subjects));
        let is_ready = cluster.shows_all_topics() && first.is_empty();
        let may_stop = !is_ready || cluster.partitions.iter().any(|it| it.isr.len() < USUAL);
        for change in &mut changes {
            change.needs_replicas = may_stop;
            change.edits.retain(|_| is_ready);
        }
        let check = may_stop.then(|| step(self.files.texts.check_first, None));
        first.into_iter().chain(check).chain(changes).collect()
    }

    /// More replicas for the other topics that get the minimum of `raised`, and for new ones. A
    /// topic with one replica has a finding of its own.
    fn add_replicas_for_minimum(&self, raised: &[&Subject]) -> Vec<DrillChange> {
        let cluster = self.cluster;
        let sources: BTreeSet<_> =
            raised.iter().map(|it| (it.role.minimum_setting(), it.minimum.origin)).collect();
        let is_raised = |member: &Member| {
            let subject = &cluster.subjects[member.subject(cluster)];
            let replicas = match member {
                Member::Placed(at) => cluster.partitions[*at].replicas.len(),
                Member::Unplaced(_) => subject.topic.replication_factor.value as usize,
            };
            replicas == 2
                && sources.contains(&(subject.role.minimum_setting(), subject.minimum.origin))
        };
        let unplaced = cluster.unplaced.iter().copied().map(Member::Unplaced);
        let all = (0..cluster.partitions.len()).map(Member::Placed).chain(unplaced);
        let mut changes = self.set_replicas(&all.filter(is_raised).collect(), USUAL, false);
        let default = server_setting(cluster.setup, Role::Data.factor_setting());
        if cluster.setup.home.is_some_and(|home| home.notation != Notation::Script)
            && !cluster.subjects.iter().any(Subject::is_default)
            && default.number() < Some(USUAL as u64)
            && sources.contains(&(MIN_ISR, server_setting(cluster.setup, MIN_ISR).origin))
        {
            changes.extend(self.files.raise_on_servers(default.name, USUAL));
        }
        distinct(changes)
    }

    /// A partition gets no further replica while its only one is down.
    fn start_first(&self, key: &Key, tally: &Tally) -> Option<DrillChange> {
        let (cluster, t) = (self.cluster, self.files.texts);
        let replicas =
            placed(cluster, &tally.members).into_iter().flat_map(|it| &it.replicas).copied();
        let down: BTreeSet<usize> = replicas.filter(|it| cluster.is_down_now(*it)).collect();
        let ids = cluster.ids(&Vec::from_iter(down));
        let named = t.brokers_named(&ids.len().to_string(), &ranges(ids.iter().copied()));
        (key.cause == Cause::OneReplica && !ids.is_empty())
            .then(|| step(t.start_first(&named), None))
    }

    pub(crate) fn use_acks_all(&self, subjects: &[&Subject]) -> Vec<DrillChange> {
        let mut clients: Vec<_> = subjects.iter().flat_map(|subject| &subject.weak).collect();
        clients.sort_by_key(|client| client.origin);
        clients.dedup_by_key(|client| {
            (client.origin, client.settings.get("acks").map(|it| it.origin))
        });
        let changes = |client| {
            let risk = (!self.cluster.takes_acks_all(client)).then_some(Risk::Acks);
            self.files.with_risk(risk, self.files.set_on_producer(client, "acks", "all"))
        };
        distinct(clients.into_iter().take(self.topics_max()).copied().flat_map(changes).collect())
    }

    /// Changes a setting where each topic has it from: its own settings, or the servers'.
    pub(crate) fn set_on_topics(
        &self,
        subjects: &[&Subject],
        name: &'static str,
        value: &str,
    ) -> Vec<DrillChange> {
        let (files, setup) = (&self.files, self.cluster.setup);
        let alter = |subject: &Subject| {
            Some(format!("{ALTER} --topic {} --add-config {name}={value}", subject.topic.name))
        };
        let set = |subject: &&Subject| {
            let is_created = subject.topic.origin.place().is_some();
            let own = subject.topic.settings.get(name).filter(|_| is_created);
            match own.and_then(|setting| files.edit(setting, value)) {
                Some(edit) => {
                    let risk = subject.topic.settings.deployment().risk(name);
                    files.with_risk(risk, files.replace([edit]))
                }
                None if own.is_some() || is_created && setup.home.is_none() => {
                    vec![step(files.texts.run, alter(subject))]
                }
                None if name == MIN_ISR => {
                    let name = subject.role.minimum_setting();
                    let mut changes = match value.parse() {
                        Ok(lower) if lower < subject.minimum() => {
                            files.lower_on_servers(name, lower)
                        }
                        _ => files.set_on_servers(name, value),
                    };
                    if subject.role == Role::Transactions
                        && (subject.topic.is_listed() || !self.cluster.shows_all_topics())
                    {
                        changes.push(step(files.texts.existing_transactions, alter(subject)));
                    }
                    changes
                }
                None => files.set_on_servers(name, value),
            }
        };
        let mut changes = distinct(subjects.iter().take(self.topics_max()).flat_map(set).collect());
        changes.extend(
            (subjects.len() > self.topics_max()).then(|| step(files.texts.other_topics, None)),
        );
        changes
    }

    /// Gives partitions another number of replicas.
    fn set_replicas(&self, members: &Members, factor: usize, may_exist: bool) -> Vec<DrillChange> {
        let (cluster, files) = (self.cluster, &self.files);
        let subjects: BTreeSet<usize> = members.iter().map(|it| it.subject(cluster)).collect();
        let subjects = subjects.iter().map(|at| &cluster.subjects[*at]);
        let is_declared = |subject: &&Subject| {
            let own = subject.topic.replication_factor;
            match subject.topic.is_listed() {
                true => files.editable(own.origin).is_some() && own.value as usize != factor,
                false => subject.unplaced > 0 || files.editable(subject.topic.origin).is_some(),
            }
        };
        let others: Vec<&Subject> = subjects.clone().filter(is_declared).collect();
        let shown = others.iter().take(self.topics_max());
        let mut changes = Vec::from_iter(shown.flat_map(|it| self.set_factor(it, factor)));
        changes.extend(
            (others.len() > self.topics_max()).then(|| step(files.texts.other_topics, None)),
        );
        if subjects.clone().any(|it| it.topic.is_listed() || !is_declared(&it)) {
            changes.extend(self.reassignment(members, &|_| factor));
        }
        let stays = |subject: &&Subject| {
            let is_managed = subject.topic.settings.deployment().manages_replicas();
            !subject.topic.is_listed() && (!is_managed || self.own_factor(subject).is_none())
        };
        if may_exist && !cluster.shows_all_topics() && others.iter().any(stays) {
            changes.push(step(files.texts.existing_topics, None));
        }
        changes
    }

    /// Where to change a topic's number of replicas, unless the servers' default decides.
    fn own_factor(&self, subject: &Subject) -> Option<Place> {
        let default = server_setting(self.cluster.setup, subject.role.factor_setting());
        let (files, origin) = (&self.files, subject.topic.replication_factor.origin);
        let is_default = origin == default.origin || origin == Origin::Default("Kafka");
        files.editable(origin).or(files.editable(subject.topic.origin)).filter(|_| !is_default)
    }

    /// Changes the number of replicas with which a topic is created.
    fn set_factor(&self, subject: &Subject, factor: usize) -> Vec<DrillChange> {
        let (files, topic) = (&self.files, &subject.topic);
        let Some(place) = self.own_factor(subject) else {
            let name = subject.role.factor_setting();
            return match factor > topic.replication_factor.value as usize {
                true => files.raise_on_servers(name, factor),
                false => files.set_on_servers(name, &factor.to_string()),
            };
        };
        let edit = deployment::replicas(topic.replication_factor.value as usize, factor);
        let risk = topic.settings.deployment().risk(edit);
        files.with_risk(risk, self.write_factor(topic, place, factor))
    }

    fn write_factor(&self, topic: &Topic, place: Place, factor: usize) -> Vec<DrillChange> {
        const ASSIGNMENT: &str = "--replica-assignment";
        let (files, origin, value) =
            (&self.files, topic.replication_factor.origin, factor.to_string());
        let own = |key: &str| Edit::value(place, key, &value);
        let listed = format!("{}:{}:", topic.name, topic.partition_count.value);
        let is_written = origin.place().is_some();
        let rewrite = match files.format(place) {
            Some(Format::Script) => {
                let count = topic.partition_count.value;
                (
                    own("replication.factor"),
                    format!("partitions={count} replication.factor={value}"),
                )
            }
            _ if origin == Origin::Default(crate::formats::DEBEZIUM) => {
                let add = |kind| {
                    let text = format!("CONNECT_{kind}_STORAGE_REPLICATION_FACTOR={value}");
                    files.add(place, |file| files.texts.add_to_connect(file), text)
                };
                return ["CONFIG", "OFFSET", "STATUS"].map(add).into();
            }
            Some(Format::HelmValues) if !is_written => {
                let message = |file: &str| files.texts.add_under(file, "provisioning");
                let change = files.add(place, message, format!("replicationFactor: {value}"));
                let leaf = Leaf::Pair("replicationFactor".to_owned(), value);
                return vec![DrillChange {
                    edits: vec![Edit::in_document(place, "provisioning", leaf)],
                    ..change
                }];
            }
            _ if files.line(place).contains(&listed) => {
                let (old, new) =
                    (format!("{listed}{}", topic.replication_factor.value), listed + &value);
                (Edit { place, kind: Kind::Words { old, new: new.clone() } }, new)
            }
            _ if files.line(place).contains(ASSIGNMENT) => {
                let text = format!("{ASSIGNMENT} {}", self.assignment(topic, factor));
                return by_hand(files.replace([(own(ASSIGNMENT), text)]));
            }
            // A later reassignment has taken replicas away.
            _ if files.line(place).contains(&format!("--replication-factor {value}")) => {
                return Vec::new();
            }
            _ if files.line(place).contains("--replication-factor") => {
                (own("--replication-factor"), format!("--replication-factor {value}"))
            }
            _ => {
                let key = files.factor_key(place, &topic.replication_factor.value.to_string());
                (
                    own(&key),
                    files.rewritten(place, &key, &value).unwrap_or(format!("{key}={value}")),
                )
            }
        };
        files.replace([rewrite])
    }

    /// As `kafka-topics.sh` takes it. The brokers take turns.
    fn assignment(&self, topic: &Topic, factor: usize) -> String {
        let ids = Vec::from_iter(self.cluster.setup.brokers().map(|it| it.id.value.to_string()));
        let replicas = |first: usize| {
            Vec::from_iter(ids.iter().map(String::as_str).cycle().skip(first).take(factor))
                .join(":")
        };
        Vec::from_iter((0..topic.partition_count.value as usize).map(replicas)).join(",")
    }

    /// A plan for the first of the partitions, which `--plan` reads too. A script gets new
    /// `replicas` instead.
    fn reassignment(
        &self,
        members: &Members,
        factor: &dyn Fn(&Placed) -> usize,
    ) -> Vec<DrillChange> {
        let (cluster, files, all) = (self.cluster, &self.files, placed(self.cluster, members));
        let topic = |partition: &Placed| &cluster.subjects[partition.subject].topic;
        let replicas = |partition: &Placed| {
            let ids = cluster.ids(&self.spread_replicas(partition, factor(partition)));
            format!("[{}]", ids.iter().map(u32::to_string).collect::<Vec<_>>().join(","))
        };
        let in_script = |partition: &&Placed| {
            let place = topic(partition).origin.place()?;
            let same = cluster.partitions.iter().filter(|it| it.subject == partition.subject);
            let lists = || same.map(replicas).collect::<Vec<_>>().join(",");
            (files.format(place)? == Format::Script)
                .then(|| format!("[{}]", lists()))
                .map(|lists| (Edit::value(place, "replicas", &lists), format!("replicas={lists}")))
        };
        let edits = files.replace(all.iter().take(self.topics_max()).filter_map(in_script));
        if !edits.is_empty() {
            return edits;
        }
        let planned = |partition: &&Placed| {
            let (name, number, ids) =
                (&topic(partition).name, partition.number, replicas(partition));
            format!(r#"{{"topic":"{name}","partition":{number},"replicas":{ids}}}"#)
        };
        let most =
            if self.is_for_patch && all.len() <= PLAN_MAX { PLAN_MAX } else { PARTITIONS_MAX };
        let first: Vec<String> = all.iter().take(most).map(planned).collect();
        let t = files.texts;
        let message = if all.len() > most { t.reassign_some } else { t.reassign_all };
        vec![step(message, Some(format!(r#"{{"version":1,"partitions":[{}]}}"#, first.join(","))))]
    }

    /// As many racks as possible, and then as few moves as possible.
    fn spread_replicas(&self, partition: &Placed, factor: usize) -> Vec<usize> {
        let (cluster, mut chosen) = (self.cluster, vec![partition.replicas[0]]);
        let count = cluster.on_node.len();
        while chosen.len() < factor {
            let cost = |node: &usize| {
                let in_rack =
                    chosen.iter().filter(|it| cluster.rack_of[**it] == cluster.rack_of[*node]);
                let is_new = !partition.replicas.contains(node);
                let distance = (node + count - chosen[0]) % count;
                (cluster.is_down_now(*node), in_rack.count(), is_new, distance)
            };
            let free = cluster.brokers.iter().copied().filter(|node| !chosen.contains(node));
            let Some(next) = free.min_by_key(cost) else { break };
            chosen.push(next);
        }
        chosen
    }

    fn spread(&self, tally: &Tally) -> Vec<DrillChange> {
        let (cluster, t) = (self.cluster, self.files.texts);
        let racks =
            |nodes: &[usize]| nodes.iter().map(|it| cluster.rack_of[*it]).collect::<BTreeSet<_>>();
        let all = racks(&cluster.brokers).len();
        let could_spread = |it: &&Placed| racks(&it.replicas).len() < all.min(it.replicas.len());
        let mut changes = Vec::new();
        if placed(cluster, &tally.members).iter().any(could_spread) {
            changes
                .extend(self.reassignment(&tally.members, &|partition| partition.replicas.len()));
        }
        if changes.is_empty() || all < USUAL {
            changes.push(step(t.more_racks, None));
        }
        changes
    }

    fn catch_up(&self, tally: &Tally) -> String {
        let cluster = self.cluster;
        let mut behind: BTreeSet<usize> = BTreeSet::new();
        for partition in
            placed(cluster, &tally.members).into_iter().chain(tally.witness.iter().map(|it| &it.2))
        {
            let is_behind =
                |node: &&usize| !partition.isr.contains(node) || cluster.is_down_now(**node);
            behind.extend(partition.replicas.iter().filter(is_behind));
        }
        let behind: Vec<usize> = behind.into_iter().collect();
        let t = self.files.texts;
        t.catch_up(&t.brokers_named(&behind.len().to_string(), &ranges(cluster.ids(&behind))))
    }

    fn keep_majority(&self, when: When) -> Vec<DrillChange> {
        let (cluster, t) = (self.cluster, self.files.texts);
        let down: Vec<usize> =
            cluster.voters.iter().copied().filter(|it| cluster.is_down_now(*it)).collect();
        if cluster.voters.len() >= USUAL {
            let message = match when {
                _ if !down.is_empty() => t.start_controllers(&ranges(cluster.ids(&down))),
                When::Rack => t.controllers_in_three_racks.to_owned(),
                _ => t.fewer_down.to_owned(),
            };
            return vec![step(message, None)];
        }
        let counted = self.more_nodes(cluster.voters[0]);
        let is_static = !cluster.setup.voter_lists.is_empty();
        let how = (is_static && counted.is_empty()).then(|| step(t.add_voters, None));
        [step(t.three_controllers, None)].into_iter().chain(how).chain(counted).collect()
    }

    /// Raises the count that a node comes from, in the formats that have one. A patch adds no node.
    fn more_nodes(&self, node: usize) -> Vec<DrillChange> {
        let (files, node, value) = (&self.files, self.cluster.node(node), USUAL.to_string());
        // The list of voters and the subnets would have to grow too.
        let is_counted = |place: &Place| {
            matches!(files.format(*place), Some(Format::Strimzi | Format::HelmValues))
        };
        let Some(place) = files.editable(node.origin).filter(is_counted) else { return Vec::new() };
        let rewrite =
            |key| Some((Edit::value(place, key, &value), files.rewritten(place, key, &value)?));
        let count = ["controller.replicaCount", "replicas"].into_iter().find_map(rewrite);
        let mut changes = by_hand(files.replace(count));
        let is_voter = !changes.is_empty() && node.roles.value != Roles::Broker;
        changes.extend(is_voter.then(|| step(files.texts.fixed_quorum, None)));
        changes
    }
}

/// The partitions whose place is known.
fn placed<'a>(cluster: &'a Cluster, members: &Members) -> Vec<&'a Placed> {
    let placed = |member: &Member| match member {
        Member::Placed(index) => Some(&cluster.partitions[*index]),
        Member::Unplaced(_) => None,
    };
    members.iter().filter_map(placed).collect()
}

/// The same changes as steps, which no patch makes.
fn by_hand(changes: Vec<DrillChange>) -> Vec<DrillChange> {
    changes.into_iter().map(|change| DrillChange { edits: Vec::new(), ..change }).collect()
}

fn distinct(changes: Vec<DrillChange>) -> Vec<DrillChange> {
    let mut distinct: Vec<DrillChange> = Vec::new();
    for change in changes {
        if !distinct.iter().any(|it| (&it.message, &it.text) == (&change.message, &change.text)) {
            distinct.push(change);
        }
    }
    distinct
}
