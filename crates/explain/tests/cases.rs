//! Short scripts with one story each, and in exact words what happens and why. Goal: a newcomer
//! learns what set something off, not only what broke last; and the world does to processes, links
//! and disks what it should.
//!
//! `golden/reasons.txt` and `golden/world.txt` have the cases: what each shows, a script, and
//! questions with their answers:
//!
//! - `--- lost` (`pending`, `late`, `held`): why; with `zh-Hans` in that language
//! - `--- verdict`, `--- waits`, `--- latency`, `--- restarts`: what headline and result say
//! - `--- causes`: the whole verdict
//! - `--- facts appended ..`: when that happened, and what led to it
//! - `--- replica 1`: states and truncations of this broker's replica of the first partition
//! - `--- around 9s`, `--- of broker_fenced`: what lies nearest to that time, and what the first
//!   such fact is part of, led to or came from
//! - `--- worst`: since when the worst lasts, and from when on its reason can be seen
//! - `--- availability`, `--- controllers`, `--- sessions`, `--- outcome`, `--- hash`
//! - `--- controlling 11s`: which brokers act as the controller then, and in which epochs
//! - `--- waiting 3500ms`: messages that wait at cut links then

use expect_test::expect_file;
use highwater_explain::Analysis;
use highwater_explain::Diagnosed;
use highwater_explain::message::facts::FactWriter;
use highwater_explain::message::story::StoryWriter;
use highwater_explain::message::{Names, Sentences, rolling};
use highwater_explain::why::{Subject, What};
use highwater_explain::{Rolling, Verdict};
use highwater_protocol::{FactId, NodeId, PartitionId, Time};
use highwater_scenario::literal::Duration;
use highwater_scenario::{Lang, compile};
use highwater_sim::history::SessionEnd;
use highwater_sim::{ClusterView, Fact, Recording, Run, TraceEvent};
use std::path::Path;
use std::rc::Rc;

fn kind(what: &What) -> &'static str {
    match what {
        _ if what.loss().is_some() => "lost",
        What::Pending { .. } => "pending",
        What::Late { .. } => "late",
        What::HighWatermarkHeld { .. } => "held",
        What::ProposalRefused { .. } => "proposal",
        What::Refused { .. } => "refused",
        What::ElrShrunk { .. } => "elr",
        What::Fenced { .. } => "fenced",
        _ => "something else",
    }
}

fn name(fact: &Fact) -> &'static str {
    match &fact.event {
        TraceEvent::Node(event) => event.name(),
        TraceEvent::World(event) => event.name(),
    }
}

fn seconds(time: Time) -> String {
    format!("{}.{:06}", time.0 / 1_000_000, time.0 % 1_000_000)
}

fn facts(run: &Run, names: &str) -> Vec<String> {
    let (schedule, history) = (run.schedule(), run.history());
    let writer = FactWriter { schedule, history, names: Names::new(run, Lang::En) };
    let all = run.facts_between(Time::ZERO, run.now());
    let wanted = all.iter().filter(|(_, fact)| names.split(' ').any(|known| known == name(fact)));
    let line = |(id, fact): &(FactId, Fact)| {
        let cause = run.fact(fact.cause).map_or("nothing", |cause| name(&cause));
        format!("{} {} <- {cause}", seconds(fact.time), writer.sentence(*id, fact))
    };
    wanted.map(line).collect()
}

/// States and truncations of a replica of the first partition.
fn replica(run: &Run, broker: &str) -> Vec<String> {
    let broker = NodeId(broker.parse().expect("a broker"));
    let mut replicas = run.history().partitions[0].replicas.iter();
    let replica = replicas.find(|replica| replica.broker == broker).expect("it has one");
    let states = replica.states.iter().map(|(time, state)| {
        let fenced = if state.fenced { "fenced, " } else { "" };
        format!("{} {:?}, {fenced}{:?}", seconds(*time), state.process, state.role)
    });
    let truncations = replica.truncations.iter().map(|(time, to, removed)| {
        let end = replica.log_end_offset.at(*time);
        format!("{} truncated to {to}, {removed} gone, end {end:?}", seconds(*time))
    });
    states.chain(truncations).collect()
}

fn time(text: &str) -> Time {
    Time(Duration::parse(text).expect("a time").micros)
}

fn view_at(run: &Run, text: &str) -> ClusterView {
    run.view_at(time(text)).expect("within the run")
}

fn subject(run: &Run, subject: Option<&Subject>) -> Vec<String> {
    let subject = subject.expect("there is something to tell");
    vec![format!("{} {}", seconds(subject.time), Sentences::new(run, Lang::En).subject(subject))]
}

/// Who was the controller from when on, and each of several in the end.
fn controllers(run: &Run) -> Vec<String> {
    let who = |node: &Option<NodeId>| node.map_or("nobody".to_owned(), |id| id.to_string());
    let all = run.history().controllers.iter();
    let all = all.map(|(at, node, epoch)| format!("{} {} in {epoch}", seconds(*at), who(node)));
    let view = run.view();
    let last = view.voters.iter().map(|voter| {
        let active = if voter.voter.is_active { ", active" } else { "" };
        let (process, epoch) = (voter.process, voter.voter.epoch);
        format!("{} in the end: {process:?} in {epoch}{active}", voter.controller)
    });
    all.chain(last).collect()
}

fn sessions(run: &Run) -> Vec<String> {
    let sessions = run.history().zookeeper.iter().flat_map(|zookeeper| &zookeeper.sessions);
    let ended = |ended: Option<(Time, SessionEnd)>| match ended {
        Some((at, how)) => format!("{how:?} at {}", seconds(at)),
        None => "open".to_owned(),
    };
    let all = sessions.map(|it| format!("{} {}", it.broker, ended(it.ended)));
    let open = run.view().zookeeper.into_iter().flat_map(|zookeeper| zookeeper.sessions);
    let connected = open.filter(|session| session.connected);
    all.chain(connected.map(|it| format!("{} is connected", it.broker))).collect()
}

fn answer(analysis: &Rc<Analysis>, question: &str) -> Vec<String> {
    let run = &*analysis.run;
    let diagnosed = || Diagnosed::new(analysis);
    let (wanted, rest) = question.split_once(' ').unwrap_or((question, "en"));
    let lang = Lang::from_tag(rest).unwrap_or_default();
    match wanted {
        "restarts" => rolling::lines(&Rolling::of(run, &analysis.ledger), &Names::new(run, lang)),
        "verdict" => vec![analysis.assessment.first_line(lang)],
        "causes" => Verdict::new(&diagnosed(), lang).lines(),
        "latency" => highwater_explain::message::headline::late(&analysis.assessment, lang)
            .into_iter()
            .collect(),
        "facts" => facts(run, rest),
        "replica" => replica(run, rest),
        "controllers" => controllers(run),
        "sessions" => sessions(run),
        "hash" => {
            let (trace, events) = (run.trace(), run.events());
            let (facts, kept) = (trace.count, trace.facts.len());
            vec![format!("{:016x} events {events} facts {facts}, {kept} of them kept", trace.hash)]
        }
        "controlling" => {
            let zookeeper = view_at(run, rest).zookeeper.expect("there is ZooKeeper");
            let acting = zookeeper.controlling.iter();
            acting.map(|(broker, epoch)| format!("{broker} in {epoch}")).collect()
        }
        "waiting" => {
            let names = Names::new(run, lang);
            let messages = view_at(run, rest).messages.into_iter();
            let waiting = messages.filter(|message| message.arrives == Time::NEVER);
            waiting.map(|it| format!("{} of {}", it.name, names.node(it.from))).collect()
        }
        "around" => subject(run, analysis.why().around(time(rest), Some(PartitionId(0)))),
        "of" => {
            let first = run.trace().facts.iter().find(|(_, fact)| name(fact) == rest);
            subject(run, first.and_then(|(id, _)| analysis.why().of_fact(*id).cloned()).as_ref())
        }
        "worst" => {
            let diagnosed = diagnosed();
            let why = diagnosed.why();
            let worst = why.explain(why.worst().expect("not all is well"));
            let (from, seen) = (seconds(worst.subject.time), seconds(worst.seen_from()));
            vec![format!("lasts since {from}, seen from {seen}")]
        }
        "availability" => {
            let partitions = &analysis.ledger.partitions;
            let times = partitions.iter().map(|own| {
                let (none, dead) = (own.time_leaderless(), own.time_without_working_leader());
                format!("{none} without a leader, {dead} without a working one")
            });
            times.collect()
        }
        "outcome" => run.outcome().producers.iter().map(|it| format!("{it:?}")).collect(),
        _ => {
            let diagnosed = diagnosed();
            let (why, sentences) = (diagnosed.why(), Sentences::new(run, lang));
            let subjects = why.subjects().iter().filter(|subject| kind(&subject.what) == wanted);
            let subjects = subjects.filter(|subject| !why.is_grouped_with_earlier(subject));
            let writer = StoryWriter::new(&diagnosed, &sentences);
            let lines = |subject| writer.of_subject(subject).sentences(&sentences).join("\n  ");
            subjects.map(lines).collect()
        }
    }
}

/// A case with the answers as they are now. Whatever happens in it, Kafka's guarantees hold.
fn updated(case: &str) -> String {
    let mut parts = case.split("--- ");
    let script = parts.next().expect("a script");
    let compiled = compile(script);
    let plan = compiled.plan.unwrap_or_else(|| panic!("{script}{:?}", compiled.diagnostics));
    let mut run = Run::checking(plan.schedule, Recording::default());
    run.finish();
    assert_eq!(run.violations(), [], "{script}");
    let analysis = Analysis::new(script, compile(script).plan.unwrap(), run);
    let mut updated = script.to_owned();
    for question in parts.filter_map(|part| part.lines().next()) {
        updated += &format!("--- {question}\n");
        updated.extend(answer(&analysis, question).iter().map(|line| format!("{line}\n")));
    }
    updated
}

#[test]
fn stories_are_as_written() {
    for file in ["reasons.txt", "world.txt"] {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden").join(file);
        let cases = std::fs::read_to_string(&path).expect("it is there");
        let cases: Vec<String> = cases.split("\n\n").map(updated).collect();
        expect_file![path].assert_eq(&cases.join("\n"));
    }
}
