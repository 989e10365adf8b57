//! Facts, each with a stable word and a sentence.

use super::FactReport;
use highwater_explain::message::Names;
use highwater_explain::message::facts::FactWriter;
use highwater_protocol::{FactId, Time};
use highwater_scenario::Lang;
use highwater_sim::{Fact, Run};

impl FactReport {
    /// Every fact from `from` to `to`, both included, up to where the run is.
    pub fn between(run: &Run, from: Time, to: Time) -> Vec<FactReport> {
        let writer = writer(run, Lang::En);
        let facts = run.facts_between(from, to);
        facts.iter().map(|(id, fact)| FactReport::told(&writer, *id, fact)).collect()
    }

    /// The facts that the run recorded.
    pub(super) fn kept(run: &Run, lang: Lang) -> Vec<FactReport> {
        let writer = writer(run, lang);
        run.trace().facts.iter().map(|(id, fact)| FactReport::told(&writer, *id, fact)).collect()
    }

    fn told(writer: &FactWriter<'_>, id: FactId, fact: &Fact) -> FactReport {
        let kind = fact.event.name();
        // The name in scripts, such as `zookeeper`.
        let node = match fact.node == writer.schedule.controller {
            true => highwater_scenario::Names::new(writer.schedule).node(fact.node),
            false => writer.names.label(fact.node),
        };
        FactReport {
            id: id.0,
            time_us: fact.time.0,
            node,
            cause: (fact.cause != FactId::NONE).then_some(fact.cause.0),
            kind: kind.to_owned(),
            text: writer.sentence(id, fact),
        }
    }
}

fn writer(run: &Run, lang: Lang) -> FactWriter<'_> {
    let names = Names::new(run, lang);
    FactWriter { schedule: run.schedule(), history: run.history(), names }
}
