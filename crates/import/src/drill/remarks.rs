//! Weak settings that no tried failure turns into a finding, and what isn't judged at all.

use super::changes::Changes;
use super::cluster::Cluster;
use super::notation::step;
use super::part;
use super::report::{DrillCause, DrillFinding, DrillRemark};
use super::subject::{Role, Subject, brokers_for_groups, server_setting};
use crate::note::Problem;
use crate::setup::{Client, ClientKind, Notation, Origin, Setting, Setup, Topic, UNCLEAN};
use highwater_words::{Lang, texts};

/// A producer with fewer retries, or a shorter time limit, may not outlast a failover.
const RETRIES_ENOUGH: u64 = 100;
const TIME_LIMIT_ENOUGH_MS: u64 = 30_000;

pub(crate) fn of(findings: &[DrillFinding], changes: &Changes) -> Vec<DrillRemark> {
    let (cluster, files, t) = (changes.cluster, &changes.files, changes.files.texts);
    let is_found = |cause| findings.iter().any(|finding| finding.cause == cause);
    let those = |is: &dyn Fn(&Subject) -> bool| -> Vec<&Subject> {
        cluster.subjects.iter().filter(|it| it.role == Role::Data && is(it)).collect()
    };
    let remark = |setting: &Setting, consequence: &str, changes| DrillRemark {
        message: t.remark(&files.source(setting), consequence),
        changes,
    };
    let mut remarks = Vec::new();
    let weak = those(&|subject| !subject.weak.is_empty() && !is_found(DrillCause::WeakAcks));
    if let Some(acks) = weak.first().and_then(|subject| subject.weak[0].settings.get("acks")) {
        remarks.push(remark(acks, t.weak_acks, changes.use_acks_all(&weak)));
    }
    let unclean = those(&|subject| subject.is_unclean() && !is_found(DrillCause::UncleanElection));
    if let Some(first) = unclean.first() {
        let changes = changes.set_on_topics(&unclean, UNCLEAN, "false");
        remarks.push(remark(&first.unclean, t.unclean_is_on, changes));
    }
    for role in [Role::Data, Role::Transactions] {
        let is_low = |subject: &&Subject| {
            subject.role == role
                && subject.minimum() == 1
                && subject.minimum.origin != Origin::Assumed
                && subject.topic.replication_factor.value > 2
                && cluster.brokers.len() > 2
        };
        let low: Vec<&Subject> = cluster.subjects.iter().filter(is_low).collect();
        if let Some(first) = low.first() {
            let minimum = Setting { name: role.minimum_setting(), ..first.minimum.clone() };
            remarks.push(remark(&minimum, t.low_minimum, changes.raise_minimum(&low)));
        }
    }
    let limits = [("retries", RETRIES_ENOUGH), ("delivery.timeout.ms", TIME_LIMIT_ENOUGH_MS)];
    let producers = cluster.setup.clients.iter().filter(|it| it.kind == ClientKind::Producer);
    let mut short = producers.flat_map(|client| {
        limits.iter().filter_map(|(name, enough)| {
            client.setting(name).filter(|it| it.number().is_some_and(|value| value < *enough))
        })
    });
    remarks.extend(short.next().map(|setting| remark(&setting, t.gives_up, Vec::new())));
    remarks
}

/// Controllers or ZooKeeper servers whose storage goes with their pods.
pub(crate) fn of_storage(setup: &Setup, lang: Lang) -> impl Iterator<Item = DrillRemark> {
    let notes = setup.notes.iter().filter(|note| note.problem == Problem::EphemeralMetadata);
    notes.map(move |note| DrillRemark {
        message: note.message(&setup.files, lang),
        changes: vec![step(texts(lang).drill.keep_metadata, None)],
    })
}

/// If nothing in the files uses transactions, nothing stops for lack of their topic. It is still
/// the first thing that their next user meets.
pub(crate) fn without_transactions(changes: &Changes) -> Option<(String, DrillRemark)> {
    let (cluster, files, role) = (changes.cluster, &changes.files, Role::Transactions);
    let (setup, brokers) = (cluster.setup, cluster.brokers.len());
    let factor = server_setting(setup, role.factor_setting());
    let is_whole = setup.home.is_some_and(|home| {
        !matches!(
            home.notation,
            Notation::Script | Notation::Properties | Notation::Msk | Notation::Terraform
        )
    });
    let is_judged = cluster.subjects.iter().any(|subject| subject.role == role);
    if !is_whole
        || is_judged
        || part::is_part(setup)
        || factor.number()? <= brokers as u64
        || setup.kafka.value.version() < (0, 11, 0)
    {
        return None;
    }
    let mut changes = files.set_on_servers(factor.name, &brokers.to_string());
    let minimum = server_setting(setup, role.minimum_setting());
    if minimum.number()? >= brokers.max(2) as u64 {
        // The minimum comes first: the topic keeps the value with which it was created.
        changes = [files.set_on_servers(minimum.name, "1"), changes].concat();
    }
    let (t, source) = (files.texts, files.source(&factor));
    let message = t.remark(&source, t.needs_more_brokers);
    Some((t.no_transactions(&source, &brokers.to_string()), DrillRemark { message, changes }))
}

pub(crate) fn not_judged(cluster: &Cluster, lang: Lang) -> Vec<String> {
    let (t, setup) = (texts(lang).drill, cluster.setup);
    let has = |kind| setup.clients.iter().any(|it| it.kind == kind && it.origin != Origin::Assumed);
    let lacks = |role| cluster.subjects.iter().all(|subject| subject.role != role);
    let is_listed = setup.topics.iter().any(Topic::is_listed);
    let is_script = cluster.is_script();
    let is_in_no_rack = |node: &usize| cluster.rack_of[*node].is_none();
    let has_racks = !cluster.racks.is_empty();
    let counts_zookeeper = setup.has_note(|it| *it == Problem::OneZooKeeper);
    let assumes_voters =
        setup.voter_lists.is_empty() && setup.controllers().any(|node| !node.is_described);
    let resets_to = |value: &str| {
        let members = setup.clients.iter().filter(|it| it.settings.get("group.id").is_some());
        // A listing of groups doesn't show their settings.
        let mut resets = members.filter_map(|client| client.setting("auto.offset.reset"));
        resets.any(|reset| reset.value == value)
    };
    let relies_on_version = |client: &Client| {
        let acks = client.settings.get("acks").filter(|it| it.origin == Origin::Default("Java"));
        // With idempotence, every version waits for all replicas.
        let idempotence = client.settings.get("enable.idempotence");
        client.origin != Origin::Assumed
            && acks.is_some_and(|it| it.value == "all")
            && idempotence.is_none_or(|it| it.value != "true")
    };
    let too_few = brokers_for_groups(setup).map(|it| t.without_enough_brokers(&it.to_string()));
    let mut racks = setup.nodes.iter().filter_map(|node| node.settings.get("broker.rack"));
    let all = [
        (!has(ClientKind::Producer), t.without_producer),
        (!is_script && setup.clients.iter().any(relies_on_version), t.without_client_version),
        (lacks(Role::Offsets) && !is_script, too_few.as_deref().unwrap_or(t.without_offsets)),
        (lacks(Role::Transactions) && is_listed, t.without_transactions),
        (has(ClientKind::Consumer), t.without_positions),
        (resets_to("earliest"), t.resets_to_earliest),
        (resets_to("latest"), t.resets_to_latest),
        (cluster.voters.is_empty() && !counts_zookeeper || assumes_voters, t.without_controllers),
        (!has_racks, t.without_racks),
        (racks.any(|it| matches!(it.origin, Origin::Inferred(_))), t.without_real_racks),
        (has_racks && cluster.voters.iter().any(is_in_no_rack), t.without_controllers_racks),
        (!cluster.unplaced.is_empty(), t.without_placement),
        (is_listed, t.without_other_topics),
        (is_script, t.without_actions),
        (setup.nodes.iter().any(|it| it.variable_prefix.is_some()), t.without_surroundings),
        (true, t.other_failures),
    ];
    all.into_iter().filter(|(is, _)| *is).map(|(_, text)| text.to_owned()).collect()
}
