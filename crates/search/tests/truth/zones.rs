//! Clients are said to reach both sides of a cut between racks if, and only if, their links do.

use super::{Case, Claims, for_generated, scripts};
use highwater_protocol::{NodeId, Time};
use highwater_sim::schedule::Endpoint;
use highwater_sim::{Action, Process};

/// The clients that work, and reach a broker at each end of this action's cut.
fn connected(case: &Case, time: Time, action: &Action) -> Vec<NodeId> {
    let (run, schedule) = (&case.run, case.run.schedule());
    let Action::Cut(link) = action else { return Vec::new() };
    let (Endpoint::Rack(one), Endpoint::Rack(other)) = (link.from, link.to) else {
        return Vec::new();
    };
    let producers = (0..schedule.producers.len()).map(|index| run.producer_node(index));
    let consumers = (0..schedule.consumers.len()).map(|index| run.consumer_node(index));
    run.probe(Time(time.0 + 1), |probe| {
        let works = |node| !matches!(probe.process(node), Process::Down | Process::Paused);
        let reaches = |client, rack| {
            let mut brokers =
                schedule.brokers.iter().filter(|it| it.config.broker_rack == Some(rack));
            brokers.any(|it| {
                works(it.id)
                    && !probe.link(client, it.id).is_cut
                    && !probe.link(it.id, client).is_cut
            })
        };
        let clients = producers.clone().chain(consumers.clone());
        clients.filter(|it| works(*it) && reaches(*it, one) && reaches(*it, other)).collect()
    })
}

fn both_sides(case: &Case, claims: &mut Claims) {
    let said = case.verdict().lines().into_iter().find(|line| line.contains("to both sides"));
    let actions = case.run.schedule().actions.iter().filter(|it| it.at < case.run.now());
    let first = actions.map(|it| connected(case, it.at, &it.action)).find(|it| !it.is_empty());
    let is_true = match (&said, &first) {
        (Some(said), Some(all)) if all.len() > 2 => {
            said.contains(&format!("{} clients", all.len()))
        }
        (Some(said), Some(all)) => {
            said.matches("producer ").count() + said.matches("consumer ").count() == all.len()
        }
        _ => said.is_none() && first.is_none(),
    };
    claims.check("both sides", is_true, &(said, first));
}

#[test]
fn the_remark_on_both_sides_agrees_with_the_links() {
    for_generated(scripts::with_zones, 5, both_sides);
}
