//! The remark on clients that a cut between racks leaves connected to both of its sides.

use super::capital;
use crate::faults::{Fault, FaultKind, Faults};
use crate::figures::short_instant;
use crate::names::Names;
use highwater_protocol::Time;
use highwater_sim::Run;
use highwater_sim::schedule::{Client, Endpoint};
use highwater_words::count;

/// More clients are only counted.
const NAMES_MAX: usize = 2;

/// It is about the first cut that has such clients.
pub(crate) fn sentence(run: &Run, faults: &Faults, names: &Names) -> Option<String> {
    let each = faults.all.iter().map(|cut| (cut.time, clients(run, faults, cut)));
    let mut each = each.skip_while(|(_, clients)| clients.is_empty());
    let (time, mut all) = each.next()?;
    // A line with several racks is several cuts.
    for client in each.take_while(|it| it.0 == time).flat_map(|it| it.1) {
        all.extend((!all.contains(&client)).then_some(client));
    }
    let (t, many) = (highwater_words::texts(names.lang), &count(all.len()));
    let who = match all.len() {
        ..=NAMES_MAX => names.nodes(&Vec::from_iter(all.iter().map(|it| run.client_node(*it)))),
        _ => t.step.clients(many),
    };
    let mut said = t.cause.both_sides(&short_instant(time), &who);
    if all.iter().all(|client| run.schedule().rack_of(*client).is_none()) {
        said = t.cause.without_rack(&said, many);
    }
    Some(capital(said + t.why.full_stop))
}

/// The clients that reach a broker at each end of a rack's cut, when it begins or when they do.
fn clients(run: &Run, faults: &Faults, cut: &Fault) -> Vec<Client> {
    let (FaultKind::Cut(link), schedule) = (cut.kind, run.schedule()) else { return Vec::new() };
    let ends = [link.from, link.to];
    if ends.contains(&Endpoint::Everyone) || !ends.iter().any(|it| matches!(it, Endpoint::Rack(_)))
    {
        return Vec::new();
    }
    let reaches_both = |(client, start): (Client, Time)| {
        let (node, time) = (run.client_node(client), start.max(cut.time));
        let reaches = |end| {
            let mut brokers = schedule.brokers.iter().filter(|it| faults.is_end(end, it.id));
            brokers.any(|it| {
                faults.between(node, it.id, (time, time)).is_none_or(|it| it.kind.is_slow())
            })
        };
        (time < cut.until.unwrap_or(run.now()) && ends.into_iter().all(reaches)).then_some(client)
    };
    let producers = (0..).zip(&schedule.producers).filter(|(_, it)| it.config.input.is_none());
    let producers = producers.map(|(index, it)| (Client::Producer(index), it.start));
    let consumers = (0..).zip(&schedule.consumers);
    let consumers = consumers.map(|(index, it)| (Client::Consumer(index), it.start));
    producers.chain(consumers).filter_map(reaches_both).collect()
}
