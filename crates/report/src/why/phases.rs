//! The phases of every outage, as programs read them.

use highwater_explain::Diagnosed;
use highwater_explain::message::Sentences;
use highwater_explain::message::story::StoryWriter;
use highwater_scenario::Lang;
use highwater_sim::pause::at_once;
use highwater_sim::waits::{Ending, Outage, Replay, Wait, Waiter};
use serde::Serialize;

/// A part of an outage in which the same obstacles were in the way.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub(super) struct PhaseReport {
    /// The name of the producer, the consumer or the group.
    client: String,
    /// `producer`, `consumer` or `group`.
    role: &'static str,
    /// `orders/0`.
    partition: String,
    /// When it began.
    from_us: u64,
    /// When it ended.
    to_us: u64,
    /// The wait that names it, such as `broker_session`; or `unknown`. More names can be added.
    wait: &'static str,
    /// The timer that ended it, by its name in Kafka; `null` if none did.
    setting: Option<&'static str>,
    /// What ended it: `timeout`, an `action` of the script, a node's `progress`, or the `end` of
    /// the run.
    ended_by: &'static str,
    /// From the client to the fault, and on to what will clear that.
    chain: Vec<WaitReport>,
    /// All of that in words.
    text: String,
}

/// What one node waited for, or the state of a node or a link.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
struct WaitReport {
    /// Its name, such as `followers` or `paused`.
    wait: &'static str,
    /// The node, as a script names it: `broker 1`.
    node: String,
    /// The nodes that it is about besides.
    peers: Vec<String>,
    /// The timer that was running, or `null`.
    setting: Option<&'static str>,
    /// The value of that setting.
    value_us: Option<u64>,
}

impl PhaseReport {
    pub(super) fn all(diagnosed: &Diagnosed, sentences: &Sentences) -> Vec<PhaseReport> {
        let why = diagnosed.why();
        let (run, writer) = (why.run(), StoryWriter::new(diagnosed, sentences));
        let names = highwater_explain::message::Names::new(run, Lang::En);
        let wait = |wait: &Wait| WaitReport {
            wait: wait.kind.name(),
            node: names.label(wait.node),
            peers: wait.peers.iter().map(|peer| names.label(*peer)).collect(),
            setting: wait.setting(),
            value_us: wait.timeout.map(|timeout| timeout.length.0),
        };
        let mut phases = Vec::new();
        for (outage, own) in at_once(Replay::new(run, Outage::all(&diagnosed.ledger)).phases()) {
            let told = own.into_iter().map(|phase| why.told(outage, phase));
            phases.extend(told.map(|told| PhaseReport {
                client: run.schedule().waiter_name(outage.waiter).unwrap_or_default().to_owned(),
                role: match outage.waiter {
                    Waiter::Producer(_) => "producer",
                    Waiter::Consumer(_) => "consumer",
                    _ => "group",
                },
                partition: names.partition(outage.partition).to_owned(),
                from_us: told.phase.from.0,
                to_us: told.phase.to.0,
                wait: told.phase.name(),
                setting: told.phase.setting(),
                ended_by: match told.phase.ending {
                    Ending::Timeout(_) => "timeout",
                    Ending::Action(_) => "action",
                    Ending::Progress => "progress",
                    Ending::Open => "end",
                },
                chain: told.phase.chain.iter().map(wait).collect(),
                text: writer.phase(outage, &told),
            }));
        }
        phases
    }
}
