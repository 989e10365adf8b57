//! Setups among many files, and their patches: the cases in `tests/surveys`, and random ones.

use crate::cases;
use crate::{Files, inputs};
use highwater_import::drill::{DrillCause, DrillChange, DrillReport, DrillResult, Options};
use highwater_import::survey::{self, Known, Patch, Survey};
use highwater_scenario::Lang;
use proptest::prelude::*;
use std::collections::BTreeSet;

fn with_survey<T>(files: &Files, work: impl FnOnce(&Survey) -> T) -> T {
    let inputs = inputs(files);
    work(&Survey::new(&inputs, &survey::sources(&inputs), None))
}

pub(crate) fn report(files: &Files, known: Option<&Known>) -> DrillReport {
    with_survey(files, |survey| survey.drill(&Options::default(), known)).expect("none is named")
}

pub(crate) fn patched(files: &Files) -> (Patch, Files) {
    let (patch, mut files) =
        (with_survey(files, |it| it.patch(&Options::default())), files.clone());
    for (name, _, new) in &patch.files {
        files.iter_mut().find(|file| file.0 == *name).expect("it was given").1.clone_from(new);
    }
    (patch, files)
}

#[test]
fn cases_have_their_answers_and_patches() {
    cases::check_output("surveys", |files| {
        let (first, (patch, new)) = (report(files, None), patched(files));
        let mut lines = vec![format!("{:?}: {}", first.result, first.headline)];
        lines.extend(
            first.setups.iter().map(|it| format!("  {}: {}; {}", it.name, it.summary, it.setup)),
        );
        lines.extend(first.covers.first().cloned());
        lines.extend(first.broken.iter().cloned());
        lines.extend(first.findings.iter().map(|it| format!("* {:?}: {}", it.cause, it.title)));
        lines.extend(first.cannot_tell.iter().map(|it| format!("? {it}")));
        let warnings = first.warnings.iter().filter(|it| !first.cannot_tell.contains(it));
        lines.extend(warnings.chain(&first.not_read).map(|it| format!("! {it}")));
        let (diff, hint) = patch.diff(Lang::En);
        assert!(!diff.contains("secret"), "{diff}");
        let changed =
            diff.lines().filter(|it| it.starts_with(['+', '-']) && !it.starts_with("--- a/"));
        lines.extend(changed.chain(hint).map(|it| format!("| {it}")));
        for (message, text) in &patch.steps {
            let text = text.iter().flat_map(|it| it.lines());
            lines.extend([&**message].into_iter().chain(text).map(|it| format!("> {it}")));
        }
        let after = report(&new, None);
        let causes: Vec<_> = after.findings.iter().map(|it| it.cause).collect();
        lines.extend((!diff.is_empty()).then(|| format!("then {:?} {causes:?}", after.result)));
        assert!(patched(&new).0.files.is_empty(), "one patch is enough: {lines:#?}");
        lines.join("\n") + "\n"
    });
}

#[test]
fn two_settings_on_one_line_are_both_patched() {
    let set = ["default.replication.factor", "offsets.topic.replication.factor"]
        .map(|it| (it, "1".into()));
    let (_, new) = patched(&within("repo", &cluster(3, 3, &set)));
    assert_eq!(new[0].1.matches("value: \"3\" }").count(), 2, "{}", new[0].1);
}

#[test]
fn every_topic_is_patched() {
    let call = |n| format!("kafka-topics.sh --create --topic t{n} --replication-factor 1\n");
    let in_one = vec![("topics.sh".to_owned(), (0..300).map(call).collect())];
    for files in [in_one, (0..300).map(|n| (format!("t{n}.sh"), call(n))).collect()] {
        let (patch, new) = patched(&within("repo", &files));
        assert_eq!(patch.brief().matches("--replication-factor 3").count(), 300);
        assert_eq!(report(&new, None).findings, []);
    }
    let resource = |n| {
        let text = format!("kind: KafkaTopic\nmetadata: {{ name: t{n} }}\nspec:\n  replicas: 1\n");
        (format!("t{n}.yaml"), text)
    };
    let (patch, _) = patched(&within("repo", &(0..300).map(resource).collect()));
    let steps = patch.steps.iter().filter(|it| it.0.contains("Strimzi refuses"));
    assert_eq!(Vec::from_iter(steps.map(|it| it.0.matches(".yaml:4").count())), [300]);
}

#[test]
fn a_baseline_of_one_setup_excuses_no_other() {
    let values = |folder: &str| (format!("{folder}/values.yaml"), "kraftVersion: 1\n".to_owned());
    let files = vec![values("a"), values("b")];
    let known = |setup: &str| -> Known {
        let topics = r#""topics": [{"name": "", "partitions": 1}]"#;
        let finding = format!(r#"{{{setup} "cause": "one_replica", "when": "node", {topics}}}"#);
        serde_json::from_str(&format!(r#"{{"findings": [{finding}]}}"#)).unwrap()
    };
    let new =
        |known| report(&files, Some(&known)).findings.iter().map(|it| it.new).collect::<Vec<_>>();
    assert_eq!(new(known(r#""setup": "a/values.yaml","#)), [false, true]);
    assert_eq!(new(known("")), [true, true], "an old baseline has no names");
    assert!(report(&files, Some(&known(""))).cannot_tell[0].contains("Write a new one"));
    let other = known(r#""setup": "a/values.yaml","#);
    assert!(!report(&vec![values("b")], Some(&other)).passed);
}

/// A cluster in one of five formats, with any of its settings, and perhaps a client and a topic.
fn setups() -> impl Strategy<Value = Files> {
    let value = |most: u8| prop::option::of(1..=most);
    let settings = (value(3), value(3), value(3), any::<bool>());
    let beside = (prop::option::of(prop::sample::select(&["0", "1", "all"][..])), value(3));
    (0..5_u8, prop::sample::select(&[1_u8, 3, 4][..]), settings, beside).prop_map(
        |(format, nodes, settings, (acks, topic))| {
            let all = [
                ("default.replication.factor", settings.0.map(|it| it.to_string())),
                ("min.insync.replicas", settings.1.map(|it| it.to_string())),
                ("offsets.topic.replication.factor", settings.2.map(|it| it.to_string())),
                ("unclean.leader.election.enable", settings.3.then(|| "true".to_owned())),
            ];
            let set: Vec<(&str, String)> =
                all.into_iter().filter_map(|it| Some((it.0, it.1?))).collect();
            let mut files = cluster(format, nodes, &set);
            files.extend(acks.map(|it| {
                (
                    "app/application.yml".into(),
                    format!("spring:\n  kafka:\n    producer:\n      acks: {it}\n"),
                )
            }));
            files.extend(topic.map(|it| {
                (
                    "topics.sh".into(),
                    format!("kafka-topics.sh --create --topic t --replication-factor {it}\n"),
                )
            }));
            files
        },
    )
}

fn cluster(format: u8, nodes: u8, set: &[(&str, String)]) -> Files {
    let each = |write: &dyn Fn(&str, &str) -> String| {
        set.iter().map(|(name, value)| write(name, value)).collect::<String>()
    };
    let variable = |name: &str| format!("KAFKA_{}", name.to_uppercase().replace('.', "_"));
    let one = |name: &str, text: String| vec![(name.to_owned(), text)];
    match format {
        0 => {
            let set = each(&|name, value| format!("      - {}={value}\n", variable(name)));
            let node = |id| {
                format!(
                    "  k{id}:\n    image: confluentinc/cp-kafka:7.4.0\n    \
                     volumes: [k{id}:/var/lib/kafka/data]\n    environment:\n      \
                     - KAFKA_BROKER_ID={id}\n{set}"
                )
            };
            one("compose.yml", format!("services:\n{}", (1..=nodes).map(node).collect::<String>()))
        }
        1 => {
            let set = each(&|name, value| format!("      {name}: {value} # why\n"));
            one(
                "kafka.yaml",
                format!(
                    "kind: Kafka\nspec:\n  zookeeper: {{}}\n  kafka:\n    version: 3.6.0\n    \
                     replicas: {nodes}\n    storage: {{ type: persistent-claim }}\n    \
                     config:\n{set}"
                ),
            )
        }
        2 => {
            let set = each(&|name, value| format!("  {name}: {value}\n"));
            one(
                "values.yaml",
                format!("controller:\n  replicaCount: {nodes}\noverrideConfiguration:\n{set}"),
            )
        }
        3 => {
            let set = each(&|name, value| {
                format!(", {{ name: {}, value: \"{value}\" }}", variable(name))
            });
            let container = format!(
                "{{ image: bitnami/kafka:3.4, volumeMounts: [{{ name: d, mountPath: /bitnami }}], \
                 env: [{{ name: A, value: b }}{}] }}",
                set.replace("KAFKA_", "KAFKA_CFG_")
            );
            one(
                "pods.yaml",
                format!(
                    "kind: StatefulSet\nspec:\n  replicas: {nodes}\n  template:\n    spec:\n      \
                     containers:\n        - {container}\n  \
                     volumeClaimTemplates: [{{ metadata: {{ name: d }} }}]\n"
                ),
            )
        }
        _ => {
            let set = each(&|name, value| format!("{name}={value}\r\n"));
            (1..=nodes)
                .map(|id| (format!("server-{id}.properties"), format!("broker.id={id}\r\n{set}")))
                .collect()
        }
    }
}

/// With a file that mentions nothing, so that one file is in a folder too.
pub(crate) fn within(folder: &str, files: &Files) -> Files {
    let named = files.iter().map(|(name, text)| (format!("{folder}/{name}"), text.clone()));
    named.chain([(format!("{folder}/notes.txt"), String::new())]).collect()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(150)))]

    /// Adding other setups to a folder never removes a finding about a setup.
    #[test]
    fn joining_setups_removes_no_finding(
        all in prop::collection::vec((setups(), any::<bool>()), 2..4)
    ) {
        let mut folder = "repo".to_owned();
        let mut placed = Vec::new();
        for (index, (files, is_below)) in all.iter().enumerate() {
            folder = format!("{}/s{index}", if *is_below { &folder } else { "repo" });
            placed.push(within(&folder, files));
        }
        let found = |files: &Files| -> BTreeSet<_> {
            let findings = report(files, None).findings.into_iter();
            findings.map(|it| (it.setup, it.cause, it.when, it.title)).collect()
        };
        let together = found(&placed.concat());
        for files in &placed {
            prop_assert!(found(files).is_subset(&together), "{:?} in {together:?}", found(files));
        }
    }

    #[test]
    fn a_setup_is_clean_after_its_patch(mut files in setups()) {
        // One broker's file gets more replicas once the other brokers are known.
        let alone = patched(&within("repo", &files)).0;
        if alone.steps.iter().any(|(step, _)| step.contains("at least three brokers")) {
            prop_assert!(!alone.brief().contains("replication.factor=3"), "{}", alone.brief());
            let text = |id| files[0].1.replace("broker.id=1", &format!("broker.id={id}"));
            let others = [2, 3].map(|id| (format!("server-{id}.properties"), text(id)));
            files.extend(others);
        }
        let (patch, mut new) = patched(&within("repo", &files));
        let (before, mut after) = (report(&within("repo", &files), None), report(&new, None));
        prop_assert_eq!(&after.setup, &before.setup, "a patch adds no node");
        prop_assert!(patched(&new).0.files.is_empty(), "one patch is enough");
        // Without a listing, `acks=all` is a step.
        prop_assert!(!patch.brief().contains("acks"), "{}", patch.brief());
        if patch.steps.iter().any(|(_, text)| text.as_deref() == Some("acks: all")) {
            let producer = new.iter_mut().find(|it| it.0.ends_with("application.yml")).unwrap();
            producer.1 = producer.1.replace(['0', '1'], "all");
            after = report(&new, None);
        }
        // One broker's file leaves the number of brokers open, and nothing else.
        let is_open = after.result == DrillResult::CannotTell;
        let servers = files.iter().filter(|(name, _)| name.starts_with("server-")).count();
        let open = (is_open, after.cannot_tell.len());
        let is_expected = servers == 1 && after.findings.is_empty();
        prop_assert_eq!(open, (is_expected, is_expected.into()));
        // What only a lower value fixes is left, with that value in a step.
        let is_step = |change: &DrillChange| {
            let has_it = |text: &String| change.text.iter().any(|it| text.contains(it));
            let mut steps = patch.steps.iter().filter(|it| it.0.contains("so no patch does it"));
            steps.any(|(_, text)| text.iter().any(has_it))
        };
        after.findings.retain(|it| {
            let is_high = matches!(it.cause, DrillCause::HighMinimum | DrillCause::TooFewBrokers);
            !is_high || !it.changes.iter().any(is_step)
        });
        after.remarks.retain(|it| !it.changes.iter().any(is_step));
        if after.development {
            let mut causes = after.findings.iter().map(|it| it.cause);
            prop_assert!(causes.all(|it| it == DrillCause::OnlyBroker), "{after:#?}");
            prop_assert!(patch.steps.iter().any(|(step, _)| step.contains("three brokers")));
        } else {
            prop_assert!(after.findings.is_empty(), "{after:#?}\n{}", patch.brief());
        }
        // Only a higher minimum is left, as the last step.
        for remark in &after.remarks {
            let minimums = ["min.insync.replicas=1", "min.isr=1"];
            prop_assert!(minimums.iter().any(|it| remark.message.contains(it)), "{after:#?}");
            let text = remark.changes.last().and_then(|it| it.text.as_ref()).expect("it has one");
            let mut texts = patch.steps.iter().filter_map(|it| it.1.as_ref());
            prop_assert!(texts.any(|it| it.lines().any(|it| it == text)), "{:?}", patch.steps);
        }
    }

    /// After a patch, no failure does more harm to an existing topic than before.
    ///
    /// The topics exist whether or not the patch was made with their listing.
    #[test]
    fn no_failure_stops_more_of_the_existing_topics_after_a_patch(
        format in prop::sample::select(&[0_u8, 4][..]),
        (factor, minimum) in (1..=3_u8, 1..=3_u8),
        replicas in prop::array::uniform2(1..=3_usize),
        is_given in any::<bool>(),
    ) {
        let set = [("default.replication.factor", factor), ("min.insync.replicas", minimum)];
        let files = within("repo", &cluster(format, 3, &set.map(|it| (it.0, it.1.to_string()))));
        let topic = |(name, count): (&str, usize)| {
            let ids = ["1", "2", "3"][..count].join(",");
            format!("\tTopic: {name}\tPartition: 0\tLeader: 1\tReplicas: {ids}\tIsr: {ids}\n")
        };
        let listing = ["orders", "__consumer_offsets"].into_iter().zip(replicas).map(topic);
        let listing = vec![("repo/topics.txt".to_owned(), listing.collect::<String>())];
        let with_listing = |files: Files| [files, listing.clone()].concat();
        let old = with_listing(files.clone());
        let new = if is_given { patched(&old).1 } else { with_listing(patched(&files).1) };
        for (old, new) in report(&old, None).trials.iter().zip(report(&new, None).trials) {
            prop_assert!(new.without_writes <= old.without_writes, "{old:?} {new:?}");
        }
    }
}
